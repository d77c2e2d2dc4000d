//! Chooses the messages that get a card, and draws each card in its dock. A card explains a token:
//! it has a copy of the token, a name and one line.

use super::token::{Face, GLOW};
use super::{Rank, Shown, crowd, lane, words};
use crate::picture::parts::docks::{self, Dock};
use crate::picture::parts::font::Font;
use crate::picture::parts::layout::{Bounds, Layout};
use crate::picture::parts::target::Target;
use crate::picture::shown::ShownScene;
use crate::picture::{Anchor, Form, Point, Shape};
use crate::scene::{MessageEnd, MessageScene};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::translation::tr;

/// The most cards in a picture.
const CARDS_MAX: usize = 4;

/// The space between the edge of a card, its token and its words.
const PADDING: i32 = 70;

/// The most senders that a card names.
const SENDERS_MAX: usize = 3;

/// The messages that a card about `shown` covers, starting with that message: the copies of its
/// broadcast, or the replies that say the same to the same node.
pub(super) fn copies<'a>(messages: &'a [Shown<'a>], shown: &'a Shown<'a>) -> Vec<&'a Shown<'a>> {
    let own = shown.message;
    let is_copy = |other: &&Shown| {
        let it = other.message;
        let is_same_round = own.is_reply && own.to == it.to && !shown.is_docked();
        it.number != own.number
            && (own.from == it.from || is_same_round)
            && other.is_docked() == shown.is_docked()
            && !(own.is_changed || it.is_changed)
            && (own.kind, own.epoch, &own.card) == (it.kind, it.epoch, &it.card)
    };
    std::iter::once(shown).chain(messages.iter().filter(is_copy)).collect()
}

/// True for a vote whose sender has changed it since. Its card would contradict the sender's row.
fn is_superseded(messages: &[Shown], vote: &MessageScene) -> bool {
    let mut later = messages.iter().map(|it| it.message).filter(|it| it.number > vote.number);
    vote.card.is_report
        && later.any(|it| it.from == vote.from && it.card.is_report && it.card != vote.card)
}

/// The dock for a message's card. A message that the reader or the text has singled out needs a card
/// even if its sender has no dock, and then takes its receiver's.
///
/// Across a partition's wall, a card would seem to belong to the other side. It is left out, unless it
/// is singled out and its own side has room.
fn dock_of(scene: &ShownScene, layout: &Layout, shown: &Shown) -> Option<Dock> {
    let is_singled_out = shown.is_singled_out();
    let at_receiver = || docks::of(layout, &shown.message.to).filter(|_| is_singled_out);
    let dock = docks::of(layout, shown.dock_owner()).or_else(at_receiver)?;

    let sender = lane::center(scene, layout, &shown.message.from)?;
    if !layout.partition.is_across(sender, dock.room) {
        return dock.off_links(layout);
    }
    is_singled_out.then(|| docks::in_band(layout, sender))?
}

/// Draws the cards. Also returns the numbers of the messages that they cover.
pub(super) fn shapes(
    scene: &ShownScene,
    layout: &Layout,
    messages: &[Shown],
) -> (Vec<Shape>, Vec<u64>) {
    // A heartbeat is explained only while nothing else happens, and its reply needs no explanation.
    let is_calm = messages.iter().all(|it| it.is_dot);
    let is_crowded = crowd::is_crowded(scene);
    let is_worth_a_card = |it: &&Shown| match it.rank {
        _ if is_crowded => it.is_singled_out() || it.rank == Rank::Hovered,
        _ if layout.is_calm() => !it.message.is_reply && !it.message.card.is_heartbeat,
        Rank::Heartbeat => is_calm && !it.message.is_reply,
        Rank::Report => !is_superseded(messages, it.message),
        _ => true,
    };
    let mut candidates: Vec<&Shown> = messages.iter().filter(is_worth_a_card).collect();
    sort_by_number(&mut candidates, |it| it.order());

    let most = if layout.is_calm() { 1 } else { CARDS_MAX };
    let mut taken = Vec::new();
    let mut covered = Vec::new();
    let mut cards = Vec::new();
    for shown in candidates {
        let Some(dock) = dock_of(scene, layout, shown) else { continue };
        let is_label_back = dock.has_label && shown.trip.is_some_and(|it| !it.is_in_flight());
        if is_label_back || taken.contains(&dock) || covered.contains(&shown.message.number) {
            continue;
        }

        let copies = copies(messages, shown);
        covered.extend(copies.iter().map(|it| it.message.number));
        let is_at_sender = dock.tip.is_some() && docks::of(layout, shown.dock_owner()).is_some();
        cards.push(card(scene, dock, &copies, is_at_sender));
        taken.push(dock);
        if cards.len() == most {
            break;
        }
    }
    (cards, covered)
}

/// The two texts of a card, whose title fits into this width. A message keeps its name if it can, so
/// the words before the name are the first to move to the line.
fn title_and_line(
    scene: &ShownScene,
    copies: &[&Shown],
    is_at_sender: bool,
    line: String,
    room: i32,
) -> (String, String) {
    let message = copies[0].message;
    let addressed = |name: &str| match message.is_changed {
        true => tr!("{name} to {to}", name, to = scene.name_of(&message.to)),
        false => name.to_string(),
    };
    let name = Some(addressed(&message.card.name))
        .filter(|name| Font::TITLE.width(name) <= room)
        .unwrap_or_else(|| Font::TITLE.fit(&addressed(&message.card.short_name), room));

    // Without a tail that points at its sender, the card has to name it.
    let prefix = match (is_at_sender, copies[0].is_docked()) {
        (true, false) => return (name, line),
        (true, true) => tr!("Next").to_string(),
        (false, false) => senders(scene, copies),
        (false, true) => tr!("{senders} next", senders = senders(scene, copies)),
    };
    match format!("{prefix}: {name}") {
        title if Font::TITLE.width(&title) <= room => (title, line),
        _ if line.is_empty() => (name, prefix),
        _ => (name, format!("{prefix}: {line}")),
    }
}

