//! The old way to draw messages in flight, as labels and dots.

use crate::protocol::time::Micros;
use crate::render::parts::layout::{Bounds, Layout, along, length};
use crate::render::parts::node;
use crate::render::{Anchor, Form, Length, Point, Shape, hue};
use crate::session::showing::scene::MessageScene;

/// The messages in flight on one link in the same direction, in order of arrival.
pub struct Flight<'a> {
    /// Never empty.
    pub messages: Vec<&'a MessageScene>,
    /// The beginning of their path, at the sender's edge.
    pub from: Point,
    /// Its end, at the receiver's edge.
    pub to: Point,
    /// True if their label is worth showing now.
    pub is_told: bool,
    /// True if they wait for manual delivery, so that the clock does not determine their position.
    pub is_waiting: bool,
    /// The layout, which determines whether a path is straight or arcs over nodes.
    pub layout: &'a Layout,
}

/// The position of the messages along their path, in tenths of a pixel, and whether their label or count is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spot {
    done: i32,
    is_told: bool,
    /// True if there is room around the message for a finger-sized click area.
    is_roomy: bool,
}

const HEIGHT: i32 = 260;

/// The minimum size of a target for a finger.
const FINGER: i32 = 440;

/// The maximum length of a label, which is enough for the longest message name in the papers.
const LETTERS: usize = "InstallSnapshot".len();

/// The radius of a dot, and of one with a number in it.
const DOT: i32 = 75;
const NUMBERED: i32 = 100;

/// The part of its path on which a message is drawn, in percent. At either end it would hide a node.
const SEEN: (i32, i32) = (12, 82);

/// The distance between the candidate positions on the path.
const STRIDE: i32 = 60;

