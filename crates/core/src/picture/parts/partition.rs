//! Draws a network partition: a gray area for each side, a wall between the sides, and labels that say which side has a
//! quorum. A ring keeps its nodes in place if it can, and any other partition regroups them. Links that are cut without
//! partitioning the network keep their scissors.

mod areas;
mod in_place;
mod ring_walls;
#[cfg(test)]
mod tests;

pub(in crate::picture) use areas::{Areas, grouped, sort_rows};
pub(in crate::picture) use in_place::in_place;
pub(in crate::picture) use ring_walls::{RingWalls, distance};

use super::count::{share, subject};
use super::font::Font;
use super::layout::{Beside, Bounds, Layout, tenths};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Frame, Length, Point, Shape};
use crate::scene::partition::Side;
use areas::Labels;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::translation::{lookup, tr};

/// The height of a line of the legend.
const LINE: i32 = 200;

/// The size of a side's swatch in the legend.
const SWATCH: i32 = 150;

/// Puts the partition behind the shapes that a stage draws beside its nodes.
pub(in crate::picture) fn behind(
    scene: &ShownScene,
    layout: &Layout,
    beside: Vec<Shape>,
) -> Vec<Shape> {
    let Areas { sides, boxes, walls, ring_walls, labels, has_wide_walls, .. } = &layout.partition;
    if sides.is_empty() {
        return beside;
    }
    let mut parts = Vec::new();
    for (side, bounds) in boxes {
        area(sides[*side].has_quorum == Some(false), *bounds, &mut parts);
        match labels {
            Labels::Large => large_label(scene, layout, *side, *bounds, &mut parts),
            Labels::AboveLogs | Labels::AboveNodes => {
                label_above(scene, layout, *side, *bounds, &mut parts);
            }
            Labels::Legend | Labels::OnRing => {}
        }
    }
    for (from, to) in walls {
        wall(*from, *to, *has_wide_walls, &mut parts);
    }
    parts.extend(ring_walls.shapes());
    let rows = layout.rows;
    for side in sides.iter().skip(1).filter(|_| rows.table.is_stacked && layout.is_regrouped()) {
        let first = side.nodes.iter().next().unwrap_or_default();
        let at = |x| Point::new(x, rows.middle(first.index()) - rows.pitch / 2);
        parts.push(zigzag("barrier thin", at(rows.table.left), at(rows.table.right), 15));
    }
    if *labels == Labels::Legend {
        let (texts, _) = legend(scene, sides, layout.frame);
        let top = tenths(layout.frame.height);
        for (place, (x, line, text)) in texts.into_iter().enumerate() {
            let y = top + LINE * line;
            if let Some(side) = place.checked_sub(1) {
                let swatch = Bounds::around(Point::new(x - 135, y + 100), SWATCH, SWATCH);
                area(sides[side].has_quorum == Some(false), swatch, &mut parts);
            }
            parts.push(Shape::text("", "side-label", Point::new(x, y + 145), Anchor::Start, text));
        }
    }
    number(&mut parts);
    let spoken: Vec<String> = sides.iter().map(|side| named_label(scene, side)).collect();
    let spoken = format!("{}. {}.", tr!("Network partition"), spoken.join(". "));
    let class = if layout.is_regrouped() { "partition" } else { "partition in-place" };
    let whole = Shape::new("partition", class, Point::default(), Form::Group { parts });
    std::iter::once(whole.labelled("img", spoken)).chain(beside).collect()
}

/// Marks the nodes that the reader has chosen for one side of a new partition.
#[cfg(target_arch = "wasm32")]
pub fn mark_chosen(shapes: &mut [Shape], chosen: NodeSet) {
    for node in chosen.iter() {
        let key = super::target::Target::Node(node.index()).to_string();
        for shape in shapes.iter_mut().filter(|shape| shape.key == key) {
            shape.class.push_str(" picked");
        }
    }
}

pub(in crate::picture) fn verdict(scene: &ShownScene, side: &Side) -> Option<&'static str> {
    let is_register = scene.quorums.are_read_and_write();
    Some(match (side.has_quorum?, side.only) {
        (false, Some(QuorumKind::Commit)) if is_register => tr!("No read quorum"),
        (false, Some(QuorumKind::Election)) if is_register => tr!("No write quorum"),
        (true, None) => tr!("Quorum"),
        (true, Some(_)) => tr!("Commit quorum"),
        (false, None) => tr!("No quorum"),
        (false, Some(QuorumKind::Commit)) => tr!("No election quorum"),
        (false, Some(QuorumKind::Election)) => tr!("No commit quorum"),
    })
}

