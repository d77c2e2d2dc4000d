//! The stage for ZooKeeper, and for a lock on etcd. Its rows show the service's state, the sessions, the clients' beliefs
//! and the resource. Each client has a column, which is yellow if the client's belief is wrong.
//!
//! Lengths in this module are in whole pixels.

mod columns;
mod replicas;
mod tree;

use super::layout::{Beside, Bounds, Layout, Port, Rows, count};
use super::partition;
use super::pen::{Pen, at};
use super::stage::{Seen, Stage, describe_service};
use super::timeline::{Lane, Span};
use super::{Frame, Point, Shape, px};
use crate::language::{lookup, msg, tr};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::sort::sort_by_number;
use crate::services::recipe::view::View;
use crate::services::recipe::{Kind, resource};
use crate::session::scene::Scene;

/// The rows, and the servers beside or above them.
pub static RECIPES: Stage = Stage {
    layout: |scene, frame, beside| {
        partition::grouped(scene, frame, &|it| layout(scene, it, beside))
    },
    beside: |scene, layout, seen| partition::behind(scene, layout, beside(scene, layout, seen)),
    describe: describe_service,
    lanes,
    has_members_on_the_right: true,
};

/// The height of a path of the tree, with its gap.
const PATH: i32 = 28;

/// The height of a row's name on a phone.
const HEADING: i32 = 18;

/// The dimensions that all parts of the picture share.
struct Plan<'s> {
    scene: &'s Scene,
    view: &'s View,
    members: Vec<usize>,
    /// The resource, if a lock protects it.
    resource: Option<usize>,
    frame: Frame,
    /// The left and right edges of all columns, and the width of one column.
    left: i32,
    right: i32,
    pitch: i32,
    radius: i32,
    /// True if there is room for large text.
    is_large: bool,
    /// The height of the name above each row, or 0 if the names are to the left of the rows or do not fit.
    heading: i32,
    /// The upper edge of the tree, and the number of its paths that are drawn.
    top: i32,
    paths: usize,
    /// The upper edge of the row of replicas, if a lesson asks for each server's value.
    replicas: Option<i32>,
    /// The upper edge and the height of the clients' own nodes, and of the bars of their sessions.
    nodes: (i32, i32),
    bars: (i32, i32),
    /// The y coordinates of the clients' centers, the baseline of their beliefs, and the line in front of the resource.
    clients: i32,
    beliefs: i32,
    wall: i32,
}

impl<'s> Plan<'s> {
    fn new(scene: &'s Scene, frame: Frame) -> Plan<'s> {
        let Some(view) = scene.recipes() else { unreachable!("this stage is for recipes") };
        let (width, height) = (frame.width as i32, frame.height as i32);
        let (left, right, top) = match width {
            ..640 => (12, width - 12, 52),
            640..900 => (104, width - 124, 4),
            _ => (150, width - 190, 4),
        };
        let pitch = ((right - left) / count(view.columns.len().max(1))).min(230);
        let is_protected = view.lock.as_ref().is_some_and(|it| it.kind != Kind::Controller);
        let has_nodes = view.lock.is_some() || view.columns.iter().any(|it| it.node.is_some());
        // Each row gets its minimum height. Spare height goes first to more paths of the tree, and the rest is shared.
        let replicas = if scene.extras.values == Some(true) { PATH + 6 } else { 0 };
        let least = PATH
            + replicas
            + if has_nodes { 76 } else { 6 }
            + 90
            + if is_protected { 40 } else { 0 };
        // On a phone, each row's name goes above the row, if there is room.
        let needed = 3 * HEADING - if replicas > 0 { 0 } else { 16 };
        let heading = if frame.is_narrow() && height - top - least >= needed { HEADING } else { 0 };
        let (top, least) = (top + heading, least + 2 * heading);
        let paths =
            view.paths.len().min(((height - top - least).max(0) * 3 / 4 / PATH) as usize + 1);
        let slack = (height - top - least - PATH * (count(paths) - 1)).clamp(-30, 260);
        let share = |percent: i32| slack.max(0) * percent / 100;
        let top = top + share(10);
        let below = top + PATH * count(paths) + replicas + share(8);
        let nodes = if has_nodes { (below + 22, 34 + share(6)) } else { (below, 0) };
        let bars = (
            nodes.0 + nodes.1 + if has_nodes { 20 } else { 6 } + share(10) + heading,
            20 + share(22) + slack.min(0) / 3,
        );
        let radius = (17 + share(4)).min(pitch / 3).min(if frame.is_narrow() { 19 } else { 26 });
        let clients = bars.0 + bars.1 + radius + 9 + share(3) + heading;
        let beliefs = clients + radius + 21 + share(4);
        Plan {
            scene,
            view,
            members: scene.members_by_side(),
            resource: scene.nodes.iter().position(|it| is_protected && it.name == resource::NAME),
            is_large: pitch >= 130 && slack >= 100,
            wall: beliefs + 16 + share(20) + slack.min(0) / 3,
            heading,
            frame,
            left,
            right,
            pitch,
            radius,
            top,
            paths,
            replicas: (replicas > 0).then_some(top + PATH * count(paths) + 2 + share(3)),
            nodes,
            bars,
            clients,
            beliefs,
        }
    }

    /// The middle of a column.
    fn middle(&self, column: usize) -> i32 {
        (self.left
            + self.right
            + self.pitch * (2 * count(column) + 1 - count(self.view.columns.len())))
            / 2
    }

    /// The position of a server. Servers are staggered so that all links are visible. On a phone they form a row above the
    /// tree.
    fn server(&self, place: usize) -> Point {
        let (place, all, width) =
            (count(place), count(self.members.len()), self.frame.width as i32);
        if self.frame.is_narrow() {
            return at(width - 42 - (all - 1 - place) * ((width - 76) / all).min(66), 28);
        }
        let floor = if self.view.lock.is_some() { self.beliefs } else { self.frame.height as i32 };
        let pitch = ((floor - 50) / all).clamp(20, 76);
        at(
            if place % 2 == 0 {
                width - self.radius - 30
            } else {
                self.right + self.radius + (width - self.right) / 7
            },
            self.radius + 16 + pitch * place,
        )
    }

    fn names(&self, nodes: NodeSet) -> Vec<&'s str> {
        nodes.iter().map(|it| &*self.scene.nodes[it.index()].name).collect()
    }
}

