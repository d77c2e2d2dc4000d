//! The dots above the lane of the leaders, which mark the key moments.

use super::scale::Scale;
use crate::picture::{Form, Length, Point, Shape, px};

/// The height at which the dots stand, in pixels.
const Y: i32 = 9;

/// The least distance between two dots, in tenths of a pixel.
const PITCH: i32 = 80;

/// One shape for all dots. A dot that would touch the one before it is left out.
pub(super) fn dots(steps: &[u64], scale: &Scale) -> Option<Shape> {
    let mut places: Vec<Length> = steps.iter().map(|step| scale.x(*step)).collect();
    places.dedup_by(|place, kept| place.0 - kept.0 < PITCH);

    let data = places.iter().map(|x| format!("M{x} {Y}h0")).collect::<Vec<_>>().concat();
    (!data.is_empty()).then(|| {
        Shape::new("key-moments", "mark key-moments", Point::default(), Form::Path { data })
    })
}

/// The highlighted dot on the playhead, if the present step is a key moment.
pub(super) fn present(steps: &[u64], step: u64, scale: &Scale) -> Option<Shape> {
    steps.binary_search(&step).ok()?;
    let at = Point { x: scale.x(step), y: px(Y) };
    Some(Shape::new("present-moment", "present-moment", at, Form::Circle { radius: px(6) }))
}
