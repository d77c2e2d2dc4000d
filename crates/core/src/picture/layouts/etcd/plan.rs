//! The places of the components of Kubernetes, of etcd's members, and of their logs.

use super::{id, kubernetes, view};
use crate::picture::parts::layout::{Beside, Bounds, Layout, Port, count, tenths};
use crate::picture::parts::node::is_long;
use crate::picture::parts::tally;
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Point};
use crate::services::etcd::kubernetes::{API_SERVER, COMPONENTS, KUBECTL};
use crate::services::etcd::view::View;
use quorarium_engine::protocol::service::Program;

/// The heights of the tally as a column and as a line.
const TALLY_COLUMN: i32 = 1_700;
const TALLY_LINE: i32 = tally::LINE + 20;

pub struct Plan<'s> {
    pub scene: &'s ShownScene,
    pub view: &'s View,
    pub frame: Frame,
    pub whole: Bounds,
    pub members: Vec<usize>,
    /// The components in the left column.
    pub programs: Vec<usize>,
    pub apis: Vec<usize>,
    /// The clients that bypass the API servers.
    bystanders: Vec<usize>,
    /// kubectl, which is drawn as a terminal.
    pub kubectl: usize,
    pub terminal: Bounds,
    radius: i32,
    /// The area of the notes before the programs, and that around the centers of the members.
    notes: Bounds,
    curve: Bounds,
    pub tally: Bounds,
    pub logs: Bounds,
}

