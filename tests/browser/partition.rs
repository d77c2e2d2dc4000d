//! The classic experiment: partition the leader into the minority, write on both sides, and heal the network.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// Clicks or taps the button whose label contains this text.
async fn press(page: &Page, is_touch: bool, label: &str) -> WebDriverResult<()> {
    let buttons = ".dock button, .sheet button";
    if !is_touch {
        return page.press_labeled(buttons, label).await;
    }
    let action = page.reach_control(buttons, label).await?.attr("data-do").await?;
    let button = format!(":is({buttons})[data-do=\"{}\"]", action.unwrap_or_default());
    page.tap(&button, 1).await
}

#[test]
fn five_presses_besides_play_get_a_stale_leaders_entry_overwritten() {
    let Some(browser) = Browser::open() else { return };
    for (is_touch, width, height) in [(false, 1366, 650), (true, 390, 844)] {
        browser.run(async |page| {
            page.viewport(width, height).await?;
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.lab_of("raft", "speed 64").await?;
            // Single steps stand in for Play until the end, so that the run does not depend on when playback is paused.
            page.step_until("document.querySelector('.node.leader') && !document.querySelector('.cap')").await?;
            press(page, is_touch, "Partition").await?;
            press(page, is_touch, "Leader in the minority").await?;
            press(page, is_touch, "Write at B").await?;
            let sides = page.text(".stage .partition").await?;
            for words in ["No quorum", "2 of 5 nodes", "Quorum", "3 of 5 nodes", "Network partition"] {
                assert!(sides.contains(words), "{sides}");
            }
            page.step_until("document.querySelectorAll('.node.leader').length === 2").await?;
            let name = page.text(".acts-now > :nth-child(3)").await?;
            assert!(name.starts_with("Write at") && name != "Write at B", "{name}");
            press(page, is_touch, &name).await?;
            press(page, is_touch, "Heal all").await?;
            press(page, is_touch, "Play").await?;
            let is_told = "/B.s uncommitted entry is overwritten/.test(document.querySelector('.headline').textContent)";
            page.until("the headline", is_told).await?;
            page.reach_control(".dock button", "Play").await?;
            page.reach_control(".acts-now button", "Retry c1").await?;
            page.assert_no_console_errors().await
        });
    }
}
