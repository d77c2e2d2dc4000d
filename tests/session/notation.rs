//! The notation of exercises: what is printed in a quiz can be typed, and gives the published answer.

mod assumptions;
mod copying;
mod course_spellings;
mod impossible_states;
mod possible_logs;
mod random_runs;
mod real_states;
mod records;
mod replica_values;
mod shipped_states;

use crate::support::scenarios::open;
use quorarium_core::scenario::parse::{parse, parse_statement};
use quorarium_core::session::Session;
use quorarium_core::session::reporting::runner::run_scenario;

/// A scenario with a `given` line for each part of a list.
fn scenario(cluster: &str, given: &str) -> String {
    let lines: String = given.split("; ").map(|line| format!("given {line}\n")).collect();
    format!("cluster {cluster}\n{lines}")
}

/// Checks that a scenario passes if `reason` is empty, and otherwise that it is rejected with that reason.
fn assert_verdict(text: &str, reason: &str) {
    let outcome = run_scenario(text, "f", false);
    let code = if reason.is_empty() { 0 } else { 2 };
    assert!(outcome.code == code && outcome.complaint.contains(reason), "{text}\n{outcome:?}");
}

/// Opens a scenario, unless its state is rejected or gets a warning.
fn open_if_possible(text: &str) -> Option<Session> {
    Session::open(&parse(text).unwrap()).ok().filter(|it| it.impossible_start().is_none())
}

/// Performs a statement, unless that is impossible in the present state.
fn attempt(session: &mut Session, line: &str) {
    _ = session.perform(&parse_statement(line).unwrap());
}

/// Source: question 1 of the Raft quiz in Ongaro's dissertation, appendix A.1.
#[test]
fn each_log_of_the_first_quiz_question_gets_its_published_answer() {
    for (log, reason) in [
        ("1 1 3 2 2", "index 4 has term 2, but terms in a log never decrease"),
        ("1 1 2 2 2 3", ""),
        ("1 1 3 3 5", ""),
        ("1 1 _ 2 2 2 2", "a hole at index 3"),
        ("1 1 - 2 2 2 2", "a hole at index 3"),
        ("1,1,?,2,2,2,2", "a hole at index 3"),
    ] {
        assert_verdict(&scenario("raft 5", &format!("A log=[{log}]")), reason);
    }
}

/// Source: question 3 of the same quiz.
#[test]
fn each_follower_of_the_third_quiz_question_gets_its_published_answer() {
    for (log, reason) in [
        ("1 1 2 2 3", "both have an entry from term 3 at index 5"),
        ("1 1 2 2 4 5", "both have an entry from term 5 at index 6"),
        ("1 1 6 6 6 6 6", ""),
        ("1 1 3 3 2 2", "index 5 has term 2, but terms in a log never decrease"),
        ("1 1 1 1 1 1", ""),
    ] {
        let given = format!("A currentTerm=7 role=leader log=[1 1 3 3 3 5]; B log=[{log}]");
        assert_verdict(&scenario("raft 6", &given), reason);
    }
}

/// Source: question 2 of the same quiz. Only the entries that are safe to apply can be given as committed.
#[test]
fn only_two_entries_of_the_second_quiz_question_can_be_committed() {
    for index in 0..=8 {
        let given = format!(
            "A currentTerm=4 role=leader log=[1 1 2 2 2 2 4] commitIndex={index}; \
             B log=[1 1 1 3]; C log=[1 1 2 2 2]; D log=[1]; E log=[1 1 2 2 2 2]"
        );
        let reason = match index {
            0..=2 => "",
            3..=5 => "the leader of term 3 was elected without the entry",
            6 | 7 => "a committed entry is on a majority",
            _ => "its log ends at index 7",
        };
        assert_verdict(&scenario("raft 5", &given), reason);
    }
}

