//! The places of the programs, the members, the store and the logs. Every client has a fixed place, even before it is used.

use super::logs::{INDEXES, TALLY};
use super::{id, view};
use crate::render::Frame;
use crate::render::area::{Area, blank_layout, center};
use crate::render::layout::{Beside, Layout, Port, count};
use crate::render::node::is_long;
use crate::render::pen::at;
use crate::render::target::Target;
use crate::services::etcd::kubernetes::{API_SERVER, COMPONENTS, KUBECTL};
use crate::services::etcd::view::View;
use crate::session::scene::{NodeScene, Scene};

/// The height of a line of a client's notes.
pub const NOTE: i32 = 14;

pub struct Plan<'s> {
    pub scene: &'s Scene,
    pub view: &'s View,
    pub frame: Frame,
    pub whole: Area,
    pub members: Vec<usize>,
    /// The nodes in the left column: the components of Kubernetes, or else the clients.
    pub programs: Vec<usize>,
    pub apis: Vec<usize>,
    /// The clients that bypass the API servers.
    bystanders: Vec<usize>,
    /// kubectl and its area, if it is drawn as a terminal.
    pub terminal: Option<(usize, Area)>,
    radius: i32,
    /// The area of the notes before the programs, and that around the centers of the members.
    notes: Area,
    curve: Area,
    /// The area for the clients' notes, if there is no room before the clients.
    pub listing: Option<Area>,
    /// The area of the keys and the leases, or of the number of pods.
    pub store: Area,
    pub logs: Area,
}

