//! An answer opens with the cause that the run shows, and its first remedy undoes that cause.

use super::{ends, fates};
use crate::support::scenarios::open_inline;
use quorarium_core::explain::stall::{Outlook, Remedy, StallWatch, WaitSubject, WhyNot};
use quorarium_engine::protocol::cluster::ClientId;

const DUEL: &str = "cluster paxos proposers=2 acceptors=3 learners=1; set latency 1ms; set retry 2.5ms; \
    set backoff off; propose P1 X; run 1ms; propose P2 Y; run 40ms";

const FIXED_TIMEOUT: &str = "cluster raft 3; set election-timeout 200ms; set latency 1ms";

const CLIENT: &str =
    "cluster raft 5; seed 1; set client-network on; timeout A; run 40ms; request x=1 to A";

/// Slot 2 is chosen, and the Accepts of slot 1 are held.
const GAP: &str = "cluster multi-paxos 3; timers manual; timeout A; run 20ms; request x=1; \
    hold A->* Accept all; request y=2 as c2; run 50ms";

/// B and C have crashed before they learn of their removal.
const REMOVED: &str = "cluster raft A B C; timers manual; timeout A; settle; add D learner; settle; \
    add E learner; settle; reconfigure A D E; run until A.oldConfig != none; \
    run until A.oldConfig = none or A.oldConfig = []; drop all; crash A B C; timers auto; run 3s; \
    restart B; run 3s; restart C; run 3s";

fn why(scenario: &str, subject: WaitSubject) -> WhyNot {
    open_inline(scenario).why_not(subject).expect(scenario)
}

/// Checks how the answer opens and how each remedy begins, and that every remedy works.
fn check(scenario: &str, opening: &str, remedies: &[&str]) -> String {
    let why = why(scenario, WaitSubject::Cluster);
    let text = why.to_string();
    assert_eq!(why.outlook, Outlook::Stalled, "{scenario}\n{text}");
    assert!(text.starts_with(opening), "{scenario}\n{text}");

    let labels = Vec::from_iter(why.remedies.iter().map(Remedy::label));
    let fits = labels.iter().zip(remedies).all(|(label, start)| label.starts_with(start));
    assert!(fits && labels.len() >= remedies.len(), "{scenario}\n{labels:?}");

    why.roll_call.iter().for_each(|call| fates::check(&open_inline(scenario), call).unwrap());
    for remedy in &why.remedies {
        assert!(ends(&mut open_inline(scenario), &remedy.statements, &why.wait, 10), "{remedy:?}");
    }
    text
}

#[test]
fn a_remedy_turns_all_options_of_its_dial() {
    let scenario = "cluster zab 5; run 1s; set sync-limit 20ms; set init-limit 40ms; run 3s";
    let remedy = why(scenario, WaitSubject::Cluster).remedies.remove(0);
    let lines = Vec::from_iter(remedy.statements.iter().map(ToString::to_string));
    assert_eq!(remedy.label(), "Set Timeout to 200 ms");
    assert_eq!(lines, ["set sync-limit 200ms", "set init-limit 400ms"]);
}

#[test]
fn a_duel_is_named_with_its_rivals_and_its_missing_backoff() {
    for scenario in [DUEL, &DUEL.replace("set retry 2.5ms", "set retry 3ms; set nack off")] {
        let opening =
            "Dueling proposers: P1 and P2 keep preempting each other. The option backoff is off";
        check(scenario, opening, &["Set Backoff to on", "Stop P2"]);
    }

    let (mut session, mut watch) = (open_inline(DUEL), StallWatch::default());
    let stall = (0..2_000).find_map(|_| session.step().then(|| watch.follow(&session).cloned())?);
    assert_eq!(stall.unwrap().cause, "Dueling proposers: P1 and P2 keep preempting each other.");
}

#[test]
fn a_timeout_is_not_blamed_for_messages_that_never_arrive() {
    check(
        "cluster zab 3; set loss 60%; run 5s",
        "The network loses 60% of the messages.",
        &["Set Loss"],
    );
    check("cluster raft 3; network manual; run 1s", "Delivery is manual", &["Deliver"]);
}

#[test]
fn proposers_that_retry_without_a_quorum_do_not_duel() {
    let text =
        check(&DUEL.replace("propose P1", "crash A1 A2; propose P1"), "A1 and A2 are down.", &[]);
    assert!(!text.contains("Dueling"), "{text}");
}

#[test]
fn endless_split_votes_are_named_at_any_point_of_a_term() {
    for rest in ["run 2s", "run 2001ms", "run 2100ms", "set pre-vote on; run 2s"] {
        let opening = "Split vote: A, B and C time out together, and each votes for itself. \
            Their election timeout is always 200 ms";
        check(&format!("{FIXED_TIMEOUT}; {rest}"), opening, &["Set Timeout to 200ms–400ms"]);
    }

    let failover = format!("{FIXED_TIMEOUT}; timeout A; run 1s; crash A; run 2s");
    check(&failover, "Split vote: B and C time out together", &["Set Timeout"]);
}

