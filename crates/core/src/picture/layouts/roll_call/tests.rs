//! Tests that every kind of picture repeats a roll call, and agrees with its tally.

use super::*;
use crate::explain::stall::WaitSubject;
use crate::picture::Frame;
use crate::picture::layouts::space_time::{self, Arrangement};
use crate::picture::layouts::stage;
use crate::picture::parts::message::Flights;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::test_support::{check_inside, check_keys};
use crate::session::Session;
use crate::session::opening::open::open_within;

const LAB: Frame = Frame { width: 1_018, height: 438 };
const PHONE: Frame = Frame { width: 390, height: 352 };

/// Only A and C have y←7. B crashed before its fsync, D was already down, and E is cut off.
const SHORT: &str = "cluster raft 5; seed 3; set disk 5ms; set client-network on; timeout C; \
    run until all.commitIndex = 1 and inFlight = 0; crash D; isolate E; request y=7 to C; \
    run until B.log.length = 2; crash B; run until C.matchIndex[A] = 2 and inFlight = 0";

fn asked(lines: &str) -> (Session, RollCall) {
    let session = open_within(&lines.replace("; ", "\n"), None).expect(lines).session;
    let call = session.why_not(WaitSubject::Cluster).and_then(|it| it.roll_call).expect(lines);
    (session, call)
}

/// The marks of a picture, and the shapes beside its nodes as the stage has drawn them.
fn drawn(session: &Session, call: &RollCall, frame: Frame) -> (Vec<Shape>, Vec<Shape>) {
    let scene = &focused(&session.shown_scene(), call);
    let stage = stage::of(scene);
    let mut layout = (stage.layout)(scene, frame, Beside::All);
    make_room(scene, call, &mut layout);

    let beside = (stage.beside)(scene, &layout, Seen::default());
    let mut cleared = beside.clone();
    clear_rows(&mut cleared);

    let look = StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
    let mut network = stage::frame(scene, &layout, look, Flights::new(&[]), &cleared);
    add_marks(scene, call, &layout, &cleared, &mut network);
    check_keys(&network);

    let Some(Form::Group { parts }) = network.pop().map(|it| it.form) else { panic!("no marks") };
    (parts, beside)
}

fn keys<'s>(marks: &'s [Shape], kind: &str) -> Vec<&'s str> {
    marks.iter().filter_map(|it| it.key.strip_prefix(kind)).collect()
}

#[test]
fn every_picture_marks_each_voter_and_keeps_the_check_marks_of_its_tally() {
    let runs = [
        SHORT,
        "cluster paxos 3; crash A2; crash A3; propose P1 X; run 30ms",
        "cluster pbft 4; crash C; crash D; request x=1; run 30ms",
        "cluster two-phase-commit 3; crash P2; propose C1 commit; run 20ms",
        "cluster etcd 3; timeout A; run 50ms; crash B; crash C",
    ];
    for (run, frame) in runs.into_iter().flat_map(|run| [(run, LAB), (run, PHONE)]) {
        let (session, call) = asked(run);
        let (marks, beside) = drawn(&session, &call, frame);
        check_inside(&marks, frame, run);
        assert_eq!(keys(&marks, "node").len(), call.rows.len(), "{run}");
        assert_eq!(keys(&marks, "row"), keys(&marks, "node"), "{run}");

        for tick in beside.iter().filter(|it| it.key.starts_with("mark-") && it.has_class("yes")) {
            assert!(marks.iter().any(|it| it.at == tick.at && it.has_class("yes")), "{run}");
        }
    }
}

#[test]
fn stopped_messages_are_marked_and_only_a_phone_leaves_out_the_labels() {
    let (session, call) = asked(SHORT);
    for (frame, labels) in [(LAB, 5), (PHONE, 0)] {
        let (marks, _) = drawn(&session, &call, frame);
        assert_eq!(keys(&marks, "link"), ["3", "4"]);
        assert_eq!(marks.iter().filter(|it| it.key.ends_with("line1")).count(), labels);
    }
}

#[test]
fn space_time_highlights_the_cited_steps() {
    let (session, call) = asked(SHORT);
    let scene = session.shown_scene();
    let cited: Vec<u64> = call.rows.iter().filter_map(|row| row.step).collect();

    for (arrangement, class) in [(Arrangement::Rounds, "marker"), (Arrangement::Time, "halo")] {
        let weave = space_time::section(&session, scene.step, LAB.width, arrangement);
        let is_lit = |shape: &&Shape| matches!(&shape.form, Form::Group { parts } if parts.iter().any(|it| it.has_class(class)));
        let lit = |cited: &[u64]| {
            let shapes = space_time::picture_citing(&weave, &scene, LAB, arrangement, None, cited);
            shapes.iter().filter(is_lit).count()
        };
        assert!(lit(&cited) > lit(&[]), "{arrangement:?}");
    }
}
