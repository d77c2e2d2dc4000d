//! The places in an overview's picture: the clients on the left, the nodes in the middle, and their logs on the right or below.

use super::words::Type;
use crate::protocol::cluster::NodeSet;
use crate::render::parts::docks::Docks;
use crate::render::parts::layout::{
    Beside, Bounds, Layout, Rows, along, count, outer_radius, tenths,
};
use crate::render::parts::partition::Areas;
use crate::render::parts::room::{Room, around};
use crate::render::{Frame, Point};
use crate::session::showing::scene::{MessageEnd, Scene};

/// The width in pixels below which the logs stand under the nodes.
const STACKED: u32 = 480;

/// The size in pixels from which the type is large.
const ROOMY: Frame = Frame { width: 860, height: 330 };

/// The greatest distance between two rows of nodes.
const PITCH: i32 = 1_500;

/// The height of a log below the nodes, with the space around it.
const STACKED_LOG: i32 = 400;

/// The room above and below stacked nodes, which a card needs.
const CARD_ROOM: i32 = 420;

/// The space between a label and the figure that it belongs to.
pub(super) const GAP: i32 = 90;

pub(super) struct Plan<'a> {
    pub scene: &'a Scene,
    frame: Frame,
    pub font: Type,
    pub radius: i32,
    pub places: Vec<Point>,
    links: Vec<(usize, usize)>,
    pub clients: Vec<Point>,
    /// Half the side of a client's square.
    pub client_half: i32,
    /// Each node that has a log, with the place of that log.
    pub logs: Vec<(usize, Bounds)>,
    /// True if each log stands directly beside its node, and so needs no name.
    pub has_logs_at_nodes: bool,
    /// The place of every card, if the links leave no room for cards next to their senders.
    pub shared_dock: Option<Bounds>,
    /// The places that have a figure, a label or a card.
    room: Room,
    /// The part of the picture that labels and cards may use.
    network: Bounds,
}

