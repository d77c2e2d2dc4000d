//! The classic experiment: partition the leader into the minority, write on both sides, and heal the network. No control may
//! move while it runs.

use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::lab_table::in_every_lab;
use crate::page::Page;

const CONTROLS: &str =
    "[...document.querySelectorAll('main :is(a[href], button, input, select, summary)')]
    .filter(it => it.checkVisibility({ visibilityProperty: true }))";

/// Records every place in which each band, and each control of the header, the caption and the bottom bar, is drawn from now on.
const WATCH: &str = "const parts = ['.top', '.claim', '.stage', '.dock', '.track', '.panel', '.console', '.console form',
        '.top :is(a, button)', '.brief .cite', '.dial input', '.dock :is(.buttons > *, select, .acts-now > *)'];
    const places = window.places = {};
    const look = () => {
        for (const part of parts) document.querySelectorAll(part).forEach((it, index) => {
            const { x, y, width, height } = it.getBoundingClientRect();
            if (width) (places[`${part} ${index}`] ??= new Set()).add([x, y, width, height].join());
        });
        requestAnimationFrame(look);
    };
    look();";

impl Page {
    async fn assert_nothing_moved(&self) -> WebDriverResult<()> {
        self.settle().await?;
        let script = "return Object.entries(places).map(([name, all]) => [name, [...all]])";
        let mut places: Vec<(String, Vec<String>)> = self.evaluate(script).await?.convert()?;
        assert!(places.len() >= 17, "hardly anything was measured: {places:#?}");
        places.retain(|(_, all)| all.len() > 1);
        assert!(places.is_empty(), "{places:#?}");
        Ok(())
    }

    async fn is_playing(&self) -> WebDriverResult<bool> {
        self.is_true("document.querySelector('.dock .play').ariaLabel.startsWith('Pause')").await
    }
}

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
fn a_stale_leaders_entry_is_overwritten_and_no_control_moves() {
    let Some(browser) = Browser::open() else { return };
    for (is_touch, width, height) in [(false, 1366, 650), (true, 390, 844)] {
        browser.run(async |page| {
            page.viewport(width, height).await?;
            page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
            page.lab_of("raft", "speed 64").await?;
            page.evaluate(WATCH).await?;
            // Single steps stand in for Play until the end, so that the run does not depend on when playback is paused.
            page.step_until("document.querySelector('.node.leader') && !document.querySelector('.cap')").await?;
            press(page, is_touch, "Partition").await?;
            press(page, is_touch, "Leader in the minority").await?;
            press(page, is_touch, "Write at B").await?;
            let sides = page.text(".stage").await?;
            for words in ["No quorum", "Quorum"] {
                assert!(sides.contains(words), "{sides}");
            }
            page.step_until("document.querySelectorAll('.node.leader').length === 2").await?;
            press(page, is_touch, "Write at B or").await?;
            page.press(".sheet.write .items button:not([data-do*=' to B '])").await?;
            press(page, is_touch, "Heal the network").await?;
            press(page, is_touch, "Play").await?;
            let is_told = "/B.s uncommitted entry is overwritten/.test(document.querySelector('.headline').textContent)";
            page.until("the headline", is_told).await?;
            page.reach_control(".dock button", "Play").await?;
            page.assert_nothing_moved().await?;
            page.press(".stage .client .body").await?;
            page.reach_control(".remedies button", "Retry").await?;
            page.assert_no_console_errors().await
        });
    }
}

#[test]
fn no_control_moves_with_a_story_and_the_console_open() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1366, 768).await?;
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.lab_of("etcd", "speed 64\ndo run until leader != none\ndo settle").await?;
        page.press_in_menu("teach", "Story").await?;
        page.reach_control(".story button", "Add a stop here").await?;
        page.reach_control("#prompt", "").await?;
        page.evaluate(WATCH).await?;
        let add_stop = async |caption: &str| {
            page.press_button("Add a stop here").await?;
            page.query(By::Css(".story .stop-note:focus")).first().await?;
            page.keys(caption + Key::Enter).await
        };
        add_stop("One leader").await?;
        press(page, false, "Partition").await?;
        press(page, false, "Leader in the minority").await?;
        // The menu has returned the focus to Partition, but the reader did not put it there.
        page.keys(" ").await?;
        assert_eq!(page.count(".sheet").await?, 0);
        let is_elected = "[...document.querySelectorAll('.timeline .band.leads')].length > 1";
        page.until("a new leader", is_elected).await?;
        // The lab may stop by itself just before the key arrives, and Space then starts it again.
        while page.is_playing().await? {
            page.keys(" ").await?;
        }
        add_stop("A new leader").await?;
        page.replace_text("#prompt", "put x 1" + Key::Enter).await?;
        page.sees(".console .log", "OK").await?;
        press(page, false, "Heal the network").await?;
        page.press_labeled(".dock button", "Step back").await?;
        press(page, false, "Crash").await?;
        page.sees(".branch-name", "what if").await?;
        page.assert_nothing_moved().await?;
        assert_eq!(page.accessibility_violations().await?, Vec::<String>::new());
        page.assert_no_console_errors().await
    });
}

#[test]
fn space_presses_no_button_that_the_page_focuses_late() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.lab_of("raft", "do run until leader != none").await?;
        press(page, false, "Partition").await?;
        press(page, false, "Leader in the minority").await?;

        // On a busy machine, a menu can return the focus after the reader's next key.
        page.evaluate("window.menuButton = document.activeElement; menuButton.blur()").await?;
        page.keys(" ").await?;
        page.evaluate("menuButton.focus()").await?;
        page.sees("button:focus", "Partition").await?;

        page.keys(" ").await?;
        assert_eq!(page.count(".sheet").await?, 0);
        Ok(())
    });
}

#[test]
fn a_fresh_lab_has_at_most_25_controls_and_its_main_action() {
    in_every_lab(async |page, lab| {
        // "Why?" and the timeline need a step.
        lab.open(page).await?;
        page.act("step").await?;
        let script = format!("return {CONTROLS}.map(it => it.ariaLabel ?? it.textContent)");
        let names: Vec<String> = page.evaluate(&script).await?.convert()?;
        let main_action = usize::from(page.count(".acts-now > button").await? == 5);
        // Only the labs with three dials have the Challenges button.
        let allowed = if page.count(".dials").await? > 0 { 24..=25 } else { 20..=21 };
        assert!(allowed.contains(&(names.len() - main_action)), "{names:#?}");
        Ok(())
    });
}
