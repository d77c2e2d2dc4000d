//! The places of the nodes and of the table. They depend only on the frame and the cluster, so nothing moves during a run.

use super::acceptors;
use crate::render::area::{Area, blank_layout};
use crate::render::layout::{Beside, Layout, count};
use crate::render::node::is_long;
use crate::render::pen::at;
use crate::render::{Frame, Point, px};
use crate::session::scene::Scene;

/// The space for the ballot numbers above the rows, and for the totals below them.
pub const HEAD: i32 = 28;
pub const FOOT: i32 = 52;

/// The height of the legend of the quorums.
const LEGEND: i32 = 76;

/// The width of the mark for hidden ballots.
const FOLD: i32 = 24;

/// The narrowest column that holds its total, and the narrowest in a wide picture.
const COLUMN_MIN: i32 = 62;
const COLUMN: i32 = 74;

/// The width that is kept free for the label below a node.
const LABEL: i32 = 104;

pub struct Plan<'s> {
    pub scene: &'s Scene,
    pub frame: Frame,
    pub whole: Area,
    /// The part of the picture with the proposers and the acceptors.
    pub network: Area,
    /// The rows of the table, without its head, its foot and the names of its rows.
    pub rows: Area,
    /// The width before the rows, for their names and for the mark of hidden ballots.
    pub gutter: i32,
    /// The number of ballots that fit.
    pub columns: usize,
    pub radius: i32,
    pub acceptors: Vec<usize>,
    /// The proposers, followed by the learners if there is no room for them right of the table.
    pub left: Vec<usize>,
    pub right: Vec<usize>,
    /// True if every node plays all roles, so that the nodes form a ring.
    pub is_ring: bool,
    /// True if each acceptor stands beside its row, and so names it.
    pub is_aligned: bool,
}

