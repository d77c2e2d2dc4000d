//! The places of the nodes, the table and the tally. They depend only on the frame and the cluster, so nothing moves
//! during a run.

use super::acceptors;
use crate::picture::parts::docks::{Dock, Docks, Side};
use crate::picture::parts::layout::{Beside, Bounds, Layout, count, tenths};
use crate::picture::parts::node::is_long;
use crate::picture::parts::pen::row_name_style;
use crate::picture::parts::tally;
use crate::picture::shown::ShownScene;
use crate::picture::{Frame, Point};

/// The space for the ballot numbers above the rows, and for the verdicts below them.
pub const HEAD: i32 = 280;
pub const FOOT: i32 = 200;

/// The height of the legend of the quorums.
const LEGEND: i32 = 760;

/// The width of the mark for hidden ballots.
const FOLD: i32 = 220;

/// The least width of a table, which holds two ballots and the column of counted replies.
const TABLE_MIN: i32 = 1_560;

/// The width of a tally beside the table, and the least width of a picture that has room for it.
const TALLY_WIDTH: i32 = tally::COLUMN_LEAST;
const WITH_TALLY_BESIDE: i32 = 8_600;

/// The height of a tally above the table.
const TALLY_HEIGHT: i32 = tally::LINE + 40;

/// The width left of a proposer for its card, and the least width of a network that has room for it.
const ASIDE: i32 = 1_720;
const WITH_ASIDE: i32 = 5_600;

/// The height of the strip for the shared card under the network.
const SHARED_DOCK: i32 = 460;

/// The least width of a picture whose network has room for that strip, and the height of the strip under a narrower one.
const WITH_DOCK_IN_NETWORK: u32 = 480;
const LOW_DOCK: i32 = 360;

/// The least and the greatest width of the label below a node, and the height that it takes there.
const LABEL_MIN: i32 = 1_040;
const LABEL: i32 = 1_900;
const BELOW: i32 = 360;

/// What takes the last lines of the picture.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Footer {
    Key,
    /// The legend of the quorums' outlines.
    Legend,
    /// The shared card, if the network beside the table is too narrow for it.
    Dock,
}

impl Footer {
    fn of(scene: &ShownScene, frame: Frame, is_stacked: bool) -> Footer {
        match () {
            () if scene.spec.has_outlines => Footer::Legend,
            () if frame.width < WITH_DOCK_IN_NETWORK && !is_stacked => Footer::Dock,
            () => Footer::Key,
        }
    }
}

/// The whole frame, without the last line if a lab's dials lie over that.
fn above_dials(scene: &ShownScene, frame: Frame) -> Bounds {
    let whole = Bounds::of(frame);
    match scene.spec.has_dials {
        true => Bounds { bottom: Bounds::within(frame).bottom, ..whole },
        false => whole,
    }
}

pub struct Plan<'s> {
    pub scene: &'s ShownScene,
    pub frame: Frame,
    pub whole: Bounds,
    /// The part of the picture with the nodes.
    pub network: Bounds,
    /// The rows of the table, without its head, its foot and the names of its rows.
    pub rows: Bounds,
    pub tally: Bounds,
    pub footer: Footer,
    /// The width before the rows, for their names and for the mark of hidden ballots.
    pub gutter: i32,
    pub radius: i32,
    pub acceptors: Vec<usize>,
    /// The proposers, followed by the learners.
    pub left: Vec<usize>,
    /// True if every node plays all roles, so that the nodes form a ring.
    pub is_ring: bool,
    /// True if each acceptor stands beside its row, and so names it.
    pub is_aligned: bool,
    /// True if the proposers and learners have their roles and their cards to their left.
    pub has_asides: bool,
}

