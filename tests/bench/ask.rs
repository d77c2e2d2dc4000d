//! The time that "Can this happen?" takes, from the click to the frame with the answer. It includes starting the worker.

use crate::exams::{FIGURE_7, FIGURE_7_LOGS, FIVE_SERVERS, FOUR_ACCEPTORS};
use crate::harness::Browser;
use quorarium::link::Link;

const RUNS: usize = 5;

const QUIZ: &str = include_str!("../../content/scenarios/raft/quiz-safe-to-apply.scenario");
const NO: &str = "No, within these bounds";
const LOST: &str =
    "d's entries 10 to 12, c's entry 11, e's entries 6 and 7 and f's entries 4 to 11";

/// Each question: the name of its state, that state, the question's name in an address, and the answer that it must get.
const QUESTIONS: [(&str, &str, &str, &str); 9] = [
    ("Raft quiz", QUIZ, "safe-to-apply", "Up to entry 2, within these bounds"),
    ("Figure 7 in term 8", FIGURE_7, "next-leader", "L, a, c and d"),
    ("Figure 7 in term 8", FIGURE_7, "be-lost", LOST),
    ("Figure 7", FIGURE_7_LOGS, "next-leader", "L, a, c and d"),
    ("Figure 7", FIGURE_7_LOGS, "be-lost", LOST),
    ("Figure 7", FIGURE_7_LOGS, "be-overwritten:9:6", NO),
    ("Figure 7", FIGURE_7_LOGS, "ever-leader:b", "Yes, in 18 steps"),
    ("four acceptors", FOUR_ACCEPTORS, "be-chosen-two", NO),
    ("five ZAB servers", FIVE_SERVERS, "next-leader", "S3, S4 and S5"),
];

#[test]
fn can_this_happen() {
    let Some(browser) = Browser::open() else { return };
    browser.run(async |page| {
        for (name, scenario, id, answer) in QUESTIONS {
            let protocol = scenario.split_once("cluster ").unwrap().1.split(' ').next().unwrap();
            let address = format!("#/lab/{protocol}?{}&ask=", Link::packed(scenario).query());
            let click = format!(
                "return new Promise(done => {{
                const start = performance.now();
                const button = document.querySelector('.question-list button');
                button.dataset.do = 'explore ask {id}';
                button.click();
                const look = () => requestAnimationFrame(() =>
                    document.querySelector('.answer:not(:has(progress))') ? done(performance.now() - start) : look());
                look() }})"
            );
            let mut times = Vec::new();
            for _ in 0..RUNS {
                page.open("#/learn").await?;
                page.open(&address).await?;
                page.sees(".question-list", "?").await?;
                times.push(page.evaluate(&click).await?.convert::<f64>()?);
                assert_eq!(page.text(".answer h3").await?, answer);
            }
            times.sort_by(f64::total_cmp);
            println!("{name}, {id}, ms: median {:.0}, slowest {:.0}", times[RUNS / 2], times[RUNS - 1]);
        }
        Ok(())
    });
}
