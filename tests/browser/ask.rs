//! Asking "Can this happen?" in a lab.

use thirtyfour::prelude::*;

use crate::harness::Browser;

#[test]
fn a_question_is_typed_answered_linked_and_stopped() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/lab/raft").await?;
        page.press_in_menu("menu", "Can this happen?").await?;
        page.press_button("Type the starting state").await?;
        page.press_button("Fill in an example").await?;
        page.press_button("Start from this state").await?;
        page.sees(".crumb", "Raft, 3 nodes").await?;

        page.press("#question").await?;
        page.keys("can s3 become leader" + Key::Enter).await?;
        page.press_labeled(".doubt button", "Can S3 win the next election?").await?;
        page.sees(".answer", "No, within these bounds").await?;
        page.keys(" ").await?;
        page.until("no answer", "!document.querySelector('.answer')").await?;

        page.until("the editor", "document.querySelector('#condition.rich')").await?;
        page.press("#condition").await?;
        page.keys("nextLeader = S9" + Key::Enter).await?;
        page.sees("#condition-error", "S9").await?;
        page.keys(Key::Backspace + "2").await?;
        page.press_labeled(".ask-panel button", "Search").await?;
        page.sees(".answer", "Yes, in 4 steps").await?;
        page.sees(".schedule .now", "S2 becomes the leader").await?;
        page.press(".schedule li:nth-child(3) button").await?;
        page.sees(".schedule .now", "S3 grants its vote").await?;
        assert_eq!(page.step().await?, 3);

        page.until(
            "the question in the address",
            "/k=3/.test(location.hash) && /start=0/.test(location.hash)",
        )
        .await?;
        let address: String = page.evaluate("return location.hash").await?.convert()?;
        page.open("#/learn").await?;
        page.open(&address).await?;
        page.sees(".answer", "Yes, in 4 steps").await?;
        page.sees(".schedule .now", "S3 grants its vote").await?;
        assert_eq!(page.step().await?, 3, "the link's step wins over the end of the answer");
        page.press(".ask-panel [name=subject]").await?;
        page.keys("Who" + Key::Enter).await?;
        page.press_labeled(".ask-panel button", "Search").await?;
        page.sees(".answer h3", "S1 and S2").await?;
        page.press_button("Edit bounds").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());

        // This search would take far longer than the test waits.
        page.open("#/lab/zab?ask=not%20safe&bounds=40.9.9.9.9.0").await?;
        page.press_labeled(".ask-panel button", "Stop").await?;
        page.sees(".answer", "Not finished").await
    });
}
