//! Each choice of a spec gives the picture that it promises, in runs like those of the lessons.

use super::*;
use crate::picture::layouts::stage;
use crate::picture::parts::layout::Beside;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::test_support::spec;
use crate::picture::{Form, Frame, Shape};
use crate::scenario::subject::{CountChoice, Subject};
use crate::session::opening::open::{open_scenario, open_within};

const LESSON: Frame = Frame { width: 846, height: 450 };
const PHONE: Frame = Frame { width: 390, height: 300 };

/// A has been elected and has replicated x←1.
const WRITTEN: &str =
    "timers manual\nnetwork manual\ntimeout A\nsettle\nrequest x=1\nsettle\nheartbeat A\nsettle\n";

fn scene(script: &str, count: &str, extras: &[&str]) -> ShownScene {
    let opened = open_within(script, None).unwrap_or_else(|error| panic!("{error}\n{script}"));
    assert_eq!(opened.problems, [], "{script}");
    let mut session = opened.session;
    session.seek(session.last_step());

    let mut chosen = PictureSpec { favors_logs: true, ..spec(count) };
    for extra in extras {
        match extra.split_once(' ') {
            Some(("index", index)) => chosen.index = index.parse().ok(),
            Some(_) => chosen.subject = spec(extra).subject,
            None => {
                (chosen.has_values, chosen.has_timeouts) =
                    (*extra == "values", *extra == "timeouts")
            }
        }
    }
    chosen.show(session.scene())
}

fn count(script: &str, words: &str) -> String {
    let count = scene(script, words, &[]).count;
    count.map_or_else(String::new, |it| format!("{} of {} {}", it.known.len(), it.of, it.subject()))
}

/// All texts of a picture and the classes of its log cells, each followed by a bar.
fn drawn(scene: &ShownScene, frame: Frame) -> String {
    fn words(shape: &Shape) -> String {
        match &shape.form {
            Form::Group { parts } if shape.has_class("memory") => {
                format!("memory {}", parts.iter().map(words).collect::<String>())
            }
            Form::Group { parts } => parts.iter().map(words).collect(),
            Form::Text { text, .. } => format!("{text}|"),
            _ => String::new(),
        }
    }
    let look = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    stage::of(scene).picture(scene, Seen::default(), look).iter().map(words).collect()
}

#[track_caller]
fn assert_draws(scene: &ShownScene, frame: Frame, expected: &[&str]) {
    let drawn = drawn(scene, frame);
    for text in expected {
        assert!(drawn.contains(text), "no \"{text}\" in {drawn}");
    }
}

#[test]
fn errors_list_the_valid_words() {
    let error = |count| CountChoice::parse(count).unwrap_err();
    assert!(error("ballots").contains("votes, promises"));
    assert!(error("replicas 0").contains("replicas INDEX"));
    assert!(error("none for A").contains("remove \"for\""));
    let unknown = spec("votes for Z").count.unknown_node(&scene("cluster raft 3", "", &[]));
    assert!(unknown.unwrap().ends_with("A, B, C"));
}

#[test]
fn a_pending_read_is_counted_instead_of_an_old_write() {
    let written = format!("cluster raft 5\nset reads read-index\n{WRITTEN}");
    assert_eq!(count(&written, ""), "3 of 5 have x←1");
    let pending = format!(
        "{written}request get x\ndeliver A->B AppendEntries\ndeliver B->A AppendEntriesReply\n"
    );
    assert_eq!(count(&pending, ""), "2 of 5 confirmed the read");
    assert_eq!(count(&pending, "replicas x=1"), "5 of 5 have x←1");
    assert_eq!(count(&format!("{pending}settle"), "read"), "3 of 5 confirmed the read");
}

