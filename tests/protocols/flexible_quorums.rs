//! Flexible quorums: sizes that intersect are safe, other sizes are not, and the page counts with the configured sizes.

use crate::support::sweep;
use quorarium_core::catalog::find_protocol;
use quorarium_core::scene::Scene;
use quorarium_core::session::lint::run_multi_raft;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_core::session::reporting::runner::run_scenario;
use quorarium_engine::sim::swarm::{self, ByHand, Failure, SwarmOptions};

const PROTOCOLS: [&str; 3] = ["paxos", "multi-paxos", "raft"];

fn options(election: u8, commit: u8) -> SwarmOptions {
    let set = [("election-quorum", election), ("commit-quorum", commit)];
    SwarmOptions {
        events: 150,
        rule_off: None,
        set: set.map(|(name, size)| (name.to_string(), size.to_string())).into(),
        awaits: None,
        by_hand: None,
        ..SwarmOptions::default()
    }
}

#[test]
fn random_runs_violate_agreement_exactly_if_the_quorums_do_not_intersect() {
    let by_hand = Some(ByHand { size: 4, has_operator: false });
    for name in ["paxos", "multi-paxos"] {
        let protocol = find_protocol(name).unwrap().protocol().unwrap();
        for election in 1..=4 {
            let safe = SwarmOptions { by_hand, ..options(election, 5 - election) };
            for seed in 1..=12 {
                assert_eq!(swarm::run(protocol, seed, &safe).found, None, "{name} {safe:?}");
            }
        }
        for election in 1..=3 {
            let awaits = Some(Failure::named(protocol, "Agreement"));
            let small = SwarmOptions { by_hand, awaits, ..options(election, 4 - election) };
            let is_found = (1..=400).any(|seed| swarm::run(protocol, seed, &small).found.is_some());
            assert!(is_found, "{name} {small:?}");
        }
    }
}

/// The runs with a clock include PreVote, CheckQuorum, every kind of read, membership changes, and the recovery at the end.
#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn random_raft_runs_with_safe_sizes_violate_nothing() {
    let raft = find_protocol("raft").unwrap().protocol().unwrap();
    let by_hand = |size| Some(ByHand { size, has_operator: true });
    for (election, commit, by_hand, events) in [
        (3, 2, by_hand(4), 300),
        (4, 1, by_hand(4), 300),
        (4, 2, by_hand(5), 300),
        (4, 2, None, 600),
        (5, 1, None, 600),
        (3, 4, None, 600),
    ] {
        let safe = SwarmOptions { by_hand, events, ..options(election, commit) };
        sweep::each(25, |seed| {
            assert_eq!(swarm::run(raft, seed, &safe).found, None, "seed {seed}: {safe:?}");
        });
    }
}

#[test]
fn random_raft_runs_find_a_violation_for_each_kind_of_unsafe_sizes() {
    let raft = find_protocol("raft").unwrap().protocol().unwrap();
    let by_hand = Some(ByHand { size: 4, has_operator: false });
    for (election, commit, invariant) in [
        (3, 1, "Leader Completeness"),
        (2, 3, "Election Safety"),
        (1, 4, "Election Safety"),
        (2, 2, "State Machine Safety"),
    ] {
        let awaits = Some(Failure::named(raft, invariant));
        let small = SwarmOptions { by_hand, awaits, ..options(election, commit) };
        assert!((1..=400).any(|seed| swarm::run(raft, seed, &small).found.is_some()), "{small:?}");
    }
}

#[test]
fn a_random_cluster_is_large_enough_for_its_quorums() {
    let protocol = find_protocol("multi-paxos").unwrap().protocol().unwrap();
    for seed in 1..=4 {
        assert_eq!(swarm::run(protocol, seed, &options(4, 2)).found, None);
    }
}

