//! Each node's log, in a row next to the node. An entry is solid if the node knows that it is committed, and the row has
//! a mark if the node is counted. An entry that is not on disk yet is only an outline.

use super::layout::{Beside, Layout, Rows, count};
use super::node::latest_view;
use super::stage::Seen;
use super::target::Target;
use super::{Anchor, Form, Length, Point, Shape, count as tally, hue, node, values};
use crate::language::{lookup, tr};
use crate::protocol::cluster::NodeId;
use crate::protocol::command::written;
use crate::protocol::headline::Count;
use crate::protocol::inspect::LogCell;
use crate::session::scene::{NodeScene, Scene};

/// The width of a letter of a command, and of an entry's number.
const LETTER: i32 = 76;
const SMALL: i32 = 74;

/// The total padding around and between the command and the number.
const AROUND: i32 = 170;

/// The gap between two entries.
const GAP: i32 = 30;

/// The maximum width of an entry with its gap, and the number of entries that should fit if possible.
const WIDEST: i32 = 900;
const FEWEST: i32 = 3;

/// The width of an entry on a narrow stage, including its gap. It fits "no-op" without its number.
const PACKED: i32 = 490;

/// The number of letters beyond which an entry gets no wider.
const LETTERS: i32 = 9;

/// The radius of a mark.
const MARK: i32 = 160;
const MARK_NARROW: i32 = 110;

/// The entries that are drawn, and their positions.
struct Columns {
    first: u64,
    last: u64,
    left: i32,
    /// The end of the space for the entries.
    right: i32,
    pitch: i32,
}

/// All rows. They show the ends of the logs, unless an entry farther back is selected.
pub fn shapes(scene: &Scene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let Seen { selected, before } = seen;
    match layout.beside {
        Beside::All | Beside::Logs => {}
        Beside::Writes => return writes(scene, layout.rows),
        Beside::Nothing => return Vec::new(),
    }
    let mut all = if layout.is_partitioned() { Vec::new() } else { lines(scene, layout.rows) };
    let counted = scene.count.as_ref().filter(|_| layout.beside == Beside::All);
    let columns = Columns::new(scene, layout, selected);
    let stop = columns.stop(scene, selected);
    all.push(columns.head(layout));
    all.extend(values::shapes(scene, before, layout, columns.right));
    let nodes = scene.nodes.iter().enumerate();
    all.extend(
        nodes.map(|(place, node)| columns.row(scene, place, node, layout.rows, (before, stop))),
    );
    if let Some(counted) = counted {
        let nodes = 0..scene.nodes.len();
        all.extend(nodes.filter_map(|place| mark(scene, (counted, before), place, layout)));
        if !layout.partition.replaces_count() {
            all.extend(tally::shapes(scene, counted, layout));
        }
    }
    all
}

/// The side of a square, and the distance from one to the next.
const SQUARE: i32 = 170;
const APART: i32 = 220;

/// Each node's last writes as squares, which are solid if the node knows that they are committed.
fn writes(scene: &Scene, rows: Rows) -> Vec<Shape> {
    let (left, right) = rows.log;
    let fit = usize::try_from((right - left) / APART).unwrap_or_default();
    let longest = scene.nodes.iter().map(|node| log(node).len()).max().unwrap_or_default();
    let row = |(place, node): (usize, &NodeScene)| {
        let log = log(node).iter().filter(|cell| !cell.is_noop());
        let square = |(column, cell): (usize, &LogCell)| {
            let side = Length(SQUARE);
            let form = Form::Rect { width: side, height: side, corner: Length(40) };
            let back = vec![Shape::new("back", "c", Point::default(), form)];
            let sure = if cell.committed { "ok" } else { "hol" };
            let at = Point::new(left + APART * count(column), 0);
            let class = format!("cell {sure} {}", hue(cell.epoch));
            Shape::new(format!("write{}", cell.index), class, at, Form::Group { parts: back })
        };
        let parts = log.skip(longest.saturating_sub(fit)).enumerate().map(square).collect();
        let class = if node.up { "row" } else { "row gone" };
        let at = Point::new(0, rows.middle(place) - SQUARE / 2);
        Shape::new(format!("log-{place}"), class, at, Form::Group { parts })
    };
    let at = Point::new(left, rows.first - SQUARE / 2 - 120);
    let title = Shape::text("title", "lab2", at, Anchor::Start, tr!("each square is a write"));
    std::iter::once(title).chain(scene.nodes.iter().enumerate().map(row)).collect()
}

