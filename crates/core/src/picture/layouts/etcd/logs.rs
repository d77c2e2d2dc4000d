//! The members' logs under Kubernetes: the tally, and below it the entries around the focused one.

use super::plan::Plan;
use super::{id, notes};
use crate::picture::Shape;
use crate::picture::parts::font::Font;
use crate::picture::parts::key::{Key, Sample};
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::node::{self, latest_view};
use crate::picture::parts::pen::{Pen, row_name_style};
use crate::picture::parts::tally;
use crate::picture::parts::target::Target;
use crate::scene::NodeScene;
use crate::services::etcd::kubernetes::object::{Kind, ObjectWrite};
use quorarium_engine::protocol::command::{CommandKind, written};
use quorarium_engine::protocol::headline::Count;
use quorarium_engine::protocol::inspect::{LogCell, NodeView};
use quorarium_engine::translation::tr;

/// The least width of an entry with its gap, and the width of the marks for hidden entries.
const ENTRY: i32 = 920;
const FOLD: i32 = 320;

/// The height of the line of indexes.
const INDEXES: i32 = 140;

/// The least height of a row whose member is described above its entries.
const WITH_LINE: i32 = 540;

/// The geometry of the logs.
struct Grid {
    /// The area of the entries, without the marks for hidden ones.
    area: Bounds,
    rows: usize,
    /// The number of entries in a row, and the index of the first.
    slots: u64,
    first: u64,
    has_line: bool,
    /// True if there is room to mark the entries after those that are shown.
    has_tail: bool,
}

impl Grid {
    fn new(plan: &Plan) -> Grid {
        let logs = plan.logs;
        let rows = plan.members.len();
        let top = logs.top + INDEXES;
        let area = Bounds { top, bottom: logs.bottom.min(top + 840 * count(rows)), ..logs };
        let has_line = area.pitch(rows) >= WITH_LINE;
        let widest = plan.members.iter().map(|it| name(&plan.scene.nodes[*it]).1).max();
        let names = if has_line { 0 } else { widest.unwrap_or(0) };
        let roles = if !has_line && logs.width() >= 4_400 { 660 } else { 0 };
        let has_tail = logs.width() >= 2_200;
        let (left, right) =
            (logs.left + names + roles + FOLD, logs.right - if has_tail { FOLD } else { 0 });
        let area = Bounds { left, right, ..area };
        Grid {
            area,
            rows,
            slots: (area.width() / ENTRY).max(1) as u64,
            first: 1,
            has_line,
            has_tail,
        }
    }

    /// The area of the entries in a row.
    fn row(&self, row: usize) -> Bounds {
        let (y, pitch) = (self.area.row(row, self.rows), self.area.pitch(self.rows));
        let (y, height) = if self.has_line { (y + 60, pitch - 260) } else { (y, pitch - 40) };
        let half = height.min(400) / 2;
        Bounds { top: y - half, bottom: y + half, ..self.area }
    }

    fn cell(&self, row: usize, index: u64) -> Bounds {
        let pitch = self.area.width() / self.slots as i32;
        let left = self.area.left + pitch * (index - self.first) as i32;
        Bounds { left, right: left + pitch - 40, ..self.row(row) }
    }
}

