//! Every kind of page works while the browser translates it, and says what it says without a translation.

use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

const NEXT: &str = "[data-do='guide on']";

/// Each page, with the buttons that are pressed on it.
const PAGES: [(&str, &[&str]); 17] = [
    ("#/", &[".ways a", NEXT]),
    ("#/learn", &[".chapters summary", ".further summary"]),
    ("#/learn/raft-roles/2", &[NEXT, NEXT, NEXT, ".go-back"]),
    (
        "#/learn/raft-challenges/1",
        &["[data-key=node-1] .body", "[data-do='do crash B']", ".go-back"],
    ),
    ("#/learn/multi-raft-tikv/2", &[NEXT, NEXT]),
    ("#/lab/raft", &["[data-do=skip]", "[data-do^='do crash']", "[data-key=node-0] .body"]),
    ("#/lab/paxos?scenario=lecture", &["[data-do='read next']"; 3]),
    ("#/lab/etcd-3", &["[data-do^='console run']"; 2]),
    ("#/embed/raft/figure-8", &["[data-do='read next']"; 2]),
    ("#/multi-raft?scenario=losing-a-store&k=9000000", &["[data-do='fleet view ranges']"]),
    ("#/compare/half-finished-write", &["[data-do='view tables']"]),
    ("#/speed/slow-follower", &[".figure .grow + .btn"]),
    ("#/find/adversary?k=30", &["[data-do=step]"; 2]),
    ("#/practice/raft-election?seed=7", &["[type=submit]", "#part-0 label"]),
    ("#/write/fix-raft/3?k=3", &["[data-do=step]"; 2]),
    ("#/teach/worksheets?topics=paxos&count=2&seed=7", &[".proof-bar .seg button:nth-child(2)"]),
    ("#/studio", &[".snippets .seg button:nth-child(3)", ".stop .btn"]),
];

/// The page's text, without the marks of the translation.
const TEXT: &str = "document.querySelector('#app').textContent.replace(/[⟦⟧]/g, '')";

/// True if the headlines, the lessons' text and the buttons are translated, and the code, the names and the counters are not.
const IS_TRANSLATED: &str = "!untranslated().length
    && [...document.querySelectorAll('h1, .narrative p, button.btn')].every(element =>
        !/[a-z]{3}/.test(element.textContent) || element.closest('.console') || element.querySelector('font, .mono'))
    && document.querySelector('#app font')
    && !document.querySelector(':is(code, pre, .console, .node-name, .clock) font')";

impl Page {
    async fn open_afresh(&self, address: &str) -> WebDriverResult<()> {
        self.open("#/learn").await?;
        self.evaluate("localStorage.clear()").await?;
        self.open(address).await?;
        self.come_to_rest().await
    }

    /// Waits for downloads and workers too, because the text changes until they have finished.
    async fn come_to_rest(&self) -> WebDriverResult<()> {
        self.settle().await?;
        self.until("rest", "!document.querySelector('[aria-busy=true], .figure.running')").await?;
        self.settle().await
    }
}

#[test]
fn a_translated_page_is_never_stale_and_is_translated_again_after_each_change() {
    let Some(browser) = Browser::open() else { return };
    let passes = |(address, buttons): &(&str, &[&str])| {
        browser.passes(address, async |page| {
            page.viewport(1366, 700).await?;
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;

            let mut expected = Vec::<String>::new();
            page.open_afresh(address).await?;
            for button in *buttons {
                page.press(button).await?;
                page.come_to_rest().await?;
                expected.push(page.evaluate(&format!("return {TEXT}")).await?.convert()?);
            }

            page.open_afresh(address).await?;
            page.evaluate(include_str!("translate.js")).await?;
            for (button, text) in buttons.iter().zip(expected) {
                page.until("the translation", IS_TRANSLATED).await?;
                page.press(button).await?;
                page.until(button, &format!("{TEXT} === {}", json!(text))).await?;
            }
            page.until("the last translation", IS_TRANSLATED).await?;
            page.assert_no_console_errors().await
        })
    };
    assert_eq!(PAGES.iter().filter(|row| !passes(row)).count(), 0);
}
