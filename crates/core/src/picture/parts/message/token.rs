//! The look of a token: a square for a request, a tick or a cross for a reply, a signature for a
//! signed vote, and a dot for a heartbeat. A token that carries a value shows it.

use super::lane::reach;
use super::placing::Placed;
use super::stack::Stack;
use super::{Rank, Shown, crowd, words};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, Layout, along};
use crate::picture::parts::node::{latest_view, shortened};
use crate::picture::parts::selection::{self, Mark};
use crate::picture::parts::sign;
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::MessageScene;
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::inspect::LogCell;

/// The height of a token, of a heartbeat's dot, and of a value inside a reply.
const HEIGHT: i32 = 240;
const DOT: i32 = 80;
const VALUE: i32 = 190;

/// The most letters of a value, and of several words of a command.
const LETTERS: usize = 14;
const WORDS: usize = 10;

/// The minimum size of a target for a finger.
const FINGER: i32 = 440;

/// The width of the highlight around the deciding message.
pub(super) const GLOW: i32 = 50;

const TICK: &str = "M-5 .4-1.5 3.900 5-3.400";
const CROSS: &str = "M-4-4 4 4M4-4-4 4";

/// A token without its direction, centered on the origin.
pub(in crate::picture) struct Face {
    /// The class that styles it.
    class: &'static str,
    pub size: (i32, i32),
    corner: i32,
    /// What lies on its box.
    parts: Vec<Shape>,
}

impl Face {
    pub(super) fn of(scene: &ShownScene, Shown { message, is_dot, .. }: &Shown) -> Face {
        let card = &message.card;
        if message.is_changed {
            return Face::with_text("lie", &words::falsehood(message), HEIGHT / 2);
        }
        if *is_dot {
            return Face::dot();
        }
        if let Some(signature) = card.signature {
            let name = scene.nodes.get(signature.signer.index()).map_or("", |node| &node.name);
            return Face::signature(&sign::initial(name), signature.is_solid);
        }

        let values = values(scene, message);
        match card.verdict {
            Some(is_yes) if values.is_empty() => Face::verdict(is_yes),
            Some(is_yes) => Face::report(is_yes, &values),
            None if !values.is_empty() => {
                let (width, parts) = cells(&values, 0, HEIGHT);
                Face { size: (width, HEIGHT), parts, ..Face::request("") }
            }
            None => match words::badge(scene, message.epoch) {
                _ if scene.spec.hides_epochs && !card.lacks_epoch => Face::request(""),
                badge if badge.is_empty() => Face::request(&brief(&card.short_name)),
                badge => Face::request(&badge),
            },
        }
    }

    pub fn dot() -> Face {
        Face { class: "beat", size: (DOT, DOT), corner: DOT / 2, parts: Vec::new() }
    }

    pub fn request(text: &str) -> Face {
        Face::with_text("request", text, 40)
    }

    pub fn signature(initial: &str, is_solid: bool) -> Face {
        Face::with_text(if is_solid { "signed solid" } else { "signed" }, initial, HEIGHT / 2)
    }

    pub fn lie() -> Face {
        Face::with_text("lie", "", HEIGHT / 2)
    }

    fn with_text(class: &'static str, text: &str, corner: i32) -> Face {
        let word = Shape::text("word", "word m", Point::new(0, 43), Anchor::Middle, text);
        let parts = if text.is_empty() { Vec::new() } else { vec![word] };
        Face { class, size: ((Font::CODE.width(text) + 120).max(HEIGHT), HEIGHT), corner, parts }
    }

    fn verdict(is_yes: bool) -> Face {
        let parts = vec![Shape::path("ink", Point::default(), if is_yes { TICK } else { CROSS })];
        let class = if is_yes { "granted" } else { "rejected" };
        Face { class, size: (HEIGHT, HEIGHT), corner: HEIGHT / 2, parts }
    }

    /// A reply with its tick or cross, followed by the values that it reports.
    fn report(is_yes: bool, values: &[Carried]) -> Face {
        let (row, cells) = cells(values, HEIGHT / 2 - 35, VALUE);
        let width = HEIGHT + row + 90;
        let center = Point::new((HEIGHT - width) / 2 + 10, 0);
        let mut parts = vec![
            Shape::new("disc", "disc", center, Form::Circle { radius: Length(95) }),
            Shape::path("ink", center, if is_yes { TICK } else { CROSS }),
        ];
        parts.extend(cells);

        let class = if is_yes { "reports granted" } else { "reports rejected" };
        Face { class, size: (width, HEIGHT + 20), corner: HEIGHT / 2 + 10, parts }
    }