/// Five nodes or acceptors with these quorum sizes, followed by statements that are separated by semicolons.
fn text(protocol: &str, (election, commit): (&str, &str), lines: &str) -> String {
    format!(
        "cluster {protocol} 5\nset election-quorum {election}\nset commit-quorum {commit}\n\
         timers manual\nnetwork manual\n{}\n",
        lines.replace("; ", "\n")
    )
}

fn scene(protocol: &str, sizes: (&str, &str), lines: &str) -> Scene {
    let opened = open_scenario(&text(protocol, sizes, lines)).unwrap();
    assert_eq!(opened.problems, [], "{lines}");
    opened.session.scene()
}

#[test]
fn headlines_and_counts_use_the_configured_sizes() {
    let led = |lines: &str| format!("timeout A; settle; {lines}");
    let (no_quorum, promised) =
        ("No quorum: too many nodes are down.", "propose P1 X; deliver P1->A1; deliver A1->P1");
    for (protocol, sizes, lines, headline, needed) in [
        (
            "multi-paxos",
            ("4", "2"),
            "timeout A".to_string(),
            "A asks for promises for 1.A.",
            Some(4),
        ),
        ("multi-paxos", ("4", "2"), "crash D; crash E".to_string(), no_quorum, None),
        ("multi-paxos", ("2", "4"), led("crash D; crash E"), no_quorum, None),
        (
            "multi-paxos",
            ("4", "2"),
            led("crash C; crash D; crash E; request x=1; settle"),
            "x←1 is chosen.",
            Some(2),
        ),
        (
            "multi-paxos",
            ("4", "2"),
            led("request x=1; deliver A->B"),
            "x←1 is chosen, but no node knows it.",
            Some(2),
        ),
        (
            "multi-paxos",
            ("2", "4"),
            led("request x=1; deliver A->B; deliver A->C"),
            "x←1 is not chosen yet.",
            Some(4),
        ),
        (
            "multi-paxos",
            ("2", "4"),
            led("partition A B C | D E"),
            "Leader A cannot reach a quorum.",
            None,
        ),
        (
            "multi-paxos",
            ("5", "1"),
            led("isolate A; request x=1"),
            "A learns that x←1 is chosen.",
            Some(1),
        ),
        (
            "multi-paxos",
            ("3", "2"),
            led("partition A B | C D E; timeout E; settle; request x=1 to A"),
            "A and E can both choose values.",
            None,
        ),
        ("paxos", ("4", "2"), promised.to_string(), "P1 asks for promises for 1.P1.", Some(4)),
        (
            "paxos",
            ("2", "4"),
            "crash A1; crash A2".to_string(),
            "No quorum: too few acceptors are up.",
            None,
        ),
    ] {
        let scene = scene(protocol, sizes, &lines);
        let shown = (&*scene.headline, scene.count.as_ref().map(|count| count.needed()));
        assert_eq!(shown, (headline, needed), "{protocol} {sizes:?}: {lines}");
    }
}

#[test]
fn rafts_headlines_and_counts_use_the_configured_sizes() {
    let led = |lines: &str| format!("timeout A; settle; {lines}");
    let no_quorum = "No quorum: too many nodes are down.";
    for (sizes, lines, headline, needed) in [
        (("4", "2"), "timeout A".to_string(), "A asks for votes in term 1.", Some(4)),
        (("4", "2"), "crash D E".to_string(), no_quorum, None),
        (("3", "4"), led("crash D E"), no_quorum, None),
        (("4", "2"), led("request x=1"), "x←1 is not committed yet.", Some(2)),
        (
            ("4", "2"),
            led("crash C D E; request x=1; settle"),
            "A commits x←1: two of five is enough.",
            Some(2),
        ),
        (
            ("5", "1"),
            led("isolate A; request x=1"),
            "A commits x←1: one of five is enough.",
            Some(1),
        ),
        (("3", "4"), led("partition A B C | D E"), "Leader A cannot reach a quorum.", None),
        (
            ("4", "2"),
            led("set reads read-index; request get x"),
            "A checks that it is still the leader.",
            Some(2),
        ),
    ] {
        let scene = scene("raft", sizes, &lines);
        let shown = (&*scene.headline, scene.count.as_ref().map(|count| count.needed()));
        assert_eq!(shown, (headline, needed), "{sizes:?}: {lines}");
    }
}

