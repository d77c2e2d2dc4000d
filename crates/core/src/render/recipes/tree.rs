//! The service's state: the paths of its tree, the clients' own nodes below the last path, and a flag for each watch.

use super::names;
use super::plan::{PATH, Plan};
use crate::language::tr;
use crate::render::area::Area;
use crate::render::layout::count;
use crate::render::pen::{Pen, fitted};
use crate::render::target::Target;
use crate::services::recipe::view::Node;

pub const EYE: &str = "M0 0q5-6 10 0q-5 6-10 0M5 0h.1";

/// The number of watchers that a flag in a path names.
const WATCHERS: usize = 4;

pub(super) fn draw(plan: &Plan, pen: &mut Pen) {
    let (all, area) = (&plan.view.paths, plan.tree);
    let hidden = all.len().saturating_sub((area.height() / PATH) as usize);
    let mut leaf = (area.left, area.top);
    for (row, nodes) in all[hidden..].iter().enumerate() {
        let more = (row == 0 && hidden > 0).then(|| tr!("+{hidden} more", hidden));
        let (y, right) =
            (area.top + PATH * count(row), area.right - if more.is_some() { 60 } else { 0 });
        leaf = (path(plan, nodes, (area.left, right), y, pen), y + 23);
        more.iter().for_each(|more| pen.before("lab2", area.right, y + 16, more));
    }
    // The clients' nodes are children of the last path's leaf.
    let rows = plan.view.columns.iter().filter(|it| it.node.is_some()).map(|it| plan.row(it));
    if let Some(last) =
        rows.map(|row| row.row(0, 1)).max().filter(|_| plan.edges[1] < plan.edges[2])
    {
        let way = format!("M{} {}V{}H{}V{last}", leaf.0, leaf.1, area.bottom, plan.edges[0] - 1);
        pen.path("twig", 0, 0, &way);
    }
}

/// Draws a client's own node with its token. The holder's padlock takes the place of the line that leads to its node.
pub(super) fn own_node(plan: &Plan, node: &Node, area: Area, holds: bool, pen: &mut Pen) {
    let (x, y, width, mut parts) = (area.across(50), area.row(0, 1), area.width(), Pen::default());
    let has_note = area.height() >= 30 && !node.note.is_empty();
    let height = if has_note { (area.height() - 2).min(34) } else { 22 };
    if !holds && plan.edges[1] < plan.edges[2] {
        pen.line("twig", (plan.edges[0] - 1, y), (area.left, y));
    }
    parts.rect("c", (area.left, y - height / 2), (width, height), 5);
    parts.centred(
        "v name",
        x,
        if has_note { y - 2 } else { y + 4 },
        &squeezed(&node.name, width - 4),
    );
    if has_note {
        parts.centred("v", x, y + 11, &fitted(&node.note, width - 4));
    }
    pen.group(&class(plan, node), parts, None, "");
}

fn class(plan: &Plan, node: &Node) -> String {
    match node.epoch {
        0 => "cell gone t0".to_string(),
        epoch => format!("cell ok {}", plan.scene.hue(epoch.into())),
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

/// Draws one path from the root to a leaf, or only its end if it is too long. Returns the center of the leaf.
fn path(plan: &Plan, nodes: &[Node], (mut x, right): (i32, i32), y: i32, pen: &mut Pen) -> i32 {
    let (mut shown, mut middle) = (nodes, x);
    let flag_room = |node: &Node| flag_width(&watchers(plan, node, WATCHERS));
    let room = |node: &Node| width_of(&node.name) + 24 + flag_room(node) + width_of(&node.note);
    while shown.len() > 1 && shown.iter().map(room).sum::<i32>() > right - x {
        shown = &shown[1..];
    }
    if shown.len() < nodes.len() {
        pen.text("lab2", x, y + 16, "…");
        x += 13;
    }
    for (place, node) in shown.iter().enumerate() {
        if place > 0 {
            pen.path("twig", x, y + 12, "M0 0h-8");
        }
        let (name, mut parts) =
            (squeezed(&node.name, right - x - 16 - flag_room(node)), Pen::default());
        let width = width_of(&name) + 14;
        middle = x + width / 2;
        parts.rect("c", (x, y), (width, 23), 5);
        parts.centred("v", middle, y + 16, &name);
        pen.group(&class(plan, node), parts, None, "");
        flag(plan, node, (x + width + 2, y + 3), WATCHERS, pen);
        x += width + flag_room(node) + 8;
        if !node.note.is_empty() && right - x > 22 {
            pen.text("remark m", x, y + 16, &fitted(&node.note, right - x));
            x += width_of(&node.note) + 8;
        }
    }
    middle
}

/// The names of the clients that watch a node, or their number if there are more than `most`.
fn watchers(plan: &Plan, node: &Node, most: usize) -> String {
    match names(plan.scene, node.watchers) {
        all if all.len() > most => format!("×{}", all.len()),
        all => all.join(" "),
    }
}

fn flag_width(watchers: &str) -> i32 {
    if watchers.is_empty() { 0 } else { width_of(watchers) + 22 }
}

/// Draws a flag for the clients that watch a node. Clicking it explains why the first client is watching.
pub(super) fn flag(plan: &Plan, node: &Node, (x, y): (i32, i32), most: usize, pen: &mut Pen) {
    let Some(first) = node.watchers.iter().next().map(|it| it.index()) else { return };
    let (watchers, mut parts) = (watchers(plan, node, most), Pen::default());
    parts.rect("c", (x, y), (flag_width(&watchers), 17), 2);
    parts.path("eye", x + 4, y + 9, EYE);
    parts.text("lab2 m", x + 18, y + 13, &watchers);
    let watches = plan.scene.nodes[first].variables.iter().position(|it| it.name == "watches");
    pen.group(
        "cell flag",
        parts,
        watches.map(|it| Target::Variable(first, it)),
        &tr!("watching {znode}", znode = node.name),
    );
}
