//! Timelines of many sizes: everything inside the frame, every key once, and a band without gaps.

use super::*;
use crate::scenario::parse::{parse, parse_statement};
use crate::session::Session;
use quorarium_engine::protocols;
use std::collections::BTreeSet;

fn session(protocol: &str, nodes: u8, lines: &[&str]) -> Session {
    let scenario = parse(&format!("cluster {protocol} {nodes}\nseed 5\n")).expect("a set-up");
    let mut session = Session::open(&scenario).expect("a session");
    for line in lines {
        let _ = session.perform(&parse_statement(line).expect(line));
    }
    session
}

fn drawn(session: &Session, step: u64, width: u32) -> Timeline {
    let names = session.scene().names();
    let (records, branches) = (session.records(), session.branches());
    TimelineData {
        names: &names,
        records: &records,
        has_leaders: true,
        proposers: &[],
        vocabulary: session.scene().vocabulary,
        palette: &session.palette(),
        step,
        branches: &branches,
        members: &[],
        first_members: &names,
        lanes: &[],
        calls: None,
        consequences: None,
        is_low: false,
    }
    .draw_in(session.scene().words, &Notable::of(session), width)
}

/// Every place that an outline names with a large letter, and every other corner.
fn points(shapes: &[Shape], origin: Point, found: &mut Vec<(String, Point)>) {
    for shape in shapes {
        let at = Point::new(origin.x.0 + shape.at.x.0, origin.y.0 + shape.at.y.0);
        let mut put = |x: i32, y: i32| found.push((shape.key.clone(), Point::new(x, y)));
        match &shape.form {
            Form::Group { parts } => points(parts, at, found),
            Form::Rect { width, height, .. } => {
                put(at.x.0, at.y.0);
                put(at.x.0 + width.0, at.y.0 + height.0);
            }
            Form::Circle { radius } => {
                put(at.x.0 - radius.0, at.y.0 - radius.0);
                put(at.x.0 + radius.0, at.y.0 + radius.0);
            }
            Form::Path { data } if shape.class.starts_with("mark") => {
                for mark in data.split('M').filter(|mark| !mark.is_empty()) {
                    let numbers = mark.split(|c: char| !(c.is_ascii_digit() || c == '.'));
                    let mut numbers = numbers.filter_map(|number| number.parse::<f64>().ok());
                    let mut next = || (numbers.next().unwrap_or_default() * 10.0) as i32;
                    put(at.x.0 + next(), at.y.0 + next());
                }
            }
            _ => put(at.x.0, at.y.0),
        }
    }
}

const STORY: &[&str] = &[
    "step 40",
    "request x=1 to A",
    "cut A-B",
    "step 60",
    "crash A",
    "step 20",
    "branch \"what if: A stays\" at 100",
    "step 90",
    "branch \"early\" at 20",
    "step 10",
];

#[test]
fn everything_stays_inside_its_frame_and_every_key_is_there_once() {
    for kind in protocols::all_protocols() {
        for nodes in 1..=9 {
            let session = session(kind.profile().name, kind.refusals().fitting_size(nodes), STORY);
            for width in [360, 390, 699, 700, 820, 1_440, 1_920] {
                for step in [0, 15, session.last_step()] {
                    let timeline = drawn(&session, step, width);
                    let mut found = Vec::new();
                    points(&timeline.shapes, Point::default(), &mut found);
                    for (key, at) in found {
                        let inside = (0..=width as i32 * 10).contains(&at.x.0)
                            && (0..=timeline.height as i32 * 10).contains(&at.y.0);
                        assert!(inside, "{key} at {at} of {width} by {}", timeline.height);
                    }
                    let keys: BTreeSet<&str> =
                        timeline.shapes.iter().map(|shape| shape.key.as_str()).collect();
                    assert_eq!(keys.len(), timeline.shapes.len());
                }
            }
        }
    }
}

#[test]
fn the_parts_of_the_band_tile_the_line() {
    let session = session(
        "raft",
        5,
        &["step 120", "crash A", "crash B", "crash C", "crash D", "crash E", "restart A"],
    );
    let (records, branches) = (session.records(), session.branches());
    let names = vec![String::new(); 5];
    let history = TimelineData {
        names: &names,
        records: &records,
        has_leaders: true,
        proposers: &[],
        vocabulary: session.scene().vocabulary,
        palette: &session.palette(),
        step: 3,
        branches: &branches,
        members: &[],
        first_members: &names,
        lanes: &[],
        calls: None,
        consequences: None,
        is_low: false,
    };
    let stretches = leaders::spans(&history);
    assert!(stretches.len() >= 3);
    assert_eq!(
        (stretches[0].first, stretches[stretches.len() - 1].until),
        (0, session.last_step() + 1)
    );
    assert!(stretches.array_windows().all(|[one, next]| one.until == next.first));
}

#[test]
fn the_scale_goes_there_and_back_and_stands_still_while_steps_are_added() {
    let all = session("raft", 5, &["step 300"]).records().concat();
    let scale = |width: u32, last: usize| Scale::new(width, last as u64, all[..last].iter());
    for (width, last) in [(360, 10), (1_440, 63), (1_440, 100), (1_920, 300), (800, 200)] {
        let scale = scale(width, last);
        for step in 0..=last as u64 {
            // Steps that take no time to watch share a place.
            let found = scale.step(scale.x(step).0);
            assert_eq!(scale.x(found), scale.x(step), "{width} {last}");
        }
        assert_eq!((scale.step(-50), scale.step(1_000_000)), (0, last as u64));
    }
    let x = |last| scale(1_440, last).x(8);
    assert_eq!(x(10), x(11));
    assert!(x(300) < x(10));
}

