//! Practice problems. Each family has an [`Examiner`], which solves its problems a second time, straight from the paper.
//!
//! A sweep checks a few seeds of each family in CI, and `cargo xtask test --only find` checks 1,000.

mod general;
mod paxos;
mod raft;
mod transactions;
mod zab;

use crate::support::sweep;
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::end_of_scenario;
use quorarium_core::tools::practice::problem::{Figure, Problem, Subquestion};
use quorarium_core::tools::practice::{families, find_family};
use quorarium_engine::protocol::digest::Digest;
use std::collections::{BTreeMap, BTreeSet};

/// A second, independent solver for one family.
struct Examiner {
    /// The family's id.
    family: &'static str,
    /// The text of the right choice for each part. It gets the problem as a student sees it, without the answers.
    solve: fn(&Problem) -> Vec<String>,
    /// True if the session at the end of a part's "Show me" is in the state that the part's answer claims.
    is_shown: fn(&Problem, &Subquestion, &Session) -> bool,
    /// The digest of the first problems. A link names a problem by family and seed, so this must not change once released.
    digest: u64,
}

/// Declares the tests of an examiner. A family whose problems take long runs can check fewer seeds in CI.
macro_rules! examine {
    ($name:ident, $examiner:expr) => {
        examine!($name, $examiner, 60);
    };
    ($name:ident, $examiner:expr, $seeds:literal) => {
        mod $name {
            use super::*;

            #[test]
            fn links_keep_their_problems() {
                $crate::session::practice::check_digest(&$examiner);
            }

            #[test]
            #[ignore = "a sweep: cargo xtask sweep"]
            fn some_seeds() {
                $crate::session::practice::check(&$examiner, $seeds);
            }

            #[test]
            #[ignore = "is slow unless it is optimized: cargo xtask test --only find"]
            fn a_thousand_seeds() {
                $crate::session::practice::check(&$examiner, 1_000);
            }
        }
    };
}
use examine;

fn check(examiner: &Examiner, seeds: u32) {
    let family = find_family(examiner.family).expect("the family exists");
    let problems = sweep::each(seeds, |seed| {
        let problem = family.problem(seed).unwrap_or_else(|why| panic!("seed {seed}: {why}"));
        check_shape(&problem);
        let answers: Vec<&str> = problem.parts.iter().map(answer).collect();
        assert_eq!((examiner.solve)(&unsolved(&problem)), answers, "seed {seed}: {problem:#?}");
        for part in &problem.parts {
            let session = end_of_scenario(&part.show, "show")
                .unwrap_or_else(|it| panic!("seed {seed}: {}\n{}", it.complaint, part.show));
            assert!(session.caption().is_some(), "seed {seed} has no caption:\n{}", part.show);
            let is_shown = (examiner.is_shown)(&problem, part, &session);
            assert!(is_shown, "seed {seed} does not show \"{}\":\n{}", part.verdict, part.show);
        }
        problem
    });

    check_guessing(family.id, &problems);

    // Some families have only a few thousand problems, so a larger sample would have to repeat some.
    let problems = &problems[..problems.len().min(1_000)];
    let count = problems.len();
    let distinct = problems.iter().map(identity).collect::<BTreeSet<_>>().len();
    println!("{}: {distinct} of {count} problems are distinct", family.id);
    assert!(distinct * 10 >= count * 7, "only {distinct} of {count} are distinct");
}

fn check_digest(examiner: &Examiner) {
    let family = find_family(examiner.family).expect("the family exists");
    let first = (1..=20).map(|seed| identity(&family.problem(seed).unwrap()));
    let digest = Digest::of(&Vec::from_iter(first));
    assert!(digest == examiner.digest, "links show other problems now: the digest is {digest:#x}");
}

fn answer(part: &Subquestion) -> &str {
    &part.choices[part.answer]
}

