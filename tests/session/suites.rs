//! The built-in test suites for a learner's node: they pass correct Rafts, and catch the planted bugs.
//!
//! The searches are slow, so they are ignored here and run by `cargo xtask test --only find`.

use crate::session::bugs::{LIVENESS, bugs, built_in};
use crate::support::sweep;
use quorarium_core::catalog::own_node::NodeCode;
use quorarium_core::lesson::check::check;
use quorarium_core::tools::exercise::plan::Plan;
use quorarium_core::tools::exercise::report::Report;
use quorarium_core::tools::exercise::script::{Ending, play};
use quorarium_core::tools::exercise::suites::Suites;
use quorarium_core::tools::exercise::tester::Tester;
use std::fs;
use std::path::Path;

const RAFT: &str = "content/exercises/raft.js";

const CORRECT: [&str; 3] =
    [RAFT, "tests/data/custom/raft-one-entry.js", "tests/data/custom/raft-pipelined.js"];

/// The solutions of `write-raft.md` that lead up to [`RAFT`], each with the suite that it passes and the next suite.
const PARTIAL: [(&str, &str, &str); 4] = [
    ("content/exercises/raft-elections.js", "elections", "replication"),
    ("content/exercises/raft-replication.js", "replication", "repair"),
    ("content/exercises/raft-repair.js", "repair", "figure-8"),
    ("content/exercises/raft-figure-8.js", "figure-8", "crashes"),
];

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()
}

fn compile(path: &str) -> NodeCode {
    NodeCode::compile(&read(path)).unwrap()
}

fn plan(suite: &str) -> Plan {
    Suites::built_in().unwrap().plan(suite).unwrap()
}

fn with_events(suite: &str, events: u64) -> Plan {
    let mut plan = plan(suite);
    plan.search.events = events;
    plan
}

/// The rules and stories of a suite. Those with long logs take most of the time, so only a large sweep includes them.
pub fn without_search(suite: &str) -> Plan {
    let mut plan = with_events(suite, 0);
    for tests in [&mut plan.rules, &mut plan.stories] {
        tests.retain(|text| sweep::is_large() || !text.contains("1*"));
    }
    plan
}

fn test(code: &NodeCode, plan: &Plan) -> Report {
    Tester::new(plan, code, &[], 1).unwrap().finish()
}

#[track_caller]
fn assert_passes(path: &str, plan: &Plan) {
    let report = test(&compile(path), plan);
    assert!(report.has_passed(), "{path}: {report:#?}");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn correct_rafts_pass_every_rule_and_story() {
    for path in CORRECT {
        assert_passes(path, &without_search("crashes"));
    }
    assert_passes(RAFT, &with_events("crashes", 0));
}

#[test]
fn a_raft_passes_the_stories_for_any_log() {
    assert_passes(RAFT, &without_search("any-log-crashes"));
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn a_suite_demands_its_own_part_and_no_later_one() {
    for (path, passed, next) in PARTIAL {
        assert_passes(path, &without_search(passed));
        assert!(test(&compile(path), &without_search(next)).failure().is_some(), "{path}");
    }
}

#[test]
fn a_mistake_fails_the_part_in_which_it_is_made() {
    let [_, (replication, ..), (repair, ..), _] = PARTIAL;
    for (path, suite, (old, new), property) in [
        (
            replication,
            "replication",
            ("if (lastIndex > s.log.length) ", ""),
            "AppendEntries: append only entries",
        ),
        (
            repair,
            "repair",
            (r#"if (s.role !== "leader") return;"#, ""),
            "A leader that has stepped",
        ),
    ] {
        let code = NodeCode::compile(&read(path).replace(old, new)).unwrap();
        let report = test(&code, &without_search(suite));
        assert!(
            report.failure().is_some_and(|it| it.property.starts_with(property)),
            "{report:#?}"
        );
    }
}

#[test]
fn the_last_two_solutions_differ_only_in_persistence() {
    let raft = read(RAFT).replace(", ...saved", "").replace(", saved", "");
    let (before, persist) = raft.split_once("function persist").unwrap();
    let (_, after) = persist.split_once("\n\n").unwrap();
    let lines = before.lines().chain(after.lines()).filter(|line| !line.contains("persist("));
    let figure_8 = read("content/exercises/raft-figure-8.js");
    assert_eq!(lines.collect::<Vec<_>>(), figure_8.lines().collect::<Vec<_>>());
}

#[test]
fn a_primary_and_a_backup_pass_their_tests_and_lose_a_write_in_a_partition() {
    let mut lessons = built_in().lessons.into_iter();
    let (_, source) = lessons.find(|(_, it)| it.lesson.id == "write-raft").unwrap();
    let exercise = source.lesson.parts[0].exercise().unwrap();
    let code = NodeCode::compile(&exercise.solution).unwrap();
    assert!(test(&code, &without_search("primary-backup")).has_passed());
    let ending = play(&exercise.run, &code).unwrap().ending;
    assert!(matches!(ending, Ending::Violated(failed) if failed.property == "Linearizability"));
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_bug_fails_a_rule_or_a_story() {
    let plan = without_search("crashes");
    for (title, bug) in bugs() {
        assert!(
            test(&NodeCode::compile(&bug.starter).unwrap(), &plan).failure().is_some(),
            "{title}"
        );
    }
}

#[test]
fn every_bug_does_harm_within_25_steps() {
    for (title, bug) in bugs() {
        let failed =
            match play(&bug.failing, &NodeCode::compile(&bug.starter).unwrap()).unwrap().ending {
                Ending::Violated(failed) => failed,
                Ending::Unmet(failed) if title == LIVENESS => failed,
                _ => panic!("{title} does no harm in its run"),
            };
        assert!(failed.steps <= 25 && failed.line.is_none(), "{title}: {failed:?}");
    }
}

#[test]
fn the_correct_raft_passes_every_failing_run() {
    let raft = compile(RAFT);
    for (title, bug) in bugs() {
        let failed = play(&bug.failing, &raft).unwrap().ending.failed();
        assert!(failed.is_none(), "{title}: {failed:?}");
    }
}

#[test]
fn every_rule_and_story_belongs_to_a_suite() {
    let plans = [plan("primary-backup"), plan("crashes"), plan("any-log-crashes")];
    let used: Vec<&String> =
        plans.iter().flat_map(|it| it.rules.iter().chain(&it.stories)).collect();
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("content/exercises/tests");
    for entry in ["rules", "stories"].iter().flat_map(|it| fs::read_dir(tests.join(it)).unwrap()) {
        let path = entry.unwrap().path();
        assert!(used.contains(&&fs::read_to_string(&path).unwrap()), "{}", path.display());
    }
}

#[test]
#[ignore = "it searches for minutes: cargo xtask test --only find"]
fn correct_rafts_pass_every_suite_with_its_search() {
    for path in CORRECT {
        for suite in Suites::built_in().unwrap().names() {
            if suite != "primary-backup" {
                assert_passes(path, &plan(suite));
            }
        }
    }
}

#[test]
#[ignore = "it searches for minutes: cargo xtask test --only find"]
fn correct_rafts_pass_a_search_of_a_million_events() {
    for path in CORRECT {
        assert_passes(path, &with_events("crashes", 1_000_000));
    }
}

#[test]
#[ignore = "it runs the full search of every solution: cargo xtask test --only find"]
fn every_built_in_starter_fails_and_every_solution_passes() {
    for (path, source) in built_in().lessons {
        assert_eq!(check(&source).err(), None, "{path}");
    }
}
