//! Draws the cells of a row: an entry, a gap, a run of folded entries, and an entry that was overwritten.

use super::columns::{CellStyle, Column, NUMBER};
use super::conflict::is_in_conflict;
use super::{covered, end};
use crate::picture::parts::font::Font;
use crate::picture::parts::node::shortened;
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::NodeScene;
use crate::scene::consequences::Mark;
use crate::scene::decided::cell_at;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::translation::{lookup, tr};

/// The place of a cell, relative to its row.
#[derive(Clone, Copy)]
pub(super) struct Slot {
    pub column: Column,
    pub top: i32,
    pub height: i32,
    pub font: CellStyle,
}

impl Slot {
    fn back(self) -> Shape {
        Shape::new("back", "c", Point::default(), Form::rect(self.column.width, self.height, 40))
    }

    /// A text in the middle of the space that starts at `left`.
    fn text(self, class: &str, left: i32, text: &str) -> Shape {
        let rise = if class == "v" || self.font.is_on_slide() {
            self.font.command.size * 35 / 100
        } else {
            44
        };
        let at = Point::new((left + self.column.width) / 2, self.height / 2 + rise);
        Shape::text("label", class, at, Anchor::Middle, text)
    }

    /// A command in one line, or in two if only that keeps it whole and the cell is high enough.
    fn lines(self, command: &str, room: i32) -> Vec<String> {
        let font = self.font.command;
        let fits = |text: &str| font.width(text) <= room;
        let breaks =
            command.rmatch_indices(' ').map(|(at, _)| [&command[..at], &command[at + 1..]]);
        let may_wrap = !fits(command) && self.height >= 2 * font.size;
        match breaks.filter(|_| may_wrap).find(|[first, second]| fits(first) && fits(second)) {
            Some(lines) => lines.map(str::to_string).to_vec(),
            None => vec![font.fit(command, room)],
        }
    }

    fn group(self, key: String, class: String, parts: Vec<Shape>) -> Shape {
        Shape::new(key, class, Point::new(self.column.x, self.top), Form::Group { parts })
    }

    /// Draws a column in which a node has no entry to show: a fold, a part of its snapshot, or a gap in its log.
    pub fn placeholder(self, node: &NodeScene) -> Shape {
        let Column { first, last, is_folded, width, .. } = self.column;
        let fits = |text: &str| self.font.remark().width(text) + 40 <= width;
        let saved = snapshot_name(node);
        let (class, text) = match first <= covered(node) {
            _ if is_folded => ("cell folded", format!("+{}", last.min(end(node)) + 1 - first)),
            true => ("cell saved ok t0", if fits(saved) { saved } else { "…" }.into()),
            false => ("cell none", if fits(tr!("empty")) { tr!("empty") } else { "" }.into()),
        };
        let parts = vec![self.back(), self.text("w", 0, &text)];
        self.group(format!("none{first}"), class.to_string() + self.font.class, parts)
    }

    /// Draws an entry. Where a term begins and has no label above it, its number stands before the
    /// command. An entry without a command shows only its number.
    pub fn entry(
        self,
        scene: &ShownScene,
        (place, index): (usize, u64),
        cell: &LogCell,
        is_new: bool,
    ) -> Shape {
        let (Slot { height, font, .. }, width) = (self, self.column.width);
        let (node, command) = (&scene.nodes[place], font.command_of(scene, cell));
        let number = shortened(&cell.number, NUMBER);
        let has_number =
            !command.is_empty() && font.shows_number(node, cell, self.column.is_after_fold);
        let room = width - font.around_command(if has_number { &number } else { "" });
        let lines = self.lines(&command, room);
        let seen = lines.join(" ");
        let mut parts: Vec<Shape> = is_new.then(|| glow(width, height)).into_iter().collect();
        parts.push(self.back());
        let mut left = 0;
        if has_number && !number.is_empty() {
            left = font.number.width(&number) + 80;
            let base = Point::new(50, height / 2 + font.number.size * 36 / 100);
            parts.push(Shape::text("term", "n", base, Anchor::Start, &*number));
            let to = Point::new(left, height * 3 / 4);
            parts.push(Shape::new("bar", "n bar", Point::new(left, height / 4), Form::Line { to }));
        }
        if let [first, second] = &lines[..] {
            for (key, line, side) in [("label", first, -1), ("rest", second, 1)] {
                let mut text = Shape { key: key.to_string(), ..self.text("v", left, line) };
                text.at.y.0 += side * font.command.size / 2;
                parts.push(text);
            }
        } else {
            parts.push(self.text("v", left, if command.is_empty() { &number } else { &seen }));
        }
        let mut class = scene.cell_class(cell) + font.class;
        let in_memory = is_in_memory(node, cell);
        if in_memory {
            parts.push(memory_tag(Point::new(width - 40, 0)));
            class += " memory";
        }
        let in_conflict = is_in_conflict(scene, cell);
        if in_conflict {
            parts.push(conflict_tag(Point::new(width - 30, height)));
            class += " conflict";
        }
        let vocabulary = &scene.vocabulary;
        let decided = lookup(vocabulary.decided);
        let state = match scene.is_learned(cell) {
            _ if cell.committed => tr!(", known to be {decided}", decided),
            true => format!(", {decided}"),
            false => String::new(),
        };
        // Speech control matches the visible words, so they come first, followed by any text that did not fit.
        let whole = if seen == command { String::new() } else { format!(", {command}") };
        let (number, command, node) = (&cell.number, seen + &whole, &node.name);
        let words = match scene.has_log {
            true => tr!(
                "{number} {command}, {place} {index} on {node}, {epoch} {number}",
                number,
                command,
                place = lookup(vocabulary.place),
                index,
                node,
                epoch = lookup(vocabulary.epoch)
            ),
            false => tr!("{number} {command} on {node}", number, command, node),
        } + &state
            + if in_memory { tr!(", not on disk yet") } else { "" }
            + if in_conflict { tr!(", conflicts with another entry") } else { "" };
        self.group(Target::Cell(place, index).to_string(), class, parts).labelled("button", words)
    }

