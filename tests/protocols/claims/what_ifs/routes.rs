//! The answers to particular moves, as a teacher would give them.

use super::{Played, Stop, relevance, truth};
use quorarium_core::explain::stall::Writer;
use quorarium_core::playthrough::Playthrough;
use quorarium_core::scenario::parse::parse_statement;
use quorarium_core::scenario::presets;
use quorarium_core::session::opening::open::open_scenario;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::time::Micros;

const RAFT: &str = "cluster raft 3; timers manual; network manual; timeout A; settle";

/// A and C have chosen y←2, which B lacks. B times out before A does.
pub const ONLY_ON_A_AND_C: &str = "cluster multi-paxos 3; set latency 5ms; set election-timeout A 280ms; set election-timeout B 200ms; \
    set election-timeout C 150ms; run 300ms; request x=1; run 100ms; cut B-C; request y=2; run 70ms";

/// c1 holds the lock, and c2 and c3 wait.
pub const ETCD_QUEUE: &str = "cluster etcd 3; timeout A; run 100ms; recipe c1 lock /locks/job; run until c1.lock = held; \
    recipe c2 lock /locks/job; run 200ms; recipe c3 lock /locks/job; run 200ms";

/// Makes the moves one after the other, each to its outcome, and returns the last what-if.
pub fn play(mut stop: Stop, moves: &[&str]) -> Played {
    let (last, earlier) = moves.split_last().unwrap();
    for line in earlier {
        stop = stop.after(line, &stop.what_if(line).expect(line));
    }

    let played = stop.what_if(last).expect(last);
    assert_eq!(
        [truth::faults(&played), relevance::faults(&played)].concat(),
        [""; 0],
        "{}",
        played.text()
    );
    played
}

/// Checks that the answer begins with the first of these phrases, and contains the others.
#[track_caller]
fn check(stop: Stop, moves: &[&str], phrases: &[&str]) {
    let text = play(stop, moves).text();
    let fits = text.starts_with(phrases[0]) && phrases.iter().all(|phrase| text.contains(phrase));
    assert!(fits, "{moves:?}: {text}");
}

fn during_the_booking() -> Stop {
    Stop::of_lesson("raft-overview", 3, "B sends Ann's booking")
}

fn after_the_booking() -> Stop {
    Stop::of_lesson("raft-overview", 4, "")
}

#[test]
fn without_a_majority_nothing_new_is_decided_but_what_was_decided_stands() {
    let stuck = "Nothing new can be decided: two of three nodes are down.";
    check(during_the_booking(), &["crash A", "crash C"], &[stuck, "Ann's write still stands."]);
    check(
        Stop::of_lesson("paxos-overview", 4, ""),
        &["crash A1", "crash A2", "crash A3"],
        &["Nothing new can be decided: every acceptor is down.", "\"ann\" stays chosen."],
    );
}

#[test]
fn a_former_leader_that_returns_steps_down_and_loses_its_unconfirmed_entry() {
    let stop = || Stop::of_lesson("raft-overview", 4, "Two nodes lead");
    check(stop(), &["heal C-*"], &["C steps down, and its unconfirmed entry is overwritten."]);
    check(during_the_booking(), &["isolate B", "heal B-*"], &["B steps down"]);
    check(Stop::of_lesson("raft-partitions", 1, ""), &["isolate A", "heal"], &["A steps down"]);
}

#[test]
fn a_write_is_lost_only_once_it_can_no_longer_be_committed() {
    let stop = || Stop::of_lesson("zab-overview", 2, "C adds it to its log");
    check(
        stop(),
        &["crash C"],
        &["Ann's write is stored on C", "B was elected by A and B, and none of them had"],
    );
    check(stop(), &["crash C", "restart C"], &["Ann's write is lost.", "C follows B"]);

    let sent = format!("{RAFT}; request x=1; drop all");
    check(Stop::of_scenario(&sent), &["crash A"], &["x←1 is lost.", "none of them had x←1"]);
    check(
        Stop::of_scenario(&sent),
        &["crash B; crash C"],
        &["Nothing new", "x←1 is stored on A, but is not committed."],
    );
}

#[test]
fn paxos_names_an_adoption_and_a_retry() {
    check(
        Stop::of_lesson("paxos-overview", 4, ""),
        &["propose P2 ben"],
        &["\"ann\" stays chosen.", "P2 wanted \"ben\", but A1's promise reported \"ann\""],
    );
    check(
        Stop::of_lesson("paxos-keep-the-value", 3, ""),
        &["crash A1"],
        &["\"ann\" is chosen", "P1 timed out"],
    );
}

