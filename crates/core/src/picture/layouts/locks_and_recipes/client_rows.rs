//! A client's row: its belief, its session, and its own node according to the service.

use super::data::has_own_nodes;
use super::{events, tree, view};
use crate::picture::layouts::service::lines;
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::Bounds;
use crate::picture::parts::pen::Pen;
use crate::picture::parts::sign::PADLOCK;
use crate::picture::shown::ShownScene;
use crate::services::recipe::Lock;
use crate::services::recipe::view::{Column, Session};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;

/// The side of a client's square.
const SQUARE: i32 = 240;

/// The widths of a session's bars, of the padlock before a node, and of the watchers after it.
const BARS: i32 = 340;
const LOCK: i32 = 140;
const WATCHERS: i32 = 390;

/// The left edge of the padlock, which the client's own node follows.
pub(super) fn own_node_left(row: Bounds) -> i32 {
    row.right - WATCHERS - (row.width() * 28 / 100 - 50).clamp(500, 1_100) - LOCK
}

pub(super) fn draw(scene: &ShownScene, column: &Column, row: Bounds, pen: &mut Pen) {
    let y = row.row(0, 1);
    if column.is_wrong {
        pen.rect("differs", (row.left - 40, row.top), (row.width() + 80, row.height()), 80);
    }

    let mut square = Pen::default();
    square.rect("c", (row.left, y - SQUARE / 2), (SQUARE, SQUARE), 60);
    square.centred(
        "verdict m",
        row.left + SQUARE / 2,
        y + 40,
        &scene.nodes[column.client.index()].name,
    );
    pen.group("cell who", square, None, "");

    let rest = Bounds { left: row.left + SQUARE + 70, ..row };
    if has_own_nodes(view(scene)) {
        let left = if column.node.is_some() { own_node_left(row) } else { row.right };
        in_queue(scene, column, Bounds { right: left - 20, ..rest }, pen);
        own_node(scene, column, Bounds { left, ..row }, pen);
    } else {
        with_session(scene, column, rest, pen);
    }
}

/// Draws the state of a client's session, and below it the client's last result. The bars appear
/// only once the session is at risk.
fn with_session(scene: &ShownScene, column: &Column, area: Bounds, pen: &mut Pen) {
    let client = &scene.nodes[column.client.index()];
    let server = column.server.filter(|_| column.is_connected);
    let state = match (column.session, server) {
        (None, _) => tr!("no session").to_string(),
        (Some(session), _) if session.is_ended => tr!("ended").to_string(),
        _ if client.paused => tr!("open, but paused").to_string(),
        (_, None) => tr!("open, but disconnected").to_string(),
        (_, Some(server)) => tr!("open at {server}", server = scene.nodes[server.index()].name),
    };

    let y = area.row(0, 1);
    let at_risk = column.session.filter(|it| !it.is_ended && (server.is_none() || client.paused));
    let room = area.width() - if at_risk.is_some() { BARS + 40 } else { 0 };
    pen.text("remark", area.left, y - 30, &Font::LABEL.fit(&state, area.width()));
    belief(scene, column, (area.left, y + 110), room, pen);
    if let Some(session) = at_risk {
        bars(session, (area.right - BARS, y + 30), pen);
    }
}

/// Draws what a client believes, and below it its session and whatever is wrong with the client.
fn in_queue(scene: &ShownScene, column: &Column, area: Bounds, pen: &mut Pen) {
    let y = area.row(0, 1);
    belief(scene, column, (area.left, y - 30), area.width(), pen);

    let state = trouble(scene, column);
    let is_ended = column.session.is_some_and(|it| it.is_ended);
    let has_room_for_both = area.width() >= BARS + 500;
    let session = column.session.filter(|_| has_room_for_both || !is_ended);
    if let Some(session) = session {
        bars(session, (area.left, y + 30), pen);
    }

    if !state.is_empty() && (has_room_for_both || session.is_none()) {
        let left = area.left + if session.is_some() { BARS + 50 } else { 0 };
        let class = if is_ended { "verdict" } else { "lab2" };
        pen.text(class, left, y + 110, &Font::LABEL.fit(&state, area.right - left));
    }
}

/// What is wrong with a client, or else the number of events that it has received.
fn trouble(scene: &ShownScene, column: &Column) -> String {
    let client = column.client.index();
    let is_cut =
        |server| [(client, server), (server, client)].iter().any(|it| scene.cuts.contains(it));
    match column.server {
        _ if column.session.is_some_and(|it| it.is_ended) => tr!("ended").to_string(),
        _ if scene.nodes[client].paused => tr!("paused").to_string(),
        Some(server) if is_cut(server.index()) => tr!("cut off").to_string(),
        _ if column.events > 0 => events(column.events),
        _ => String::new(),
    }
}

fn belief(scene: &ShownScene, column: &Column, (x, y): (i32, i32), width: i32, pen: &mut Pen) {
    let class = if column.lock == Lock::Held { "verdict" } else { "remark" };
    if !scene.nodes[column.client.index()].up {
        pen.text("remark", x, y, tr!("crashed"));
    } else if !column.believes.is_empty() {
        pen.text(class, x, y, &format!("“{}”", Font::STRONG.fit(&column.believes, width - 80)));
    }
}

/// Draws a client's own node, after a padlock if it holds the lock, and before the clients that watch it.
fn own_node(scene: &ShownScene, column: &Column, area: Bounds, pen: &mut Pen) {
    let Some(node) = &column.node else { return };
    let y = area.row(0, 1);
    let mut cell = Bounds { left: area.left + LOCK, right: area.right - WATCHERS, ..area };
    if node.watchers.is_empty() {
        let wanted = Font::VALUE.widest([&node.name, &node.note]) + 80;
        cell.right = (cell.left + wanted).clamp(cell.right, area.right);
    }

    tree::own_node(scene, node, cell, pen);
    if column.holds {
        pen.path("padlock", area.left + 10, y + 60, PADLOCK);
    }
    tree::flag(scene, node, (cell.right + 20, y - 80), 1, pen);
}

/// Draws the time that a session has left according to the leader, and below it according to the client.
fn bars(session: Session, (x, y): (i32, i32), pen: &mut Pen) {
    let percent = |left: Option<Micros>| {
        (100 * left.unwrap_or_default().min(session.timeout).0 / session.timeout.0.max(1)) as i32
    };
    lines::bar((x, y), (BARS, 40), percent(session.at_leader), pen);
    lines::bar((x, y + 50), (BARS, 40), percent(session.at_client), pen);
}
