//! Each node's log, in a row that starts with the node's name. A committed entry is solid on every node, and a line under
//! the entries shows which of them the node knows to be committed.

mod by_zxid;
mod columns;
mod conflict;
mod counted;
mod entry;
pub(in crate::picture) mod pointers;
mod synchronization;

pub(in crate::picture) use entry::{glow, memory_tag, struck_word_key};

use super::font::Font;
use super::layout::{Beside, Layout, Rows, count};
use super::node::latest_view;
use super::selection::{self, Mark::Selected};
use super::table::{TERM_LABEL, Tally};
use super::target::Target;
use super::viewpoint::Seen;
use super::{count as tally, key, ranking, values};
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::NodeScene;
use crate::scene::consequences::Mark;
use crate::scene::decided::cell_at;
use columns::{CellStyle, Column, GAP};
use entry::Slot;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::translation::{lookup, tr};

/// The icon of a disk.
pub(in crate::picture) const DISK: &str =
    "M-5-3.5c0-2.6 10-2.6 10 0s-10 2.6-10 0v7c0 2.6 10 2.6 10 0v-7M-5 0c0 2.6 10 2.6 10 0";

/// The least and the greatest height of an overwritten entry.
const STRUCK: (i32, i32) = (150, 200);

/// The least space between two rows that has room for a line of text, without and with the line under
/// the committed entries.
const LINE_BELOW: (i32, i32) = (140, 195);

/// The height of the word above an overwritten entry.
const STRUCK_WORD: i32 = 150;

/// All rows, with the tally and the key.
pub fn shapes(scene: &ShownScene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    match layout.beside {
        Beside::All | Beside::Logs => {}
        Beside::Writes => return writes(scene, layout.rows),
        Beside::Nothing => return Vec::new(),
    }
    let taken = values::column_width(scene, layout) + ranking::columns_width(scene, layout);
    let right = layout.rows.log.1 - taken;

    // A fold counts indexes, so logs that are spread by zxid must fit without one.
    let spread = by_zxid::spread(scene);
    let fitting = spread.as_ref().and_then(|it| Some((it, columns::unfolded(it, layout, right)?)));
    let real = fitting.is_some().then_some(scene);
    let (drawn, (font, columns)) =
        fitting.unwrap_or_else(|| (scene, columns::of(scene, layout, right, seen.selected)));
    let logs = Logs { scene: drawn, real, layout, seen, font, columns, right };

    let mut all = lines(scene, layout);
    all.extend(logs.highlights());
    all.extend(tally::of_ring(scene, layout, seen.before));
    all.extend((scene.has_log && real.is_none()).then(|| logs.head()));
    all.extend(values::shapes(scene, seen.before, layout, right));
    all.extend(ranking::shapes(scene, layout));
    let stop = logs.stop();
    all.extend((0..scene.nodes.len()).map(|place| logs.row(place, stop)));
    all.extend(key::of_cluster(scene, layout, &all));
    all
}

/// Draws a row. Its parts are placed relative to the upper edge of its entries, which are `height` high.
pub(in crate::picture) fn row(
    scene: &ShownScene,
    place: usize,
    rows: Rows,
    height: i32,
    mut parts: Vec<Shape>,
) -> Shape {
    let ((class, font, room), node) = (rows.table.names, &scene.nodes[place]);
    let at = Point::new(rows.table.left, height / 2 + font.size * 365 / 1_000);
    let name = font.fit(&node.name, room);
    parts.insert(0, Shape::text("name", class, at, Anchor::Start, name));
    let class = match (node.up, node.is_byzantine) {
        (false, _) => "row gone",
        (true, true) => "row lying",
        (true, false) => "row",
    };
    let at = Point::new(0, rows.middle(place) - height / 2);
    Shape::new(format!("log-{place}"), class, at, Form::Group { parts })
}

/// Draws the gray tray of a crashed node, around entries that end at `end`.
pub(in crate::picture) fn tray(rows: Rows, height: i32, end: i32) -> Shape {
    let (left, margin) = (rows.log.0, ((rows.pitch - height) / 2 - 10).clamp(10, 40));
    let side = margin.min(50);
    let form = Form::rect(end - left + 2 * side, height + 2 * margin, 70);
    Shape::new("tray", "tray", Point::new(left - side, -margin), form)
}

/// The side of a square, and the distance from one to the next.
const SQUARE: i32 = 170;
const APART: i32 = 220;

