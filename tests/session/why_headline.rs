//! Why? explains the headline: which step it picks, which sentence comes first, and which causes it lists.

use crate::support::scenarios::open_inline;
use quorarium_core::explain::why::{About, Why};
use quorarium_core::scenario::presets::{self, PRESETS};
use quorarium_core::session::Session;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::sim::event::EventKind;

/// Only A and B have the committed entry x=1, and A is down.
const LAST_REPLICA: &str = "raft 3; timers manual; network manual; timeout A; settle; isolate C; request x=1; settle; crash A";

const LIAR: &str =
    "raft 3; timers manual; network manual; timeout A; settle; byzantine A; request x=1";

/// Runs a scenario whose statements are separated by semicolons.
fn run(scenario: &str) -> Session {
    open_inline(&format!("cluster {scenario}"))
}

fn preset(protocol: &str, name: &str) -> Session {
    open_scenario(presets::named(protocol, name).unwrap().text).unwrap().session
}

fn why(session: &Session) -> Why {
    session.why(About::Headline).expect("an explanation")
}

#[track_caller]
fn assert_answer(session: &Session, words: &[&str]) {
    let first = why(session).sentences.remove(0);
    let answer = format!("{} {}", first.what, first.why);
    assert!(words.iter().all(|it| answer.contains(it)), "{answer}");
}

/// The number of listed causes of one kind.
fn causes(session: &Session, kind: EventKind) -> usize {
    let reasons = why(session).reasons;
    reasons.iter().filter_map(|it| session.record(it.step)).filter(|it| it.kind == kind).count()
}

#[test]
fn a_leader_is_explained_by_its_election_and_an_entry_by_its_commit() {
    // The partition hides the headline for a moment.
    let interruption = "isolate leader; heal; run 5ms";
    for (protocol, election, commit) in [
        ("raft", "becomes the leader of term 1.", "commits index 2."),
        ("multi-paxos", "becomes the leader for ballot", "concludes that x←1 is chosen"),
        ("zab", "is now the established leader of epoch 1.", "commits transaction 1.1."),
    ] {
        for later in ["run 3s", "crash B; run 1s; restart B; run 1s", interruption] {
            // In ZAB, a cut breaks the connections, which ends the leadership.
            if protocol == "zab" && later == interruption {
                continue;
            }

            let elected = format!("{protocol} 4; run 2s");
            assert_answer(&run(&format!("{elected}; {later}")), &[election]);
            assert_answer(&run(&format!("{elected}; request x=1; run 1s; {later}")), &[commit]);
        }
    }
}

#[test]
fn routine_heartbeats_never_change_the_answer() {
    for (cluster, action) in [
        ("raft 5", "request x=1"),
        ("multi-paxos 5", "request x=1"),
        ("zab 5", "request x=1"),
        ("etcd 3", "request x=1"),
        ("zookeeper 3", "request x=1"),
        ("pbft 4", "request x=1"),
        ("paxos 3", "propose P1 tea"),
        ("register 3", "request x=1 to A"),
        ("quorum-register 3", "request x=1 to A"),
        ("two-phase-commit 3", "propose C1 commit"),
        ("two-phase-commit-raft 3", "propose leader commit"),
    ] {
        let mut session = run(&format!("{cluster}; run 2s; {action}; run 1s"));
        let first = why(&session);

        // The later rounds end after the next checkpoint.
        for steps in [1, 1, 1, 1, 7, 400, 400] {
            for _ in 0..steps {
                session.step();
            }
            assert_eq!(why(&session), first, "{cluster}");
        }
    }
}

#[test]
fn a_step_down_is_explained_long_after_the_partition_has_healed() {
    let story = "5; timeout A; run 50ms; partition A B | C D E; run 2s; heal; run 2s";
    for (protocol, answer) in [
        ("multi-paxos", ["A abandons ballot 1.A and becomes a follower.", "a higher ballot, 2.C"]),
        ("raft", ["A steps down.", "a higher term"]),
    ] {
        let session = run(&format!("{protocol} {story}"));
        assert_answer(&session, &answer);
        assert_eq!(causes(&session, EventKind::Cut), 1);

        let reasons = why(&session).reasons;
        let rejection = reasons.iter().find(|it| it.says.starts_with("E rejects A's")).unwrap();
        assert!(rejection.why.contains("already"), "{rejection:?}");
    }
}

#[test]
fn an_overwritten_entry_goes_back_to_the_partition_and_not_to_heartbeats() {
    let story = "5; timeout A; run 50ms; cut A-E; heal; isolate A; request x=1 to A; run 2s; request x=2 as c2; run 100ms; heal; run 2s";
    for (protocol, answer) in [
        ("raft", "A deletes entry 2. The term at index 2 is 1 in A's log"),
        ("multi-paxos", "A accepts x←2 in slot 1."),
    ] {
        let session = run(&format!("{protocol} {story}"));
        assert_answer(&session, &[answer]);
        assert_eq!(causes(&session, EventKind::Cut), 1, "the first cut had healed");

        let why = why(&session);
        let heartbeats = why.reasons.iter().filter(|it| it.says.starts_with("B sends heartbeats"));
        assert_eq!(why.reasons[0].says, "A can no longer reach B, C, D and E.");
        assert!(heartbeats.count() <= 1 && why.earlier > 30, "{:#?}", why.reasons);
    }
}

