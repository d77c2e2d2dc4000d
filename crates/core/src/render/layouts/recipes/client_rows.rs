//! A client's row: its belief, its session, and its own node according to the service.

use super::data::has_own_nodes;
use super::{events, tree, view};
use crate::language::tr;
use crate::protocol::time::Micros;
use crate::render::layouts::service::lines;
use crate::render::parts::area::Area;
use crate::render::parts::pen::{Pen, fitted_words};
use crate::render::parts::sign::PADLOCK;
use crate::services::recipe::Lock;
use crate::services::recipe::view::{Column, Session};
use crate::session::showing::scene::Scene;

/// The side of a client's square.
const SQUARE: i32 = 24;

/// The widths of a session's bars, of the padlock before a node, and of the watchers after it.
const BARS: i32 = 34;
const LOCK: i32 = 14;
const WATCHERS: i32 = 39;

/// The left edge of the padlock, which the client's own node follows.
pub(super) fn own_node_left(row: Area) -> i32 {
    row.right - WATCHERS - (row.width() * 28 / 100 - 5).clamp(50, 110) - LOCK
}

pub(super) fn draw(scene: &Scene, column: &Column, row: Area, pen: &mut Pen) {
    let y = row.row(0, 1);
    if column.is_wrong {
        pen.rect("differs", (row.left - 4, row.top), (row.width() + 8, row.height()), 8);
    }

    let mut square = Pen::default();
    square.rect("c", (row.left, y - SQUARE / 2), (SQUARE, SQUARE), 6);
    square.centred(
        "verdict m",
        row.left + SQUARE / 2,
        y + 4,
        &scene.nodes[column.client.index()].name,
    );
    pen.group("cell who", square, None, "");

    let rest = Area { left: row.left + SQUARE + 7, ..row };
    if has_own_nodes(view(scene)) {
        let left = own_node_left(row);
        in_queue(scene, column, Area { right: left - 2, ..rest }, pen);
        own_node(scene, column, Area { left, ..row }, pen);
    } else {
        with_session(scene, column, rest, pen);
    }
}

/// Draws the state of a client's session, and below it the client's last result. The bars appear
/// only once the session is at risk.
fn with_session(scene: &Scene, column: &Column, area: Area, pen: &mut Pen) {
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
    let room = area.width() - if at_risk.is_some() { BARS + 4 } else { 0 };
    pen.text("remark", area.left, y - 3, &fitted_words(&state, area.width()));
    belief(scene, column, (area.left, y + 11), room, pen);
    if let Some(session) = at_risk {
        bars(session, (area.right - BARS, y + 3), pen);
    }
}

/// Draws what a client believes, and below it its session and whatever is wrong with the client.
fn in_queue(scene: &Scene, column: &Column, area: Area, pen: &mut Pen) {
    let y = area.row(0, 1);
    belief(scene, column, (area.left, y - 3), area.width(), pen);

    let state = trouble(scene, column);
    let is_ended = column.session.is_some_and(|it| it.is_ended);
    let has_room_for_both = area.width() >= BARS + 50;
    let session = column.session.filter(|_| has_room_for_both || !is_ended);
    if let Some(session) = session {
        bars(session, (area.left, y + 3), pen);
    }

    if !state.is_empty() && (has_room_for_both || session.is_none()) {
        let left = area.left + if session.is_some() { BARS + 5 } else { 0 };
        let class = if is_ended { "verdict" } else { "lab2" };
        pen.text(class, left, y + 11, &fitted_words(&state, area.right - left));
    }
}

/// What is wrong with a client, or else the number of events that it has received.
fn trouble(scene: &Scene, column: &Column) -> String {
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

fn belief(scene: &Scene, column: &Column, (x, y): (i32, i32), width: i32, pen: &mut Pen) {
    let class = if column.lock == Lock::Held { "verdict" } else { "remark" };
    if !scene.nodes[column.client.index()].up {
        pen.text("remark", x, y, tr!("crashed"));
    } else if !column.believes.is_empty() {
        pen.text(class, x, y, &format!("“{}”", fitted_words(&column.believes, width - 6)));
    }
}

/// Draws a client's own node, after a padlock if it holds the lock, and before the clients that watch it.
fn own_node(scene: &Scene, column: &Column, area: Area, pen: &mut Pen) {
    let Some(node) = &column.node else { return };
    let y = area.row(0, 1);
    let cell = Area { left: area.left + LOCK, right: area.right - WATCHERS, ..area };

    tree::own_node(scene, node, cell, pen);
    if column.holds {
        pen.path("padlock", area.left + 1, y + 6, PADLOCK);
    }
    tree::flag(scene, node, (cell.right + 2, y - 8), 1, pen);
}

/// Draws the time that a session has left according to the leader, and below it according to the client.
fn bars(session: Session, (x, y): (i32, i32), pen: &mut Pen) {
    let percent = |left: Option<Micros>| {
        (100 * left.unwrap_or_default().min(session.timeout).0 / session.timeout.0.max(1)) as i32
    };
    lines::bar((x, y), (BARS, 4), percent(session.at_leader), pen);
    lines::bar((x, y + 5), (BARS, 4), percent(session.at_client), pen);
}