#[test]
fn a_timeout_that_is_too_short_is_named_with_its_option() {
    let cases = [
        ("cluster zab 3; set disk 300ms; run 5s", "An fsync takes 300 ms.", "400 ms", "init-limit"),
        (
            "cluster zab 5; set disk 300ms; set sync-limit 400ms; run 5s",
            "An fsync",
            "400 ms",
            "init-limit",
        ),
        (
            "cluster zab 3; set disk 700ms; set init-limit 1s; run 8s",
            "An fsync",
            "1 s",
            "init-limit",
        ),
        (
            "cluster zab 3; set latency 300ms; run 5s",
            "A round trip takes up to 600 ms.",
            "400 ms",
            "init-limit",
        ),
        (
            "cluster zab 3; set sync-limit 20ms; run 3s",
            "The leader sends a heartbeat",
            "20 ms",
            "sync-limit",
        ),
        (
            "cluster raft 3; set disk 400ms; run 3s",
            "An fsync",
            "150 ms to 300 ms",
            "election-timeout",
        ),
        (
            "cluster multi-paxos 3; set election-timeout 3ms; set latency 2ms; run 50ms",
            "A round trip",
            "3 ms",
            "election-timeout",
        ),
        (
            "cluster paxos 3; set retry 1ms; set latency 3ms; set backoff off; propose P1 X; run 9ms",
            "A round trip",
            "1 ms",
            "retry",
        ),
    ];
    for (scenario, opening, timeout, option) in cases {
        let text = check(scenario, opening, &["Set "]);
        assert!(text.contains(&format!("times out after {timeout}")), "{scenario}\n{text}");
        assert!(text.contains(&format!("is the option {option}.")), "{scenario}\n{text}");
    }
    check(cases[0].0, "An fsync", &["Set disk to 0ms", "Set init-limit to"]);
}

#[test]
fn removed_servers_that_depose_the_leader_are_named() {
    check(REMOVED, "B and C were removed, but do not know it.", &["Stop B and stop C"]);
}

#[test]
fn held_messages_are_released_before_any_timer_is_triggered() {
    let cases = [
        (
            "cluster paxos 3; timers manual; propose P1 X; run until P1.phase = accept; \
             hold P1->A1 Accept; hold P1->A2 Accept; run 50ms",
            "The Accept messages from P1 to A1 and A2 are held.",
        ),
        (GAP, "The Accept messages from A to B and C are held."),
        (
            "cluster raft 5; timers manual; timeout A; settle; request x=1; hold all",
            "The AppendEntries messages",
        ),
        (
            "cluster zab 3; run 1s; timers manual; settle; request x=1; hold all",
            "The PROPOSE messages",
        ),
    ];
    for (scenario, opening) in cases {
        check(scenario, opening, &["Release "]);
    }
}

#[test]
fn a_chosen_command_behind_a_gap_is_named() {
    for subject in [WaitSubject::Cluster, WaitSubject::Client(ClientId(2))] {
        let text = why(GAP, subject).to_string();
        assert!(
            text.contains(
                "y←2 is chosen at slot 2, but cannot be applied before the gap at slot 1"
            ),
            "{text}"
        );
    }
}

#[test]
fn a_lost_request_or_reply_is_given_with_its_step() {
    let cases = [
        ("run until committed contains x=1; drop A->c1", "x←1 is committed, but A's reply to c1"),
        ("drop c1->A", "c1's request to A"),
    ];
    for (loss, message) in cases {
        let step = open_inline(&format!("{CLIENT}; {loss}")).position();
        let opening = format!("{message} was lost in step {step}.");
        check(&format!("{CLIENT}; {loss}; run 120ms"), &opening, &["Retry c1's request"]);
    }
}

#[test]
fn a_cluster_without_a_candidate_says_why_the_last_one_lost() {
    let scenario = "cluster raft 5; seed 1; timeout A; run 40ms; crash E; request x=1; run 60ms; \
        timers manual; crash A; restart E; timeout E; settle";
    let text = check(
        scenario,
        "E has lost the last election: E says its log ends at index 1",
        &["Trigger"],
    );
    assert!(text.contains("Timers are manual"), "{text}");
}

#[test]
fn no_row_says_that_the_counting_node_has_not_been_asked() {
    let scenario =
        "cluster raft 3; set no-op off; set reads read-index; timeout A; run 20ms; request get x";
    let text = check(scenario, "A leader serves no read until", &["Write at A"]);
    assert!(
        !text.contains("A has not been asked") && text.contains("B has not been asked"),
        "{text}"
    );
}

#[test]
fn only_a_client_that_gets_no_result_soon_is_blocked() {
    let lock = "cluster zookeeper 3; set session-timeout 4s; run 1s; recipe c1 lock /a; run 100ms; \
        recipe c2 lock /a; run 100ms; crash c1; run 500ms";
    assert!(
        why(lock, WaitSubject::BlockedClient)
            .to_string()
            .starts_with("c1 holds the lock, but has crashed.")
    );
    assert_eq!(why(GAP, WaitSubject::BlockedClient).outlook, Outlook::Stalled);

    for scenario in [CLIENT, &format!("{CLIENT}; network manual")] {
        assert_eq!(open_inline(scenario).why_not(WaitSubject::BlockedClient), None, "{scenario}");
    }
}

