//! A run reopens as the reader left it: at the lab's size limit, with a renamed branch, and in presenter mode.

use quorarium_core::link::Link;
use quorarium_core::session::running::capacity::LAB_STEPS_MAX;
use thirtyfour::prelude::*;

use crate::harness::Browser;

#[test]
fn playback_stops_at_the_last_step_that_can_be_reopened() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        // The list makes each event count as 500 steps, which keeps the run short.
        let last = LAB_STEPS_MAX / 500;
        let check = format!("never A.log.terms = [{}]", "9 ".repeat(499));
        let text = format!("cluster raft 3\n{check}\nstep {}\n", last - 2);
        page.open(&format!("#/lab/raft?{}", Link::packed(&text).print())).await?;

        page.press_button("Play").await?;
        page.sees(".notice", "could not be reopened").await?;
        assert_eq!(page.step().await?, last);

        page.until("the address", &format!("location.hash.includes('k={last}')")).await?;
        page.refresh().await?;
        page.reach_control("button", "Play").await?;
        assert_eq!(page.step().await?, last);
        page.assert_no_console_errors().await
    });
}

#[test]
fn renaming_a_branch_changes_only_its_name_in_a_typed_story() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        let text = "# Mine\ncluster raft 3\ntimeout A\nsettle\nbranch \"first\" at 3\nsettle\nexpect safe\n";
        page.open(&format!("#/lab/raft?{}&story=text", Link::packed(text).print())).await?;

        page.act("sheet branches").await?;
        page.press("[data-do$='renaming 1']").await?;
        page.keys(Key::End + "ly").await?;
        page.keys(Key::Enter + "").await?;

        page.until("the address", "location.hash.includes('b=firstly')").await?;
        page.refresh().await?;
        page.reach_control("#text.rich", "").await?;
        assert_eq!(page.editor_text().await?, text.replace("first", "firstly"));
        page.assert_no_console_errors().await
    });
}

#[test]
fn a_reload_stays_in_presenter_mode_although_no_step_was_taken() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.lab("").await?;
        page.keys("p").await?;
        page.until("the address", "location.hash.includes('present=1')").await?;

        page.refresh().await?;
        page.until("a presentation", "document.querySelector('.presenting .big')").await?;
        page.keys(Key::Escape + "").await?;
        page.until("the address", "!location.hash.includes('present=1')").await?;
        page.assert_no_console_errors().await
    });
}
