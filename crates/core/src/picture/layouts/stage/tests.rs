//! What holds for the shapes of every stage. `tests/content/pictures.rs` checks that their texts are legible.

use super::*;
use crate::picture::markup::svg;
use crate::picture::test_support::{check_inside, check_keys};
use crate::scenario::presets::PRESETS;
use crate::session::Session;
use crate::session::opening::open::open_within;
use quorarium_engine::protocol::time::Micros;

/// The stage in an embed of 358 and of 688 pixels, beside a lesson, and in a lab on a laptop and on a desk.
const FRAMES: [Frame; 5] = [
    Frame { width: 358, height: 270 },
    Frame { width: 688, height: 250 },
    Frame { width: 900, height: 620 },
    Frame { width: 1_366, height: 350 },
    Frame { width: 1_440, height: 560 },
];

/// Clusters of other sizes, long names and long commands.
const UNUSUAL: &str = include_str!("../../../../../../tests/data/unusual-clusters.txt");

fn sessions() -> Vec<(String, Session)> {
    let unusual = UNUSUAL.split("\n\n").filter(|text| text.starts_with("cluster"));
    let texts = PRESETS.iter().map(|preset| preset.text).chain(unusual);
    let open = |text: &str| {
        let opened = open_within(text, None).unwrap_or_else(|error| panic!("{error}\n{text}"));
        (text.lines().next().unwrap_or_default().to_string(), opened.session)
    };
    texts.map(open).collect()
}

#[test]
fn keys_are_unlike_everything_is_inside_and_the_text_is_well_formed() {
    for (name, mut session) in sessions() {
        session.seek(session.last_step() / 2);
        let scene = session.shown_scene();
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
    let scene = session.shown_scene();
    let at = |later: u64| {
        let clock = scene.now + Micros(later);
        let look = StageParams { frame: FRAMES[3], clock, selected: None, beside: Beside::All };
        of(&scene).picture(&scene, Seen::default(), look)
    };
    let (before, after) = (at(0), at(90));
    for shape in &after {
        let moves = ["message-", "card-", "trail-", "timer-", "caption-"];
        let may_move = moves.iter().any(|kind| shape.key.starts_with(kind));
        assert!(may_move || before.contains(shape), "{} moved", shape.key);
    }
    assert!(before != after);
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
