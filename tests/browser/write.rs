//! Write a node: solving an exercise, keeping the learner's text, and opening code from a link.

use std::fs;
use std::path::{Path, PathBuf};

use quorarium_core::link::Link;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::coverage::{is_full, sample};
use crate::harness::Browser;
use crate::page::Page;
use crate::site;

const EXERCISE: &str = "#/write/fix-raft/3";

impl Page {
    /// The learner's own code.
    async fn code(&self) -> WebDriverResult<String> {
        self.settle().await?;
        self.evaluate("return document.querySelector('#code').value").await?.convert()
    }

    /// Presses Tab until the focused control has this label.
    async fn tab_to_label(&self, label: &str) -> WebDriverResult<()> {
        let is_there = format!(
            "document.activeElement.matches('a,button') && document.activeElement.textContent.startsWith({})",
            json!(label)
        );
        for _ in 0..40 {
            self.action_chain().send_keys(Key::Tab + "").perform().await?;
            if self.is_true(&is_there).await? {
                return Ok(());
            }
        }
        panic!("Tab does not reach {label}")
    }

    /// Presses Ctrl+Enter, and returns the verdict. The search has a budget of events, so its duration depends on the machine.
    async fn test_code(&self) -> WebDriverResult<String> {
        let chord = self.action_chain().key_down(Key::Control).send_keys(Key::Enter + "");
        chord.key_up(Key::Control).perform().await?;
        self.settle().await?;
        loop {
            let state = self.find(By::Css(".verdicts")).await?.attr("data-state").await?.unwrap();
            if state != "running" {
                return Ok(state);
            }
            let before = json!(self.text(".verdicts .layers").await?);
            self.until("progress", &format!("document.querySelector('.verdicts .layers').textContent !== {before} || !document.querySelector('.in-progress')")).await?;
            tokio::time::sleep(std::time::Duration::from_millis(250)).await;
        }
    }
}

/// A copy of the exercises. Except in a full run, their search is short, because a correct Raft needs half a minute to pass it.
fn exercises() -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("exercise-sources");
    site::copy(&site::root().join("content/exercises"), &folder).expect("a copy");
    if !is_full() {
        let (file, suite) = (folder.join("fix-raft.md"), "tests = \"crashes\"");
        let text = fs::read_to_string(&file).expect("the exercises");
        fs::write(file, text.replace(suite, &format!("{suite}\nsearch = {{ events = 3000 }}")))
            .unwrap();
    }
    folder.join("fix-raft.md")
}

#[test]
fn an_exercise_is_solved_by_keyboard_alone_and_its_solution_is_graded() {
    let source = exercises();
    let compile = |page: &Path| {
        site::quorarium(page, &["compile", &source.to_string_lossy(), "--out", "exercises"])
    };
    let Some(browser) = Browser::open_at(|| site::with_files("short-search", compile), &[]) else {
        return;
    };
    browser.run(async |page| {
        page.viewport(1366, 650).await?;
        let downloads = page.downloads("write").await?;
        page.open(EXERCISE).await?;
        page.sees(".headline", "Election Safety").await?;
        page.screenshot("write-failing").await?;
        assert_eq!(page.accessibility_violations().await?, [""; 0]);
        assert_eq!(page.test_code().await?, "failed");

        // Step 4 counts a vote from an earlier term, and its line makes A the leader. The check belongs above the vote's
        // line, which may be wrapped.
        page.keys(",,,").await?;
        page.sees(".step-list .now", "becomes leader").await?;
        page.tab_to_label("Line").await?;
        page.keys(Key::Enter + "").await?;
        page.keys(Key::Up + Key::Up + Key::Up + Key::End).await?;
        page.keys(" if (reply.term !== s.currentTerm) return;").await?;
        page.sees(".history .strip", "older code").await?;
        assert_eq!(page.test_code().await?, "passed");
        page.sees(".passed", "A candidate needs votes").await?;
        page.screenshot("write-passed").await?;

        page.keys(Key::Escape + "").await?;
        page.tab_to_label("Save solution").await?;
        page.keys(Key::Enter + "").await?;
        let file = downloads.file("fix-raft-3.js").await;
        let graded =
            site::program().arg("grade").arg(file).arg("--lessons").arg(&source).output()?;
        assert!(graded.status.success(), "{graded:?}");

        page.viewport(390, 844).await?;
        page.screenshot("write-passed-phone").await?;
        assert_eq!(page.accessibility_violations().await?, [""; 0]);
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_text_survives_bad_input_a_reset_and_a_reload() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open(EXERCISE).await?;
        let (starter, run) = (page.code().await?, page.fingerprint().await?);
        page.press_labeled(".step-list li:first-child button", "Line").await?;
        page.keys(Key::Home + "while true; ").await?;
        page.press_button("Run").await?;
        page.sees(".source .problem", "The code cannot run").await?;
        page.give_focus(".dock .play").await?;
        page.keys(Key::End + "").await?;
        assert_eq!(page.fingerprint().await?, run, "the last run stays");

        let endless = page.code().await?.replace("while true;", "while (true);");
        page.execute("document.querySelector('#code').value = arguments[0]", vec![json!(endless)])
            .await?;
        assert_eq!(page.test_code().await?, "failed");
        page.sees(".verdicts .failed", "endless loop").await?;

        page.open(EXERCISE).await?;
        assert_eq!(
            (page.code().await?, page.fingerprint().await?),
            (endless.clone(), run),
            "only the starter runs by itself"
        );
        page.press_button("Reset code").await?;
        assert_eq!(page.code().await?, starter);
        page.open(EXERCISE).await?;
        page.press(".file-menu>.btn").await?;
        page.press_button("Restore previous code").await?;
        assert_eq!(page.code().await?, endless);
        page.assert_no_console_errors().await
    });
}

