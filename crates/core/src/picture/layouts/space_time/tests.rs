//! Diagrams of many sizes stay inside their frames, and show what the textbook's diagram shows.

use super::*;
use crate::picture::Form;
use crate::picture::parts::target::Target;
use crate::picture::test_support::{check_inside, check_keys};
use crate::scenario::parse::{parse, parse_statement};
use crate::session::opening::open::open_within;
use crate::session::past::causal_past::causal_past;
use quorarium_engine::protocols;

const LAPTOP: Frame = Frame { width: 1_366, height: 438 };
const PHONE: Frame = Frame { width: 390, height: 556 };
const BOTH: [Arrangement; 2] = [Arrangement::Rounds, Arrangement::Time];

const PBFT: &str = "cluster pbft 4\nseed 39\nrequest x=1\nrun until c1.heard = done";
const WRITE: &str = "cluster raft 5\nseed 7\nrun 1s\nrequest x=1\nrun until c1.heard = done";

fn session(protocol: &str, nodes: u8) -> Session {
    let scenario = parse(&format!("cluster {protocol} {nodes}\nseed 5\n")).expect("a set-up");
    let mut session = Session::open(&scenario).expect("a session");
    let lines =
        ["step 40", "request x=1 to A", "propose P1 X", "cut A-B", "step 60", "crash C", "step 40"];
    for line in lines {
        let _ = parse_statement(line).map(|it| session.perform(&it));
    }
    session
}

fn played(text: &str) -> Session {
    open_within(text, None).unwrap_or_else(|error| panic!("{error}")).session
}

fn drawn(
    session: &Session,
    frame: Frame,
    arrangement: Arrangement,
    past: Option<&CausalPast>,
) -> Vec<Shape> {
    let weave = section(session, session.position(), frame.width, arrangement);
    picture(&weave, &session.shown_scene(), frame, arrangement, past)
}

/// The shapes of a class, at any depth.
fn with_class<'s>(shapes: &'s [Shape], class: &str) -> Vec<&'s Shape> {
    let of_shape = |shape: &'s Shape| match &shape.form {
        _ if shape.has_class(class) => vec![shape],
        Form::Group { parts } => with_class(parts, class),
        _ => Vec::new(),
    };
    shapes.iter().flat_map(of_shape).collect()
}

fn text_of(shape: &Shape) -> String {
    match &shape.form {
        Form::Text { text, .. } => text.clone(),
        Form::Group { parts } => parts.iter().map(text_of).collect(),
        _ => String::new(),
    }
}

fn texts(shapes: &[Shape], class: &str) -> Vec<String> {
    with_class(shapes, class).into_iter().map(text_of).collect()
}

#[test]
fn everything_stays_inside_its_frame_and_every_key_is_there_once() {
    let frames =
        [PHONE, Frame { width: 688, height: 312 }, LAPTOP, Frame { width: 1_920, height: 800 }];
    for kind in protocols::all_protocols() {
        for nodes in [2, 3, 5, 9] {
            let mut session = session(kind.profile().name, kind.refusals().fitting_size(nodes));
            for step in [0, 1, 70, 141] {
                session.seek(step.min(session.last_step()));
                for (frame, arrangement) in
                    frames.into_iter().flat_map(|it| BOTH.map(|by| (it, by)))
                {
                    let shapes = drawn(&session, frame, arrangement, None);
                    check_inside(
                        &shapes,
                        frame,
                        &format!("{} {nodes} at {step}", kind.profile().name),
                    );
                    check_keys(&shapes);
                }
            }
        }
    }
}

#[test]
fn a_pbft_request_has_named_phases_a_client_line_and_one_label_for_each_broadcast() {
    let session = played(PBFT);
    let shapes = drawn(&session, LAPTOP, Arrangement::Rounds, None);
    assert_eq!(
        texts(&shapes, "round-name"),
        ["Request", "Pre-prepare", "Prepare", "Commit", "Reply"]
    );
    assert_eq!(
        texts(&shapes, "round-purpose")[..2],
        ["c1 asks the primary", "A gives it number 1"]
    );
    assert_eq!(texts(&shapes, "client"), ["c1client"]);

    let mut labels = vec!["x←1", "PrePrepare"];
    labels.extend([["Prepare"; 3].as_slice(), &["Commit"; 4], &["Reply"; 4]].concat());
    assert_eq!(texts(&shapes, "sending"), labels);
    assert_eq!(texts(&drawn(&session, PHONE, Arrangement::Rounds, None), "sending"), labels);
}

#[test]
fn both_arrangements_mark_the_commit_and_highlight_the_deciding_arrow() {
    let session = played(WRITE);
    for arrangement in BOTH {
        let shapes = drawn(&session, LAPTOP, arrangement, None);
        assert!(texts(&shapes, "event-note").contains(&"committed".to_string()), "{arrangement:?}");
        assert!(texts(&shapes, "sending").contains(&"x←1".to_string()), "{arrangement:?}");
        assert_eq!(with_class(&shapes, "marker").len(), 1, "{arrangement:?}");
    }
}

#[test]
fn the_last_request_stays_in_view_while_the_cluster_is_idle() {
    let shapes = drawn(&played(&format!("{WRITE}\nrun 10s")), LAPTOP, Arrangement::Rounds, None);
    assert!(texts(&shapes, "sending").contains(&"x←1".to_string()));
}

#[test]
fn the_lines_use_the_height_that_there_is() {
    let shapes = drawn(&played(PBFT), LAPTOP, Arrangement::Rounds, None);
    let lines = with_class(&shapes, "lifeline");
    assert!(lines[4].at.y.0 - lines[0].at.y.0 >= 2_800);
}

#[test]
fn nothing_is_faded_unless_the_causal_past_is_asked_for() {
    let mut session = session("raft", 5);
    session.seek(90);
    let past = causal_past(&session.records(), 90);
    for arrangement in BOTH {
        assert!(with_class(&drawn(&session, LAPTOP, arrangement, None), "faint").is_empty());
    }

    let shapes = drawn(&session, LAPTOP, Arrangement::Time, Some(&past));
    assert!(!with_class(&shapes, "faint").is_empty());
    for shape in shapes {
        if let Ok(Target::Step(step)) = shape.key.parse() {
            assert!(step <= 90);
            assert_eq!(shape.has_class("faint"), step != 90 && !past.has(step), "step {step}");
        }
    }
}

#[test]
fn even_spacing_draws_rounds() {
    let session = played(PBFT);
    let step = session.position();
    let past = causal_past(&session.records(), step);
    let look = DiagramParams { frame: LAPTOP, step, past: &past, is_even: true };
    assert_eq!(texts(&shapes(&session.space_time(1, step), look), "round-name").len(), 5);
}

#[test]
fn the_window_ends_at_the_present_and_is_not_too_long() {
    for width in [320, 1_056, 8_000] {
        for (step, last) in [(0, 0), (5, 9), (50, 63), (900, 2_000)] {
            let (from, to) = window(width, step, last);
            assert!(from >= 1 && to == step && to - from.min(to) <= 150);
        }
    }
}
