//! The states in which learners get stuck. Each names its cause, and offers a remedy that works.

use super::{ends, fates};
use crate::support::scenarios::open_inline;
use quorarium_core::explain::stall::{Outlook, StallWatch, Wait, WaitSubject, WhyNot};
use quorarium_core::session::Session;
use quorarium_engine::protocol::cluster::ClientId;

const RAFT: &str = "cluster raft 5; timeout B; run 20ms";

/// Each scenario with a part of its cause, and the start of its remedy. `RAFT` stands for a cluster that B leads.
#[rustfmt::skip]
const STUCK: [(&str, &str, &str); 28] = [
    ("RAFT; partition A B | C D E; request x=1 to B", "c1 does not retry by itself.", "Retry c1's request"),
    ("RAFT; crash A; crash B; crash C", "A, B and C are down.", "Restart A"),
    ("cluster raft 5; set no-op off; timeout B; run 20ms; request x=1; run until all.log.length = 1; crash B", "an entry from an earlier term", "Write at"),
    ("RAFT; cut A -> B; cut C -> B; cut D -> B; request x=1", "Messages from A, C and D to B are lost.", "Heal the network"),
    ("RAFT; pause B; request x=1 to B", "B, which is paused.", "Retry c1's request"),
    ("RAFT; timers manual; crash B", "Timers are manual, so no new election starts.", "Trigger A's election timeout"),
    ("RAFT; network manual; request x=1", "messages are waiting.", "Deliver automatically"),
    ("cluster raft 2; set order fifo; timeout A; settle; request x=1; step; hold B->A", "message from B to A is held.", "Release B's"),
    ("cluster raft 3; timers manual; timeout A; settle; request x=1; hold all", "The AppendEntries messages from A to B and C are held.", "Release A's AppendEntries to B"),
    ("cluster paxos 5", "No running proposer has a proposal in progress.", "Propose X at P1"),
    ("cluster paxos 5; propose P1 X; crash P1", "P1 is down.", "Propose Y at P2"),
    ("cluster paxos 5; partition P1 A1 A2 | P2 A3 A4 A5 L1; propose P1 X", "A partition separates P1, A1 and A2", "Heal the network"),
    ("cluster multi-paxos 5; timeout B; run 20ms; partition A B | C D E; request x=1 to B; run 1s; heal", "x←1 is on A and B, but no leader is replicating it.", "Retry c1's request"),
    ("cluster pbft 4; crash A", "Backups suspect the primary only while a request waits.", "Write at"),
    ("cluster two-phase-commit 3; propose C1 commit; step 3; crash C1", "C1 is down.", "Restart C1"),
    ("cluster raft 3; set machine etcd; kubernetes; run 2s; crash s1; kubectl apply web replicas=2", "s1 (scheduler) is down.", "Restart s1"),
    ("cluster two-phase-commit 3; cut P1 -> C1; propose C1 commit", "Messages from P1 to C1 are lost.", "Heal the network"),
    ("cluster etcd 3; run 1s; recipe c1 lock /m; run 100ms; recipe c2 lock /m", "c1 holds the lock", "Release c1's lock"),
    ("cluster zookeeper 3; run 1s; recipe c1 lock /m; run 100ms; recipe c2 lock /m", "c1 holds the lock", "Release c1's lock"),
    ("cluster raft 5; set commit-quorum 5; timeout B; run 20ms; crash A; request x=1", "commit-quorum is set to 5, so a majority is not enough.", "Restart A"),
    ("cluster raft 5; set latency 400ms", "times out after 150 ms to 300 ms, and starts over before its replies arrive.", "Set Delay to 1 ms"),
    ("cluster raft 3; timers manual; timeout A; settle; request x=1; drop all", "A sends no heartbeat and resends nothing.", "Send a heartbeat from A"),
    ("cluster raft 3; timeout A; run 20ms; set disk B 20s; set disk C 20s; request x=1", "B's disk is slow: an fsync takes 20 s.", "Finish B's fsync"),
    ("cluster raft 3; timeout A; run 20ms; crash C; transfer to C; request x=1", "A is transferring leadership to C.", "Retry c1's request"),
    ("cluster two-phase-commit 2; set presumed-abort on; crash C1; restart C1", "so it can never commit.", "Ask C1"),
    ("cluster two-phase-commit 3; propose C1 commit; run until count(status = prepared) = 3; wipe C1", "C1 has lost data from its disk.", "Ask C1"),
    ("cluster raft 5; set heartbeat 400ms; run 2s", "every 400 ms. But a follower times out after 150 ms to 300 ms.", "Set heartbeat to 50ms"),
    ("cluster raft 3; set no-op off; timeout A; run 20ms; cut A-B; run 2s", "The link between A and B is cut.", "Heal the network"),
];

