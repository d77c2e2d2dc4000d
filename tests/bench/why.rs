//! What Why? costs: an answer in a short and in a long run, and the watch for a stall in each frame.

use crate::frame_cost::{FASTEST, cost, open, prepare};
use crate::harness::Browser;
use crate::page::Page;
use quorarium_core::explain::stall::StallWatch;
use quorarium_core::session::opening::open::open_scenario;
use std::time::{Duration, Instant};
use thirtyfour::prelude::*;

/// Each time is the median of this many answers.
const ROUNDS: usize = 5;

/// The frames over which the watch is timed, and the steps in each. That is a minute of playback.
const FRAMES: u32 = 3_600;
const STEPS_PER_FRAME: usize = 4;

/// Each lab with the statements that lead to its headline. They come early, so that the replay is long.
const STATES: [(&str, &str, &[&str]); 6] = [
    ("a commit", "raft", &["request x=1"]),
    ("a stall", "raft", STALL),
    ("a stall", "multi-paxos", STALL),
    ("a stall", "zab", &["crash A", "crash B", "crash C"]),
    ("a stall", "pbft", &["crash B", "crash C", "request x=1"]),
    ("a stall", "kubernetes", &["run 1s", "crash s1", "kubectl apply web replicas=2"]),
];
const STALL: &[&str] = &["partition A B | C D | E", "request x=1"];

/// The milliseconds from a click on Why? until its answer is in the document.
const ASK: &str = "return new Promise(done => {
    const start = performance.now();
    const observer = new MutationObserver(() => {
        if (!document.querySelector('.reasons')) return;
        observer.disconnect();
        done(performance.now() - start);
    });
    observer.observe(document.body, { childList: true, subtree: true });
    document.querySelector('.brief .cite').click();
})";

async fn answer_time(page: &Page, steps: u32) -> WebDriverResult<f64> {
    page.act(&format!("do step {steps}")).await?;
    let mut times = Vec::new();
    for _ in 0..ROUNDS {
        page.act("do step 1").await?;
        times.push(page.evaluate(ASK).await?.convert::<f64>()?);
        page.act("close").await?;
    }
    times.sort_by(f64::total_cmp);
    Ok(times[ROUNDS / 2])
}

#[test]
fn an_answer() {
    let Some(browser) = Browser::open() else { return };
    println!("| Why? | ms after 1,000 steps | after 10,000 | Ratio |");
    for (name, lab, statements) in STATES {
        browser.run(async |page| {
            open(page, lab, statements).await?;
            let short = answer_time(page, 1_000).await?;
            let long = answer_time(page, 9_000).await?;
            println!("| {name} in {lab} | {short:.0} | {long:.0} | {:.1} |", long / short);
            Ok(())
        });
    }
}

/// The watch's mean milliseconds in a frame. The page cannot time it alone, so it runs natively.
fn watch_time(statements: &[&str]) -> f64 {
    let scenario = format!("cluster raft 5\nrun until leader != none\n{}", statements.join("\n"));
    let mut session = open_scenario(&scenario).unwrap().session;
    let mut watch = StallWatch::default();
    let mut spent = Duration::ZERO;
    for _ in 0..FRAMES {
        assert!((0..STEPS_PER_FRAME).all(|_| session.step()));
        let start = Instant::now();
        watch.follow(&session);
        spent += start.elapsed();
    }
    (spent / FRAMES).as_secs_f64() * 1e3
}

#[test]
fn the_watch_for_a_stall() {
    let Some(browser) = Browser::open() else { return };
    println!("| Raft at 16× | ms of the watch | ms a frame | Share |");
    for statements in [&["request x=1"], &["set clients 1"], STALL] {
        browser.run(async |page| {
            prepare(page).await?;
            open(page, "raft", statements).await?;
            let frame = cost(page, FASTEST).await?;
            let watch = watch_time(statements);
            println!(
                "| {statements:?} | {watch:.3} | {frame:.2} | {:.1}% |",
                100.0 * watch / frame
            );
            Ok(())
        });
    }
}
