//! Tests of the labels and the geometry of partitions.

use super::*;
use crate::picture::layouts::{stage, timeline};
use crate::picture::parts::layout::Beside;
use crate::picture::parts::viewpoint::{Seen, StageParams};
use crate::picture::test_support::{check_inside, check_keys};
use crate::scene::Scene;
use crate::session::Session;
use crate::session::opening::open::open_within;

const FRAMES: [Frame; 7] = [
    Frame { width: 390, height: 596 },
    Frame { width: 688, height: 312 },
    Frame { width: 358, height: 270 },
    Frame { width: 390, height: 340 },
    Frame { width: 900, height: 620 },
    Frame { width: 1_366, height: 350 },
    Frame { width: 1_440, height: 560 },
];

/// Opens a scenario whose lines are separated by semicolons.
fn session(lines: &str) -> Session {
    let text = lines.replace("; ", "\n").replace("ELECT", "run until leader != none");
    open_within(&text, None).unwrap_or_else(|error| panic!("{error}\n{text}")).session
}

/// Each scenario with the labels of its sides.
const CASES: &[(&str, &[&str])] = &[
    (
        "cluster raft 5; ELECT; request x=1; partition A D | B C E",
        &["A D: No quorum, 2 of 5 nodes", "B C E: Quorum, 3 of 5 nodes"],
    ),
    (
        "cluster zab 4; partition A B | C D",
        &["A B: No quorum, 2 of 4 nodes", "C D: No quorum, 2 of 4 nodes"],
    ),
    (
        "cluster multi-paxos 5; crash E; partition A B | C D E",
        &["A B: No quorum, 2 of 5 nodes", "C D E: No quorum, 2 of 5 running"],
    ),
    (
        "cluster raft 5; partition A | C | B D E",
        &[
            "A: No quorum, 1 of 5 nodes",
            "B D E: Quorum, 3 of 5 nodes",
            "C: No quorum, 1 of 5 nodes",
        ],
    ),
    (
        "cluster raft 3; isolate A; cut B->C",
        &["A: No quorum, 1 of 3 nodes", "B C: No quorum, 2 of 3 nodes"],
    ),
    (
        "cluster paxos 3; propose P1 X; run 9ms; partition P2 A2 L1 | P1 A1 A3",
        &["P1 A1 A3: Quorum, 2 of 3 acceptors", "P2 A2 L1: No quorum, 1 of 3 acceptors"],
    ),
    (
        "cluster raft 4; rule off raft.majority=n/2; partition A B | C D",
        &["A B: Quorum, 2 of 4 nodes", "C D: Quorum, 2 of 4 nodes"],
    ),
    (
        "cluster multi-paxos 5; set election-quorum 4; set commit-quorum 2; timeout A; ELECT; partition A B | C D E",
        &["A B: Commit quorum, 2 of 5 nodes", "C D E: No election quorum, 3 of 5 nodes"],
    ),
    (
        "cluster multi-paxos 5; set election-quorum 2; set commit-quorum 4; partition A B C | D E",
        &["A B C: No commit quorum, 3 of 5 nodes", "D E: No commit quorum, 2 of 5 nodes"],
    ),
    ("cluster register 3; isolate B", &["A C: 2 of 3 nodes", "B: 1 of 3 nodes"]),
    (
        "cluster etcd 3; ELECT; request put x 1; run 50ms; partition B | A C",
        &["A C: Quorum, 2 of 3 nodes", "B: No quorum, 1 of 3 nodes"],
    ),
    (
        "cluster zookeeper 3; ELECT; partition B | A C",
        &["A C: Quorum, 2 of 3 nodes", "B: No quorum, 1 of 3 nodes"],
    ),
    (
        "cluster raft 3; timeout A; ELECT; run 50ms; add D learner; run 200ms; partition A D | B C",
        &["A D: No quorum, 1 of 3 voters", "B C: Quorum, 2 of 3 voters"],
    ),
    ("cluster raft 3; cut A-B", &[]),
    ("cluster raft 3; cut A->B A->C", &[]),
];