#[test]
fn other_lines_hang_from_the_step_where_they_part() {
    let mut session = session("raft", 3, STORY);
    let drawn_lines = |session: &Session| {
        let timeline = drawn(session, 5, 1_440);
        timeline.shapes.iter().filter(|shape| shape.key.starts_with("branch-")).count()
    };
    assert_eq!(drawn_lines(&session), 2);
    session.perform(&parse_statement("switch main").expect("a statement")).expect("a line");
    assert_eq!(drawn_lines(&session), 2);
}

/// The left and right ends of the labels in the shapes whose key starts with `prefix`.
fn labels(timeline: &Timeline, prefix: &str) -> Vec<(i32, i32)> {
    let mut all = Vec::new();
    for shape in timeline.shapes.iter().filter(|shape| shape.key.starts_with(prefix)) {
        let Form::Group { parts } = &shape.form else { continue };
        for part in parts {
            if let Form::Text { text, anchor: Anchor::Start, .. } = &part.form {
                let left = shape.at.x.0 + part.at.x.0;
                all.push((left, left + 64 * text.chars().count() as i32));
            }
        }
    }
    all
}

const DEMONSTRATION: &[&str] = &[
    "run until leader != none",
    "run 200ms",
    "request x=1",
    "run 50ms",
    "isolate leader",
    "request x=2 as c2",
    "run 600ms",
    "request x=3 as c3",
    "run 5ms",
    "request x=4",
    "crash A",
    "heal",
    "run 300ms",
];

#[test]
fn the_bar_keeps_its_height_and_no_icon_covers_a_label_or_another_icon() {
    let session = session("raft", 5, DEMONSTRATION);
    for width in [170, 390, 590, 1_140] {
        let timeline = of_bar(&session, &session.scene(), &session.branches(), width);
        assert_eq!(timeline.height, HEIGHT);
        let icons = timeline.shapes.iter().filter(|shape| shape.class == "action-icon");
        let mut taken: Vec<_> = icons.map(|it| (it.at.x.0 - 95, it.at.x.0 + 95)).collect();
        assert!(taken.len() >= 2, "{taken:?} at {width}");
        taken.extend(labels(&timeline, "band"));
        taken.sort_unstable();
        assert!(taken.array_windows().all(|[one, next]| one.1 <= next.0), "{taken:?} at {width}");
    }
}

#[test]
fn the_label_of_a_lost_write_ends_before_the_next_call() {
    let session = session("raft", 5, DEMONSTRATION);
    for width in [700, 846, 1_366, 4_000] {
        let timeline = of(&session, &session.scene(), &session.branches(), false, width);
        assert!(timeline.shapes.iter().any(|shape| shape.class == "call lost"));
        let calls = timeline.shapes.iter().filter(|shape| shape.key.starts_with("call"));
        let starts: Vec<i32> = calls.map(|shape| shape.at.x.0).collect();
        for (left, right) in labels(&timeline, "call") {
            assert!(starts.iter().all(|x| !(left..right).contains(x)), "{starts:?} at {width}");
        }
    }
}

#[test]
fn the_bands_use_the_protocols_own_words() {
    let texts = |cluster: &str| {
        let script = format!(
            "cluster {cluster} 4\nrun 1s\ncrash leader\nrequest x=1 to C\nrun until leader != none\nrun 1s\n"
        );
        let session = crate::session::opening::open::open_scenario(&script).unwrap().session;
        format!("{:?}", drawn(&session, 0, 20_000).shapes)
    };

    let pbft = texts("pbft");
    assert!(pbft.contains("B is primary, V2") && pbft.contains("view change"), "{pbft}");
    assert!(!pbft.contains(" leads, ") && !pbft.contains("election"), "{pbft}");

    let raft = texts("raft");
    assert!(raft.contains(" leads, T") && raft.contains("election"), "{raft}");
}

#[test]
fn each_key_moment_has_a_dot_and_room_for_its_hold() {
    let mut session = session("raft", 5, &["timeout A", "run 20ms", "request x=1", "run 20ms"]);
    let moments = session.key_moments();
    session.seek(moments[1]);
    let Timeline { shapes, scale, .. } =
        of_bar(&session, &session.scene(), &session.branches(), 600);

    let mut found = Vec::new();
    points(&shapes, Point::default(), &mut found);
    let dots: Vec<_> = found.iter().filter(|(key, _)| key == "key-moments").collect();
    assert_eq!((moments.len(), dots.len()), (2, 2));
    for (step, (_, dot)) in moments.iter().zip(dots) {
        assert!((dot.x.0 - scale.x(*step).0).abs() <= 1);
        let gap = |step: u64| scale.x(step + 1).0 - scale.x(step).0;
        assert!(gap(*step) > gap(step - 1));
    }
    assert!(shapes.iter().any(|it| it.key == "present-moment"));
}