#[test]
fn an_impossible_state_is_rejected_with_its_reason() {
    for (cluster, given, reason) in [
        ("raft 3", "A log=[1 3]; B log=[2 3]", "at index 1, A has term 1 and B has term 2"),
        ("raft 3", "A log=[1]; B log=[2]; C log=[3]", "leader of term 3 was elected with an empty"),
        ("raft 3", "A log=[0]", "terms start at 1"),
        ("raft 3", "A role=leader currentTerm=2; B role=leader currentTerm=2", "Election Safety"),
        ("raft 3", "A role=leader currentTerm=1 log=[1]; B log=[1 1]", "Leader Append-Only"),
        ("raft 3", "A role=leader votedFor=B", "has not voted for itself"),
        (
            "raft 3",
            "A role=leader currentTerm=2; B currentTerm=1; C currentTerm=2 votedFor=C",
            "B is still in term 1; C voted for C",
        ),
        (
            "raft 3",
            "A role=leader log=[1 3]; B log=[1 2]; C log=[1 2]",
            "B's log was more up to date",
        ),
        (
            "raft 3",
            "A role=leader currentTerm=1 log=[1 1] commitIndex=1; B log=[1 1] commitIndex=2",
            "has committed only up to index 1",
        ),
        ("raft 3", "A role=candidate", "use `timeout`"),
        ("zab 3", "A history=[1.1:x _ 1.3:y]", "cannot have a hole"),
        ("zab 3", "A role=leader", "only Raft"),
        ("multi-paxos 3", "A role=leader", "only Raft"),
        ("paxos S1 S2 S3", "S1 accepted=2.S1:x; S2 accepted=2.S1:y", "only one value"),
    ] {
        assert_verdict(&scenario(cluster, given), reason);
    }
}

/// Scenarios that use each new form, with what must be true in them.
const ACCEPTED: [(&str, &str, &str); 10] = [
    ("raft 3", "A log=[1 2]; B log=[1:x=1]", "expect A.log = [1:x=1 2] and A.log.terms = [1 2]"),
    (
        "raft 3",
        "A role=leader log=[1 2]",
        "expect leader = A and A.log = [1 2] and inFlight = 0 and count(votedFor = A) = 2\n\
         expect A.nextIndex[B] = 2\nrun 1s\nexpect A.currentTerm = 2 and all.commitIndex = 2\n\
         crash A\nrestart A\nexpect A.role = follower and A.commitIndex = 0\nrun 1s",
    ),
    ("raft 3", "A role=leader log=[1]; B log=[1 1]", "expect A.currentTerm = 2"),
    (
        "raft 3",
        "A role=leader; B log=[1:x=1 2] commitIndex=2",
        "expect A.commitIndex = 2 and A.matchIndex[B] = 2 and A.state[x] = 1\n\
         request get x as c2\nexpect c2.heard = none\nsettle\nexpect c2.heard = 1",
    ),
    ("raft 5", "A log=[1 1] commitIndex=2", "expect count(log = [1 1]) = 3\ncrash A\nrun 2s"),
    (
        "raft 3",
        "A role=leader currentTerm=1; B role=leader currentTerm=2",
        "expect count(role = leader) = 2\nrun 100ms\nexpect A.role = follower",
    ),
    (
        "etcd 3",
        "A role=leader log=[1 2]",
        "run 100ms\nrequest put x 1\nrun 100ms\nexpect c1.heard = ok",
    ),
    ("multi-paxos 3", "A log=[1.A:x _ 1.A:y]", "expect A.log = [1.A:x - 1.A:y]"),
    (
        "paxos S1 S2 S3",
        "S1 accepted=3.S2:x; S3 promised=4.S1",
        "crash S2\npropose S3 y\nexpect S3.n = 5.S3\nsettle\nexpect all.learned = x\n\
         crash S3\nrestart S3\nexpect S3.n = 5.S3 and S3.accepted = 5.S3:x and S3.role = server",
    ),
    (
        "paxos proposers=Ann,Bob acceptors=X,Y,Z",
        "X accepted=1.Bob:x",
        "crash Z\npropose Ann y n=2\nsettle\nexpect L1.learned = x",
    ),
];

