//! What is assumed about a given state can be seen, and so can the elections that lead to its logs.

use super::scenario;
use crate::support::scenarios::{open, run};
use quorarium_core::session::reporting::runner::play;
use quorarium_core::tools::can_this_happen::start::Start;

fn start(cluster: &str, given: &str) -> String {
    Start::of(&open(&scenario(cluster, given))).unwrap().to_string()
}

#[test]
fn a_given_leader_warns_about_followers_in_an_older_term() {
    let given = "A role=leader currentTerm=1";
    let text = start("raft 5", given);
    assert!(
        text.contains("B, C: currentTerm=1 votedFor=A") && text.contains("D, E: currentTerm=0"),
        "{text}"
    );

    let warnings = |given: &str| play(&scenario("raft 5", given), None, None).warnings;
    let message = &warnings(given)[0].message;
    assert!(
        message.contains("D and E") && message.contains("`given all currentTerm=1`"),
        "{message}"
    );
    assert_eq!(warnings(&format!("{given}; D E currentTerm=0")), []);

    let all = format!("{given}; all currentTerm=1");
    assert_eq!(warnings(&all), []);
    run(&(scenario("raft 5", &all) + "crash A\ntimeout E\nsettle\nexpect leader = E"));
}

#[test]
fn no_acceptor_is_assumed_to_have_promised_a_proposal_that_ignores_its_value() {
    let paxos = start("paxos proposers=1 acceptors=3", "A3 accepted=1:red; A1 accepted=2:green");
    assert!(paxos.contains("A1, A2: promised=2\n  A3: promised=1\n"), "{paxos}");
    assert!(!paxos.contains("leaves out"), "{paxos}");

    let multi_paxos = start("multi-paxos 3", "C log=[1:red]; A log=[3:green]");
    assert!(multi_paxos.contains("A, B: promised=3\n  C: promised=1\n"), "{multi_paxos}");
}

#[test]
fn an_implied_value_that_the_run_lacks_is_listed_as_left_out() {
    let homework = start("raft 3", "A log=[1 1 1 1]; B log=[1 1 2 2]; C log=[1 1 2 3]");
    assert!(homework.contains("A, C: currentTerm=3 votedFor=C"), "{homework}");
    assert!(homework.contains("The run leaves out C.votedFor,"), "{homework}");
}

#[test]
fn no_term_is_assumed_that_leaves_a_server_without_a_possible_vote() {
    // If all were in term 2, A would have voted for itself, and D would lack its fourth vote.
    let given = "B votedFor=A; C D votedFor=D; C D E log=[1 2]; E currentTerm=2";
    let text = start("raft 5\nset election-quorum 4\nset commit-quorum 2", given);
    assert!(text.contains("currentTerm=3"), "{text}");
}

#[test]
fn a_server_in_an_earlier_epoch_is_assumed_to_have_the_start_of_the_history() {
    let given = "A B currentEpoch=4; A history=[1.1 2.1 4.1]; C currentEpoch=2 acceptedEpoch=2";
    let text = start("zab 3", given);
    assert!(text.contains("C: history=[1.1] lastZxid=1.1"), "{text}");
}

#[test]
fn each_term_of_possible_logs_gets_a_leader_and_voters() {
    let homework = start("raft 3", "A log=[1 1 1 1]; B log=[1 1 2 2]; C log=[1 1 2 3]");
    for election in [
        "Term 1: A is elected by",
        "Term 2: B is elected by B and C.",
        "Term 3: C is elected by A and C.",
    ] {
        assert!(homework.contains(election), "{homework}");
    }

    let figure_8 = start("raft 5", "A B C log=[1 2]; D log=[1]; E log=[1 3]");
    assert!(
        figure_8.contains("Term 3: E") && figure_8.contains("no log has an entry of this term"),
        "{figure_8}"
    );
}