/// An entry that three followers have missed, each for another reason.
const UNCOMMITTED: &str = "cluster raft 5; seed 3; set disk 5ms; set client-network on; timeout C; \
    run until all.commitIndex = 1 and inFlight = 0; crash D; isolate E; request y=7 to C; \
    run until B.log.length = 2; crash B; run until C.matchIndex[A] = 2 and inFlight = 0";

fn open(scenario: &str) -> Session {
    open_inline(&scenario.replace("RAFT", RAFT))
}

fn sentences(why: &WhyNot) -> Vec<&str> {
    let rows = why.roll_call.iter().flat_map(|it| &it.rows).map(|row| &row.says);
    why.answer.iter().chain(rows).map(String::as_str).collect()
}

#[test]
fn every_stuck_state_gives_its_cause_and_a_remedy_that_works() {
    for (scenario, cause, label) in STUCK {
        let mut session = open(scenario);
        let mut watch = StallWatch::default();
        let end = session.now().0 + 1_000_000;
        while session.now().0 < end && session.step() {
            watch.follow(&session);
        }

        let stall = watch.follow(&session).expect(scenario).clone();
        assert!(stall.cause.contains(cause), "{scenario}: {stall:?}");
        assert!(
            stall.remedy.as_ref().is_some_and(|it| it.starts_with(label)),
            "{scenario}: {stall:?}"
        );

        let why = session.why_not(stall.subject).unwrap();
        assert!(sentences(&why).join(" ").split(' ').count() <= 80, "{why}");
        assert!(why.to_string().starts_with(&stall.cause), "{why}\n{stall:?}");
        why.roll_call.iter().for_each(|it| fates::check(&session, it).unwrap());
        assert!(ends(&mut session, &why.remedies[0].statements, &why.wait, 10), "{why}");
    }
}

#[test]
fn a_cluster_that_recovers_by_itself_is_never_called_stalled() {
    for protocol in ["raft", "multi-paxos", "zab"] {
        let mut session =
            open(&format!("cluster {protocol} 5; run 1s; request x=1; run 1s; crash leader"));
        let mut watch = StallWatch::default();
        assert_eq!(session.why_not(WaitSubject::Headline).unwrap().outlook, Outlook::Ends);
        for _ in 0..300 {
            assert!(session.step());
            assert_eq!(watch.follow(&session), None, "{protocol}");
        }
    }
}

#[test]
fn an_uncommitted_entry_has_the_same_roll_call_after_any_number_of_heartbeats() {
    for (later, subject) in [("", WaitSubject::Entry(0, 2)), ("; run 10s", WaitSubject::Cluster)] {
        let why = open(&format!("{UNCOMMITTED}{later}")).why_not(subject).unwrap();
        assert_eq!(
            sentences(&why),
            [
                "B and D are down.",
                "E is cut off.",
                "y←7 is on only two nodes. It needs three to commit.",
                "A acknowledged it.",
                "B received it, but crashed before it was on disk.",
                "C stored it.",
                "D was already down.",
                "E is cut off from C.",
            ]
        );

        let steps = why.roll_call.unwrap().rows.into_iter().map(|row| row.step.unwrap());
        assert_eq!(Vec::from_iter(steps), [47, 44, 41, 37, 38]);
        let labels = why.remedies.iter().map(|it| it.label());
        assert_eq!(Vec::from_iter(labels), ["Restart B", "Restart D", "Reconnect E"]);
    }
}

#[test]
fn a_clients_answer_begins_with_the_fate_of_its_write() {
    let cases = [
        ("RAFT; request x=1", "c1's request is pending at B."),
        (
            "RAFT; request x=1; run until all.log.length = 2; crash B; run 1s",
            "x←1 is committed, but no reply has confirmed that to c1.",
        ),
        (
            "RAFT; isolate B; request x=1 to B; run 1s; heal; run 1s",
            "x←1 was overwritten, so c1's write is lost.",
        ),
    ];
    for (scenario, fate) in cases {
        let scenario = scenario.replace("RAFT", "RAFT; set latency 1ms");
        assert_eq!(
            open(&scenario).why_not(WaitSubject::Client(ClientId(1))).unwrap().answer[0],
            fate
        );
    }
}