#[test]
fn one_cut_link_lets_a_follower_depose_the_leader() {
    check(
        after_the_booking(),
        &["cut B-C"],
        &["The cluster does not settle", "could not hear from"],
    );
}

#[test]
fn a_node_that_returns_or_joins_catches_up() {
    check(after_the_booking(), &["crash A", "restart A"], &["A follows B, and catches up."]);
    check(
        after_the_booking(),
        &["add D"],
        &["The membership change is complete", "the voters are A, B, C and D.", "three of four"],
    );
}

#[test]
fn a_membership_change_is_completed_or_rolled_back_or_cannot_finish() {
    let during = |rest: &str| {
        Stop::of_scenario(&format!(
            "{RAFT}; heartbeat A; settle; network auto; reconfigure A D E; run until A.oldConfig != []; network manual{rest}"
        ))
    };
    let told = |stop: Stop, line: &str| {
        let played = stop.what_if(line).unwrap();
        assert_eq!(truth::faults(&played), [""; 0], "{}", played.text());
        played.text()
    };

    let complete = told(during(""), "crash C");
    assert!(
        complete.contains("The membership change is complete: the voters are A, D and E."),
        "{complete}"
    );
    assert!(complete.contains("B was removed, and gets no heartbeats"), "{complete}");
    let lost = told(during("; drop all"), "crash A");
    assert!(
        lost.starts_with("The membership change is rolled back: the voters are A, B and C."),
        "{lost}"
    );
    let stuck = told(during(""), "crash B; crash C");
    assert!(stuck.contains("The membership change cannot finish."), "{stuck}");
    let unchanged = told(Stop::of_scenario(RAFT), "crash C");
    assert!(!unchanged.contains("membership"), "{unchanged}");
}

#[test]
fn a_further_write_is_sent_only_if_nothing_else_shows_the_effect() {
    check(
        after_the_booking(),
        &["crash A"],
        &[
            "Two of three nodes are still a majority.",
            "To test the cluster, Ben sends seat3←ben, which is confirmed.",
        ],
    );
    assert_eq!(play(after_the_booking(), &["crash B"]).span.probe, None);
}

#[test]
fn a_person_books_in_their_own_name_at_the_node_that_they_are_talking_to() {
    let Stop { session, .. } = Stop::of_lesson("raft-overview", 4, "Two nodes lead");
    let write = |client, to, is_exact| {
        session.next_write(Writer { client, to, is_exact }, Some("seat4=cy")).unwrap().to_string()
    };
    assert_eq!(write(Some(ClientId(1)), None, false), "request seat4=ann as c1 to C");
    assert_eq!(write(None, Some(NodeId(1)), false), "request seat4=ben as c2 to B");
    assert_eq!(write(Some(ClientId(2)), None, true), "request seat4=cy as c2 to A");
}

#[test]
fn a_node_that_times_out_learns_why_it_is_not_elected() {
    let stop = Stop::of_lesson("raft-overview", 4, "B restarts, too far behind");
    check(stop, &["timeout B"], &["B times out, but is not elected.", "A has already voted for C"]);
}

#[test]
fn a_broken_guarantee_comes_first() {
    let stop = Stop::of_lesson("two-phase-commit-blocking", 4, "");
    check(stop, &["isolate C1"], &["The transaction commits on one node, and aborts on another."]);
}

#[test]
fn a_register_says_where_the_booking_is() {
    check(
        Stop::of_lesson("raft-overview", 1, ""),
        &["crash A"],
        &["No node is running", "seat←ann is only on A."],
    );
}

#[test]
fn a_lock_passes_on_when_its_holders_session_expires() {
    let queue =
        "cluster zookeeper 3; run 1s; recipe c1 lock /l; run 50ms; recipe c2 lock /l; run 50ms";
    check(
        Stop::of_scenario(queue),
        &["crash c1"],
        &["c2 holds the lock.", "c1's session has expired"],
    );
    check(
        Stop::of_scenario(queue),
        &["pause c1"],
        &["c2 holds the lock.", "c1 has not noticed, and still acts as the lock's holder."],
    );
    check(
        Stop::of_scenario(queue),
        &["crash leader"],
        &["c1 still holds the lock.", "has restarted the timer of every session."],
    );
    check(
        Stop::of_lesson("zookeeper-recipes", 2, ""),
        &["isolate c1"],
        &["Ben finds no instance", "Ann's session has expired"],
    );
}

