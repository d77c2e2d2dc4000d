//! etcd's data without Kubernetes: the revisions, the keys, the leases, and each client's requests
//! and watches.

use super::{entry_of, notes, view};
use crate::picture::layouts::service::Data;
use crate::picture::layouts::service::lines::{self, LIST_MAX, Lines, TITLE};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::node;
use crate::picture::parts::pen::Pen;
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::services::etcd::store::{KeyValue, Store};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::swarm::LEADER_COMPLETENESS;
use quorarium_engine::translation::tr;

pub(in crate::picture) static KEYS: Data = Data {
    draw,
    least_height: |_| RULER + COLUMNS + ROW + NOTE,
    outranks_logs: |_| false,
    server_of: |scene, client| {
        let mut connections = view(scene).connections.iter();
        connections.rfind(|(from, _)| from.index() == client).map(|(_, server)| server.index())
    },
    status_of: |scene, client| node::doing(&scene.nodes[client]),
};

/// The widths of a revision on the ruler, and of a column of numbers.
const TICK: i32 = 320;
const NUMBER: i32 = 360;

/// The heights of the ruler, the names of the columns, a key, and a line of text.
const RULER: i32 = 260;
const COLUMNS: i32 = 170;
const ROW: i32 = 220;
const NOTE: i32 = 180;

enum Line<'s> {
    Title(&'static str, &'static str),
    Ruler,
    Columns,
    Key(&'s KeyValue),
    /// A lease, with the leader that tracks it and the time that it has left there.
    Lease(NodeId, u64, Micros),
    /// What a client has asked for, or what it watches.
    Client(&'s str, String),
    Note(String),
}

/// Draws the store after the selected entry, or else after all committed entries. Once a leader
/// has lost committed entries, it draws what the cluster serves instead.
fn draw(scene: &ShownScene, selected: Option<Target>, area: Bounds, pen: &mut Pen) {
    let view = view(scene);
    let has_lost_entries = scene.broken.contains(&LEADER_COMPLETENESS);
    let served = view.served.as_ref().filter(|_| has_lost_entries);
    let latest = served.unwrap_or(&view.store);

    // The indexes of the revisions are known only for the committed history.
    let revision = match selected {
        Some(Target::Cell(_, index)) if served.is_none() => view.revision_at(index),
        _ => latest.revision(),
    };
    let store = (revision >= latest.compacted).then(|| latest.at(revision));

    let mut lines = Lines::new();
    let source = if served.is_some() { tr!("as served") } else { tr!("as committed") };
    lines.add(15, TITLE, Line::Title(tr!("Keys"), source));
    lines.add(4, RULER, Line::Ruler);
    add_keys(store.as_ref(), &mut lines);
    add_members(scene, &mut lines);
    add_leases(scene, &mut lines);
    add_clients(scene, &mut lines);

    let placed = lines.fit(area);
    let keys = store.as_ref().map_or(&[][..], |it| &it.keys);
    let shown = placed.iter().filter(|(line, _)| matches!(line, Line::Key(_))).count();
    let has_leases = keys.iter().any(|key| key.lease > 0);
    let table = Table { scene, revision, has_leases };
    for (line, area) in &placed {
        let base = area.bottom - 50;
        match line {
            Line::Title(title, note) => lines::title(title, note, *area, pen),
            Line::Ruler => ruler(scene, latest, revision, *area, pen),
            Line::Columns => table.columns(keys.len() - shown, *area, pen),
            Line::Key(key) => table.key(key, *area, pen),
            Line::Lease(leader, id, left) => lease(scene, *leader, *id, *left, *area, pen),
            Line::Client(name, text) => {
                pen.text("verdict m", area.left, base, name);
                pen.text("remark", area.left + 220, base, &shortened(text, area.width() - 220));
            }
            Line::Note(text) => {
                pen.text("lab2", area.left, base, &Font::LABEL.fit(text, area.width()))
            }
        }
    }
}

/// The rank of an item in a list. The first item has its own, and the others take turns with those
/// of the other lists.
fn rank(first: usize, item: usize) -> usize {
    if item == 0 { first } else { 10 + 2 * item }
}

/// Adds the keys in their order. The most recently changed ones are the last to be left out.
fn add_keys<'s>(store: Option<&'s Store>, lines: &mut Lines<Line<'s>>) {
    let Some(store) = store else {
        return lines.add(0, ROW, Line::Note(tr!("This revision was compacted.").to_string()));
    };
    if store.keys.is_empty() {
        return lines.add(0, ROW, Line::Note(tr!("No keys.").to_string()));
    }

    let mut newest: Vec<usize> = (0..store.keys.len()).collect();
    sort_by_number(&mut newest, |index| u64::MAX - store.keys[*index].modified);
    let mut listed: Vec<(usize, usize)> = newest.into_iter().take(LIST_MAX).enumerate().collect();
    sort_by_number(&mut listed, |(_, index)| *index as u64);

    lines.add(1, COLUMNS, Line::Columns);
    for (age, index) in listed {
        lines.add(rank(0, age), ROW, Line::Key(&store.keys[index]));
    }
}