#[test]
fn only_raft_needs_election_quorums_that_intersect() {
    let warning = |protocol| scene(protocol, ("2", "4"), "").consequences.unsafe_quorums;
    assert_eq!(PROTOCOLS.map(warning), [None, None, Some("Unsafe quorums: 2 × 2 ≤ 5".into())]);
}

#[test]
fn a_given_raft_state_is_checked_with_the_configured_sizes() {
    let error =
        |sizes, lines| open_scenario(&text("raft", sizes, lines)).err().map(|it| it.message);
    let on_two = "given A log=[1:x=1] commitIndex=1; given B log=[1:x=1]; given C D E log=[]";
    assert_eq!(error(("4", "2"), on_two), None);
    assert!(error(("3", "3"), on_two).unwrap().contains("is on a commit quorum"));
    let three_votes = "given A role=leader currentTerm=2; given D E currentTerm=1";
    assert_eq!(error(("3", "3"), three_votes), None);
    assert!(error(("4", "2"), three_votes).unwrap().contains("is not an election quorum"));
    let behind = "given A B log=[1:x=1] currentTerm=1; given C D E log=[2:x=2]";
    assert_eq!(error(("3", "3"), behind), None);
    assert!(error(("4", "2"), behind).unwrap().contains("cannot have had an election quorum"));
}

#[test]
fn a_system_without_flexible_quorums_says_so() {
    for system in ["etcd", "zab", "zookeeper"] {
        let outcome =
            run_scenario(&format!("cluster {system} 3\nset commit-quorum 2\n"), "sizes", false);
        assert!(outcome.complaint.contains("has no flexible quorums"), "{}", outcome.complaint);
    }
    let error =
        run_multi_raft("cluster multi-raft\nset commit-quorum 2\n", None, None).0.err().unwrap();
    assert!(error.to_string().contains("has no flexible quorums"), "{error}");
}

#[test]
fn only_sizes_that_do_not_intersect_get_a_warning() {
    for protocol in PROTOCOLS {
        let warning = |sizes| scene(protocol, sizes, "").consequences.unsafe_quorums;
        assert_eq!(warning(("majority", "2")).as_deref(), Some("Unsafe quorums: 3 + 2 ≤ 5"));
        assert_eq!([warning(("4", "2")), warning(("majority", "majority"))], [None, None]);
    }
}

#[test]
fn given_values_are_chosen_by_the_commit_quorum() {
    let lines = "given A log=[1.A:x=1]; given B log=[1.A:x=1]; given E log=[2.E:x=2]";
    assert!(open_scenario(&text("multi-paxos", ("majority", "majority"), lines)).is_ok());
    let error = open_scenario(&text("multi-paxos", ("4", "2"), lines)).err().unwrap();
    assert!(error.message.contains("x=1 is chosen"), "{error}");
}

#[test]
fn a_bad_size_is_rejected_with_the_reason() {
    for protocol in PROTOCOLS {
        for (size, reason) in [
            ("6", "the number of voting nodes is only 5"),
            ("0", "must be majority or a number of nodes"),
            ("half", "must be majority or a number of nodes"),
        ] {
            let error = open_scenario(&text(protocol, ("4", size), "")).err().unwrap();
            assert!(error.message.contains(reason), "{error}");
        }
    }
    let late =
        text("multi-paxos", ("4", "2"), "timeout A; set commit-quorum 2; set commit-quorum 3");
    let problems = open_scenario(&late).unwrap().problems;
    assert!(problems.len() == 1 && problems[0].message.contains("cannot change during a run"));
}