#[test]
fn each_side_is_labeled_with_the_quorum_of_its_protocol() {
    for (lines, expected) in CASES {
        let scene = session(lines).shown_scene();
        let labels: Vec<String> = scene.sides().iter().map(|it| named_label(&scene, it)).collect();
        assert_eq!(labels, *expected, "{lines}");
    }
}

#[test]
fn joint_consensus_needs_a_majority_of_both_configurations() {
    let mut session =
        session("cluster raft 3; timeout A; ELECT; run 50ms; reconfigure A B C D E; run 900ms");
    let (step, _) = **session.members().iter().find(|(_, it)| it.is_joint()).expect("C_old,new");
    session.seek(step);
    let cuts = (0..2).flat_map(|a| (2..5).flat_map(move |b| [(a, b), (b, a)])).collect();
    let scene = ShownScene::of(Scene { cuts, ..session.scene() });
    assert_eq!(label(&scene, &scene.sides()[0]), "No quorum, 2 of 3 old, 2 of 5 new");
}

#[test]
fn every_regrouped_member_is_inside_an_area_of_its_own_side_and_no_link_crosses_the_wall() {
    for (lines, _) in CASES.iter().filter(|(_, labels)| !labels.is_empty()) {
        let scene = session(lines).shown_scene();
        let stage = stage::of(&scene);
        for frame in FRAMES {
            for beside in [Beside::All, Beside::Logs, Beside::Nothing] {
                let layout = (stage.layout)(&scene, frame, beside);
                let Areas { sides, boxes, .. } = &layout.partition;
                for (place, side) in sides.iter().enumerate().filter(|_| layout.is_regrouped()) {
                    for node in side.nodes.iter() {
                        let at = Bounds::around(layout.places[node.index()], 2, 2);
                        let around = boxes.iter().filter(|(_, area)| area.meets(&at));
                        let around: Vec<usize> = around.map(|(side, _)| *side).collect();
                        assert_eq!(around, [place], "{lines} in {frame:?}");
                    }
                }
                // Paxos has walls only between nodes of one role.
                let crosses_wall = |&(a, b): &(usize, usize)| {
                    let is_walled = scene.picture
                        != quorarium_engine::protocol::profile::LabPicture::Ballots
                        || scene.nodes[a].part == scene.nodes[b].part;
                    is_walled && scene.cuts.contains(&(a, b)) && scene.cuts.contains(&(b, a))
                };
                assert!(!layout.links.iter().any(crosses_wall), "{lines}");
                let look = StageParams { frame, clock: scene.now, selected: None, beside };
                let shapes = stage.picture(&scene, Seen::default(), look);
                check_keys(&shapes);
                check_inside(&shapes, frame, lines);
            }
        }
    }
}

/// Each cluster with a partition whose sides are neighbors on the ring.
const NEIGHBORS: [(&str, &str); 8] = [
    ("cluster raft 5; ELECT; request x=1; run 50ms", "isolate leader"),
    ("cluster raft 5", "partition E A | B C D"),
    ("cluster raft 5", "partition A | B C | D E"),
    ("cluster raft 3", "isolate C"),
    ("cluster raft 7", "isolate B"),
    ("cluster raft 9", "partition A B | C D E F G H I"),
    ("cluster multi-paxos 4", "partition A B | C D"),
    ("cluster zab 5; ELECT; run 50ms", "partition C D | A B E"),
];

