//! The path of a card from its sender to its receiver, and the trail that is drawn along it.

use super::Place;
use crate::render::attachment::Attachment;
use crate::render::client::client_position;
use crate::render::layout::{Layout, along, count, length};
use crate::render::{Form, Point, Shape};
use crate::session::scene::{MessageEnd, MessageScene, Scene};
use crate::session::traffic::Trip;

/// The farthest that a card keeps to the right of its link while another one comes toward it.
const ASIDE_MAX: i32 = 450;

/// The distance from a client's center to the start of its messages.
const CLIENT: i32 = 200;

/// The length of an arrowhead.
const ARROW: i32 = 110;

pub(super) struct Lane<'a> {
    layout: &'a Layout,
    from: Point,
    to: Point,
    /// True if a message travels in the opposite direction.
    has_oncoming: bool,
    /// True if the card's messages are on several links. The lane then leads to the middle of their receivers.
    pub is_shared: bool,
}

impl<'a> Lane<'a> {
    /// The lane of a card with these messages, or `None` if their ends are not in the picture.
    pub fn new(
        scene: &Scene,
        layout: &'a Layout,
        trips: &[&Trip],
        all: &[Trip],
    ) -> Option<Lane<'a>> {
        let first = trips.first()?;
        let (mut from, mut to) = ends(scene, layout, &first.message)?;
        let is_shared = trips.iter().any(|trip| !trip.has_link_of(first));
        if is_shared {
            let all: Vec<_> =
                trips.iter().filter_map(|it| ends(scene, layout, &it.message)).collect();
            let mean = |of: fn(&(Point, Point)) -> Point| {
                let sum = all.iter().map(of).fold((0, 0), |(x, y), it| (x + it.x.0, y + it.y.0));
                Point::new(sum.0 / count(all.len()), sum.1 / count(all.len()))
            };
            (from, to) = (mean(|it| it.0), mean(|it| it.1));
        }
        let has_oncoming = all
            .iter()
            .any(|it| it.is_drawn() && it.is_opposite_to(first) && !it.has_link_of(first));
        Some(Lane { layout, from, to, has_oncoming: has_oncoming && !is_shared, is_shared })
    }

    /// The vector from its start to its end.
    pub fn direction(&self) -> (i32, i32) {
        (self.to.x.0 - self.from.x.0, self.to.y.0 - self.from.y.0)
    }

    pub fn length(&self) -> i32 {
        let (x, y) = self.direction();
        length(x, y).max(1)
    }

    /// The point that is so many thousandths along the lane.
    pub fn point(&self, share: i32) -> Point {
        self.layout.on_way(self.from, self.to, share)
    }

    /// How far along the lane a point is, in thousandths.
    pub fn share_at(&self, at: Point) -> i32 {
        let ((x, y), whole) = (self.direction(), i64::from(self.length()));
        let done = i64::from(at.x.0 - self.from.x.0) * i64::from(x)
            + i64::from(at.y.0 - self.from.y.0) * i64::from(y);
        (done * 1_000 / (whole * whole)).clamp(-9_000, 9_000) as i32
    }

    /// Moves a point forward and to the right, as seen in the direction of travel.
    pub fn shifted(&self, at: Point, forward: i32, right: i32) -> Point {
        let ((x, y), whole) = (self.direction(), self.length());
        Point::new(
            at.x.0 + (x * forward - y * right) / whole,
            at.y.0 + (y * forward + x * right) / whole,
        )
    }

    /// Where a card should be at this progress. It returns to the lane as it travels, and keeps right of oncoming cards.
    pub fn goal(&self, place: &Place, progress: i32) -> Point {
        let ((first, last), (start, offset), (x, y)) = (place.span, place.anchor, self.direction());
        let across = (place.size.0 * y.abs() + place.size.1 * x.abs()) / self.length();
        let bow = (progress * (1_000 - progress) / 100).min(1_000);
        let right =
            if self.has_oncoming { (across / 2 + 40).min(ASIDE_MAX) * bow / 1_000 } else { 0 };
        let at = self.shifted(self.point(first + (last - first) * progress / 1_000), 0, right);
        let left = ((1_000 - progress) * 1_000 / (1_000 - start).max(1)).min(1_000);
        Point::new(at.x.0 + offset.x.0 * left / 1_000, at.y.0 + offset.y.0 * left / 1_000)
    }

    /// Draws a thick line from the sender to a card of this size, and an arrowhead and a thin line on to the receiver.
    pub fn trail(&self, scene: &Scene, trip: &Trip, at: Point, size: (i32, i32)) -> Shape {
        let share = self.share_at(at).clamp(0, 1_000);
        let on_lane = self.point(share);
        // Each half is a curve that follows the link, and bends toward the card where the card is off the link.
        let control = |end: Point, share: i32| {
            let middle = self.point(share);
            let pull = |middle: i32, end: i32, at: i32, on_lane: i32| {
                2 * middle - (end + on_lane) / 2 + at - on_lane
            };
            Point::new(
                pull(middle.x.0, end.x.0, at.x.0, on_lane.x.0),
                pull(middle.y.0, end.y.0, at.y.0, on_lane.y.0),
            )
        };
        let (behind, ahead) = (control(self.from, share / 2), control(self.to, 500 + share / 2));
        let path = |key: &str, data| Shape::new(key, key, Point::default(), Form::Path { data });
        let mut parts = vec![path("traveled", format!("M{}Q{behind} {at}", self.from))];
        if !trip.is_struck() {
            parts.push(path("remaining", format!("M{at}Q{ahead} {}", self.to)));
            parts.push(path("arrowhead", self.arrow(at, ahead, size)));
        }
        let class = format!("trail {}", scene.hue(trip.message.epoch));
        Shape::new(
            Attachment::Trail.key(trip.message.number),
            class,
            Point::default(),
            Form::Group { parts },
        )
    }

    /// An arrowhead just outside a card, on the curve that leads from it through `control` to the receiver.
    fn arrow(&self, at: Point, control: Point, (width, height): (i32, i32)) -> String {
        let on_curve = |t: i32| {
            let mix = |a: i32, b: i32, c: i32| {
                ((50 - t) * (50 - t) * a + 2 * t * (50 - t) * b + t * t * c) / 2_500
            };
            Point::new(mix(at.x.0, control.x.0, self.to.x.0), mix(at.y.0, control.y.0, self.to.y.0))
        };
        let is_outside = |t: &i32| {
            let point = on_curve(*t);
            2 * (point.x.0 - at.x.0).abs() >= width + 60
                || 2 * (point.y.0 - at.y.0).abs() >= height + 60
        };
        let t = (0..46).find(is_outside).unwrap_or(46);
        let base = on_curve(t);
        let tip = along(base, on_curve(t + 4), ARROW);
        let (x, y) = ((tip.y.0 - base.y.0) * 55 / 100, (tip.x.0 - base.x.0) * 55 / 100);
        let [one, other] = [1, -1].map(|side| Point::new(base.x.0 - side * x, base.y.0 + side * y));
        format!("M{one}L{tip}L{other}z")
    }
}