/// Each node's last writes as squares.
fn writes(scene: &ShownScene, rows: Rows) -> Vec<Shape> {
    let (left, right) = rows.log;
    let fit = usize::try_from((right - left) / APART).unwrap_or_default();
    let writes = |place: usize| log(&scene.nodes[place]).iter().filter(|cell| !cell.is_noop());
    let places = 0..scene.nodes.len();
    let longest = places.clone().map(|place| writes(place).count()).max().unwrap_or_default();
    let squares = |place: usize| {
        let square = |(column, cell): (usize, &LogCell)| {
            let back = Shape::new("back", "c", Point::default(), Form::rect(SQUARE, SQUARE, 40));
            let (at, parts) = (Point::new(left + APART * count(column), 0), vec![back]);
            Shape::new(
                format!("write{}", cell.index),
                scene.cell_class(cell),
                at,
                Form::Group { parts },
            )
        };
        let shown = writes(place).skip(longest.saturating_sub(fit));
        let mut parts: Vec<Shape> = shown.enumerate().map(square).collect();
        if let Some(last) = parts.last().filter(|_| !scene.nodes[place].up) {
            parts.insert(0, tray(rows, SQUARE, last.at.x.0 + SQUARE));
        }
        row(scene, place, rows, SQUARE, parts)
    };
    let at = Point::new(rows.table.left, rows.first - SQUARE / 2 - 120);
    let title = Shape::text("title", "lab2", at, Anchor::Start, tr!("each square is a write"));
    std::iter::once(title).chain(places.map(squares)).collect()
}

/// Describes all logs as text.
pub fn describe(scene: &ShownScene) -> String {
    let decided = lookup(scene.vocabulary.decided);
    let has_log = scene.has_log;
    let words = |node: &NodeScene| {
        let log = node.view.as_ref().map_or(&[][..], |view| &view.log);
        let prefix =
            node.view.as_ref().and_then(|view| Some(view.committed_prefix? - view.covered));
        let committed = prefix.unwrap_or(log.iter().filter(|cell| cell.committed).count() as u64);
        let entries: Vec<String> =
            log.iter().map(|cell| format!("{} {}", cell.index, cell.name())).collect();
        match (&node.view, log.len()) {
            (None, _) => tr!("{name} has crashed.", name = node.name),
            (Some(_), 0) => tr!("{name}: empty.", name = node.name),
            (Some(_), _) if !has_log => {
                let values: Vec<&str> = log.iter().map(LogCell::name).collect();
                format!("{}: {}.", node.name, values.join(", "))
            }
            (Some(_), _) => {
                tr!(
                    "{node}: {entries}; {committed} known to be {decided}.",
                    node = node.name,
                    entries = entries.join(", "),
                    committed,
                    decided
                )
            }
        }
    };
    let rows: Vec<String> = scene.nodes.iter().map(words).collect();
    format!("{} {}", if has_log { tr!("Logs.") } else { tr!("Values.") }, rows.join(" "))
}

/// The last index that a snapshot covers.
fn covered(node: &NodeScene) -> u64 {
    latest_view(node).map_or(0, |view| view.covered)
}

/// The last index of a log.
fn end(node: &NodeScene) -> u64 {
    let last = |cells: &[LogCell]| cells.last().map_or(0, |cell| cell.index);
    last(log(node)).max(last(buffered(node))).max(covered(node))
}

/// The entries that a running node holds outside its log.
fn buffered(node: &NodeScene) -> &[LogCell] {
    node.view.as_ref().map_or(&[], |view| &view.buffered)
}

fn log(node: &NodeScene) -> &[LogCell] {
    latest_view(node).map_or(&[], |view| &view.log)
}

/// The entry that a node's row shows at an index.
fn cell_of(node: &NodeScene, index: u64) -> Option<&LogCell> {
    cell_at(buffered(node), index).or_else(|| cell_at(log(node), index))
}

/// The node whose row is this many rows below another's, unless a partition's wall lies between them.
fn neighbor(scene: &ShownScene, rows: Rows, place: usize, below: i32) -> Option<usize> {
    (0..scene.nodes.len()).find(|it| rows.middle(*it) == rows.middle(place) + below * rows.pitch)
}

/// True if the line below a row is free, because the next row shows no overwritten entry there.
pub(in crate::picture) fn is_free_below(scene: &ShownScene, rows: Rows, place: usize) -> bool {
    neighbor(scene, rows, place, 1).is_none_or(|next| scene.consequences.lost_entry(next).is_none())
}