/// Runs a scenario, and checks that its export leads to the same state.
fn assert_round_trip(text: &str) {
    assert_verdict(text, "");
    let session = open(text);
    let exported = open(&session.to_scenario());
    assert_eq!(exported.world().fingerprint(), session.world().fingerprint(), "{text}");
    let parsed = parse(text).unwrap();
    assert_eq!(parse(&parsed.to_string()).unwrap(), parsed);
}

#[test]
fn a_possible_state_is_completed_and_survives_export() {
    for (cluster, given, then) in ACCEPTED {
        assert_round_trip(&format!("{}{then}\n", scenario(cluster, given)));
    }
}

#[test]
fn a_statement_applies_to_each_of_its_links() {
    assert_round_trip(
        "cluster raft 5\ntimeout A\ndelay A->B, A->C by 20ms\nduplicate A->B A-C RequestVote\n\
         expect inFlight = 6\ndrop #3 #4\ndeliver A->B A->C RequestVote all\n\
         expect lost = 2 and delivered.RequestVote = 4 and D.votedFor = none\n",
    );
}

#[test]
fn one_node_has_its_own_election_timeout() {
    for protocol in ["raft", "multi-paxos", "zab", "etcd", "zookeeper"] {
        let text = format!(
            "cluster {protocol} 3\nset election-timeout B 77ms\ncrash C\nset election-timeout C 88ms\nrestart C\n"
        );
        assert_round_trip(&text);
        let session = open(&text);
        let world = session.world();
        let length = |node| world.host(node).timers[0].map(|timer| timer.length.0 / 1_000);
        let lengths: Vec<_> = world.cluster().founders().iter().map(length).collect();
        assert!(
            lengths[0] >= Some(100) && lengths[1..] == [Some(77), Some(88)],
            "{protocol} {lengths:?}"
        );
    }
    assert_verdict("cluster paxos 3\nset election-timeout P1 5ms", "has no option");
    assert_verdict("cluster etcd 3\nset election-timeout c1 5ms", "is not a server");
    assert_verdict("cluster raft 3\nset election-timeout A 0ms", "must be at least");
}

#[test]
fn one_link_has_its_own_loss() {
    for (setting, expected) in [
        ("set loss A->B 100%", "B.votedFor = none and C.votedFor = A"),
        ("set loss B->A 100%", "B.votedFor = A and A.matchIndex[B] = 0"),
        ("set loss 100%\nset loss A-C 0%", "B.votedFor = none and leader = A"),
    ] {
        for before in ["", "run 1ms\n"] {
            assert_round_trip(&format!(
                "cluster raft 3\n{before}{setting}\ntimeout A\nrun 40ms\nexpect {expected}\n"
            ));
        }
    }
    assert_verdict("cluster raft 3\nset loss A-B 165%", "must be a percentage");
}

#[test]
fn a_clients_reply_is_a_condition() {
    for protocol in ["raft", "multi-paxos", "zab", "register"] {
        assert_round_trip(&format!(
            "cluster {protocol} 3\nrun 1s\nexpect c1.heard = none\nrequest x=7 to {0}\nrun 100ms\n\
             request get x as c2 to {0}\nrun 100ms\nexpect c1.heard = done and c2.heard = 7\n",
            if protocol == "register" { "A" } else { "leader" }
        ));
    }
    assert_verdict("cluster raft 3\nexpect c1.herd = 1", "its last reply is c1.heard");
}

#[test]
fn a_cluster_line_keeps_the_names_of_its_nodes() {
    for members in ["S1 S2 S3", "proposers=Ann,Bob acceptors=3 learners=0"] {
        let line = format!("cluster paxos {members}");
        assert_eq!(parse_statement(&line).unwrap().to_string(), line);
        assert_eq!(open(&line).world().cluster().members(), members);
    }
    let typed = parse_statement("cluster Paxos Proposers = Ann, Bob, Acceptors=X Y").unwrap();
    assert_eq!(typed.to_string(), "cluster paxos proposers=Ann,Bob acceptors=X,Y");
}
