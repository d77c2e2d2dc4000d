//! `given` rejects stated values that contradict each other, and every protocol stays safe from a possible state.

use super::all_end_with;
use crate::support::sweep;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::{open_scenario, open_shared};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

fn scenario(cluster: &str, given: &str, then: &str) -> String {
    let lines: String = given.split("; ").map(|line| format!("given {line}\n")).collect();
    format!("cluster {cluster}\n{lines}{then}")
}

#[test]
fn contradictions_are_rejected_with_their_reason() {
    let cases = [
        ("raft 3", "A log=[2:a 1:b]", "never decrease"),
        ("raft 3", "A log=[2:a] currentTerm=1", "its currentTerm is 1"),
        ("raft 3", "A log=[1:a 2:b]; B log=[1:a 1:c 2:d]", "first entry of term 2"),
        ("raft 3", "A log=[1:a 2:b]; C log=[1:x 2:b]", "Log Matching"),
        (
            "raft 3",
            "B snapshotIndex=1 snapshotTerm=2; C log=[3:x=3]",
            "conflicts with B's snapshot",
        ),
        ("etcd 3", "A log=[1:a=1 2:b=1]; B log=[2:d=1]", "first entry of term 2"),
        ("paxos 3", "A1 accepted=2.P1:x; A2 accepted=2.P1:y", "only one value"),
        (
            "paxos 3",
            "A1 accepted=1.P1:x; A2 accepted=1.P1:x; A3 accepted=2.P2:y",
            "x is chosen in proposal 1.P1",
        ),
        ("paxos 3", "A1 promised=3.P1; P1 n=2.P1", "must be at least 3.P1"),
        (
            "paxos 3",
            "A1 accepted=2.P1:x; A2 promised=none; A3 promised=1.P2",
            "no majority has promised",
        ),
        (
            "multi-paxos 3",
            "A log=[- 1.A:x]; B log=[- 1.A:x]; C log=[- 2.C:y]",
            "In slot 2, x is chosen",
        ),
        ("multi-paxos 3", "A promised=1.A; B log=[2.A:x]", "must have promised at least 2.A"),
        ("zab 3", "A history=[1.1:a 2.1:b]; B history=[2.1:b]", "differ before it"),
        ("zab 3", "A currentEpoch=2 acceptedEpoch=1", "its acceptedEpoch is 1"),
    ];
    all_end_with(2, &cases.map(|(cluster, given, says)| (scenario(cluster, given, ""), says)));
}

#[test]
fn a_number_that_a_disk_shows_is_not_used_again() {
    let cases = [
        ("paxos 3", "A1 accepted=1.P1:x", "crash A1\npropose P1 y\nsettle\nexpect P1.n = 2.P1"),
        ("paxos 3", "A1 accepted=2.P2:y", "crash A1\npropose P1 x\nsettle\nexpect chosen = none"),
        ("raft 3", "A log=[1:x=1]", "timeout B\nsettle\nexpect leader = none\nrun 2s"),
        ("raft 3", "A snapshotIndex=3 snapshotTerm=1", "crash A\nrun 2s\nexpect leader = C"),
        ("multi-paxos 3", "B log=[1.A:x=1]", "crash B\ntimeout A\nsettle\nexpect A.ballot = 2.A"),
        ("zab 3", "A history=[1.1:x=1]", "crash A\nrun 2s\nexpect leader.currentEpoch = 2"),
    ];
    all_end_with(0, &cases.map(|(cluster, given, then)| (scenario(cluster, given, then), "")));
}

#[test]
fn a_state_that_is_already_safe_is_left_as_it_is() {
    let cases = [
        (
            "raft 3",
            "A log=[1:x=1]; B log=[1:x=1]",
            "expect C.currentTerm = 0 and C.votedFor = none",
        ),
        ("paxos 3", "A1 accepted=1.P1:x", "expect A3.promised = none and P2.n = none"),
    ];
    all_end_with(0, &cases.map(|(cluster, given, then)| (scenario(cluster, given, then), "")));
}