#[test]
fn a_lost_election_gives_the_reason_for_its_rejections() {
    let session =
        open("RAFT; crash E; request x=1; run 20ms; crash B; restart E; timeout E; run 1s");
    let why = session.why_not(WaitSubject::Node(4)).unwrap();
    assert_eq!(why.outlook, Outlook::Over);
    assert!(why.answer[0].starts_with("E's last attempt to lead ended"), "{why}");
    assert!(
        sentences(&why).iter().any(|it| it.starts_with("A rejected it. ") && it.contains("log")),
        "{why}"
    );

    let winner = session.world().leader().unwrap().index();
    assert_eq!(session.why_not(WaitSubject::Node(winner)), None);
}

#[test]
fn an_answer_does_not_mistake_one_wait_for_another() {
    let client = WaitSubject::Client(ClientId(1));
    let stale = "RAFT; isolate B; request x=1 to B; request x=2 as c2 to B; run 1s";
    let cases = [
        (
            "cluster pbft 4; pause C; isolate D; request x=1; run 2s",
            WaitSubject::Cluster,
            "The entry is then committed.",
        ),
        (
            "cluster etcd 3; timeout A; run 20ms; pause B; crash C; run until leader = none",
            WaitSubject::Headline,
            "B is paused.",
        ),
        (stale, client, "Another entry is already committed at index 2"),
        (stale, WaitSubject::Entry(1, 3), "Try `heal`. The entry is then discarded."),
        (
            "RAFT; request x=1; run 100ms; crash B; request x=1 to B; run 1s",
            client,
            "B, which is down.",
        ),
        (
            "cluster paxos 5; propose P1 X; run until delivered.Accept = 1",
            WaitSubject::Headline,
            "P1 has counted no acceptances",
        ),
    ];
    for (scenario, subject, words) in cases {
        let why = open(scenario).why_not(subject).expect(scenario).to_string();
        assert!(why.contains(words), "{why}");
    }
    assert_eq!(open(stale).why_not(WaitSubject::Headline), None);
}

#[test]
fn a_past_step_promises_nothing_about_the_recorded_run() {
    let mut session = open("RAFT; request x=1; crash A; crash C; crash D");
    session.seek(session.position() - 3);
    let why = session.why_not(WaitSubject::Entry(1, 2)).unwrap();
    assert_eq!(why.forecast, "Without further faults, this wait ends by itself.");
}

#[test]
fn a_client_that_nothing_can_help_does_not_hide_the_next_one() {
    let session = open(
        "cluster quorum-register 3; request x=1 to A; crash A; restart A; crash B; crash C; \
         request get x as c2 to A; run until inFlight = 0",
    );
    let stall = StallWatch::default().follow(&session).cloned().unwrap();
    assert_eq!(stall.remedy.as_deref(), Some("Restart B"));
}

#[test]
fn a_voter_or_a_participant_waits_once_no_leader_can_be_elected() {
    let cases = [
        ("cluster zab 5", "pause A; pause B; pause C; run 1s"),
        ("cluster two-phase-commit-raft 3", "crash C1; pause C3; run 1s"),
    ];
    for (cluster, faults) in cases {
        assert!(!open(cluster).is_waiting(WaitSubject::Node(3)));

        let session = open(&format!("{cluster}; {faults}"));
        assert!(session.is_waiting(WaitSubject::Node(3)), "{cluster}");
        let why = session.why_not(WaitSubject::Node(3)).unwrap().to_string();
        assert!(why.contains("A new leader needs"), "{why}");
    }
}

#[test]
fn an_answer_uses_the_word_that_its_protocol_has_for_the_leader() {
    let session = open("cluster pbft 4; crash A; crash B; run 1s");
    let why = session.why_not(WaitSubject::Cluster).unwrap().to_string();
    assert!(why.contains("A new primary needs") && !why.contains("leader"), "{why}");
}

#[test]
fn a_holder_that_cannot_release_its_lock_is_named() {
    for service in ["etcd", "zookeeper"] {
        for (fault, words) in [("crash", "has crashed"), ("pause", "is paused")] {
            let session = open(&format!(
                "cluster {service} 3; run 1s; recipe c1 lock /m; run 100ms; recipe c2 lock /m; run 100ms; {fault} c1"
            ));
            let why = session.why_not(WaitSubject::Cluster).unwrap();
            assert!(
                why.answer[0].starts_with(&format!("c1 holds the lock, but {words}.")),
                "{why}"
            );
        }
    }
}

#[test]
fn leaders_that_the_reader_has_crashed_do_not_keep_changing() {
    let failover = "crash leader; run until leader != none";
    let session =
        open(&format!("cluster raft 7; timeout A; settle; {failover}; {failover}; {failover}"));
    assert!(session.why_not(WaitSubject::Cluster).is_none_or(|it| it.wait != Wait::StableLeader));
}
