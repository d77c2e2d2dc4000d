//! The lower half of etcd's stage: the focused log entry on each member, the entries before it, and how many disks have
//! it.

use super::{LINE, Pen, Plan, fitted, id};
use crate::language::tr;
use crate::protocol::command::{CommandKind, written};
use crate::protocol::headline::{capitalised, in_words};
use crate::protocol::inspect::{LogCell, NodeView};
use crate::render::count::bracket;
use crate::render::layout::{Rows, count};
use crate::render::node::{self, latest_view};
use crate::render::target::Target;
use crate::render::{hue, px};
use crate::services::etcd::kubernetes::object::{Kind, ObjectWrite};
use crate::session::scene::NodeScene;

/// The widths of an earlier entry with its gap, and of a member's role.
const EARLIER: i32 = 104;
const ROLE: i32 = 104;

/// Draws the logs. The focused entry is the selected one, or else the last one that is not routine.
pub(super) fn draw(plan: &Plan, selected: Option<u64>, counts: bool, pen: &mut Pen) {
    let nodes = &plan.scene.nodes;
    let has_roles = plan.gutter.0 - plan.ring >= ROLE && plan.pitch >= 2 * LINE;
    if plan.width >= 1_000 || plan.top > 220 {
        pen.text("role now", plan.margin, plan.top - 2, "etcd");
    }
    for (row, member) in plan.members.iter().enumerate().filter(|_| has_roles) {
        let (node, x, y) = (&nodes[*member], plan.ring + 12, plan.row(row));
        pen.text(
            if node.leads() { "role now" } else { "role" },
            x,
            y - 2,
            &node::role(node).to_ascii_lowercase(),
        );
        pen.text(
            "lab2",
            x,
            y + 14,
            if node.paused { tr!("paused") } else { plan.notes(*member).pop().unwrap_or("") },
        );
    }
    let views = plan.members.iter().filter_map(|member| latest_view(&nodes[*member]));
    let Some(newest) =
        views.max_by_key(|view| view.log.last().map(|last| (last.epoch.number, last.index)))
    else {
        return;
    };
    let entry = selected
        .and_then(|index| find(newest, index))
        .or_else(|| newest.log.iter().rfind(|it| !is_routine(it)));
    let first = plan.ring + if has_roles { ROLE + 16 } else { 0 };
    let Some((entry, last)) = entry.or(newest.log.last()).zip(newest.log.last()) else {
        return empty(plan, if plan.apis.is_empty() { first + 14 } else { plan.gutter.1 }, pen);
    };
    // A short log starts next to its members, unless the API servers' lines fix the position of the focused entry.
    let earlier = ((plan.gutter.0 - first) / EARLIER).min((entry.index - 1).min(99) as i32);
    let shift = if plan.apis.is_empty() { plan.gutter.0 - first - EARLIER * earlier } else { 0 };
    let gutter = (plan.gutter.0 - shift, plan.gutter.1 - shift);
    for before in 1..=earlier {
        column(
            plan,
            entry.index - before as u64,
            (gutter.0 - EARLIER * before + 4, EARLIER - 4),
            false,
            pen,
        );
    }
    let width = (plan.width - plan.gutter.1 - if plan.is_narrow { 120 } else { 170 })
        .clamp(24, plan.width / 8 + 60);
    column(plan, entry.index, (gutter.1, width), true, pen);
    if counts {
        tally(plan, newest, entry, last.index - entry.index, gutter.1 + width, pen);
    }
}

/// Marks the place of each member's log until the log has an entry.
fn empty(plan: &Plan, left: i32, pen: &mut Pen) {
    let height = (plan.pitch * 7 / 8).min(52);
    for row in (0..plan.members.len()).filter(|_| height >= 14) {
        let (y, mut parts) = (plan.row(row), Pen::default());
        parts.rect("c", (left, y - height / 2), (EARLIER + 20, height), 4);
        parts.centred("lab2", left + EARLIER / 2 + 10, y + 4, tr!("empty log"));
        pen.group("cell none", parts, None, "");
    }
}

fn find(view: &NodeView, index: u64) -> Option<&LogCell> {
    view.log.get(index.checked_sub(view.covered + 1)? as usize)
}

