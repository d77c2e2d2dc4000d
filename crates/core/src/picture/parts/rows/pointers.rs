//! Marks the leader's two pointers under each follower's log: a dot at the last entry that is known
//! to match, and a triangle at the next entry to send.

use super::{Logs, end};
use crate::picture::parts::font::Font;
use crate::picture::parts::node::epoch;
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::NodeScene;
use quorarium_engine::protocol::value::Value;

/// The distance from a mark to its words.
const INDENT: i32 = 100;

/// The dot at the last entry that is known to match.
pub(crate) fn matched_mark(at: Point) -> Shape {
    Shape::new("matched", "match-index", at, Form::Circle { radius: Length(45) })
}

/// The triangle at the next entry to send.
pub(crate) fn next_mark(at: Point) -> Shape {
    Shape::path("next-index", at, "M0-4.500l5.500 9h-11z")
}

/// A pointer under a row.
struct Pointer {
    name: &'static str,
    index: u64,
    x: i32,
    /// True if its place does not show its index: no column has it, or it is far past the log's end.
    needs_number: bool,
}

impl Pointer {
    /// The longest words for it that fit into a width.
    fn words(&self, room: i32) -> Option<String> {
        let wordings = [format!("{} {}", self.name, self.index), self.index.to_string()];
        let fits = |words: &String| self.needs_number && INDENT + Font::LABEL.width(words) <= room;
        wordings.into_iter().find(fits)
    }
}

/// The names and the values of the pointers that a leader keeps for a node. Of several leaders, it
/// is the one whose term the node is in.
pub(super) fn of(scene: &ShownScene, node: &NodeScene) -> Option<[(&'static str, u64); 2]> {
    let names = scene.leadership.pointers.filter(|_| !node.leads())?;
    let leaders = scene.nodes.iter().filter(|it| it.leads());
    let leader = leaders.max_by_key(|it| (epoch(it) == epoch(node), epoch(it)))?;

    let read = |name: &'static str| {
        let variable = leader.variables.iter().find(|it| it.name == name)?;
        let Value::Map(by_node) = &variable.value else { return None };
        let Value::Number(index) = by_node.get(&node.name)? else { return None };
        Some((name, u64::try_from(*index).ok()?))
    };
    Some([read(names.matched)?, read(names.next)?])
}

impl Logs<'_> {
    /// The distance from the lower edge of the entries to the middle of the pointers.
    pub(super) fn pointer_depth(&self) -> i32 {
        let gap = self.layout.rows.gap();
        if self.shows_knowledge() { (gap - 70).min(150) } else { (gap / 2).min(90) }
    }

    fn pointer(&self, node: &NodeScene, (name, index): (&'static str, u64)) -> Pointer {
        let column = self.columns.iter().find(|it| (it.first..=it.last).contains(&index));
        let x = match column {
            Some(column) => column.x + column.width / 2,
            None if index == 0 => self.layout.rows.log.0 - 70,
            None => self.after_last_column().min(self.right - 60),
        };

        let is_in_view = column.map_or(index == self.last_index() + 1, |it| !it.is_folded);
        Pointer { name, index, x, needs_number: !is_in_view || index > end(node) + 1 }
    }

    /// Draws the pointers under a row.
    pub(super) fn pointers(&self, place: usize) -> Option<Shape> {
        let rows = self.layout.rows;
        let node = &self.scene.nodes[place];
        let is_leader = |place: usize| self.scene.nodes.get(place).is_some_and(NodeScene::leads);
        let is_asked = matches!(self.seen.selected, Some(Target::Node(place) | Target::Variable(place, _)) if is_leader(place));
        let is_wanted = is_asked || !self.scene.spec.is_lean;
        if !is_wanted || self.columns.is_empty() || !self.is_line_below_free(place) {
            return None;
        }
        let [matched, mut next] = of(self.scene, node)?.map(|it| self.pointer(node, it));

        // In one fold, the two stand side by side.
        if next.x <= matched.x {
            next.x = matched.x + 2 * INDENT + Font::LABEL.width(&matched.index.to_string());
        }

        let mut parts =
            vec![matched_mark(Point::new(matched.x, 0)), next_mark(Point::new(next.x, 0))];
        for (pointer, limit) in [(&matched, next.x - INDENT), (&next, self.right)] {
            let at = Point::new(pointer.x + INDENT, 42);
            let words = pointer.words(limit - pointer.x);
            let text = |words| Shape::text(pointer.name, "lab2 gauged", at, Anchor::Start, words);
            parts.extend(words.map(text));
        }

        let at = Point::new(0, rows.cell() + self.pointer_depth());
        let spoken = format!("{} {}, {} {}", matched.name, matched.index, next.name, next.index);
        Some(Shape::new("pointers", "pointers", at, Form::Group { parts }).labelled("img", spoken))
    }
}
