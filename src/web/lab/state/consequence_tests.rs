//! Tests of what a lab says about consequences, heartbeats, rules that are off, and leaving a scenario.

use super::*;
use quorarium_core::picture::stills::still;
use quorarium_core::session::opening::open::open_within;

/// B leads term 1 and is partitioned into the minority. Both sides have a leader, and each has received a write.
const SPLIT: &str = "cluster raft 5\nseed 7\nrun until leader != none\nrequest x=1\nrun 100ms\npartition A B | C D E\n\
    request x=2 to B\nrun until count(role = leader) = 2\nrequest x=3 as c2\nrun 100ms\n";

const STALE_READ: &str = "cluster raft 5\nseed 32\nset reads read-index\nrule off raft.read-confirms-leader\ntimeout A\nrun 20ms\n\
    request x=1\nrun 60ms\nisolate A\nrun until count(role = leader) = 2\n";

fn lab(text: &str) -> LabState {
    let opened = open_within(text, None).unwrap_or_else(|error| panic!("{error}"));
    assert!(opened.problems.is_empty(), "{:?}", opened.problems);
    let mut lab = LabState::new(opened.session);
    lab.playback.reduced_motion = true;
    lab
}

fn preset(protocol: &str, name: &str) -> LabState {
    lab(quorarium_core::scenario::presets::named(protocol, name).expect(name).text)
}

fn act(lab: &mut LabState, line: &str) {
    lab.apply(UiAction::Statement(line.to_string()));
    assert_eq!(lab.refusal, "");
}

fn headline(lab: &LabState) -> &str {
    &lab.run.shown.scene.headline
}

fn says(lab: &LabState) -> String {
    lab.run.shown.explanation.as_ref().expect("a step was taken").says.clone()
}

/// Plays until playback pauses by itself.
fn play(lab: &mut LabState) {
    lab.apply(UiAction::TogglePlay);
    let mut frames = 0..5_000;
    while lab.playback.is_playing {
        lab.tick(f64::from(frames.next().expect("playback pauses")) * 16.7);
    }
}

/// The headlines of all steps, without repetitions.
fn headlines(lab: &mut LabState) -> Vec<String> {
    let session = lab.run.session_mut();
    let mut all: Vec<String> =
        (0..=session.last_step()).map(|step| session.at_step(step, |it| it.headline().1)).collect();
    all.dedup();
    all
}

#[test]
fn an_overwritten_entry_pauses_playback_and_stays_marked_until_the_next_action() {
    for is_animated in [false, true] {
        let mut lab = lab(SPLIT);
        lab.playback.reduced_motion = !is_animated;
        assert!(headline(&lab).starts_with("Two leaders, but only"), "{}", headline(&lab));
        assert!(says(&lab).starts_with("B is a stale leader."), "{}", says(&lab));
        act(&mut lab, "heal");
        play(&mut lab);
        assert!(headline(&lab).ends_with("'s uncommitted entry is overwritten."));
        let shown = lab.run.shown.scene.clone();
        let timeline = quorarium_core::picture::layouts::timeline::of(
            lab.run.session(),
            &shown,
            &[],
            false,
            1_200,
        );
        assert_eq!(timeline.shapes.iter().filter(|it| it.class == "call lost").count(), 1);
        let lost = shown.consequences.lost[0].sentence();
        assert_eq!(lost, "The deleted entry x←2 can never be committed, and c1 has not been told.");
        assert!(still::figure(lab.run.session()).contains(">overwritten<"));

        let reopened = self::lab(&lab.run.session().to_scenario());
        assert_eq!(reopened.run.shown.scene, shown);
        act(&mut lab, "run 1s");
        assert_eq!(lab.run.shown.scene.consequences.marks.len(), 2, "A and B had the entry");
        assert!(says(&lab).ends_with("deletes x←2."), "{}", says(&lab));
        act(&mut lab, "retry c1");
        let consequences = &lab.run.shown.scene.consequences;
        assert!(consequences.marks.is_empty() && consequences.lost.is_empty());
        lab.apply(UiAction::Seek(shown.step));
        assert_eq!(lab.run.shown.scene, shown);
    }
}

