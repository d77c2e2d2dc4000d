//! The picture of every step of every scenario at the sizes that people have: no text is cut off, covered or too small.

use super::*;
use crate::presets::PRESETS;
use crate::render::layout::{Bounds, count};
use crate::render::test_support::{check_inside, check_keys};
use crate::render::{Anchor, Form, Point, svg};
use crate::session::Session;
use crate::session::open::open_within;
use std::collections::BTreeMap;

/// The stage in an embed of 358 and of 688 pixels, beside a lesson, and in a lab on a laptop and on a desk.
const FRAMES: [Frame; 5] = [
    Frame { width: 358, height: 270 },
    Frame { width: 688, height: 250 },
    Frame { width: 900, height: 620 },
    Frame { width: 1_366, height: 350 },
    Frame { width: 1_440, height: 560 },
];

/// Clusters of other sizes, long names and long commands.
const RUNS: &[&str] = &[
    "cluster raft 1\nrun until leader != none\nrequest x=1\nrun 9ms",
    "cluster raft 7\nrun until leader != none\nrequest x=1\nrequest y=2\nrun 9ms\ncrash A\nrun 1s",
    "cluster raft 9\nrun until leader != none\nrequest LONG\nrun 9ms",
    "cluster multi-paxos 9\nrun until leader != none\nrequest LONG\nrun 9ms",
    "cluster zab 7\nrun until leader != none\nrequest LONG\nrun 9ms",
    "cluster paxos proposers=3 acceptors=7 learners=2\npropose P1 LONG\nrun 9ms\npropose P2 tea\nrun 9ms\npropose P3 milk\nrun 9ms",
    "cluster register 9\nrequest x=1 to A\nrun 9ms\nrequest x=2 to B\nrun 9ms",
    "cluster raft Budapest Helsinki Brussels Istanbul Lausanne\nrun until leader != none\nrequest x=1\nrun 9ms\ncrash Helsinki\nrun 1s",
];

fn sessions() -> Vec<(String, Session)> {
    let runs = RUNS.iter().map(|text| text.replace("LONG", &format!("x={}", "1".repeat(58))));
    let texts = PRESETS.iter().map(|preset| preset.text.to_string()).chain(runs);
    let open = |text: String| {
        let opened = open_within(&text, None).unwrap_or_else(|error| panic!("{error}\n{text}"));
        (text.lines().next().unwrap_or_default().to_string(), opened.session)
    };
    texts.map(open).collect()
}

/// The height of a text's letters and the usual width of one, in tenths of a pixel, by its class in the style sheets.
fn letter(class: &str) -> (i32, i32) {
    let has = |word: &str| class.split(' ').any(|known| known == word);
    match () {
        () if has("of") && has("large") => (720, 360),
        () if has("of") && has("tiny") => (180, 95),
        () if has("of") && has("small") => (310, 155),
        () if has("of") => (480, 240),
        () if has("sum") && has("small") => (140, 76),
        () if has("sum") => (220, 120),
        () if has("nm") && has("medium") => (190, 120),
        () if has("nm") && has("small") => (150, 95),
        () if has("nm") && has("tiny") => (120, 76),
        () if has("nm") => (240, 150),
        () if has("role") => (150, 80),
        () if has("enough") || has("phase") || has("subject") => match () {
            () if has("large") => (170, 86),
            () if has("small") => (120, 62),
            () => (140, 72),
        },
        () if has("ht") => (140, 82),
        () if has("v") => (125, 75),
        () if has("m") || has("n") => (120, 72),
        () => (120, 65),
    }
}

/// A text with the key of the outermost shape that it is a part of, and its room.
struct Words {
    owner: String,
    text: String,
    room: Bounds,
    height: i32,
}

fn words(shapes: &[Shape], origin: Point, owner: Option<&str>, found: &mut Vec<Words>) {
    for shape in shapes {
        let at = Point::new(origin.x.0 + shape.at.x.0, origin.y.0 + shape.at.y.0);
        let owner = owner.unwrap_or(&shape.key);
        match &shape.form {
            Form::Group { parts } => words(parts, at, Some(owner), found),
            Form::Text { text, anchor } if !text.is_empty() => {
                let (height, letter) = letter(&shape.class);
                let width = letter * count(text.chars().count());
                let left = match anchor {
                    Anchor::Start => at.x.0,
                    Anchor::Middle => at.x.0 - width / 2,
                    Anchor::End => at.x.0 - width,
                };
                let (top, bottom) = (at.y.0 - height * 7 / 10, at.y.0);
                let room = Bounds { left, top, right: left + width, bottom };
                found.push(Words { owner: owner.to_string(), text: text.clone(), room, height });
            }
            _ => {}
        }
    }
}