/// Draws the tally and the logs. The focused entry is the selected one, the counted one, or else the
/// last one that is not routine.
pub(super) fn draw(plan: &Plan, selected: Option<u64>, counts: bool, key: &mut Key, pen: &mut Pen) {
    let views = plan.members.iter().filter_map(|member| latest_view(&plan.scene.nodes[*member]));
    let newest =
        views.max_by_key(|view| view.log.last().map(|last| (last.epoch.number, last.index)));
    let Some(newest) = newest else { return };
    let counted = plan.scene.count.as_ref().filter(|_| counts);
    let usual = plan.scene.index.or(counted.and_then(|count| count.entry));
    let usual = usual.and_then(|index| find(newest, index));
    let usual = usual.or(newest.log.iter().rfind(|it| !is_routine(it))).or(newest.log.last());
    let focus = selected.and_then(|index| find(newest, index)).or(usual);
    let mut grid = Grid::new(plan);
    let ending_at = |index: u64| index.saturating_sub(grid.slots) + 1;
    let [usual, focused] = [usual, focus].map(|it| it.map_or(newest.covered, |it| it.index));
    // Selecting an entry that is already in view moves nothing.
    let is_in_view = (ending_at(usual)..ending_at(usual) + grid.slots).contains(&focused);
    grid.first = ending_at(if is_in_view { usual } else { focused });
    if let Some(counted) = counted {
        pen.0.push(tally::shape(plan.scene, counted, plan.tally));
        pen.0.extend(highlights(plan, &grid, counted));
    }

    for (row, member) in plan.members.iter().enumerate() {
        head(plan, &grid, row, *member, pen);
    }
    let last = newest.log.last().map_or(newest.covered, |it| it.index);
    for index in grid.first..(grid.first + grid.slots).min(last + 1) {
        column(plan, &grid, index, index == focused, pen);
    }

    key.add(Sample::Cell("ok"), tr!("committed"));
    key.add(Sample::Cell("hol"), tr!("not committed"));
}

/// The bands behind the copies of an entry that decided a key moment.
fn highlights(plan: &Plan, grid: &Grid, counted: &Count) -> Vec<Shape> {
    let in_view = grid.first..grid.first + grid.slots;
    let Some(index) = counted.entry.filter(|it| in_view.contains(it)) else { return Vec::new() };

    let band = |(row, _)| {
        let Bounds { left, top, right, bottom } = grid.cell(row, index);
        let area =
            Bounds { left: left - 30, top: top - 30, right: right + 30, bottom: bottom + 30 };
        tally::highlight(format!("decisive{row}"), area)
    };
    let rows = plan.members.iter().enumerate();
    rows.filter(|(_, member)| tally::is_decisive(plan.scene, counted, id(**member)))
        .map(band)
        .collect()
}

/// Draws what belongs to a whole row: the member's name and role, and the marks for the entries that are not shown.
fn head(plan: &Plan, grid: &Grid, row: usize, member: usize, pen: &mut Pen) {
    let (node, area, left) = (&plan.scene.nodes[member], grid.row(row), plan.logs.left);
    let y = area.row(0, 1);
    let (name, indent) = name(node);
    if !node.up {
        let size = (plan.logs.right - area.left + FOLD + 20, area.height() + 40);
        pen.rect("tray", (area.left - FOLD - 20, area.top - 20), size, 60);
    }
    let role = if node.paused { tr!("paused") } else { node::role_name(node) };
    let revision = notes(plan.scene, member).pop();
    if grid.has_line {
        let x = left + indent;
        let words = revision
            .filter(|_| grid.has_tail)
            .map_or(role.to_string(), |it| format!("{role}, {it}"));
        pen.row_name(left, area.top - 60, &name);
        pen.text("lab2", x, area.top - 60, &Font::LABEL.fit(&words, plan.logs.right - x));
    } else {
        pen.row_name(left, y + 50, &name);
        if plan.logs.width() >= 4_400 {
            let (x, revision) = (area.left - FOLD - 660, revision.filter(|_| area.height() >= 240));
            pen.text("lab2", x, if revision.is_some() { y - 20 } else { y + 40 }, role);
            revision.iter().for_each(|it| pen.text("lab2", x, y + 110, &Font::LABEL.fit(it, 640)));
        }
    }
    let Some(view) = latest_view(node) else { return };
    let last = view.log.last().map_or(view.covered, |it| it.index);
    if last == 0 {
        pen.text("lab2", area.left, y + 40, tr!("empty log"));
    }
    let later = (last + 1).saturating_sub(grid.first + grid.slots) * u64::from(grid.has_tail);
    for (hidden, x) in [(last.min(grid.first - 1), area.left - FOLD), (later, area.right)] {
        if hidden > 0 {
            let mut parts = Pen::default();
            parts.rect("c", (x, area.top), (FOLD - 30, area.height()), 40);
            let mark = if hidden < 100 { format!("+{hidden}") } else { "…".to_string() };
            parts.centred("w", x + FOLD / 2 - 20, y + 40, &mark);
            pen.group("cell folded", parts, None, "");
        }
    }
}

