//! The parts of a finished picture that a roll call's marks and labels keep off.

use crate::render::marks::consequences::text_bounds;
use crate::render::parts::layout::Bounds;
use crate::render::{Form, Frame, Point, Shape};

/// The classes of backgrounds and of invisible shapes, which may be covered.
const BACKGROUNDS: [&str; 8] =
    ["hit", "focusring", "halo", "framed", "tray", "decisive", "side", "data-back"];

pub(super) struct Room {
    frame: Frame,
    taken: Vec<Bounds>,
}

impl Room {
    pub fn around<'s>(frame: Frame, shapes: impl Iterator<Item = &'s Shape>) -> Room {
        let mut room = Room { frame, taken: Vec::new() };
        shapes.for_each(|shape| room.take_shape(shape, Point::default()));
        room
    }

    fn take_shape(&mut self, shape: &Shape, origin: Point) {
        let left = origin.x.0 + shape.at.x.0;
        let top = origin.y.0 + shape.at.y.0;
        let at = Point::new(left, top);

        match &shape.form {
            Form::Group { parts } => parts.iter().for_each(|part| self.take_shape(part, at)),
            _ if BACKGROUNDS.iter().any(|class| shape.has_class(class)) => {}
            Form::Circle { radius } => self.take(Bounds::around(at, 2 * radius.0, 2 * radius.0)),
            Form::Rect { width, height, .. } => {
                self.take(Bounds { left, top, right: left + width.0, bottom: top + height.0 });
            }
            _ => self.taken.extend(text_bounds(shape, at)),
        }
    }

    pub fn take(&mut self, bounds: Bounds) {
        self.taken.push(bounds);
    }

    pub fn is_free(&self, spot: Bounds) -> bool {
        spot.is_in(self.frame) && self.taken.iter().all(|it| !it.meets(&spot))
    }

    /// The number of shapes that a disc would touch. A place outside the picture is the worst of all.
    pub fn crowding(&self, center: Point, radius: i32) -> usize {
        let spot = Bounds::around(center, 2 * radius, 2 * radius);
        let touched = self.taken.iter().filter(|it| it.meets(&spot));
        if spot.is_in(self.frame) { touched.count() } else { usize::MAX }
    }
}