#[test]
fn every_step_of_every_scenario_is_legible_at_every_size() {
    // Each complaint once, with the first step that has it.
    let mut wrong: BTreeMap<String, u64> = BTreeMap::new();
    for (name, mut session) in sessions() {
        // Of thousands of steps in which Leases are renewed, some hundred will do.
        for step in (0..=session.last_step()).step_by(1 + session.last_step() as usize / 1_000 * 4)
        {
            session.seek(step);
            let (scene, before) = (session.scene(), session.previous_scene());
            for frame in FRAMES {
                let look =
                    StageParams { frame, clock: scene.now, selected: None, beside: Beside::All };
                let shapes = of(&scene).picture(
                    &scene,
                    Seen { selected: None, before: before.as_ref() },
                    look,
                );
                let mut found = Vec::new();
                words(&shapes, Point::default(), None, &mut found);
                let place = format!("{name}, {} pixels", frame.width);
                for (number, one) in found.iter().enumerate() {
                    if !one.room.is_in(frame) {
                        wrong
                            .entry(format!("{place}: \"{}\" is cut off", one.text))
                            .or_insert(step);
                    }
                    assert!(one.height >= 120, "{place}: \"{}\" is too small", one.text);
                    let others = found[..number].iter().filter(|other| other.owner != one.owner);
                    for other in others.filter(|other| other.room.meets(&one.room)) {
                        let says = format!("{place}: \"{}\" on \"{}\"", one.text, other.text);
                        wrong.entry(says).or_insert(step);
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}: {wrong:#?}", wrong.len());
}

#[test]
fn keys_are_unlike_everything_is_inside_and_the_text_is_well_formed() {
    for (name, mut session) in sessions() {
        session.seek(session.last_step() / 2);
        let scene = session.scene();
        for frame in FRAMES {
            for beside in [Beside::All, Beside::Writes, Beside::Nothing] {
                let look = StageParams { frame, clock: scene.now, selected: Some(0), beside };
                let shapes = of(&scene).picture(&scene, Seen::default(), look);
                check_keys(&shapes);
                check_inside(&shapes, frame, &name);
                check_well_formed(&svg::document(&shapes, frame, "A \"cluster\""));
            }
        }
    }
}

#[test]
fn time_moves_messages_and_timers_and_nothing_else() {
    let (_, mut session) = sessions().remove(0);
    session.seek(5);
    let scene = session.scene();
    let at = |later: u64| {
        let clock = scene.now + Micros(later);
        let look = StageParams { frame: FRAMES[3], clock, selected: None, beside: Beside::All };
        of(&scene).picture(&scene, Seen::default(), look)
    };
    let (before, after) = (at(0), at(90));
    for shape in &after {
        let moves = ["message-", "trail-", "timer-", "caption-"];
        let may_move = moves.iter().any(|kind| shape.key.starts_with(kind));
        assert!(may_move || before.contains(shape), "{} moved", shape.key);
    }
    assert!(before != after);
}

#[test]
fn the_legend_of_the_quorums_covers_no_count() {
    let raft = "cluster raft 5\ntimeout A\nrun 20ms\nrequest x=1\nrun 20ms\ncrash A\ncrash B\ntimeout C\nrun 200ms";
    let paxos = "cluster paxos 5\npropose P1 value_X\nrun 20ms\npropose P2 value_Y\nrun until P2.phase = accept";
    for script in [raft, paxos] {
        let session = open_within(script, None).unwrap().session;
        let (scene, frame) = (session.scene(), Frame { width: 846, height: 370 });
        let layout = (of(&scene).layout)(&scene, frame, Beside::All);
        let (mut legend, mut counts) = (Vec::new(), Vec::new());
        let outlines = crate::render::quorum::shapes(&scene, &session.quorums(), &layout);
        words(&outlines, Point::default(), None, &mut legend);
        words(
            &(of(&scene).beside)(&scene, &layout, Seen::default()),
            Point::default(),
            None,
            &mut counts,
        );
        assert_eq!(legend.len(), 3, "{script}");
        for line in &legend {
            assert!(counts.iter().all(|it| !it.room.meets(&line.room)), "{}", line.text);
        }
    }
}

/// Every element is closed by its own name, and no sign of markup stands in a text or value.
fn check_well_formed(text: &str) {
    let mut open: Vec<&str> = Vec::new();
    for piece in text.split('<').skip(1) {
        let (tag, words) = piece.split_once('>').expect("a tag ends");
        assert!(!words.contains(['>', '"']), "{words}");
        assert_eq!(tag.matches('"').count() % 2, 0, "{tag}");
        let name = tag.trim_start_matches('/').split([' ', '/']).next().unwrap_or_default();
        if tag.starts_with('/') {
            assert_eq!(open.pop(), Some(name));
        } else if !tag.ends_with('/') {
            open.push(name);
        }
    }
    assert!(open.is_empty(), "{open:?}");
}
