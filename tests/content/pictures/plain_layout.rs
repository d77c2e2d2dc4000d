//! The plain picture fills its stage, holds still, and has room for real names.

use super::fonts::Fonts;
use super::overviews::{self, FRAMES, illegible, visit};
use super::plain::{draw, words};
use crate::support::scenarios::{open, open_inline};
use quorarium_core::picture::layouts::plain;
use quorarium_core::picture::parts::layout::{Beside, length};
use quorarium_core::picture::spec::PictureSpec;
use quorarium_core::picture::{Form, Frame, Point, Shape};
use quorarium_core::scenario::presets::LECTURES;
use quorarium_core::session::Session;
use std::collections::BTreeMap;

/// The places of the nodes, by their keys.
fn places(shapes: &[Shape]) -> BTreeMap<String, Point> {
    let nodes = shapes.iter().filter(|shape| shape.key.starts_with("node-"));
    nodes.map(|shape| (shape.key.clone(), shape.at)).collect()
}

fn why_rows(session: &Session, width: u32) -> Option<String> {
    plain::why_rows(&PictureSpec::of_step(session).assemble(session, session.scene()).scene, width)
}

/// Records where the nodes stand, and returns those that stood elsewhere before.
fn moved(known: &mut BTreeMap<String, Point>, shapes: &[Shape]) -> Vec<String> {
    let places = places(shapes).into_iter();
    places
        .filter(|(key, at)| known.entry(key.clone()).or_insert(*at) != at)
        .map(|(key, _)| key)
        .collect()
}

#[test]
fn the_nodes_of_the_raft_overview_are_large_on_a_laptop_and_on_a_phone() {
    let mut checked = Vec::new();
    visit("raft-overview", |name, _, player, session, _| {
        let size = session.scene().nodes.len();
        let ((width, height), least) = match size {
            3 => (FRAMES[0], 900),
            5 => (FRAMES[1], 500),
            _ => return,
        };
        let picture = player.picture_spec(session).assemble(session, session.scene());
        let frame = Frame { width, height };
        assert_eq!(picture.frame_for(frame), frame, "{name} is scaled down");
        let across = 2 * (picture.painter.stage.layout)(&picture.scene, frame, Beside::All).radius;
        assert!(across >= least, "{name}: {across}");
        checked.push(size);
    });
    assert!(checked.contains(&3) && checked.contains(&5));
}

#[test]
fn five_followers_stand_in_a_regular_pentagon_with_all_their_links() {
    let (shapes, _) = draw(&open_inline("cluster raft 5; picture plain"), 686);
    assert_eq!(shapes.iter().filter(|shape| shape.key.starts_with("link-")).count(), 10);

    let corners = Vec::from_iter(places(&shapes).into_values());
    for step in [1, 2] {
        let distance = |from: usize| {
            let (one, other) = (corners[from], corners[(from + step) % 5]);
            length(one.x.0 - other.x.0, one.y.0 - other.y.0)
        };
        assert!((1..5).all(|from| distance(from).abs_diff(distance(0)) <= 15), "{corners:?}");
    }
}

