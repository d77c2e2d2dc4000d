//! The editor of Compare, Experiments, Multi-Raft and the lab: CodeMirror, its drafts, and the text area that stands in for it.

use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

impl Page {
    /// The whole text in the editor.
    pub async fn editor_text(&self) -> WebDriverResult<String> {
        self.settle().await?;
        self.evaluate("return document.querySelector('#text').value").await?.convert()
    }

    /// The texts of the elements inside CodeMirror that match a selector.
    pub async fn in_editor(&self, selector: &str) -> WebDriverResult<Vec<String>> {
        self.settle().await?;
        let script = "return [...document.querySelector('#text').shadowRoot.querySelectorAll(arguments[0])].map(it => it.textContent)";
        self.execute(script, vec![json!(selector)]).await?.convert()
    }
}

#[test]
fn typing_offers_completions_and_a_text_with_errors_survives_a_reload() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/compare/one-command").await?;
        page.press_button("Edit script").await?;
        let original = page.editor_text().await?;
        // The cursor starts on the first line. The letters are also shortcuts of the page, which must not fire.
        page.keys("note Is p/f a key?\ncrsh A\nset pre-v").await?;
        let is_offered =
            "document.querySelector('#text').shadowRoot.querySelector('[role=option]')";
        page.until("the completions", is_offered).await?;
        page.keys(Key::Tab + " maybe\n").await?;
        let draft = format!("note Is p/f a key?\ncrsh A\nset pre-vote maybe\n{original}");
        assert_eq!(page.editor_text().await?, draft);
        page.keys(Key::Tab + "").await?;
        assert!(page.is_true("document.activeElement.textContent === 'Run'").await?);

        page.open("#/compare/one-command").await?;
        page.press_button("Edit script").await?;
        assert_eq!(page.editor_text().await?, draft);
        assert_eq!(page.in_editor(".word-error").await?, ["crsh", "maybe"]);
        page.press_button("Discard draft").await?;
        assert_eq!(page.editor_text().await?, original);
        page.assert_no_console_errors().await
    });
}

#[test]
fn without_the_bundle_a_text_area_shows_every_error() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/compare/one-command").await?;
        page.evaluate(
            "document.querySelector('meta[name=codemirror]').content = './later/none.js'",
        )
        .await?;
        page.press_button("Edit script").await?;
        page.settle().await?;
        page.keys("crsh A\nset latncy 5ms\n").await?;
        page.sees(".text-editor .wrong p:nth-child(1)", "Line 1: Unknown statement").await?;
        page.sees(".text-editor .wrong p:nth-child(2)", "Line 2, column 5").await
    });
}

#[test]
fn the_javascript_editor_completes_indents_and_lets_the_keyboard_out() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let code = async || -> WebDriverResult<String> {
            page.evaluate("return document.querySelector('#code').value").await?.convert()
        };
        let has = |selector: &str| {
            format!("document.querySelector('#code')?.shadowRoot?.querySelector('{selector}')")
        };
        let has_left = "document.activeElement.id !== 'code'";
        page.open("#/write/fix-raft/1").await?;
        page.until("the lines that ran", &has(".ran-call")).await?;
        let starter = code().await?;
        page.give_focus("#code").await?;
        page.keys(Key::Tab + "").await?;
        assert!(page.is_true(has_left).await?);
        assert_eq!(code().await?, starter);

        page.evaluate("document.querySelector('#code').value = ''").await?;
        page.give_focus("#code").await?;
        page.keys("let timers = [\"retry\"];\nfunction start(node) {\nnode.setT").await?;
        page.until("the methods of node", &has("[role=option]")).await?;
        page.keys(Key::Tab + "(\"r").await?;
        page.until("the declared timers", &has("[role=option]")).await?;
        page.keys(Key::Tab + "\", 5);").await?;
        let typed =
            "let timers = [\"retry\"];\nfunction start(node) {\n  node.setTimer(\"retry\", 5);\n}";
        assert_eq!(code().await?, typed);
        page.until("the warning about let", &has(".problem.warning")).await?;
        assert!(!page.is_true(&format!("Boolean({})", has(".ran-call"))).await?);
        page.keys(Key::Tab + "").await?;
        assert_eq!(code().await?, typed.replace("  node", "    node"));
        let chain = page.action_chain().key_down(Key::Control).send_keys("f");
        chain.key_up(Key::Control).perform().await?;
        page.until("the search", &has(".cm-search input:focus")).await?;
        page.keys("retry").await?;
        page.until("a match", &has(".cm-searchMatch")).await?;
        page.keys(Key::Escape + Key::Escape + Key::Tab).await?;
        assert!(page.is_true(has_left).await?);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_completion_that_is_due_after_the_editor_has_closed_throws_no_error() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/compare/one-command").await?;
        page.press_button("Edit script").await?;
        page.reach_control("#text.rich", "").await?;

        // CodeMirror's timer for completions is held back, so the test does not race against it.
        let hold = "const set = setTimeout; window.held = [];
            window.setTimeout = (call, ...rest) => /startUpdate/.test(call) ? -held.push(call) : set(call, ...rest)";
        page.evaluate(hold).await?;
        page.keys("#").await?;
        page.until("the timer", "held.length > 0").await?;
        page.press_button("Run").await?;
        page.until("the editor closes", "!document.querySelector('#text')").await?;

        page.evaluate("held.forEach(call => call())").await?;
        page.assert_no_console_errors().await
    });
}