/// Adds the revision that each running member has reached.
fn add_members(scene: &ShownScene, lines: &mut Lines<Line>) {
    let members = scene.nodes.iter().enumerate().filter(|(_, node)| node.program.is_none());
    let revisions: Vec<String> = members
        .filter_map(|(index, node)| Some(format!("{} {}", node.name, notes(scene, index).pop()?)))
        .collect();
    for some in revisions.chunks(3) {
        lines.add(20, NOTE, Line::Note(some.join(", ")));
    }
}

fn add_leases(scene: &ShownScene, lines: &mut Lines<Line>) {
    let leases = &view(scene).leases;
    if !leases.is_empty() {
        lines.add(15, TITLE, Line::Title(tr!("Leases"), tr!("time left")));
    }
    for (item, (leader, id, left)) in leases.iter().take(LIST_MAX).enumerate() {
        lines.add(rank(2, item), NOTE, Line::Lease(*leader, *id, *left));
    }
}

/// Adds each client's last request, and then its last event and its watches. The picture has the
/// request next to the client too, so the others matter more here.
fn add_clients<'s>(scene: &'s ShownScene, lines: &mut Lines<Line<'s>>) {
    let nodes = scene.nodes.iter().enumerate();
    let clients = nodes.filter(|(_, node)| node.program.is_some() && !node.is_unused());
    for (item, (index, client)) in clients.enumerate() {
        if item == 0 {
            lines.add(17, TITLE, Line::Title(tr!("Clients"), ""));
        }
        lines.add(16 + 2 * item, NOTE, Line::Client(&client.name, node::doing(client)));
        for (item, note) in notes(scene, index).into_iter().rev().take(LIST_MAX).enumerate() {
            lines.add(rank(3, item), NOTE, Line::Client(&client.name, note.to_string()));
        }
    }
}

/// Shortens a request and its result to a width, at the request's expense. A result that only fits alone is shown alone.
fn shortened(text: &str, width: i32) -> String {
    let Some((request, result)) = text.split_once(": ") else {
        return Font::LABEL.fit(text, width);
    };
    let room = width - Font::LABEL.width(&format!(": {result}"));
    match room < width / 3 {
        true => Font::LABEL.fit(result, width),
        false => format!("{}: {result}", Font::LABEL.fit(request, room)),
    }
}

