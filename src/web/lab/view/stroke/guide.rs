//! Decides whether a stroke follows the dotted line of an invitation.
//!
//! Such a stroke makes the invited cut, whatever links it crosses. A line may have to cross other links too, and it cannot say
//! that a cut works in only one direction.

use super::{Cut, is_loop, whole_length};
use quorarium_core::picture::Point;

/// How far a stroke may stray to either side of the line, in tenths of a pixel.
const STRAY_MAX: i32 = 450;

/// How close to the line a press counts as being on it. This is half of a fingertip.
const ON_LINE: i32 = 240;

/// How much of the line a stroke has to cover, in percent. A shorter one is aimed at a single link.
const COVERED_LEAST: i32 = 40;

/// A dotted line on the picture.
#[derive(Clone, Debug)]
pub struct Guide {
    pub ends: [Point; 2],
    /// What a stroke along it cuts, and the statement for that.
    pub cut: Cut,
    pub statement: String,
}

impl Guide {
    /// A point's distance along the line from its first end, and its distance from the line.
    fn offset(&self, point: Point) -> (i32, i32) {
        let [from, to] = self.ends;
        let vector = |end: Point| [end.x.0 - from.x.0, end.y.0 - from.y.0].map(i64::from);
        let ([run, rise], [x, y]) = (vector(to), vector(point));
        let length = i64::from(whole_length(&self.ends).max(1));
        (((x * run + y * rise) / length) as i32, ((y * run - x * rise) / length).abs() as i32)
    }

    pub(crate) fn is_under(&self, point: Point) -> bool {
        let (along, aside) = self.offset(point);
        aside <= ON_LINE && (-ON_LINE..=whole_length(&self.ends) + ON_LINE).contains(&along)
    }

    /// True if a stroke means this line. One that starts on the line's tag may go in any direction.
    pub(crate) fn is_followed_by(&self, stroke: &[Point], is_from_tag: bool) -> bool {
        // A ring is about the nodes inside it, wherever it starts.
        if is_loop(stroke) {
            return false;
        }
        if is_from_tag {
            return true;
        }

        // Beyond the ends of the line, a hand may come from anywhere.
        let length = whole_length(&self.ends);
        let offsets = || stroke.iter().map(|point| self.offset(*point));
        let mut beside = offsets().filter(|(along, _)| (0..=length).contains(along));
        let stays_near = beside.all(|(_, aside)| aside <= STRAY_MAX);

        let near = offsets().filter(|(_, aside)| *aside <= STRAY_MAX);
        let reached = near.map(|(along, _)| along.clamp(0, length));
        let covered = reached.clone().max().unwrap_or(0) - reached.min().unwrap_or(0);
        stays_near && 100 * covered >= COVERED_LEAST * length
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorarium_engine::protocol::cluster::NodeSet;

    /// An upright line of 200 pixels.
    fn guide() -> Guide {
        Guide {
            ends: [Point::new(1_000, 1_000), Point::new(1_000, 3_000)],
            cut: Cut { side: NodeSet::EMPTY, rest: NodeSet::EMPTY, is_partition: false },
            statement: String::new(),
        }
    }

    fn follows(pixels: &[(i32, i32)], is_from_tag: bool) -> bool {
        let stroke = Vec::from_iter(pixels.iter().map(|(x, y)| Point::new(10 * x, 10 * y)));
        guide().is_followed_by(&stroke, is_from_tag)
    }

    #[test]
    fn a_sloppy_stroke_follows_the_line_from_either_end() {
        assert!(follows(&[(100, 100), (100, 300)], false));
        assert!(follows(&[(130, 290), (80, 220), (120, 150)], false));
        assert!(follows(&[(20, 10), (90, 120), (110, 280), (190, 380)], false));
    }

    #[test]
    fn a_stroke_that_is_short_or_elsewhere_is_the_readers_own() {
        assert!(!follows(&[(100, 180), (100, 230)], false));
        assert!(!follows(&[(20, 200), (100, 200), (180, 200)], false));
        assert!(!follows(&[(170, 100), (170, 300)], false));
        assert!(!follows(&[(100, 100), (190, 200), (100, 300)], false));
    }

    #[test]
    fn a_stroke_from_the_tag_goes_in_any_direction_unless_it_is_a_ring() {
        assert!(follows(&[(100, 330), (200, 330)], true));
        assert!(!follows(&[(100, 330), (200, 330), (200, 430), (100, 430), (100, 340)], true));
    }

    #[test]
    fn a_finger_is_on_the_line_only_near_it() {
        assert!(guide().is_under(Point::new(1_200, 900)));
        assert!(!guide().is_under(Point::new(1_300, 2_000)));
        assert!(!guide().is_under(Point::new(1_000, 3_300)));
    }
}