/// Describes all logs as text.
pub fn describe(scene: &Scene) -> String {
    let decided = lookup(scene.vocabulary.decided);
    let words = |node: &NodeScene| {
        let log = node.view.as_ref().map_or(&[][..], |view| &view.log);
        let committed = log.iter().filter(|cell| cell.committed).count();
        let entries: Vec<String> =
            log.iter().map(|cell| format!("{} {}", cell.index, cell.name())).collect();
        match (&node.view, log.len()) {
            (None, _) => tr!("{name} has crashed.", name = node.name),
            (Some(_), 0) => tr!("{name}: empty.", name = node.name),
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
    format!("{} {}", tr!("Logs."), rows.join(" "))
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

/// True if a crash would lose this entry, because the node has buffered it or has not fsynced it yet.
fn is_in_memory(node: &NodeScene, cell: &LogCell) -> bool {
    let is_same = |it: &LogCell| (it.index, &it.number) == (cell.index, &cell.number);
    let disk = node.disk_view.as_ref().or(node.view.as_ref());
    disk.is_some_and(|disk| !disk.log.iter().rev().any(is_same))
}

fn log(node: &NodeScene) -> &[LogCell] {
    latest_view(node).map_or(&[], |view| &view.log)
}

/// Thin lines between the rows, where they are far from their nodes.
fn lines(scene: &Scene, rows: Rows) -> Vec<Shape> {
    let Some(left) = rows.role else { return Vec::new() };
    let line = |row: usize| {
        let at = Point::new(left, rows.middle(row) - rows.pitch / 2);
        let to = Point::new(rows.mark + MARK, at.y.0);
        Shape::new(format!("line{row}"), "between", at, Form::Line { to })
    };
    (1..scene.nodes.len()).map(line).collect()
}

impl Columns {
    fn new(scene: &Scene, layout: &Layout, selected: Option<Target>) -> Columns {
        let entries = || scene.nodes.iter().filter_map(latest_view).flat_map(|view| &view.log);
        let needs = |cell: &LogCell| {
            let letters = |text: &str| count(text.chars().count());
            SMALL * letters(&cell.number) + LETTER * letters(&cell.label).min(LETTERS)
        };
        let (left, right) = layout.rows.log;
        let right = right - values::width(scene, layout);
        let needed = match layout.frame.is_narrow() {
            // Entries that show only their terms are packed tightly, so that an exercise's whole log fits.
            _ if entries().any(|cell| cell.label.is_empty())
                && entries().all(|cell| cell.label.is_empty()) =>
            {
                GAP + AROUND / 2 + entries().map(needs).max().unwrap_or_default()
            }
            true => PACKED,
            false => AROUND + GAP + entries().map(needs).max().unwrap_or_default(),
        };
        // At least one entry is always shown, and the entries are widened to fill the available space.
        let ends = scene.nodes.iter().map(end);
        let last = ends.max().unwrap_or_default();
        let room = right - left + GAP;
        let there = i32::try_from(last).unwrap_or(i32::MAX).max(FEWEST);
        let fit = (room / needed).clamp(1, there);
        let pitch = (room / fit).min(WIDEST);
        let fit = u64::try_from(fit).unwrap_or(1);
        let counted = scene.count.as_ref().and_then(|counted| counted.entry);
        let wanted = match selected {
            Some(Target::Cell(_, index)) => Some(index),
            _ => scene.extras.index.or(counted),
        };
        let first = (last + 1).saturating_sub(fit).max(1).min(wanted.unwrap_or(last).max(1));
        Columns { first, last: last.min(first + fit - 1), left, right, pitch }
    }

    /// The entry at which the Tab key stops: the selected one, otherwise the last that is drawn.
    fn stop(&self, scene: &Scene, selected: Option<Target>) -> Option<Target> {
        let is_drawn = |node: &NodeScene, index: u64| {
            (self.first..=self.last).contains(&index)
                && latest_view(node).is_some_and(|view| view.log.iter().any(|it| it.index == index))
        };
        let is_there = |target: &Target| match target {
            Target::Cell(place, index) => {
                scene.nodes.get(*place).is_some_and(|node| is_drawn(node, *index))
            }
            _ => false,
        };
        let all = (self.first..=self.last)
            .rev()
            .flat_map(|index| (0..scene.nodes.len()).map(move |place| Target::Cell(place, index)));
        selected.into_iter().chain(all).find(is_there)
    }

    fn x(&self, index: u64) -> i32 {
        self.left + self.pitch * i32::try_from(index.saturating_sub(self.first)).unwrap_or_default()
    }

    /// The indexes.
    fn head(&self, layout: &Layout) -> Shape {
        let rows = layout.rows;
        let base = rows.first - rows.cell() / 2 - 90;
        let index = |index: u64| {
            let at = Point::new(self.x(index) + (self.pitch - GAP) / 2, base);
            Shape::text(format!("index{index}"), "axis m", at, Anchor::Middle, index.to_string())
        };
        let mut parts: Vec<Shape> = (self.first..=self.last).map(index).collect();
        if let Some(left) = rows.role.filter(|_| self.first > 1) {
            let earlier = tr!("{count} earlier", count = self.first - 1);
            parts.push(Shape::text(
                "earlier",
                "lab2",
                Point::new(left, base),
                Anchor::Start,
                earlier,
            ));
        }
        Shape::new("head", "", Point::default(), Form::Group { parts })
    }

    fn row(
        &self,
        scene: &Scene,
        place: usize,
        node: &NodeScene,
        rows: Rows,
        (before, stop): (Option<&Scene>, Option<Target>),
    ) -> Shape {
        let log = log(node);
        let had = before.and_then(|scene| scene.nodes.get(place)).map(self::log);
        let is_new = |cell: &LogCell| {
            had.is_some_and(|had| {
                !had.iter().any(|it| (it.index, &it.number) == (cell.index, &cell.number))
            })
        };
        let end = self::end(node);
        let height = rows.cell();
        let cell = |index: u64| {
            let found = buffered(node).iter().chain(log).rfind(|cell| cell.index == index);
            let mut shape = self.cell(scene, place, found, index, height);
            if found.is_some_and(is_new) {
                shape.class.push_str(" new");
            }
            if let Some(label) = &mut shape.label {
                label.is_tab_stop = stop.is_some_and(|stop| shape.key == stop.to_string());
            }
            shape
        };
        let mut parts: Vec<Shape> = (self.first..=self.last.min(end)).map(cell).collect();
        if 0 < end && end < self.first {
            // The log is not empty, but it ends before the first visible index.
            let at = Point::new(self.left, height / 2 + 44);
            let says = if rows.role.is_some() { tr!("ends at") } else { tr!("up to") };
            let last = log.last().map(|cell| format!(": {}", written(cell.name())));
            let letters = usize::try_from((self.right - self.left) / 66).unwrap_or_default();
            let says =
                node::shortened(&format!("{says} {end}{}", last.unwrap_or_default()), letters);
            parts.push(Shape::text("end", "lab2", at, Anchor::Start, says));
        }
        if let Some(view) = node.view.as_ref().filter(|_| self.last == 0 && scene.code.is_some()) {
            // Until there are entries, a learner's node shows the variables that explain an election.
            let letters = usize::try_from((self.right - self.left) / LETTER).unwrap_or_default();
            let (at, says) = (Point::new(self.left, height / 2 + 44), view.card.join(", "));
            parts.push(Shape::text(
                "card",
                "lab2 m",
                at,
                Anchor::Start,
                node::shortened(&says, letters),
            ));
        }
        let class = if node.up { "row" } else { "row gone" };
        let at = Point::new(0, rows.middle(place) - height / 2);
        Shape::new(format!("log-{place}"), class, at, Form::Group { parts })
    }

    /// Draws an entry, with its number in the corner and its command centered in the remaining space. If only one fits, the
    /// command wins, because the color already shows the number. An entry without a command shows only its number, and a
    /// missing entry is drawn as a gap.
    fn cell(
        &self,
        scene: &Scene,
        place: usize,
        cell: Option<&LogCell>,
        index: u64,
        height: i32,
    ) -> Shape {
        let (width, base) = (self.pitch - GAP, height / 2 + 44);
        let form = Form::Rect { width: Length(width), height: Length(height), corner: Length(40) };
        let mut parts = vec![Shape::new("back", "c", Point::default(), form)];
        let at = Point::new(self.x(index), 0);
        let Some(cell) = cell else {
            let middle = Point::new(width / 2, base);
            let is_saved = index <= covered(&scene.nodes[place]);
            let (text, class) = match is_saved {
                true if width >= 560 => (tr!("snapshot"), "cell none saved"),
                true => ("…", "cell none saved"),
                false => (tr!("empty"), "cell none"),
            };
            parts.push(Shape::text("label", "lab2", middle, Anchor::Middle, text));
            return Shape::new(format!("none{index}"), class, at, Form::Group { parts });
        };
        let node = &scene.nodes[place];
        let command = written(&cell.label);
        let letters = |number: i32| {
            usize::try_from((width - number - AROUND + 40) / LETTER).unwrap_or_default().max(1)
        };
        let number = SMALL * count(cell.number.chars().count());
        let fits = |number: i32| letters(number) >= command.chars().count();
        let is_alone = command.is_empty() || (fits(-50) && !fits(number));
        let number = if is_alone { -50 } else { number };
        let seen = node::shortened(&command, letters(number));
        if !is_alone {
            let corner = Point::new(60, base);
            parts.push(Shape::text("term", "n", corner, Anchor::Start, &*cell.number));
        }
        let middle = Point::new((width + number + 50) / 2, base);
        let label = if command.is_empty() { &cell.number } else { &seen };
        parts.push(Shape::text("label", "v", middle, Anchor::Middle, &**label));
        let sure = if cell.committed { "ok" } else { "hol" };
        let in_memory = is_in_memory(node, cell);
        let class = format!("cell {} {}", if in_memory { "memory" } else { sure }, hue(cell.epoch));
        let vocabulary = &scene.vocabulary;
        let known = match cell.committed {
            true => tr!(", known to be {decided}", decided = lookup(vocabulary.decided)),
            false => String::new(),
        };
        // Speech control matches the visible words, so they come first, followed by any text that did not fit.
        let whole = if seen == command { String::new() } else { format!(", {command}") };
        let words = tr!(
            "{number} {command}, {place} {index} on {node}, {epoch} {number}",
            number = cell.number,
            command = seen + &whole,
            place = lookup(vocabulary.place),
            index,
            node = node.name,
            epoch = lookup(vocabulary.epoch)
        ) + &known
            + if in_memory { tr!(", not on disk yet") } else { "" };
        let key = Target::Cell(place, index).to_string();
        Shape::new(key, class, at, Form::Group { parts }).labelled("button", words)
    }
}

/// The mark of a counted node, which is solid if the counting node knows about it.
fn mark(
    scene: &Scene,
    (counted, before): (&Count, Option<&Scene>),
    place: usize,
    layout: &Layout,
) -> Option<Shape> {
    let node = NodeId(u8::try_from(place).ok()?);
    let (is_known, is_unheard) = (counted.known.contains(node), counted.unheard.contains(node));
    if !is_known && !is_unheard {
        return None;
    }
    let rows = layout.rows;
    let radius =
        Length(if layout.frame.is_narrow() { MARK_NARROW } else { MARK }.min(rows.pitch * 2 / 5));
    let mut parts = vec![Shape::new("back", "c", Point::default(), Form::Circle { radius })];
    if is_known {
        let data = "M-5 .5-1.500 4 5-3.500".to_string();
        parts.push(Shape::new("tick", "sign", Point::default(), Form::Path { data }));
    }
    let epoch = latest_view(&scene.nodes[place]).map(|view| view.epoch).unwrap_or_default();
    let same = before
        .and_then(|scene| scene.count.as_ref())
        .filter(|it| (it.kind, &it.what) == (counted.kind, &counted.what));
    let is_new = is_known && same.is_some_and(|before| !before.known.contains(node));
    let (sure, new) = (if is_known { "ok" } else { "hol" }, if is_new { " new" } else { "" });
    let class = format!("cell mark {sure} {}{new}", hue(epoch));
    let at = Point::new(rows.mark, rows.middle(place));
    Some(Shape::new(format!("mark-{place}"), class, at, Form::Group { parts }))
}
