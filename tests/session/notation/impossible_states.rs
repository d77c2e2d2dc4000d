//! An impossible state is an error. It still opens, and takes the blame for a violation.

use super::scenario;
use crate::support::exams::FIGURE_7_LOGS;
use crate::support::scenarios::open;
use quorarium_core::session::opening::open::{open_scenario, open_shared};
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_core::tools::compare::Comparison;

const UNSAFE: &str = include_str!("../../data/input/figure-7-unsafe.scenario");
const BLAME: &str = "The cause is the impossible starting state";

#[test]
fn each_protocol_names_the_cause() {
    for (cluster, given, cause) in [
        ("raft 3", "A log=[1 2]; B C term=1", "only A can have reached term 2"),
        ("etcd 3", "A log=[1 2]; B C term=1", "only A can have reached term 2"),
        ("raft 4", "A B log=[2]; C D term=1", "only A and B can have reached term 2"),
        ("raft 3", "A log=[2]; B C term=2 votedFor=none", "no candidate with enough votes"),
        ("raft 3", "A term=2 votedFor=B; B term=1", "B is still in term 1"),
        ("raft 3", "A term=2 votedFor=B; B term=2 votedFor=C", "B has not voted for itself"),
        ("raft 3", "A snapshotIndex=3 snapshotTerm=1; B C log=[1]", "B could be elected without"),
        ("raft 3", "A log=[1 1:config(A)]; B C log=[1]", "A and B could both win the same term"),
        ("paxos 3", "A1 promised=1.A2", "A2 is not a proposer"),
        ("paxos 3", "A1 accepted=1:X; A2 accepted=2:Y; A3 promised=1", "would have adopted X"),
        ("multi-paxos 3", "A log=[1:x=1]; B log=[2:x=2]; C promised=1", "in slot 1, B has"),
        ("multi-paxos 3", "A promised=2.B; B promised=1.A", "2.B, but B has not"),
        ("2pc 2", "C1: commit", "without `set presumed-abort on`"),
        ("2pc 2", "C1: start; P1: prepare commit; P2: prepare", "C1 lacks the commit record"),
        ("2pc 2", "C1: start commit end; P1: prepare", "P1 has no decision"),
        ("2pc 2", "C1: start commit; P1 vote=no", "P1 votes no"),
        ("abd 3", "A x=1 ts=1; B x=2 ts=1", "different values of x with timestamp 1"),
        ("abd 3", "A x=2 ts=2.B; B x=1 ts=1", "B has nothing as new"),
        ("zab 3", "A currentEpoch=2; B C acceptedEpoch=1", "has reached 2 only on A"),
        ("zab 3", "A history=[1.1 2.1]; B C currentEpoch=1", "only A can have joined"),
        ("zab 3", "A history=[1.1 2.1]; B history=[3.1]", "B has reached epoch 3 with a different"),
    ] {
        let text = scenario(cluster, given);
        let outcome = run_scenario(&text, "f", false);

        assert_eq!((outcome.code, outcome.complaint.lines().count()), (2, 1), "{text}{outcome:?}");
        assert!(outcome.complaint.contains(cause), "{text}{outcome:?}");
    }
}

#[test]
fn a_violation_is_blamed_on_the_state() {
    let outcome = run_scenario(UNSAFE, "f", false);
    assert!(outcome.code == 2 && outcome.complaint.contains(BLAME), "{outcome:?}");
    assert!(outcome.complaint.contains("only L and d can have reached term 7"));

    let opened = open_scenario(UNSAFE).unwrap();
    assert_eq!(opened.warnings.len(), 1);
    assert_eq!(opened.session.search_warnings(UNSAFE), opened.warnings);
    assert_eq!(opened.session.restarted().unwrap().impossible_start(), opened.warnings.first());
}

#[test]
fn a_state_gets_no_warning_if_a_rule_is_off_from_the_start() {
    let text = UNSAFE.replace("seed 1", "rule off raft.consistency-check");
    let opened = open_scenario(&text).unwrap();

    assert_eq!(opened.warnings, []);
}

#[test]
fn a_state_is_not_blamed_if_something_else_may_be_the_cause() {
    let start = scenario("raft 3", "A log=[1 2]; B C term=1");
    for (action, is_blamed) in [
        ("restart A", true),
        ("rule off raft.consistency-check", false),
        ("wipe A", false),
        ("corrupt A from 1", false),
    ] {
        let session = open_scenario(&format!("{start}\ncrash A\n{action}")).unwrap().session;

        assert!(session.impossible_start().is_some(), "{action}");
        assert_eq!(session.blame().is_some(), is_blamed, "{action}");
    }
}

#[test]
fn an_epoch_starts_from_a_history_with_which_a_majority_can_have_joined() {
    for (cluster, given) in [
        ("zab 5", "A lastZxid=2.1; B lastZxid=1.5; C D E lastZxid=1.3"),
        ("zab 3", "A lastZxid=2.1; B lastZxid=1.5 currentEpoch=1; C lastZxid=1.3"),
    ] {
        let text = scenario(cluster, given) + "\nexpect A.history = [1.1 1.2 1.3 2.1]";
        let outcome = run_scenario(&text, "f", false);
        assert_eq!((outcome.code, outcome.warnings.len()), (0, 0), "{text}{outcome:?}");
    }
}

#[test]
fn a_contradiction_that_only_a_link_opens_is_reported_once_and_blamed() {
    let opened = open_shared(&scenario("raft 3", "A log=[1 3]; B log=[2 3]"), None).unwrap();

    assert_eq!((opened.problems.len(), opened.warnings.len()), (1, 0));
    assert!(opened.session.blame().is_some());
}

#[test]
fn a_comparison_warns_about_the_state_of_one_column() {
    let text = include_str!("../../../content/scenarios/compare/old-entry.scenario");
    let text = text.replace("currentTerm=1 log", "currentTerm=1 votedFor=none log");

    let warnings = Comparison::open(&text).unwrap().warnings(&text);
    assert!(warnings[0].message.contains("no candidate with enough votes"), "{warnings:?}");
}

#[test]
fn the_terms_that_are_assumed_for_typed_logs_can_also_be_stated() {
    for logs in [
        FIGURE_7_LOGS.to_string(),
        scenario("raft 5", "A B C log=[1 2]; D log=[1]; E log=[1 3]"),
        scenario("raft 4", "A log=[1 2]; B C D log=[1]"),
        scenario("raft 3", "A log=[1 3]; B log=[1]; C log=[1 2]"),
        scenario("raft 3", "A log=[1]; B C votedFor=none"),
    ] {
        let session = open(&logs);
        assert_eq!(session.impossible_start(), None, "{logs}");

        let mut text = logs;
        for (node, name) in session.facts().names().iter().enumerate() {
            let term = session.facts().variable(node, "currentTerm").unwrap();
            text += &format!("given {name} currentTerm={term}\n");
        }
        assert_eq!(open(&text).impossible_start(), None, "{text}");
    }
}

#[test]
fn typed_histories_cannot_bring_back_a_transaction_that_an_epoch_has_dropped() {
    for second in ["history=[1.1]", "acceptedEpoch=3"] {
        let given = format!("A history=[1.1 3.1]; B {second}; C history=[1.1 1.2]");
        let run = "isolate A\nrun 1s\nexpect C.history = [1.1]\nheal\nrun 1s\nexpect safe";

        let session = open(&(scenario("zab 3\nset mode zookeeper", &given) + run));
        assert_eq!(session.impossible_start(), None, "{given}");
    }
}
