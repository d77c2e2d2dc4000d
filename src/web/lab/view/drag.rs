//! The geometry of drag gestures. Dragging a message along its path delays or delivers it, and dragging it off the path
//! drops it.

use quorarium_core::picture::Point;
use quorarium_core::picture::parts::layout::length;
use quorarium_engine::protocol::time::Micros;

/// A drag shorter than this many tenths of a pixel counts as a click.
pub const LEAST: i32 = 80;

/// A message is dropped if it is dragged farther than this from its path, in tenths of a pixel.
const OFF: i32 = 600;

/// The effect of dragging a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dragged {
    /// The message is dropped.
    Drop,
    /// The message is delayed by this long.
    Delay(Micros),
    /// The message was dragged toward its recipient, so it is delivered now.
    Deliver,
    Nothing,
}

/// Returns the effect of dragging a message by the offset `by`. The message takes `travels` to get from `from` to `to`.
pub fn capsule(by: Point, from: Point, to: Point, travels: Micros) -> Dragged {
    let (x, y) = (i64::from(to.x.0 - from.x.0), i64::from(to.y.0 - from.y.0));
    let whole = i64::from(length(to.x.0 - from.x.0, to.y.0 - from.y.0).max(1));
    let forward = (i64::from(by.x.0) * x + i64::from(by.y.0) * y) / whole;
    let aside = (i64::from(by.y.0) * x - i64::from(by.x.0) * y) / whole;
    if aside.abs() > i64::from(OFF) {
        return Dragged::Drop;
    }
    match forward {
        ..-80 => {
            let share = forward.unsigned_abs() * travels.0 / whole.unsigned_abs();
            Dragged::Delay(Micros(share.max(1_000)))
        }
        81.. => Dragged::Deliver,
        _ => Dragged::Nothing,
    }
}

/// Converts a freehand line to SVG path data.
pub fn path(line: &[Point]) -> String {
    let points: Vec<String> = line.iter().map(Point::to_string).collect();
    format!("M{}", points.join("L"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn along_its_way_a_capsule_waits_and_off_it_it_is_lost() {
        let (from, to) = (Point::new(0, 0), Point::new(4_000, 0));
        let drag = |x, y| capsule(Point::new(x, y), from, to, Micros(8_000));
        assert_eq!(drag(-1_000, 100), Dragged::Delay(Micros(2_000)));
        assert_eq!(drag(1_000, 0), Dragged::Deliver);
        assert_eq!(drag(0, 700), Dragged::Drop);
        assert_eq!(drag(-900, -700), Dragged::Drop);
        assert_eq!(drag(30, 30), Dragged::Nothing);
    }
}