/// Draws the trails of messages that have no card of their own, one for each link and direction.
pub(super) fn trails(scene: &Scene, layout: &Layout, trips: &[&Trip]) -> Vec<Shape> {
    let (mut drawn, mut all) = (Vec::<&Trip>::new(), Vec::new());
    for trip in trips {
        if !drawn.iter().any(|other| other.has_link_of(trip))
            && let Some(lane) = Lane::new(scene, layout, &[trip], &[])
        {
            drawn.push(trip);
            all.push(lane.trail(scene, trip, lane.point(trip.progress()), (0, 0)));
        }
    }
    all
}

/// The points at which a message leaves its sender and reaches its receiver.
fn ends(scene: &Scene, layout: &Layout, message: &MessageScene) -> Option<(Point, Point)> {
    let center = |end: &MessageEnd| match end {
        MessageEnd::Node(index) => layout.places.get(*index).copied(),
        MessageEnd::Client(name) => {
            let index = scene.clients.iter().position(|client| client.name == *name)?;
            Some(client_position(index, layout))
        }
    };
    let exit = |of: &MessageEnd, at: Point, toward: Point| match of {
        MessageEnd::Node(index) => layout.exit(*index, toward),
        MessageEnd::Client(_) => along(at, toward, CLIENT),
    };
    let (start, end) = (center(&message.from)?, center(&message.to)?);
    Some(match (&message.from, &message.to) {
        (MessageEnd::Node(from), MessageEnd::Node(to)) if from == to => layout.to_itself(*from),
        (MessageEnd::Node(from), MessageEnd::Node(to)) => {
            (layout.edge(*from, *to), layout.edge(*to, *from))
        }
        (from, to) => (exit(from, start, end), exit(to, end, start)),
    })
}
