//! The arrows of messages, and the marks of quorums.

use super::{Diagram, labels};
use crate::picture::parts::layout::{along, length};
use crate::picture::parts::sign::{self, Sign};
use crate::picture::{Anchor, Form, Length, Point, Shape};
use crate::scene::MessageEnd;
use crate::scene::space_time::rounds::{Column, Effect};
use crate::scene::space_time::{Delivery, MessagePath, QuorumMark};
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::translation::{lookup, tr};

/// How far along its arrow a message in flight is drawn, in thousandths.
const IN_FLIGHT: i32 = 740;

/// How far from its receiver a lost message ends, unless its arrow is short.
const LOST: i32 = 200;

/// What has become of a message by the present step. Later ones are drawn over earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Late,
    Lost,
    Uncounted,
    InFlight,
    Counted,
}

impl Fate {
    pub fn of(diagram: &Diagram, column: &Column, message: &MessagePath) -> Fate {
        match message.delivery {
            Delivery::Arrived(step) if step <= diagram.step => match column.effect(message, step) {
                Effect::Counted => Fate::Counted,
                Effect::Late => Fate::Late,
                Effect::Uncounted => Fate::Uncounted,
            },
            Delivery::Lost(step) if step <= diagram.step => Fate::Lost,
            _ => Fate::InFlight,
        }
    }

    fn class(self) -> &'static str {
        ["late", "dropped", "uncounted", "flying", "counted"][self as usize]
    }
}

/// A message, with the ends of its arrow.
pub(super) struct Arrow<'w> {
    pub message: &'w MessagePath,
    pub fate: Fate,
    pub hue: String,
    pub from: Point,
    pub to: Point,
    /// The distance that its tip keeps from `to`, where there may be a mark.
    pub gap: i32,
}

/// Draws arrows, with those that count over the others.
pub(super) fn shapes(diagram: &Diagram, mut arrows: Vec<Arrow>) -> Vec<Shape> {
    let last_step =
        |it: &MessagePath| it.end().filter(|end| *end <= diagram.step).unwrap_or(it.sent_in);
    let is_highlighted = |Arrow { message, .. }: &Arrow| {
        Some(message.number) == diagram.highlighted || diagram.cited.contains(&last_step(message))
    };
    sort_by_number(&mut arrows, |it| it.fate as u64 + 8 * u64::from(is_highlighted(it)));

    let shape = |(place, arrow): (usize, &Arrow)| {
        let Arrow { message, fate, hue, from, to, gap } = arrow;
        let mut parts = parts(*fate, *from, *to, *gap);
        if is_highlighted(arrow) {
            parts.insert(0, Shape::new("marker", "marker", *from, Form::Line { to: *to }));
        }

        let known_from = last_step(message);
        let lie = if message.is_changed { " lie" } else { "" };
        let class = format!("arrow {} {hue}{lie}{}", fate.class(), diagram.fading(known_from));
        Shape::new(format!("arrow{place}"), class, Point::default(), Form::Group { parts })
    };
    let mut all: Vec<Shape> = arrows.iter().enumerate().map(shape).collect();

    // The label of a broadcast says what an honest node would have sent.
    for arrow in arrows.iter().filter(|it| it.message.is_changed) {
        all.push(labels::lie(arrow.message, between(arrow.from, arrow.to, 480)));
    }
    all
}

/// A short arrow for the key.
pub(super) fn sample(fate: Fate, width: i32) -> Shape {
    let parts = parts(fate, Point::default(), Point::new(width, 0), 0);
    let class = format!("arrow {} t1", fate.class());
    Shape::new("sample", class, Point::default(), Form::Group { parts })
}

/// The cross at the end of a lost message.
pub(super) fn cross(at: Point) -> Shape {
    Shape::path("loss", at, "M-4.5-4.5l9 9m0-9l-9 9")
}