impl<'s> Plan<'s> {
    pub fn new(scene: &'s Scene, frame: Frame, has_terminal: bool) -> Plan<'s> {
        let those = |are: &dyn Fn(&NodeScene) -> bool| -> Vec<usize> {
            (0..scene.nodes.len()).filter(|at| are(&scene.nodes[*at])).collect()
        };
        let (members, apis) =
            (scene.members_by_side(), those(&|it| it.program == Some(&API_SERVER)));
        let clients = those(&|it| it.program.is_some_and(|it| !COMPONENTS.contains(&it)));
        let components = those(&|it| {
            it.program.is_some_and(|it| {
                it.server == Some(&API_SERVER) && (*it != KUBECTL || !has_terminal)
            })
        });
        let (has_apis, whole, is_narrow) =
            (!apis.is_empty(), Area::within(frame), frame.is_narrow());
        let (programs, bystanders) =
            if has_apis { (components, clients) } else { (clients, Vec::new()) };
        let (mut network, mut panel) = split(whole, frame, has_apis);
        let reach = (network.width() * if has_apis { 16 } else { 22 } / 100).min(170);
        let terminal = scene.kubectl().filter(|_| has_terminal).map(|kubectl| {
            let right = if is_narrow { whole.right } else { (network.right - reach - 96).min(480) };
            (
                kubectl,
                Area { right, bottom: whole.top + (network.height() / 5).clamp(48, 96), ..whole },
            )
        });
        let below = terminal.map_or(whole.top, |(_, area)| area.bottom + 6);
        if is_narrow {
            (network.top, panel.top) = (below, panel.top.max(below));
        }
        let lines = if whole.strip(frame) > 0 { 3 } else { 4 };
        let listing = (is_narrow && !has_apis)
            .then_some(Area { top: network.bottom - lines * NOTE, ..network });
        network.bottom = listing.map_or(network.bottom, |area| area.top) - whole.strip(frame);
        let column = Area { top: below, ..network };
        let largest = (network.width() / 16).clamp(16, 26);
        let radius = (column.pitch(programs.len()) * 2 / 5).clamp(15, largest);
        let width = match (is_narrow, has_apis) {
            (true, false) => 0,
            (true, true) => {
                if network.width() < 340 {
                    38
                } else {
                    72
                }
            }
            (false, false) => (network.width() * 30 / 100).min(200),
            (false, true) => (network.width() / 5).min(170),
        };
        let far = network.right - radius - 24;
        let store = match has_apis {
            true => {
                if panel.width() >= 240 {
                    26
                } else {
                    0
                }
            }
            false => {
                let rows = (panel.height() * 28 / 100)
                    .clamp(18 * count(members.len()), 44 * count(members.len()));
                panel.height() - TALLY - INDEXES - rows - if panel.width() < 220 { 14 } else { 0 }
            }
        };
        Plan {
            view: view(scene),
            notes: Area { right: column.left + width, ..column },
            curve: Area {
                left: far - reach,
                top: network.top + radius + 12,
                right: far,
                bottom: network.bottom - radius - 14,
            },
            store: Area { bottom: panel.top + store, ..panel },
            logs: Area { top: panel.top + store, ..panel },
            scene,
            frame,
            whole,
            members,
            programs,
            apis,
            bystanders,
            terminal,
            radius,
            listing,
        }
    }

    /// The area before the program in a row.
    pub fn note(&self, row: usize) -> Area {
        let (y, half) =
            (self.notes.row(row, self.programs.len()), self.notes.pitch(self.programs.len()) / 2);
        Area { top: y - half, bottom: y + half, ..self.notes }
    }

    /// The area for the label below an API server, if it has room.
    pub fn api_label(&self, layout: &Layout, api: usize) -> Option<Area> {
        let (x, y) = center(layout, api);
        let top = y
            + self.radius
            + if is_long(&self.scene.nodes[api].name, layout.radius) { 26 } else { 10 };
        let area = Area { left: x - 32, top, right: x + 32, bottom: top + 28 };
        let is_free = |node: usize| node == api || !layout.body(node).meets(&area.bounds());
        (0..layout.places.len())
            .all(is_free)
            .then_some(area)
            .filter(|it| it.bottom <= self.notes.bottom)
    }

    pub fn layout(&self, beside: Beside) -> Layout {
        let (scene, size, radius) = (self.scene, self.scene.nodes.len(), self.radius);
        let mut layout = blank_layout(self.frame, beside, size, radius);
        layout.links = self.links();
        let is_hidden = |at: &usize| {
            scene.nodes[*at].is_unused() || self.terminal.is_some_and(|(kubectl, _)| kubectl == *at)
        };
        layout.without_figure = (0..size).filter(is_hidden).map(id).collect();
        for (row, member) in self.members.iter().enumerate() {
            layout.places[*member] = self.curve.on_curve(row, self.members.len(), true);
        }
        let x = self.notes.right + radius + 10;
        for (row, program) in self.programs.iter().enumerate() {
            layout.places[*program] = at(x, self.notes.row(row, self.programs.len()));
        }
        let middle = (x + self.curve.left + self.curve.width() / 3) / 2;
        for (row, api) in self.apis.iter().enumerate() {
            layout.places[*api] = at(middle, self.notes.row(row + 1, self.apis.len() + 2));
        }
        // These clients stand above and below the API servers, starting with the one nearest to the members.
        for (place, client) in (0..).zip(&self.bystanders) {
            let y = if place % 2 == 0 {
                self.notes.bottom - radius - 4
            } else {
                self.notes.top + radius + 4
            };
            let aside = [0, -1, 1][(place / 2 % 3) as usize] * (2 * radius + 6);
            layout.places[*client] = at(middle + aside, y);
        }
        if let Some((kubectl, area)) = self.terminal {
            layout.places[kubectl] = at(area.across(50), area.row(0, 1));
            for api in &self.apis {
                let port = at((middle - 12).min(area.right - 14), area.bottom + 2);
                let other = layout.exit(*api, port);
                layout.ports.push(Port { from: kubectl, to: *api, at: port, rise: 0 });
                layout.ports.push(Port { from: *api, to: kubectl, at: other, rise: 0 });
            }
        }
        let labels: Vec<Area> =
            self.apis.iter().filter_map(|it| self.api_label(&layout, *it)).collect();
        let key = Area { top: self.whole.bottom, bottom: self.frame.height as i32, ..self.whole };
        let fixed = [self.notes, self.store, self.logs, key].into_iter().chain(self.listing);
        let all = fixed.chain(labels).chain(self.terminal.map(|(_, area)| area));
        layout.lettered = all.map(Area::bounds).collect();
        layout
    }

    /// The links to draw: between members, between connected nodes, and wherever a link is cut.
    fn links(&self) -> Vec<(usize, usize)> {
        let (size, kubectl) = (self.scene.nodes.len(), self.scene.kubectl());
        let is_drawn = |from: usize, to: usize| {
            let is_used = self.view.connections.contains(&(id(from), id(to)))
                || (Some(from) == kubectl && to == self.apis[0]);
            is_used
                || (self.members.contains(&from) && self.members.contains(&to))
                || self.scene.cuts.contains(&(from, to))
        };
        let mut links = Vec::new();
        for from in 0..size {
            for to in from + 1..size {
                let is_seen =
                    !self.scene.nodes[from].is_unused() && !self.scene.nodes[to].is_unused();
                if is_seen && (is_drawn(from, to) || is_drawn(to, from)) {
                    links.push((from, to));
                }
            }
        }
        links
    }

    /// The view's notes about a node.
    pub fn notes(&self, place: usize) -> Vec<&'s str> {
        let notes = self.view.notes.iter().filter(|(node, _)| *node == id(place));
        notes.map(|(_, note)| &**note).collect()
    }

    /// The entry that created a revision, as a click target in the leader's log, or else in the first member's log.
    pub fn entry_of(&self, revision: u64) -> Option<Target> {
        Some(Target::Cell(self.scene.leader().unwrap_or(0), self.view.commit_of(revision)?.0))
    }
}

/// Divides the picture into the network and the panel with the store and the logs.
fn split(whole: Area, frame: Frame, has_apis: bool) -> (Area, Area) {
    if whole.is_stacked(frame) {
        let top = whole.bottom - whole.height() * if has_apis { 32 } else { 50 } / 100;
        return (Area { bottom: top - 6, ..whole }, Area { top, ..whole });
    }
    let left = whole.across(match (has_apis, frame.is_narrow()) {
        (true, true) => 70,
        (true, false) => 67,
        (false, true) => 53,
        (false, false) => 58,
    });
    (Area { right: left - 6, ..whole }, Area { left, ..whole })
}