/// Counts the side's running voters, such as "2 of 5 nodes".
fn size(scene: &ShownScene, side: &Side) -> String {
    let share = |group: NodeSet| {
        tr!("{have} of {all}", have = (side.running & group).len(), all = group.len())
    };
    let group = match side.voters[..] {
        [group] => group,
        [old, new, ..] => return tr!("{old} old, {new} new", old = share(old), new = share(new)),
        [] => side.nodes,
    };
    let share = share(group);
    if side.running & group != side.nodes & group {
        tr!("{share} running", share)
    } else if let Some(role) = scene.sized_role().filter(|_| scene.has_transaction()) {
        format!("{share} {}", lookup(role.plural))
    } else if scene.sized_role().is_some() {
        tr!("{share} acceptors", share)
    } else if group.len() < scene.members().count() {
        tr!("{share} voters", share)
    } else {
        tr!("{share} nodes", share)
    }
}

pub(in crate::picture) fn label(scene: &ShownScene, side: &Side) -> String {
    let size = size(scene, side);
    verdict(scene, side).map_or_else(|| size.clone(), |verdict| format!("{verdict}, {size}"))
}

/// The width of a side's label in one line, with its margin.
fn label_width(scene: &ShownScene, side: &Side) -> i32 {
    120 + Font::TITLE.width(&label(scene, side))
}

fn named_label(scene: &ShownScene, side: &Side) -> String {
    format!("{}: {}", scene.spelled(side.nodes), label(scene, side))
}

/// Lays out the legend's title and one entry for each side. Returns each text with its x coordinate and line, and the
/// legend's height in pixels. Entries that would take more than four lines are left out.
fn legend(scene: &ShownScene, sides: &[Side], frame: Frame) -> (Vec<(i32, i32, String)>, u32) {
    let margin = if frame.is_narrow() { 120 } else { 280 };
    let width = |text: &str| Font::TITLE.width(text);
    let title = tr!("Network partition");
    let (mut x, mut line) = (margin + width(title) + 200, 0);
    let mut texts = vec![(margin, 0, title.to_string())];
    for side in sides {
        let room = tenths(frame.width) - margin - 240;
        let text = Some(named_label(scene, side)).filter(|text| width(text) <= room);
        let text = text.unwrap_or_else(|| label(scene, side));
        if x + 240 + width(&text) > tenths(frame.width) {
            if line == 3 {
                break;
            }
            (x, line) = (margin, line + 1);
        }
        let next = x + 440 + width(&text);
        texts.push((x + 240, line, text));
        x = next;
    }
    (texts, (LINE * (line + 1) / 10 + 2).unsigned_abs())
}

/// Draws the area of a side or a group, which is striped if it can make no progress.
pub(in crate::picture) fn area(
    is_striped: bool,
    Bounds { left, top, right, bottom }: Bounds,
    parts: &mut Vec<Shape>,
) {
    let (width, height) = (right - left, bottom - top);
    let corner = (width.min(height) / 5).min(120);
    let form = Form::Rect { width: Length(width), height: Length(height), corner: Length(corner) };
    let class = if is_striped { "side stalled" } else { "side" };
    let class = if height <= SWATCH { format!("{class} side-swatch") } else { class.to_string() };
    parts.push(Shape::new("", class, Point::new(left, top), form));
    if is_striped {
        // Each stripe is cut to the area here, because shapes have no patterns or clip paths.
        let stripe = |sum: i32| {
            let (low, high) = (sum.min(height), sum.min(width));
            format!("M{}L{}", Point::new(sum - low, low), Point::new(high, sum - high))
        };
        let (class, gap) = if height <= SWATCH { ("stripes dense", 50) } else { ("stripes", 110) };
        let data = (corner + 40..width + height - corner).step_by(gap).map(stripe).collect();
        parts.push(Shape::new("", class, Point::new(left, top), Form::Path { data }));
    }
}

/// Draws a zigzag that runs to the right or downward, and swings out by `depth`.
fn zigzag(class: &str, from: Point, to: Point, depth: i32) -> Shape {
    let (across, down) = (to.x.0 - from.x.0, to.y.0 - from.y.0);
    let step = |along, aside| match across > down {
        true => Point::new(along, aside),
        false => Point::new(aside, along),
    };
    let tooth = format!("l{} {}", step(80, 2 * depth), step(80, -2 * depth));
    let teeth = tooth.repeat(usize::try_from(across.max(down) / 160).unwrap_or_default());
    Shape::path(class, from, &format!("M{}{teeth}", step(0, -depth)))
}

/// The gap in a wall that its title takes.
fn wall_title(from: Point, to: Point) -> Bounds {
    let width = Font::TITLE.width(tr!("Network partition")) + 280;
    Bounds::around(Point::new(from.x.0.midpoint(to.x.0), from.y.0), width, LINE)
}

pub(in crate::picture) fn wall(from: Point, to: Point, is_labeled: bool, parts: &mut Vec<Shape>) {
    let line = |from, to| zigzag("barrier", from, to, 28);
    if !is_labeled {
        return parts.push(line(from, to));
    }
    let title = tr!("Network partition");
    let half = wall_title(from, to).width() / 2;
    let (middle, y) = ((from.x.0 + to.x.0) / 2, from.y.0);
    parts
        .extend([line(from, Point::new(middle - half, y)), line(Point::new(middle + half, y), to)]);
    parts.push(Shape::text("", "side-label", Point::new(middle, y + 45), Anchor::Middle, title));
}

