//! The data of ZooKeeper, and of a lock on etcd: the committed tree, a row for each client, and the
//! writes that have reached the resource.

use super::{client_rows, events, tree, view};
use crate::picture::layouts::service::Data;
use crate::picture::layouts::service::lines::{self, LIST_MAX, Lines, TITLE};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::parts::node;
use crate::picture::parts::pen::Pen;
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::services::recipe::view::{Column, Node, Replica, View};
use crate::services::recipe::{Kind, Token};
use quorarium_engine::protocol::profile::LabPicture;
use quorarium_engine::translation::{lookup, tr};

pub(in crate::picture) static TREE: Data = Data {
    draw,
    least_height,
    outranks_logs: |scene| has_own_nodes(view(scene)),
    server_of: |scene, client| Some(view(scene).column(client)?.server?.index()),
    status_of,
};

/// The heights of a path of the tree, a client's row, and a line of text.
const PATH: i32 = 270;
const CLIENT: i32 = 300;
const NOTE: i32 = 180;

/// The number of servers whose copies share a line.
const REPLICAS: usize = 3;

enum Line<'s> {
    Tree,
    Path(&'s [Node]),
    Replicas(&'s [Replica]),
    Sessions,
    /// The names of the columns, once the clients have nodes of their own.
    Columns,
    Client(&'s Column),
    /// The number of watch events that the last holder triggered by leaving.
    Herd(usize),
    Resource,
    /// A client's last write, as [`Column::write`] has it.
    Write(&'s Column, (Token, bool, bool)),
}

/// True if the clients have nodes of their own in the tree.
pub(super) fn has_own_nodes(view: &View) -> bool {
    view.lock.is_some() || view.columns.iter().any(|it| it.node.is_some())
}

/// True if a lock protects the resource. A controller writes to the service instead.
fn has_resource(view: &View) -> bool {
    view.lock.as_ref().is_some_and(|it| it.kind != Kind::Controller)
}

/// The servers' own copies, if a lesson asks for them.
fn replicas(scene: &ShownScene) -> &[Replica] {
    if scene.values == Some(true) { &view(scene).replicas } else { &[] }
}

/// It has room for two paths or for two writes, so that the cluster does not move as they appear.
fn least_height(scene: &ShownScene) -> i32 {
    let view = view(scene);
    let clients = CLIENT * count(view.columns.len().max(1));
    let replicas = PATH * count(replicas(scene).len().div_ceil(REPLICAS));
    let rest = if has_resource(view) { 3 * NOTE } else { PATH };
    PATH + TITLE + clients + replicas + rest
}

/// What a client is doing, for the words next to it in the picture.
fn status_of(scene: &ShownScene, client: usize) -> String {
    let node = &scene.nodes[client];
    let column =
        view(scene).column(client).filter(|it| node.up && !node.paused && !it.is_connected);
    match column.and_then(|it| it.server) {
        Some(server) => tr!("tries {name}", name = scene.nodes[server.index()].name),
        None => node::doing(node),
    }
}

fn lines(scene: &ShownScene) -> Lines<Line<'_>> {
    let view = view(scene);
    let mut lines = Lines::new();
    lines.add(9, TITLE, Line::Tree);
    let recent = &view.paths[view.paths.len().saturating_sub(LIST_MAX)..];
    for (index, path) in recent.iter().enumerate() {
        let age = recent.len() - 1 - index;
        lines.add(if age == 0 { 0 } else { 6 + 2 * age }, PATH, Line::Path(path));
    }
    for some in replicas(scene).chunks(REPLICAS) {
        lines.add(1, PATH, Line::Replicas(some));
    }

    if has_own_nodes(view) {
        lines.add(3, NOTE, Line::Columns);
    } else if !view.columns.is_empty() {
        lines.add(3, TITLE, Line::Sessions);
    }
    for column in &view.columns {
        lines.add(2, CLIENT, Line::Client(column));
    }
    if let Some(woken) = view.woken {
        lines.add(5, NOTE, Line::Herd(woken));
    }

    if has_resource(view) {
        lines.add(6, TITLE, Line::Resource);
        for (column, write) in view.columns.iter().filter_map(|it| Some((it, it.write?))) {
            lines.add(4, NOTE, Line::Write(column, write));
        }
    }
    lines
}

fn draw(scene: &ShownScene, _: Option<Target>, area: Bounds, pen: &mut Pen) {
    let view = view(scene);
    let placed = lines(scene).fit(area);
    let paths = placed.iter().filter(|(line, _)| matches!(line, Line::Path(_))).count();
    for (line, area) in &placed {
        let base = area.bottom - 50;
        match line {
            Line::Tree => {
                let has_znodes = scene.picture == LabPicture::Recipes;
                let note = match view.paths.len() - paths {
                    0 => tr!("as committed").to_string(),
                    hidden => tr!("+{hidden} more", hidden),
                };
                lines::title(
                    if has_znodes { tr!("Znodes") } else { tr!("Keys") },
                    &note,
                    *area,
                    pen,
                );
            }
            Line::Path(nodes) => tree::path(scene, nodes, *area, pen),
            Line::Replicas(some) => draw_replicas(scene, some, *area, pen),
            Line::Sessions => lines::title(tr!("Sessions"), "", *area, pen),
            Line::Columns => {
                let service = tr!("{service} says", service = lookup(view.titles[0]));
                pen.text("lab2 heading", area.left, base, tr!("Client believes"));
                pen.text("lab2 heading", client_rows::own_node_left(*area), base, &service);
            }
            Line::Client(column) => client_rows::draw(scene, column, *area, pen),
            Line::Herd(woken) => {
                let says = tr!("{events} since a holder left", events = events(*woken));
                pen.text("verdict woken", area.left, base, &Font::STRONG.fit(&says, area.width()));
            }
            Line::Resource => {
                let fencing = if scene.is_fenced { tr!("fencing on") } else { tr!("fencing off") };
                lines::title(tr!("Resource"), fencing, *area, pen);
            }
            Line::Write(column, write) => draw_write(scene, column, *write, *area, pen),
        }
    }
}

/// Draws each server's own copy of the most recently changed node, which is what a local read would
/// return, and marks the stale ones.
fn draw_replicas(scene: &ShownScene, replicas: &[Replica], area: Bounds, pen: &mut Pen) {
    let pitch = (area.width() / count(REPLICAS)).min(1_100);
    for (place, replica) in replicas.iter().enumerate() {
        let left = area.left + pitch * count(place);
        if replica.is_stale {
            pen.rect("differs", (left, area.top + 20), (pitch - 20, area.height() - 60), 50);
        }

        let name = &scene.nodes[replica.server.index()].name;
        let text =
            tr!("{name} has {data}", name, data = replica.data.as_deref().unwrap_or(tr!("none")));
        pen.centred(
            "verdict",
            left + pitch / 2 - 10,
            area.top + 170,
            &Font::STRONG.fit(&text, pitch - 40),
        );
    }
}

/// Draws a client's last write. A write by an earlier holder that follows one by a later holder is
/// marked, even if it was rejected.
fn draw_write(
    scene: &ShownScene,
    column: &Column,
    write: (Token, bool, bool),
    area: Bounds,
    pen: &mut Pen,
) {
    let (token, is_taken, is_late) = write;
    if is_late {
        pen.rect("differs", (area.left - 40, area.top), (area.width() + 80, area.height()), 50);
    }

    let client = &scene.nodes[column.client.index()].name;
    let base = area.bottom - 50;
    pen.text("verdict m", area.left, base, client);
    pen.text("remark", area.left + 220, base, &tr!("write with token {token}", token));
    pen.before(
        "verdict",
        area.right,
        base,
        if is_taken { tr!("accepted") } else { tr!("rejected") },
    );
}
