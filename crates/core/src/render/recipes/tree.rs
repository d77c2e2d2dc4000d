//! The service's state: the paths of its tree, the clients' own nodes below the last path, and a flag for each watch.

use super::{PATH, Plan};
use crate::language::tr;
use crate::render::hue;
use crate::render::layout::count;
use crate::render::pen::{Pen, fitted};
use crate::render::target::Target;
use crate::services::recipe::view::Node;

const EYE: &str = "M0 0q5-6 10 0q-5 6-10 0M5 0h.1";

pub(super) fn draw(plan: &Plan, pen: &mut Pen) {
    let (all, mut end) = (&plan.view.paths, plan.left);
    let hidden = all.len() - plan.paths;
    let widest = all[hidden..]
        .iter()
        .map(|it| it.iter().map(|node| room(plan, node)).sum())
        .max()
        .unwrap_or(0);
    let left = ((plan.left + plan.right - widest) / 2).max(plan.left);
    for (row, nodes) in all[hidden..].iter().enumerate() {
        let more = (row == 0 && hidden > 0).then(|| tr!("{hidden} more", hidden));
        let (y, right) =
            (plan.top + PATH * count(row), plan.right - if more.is_some() { 56 } else { 0 });
        end = path(plan, nodes, (left, right), y, pen);
        more.iter().for_each(|more| pen.before("lab2", plan.right, y + 16, more));
    }
    let (top, height) = plan.nodes;
    let is_alone = plan.view.columns.iter().filter(|it| it.node.is_some()).count() == 1;
    let width = (plan.pitch - 8).clamp(if is_alone { 84 } else { 0 }, 156);
    let start = plan.top + PATH * count(plan.paths) - 5;
    for (place, column) in plan.view.columns.iter().enumerate() {
        let Some(node) = &column.node else { continue };
        let (x, mut parts) = (
            plan.middle(place).max(width / 2 + 2).min(plan.frame.width as i32 - width / 2 - 2),
            Pen::default(),
        );
        let way = format!("M{end} {start}V{}H{x}V{top}", (start + top - 20) / 2);
        pen.path(if node.epoch == 0 { "twig gone" } else { "twig" }, 0, 0, &way);
        parts.rect("c", (x - width / 2, top), (width, height), 5);
        parts.centred("v name", x, top + height / 2 - 3, &squeezed(&node.name, width - 4));
        parts.centred("v", x, top + height / 2 + 12, &fitted(&node.note, width - 4));
        pen.group(&class(node), parts, None, "");
        let flag_width = flag_width(plan, node);
        flag(
            plan,
            node,
            (x + width / 2 - flag_width).max(x - width / 2).min(plan.right - flag_width),
            top - 19,
            pen,
        );
    }
}

fn class(node: &Node) -> String {
    if node.epoch == 0 {
        "cell hol gone t0".to_string()
    } else {
        format!("cell ok {}", hue(node.epoch.into()))
    }
}

/// Shortens a name by removing its middle if necessary, because the names in a queue differ at their ends.
fn squeezed(name: &str, width: i32) -> String {
    let (letters, room): (Vec<char>, usize) =
        (name.chars().collect(), (width * 10 / 75).max(4) as usize);
    if letters.len() <= room {
        return name.to_string();
    }
    letters[..room - 3].iter().chain(&['…']).chain(&letters[letters.len() - 2..]).collect()
}

fn width_of(text: &str) -> i32 {
    (count(text.chars().count()) * 75 + 9) / 10
}

/// The width of a node in a path, including its flag and its note.
fn room(plan: &Plan, node: &Node) -> i32 {
    width_of(&node.name) + 24 + flag_width(plan, node) + width_of(&node.note)
}

/// Draws one path from the root to a leaf, or only its end if it is too long. Returns the center of the leaf.
fn path(plan: &Plan, nodes: &[Node], (mut x, right): (i32, i32), y: i32, pen: &mut Pen) -> i32 {
    let (mut nodes, mut middle) = (nodes, x);
    while nodes.len() > 1 && nodes.iter().map(|it| room(plan, it)).sum::<i32>() > right - x {
        nodes = &nodes[1..];
    }
    for (place, node) in nodes.iter().enumerate() {
        if place > 0 {
            pen.path("twig", x, y + 12, "M0 0h-8");
        }
        let (name, mut parts) =
            (squeezed(&node.name, right - x - 24 - flag_width(plan, node)), Pen::default());
        let width = width_of(&name) + 14;
        middle = x + width / 2;
        parts.rect("c", (x, y), (width, 23), 5);
        parts.centred("v", middle, y + 16, &name);
        pen.group(&class(node), parts, None, "");
        flag(plan, node, x + width + 2, y + 3, pen);
        x += width + flag_width(plan, node) + 8;
        if !node.note.is_empty() && right - x > 30 {
            pen.text("lab2 m", x, y + 16, &fitted(&node.note, right - x));
            x += width_of(&node.note) + 8;
        }
    }
    middle
}

fn flag_width(plan: &Plan, node: &Node) -> i32 {
    if node.watchers.is_empty() { 0 } else { width_of(&plan.names(node.watchers).join(" ")) + 24 }
}

/// Draws a flag for the clients that watch a node. Clicking it explains why the first client is watching.
fn flag(plan: &Plan, node: &Node, x: i32, y: i32, pen: &mut Pen) {
    let Some(first) = node.watchers.iter().next().map(|it| it.index()) else { return };
    let mut parts = Pen::default();
    parts.rect("c", (x, y), (flag_width(plan, node), 17), 2);
    parts.path("eye", x + 4, y + 9, EYE);
    parts.text("lab2 m", x + 19, y + 13, &plan.names(node.watchers).join(" "));
    let watches = plan.scene.nodes[first].variables.iter().position(|it| it.name == "watches");
    pen.group(
        "cell flag",
        parts,
        watches.map(|it| Target::Variable(first, it)),
        &tr!("watching {znode}", znode = node.name),
    );
}
