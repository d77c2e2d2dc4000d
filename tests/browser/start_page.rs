//! The start page: one press crashes the leader, and one sees how the others find the next.

use serde_json::Value;

use crate::harness::Browser;

/// Presses the button, and watches until another node leads: for how long, and how long each vote was seen in flight.
/// The time is that of the page, for which no frame takes longer than 100 ms, so that a busy machine changes nothing.
const WATCHED: &str = "
    const done = arguments[0];
    const leader = () => document.querySelector('.hero-lab .node.leader')?.dataset.key;
    const [first, flights] = [leader(), new Map()];
    let [watched, last] = [0, performance.now()];
    const look = now => {
        watched += Math.min(now - last, 100);
        last = now;
        const votes = [...document.querySelectorAll('.hero-lab .cap')].filter(it => it.ariaLabel?.includes('RequestVote'));
        for (const { dataset: { key } } of votes) {
            flights.set(key, [flights.get(key)?.[0] ?? watched, watched]);
        }
        const next = leader();
        if (!next || next === first) return watched < 30000 ? requestAnimationFrame(look) : done([watched, []]);
        // Those that have not arrived yet are not over.
        votes.forEach(it => flights.delete(it.dataset.key));
        done([watched, [...flights.values()].map(([from, to]) => to - from)]);
    };
    document.querySelector('.hero-lab .ways [data-do^=\"do crash\"]').click();
    requestAnimationFrame(look);";

#[test]
fn one_press_crashes_the_leader_and_its_successor_is_seen_to_be_elected() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        page.open("").await?;
        page.until("a leader", "document.querySelector('.hero-lab .node.leader')").await?;
        let (watched, flights): (f64, Vec<f64>) =
            page.execute_async(WATCHED, Vec::<Value>::new()).await?.convert()?;
        println!("{watched} ms, {flights:?}");
        assert!(watched < 10_000.0, "{watched} ms");
        assert!(flights.len() >= 2 && flights.iter().all(|flight| *flight >= 450.0), "{flights:?}");
        page.sees(".narration", "won a majority of the votes").await?;
        page.sees("#narration", "won a majority of the votes").await?;
        page.sees("h1", "An interactive guide").await?;
        page.screenshot("start-page-elected").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn the_start_page_mentions_the_stroke_and_its_bubbles_name_no_variable() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("").await?;
        page.sees(".narration", "Drag across links").await?;
        page.check_bubbles().await
    });
}

#[test]
fn pause_is_remembered_and_reduced_motion_starts_paused() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "no-preference")]).await?;
        page.open("").await?;
        page.press_labeled(".playback", "Pause").await?;
        page.open("").await?;
        page.press_labeled(".playback", "Play").await?;
        page.open("").await?;
        page.sees(".playback", "Pause").await?;

        let first = page.step().await?;
        let has_played = format!("document.querySelector('.hero-lab').dataset.step > {first} + 12");
        page.until("a commit", &has_played).await?;
        assert_eq!(page.text("#narration").await?, "", "nothing is announced by itself");

        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open("").await?;
        page.sees(".playback", "Play").await?;
        page.assert_no_console_errors().await
    });
}

#[test]
fn on_a_phone_a_question_leads_to_a_lab_whose_other_controls_are_in_menus() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(390, 844).await?;
        page.open("").await?;
        page.press_labeled(".top button", "Search").await?;
        page.reach_control(".results a", "Can there be two leaders?").await?;
        page.keys("Where is the Raft lab?").await?;
        page.sees(".results li:first-child", "An elected leader").await?;
        page.keys("\n").await?;
        page.sees(".top h1", "Raft, 5 nodes").await?;
        page.press(".top .about").await?;
        page.reach_control(".sheet button", "Scenarios").await?;
        page.press(".sheet [data-do=close]").await?;
        page.press_in_menu("menu", "View").await?;
        page.press_labeled(".sheet button", "Tables").await?;
        let is_shown = "document.querySelector('[data-view=tables]:not(:has(.sheet))')";
        page.until("the tables, without the menu", is_shown).await?;
        page.assert_no_console_errors().await
    });
}
