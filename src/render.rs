//! Pictures as values: a scene becomes a list of keyed shapes, which the page mounts and [`svg`] writes as text.
//!
//! Nothing in here touches a browser. A shape is plain data that can be compared, so the page can leave alone what did
//! not change since the last picture. Lengths are tenths of a pixel, in whole numbers: the same scene gives the same
//! picture on every machine.

pub mod ballots;
pub mod count;
mod css;
pub mod etcd;
mod flatten;
pub mod fleet;
pub(crate) mod flow;
pub mod layout;
pub mod members;
pub mod mermaid;
pub mod message;
pub mod node;
pub(crate) mod pen;
pub mod quorum;
pub mod recipes;
pub mod ring;
pub mod rows;
pub mod space_time;
pub mod stage;
pub mod still;
pub mod stylesheet;
pub mod svg;
pub mod target;
#[cfg(test)]
pub(crate) mod test_support;
pub mod timeline;
pub mod undecided;

pub use crate::deprecated::render::*;

use crate::protocol::epoch::Epoch;
use std::fmt;

/// A length in tenths of a pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Length(pub i32);

/// So many whole pixels.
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

/// A place in a picture; in a group, counted from the group's own place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Point {
    /// To the right.
    pub x: Length,
    /// Downwards.
    pub y: Length,
}

impl Point {
    /// A place given in tenths of a pixel.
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

/// One thing in a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shape {
    /// Its identity from one picture to the next; unlike every other key beside it.
    pub key: String,
    /// The classes that style it.
    pub class: String,
    /// Its place: the middle of a circle, the corner of a rectangle, the start of a line or of the base of a text.
    pub at: Point,
    /// Its form.
    pub form: Form,
    /// Its name for readers who do not see it, and whether it can be pressed.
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
    /// The part of a circle's line that is left of a whole turn, from the top and clockwise.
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
    /// Any outline, in SVG's own words.
    Path {
        /// The commands of its pen.
        data: String,
    },
    /// A line of text.
    Text {
        /// Its words.
        text: String,
        /// The end of the text that stands at the place.
        anchor: Anchor,
    },
    /// Shapes that move together.
    Group {
        /// From the lowest to the topmost.
        parts: Vec<Shape>,
    },
}

/// The end of a text that stands at its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// Its start.
    Start,
    /// Its middle.
    Middle,
    /// Its end.
    End,
}

/// The description of a shape for readers who do not see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// `button` if it can be pressed, otherwise `img`.
    pub role: &'static str,
    /// Everything that its looks say.
    pub text: String,
    /// True if the Tab key stops at it: one shape of a picture at a time.
    pub is_tab_stop: bool,
}

impl Shape {
    /// A shape that only decorates: its text and its group's label say what there is to say.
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

    /// The same shape with a name for readers who do not see it.
    pub fn labelled(mut self, role: &'static str, text: String) -> Shape {
        self.label = Some(Label { role, text, is_tab_stop: false });
        self
    }
}

/// The class that gives a term, ballot or epoch its colour: an eight-step cycle, and `t0` before the first.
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