#[test]
#[ignore = "a sweep: cargo xtask sweep"]
fn no_node_moves_within_a_part_of_a_lesson_and_none_stands_in_rows() {
    let mut known = BTreeMap::<_, BTreeMap<_, _>>::new();
    let mut wrong = Vec::new();
    visit("", |name, _, player, session, _| {
        let scene = player.picture_spec(session).assemble(session, session.scene()).scene;
        for frame in FRAMES {
            let part = (player.lesson().id.clone(), player.part(), frame);
            let moved =
                moved(known.entry(part).or_default(), &overviews::draw(player, session, frame));

            // A phone has no room for groups side by side, so it scales them down or stacks them.
            let rows = plain::why_rows(&scene, frame.0);
            let rows = rows.filter(|advice| !advice.starts_with("groups stand side by side"));

            // In the smallest window, a growing state machine can make the entries wrap, and so move the nodes.
            let problems = moved.into_iter().filter(|_| frame != FRAMES[3]).chain(rows);
            wrong.extend(problems.map(|problem| format!("{name} in {frame:?}: {problem}")));
        }
    });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_node_moves_between_the_slides_of_a_lecture() {
    for lecture in LECTURES {
        let mut session = open(lecture.text);
        let mut known = BTreeMap::new();
        for step in Vec::from_iter(session.stops().iter().map(|stop| stop.step)) {
            session.seek(step);
            let picture =
                PictureSpec::of_step(&session).of_cluster().assemble(&session, session.scene());
            let shapes = picture.shapes(
                picture.frame_for(Frame { width: 960, height: 390 }),
                Beside::All,
                None,
            );
            assert_eq!(
                moved(&mut known, &shapes),
                [""; 0],
                "{}/{} at step {step}",
                lecture.protocol,
                lecture.name
            );
        }
    }
}

#[test]
fn a_server_that_joins_later_has_its_place_from_the_start() {
    let setups = [
        "raft 3; picture plain",
        "raft 3; group East A B; group West C server44",
        "raft 6; picture plain",
    ];
    for setup in setups {
        let mut session = open_inline(&format!(
            "cluster {setup}; timeout A; settle; add server44 learner; settle"
        ));
        let mut known = places(&draw(&session, 686).0);
        session.seek(0);
        assert_eq!(moved(&mut known, &draw(&session, 686).0), [""; 0], "{setup}");
    }
}

/// A cluster whose nodes have names of this length.
fn with_names(cluster: &str, letters: usize, rest: &str) -> Session {
    let nodes = open(&format!("cluster {cluster}")).scene().names();
    let stem = &"vault-eu-west-server"[..letters - 2];
    let names: String =
        (1..).zip(nodes).map(|(number, node)| format!("; name {node}={stem}-{number}")).collect();
    open_inline(&format!("cluster {cluster}{names}; {rest}"))
}

fn assert_fits(session: &Session, width: u32, case: &str) {
    assert_eq!(why_rows(session, width), None, "{case}");
    let (shapes, frame) = draw(session, width);
    assert_eq!(
        illegible(&Fonts::new().texts(&shapes, "stage"), (width, frame.height)),
        [""; 0],
        "{case}"
    );
}

#[test]
fn names_of_any_length_keep_their_ring() {
    let written = "timeout A; settle; request x=1; settle";
    for (cluster, rest) in
        [("raft 3", written), ("raft 5", written), ("paxos 3", "propose P1 tea; settle")]
    {
        for letters in [7, 12, 20] {
            assert_fits(
                &with_names(cluster, letters, rest),
                688,
                &format!("{cluster}, {letters} letters"),
            );
        }
    }
    assert_fits(&with_names("raft 3", 7, written), 358, "a phone");
}

#[test]
fn three_zones_of_three_nodes_stand_side_by_side() {
    let zones = "group eu-west-1a A B C; group eu-west-1b D E F; group eu-west-1c G H I; timeout A; settle; request x=1; settle";
    for letters in [7, 12, 20] {
        let session = with_names("raft 9", letters, zones);
        assert_fits(&session, 688, &format!("{letters} letters"));
        let levels = Vec::from_iter(places(&draw(&session, 688).0).into_values().map(|at| at.y));
        assert_eq!(levels, [levels[0]; 9]);
    }
}

#[test]
fn a_picture_in_rows_says_what_caused_that() {
    let cause = |story: &str, width| why_rows(&open_inline(story), width).unwrap();
    assert!(cause("cluster raft 7; picture plain", 688).contains("at most 5 nodes"));
    assert!(cause("cluster two-phase-commit 3; picture plain", 688).contains("coordinator"));
    let zones =
        "cluster raft 9; group \"Northern Virginia, 1\" A; group East B C D E; group West F G H I";
    assert!(cause(zones, 688).contains("\"Northern Virginia, 1\""));
    let client = "cluster raft 5; name c1=\"Order processing API\"; timeout A; settle; request x=1";
    assert!(cause(client, 358).contains("\"Order processing API\""));
}

#[test]
fn a_card_has_every_entry_or_counts_the_rest_and_the_fields_that_the_caption_names() {
    let card = |writes: usize, caption: &str, width| {
        let requests: String =
            (1..=writes).map(|value| format!("; request x={value}; settle")).collect();
        let session = open_inline(&format!(
            "cluster raft 3; set no-op off; timers manual; picture plain; timeout A; settle; crash C{requests}; restart C; \
            heartbeat A; run until A.matchIndex[C] = 1; note {caption}; about message A->C AppendEntries"
        ));
        words(&session, width, "card")[1..].to_vec()
    };
    assert_eq!(card(3, "A retries.", 686), ["x←2", "x←3"]);
    assert_eq!(card(6, "A retries.", 686), ["x←2", "x←3", "x←4", "+2"]);
    assert_eq!(
        card(3, "Its prevLogIndex is lower, in the same term.", 686),
        ["x←2", "x←3", "prevLogIndex = 1"]
    );
}

/// The color of each entry of every log, by the entry's term.
fn entry_colors(shapes: &[Shape], session: &Session) -> Vec<(u64, String)> {
    let mut all = Vec::new();
    for (index, node) in session.scene().nodes.iter().enumerate() {
        let row =
            shapes.iter().find(|shape| shape.key == format!("log-{index}")).map(|row| &row.form);
        let Some(Form::Group { parts }) = row else { continue };
        let last = parts
            .iter()
            .rfind(|part| part.key.starts_with("entry") && !part.class.contains("folded"));
        let color = last.and_then(|entry| {
            entry.class.split(' ').find(|class| matches!(class.as_bytes(), [b't', b'0'..=b'8']))
        });
        let term = quorarium_core::picture::parts::node::latest_view(node)
            .and_then(|view| view.log.last())
            .map(|cell| cell.epoch.number);
        all.extend(term.zip(color.map(str::to_string)));
    }
    all
}

#[test]
fn a_term_has_one_color_throughout_a_lesson() {
    for lesson in ["raft-figure-8", "raft-who-may-lead"] {
        let mut colors = BTreeMap::new();
        visit(lesson, |name, _, player, session, _| {
            for (term, color) in entry_colors(&overviews::draw(player, session, FRAMES[0]), session)
            {
                assert_eq!(
                    *colors.entry(term).or_insert_with(|| color.clone()),
                    color,
                    "term {term} in {name}"
                );
            }
        });
        let mut different = Vec::from_iter(colors.values());
        different.dedup();
        assert!(different.len() > 1, "{lesson}: {colors:?}");
    }
}