/// True if the rows show what each node knows to be committed. A small picture shows that only for the selected node.
pub(super) fn shows_knowledge(scene: &ShownScene, layout: &Layout) -> bool {
    layout.frame.width >= 860 || scene.spec.favors_logs
}

/// True if the rows leave a line below each log, in which a leader's pointers can stand.
pub(super) fn has_lines_below(scene: &ShownScene, layout: &Layout) -> bool {
    let (plain, underlined) = LINE_BELOW;
    layout.rows.gap() >= if shows_knowledge(scene, layout) { underlined } else { plain }
}

/// Thin lines between rows that are far apart, and between the network and a table below it.
pub(in crate::picture) fn lines(scene: &ShownScene, layout: &Layout) -> Vec<Shape> {
    let (rows, table) = (layout.rows, layout.rows.table);
    let line = |key: String, y: i32| {
        let to = Point::new(rows.mark + table.sign, y);
        Shape::new(key, "between", Point::new(table.left, y), Form::Line { to })
    };
    if table.is_stacked {
        return vec![line("line".to_string(), table.network.bottom + 20)];
    }
    let has_lines = rows.gap() >= 420 && !layout.is_partitioned() && !scene.spec.favors_logs;
    let between = |row| line(format!("line{row}"), rows.middle(row) - rows.pitch / 2 + 30);
    (1..scene.nodes.len()).filter(|_| has_lines).map(between).collect()
}

/// What the rows of one picture are drawn from.
struct Logs<'a> {
    scene: &'a ShownScene,
    /// The scene with the real indexes, if those of `scene` are columns of zxids.
    real: Option<&'a ShownScene>,
    layout: &'a Layout,
    seen: Seen<'a>,
    font: CellStyle,
    columns: Vec<Column>,
    /// The end of the space for the entries.
    right: i32,
}

/// An overwritten entry above its column.
struct Struck<'a> {
    mark: &'a Mark,
    column: Column,
    height: i32,
    /// The height that it takes from the entry below it, because the rows are close together.
    overlap: i32,
    /// True if there is room above it to say what happened.
    has_word: bool,
}

impl Struck<'_> {
    /// How far it reaches above its row's entries.
    fn reach(&self) -> i32 {
        self.height - self.overlap + if self.has_word { STRUCK_WORD } else { 0 }
    }
}