#[test]
fn a_wall_between_neighbors_moves_no_node_and_no_row() {
    for (cluster, partition) in NEIGHBORS {
        let scenes = [session(cluster), session(&format!("{cluster}; {partition}"))];
        let scenes = scenes.map(|session| session.shown_scene());
        // The frames that are both narrow and low have no room for a wall.
        for frame in
            FRAMES.into_iter().filter(|frame| !frame.is_narrow() || frame.height > frame.width)
        {
            let [before, after] =
                scenes.each_ref().map(|scene| (stage::of(scene).layout)(scene, frame, Beside::All));
            let case = format!("{cluster}; {partition} in {frame:?}");
            assert_eq!((&before.places, before.rows), (&after.places, after.rows), "{case}");

            let walls = Vec::from_iter(after.partition.wall_bounds().map(|wall| wall.padded(20)));
            for (one, from) in after.places.iter().enumerate() {
                let is_clear = |wall: &Bounds| distance(wall.middle(), *from) > after.radius;
                assert!(walls.iter().all(is_clear), "{case}");
                for (other, to) in after.places.iter().enumerate() {
                    let is_walled = walls.iter().any(|wall| wall.is_crossed_by(*from, *to));
                    assert!(is_walled || !after.partition.separates(one, other), "{case}");
                }
            }
        }
    }
}

#[test]
fn a_lab_labels_every_side_that_stays_in_place() {
    let written = "cluster raft 5; timeout A; ELECT; request x=1; run 50ms";
    let pairs = ["A B | C D E", "B C | D E A", "C D | E A B", "D E | A B C", "E A | B C D"];
    let lone = ["A", "B", "C", "D", "E"].map(|node| format!("isolate {node}"));
    for partition in pairs.map(|sides| format!("partition {sides}")).iter().chain(&lone) {
        let scene = session(&format!("{written}; {partition}")).shown_scene();
        for frame in [Frame { width: 1_366, height: 438 }, FRAMES[0], FRAMES[4]] {
            let layout = (stage::of(&scene).layout)(&scene, frame, Beside::All);
            assert_eq!(in_place::labels(&scene, &layout).len(), 2, "{partition} in {frame:?}");
        }
    }
}

#[test]
fn an_isolated_acceptor_keeps_its_place_in_the_column() {
    for acceptor in ["A1", "A2", "A3"] {
        let scene = session(&format!("cluster paxos 3; isolate {acceptor}")).shown_scene();
        let layout = (stage::of(&scene).layout)(&scene, FRAMES[6], Beside::All);
        let nodes = scene.nodes.iter().zip(&layout.places);
        let column = nodes.filter(|(node, _)| node.name.starts_with('A')).map(|(_, at)| at.y.0);
        assert!(column.is_sorted(), "{acceptor}");
    }
}

#[test]
fn a_log_moves_with_its_node_if_the_sides_interleave() {
    let scene = session(CASES[0].0).shown_scene();
    for frame in FRAMES {
        let layout = (stage::of(&scene).layout)(&scene, frame, Beside::All);
        let rows: Vec<i32> = (0..5).map(|node| layout.rows.middle(node)).collect();
        let side_at = |y: i32| layout.partition.boxes.iter().position(|(_, it)| y < it.bottom);
        for (row, place) in rows.iter().zip(&layout.places) {
            assert!(layout.rows.table.is_stacked || side_at(*row) == side_at(place.y.0));
        }
        assert!([0, 3, 1, 2, 4].map(|node| rows[node]).is_sorted(), "{frame:?}");
    }
}

#[test]
fn the_timeline_shades_only_the_steps_of_this_branch_in_which_a_link_is_cut() {
    let session = session(
        "cluster raft 3; isolate A; heal A-B; heal; isolate C; branch other at 3; step; isolate B",
    );
    let changes = session.network_changes();
    let sides: Vec<_> = changes.iter().map(|(step, sides)| (*step, sides.len())).collect();
    assert_eq!(sides, [(1, 2), (2, 1), (3, 0), (5, 2)]);
    for width in [390, 1_366] {
        let drawn =
            timeline::of(&session, &session.shown_scene(), &session.branches(), true, width);
        assert_eq!(drawn.shapes.iter().filter(|shape| shape.class == "outage").count(), 3);
    }
}