impl<'a> Plan<'a> {
    pub fn new(scene: &'a Scene, frame: Frame) -> Plan<'a> {
        let is_roomy = frame.width >= ROOMY.width && frame.height >= ROOMY.height;
        let font = if is_roomy { Type::LARGE } else { Type::SMALL };
        let (storing, others): (Vec<usize>, Vec<usize>) = (0..scene.nodes.len())
            .partition(|node| scene.nodes[*node].part.is_none_or(|part| part.sized));

        let Regions { mut network, mut levels, logs } = Regions::new(frame, font, storing.len());
        let shared_dock = (frame.width < STACKED && !others.is_empty()).then(|| {
            network.bottom -= CARD_ROOM;
            levels.bottom = levels.bottom.min(network.bottom - CARD_ROOM / 4);
            Bounds { top: network.bottom, bottom: network.bottom + CARD_ROOM, ..network }
        });

        let pitch = (levels.bottom - levels.top) / count(storing.len().max(others.len()).max(1));
        let share = if others.is_empty() { 35 } else { 30 };
        let radius = (pitch * share / 100).clamp(150, if is_roomy { 430 } else { 240 });
        let client_half =
            ((levels.bottom - levels.top) / 11).clamp(font.size * 5 / 4, font.size * 2);

        // The nodes on the right leave room for their roles, and those on the left for their values.
        let margin = if is_roomy { 950 } else { 50 };
        let right = network.right - outer_radius(radius) - margin;
        let left = network.left + client_half + font.size;
        let inner = left + (right - left) * 45 / 100;
        let mut places = vec![Point::default(); scene.nodes.len()];
        for (rank, node) in storing.iter().enumerate() {
            let across = if others.is_empty() { across(rank, storing.len()) } else { 100 };
            let x = inner + (right - inner) * across / 100;
            places[*node] = Point::new(x, level(levels, rank, storing.len()));
        }
        for (rank, node) in others.iter().enumerate() {
            let x = network.left + font.size * 5 + radius + margin * 3 / 2;
            places[*node] = Point::new(x, level(levels, rank, others.len()));
        }

        let mut plan = Plan {
            scene,
            frame,
            font,
            radius,
            links: links(&storing, &others),
            clients: clients(scene, &places, left, levels),
            client_half,
            has_logs_at_nodes: !others.is_empty() && frame.width >= STACKED,
            logs: storing.into_iter().zip(logs).collect(),
            places,
            shared_dock,
            room: Room::new(network),
            network,
        };
        let nodes = (0..scene.nodes.len()).map(MessageEnd::Node);
        let clients = scene.clients.iter().map(|it| MessageEnd::Client(it.name.clone()));
        let figures = Vec::from_iter(nodes.chain(clients).filter_map(|it| plan.figure(&it)));
        plan.room.take(figures);
        plan
    }

    /// The places, as the code that all pictures share reads them.
    pub fn layout(self, beside: Beside) -> Layout {
        let size = self.places.len();
        Layout {
            frame: self.frame,
            beside,
            places: self.places,
            radius: self.radius,
            links: self.links,
            rows: Rows::between(self.network.top, self.network.bottom, size),
            captions: vec![None; size],
            ends: vec![None; size],
            is_row: false,
            ports: Vec::new(),
            without_figure: NodeSet::EMPTY,
            lettered: Vec::new(),
            partition: Areas::default(),
            clients: Vec::new(),
            docks: Docks::default(),
            labels: Vec::new(),
            service: None,
        }
    }

    pub fn has_log(&self, node: usize) -> bool {
        self.logs.iter().any(|(owner, _)| *owner == node)
    }

    /// The center of a node or a client, and its distance from the ends of its links.
    pub fn center(&self, end: &MessageEnd) -> Option<(Point, i32)> {
        match end {
            MessageEnd::Node(node) => Some((*self.places.get(*node)?, outer_radius(self.radius))),
            MessageEnd::Client(name) => {
                let index = self.scene.clients.iter().position(|it| it.name == *name)?;
                Some((*self.clients.get(index)?, self.client_half + 30))
            }
        }
    }

    /// The bounds of a node with its arc, or of a client.
    pub fn figure(&self, end: &MessageEnd) -> Option<Bounds> {
        let (center, reach) = self.center(end)?;
        Some(Bounds::around(center, 2 * reach, 2 * reach))
    }

    /// The ends of the line from one figure to another.
    pub fn line(&self, from: &MessageEnd, to: &MessageEnd) -> Option<(Point, Point)> {
        let (start, start_reach) = self.center(from)?;
        let (end, end_reach) = self.center(to)?;
        Some((along(start, end, start_reach + 10), along(end, start, end_reach + 10)))
    }

    /// The line from each client to the node that it talks to.
    pub fn client_lines(&self) -> impl Iterator<Item = (Point, Point)> {
        self.scene.clients.iter().filter_map(|client| {
            self.line(&MessageEnd::Client(client.name.clone()), &MessageEnd::Node(client.node))
        })
    }

    /// Keeps later labels and cards off a place.
    pub fn reserve(&mut self, bounds: Bounds) {
        self.room.take([bounds]);
    }

    /// Reserves a free place of this size next to a figure. It covers as few links as possible, and keeps
    /// away from the other nodes, to which it would seem to belong.
    pub fn reserve_beside(&mut self, figure: Bounds, width: i32, height: i32) -> Option<Bounds> {
        let links = self.links.iter().map(|(from, to)| (self.places[*from], self.places[*to]));
        let lines = Vec::from_iter(links.chain(self.client_lines()));
        let crossings = |place: &Bounds| {
            count(lines.iter().filter(|(from, to)| place.is_crossed_by(*from, *to)).count())
        };

        let is_ambiguous = |place: &Bounds| {
            let reach = 2 * (outer_radius(self.radius) + 2 * GAP);
            let nodes = self.places.iter().map(|it| Bounds::around(*it, reach, reach));
            nodes.filter(|it| it.meets(place)).count() > 1
        };

        let cost = |place: Bounds| crossings(&place) + 2 * i32::from(is_ambiguous(&place));
        self.room.claim(&around(figure, width, height), &cost)
    }
}

/// The division of the picture.
struct Regions {
    network: Bounds,
    /// The part of the network over whose height the nodes are spread.
    levels: Bounds,
    logs: Vec<Bounds>,
}

impl Regions {
    fn new(frame: Frame, font: Type, rows: usize) -> Regions {
        let width = tenths(frame.width);
        let height = tenths(frame.height);
        let heading = font.size * 2;
        let margin = if font == Type::LARGE { 300 } else { 80 };
        let name = font.size * 2;
        let log = |left: i32, middle: i32, height: i32| Bounds {
            left,
            top: middle - height / 2,
            right: width - margin,
            bottom: middle + height / 2,
        };

        if frame.width < STACKED {
            let top = height - STACKED_LOG * count(rows) - margin;
            let network = Bounds { left: 20, top: 20, right: width - 20, bottom: top - heading };
            let middle = |row: usize| top + STACKED_LOG * count(row) + STACKED_LOG / 2;
            let logs = (0..rows).map(|row| log(margin + name, middle(row), STACKED_LOG - 60));
            let levels =
                centered(network.top + CARD_ROOM / 2, network.bottom - CARD_ROOM / 2, rows);
            return Regions { network, levels, logs: logs.collect() };
        }

        let left = width - margin - (width / 4).clamp(1_900, 3_000);
        let network = Bounds { left: margin, top: 20, right: left - name, bottom: height - 20 };
        let levels = centered(heading - GAP, height - GAP, rows);
        let pitch = (levels.bottom - levels.top) / count(rows.max(1));
        let tall = (font.box_height() + font.size).min(pitch - 60).max(font.size);
        let logs = (0..rows).map(|row| log(left, level(levels, row, rows), tall));
        Regions { network, levels, logs: logs.collect() }
    }
}

/// As much of the height between `top` and `bottom` as these rows need.
fn centered(top: i32, bottom: i32, rows: usize) -> Bounds {
    let spare = (bottom - top - PITCH * count(rows.max(3))).max(0);
    Bounds { top: top + spare / 2, bottom: bottom - spare / 2, ..Bounds::default() }
}

/// The middle of one of several rows.
fn level(levels: Bounds, row: usize, rows: usize) -> i32 {
    levels.top + (levels.bottom - levels.top) * (2 * count(row) + 1) / (2 * count(rows.max(1)))
}

/// How far right a node of a ring stands, in percent. Each node is level with its log.
fn across(rank: usize, size: usize) -> i32 {
    match size {
        1 | 2 => 70,
        5 => [45, 100, 0, 100, 45][rank],
        _ => 100 * count((size - rank) % 2),
    }
}

/// All nodes of a ring are linked. Where they have roles, the links lead to those that store the values.
fn links(storing: &[usize], others: &[usize]) -> Vec<(usize, usize)> {
    let senders = if others.is_empty() { storing } else { others };
    let pairs = senders.iter().flat_map(|from| storing.iter().map(move |to| (*from, *to)));
    let pairs = pairs.filter(|(from, to)| from < to || !others.is_empty());
    pairs.map(|(from, to)| (from.min(to), from.max(to))).collect()
}

/// Each client stands level with its node if it can, or else at the nearest free height.
fn clients(scene: &Scene, places: &[Point], x: i32, levels: Bounds) -> Vec<Point> {
    let rows = places.len().max(scene.clients.len());
    let apart = (levels.bottom - levels.top) / count(scene.clients.len().max(3)) - 10;
    let mut placed: Vec<Point> = Vec::new();
    for client in &scene.clients {
        let wanted = places.get(client.node).map_or(0, |it| it.y.0);
        let heights = (0..rows).map(|row| level(levels, row, rows));
        let free = heights.filter(|y| placed.iter().all(|it| (it.y.0 - y).abs() >= apart));
        placed.push(Point::new(x, free.min_by_key(|y| y.abs_diff(wanted)).unwrap_or(wanted)));
    }
    placed
}