fn parts(fate: Fate, from: Point, to: Point, gap: i32) -> Vec<Shape> {
    let line =
        |class: &str, from: Point, to: Point| Shape::new(class, class, from, Form::Line { to });
    let total = length(to.x.0 - from.x.0, to.y.0 - from.y.0).max(1);

    match fate {
        Fate::Lost => {
            let end = along(to, from, LOST.min(total / 3));
            vec![line("line", from, end), cross(end)]
        }
        Fate::InFlight => {
            let here = between(from, to, IN_FLIGHT);
            let disc = sign::shape("sign", Sign::Pending, "", here, 85);
            vec![line("ahead", here, to), line("line", from, here), disc]
        }
        Fate::Counted | Fate::Late | Fate::Uncounted => {
            let (long, wide) = if fate == Fate::Counted { (105, 40) } else { (80, 30) };
            let tip = along(to, from, gap.min(total / 2));
            let base = along(to, from, (gap + long).min(total));

            let x = (from.y.0 - to.y.0) * wide / total;
            let y = (to.x.0 - from.x.0) * wide / total;
            let corner = |side: i32| Point::new(base.x.0 + side * x, base.y.0 + side * y);
            let head = format!("M{tip}L{}L{}z", corner(1), corner(-1));
            vec![line("line", from, base), Shape::path("head", Point::default(), &head)]
        }
    }
}

/// The point that lies this many thousandths of the way from one point to another.
fn between(from: Point, to: Point, thousandths: i32) -> Point {
    let part = |from: Length, to: Length| from.0 + (to.0 - from.0) * thousandths / 1_000;
    Point::new(part(from.x, to.x), part(from.y, to.y))
}

/// The color of a message. One that carries no term has that of the node at its other end.
pub(super) fn hue(diagram: &Diagram, message: &MessagePath) -> String {
    let weave = diagram.weave;
    let nodes = [&message.from, &message.to].into_iter().filter_map(|end| match end {
        MessageEnd::Node(node) if !weave.is_client(end) => Some(*node),
        _ => None,
    });
    let mut epochs = nodes.map(|node| weave.appearance_at(node, message.sent_in).epoch);
    let own = Some(message.epoch).filter(|it| *it != Epoch::default());
    weave.palette.hue(own.or_else(|| epochs.next()).unwrap_or_default())
}

/// The word for what a column's quorum has decided, if its phase has one.
pub(super) fn outcome(column: &Column, mark: &QuorumMark) -> Option<&'static str> {
    column.phase.outcome.filter(|_| column.phase.fills(&mark.count)).map(|it| lookup(it.word))
}

/// A tick that stands for a quorum, or for a reply that a client has counted.
pub(super) struct Tick<'a> {
    /// The step in which it was counted.
    pub step: u64,
    pub at: Point,
    pub radius: i32,
    pub hue: &'a str,
    pub word: Option<&'a str>,
    /// True if the word stands below it instead of above it.
    pub is_below: bool,
}

impl Tick<'_> {
    pub fn shape(&self, diagram: &Diagram, mark: &QuorumMark) -> Shape {
        let Tick { step, at, radius, hue, word, is_below } = *self;
        let mut parts = vec![sign::shape("sign", Sign::Yes, hue, Point::default(), radius)];
        if step == diagram.step {
            let form = Form::Circle { radius: Length(radius + 45) };
            parts.insert(0, Shape::new("glow", "glow", Point::default(), form));
        }
        let base = Point::new(radius, if is_below { radius + 135 } else { -radius - 70 });
        parts.extend(word.map(|word| Shape::text("word", "event-note", base, Anchor::End, word)));

        let class = format!("reached{}", diagram.fading(step));
        let shape =
            Shape::new(format!("reached{step}at{}", at.x.0), class, at, Form::Group { parts });
        if step < mark.step {
            return shape;
        }
        let words = tr!("Step {step}: a quorum is reached", step);
        shape.labelled("img", format!("{} {words}", word.unwrap_or_default()).trim().to_string())
    }
}