fn layout(scene: &Scene, frame: Frame, beside: Beside) -> Layout {
    let (plan, size) = (Plan::new(scene, frame), scene.nodes.len());
    let is_hidden =
        |place: &usize| !plan.members.contains(place) && plan.view.column(*place).is_none();
    let room = |(left, top), (right, bottom)| Bounds {
        left: px(left).0,
        top: px(top).0,
        right: px(right).0,
        bottom: px(bottom).0,
    };
    let mut layout = Layout {
        frame,
        beside,
        places: vec![at(plan.left, plan.wall); size],
        radius: px(plan.radius).0,
        links: Vec::new(),
        rows: Rows::between(0, 0, 1),
        captions: vec![None; size],
        ends: vec![None; size],
        is_row: false,
        ports: Vec::new(),
        lettered: vec![room(
            (plan.left, plan.top),
            (plan.right, plan.top + PATH * count(plan.paths)),
        )],
        without_figure: (0..size).filter(is_hidden).map(|it| NodeId(it as u8)).collect(),
        partition: partition::Areas::default(),
        clients: Vec::new(),
    };
    for (place, member) in plan.members.iter().enumerate() {
        layout.places[*member] = plan.server(place);
        layout.links.extend(
            plan.members[..place].iter().rev().map(|it| (*it.min(member), *it.max(member))),
        );
    }
    // In a row, short links must be drawn on top of long ones.
    sort_by_number(&mut layout.links, |(from, to)| (size + from - to) as u64);
    for (place, column) in plan.view.columns.iter().enumerate() {
        let (client, x) = (column.client.index(), plan.middle(place));
        layout.places[client] = at(x, plan.clients);
        layout
            .lettered
            .push(room((x, plan.clients - 6), (x + plan.radius + 66, plan.clients + 20)));
        layout.lettered.extend(
            column.node.as_ref().map(|_| room((x - 70, plan.nodes.0 - 18), (x + 70, plan.bars.0))),
        );
        if let Some(resource) = plan.resource {
            layout.ports.push(Port {
                from: client,
                to: resource,
                at: at(x, plan.beliefs + 4),
                rise: 0,
            });
            layout.ports.push(Port { from: resource, to: client, at: at(x, plan.wall), rise: 0 });
        }
    }
    layout
}