    /// A box of the token's form that is larger by `margin` on every side.
    fn outline(&self, class: &str, margin: i32) -> Shape {
        let (width, height) = self.size;
        let corner = Point::new(-width / 2 - margin, -height / 2 - margin);
        let form = Form::rect(width + 2 * margin, height + 2 * margin, self.corner + margin);
        Shape::new(class, class, corner, form)
    }

    /// The same form without its words, for the key and for a crowd.
    pub fn small(&self) -> Face {
        let side = self.size.1.min(160);
        let parts = self.parts.iter().filter(|it| it.class == "ink").cloned().collect();
        Face { size: (side, side), corner: self.corner * side / self.size.1, parts, ..*self }
    }

    /// Draws a copy of the token that does not move, for a card or for the key.
    pub fn copy(self, hue: &str, at: Point) -> Shape {
        let parts = std::iter::once(self.outline("bx", 0)).chain(self.parts).collect();
        Shape::new("token", format!("msg {} {hue}", self.class), at, Form::Group { parts })
    }
}

/// A value on a token, with the classes of its cell.
struct Carried {
    class: String,
    text: String,
}

/// The values on a message's token. A request shows its first entry, and a report all that its card
/// has. A last cell counts the others, as a fold does in a log.
fn values(scene: &ShownScene, message: &MessageScene) -> Vec<Carried> {
    let card = &message.card;
    let plain = |text: String| Carried { class: "cell".to_string(), text };
    if !card.label.is_empty() {
        return vec![plain(if card.reports_value() {
            shortened(&card.label, LETTERS)
        } else {
            brief(&card.label)
        })];
    }

    // Among several values, only the color tells the ballot.
    let shows_number = card.reports_value() && card.cells.len() == 1 && !scene.spec.hides_epochs;
    let carried = |cell: &LogCell| {
        let name = written(cell.name());
        let mut text =
            shortened(if card.reports_value() { &name } else { first_words(&name) }, LETTERS);
        let is_numbered = !cell.label.is_empty() && !cell.number.is_empty();
        if shows_number && is_numbered && cell.number != words::badge(scene, message.epoch) {
            text = format!("{} {text}", cell.number);
        }
        Carried { class: cell_class(scene, cell), text }
    };

    let most = if card.reports_value() { card.cells.len() } else { 1 };
    let mut all: Vec<Carried> = card.cells.iter().take(most).map(carried).collect();
    let others = card.cells.len() - all.len() + card.more_cells;
    all.extend((others > 0).then(|| plain(format!("+{others}"))));
    all
}

/// A name or a request in full, or else its first words. The card has the rest.
fn brief(text: &str) -> String {
    shortened(if text.chars().count() > LETTERS { first_words(text) } else { text }, LETTERS)
}

/// As many whole words of a command as fit on a token, but at least one.
fn first_words(mut command: &str) -> &str {
    while let Some((start, _)) =
        command.rsplit_once(' ').filter(|_| command.chars().count() > WORDS)
    {
        command = start;
    }
    command
}

/// The classes of a carried entry, which looks like its copies in the logs or in the table of
/// ballots. If the message does not know the index, the logs do.
fn cell_class(scene: &ShownScene, cell: &LogCell) -> String {
    if let Some(ballot) = scene.ballots.iter().find(|it| it.number == cell.number) {
        return format!("cell {} {}", scene.ballot_look(ballot), scene.hue(cell.epoch));
    }

    let logs = scene.nodes.iter().filter_map(latest_view).map(|view| &view.log);
    let copy = || logs.filter_map(|log| log.iter().rfind(|it| it.number == cell.number)).next();
    let copy = (cell.index == 0 && cell.origin.is_some()).then(copy).flatten();
    scene.cell_class(copy.unwrap_or(cell))
}

/// Draws values side by side, centered on `middle`. Also returns their width.
fn cells(values: &[Carried], middle: i32, height: i32) -> (i32, Vec<Shape>) {
    let padding = if height == HEIGHT && values.len() == 1 { 120 } else { 80 };
    let width_of = |it: &Carried| (Font::CODE.width(&it.text) + padding).max(height);
    let whole: i32 = values.iter().map(width_of).sum();

    let mut left = middle - whole / 2;
    let mut all = Vec::new();
    for (position, value) in values.iter().enumerate() {
        let width = width_of(value);
        let parts = vec![
            Shape::new("back", "c", Point::new(0, -height / 2), Form::rect(width, height, 40)),
            Shape::text("value", "v", Point::new(width / 2, 43), Anchor::Middle, &*value.text),
        ];
        let key = format!("value{position}");
        all.push(Shape::new(key, &*value.class, Point::new(left, 0), Form::Group { parts }));
        left += width;
    }
    (whole, all)
}