/// The senders of the messages on a card. A card about one particular message names only its sender.
fn senders(scene: &ShownScene, copies: &[&Shown]) -> String {
    let named = if copies[0].rank <= Rank::Deciding { &copies[..1] } else { copies };
    let node = |it: &&Shown| match it.message.from {
        MessageEnd::Node(index) => Some(NodeId(index as u8)),
        MessageEnd::Client(_) => None,
    };
    let nodes: NodeSet = named.iter().filter_map(node).collect();
    match nodes.len() {
        0 => scene.name_of(&copies[0].message.from).to_string(),
        1..=SENDERS_MAX => scene.spelled(nodes).replace(' ', ", "),
        count => tr!("{count} nodes", count),
    }
}

/// Draws the card of these messages.
fn card(scene: &ShownScene, dock: Dock, copies: &[&Shown], is_at_sender: bool) -> Shape {
    let shown = copies[0];
    let message = shown.message;
    let inside = dock.room.width() - PADDING;
    let texts = |has_badge, room| {
        title_and_line(scene, copies, is_at_sender, words::line(scene, message, has_badge), room)
    };
    let width = |(title, line): (String, String)| {
        let (title, line) = (Font::TITLE.width(&title), Font::LABEL.width(&line));
        if dock.is_low() { title + PADDING + line } else { title.max(line) }
    };

    // In a narrow dock, the words matter more than the copy of a token that is in view anyway.
    let indent = |face: &Face| face.size.0 + 2 * PADDING;
    let leaves_room = |face: &Face| {
        let room = inside - indent(face);
        // The title of a lie names its receiver, and so must not be shortened.
        let needed = width(texts(false, if message.is_changed { inside } else { room }));
        needed.max(Font::TITLE.width(&message.card.short_name)) <= room
    };
    let face = Some(Face::of(scene, shown)).filter(|face| shown.is_docked() || leaves_room(face));
    let indent = face.as_ref().map_or(PADDING, indent);
    let room = inside - indent;

    // The card's color tells the term too, so the badge goes before the line is cut.
    let (title, line) = texts(width(texts(true, room)) <= room, room);
    let title_width = Font::TITLE.width(&title);
    let line_start = if dock.is_low() { title_width + PADDING } else { 0 };
    let line = Font::LABEL.fit(&line, room - line_start);
    let needed = indent + title_width.max(line_start + Font::LABEL.width(&line)) + PADDING;

    let bounds = dock.card(needed);
    let left = bounds.left + indent;
    let rise = if dock.is_low() || line.is_empty() { 0 } else { 80 };
    let mut parts = Vec::new();
    if shown.rank == Rank::Deciding {
        parts.push(rectangle("decides", bounds, GLOW - 10));
    }
    parts.push(rectangle("bx", bounds, 0));
    parts.extend(dock.tip.map(|tip| tail(bounds, tip)));

    let middle = (bounds.top + bounds.bottom) / 2;
    let hue = scene.hue(message.epoch);
    parts.extend(face.map(|face| face.copy(&hue, Point::new(left - indent / 2, middle))));
    let at = Point::new(left, middle + 46 - rise);
    parts.push(Shape::text("title", "ht", at, Anchor::Start, title));
    if !line.is_empty() {
        let at = Point::new(left + line_start, middle + 46 + rise);
        parts.push(Shape::text("line", "detail", at, Anchor::Start, line));
    }

    // The parts are relative to the dock, so that the Drop button and a drag find the card there.
    let center = Point::new(dock.middle, middle);
    for part in &mut parts {
        part.at = Point::new(part.at.x.0 - center.x.0, part.at.y.0 - center.y.0);
    }

    let class = format!("docked {hue}{}", if message.is_changed { " lie" } else { "" });
    let key = format!("card-{}-{}", center.x.0, center.y.0);
    let mut shape = Shape::new(key, class, center, Form::Group { parts });
    if !shown.is_docked() {
        return shape;
    }

    // These messages have no tokens yet, so the reader points at their card instead.
    shape.key = Target::Message(message.number).to_string();
    shape.class += " cap";
    let words = words::describe(scene, &shape, copies);
    shape.labelled("button", words)
}

fn rectangle(class: &str, Bounds { left, top, right, bottom }: Bounds, margin: i32) -> Shape {
    let form = Form::rect(right - left + 2 * margin, bottom - top + 2 * margin, 80 + margin);
    Shape::new(class, class, Point::new(left - margin, top - margin), form)
}

/// The tail that leads from the edge of a card to a point next to its sender.
pub(in crate::picture) fn tail(card: Bounds, tip: Point) -> Shape {
    const HALF: i32 = 70;
    // The tail starts just inside the card, so that it covers the card's outline.
    let x = tip.x.0.min(card.right - 10).max(card.left + 10);
    let y = tip.y.0.min(card.bottom - 10).max(card.top + 10);
    let [one, other] = [-HALF, HALF].map(|side| match y == tip.y.0 {
        true => Point::new(x - tip.x.0, side),
        false => Point::new(side, y - tip.y.0),
    });
    Shape::path("tail", tip, &format!("M{one}L0 0L{other}"))
}
