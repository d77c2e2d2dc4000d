//! Draws the messages of a plain picture as small tokens on their links, and chooses those that get a card.

use super::entries::shows_noops;
use super::plan::Plan;
use super::route::Route;
use super::words::{hue, reworded};
use super::{card, footer, network};
use crate::picture::parts::layout::{Bounds, along, length};
use crate::picture::parts::message::Flights;
use crate::picture::parts::target::Target;
use crate::picture::{Form, Length, Point, Shape};
use crate::scenario::picture_parts::PicturePart;
use crate::scene::{MessageEnd, MessageScene};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::profile::LabPicture;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;

/// The radius of a heartbeat.
const DOT: i32 = 50;

/// How far a token moves aside for a word or another token. If that is not enough, only its trail is drawn.
const REACH: i32 = 300;

/// The messages of one frame, each with the part of its route that it has crossed.
pub(super) struct Messages<'a> {
    all: Vec<(&'a MessageScene, Route)>,
    selected: Option<u64>,
}

impl<'a> Messages<'a> {
    /// Tokens are paced like a lab's unless the picture shows latency, which the messages of a manual network do not have.
    pub fn new(plan: &Plan<'a>, clock: Micros, flights: Flights<'a>) -> Messages<'a> {
        let scene = plan.scene;
        let selected = flights.selected.or(scene.message);
        let mut moving = Vec::new();
        if !scene.shows(PicturePart::Latency) || scene.network_manual {
            let trips = flights.trips.iter().filter(|it| it.is_drawn() || it.is_docked);
            moving.extend(
                trips.map(|it| (&it.message, if it.is_docked { 0 } else { it.progress() })),
            );
        } else {
            // A message that has only just been sent waits for the next stop, unless this one is about it.
            let subject = scene.messages.iter().find(|it| Some(it.number) == selected);
            let has_left = |it: &&MessageScene| {
                it.sent < clock
                    || scene.shows(PicturePart::Targets)
                    || mark(plan, it).is_some()
                    || subject.is_some_and(|subject| subject.kind == it.kind)
            };
            for message in scene.messages.iter().filter(has_left) {
                let passed = clock.saturating_sub(message.sent).0;
                let whole = message.due.saturating_sub(message.sent).0.max(1);
                // The links converge at their ends, where the tokens would cover each other.
                let share = (passed.saturating_mul(1_000) / whole).min(1_000) as i32;
                moving.push((message, 200 + share * 6 / 10));
            }
        }

        // The subject may be the message that has just arrived and decided something.
        let deciding = scene.moment.as_ref().and_then(|it| it.deciding.as_ref());
        if let Some(message) = deciding
            && !scene.shows(PicturePart::Latency)
            && Some(message.number) == scene.message
            && moving.iter().all(|it| it.0.number != message.number)
        {
            moving.push((message, 1_000));
        }

        let shows_routine = scene.shows(PicturePart::Heartbeats)
            || (scene.shows(PicturePart::Targets) && scene.network_manual);
        moving.retain(|(it, _)| {
            Some(it.number) == selected
                || (scene.shows(PicturePart::Messages) && (shows_routine || !is_routine(plan, it)))
        });
        let all = moving
            .into_iter()
            .filter_map(|(it, progress)| Some((it, crossed(plan, it, progress)?)));
        Messages { all: all.collect(), selected }
    }

    /// Tints the part of its link that each message has crossed.
    pub fn trails(&self, plan: &Plan) -> Vec<Shape> {
        let mut all = Vec::new();
        for (message, part) in self.all.iter().filter(|(it, _)| !it.card.is_heartbeat) {
            let number = message.number;
            let class = format!("trail crossed {}", hue(plan.scene, message.epoch));
            all.push(Shape::new(format!("trail-{number}"), class, part.start(), part.form()));
        }
        all
    }

    pub fn tokens(&self, plan: &mut Plan) -> Vec<Shape> {
        let mut all = Vec::new();
        for (message, part) in &self.all {
            let side = 2 * radius(plan, message);
            let wanted = Bounds::around(part.end(), side, side).padded(20);
            let Some(at) = plan.token_room.part(wanted.padded(REACH)).slide(wanted) else {
                continue;
            };
            plan.token_room.take([Bounds::around(at, side * 3 / 4, side * 3 / 4)]);
            all.push(token(plan, message, at, part.heading()));
        }
        all
    }

    /// The messages that get a card: the selected one, the author's subject, or else the latest that is not a heartbeat.
    fn explained(&self, plan: &Plan) -> Vec<&'a MessageScene> {
        let messages = || self.all.iter().map(|(message, _)| *message);
        if let Some(chosen) = messages().find(|message| Some(message.number) == self.selected) {
            return vec![chosen];
        }
        if plan.scene.shows(PicturePart::LatestCard) {
            return Vec::from_iter(messages().rfind(|message| !message.card.is_heartbeat));
        }

        // Other messages would compete with the caption. But proposals have no log that says which value is in flight.
        let mut valued: Vec<&MessageScene> = Vec::new();
        for message in messages().filter(|message| !message.card.cells.is_empty()) {
            if plan.scene.picture == LabPicture::Ballots
                && valued.iter().all(|other| other.card != message.card)
            {
                valued.push(message);
            }
        }
        valued
    }

    pub fn cards(&self, plan: &mut Plan) -> Vec<Shape> {
        if !plan.scene.shows(PicturePart::Card) {
            return Vec::new();
        }
        let mut lines = network::lines(plan);
        let traveling = self.all.iter().filter(|(message, _)| !message.card.is_heartbeat);
        lines.extend(traveling.map(|(message, _)| [message.from.clone(), message.to.clone()]));

        let mut dock = footer::dock(plan);
        let mut all = Vec::new();
        for message in self.explained(plan) {
            let is_copy =
                |other: &MessageScene| other.from == message.from && other.card == message.card;
            let copies = self.all.iter().map(|(other, _)| *other).filter(|other| is_copy(other));
            let own = Vec::from_iter(
                copies.filter(|copy| copy.number == message.number || !is_cut(plan, copy)),
            );
            let is_own = |ends: &[MessageEnd; 2]| {
                own.iter().any(|copy| ends.contains(&copy.from) && ends.contains(&copy.to))
            };
            let others = lines.iter().filter(|ends| !is_own(ends));
            let others = Vec::from_iter(others.filter_map(|[from, to]| Route::new(plan, from, to)));

            let key =
                if all.is_empty() { "card".to_string() } else { format!("card{}", all.len()) };
            let card = card::draw(plan, message, &others, &mut dock);
            all.extend(card.map(|card| Shape { key, ..card }));
        }
        all
    }
}