impl Flight<'_> {
    /// Picks the current position, with a label if it fits. Otherwise the message is a dot at the nearest free position.
    #[deprecated(note = "use `Stage::shapes`, which draws messages as tokens")]
    pub fn spot(&self, clock: Micros, taken: &[Bounds]) -> Spot {
        let whole = length(self.to.x.0 - self.from.x.0, self.to.y.0 - self.from.y.0);
        let (least, most) = (whole * SEEN.0 / 100, whole * SEEN.1 / 100);
        // Waiting messages are drawn past the middle, where the paths from one sender have spread out.
        let share = if self.is_waiting { 650 } else { share(self.messages[0], clock) };
        let done = i64::from(whole) * i64::from(share) / 1_000;
        let done = i32::try_from(done).unwrap_or_default().clamp(least, most);
        let is_free = |spot: &Spot| !taken.iter().any(|other| other.meets(&self.bounds(*spot)));
        let near = |is_told: bool, is_roomy: bool| {
            let all = (0..=whole / STRIDE).flat_map(|by| [done + by * STRIDE, done - by * STRIDE]);
            let all = all.filter(|done| (least..=most).contains(done));
            all.map(move |done| Spot { done, is_told, is_roomy })
        };
        // A label stays at its message's exact position, but a count or a waiting message may shift along the path.
        let reach = if self.messages.len() > 1 || self.is_waiting { usize::MAX } else { 1 };
        let hides_words =
            |spot: &Spot| self.layout.lettered.iter().any(|it| it.meets(&self.bounds(*spot)));
        let is_legible = |spot: &Spot| {
            !self.text().is_empty()
                && !hides_words(spot)
                && self.bounds(*spot).is_in(self.layout.frame)
        };
        let rooms = || [true, false].into_iter().filter(|is_roomy| self.is_waiting || !is_roomy);
        let told = rooms().flat_map(|is_roomy| near(true, is_roomy).take(reach)).filter(is_legible);
        let mut all = told.chain(near(false, false));
        all.find(is_free).unwrap_or(Spot { done, is_told: false, is_roomy: false })
    }

    /// The label of a single message, or the count of several.
    fn text(&self) -> String {
        match self.messages[..] {
            [only] if self.is_waiting && only.word.is_empty() => {
                node::shortened(only.kind, LETTERS)
            }
            [only] if self.is_told => node::shortened(&only.word, LETTERS),
            [_] => String::new(),
            _ => self.messages.len().to_string(),
        }
    }

    fn place(&self, spot: Spot) -> Point {
        let at = along(self.from, self.to, spot.done);
        Point::new(at.x.0, at.y.0 - self.layout.lift(self.from, self.to, self.share(spot)))
    }

    /// The fraction of the path that has been traveled, in thousandths.
    fn share(&self, spot: Spot) -> i32 {
        let whole = length(self.to.x.0 - self.from.x.0, self.to.y.0 - self.from.y.0);
        1_000 * spot.done / whole.max(1)
    }

    /// The bounds of the message at this spot.
    pub fn bounds(&self, spot: Spot) -> Bounds {
        let (width, height) = self.size(spot);
        let least = if spot.is_roomy { FINGER } else { 0 };
        Bounds::around(self.place(spot), width.max(least), height.max(least))
    }

    fn size(&self, spot: Spot) -> (i32, i32) {
        match (spot.is_told, self.messages.len()) {
            (true, 1) => {
                let width = |letter: char| if letter.is_uppercase() { 105 } else { 83 };
                (self.text().chars().map(width).sum::<i32>() + 240, HEIGHT)
            }
            (true, _) => (2 * NUMBERED, 2 * NUMBERED),
            (false, _) if self.is_waiting => (2 * NUMBERED, 2 * NUMBERED),
            (false, _) => (2 * DOT, 2 * DOT),
        }
    }

    /// Draws the traveled part of the path, in the color of the message's term.
    #[deprecated(note = "use `Stage::shapes`, which draws messages as tokens")]
    pub fn trail(&self, spot: Spot) -> Shape {
        let first = self.messages[0];
        let form = self.layout.way(self.from, self.to, self.place(spot), self.share(spot));
        let class =
            format!("trail {}{}", hue(first.epoch), if first.is_reply { " reply" } else { "" });
        Shape::new(format!("trail-{}", first.number), class, self.from, form)
    }

    /// Draws the message. `way` names its sender and receiver.
    #[deprecated(note = "use `Stage::shapes`, which draws messages as tokens")]
    pub fn shape(&self, spot: Spot, way: &str) -> Shape {
        let first = self.messages[0];
        let (width, height) = self.size(spot);
        let form =
            Form::Rect { width: Length(width), height: Length(height), corner: Length(height / 2) };
        let mut parts = vec![Shape::new("box", "bx", Point::new(-width / 2, -height / 2), form)];
        let text = if spot.is_told { self.text() } else { String::new() };
        if spot.is_told && self.messages.len() == 1 {
            parts.insert(0, self.arrow(spot, width));
        }
        if spot.is_roomy {
            let width = width.max(FINGER);
            let form =
                Form::Rect { width: Length(width), height: Length(FINGER), corner: Length(0) };
            parts.insert(0, Shape::new("hit", "hit", Point::new(-width / 2, -FINGER / 2), form));
        }
        if !text.is_empty() {
            parts.push(Shape::text("word", "ht", Point::new(0, 46), Anchor::Middle, &*text));
        }
        let reply = if first.is_reply { " reply" } else { "" };
        let class = format!("cap {}{reply}", hue(first.epoch));
        let key = format!("message-{}", first.number);
        Shape::new(key, class, self.place(spot), Form::Group { parts })
            .labelled("button", self.describe(&text, way))
    }

    /// Draws an arrowhead on the path, just ahead of the box.
    fn arrow(&self, spot: Spot, width: i32) -> Shape {
        let ahead = self.layout.heading(self.from, self.to, self.share(spot));
        let (x, y) = (ahead.x.0, ahead.y.0);
        let border = steps_until(x, y, width / 2, HEIGHT / 2);
        let tip = along(Point::default(), Point::new(x, y), border + 80);
        let base = along(Point::default(), Point::new(x, y), border - 30);
        let (across, down) = ((tip.y.0 - base.y.0) * 6 / 10, (tip.x.0 - base.x.0) * 6 / 10);
        let [one, other] =
            [1, -1].map(|side| Point::new(base.x.0 - side * across, base.y.0 + side * down));
        let form = Form::Path { data: format!("M{one}L{tip}L{other}z") };
        Shape::new("arrow", "chev", Point::default(), form)
    }

    /// The accessible label. The visible words come first, because speech control matches them.
    fn describe(&self, seen: &str, way: &str) -> String {
        let words = |message: &&MessageScene| match message.summary.as_str() {
            "" => message.kind.to_string(),
            summary => format!("{} {summary}", message.kind),
        };
        let all = self.messages.iter().map(words).collect::<Vec<_>>().join(", ");
        let seen = if seen.is_empty() { String::new() } else { format!("{seen}: ") };
        seen + &format!("{all}, {way}")
    }
}

/// The distance along the direction `(x, y)` until the offset reaches `across` horizontally or `upright` vertically.
fn steps_until(x: i32, y: i32, across: i32, upright: i32) -> i32 {
    let whole = i64::from(length(x, y).max(1));
    let until = |limit: i32, side: i32| match side {
        0 => i64::MAX,
        _ => i64::from(limit) * whole / i64::from(side).abs(),
    };
    i32::try_from(until(across, x).min(until(upright, y))).unwrap_or_default()
}

/// The fraction of its path that a message has traveled, in thousandths.
fn share(message: &MessageScene, clock: Micros) -> i32 {
    let whole = message.due.saturating_sub(message.sent).0.max(1);
    let done = clock.saturating_sub(message.sent).0.min(whole);
    i32::try_from(done.saturating_mul(1_000) / whole).unwrap_or(1_000)
}
