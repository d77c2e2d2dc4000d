//! The path of a token from its sender to its receiver, and the tint of a link that is in use.

use super::{Rank, Shown};
use crate::picture::parts::client::client_position;
use crate::picture::parts::layout::{Layout, along, length};
use crate::picture::shown::ShownScene;
use crate::picture::{Point, Shape};
use crate::scene::{MessageEnd, MessageScene};
use quorarium_engine::protocol::profile::LabPicture;

/// The distance from a client's center to the start of its messages.
const CLIENT: i32 = 200;

/// The progress at which a message waits for its turn, in thousandths.
const WAITING: i32 = 750;

/// The least distance between a waiting token and its receiver.
const SHORT: i32 = 300;

/// The distance that two waiting tokens need between their centers.
const CLEAR: i32 = 250;

pub(super) struct Lane<'a> {
    layout: &'a Layout,
    from: Point,
    to: Point,
    length: i32,
    /// True for replies that would cover each other in front of the receiver: those of Basic Paxos,
    /// whose links meet at narrow angles, and those that report a value, which are wide.
    waits_halfway: bool,
    /// True for the requests of every second proposer. They
    /// wait one place further back, because the links of two proposers cross near the acceptors.
    stands_back: bool,
}

impl<'a> Lane<'a> {
    /// The lane of a message, or `None` if one of its ends is not in the picture.
    pub fn new(scene: &ShownScene, layout: &'a Layout, message: &MessageScene) -> Option<Lane<'a>> {
        let (from, to) = ends(scene, layout, message)?;
        Some(Lane {
            layout,
            from,
            to,
            length: length(to.x.0 - from.x.0, to.y.0 - from.y.0).max(1),
            waits_halfway: message.is_reply
                && (scene.picture == LabPicture::Ballots || message.card.reports_value()),
            stands_back: scene.picture == LabPicture::Ballots
                && !message.is_reply
                && matches!(message.from, MessageEnd::Node(sender) if sender % 2 == 1),
        })
    }

    /// The center of a token of this size, and the direction in which it points. A token stands
    /// one place further back for each token that it is `behind`.
    pub fn place(&self, progress: i32, size: (i32, i32), behind: usize) -> (Point, Point) {
        let direction = Point::new(self.to.x.0 - self.from.x.0, self.to.y.0 - self.from.y.0);
        let half = self.length / 2;
        let reach = reach(size, direction).min(half);
        let short = match self.waits_halfway {
            true => half,
            false => (self.length * (1_000 - WAITING) / 1_000).max(SHORT + reach).min(half),
        };

        let short = if self.stands_back { (short + 2 * reach + 100).min(half) } else { short };
        let waiting = self.length - short;
        let done = match progress {
            ..=WAITING => reach + (waiting - reach) * progress / WAITING,
            _ => waiting + (short - reach) * (progress - WAITING) / (1_000 - WAITING),
        };
        let done = (done - behind as i32 * (2 * reach + 100)).max(0);
        let share = done * 1_000 / self.length;

        // On a short link, the two directions wait at almost the same place, so each keeps right.
        let gap = self.length - 2 * (SHORT + CLEAR / 2);
        let aside = if self.waits_halfway { 0 } else { ((CLEAR - gap) / 2).clamp(0, CLEAR / 2) };
        let at = self.layout.on_way(self.from, self.to, share);
        let right = Point::new(at.x.0 - direction.y.0, at.y.0 + direction.x.0);
        (along(at, right, aside), self.layout.heading(self.from, self.to, share))
    }

    /// The line along the whole lane. It is the same in both directions, so a page keeps its element
    /// when a reply follows a request.
    fn line(&self, key: String, class: String) -> Shape {
        let is_reversed = (self.to.x, self.to.y) < (self.from.x, self.from.y);
        let (from, to) = if is_reversed { (self.to, self.from) } else { (self.from, self.to) };
        Shape::new(key, class, from, self.layout.way(from, to, to, 1_000))
    }
}

/// The distance from the center of a box of this size to its edge, in a direction.
pub(super) fn reach((width, height): (i32, i32), direction: Point) -> i32 {
    let whole = length(direction.x.0, direction.y.0).max(1);
    let until = |side: i32, part: i32| side / 2 * whole / part.abs().max(1);
    let to_edge = until(width, direction.x.0).min(until(height, direction.y.0));
    // The corners of a token are round.
    to_edge.min(width.max(height) / 2)
}

/// Tints each link that one of these messages uses, and highlights that of the deciding message.
pub(super) fn trails<'a>(
    scene: &ShownScene,
    layout: &Layout,
    messages: impl Iterator<Item = &'a Shown<'a>>,
) -> Vec<Shape> {
    let mut tinted: Vec<&MessageScene> = Vec::new();
    let mut all = Vec::new();
    for Shown { message, rank, .. } in messages {
        let is_on_link = |other: &&MessageScene| {
            (&other.from, &other.to) == (&message.from, &message.to)
                || (&other.from, &other.to) == (&message.to, &message.from)
        };
        if tinted.iter().any(is_on_link) {
            continue;
        }
        let Some(lane) = Lane::new(scene, layout, message) else { continue };

        tinted.push(message);

        // A line into another side of a partition must not strike out that side's title.
        let has_titles = layout.is_ring() && layout.is_partitioned();
        if has_titles && layout.lettered.iter().any(|it| it.is_crossed_by(lane.from, lane.to)) {
            continue;
        }

        let mut names = [&message.from, &message.to].map(|end| scene.name_of(end));
        if names[1] < names[0] {
            names.reverse();
        }

        let mut class = format!("trail {}", scene.hue(message.epoch));
        if *rank == Rank::Deciding {
            all.push(lane.line("trail".to_string(), "trail decides arrived".to_string()));
            class += " arrived";
        }
        all.push(lane.line(format!("trail-{}-{}", names[0], names[1]), class));
    }
    all
}

/// The center of a node or a client.
pub(super) fn center(scene: &ShownScene, layout: &Layout, end: &MessageEnd) -> Option<Point> {
    match end {
        MessageEnd::Node(index) => layout.places.get(*index).copied(),
        MessageEnd::Client(name) => {
            let index = scene.clients.iter().position(|client| client.name == *name)?;
            Some(client_position(index, layout))
        }
    }
}

/// The points at which a message leaves its sender and reaches its receiver.
fn ends(scene: &ShownScene, layout: &Layout, message: &MessageScene) -> Option<(Point, Point)> {
    let exit = |of: &MessageEnd, at: Point, toward: Point| match of {
        MessageEnd::Node(index) => layout.exit(*index, toward),
        MessageEnd::Client(_) => along(at, toward, CLIENT),
    };
    let (start, end) = (center(scene, layout, &message.from)?, center(scene, layout, &message.to)?);
    Some(match (&message.from, &message.to) {
        (MessageEnd::Node(from), MessageEnd::Node(to)) if from == to => layout.to_itself(*from),
        (MessageEnd::Node(from), MessageEnd::Node(to)) => {
            (layout.edge(*from, *to), layout.edge(*to, *from))
        }
        (from, to) => (exit(from, start, end), exit(to, end, start)),
    })
}
