//! Marks the targets that deserve attention. Nothing else is faded, because a pale shape would mean something of its own.

use super::layout::Bounds;
use super::target::Target;
use crate::picture::{Form, Point, Shape};

/// Why a target is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The reader has pointed at it, which a closed frame shows.
    Selected,
    /// A lesson's question or goal is about it, which the corners of a frame show.
    Focus,
}

/// The length of each arm of a corner.
const ARM: i32 = 110;

/// Marks the shapes of these targets, including the entries inside rows.
pub fn mark(shapes: &mut [Shape], targets: &[Target], how: Mark) {
    for shape in shapes.iter_mut().filter(|_| !targets.is_empty()) {
        if shape.key.parse().is_ok_and(|target| targets.contains(&target)) {
            frame(shape, how);
        }
        if let Form::Group { parts } = &mut shape.form {
            mark(parts, targets, how);
        }
    }
}

/// The outline of a group: that of its click area, its card or its body.
fn outline(parts: &[Shape]) -> Option<Bounds> {
    let is_outline = |part: &&Shape| ["hit", "bx", "body", "c"].contains(&&*part.class);
    let Shape { at, form, .. } = parts.iter().find(is_outline)?;
    let (left, top) = (at.x.0, at.y.0);
    match form {
        Form::Circle { radius } => Some(Bounds::around(*at, 2 * radius.0, 2 * radius.0)),
        Form::Rect { width, height, .. } => {
            Some(Bounds { left, top, right: left + width.0, bottom: top + height.0 })
        }
        _ => None,
    }
}

/// Draws a frame around a group. A link or a row only gets the class, and the style sheet marks it.
pub(in crate::picture) fn frame(shape: &mut Shape, how: Mark) {
    let class = if how == Mark::Selected { "sel" } else { "asked" };
    if shape.has_class(class) {
        return;
    }
    shape.class = format!("{} {class}", shape.class);
    let Form::Group { parts } = &mut shape.form else { return };
    let Some(Bounds { left, top, right, bottom }) = outline(parts) else { return };
    let (gap, round) = (30, (bottom - top) / 6);
    let (left, top, right, bottom) = (left - gap, top - gap, right + gap, bottom + gap);
    let corner = |(x, y, across, down): (i32, i32, i32, i32)| {
        let (start, end) = (Point::new(x + ARM * across, y), Point::new(x, y + ARM * down));
        format!("M{start}L{}L{end}", Point::new(x, y))
    };
    let corners =
        [(left, top, 1, 1), (right, top, -1, 1), (left, bottom, 1, -1), (right, bottom, -1, -1)];
    parts.push(match how {
        Mark::Selected => {
            let form = Form::rect(right - left, bottom - top, round);
            Shape::new("framed", "framed", Point::new(left, top), form)
        }
        Mark::Focus => Shape::path("corners", Point::default(), &corners.map(corner).concat()),
    });
}