#[test]
fn an_overwritten_entry_goes_back_to_the_crash_of_its_leader() {
    let session = run(
        "raft 5; timeout A; run 50ms; request x=1 to A; drop A->* AppendEntries all; crash A; run 2s; restart A; run 2s",
    );
    assert_answer(&session, &["A deletes entry 2."]);
    assert_eq!(causes(&session, EventKind::Crash), 1);
}

#[test]
fn a_truncation_an_old_entry_and_a_blocked_participant_begin_with_their_rule() {
    let mut truncated = preset("zab", "truncate");
    truncated.seek(57);
    assert_answer(
        &truncated,
        &["C discards 1.1 and 1.2. \"mkdir\" (1.1) is not part of the history"],
    );
    assert_eq!(causes(&truncated, EventKind::Cut), 1);

    let old = run(
        "raft 3; set no-op off; timeout A; run 20ms; request x=1; run until all.log.length = 1; crash A; run 2s",
    );
    assert_answer(&old, &["C does not commit index 1.", "the entry is from term 1"]);

    let mut blocked = preset("two-phase-commit", "blocked");
    blocked.seek(18);
    assert_answer(&blocked, &["It has voted yes", "P1 is blocked."]);
}

#[test]
fn a_violation_names_the_lie() {
    let lie = "change A->B AppendEntries command=x=9";
    let session = run(&format!("{LIAR}; {lie}; deliver A->* AppendEntries all"));
    let named = "Step 12: A lies to B: it sets command to x←9 in its AppendEntries.";
    assert_answer(&session, &["Log Matching is violated.", named]);

    assert_answer(&preset("paxos", "lying-acceptor"), &["Agreement is violated.", "A2 lies to P2"]);
    assert_answer(&preset("pbft", "two-liars"), &["A lies to D", "B lies to D"]);
}

#[test]
fn a_lie_that_never_arrived_is_not_named() {
    let lie = "change A->B AppendEntries command";
    let session =
        run(&format!("{LIAR}; {lie}=x=8; drop A->B AppendEntries; heartbeat A; {lie}=x=9; settle"));
    assert_answer(&session, &["is violated.", "sets command to x←9"]);
    assert_eq!(causes(&session, EventKind::Change), 1);
}

#[test]
fn a_violation_names_the_lost_disk_but_not_a_later_one() {
    for (loss, named) in [
        ("wipe B", "Step 15: B restarts with an empty disk."),
        (
            "crash B; corrupt B from 2; restart B",
            "Step 16: B's disk loses its log from index 2 on.",
        ),
    ] {
        let session = run(&format!("{LAST_REPLICA}; {loss}; heal; timeout C; settle; wipe A"));
        assert_answer(&session, &["State Machine Safety is violated.", named]);
        assert!(!why(&session).sentences[0].why.contains("A restarts"));
    }
}

#[test]
fn a_violation_names_a_rule_that_is_on_again() {
    let vote = "rule off raft.refuse-log; deliver C->B RequestVote; rule on raft.refuse-log";
    let session = run(&format!("{LAST_REPLICA}; heal; timeout C; {vote}; settle"));
    assert_answer(&session, &["is violated.", "\"Vote only for up-to-date logs\""]);
}

#[test]
fn a_violation_and_a_stale_read_name_unsafe_quorums() {
    for protocol in ["raft", "quorum-register"] {
        assert_answer(&preset(protocol, "unsafe-quorums"), &["two quorums need not intersect"]);
    }
}

#[test]
fn a_headline_that_no_step_made_true_says_so() {
    assert_eq!(run("pbft 4").why(About::Headline), None);
    assert_answer(&run("raft 5; crash B"), &["There is no leader.", "since the start of the run"]);
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn every_built_in_scenario_has_an_answer_from_its_past() {
    for preset in PRESETS.iter() {
        let mut session = open_scenario(preset.text).unwrap().session;
        let last = session.last_step();
        for step in [last / 2, last].into_iter().filter(|step| *step > 0) {
            session.seek(step);
            let why = why(&session);
            assert!(!why.sentences[0].what.is_empty(), "{} at {step}", preset.name);
            assert!(why.reasons.iter().all(|it| it.step <= step), "{} at {step}", preset.name);
        }
    }
}

#[test]
fn an_entry_is_from_an_epoch_and_not_from_a_zxid() {
    let why = run("zab 3; run 2s; request x=1; run 1s").why(About::Cell(0, 1)).unwrap();
    assert_eq!(why.sentences[0].what, "A has x←1 from epoch 1 at index 1.");
}
