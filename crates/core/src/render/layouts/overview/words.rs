//! The texts of an overview's picture: their size, the author's names in them, and the box around a value.

use crate::protocol::command::written;
use crate::protocol::epoch::Epoch;
use crate::protocol::inspect::LogCell;
use crate::render::parts::font::Font;
use crate::render::{Anchor, Form, Point, Shape};
use crate::session::showing::scene::Scene;

/// One of the two sizes of the picture's type, which `overview-pictures.css` sets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Type {
    class: &'static str,
    /// The font size, in tenths of a pixel.
    pub size: i32,
}

impl Type {
    pub const SMALL: Type = Type { class: "simple", size: 140 };
    pub const LARGE: Type = Type { class: "simple enlarged", size: 180 };

    pub fn width(self, text: &str) -> i32 {
        Font::inter(self.size, 650).width(text)
    }

    /// The height of a value's box.
    pub fn box_height(self) -> i32 {
        self.size * 19 / 10
    }

    pub fn box_width(self, text: &str) -> i32 {
        Font::mono(self.size).width(text) + self.size
    }

    /// A text whose middle is level with `at`.
    pub fn text(self, class: &str, at: Point, anchor: Anchor, text: &str) -> Shape {
        Shape::text(class, class, Point::new(at.x.0, at.y.0 + self.size * 36 / 100), anchor, text)
    }

    /// A value in its box, whose left edge has its middle at `at`.
    pub fn boxed(self, key: String, at: Point, value: &Boxed) -> Shape {
        let width = self.box_width(&value.text);
        let height = self.box_height();
        let parts = vec![
            Shape::new("back", "c", Point::new(0, -height / 2), Form::rect(width, height, 50)),
            self.text("v", Point::new(width / 2, 0), Anchor::Middle, &value.text),
        ];
        Shape::new(key, &*value.class, at, Form::Group { parts })
    }

    /// A group whose texts have this size.
    pub fn group(self, key: impl Into<String>, class: &str, at: Point, parts: Vec<Shape>) -> Shape {
        Shape::new(key, format!("{} {class}", self.class), at, Form::Group { parts })
    }
}

/// A value with the classes of its box.
pub(super) struct Boxed {
    pub class: String,
    pub text: String,
}

impl Boxed {
    pub fn plain(scene: &Scene, text: &str) -> Boxed {
        let class = format!("cell plain {}", hue(scene, Epoch::default()));
        Boxed { class, text: named(scene, text) }
    }

    /// An entry, which looks the same in a log and on a card.
    pub fn entry(scene: &Scene, cell: &LogCell) -> Boxed {
        let color = hue(scene, cell.epoch);
        let class = match scene.ballots.iter().find(|it| it.number == cell.number) {
            Some(ballot) => format!("cell {} {color}", scene.ballot_look(ballot)),
            None => scene.cell_class(cell).replace(&scene.hue(cell.epoch), &color),
        };
        let command = named(scene, &written(cell.name()));

        // A zxid is the entry's own number, whereas a term or a ballot is on the node's badge.
        let is_numbered = scene.extras.revealed.epochs && cell.origin.is_some();
        let text = if is_numbered { format!("{} {command}", cell.number) } else { command };
        Boxed { class, text }
    }
}

/// The class of a term's color. Everything has one color until the lesson has explained terms.
pub(super) fn hue(scene: &Scene, epoch: Epoch) -> String {
    if scene.extras.revealed.epochs { scene.hue(epoch) } else { "t1".to_string() }
}

pub(super) fn named(scene: &Scene, text: &str) -> String {
    renamed(text, &scene.extras.revealed.names)
}

/// The text, with the author's display names in place of whole words.
pub fn renamed(text: &str, names: &[(String, String)]) -> String {
    let is_boundary = |letter: char| !letter.is_alphanumeric();
    let rename = |piece: &str| {
        let word = piece.trim_end_matches(is_boundary);
        let name = names.iter().find(|(own, _)| own == word);
        name.map_or(word, |(_, name)| name).to_string() + &piece[word.len()..]
    };
    text.split_inclusive(is_boundary).map(rename).collect()
}
