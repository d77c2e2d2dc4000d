//! Playing the liar in the page.

use crate::harness::Browser;

#[test]
fn a_reader_makes_the_primary_lie_but_cannot_forge_a_request() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of("pbft", "do network manual\ndo request x=1\ndo deliver c1->A").await?;
        page.press(".stage [data-key=node-0]").await?;
        page.press(".target summary").await?;
        page.press_labeled(".target button", "Make Byzantine").await?;
        page.until("the mask", "document.querySelector('[data-key=node-0] .liar')").await?;

        page.press(".stage [data-key=message-4]").await?;
        page.sees(".lies button:disabled", "Invent the request").await?;
        page.sees(".lies p", "A cannot forge a client's signature").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.press_labeled(".lies button", "Use sequence number 2").await?;
        page.until("the lie", "document.querySelector('[data-key=message-4].lie')").await?;

        page.change("do settle").await?;
        page.sees(".headline", "c1 trusts the result: two replies match.").await?;
        let signatures = ".stage g[aria-label*='B holds Commit signatures from A, B, C'] .signed";
        assert_eq!(page.count(&format!("{signatures}:not(.empty)")).await?, 6);
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_lie_button_pauses_at_the_message_of_a_liar_on_a_laptop_and_on_a_phone() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        for (width, height) in [(1366, 650), (390, 844)] {
            page.viewport(width, height).await?;
            page.lab_of("pbft", "speed 8").await?;
            let verbs = "[...document.querySelectorAll('.acts-now b')]";
            let fit = "it.scrollWidth <= it.clientWidth && it.getBoundingClientRect().right <= innerWidth";
            assert!(page.is_true(&format!("{verbs}.filter(it => {fit}).length === 5")).await?);

            page.press_labeled(".acts-now button", "Lie as D").await?;
            page.sees(".lies", "Change this message").await?;
            page.reach_control(".transport .play", "Play").await?;

            let before = page.fingerprint().await?;
            page.press(".lies button:enabled").await?;
            page.changed(&before, "the lie").await?;
            page.sees(".brief", "D lies to A").await?;
        }
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_link_in_a_lesson_opens_the_message_to_change() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/learn/pbft-normal-case/4").await?;
        page.press_labeled(".look", "the PrePrepare to D").await?;
        page.press_labeled(".lies button", "Send x←2 instead").await?;
        page.until("the lie", "document.querySelector('.cap.lie')").await?;
        page.assert_no_console_errors().await
    });
}
