//! Draws the boxes of an author's groups, and the walls of a partition.

use super::plan::{GAP, GroupPlace, Plan};
use crate::picture::parts::layout::Bounds;
use crate::picture::parts::partition;
use crate::picture::{Anchor, Shape};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::translation::tr;

/// The height of a label and a status, which share a line if any usual status would fit.
pub(super) fn words_height(plan: &Plan, label: &str, room: i32) -> i32 {
    let font = plan.font;
    let shares_line = font.width(label) + GAP + font.width(tr!("No quorum")) <= room;
    font.line() * if shares_line { 1 } else { 2 }
}

/// What has happened to a whole group.
#[derive(Default)]
struct Status {
    is_down: bool,
    lacks_quorum: bool,
    /// The words in full, and for a narrow box.
    words: [String; 2],
}

/// A group keeps room for the servers that are started later, but says nothing about them.
fn started(plan: &Plan, nodes: &[usize]) -> Vec<usize> {
    nodes.iter().copied().filter(|node| *node < plan.scene.nodes.len()).collect()
}

fn status(plan: &Plan, nodes: &[usize]) -> Status {
    let scene = plan.scene;
    let nodes = started(plan, nodes);
    if nodes.is_empty() {
        return Status::default();
    }
    if nodes.iter().all(|it| !scene.nodes[*it].up) {
        return Status {
            is_down: true,
            lacks_quorum: false,
            words: [tr!("down"); 2].map(str::to_string),
        };
    }

    let sides = scene.sides();
    let side =
        sides.iter().find(|side| nodes.iter().all(|it| side.nodes.contains(NodeId(*it as u8))));
    let Some(side) = side else { return Status::default() };
    let verdict = partition::verdict(scene, side).unwrap_or_default().to_string();
    Status {
        is_down: false,
        lacks_quorum: side.has_quorum == Some(false),
        words: [partition::label(scene, side), verdict],
    }
}

pub(super) fn describe(plan: &Plan) -> impl Iterator<Item = String> {
    plan.contents.groups.iter().map(|(label, nodes)| {
        let [words, _] = status(plan, nodes).words;
        let names =
            Vec::from_iter(started(plan, nodes).into_iter().map(|node| plan.name(node))).join(", ");
        format!("{label} ({names}) {words}").trim_end().to_string()
    })
}

pub(super) fn shapes(plan: &Plan) -> Vec<Shape> {
    let mut parts = Vec::new();
    for ((label, nodes), place) in plan.contents.groups.iter().zip(&plan.groups) {
        draw(plan, label, &status(plan, nodes), *place, &mut parts);
    }
    plan.walls.draw(&mut parts);
    vec![plan.font.numbered("groups", "groups", parts)]
}

fn draw(
    plan: &Plan,
    label: &str,
    status: &Status,
    GroupPlace { area, words }: GroupPlace,
    parts: &mut Vec<Shape>,
) {
    let font = plan.font;
    partition::area(status.is_down || status.lacks_quorum, area, parts);

    let first = Bounds { bottom: words.top + font.line(), ..words };
    parts.push(font.within("word strong", first, Anchor::Start, label));

    let (place, anchor) = match words.height() > font.line() {
        true => (Bounds { top: first.bottom, ..words }, Anchor::Start),
        false => (Bounds { left: first.left + font.width(label) + GAP, ..first }, Anchor::End),
    };
    let class = match status {
        Status { is_down: true, .. } => "word strong",
        Status { lacks_quorum: true, .. } => "word strong spoiler",
        _ => "word spoiler",
    };
    let [full, short] = &status.words;
    let text = if font.width(full) <= place.width() { full } else { short };
    if !text.is_empty() {
        parts.push(font.within(class, place, anchor, text));
    }
}
