//! Two-phase commit releases its locks after failures, and describes only what is durable.

use crate::protocols::pbft::key_moments;
use crate::support::scenarios::run_inline;
use crate::support::sweep;
use quorarium_core::session::Session;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::swarm::{self, SwarmOptions};
use quorarium_engine::sim::world::World;
use rand::seq::IteratorRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::collections::BTreeMap;

const SINGLE: &str = "cluster two-phase-commit 3; set disk 5ms";
const PRESUMING: &str = "cluster two-phase-commit 3; set disk 5ms; set presumed-abort on";
const OVER_RAFT: &str = "cluster two-phase-commit-raft 3; set disk 5ms; timeout C1; settle";

/// The kinds of the steps whose explanation has these words.
fn steps_saying(session: &Session, words: &str) -> Vec<EventKind> {
    let lines = session.tell(0, session.position());
    lines.iter().filter(|line| line.text().contains(words)).map(|line| line.event.kind).collect()
}

#[test]
fn a_request_that_a_leader_loses_is_retried_once() {
    for fault in ["drop all; crash C1; run 1s; restart C1; run 60s", "isolate C1; run 2s"] {
        let session = run_inline(&format!(
            "cluster two-phase-commit-raft 3; timeout C1; settle; propose C1 commit; {fault}
            expect count(locked = true) = 0 and count(status = committed) = 3"
        ));
        assert_eq!(steps_saying(&session, "The client retries"), [EventKind::Retry]);
        assert_eq!(run_inline(&session.to_scenario()).fingerprint(), session.fingerprint());
    }
}

#[test]
fn the_client_retries_its_latest_request() {
    run_inline(&format!(
        "{SINGLE}; propose C1 commit; propose C1 abort; crash C1; restart C1; run 1s
        expect all.decision = abort"
    ));
}

#[test]
fn a_logged_request_is_not_retried() {
    for fault in ["crash C1; restart C1", "wipe C1"] {
        let session = run_inline(&format!("{SINGLE}; propose C1 commit; sync C1; {fault}; run 2s"));
        assert_eq!(steps_saying(&session, "The client retries"), []);
    }
}

#[test]
fn votes_and_decisions_are_described_when_their_fsync_finishes() {
    for setup in [SINGLE, OVER_RAFT] {
        let session = run_inline(&format!("{setup}; propose C1 commit; settle"));
        for words in ["votes yes", "commits, and releases"] {
            assert_eq!(steps_saying(&session, words), [EventKind::Sync; 3], "{setup}: {words}");
        }
    }
}

#[test]
fn a_decision_that_a_crash_undoes_is_never_announced() {
    let logging = format!("{SINGLE}; propose C1 commit; run until C1.yesVotes = [P1 P2 P3]");
    let before =
        run_inline(&format!("{logging}; expect C1.phase = logging and C1.decision = none"));
    assert_eq!(before.headline().1, "All voted yes, so C1 logs a commit.");

    let after = run_inline(&format!("{logging}; crash C1; restart C1; settle"));
    assert_eq!(steps_saying(&after, "sends Commit"), []);
    assert_eq!(steps_saying(&after, "record is durable"), [EventKind::Sync]);
    assert_eq!(steps_saying(&after, "commit point"), []);
}

/// The headline of each key moment of a run, with its tally.
fn moments(text: &str) -> Vec<String> {
    key_moments(&run_inline(text))
}

#[test]
fn the_commit_point_is_the_step_in_which_the_record_becomes_durable() {
    let logs = "All voted yes, so C1 logs a commit. 3 of 3";
    let single = format!("{SINGLE}; propose C1 commit; settle");
    assert_eq!(moments(&single), [logs, "C1's commit record is on disk. 3 of 3"]);
    assert_eq!(steps_saying(&run_inline(&single), "commit point"), [EventKind::Sync]);

    let over_raft = moments(&format!("{OVER_RAFT}; propose C1 commit; settle"));
    assert_eq!(over_raft, ["C1 wins term 1. 2 of 3", logs, "The decision is replicated. 2 of 3"]);

    let at_once = "cluster two-phase-commit 3; propose C1 commit; settle";
    assert_eq!(moments(at_once), ["All voted yes, so C1 commits. 3 of 3"]);
    assert_eq!(run_inline(at_once).headline().1, "Every participant has committed.");
}

#[test]
fn every_abort_names_its_cause() {
    let causes = [
        ("given P1 vote=no; propose C1 commit", "One no, so C1 aborts."),
        ("crash P1; propose C1 commit", "A vote is missing, so C1 aborts."),
        ("propose C1 commit; propose C1 abort", "The client cancels, so C1 aborts."),
        ("propose C1 commit; crash C1; restart C1", "C1 finds no decision, so it aborts."),
    ];
    for (actions, headline) in causes {
        let found = moments(&format!("cluster two-phase-commit 3; {actions}; run 300ms"));
        assert!(found.len() == 1 && found[0].starts_with(headline), "{found:?}");
    }

    let failover = run_inline(&format!(
        "{OVER_RAFT}; propose C1 commit; run until count(status = prepared) = 3; crash C1
        run until cited two-phase-commit.recover-undecided within 2s"
    ));
    assert!(failover.scene().moment.unwrap().caption.contains("records, not votes"));
}

