//! Draws the elements of a chart: boxes, arrows, labels and chips. Lengths are in whole pixels.

use super::{Chip, Look, Station};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::count;
use crate::picture::parts::node;
use crate::picture::parts::pen::PixelPen;
use crate::picture::{Anchor, Form, Point, Shape, px};
use quorarium_engine::protocol::inspect::Glyph;

/// The distance between the centers of two chips.
pub const PITCH: i32 = 28;

/// The radius of a chip, in tenths of a pixel.
const CHIP: i32 = 115;

/// The font of a label, and the distance between its baselines.
const LABEL: Font = Font::inter(130, 500);
const LINE: i32 = 15;

/// The radius of an arrow's bends, and the length of its head.
const BEND: i32 = 6;

/// Which part of a label with several lines stays at its position. The value is how far each further line raises the
/// label, in half lines.
#[derive(Clone, Copy)]
pub enum Fixed {
    FirstLine = 0,
    Middle = 1,
    LastLine = 2,
}

/// The position of a label, and the width at which it wraps.
pub struct Spot(pub (i32, i32), pub Anchor, pub Fixed, pub i32);

/// A chart under construction, in layers.
#[derive(Default)]
pub struct Board {
    /// The arrows of each look. The stronger ones come later, because arrows can share a part of their course.
    arrows: [PixelPen; 3],
    /// The boxes and the texts.
    pub pen: PixelPen,
    chips: Vec<Shape>,
}

impl Board {
    pub fn shapes(mut self) -> Vec<Shape> {
        let layers = self.arrows.into_iter().chain([self.pen]).enumerate();
        let group = |(layer, pen): (usize, PixelPen)| {
            Shape::new(format!("layer{layer}"), "", Point::default(), Form::Group { parts: pen.0 })
        };
        let mut shapes: Vec<Shape> = layers.map(group).collect();

        // A chip glides to its new box only if its element keeps its position among the others.
        self.chips.sort_by(|left, right| left.key.cmp(&right.key));
        shapes.extend(self.chips);
        shapes
    }

    /// Draws a box's title, after the shape of its role if it has one.
    pub fn title(&mut self, station: &Station, (x, y): (i32, i32), anchor: Anchor) {
        let mut x = x;
        if let Some(glyph) = station.glyph {
            let is_centered = anchor == Anchor::Middle;
            let left = if is_centered {
                x - Font::inter(140, 650).pixels(station.title) / 2 - 9
            } else {
                x
            };
            let class = format!("emblem {}", node::kind_of(glyph));
            self.pen.add(&class, left + 6, y - 5, node::outline(glyph, 55));
            x += if is_centered { 9 } else { 19 };
        }
        self.pen.add("nameplate", x, y, Form::Text { text: station.title.to_string(), anchor });
    }

    /// Draws an arrow along horizontal and vertical lines through these points.
    pub fn arrow(&mut self, points: &[(i32, i32)], look: Look) {
        let mut data = format!("M{} {}", points[0].0, points[0].1);
        let mut heading = (0, 0);
        for [one, next] in points.array_windows() {
            let ((x, y), (to_x, to_y)) = (*one, *next);
            let (dx, dy) = ((to_x - x).signum() * BEND, (to_y - y).signum() * BEND);
            if heading != (0, 0) {
                data +=
                    &format!("L{} {}Q{x} {y} {} {}", x - heading.0, y - heading.1, x + dx, y + dy);
            }
            heading = (dx, dy);
        }
        // The tip stops short of the box, so that the marker does not disappear behind it.
        let ((dx, dy), (x, y)) = (heading, points[points.len() - 1]);
        let (x, y, side_x, side_y) = (x - dx / 2, y - dy / 2, dy * 2 / 3, dx * 2 / 3);
        for side in [1, -1] {
            data += &format!("L{x} {y}L{} {}", x - dx + side * side_x, y - dy + side * side_y);
        }
        let pen = &mut self.arrows[look as usize];
        if look == Look::Marked {
            pen.path("swipe", 0, 0, &data);
        }
        pen.path(&format!("shaft{}", class(look)), 0, 0, &data);
    }

    /// Draws a label on a background, which hides any line behind it.
    pub fn label(&mut self, text: &str, look: Look, Spot((x, y), anchor, fixed, room): Spot) {
        let lines = LABEL.wrap_words(text, px(room).0);
        let top = y - (count(lines.len()) - 1) * LINE * fixed as i32 / 2;
        let wide = lines.iter().map(|line| LABEL.pixels(line)).max().unwrap_or_default();
        let left = x - wide * anchor as i32 / 2;
        let size = (wide + 6, count(lines.len()) * LINE + 1);
        self.pen.rect(&format!("underlay{}", class(look)), (left - 3, top - 12), size, 4);
        for (row, text) in (0..).zip(lines) {
            let form = Form::Text { text, anchor };
            self.pen.add(&format!("cause{}", class(look)), x, top + row * LINE, form);
        }
    }

    /// Draws chips in at most this many slots. If there are more chips, the last slot counts the rest.
    pub fn chips(&mut self, chips: &[Chip], slots: i32, place: &dyn Fn(i32) -> (i32, i32)) {
        let shown = if count(chips.len()) > slots { slots - 1 } else { slots };
        for (slot, chip) in (0..shown).zip(chips) {
            // A proposer's shape is lower than the others, and its name has two letters.
            let radius = if chip.glyph == Glyph::Pentagon { CHIP + 20 } else { CHIP };
            let outline = |class| {
                Shape::new(class, class, Point::default(), node::outline(chip.glyph, radius))
            };
            let name =
                Shape::text("name", "", Point::new(0, 43), Anchor::Middle, initials(&chip.name));
            let (parts, (x, y)) = (vec![outline("aura"), outline("face"), name], place(slot));
            self.chips.push(Shape::new(
                &*chip.key,
                &*chip.class,
                PixelPen::at(x, y),
                Form::Group { parts },
            ));
        }
        if shown < slots {
            let (x, y) = place(shown);
            self.pen.centred("cause strong", x, y + 5, &format!("+{}", count(chips.len()) - shown));
        }
    }

    /// Draws a word and then a row of chips, unless there are none.
    pub(crate) fn named_row(&mut self, word: &str, chips: &[Chip], (x, y): (i32, i32), right: i32) {
        if !chips.is_empty() {
            self.pen.text("cause", x, y + 5, word);
            let left = x + LABEL.pixels(word) + 6;
            self.chips(chips, ((right - left) / PITCH).max(1), &|slot| {
                (left + slot * PITCH + PITCH / 2, y)
            });
        }
    }
}

fn class(look: Look) -> &'static str {
    ["", " strong", " marked"][look as usize]
}

/// The two letters of a name that fit into a chip: `n1` for `node1`, and `al` for `alice`.
fn initials(name: &str) -> String {
    let mut letters = name.chars();
    let first = letters.next();
    let second = letters.clone().next_back().filter(char::is_ascii_digit).or(letters.next());
    first.into_iter().chain(second).collect()
}
