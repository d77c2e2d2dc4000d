//! PBFT in clusters of every size, including those whose quorums must be larger than 2f + 1.

use crate::protocols::pbft::pbft;
use crate::support::scenarios::run_inline;
use crate::support::sweep;
use quorarium_core::explain::stall::WaitSubject;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::{self, Failure, SwarmOptions};
use std::collections::BTreeSet;

/// Each number of replicas, with its f and its quorum.
const SIZES: [(usize, usize, usize); 6] =
    [(4, 1, 3), (5, 1, 4), (6, 1, 4), (7, 2, 5), (8, 2, 6), (9, 2, 6)];

const RULE_OFF: &str = "rule off pbft.quorum-size";

/// A cluster in which only this many backups are running, so that a request needs a view change.
fn with_backups(size: usize, running: usize, setup: &str) -> String {
    let down = ('A'..).take(size).skip(running + 1);
    let crashes: String = down.map(|name| format!("crash {name}; ")).collect();
    format!(
        "cluster pbft {size}; set checkpoint-interval 1; {setup}; crash A; {crashes}request x=1 to B"
    )
}

#[test]
fn every_kind_of_certificate_is_complete_with_exactly_a_quorum() {
    for (size, faults, quorum) in SIZES {
        for (setup, needed) in [("", quorum), (RULE_OFF, 2 * faults + 1)] {
            let start = with_backups(size, needed, setup);
            let session = run_inline(&format!("{start}; run until B.checkpoint = 1"));

            let mut complete = BTreeSet::new();
            session.history().visit(0, session.position(), &mut |world, _| {
                let all = world.node_view(NodeId(1)).unwrap().certificates.unwrap();
                let all = all.into_iter().filter(|it| it.is_complete);
                complete.extend(all.map(|it| (it.title, it.signers.len(), it.needed)));
            });

            let kinds = ["Prepare", "Commit", "Checkpoint", "ViewChange"];
            assert_eq!(complete, BTreeSet::from(kinds.map(|it| (it, needed, needed))), "{start}");
        }
    }
}

#[test]
fn one_replica_less_than_a_quorum_starts_no_view() {
    for (size, _, quorum) in SIZES {
        let start = with_backups(size, quorum - 1, "");
        let session =
            run_inline(&format!("{start}; run 1s; expect B.view = 2 and sent.NewView = 0"));
        assert_eq!(session.headline().1, "No quorum: too many nodes are down.", "{start}");
    }
}

#[test]
fn the_roll_call_counts_toward_the_larger_quorum() {
    let session = run_inline("cluster pbft 6; partition A B C | D E F; request x=1; run 50ms");
    let why = session.why_not(WaitSubject::Headline).unwrap();
    let count = why.roll_call.unwrap().count.unwrap();

    assert_eq!((count.known.len(), count.needed(), count.of), (3, 4, 6));
    assert!(count.enough.contains("2f + 1 is too few"), "{}", count.enough);
}

#[test]
fn the_sides_of_a_partition_follow_the_rule_whenever_it_is_switched() {
    let cases = [
        (String::new(), false),
        (RULE_OFF.to_string(), true),
        (format!("request x=1; run 20ms; {RULE_OFF}"), true),
        (format!("{RULE_OFF}; request x=1; run 20ms; rule on pbft.quorum-size"), false),
    ];
    for (start, has_quorum) in cases {
        let scene =
            run_inline(&format!("cluster pbft 6; {start}; partition A B C | D E F")).scene();
        let sides = Vec::from_iter(scene.sides().iter().map(|it| it.has_quorum));
        assert_eq!(sides, [Some(has_quorum); 2], "{start}");
    }
}

#[test]
fn f_plus_one_honest_replicas_among_six_are_too_few_to_have_prepared_a_committed_request() {
    run_inline(&format!(
        "cluster pbft 6; {RULE_OFF}; byzantine C; partition A B C | D E F; request x=1; run 50ms; \
         expect violated = \"CommittedInv\""
    ));
}

fn random_runs(size: u8, liars: u8) -> SwarmOptions {
    SwarmOptions { events: 2000, size: Some(size), liars: Some(liars), ..Default::default() }
}

/// Runs without lies, or without progress, would violate nothing either, so both are counted.
fn assert_tolerates(size: u8, liars: u8, runs: u32) {
    let options = random_runs(size, liars);
    let mut lies = 0;
    let mut executed = 0;
    let mut runs_with_both = 0;

    sweep::each(runs, |seed| {
        let report = swarm::run(pbft(), seed, &options);
        assert_eq!(report.found, None, "{size} replicas, seed {seed}");
        assert!(!report.undecided, "{size} replicas, seed {seed}");

        let (_, turns) = swarm::turns(pbft(), seed, &options);
        let told = turns.iter().filter(|it| matches!(it, Some(Action::Change(..)))).count();
        lies += told;
        executed += report.committed;

        // The check that the healed cluster recovers sends a request of its own.
        runs_with_both += u32::from(told > 0 && report.committed > 1);
    });

    let runs = sweep::scaled(runs);
    println!(
        "{size} replicas, {runs} runs: {lies} lies, {executed} requests, {runs_with_both} runs with both"
    );
    assert!(runs_with_both * 4 >= runs * 3, "too few runs had both lies and executed requests");
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn five_replicas_tolerate_a_random_liar() {
    assert_tolerates(5, 1, 40);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn six_replicas_tolerate_a_random_liar() {
    assert_tolerates(6, 1, 40);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn eight_and_nine_replicas_tolerate_two_random_liars() {
    for size in [8, 9] {
        assert_tolerates(size, 2, 4);
    }
}

#[test]
fn the_same_liar_makes_honest_replicas_disagree_if_a_quorum_is_2f_plus_1() {
    let rule_off = pbft().profile().rules.iter().copied().find(|it| it.id == "pbft.quorum-size");
    let awaits = Some(Failure::Invariant("SafetyInv"));

    for size in [5, 6] {
        let options = SwarmOptions { rule_off, awaits, ..random_runs(size, 1) };
        let disagree = |seed| swarm::run(pbft(), seed, &options).found.is_some();
        assert!((1..=100).any(disagree), "{size} replicas");
    }
}
