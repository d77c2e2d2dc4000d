//! The upper half without Kubernetes: the clients, and beside them the revisions, the keys and the leases.

use super::{LINE, Pen, Plan, at, fitted};
use crate::language::tr;
use crate::render::count::wrapped;
use crate::render::layout::{Layout, count};
use crate::render::node;
use crate::services::etcd::store::Store;

/// The widths of a revision on the ruler, and of a column of numbers.
const TICK: i32 = 36;
const NUMBER: i32 = 64;
/// The height of a row of the table.
const ROW: i32 = 24;

/// The left edge of the table.
fn left(plan: &Plan) -> i32 {
    if plan.is_narrow { 156 } else { plan.ring + 124 }
}

/// The center of a client, and its available width. Clients are staggered if they do not fit side by side.
fn client(plan: &Plan, place: usize) -> (i32, i32, i32) {
    let (room, clients) = (left(plan) - plan.margin - 12, count(plan.clients.len()));
    let width = (room / clients).min(plan.ring - plan.margin);
    let up = if width < 2 * plan.radius + 4 { 44 * count(place % 2) } else { 0 };
    (plan.margin + width * count(place) + width / 2, (plan.top * 45 / 100).min(130) - up, width)
}

pub(super) fn place(plan: &Plan, layout: &mut Layout) {
    for (place, node) in plan.clients.iter().enumerate() {
        let (x, y, _) = client(plan, place);
        layout.places[*node] = at(x, y);
    }
}

/// Draws the clients and the table. The table shows the store after the selected entry, or else after all committed
/// entries.
pub(super) fn draw(plan: &Plan, selected: Option<u64>, pen: &mut Pen) {
    for (place, node) in plan.clients.iter().enumerate() {
        let (x, y, width) = client(plan, place);
        let mut lines = wrapped(&node::doing(&plan.scene.nodes[*node]), (width / 8) as usize);
        for note in plan.notes(*node) {
            lines.push(note.to_string());
        }
        let base = y - plan.radius - 16;
        lines.truncate(if width < 90 { 0 } else { ((base + 8) / LINE) as usize });
        for (up, line) in lines.iter().rev().enumerate() {
            pen.centred("lab2 m", x, base - LINE * count(up), &fitted(line, width - 4));
        }
    }
    if plan.clients.is_empty() {
        pen.text("role now", plan.margin, 28, tr!("Clients"));
        pen.text("lab2", plan.margin, 48, tr!("No requests yet."));
    }
    let store = &plan.view.store;
    let shown = selected.map_or(store.revision(), |index| plan.view.revision_at(index));
    let (left, right) = (left(plan), (plan.width - plan.margin).min(left(plan) + 700));
    ruler(plan, shown, (left, right), pen);
    let mut bottom = plan.top - 22;
    for (member, id, rest) in plan.view.leases.iter().take(if plan.is_small { 1 } else { 3 }) {
        let ttl = store.lease(*id).map_or(1, |lease| lease.ttl.0);
        let bar = (right - left - 170).clamp(16, 200);
        pen.rect("drain", (left, bottom - 12), (bar, 10), 3);
        pen.rect(
            "drain left",
            (left, bottom - 12),
            ((bar as u64 * rest.0.min(ttl) / ttl) as i32, 10),
            3,
        );
        pen.text(
            "lab2",
            left + bar + 8,
            bottom - 3,
            &tr!(
                "lease {id}: {left} ms at {member}",
                id,
                left = rest.0 / 1_000,
                member = plan.scene.nodes[member.index()].name
            ),
        );
        bottom -= LINE;
    }
    // If the clients' text does not fit next to them, it goes below the keys.
    for client in plan.clients.iter().rev().filter(|_| client(plan, 0).2 < 90) {
        let node = &plan.scene.nodes[*client];
        if bottom > 62 + ROW + LINE {
            pen.text(
                "lab2 m",
                left,
                bottom - 3,
                &fitted(&format!("{} {}", node.name, node::doing(node)), right - left),
            );
            bottom -= LINE;
        }
    }
    match shown < store.compacted {
        true => pen.text("lab2", left, 60, tr!("This revision was compacted.")),
        false => table(plan, &store.at(shown), (left, right), bottom, pen),
    }
}

/// Draws the revisions around the one that is shown. Each one represents the entry that created it.
fn ruler(plan: &Plan, shown: u64, (left, right): (i32, i32), pen: &mut Pen) {
    let store = &plan.view.store;
    // A restore can bump the revision to a number with many digits.
    let tick = TICK.max(8 * count(store.revision().to_string().len()) + 4);
    let room = ((right - left - 60) / tick).max(1) as u64;
    pen.text("lab2", left, 28, tr!("revision"));
    let last = store.revision().min((shown + room / 2).max(room));
    for (place, revision) in (last.saturating_sub(room) + 1..=last).enumerate() {
        let (x, mut parts) = (left + 60 + tick * count(place), Pen::default());
        parts.rect("c", (x, 12), (tick - 3, ROW), 4);
        parts.centred("m", x + tick / 2 - 1, 28, &revision.to_string());
        let (class, what) = match revision {
            _ if revision == shown => ("cell item now", tr!("displayed revision")),
            _ if revision < store.compacted => ("cell item compacted", tr!("compacted revision")),
            _ => ("cell item", tr!("revision")),
        };
        pen.group(class, parts, plan.entry_of(revision), what);
    }
}

/// Draws the keys. If they do not all fit, it shows those up to the most recently changed key.
fn table(plan: &Plan, store: &Store, (left, right): (i32, i32), bottom: i32, pen: &mut Pen) {
    let numbers = if right - left < 420 { 0 } else { 4 };
    let wide = (right - left - NUMBER * numbers) / 2;
    let row = |pen: &mut Pen, class: &str, y: i32, texts: [&str; 6]| {
        for (column, text) in (0..2 + numbers).zip(texts) {
            pen.text(
                class,
                left + 6 + wide * column.min(2) + NUMBER * (column - 2).max(0),
                y,
                &fitted(text, wide - 8),
            );
        }
    };
    let room = ((bottom - 62) / ROW).max(1) as usize;
    let title = match store.keys.len() {
        all if all > room => tr!("{room} of {all} keys", room, all),
        _ => tr!("key").to_string(),
    };
    row(pen, "lab2", 56, [&title, tr!("value"), "create", "mod", "version", "lease"]);
    if store.keys.is_empty() {
        let mut parts = Pen::default();
        parts.rect("c", (left, 62), (right - left, ROW), 0);
        parts.text("lab2", left + 6, 78, tr!("No keys."));
        pen.group("cell none", parts, None, "");
    }
    let changed = store.keys.iter().position(|key| key.modified == store.revision()).unwrap_or(0);
    for (place, key) in
        store.keys.iter().skip((changed + 1).saturating_sub(room)).take(room).enumerate()
    {
        let (y, mut parts) = (62 + ROW * count(place), Pen::default());
        parts.rect("c", (left, y), (right - left, ROW), 0);
        let number = |number: u64| if number == 0 { String::new() } else { number.to_string() };
        row(
            &mut parts,
            "m",
            y + 16,
            [
                &key.key,
                &key.value,
                &number(key.create),
                &number(key.modified),
                &number(key.version),
                &number(key.lease),
            ],
        );
        pen.group(
            if key.modified == store.revision() { "cell item now" } else { "cell item" },
            parts,
            plan.entry_of(key.modified),
            "key",
        );
    }
}
