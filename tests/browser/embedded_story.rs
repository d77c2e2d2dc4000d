//! The options of an embed decide which buttons a story has, and at which step it opens.

use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;

/// A story whose first stop is at step 9, and whose last step is 14.
const STORY: &str = "raft?s=1S84pLS5JLVIoSkwrUTDmKsnMTc0vLVFw5CpOLSnJSeXKyy9JVXBUyElNTCnW4ypKLSxNLS5RqLA1RFHgkp-XqscFAA";

/// Embeds a scenario in another site, and returns the step at which it opens.
async fn embed(page: &Page, scenario: &str, attributes: &str) -> WebDriverResult<u64> {
    page.elsewhere("element.html").await?;
    let html = format!("<quorarium-stage scenario='{scenario}' {attributes}></quorarium-stage>");
    let script = "document.body.innerHTML = arguments[0];
        window.stage = document.body.firstChild;
        return stage.state().then(state => state.step)";
    page.execute(script, vec![json!(html)]).await?.convert()
}

async fn enter(page: &Page) -> WebDriverResult<()> {
    let root = page.find(By::Css("quorarium-stage")).await?.get_shadow_root().await?;
    root.find(By::Css("iframe")).await?.enter_frame().await?;
    page.sees(".story-controls", "Next").await
}

async fn has_action_buttons(page: &Page) -> WebDriverResult<bool> {
    enter(page).await?;
    let has_them = page.is_true("document.querySelector('.acts-now')").await?;
    page.enter_default_frame().await?;
    Ok(has_them)
}

#[test]
fn a_story_has_action_buttons_only_if_its_embed_states_faults_on() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        for (attributes, expected) in [("", false), ("faults=off", false), ("faults=on", true)] {
            embed(page, STORY, attributes).await?;
            assert_eq!(has_action_buttons(page).await?, expected, "{attributes}");

            page.evaluate("return stage.load({ scenario: 'raft/figure-8' })").await?;
            assert_eq!(has_action_buttons(page).await?, expected, "{attributes}, after load()");
        }

        assert_eq!(embed(page, "raft/figure-8", "step=5 faults=on").await?, 5);
        enter(page).await?;
        page.press_labeled(".acts-now button", "Crash").await?;
        page.sees(".acts-now", "restart S1").await?;
        page.press_button("Back to the story").await?;
        page.sees(".story-controls", "Next").await?;
        page.enter_default_frame().await
    });
}

#[test]
fn an_own_story_opens_at_its_end_in_an_embed_without_the_buttons_of_the_reader() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        for (attributes, step) in
            [("", 9), ("controls=none", 14), ("controls=step", 14), ("controls=none step=3", 3)]
        {
            assert_eq!(embed(page, STORY, attributes).await?, step, "{attributes}");
        }

        let first_stop = embed(page, "raft/figure-8", "").await?;
        assert_eq!(embed(page, "raft/figure-8", "controls=step").await?, first_stop);
        Ok(())
    });
}