#[test]
fn kubernetes_replaces_the_pod_of_a_failed_machine_after_its_own_timer() {
    let stop = || Stop::of_lesson("etcd-kubernetes", 4, "B is down");
    let played = play(stop(), &["crash n1"]);
    assert!(
        played.text().starts_with("Both pods run on n2. n1 did not come back in time"),
        "{}",
        played.text()
    );
    assert!(played.session.now() - played.before.now() > Micros::from_millis(35_000));

    let deployed = "cluster etcd 3; kubernetes nodes=2; run 1s; kubectl apply web replicas=2; run until running[web] = 2; run 1s";
    check(
        Stop::of_scenario(deployed),
        &["crash B", "crash C"],
        &["etcd can decide nothing new", "Both pods keep running."],
    );
    check(
        Stop::of_scenario(deployed),
        &["isolate n1"],
        &["Three pods are running", "cannot reach the old containers"],
    );
}

#[test]
fn a_participant_that_has_voted_yes_is_blocked_without_its_coordinator() {
    let voted =
        "cluster two-phase-commit 3; propose C1 commit; run until count(status = prepared) = 3";
    check(
        Stop::of_scenario(voted),
        &["crash C1"],
        &["P1, P2 and P3 are blocked, and keep their locks.", "may not decide alone"],
    );
    check(
        Stop::of_scenario(voted),
        &["crash C1", "restart C1"],
        &["The transaction aborts.", "a start record but no decision"],
    );
}

#[test]
fn a_follower_rejects_a_write() {
    for (lesson, node) in [("mp-stable-leader", "D"), ("raft-partitions", "D")] {
        let line = format!("request z=9 as c3 to {node}");
        check(
            Stop::of_lesson(lesson, 1, ""),
            &[&line],
            &["z←9 is rejected.", "D is not the leader"],
        );
    }
}

#[test]
fn a_restart_that_restores_the_majority_says_so_and_names_only_the_node_that_returns() {
    let stop = Stop::of_lesson("etcd-kubernetes", 3, "Two of etcd's five");
    let text = play(stop, &["crash B", "restart D"]).text();
    assert!(
        text.starts_with("The cluster has a majority again") && !text.contains("C is back"),
        "{text}"
    );
}

#[test]
fn a_write_that_was_just_confirmed_survives_its_leader() {
    check(
        Stop::of_lesson("zab-overview", 3, ""),
        &["isolate C"],
        &["Ann's write still stands.", "every new leader has to have it", "A is the new leader."],
    );
}

#[test]
fn an_error_does_not_hide_whether_a_services_write_is_committed() {
    let race = || Stop::of_lesson("etcd-watches-leases", 1, "Both transactions arrived");
    check(
        race(),
        &["crash A"],
        &[
            "Ann's write is committed, although Ann sees only",
            "The value of /owner is Ann.",
            "Ben's write is not committed",
        ],
    );
    check(
        race(),
        &["isolate A"],
        &["Ann's write is not committed", "Ben's write is not committed"],
    );
    check(
        Stop::of_lesson("etcd-kubernetes", 1, "Only A has"),
        &["crash api1"],
        &["etcd has stored the Deployment, but no pod is running."],
    );
}

#[test]
fn the_node_that_the_reader_has_touched_comes_before_what_has_not_changed() {
    check(
        Stop::of_lesson("two-phase-commit", 3, ""),
        &["crash P2", "restart P2"],
        &["P2 learns the decision, and commits."],
    );
    check(
        Stop::of_lesson("etcd-watches-leases", 2, "B is cut off"),
        &["timeout C"],
        &["C times out, but is not elected.", "As far as A knows, it is still the leader."],
    );
}

#[test]
fn a_dropped_message_is_sent_again_or_breaks_a_connection() {
    let sent = |protocol| Stop::of_scenario(&format!("cluster {protocol} 3; run 1s; request x=1"));
    check(
        sent("raft"),
        &["drop AppendEntries"],
        &["x←1 is committed.", "The lost message does no harm"],
    );
    check(sent("zab"), &["drop PROPOSE"], &["x←1 is committed.", "reconnects and synchronizes"]);
}

#[test]
fn a_client_that_returns_too_late_has_lost_its_place_in_the_queue() {
    let phrases = [
        "Ben has a new session, and has to queue for the lock again.",
        "Ben's session has expired",
        "Ann still holds the lock.",
    ];
    let stop = Stop::of_lesson("zookeeper-fencing", 1, "Ben waits");
    check(stop, &["isolate c2", "heal c2-*"], &phrases);
}

#[test]
fn a_new_leader_fills_a_gap_with_a_no_op() {
    let gap = "cluster multi-paxos 3; timers manual; timeout A; settle; request x=1; drop all; request y=2 as c2; settle";
    check(Stop::of_scenario(gap), &["crash A"], &["x←1 is lost.", "none reported x←1"]);
    assert!(
        play(Stop::of_scenario(gap), &["crash A"]).why().contains("proposes a no-op in slot 1")
    );
}