/// The sign that the picture's subject gives to a message that matters to it.
fn mark(plan: &Plan, message: &MessageScene) -> Option<&'static str> {
    (plan.subject?.mark)(plan, message)
}

fn is_cut(plan: &Plan, message: &MessageScene) -> bool {
    let (MessageEnd::Node(from), MessageEnd::Node(to)) = (&message.from, &message.to) else {
        return false;
    };
    plan.scene.cuts.contains(&(*from, *to))
}

/// True for a heartbeat, and for a message with nothing but no-ops that the logs leave out.
fn is_routine(plan: &Plan, MessageScene { card, .. }: &MessageScene) -> bool {
    let has_only_noops =
        !card.cells.is_empty() && card.more_cells == 0 && card.cells.iter().all(LogCell::is_noop);
    card.is_heartbeat || (has_only_noops && !card.reports_value() && !shows_noops(plan.scene))
}

/// The route up to the token, which stays clear of both ends.
fn crossed(plan: &Plan, message: &MessageScene, progress: i32) -> Option<Route> {
    let route = Route::of_message(plan, message)?;
    let (start, end) = (route.start(), route.end());
    let distance = length(end.x.0 - start.x.0, end.y.0 - start.y.0).max(1);
    let margin = (radius(plan, message) * 1_000 / distance).clamp(10, 500);
    Some(route.until(margin + (1_000 - 2 * margin) * progress / 1_000))
}

fn radius(plan: &Plan, message: &MessageScene) -> i32 {
    if message.card.is_heartbeat { DOT } else { plan.font.size * 7 / 10 }
}

fn token(plan: &Plan, message: &MessageScene, at: Point, ahead: Point) -> Shape {
    let scene = plan.scene;
    let radius = radius(plan, message);
    let disc = Form::Circle { radius: Length(radius) };
    let mut parts = vec![Shape::new("disc", "disc", Point::default(), disc)];

    let Point { x: Length(x), y: Length(y) } = along(Point::default(), ahead, radius * 2 / 5);
    let is_rejection = message.card.verdict == Some(false);
    let mark = match mark(plan, message) {
        Some(mark) => mark.to_string(),
        None if is_rejection => "M-4-4 4 4M4-4-4 4".to_string(),
        None => {
            let [one, other] = [1, -1].map(|s| Point::new(s * y - x / 2, -s * x - y / 2));
            format!("M{one}L{}L{other}", Point::new(x, y))
        }
    };
    let is_heartbeat = message.card.is_heartbeat;
    parts.extend((!is_heartbeat).then(|| Shape::path("ink", Point::default(), &mark)));

    let kind = match () {
        () if message.is_changed => "falsified",
        () if is_heartbeat => "beat",
        () if is_rejection => "rejected",
        () => "onward",
    };
    let class = format!("msg cap {kind} {}", hue(scene, message.epoch));
    let shape =
        Shape::new(Target::Message(message.number).to_string(), class, at, Form::Group { parts });

    if scene.messages.iter().all(|it| it.number != message.number) {
        // It has been delivered, and only finishes its movement.
        return Shape { class: format!("{} arrived", shape.class), ..shape };
    }

    let from = scene.name_of(&message.from);
    let way = tr!("from {from} to {to}", from, to = scene.name_of(&message.to));
    let words = tr!("{messages}, in flight {way}", messages = message.card.name, way);
    shape.labelled("button", reworded(scene, &words))
}