#[test]
fn votes_and_promises_stay_after_the_election() {
    let elected = |protocol| {
        format!("cluster {protocol} 5\ncrash D\ncrash E\ntimers manual\ntimeout A\nrun 20ms\n")
    };
    assert_eq!(count(&elected("raft"), ""), "3 of 5 voted for A");
    assert_eq!(count(&elected("multi-paxos"), ""), "3 of 5 promised 1.A");
    let written = |protocol| elected(protocol) + "request x=1\nrun 20ms";
    assert_eq!(count(&written("raft"), "votes"), "3 of 5 voted for A");
    assert_eq!(count(&written("raft"), "votes for B"), "");
    assert_eq!(count(&written("raft"), "up"), "3 of 5 running");
    assert_eq!(count(&written("raft"), "none"), "");
    assert_eq!(count(&written("multi-paxos"), "accepts"), "3 of 5 accepted x←1");
    let zab = "cluster zab 3\nrun until leader = C\nrun 50ms";
    assert_eq!(count(zab, "promises"), "3 of 3 promised epoch 1");
    assert_eq!(count(zab, "synced"), "2 of 3 synced with C");
}

#[test]
fn a_new_leader_counts_only_the_replies_that_it_has_received() {
    for (protocol, counted) in
        [("raft", "3 of 5 voted for A"), ("multi-paxos", "3 of 5 promised 1.A")]
    {
        let won = format!("cluster {protocol} 5\nset latency 1ms\ntimeout A\nrun until leader = A");
        assert_eq!(count(&won, ""), counted);
        assert_eq!(scene(&won, "", &[]).count.unwrap().unheard.len(), 2);
    }
}

#[test]
fn a_count_names_the_smaller_quorum_while_the_majority_rule_is_off() {
    let script = "cluster raft 4\nrule off raft.majority=n/2\ntimeout A";
    assert_draws(&scene(script, "votes", &[]), LESSON, &["quorum is 2|"]);
}

#[test]
fn a_learner_shows_its_value() {
    let learned = scene("cluster paxos 3\npropose P1 tea\nrun 20ms", "", &[]);
    for frame in [LESSON, PHONE] {
        // Three acceptors have the value in the table, and the learner has it below its figure.
        assert_eq!(drawn(&learned, frame).matches("tea|").count(), 4);
    }
}

#[test]
fn clients_keep_their_status_and_a_partitioned_phone_keeps_three_entries() {
    let register = "cluster register 3\nrequest seat=ann to A\nrequest seat=ben as c2 to B\nsettle";
    assert_draws(&scene(register, "none", &[]), LESSON, &["seat←ann: done|", "seat←ben: done|"]);
    let isolated = format!(
        "cluster raft 5\n{WRITTEN}isolate A\nrequest x=2 to A\nrequest x=3 as c2 to A\nsettle"
    );
    let isolated = scene(&isolated, "", &[]);
    assert_draws(&isolated, LESSON, &["c1|x←2: waiting|", "c2|x←3: waiting|"]);
    let isolated = format!(
        "cluster raft 5\nset no-op off\n{WRITTEN}partition A B | C D E\nrequest x=2\nsettle\nrequest x=3 as c2\nsettle"
    );
    for height in [240, 300, 420] {
        let drawn = drawn(&scene(&isolated, "", &[]), Frame { height, ..PHONE });
        assert!(drawn.contains("|x←1|x←2|x←3|B|"), "{drawn}");
    }
}

#[test]
fn replicas_are_those_of_one_entry_on_disk() {
    let diverged =
        "cluster raft 3\ngiven A log=[1:x=1 1:y=2]\ngiven B log=[1:x=1 2:z=3]\ngiven C log=[1:x=1]";
    assert_eq!(count(diverged, "replicas 1"), "3 of 3 have x←1");
    assert_eq!(count(diverged, "replicas"), "1 of 3 has z←3");
    assert_eq!(count(diverged, "replicas 2 for A"), "1 of 3 has y←2");
    assert_eq!(count(diverged, "replicas q=9"), "0 of 3 have q←9");
    let writing = format!("cluster raft 3\nset disk 1ms\n{WRITTEN}request y=2");
    assert_eq!(count(&writing, "replicas"), "0 of 3 have y←2");
    assert_draws(&scene(&writing, "", &[]), LESSON, &["memory y←2|", "fsync|"]);
    assert_draws(
        &scene(&writing, "replicas", &[]),
        LESSON,
        &["0 of 3|A has counted|replicas of entry 3|"],
    );
    let later = scene(&format!("{writing}\nrequest z=3"), "replicas z=3", &[]);
    assert_draws(&later, LESSON, &["0 of 3|In the whole cluster|have z←3 on disk|"]);
}

