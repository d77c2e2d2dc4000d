//! Lays a still out from top to bottom: a headline, a line of context, and then paragraphs and pictures.

use super::still;
use crate::assets::live::current_styles;
use crate::picture::markup::svg;
use crate::picture::parts::font::Font;
use crate::picture::parts::pen::PixelPen;
use crate::picture::{Anchor, Form, Frame, Shape, px};
use crate::text::direction::{directed, is_right_to_left};

/// The blank border around a still, in pixels.
pub const MARGIN: i32 = 20;

/// A text style: its class, its font, and its line height in pixels.
#[derive(Clone, Copy)]
pub struct TextStyle(pub &'static str, pub Font, pub i32);

impl TextStyle {
    /// Wraps a text for a column of this many pixels. An eighth stays free, because an SVG file may be
    /// shown in a wider font where Inter is not installed.
    pub(crate) fn lines(self, text: &str, width: i32) -> Vec<String> {
        self.1.wrap(text, px(width).0 * 7 / 8).iter().map(|line| directed(line, text)).collect()
    }

    /// The same metrics with another class.
    pub(crate) fn with_class(self, class: &'static str) -> TextStyle {
        TextStyle(class, self.1, self.2)
    }
}

/// The edge of a column at which the lines of a paragraph begin.
pub(crate) fn paragraph_start(text: &str, width: i32) -> (i32, Anchor) {
    if is_right_to_left(text) { (width, Anchor::End) } else { (0, Anchor::Start) }
}

pub(crate) const HEADLINE: TextStyle = TextStyle("headline", Font::inter(280, 650), 32);
/// The title of one part of a still.
pub const TITLE: TextStyle = TextStyle("subtitle", Font::inter(200, 650), 26);
/// An outcome, in bold.
pub(crate) const STRONG: TextStyle = TextStyle("strong", Font::inter(150, 600), 24);
/// A sentence that says what happened.
pub(crate) const BODY: TextStyle = TextStyle("says", Font::inter(150, 400), 24);
/// A sentence that gives a reason or context.
pub(crate) const MUTED: TextStyle = TextStyle("why", Font::inter(150, 400), 24);
/// Small print.
pub const SMALL: TextStyle = TextStyle("lab2", Font::inter(120, 400), 20);

/// A column that grows downward. Its shapes are placed relative to its top left corner.
pub struct Flow {
    pub pen: PixelPen,
    pub width: i32,
    /// The bottom of what was added last. For a text, this is its last baseline.
    pub height: i32,
}

impl Flow {
    pub fn new(width: i32) -> Flow {
        Flow { pen: PixelPen::default(), width, height: 0 }
    }

    /// Adds a paragraph. A word that is longer than a line is broken, so that nothing is cut off.
    pub fn text(&mut self, font: TextStyle, text: &str) {
        let (x, anchor) = paragraph_start(text, self.width);
        for line in font.lines(text, self.width) {
            self.height += font.2;
            self.pen.add(font.0, x, self.height, Form::Text { text: line, anchor });
        }
    }

    /// Adds a paragraph whose lines are centered.
    pub(crate) fn centered(&mut self, font: TextStyle, text: &str) {
        for line in font.lines(text, self.width) {
            self.height += font.2;
            self.pen.centred(font.0, self.width / 2, self.height, &line);
        }
    }

    /// Adds a picture that starts `x` pixels from the left edge.
    pub fn picture(&mut self, class: &str, x: i32, parts: Vec<Shape>, height: i32) {
        self.pen.add(class, x, self.height, Form::Group { parts });
        self.height += height;
    }

    /// Draws another flow at a position without changing the height of this one, and returns where it ends.
    pub fn overlay(&mut self, (x, y): (i32, i32), other: Flow) -> i32 {
        self.pen.add("", x, y, Form::Group { parts: other.pen.0 });
        y + other.height
    }

    /// Adds a column for each item: side by side if each gets at least `width_min` pixels, and otherwise stacked.
    pub fn columns<T>(&mut self, items: &[T], width_min: i32, draw: impl Fn(&mut Flow, &T)) {
        let count = items.len().max(1) as i32;
        let pitch = (self.width + MARGIN) / count;
        let (top, is_stacked) = (self.height, pitch - MARGIN < width_min);
        for (index, item) in (0..).zip(items) {
            let mut column = Flow::new(if is_stacked { self.width } else { pitch - MARGIN });
            column.rule();
            draw(&mut column, item);
            let corner = if is_stacked { (0, self.height) } else { (index * pitch, top) };
            self.height = self.height.max(self.overlay(corner, column));
        }
    }

    /// Adds a thin horizontal line, with space around it.
    pub fn rule(&mut self) {
        self.height += MARGIN;
        self.pen.line("between", (0, self.height), (self.width, self.height));
        self.height += 4;
    }

    /// Starts a still that is `width` pixels wide.
    pub fn still(headline: &str, context: &str, width: u32) -> Flow {
        let mut flow = Flow::new(width as i32 - 2 * MARGIN);
        flow.text(HEADLINE, headline);
        flow.text(MUTED, context);
        flow
    }

    /// Adds the background and returns the still as SVG. `style` is the common sheet, and `own_style` adds to it.
    pub fn finish(self, class: &str, label: &str, style: &str, own_style: &str) -> String {
        let (width, height) = (self.width + 2 * MARGIN, self.height + 2 * MARGIN);
        let mut paper = PixelPen::default();
        paper.rect("paper", (0, 0), (width, height), 0);
        paper.add(class, MARGIN, MARGIN, Form::Group { parts: self.pen.0 });
        let frame = Frame { width: width as u32, height: height as u32 };
        svg::styled(
            &paper.0,
            frame,
            label,
            &[style, still::STYLE, current_styles(own_style)].concat(),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_word_longer_than_a_line_is_broken() {
        assert_eq!(BODY.lines("a abcdefg b", 51), ["a", "abcde", "fg", "b"]);
    }

    #[test]
    fn columns_stack_when_they_would_be_too_narrow() {
        let height = |width| {
            let mut flow = Flow::new(width);
            flow.columns(&[100, 50], 300, |column, height| column.height += height);
            flow.height
        };
        assert_eq!((height(620), height(619)), (124, 198));
    }
}