    /// Draws an overwritten entry struck through. Its word stands above it, if it is given a height.
    pub fn struck(self, scene: &ShownScene, mark: &Mark, word: Option<i32>) -> Option<Shape> {
        let Mark::Entry { node, index, epoch, command, label } = mark else { return None };
        let Slot { column: Column { width, .. }, height, .. } = self;
        let was_decided = cell_at(&scene.extras.decided, *index).is_some_and(|it| {
            if it.number.is_empty() { written(&it.label) == *command } else { it.epoch == *epoch }
        });
        let class = format!(
            "cell {} {}{}",
            if was_decided { "ok" } else { "hol" },
            scene.hue(*epoch),
            self.font.class
        );
        let number = epoch.number.to_string();
        let command: &str = if self.font.has_commands { command } else { &number };
        let command = self.font.command.fit(command, width - 40);
        let to = Point::new(width - 30, height / 2);
        let strike = Shape::new("strike", "strike", Point::new(30, height / 2), Form::Line { to });
        let entry = vec![self.back(), self.text("v", 0, &command), strike];
        let mut parts =
            vec![Shape::new("entry", class, Point::default(), Form::Group { parts: entry })];
        if let Some(height) = word {
            let wide = Font::STRONG.width(label) + 80;
            let corner = Point::new((width - wide) / 2, -height);
            let base = Point::new(width / 2, 40 - height / 2);
            parts.push(Shape::new("back", "back", corner, Form::rect(wide, height - 5, 40)));
            parts.push(Shape::text(struck_word_key(*node), "word", base, Anchor::Middle, &**label));
        }
        Some(self.group(format!("struck{node}"), "consequence".to_string(), parts))
    }
}

/// What a node's protocol calls a snapshot.
pub(super) fn snapshot_name(node: &NodeScene) -> &'static str {
    if node.signs() { tr!("checkpoint") } else { tr!("snapshot") }
}

/// The label above the entry at which a term begins, such as "T2". A ballot or a zxid has no letter.
pub(super) fn term_label(scene: &ShownScene, cell: &LogCell, column: Column) -> Shape {
    let is_plain = cell.number == cell.epoch.number.to_string();
    let letter = if is_plain { scene.vocabulary.letter } else { "" };
    let label = Font::CODE.fit(&format!("{letter}{}", cell.number), column.width);

    let class = format!("begins {}", scene.hue(cell.epoch));
    let at = Point::new(column.x + 15, -55);
    Shape::text(format!("begins{}", cell.index), class, at, Anchor::Start, label)
}

/// A sign of inequality, which marks an entry that contradicts another.
fn conflict_tag(at: Point) -> Shape {
    let parts = vec![
        Shape::new("back", "bg", Point::default(), Form::Circle { radius: Length(65) }),
        Shape::path("fg", Point::default(), "M-3-1.500h6M-3 1.500h6M1.500-3.500l-3 7"),
    ];
    Shape::new("unequal", "unequal", at, Form::Group { parts })
}

/// The key of the word above the entry that a node's row shows struck through.
pub(crate) fn struck_word_key(node: usize) -> String {
    format!("struck-word{node}")
}

/// The yellow halo behind a cell that the last step changed.
pub(crate) fn glow(width: i32, height: i32) -> Shape {
    Shape::new("glow", "glow", Point::new(-40, -40), Form::rect(width + 80, height + 80, 80))
}

/// True if a crash would lose this entry, because the node has buffered it or has not fsynced it yet.
pub(super) fn is_in_memory(node: &NodeScene, cell: &LogCell) -> bool {
    let disk = node.disk_view.as_ref().or(node.view.as_ref());
    disk.is_some_and(|disk| {
        cell_at(&disk.log, cell.index).is_none_or(|it| it.number != cell.number)
    })
}

/// A lightning bolt, which marks an entry that a power cut would destroy.
pub(crate) fn memory_tag(at: Point) -> Shape {
    let parts = vec![
        Shape::new("disc", "disc", Point::default(), Form::Circle { radius: Length(70) }),
        Shape::path("bolt", Point::default(), "M1-5-3 .8h2.6L-1 5 3-.8H.4z"),
    ];
    Shape::new("volatile", "volatile", at, Form::Group { parts })
}
