//! Turns frames into an SVG that CSS animates. Each shape is defined once, and is shown for as long as it stays the same.

use super::svg::{self, Canvas, Node};
use crate::picture::{Form, Frame, Point, Shape};
use quorarium_engine::protocol::digest::Digest;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The number of different prefixes of IDs. Longer ones would add much to a file, because every frame repeats them.
const PREFIXES: u64 = 1 << 20;

/// The index of a shape, and its position.
type Placed = (usize, Point);

#[derive(Default)]
pub(crate) struct FlipBook {
    /// The different shapes, each as a group at the origin.
    shapes: Vec<Shape>,
    /// The index of each shape, by its markup.
    indexes: BTreeMap<String, usize>,
    /// Each frame with its duration in milliseconds.
    frames: Vec<(Vec<Placed>, u64)>,
}

/// A shape that stands at one place for some time.
struct Appearance {
    placed: Placed,
    time: Range<u64>,
    /// The index of the appearance that is drawn next.
    above: Option<usize>,
}

impl FlipBook {
    /// Adds a frame. All frames must begin with the same background.
    pub fn add(&mut self, shapes: Vec<Shape>, duration: u64) {
        let frame = Vec::from_iter(shapes.into_iter().map(|it| self.place(it)));
        match self.frames.last_mut() {
            Some((last, so_far)) if *last == frame => *so_far += duration,
            _ => self.frames.push((frame, duration)),
        }
    }

    fn place(&mut self, mut shape: Shape) -> Placed {
        if !matches!(shape.form, Form::Group { .. }) {
            shape = Shape::new("", "", Point::default(), Form::Group { parts: vec![shape] });
        }
        let at = std::mem::take(&mut shape.at);

        let markup = svg::document(std::slice::from_ref(&shape), Frame { width: 0, height: 0 }, "");
        let index = *self.indexes.entry(markup).or_insert(self.shapes.len());
        if index == self.shapes.len() {
            self.shapes.push(shape);
        }
        (index, at)
    }

    /// Lowers the frame rate in steps of `step` milliseconds, until at most this many frames are left. The total time stays
    /// the same, and so does every frame that is held for longer.
    pub fn thin_out(&mut self, most: usize, step: u64) {
        let all = self.frames.clone();
        let mut shortest = step;
        while self.frames.len() > most.max(1) {
            shortest += step;
            self.frames.clone_from(&all);
            self.frames.dedup_by(|(_, duration), (_, kept)| {
                let is_dropped = *kept < shortest && *duration < shortest;
                *kept += if is_dropped { *duration } else { 0 };
                is_dropped
            });
        }
    }

    pub fn frames(&self) -> impl ExactSizeIterator<Item = (Vec<Shape>, u64)> {
        let shape = |&(index, at): &Placed| Shape { at, ..self.shapes[index].clone() };
        self.frames
            .iter()
            .map(move |(frame, duration)| (frame.iter().map(shape).collect(), *duration))
    }

    /// Every appearance, in an order that is back to front in each frame.
    fn appearances(&self) -> Vec<(Placed, Range<u64>)> {
        let mut all: Vec<Appearance> = Vec::new();
        let mut shown: Vec<usize> = Vec::new();
        let mut now = 0;
        for (frame, duration) in &self.frames {
            let before = std::mem::take(&mut shown);
            let mut rest = &before[..];
            for placed in frame {
                if let Some(found) = rest.iter().position(|it| all[*it].placed == *placed) {
                    all[rest[found]].time.end += duration;
                    shown.push(rest[found]);
                    rest = &rest[found + 1..];
                } else {
                    let index = all.len();
                    let above = shown.last().and_then(|below| all[*below].above.replace(index));
                    all.push(Appearance { placed: *placed, time: now..now + duration, above });
                    shown.push(index);
                }
            }
            now += duration;
        }

        let ordered = std::iter::successors(all.first(), |it| all.get(it.above?));
        ordered.map(|it| (it.placed, it.time.clone())).collect()
    }

    /// The animation. With reduced motion, and in a program that plays no CSS, it shows its last frame.
    pub fn svg(&self, canvas: &Canvas, label: &str) -> String {
        let (mut root, mut style) = canvas.tree(&self.shapes, label);
        let mut definitions = std::mem::take(&mut root.children);

        // Two animations in one page share their IDs and their classes. An ID therefore begins with a digest of the shapes, and
        // a class is named after what it means.
        let prefix = format!("s{:x}-", Digest::of(&Vec::from_iter(&self.indexes)) % PREFIXES);
        for (index, node) in definitions.iter_mut().enumerate() {
            shorten(node);
            node.attributes.push(("id", format!("{prefix}{index}")));
        }
        root.children.push(Node::new("defs", Vec::new(), definitions));

        let total: u64 = self.frames.iter().map(|it| it.1).sum();
        let mut durations = BTreeSet::new();
        for together in self.appearances().chunk_by(|one, other| one.1 == other.1) {
            let Range { start, end } = together[0].1;
            let mut attributes = Vec::new();
            if end - start < total {
                durations.insert(end - start);
                attributes.push(("class", format!("for{}of{total}", end - start)));
                attributes.push(("style", format!("animation-delay:{start}ms")));
            }
            if end < total {
                attributes.push(("visibility", "hidden".to_string()));
            }
            root.children.push(Node::new(
                "g",
                attributes,
                together.iter().map(|(placed, _)| reference(&prefix, *placed)).collect(),
            ));
        }

        style += "@media screen and (prefers-reduced-motion:no-preference){";
        for duration in durations {
            // Rounding up lets two frames overlap for an instant, whereas a gap would flicker.
            let share = (duration * 100_000_000).div_ceil(total);
            let percent = format!("{}.{:06}", share / 1_000_000, share % 1_000_000);
            let name = format!("for{duration}of{total}");
            style += &format!(
                ".{name}{{visibility:hidden;animation:{name} {total}ms step-end infinite}}@keyframes {name}{{0%{{visibility:visible}}{percent}%,to{{visibility:hidden}}}}"
            );
        }
        root.document(&(style + "}"))
    }
}

fn reference(prefix: &str, (index, at): Placed) -> Node<'static> {
    let attributes = vec![
        ("href", format!("#{prefix}{index}")),
        ("x", at.x.to_string()),
        ("y", at.y.to_string()),
    ];
    Node::new("use", attributes, Vec::new())
}

/// Removes what has no effect once the styles are attributes.
fn shorten(node: &mut Node) {
    for (name, value) in &mut node.attributes {
        if *name == "class" {
            *value =
                Vec::from_iter(value.split(' ').filter(|it| it.starts_with("dark-"))).join(" ");
        }
    }
    node.attributes.retain(|(_, value)| !value.is_empty() && value != "translate(0 0)");
    node.children.iter_mut().for_each(shorten);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_appearances_give_back_every_frame_in_its_order() {
        let mut book = FlipBook::default();
        for frame in ["_abc", "_abc", "_axbc", "_cab", "_aab", "_", "_abc"] {
            book.add(
                frame
                    .chars()
                    .map(|it| Shape::path("", Point::default(), &it.to_string()))
                    .collect(),
                40,
            );
        }
        assert_eq!((book.shapes.len(), book.frames.len()), (5, 6));

        let mut now = 0;
        for (frame, duration) in &book.frames {
            let shown = book.appearances().into_iter().filter(|it| it.1.contains(&now));
            assert_eq!(Vec::from_iter(shown.map(|it| it.0)), *frame, "at {now} ms");
            now += duration;
        }
    }
}
