//! Chips, which are boxes that read like log entries, and texts that have a shorter form for a small place.

use super::super::words::{Boxed, Type};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, count};
use crate::picture::{Anchor, Form, Point, Shape};
use quorarium_engine::translation::tr;

/// The space between two chips, and between a chip and the edge of its shelf.
pub(super) const SPACE: i32 = 50;

/// What a chip's look says.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Look {
    Committed,
    Pending,
    /// It exists outside the cluster, or is expected there.
    Outside,
    Expected,
    OutOfDate,
    Gone,
}

pub(super) struct Chip {
    pub look: Look,
    /// Its text, followed by shorter forms.
    pub forms: Vec<String>,
}

impl Chip {
    fn form(&self, index: usize) -> &str {
        self.forms.get(index).or(self.forms.last()).map_or("", String::as_str)
    }

    /// The longest form that fits, or else as much of the shortest as does.
    fn text(&self, font: Type, room: i32) -> String {
        let fitting = self.forms.iter().find(|form| font.box_width(form) <= room);
        let text = fitting.map_or(self.form(usize::MAX), String::as_str);
        Font::mono(font.size).squeeze(text, room - font.size)
    }

    pub fn width(&self, font: Type, room: i32) -> i32 {
        font.box_width(&self.text(font, room))
    }

    /// Draws it no wider than `room`, with the middle of its left edge at `at`.
    pub fn draw(&self, font: Type, at: Point, room: i32) -> Shape {
        let class = match self.look {
            Look::Committed => "cell ok t1",
            Look::Pending => "cell hol t1",
            Look::Outside => "cell outside",
            Look::Expected => "cell hol expected",
            Look::OutOfDate => "cell outdated",
            Look::Gone => "cell struck",
        };
        let boxed = Boxed { class: class.to_string(), text: self.text(font, room) };
        font.boxed(String::new(), at, &boxed)
    }
}

/// A box with rounded corners.
pub(super) fn panel(class: &str, area: Bounds, corner: i32) -> Shape {
    let form = Form::rect(area.width().max(0), area.height().max(0), corner);
    Shape::new(class, class, Point::new(area.left, area.top), form)
}

/// Draws chips in a line. If even their shortest forms do not fit, the last ones are folded into a count.
pub(super) fn line(font: Type, chips: &[Chip], area: Bounds) -> Vec<Shape> {
    let width = |shown: usize, form: usize| -> i32 {
        chips[..shown].iter().map(|chip| font.box_width(chip.form(form)) + SPACE).sum()
    };
    let forms = chips.iter().map(|chip| chip.forms.len()).max().unwrap_or(1);
    let fits = |form: &usize| width(chips.len(), *form) - SPACE <= area.width();
    let (form, shown) = match (0..forms).find(fits) {
        Some(form) => (form, chips.len()),
        None => {
            let room = area.width() - font.width(&format!("+{}", chips.len()));
            (forms, (0..chips.len()).rfind(|shown| width(*shown, forms) <= room).unwrap_or(0))
        }
    };

    let at = |index: usize| Point::new(area.left + width(index, form), area.middle().y.0);
    let mut shapes = Vec::new();
    for (index, chip) in chips[..shown].iter().enumerate() {
        shapes.push(chip.draw(font, at(index), font.box_width(chip.form(form))));
    }
    if shown < chips.len() {
        let rest = format!("+{}", chips.len() - shown);
        shapes.push(font.text("word strong", at(shown), Anchor::Start, &rest));
    }
    shapes
}

/// The chips in words, including those that are folded.
pub(super) fn describe(chips: &[Chip]) -> String {
    let words = chips.iter().map(|chip| match (chip.form(0), chip.look) {
        (text, Look::Committed | Look::Outside) => text.to_string(),
        (text, Look::Pending | Look::Expected) => tr!("{text} (pending)", text),
        (text, Look::OutOfDate) => tr!("{text} (out of date)", text),
        (text, Look::Gone) => tr!("{text} (deleted)", text),
    });
    if chips.is_empty() { tr!("none").to_string() } else { Vec::from_iter(words).join(", ") }
}

/// The first of these forms that fits into so many lines without breaking a word, or else the last, broken and cut as needed.
pub(super) fn wrapped(font: Type, forms: &[String], room: i32, most: i32) -> Vec<String> {
    let font = font.bold();
    let fits = |lines: &Vec<String>| count(lines.len()) <= most && font.widest(lines) <= room;
    if let Some(lines) = forms.iter().map(|form| font.wrap_words(form, room)).find(fits) {
        return lines;
    }

    let mut lines = font.wrap(forms.last().map_or("", String::as_str), room);
    if count(lines.len()) > most {
        let rest = lines.split_off(most.max(1) as usize - 1).join(" ");
        lines.push(font.fit(&rest, room));
    }
    lines
}

/// The first of these forms that fits into a place, if any does.
pub(super) fn first_fitting(
    font: Type,
    class: &str,
    forms: &[&str],
    (place, anchor): (Bounds, Anchor),
) -> Option<Shape> {
    let form = forms.iter().find(|form| font.width(form) <= place.width())?;
    (!form.is_empty()).then(|| font.within(class, place, anchor, form))
}

/// A path or a key in the code font, which starts at the left of its place.
pub(super) fn code(font: Type, text: &str, place: Bounds) -> Shape {
    let text = Font::mono(font.size).squeeze(text, place.width());
    font.text("word m", Point::new(place.left, place.middle().y.0), Anchor::Start, &text)
}

/// The name of a sequential znode without the zeros that pad its number to ten digits.
pub(super) fn unpadded(name: &str) -> String {
    const DIGITS: usize = 10;
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    match name[stem.len()..].parse::<u64>() {
        Ok(number) if name.len() - stem.len() == DIGITS => format!("{stem}{number}"),
        _ => name.to_string(),
    }
}
