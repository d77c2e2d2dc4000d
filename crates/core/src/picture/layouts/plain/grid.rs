//! Aligns the entries of a table's logs under their indexes, so that the logs can be compared.
//!
//! If the logs do not fit, their entries shrink. Only then are indexes left out, and never one that the caption names.

use super::entries::{fold, is_log, snapshot};
use super::logs::PADDING;
use super::plan::Plan;
use super::words::{Boxed, is_numbered};
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::tally;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Point, Shape};
use crate::scenario::picture_parts::PicturePart;
use crate::scene::NodeScene;
use crate::scene::decided::cell_at;
use quorarium_engine::protocol::inspect::LogCell;

/// The space between two entries.
const BETWEEN: i32 = 30;

/// The most indexes that any picture shows.
const COLUMNS_MAX: u64 = 14;

/// How far beyond the longest log a named index still gets its empty column.
const UNUSED_MAX: u64 = 2;

/// The indexes that are in view.
#[derive(Clone)]
pub(super) struct Grid {
    /// In ascending order.
    indexes: Vec<u64>,
    /// The width of an entry.
    cell: i32,
    /// True if the entries have smaller type, with their numbers above their commands.
    is_compact: bool,
}

fn cell(node: &NodeScene, index: u64) -> Option<&LogCell> {
    cell_at(&node.latest_view()?.log, index)
}

/// The last index that a node's snapshot covers, or 0.
fn covered(node: &NodeScene) -> u64 {
    node.latest_view().map_or(0, |view| view.covered)
}

fn last_of(node: &NodeScene) -> u64 {
    node.latest_view().and_then(|view| view.log.last()).map_or(covered(node), |last| last.index)
}

fn boxed(plan: &Plan, cell: &LogCell) -> Boxed {
    let entry = Boxed::entry(plan.scene, cell);
    if plan.scene.shows(PicturePart::Commands) {
        return entry;
    }
    let letter = if plan.is_narrow() { "" } else { plan.scene.vocabulary.letter };
    Boxed { text: format!("{letter}{}", cell.number), ..entry }
}

/// The lines of a compact entry.
fn lines<'t>(plan: &Plan, text: &'t str) -> Vec<&'t str> {
    match text.split_once(' ') {
        Some((number, command)) if is_numbered(plan.scene, ShownScene::shows) => {
            vec![number, command]
        }
        _ => vec![text],
    }
}

/// The latest indexes up to `last`, but with all of the `needed` ones, which come first if there is no room for them all.
fn choose(columns: u64, last: u64, needed: &[u64]) -> Vec<u64> {
    let first = needed.iter().copied().fold(last + 1 - columns, u64::min);
    if needed.iter().all(|index| *index < first + columns) {
        return (first..first + columns).collect();
    }

    let others = (1..=last).rev().filter(|index| !needed.contains(index));
    let mut indexes = Vec::from_iter(needed.iter().copied().chain(others).take(columns as usize));
    indexes.sort_unstable();
    indexes
}

/// The width in which the longest log of the story has entries of the usual size.
pub(super) fn width_for_story(plan: &Plan) -> i32 {
    let columns = plan.settings.reserved.last_index.min(COLUMNS_MAX) as usize;
    count(columns) * (plan.entries.cell_width + BETWEEN) + 2 * PADDING
}

impl Grid {
    /// The indexes that fit into this width. Returns `None` if the picture has no indexes, or no room for one.
    pub fn new(plan: &Plan, room: i32) -> Option<Grid> {
        let scene = plan.scene;
        if !scene.shows(PicturePart::Indexes) || !is_log(scene) {
            return None;
        }

        let longest = scene.members().map(last_of).fold(1, u64::max);
        let mut needed = Vec::from_iter(scene.index.map(|subject| subject.clamp(1, longest)));
        for index in &plan.settings.named_indexes {
            if (1..=longest + UNUSED_MAX).contains(index) && !needed.contains(index) {
                needed.push(*index);
            }
        }
        let last = needed.iter().copied().fold(longest, u64::max);

        // One column is enough for a snapshot that every node has.
        let in_snapshot = scene.members().map(covered).min().unwrap_or(0).max(1);
        let first = needed.iter().copied().fold(in_snapshot, u64::min);
        let columns_up_to = |last: u64| (last + 1 - first).min(COLUMNS_MAX);
        let (columns, later_columns) =
            (columns_up_to(last), columns_up_to(last.max(plan.settings.reserved.last_index)));

        let room = room - 2 * PADDING + BETWEEN;
        let fits = |columns: u64, cell: i32| count(columns as usize) * (cell + BETWEEN) <= room;
        let with = |columns, is_compact| Grid::of(plan, choose(columns, last, &needed), is_compact);

        // The entries have the size that the later stops need, so that no column moves when a log grows.
        let usual = with(columns, false);
        let later_cell = if later_columns > columns { usual.steady_width(plan) } else { 0 };
        let mut grid = if fits(later_columns, usual.cell.max(later_cell)) {
            usual
        } else {
            let mut compact = (1..=columns).rev().map(|columns| with(columns, true));
            compact.find(|grid| fits(grid.indexes.len() as u64, grid.cell))?
        };
        let steady = grid.steady_width(plan);
        if fits(grid.indexes.len() as u64, steady) {
            grid.cell = grid.cell.max(steady);
        }
        Some(grid)
    }