impl<'s> Plan<'s> {
    pub fn new(scene: &'s ShownScene, frame: Frame) -> Plan<'s> {
        let mut whole = Bounds::within(frame);
        let is_stacked = whole.is_stacked(frame);
        let footer = Footer::of(scene, frame, is_stacked);
        match footer {
            Footer::Key => {}
            Footer::Legend => whole.bottom = tenths(frame.height) - LEGEND,
            Footer::Dock => whole.bottom = above_dials(scene, frame).bottom - LOW_DOCK,
        }

        let acceptors: Vec<usize> = acceptors(scene).collect();
        let left: Vec<usize> =
            (0..scene.nodes.len()).filter(|it| !acceptors.contains(it)).collect();
        let is_ring = scene.nodes.iter().any(|node| node.part.is_some_and(|it| it.is_combined));
        let is_aligned = !is_ring && !is_stacked;

        let names = acceptors.iter().map(|it| &scene.nodes[*it].name);
        let widest = names.map(|name| row_name_style(name).1.width(name)).max();
        let gutter = if is_aligned { FOLD } else { (widest.unwrap_or(0) + 70).clamp(FOLD, 840) };

        // A lesson that outlines quorums and counts nothing needs the tally's line for the legend.
        let is_blank = footer == Footer::Legend && scene.hides_count;
        let line = if is_blank { 0 } else { TALLY_HEIGHT };
        let (network, rows, tally) = match is_stacked {
            true => stacked(whole, gutter, line, count(acceptors.len())),
            false => side_by_side(whole, gutter, line, count(acceptors.len())),
        };

        let height = if is_aligned { rows.height() } else { network.height() - SHARED_DOCK };
        let pitch = height / count(acceptors.len().max(left.len()).max(1));

        // The labels of the left column matter more than the size of its nodes, if they can fit at all.
        let gaps = count(left.len().max(1)) - 1;
        let spare = network.height() - SHARED_DOCK - 660 - 440 * gaps;
        let with_labels = Some(spare / (2 * gaps + 2)).filter(|radius| !is_ring && *radius >= 140);
        let largest =
            (network.width() / 15).max(160).min(with_labels.unwrap_or(320)).clamp(140, 320);
        Plan {
            radius: (pitch * if is_ring { 4 } else { 3 } / 10).clamp(140, largest),
            has_asides: is_aligned && network.width() >= WITH_ASIDE,
            scene,
            frame,
            whole,
            network,
            rows,
            tally,
            footer,
            gutter,
            acceptors,
            left,
            is_ring,
            is_aligned,
        }
    }

    /// True if each proposer has a dock of its own. A partition reorders the nodes, so they then share one.
    pub(crate) fn has_own_docks(&self) -> bool {
        self.has_asides && self.scene.sides().is_empty()
    }

    /// The lowest y coordinate of the proposers, the learners and their labels.
    fn floor(&self) -> i32 {
        let has_strip = self.footer == Footer::Key && !self.has_own_docks();
        self.network.bottom - if has_strip { SHARED_DOCK } else { 0 }
    }

    pub fn layout(&self) -> Layout {
        let size = self.scene.nodes.len();
        let mut layout = Layout::blank(self.frame, Beside::All, size, self.radius);
        match self.is_ring {
            true => layout.places = (0..size).map(|node| self.in_ring(node)).collect(),
            false => self.place_in_columns(&mut layout),
        }

        for from in 0..size {
            let is_acceptor = self.acceptors.contains(&from);
            let is_linked = |to: &usize| self.is_ring || self.acceptors.contains(to) != is_acceptor;
            layout.links.extend((from + 1..size).filter(is_linked).map(|to| (from, to)));

            let label = self.label(&layout, from);
            layout.lettered.extend(label);
        }

        let Bounds { left, top, bottom, .. } = self.rows;
        let table = Bounds {
            left: left - self.gutter,
            top: top - HEAD,
            bottom: bottom + FOOT,
            ..self.rows
        };
        let titles = Bounds { bottom: self.whole.top + 180, ..self.whole };
        let key =
            Bounds { top: self.whole.bottom, bottom: tenths(self.frame.height), ..self.whole };
        layout.lettered.extend([table, self.tally, key]);
        layout.lettered.extend((!self.is_ring).then_some(titles));
        layout.docks = self.docks(&layout);
        layout
    }

    /// An acceptor's row says what its card would, so it needs no dock of its own.
    fn docks(&self, layout: &Layout) -> Docks {
        if self.has_own_docks() {
            let between = (0, self.network.right);
            let dock = |node: usize| Dock {
                has_label: true,
                ..Dock::beside(layout.places[node], layout.outer(), Side::Left, between)
            };
            let docks =
                (0..layout.places.len()).map(|node| self.left.contains(&node).then(|| dock(node)));
            return Docks::AtNodes(docks.collect());
        }

        // Acceptors that stand beside their rows reach down to the end of the network.
        let first = self.acceptors.iter().map(|node| layout.body(*node).left).min().unwrap_or(0);
        let right = if self.is_aligned { first } else { self.network.right };
        let area = match self.footer {
            Footer::Key => Bounds { right, ..self.network },
            Footer::Dock => above_dials(self.scene, self.frame),
            // The outlines are the subject of such a picture, and their legend leaves no room for a card.
            Footer::Legend => return Docks::AtNodes(Vec::new()),
        };
        Docks::Shared(Dock::under(area))
    }

    fn place_in_columns(&self, layout: &mut Layout) {
        let reach = self.radius + 120;
        let top = self.whole.top + 180;
        let level = match self.is_aligned {
            true => self.rows,
            false => Bounds { top, bottom: self.floor(), ..self.network },
        };

        // The first and the last node of the left column are level with those of the acceptors, as far as their labels allow.
        let size = self.acceptors.len().max(self.left.len());
        let first = if self.has_asides { level.row(0, size) } else { 0 }.max(top + reach);
        let last = level.row(size.saturating_sub(1), size).min(self.floor() - self.radius - BELOW);
        let spread = |row: usize| match count(self.left.len()) - 1 {
            0 => (first + last) / 2,
            gaps => first + (last - first) * count(row) / gaps,
        };

        let x = self.network.left + reach + if self.has_asides { ASIDE } else { 0 };
        let left: Vec<i32> = (0..self.left.len()).map(spread).collect();
        let rows = 0..self.acceptors.len();
        let right: Vec<i32> = rows.map(|row| level.row(row, self.acceptors.len())).collect();
        let columns =
            [(&self.left, left, x, 1), (&self.acceptors, right, self.network.right - reach, -1)];
        for (nodes, heights, x, inward) in columns {
            // Nodes that would touch each other stand in a zigzag.
            let is_tight =
                heights.array_windows().any(|[one, next]| *next - *one < 2 * self.radius);
            let aside = if is_tight { 2 * reach } else { 0 };
            for (row, (node, y)) in nodes.iter().zip(heights).enumerate() {
                layout.places[*node] = Point::new(x + inward * aside * count(row % 2), y);
            }
        }
    }

    /// A place in the ring. The nodes alternate between its sides, so that the sides of a partition lie one above the other.
    fn in_ring(&self, node: usize) -> Point {
        let area = self.network;
        let size = self.scene.nodes.len();
        let level = Bounds {
            top: area.top + self.radius + 120,
            bottom: self.floor() - self.radius - BELOW,
            ..area
        };

        // The height runs from -1000 at the top to 1000 at the bottom.
        let height = if size > 1 { 2_000 * count(node) / (count(size) - 1) - 1_000 } else { 0 };

        // The margins hold the badges and the servers' messages to themselves.
        let across = area.width() / 2 - self.radius - (area.width() / 6).max(380);
        let aside = across * (1_000_000 - height * height).isqrt() / 1_000;
        let x = area.across(50) + if node % 2 == 1 { aside } else { -aside };
        Point::new(x, level.top + level.height() * (height + 1_000) / 2_000)
    }

    /// The area for a label below a node that proposes or learns, unless another node is in the way.
    pub fn label(&self, layout: &Layout, node: usize) -> Option<Bounds> {
        if !self.is_ring && self.acceptors.contains(&node) {
            return None;
        }

        let (x, y) = layout.center(node);
        let share = if self.is_ring { 30 } else { 60 };
        let width = (self.network.width() * share / 100).clamp(LABEL_MIN, LABEL);
        let left = (x - width / 2).min(self.network.right - width).max(self.whole.left);
        let top = y + self.radius + 140;
        let area = Bounds { left, top, right: left + width, bottom: top + 200 };

        let edge = self.radius * 9 / 10;
        let is_in_the_way = |other: usize| {
            let (x, y) = layout.center(other);

            // The badge of a proposer or a server reaches beyond its figure.
            let aside = edge + if self.is_ring { 400 } else { 0 };
            let figure =
                Bounds { left: x - aside, top: y - edge - 80, right: x + aside, bottom: y + edge };
            figure.meets(&area)
        };
        let has_name_below = is_long(&self.scene.nodes[node].name, layout.radius);
        let is_free = !has_name_below && !(0..layout.places.len()).any(is_in_the_way);
        (is_free && area.bottom <= self.floor()).then_some(area)
    }
}

/// The network, the rows and the tally of a narrow picture, from the top down: network, tally, table.
/// `line` is the height of the tally.
fn stacked(whole: Bounds, gutter: i32, line: i32, acceptors: i32) -> (Bounds, Bounds, Bounds) {
    let bottom = whole.bottom - FOOT;
    let height = (acceptors * 360).min(whole.height() * 3 / 10);
    let rows = Bounds { left: whole.left + gutter, top: bottom - height, bottom, ..whole };
    let tally = Bounds { top: rows.top - HEAD - line, bottom: rows.top - HEAD, ..whole };
    (Bounds { bottom: tally.top, ..whole }, rows, tally)
}

/// The network, the rows and the tally of a wide picture. The tally is right of the table if there is room, or else above it.
fn side_by_side(whole: Bounds, gutter: i32, line: i32, acceptors: i32) -> (Bounds, Bounds, Bounds) {
    let is_beside = whole.width() >= WITH_TALLY_BESIDE && whole.height() >= 2_000;
    let right = whole.right - if is_beside { TALLY_WIDTH + 100 } else { 0 };

    // The table needs about 400 pixels to spell out the reports.
    let wanted = (whole.width() * 33 / 100).max(4_000).min((right - whole.left) * 55 / 100);
    let split = right - wanted.max(TABLE_MIN + gutter);
    let tally = match is_beside {
        true => Bounds { left: whole.right - TALLY_WIDTH, ..whole },
        false => Bounds { left: split + 40, bottom: whole.top + line, ..whole },
    };

    let top = if is_beside { whole.top } else { tally.bottom } + HEAD;
    let room = whole.bottom - FOOT - top;
    let height = room.min(acceptors * 1_350);
    let top = top + (room - height) / 2;
    let rows = Bounds { left: split + gutter, top, right, bottom: top + height };
    (Bounds { right: split, ..whole }, rows, tally)
}