impl<'s> Plan<'s> {
    pub fn new(scene: &'s ShownScene, frame: Frame, kubectl: usize) -> Plan<'s> {
        let those = |are: &dyn Fn(&Program) -> bool| -> Vec<usize> {
            (0..scene.nodes.len()).filter(|at| scene.nodes[*at].program.is_some_and(are)).collect()
        };
        let programs = those(&|it| it.server == Some(&API_SERVER) && *it != KUBECTL);

        let whole = Bounds::within(frame);
        let (mut network, mut logs) = split(whole, frame);
        let reach = (network.width() * 16 / 100).min(1_700);
        let right =
            if frame.is_narrow() { whole.right } else { (network.right - reach - 960).min(4_800) };
        let terminal =
            Bounds { right, bottom: whole.top + (network.height() / 5).clamp(480, 960), ..whole };
        let below = terminal.bottom + 60;

        // Logs beside a narrow network are too narrow for the tally, which then spans the picture.
        let members = scene.members_by_side();
        let is_roomy = logs.height() - TALLY_COLUMN >= 600 * count(members.len());
        let tally = if frame.is_narrow() && !whole.is_stacked(frame) {
            // Above the network, kubectl's link would cross it.
            network.bottom -= TALLY_LINE;
            logs = Bounds { top: below, bottom: network.bottom, ..logs };
            Bounds { top: network.bottom, ..whole }
        } else {
            let top = logs.top;
            logs.top += if is_roomy { TALLY_COLUMN } else { TALLY_LINE };
            Bounds { top, bottom: logs.top, ..logs }
        };
        if frame.is_narrow() {
            network.top = below;
        }

        let column = Bounds { top: below, ..network };
        let largest = (network.width() / 16).clamp(160, 260);
        let radius = (column.pitch(programs.len()) * 2 / 5).clamp(150, largest);
        let notes = match network.width() {
            width if !frame.is_narrow() => (width / 5).min(1_700),
            ..3_400 => 380,
            _ => 720,
        };
        let far = network.right - radius - 240;

        Plan {
            view: view(scene),
            apis: those(&|it| *it == API_SERVER),
            bystanders: those(&|it| !COMPONENTS.contains(&it)),
            notes: Bounds { right: column.left + notes, ..column },
            curve: Bounds {
                left: far - reach,
                top: network.top + radius + 120,
                right: far,
                bottom: network.bottom - radius - 140,
            },
            scene,
            frame,
            whole,
            members,
            programs,
            kubectl,
            terminal,
            radius,
            tally,
            logs,
        }
    }

    /// The area before the program in a row.
    pub fn note(&self, row: usize) -> Bounds {
        let (y, half) =
            (self.notes.row(row, self.programs.len()), self.notes.pitch(self.programs.len()) / 2);
        Bounds { top: y - half, bottom: y + half, ..self.notes }
    }

    /// The area for the label below an API server, if it has room.
    pub(crate) fn api_label(&self, layout: &Layout, api: usize) -> Option<Bounds> {
        let (x, y) = layout.center(api);
        let top = y
            + self.radius
            + if is_long(&self.scene.nodes[api].name, layout.radius) { 260 } else { 100 };
        let area = Bounds { left: x - 320, top, right: x + 320, bottom: top + 280 };
        let is_free = |node: usize| node == api || !layout.body(node).meets(&area);
        (0..layout.places.len())
            .all(is_free)
            .then_some(area)
            .filter(|it| it.bottom <= self.notes.bottom)
    }

    pub fn layout(&self, beside: Beside) -> Layout {
        let (scene, size, radius) = (self.scene, self.scene.nodes.len(), self.radius);
        let mut layout = Layout::blank(self.frame, beside, size, radius);
        layout.links = self.links();
        let is_hidden = |at: &usize| scene.nodes[*at].is_unused() || *at == self.kubectl;
        layout.without_figure = (0..size).filter(is_hidden).map(id).collect();
        for (row, member) in self.members.iter().enumerate() {
            layout.places[*member] = self.curve.on_curve(row, self.members.len(), true);
        }
        let x = self.notes.right + radius + 100;
        for (row, program) in self.programs.iter().enumerate() {
            layout.places[*program] = Point::new(x, self.notes.row(row, self.programs.len()));
        }
        let middle = (x + self.curve.left + self.curve.width() / 3) / 2;
        for (row, api) in self.apis.iter().enumerate() {
            layout.places[*api] = Point::new(middle, self.notes.row(row + 1, self.apis.len() + 2));
        }
        // These clients stand above and below the API servers, starting with the one nearest to the members.
        for (place, client) in (0..).zip(&self.bystanders) {
            let y = if place % 2 == 0 {
                self.notes.bottom - radius - 40
            } else {
                self.notes.top + radius + 40
            };
            let aside = [0, -1, 1][(place / 2 % 3) as usize] * (2 * radius + 60);
            layout.places[*client] = Point::new(middle + aside, y);
        }

        let kubectl = self.kubectl;
        layout.places[kubectl] = Point::new(self.terminal.across(50), self.terminal.row(0, 1));
        for api in &self.apis {
            let port = Point::new(
                (middle - 120).min(self.terminal.right - 140),
                self.terminal.bottom + 20,
            );
            let other = layout.exit(*api, port);
            layout.ports.push(Port { from: kubectl, to: *api, at: port, rise: 0 });
            layout.ports.push(Port { from: *api, to: kubectl, at: other, rise: 0 });
        }

        let labels: Vec<Bounds> =
            self.apis.iter().filter_map(|it| self.api_label(&layout, *it)).collect();
        let key =
            Bounds { top: self.whole.bottom, bottom: tenths(self.frame.height), ..self.whole };
        let all = [self.notes, self.tally, self.logs, self.terminal, key].into_iter().chain(labels);
        layout.lettered = all.collect();
        layout.labels.push(kubernetes::api_labels(self, &layout));
        layout
    }

    /// The links to draw: between members, between connected nodes, and wherever a link is cut.
    fn links(&self) -> Vec<(usize, usize)> {
        let size = self.scene.nodes.len();
        let is_drawn = |from: usize, to: usize| {
            let is_used = self.view.connections.contains(&(id(from), id(to)))
                || (from == self.kubectl && self.apis.first() == Some(&to));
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
}

/// Divides the picture into the network and the panel with the tally and the logs.
fn split(whole: Bounds, frame: Frame) -> (Bounds, Bounds) {
    if whole.is_stacked(frame) {
        let top = whole.bottom - whole.height() * 32 / 100;
        return (Bounds { bottom: top - 60, ..whole }, Bounds { top, ..whole });
    }
    let left = whole.across(if frame.is_narrow() { 70 } else { 67 });
    (Bounds { right: left - 60, ..whole }, Bounds { left, ..whole })
}
