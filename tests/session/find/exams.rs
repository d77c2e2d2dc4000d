//! The published answers to questions of the size that courses use.

use crate::support::exams::{FIGURE_7, FIGURE_7_LOGS, FIVE_SERVERS, FOUR_ACCEPTORS};
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::tools::find_bug::reach::{Answer, Bounds, Query, Reach};

/// The choices for which a condition can become true. Every other choice must get a definite No.
fn possible(
    scenario: &str,
    bounds: &str,
    choices: &str,
    condition: impl Fn(&str) -> String,
) -> String {
    let fingerprint = open_scenario(scenario).unwrap().session.fingerprint();
    let (bounds, conditions) = (Bounds::parse(bounds).unwrap(), choices.split(' ').map(condition));
    let (scenario, conditions) = (scenario.to_string(), conditions.collect());
    let mut reach = Reach::new(&Query { scenario, fingerprint, conditions, bounds }).unwrap();
    while reach.step().ending.is_none() {}
    let is_possible = |(index, choice): &(usize, &str)| match reach.report.answer(*index) {
        Answer::Yes(_) => true,
        Answer::No => false,
        other => panic!("{choice}: {other:?}"),
    };
    choices
        .split(' ')
        .enumerate()
        .filter(is_possible)
        .map(|(_, it)| it)
        .collect::<Vec<_>>()
        .join(" ")
}

fn is_next(node: &str) -> String {
    format!("nextLeader = {node}")
}

#[test]
fn the_next_leader_is_not_the_same_as_a_leader_ever() {
    let logs =
        "cluster raft S1 S2 S3\ngiven S1 log=[5 6 7]\ngiven S2 log=[5 8]\ngiven S3 log=[5 8]\n";
    assert_eq!(possible(logs, "12.3.0.0.0.0", "S1 S2 S3", is_next), "S2 S3");
    let leads = |node: &str| format!("{node}.role = leader");
    assert_eq!(possible(logs, "12.3.0.0.0.0", "S1 S2 S3", leads), "S1 S2 S3");
}

#[test]
fn a_chosen_value_stays_chosen_only_if_proposers_adopt_it() {
    let chosen = "cluster paxos 3\npropose P1 milk\nsettle\n";
    let is_violated = |name: &str| format!("not holds(\"{name}\")");
    assert_eq!(possible(chosen, "10.0.0.1.0.0", "Stability", is_violated), "");
    let careless = format!("{chosen}rule off paxos.adopt-reported\n");
    assert_eq!(possible(&careless, "10.0.0.1.0.0", "Stability", is_violated), "Stability");
}

#[test]
fn four_servers_of_figure_7_can_win_the_next_election() {
    for scenario in [FIGURE_7, FIGURE_7_LOGS] {
        assert_eq!(possible(scenario, "12.2.0.0.0.0", "L a b c d e f", is_next), "L a c d");
    }
}

#[test]
#[ignore = "takes a minute unless it is optimized: cargo xtask test --only find"]
fn the_last_three_entries_of_figure_7_can_be_lost() {
    let is_lost = |index: &str| {
        let term = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7][index.parse::<usize>().unwrap() - 1];
        format!("count(role = leader and log.terms[{index}] != {term}) > 0")
    };
    for scenario in [FIGURE_7, FIGURE_7_LOGS] {
        assert_eq!(
            possible(scenario, "12.2.0.0.0.0", "1 2 3 4 5 6 7 8 9 10 11 12", is_lost),
            "10 11 12"
        );
    }
}

#[test]
#[ignore = "takes a minute unless it is optimized: cargo xtask test --only find"]
fn four_acceptors_choose_two_values_only_if_their_quorums_can_miss_each_other() {
    let disjoint = FOUR_ACCEPTORS.replace("election-quorum 3", "election-quorum 2");
    for invariant in ["Stability", "Agreement"] {
        let is_violated = |name: &str| format!("not holds(\"{name}\")");
        assert_eq!(possible(FOUR_ACCEPTORS, "20.0.0.2.0.0", invariant, is_violated), "");
        assert_eq!(possible(&disjoint, "20.0.0.2.0.0", invariant, is_violated), invariant);
    }
}

#[test]
#[ignore = "takes a minute unless it is optimized: cargo xtask test --only find"]
fn three_of_five_zab_servers_can_be_elected() {
    assert_eq!(possible(FIVE_SERVERS, "10.2.0.0.1.0", "S1 S2 S3 S4 S5", is_next), "S3 S4 S5");
}
