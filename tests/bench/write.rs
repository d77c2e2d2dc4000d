//! Write a node: the speed of a learner's code beside that of our Raft, the time until a failure is shown, and Stop.

use std::time::Duration;

use quorarium_core::tools::exercise::catalog::find_exercise_lesson;
use serde_json::json;
use thirtyfour::prelude::*;

use crate::harness::Browser;
use crate::page::Page;
use crate::{does, watch_frames};

const RAFT: &str = include_str!("../../content/exercises/raft.js");

/// The last part of "Write Raft yourself" has all tests, and no failing run that would be replayed first.
const ALL_TESTS: &str = "#/write/write-raft/6";

/// The milliseconds from a click until the frame in which the tests have this state.
async fn time_until(page: &Page, button: &str, state: &str) -> WebDriverResult<f64> {
    let script = format!(
        "return new Promise(done => {{
        const start = performance.now();
        document.querySelector('[data-do=\"write {button}\"]').click();
        const look = () => requestAnimationFrame(() =>
            document.querySelector('.verdicts[data-state={state}]') ? done(performance.now() - start) : look());
        look() }})"
    );
    page.evaluate(&script).await?.convert()
}

async fn open_with(page: &Page, code: &str) -> WebDriverResult<()> {
    page.open("#/learn").await?;
    page.open(ALL_TESTS).await?;
    page.until("the editor", "document.querySelector('#code')").await?;
    page.execute("document.querySelector('#code').value = arguments[0]", vec![json!(code)]).await?;
    page.settle().await
}

/// Steps per second in the open lab, until the frame that shows the last step.
async fn rate(page: &Page, steps: u32) -> WebDriverResult<f64> {
    let end = page.step().await? + u64::from(steps);
    let script = format!(
        "const button = document.createElement('button');
        button.dataset.do = 'do step {steps}';
        document.querySelector('main').append(button);
        return new Promise(done => {{
            const start = performance.now();
            button.click();
            const look = () => requestAnimationFrame(() =>
                document.querySelector('.steps b').textContent === 'Step {end}' ? done(performance.now() - start) : look());
            look() }})"
    );
    let millis: f64 = page.evaluate(&script).await?.convert()?;
    Ok(f64::from(steps) / millis * 1e3)
}

/// The events that the search has reported so far.
async fn searched(page: &Page) -> WebDriverResult<f64> {
    let line = page.text(".verdicts .in-progress span").await?.replace(',', "");
    Ok(line.split(' ').find_map(|word| word.parse().ok()).unwrap_or_default())
}

#[test]
fn write_a_node() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        page.viewport(1440, 900).await?;
        page.cdp().send_raw("Performance.enable", json!({})).await?;
        page.open("#/lab/raft").await?;
        does(page, "set-up cluster 3").await?;
        does(page, "do set clients 1").await?;
        rate(page, 20_000).await?;
        let ours = rate(page, 100_000).await?;
        println!("our Raft in the lab, steps/s: {ours:.0}");

        open_with(page, RAFT).await?;
        page.press_button("Test").await?;
        page.sees(".verdicts .in-progress", "events").await?;
        let (before, start) = (searched(page).await?, std::time::Instant::now());
        watch_frames(page, "a search in the learner's code").await?;
        tokio::time::sleep(Duration::from_secs(2)).await;
        let theirs = (searched(page).await? - before) / start.elapsed().as_secs_f64();
        println!("raft.js in the search, events/s: {theirs:.0}, which is 1/{:.0} of ours", ours / theirs);
        println!("Stop, ms: {:.0}", time_until(page, "stop", "unfinished").await?);

        let titles = find_exercise_lesson("fix-raft").map_or(&[][..], |lesson| lesson.parts);
        for (part, title) in (1..).zip(titles) {
            page.open("#/learn").await?;
            page.open(&format!("#/write/fix-raft/{part}")).await?;
            page.sees(".verdicts", "Failing run").await?;
            let starter: String = page.evaluate("return document.querySelector('#code').value").await?.convert()?;
            let replayed = time_until(page, "test", "failed").await?;
            open_with(page, &starter).await?;
            let found = time_until(page, "test", "failed").await?;
            println!("{title}, ms until the failure: {replayed:.0} in its exercise, {found:.0} without its failing run");
        }
        Ok(())
    });
}