/// The numbers in a text, in order.
fn numbers(text: &str) -> Vec<u64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// The problem without anything that is shown only with the answers.
fn unsolved(problem: &Problem) -> Problem {
    let mut problem = Problem { takeaway: String::new(), ..problem.clone() };
    for part in &mut problem.parts {
        (part.answer, part.verdict, part.explanation, part.show) = Default::default();
        (part.reason.name, part.reason.section, part.reason.says, part.reason.rule) =
            Default::default();
    }
    if let Figure::Logs { rows, .. } = &mut problem.figure {
        rows.iter_mut().flat_map(|row| &mut row.cells).flatten().for_each(|it| it.marked = false);
    }
    problem
}

/// What a problem asks and what its answers are. The prose counts only with its numbers, so that it can be reworded.
fn identity(problem: &Problem) -> String {
    let Problem { question, assumptions, figure, message, .. } = unsolved(problem);
    let parts = problem.parts.iter().map(|it| (numbers(&it.label), it.answer, numbers(answer(it))));
    let parts: Vec<_> = parts.collect();
    serde_json::to_string(&(numbers(&(question + &assumptions)), figure, message, parts)).unwrap()
}

fn check_shape(problem: &Problem) {
    assert!(!problem.parts.is_empty() && !problem.takeaway.is_empty(), "{problem:#?}");
    let rows: Vec<usize> = problem.parts.iter().filter_map(|part| part.row).collect();
    assert!(rows.is_sorted_by(|one, next| one < next), "{problem:#?}");
    for part in &problem.parts {
        let choices = part.choices.iter().collect::<BTreeSet<_>>().len();
        assert!(choices >= 2 && choices == part.choices.len(), "{part:#?}");
        let texts: [&str; 4] = [&part.label, &part.verdict, &part.explanation, part.reason.section];
        assert!(texts.iter().all(|text| !text.is_empty()), "{part:#?}");
    }
}

/// Checks that no fixed guess does much better than chance: by the position or by the text of a choice, for each part,
/// for all parts together, and for whole problems.
fn check_guessing(family: &str, problems: &[Problem]) {
    let mut kinds: BTreeMap<String, Vec<(String, f64)>> = BTreeMap::new();
    let position: fn(&Subquestion) -> String = |part| part.answer.to_string();
    let text: fn(&Subquestion) -> String = |part| answer(part).to_string();
    let chance = |part: &Subquestion| 1.0 / part.choices.len() as f64;
    for (by, guess) in [("position", position), ("text", text)] {
        for Problem { parts, .. } in problems {
            for (part, number) in parts.iter().zip(1..) {
                for scope in [format!("part {number}"), "any part".to_string()] {
                    let kind = kinds.entry(format!("{scope}, by {by}")).or_default();
                    kind.push((guess(part), chance(part)));
                }
            }
            let guesses = parts.iter().map(guess).collect::<Vec<_>>().join("|");
            let kind = kinds.entry(format!("whole problem, by {by}")).or_default();
            kind.push((guesses, parts.iter().map(chance).product()));
        }
    }
    for (kind, answers) in kinds {
        let mut counts = BTreeMap::new();
        answers.iter().for_each(|(answer, _)| *counts.entry(answer).or_insert(0) += 1);
        let all = answers.len() as f64;
        let score = f64::from(*counts.values().max().unwrap()) / all;
        let chance = answers.iter().map(|(_, chance)| chance).sum::<f64>() / all;
        let report = format!("{family}, {kind}: a guess scores {score:.3}, chance is {chance:.3}");
        println!("{report}");
        // The margin is 6 points, plus three standard deviations of a sample of this size from a family at that limit.
        let limit = chance + 0.06;
        assert!(score <= limit + 3.0 * (limit * (1.0 - limit) / all).sqrt(), "{report}");
    }
}

#[test]
fn every_family_has_its_own_id_and_names_a_lesson() {
    let ids: BTreeSet<&str> = families().map(|family| family.id).collect();
    assert_eq!(ids.len(), families().count());
    for family in families() {
        let front_matter = format!("\nid = \"{}\"\n", family.lesson);
        let is_its_lesson = |(_, text): &(&str, &str)| text.contains(&front_matter);
        assert!(quorarium_core::lesson::course::FILES.iter().any(is_its_lesson), "{}", family.id);
    }
}
