//! Links to scenarios whose nodes run code of their own, or answer from a recording.

use crate::harness::Browser;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::site::reference;

#[test]
fn code_in_a_link_runs_after_a_click_and_reaches_the_native_state() {
    let Some(browser) = Browser::open() else { return };
    let text = concat!(
        "cluster custom-raft 3\nrun until leader != none\nrequest x=1\nrun 100ms\ncode\n// <b>plain</b>\n",
        include_str!("../../content/exercises/raft.js")
    );
    let native = format!("{:016x}", open_scenario(text).unwrap().session.fingerprint());
    browser.run(async |page| {
        page.open(&reference::address(text)).await?;
        page.sees(".sheet .listing", "// <b>plain</b>").await?;
        assert_eq!(page.step().await?, 0);
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.press_button("Run this code").await?;
        page.settle().await?;
        assert_eq!(page.fingerprint().await?, native);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_recording_opens_without_the_interpreter_and_can_be_stepped_through() {
    let Some(browser) = Browser::open() else { return };
    let text = include_str!("../data/frozen/recording-format1.scenario");
    let native = open_scenario(text).unwrap().session;
    browser.run(async |page| {
        page.open(&reference::address(text)).await?;
        page.sees(".dock", "This recording is read-only").await?;
        page.keys(",,").await?;
        assert_eq!(page.step().await?, native.last_step() - 2);
        page.keys("...").await?;
        page.sees(".refusal", "The recording ends here.").await?;
        assert_eq!(page.fingerprint().await?, format!("{:016x}", native.fingerprint()));
        page.press_in_menu("view", "List of steps").await?;
        page.sees(".panel", "Note: ").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        assert!(page.requests().await?.iter().all(|file| !file.contains("quickjs")));
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_recording_opens_after_a_visit_to_write_a_node() {
    let Some(browser) = Browser::open() else { return };
    let address = reference::address(include_str!("../data/frozen/recording-format1.scenario"));
    browser.run(async |page| {
        page.open("#/write/fix-raft/1").await?;
        page.sees(".verdicts", "Failing run").await?;
        page.goto(format!("{}{address}", page.base())).await?;
        page.sees(".dock", "This recording is read-only").await?;
        assert!(page.requests().await?.iter().any(|file| file.contains("later/write-")));
        page.assert_no_console_errors().await
    });
}
