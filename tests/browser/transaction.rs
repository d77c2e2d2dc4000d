//! Two-phase commit in the page, with a single coordinator and with a replicated one.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// The labs that the table of labs leaves out, because they take no writes and no values.
pub const TRANSACTION_LABS: [&str; 2] = ["two-phase-commit", "two-phase-commit-raft"];

const BUTTONS: &str = ".dock .acts-now button";

/// Starts the commit, steps until every participant is prepared, and crashes the coordinator or its leader.
async fn crash_after_the_votes(page: &Page) -> WebDriverResult<()> {
    page.press_labeled(BUTTONS, "Commit").await?;
    page.sees(BUTTONS, "Read").await?;
    while page.count(".node.is-prepared").await? < 3 {
        let before = page.fingerprint().await?;
        page.keys(".").await?;
        page.changed(&before, "a step").await?;
    }
    page.press_labeled(BUTTONS, "Crash").await?;
    page.until("a crash", "document.querySelector('.node.down')").await
}

#[test]
fn a_crash_blocks_the_participants_unless_the_coordinator_is_replicated() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of(TRANSACTION_LABS[0], "").await?;
        crash_after_the_votes(page).await?;
        page.change("do run 900ms").await?;
        page.sees(".headline", "Three participants are blocked.").await?;
        assert_eq!(page.count(".waits:not(.looks *)").await?, 3);
        assert_eq!(page.count(".booking .padlock").await?, 3);
        page.press_labeled(BUTTONS, "Read").await?;
        page.press_labeled(".sheet button", "Read hotel").await?;
        page.sees(".stage [data-key=client-0]", "waiting").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.press_labeled(BUTTONS, "Heal").await?;
        page.change("do run 10ms").await?;
        page.sees(".headline", "Every participant has aborted.").await?;
        assert_eq!(page.count(".booking .padlock").await?, 0);

        page.lab_of(TRANSACTION_LABS[1], "do timeout C1\ndo run 10ms").await?;
        crash_after_the_votes(page).await?;
        page.change("do run 600ms").await?;
        page.sees(".headline", "Every participant has aborted.").await?;
        page.assert_no_console_errors().await
    });
}