/// Draws the token of each stack.
pub(super) fn shapes(scene: &ShownScene, layout: &Layout, placed: Vec<Placed>) -> Vec<Shape> {
    let bounds: Vec<Bounds> = placed.iter().map(Placed::bounds).collect();
    let widest = if layout.frame.is_narrow() || scene.network_manual { FINGER } else { HEIGHT };

    // A token's click area must not cover a token that lies under it.
    let draw = |(index, token): (usize, Placed)| {
        let (width, height) = token.face.size;
        let area = |least: i32| Bounds::around(token.at, width.max(least), height.max(least));
        let is_free = |area: &Bounds| {
            area.is_in(layout.frame) && !bounds[..index].iter().any(|it| it.meets(area))
        };
        let area = [widest, widest.midpoint(HEIGHT)].map(area).into_iter().find(is_free);
        shape(scene, token, area.filter(|it| *it != bounds[index]))
    };
    placed.into_iter().enumerate().map(draw).collect()
}

/// The mark of a token that stands for several messages: "×3".
pub(super) fn times(stack: &Stack) -> Option<String> {
    (stack.all.len() > 1).then(|| format!("×{}", stack.all.len()))
}

/// Draws a token, with a click area if that is larger than the token.
fn shape(scene: &ShownScene, token: Placed, area: Option<Bounds>) -> Shape {
    let Placed { stack, mut face, at, direction } = token;
    let top = stack.top();
    let (width, height) = face.size;
    let is_in_flight = top.trip.is_some_and(|trip| trip.is_in_flight());
    let is_struck = top.trip.is_some_and(|trip| trip.is_struck());

    let mut parts = Vec::new();
    if top.trip.is_none() {
        parts.push(face.outline("decides", GLOW));
    } else if !top.is_dot && !is_struck {
        parts.push(pointer(&face, direction));
    }
    if stack.all.len() > 1 {
        let under = face.outline("under", 0);
        parts.push(Shape { at: Point::new(under.at.x.0 + 30, under.at.y.0 - 30), ..under });
    }
    parts.push(face.outline("bx", 0));
    parts.append(&mut face.parts);

    let beside = Point::new(width / 2 + 50, 0);
    parts.extend(times(stack).map(|it| Shape::text("times", "ht", beside, Anchor::Start, it)));
    if stack.all.iter().any(|it| it.message.is_held) {
        let corner = Point::new(-width / 2 - 20, -height / 2 - 20);
        parts.push(Shape::new("held", "held", corner, Form::Circle { radius: Length(75) }));
        parts.push(Shape::path("held-bars", corner, "M-2-3v6M2-3v6"));
    }
    if is_struck {
        let to = Point::new(width / 2 + 40, -height / 2);
        let from = Point::new(-to.x.0, -to.y.0);
        parts.push(Shape::new("strike", "strike", from, Form::Line { to }));
    }

    if let Some(Bounds { left, top, right, bottom }) = area.filter(|_| is_in_flight) {
        let form = Form::rect(right - left, bottom - top, (bottom - top) / 2);
        parts.push(Shape::new("hit", "hit", Point::new(left - at.x.0, top - at.y.0), form));
    }

    let mut class = format!("msg {} {}", face.class, scene.hue(top.message.epoch));
    if stack.all.iter().all(|shown| crowd::is_faded(scene, shown)) {
        class += " receded";
    }
    finish(scene, stack, Shape::new("deciding", class, at, Form::Group { parts }))
}

/// Makes a token a target that the reader can point at, as long as its message is in flight.
fn finish(scene: &ShownScene, stack: &Stack, mut shape: Shape) -> Shape {
    let top = stack.top();
    let Some(trip) = top.trip else {
        let words = words::describe(scene, &shape, &stack.all);
        shape.class += " arrived";
        return shape.labelled("img", words);
    };

    shape.key = Target::Message(top.message.number).to_string();
    shape.class += " cap";
    if !trip.is_in_flight() {
        shape.class += " arrived";
        return shape;
    }

    if stack.all.iter().any(|it| it.rank == Rank::Selected) {
        selection::frame(&mut shape, Mark::Selected);
    }
    let words = words::describe(scene, &shape, &stack.all);
    shape.labelled("button", words)
}

/// The tip that points from a token at its receiver.
fn pointer(face: &Face, direction: Point) -> Shape {
    let edge = reach(face.size, direction);
    // A tip that leaves a box at a slant needs more length to be seen.
    let is_disc = face.size.0 == 2 * face.corner;
    let tip = along(Point::default(), direction, edge + if is_disc { 90 } else { 120 });
    let base = along(Point::default(), direction, edge - 60);
    let side = along(Point::default(), Point::new(-direction.y.0, direction.x.0), 85);
    let [one, other] =
        [1, -1].map(|sign| Point::new(base.x.0 + sign * side.x.0, base.y.0 + sign * side.y.0));
    Shape::path("chev", Point::default(), &format!("M{one}L{tip}L{other}z"))
}