#[test]
fn with_pre_vote_one_cut_link_deposes_no_leader() {
    let stop = Stop::of_scenario("cluster etcd 3; timeout A; run 1s");
    check(
        stop,
        &["cut A-C"],
        &["Two of three servers are still a majority.", "gets too few votes"],
    );
}

#[test]
fn a_timer_that_the_script_has_held_back_is_not_blamed_on_the_reader() {
    let stop = Stop::of_scenario(
        "cluster paxos proposers=1 acceptors=5; timers manual; network manual; propose P1 ann; run 5s",
    );
    let text = play(stop, &["drop P1->A1 Prepare"]).text();
    assert!(text.starts_with("\"ann\" is chosen.") && !text.contains("timed out"), "{text}");
}

#[test]
fn a_write_is_turned_away_or_lost_for_the_protocols_own_reason() {
    let zab = Stop::of_scenario("cluster zab 3; run 1s");
    check(
        zab,
        &["request x=1 to A"],
        &["x←1 is rejected.", "A real ZooKeeper follower would forward"],
    );

    let stale = Stop::of_scenario(&format!("{RAFT}; isolate A"));
    check(stale, &["request x=1 to A"], &["x←1 is lost.", "A cannot reach B and C"]);
}

#[test]
fn a_services_client_is_not_said_to_have_more_than_it_has() {
    let discovery = Stop::of_lesson("zookeeper-recipes", 2, "");
    check(
        discovery,
        &["crash A", "crash B"],
        &["ZooKeeper can decide nothing new", "Ben is disconnected"],
    );

    let owner = Stop::of_scenario("cluster etcd 3; run 1s; request put /owner c1; run 100ms");
    check(
        owner,
        &["crash c1"],
        &["The value of /owner is still c1.", "no lease or session ties it to c1"],
    );
}

#[test]
fn a_timeout_that_the_storys_slow_messages_have_caused_names_them() {
    let stop = super::stops_of_part(&super::lesson("paxos-two-phases"), 0).remove(1);
    check(stop, &["drop P1->A1"], &["\"ann\" is chosen.", "The messages to A4 and A5 were slow"]);
}

#[test]
fn in_the_lessons_on_locks_keys_and_pods_the_answer_is_about_those() {
    let cases: [(&str, usize, &str, &[&str], &str); 8] = [
        ("zookeeper-fencing", 1, "Ben waits", &["crash c1", "pause c1", "crash C"], "the lock"),
        ("zookeeper-fencing", 3, "", &["isolate c1", "crash c2", "crash A; crash B"], "the lock"),
        ("zookeeper-recipes", 5, "", &["crash c1", "isolate c2", "recipe c1 release"], "the lock"),
        ("zookeeper-recipes", 1, "", &["crash C", "isolate A"], "/config/database_url"),
        ("zookeeper-stale-reads", 2, "", &["crash C", "isolate B"], "/config"),
        ("etcd-watches-leases", 1, "Ann owns the key", &["crash B", "isolate A"], "/owner"),
        ("etcd-kubernetes", 3, "", &["crash A", "crash n1", "crash api1"], "pod"),
        ("etcd-kubernetes", 4, "", &["crash B; crash C", "crash s1"], "pod"),
    ];
    for (lesson, part, headline, moves, subject) in cases {
        for line in moves {
            let text = play(Stop::of_lesson(lesson, part, headline), &[line]).text();
            assert!(
                text.contains(subject) && !text.contains("told"),
                "{lesson}/{part}, {line}: {text}"
            );
        }
    }
}

/// The version that stored this record sent its request right after the isolation, and its links have that run.
#[test]
fn a_stored_what_if_opens_on_the_run_that_was_stored_with_it() {
    let frozen = include_str!("../../../data/frozen/what-if-1.txt");
    let mut run =
        open_scenario(presets::named("raft", "lecture-replication").unwrap().text).unwrap().session;
    run.seek(24);
    let mut first = Playthrough::of_story("");
    first.act(&parse_statement("crash S5").unwrap(), &mut run).unwrap();
    first.ask_for_outcome(&run);
    first.play_outcome(&mut run);
    for line in ["isolate S4", "request x=3", "step 10"] {
        run.perform(&parse_statement(line).unwrap()).unwrap();
    }

    let mut again = Playthrough::of_story("");
    assert!(again.resume_what_if(frozen.trim().strip_prefix("what-if=").unwrap(), &mut run));
    again.play_outcome(&mut run);
    let told = again.answer(&run).unwrap();
    assert_eq!(
        (run.position(), &*told.headline),
        (60, "Three of five nodes are still a majority.")
    );
    assert!(told.details[0].contains("x←3, which is committed"), "{told:?}");
}
