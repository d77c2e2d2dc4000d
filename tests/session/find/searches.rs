//! The cases, and the searches for their counterexamples.

use quorarium_core::catalog::{self, find_protocol};
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::find_bug::counterexample::Counterexample;
use quorarium_core::tools::find_bug::search::{CounterexampleSearch, Progress};
use quorarium_core::tools::find_bug::{Case, Credit, describe_violation};
use quorarium_engine::protocol::rule::Switch;
use std::fs;

fn cases() -> Vec<Case> {
    catalog::loaded().flat_map(Case::all).collect()
}

fn search(case: &Case) -> Progress {
    let mut search = CounterexampleSearch::new(case.clone());
    while !search.step().is_done {}
    search.progress
}

fn case(rule: &str) -> Case {
    Case::named(find_protocol(rule.split('.').next().unwrap()).unwrap().protocol().unwrap(), rule)
        .unwrap()
}

/// Checks that the scenario fails, and that the same steps are safe with the rule on.
fn counterexample(case: &Case, text: &str) -> Counterexample {
    let (opened, id) = (open_scenario(text).unwrap(), case.rule.id);
    assert!(
        opened.problems.is_empty() && case.failure.has_happened(opened.session.world()),
        "{id}:\n{text}"
    );
    let counterexample = Counterexample::new(case, text).unwrap();
    assert!(counterexample.is_safe_with_rule, "{id}:\n{text}");
    assert!(!counterexample.because.is_empty(), "{id}");
    counterexample
}

#[test]
fn every_safety_rule_has_a_title_and_a_description() {
    for protocol in catalog::loaded() {
        for rule in catalog::own_rules(protocol) {
            let Switch::Safety { breaks, .. } = rule.switch else { continue };
            let case =
                Case::named(protocol, rule.id).unwrap_or_else(|| panic!("{} has no case", rule.id));
            assert!(
                describe_violation(protocol.profile().name, breaks).is_some(),
                "no about.rs describes a violation of {breaks}"
            );
            assert_eq!(
                case.guesses().iter().filter(|it| **it == case.description()).count(),
                1,
                "{}",
                rule.id
            );
        }
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn stored_counterexamples_fail() {
    let stored =
        cases().iter().filter_map(|case| Some(counterexample(case, case.stored()?))).count();
    let folders = fs::read_dir("content/find").unwrap();
    let files = folders.flat_map(|folder| fs::read_dir(folder.unwrap().path()).unwrap()).count();
    assert_eq!(
        stored, files,
        "a file in content/find is not named after a safety rule of its protocol"
    );
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn an_acknowledged_write_is_lost_after_eleven_steps_and_no_fewer() {
    let case = case("raft.refuse-log");
    let progress = search(&case);
    assert!(progress.lengths.is_sorted_by(|one, other| one > other) && progress.lengths.len() > 3);
    assert_eq!(
        (progress.lengths.last(), progress.is_shortest(), progress.no_return),
        (Some(&11), true, Some(9))
    );
    let counterexample = counterexample(&case, &progress.scenario.unwrap());
    assert_eq!((counterexample.parts, counterexample.on.len()), (10, 11));
    assert!(
        counterexample.at_divergence(true).unwrap().what.contains("rejects")
            && counterexample.because.contains("x←1")
    );
}

/// A counterexample is not called minimal while the proof is running, or if the proof cannot detect its failure.
#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn the_shortest_is_claimed_only_when_it_is_proved() {
    let mut search = CounterexampleSearch::new(case("raft.persist-vote"));
    while !search.progress.is_done {
        let progress = search.step();
        assert!(!progress.is_shortest() || progress.lengths.last() == Some(&8));
    }
    assert!(search.progress.is_shortest());
    let case = case("zab.refuse-behind");
    let progress = self::search(&case);
    assert!(!progress.is_shortest() && !progress.is_stored);
    counterexample(&case, &progress.scenario.unwrap());
}

#[test]
#[ignore = "takes a minute if it is optimized: cargo xtask test --only find"]
fn every_counterexample_is_found_or_stored() {
    let mut found = 0;
    for case in cases() {
        let progress = search(&case);
        let counterexample = counterexample(
            &case,
            progress
                .scenario
                .as_ref()
                .unwrap_or_else(|| panic!("{} needs a stored schedule", case.rule.id)),
        );
        assert_eq!(
            Some(&(counterexample.off.len() as u64)),
            progress.lengths.last(),
            "{}",
            case.rule.id
        );
        println!("{}: {:?}", case.rule.id, progress.lengths);
        found += usize::from(!progress.is_stored || progress.lengths.len() > 1);
    }
    println!("{found} of {} counterexamples were found", cases().len());
}

/// The swarm needs more than 30 steps for Figure 8, and a search within narrow bounds finds a shorter schedule.
#[test]
#[ignore = "takes a minute unless it is optimized: cargo xtask test --only find"]
fn figure_8_takes_twenty_steps() {
    let progress = search(&case("raft.commit-current-term"));
    assert_eq!(progress.lengths.last(), Some(&20), "{}", progress.scenario.unwrap());
}

#[test]
fn a_guess_is_credited_if_the_run_is_about_to_show_it() {
    let case = case("zab.adopt-history");
    let scenario = search(&case).scenario.unwrap();
    let credits: Vec<_> = case.guesses().into_iter().zip(case.credits(&scenario)).collect();

    assert!(credits.contains(&("A delivered transaction is lost", Credit::Intended)));
    let broadcast = ("A leader broadcasts from an incomplete history", Credit::Follows);
    assert!(credits.contains(&broadcast), "{credits:?}");
    assert!(credits.iter().any(|(_, credit)| *credit == Credit::NotSeen), "{credits:?}");
}
