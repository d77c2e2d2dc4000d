//! Draws the messages of an overview as small tokens on straight links, and one card that says what is being sent.

use super::plan::{GAP, Plan};
use super::words::{Boxed, hue, named};
use crate::language::tr;
use crate::protocol::time::Micros;
use crate::render::parts::layout::{Bounds, along, length};
use crate::render::parts::message;
use crate::render::parts::target::Target;
use crate::render::{Anchor, Form, Length, Point, Shape};
use crate::session::showing::scene::{MessageScene, Scene};

/// The radius of a heartbeat.
const DOT: i32 = 50;

/// The messages of one frame.
///
/// A token's place follows the simulated clock, unlike in a lab, so that a slow message is visibly behind the others.
pub(super) struct Messages<'a> {
    all: Vec<&'a MessageScene>,
    clock: Micros,
    selected: Option<u64>,
}

impl<'a> Messages<'a> {
    /// The messages that have left their sender, without heartbeats until the lesson has explained those.
    pub fn new(scene: &'a Scene, clock: Micros, selected: Option<u64>) -> Messages<'a> {
        let is_shown = |message: &&MessageScene| {
            let is_explained = scene.extras.revealed.heartbeats || !message.card.is_heartbeat;
            is_explained && (message.sent < clock || scene.network_manual)
        };
        Messages { all: scene.messages.iter().filter(is_shown).collect(), clock, selected }
    }

    /// The start of a message's line, the place of its token, and the end of the line.
    fn course(&self, plan: &Plan, message: &MessageScene) -> Option<[Point; 3]> {
        let (from, to) = plan.line(&message.from, &message.to)?;
        let passed = self.clock.saturating_sub(message.sent).0;
        let whole = message.due.saturating_sub(message.sent).0.max(1);
        let thousandths = (passed.saturating_mul(1_000) / whole).min(1_000) as i32;

        let margin = radius(plan, message);
        let distance = (length(to.x.0 - from.x.0, to.y.0 - from.y.0) - 2 * margin).max(0);
        Some([from, along(from, to, margin + distance * thousandths / 1_000), to])
    }

    /// Tints the part of its link that each message has crossed.
    pub fn trails(&self, plan: &Plan) -> Vec<Shape> {
        let trail = |message: &&MessageScene| {
            let [from, to, _] = self.course(plan, message)?;
            let class = format!("trail crossed {}", hue(plan.scene, message.epoch));
            Some(Shape::new(format!("trail-{}", message.number), class, from, Form::Line { to }))
        };
        self.all.iter().filter(|it| !it.card.is_heartbeat).filter_map(trail).collect()
    }

    pub fn tokens(&self, plan: &Plan) -> Vec<Shape> {
        self.all.iter().filter_map(|it| Some(token(plan, it, self.course(plan, it)?))).collect()
    }

    /// Explains the selected message, the author's subject, or else the latest message that is not a heartbeat.
    pub fn card(&self, plan: &mut Plan) -> Option<Shape> {
        let wanted = self.selected.or(plan.scene.extras.message);
        let chosen = self.all.iter().find(|it| Some(it.number) == wanted);
        card(plan, chosen.or(self.all.iter().rfind(|it| !it.card.is_heartbeat))?)
    }
}

fn radius(plan: &Plan, message: &MessageScene) -> i32 {
    if message.card.is_heartbeat { DOT } else { plan.font.size * 7 / 10 }
}

fn token(plan: &Plan, message: &MessageScene, [from, at, to]: [Point; 3]) -> Shape {
    let scene = plan.scene;
    let radius = radius(plan, message);
    let disc = Form::Circle { radius: Length(radius) };
    let mut parts = vec![Shape::new("disc", "disc", Point::default(), disc)];

    let ahead = Point::new(to.x.0 - from.x.0, to.y.0 - from.y.0);
    let Point { x: Length(x), y: Length(y) } = along(Point::default(), ahead, radius * 2 / 5);
    let is_rejection = message.card.verdict == Some(false);
    let mark = match is_rejection {
        true => "M-4-4 4 4M4-4-4 4".to_string(),
        false => {
            let [one, other] = [1, -1].map(|s| Point::new(s * y - x / 2, -s * x - y / 2));
            format!("M{one}L{}L{other}", Point::new(x, y))
        }
    };
    let is_heartbeat = message.card.is_heartbeat;
    parts.extend((!is_heartbeat).then(|| Shape::path("ink", Point::default(), &mark)));

    let kind = match () {
        () if is_heartbeat => "beat",
        () if is_rejection => "rejected",
        () => "onward",
    };
    let class = format!("msg cap {kind} {}", hue(scene, message.epoch));
    let shape =
        Shape::new(Target::Message(message.number).to_string(), class, at, Form::Group { parts });

    let from = scene.name_of(&message.from);
    let way = tr!("from {from} to {to}", from, to = scene.name_of(&message.to));
    let words = tr!("{messages}, in flight {way}", messages = message.card.name, way);
    shape.labelled("button", named(scene, &words))
}

/// Draws the card next to its message's sender, or else in the shared dock, where it names the sender.
fn card(plan: &mut Plan, message: &MessageScene) -> Option<Shape> {
    let scene = plan.scene;
    let font = plan.font;
    let card = &message.card;
    let name = match plan.shared_dock {
        Some(_) => named(scene, &format!("{}: {}", scene.name_of(&message.from), card.name)),
        None => named(scene, &card.name),
    };
    let value = match card.label.as_str() {
        "" => card.cells.first().map(|cell| Boxed::entry(scene, cell)),
        label if label.eq_ignore_ascii_case(&card.name) => None,
        label => Some(Boxed::plain(scene, label)),
    };

    let padding = font.size / 2;
    let value_width = value.as_ref().map_or(0, |it| font.box_width(&it.text) + padding);
    let width = font.width(&name) + value_width + 2 * padding;
    let height = font.box_height() + padding;
    let place = match plan.shared_dock {
        Some(Bounds { left, top, right, bottom }) => {
            Bounds::around(Point::new(left.midpoint(right), top.midpoint(bottom)), width, height)
        }
        None => plan.reserve_beside(plan.figure(&message.from)?, width, height)?,
    };
    let (sender, _) = plan.center(&message.from)?;

    let middle = place.top + height / 2;
    let corner = Point::new(place.left, place.top);
    let name_at = Point::new(place.left + (width - value_width) / 2, middle);
    let mut parts = vec![
        Shape::new("bx", "bx", corner, Form::rect(width, height, 80)),
        font.text("word strong", name_at, Anchor::Middle, &name),
    ];
    parts.extend(plan.shared_dock.is_none().then(|| tail(place, sender)));
    let value_at = Point::new(place.right - value_width, middle);
    parts.extend(value.map(|it| font.boxed("value".to_string(), value_at, &it)));

    let class = format!("docked {}", hue(scene, message.epoch));
    Some(font.group("card", &class, Point::default(), parts))
}

/// The tail that points from a card at its sender.
fn tail(card: Bounds, sender: Point) -> Shape {
    let is_level = sender.x.0 < card.left || card.right < sender.x.0;
    let inset = 2 * GAP;
    let tip = match is_level {
        true => Point::new(
            sender.x.0.clamp(card.left - GAP, card.right + GAP),
            sender.y.0.min(card.bottom - inset).max(card.top + inset),
        ),
        false => Point::new(sender.x.0, sender.y.0.clamp(card.top - GAP, card.bottom + GAP)),
    };
    message::tail(card, tip)
}
