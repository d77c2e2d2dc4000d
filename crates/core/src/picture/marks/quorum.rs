//! Draws quorums on the stage: an outline around the nodes of each quorum, and a mark under the nodes in their
//! intersection.

use crate::explain::why::Quorum;
use crate::picture::parts::key::{Key, Sample};
use crate::picture::parts::layout::{Layout, count, length, tenths};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape, px};
use crate::scenario::picture_parts::PicturePart;
use quorarium_engine::translation::tr;

/// The distance from a node's outer edge to the first outline, and between consecutive outlines.
const GAP: i32 = 70;

/// The shapes that lie below everything else on the stage.
pub fn shapes(scene: &ShownScene, quorums: &[Quorum], layout: &Layout) -> Vec<Shape> {
    // That part tints the majorities that it counts.
    if scene.shows(PicturePart::Configurations) {
        return Vec::new();
    }

    let mut all = Vec::new();
    // The outlines move closer to the nodes if the edge of the picture would cut them off.
    let margins = layout.places.iter().map(|at| at.y.0.min(tenths(layout.frame.height) - at.y.0));
    let widest = layout.outer() + GAP * count(quorums.len());
    let excess = (widest + 20 - margins.min().unwrap_or_default()).clamp(0, GAP + 40);
    for (number, quorum) in quorums.iter().enumerate() {
        let distance = layout.outer() + GAP * count(number + 1) - excess;
        let form = Form::Path { data: around(&quorum.nodes, &layout.places, distance) };
        let shape = Shape::new(format!("quorum{number}"), class(number), Point::default(), form);
        all.push(shape.labelled("img", description(scene, quorum)));
    }
    let meeting = meeting(quorums);
    for node in &meeting {
        let Some(at) = layout.places.get(*node).copied() else { continue };
        let form = Form::Circle { radius: Length(layout.outer() + 60) };
        all.push(Shape::new(format!("meets{node}"), "meets", at, form));
    }
    let mut lines: Vec<(&str, String)> =
        quorums.iter().enumerate().map(|(at, it)| (class(at), description(scene, it))).collect();
    if !meeting.is_empty() {
        lines.push(("meets", tr!("in both: {nodes}", nodes = names(scene, &meeting))));
    }
    match layout.rows.footer {
        Some(footer) => all.extend(key(lines).shape(footer.left, footer.right, layout.frame)),
        None if layout.is_ring() => {}
        None => all.extend(legend(&lines, layout, !scene.ballots.is_empty())),
    }
    all
}

/// The nodes that belong to every one of several quorums.
fn meeting(quorums: &[Quorum]) -> Vec<usize> {
    let [first, others @ ..] = quorums else { return Vec::new() };
    let is_in_all = |node: &usize| others.iter().all(|other| other.nodes.contains(node));
    let meeting = first.nodes.iter().copied().filter(is_in_all);
    if others.is_empty() { Vec::new() } else { meeting.collect() }
}

fn class(number: usize) -> &'static str {
    if number == 0 { "quorum first" } else { "quorum" }
}

/// Describes a quorum, such as "committed 5: A, D, E".
fn description(scene: &ShownScene, quorum: &Quorum) -> String {
    format!("{}: {}", quorum.decided, names(scene, &quorum.nodes))
}

fn names(scene: &ShownScene, nodes: &[usize]) -> String {
    let names = nodes.iter().filter_map(|node| scene.nodes.get(*node));
    names.map(|node| node.name.as_str()).collect::<Vec<_>>().join(", ")
}

/// The legend of the outlines as a key, which takes the place of the picture's own.
fn key(lines: Vec<(&str, String)>) -> Key {
    let mut key = Key::default();
    for (class, words) in lines {
        let sample = Shape::new("sample", class, Point::new(0, -60), Form::rect(160, 120, 50));
        key.add(Sample::Own(vec![sample], 160), words);
    }
    key
}