/// Proposes values while nodes are cut off at random, in rounds that often end halfway.
fn disturb(session: &mut Session, random: &mut ChaCha8Rng, first_value: u32) {
    let (names, proposers) = (session.facts().names(), session.proposers());
    for value in first_value..first_value + 8 {
        let [one, other] = [(); 2].map(|()| &names[random.random_range(0..names.len())]);
        let (work, steps) = match proposers.get(random.random_range(0..2)) {
            Some(proposer) => (format!("propose {proposer} v{value}"), random.random_range(1..16)),
            None => (format!("request x={value}"), random.random_range(1..40)),
        };
        let lines = format!(
            "heal\nisolate {one}\ntimeout {other}\nstep {steps}\n{work}\nstep {}",
            random.random_range(1..8)
        );
        for line in lines.lines() {
            // There may be nothing to heal, or no leader to ask.
            let _ = session.perform(&parse_statement(line).unwrap());
        }
    }
}

/// Takes a state from a real run, states a random part of it, and goes on from there.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn any_part_of_a_reachable_state_is_accepted_and_stays_safe() {
    for (cluster, variables) in [
        ("raft 3", &["currentTerm", "votedFor", "log"][..]),
        ("raft 5", &["currentTerm", "votedFor", "log"]),
        ("paxos 3", &["n", "promised", "accepted"]),
        ("multi-paxos 3", &["promised", "log"]),
        ("zab 3", &["acceptedEpoch", "currentEpoch", "history"]),
    ] {
        sweep::each(150, |seed| {
            let mut random = ChaCha8Rng::seed_from_u64(seed.into());
            let mut text = format!("cluster {cluster}\nseed {seed}\n");
            let mut first = open_scenario(&text).unwrap().session;
            disturb(&mut first, &mut random, 0);
            for (node, name) in first.facts().names().iter().enumerate() {
                for variable in variables.iter().filter(|_| random.random_bool(0.6)) {
                    let value = first.facts().variable(node, variable);
                    text.extend(value.map(|value| format!("given {name} {variable}={value}\n")));
                }
            }
            let mut second =
                open_scenario(&text).unwrap_or_else(|error| panic!("{text}{error}")).session;
            disturb(&mut second, &mut random, 100);
            assert_eq!(second.world().breaches(), [], "{}", second.to_scenario());
        });
    }
}

#[test]
fn term_and_null_are_accepted_unless_they_mean_something_else() {
    let cases = [
        ("raft 3", "A B term=2 votedFor=null", "expect B.currentTerm = 2 and B.votedFor = none"),
        ("raft null B C", "B term=1 votedFor=null", "expect B.votedFor = null"),
        ("paxos 3", "A1 promised=nil", "expect A1.promised = none"),
    ];
    all_end_with(0, &cases.map(|(cluster, given, then)| (scenario(cluster, given, then), "")));
    let cases = [
        ("raft 3", "A term=1 log=[2]", "", "its currentTerm is 1"),
        ("raft 3", "A term=1 currentTerm=2", "", "currentTerm is given twice"),
        ("raft 3", "A term=two", "", "\"two\" is not a valid term"),
        ("zab 3", "A term=1", "", "\"term\""),
        ("raft 3", "A currentTerm 2 log=[1]", "", "expected VARIABLE=VALUE"),
        ("raft 3", "A term=1", "expect A.term = 1", "did you mean \"currentTerm\"?"),
    ];
    all_end_with(
        2,
        &cases.map(|(cluster, given, then, says)| (scenario(cluster, given, then), says)),
    );
}

#[test]
fn a_link_opens_on_the_stated_disks_even_if_they_contradict_each_other() {
    for (cluster, given, stated, says) in [
        (
            "raft 3",
            "A log=[1:a 2:b]; B log=[1:a 1:c 2:d]",
            "B.log = [1:a 1:c 2:d]",
            "first entry of term 2",
        ),
        (
            "raft 3",
            "A log=[2:a] currentTerm=1",
            "A.currentTerm = 2 and B.currentTerm = 0",
            "its currentTerm is 1",
        ),
        ("paxos 3", "A1 promised=3.P1; P1 n=2.P1", "P1.n = 2.P1", "must be at least 3.P1"),
        (
            "zab 3",
            "A currentEpoch=2 acceptedEpoch=1",
            "A.currentEpoch = 2",
            "its acceptedEpoch is 1",
        ),
    ] {
        let text = scenario(cluster, given, &format!("expect {stated}\nrun 1s"));
        let problems = open_shared(&text, None).unwrap().problems;
        std::assert_matches!(&problems[..], [only] if only.message.contains(says), "{problems:?}");
        assert!(open_scenario(&text).is_err());
    }
    assert!(open_shared("cluster raft 3\nset los 5%", None).is_err());
}