    /// A grid whose columns are as wide as its widest entry.
    fn of(plan: &Plan, indexes: Vec<u64>, is_compact: bool) -> Grid {
        let mut grid = Grid { indexes, cell: 0, is_compact };
        let of_index = |index: u64| plan.scene.members().filter_map(move |node| cell(node, index));
        let entries = grid.indexes.iter().flat_map(|index| of_index(*index));
        let widest = entries.map(|entry| grid.width_of(plan, &boxed(plan, entry).text)).max();

        // An empty column still has its index above it.
        let heading = grid.indexes.last().map_or(0, |last| plan.font.width(&last.to_string()));
        grid.cell = widest.unwrap_or(0).max(heading + BETWEEN);
        grid
    }

    fn width_of(&self, plan: &Plan, text: &str) -> i32 {
        match self.is_compact {
            true => plan.font.compact_width(&lines(plan, text)),
            false => plan.font.box_width(text),
        }
    }

    /// The width at which an entry need not grow for any later command.
    fn steady_width(&self, plan: &Plan) -> i32 {
        match (plan.scene.shows(PicturePart::Commands), self.is_compact) {
            (false, _) => plan.font.size * 3,
            (true, false) => plan.entries.cell_width,
            (true, true) => plan.font.compact_width(&[&plan.entries.command, "no-op"]),
        }
    }

    /// Each index, with its distance from the left end of a log.
    fn places(&self) -> impl Iterator<Item = (u64, i32)> {
        let lefts = (0..).map(|column| PADDING + column * (self.cell + BETWEEN));
        self.indexes.iter().copied().zip(lefts)
    }

    fn draw(&self, plan: &Plan, key: String, left: i32, value: &Boxed, width: i32) -> Shape {
        let at = Point::new(left, 0);
        match self.is_compact {
            true => plan.font.compact(key, at, &value.class, &lines(plan, &value.text), width),
            false => plan.font.boxed_in(key, at, value, width),
        }
    }

    /// The entries of a log whose left end has its middle at the origin.
    pub fn entries(&self, plan: &Plan, node: &NodeScene) -> Vec<Shape> {
        let entry = |(index, left): (u64, i32)| {
            let mut entry = boxed(plan, cell(node, index)?);
            entry.cite(plan.scene, node, index);
            Some(self.draw(plan, format!("entry{index}"), left, &entry, self.cell))
        };
        let entries = self.places().filter_map(entry);
        let all = Vec::from_iter(self.snapshot(plan, node).into_iter().chain(entries));
        if all.is_empty() { Vec::from_iter(self.earlier(plan, node)) } else { all }
    }

    /// One box across the indexes that a node has only in its snapshot.
    fn snapshot(&self, plan: &Plan, node: &NodeScene) -> Option<Shape> {
        let is_replaced = |index: u64| index <= covered(node) && cell(node, index).is_none();
        let (_, last) = self.places().take_while(|(index, _)| is_replaced(*index)).last()?;
        let width = last + self.cell - PADDING;

        let mut forms = [true, false].map(snapshot).into_iter();
        let fitting = forms.find(|form| self.width_of(plan, &form.text) <= width);
        let value = fitting.unwrap_or_else(|| Boxed { text: String::new(), ..snapshot(false) });
        Some(self.draw(plan, "snapshot".into(), PADDING, &value, width))
    }

    /// Counts the entries of a log that ends before the first column, and would otherwise look empty. In a box, the count would
    /// pass for an entry of that column.
    fn earlier(&self, plan: &Plan, node: &NodeScene) -> Option<Shape> {
        let last = last_of(node);
        if last >= self.indexes[0] {
            return None;
        }

        let room = count(self.indexes.len()) * (self.cell + BETWEEN);
        let mut forms =
            [true, false].into_iter().filter_map(|is_worded| fold(last as usize, is_worded));
        let folded = forms.find(|folded| plan.font.width(&folded.text) <= room)?;
        let words = plan.font.text("word", Point::new(PADDING, 0), Anchor::Start, &folded.text);
        Some(Shape { key: "earlier".into(), ..words })
    }

    /// The indexes above the logs, and the band behind the subject.
    pub fn heading(&self, plan: &Plan, logs: Bounds) -> Vec<Shape> {
        let mut parts = Vec::new();
        let word = |x: i32, text: &str| {
            plan.font.text("word", Point::new(x, plan.heading()), Anchor::Middle, text)
        };
        for (index, offset) in self.places() {
            let left = logs.left + offset;
            if plan.scene.index == Some(index) {
                let top = plan.heading() - plan.font.size / 2;
                parts.push(tally::highlight(
                    String::new(),
                    Bounds { left, top, right: left + self.cell, ..logs }.padded(BETWEEN),
                ));
            }
            if index > self.indexes[0] && !self.indexes.contains(&(index - 1)) {
                parts.push(word(left - BETWEEN / 2, "…"));
            }
            parts.push(word(left + self.cell / 2, &index.to_string()));
        }
        parts
    }
}