#[test]
fn paxos_counts_promises_first_and_tells_values_apart() {
    let promised = "cluster paxos 5\nnetwork manual\npropose P1 long_value_X\ndeliver P1->A1\ndeliver P1->A2\n";
    assert_draws(&scene(promised, "", &[]), LESSON, &["0 of 5|P1 has counted|promises for 1.P1|"]);
    let one_lost = format!("{promised}deliver A1->P1\ndrop A2->P1");
    assert_draws(&scene(&one_lost, "", &[]), LESSON, &["1 of 5|P1 has counted|promises for 1.P1|"]);
    assert_eq!(count(promised, "accepts"), "0 of 5 accepted 1.P1");
    let chosen = scene(&format!("{promised}settle\npropose P2 value_Y\nsettle"), "", &[]);
    assert_draws(&chosen, PHONE, &["1.P1|X|X|", "X is chosen|3 of 5|P2 has counted|"]);
}

#[test]
fn a_lease_runs_out() {
    let leased =
        "cluster raft 5\nseed 36\nset reads lease\nrun until leader = A\nrun 110ms\nisolate A\n";
    assert_draws(&scene(leased, "", &[]), LESSON, &["lease: "]);
    assert_draws(&scene(&format!("{leased}run 200ms"), "", &[]), LESSON, &["no lease|"]);
}

#[test]
fn timeouts_and_values_are_drawn_on_request() {
    let fresh = scene("cluster raft 3", "", &["timeouts"]);
    for node in &fresh.nodes {
        let picked = node.timers[0].length.0.div_ceil(1_000);
        assert_draws(&fresh, PHONE, &[&format!("timeout: {picked} ms|")]);
    }
    let close = scene("cluster raft 3\nset election-timeout 150ms..151ms", "", &["timeouts"]);
    assert_draws(&close, LESSON, &["timeout: 150."]);
    let stale = format!("cluster raft 3\n{WRITTEN}request x=2\nsettle");
    assert!(!drawn(&scene(&stale, "", &[]), LESSON).contains("x = "));
    assert_draws(
        &scene(&stale, "", &["values"]),
        LESSON,
        &["state|x = 2|state|x = 1|state|x = 1|"],
    );
}

#[test]
fn a_state_machine_that_does_not_fit_shows_its_latest_write() {
    let booked = format!("cluster raft 5\n{WRITTEN}request z=9\nsettle\nrequest y=2\nsettle");
    let drawn = drawn(&scene(&booked, "", &["values"]), PHONE);
    assert!(drawn.contains("…y=2|") && drawn.contains("…z=9|"), "{drawn}");
}

#[test]
fn a_phone_keeps_the_entries_the_count_and_the_clients() {
    let script = format!(
        "cluster raft 5\nset reads read-index\n{WRITTEN}request x=2\nsettle\nrequest get x as c2"
    );
    assert_draws(
        &scene(&script, "", &[]),
        PHONE,
        &["x←1|", "x←2|", "heartbeat replies|", "c2|", "waiting|"],
    );
}

#[test]
fn zab_names_its_sync_messages_and_shows_what_is_buffered() {
    let reporting = "cluster zab 3\nset mode zookeeper\ntimers manual\nnetwork manual\nsettle\n\
        timeout A finalize\ntimeout B finalize\ntimeout C finalize\nsettle\nrequest x=1\nsettle\n\
        crash A\nrequest y=2\nsettle\nrestart A\ndeliver A->* Notification all\n\
        deliver *->A Notification all\ndeliver A->C FOLLOWERINFO\ndeliver C->A LEADERINFO\n";
    let after = |more| scene(&format!("{reporting}{more}"), "", &[]);
    assert_draws(&after(""), LESSON, &["ACKEPOCH: lastZxid 1.1|"]);
    assert_eq!(after("").headline, "A is synchronizing with C.");
    assert_draws(&after("deliver A->C ACKEPOCH"), LESSON, &["awaits DIFF, PROPOSAL, "]);
    let received = after("deliver A->C ACKEPOCH\ndeliver C->A DIFF\ndeliver C->A PROPOSAL");
    assert_draws(&received, LESSON, &["memory y←2|", "buffered in memory|"]);
}

