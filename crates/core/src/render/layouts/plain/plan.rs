//! The places in a plain picture, and the choice among its three arrangements.

use super::grid::Grid;
use super::route::Route;
use super::variables::Column;
use super::words::{Type, named};
use super::{columns, entries, footer, groups, ring, rows, variables};
use crate::render::parts::layout::{Beside, Bounds, Layout, count, outer_radius, tenths};
use crate::render::parts::node;
use crate::render::parts::room::{Room, around};
use crate::render::{Frame, Point};
use crate::scenario::picture_parts::Part;
use crate::session::showing::plain_contents::{Caller, PlainContents};
use crate::session::showing::plain_settings::PlainSettings;
use crate::session::showing::scene::{MessageEnd, Scene};

/// The width in pixels below which a picture is laid out for a phone.
pub(super) const NARROW: u32 = 480;

/// The size in pixels from which the type is large.
const ROOMY: Frame = Frame { width: 860, height: 330 };

/// The most characters of a name that stands inside its node.
const SHORT_NAME: usize = 6;

/// The space between a label and the figure that it belongs to.
pub(super) const GAP: i32 = 90;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Arrangement {
    Ring,
    Columns,
    Rows,
}

/// The places of a node's words in columns and rows. In a ring, a role takes whatever place is free.
#[derive(Clone, Copy, Default)]
pub(super) struct Labels {
    pub name: Bounds,
    pub role: Bounds,
    /// The badge's center, unless the badge is on the node.
    pub badge: Option<Point>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct ClientPlace {
    pub body: Bounds,
    pub status: Bounds,
}

/// A group's box, and the part of it that has the label and the status.
#[derive(Clone, Copy)]
pub(super) struct GroupPlace {
    pub area: Bounds,
    pub words: Bounds,
}

pub(super) struct Plan<'a> {
    pub scene: &'a Scene,
    pub settings: &'a PlainSettings,
    pub contents: &'a PlainContents,
    pub frame: Frame,
    pub font: Type,
    /// The cluster's members, in the order in which they are drawn.
    pub members: Vec<usize>,
    pub callers: Vec<Caller>,
    pub entries: entries::Needs,
    pub variables: Vec<Column>,

    pub arrangement: Arrangement,
    /// The height that the picture needs.
    pub height: i32,
    pub radius: i32,
    /// These two have an element for each node of the scene.
    pub places: Vec<Point>,
    pub labels: Vec<Labels>,
    pub clients: Vec<ClientPlace>,
    pub groups: Vec<GroupPlace>,
    /// Nodes, each with the place of its log or its value.
    pub logs: Vec<(usize, Bounds)>,
    pub grid: Option<Grid>,
    /// True if each log stands directly at its node, and so needs no name.
    pub has_logs_at_nodes: bool,
    /// The line between each member and the next, where a partition can run.
    pub borders: Vec<(Point, Point)>,
    /// How far the longest link can swing out.
    pub swing: i32,
    pub footer: Bounds,
    /// The place of every card, if the links leave no room for cards next to their senders.
    pub shared_dock: Option<Bounds>,

    /// Where labels and cards may stand.
    pub room: Room,
    /// Where tokens may stand. They keep off the words, but can touch a node.
    pub token_room: Room,
}

