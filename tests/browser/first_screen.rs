//! What a reader sees before the program has arrived, and what is downloaded in the meantime.

use std::collections::BTreeSet;
use std::sync::{Arc, Condvar, Mutex};

use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::sample;
use crate::harness::Browser;
use crate::page::Page;
use crate::site::{self, files};

/// Makes a server hold back the program until a test releases it.
#[derive(Default)]
pub struct Gate {
    is_closed: Mutex<bool>,
    changed: Condvar,
}

impl Gate {
    /// A browser whose page comes from a server with a gate.
    pub fn with_browser() -> Option<(Arc<Gate>, Browser)> {
        let gate = Arc::new(Gate::default());
        let (shared, folder) = (gate.clone(), site::built_page());
        let base = site::served_by("/", move |request, path| {
            if path.ends_with(".wasm") {
                drop(shared.changed.wait_while(shared.is_closed.lock().unwrap(), |it| *it));
            }
            files::respond(request, &folder, path, "")
        });
        Some((gate, Browser::open_at(|| base, &[])?))
    }

    /// Opens an address, and holds back its program.
    pub async fn hold(&self, page: &Page, address: &str) -> WebDriverResult<()> {
        page.goto("about:blank").await?;
        *self.is_closed.lock().unwrap() = true;
        page.goto(format!("{}{address}", page.base())).await
    }

    /// Sends the program, and waits until the page is ready.
    pub async fn release(&self, page: &Page) -> WebDriverResult<()> {
        *self.is_closed.lock().unwrap() = false;
        self.changed.notify_all();
        page.until("the program", IS_READY).await
    }
}

const IS_READY: &str = "!document.querySelector('#boot-status, #app [aria-busy=true]')";

/// Records every file that the program fetches.
const RECORD_FETCHES: &str = "{
    const { fetch } = window;
    window.fetched = [];
    window.fetch = address => (fetched.push(new URL(address, location).href), fetch(address));
}";

/// Addresses of every kind, each with the title of its loading screen.
const ADDRESSES: [(&str, &str); 25] = [
    ("#/lab/raft", "Raft lab"),
    ("#/lab/multi-paxos?scenario=gaps&k=3&v=tables", "Multi-Paxos lab"),
    ("#/lab/etcd", "etcd lab"),
    ("#/lab/zookeeper-3", "ZooKeeper lab"),
    ("#/lab/kubernetes", "Kubernetes lab"),
    ("#/lab/etcd?present=1", "etcd lab"),
    ("#/embed/etcd", "etcd lab"),
    ("#/embed/raft/figure-8?k=3", "Raft lab"),
    ("#/learn", "Lessons"),
    ("#/reference/zab", "ZAB summary"),
    ("#/learn/paxos-learning", "Paxos: learning the chosen value"),
    ("#/embed/learn/paxos-learning/2", "Paxos: learning the chosen value"),
    ("?lang=de#/learn/why-agree", "Why replicas need consensus"),
    ("?lang=en#/learn/multi-raft-tikv", "TiKV"),
    ("#/compare/lost-leader", "Compare"),
    ("#/multi-raft", "Multi-Raft"),
    ("#/find/zab", "Find a bug"),
    ("#/practice", "Practice"),
    ("#/teach", "Teach"),
    ("#/teach/worksheets", "Worksheets"),
    ("#/write/fix-raft/3", "Write a node"),
    ("#/embed/write/fix-raft/3", "Write a node"),
    ("#/embed/practice/raft-election?seed=7", "Practice"),
    ("#/learn/three-answers/3", "Raft, Multi-Paxos and ZAB compared"),
    ("", "An interactive guide"),
];

async fn set_of(page: &Page, list: &str) -> WebDriverResult<BTreeSet<String>> {
    page.evaluate(&format!("return {list}")).await?.convert()
}

#[test]
fn an_address_shows_its_own_title_and_downloads_its_files_alongside_the_program() {
    let Some((gate, browser)) = Gate::with_browser() else { return };
    browser.run(async |page| {
        page.save_data().await?;
        let record = json!({ "source": RECORD_FETCHES });
        page.devtools("Page.addScriptToEvaluateOnNewDocument", record).await?;
        let preloads = "[...document.querySelectorAll('link[as=fetch]')].map(it => it.href)";
        let arrivals = "it => it.endsWith('.wasm') || performance.getEntriesByName(it).length";
        for (address, title) in sample(5, ADDRESSES) {
            println!("{address}");
            gate.hold(page, address).await?;
            // The other files are requested once an early picture has arrived.
            page.until(
                "the picture",
                "!document.querySelector('#early-fetch, .pictured:not(:has(.early))')",
            )
            .await?;
            page.until("the other files", &format!("{preloads}.every({arrivals})")).await?;
            page.sees("h1", title).await?;
            let is_start_page = page.text("body").await?.contains("An interactive guide");
            assert_eq!(is_start_page, address.is_empty());
            page.settle().await?;
            let has_font = "[...document.fonts].some(it => it.status !== 'unloaded')";
            assert!(!page.is_true(has_font).await?, "a font competes with the program");
            let early = set_of(page, preloads).await?;

            gate.release(page).await?;
            assert_eq!(set_of(page, "fetched").await?, early, "needed and preloaded files");
            let once =
                format!("{preloads}.every(it => performance.getEntriesByName(it).length === 1)");
            assert!(page.is_true(&once).await?, "a file was downloaded twice");
            page.until("the fonts", has_font).await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_start_page_says_that_it_is_loading_until_its_button_works() {
    let Some((gate, browser)) = Gate::with_browser() else { return };
    browser.run(async |page| {
        gate.hold(page, "").await?;
        page.sees("#boot-status", "Still loading…").await?;
        assert!(page.is_true("!document.querySelector('button')").await?);

        gate.release(page).await?;
        page.press_button("Crash the leader").await?;
        page.reach_control(".ways button", "Restart").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_loading_screen_follows_a_change_of_the_address() {
    let Some((gate, browser)) = Gate::with_browser() else { return };
    browser.run(async |page| {
        gate.hold(page, "#/lab/raft").await?;
        page.sees("h1", "Raft lab").await?;
        page.evaluate("location.hash = '#/lab/zab'").await?;
        page.sees("h1", "ZAB lab").await?;
        gate.release(page).await?;
        page.assert_no_console_errors().await
    });
}
