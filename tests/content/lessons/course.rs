//! The lessons of the course: they hold, and each has what a lesson must have.

use super::{COURSE, listed};
use quorarium_core::lesson::Block;
use quorarium_core::lesson::check::{CheckReport, Guesses, LoneVerdicts, check};
use quorarium_core::lesson::course::{ABOUT, COURSE as COMPILED_IN, TERMS, lessons};
use quorarium_core::lesson::prose::{Inline, Text};
use quorarium_core::scenario::picture_parts::PicturePart;
use std::collections::BTreeSet;

/// Lessons without which the course has a hole.
const NEEDED: &[&str] = &[
    "why-agree",
    "quorums",
    "safety-liveness",
    "linearizability",
    "quorum-register",
    "flp",
    "paxos-overview",
    "paxos-two-phases",
    "paxos-keep-the-value",
    "paxos-duel",
    "paxos-on-disk",
    "paxos-learning",
    "mp-slots",
    "mp-stable-leader",
    "mp-gaps",
    "mp-two-leaders",
    "flexible-quorums",
    "raft-overview",
    "raft-roles",
    "raft-split-vote",
    "raft-replication",
    "raft-log-repair",
    "raft-who-may-lead",
    "raft-figure-8",
    "raft-on-disk",
    "raft-partitions",
    "raft-retries",
    "raft-reads",
    "raft-snapshots",
    "raft-disruptive",
    "partial-partitions",
    "members-all-at-once",
    "members-one-by-one",
    "members-joint",
    "zab-overview",
    "zab-epochs",
    "zab-discovery",
    "zab-sync",
    "zab-primary-order",
    "zookeeper-recipes",
    "zookeeper-fencing",
    "zookeeper-stale-reads",
    "three-answers",
    "where-3-ms-go",
    "batch-and-pipeline",
    "how-many-nodes",
    "multi-raft-cockroach",
    "multi-raft-tikv",
    "two-phase-commit",
    "two-phase-commit-blocking",
    "two-phase-commit-raft",
    "byzantine-raft",
    "byzantine-quorums",
    "pbft-normal-case",
    "pbft-view-changes",
];

#[test]
fn every_lesson_holds() {
    let (mut all, mut lone) = (Vec::new(), LoneVerdicts::default());
    let mut wrong: Vec<String> =
        COURSE.wrong.iter().map(|(path, it)| listed(path, std::slice::from_ref(it))).collect();
    for (path, source) in &COURSE.lessons {
        let own_parts = &source.lesson.parts[..source.lesson.own_parts()];
        let last = own_parts
            .last()
            .and_then(|part| part.blocks.iter().rev().find(|it| !matches!(it, Block::Note(_))));
        if !matches!(last, Some(Block::Remember(_))) {
            wrong.push(format!("{path}: a lesson must end with a summary"));
        }
        let warnings = quorarium_core::lesson::check::warnings(source);
        wrong.extend((!warnings.is_empty()).then(|| listed(path, &warnings)));
        match check(source) {
            Ok(CheckReport { parts, mut answers, goals, warnings, lone_verdicts }) => {
                wrong.extend((!warnings.is_empty()).then(|| listed(path, &warnings)));
                let predictions = answers.len();
                if !(4..=7).contains(&parts) || predictions == 0 || goals == 0 {
                    wrong.push(format!(
                        "{path}: a lesson has four to seven parts, a question and a goal; here are {parts}, {predictions} and {goals}"
                    ));
                }
                all.append(&mut answers);
                lone.extend(lone_verdicts);
            }
            Err(complaints) => wrong.push(listed(path, &complaints)),
        }
    }
    if let Some((path, source)) = &COURSE.recall {
        match check(source) {
            Ok(report) => {
                let verdicts = report.lone_verdicts;
                assert!(!verdicts.beats_chance(), "review questions: {verdicts:#?}");
                all.extend(report.answers);
                lone.extend(verdicts);
            }
            Err(complaints) => wrong.push(listed(path, &complaints)),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let Guesses { first, shortest, longest, any } = Guesses::over(&all);
    let gives_away = |share: &usize| share.abs_diff(any) > 5;
    assert!(![first, shortest, longest].iter().any(gives_away), "{:?}", Guesses::over(&all));
    assert!(lone.questions() > 0 && !lone.beats_chance(), "{lone:#?}");
}

/// What the page knows without fetching anything is what the files say, in the order of the files.
#[test]
fn the_course_that_is_compiled_in_is_that_of_the_files() {
    let of_page: Vec<(&str, &str, u8, u8)> =
        lessons().map(|it| (it.id, it.title, it.minutes, it.parts)).collect();
    let of_files: Vec<(&str, &str, u8, u8)> = COURSE
        .lessons
        .iter()
        .map(|(_, it)| &it.lesson)
        .map(|it| (&*it.id, &*it.title, it.minutes, it.own_parts() as u8))
        .collect();
    assert_eq!(of_page, of_files);
    assert!(COMPILED_IN.iter().all(|part| !part.lessons.is_empty()));
    assert_eq!(ABOUT.len(), of_files.len());
    assert!(ABOUT.iter().all(|about| !about.is_empty()), "a lesson without an introduction");
    let terms: Vec<(&str, &str)> = COURSE.terms.iter().map(|it| (&*it.name, &*it.says)).collect();
    assert_eq!(TERMS, terms);
}

#[test]
fn no_lesson_is_missing_and_none_is_there_twice() {
    let ids: Vec<&str> = COURSE.lessons.iter().map(|(_, it)| &*it.lesson.id).collect();
    let unique: BTreeSet<&str> = ids.iter().copied().collect();
    assert_eq!(unique.len(), ids.len(), "{ids:?}");
    let missing: Vec<&&str> = NEEDED.iter().filter(|id| !unique.contains(*id)).collect();
    assert!(missing.is_empty(), "no lesson: {missing:?}");
}

/// Most of the screen is explained in the course, and every lesson but the first begins with two questions.
#[test]
fn the_course_builds_on_itself() {
    let first = &COURSE.lessons[0].1.lesson.parts[0];
    let shown_early: Vec<&str> = PicturePart::INTRODUCED
        .iter()
        .filter(|(part, _)| !first.hides.contains(part))
        .map(|(_, name)| *name)
        .collect();
    assert_eq!(
        shown_early,
        ["count", "waits", "terms", "logs", "roles", "heartbeats", "indexes"],
        "only each lesson's own parts may be missing"
    );
    let (_, last) = COURSE.lessons.last().unwrap();
    assert!(last.lesson.parts.iter().all(|part| part.hides.is_empty()));
    for (path, source) in COURSE.lessons.iter().skip(1) {
        assert_eq!(source.lesson.recalls.len(), 2, "{path}");
    }
}

#[test]
fn help_with_a_goal_begins_with_a_question_and_goes_on() {
    let asks =
        |hint: &Text| matches!(hint.last(), Some(Inline::Words(words)) if words.ends_with('?'));
    for (path, source) in &COURSE.lessons {
        for block in source.lesson.parts.iter().flat_map(|part| &part.blocks) {
            if let Block::Do(task) = block {
                assert!(task.hints.len() >= 2, "{path}: one hint is no help: {:?}", task.goal);
                assert!(asks(&task.hints[0]), "{path}: no question: {:?}", task.hints[0]);
            }
        }
    }
}
