//! Rectangles in whole pixels, for the stages that divide a frame into a network and its tables.

use super::docks::Docks;
use super::key;
use super::layout::{Beside, Bounds, Layout, Rows, count};
use super::partition::Areas;
use super::pen::at;
use crate::protocol::cluster::NodeSet;
use crate::render::{Frame, Point, px};

/// The least height at which a narrow picture has its tables below its network, instead of beside it.
const STACKED: i32 = 440;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Area {
    pub left: i32,
    pub top: i32,
    pub right: i32,
    pub bottom: i32,
}

impl Area {
    /// The frame without its margins and its key.
    pub fn within(frame: Frame) -> Area {
        let margin = if frame.width < 800 { 8 } else { 24 };
        let bottom = frame.height as i32 - key::height(frame) / 10;
        Area { left: margin, top: 4, right: frame.width as i32 - margin, bottom }
    }

    /// True if this area of a frame has room to stack the network and the tables.
    pub fn is_stacked(self, frame: Frame) -> bool {
        frame.is_narrow() && self.height() >= STACKED
    }

    pub fn width(self) -> i32 {
        self.right - self.left
    }

    pub fn height(self) -> i32 {
        self.bottom - self.top
    }

    /// The x coordinate at a percentage of the width.
    pub fn across(self, percent: i32) -> i32 {
        self.left + self.width() * percent / 100
    }

    /// The height of each of so many equal rows.
    pub fn pitch(self, rows: usize) -> i32 {
        self.height() / count(rows.max(1))
    }

    /// The middle of one of so many equal rows.
    pub fn row(self, row: usize, rows: usize) -> i32 {
        self.top + self.height() * (2 * count(row) + 1) / (2 * count(rows.max(1)))
    }

    /// A place on a curve from a top corner to the opposite side and back to the bottom corner. No link between two nodes on
    /// the curve passes behind a third, and links from outside come in through its open side.
    pub fn on_curve(self, index: usize, all: usize, opens_left: bool) -> Point {
        if all < 2 {
            return at(self.across(50), self.row(0, 1));
        }
        let (index, last) = (count(index), count(all - 1));
        let depth = self.width() * 4 * index * (last - index) / (last * last);
        let x = if opens_left { self.left + depth } else { self.right - depth };
        at(x, self.top + self.height() * index / last)
    }

    pub fn bounds(self) -> Bounds {
        let [left, top, right, bottom] =
            [self.left, self.top, self.right, self.bottom].map(|it| px(it).0);
        Bounds { left, top, right, bottom }
    }
}

/// A layout without links, in which every node is still in the corner.
pub fn blank_layout(frame: Frame, beside: Beside, nodes: usize, radius: i32) -> Layout {
    Layout {
        frame,
        beside,
        places: vec![at(radius, radius); nodes],
        radius: px(radius).0,
        links: Vec::new(),
        rows: Rows::between(0, 0, 1),
        captions: vec![None; nodes],
        ends: vec![None; nodes],
        is_row: false,
        ports: Vec::new(),
        lettered: Vec::new(),
        without_figure: NodeSet::EMPTY,
        partition: Areas::default(),
        clients: Vec::new(),
        docks: Docks::Anywhere,
        service: None,
    }
}

/// The center of a node.
pub fn center(layout: &Layout, node: usize) -> (i32, i32) {
    (layout.places[node].x.0 / 10, layout.places[node].y.0 / 10)
}
