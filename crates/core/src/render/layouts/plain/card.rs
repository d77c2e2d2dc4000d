//! Draws the card that says what a message of a plain picture carries. It stands at its own link or in a dock below the
//! picture, and never on another link or across a partition's wall, where it would seem to explain another message.

use super::plan::{Arrangement, GAP, Plan};
use super::route::Route;
use super::words::{Boxed, hue, named};
use super::{footer, groups};
use crate::language::displayed;
use crate::render::parts::layout::{Bounds, length};
use crate::render::parts::message;
use crate::render::parts::room::around;
use crate::render::{Anchor, Form, Point, Shape};
use crate::scenario::picture_parts::Part;
use crate::session::showing::scene::MessageScene;

/// The longest detail that the card of a stop's subject shows, in characters.
const NOTE_MAX: usize = 16;

/// The points of its link at which a card can stand, in thousandths.
const STATIONS: [i32; 5] = [200, 350, 500, 650, 800];

/// The words on a card.
struct Words {
    name: String,
    value: Option<Boxed>,
}

impl Words {
    fn of(plan: &Plan, MessageScene { card, .. }: &MessageScene) -> Words {
        let scene = plan.scene;
        let value = match card.label.as_str() {
            "" => card.cells.first().map(|cell| Boxed::entry(scene, cell)),
            label if label.eq_ignore_ascii_case(&card.name) => None,
            label => Some(Boxed::plain(scene, label)),
        };
        let has_note = scene.shows(Part::CardNotes) && (1..=NOTE_MAX).contains(&card.note.len());
        let value = value.or_else(|| has_note.then(|| Boxed::plain(scene, &card.note)));
        Words { name: named(scene, &card.name), value }
    }

    /// The words for a dock, which name the sender. It has one line, so the sender and then the value are left out if necessary.
    fn in_dock(mut self, plan: &Plan, message: &MessageScene, dock: Bounds) -> Words {
        let font = plan.font;
        let room = dock.width() - 2 * padding(plan);
        let sender = named(plan.scene, &displayed(plan.scene.name_of(&message.from)));
        let with_sender = format!("{sender}: {}", self.name);
        if font.width(&with_sender) + self.value_width(plan) <= room {
            self.name = with_sender;
        } else if font.width(&self.name) + self.value_width(plan) > room {
            self = Words { name: font.bold().fit(&self.name, room), value: None };
        }
        self
    }

    fn value_width(&self, plan: &Plan) -> i32 {
        self.value.as_ref().map_or(0, |value| plan.font.box_width(&value.text) + padding(plan))
    }

    /// The size of a card with these words.
    fn size(&self, plan: &Plan) -> (i32, i32) {
        let width = plan.font.width(&self.name) + self.value_width(plan) + 2 * padding(plan);
        (width, plan.font.box_height() + padding(plan))
    }
}

fn padding(plan: &Plan) -> i32 {
    plan.font.size / 2
}

/// Draws a card that keeps off the `others` among the lines, if it has a place. Only one card `may_dock`.
pub(super) fn draw(
    plan: &mut Plan,
    message: &MessageScene,
    others: &[Route],
    may_dock: bool,
) -> Option<Shape> {
    let in_dock =
        |plan: &Plan, dock: Option<Bounds>| in_dock(plan, message, dock.filter(|_| may_dock)?);
    let is_dock_free = plan.arrangement == Arrangement::Ring || footer::tally(plan).is_none();
    in_dock(plan, plan.shared_dock.filter(|_| is_dock_free))
        .or_else(|| at_link(plan, message, others))
        .or_else(|| in_dock(plan, footer::free_line(plan)))
}

fn in_dock(plan: &Plan, message: &MessageScene, dock: Bounds) -> Option<Shape> {
    let words = Words::of(plan, message).in_dock(plan, message, dock);
    let (width, height) = words.size(plan);
    let sender = plan.bounds(&message.from)?.middle();

    // Between upright walls, the card can move along its line to stand below the sender.
    let x = sender.x.0.min(plan.footer.right - width / 2).max(plan.footer.left + width / 2);
    let below_sender = Point::new(x, dock.middle().y.0);
    let may_move = footer::is_blank(plan);
    let walls = groups::walls(plan);
    let mut middles = std::iter::once(dock.middle()).chain(may_move.then_some(below_sender));
    let middle = middles.find(|middle| !groups::is_across(&walls, sender, *middle))?;
    Some(shape(plan, message, words, Bounds::around(middle, width, height), None))
}

/// Draws the card next to the sender, on the side of its link, or else next to that link.
fn at_link(plan: &mut Plan, message: &MessageScene, others: &[Route]) -> Option<Shape> {
    let words = Words::of(plan, message);
    let (width, height) = words.size(plan);
    let route = Route::new(plan, &message.from, &message.to)?;
    let sender = plan.bounds(&message.from)?;
    let walls = groups::walls(plan);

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
        !groups::is_across(&walls, sender.middle(), place.middle()) && !others.iter().any(is_rival)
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

fn shape(
    plan: &Plan,
    message: &MessageScene,
    words: Words,
    place: Bounds,
    owner: Option<Point>,
) -> Shape {
    let font = plan.font;
    let value_width = words.value_width(plan);
    let middle = place.middle().y.0;
    let name_at = Point::new(place.left + (place.width() - value_width) / 2, middle);
    let mut parts = vec![
        Shape::new(
            "bx",
            "bx",
            Point::new(place.left, place.top),
            Form::rect(place.width(), place.height(), 80),
        ),
        font.text("word strong", name_at, Anchor::Middle, &words.name),
    ];
    parts.extend(owner.map(|owner| tail(place, owner)));
    let value_at = Point::new(place.right - value_width, middle);
    parts.extend(words.value.map(|value| font.boxed("value".to_string(), value_at, &value)));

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