fn beside(scene: &Scene, layout: &Layout, _seen: Seen) -> Vec<Shape> {
    let (plan, pen) = (Plan::new(scene, layout.frame), &mut Pen::default());
    for (place, column) in plan.view.columns.iter().enumerate() {
        columns::draw(&plan, column, plan.middle(place), pen);
    }
    tree::draw(&plan, pen);
    replicas::draw(&plan, pen);
    if plan.view.columns.is_empty() {
        pen.centred(
            "lab2",
            plan.middle(0) - plan.pitch / 2,
            plan.clients,
            tr!("No client requests yet."),
        );
    }
    if plan.resource.is_some() {
        pen.path(
            "wall",
            plan.left.min(28),
            plan.wall,
            &format!("M0 0H{}", plan.right - plan.left.min(28)),
        );
    }
    if plan.heading > 0 {
        headings(&plan, pen);
    }
    if !layout.frame.is_narrow() {
        titles(&plan, pen);
    } else if plan.resource.is_some() {
        let y = plan.wall
            + if plan.view.columns.iter().any(|it| it.write.is_some()) {
                if plan.is_large { 54 } else { 42 }
            } else {
                18
            };
        if y + 4 <= plan.frame.height as i32 {
            pen.text("lab2", 12, y, &tr!("Resource: {fencing}", fencing = fencing(scene)));
        }
    }
    if let Some(woken) = plan.view.woken {
        herd(&plan, woken, pen);
    }
    std::mem::take(&mut pen.0)
}

fn fencing(scene: &Scene) -> &'static str {
    if scene.is_fenced { tr!("fencing on") } else { tr!("fencing off") }
}

fn titles(plan: &Plan, pen: &mut Pen) {
    let [service, session] = plan.view.titles.map(lookup);
    let rows = [
        (
            if plan.nodes.1 > 0 { plan.nodes.0 + plan.nodes.1 / 2 } else { plan.top + 16 },
            service,
            tr!("says"),
        ),
        (plan.bars.0 + plan.bars.1 / 2, session, tr!("leader | client")),
        (plan.clients + plan.radius, tr!("Clients"), tr!("believe")),
        (plan.wall + if plan.is_large { 25 } else { 20 }, tr!("Resource"), fencing(plan.scene)),
    ];
    let x = plan.left / 3 - 22;
    for (y, title, verb) in &rows[..3 + usize::from(plan.resource.is_some())] {
        pen.text("role now", x, y - 2, title);
        if y + 18 <= plan.frame.height as i32 {
            pen.text("lab2", x, y + 14, verb);
        }
    }
}

/// Draws the rows' names on a phone.
fn headings(plan: &Plan, pen: &mut Pen) {
    let [service, session] = plan.view.titles.map(lookup);
    let rows = [
        (plan.top, format!("{service} {}", tr!("says"))),
        (plan.bars.0, format!("{session}: {}", tr!("leader | client"))),
        (plan.clients - plan.radius - 6, format!("{} {}", tr!("Clients"), tr!("believe"))),
    ];
    for (y, text) in rows {
        pen.text("lab2 heading", plan.left, y - 5, &text);
    }
}

fn events(count: usize) -> String {
    if count == 1 { tr!("1 event").to_string() } else { tr!("{count} events", count) }
}

/// Shows the herd effect: the number of watch events that the last holder triggered by leaving.
fn herd(plan: &Plan, woken: usize, pen: &mut Pen) {
    let events = events(woken);
    match plan.frame.is_narrow() {
        true if plan.members.len() > 3 => {}
        true => {
            pen.text("role now woken", 12, 24, &events);
            pen.text("lab2", 12, 40, tr!("since a holder left"));
        }
        false => {
            let x = (plan.right + plan.frame.width as i32) / 2;
            let y = plan.wall.min(plan.frame.height as i32 - 18);
            pen.centred(
                if plan.frame.width < 900 { "role now woken" } else { "of small woken" },
                x,
                y - 4,
                &events,
            );
            pen.centred("lab2", x, y + 14, tr!("since a holder left"));
        }
    }
}

/// The timeline lanes that show which client holds the lock, and which clients believe that they hold it.
fn lanes(scene: &Scene) -> Vec<Lane> {
    let plan = Plan::new(scene, Frame { width: 0, height: 0 });
    let (mut says, mut believe) = (Vec::new(), Vec::new());
    for (step, holding) in plan.view.history.iter() {
        says.push((
            *step,
            plan.names(holding.holders).join(&format!(" {} ", tr!("and"))),
            Span::Solid,
        ));
        let span = if (holding.believers - holding.holders).is_empty() {
            Span::Outline
        } else {
            Span::Marked
        };
        believe.push((
            *step,
            plan.names(holding.believers).join(&format!(" {} ", tr!("and"))),
            span,
        ));
    }
    for spans in [&mut says, &mut believe] {
        spans.push((scene.step, String::new(), Span::Outline));
    }
    if plan.view.lock.is_some() {
        vec![(msg!("Holds lock"), says), (msg!("Claims lock"), believe)]
    } else {
        Vec::new()
    }
}