/// The counts that belong to a side, because it has the counting node or most of the counted nodes.
fn counts_in<'s>(scene: &'s ShownScene, layout: &Layout, place: usize) -> Vec<&'s Count> {
    let sides = &layout.partition.sides;
    let is_here = |counted: &&Count| {
        let hub = counted.owner.map_or(NodeSet::EMPTY, NodeSet::from);
        let weight = |it: &&Side| ((it.nodes & hub).len(), (it.nodes & counted.known).len());
        layout.beside == Beside::All
            && layout.partition.replaces_count()
            && sides.iter().max_by_key(weight) == sides.get(place)
    };
    scene.tallies().iter().filter(is_here).collect()
}

fn count_line(scene: &ShownScene, counted: &Count) -> String {
    format!("{} {}", share(counted), subject(scene, counted))
}

/// Draws a side's label below a point, or only its verdict if the picture is too narrow.
fn title(
    scene: &ShownScene,
    layout: &Layout,
    place: usize,
    Point { x, y }: Point,
    anchor: Anchor,
) -> Shape {
    let left = if anchor == Anchor::Start { x.0 } else { layout.rows.table.left };
    let side = &layout.partition.sides[place];
    let full = label(scene, side);
    let words = match verdict(scene, side) {
        Some(verdict) if left + Font::TITLE.width(&full) > tenths(layout.frame.width) => {
            verdict.to_string()
        }
        _ => full,
    };
    Shape::text(format!("side{place}"), "side-label", Point::new(x.0, y.0 + 170), anchor, words)
}

/// Adds the labels that stand among the nodes, where a line to another side may pass.
pub(in crate::picture) fn label_network(scene: &ShownScene, layout: &mut Layout) {
    let mut parts = Vec::new();
    match layout.partition.labels {
        Labels::AboveNodes => {
            for (side, area) in &layout.partition.boxes {
                let corner = Point::new(area.left + 100, area.top);
                parts.push(title(scene, layout, *side, corner, Anchor::Start));
            }
        }
        Labels::OnRing => {
            for (bounds, plate) in in_place::labels(scene, layout) {
                layout.lettered.push(bounds);
                parts.extend(plate);
            }
            number(&mut parts);
        }
        _ => return,
    }
    let group = Form::Group { parts };
    layout.labels.push(Shape::new("sides", "network-labels", Point::default(), group));
}

/// Gives the parts of a group their keys.
fn number(parts: &mut [Shape]) {
    for (place, part) in parts.iter_mut().enumerate() {
        part.key = format!("part{place}");
    }
}

/// Draws a side's label in its first line, and as many of its counts as fit at the other end of that line.
fn label_above(
    scene: &ShownScene,
    layout: &Layout,
    place: usize,
    bounds: Bounds,
    parts: &mut Vec<Shape>,
) {
    let side = &layout.partition.sides[place];
    let is_left = layout.partition.labels == Labels::AboveNodes;
    let left = if is_left { bounds.left + 100 } else { layout.rows.table.left };
    if !is_left {
        parts.push(title(
            scene,
            layout,
            place,
            Point::new(bounds.right - 100, bounds.top),
            Anchor::End,
        ));
    }

    let room = bounds.right - 100 - left - label_width(scene, side);
    let counts = counts_in(scene, layout, place);
    let lines: Vec<String> = counts.iter().map(|it| count_line(scene, it)).collect();
    let shortest = counts.first().map(|it| share(it));
    let choices = [Some(lines.join(", ")), lines.first().cloned(), shortest];
    let fitting = choices.into_iter().flatten().find(|it| Font::STRONG.width(it) <= room);
    if let Some(line) = fitting.filter(|it| !it.is_empty()) {
        let (x, anchor) =
            if is_left { (bounds.right - 100, Anchor::End) } else { (left, Anchor::Start) };
        parts.push(Shape::text("", "subject small", Point::new(x, bounds.top + 170), anchor, line));
    }
}

/// Draws a side's verdict in large letters above its logs, followed by its size.
fn large_label(
    scene: &ShownScene,
    layout: &Layout,
    place: usize,
    bounds: Bounds,
    parts: &mut Vec<Shape>,
) {
    let side = &layout.partition.sides[place];
    let base = bounds.top + 230;
    let mut x = layout.rows.table.left;

    if let Some(verdict) = verdict(scene, side) {
        let at = Point::new(x, base);
        parts.push(Shape::text("", "side-label large", at, Anchor::Start, verdict));
        x += Font::inter(200, 650).width(verdict) + 150;
    }
    let at = Point::new(x, base);
    parts.push(Shape::text("", "side-label", at, Anchor::Start, size(scene, side)));
}
