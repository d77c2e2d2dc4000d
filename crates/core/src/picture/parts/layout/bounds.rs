//! Rectangles, and the ways in which a layout divides them.

use super::{count, tenths};
use crate::picture::parts::key;
use crate::picture::{Frame, Point};

/// The least height at which a narrow picture has its tables below its network, instead of beside it.
const STACKED: i32 = 4_400;

/// A rectangle that something is drawn in, in tenths of a pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bounds {
    /// Left edge.
    pub left: i32,
    /// Upper edge.
    pub top: i32,
    /// Right edge.
    pub right: i32,
    /// Lower edge.
    pub bottom: i32,
}

impl Bounds {
    /// The rectangle of this size around a place.
    pub fn around(middle: Point, width: i32, height: i32) -> Bounds {
        let (x, y) = (middle.x.0, middle.y.0);
        Bounds {
            left: x - width / 2,
            top: y - height / 2,
            right: x + width / 2,
            bottom: y + height / 2,
        }
    }

    /// True if all of it is in a picture.
    pub fn is_in(&self, frame: Frame) -> bool {
        Bounds::of(frame).contains(*self)
    }

    /// True if the two share more than an edge.
    pub fn meets(&self, other: &Bounds) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    /// True if a straight line passes through the rectangle.
    pub(in crate::picture) fn is_crossed_by(&self, from: Point, to: Point) -> bool {
        let (x, y) = (to.x.0 - from.x.0, to.y.0 - from.y.0);
        let middle = Point::new(from.x.0 + x / 2, from.y.0 + y / 2);
        let is_left = |corner_x: i32, corner_y: i32| {
            i64::from(x) * i64::from(corner_y - from.y.0)
                < i64::from(y) * i64::from(corner_x - from.x.0)
        };
        let Bounds { left, top, right, bottom } = *self;
        self.meets(&Bounds::around(middle, x.abs(), y.abs()))
            && (is_left(left, top) != is_left(right, bottom)
                || is_left(left, bottom) != is_left(right, top))
    }

    /// True if a curve passes through the rectangle. `at` gives its point after this many thousandths.
    pub(in crate::picture) fn is_crossed_by_curve(&self, at: &dyn Fn(i32) -> Point) -> bool {
        const PIECE: i32 = 125;
        (0..1_000 / PIECE)
            .any(|piece| self.is_crossed_by(at(piece * PIECE), at((piece + 1) * PIECE)))
    }

    /// The rectangle of this size with this upper left corner.
    pub(crate) fn at(corner: Point, width: i32, height: i32) -> Bounds {
        let (left, top) = (corner.x.0, corner.y.0);
        Bounds { left, top, right: left + width, bottom: top + height }
    }

    pub(crate) fn middle(self) -> Point {
        Point::new(self.left.midpoint(self.right), self.top.midpoint(self.bottom))
    }

    /// The rectangle with this margin on every side.
    pub(crate) fn padded(self, margin: i32) -> Bounds {
        let Bounds { left, top, right, bottom } = self;
        Bounds {
            left: left - margin,
            top: top - margin,
            right: right + margin,
            bottom: bottom + margin,
        }
    }

    /// The part that lies in the other rectangle too.
    pub(crate) fn cut_to(self, other: Bounds) -> Bounds {
        Bounds {
            left: self.left.max(other.left),
            top: self.top.max(other.top),
            right: self.right.min(other.right),
            bottom: self.bottom.min(other.bottom),
        }
    }

    pub(crate) fn contains(self, other: Bounds) -> bool {
        (self.left <= other.left && other.right <= self.right)
            && (self.top <= other.top && other.bottom <= self.bottom)
    }

    /// The whole of a picture.
    pub(crate) fn of(frame: Frame) -> Bounds {
        Bounds { left: 0, top: 0, right: tenths(frame.width), bottom: tenths(frame.height) }
    }

    /// The frame without its margins and its key.
    pub(crate) fn within(frame: Frame) -> Bounds {
        let margin = if frame.width < 800 { 80 } else { 240 };
        let bottom = tenths(frame.height) - key::height(frame);
        Bounds { left: margin, top: 40, right: tenths(frame.width) - margin, bottom }
    }

    /// True if this area of a frame has room to stack the network and the tables.
    pub(crate) fn is_stacked(self, frame: Frame) -> bool {
        frame.is_narrow() && self.height() >= STACKED
    }

    pub(crate) fn width(self) -> i32 {
        self.right - self.left
    }

    pub(crate) fn height(self) -> i32 {
        self.bottom - self.top
    }

    /// The x coordinate at a percentage of the width.
    pub(crate) fn across(self, percent: i32) -> i32 {
        self.left + self.width() * percent / 100
    }

    /// The height of each of so many equal rows.
    pub(crate) fn pitch(self, rows: usize) -> i32 {
        self.height() / count(rows.max(1))
    }

    /// The middle of one of so many equal rows.
    pub(crate) fn row(self, row: usize, rows: usize) -> i32 {
        self.top + self.height() * (2 * count(row) + 1) / (2 * count(rows.max(1)))
    }

    /// A place on a curve from a top corner to the opposite side and back to the bottom corner. No link between two nodes on
    /// the curve passes behind a third, and links from outside come in through its open side.
    pub(crate) fn on_curve(self, index: usize, all: usize, opens_left: bool) -> Point {
        if all < 2 {
            return Point::new(self.across(50), self.row(0, 1));
        }
        let (index, last) = (count(index), count(all - 1));
        let depth = self.width() * 4 * index * (last - index) / (last * last);
        let x = if opens_left { self.left + depth } else { self.right - depth };
        Point::new(x, self.top + self.height() * index / last)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_crosses_only_the_rectangles_that_it_passes_through() {
        let (from, to) = (Point::new(0, 0), Point::new(1_000, 1_000));
        let is_crossed = |x, y| Bounds::around(Point::new(x, y), 200, 100).is_crossed_by(from, to);
        assert!(is_crossed(500, 500) && is_crossed(600, 500));
        assert!(!is_crossed(700, 500) && !is_crossed(1_200, 1_200));
        assert!(Bounds::around(from, 20, 20).is_crossed_by(Point::new(0, -50), Point::new(0, 50)));
    }
}
