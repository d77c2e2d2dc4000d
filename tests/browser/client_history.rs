//! The clients' history below the stage: in a lab, and in the lesson that asks about it.

use thirtyfour::prelude::*;

use crate::harness::Browser;

const STAGE: &str = "return document.querySelector('.stage').getBoundingClientRect().height";
const BAND: &str = ".client-history";

#[test]
fn the_view_menu_shows_the_history_and_it_follows_the_run_both_ways() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(1366, 768).await?;
        page.open("#/lab/register").await?;
        page.press("[data-do='sheet view']").await?;
        page.press("[data-do='client-history']").await?;
        page.sees(BAND, "No calls yet.").await?;
        page.until("the link", "location.hash.includes('history=1')").await?;
        let before = page.evaluate(STAGE).await?;
        page.press_labeled(".dock button", "Write").await?;
        page.sees(BAND, "Linearizable: the dots show one valid order.").await?;
        assert_eq!(page.evaluate(STAGE).await?.json(), before.json(), "the stage has moved");
        page.change("do request seat=ann to A").await?;
        page.change("do request get seat as c2 to C").await?;
        page.sees(".client-call.culprit", "get seat → none").await?;
        page.keys(Key::Left + "").await?;
        page.sees(BAND, "Linearizable: the dots").await?;
        page.press("[data-do='sheet view']").await?;
        page.press("[data-do='client-history']").await?;
        page.until("no history", "!document.querySelector('.client-history')").await
    });
}

#[test]
fn read_uses_a_free_client_and_an_action_resumes_an_idle_lab() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1366, 768).await?;
        page.lab_of("quorum-register", "speed 64").await?;
        page.press_labeled(".acts-now button", "Write").await?;
        page.press_labeled(".acts-now button", "Read x from").await?;
        page.sees(BAND, "c2").await?;

        let before = page.step().await?;
        page.press(".transport .play").await?;
        let step = "Number(document.querySelector('[data-step]').dataset.step)";
        let is_paused = "document.querySelector('.play').ariaLabel.startsWith('Play')";
        page.until("an idle lab", &format!("{step} > {before} && {is_paused}")).await?;

        page.press_labeled(".acts-now button", "Read x from").await?;
        let reads = "[...document.querySelectorAll('.client-call')].filter(it => it.textContent.includes('get x →'))";
        page.until("both replies", &format!("{reads}.length === 2")).await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_lesson_on_a_phone_shows_the_bars_and_hides_the_verdict_until_the_answer() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.viewport(390, 844).await?;
        page.open("#/learn/linearizability/2").await?;
        page.continue_until(".ask.open").await?;
        page.sees(BAND, "Click each bar").await?;
        page.reach_control(".client-history", "").await?;
        let bars = "[...document.querySelectorAll('.call-bar')].filter(it => it.getBoundingClientRect().bottom < innerHeight)";
        assert!(page.is_true(&format!("{bars}.length === 3 && !document.querySelector('.call-dot')")).await?);
        page.viewport(1366, 900).await?;
        page.press_labeled(".opt", "Yes, because").await?;
        page.lead_on("Run and see").await?;
        page.sees(BAND, "Linearizable: the dots").await?;

        page.open("#/learn/linearizability/1").await?;
        page.continue_until(".ask.open").await?;
        page.sees(BAND, "get x → 1").await?;
        let says = "[...document.querySelectorAll('.stage, .warnings')].map(it => it.textContent).join()";
        assert!(page.is_true(&format!("!/stale|violated/.test({says})")).await?);
        page.press_labeled(".opt", "No, because").await?;
        page.lead_on("Run and see").await?;
        page.sees(BAND, "Not linearizable").await
    });
}

#[test]
fn the_reader_places_the_dots_with_the_mouse_and_the_keyboard() {
    const FEEDBACK: &str = ".client-history [role=status]";
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("#/learn/linearizability/1").await?;
        page.continue_until(".ask.open").await?;
        page.sees(FEEDBACK, "Click each bar").await?;
        let start = page.fingerprint().await?;

        page.press(".call-track").await?;
        page.sees(FEEDBACK, "2 more bars").await?;
        for _ in 0..2 {
            page.keys(Key::Tab + "").await?;
            page.keys(Key::Left + "").await?;
        }

        page.sees(FEEDBACK, "Ben's get x → 1 contradicts this order").await?;
        assert_eq!((page.count(".call-dot").await?, page.fingerprint().await?), (3, start));
        page.assert_no_console_errors().await
    });
}
