//! An embed whose download fails says so, and its Retry button continues where the reader was.

use std::io;
use std::sync::{Arc, Mutex};

use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::first_and;
use crate::harness::Browser;
use crate::page::Page;
use crate::site::{self, files};

/// A server of the page that fails on purpose, and an empty page on another origin.
struct Servers {
    page: String,
    host: String,
    /// Requests whose path contains this text fail, unless it is empty.
    lost: Arc<Mutex<&'static str>>,
}

/// How the embed is put into the host's page.
#[derive(Clone, Copy, Debug)]
enum Form {
    Element,
    Iframe,
}

/// The button, if it is inside the frame without scrolling, and below or beside a sentence about the failure.
const RETRY: &str = "[...document.querySelectorAll('button')].some(it => it.textContent === 'Retry'
    && it.getBoundingClientRect().bottom <= innerHeight && it.getBoundingClientRect().right <= innerWidth)
    && /Couldn't|failed/.test(document.body.innerText)";

impl Servers {
    fn start() -> Servers {
        let lost = Arc::new(Mutex::new(""));
        let (folder, failing) = (site::built_page(), lost.clone());
        let page = site::served_by("/", move |request, path| {
            let lost = *failing.lock().unwrap();
            match !lost.is_empty() && path.contains(lost) {
                true => {
                    files::answer(request, "503 Unavailable", "text/plain", "", 0, &mut io::empty())
                }
                false => files::respond(request, &folder, path, "Cache-Control: no-store\r\n"),
            }
        });
        let html = format!(
            "<!doctype html><body style='margin: 0'><script src='{page}embed.js'></script>"
        );
        let host = site::served_by("/", move |request, _| {
            files::answer(
                request,
                "200 OK",
                "text/html",
                "",
                html.len() as u64,
                &mut html.as_bytes(),
            )
        });
        Servers { page, host, lost }
    }

    /// Opens an embed while a file is lost. The window is tall, so that the driver does not have to scroll a foreign frame.
    async fn open(&self, page: &Page, case: &Case) -> WebDriverResult<()> {
        let Case { lost, content, language, form, width } = *case;
        *self.lost.lock().unwrap() = lost;
        page.viewport(width, 1_000).await?;
        page.goto("about:blank").await?;
        page.goto(&self.host).await?;
        let markup = match form {
            Form::Element => format!(
                "<quorarium-stage scenario='{content}' lang='{language}'></quorarium-stage>"
            ),
            Form::Iframe => format!(
                "<iframe src='{}?lang={language}#/embed/{content}' width='100%' height='360' frameborder='0'></iframe>",
                self.page
            ),
        };
        let script = "window.heard = [];
            addEventListener('message', ({ data }) => heard.push(data));
            document.body.insertAdjacentHTML('beforeend', arguments[0]);
            window.stage = document.querySelector('quorarium-stage');
            window.frame = () => (stage?.shadowRoot ?? document).querySelector('iframe')";
        page.execute(script, vec![json!(markup)]).await?;
        let is_seen = "heard.length && frame().checkVisibility({ visibilityProperty: true })";
        page.until(&format!("the frame of {case:?}"), is_seen).await
    }

    /// Waits for the error, repairs the server, presses Retry, and waits until `outcome` holds in the frame.
    async fn retry(&self, page: &Page, case: &Case, outcome: &str) -> WebDriverResult<()> {
        enter(page).await?;
        page.until(&format!("Retry in {case:?}"), RETRY).await?;
        page.screenshot(&format!("embed-retry-{}", case.lost.replace(['/', '.'], ""))).await?;
        *self.lost.lock().unwrap() = "";
        page.press_button("Retry").await?;
        // Retry may load the frame's document again, so the host's page watches it.
        page.enter_default_frame().await?;
        page.until("a ready embed", "heard.some(it => it.type === 'ready')").await?;
        enter(page).await?;
        page.until(&format!("{outcome} in {case:?}"), &format!("{outcome} && !({RETRY})")).await?;
        page.enter_default_frame().await
    }