/// A has written x←1 to x←30, and its next write is on its way.
fn long_log() -> String {
    let writes: String = (2..=30).map(|value| format!("request x={value}\nsettle\n")).collect();
    format!("cluster raft 5\n{WRITTEN}{writes}request y=1\n")
}

#[test]
fn an_entry_that_is_the_subject_keeps_the_tally_and_is_not_folded() {
    let usual = scene(&long_log(), "", &[]);
    assert_eq!(usual.count.and_then(|it| it.entry), Some(32));

    for subject in ["about entry 4", "about entry x=3"] {
        let scene = scene(&long_log(), "", &[subject]);
        let count = scene.count.as_ref().expect("a count");
        assert_eq!((count.entry, count.known.len()), (Some(4), 5));

        let look =
            StageParams { frame: PHONE, clock: scene.now, selected: None, beside: Beside::All };
        let picture = format!("{:?}", stage::of(&scene).picture(&scene, Seen::default(), look));
        assert!(picture.contains("\"cell-2-4\""), "{subject}");
    }
}

#[test]
fn a_subject_alone_leaves_the_other_extras_as_they_are() {
    let text = format!("{}note Look.\nabout message A->D\n", long_log());
    let session = open_within(&text, None).unwrap().session;
    let scene = PictureSpec::about(session.subject()).show(session.scene());

    let message = scene.messages.iter().find(|message| Some(message.number) == scene.message);
    assert_eq!(message.map(|it| scene.name_of(&it.to)), Some("D"));
    assert_eq!((scene.values, scene.count), (None, session.shown_scene().count));
}

#[test]
fn a_chosen_count_has_only_the_nodes_that_form_the_quorum() {
    for cluster in ["cluster paxos 3", "cluster two-phase-commit-raft 3"] {
        let scene = spec("up").show(open_scenario(cluster).unwrap().session.scene());
        assert_eq!(scene.count.map(|it| it.of), Some(3), "{cluster}");
    }
}

/// The scene on the slide of a built-in lecture whose caption starts with these words.
fn slide(protocol: &str, name: &str, caption: &str) -> ShownScene {
    let lecture = crate::scenario::presets::named(protocol, name).unwrap();
    let mut session = open_scenario(lecture.text).unwrap().session;
    let stops = session.stops();
    let stop = stops.iter().flat_map(|it| it.captions()).find(|it| it.note.starts_with(caption));
    let stop = stop.expect(caption);
    let emphasis = PictureSpec::about(stop.subject.map(|subject| Subject::parse(subject).unwrap()));

    session.seek(stop.step);
    PictureSpec { is_on_slide: true, ..emphasis }.show(session.scene())
}

#[test]
fn a_slide_about_a_heartbeat_counts_no_votes() {
    assert!(slide("raft", "lecture-elections", "A times out first").count.is_some());
    assert!(slide("raft", "lecture-elections", "A sends heartbeats").count.is_none());
}

#[test]
fn a_slide_about_a_message_highlights_no_unrelated_delivery() {
    assert!(slide("paxos", "lecture", "P1 has been preempted").moment.is_some());
    assert!(slide("paxos", "lecture", "P2's Accepts are in flight").moment.is_none());
}

#[test]
fn a_new_view_shows_the_request_that_is_at_stake() {
    let scene = slide("pbft", "lecture", "No: the NewView");
    let new_view = scene.messages.iter().find(|it| it.kind == "NewView").unwrap();
    assert_eq!(new_view.card.cells[0].label, "y=1");
}
