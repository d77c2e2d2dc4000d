//! Asking why something has not happened, and applying the remedy.

use quorarium_core::site::reference;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// Only A and C have y←7.
const SHORT: &str = "cluster raft 5; seed 3; set disk 5ms; set client-network on; timeout C; \
    run until all.commitIndex = 1 and inFlight = 0; crash D; isolate E; request y=7 to C; \
    run until B.log.length = 2; crash B; run until C.matchIndex[A] = 2 and inFlight = 0";

const ENTRY: &str = ".stage [data-key=cell-2-2]";

async fn click_the_entry(page: &Page, width: u32, height: u32) -> WebDriverResult<()> {
    page.viewport(width, height).await?;
    page.open(&reference::address(&SHORT.replace("; ", "\n"))).await?;
    page.settle().await?;
    page.act("end").await?;

    page.press(ENTRY).await?;
    page.sees(".reasons", "y←7 is on only two nodes.").await?;
    page.settle().await
}

#[test]
fn a_click_on_an_entry_gives_a_roll_call_and_a_remedy_that_commits_it() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        click_the_entry(page, 1366, 650).await?;
        page.screenshot("why-not-committed").await?;
        assert_eq!(page.count(".roll-call li").await?, 5);
        assert_eq!(page.count(".roll-marks .tallied").await?, 12, "five nodes, five rows and two links");

        let fits = "[...document.querySelectorAll('html, .reasons')].every(it => it.scrollHeight <= it.clientHeight)";
        assert!(page.is_true(fits).await?);
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());

        page.act("speed 64").await?;
        page.press_labeled(".remedies .pri", "Restart B").await?;
        page.until("the commit", &format!("document.querySelector('{ENTRY}.ok')")).await?;
        assert_eq!(page.count(".roll-marks").await?, 0);
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_phone_keeps_the_marks_in_view_above_the_answer() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        click_the_entry(page, 390, 844).await?;
        let in_view = "[...document.querySelectorAll('.roll-marks .tallied')].map(it => it.getBoundingClientRect())
            .filter(it => it.top >= 0 && it.bottom <= document.querySelector('.panel').getBoundingClientRect().top)
            .length >= 10";
        page.until("the marks of all nodes and rows", in_view).await?;
        page.screenshot("why-on-a-phone").await?;

        assert_eq!(page.count(".fate-label").await?, 0);
        page.reach_control(".remedies .pri", "Restart B").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn play_in_a_stalled_lab_highlights_the_cause_and_its_remedy_works() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.lab_of("pbft", "do crash A").await?;
        page.press("button.play").await?;
        page.sees(
            ".stall-line.prompted",
            "Backups suspect the primary only while a request waits.",
        )
        .await?;

        page.press(".stall-line [data-do=remedy]").await?;
        page.until(
            "the request",
            "document.querySelector('.stage .client') && !document.querySelector('.stall-line')",
        )
        .await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_focus_stays_on_why_when_a_remedy_appears_beside_it() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.lab_of("pbft", "do crash A").await?;
        page.give_focus(".brief [data-do='panel why']").await?;
        page.act("play").await?;
        page.until("the remedy", "document.querySelector('.stall-line [data-do=remedy]')").await?;

        assert!(page.is_true("document.activeElement.textContent == 'Why?'").await?);
        page.assert_no_console_errors().await
    });
}