/// A member's name, and its width with the space after it.
fn name(node: &NodeScene) -> (String, i32) {
    let name = node::shortened(&node.name, 6);
    let width = row_name_style(&name).1.width(&name);
    (name, width + 50)
}

fn find(view: &NodeView, index: u64) -> Option<&LogCell> {
    view.log.get(index.checked_sub(view.covered + 1)? as usize)
}

/// As much of an entry's label as fits in `width`. A Kubernetes write keeps its most telling words, and a transaction its end.
fn short_label(entry: &LogCell, width: i32) -> String {
    let fits = |text: &str| Font::VALUE.width(text) <= width;
    let label = &entry.label;
    if fits(label) {
        return written(label);
    }
    if let Some(ObjectWrite { verb, kind, name }) = ObjectWrite::of(entry) {
        let two_words = if kind == Kind::Pod { [verb, kind.name()] } else { [kind.name(), name] };
        let choices = [&two_words.join(" "), kind.name()];
        return Font::VALUE.fit(choices.into_iter().find(|text| fits(text)).unwrap_or(name), width);
    }
    match label.rsplit(' ').next().filter(|_| entry.kind == CommandKind::Transaction) {
        Some(last) => Font::VALUE.fit(&format!("txn … {last}"), width),
        None => Font::VALUE.fit(&written(label), width),
    }
}

/// True for a no-op or a write to a Kubernetes Lease, which are too frequent to be of interest.
fn is_routine(entry: &LogCell) -> bool {
    entry.is_noop() || ObjectWrite::of(entry).is_some_and(|write| write.kind == Kind::Lease)
}

fn is_on_disk(node: &NodeScene, entry: &LogCell) -> bool {
    let disk = node.disk_view.as_ref().or(node.view.as_ref());
    disk.is_some_and(|disk| {
        disk.covered >= entry.index
            || find(disk, entry.index).is_some_and(|it| it.epoch == entry.epoch)
    })
}

/// Draws one index on all members.
fn column(plan: &Plan, grid: &Grid, index: u64, is_focused: bool, pen: &mut Pen) {
    let class = if is_focused { "verdict m" } else { "axis m" };
    pen.centred(class, grid.cell(0, index).across(50), grid.area.top - 20, &index.to_string());
    let mut needs_stop = is_focused;
    for (row, member) in plan.members.iter().enumerate() {
        let (node, area, mut parts) =
            (&plan.scene.nodes[*member], grid.cell(row, index), Pen::default());
        let (Some(view), y) = (latest_view(node), area.row(0, 1)) else { continue };
        parts.rect("c", (area.left, area.top), (area.width(), area.height()), 40);
        let found = find(view, index);
        let Some(cell) = found.filter(|cell| is_on_disk(node, cell)) else {
            let says = match found {
                Some(_) => tr!("writing"),
                None if index <= view.covered => tr!("snapshot"),
                None if is_focused && view.covered + view.log.len() as u64 > 0 => tr!("missing"),
                None => continue,
            };
            parts.centred("lab2", area.across(50), y + 40, &Font::LABEL.fit(says, area.width()));
            pen.group("cell none", parts, None, "");
            continue;
        };
        let number = Font::CODE.width(&cell.number) + 60;
        let room = area.width() - number - 20;
        let says = short_label(cell, room);

        parts.text("n", area.left + 40, y + 40, &cell.number);
        parts.centred("v", area.left + number + room / 2, y + 40, &says);
        let known = if cell.committed { tr!(", known to be committed") } else { "" };
        pen.group(
            &plan.scene.cell_class(cell),
            parts,
            Some(Target::Cell(*member, index)),
            &tr!("index {index} on {name}{known}", index, name = node.name, known),
        );
        if std::mem::take(&mut needs_stop) {
            pen.stop_here();
        }
    }
}
