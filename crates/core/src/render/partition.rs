//! Draws a network partition: a gray area for each side, a wall between the sides, and labels that say which side has a
//! quorum. Links that are cut without partitioning the network keep their scissors.

mod areas;
#[cfg(test)]
mod tests;

pub(super) use areas::{Areas, Bands, grouped};

use super::count::{enough, subject, wrapped};
use super::layout::{Bounds, Layout, count, tenths};
use super::{Anchor, Form, Frame, Length, Point, Shape};
use crate::language::tr;
use crate::protocol::cluster::NodeSet;
use crate::session::partition::{QuorumKind, Side};
use crate::session::scene::Scene;
use areas::Labels;

/// The width of a letter in a small label, and the height of a line of the legend.
const LETTER: i32 = 68;
const LINE: i32 = 200;

/// The size of a side's swatch in the legend.
const SWATCH: i32 = 150;

/// Puts the partition behind the shapes that a stage draws beside its nodes.
pub(super) fn behind(scene: &Scene, layout: &Layout, beside: Vec<Shape>) -> Vec<Shape> {
    let Areas { sides, boxes, walls, labels, .. } = &layout.partition;
    if sides.is_empty() {
        return beside;
    }
    let mut parts = Vec::new();
    for (side, bounds) in boxes {
        area(&sides[*side], *bounds, &mut parts);
        match labels {
            Labels::Beside => label_beside(scene, layout, *side, *bounds, &mut parts),
            Labels::Above => {
                let at = Point::new(bounds.left + 120, bounds.top + 170);
                let text = label(scene, &sides[*side]);
                parts.push(Shape::text("", "side-label", at, Anchor::Start, text));
            }
            Labels::Legend => {}
        }
    }
    for (from, to) in walls {
        wall(*from, *to, *labels != Labels::Legend, &mut parts);
    }
    if *labels == Labels::Legend {
        let (texts, _) = legend(scene, sides, layout.frame);
        let top = tenths(layout.frame.height);
        for (place, (x, line, text)) in texts.into_iter().enumerate() {
            let y = top + LINE * line;
            if let Some(side) = place.checked_sub(1) {
                let swatch = Bounds::around(Point::new(x - 135, y + 100), SWATCH, SWATCH);
                area(&sides[side], swatch, &mut parts);
            }
            parts.push(Shape::text("", "side-label", Point::new(x, y + 145), Anchor::Start, text));
        }
    }
    for (place, part) in parts.iter_mut().enumerate() {
        part.key = format!("part{place}");
    }
    let spoken: Vec<String> = sides.iter().map(|side| named_label(scene, side)).collect();
    let spoken = format!("{}. {}.", tr!("Network partition"), spoken.join(". "));
    let whole = Shape::new("partition", "partition", Point::default(), Form::Group { parts });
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

fn verdict(side: &Side) -> Option<&'static str> {
    Some(match (side.has_quorum?, side.only) {
        (true, None) => tr!("Quorum"),
        (true, Some(_)) => tr!("Commit quorum"),
        (false, None) => tr!("No quorum"),
        (false, Some(QuorumKind::Commit)) => tr!("No election quorum"),
        (false, Some(QuorumKind::Election)) => tr!("No commit quorum"),
    })
}

/// Counts the side's running voters, such as "2 of 5 nodes".
fn size(scene: &Scene, side: &Side) -> String {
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
    } else if scene.nodes.iter().any(|node| node.part.is_some()) {
        tr!("{share} acceptors", share)
    } else if group.len() < scene.members().count() {
        tr!("{share} voters", share)
    } else {
        tr!("{share} nodes", share)
    }
}

fn label(scene: &Scene, side: &Side) -> String {
    let size = size(scene, side);
    verdict(side).map_or_else(|| size.clone(), |verdict| format!("{verdict}, {size}"))
}

fn named_label(scene: &Scene, side: &Side) -> String {
    format!("{}: {}", scene.spelled(side.nodes), label(scene, side))
}

/// Lays out the legend's title and one entry for each side. Returns each text with its x coordinate and line, and the
/// legend's height in pixels. Entries that would take more than four lines are left out.
fn legend(scene: &Scene, sides: &[Side], frame: Frame) -> (Vec<(i32, i32, String)>, u32) {
    let margin = if frame.is_narrow() { 120 } else { 280 };
    let width = |text: &str| LETTER * count(text.chars().count());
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

/// Draws a side's area, which is striped if the side has no quorum.
fn area(side: &Side, Bounds { left, top, right, bottom }: Bounds, parts: &mut Vec<Shape>) {
    let (width, height) = (right - left, bottom - top);
    let corner = (width.min(height) / 5).min(120);
    let form = Form::Rect { width: Length(width), height: Length(height), corner: Length(corner) };
    let is_striped = side.has_quorum == Some(false);
    let class = if is_striped { "side stalled" } else { "side" };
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

fn wall(from: Point, to: Point, is_labeled: bool, parts: &mut Vec<Shape>) {
    let line = |from, to| Shape::new("", "barrier", from, Form::Line { to });
    if !is_labeled {
        return parts.push(line(from, to));
    }
    let title = tr!("Network partition");
    let half = LETTER * count(title.chars().count()) / 2 + 140;
    let (middle, y) = ((from.x.0 + to.x.0) / 2, from.y.0);
    parts
        .extend([line(from, Point::new(middle - half, y)), line(to, Point::new(middle + half, y))]);
    parts.push(Shape::text("", "side-label", Point::new(middle, y + 45), Anchor::Middle, title));
}

/// Draws a large label in the count's column. The count itself becomes a line in the side that does the counting.
fn label_beside(
    scene: &Scene,
    layout: &Layout,
    place: usize,
    bounds: Bounds,
    parts: &mut Vec<Shape>,
) {
    let sides = &layout.partition.sides;
    let side = &sides[place];
    let counted = scene.count.as_ref().filter(|counted| {
        let hub = counted.owner.map_or(NodeSet::EMPTY, NodeSet::from);
        let weight = |it: &&Side| ((it.nodes & hub).len(), (it.nodes & counted.counted()).len());
        sides.iter().max_by_key(weight) == Some(side)
    });
    let room = bounds.bottom - bounds.top - 60;
    let mut lines = match verdict(side).filter(|_| room >= 1_100) {
        Some(verdict) => vec![
            ("side-label huge", 440, verdict.to_string()),
            ("side-label large", 250, size(scene, side)),
        ],
        None => vec![("side-label large", 250, label(scene, side))],
    };
    if let Some(counted) = counted {
        let share = tr!("{have} of {all}", have = counted.counted().len(), all = counted.of);
        lines.push(("enough", 200, format!("{share} {}", subject(scene, counted))));
        lines.extend(
            wrapped(&enough(scene, counted), 40).into_iter().map(|line| ("enough", 200, line)),
        );
    }
    let height = |lines: &[(&str, i32, String)]| lines.iter().map(|line| line.1).sum::<i32>();
    while lines.len() > 1 && height(&lines) > room {
        lines.pop();
    }
    let mut y = (bounds.top + bounds.bottom - height(&lines)) / 2;
    for (class, height, text) in lines {
        y += height;
        let at = Point::new(layout.rows.bracket + 100, y - height / 4);
        parts.push(Shape::text("", class, at, Anchor::Start, text));
    }
}