/// As much of an entry's label as fits in `width`. A Kubernetes write keeps its most telling words, and a transaction its end.
fn short_label(entry: &LogCell, width: i32) -> String {
    let fits = |text: &str| fitted(text, width) == text;
    let label = &entry.label;
    if fits(label) {
        return written(label);
    }
    if let Some(ObjectWrite { verb, kind, name }) = ObjectWrite::of(entry) {
        let two_words = if kind == Kind::Pod { [verb, kind.name()] } else { [kind.name(), name] };
        let choices = [&two_words.join(" "), kind.name()];
        return fitted(choices.into_iter().find(|text| fits(text)).unwrap_or(name), width);
    }
    match label.rsplit(' ').next().filter(|_| entry.kind == CommandKind::Transaction) {
        Some(last) => fitted(&format!("txn … {last}"), width),
        None => fitted(&written(label), width),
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

/// Draws one index on all members. An entry is solid if the member knows that it is committed.
fn column(plan: &Plan, index: u64, (left, width): (i32, i32), is_focused: bool, pen: &mut Pen) {
    let (middle, height) = (left + width / 2, (plan.pitch * 7 / 8).min(52));
    pen.centred("axis m", middle, plan.row(0) - height / 2 - 5, &index.to_string());
    let mut needs_stop = is_focused;
    for (row, member) in plan.members.iter().enumerate() {
        let (node, y, mut parts) = (&plan.scene.nodes[*member], plan.row(row), Pen::default());
        let Some(view) = latest_view(node) else { continue };
        parts.rect("c", (left, y - height / 2), (width, height), 4);
        let found = find(view, index);
        let Some(cell) = found.filter(|cell| is_on_disk(node, cell)) else {
            let says = match found {
                Some(_) => tr!("writing"),
                None if index <= view.covered => tr!("snapshot"),
                None => tr!("missing"),
            };
            if height >= 14 {
                parts.centred("lab2", middle, y + 4, &fitted(says, width));
            }
            pen.group("cell none", parts, None, "");
            continue;
        };
        let room = width - 24;
        let says = short_label(cell, room);
        if height >= 14 {
            parts.text("n", left + 5, y + 4, &cell.number);
            let is_large = is_focused && height >= 30 && 10 * count(says.len()) <= room;
            parts.centred(if is_large { "v large" } else { "v" }, middle + 7, y + 5, &says);
        }
        let (sure, known) =
            if cell.committed { ("ok", tr!(", known to be committed")) } else { ("hol", "") };
        pen.group(
            &format!("cell {sure} {}", hue(cell.epoch)),
            parts,
            Some(Target::Cell(*member, index)),
            &tr!("index {index} on {name}{known}", index, name = node.name, known),
        );
        if std::mem::take(&mut needs_stop) {
            pen.stop_here();
        }
    }
}

/// Draws a bracket around the voters that have an entry on disk, and says whether they are a quorum.
fn tally(plan: &Plan, newest: &NodeView, entry: &LogCell, later: u64, left: i32, pen: &mut Pen) {
    let Some(members) = &newest.members else { return };
    let (voters, mut holding, mut running) = (members.voters(), Vec::new(), Vec::new());
    let mut is_committed = plan.view.commits.last().is_some_and(|(index, _)| *index >= entry.index);
    for (row, member) in plan.members.iter().enumerate() {
        let node = &plan.scene.nodes[*member];
        let y = voters.contains(id(*member)).then_some(px(plan.row(row)).0);
        holding.extend(y.filter(|_| is_on_disk(node, entry)));
        running.extend(y.filter(|_| node.up));
        is_committed |= node
            .view
            .as_ref()
            .and_then(|view| find(view, entry.index))
            .is_some_and(|it| it.committed);
    }
    // Once the entry is committed, what matters is whether enough members are up to commit the next one.
    let counts_members = is_committed && running.len() < voters.len();
    let (rows, what) =
        if counts_members { (running, tr!("up")) } else { (holding, tr!("on disk")) };
    pen.0.extend(bracket(
        &rows,
        Rows { mark: px(left - 17).0, bracket: px(left + 14).0, ..Rows::between(0, 0, 1) },
    ));
    let (x, y) = (
        left + if plan.is_narrow { 22 } else { 36 },
        (plan.row(0) + plan.row(plan.members.len() - 1)) / 2,
    );
    let (number, needed) =
        (tr!("{have} of {all}", have = rows.len(), all = voters.len()), voters.len() / 2 + 1);
    let is_tight = plan.width - x < 350;
    let state = if is_committed { tr!("committed") } else { tr!("not committed") };
    let verdict = match counts_members || (!is_committed && rows.len() < needed) {
        true if !members.is_joint() => tr!("{n} needed.", n = capitalised(&in_words(needed))),
        _ if is_tight => capitalised(state) + ".",
        _ => tr!("Entry {index} is {state}.", index = entry.index, state),
    };
    if is_tight {
        pen.text("of small", x, y - 4, &number);
        pen.text("lab2", x, y + 16, what);
        return pen.text("enough small", x, y + 32, &verdict);
    }
    pen.text("of", x, y, &format!("{number} {what}"));
    pen.text("enough large", x, y + 28, &verdict);
    if later > 0 {
        pen.text(
            "lab2",
            x,
            y + 48,
            &tr!("The log continues up to index {index}.", index = entry.index + later),
        );
    }
}
