//! Draws the card that says what a message of a plain picture carries. It stands at its own link or in a dock below the
//! picture, and never on another link or across a partition's wall, where it would seem to explain another message.

use super::entries::fold;
use super::plan::{Arrangement, GAP, Plan};
use super::route::Route;
use super::words::{Boxed, hue, named};
use crate::picture::parts::free_space::around;
use crate::picture::parts::layout::{Bounds, length};
use crate::picture::parts::message;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scenario::picture_parts::PicturePart;
use crate::scene::MessageScene;
use quorarium_engine::translation::displayed;

/// The longest detail that the card of a stop's subject shows, in characters.
const NOTE_MAX: usize = 16;

/// The points of its link at which a card can stand, in thousandths.
const STATIONS: [i32; 5] = [200, 350, 500, 650, 800];

/// The most fields on a card.
const FIELDS_MAX: usize = 3;

/// The words on a card.
#[derive(Clone)]
struct Words {
    name: String,
    /// The entries or the value that the message carries, and a count of the entries that are left out.
    values: Vec<Boxed>,
    /// The fields that the caption names.
    fields: String,
}

impl Words {
    /// The ways to word a message's card, from the longest to the shortest. The entries give way before the fields that the
    /// caption names, but never without being counted.
    fn choices(plan: &Plan, message: &MessageScene) -> Vec<Words> {
        let (scene, card) = (plan.scene, &message.card);
        let mut fields: Vec<String> = Vec::new();
        for wanted in &plan.settings.fields {
            let field = message.fields.iter().find(|(name, _)| name == wanted);
            let field = field.map(|(name, value)| {
                named(scene, &format!("{name} = {}", displayed(&value.to_string())))
            });
            fields.extend(
                field.filter(|field| !fields.contains(field) && field.len() <= 2 * NOTE_MAX),
            );
        }
        fields.truncate(FIELDS_MAX);

        let has_note = scene.shows(PicturePart::CardNotes)
            && fields.is_empty()
            && (1..=NOTE_MAX).contains(&card.note.len());
        let entries = if card.label.is_empty() { &card.cells[..] } else { &[] };
        let values = |shown: usize| match card.label.as_str() {
            "" if !entries.is_empty() => {
                let boxes = entries[..shown].iter().map(|cell| Boxed::entry(scene, cell));
                boxes.chain(fold(entries.len() - shown + card.more_cells, false)).collect()
            }
            label if !label.is_empty() && !label.eq_ignore_ascii_case(&card.name) => {
                vec![Boxed::plain(scene, label)]
            }
            _ => Vec::from_iter(has_note.then(|| Boxed::plain(scene, &card.note))),
        };

        let name = named(scene, &card.name);
        let words = |shown, kept: usize| Words {
            name: name.clone(),
            values: values(shown),
            fields: fields[..kept].join(", "),
        };
        let least = entries.len().min(1);
        let mut all =
            Vec::from_iter((least..=entries.len()).rev().map(|shown| words(shown, fields.len())));
        all.extend((0..fields.len()).rev().map(|kept| words(least, kept)));
        all.push(Words {
            values: if entries.is_empty() { Vec::new() } else { values(0) },
            ..words(0, 0)
        });
        all
    }

    /// The width of the name and the values, which share a line.
    fn first_line(&self, plan: &Plan) -> i32 {
        let values =
            self.values.iter().map(|value| plan.font.box_width(&value.text) + padding(plan));
        plan.font.width(&self.name) + values.sum::<i32>()
    }

    /// The size of a card next to a link, whose fields have a line of their own.
    fn size(&self, plan: &Plan) -> (i32, i32) {
        let width = self.first_line(plan).max(plan.font.width(&self.fields)) + 2 * padding(plan);
        let fields = if self.fields.is_empty() { 0 } else { plan.font.line() };
        (width, plan.font.box_height() + padding(plan) + fields)
    }

    /// The width of a card in a dock, which has only one line.
    fn width_in_dock(&self, plan: &Plan) -> i32 {
        let fields =
            if self.fields.is_empty() { 0 } else { plan.font.width(&self.fields) + padding(plan) };
        self.first_line(plan) + fields + 2 * padding(plan)
    }
}

fn padding(plan: &Plan) -> i32 {
    plan.font.size / 2
}

/// Draws a card that keeps off the `others` among the lines, if it has a place. A card that stands in the dock takes it.
pub(super) fn draw(
    plan: &mut Plan,
    message: &MessageScene,
    others: &[Route],
    dock: &mut Option<Bounds>,
) -> Option<Shape> {
    Words::choices(plan, message).into_iter().find_map(|words| {
        let mut docked =
            |plan: &Plan| in_dock(plan, message, &words, (*dock)?).inspect(|_| *dock = None);

        // The links of columns and rows run close together, so a card next to one would seem to belong to several.
        match plan.arrangement {
            Arrangement::Ring => at_link(plan, message, &words, others).or_else(|| docked(plan)),
            _ => docked(plan).or_else(|| at_link(plan, message, &words, others)),
        }
    })
}

