//! Typing the state of an exercise into the grid of "Can this happen?".

use thirtyfour::prelude::*;

use crate::harness::Browser;

#[test]
fn a_state_is_typed_corrected_and_started_from() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        page.press_in_menu("menu", "Can this happen?").await?;
        page.press_button("Type the starting state").await?;
        page.sees(".state-grid", "Starting state").await?;
        page.keys(Key::Left + "S1: 5 6 7" + Key::Enter + "S2: 5 8" + Key::Enter + "S3: 5 4")
            .await?;
        page.press_button("Start from this state").await?;
        page.sees(".state-wrong", "terms in a log never decrease").await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());

        page.keys(Key::Escape + "").await?;
        page.until("the grid to close", "!document.querySelector('.state-grid')").await?;
        page.press_button("Type the starting state").await?;
        page.sees(".state-grid", "Starting state").await?;
        page.keys(Key::Down + Key::Down + Key::Right + "8" + Key::Tab + Key::Tab + "9").await?;
        page.press_button("Remove empty nodes").await?;
        page.press_button("Edit as text").await?;
        page.sees(".crumb", "Raft, 3 nodes").await?;
        let text = "document.querySelector('#text')?.value";
        page.until("the given line", &format!("{text}?.includes('S3 log=[5 8] currentTerm=9')"))
            .await
    });
}

#[test]
fn an_impossible_state_is_rejected_at_its_row() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.open("#/lab/raft").await?;
        page.press_in_menu("menu", "Can this happen?").await?;
        page.press_button("Type the starting state").await?;
        page.sees(".state-grid", "Starting state").await?;

        page.keys(Key::Left + "S1: 1 2:x=1" + Key::Enter).await?;
        page.keys("S2: 1" + Key::Enter + "S3: 1").await?;
        for name in ["S2", "S3"] {
            page.press(&format!(".state-grid [aria-label*={name}][aria-label*=currentTerm]"))
                .await?;
            page.keys("1").await?;
        }
        page.press_button("Remove empty nodes").await?;
        page.press_button("Start from this state").await?;
        page.sees(".state-wrong", "only S1 can have reached term 2").await?;
        page.sees(".crumb", "Raft, 5 nodes").await
    });
}
