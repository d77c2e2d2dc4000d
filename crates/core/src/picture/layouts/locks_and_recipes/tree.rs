//! The service's state: the paths of its tree, the clients' own nodes, and a flag for each watch.

use super::names;
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::Bounds;
use crate::picture::parts::pen::Pen;
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::services::recipe::view::Node;
use quorarium_engine::translation::tr;

const EYE: &str = "M0 0q5-6 10 0q-5 6-10 0M5 0h.1";

/// The number of watchers that a flag in a path names.
const WATCHERS: usize = 4;

/// Draws a client's own node with its token.
pub(super) fn own_node(scene: &ShownScene, node: &Node, area: Bounds, pen: &mut Pen) {
    let x = area.across(50);
    let y = area.row(0, 1);
    let room = area.width() - 40;

    let mut parts = Pen::default();
    parts.rect("c", (area.left, area.top + 10), (area.width(), area.height() - 20), 50);
    if node.note.is_empty() {
        parts.centred("v name", x, y + 40, &Font::VALUE.squeeze(&node.name, room));
    } else {
        parts.centred("v name", x, y - 20, &Font::VALUE.squeeze(&node.name, room));
        parts.centred("v", x, y + 110, &Font::VALUE.fit(&node.note, room));
    }
    pen.group(&class(scene, node), parts, None, "");
}

fn class(scene: &ShownScene, node: &Node) -> String {
    match node.epoch {
        0 => "cell gone t0".to_string(),
        epoch => format!("cell ok {}", scene.hue(epoch.into())),
    }
}

/// Draws one path from the root to a leaf, or only its end if it is too long.
pub(super) fn path(scene: &ShownScene, nodes: &[Node], area: Bounds, pen: &mut Pen) {
    let Bounds { left: mut x, top: y, right, .. } = area;
    let mut shown = nodes;
    let flag_room = |node: &Node| flag_width(&watchers(scene, node, WATCHERS));
    let room = |node: &Node| {
        Font::VALUE.width(&node.name) + 240 + flag_room(node) + Font::VALUE.width(&node.note)
    };
    while shown.len() > 1 && shown.iter().map(room).sum::<i32>() > right - x {
        shown = &shown[1..];
    }
    if shown.len() < nodes.len() {
        pen.text("lab2", x, y + 160, "…");
        x += 130;
    }
    for (place, node) in shown.iter().enumerate() {
        if place > 0 {
            pen.path("twig", x, y + 120, "M0 0h-8");
        }
        let name = Font::VALUE.squeeze(&node.name, right - x - 160 - flag_room(node));
        let mut parts = Pen::default();
        let width = Font::VALUE.width(&name) + 140;
        parts.rect("c", (x, y), (width, 230), 50);
        parts.centred("v", x + width / 2, y + 160, &name);
        pen.group(&class(scene, node), parts, None, "");
        flag(scene, node, (x + width + 20, y + 30), WATCHERS, pen);
        x += width + flag_room(node) + 80;
        if !node.note.is_empty() && right - x > 220 {
            pen.text("remark m", x, y + 160, &Font::VALUE.fit(&node.note, right - x));
            x += Font::VALUE.width(&node.note) + 80;
        }
    }
}

/// The names of the clients that watch a node, or their number if there are more than `most`.
fn watchers(scene: &ShownScene, node: &Node, most: usize) -> String {
    match names(scene, node.watchers) {
        all if all.len() > most => format!("×{}", all.len()),
        all => all.join(" "),
    }
}

fn flag_width(watchers: &str) -> i32 {
    if watchers.is_empty() { 0 } else { Font::VALUE.width(watchers) + 220 }
}

/// Draws a flag for the clients that watch a node. Clicking it explains why the first client is watching.
pub(super) fn flag(
    scene: &ShownScene,
    node: &Node,
    (x, y): (i32, i32),
    most: usize,
    pen: &mut Pen,
) {
    let Some(first) = node.watchers.iter().next().map(|it| it.index()) else { return };
    let (watchers, mut parts) = (watchers(scene, node, most), Pen::default());
    parts.rect("c", (x, y), (flag_width(&watchers), 170), 20);
    parts.path("eye", x + 40, y + 90, EYE);
    parts.text("lab2 m", x + 180, y + 130, &watchers);
    let watches = scene.nodes[first].variables.iter().position(|it| it.name == "watches");
    pen.group(
        "cell flag",
        parts,
        watches.map(|it| Target::Variable(first, it)),
        &tr!("watching {znode}", znode = node.name),
    );
}