/// Draws the card below the picture, where it names its sender if there is room for that.
fn in_dock(plan: &Plan, message: &MessageScene, words: &Words, dock: Bounds) -> Option<Shape> {
    let sender = displayed(plan.scene.name_of(&message.from));
    let with_sender = Words { name: format!("{sender}: {}", words.name), ..words.clone() };
    let words = [&with_sender, words]
        .into_iter()
        .find(|words| words.width_in_dock(plan) <= dock.width())?;
    let width = words.width_in_dock(plan);

    // The card stands as nearly below its sender as it can. A ring's walls end above the dock, but those of rows do not.
    let sender = plan.bounds(&message.from)?.middle();
    let x = sender.x.0.min(dock.right - width / 2).max(dock.left + width / 2);
    let middle = Point::new(x, dock.middle().y.0);
    if plan.arrangement != Arrangement::Ring && plan.walls.separate(sender, middle) {
        return None;
    }
    let height = (plan.font.box_height() + padding(plan)).min(dock.height() - 10);
    Some(shape(plan, message, words, Bounds::around(middle, width, height), None))
}

/// Draws the card next to the sender, on the side of its link, or else next to that link.
fn at_link(
    plan: &mut Plan,
    message: &MessageScene,
    words: &Words,
    others: &[Route],
) -> Option<Shape> {
    let (width, height) = words.size(plan);
    let route = Route::new(plan, &message.from, &message.to)?;
    let sender = plan.bounds(&message.from)?;
    let walls = &plan.walls;

    let middle = route.at(500);
    let cost = |place: Bounds| {
        let distance = length(place.middle().x.0 - middle.x.0, place.middle().y.0 - middle.y.0);
        distance + if route.crosses(place) { width } else { 0 }
    };
    let is_clear = |place: &Bounds| {
        // A card reads as the label of a line that runs right beside it, unless its own is nearer.
        let is_rival = |other: &Route| {
            other.crosses(place.padded(height / 2))
                && (other.crosses(place.padded(GAP / 3))
                    || other.distance(place.middle()) < route.distance(place.middle()))
        };
        !walls.separate(sender.middle(), place.middle()) && !others.iter().any(is_rival)
    };

    let stations = STATIONS.map(|share| Bounds::around(route.at(share), GAP, GAP));
    let (place, owner) = std::iter::once(sender).chain(stations).find_map(|owner| {
        let mut places = around(owner, width, height);
        places.retain(|place| plan.room.is_free(*place) && is_clear(place));
        Some((plan.room.claim(&places, &cost)?, owner))
    })?;
    plan.token_room.take([place]);
    Some(shape(plan, message, words, place, Some(owner.middle())))
}

/// A card with a tail that points at its `owner`. A card without one stands in a dock, and so has a single line.
fn shape(
    plan: &Plan,
    message: &MessageScene,
    words: &Words,
    place: Bounds,
    owner: Option<Point>,
) -> Shape {
    let font = plan.font;
    let has_two_lines = owner.is_some() && !words.fields.is_empty();
    let first = place.middle().y.0 - if has_two_lines { font.line() / 2 } else { 0 };
    let start = place.left + padding(plan);

    let back = Form::rect(place.width(), place.height(), 80);
    let mut parts = vec![
        Shape::new("bx", "bx", Point::new(place.left, place.top), back),
        font.text("word strong", Point::new(start, first), Anchor::Start, &words.name),
    ];
    parts.extend(owner.map(|owner| tail(place, owner)));

    let mut left = start + font.width(&words.name) + padding(plan);
    for (position, value) in words.values.iter().enumerate() {
        parts.push(font.boxed(format!("value{position}"), Point::new(left, first), value));
        left += font.box_width(&value.text) + padding(plan);
    }
    if !words.fields.is_empty() {
        let below = first + (font.box_height() + font.line()) / 2;
        let at = if has_two_lines { Point::new(start, below) } else { Point::new(left, first) };
        parts.push(font.text("word", at, Anchor::Start, &words.fields));
    }

    let class = format!("docked {}", hue(plan.scene, message.epoch));
    font.group("card", &class, Point::default(), parts)
}

/// The tail that points from a card at its sender or its link.
fn tail(card: Bounds, owner: Point) -> Shape {
    let is_level = owner.x.0 < card.left || card.right < owner.x.0;
    let inset = 2 * GAP;
    let tip = match is_level {
        true => Point::new(
            owner.x.0.clamp(card.left - GAP, card.right + GAP),
            owner.y.0.min(card.bottom - inset).max(card.top + inset),
        ),
        false => Point::new(owner.x.0, owner.y.0.clamp(card.top - GAP, card.bottom + GAP)),
    };
    message::tail(card, tip)
}