/// Draws the time that a lease has left according to a leader.
fn lease(scene: &ShownScene, leader: NodeId, id: u64, left: Micros, area: Bounds, pen: &mut Pen) {
    let ttl = view(scene).store.lease(id).map_or(1, |it| it.ttl.0);
    let width = (area.width() - 1_700).clamp(240, 2_000);
    lines::bar((area.left, area.top + 40), (width, 100), (100 * left.0.min(ttl) / ttl) as i32, pen);

    let member = &scene.nodes[leader.index()].name;
    let says = tr!("lease {id}: {left} ms at {member}", id, left = left.0 / 1_000, member);
    let says = Font::LABEL.fit(&says, area.width() - width);
    pen.text("lab2", area.left + width + 60, area.bottom - 50, &says);
}

/// Draws the revisions around the one that is shown. Each one represents the entry that created it.
fn ruler(scene: &ShownScene, store: &Store, shown: u64, area: Bounds, pen: &mut Pen) {
    let Bounds { left, top, right, .. } = area;
    pen.text("lab2", left, top + 160, tr!("revision"));

    // A restore can bump the revision to a number with many digits.
    let tick = TICK.max(Font::CODE.width(&store.revision().to_string()) + 70);
    let room = ((right - left - 520) / tick).max(1) as u64;
    let last = store.revision().min((shown + room / 2).max(room));
    for (place, revision) in (last.saturating_sub(room) + 1..=last).enumerate() {
        let x = left + 540 + tick * count(place);
        let mut parts = Pen::default();
        parts.rect("c", (x, top), (tick - 30, RULER - 20), 40);
        parts.centred("m", x + tick / 2 - 10, top + 160, &revision.to_string());
        let (class, what) = match revision {
            _ if revision == shown => ("cell item now", tr!("displayed revision")),
            _ if revision < store.compacted => ("cell item compacted", tr!("compacted revision")),
            _ => ("cell item", tr!("revision")),
        };
        pen.group(class, parts, entry_of(scene, revision), what);
    }
}

/// The keys as of one revision.
struct Table<'s> {
    scene: &'s ShownScene,
    revision: u64,
    has_leases: bool,
}

impl Table<'_> {
    /// Draws a key and a value, followed by as many of the numbers as there is room for.
    fn row(&self, class: &str, texts: [&str; 2], numbers: [&str; 4], area: Bounds, pen: &mut Pen) {
        let fitting = ((area.width() - 1_200) / NUMBER).clamp(0, 3 + i32::from(self.has_leases));
        let wide = area.width() - 60 - NUMBER * fitting;
        let key = wide * 58 / 100;
        let base = area.bottom - if area.height() < ROW { 40 } else { 70 };
        pen.text(class, area.left + 40, base, &Font::CODE.fit(texts[0], key - 20));
        pen.text(class, area.left + 40 + key, base, &Font::CODE.fit(texts[1], wide - key));

        for (column, text) in (0..fitting).zip(numbers) {
            let x = area.right - NUMBER * (fitting - column) + NUMBER / 2;
            pen.centred(class, x, base, text);
        }
    }

    fn columns(&self, hidden: usize, area: Bounds, pen: &mut Pen) {
        let title = if hidden > 0 { tr!("+{hidden} more", hidden) } else { tr!("key").to_string() };
        let numbers = ["create", "mod", if self.has_leases { "lease" } else { "ver" }, "ver"];
        self.row("lab2", [&title, tr!("value")], numbers, area, pen);
    }

    fn key(&self, key: &KeyValue, area: Bounds, pen: &mut Pen) {
        let third = if self.has_leases { key.lease } else { key.version };
        let text = |number: u64| match number {
            0 => String::new(),
            _ => Font::CODE.fit(&number.to_string(), NUMBER),
        };
        let numbers = [key.create, key.modified, third, key.version].map(text);

        let mut parts = Pen::default();
        parts.rect("c", (area.left, area.top), (area.width(), ROW), 0);
        self.row(
            "m",
            [&key.key, &key.value],
            numbers.each_ref().map(String::as_str),
            area,
            &mut parts,
        );
        let class = if key.modified == self.revision { "cell item now" } else { "cell item" };
        pen.group(class, parts, entry_of(self.scene, key.modified), "key");
    }
}
