//! The last line of a narrow stage. It has the clients on the left and the count on the right, so that the logs can use
//! the rest of the width. The stage for membership changes has this line at every width, for its clients.

use super::layout::{Beside, Bounds, Layout, count, tenths};
use super::node::shortened;
use super::{Anchor, Frame, Point, Shape};
use crate::language::tr;
use crate::protocol::headline::Count;
use crate::session::scene::Scene;

/// The height that the footer takes from the stage, in pixels.
pub(super) const HEIGHT: u32 = 28;

/// The width of the count, the number of letters that fit in it, and the minimum width of a client.
const COUNT: i32 = 1_400;
const LETTERS: usize = 21;
const CLIENT: i32 = 300;

/// The maximum width of a client with its text.
pub(super) const CLIENT_WIDEST: i32 = 1_800;

/// The position of the footer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Footer {
    middle: i32,
    /// The width of each client with its text.
    client: i32,
}

/// Lays out a stage, above a footer if the stage is narrow and has logs.
pub(super) fn below(
    scene: &Scene,
    frame: Frame,
    beside: Beside,
    lay_out: &dyn Fn(Frame) -> Layout,
) -> Layout {
    if !frame.is_narrow() || !matches!(beside, Beside::All | Beside::Logs) {
        return lay_out(frame);
    }
    let above = Frame { height: frame.height.saturating_sub(HEIGHT), ..frame };
    let mut layout = lay_out(above);
    // A partition's legend is drawn below the frame, which it has made lower still.
    if layout.frame == above {
        layout.frame = frame;
    }
    let (left, right) = layout.rows.log;
    layout.lettered.push(Bounds { left, top: 0, right, bottom: tenths(above.height) });
    layout.rows.footer = Some(Footer::new(scene, frame, beside == Beside::All));
    layout
}

impl Footer {
    pub(super) fn new(scene: &Scene, frame: Frame, has_count: bool) -> Footer {
        let room = tenths(frame.width) - 100 - if has_count { COUNT } else { 0 };
        let client = room / count(scene.clients.len().max(1));
        let client = if frame.is_narrow() { client } else { client.min(CLIENT_WIDEST) };
        Footer { middle: tenths(frame.height) - 180, client }
    }

    /// The position of a client and the width for its text, unless there are too many clients.
    pub(super) fn client(self, index: usize) -> Option<(Point, i32)> {
        let at = Point::new(210 + self.client * count(index), self.middle);
        (self.client >= CLIENT).then_some((at, self.client - 380))
    }

    /// Draws the count above its subject.
    pub(super) fn count(self, counted: &Count, subject: &str, frame: Frame) -> Vec<Shape> {
        let number = tr!("{have} of {all}", have = counted.counted().len(), all = counted.of);
        let line = |key: &str, class: &str, y: i32, text: String| {
            let at = Point::new(tenths(frame.width) - 60, self.middle + y);
            Shape::text(key, class, at, Anchor::End, text)
        };
        vec![
            line("counted0", "of tiny", -10, number),
            line("counted1", "subject small", 125, shortened(subject, LETTERS)),
        ]
    }
}