impl Logs<'_> {
    /// The last index of any log.
    fn last_index(&self) -> u64 {
        self.columns.last().map_or(0, |column| column.last)
    }

    /// The middle of the space after the last column, where the next entry will be.
    fn after_last_column(&self) -> i32 {
        let last = self.columns.last().map(|column| column.x + column.width + GAP);
        last.unwrap_or(self.layout.rows.log.0) + columns::SPARE / 2
    }

    /// The columns up to the end of a node's log.
    fn own_columns(&self, place: usize) -> &[Column] {
        let end = end(&self.scene.nodes[place]);
        &self.columns[..self.columns.partition_point(|it| it.first <= end)]
    }

    /// True if a node's row has a gauge that is not a leader's.
    fn has_gauges(&self, place: usize) -> bool {
        self.scene.spec.has_timeouts || self.scene.nodes[place].fsync.is_some()
    }

    /// True if there is room for a line below a row, and no value, gauge, wall or overwritten entry
    /// needs it.
    fn is_line_below_free(&self, place: usize) -> bool {
        let Logs { scene, layout, .. } = *self;
        let next = neighbor(scene, layout.rows, place, 1);

        has_lines_below(scene, layout)
            && is_free_below(scene, layout.rows, place)
            && next.is_none_or(|next| {
                !(layout.is_regrouped() && layout.partition.separates(place, next))
            })
            && !self.has_gauges(place)
            && !values::is_right_below(scene, layout)
    }

    /// True if a learner's nodes show the variables that explain an election, until there are entries.
    fn shows_variables(&self) -> bool {
        self.columns.is_empty() && self.scene.code.is_some()
    }

    fn shown(&self) -> impl DoubleEndedIterator<Item = &Column> {
        self.columns.iter().filter(|column| !column.is_folded)
    }

    /// The index of an entry in a node's real log.
    fn index_of(&self, place: usize, cell: &LogCell) -> u64 {
        self.real.map_or(cell.index, |real| by_zxid::real_index(&real.nodes[place], cell))
    }

    /// The entry that a row shows in a column, unless a fold or a snapshot stands for it.
    fn entry_in(&self, place: usize, column: &Column) -> Option<&LogCell> {
        let covered = self.snapshot_columns(place).last().map_or(0, |it| it.last);
        let is_shown = !column.is_folded && column.first > covered;
        cell_of(&self.scene.nodes[place], column.first).filter(|_| is_shown)
    }

    /// The entry at which the Tab key stops: the selected one, otherwise the last that is drawn.
    fn stop(&self) -> Option<Target> {
        let all = self.shown().rev().flat_map(|column| {
            (0..self.scene.nodes.len()).filter_map(move |place| {
                Some(Target::Cell(place, self.index_of(place, self.entry_in(place, column)?)))
            })
        });
        let all: Vec<Target> = all.collect();
        self.seen.selected.filter(|it| all.contains(it)).or(all.first().copied())
    }

    fn shows_knowledge(&self) -> bool {
        shows_knowledge(self.scene, self.layout)
    }

    /// A node's overwritten entry, unless its column is folded or its row has no room for it.
    fn struck(&self, place: usize) -> Option<Struck<'_>> {
        let (scene, rows) = (self.scene, self.layout.rows);
        let mark @ Mark::Entry { index, .. } = scene.consequences.lost_entry(place)? else {
            return None;
        };
        let column = *self.shown().find(|column| column.first == *index)?;

        let label = if rows.has_term_labels() { TERM_LABEL } else { 0 };
        let free = match neighbor(scene, rows, place, -1) {
            Some(_) => rows.gap() - if self.shows_knowledge() { 70 } else { 20 },
            None if rows.middle(place) != rows.first => rows.gap() / 2 + 40,
            // The indexes move up to make room, unless the tally or a side's label stands above them.
            None if self.layout.is_regrouped() => label,
            None if !scene.tallies().is_empty() && rows.table.tally == Tally::Above => label,
            None => rows.head() - rows.table.tally_area.top - 170,
        };

        let has_word = free >= STRUCK.0 + STRUCK_WORD;
        let height = (free - if has_word { STRUCK_WORD } else { 0 }).clamp(STRUCK.0, STRUCK.1);
        let overlap = height - free.clamp(0, height);
        let struck = Struck { mark, column, height, overlap, has_word };
        (rows.cell() - overlap >= STRUCK.0 - 10).then_some(struck)
    }

    /// The indexes. That of the counted entry is bold.
    fn head(&self) -> Shape {
        let rows = self.layout.rows;
        let top = (0..self.scene.nodes.len()).find(|place| rows.middle(*place) == rows.first);
        let reach = top.and_then(|it| self.struck(it)).map_or(0, |it| it.reach());
        let base = rows.indexes().min(rows.head() - 55 - reach);

        let index = |index: u64, x: i32| {
            let class = if self.counted_entry() == Some(index) { "axis subject" } else { "axis" };
            let at = Point::new(x, base);
            Shape::text(format!("index{index}"), class, at, Anchor::Middle, index.to_string())
        };
        let mut parts: Vec<Shape> =
            self.shown().map(|it| index(it.first, it.x + it.width / 2)).collect();

        // The leader's next index is usually one past the last entry.
        let next = self.last_index() + 1;
        let half = Font::LABEL.width(&next.to_string()) / 2;
        let has_next = next > 1
            && self.scene.leadership.pointers.is_some()
            && half <= columns::SPARE / 2
            && self.after_last_column() + half <= self.right;
        parts.extend(has_next.then(|| index(next, self.after_last_column())));
        Shape::new("head", "", Point::default(), Form::Group { parts })
    }

    /// Draws the label above each entry at which a term begins. An overwritten entry pushes it to the
    /// next column.
    fn term_labels(&self, place: usize, struck: Option<&Struck>) -> Vec<Shape> {
        let mut labels = Vec::new();
        let mut labeled = "";

        let is_free = |it: &&Column| struck.is_none_or(|struck| struck.column.first != it.first);
        for column in self.shown().filter(is_free) {
            let Some(cell) = self.entry_in(place, column) else { continue };
            let has_command = !self.font.command_of(self.scene, cell).is_empty();
            if has_command && cell.number != labeled {
                labels.push(entry::term_label(self.scene, cell, *column));
                labeled = &cell.number;
            }
        }
        labels
    }

    fn row(&self, place: usize, stop: Option<Target>) -> Shape {
        let Logs { scene, layout, seen, font, .. } = *self;
        let (node, rows) = (&scene.nodes[place], layout.rows);
        let (height, struck) = (rows.cell(), self.struck(place));
        let had = seen.before.and_then(|scene| scene.nodes.get(place));
        let cell = |column: &Column| {
            let above = struck.as_ref().filter(|it| it.column.first == column.first);
            let top = above.map_or(0, |it| it.overlap);
            let slot = Slot { column: *column, top, height: height - top, font };
            let Some(cell) = self.entry_in(place, column) else {
                // The column of another server's zxid is no gap in this history.
                return self.real.is_none().then(|| slot.placeholder(node));
            };

            let index = self.index_of(place, cell);
            let is_new = |had| cell_of(had, index).is_none_or(|it| it.number != cell.number);
            let mut shape = slot.entry(scene, (place, index), cell, had.is_some_and(is_new));
            let target = Some(Target::Cell(place, index));
            if let Some(label) = &mut shape.label {
                label.is_tab_stop = stop == target;
            }
            if seen.selected == target {
                selection::frame(&mut shape, Selected);
            }
            Some(shape)
        };
        let own = self.own_columns(place);
        let mut parts = match own.last() {
            Some(last) if !node.up => self.on_disk(last.x + last.width),
            _ => Vec::new(),
        };
        parts.extend(self.snapshot(place));
        parts.extend(own.iter().skip(self.snapshot_columns(place).len()).filter_map(cell));
        if self.shows_knowledge() || seen.selected == Some(Target::Node(place)) {
            parts.extend(self.knowledge(node, own));
        }
        if font.has_labels {
            parts.extend(self.term_labels(place, struck.as_ref()));
        }
        parts.extend(self.pointers(place));
        parts.extend(self.recent_log(place));
        parts.extend(self.vote_shape(place));
        if let Some(Struck { mark, column, height, overlap, has_word }) = struck {
            let slot = Slot { column, top: overlap - height - 15, height, font: font.struck() };
            parts.extend(slot.struck(scene, mark, has_word.then_some(STRUCK_WORD)));
        }
        if let Some(view) = node.view.as_ref().filter(|_| self.shows_variables()) {
            let at = Point::new(rows.log.0, height / 2 + 44);
            let says = Font::CODE.fit(&view.card.join(", "), self.right - rows.log.0);
            parts.push(Shape::text("card", "lab2 m", at, Anchor::Start, says));
        }
        row(scene, place, rows, height, parts)
    }

    /// The tray of a crashed node whose entries end at `end`, with an icon and words as far as they fit.
    fn on_disk(&self, end: i32) -> Vec<Shape> {
        let (rows, words) = (self.layout.rows, tr!("on disk"));
        let (middle, room) = (rows.cell() / 2, self.right - end);
        let widths = [280 + Font::STRONG.width(words), 200, 0];
        let width = widths.into_iter().find(|it| *it <= room).unwrap_or_default();
        let mut parts = vec![
            tray(rows, rows.cell(), end + width),
            Shape::path("disk", Point::new(end + 130, middle), DISK),
            Shape::text("kept", "kept", Point::new(end + 250, middle + 44), Anchor::Start, words),
        ];
        parts.truncate(1 + usize::from(width > 0) + usize::from(width > 200));
        parts
    }

    /// The line under the entries that a running node knows to be committed. It ends in a hook.
    fn knowledge(&self, node: &NodeScene, own: &[Column]) -> Option<Shape> {
        let view = node.view.as_ref().filter(|_| self.scene.has_commits())?;
        let is_known = |column: &Column| {
            let index = column.last.min(end(node));
            index <= view.committed_prefix.unwrap_or(view.covered)
                || cell_at(&view.log, index).is_some_and(|cell| cell.committed)
        };
        let rows = self.layout.rows;
        let (below, mut data) = ((rows.gap() / 2).min(60), String::new());
        for (place, column) in own.iter().enumerate().filter(|(_, column)| is_known(column)) {
            let goes_on = own.get(place + 1).is_some_and(is_known);
            let end = Point::new(column.x + column.width + if goes_on { GAP } else { -10 }, 0);
            let hook = if goes_on { "" } else { "v-3" };
            data += &format!("M{}L{end}{hook}", Point::new(column.x + 10, 0));
        }
        (!data.is_empty()).then(|| Shape::path("known", Point::new(0, rows.cell() + below), &data))
    }
}