#[test]
fn a_write_is_not_lost_while_its_index_is_uncommitted() {
    let mut lab = lab(&format!(
        "cluster raft 5\ntimers manual\ntimeout A\nrun 50ms\nisolate A\nrequest x=1 to A\n{}",
        "timeout B\nrun until B.role = leader\ncrash C\ncrash D\ncrash E\nheal\nheartbeat B\nrun 50ms\n"
    ));
    let consequences = lab.run.shown.scene.consequences.clone();
    assert_eq!((consequences.marks.len(), consequences.lost.len()), (1, 0));
    act(&mut lab, "restart C");
    act(&mut lab, "heartbeat B");
    act(&mut lab, "run 50ms");
    assert_eq!(lab.run.shown.scene.consequences.lost.len(), 1);
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn every_protocol_reports_its_losses() {
    let overwrite = |protocol: &str, write: &str| {
        format!(
            "cluster {protocol} 3\ntimeout A\nrun 100ms\ncut A-B A-C\nrequest {write} 1 to A\nrun 2s\n\
             request {write} 2 as c2\nrun 100ms\nheal\nrun 1s\n"
        )
    };
    let cases = [
        (
            lab(&overwrite("multi-paxos", "x=").replace("= ", "=")),
            "A's uncommitted entry is overwritten.",
        ),
        (lab(&overwrite("etcd", "put x")), "A's uncommitted entry is overwritten."),
        (preset("zab", "truncate"), "C discards 1.1 and 1.2, starting with \"mkdir\"."),
        (preset("zookeeper", "paused-holder"), "c1's session expired."),
        (
            lab(
                "cluster etcd 3\nrun 1s\nrequest grant 2 ttl=500ms\nrun 50ms\nrequest put x 1 lease=2\nrun 3s\n",
            ),
            "The expired lease is revoked.",
        ),
    ];
    for (mut lab, expected) in cases {
        let all = headlines(&mut lab);
        assert!(all.iter().any(|it| it.ends_with(expected)), "{expected}: {all:#?}");
    }
}

#[test]
fn page_down_stops_at_a_consequence_between_two_notes() {
    let mut lab = preset("raft", "isolated-leader");
    lab.apply(UiAction::Seek(0));
    while !headline(&lab).contains("overwritten") {
        assert!(lab.run.step() < lab.run.shown.last_step);
        lab.apply(UiAction::Headline(true));
    }
    assert!(lab.run.has_new_consequence());
}

#[test]
fn a_read_is_stale_exactly_if_the_history_is_not_linearizable() {
    let newer = "request x=2 as c3\nrun 50ms\n";
    for (before, is_stale) in [(newer, true), ("request x=2 as c3\n", false), ("", false)] {
        let lab = lab(&format!("{STALE_READ}{before}request get x as c2 to A\n"));
        let verdict = lab.run.session().linearizable(10_000);
        assert_eq!(verdict != quorarium_engine::sim::linearize::Verdict::Linearizable, is_stale);
        assert_eq!(headline(&lab) == "c2 read a stale value.", is_stale);
        assert_eq!(lab.run.alarm().starts_with("Linearizability was violated"), is_stale);
        assert_eq!(still::figure(lab.run.session()).contains("stale: latest x is 2"), is_stale);
        assert!(lab.run.session().invariants().iter().all(|it| it.broken.is_none()));
    }
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn heartbeats_leave_the_explanation_alone() {
    let runs = [
        "cluster raft 5\nrun 1s\nrequest x=1",
        "cluster raft 3\nset reads lease\nset check-quorum on\nrun 1s\nrequest x=1",
        "cluster multi-paxos 3\nrun 1s\nrequest x=1",
        "cluster zab 3\nrun 1s\nrequest x=1",
        "cluster etcd 3\nrun 1s\nrequest put x 1",
        "cluster etcd 3\nrun 1s\nrecipe c1 lock /l",
        "cluster zookeeper 3\nrun 1s\nrequest create /x 1",
    ];
    for run in runs {
        let mut lab = lab(&format!("{run}\nrun 500ms\n"));
        let explained = says(&lab);
        for _ in 0..150 {
            lab.apply(UiAction::StepBy(1));
            assert_eq!(says(&lab), explained, "{run}");
            let told = lab.run.shown.explanation.as_ref();
            assert!(told.is_some_and(|it| it.meanwhile.is_some()), "{run}: {explained}");
        }
    }
}

#[test]
fn no_section_is_cited_while_a_rule_is_off() {
    let mut lab = lab("cluster raft 3\nrule off raft.refuse-log\ntimeout A\nstep 1\n");
    assert!(
        lab.run.sentence().ends_with("Rule off: Vote only for up-to-date logs"),
        "{}",
        lab.run.sentence()
    );
    assert!(!lab.run.sentence().contains('§'));
    act(&mut lab, "rule on raft.refuse-log");
    lab.apply(UiAction::StepBy(1));
    assert!(lab.run.sentence().contains("Raft §"));
}

#[test]
#[ignore = "takes long: cargo xtask test --only slow"]
fn a_caption_ends_when_the_reader_leaves_the_scenario() {
    for back in [0, 5] {
        let mut lab = preset("raft", "isolated-leader");
        let step = lab.run.shown.last_step - back;
        lab.apply(UiAction::Seek(step));
        act(&mut lab, "crash D");
        assert_eq!((lab.run.caption(), lab.run.heading()), (None, None));
        assert_eq!(lab.link().0.left, (back == 0).then_some(step));
        let left = lab.run.departure.clone().expect("the reader has left");
        lab.apply(UiAction::go_to(&left));
        assert_eq!((lab.run.step(), lab.run.shown.branch()), (step, "main"));
        assert!(lab.run.caption().is_some() && lab.run.departure.is_none());
    }
    for preset in quorarium_core::scenario::presets::PRESETS {
        assert_eq!(lab(preset.text).run.departure, None, "{}", preset.name);
    }
}

#[test]
fn a_write_is_not_lost_while_a_copy_of_its_request_is_in_flight() {
    for (copy, lost) in [("", 1), ("duplicate c1->A\ndelay c1->A by 5s\n", 0)] {
        let lab = lab(&format!(
            "cluster raft 3\nset client-network on\ntimeout A\nrun 50ms\ncut A-B A-C\nrequest x=1 to A\n{copy}run 1s\nheal\nrun 500ms\n"
        ));
        let consequences = &lab.run.shown.scene.consequences;
        assert_eq!((consequences.marks.len(), consequences.lost.len()), (1, lost));
    }
}

#[test]
fn a_read_of_a_duplicate_write_is_not_stale_if_its_reply_is_slow() {
    let lab = lab(
        "cluster raft 3\nset client-network on\nrule off raft.sessions\ntimeout A\nrun 50ms\nrequest x=1\nduplicate c1->A\ndelay c1->A by 200ms\n\
         run 50ms\nrequest x=2 as c2\nrun 300ms\nrequest get x as c2\nrun until A.commitIndex = 5\ndelay A->c2 by 200ms\n\
         request y=1 as c3\nrun 300ms\n",
    );
    let client = lab.run.shown.scene.clients.iter().find(|it| it.name == "c2");
    assert_eq!(client.and_then(|it| it.heard.as_deref()), Some("1"));
    assert_eq!(lab.run.session().world().consequences().first_stale_read(), None);
}

#[test]
fn a_zookeeper_read_is_stale_only_if_it_misses_a_completed_write() {
    let is_stale =
        |mut lab: LabState| headlines(&mut lab).iter().any(|it| it.contains("stale value"));
    assert!(is_stale(preset("zookeeper", "configuration")));
    assert!(!is_stale(lab(
        "cluster zookeeper 3\nrun 1s\nrequest create /x 1 to A\nsettle\nrequest sync as c2 to C\nsettle\nrequest get /x as c2\n\
         deliver c2->C\ndelay C->c2 by 40ms\nrequest set /x 2\nrun 60ms\nexpect c2.heard = 1 and C.state[/x] = 2\n"
    )));
}