/// Lines to type at the end of the code, where a function replaces the earlier one of its name, and the message for each.
const MISTAKES: [(&str, &str); 12] = [
    ("onTimer = undefined", "The handler onTimer is missing"),
    ("function onTimer() { fetch(document) }", "ReferenceError: fetch is not defined"),
    ("function onTimer() { onTimer() }", "overflowed the stack"),
    ("function onTimer() { for (const a = []; ; ) a.push(new ArrayBuffer(1e6)) }", "32 MB"),
    ("function onTimer(n) { n.state.votes = new Set() }", "state.votes is a Set; use an array"),
    ("function onTimer(n) { n.state.me = n.state }", "contains itself"),
    ("function onTimer(n) { n.send('Z', { type: 'RequestVote' }) }", "node.peers is ["),
    ("function onTimer(n) { n.setTimer('election', 0) }", "at least 1 ms"),
    ("function onTimer(n) { delete n.state.commitIndex }", "state.commitIndex is missing"),
    ("function onTimer(n) { n.state.big = 'x'.repeat(70000) }", "the limit of 64 KB"),
    ("function onTimer(n) { for (;;) n.note(1) }", "1,000 effects"),
    (
        "function onMessage(n, to, m) { n.send(to, m); n.send(to, m) }",
        "1,000 messages are in flight",
    ),
];

#[test]
fn each_kind_of_mistake_gets_its_message_and_keeps_the_text() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open(EXERCISE).await?;
        let starter = page.code().await?;
        for (line, message) in sample(3, MISTAKES) {
            page.press_button("Reset code").await?;
            page.press("#code").await?;
            let chord = page.action_chain().key_down(Key::Control).send_keys(Key::End + "");
            chord.key_up(Key::Control).perform().await?;
            page.keys(line).await?;
            page.press_button("Run").await?;
            page.sees(".write", message).await?;
            assert_eq!(page.code().await?, format!("{starter}{line}"));
        }
        let last = page.code().await?;
        page.open(EXERCISE).await?;
        assert_eq!(page.code().await?, last);
        page.assert_no_console_errors().await
    });
}

#[test]
fn run_stops_a_built_in_function_that_would_take_years() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open(EXERCISE).await?;
        let line = "function onTimer() { [].indexOf.call({ length: 2 ** 53 }, 1) }";
        let code = page.code().await? + line;
        page.execute("document.querySelector('#code').value = arguments[0]", vec![json!(code)])
            .await?;
        page.press_button("Run").await?;
        page.sees(".write", "Check for a loop around a slow built-in function").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_partition_makes_the_primary_and_the_backup_lose_a_write() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/write/write-raft/1").await?;
        page.press(".file-menu>.btn").await?;
        page.press_button("Show solution").await?;
        page.press_button("Run").await?;
        page.sees(".history .strip", "This run is not linearizable").await?;
        page.screenshot("write-split-brain").await?;
        assert!(!page.text(".stage").await?.contains("quorum"));
        assert!(!page.find(By::Css(".inv")).await?.is_displayed().await?);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_long_task_can_be_read_without_scrolling() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let fits =
            "(it => it.scrollHeight <= it.clientHeight)(document.querySelector('.statement'))";
        page.viewport(1366, 650).await?;
        page.open("#/write/write-raft/3").await?;
        page.until("the whole task", fits).await?;
        page.screenshot("write-task").await?;
        page.press_button("Show a hint").await?;
        page.press_button("Hide task").await?;
        page.give_focus(".dock .play").await?;
        page.keys(Key::End + "").await?;
        page.press_button("Show task and hints").await?;
        page.press_button("Show another hint").await
    });
}

#[test]
fn the_code_in_a_link_waits_for_a_click_and_its_markup_stays_text() {
    let code = include_str!("../../content/exercises/raft.js").replace(
        "function startElection(node) {",
        "function startElection(node) { node.note('<img src=x><b>bold</b>');",
    );
    let link =
        Link::packed(&format!("cluster custom-raft 3\ntimeout A election\ncode\n{code}")).print();
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open(&format!("{EXERCISE}?{link}")).await?;
        let own = page.code().await?;
        assert!(page.count(".stage").await? == 0 && own != code);
        page.press_button("Run this code").await?;
        page.sees(".step-list .now", "<img src=x><b>bold</b>").await?;
        assert_eq!((page.count("main img").await?, page.code().await?), (0, own.clone()));
        page.press_button("Use as my code").await?;
        assert_eq!(page.code().await?, code);
        page.press_button("Undo").await?;
        assert_eq!(page.code().await?, own);

        page.open(&format!("{EXERCISE}?{}", &link[..link.len() / 2])).await?;
        page.sees(".notice", "damaged or incomplete").await?;
        page.assert_no_console_errors().await
    });
}