    /// Loses a file that the embed needs in order to start.
    async fn fail_at_start(&self, page: &Page, case: &Case, shown: &str) -> WebDriverResult<()> {
        self.open(page, case).await?;
        page.until("the error", "heard.some(it => it.type === 'error')").await?;
        page.evaluate("heard.length = 0").await?;
        self.retry(page, case, &is_drawn(shown)).await?;
        match case.content.contains("k=20") {
            true => is_at(page, 20).await,
            false => Ok(()),
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct Case {
    lost: &'static str,
    content: &'static str,
    language: &'static str,
    form: Form,
    width: u32,
}

fn case(lost: &'static str, content: &'static str, form: Form, width: u32) -> Case {
    Case { lost, content, language: "en", form, width }
}

fn is_drawn(selector: &str) -> String {
    format!("document.querySelector('{selector}')")
}

async fn enter(page: &Page) -> WebDriverResult<()> {
    page.enter_default_frame().await?;
    page.evaluate("return frame()").await?.element()?.enter_frame().await
}

/// Waits until the last step that the embed has reported is this one.
async fn is_at(page: &Page, step: u64) -> WebDriverResult<()> {
    let last = "heard.findLast(it => it.type === 'step')?.step";
    page.until(&format!("step {step}"), &format!("{last} === {step}")).await
}

const FIGURE: &str = "raft/figure-8?k=20";
const BARE_FIGURE: &str = "raft/figure-8?k=20&controls=none";
const NODE: &str = ".stage .node";

#[test]
fn a_lost_file_can_be_retried() {
    let Some(browser) = Browser::open() else { return };
    let servers = Servers::start();
    let cases = [
        (case("figure-8.scenario", BARE_FIGURE, Form::Element, 390), NODE),
        (case("figure-8.scenario", FIGURE, Form::Iframe, 688), NODE),
        (case(".wasm", FIGURE, Form::Element, 688), NODE),
        (case(".lesson", "learn/raft-roles/2", Form::Iframe, 390), NODE),
        (case(".lesson", "write/fix-raft/3", Form::Element, 688), ".panes"),
        (case("list.bin", "speed/disk", Form::Element, 390), ".fitted svg"),
    ];
    browser.run(async |page| {
        for (case, shown) in first_and(1, cases) {
            servers.fail_at_start(page, &case, shown).await?;
        }
        let german = Case { language: "de", ..case("languages/", FIGURE, Form::Element, 688) };
        servers.open(page, &german).await?;
        page.evaluate("return stage.next().then(() => { heard.length = 0 })").await?;
        servers.retry(page, &german, "document.documentElement.lang === 'de'").await?;
        is_at(page, 21).await
    });
}

#[test]
fn a_lost_chunk_can_be_retried() {
    let Some(browser) = Browser::open() else { return };
    let servers = Servers::start();
    let at_start = [
        (case("later/raft-", BARE_FIGURE, Form::Element, 390), NODE),
        (case("later/embed-", FIGURE, Form::Element, 688), NODE),
        (case("later/scenarios-", FIGURE, Form::Iframe, 390), NODE),
        (case("later/multi_paxos-", "compare/lost-leader", Form::Element, 688), ".fitted svg"),
    ];
    // Each has the control that needs the chunk, if any, and what the chunk draws.
    let later = [
        (
            case("later/views-", "raft?k=20&controls=none", Form::Element, 390),
            Some(".stage .node .body"),
            ".panel",
        ),
        (
            case("later/dialogs-", "raft?k=20", Form::Iframe, 688),
            Some("[data-do=\"sheet partition\"]"),
            ".sheet",
        ),
        (case("later/console", "etcd?k=20&panels=console", Form::Element, 688), None, ".console"),
    ];
    browser.run(async |page| {
        for (case, shown) in first_and(1, at_start) {
            servers.fail_at_start(page, &case, shown).await?;
        }
        for (case, control, shown) in first_and(1, later) {
            servers.open(page, &case).await?;
            is_at(page, 20).await?;
            enter(page).await?;
            if let Some(control) = control {
                page.press(control).await?;
            }
            servers.retry(page, &case, &is_drawn(shown)).await?;
            is_at(page, 20).await?;
        }
        // A new cluster has no parser, so this statement is dropped, and Retry runs it.
        let fresh = case("later/scenarios-", "raft", Form::Element, 688);
        servers.open(page, &fresh).await?;
        let outcome =
            page.evaluate("return stage.act('timeout A').catch(it => it.message)").await?;
        assert!(outcome.json().to_string().contains("Couldn't load"), "{outcome:?}");
        servers.retry(page, &fresh, &is_drawn(NODE)).await?;
        is_at(page, 1).await
    });
}
