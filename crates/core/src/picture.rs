//! Pictures as values: a scene and a [`spec::PictureSpec`] become a list of keyed shapes, which the page mounts and `svg` writes
//! as text.
//!
//! This module does not use the browser. Shapes are plain, comparable data, so the page can skip those that have not
//! changed since the last picture. Lengths are integers in tenths of a pixel, so a scene gives the same picture on every
//! machine.
//!
//! `layouts` has one module for each kind of picture: `plain` for lessons and figures, `ring` and others for the labs. They are made
//! of `parts`, and `marks` point at something in them. `charts` are the plots, `stills` are pictures without a page, and `markup`
//! writes SVG and CSS.
//!
//! When you draw something:
//!
//! - Lay out a cluster in tenths of a pixel. Charts and the text of stills use whole pixels.
//! - Measure, fit and wrap text with `Font`, whose size and weight must agree with the style sheet.
//! - Place labels, marks and tokens with `FreeSpace`, so that they cover nothing.
//! - If a node remembers something only for the picture, keep that in an `Unhashed` value, on which no step may depend.
//! - An exported picture has no page around it, so add a new `*-pictures.css` to `markup/stylesheet.rs` as well as to `index.html`.
//!   Only a picture that a single chunk draws keeps its sheet in that chunk.
//!
//! `tests/content/pictures/` sweeps the pictures of the built-in scenarios and lessons.

pub mod charts;
pub mod layouts;
pub mod marks;
pub mod markup;
pub mod parts;
pub mod shown;
pub mod spec;
pub mod stills;
#[cfg(test)]
pub(crate) mod test_support;

use quorarium_engine::protocol::epoch::Epoch;
use std::fmt;

/// A length in tenths of a pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Length(pub i32);

/// A length of this many whole pixels.
pub const fn px(pixels: i32) -> Length {
    Length(pixels * 10)
}

impl fmt::Display for Length {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        let (whole, tenths) = (self.0.unsigned_abs() / 10, self.0.unsigned_abs() % 10);
        if tenths == 0 { write!(f, "{sign}{whole}") } else { write!(f, "{sign}{whole}.{tenths}") }
    }
}

/// A position in a picture. Inside a group, it is relative to the group's position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Point {
    /// To the right.
    pub x: Length,
    /// Downwards.
    pub y: Length,
}

impl Point {
    /// A position given in tenths of a pixel.
    pub const fn new(x: i32, y: i32) -> Point {
        Point { x: Length(x), y: Length(y) }
    }
}

impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.x, self.y)
    }
}

/// The size of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame {
    /// In whole pixels.
    pub width: u32,
    /// In whole pixels.
    pub height: u32,
}

impl Frame {
    /// True if it is too narrow for texts beside the nodes.
    pub fn is_narrow(self) -> bool {
        self.width < 640
    }
}

/// One element of a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shape {
    /// Identifies the shape from one picture to the next. It must be unique among its siblings.
    pub key: String,
    /// The classes that style it.
    pub class: String,
    /// Its position: the center of a circle, the corner of a rectangle, the start of a line, or the anchor on a text's
    /// baseline.
    pub at: Point,
    /// Its form.
    pub form: Form,
    /// Its accessible name, and whether it is clickable.
    pub label: Option<Label>,
}

/// The forms of a shape.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Form {
    /// A circle.
    Circle {
        /// Its radius.
        radius: Length,
    },
    /// An arc that shows the remaining part of a full circle, clockwise from the top.
    Arc {
        /// The circle's radius.
        radius: Length,
        /// The part that is left, in thousandths.
        share: u32,
    },
    /// A rectangle.
    Rect {
        /// Its width.
        width: Length,
        /// Its height.
        height: Length,
        /// The radius of its corners.
        corner: Length,
    },
    /// A straight line.
    Line {
        /// Its end.
        to: Point,
    },
    /// An arbitrary SVG path.
    Path {
        /// The SVG path data.
        data: String,
    },
    /// A line of text.
    Text {
        /// The text.
        text: String,
        /// The point of the text that is aligned with the shape's position.
        anchor: Anchor,
    },
    /// Shapes that move together.
    Group {
        /// The shapes, in back-to-front order.
        parts: Vec<Shape>,
    },
}

/// The point of a text that is aligned with its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// Its start.
    Start,
    /// Its middle.
    Middle,
    /// Its end.
    End,
}

/// The description of a shape for screen readers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// `button` if the shape is clickable, otherwise `img`.
    pub role: &'static str,
    /// Everything that the shape conveys visually, as text.
    pub text: String,
    /// True if the Tab key stops at this shape. Only one shape in a picture is a tab stop at a time.
    pub is_tab_stop: bool,
}

impl Form {
    /// A rectangle whose lengths are given in tenths of a pixel.
    pub(crate) fn rect(width: i32, height: i32, corner: i32) -> Form {
        Form::Rect { width: Length(width), height: Length(height), corner: Length(corner) }
    }
}

impl Shape {
    /// A path whose key is its class.
    pub(crate) fn path(class: &str, at: Point, data: &str) -> Shape {
        Shape::new(class, class, at, Form::Path { data: data.to_string() })
    }

    pub(crate) fn has_class(&self, class: &str) -> bool {
        self.class.split(' ').any(|it| it == class)
    }

    /// Keeps only the visible parts of a shape, dropping click areas, focus rings and screen reader labels.
    pub fn inert(mut self) -> Option<Shape> {
        if ["hit", "focusring"].contains(&&*self.class) {
            return None;
        }
        self.label = None;
        if let Form::Group { parts } = self.form {
            self.form = Form::Group { parts: parts.into_iter().filter_map(Shape::inert).collect() };
        }
        Some(self)
    }

    /// A decorative shape, which has no label because its text or its group's label describes it.
    pub fn new(key: impl Into<String>, class: impl Into<String>, at: Point, form: Form) -> Shape {
        Shape { key: key.into(), class: class.into(), at, form, label: None }
    }

    /// A line of text.
    pub fn text(
        key: impl Into<String>,
        class: impl Into<String>,
        at: Point,
        anchor: Anchor,
        text: impl Into<String>,
    ) -> Shape {
        Shape::new(key, class, at, Form::Text { text: text.into(), anchor })
    }

    /// Adds an accessible name to the shape.
    pub(crate) fn labelled(mut self, role: &'static str, text: String) -> Shape {
        self.label = Some(Label { role, text, is_tab_stop: false });
        self
    }
}

/// The CSS class for the color of a term, ballot or epoch in a fixed cycle of eight, where `t0` means no term yet. It is
/// for pictures without a run: those of a run also tell rival ballots apart.
pub fn hue(epoch: Epoch) -> String {
    format!("t{}", epoch.hue())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_print_as_svg_reads_them() {
        let printed = [Length(0), px(12), Length(125), Length(-7), px(-3)].map(|it| it.to_string());
        assert_eq!(printed, ["0", "12", "12.5", "-0.7", "-3"]);
    }
}