impl<'s> Plan<'s> {
    pub fn new(scene: &'s Scene, frame: Frame) -> Plan<'s> {
        let mut whole = Area::within(frame);
        if scene.extras.has_outlines && whole.is_stacked(frame) {
            whole.bottom = frame.height as i32 - LEGEND;
        }
        let acceptors: Vec<usize> = acceptors(scene).collect();
        let is_ring = scene.nodes.iter().any(|node| node.part.is_some_and(|it| it.is_combined));
        let (is_stacked, size) = (whole.is_stacked(frame), count(acceptors.len()));
        let others = (0..scene.nodes.len()).filter(|node| !acceptors.contains(node));
        let (left, right): (Vec<usize>, Vec<usize>) =
            others.partition(|node| frame.width < 800 || *node < acceptors[0]);
        let is_aligned = !is_ring && !is_stacked;
        let longest = acceptors.iter().map(|it| scene.nodes[*it].name.chars().count()).max();
        let gutter =
            if is_aligned { FOLD } else { (9 * count(longest.unwrap_or(0)) + 12).clamp(FOLD, 84) };
        let split = match frame.width {
            _ if is_stacked => whole.left,
            ..640 => (whole.right - 2 * COLUMN_MIN - gutter).min(whole.across(60)),
            _ => whole.across(if right.is_empty() { 52 } else { 46 }),
        };
        // The learners keep their distance from the table, so that the messages to them have room.
        let learners = if right.is_empty() { 0 } else { (whole.width() / 6).max(170) };
        let height = match is_stacked {
            true => (size * 40).min(whole.height() * 3 / 10),
            false => (whole.height() - HEAD - FOOT).min(size * 135),
        };
        let spare = if is_stacked { 0 } else { (whole.height() - HEAD - FOOT - height) / 2 };
        let bottom = whole.bottom - FOOT - spare;
        let rows = Area {
            left: split + gutter,
            top: bottom - height,
            right: whole.right - learners,
            bottom,
        };
        let network = match (is_stacked, is_ring) {
            (true, _) => Area { top: whole.top + 18, bottom: rows.top - HEAD - 6, ..whole },
            (false, true) => {
                Area { right: split, bottom: whole.bottom - whole.strip(frame), ..whole }
            }
            (false, false) => {
                Area { right: split, top: whole.top + HEAD, bottom: whole.bottom - FOOT, ..whole }
            }
        };
        let pitch = network.pitch(acceptors.len().max(left.len()).max(right.len()));
        let largest = (network.width() / 15).clamp(16, 32);
        let narrowest = if frame.is_narrow() { COLUMN_MIN } else { COLUMN };
        Plan {
            radius: (pitch * if is_ring { 4 } else { 3 } / 10).clamp(14, largest),
            columns: (rows.width() / narrowest).clamp(2, 5) as usize,
            scene,
            frame,
            whole,
            network,
            rows,
            gutter,
            acceptors,
            left,
            right,
            is_ring,
            is_aligned,
        }
    }

    pub fn layout(&self) -> Layout {
        let size = self.scene.nodes.len();
        let mut layout = blank_layout(self.frame, Beside::All, size, self.radius);
        let reach = self.radius + 12;
        if self.is_ring {
            layout.places = (0..size).map(|node| self.in_ring(node)).collect();
        } else {
            let level = if self.is_aligned { self.rows } else { self.network };
            // The labels hang below their nodes, and the legend of the quorums takes the lower corner.
            let bottom = match self.is_aligned && !self.scene.extras.has_outlines {
                true => self.whole.bottom - self.whole.strip(self.frame) * 5 / 4,
                false => self.network.bottom - if self.is_aligned { 16 } else { 0 },
            };
            let labeled = Area { top: self.whole.top + 16, bottom: bottom - 12, ..self.network };
            let columns = [
                (&self.left, labeled, self.network.left + reach, 1),
                (&self.acceptors, level, self.network.right - reach, -1),
                (&self.right, labeled, self.whole.right - reach, -1),
            ];
            for (nodes, area, x, inward) in columns {
                // Nodes that would touch each other stand in a zigzag.
                let aside = if area.pitch(nodes.len()) < 2 * self.radius { 2 * reach } else { 0 };
                for (row, node) in nodes.iter().enumerate() {
                    let x = x + inward * aside * count(row % 2);
                    layout.places[*node] = at(x, area.row(row, nodes.len()));
                }
            }
        }
        for from in 0..size {
            let is_acceptor = self.acceptors.contains(&from);
            let is_linked = |to: &usize| self.is_ring || self.acceptors.contains(to) != is_acceptor;
            layout.links.extend((from + 1..size).filter(is_linked).map(|to| (from, to)));
            // An acceptor's messages to the learners leave from the end of its row.
            let has_end = is_acceptor && !self.right.is_empty();
            layout.ends[from] = has_end.then_some(px(self.rows.right + 8).0);
            let label = self.label(&layout, from);
            layout.lettered.extend(label.map(Area::bounds));
        }
        let Area { left, top, bottom, .. } = self.rows;
        let table =
            Area { left: left - self.gutter, top: top - HEAD, bottom: bottom + FOOT, ..self.rows };
        let titles = Area { bottom: self.whole.top + 18, ..self.whole };
        let key = Area { top: self.whole.bottom, bottom: self.frame.height as i32, ..self.whole };
        layout.lettered.extend([table, key].map(Area::bounds));
        let legend = Area { top: key.bottom - LEGEND, right: key.left + 260, ..key };
        layout.lettered.extend(self.scene.extras.has_outlines.then(|| legend.bounds()));
        layout.lettered.extend((!self.is_ring).then(|| titles.bounds()));
        layout.lettered.extend(self.quorum_line().map(Area::bounds));
        layout
    }

    /// A place in the ring. The nodes alternate between its sides, so that the sides of a partition lie one above the other.
    fn in_ring(&self, node: usize) -> Point {
        let (area, size) = (self.network, self.scene.nodes.len());
        let level = Area {
            top: area.top + self.radius + 12,
            bottom: area.bottom - self.radius - 30,
            ..area
        };
        // The height runs from -1000 at the top to 1000 at the bottom.
        let height = if size > 1 { 2_000 * count(node) / (count(size) - 1) - 1_000 } else { 0 };
        // The margins hold the badges and the servers' messages to themselves.
        let across = area.width() / 2 - self.radius - (area.width() / 6).max(38);
        let aside = across * (1_000_000 - height * height).isqrt() / 1_000;
        let x = area.across(50) + if node % 2 == 1 { aside } else { -aside };
        at(x, level.top + level.height() * (height + 1_000) / 2_000)
    }

    /// The area for a label below a node, or above an acceptor, unless another node is in the way.
    pub fn label(&self, layout: &Layout, node: usize) -> Option<Area> {
        let Point { x, y } = layout.places[node];
        let (x, y, edge) = (x.0 / 10, y.0 / 10, self.radius * 9 / 10);
        let area = if self.is_ring || !self.acceptors.contains(&node) {
            let (end, width) = match self.right.contains(&node) {
                true => (self.whole.right + 16, 2 * (self.whole.right + 16 - x)),
                false => (self.network.right, LABEL),
            };
            let left = (x - width / 2).min(end - width).max(self.whole.left);
            let top = y + self.radius + 12;
            Area { left, top, right: left + width, bottom: top + 18 }
        } else {
            Area { left: x - 26, top: y - edge - 23, right: x + 26, bottom: y - edge - 4 }
        };
        let is_in_the_way = |other: &Point| {
            let (x, y) = (other.x.0 / 10, other.y.0 / 10);
            // The badge of a proposer or a server reaches beyond its figure.
            let aside = edge + if self.is_ring { 40 } else { 0 };
            let figure =
                Area { left: x - aside, top: y - edge - 3, right: x + aside, bottom: y + edge };
            figure.bounds().meets(&area.bounds())
        };
        let has_name_below = is_long(&self.scene.nodes[node].name, layout.radius);
        let is_free = !has_name_below && !layout.places.iter().any(is_in_the_way);
        let floor = self.whole.bottom - self.whole.strip(self.frame);
        (is_free && area.top >= self.whole.top + 18 && area.bottom <= floor).then_some(area)
    }

    /// The area for the sentence about the size of a quorum, if there is room for it.
    pub fn quorum_line(&self) -> Option<Area> {
        let Area { right, bottom, .. } = self.network;
        let has_room = self.is_aligned && self.network.width() >= 560;
        has_room.then_some(Area { left: right - 300, top: bottom + 6, right, bottom: bottom + 24 })
    }
}