/// Draws the legend of the outlines, in the lower corner that has no clients or ballot counts.
fn legend(lines: &[(&'static str, String)], layout: &Layout, is_left: bool) -> Vec<Shape> {
    let (x, sample_x, words_x, anchor) = match is_left {
        true => (18, 0, 26, Anchor::Start),
        false => (tenths(layout.frame.width) / 10 - 18, -16, -26, Anchor::End),
    };
    let bottom = tenths(layout.frame.height) / 10 - 18;
    let line = |(number, (class, words)): (usize, &(&'static str, String))| {
        let up = 22 * count(lines.len() - 1 - number);
        let sample = Form::Rect { width: px(16), height: px(12), corner: px(5) };
        let parts = vec![
            Shape::new("sample", *class, Point { x: px(sample_x), y: px(-11) }, sample),
            Shape::text("words", "lab1", Point { x: px(words_x), y: px(0) }, anchor, &**words),
        ];
        let at = Point { x: px(x), y: px(bottom - up) };
        Shape::new(format!("legend{number}"), "legend", at, Form::Group { parts })
    };
    lines.iter().enumerate().map(line).collect()
}

/// An outline at `distance` around some of the nodes that have these places. If it would also enclose another node, each of them
/// gets its own outline.
pub(in crate::picture) fn around(nodes: &[usize], all: &[Point], distance: i32) -> String {
    let places = Vec::from_iter(nodes.iter().filter_map(|node| all.get(*node).copied()));
    let mut others = (0..all.len()).filter(|node| !nodes.contains(node));
    let hull = hull(&places);
    if others.any(|other| is_in(&hull, all[other])) {
        return places.iter().map(|place| outline(&[*place], distance)).collect();
    }
    outline(&hull, distance)
}

/// Which side of the line from `from` to `to` the third point is on. Positive means to the right, as seen on the screen.
fn side(from: Point, to: Point, third: Point) -> i64 {
    let way = |to: Point| (i64::from(to.x.0 - from.x.0), i64::from(to.y.0 - from.y.0));
    let ((x, y), (third_x, third_y)) = (way(to), way(third));
    x * third_y - y * third_x
}

/// The convex hull of the points, in clockwise order.
fn hull(places: &[Point]) -> Vec<Point> {
    let far = |from: Point, to: Point| length(to.x.0 - from.x.0, to.y.0 - from.y.0);
    let highest = places.iter().copied().min_by_key(|place| (place.y, place.x));
    let Some(highest) = highest else { return Vec::new() };
    let mut hull = vec![highest];
    let mut from = highest;
    // Gift wrapping: the next corner is the point that has no other point to its left, or the farthest of collinear points.
    for _ in places {
        let others = places.iter().copied().filter(|place| *place != from);
        let next = others.reduce(|best, place| match side(from, best, place) {
            0 if far(from, place) > far(from, best) => place,
            to if to < 0 => place,
            _ => best,
        });
        match next {
            Some(next) if next != highest => hull.push(next),
            _ => break,
        }
        from = hull[hull.len() - 1];
    }
    let first = places.iter().find_map(|place| hull.iter().position(|it| it == place));
    hull.rotate_left(first.unwrap_or_default());
    hull
}

/// True if a point is inside a hull or on its boundary.
fn is_in(hull: &[Point], place: Point) -> bool {
    let ends =
        |axis: fn(&Point) -> i32| hull.iter().map(axis).min().zip(hull.iter().map(axis).max());
    let is_between = |axis: fn(&Point) -> i32| {
        ends(axis).is_some_and(|(least, most)| (least..=most).contains(&axis(&place)))
    };
    let mut ways = hull.iter().zip(hull.iter().cycle().skip(1));
    is_between(|it| it.x.0)
        && is_between(|it| it.y.0)
        && ways.all(|(from, to)| side(*from, *to, place) >= 0)
}

/// An outline at `distance` around a convex hull, whose corners are given clockwise.
fn outline(places: &[Point], distance: i32) -> String {
    let mut data = String::new();
    let count = places.len();
    for (number, from) in places.iter().enumerate() {
        let to = places[(number + 1) % count];
        let (x, y) = (to.x.0 - from.x.0, to.y.0 - from.y.0);
        let span = i64::from(length(x, y));
        let reach =
            |along: i32| i32::try_from(i64::from(along) * i64::from(distance) / span.max(1));
        // Clockwise, outside is to the left of the line.
        let (out_x, out_y) = match span {
            0 => (distance, 0),
            _ => (reach(y).unwrap_or_default(), reach(-x).unwrap_or_default()),
        };
        let beside = |place: &Point| Point::new(place.x.0 + out_x, place.y.0 + out_y);
        let (start, end, radius) = (beside(from), beside(&to), Length(distance));
        if number == 0 {
            data = format!("M{start}");
        } else {
            data += &format!("A{radius} {radius} 0 0 1 {start}");
        }
        data += &format!("L{end}");
        if count == 1 {
            let other = Point::new(from.x.0 - out_x, from.y.0);
            data += &format!("A{radius} {radius} 0 0 1 {other}");
        }
        if number + 1 == count {
            let first = data[1..].split(['L', 'A']).next().unwrap_or_default().to_string();
            data += &format!("A{radius} {radius} 0 0 1 {first}z");
        }
    }
    data
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outline_keeps_its_distance() {
        let (left, right) = (Point::new(0, 0), Point::new(1_000, 0));
        assert_eq!(
            outline(&[left, right], 100),
            "M0 -10L100 -10A10 10 0 0 1 100 10L0 10A10 10 0 0 1 0 -10z"
        );
        assert_eq!(outline(&[left], 100), "M10 0L10 0A10 10 0 0 1 -10 0A10 10 0 0 1 10 0z");
        assert_eq!(outline(&[], 100), "");
    }

    #[test]
    fn quorums_meet_in_the_nodes_of_both() {
        let quorum =
            |nodes: &[usize]| Quorum { decided: String::new(), step: 1, nodes: nodes.to_vec() };
        assert_eq!(meeting(&[quorum(&[0, 1, 3]), quorum(&[0, 3, 4])]), [0, 3]);
        assert!(meeting(&[quorum(&[0, 1])]).is_empty() && meeting(&[]).is_empty());
    }
}
