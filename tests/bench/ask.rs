//! The time that "Can this happen?" takes, from the click to the frame with the answer. It includes starting the worker.

use crate::driver::Engine;
use crate::exams::{FIGURE_7, FIGURE_7_LOGS, FIVE_SERVERS, FOUR_ACCEPTORS};
use crate::harness::Browser;
use crate::page::Page;
use crate::site;
use quorarium_core::link::Link;
use quorarium_engine::protocols::PROTOCOLS;
use thirtyfour::prelude::*;

const RUNS: usize = 5;

const QUIZ: &str = include_str!("../../content/scenarios/raft/quiz-safe-to-apply.scenario");
const NO: &str = "No, that is impossible";
const LOST: &str =
    "d's entries 10 to 12, c's entry 11, e's entries 6 and 7 and f's entries 4 to 11";

/// Each question: the name of its state, that state, the question's name in an address, and how its answer must begin.
const QUESTIONS: [(&str, &str, &str, &str); 9] = [
    ("Raft quiz", QUIZ, "safe-to-apply", "Up to entry 2"),
    ("Figure 7 in term 8", FIGURE_7, "next-leader", "L, a, c and d"),
    ("Figure 7 in term 8", FIGURE_7, "be-lost", LOST),
    ("Figure 7", FIGURE_7_LOGS, "next-leader", "L, a, c and d"),
    ("Figure 7", FIGURE_7_LOGS, "be-lost", LOST),
    ("Figure 7", FIGURE_7_LOGS, "be-overwritten:9:6", NO),
    ("Figure 7", FIGURE_7_LOGS, "ever-leader:b", "Yes"),
    ("four acceptors", FOUR_ACCEPTORS, "be-chosen-two", NO),
    ("five ZAB servers", FIVE_SERVERS, "next-leader", "S3, S4 and S5"),
];

/// Opens an address afresh and asks a question. Returns the milliseconds until its answer.
async fn time(page: &Page, address: &str, id: &str) -> WebDriverResult<f64> {
    page.open("#/learn").await?;
    page.evaluate("localStorage.clear()").await?;
    page.open(address).await?;
    page.sees(".question-list", "?").await?;

    let click = format!(
        "return new Promise(done => {{
        const start = performance.now();
        const button = document.querySelector('.question-list button');
        button.dataset.do = {action:?};
        button.click();
        const look = () => requestAnimationFrame(() =>
            document.querySelector('.answer:not(:has(progress))') ? done(performance.now() - start) : look());
        look() }})",
        action = format!("explore ask {id}")
    );
    page.evaluate(&click).await?.convert()
}

fn median(mut times: Vec<f64>) -> Option<f64> {
    times.sort_by(f64::total_cmp);
    times.get(times.len() / 2).copied()
}

/// If `BASELINE_DIST` names the built page of an earlier commit, the two pages take turns.
#[test]
fn can_this_happen_in_exams() {
    let Some(browser) = Browser::open() else { return };
    let baseline =
        std::env::var_os("BASELINE_DIST").map(|folder| site::served_cacheable(folder.into()));

    browser.run(async |page| {
        let baseline =
            baseline.map(|base| Page::new(WebDriver::clone(page), Engine::chosen(), base));
        for (name, scenario, id, answer) in QUESTIONS {
            let protocol = scenario.split_once("cluster ").unwrap().1.split(' ').next().unwrap();
            let address = format!("#/lab/{protocol}?{}&ask=", Link::packed(scenario).query());

            let mut times = Vec::new();
            let mut earlier = Vec::new();
            for _ in 0..RUNS {
                if let Some(baseline) = &baseline {
                    earlier.push(time(baseline, &address, id).await?);
                }
                times.push(time(page, &address, id).await?);
            }

            let now = median(times).unwrap();
            let ratio =
                median(earlier).map(|it| format!(", baseline {it:.0}, ratio {:.2}", now / it));
            let found = page.text(".answer h3").await?;
            println!("{name}, {id}, ms: median {now:.0}{} ({found})", ratio.unwrap_or_default());
            assert!(found.starts_with(answer), "expected {answer}");
        }
        Ok(())
    });
}

/// Asks each question of each new lab once, including those under "More questions".
#[test]
fn can_this_happen_in_new_labs() {
    let Some(browser) = Browser::open() else { return };
    let listed =
        "return [...document.querySelectorAll('.question-list button:not(.more-questions)')]
        .map(it => it.dataset.do.replace('explore ask ', ''))";

    browser.run(async |page| {
        for name in PROTOCOLS.iter().map(|it| it.name) {
            let address = format!("#/lab/{name}?ask=");
            page.open(&address).await?;
            page.press(".more-questions").await?;
            page.sees(".more-questions[aria-expanded=true]", "More").await?;
            let ids: Vec<String> = page.evaluate(listed).await?.convert()?;

            let mut slowest = 0.0_f64;
            for id in &ids {
                let taken = time(page, &address, id).await?;
                println!("  {name}, {id}, ms: {taken:.0} ({})", page.text(".answer h3").await?);
                slowest = slowest.max(taken);
            }
            println!("{name}, slowest of {} questions, ms: {slowest:.0}", ids.len());
        }
        Ok(())
    });
}
