//! The table of a transaction. A row has the node's state, a participant's key with its lock, and the node's records.
//!
//! Lengths are in tenths of a pixel.

use super::{is_locked, participant, waits};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Layout, Rows};
use crate::picture::parts::node::{latest_view, role_name};
use crate::picture::parts::rows::{self, tray};
use crate::picture::parts::sign::PADLOCK;
use crate::picture::parts::viewpoint::Seen;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::NodeScene;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::transaction::ParticipantView;
use quorarium_engine::translation::{lookup, tr};

/// The space between two cells.
const GAP: i32 = 40;

/// The width of the states, with and without a second line, and the width of a key with its padlock.
const STATES: i32 = 1_120;
const STATES_SHORT: i32 = 760;
const KEY: i32 = 690;

/// The room that a participant's two records need.
const RECORDS: i32 = 1_130;

/// The node's state in a word.
pub fn state(node: &NodeScene) -> &'static str {
    match participant(node).filter(|_| node.up) {
        Some(it) if it.is_blocked => tr!("blocked"),
        Some(it) => lookup(it.status.name()),
        None => role_name(node),
    }
}

pub fn shapes(scene: &ShownScene, layout: &Layout, seen: Seen) -> Vec<Shape> {
    let rows = layout.rows;
    let (left, height) = (rows.role.unwrap_or(rows.log.0), rows.cell().min(340));
    let states = match rows.log.1 - left - KEY - GAP - RECORDS {
        STATES.. => STATES,
        // A narrow table folds a participant's prepare record before it drops the states.
        spare if spare + RECORDS / 3 >= STATES_SHORT => STATES_SHORT,
        _ => 0,
    };
    let row = |(place, node): (usize, &NodeScene)| {
        let mut parts = if states > 0 {
            state_texts(scene, node, (left, states), rows, height)
        } else {
            Vec::new()
        };
        let mut x = left + states;
        if let Some(participant) = participant(node) {
            parts.push(key(node, participant, x, height));
            x += KEY + 2 * GAP;
        }
        let before = seen.before.and_then(|it| latest_view(it.nodes.get(place)?));
        let (cells, end) =
            records(scene, node, before.map(|it| it.log.len()), (x, rows.log.1), height);
        if !node.up && !cells.is_empty() {
            parts.push(tray(Rows { log: (x, end), ..rows }, height, end));
        }
        parts.extend(cells);
        rows::row(scene, place, rows, height, parts)
    };
    scene.nodes.iter().enumerate().map(row).collect()
}

/// Draws the state, and below it what the node is waiting for, if there is room.
fn state_texts(
    scene: &ShownScene,
    node: &NodeScene,
    (x, width): (i32, i32),
    rows: Rows,
    height: i32,
) -> Vec<Shape> {
    let more = match () {
        () if node.up && (node.paused || !node.synced) => {
            Some(crate::picture::parts::node::doing(node))
        }
        () => waits::words(scene, node, 2),
    };
    let more =
        more.filter(|_| rows.pitch >= 400 && width == STATES).map(|it| Font::LABEL.fit(&it, width));
    let (size, font) =
        if width == STATES { ("", Font::inter(150, 650)) } else { (" small", Font::STRONG) };
    let class = match waits::is_blocked(node) {
        true => format!("role now is-blocked{size}"),
        false if node.leads() || !node.up => format!("role now{size}"),
        false => format!("role{size}"),
    };
    let base = height / 2 + if more.is_some() { -20 } else { 45 };
    let mut parts = vec![Shape::text(
        "state",
        class,
        Point::new(x, base),
        Anchor::Start,
        font.fit(state(node), width),
    )];
    parts.extend(more.map(|it| {
        Shape::text("more", "lab2 spoiler", Point::new(x, base + 160), Anchor::Start, it)
    }));
    parts
}

/// Draws the participant's key, with a padlock while it is locked.
fn key(node: &NodeScene, participant: &ParticipantView, x: i32, height: i32) -> Shape {
    let (is_locked, is_blocked) = (is_locked(node), waits::is_blocked(node));
    let mut parts =
        vec![Shape::new("back", "c", Point::default(), Form::rect(KEY, height, height / 2))];
    let middle = if is_locked { KEY / 2 + 70 } else { KEY / 2 };
    parts.extend(
        is_locked.then(|| Shape::path("padlock", Point::new(70, height / 2 + 65), PADLOCK)),
    );
    parts.push(Shape::text(
        "key",
        "w",
        Point::new(middle, height / 2 + 42),
        Anchor::Middle,
        participant.key,
    ));
    let class = format!(
        "booking is-{}{}",
        participant.status.name(),
        if is_blocked { " is-blocked" } else { "" }
    );
    Shape::new("key", class, Point::new(x, 0), Form::Group { parts })
}

/// Draws the records between two edges, folding the oldest if they do not fit, and returns where they end. Those after the first `known` are new.
fn records(
    scene: &ShownScene,
    node: &NodeScene,
    known: Option<usize>,
    (left, right): (i32, i32),
    height: i32,
) -> (Vec<Shape>, i32) {
    let log = latest_view(node).map_or(&[][..], |view| &view.log);
    let (font, size) =
        if scene.spec.is_on_slide && height >= 180 { (" hall", 160) } else { ("", 120) };
    let width = |text: &str| Font::inter(size, 500).width(text) + 100;
    // The key, the classes and the text of each cell, if the records before `first` are folded.
    let cells = |first: usize| {
        let fold = (first > 0).then(|| ("fold".into(), "cell folded".into(), format!("+{first}")));
        let records = log.iter().enumerate().skip(first).map(|(index, cell)| {
            let new = if known.is_some_and(|known| index >= known) { " new" } else { "" };
            (format!("record{index}"), look(scene, node, cell) + new, written(&cell.label))
        });
        fold.into_iter().chain(records).collect::<Vec<(String, String, String)>>()
    };
    let fits = |cells: &Vec<(String, String, String)>| {
        cells.iter().map(|(.., text)| width(text) + GAP).sum::<i32>() <= right - left + GAP
    };
    // The latest record matters more than the fold.
    let latest = Vec::from_iter(cells(log.len().saturating_sub(1)).pop());
    let shown = (0..log.len()).map(cells).chain([latest]).find(fits).unwrap_or_default();
    let (mut x, mut shapes) = (left, Vec::new());
    for (key, class, text) in shown {
        let width = width(&text);
        let parts = vec![
            Shape::new("back", "c", Point::default(), Form::rect(width, height, 40)),
            Shape::text(
                "record",
                "w",
                Point::new(width / 2, height / 2 + size * 35 / 100),
                Anchor::Middle,
                text,
            ),
        ];
        shapes.push(Shape::new(key, class + font, Point::new(x, 0), Form::Group { parts }));
        x += width + GAP;
    }
    (shapes, x - GAP)
}

/// The classes of a record. It is dashed until it is durable, which for an entry of Raft means committed.
fn look(scene: &ShownScene, node: &NodeScene, cell: &LogCell) -> String {
    let is_on_disk = || node.disk_view.as_ref().is_none_or(|disk| disk.log.contains(cell));
    match cell.epoch.number {
        0 => format!("cell {}t0", if is_on_disk() { "" } else { "hol " }),
        _ => scene.cell_class(cell),
    }
}