#[test]
fn only_the_first_blocked_participant_holds_playback() {
    let blocked = moments("cluster two-phase-commit 3; propose C1 commit; crash C1; run 3s");
    assert!(blocked.len() == 1 && blocked[0].ends_with("is blocked until it learns the decision."));
}

#[test]
fn a_wiped_coordinator_ignores_a_vote_because_it_knows_of_no_transaction() {
    let session = run_inline(
        "cluster two-phase-commit 2; propose C1 commit
        run until count(status = prepared) = 2; wipe C1; run 10ms",
    );
    assert_eq!(steps_saying(&session, "It has no record of any transaction.").len(), 2);
}

#[test]
fn a_yes_vote_stays_yes_after_an_abort() {
    for setup in ["", "rule off two-phase-commit.persist-prepare"] {
        let session = run_inline(&format!(
            "cluster two-phase-commit 1\n{setup}
            propose C1 commit; duplicate C1->P1 Prepare; deliver #1
            propose C1 abort; deliver C1->P1 Abort; settle
            expect P1.status = aborted and P1.vote = yes"
        ));
        assert_eq!(steps_saying(&session, "votes no"), []);
    }
}

/// A world in which no node may ever show two different decisions.
struct Watched {
    world: World,
    decisions: BTreeMap<NodeId, Value>,
    retries: usize,
}

impl Watched {
    fn run_for(&mut self, millis: u64) {
        let end = self.world.now() + Micros::from_millis(millis);
        while self.world.next_due().is_some_and(|due| due <= end) {
            let event = self.world.advance(false).unwrap();
            self.retries += usize::from(event.kind == EventKind::Retry);

            let node = event.node.unwrap();
            let decision = self.world.variable(node, "decision").unwrap();
            if decision != Value::None {
                assert_eq!(*self.decisions.entry(node).or_insert(decision.clone()), decision);
            }
        }
        self.world.perform(&Action::Wait(end), false).unwrap();
    }

    /// Crashes, pauses or isolates a node for a while, and then repairs it.
    fn disturb(&mut self, rng: &mut ChaCha8Rng) {
        let any = self.world.cluster().nodes().choose(rng).unwrap();
        let node = self.world.acting_coordinator().filter(|_| rng.random()).unwrap_or(any);
        let others = self.world.cluster().others(node);
        let links: Vec<_> = others.flat_map(|other| [(node, other), (other, node)]).collect();
        let actions = match rng.random_range(0..4) {
            0 => [Action::Cut(links.clone()), Action::Heal(links)],
            1 => [Action::Pause(node), Action::Resume(node)],
            _ => [Action::Crash(node), Action::Restart(node)],
        };

        for action in actions {
            let longest = [4, 30, 700][rng.random_range(0..3)];
            self.run_for(rng.random_range(0..longest));
            self.world.perform(&action, false).unwrap();
        }
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn after_one_request_and_random_failures_no_lock_stays() {
    for setup in [SINGLE, PRESUMING, OVER_RAFT] {
        let start = run_inline(&format!("{setup}; propose C1 commit"));
        let mut retries = 0;
        sweep::each(200, |seed| {
            let mut rng = ChaCha8Rng::seed_from_u64(seed.into());
            let mut watched =
                Watched { world: start.world().clone(), decisions: BTreeMap::new(), retries: 0 };
            (0..4).for_each(|_| watched.disturb(&mut rng));
            watched.run_for(3_000);
            retries += watched.retries;

            let world = watched.world;
            let is_locked = |node| world.variable(node, "locked") == Some(Value::Bool(true));
            assert!(!world.cluster().nodes().any(is_locked), "{setup}, seed {seed}");
            assert_eq!(world.breaches(), [], "{setup}, seed {seed}");
        });
        assert!(retries > 0, "{setup}: no run lost its request");
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn presumed_abort_survives_random_faults_and_still_needs_every_safety_rule() {
    let protocol = run_inline(PRESUMING).world().protocol();
    let failure = |seed, rule_off| {
        let set = vec![("presumed-abort".to_string(), "on".to_string())];
        let options = SwarmOptions { events: 500, set, rule_off, ..SwarmOptions::default() };
        swarm::run(protocol, seed, &options).found
    };

    sweep::each(200, |seed| {
        assert_eq!(failure(seed, None), None, "seed {seed}");
    });
    for rule in protocol.profile().rules.iter().filter(|rule| rule.can_be_off()) {
        assert!((1..2_000).any(|seed| failure(seed, Some(*rule)).is_some()), "{}", rule.id);
    }
}
