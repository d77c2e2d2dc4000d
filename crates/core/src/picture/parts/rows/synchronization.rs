//! Marks what decides how a follower is synchronized, and what it has received: the end of its log
//! that a leader keeps in memory, and a snapshot in place of entries.

use super::columns::Column;
use super::entry::{is_in_memory, memory_tag, snapshot_name};
use super::{Logs, cell_of, covered, log};
use crate::picture::parts::font::Font;
use crate::picture::{Anchor, Form, Point, Shape};
use quorarium_engine::protocol::inspect::Glyph;
use quorarium_engine::translation::tr;

impl Logs<'_> {
    /// The first columns of a row, if its node has a snapshot in place of their entries.
    pub(super) fn snapshot_columns(&self, place: usize) -> &[Column] {
        let node = &self.scene.nodes[place];
        let received = node.view.as_ref().map_or(0, |view| view.received_snapshot);
        let is_compacted = |it: &Column| {
            !it.is_folded && it.last <= covered(node) && cell_of(node, it.first).is_none()
        };
        let columns = self.columns.iter().take_while(|it| it.last <= received || is_compacted(it));
        &self.columns[..columns.count()]
    }

    /// Draws those columns as one cell.
    pub(super) fn snapshot(&self, place: usize) -> Option<Shape> {
        let node = &self.scene.nodes[place];
        let columns = self.snapshot_columns(place);
        let (first, last) = columns.first().zip(columns.last())?;
        let newest = node.view.as_ref().and_then(|view| cell_of(node, view.received_snapshot));
        let width = last.x + last.width - first.x;
        let height = self.layout.rows.cell();

        let whole = newest.map(|it| tr!("snapshot up to {zxid}", zxid = it.number));
        let fits = |words: &&str| self.font.remark().width(words) + 40 <= width;
        let words =
            whole.as_deref().into_iter().chain([snapshot_name(node)]).find(fits).unwrap_or("…");
        let mut parts = vec![
            Shape::new("back", "c", Point::default(), Form::rect(width, height, 40)),
            Shape::text(
                "label",
                "w",
                Point::new(width / 2, height / 2 + 44),
                Anchor::Middle,
                words,
            ),
        ];
        if newest.is_some_and(|it| is_in_memory(node, it)) {
            parts.push(memory_tag(Point::new(width - 40, 0)));
        }

        let class = format!("cell saved ok t0{}", self.font.class);
        Some(Shape::new("snapshot", class, Point::new(first.x, 0), Form::Group { parts }))
    }

    /// Draws a bracket under the entries that a leader keeps in memory, unless it keeps them all.
    pub(super) fn recent_log(&self, place: usize) -> Option<Shape> {
        let (name, length) = self.scene.extras.recent_log?;
        let node = &self.scene.nodes[place];
        let view = node.view.as_ref().filter(|view| view.glyph == Glyph::Hexagon)?;
        if !self.is_line_below_free(place) {
            return None;
        }

        // A prospective leader treats its whole history as committed.
        let committed = || log(node).iter().rev().filter(|it| it.committed || !view.leads);
        let length = usize::try_from(length).ok()?;
        committed().nth(length)?;
        let column = |index| self.shown().find(|it| it.first == index);
        let first = column(committed().nth(length - 1)?.index)?;
        let last = column(committed().next()?.index)?;

        let (left, right) = (first.x + 10, last.x + last.width - 10);
        let data = format!("M{}v4H{}v-4", Point::new(left, -20), Point::new(right, 0).x);
        let mut parts = vec![Shape::path("recent-log", Point::default(), &data)];
        let (x, anchor) = match right + 50 + Font::LABEL.width(name) <= self.right {
            true => (right + 50, Anchor::Start),
            false => (left - 50, Anchor::End),
        };
        parts.push(Shape::text("name", "lab2 gauged", Point::new(x, 42), anchor, name));

        let at = Point::new(0, self.layout.rows.cell() + self.pointer_depth());
        Some(Shape::new("recent-log", "pointers", at, Form::Group { parts }))
    }
}