#[test]
fn a_client_whose_lock_has_passed_to_another_releases_nothing() {
    for (service, recipe) in [("zookeeper", "simple-lock"), ("zookeeper", "lock"), ("etcd", "lock")]
    {
        let start = format!(
            "cluster {service} 3; run 1s; recipe c1 {recipe} /l; run 100ms; recipe c2 {recipe} /l; run 100ms"
        );
        let says = |rest: &str| {
            let session = open_inline(&format!("{start}; {rest}recipe c1 release"));
            session.tell(session.position(), session.position())[0].text()
        };

        let late = says("pause c1; run until holder = c2 within 100s; resume c1; ");
        assert!(
            late.contains("c2 holds /l, so c1 releases nothing.") && !late.contains("not using"),
            "{late}"
        );
        assert!(!says("").contains("releases nothing"), "{service}");
    }
}

#[test]
fn skip_finds_the_next_election_under_load_and_after_a_violation() {
    let violated = "cluster raft 3; set election-quorum 1; timeout A; timeout B; crash A B";
    for start in ["cluster raft 3; set clients 2; run 1s; crash leader", violated] {
        let mut session = open_inline(start);
        assert_eq!(session.world().breaches().is_empty(), start != violated);

        let step = session.next_key_moment().expect(start);
        while session.position() < step && session.step() {}
        assert!(
            session.record(step).is_some_and(|record| record.elected || record.committed),
            "{start}"
        );
    }
}

#[test]
fn lost_messages_are_not_a_split_vote() {
    let lossy = "cluster raft 5; seed 7; run until leader != none; set loss 90%; run 2s";
    for (scenario, share) in [("cluster raft 3; set loss 100%; run 3s", 100), (lossy, 90)] {
        let text =
            check(scenario, &format!("The network loses {share}% of the messages."), &["Set Loss"]);
        assert!(!text.contains("Split vote"), "{text}");
    }
}

#[test]
fn a_slow_disk_and_a_missing_node_are_both_named() {
    for (fault, named) in [("crash C", "C is down."), ("isolate C", "C is cut off.")] {
        let scenario = format!("cluster zab 3; run 1s; set disk A 500ms; {fault}; run 10s");
        let text = check(&scenario, "A's disk is slow: an fsync takes 500 ms.", &[]);
        assert!(
            text.contains(named) && text.contains("init-limit") && !text.contains("deposes"),
            "{text}"
        );
    }
}

#[test]
fn a_remedy_that_saves_the_write_comes_before_one_that_loses_it() {
    let manual = "3; timeout A; run 40ms; timers manual";
    let cases = [
        (
            format!("cluster raft {manual}; set loss 100%"),
            "The network loses 100%",
            "Set Loss to 0% and send a heartbeat from A",
        ),
        (
            format!("cluster multi-paxos {manual}; set loss A-B 100%; set loss A-C 100%"),
            "The link from A to B loses messages. The link from A to C loses messages.",
            "Repair the link",
        ),
    ];
    for (setup, opening, remedy) in cases {
        let scenario = format!("{setup}; request x=1; run 500ms");
        check(&scenario, opening, &[remedy]);
        let outcome = &why(&scenario, WaitSubject::Cluster).remedies[0].outcome;
        assert!(outcome.starts_with("The entry is then c"), "{outcome}");
    }
}

#[test]
fn a_client_is_told_about_the_node_that_it_has_asked() {
    let cases = [
        (
            "cluster multi-paxos 3; timeout A; run 40ms; request x=1 to A; deliver A->C Accept; crash A; timeout C; \
            run until leader = C",
            1,
            "c1 sent x←1 to A, which is down.",
        ),
        (
            "cluster etcd 3; timeout A; run 1s; cut A-C; request put /k 1 to C; run 900ms",
            1,
            "c1 sent \"put /k 1\" to C, which is cut off from the leader, A.",
        ),
        (
            "cluster etcd 3; timeout A; run 1s; request watch /a as c2 to C; run 100ms; isolate C; request put /a 1 to A; run 1s",
            2,
            "c2's watch has fallen behind, because C cannot reach a majority.",
        ),
    ];
    for (scenario, client, opening) in cases {
        let text = why(scenario, WaitSubject::Client(ClientId(client))).to_string();
        assert!(text.starts_with(opening), "{text}");
    }
}

#[test]
fn a_long_timer_is_no_stall_and_skip_leads_to_its_end() {
    let scenario = "cluster etcd 3; kubernetes nodes=2; run 1s; kubectl apply web replicas=2; run until running[web] = 2; \
        crash n1; run 500ms";
    let why = why(scenario, WaitSubject::Cluster);
    assert_eq!(why.outlook, Outlook::Ends);
    assert!(why.to_string().contains("gives a failed node 35 s to come back"), "{why}");

    let mut session = open_inline(scenario);
    let headlines = [(); 4].map(|()| {
        let step = session.next_key_moment().unwrap_or_default();
        while session.position() < step && session.step() {}
        session.headline().1
    });
    assert!(headlines.contains(&"Both pods are running.".to_string()), "{headlines:?}");
}
