//! Checking a typed history in a lab.

use thirtyfour::prelude::*;

use crate::harness::Browser;

const VERDICT: &str = "#history-verdict";
const FILE: &str = include_str!("../data/frozen/history-bars-format1.scenario");

#[test]
fn a_history_is_typed_kept_and_opened_from_a_file() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        page.press_in_menu("menu", "Can this happen?").await?;
        page.press_button("Check a history").await?;
        page.sees(VERDICT, "because c2 had already read 2").await?;
        page.sees(".history-picture .culprit", "get x → 1").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());

        // The middle of the field is to the right of the example's last line.
        page.press("#history-text").await?;
        page.keys(Key::Down + Key::Down + Key::Down + "c4: |-Wx1-").await?;
        page.sees(".history-problem", "Line 4, column 5").await?;
        page.keys(">").await?;
        page.sees(".typed-history li:nth-child(4)", "c4's x←1").await?;
        assert_eq!(page.count(".history-picture .call-dot").await?, 5);

        page.keys("" + Key::Escape).await?;
        page.until("no dialog", "!document.querySelector('.typed-history')").await?;
        page.press_button("Check a history").await?;
        page.sees(VERDICT, "Linearizable:").await?;

        page.open("#/learn").await?;
        page.open("#/lab/paxos?ask=").await?;
        page.press_button("Check a history").await?;
        page.sees(VERDICT, "Linearizable:").await?;
        page.press(".typed-history .ph button").await?;

        page.open_file("exam.scenario", FILE).await?;
        page.sees(VERDICT, "because c2 had already read 6").await
    });
}

#[test]
fn a_history_that_may_have_lost_its_spaces_gets_a_warning_beside_its_answer() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        let text = "Question 2\nC1: |--Wx1--| |--Wx2--|\nC2: |--Rx1--|\nC3: |--Rx?--|";
        page.open_file("exam.scenario", text).await?;

        page.sees(VERDICT, "C3's get x can return none or 1").await?;
        page.sees(".history-problem", "two spaces in a row").await?;
        page.sees(".history-body", "Line 1 was skipped").await?;
        page.screenshot("history-warning").await
    });
}