impl<'a> Plan<'a> {
    pub fn new(scene: &'a Scene, frame: Frame) -> Plan<'a> {
        let is_tall = frame.height >= ROOMY.height || !scene.extras.settings.has_fixed_ring;
        if frame.width >= ROOMY.width && is_tall {
            let large = Plan::arranged(scene, frame, Type::LARGE);
            if large.settings.has_fixed_ring || large.height <= tenths(frame.height) {
                return large;
            }
        }
        Plan::arranged(scene, frame, Type::SMALL)
    }

    fn arranged(scene: &'a Scene, frame: Frame, font: Type) -> Plan<'a> {
        let mut plan = Plan::empty(scene, frame, font);
        if plan.settings.has_fixed_ring || ring::fits(&plan) {
            ring::arrange(&mut plan);
        } else {
            // The first pass finds the height, and the second centers the picture.
            let arrange = if columns::fit(&plan) { columns::arrange } else { rows::arrange };
            let mut trial = Plan::empty(scene, frame, font);
            plan.height = arrange(&mut trial, 0) + footer::height(&plan);
            let top = (tenths(frame.height) - plan.height).max(0) / 2;
            let bottom = arrange(&mut plan, top);
            plan.footer = Bounds { top: bottom, bottom: top + plan.height, ..plan.footer };
            plan.shared_dock = Some(footer::first_line(&plan));
        }

        // A hidden node keeps its place, so that the others do not move when it appears.
        plan.members
            .retain(|it| !scene.extras.settings.hidden_nodes.contains(&scene.nodes[*it].name));
        for node in plan.members.clone() {
            plan.room.take(plan.bounds(&MessageEnd::Node(node)));
            plan.token_room.take([Bounds::around(
                plan.places[node],
                plan.radius * 7 / 4,
                plan.radius,
            )]);
        }
        for (from, to) in groups::walls(&plan) {
            plan.room.take([Bounds::at(from, to.x.0 - from.x.0, to.y.0 - from.y.0).padded(40)]);
        }
        let logs = plan.logs.iter().map(|(_, place)| *place);
        for place in Vec::from_iter(logs.chain(plan.groups.iter().map(|group| group.words))) {
            plan.reserve(place);
        }
        plan
    }

    fn empty(scene: &'a Scene, frame: Frame, font: Type) -> Plan<'a> {
        let (settings, contents) = (&scene.extras.settings, &scene.extras.contents);
        let mut members =
            Vec::from_iter(contents.groups.iter().flat_map(|(_, nodes)| nodes).copied());
        for (index, node) in scene.nodes.iter().enumerate() {
            if node.program.is_none() && !members.contains(&index) {
                members.push(index);
            }
        }

        let clients = contents.clients.iter().filter(|_| scene.shows(Part::Clients));
        let callers = clients.map(|client| Caller {
            name: named(scene, &client.name),
            outcome: named(scene, &client.outcome),
            command: named(scene, if scene.shows(Part::Requests) { &client.command } else { "" }),
            ..client.clone()
        });
        Plan {
            scene,
            settings,
            contents,
            frame,
            font,
            members,
            callers: callers.collect(),
            entries: entries::Needs::of(scene, font),
            variables: variables::columns(scene, font, frame.width < NARROW),
            arrangement: Arrangement::Ring,
            height: 0,
            radius: 0,
            places: vec![Point::default(); scene.nodes.len()],
            labels: vec![Labels::default(); scene.nodes.len()],
            clients: Vec::new(),
            groups: Vec::new(),
            logs: Vec::new(),
            grid: None,
            has_logs_at_nodes: true,
            borders: Vec::new(),
            swing: 0,
            footer: Bounds::of(frame).padded(-font.size),
            shared_dock: None,
            room: Room::new(Bounds::of(frame)),
            token_room: Room::new(Bounds::of(frame)),
        }
    }

    /// The places, as the code that all pictures share reads them.
    pub fn layout(self, beside: Beside) -> Layout {
        let blank = Layout::blank(self.frame, beside, self.places.len(), self.radius);
        Layout { links: self.links(), places: self.places, ..blank }
    }

    pub fn is_narrow(&self) -> bool {
        self.frame.width < NARROW
    }

    /// The height of the titles above a ring's logs.
    pub fn heading(&self) -> i32 {
        self.logs.first().map_or(0, |(_, first)| first.top - self.font.size * 8 / 10)
    }

    pub fn name(&self, node: usize) -> &'a str {
        self.contents.names.get(node).unwrap_or(&self.scene.nodes[node].name)
    }

    /// True if a node's name stands next to its role, because it or a similar name is too long for a node.
    pub fn has_long_name(&self, node: usize) -> bool {
        let is_long =
            |name: &str| name.chars().count() > SHORT_NAME || node::radius_for(name, 150) > 340;
        let has_any =
            !self.settings.has_fixed_ring && self.members.iter().any(|it| is_long(self.name(*it)));
        has_any && self.name(node).chars().count() > 2
    }

    /// The width of the widest name that stands outside its node.
    pub fn long_name_width(&self) -> i32 {
        let long = self.members.iter().filter(|it| self.has_long_name(**it));
        long.map(|it| self.font.width(self.name(*it))).max().unwrap_or(0)
    }

    /// The radius at which a node holds any of the short names in letters no smaller than a label's.
    pub fn least_radius(&self) -> i32 {
        let short = self.members.iter().filter(|it| !self.has_long_name(**it));
        short
            .map(|it| node::radius_for(self.name(*it), self.font.size + 10))
            .fold(self.font.size + 70, i32::max)
    }

    /// False for a node that has only a value, such as a proposer.
    pub fn has_log(&self, node: usize) -> bool {
        self.scene.nodes[node].part.is_none_or(|part| part.sized)
    }

    /// The nodes of each group with its label, and then the other members.
    pub fn sections(&self) -> Vec<(Option<&'a str>, Vec<usize>)> {
        let groups = self.contents.groups.iter();
        let mut all =
            Vec::from_iter(groups.map(|(label, nodes)| (Some(label.as_str()), nodes.clone())));
        let grouped: usize = all.iter().map(|(_, nodes)| nodes.len()).sum();
        if grouped < self.members.len() {
            all.push((None, self.members[grouped..].to_vec()));
        }
        all
    }

    /// The pairs of members that exchange messages. Where the nodes have roles, those that store the values ignore each other.
    pub fn links(&self) -> Vec<(usize, usize)> {
        let are_alike = self.members.iter().all(|it| self.has_log(*it));
        let is_replicated = |node: usize| {
            self.scene.has_leaders() && self.scene.coordinates(&self.scene.nodes[node])
        };
        let are_linked = |a, b| {
            are_alike
                || self.has_log(a) != self.has_log(b)
                || (is_replicated(a) && is_replicated(b))
        };
        let pairs =
            self.members.iter().flat_map(|from| self.members.iter().map(move |to| (*from, *to)));
        pairs.filter(|(from, to)| from < to && are_linked(*from, *to)).collect()
    }

    /// The position of a member in the picture's order. A client has none.
    pub fn rank(&self, end: &MessageEnd) -> Option<usize> {
        self.members.iter().position(|it| MessageEnd::Node(*it) == *end)
    }

    /// The bounds of a node with its arc, or of a client, if it is in the picture.
    pub fn bounds(&self, end: &MessageEnd) -> Option<Bounds> {
        if let Some(rank) = self.rank(end) {
            let side = 2 * outer_radius(self.radius);
            return Some(Bounds::around(self.places[self.members[rank]], side, side));
        }
        let index = self.callers.iter().position(|it| it.end == *end)?;
        Some(self.clients.get(index)?.body.padded(30))
    }

    /// Keeps later labels, cards and tokens off a place.
    pub fn reserve(&mut self, bounds: Bounds) {
        self.room.take([bounds]);
        self.token_room.take([bounds]);
    }

    /// Reserves a free place of this size next to a figure. It covers as few links as possible, and keeps
    /// away from the other nodes and the other side of a partition, to which it would seem to belong.
    pub fn reserve_beside(&mut self, figure: Bounds, width: i32, height: i32) -> Option<Bounds> {
        let links = self.links().into_iter().map(|(from, to)| (self.places[from], self.places[to]));
        let links = Vec::from_iter(links);
        let request =
            |caller: &Caller| Route::new(self, &caller.end, &MessageEnd::Node(caller.node?));
        let requests = Vec::from_iter(self.callers.iter().filter_map(request));
        let crossings = |place: &Bounds| {
            let links = links.iter().filter(|(from, to)| place.is_crossed_by(*from, *to));
            count(links.count() + requests.iter().filter(|route| route.crosses(*place)).count())
        };

        let walls = groups::walls(self);
        let is_ambiguous = |place: &Bounds| {
            let reach = 2 * (outer_radius(self.radius) + 2 * GAP);
            let nodes = self.places.iter().map(|it| Bounds::around(*it, reach, reach));
            nodes.filter(|node| node.meets(place)).count() > 1
                || groups::is_across(&walls, figure.middle(), place.middle())
        };

        let cost = |place: Bounds| crossings(&place) + 2 * i32::from(is_ambiguous(&place));
        let place = self.room.claim(&around(figure, width, height), &cost)?;
        self.token_room.take([place]);
        Some(place)
    }
}
