//! The docks: the fixed places in which the cards of messages stand.
//!
//! A stage that has room gives each node a dock next to it. Otherwise all nodes share one dock,
//! whose card names its sender.

use super::free_space::FreeSpace;
use super::layout::{Bounds, Layout, tenths};
use super::{key, node};
use crate::picture::Point;
use crate::scene::MessageEnd;
use quorarium_engine::protocol::cluster::NodeId;

/// The least width and the height of a card. It gets wider if its words need that.
pub(in crate::picture) const CARD: (i32, i32) = (1_520, 460);

/// The height of a card with a single line, and the width that such a card needs.
const LOW: i32 = 300;
const LOW_WIDTH: i32 = 3_300;

/// The greatest width of a card with two lines.
const WIDEST: i32 = 2_300;

/// The space between a card and its node, which the card's tail crosses.
const TAIL: i32 = 90;

/// The space around a card, for its highlight.
const MARGIN: i32 = 45;

/// The height that a dock takes above or below a node.
pub(in crate::picture) const DEPTH: i32 = TAIL + CARD.1 + MARGIN;

/// The place of one card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Dock {
    /// The bounds of the widest card.
    pub room: Bounds,
    /// The x coordinate on which a card is centered, as far as the room allows.
    pub middle: i32,
    /// The end of the tail that points at the sender. A shared dock has none.
    pub tip: Option<Point>,
    /// True if the sender's label stands there while the sender has no message in flight.
    pub has_label: bool,
}

/// The side of a node on which its dock is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Side {
    Above,
    Below,
    Left,
    Right,
}

/// The docks of a picture.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Docks {
    /// One shared dock, at the first place around the nodes that is free.
    #[default]
    Anywhere,
    Shared(Dock),
    /// The dock of each node. A node without one, or a client, gets no cards.
    AtNodes(Vec<Option<Dock>>),
}

impl Dock {
    /// A dock next to the node at `center`, whose decorations reach `clear` far on that side. Its
    /// cards stay between the x coordinates `left` and `right`.
    pub fn beside(center: Point, clear: i32, side: Side, (left, right): (i32, i32)) -> Dock {
        let Point { x, y } = center;
        let away = |distance: i32| match side {
            Side::Above => Point::new(x.0, y.0 - distance),
            Side::Below => Point::new(x.0, y.0 + distance),
            Side::Left => Point::new(x.0 - distance, y.0),
            Side::Right => Point::new(x.0 + distance, y.0),
        };
        let edge = away(clear + TAIL);
        let top = match side {
            Side::Above => edge.y.0 - CARD.1,
            Side::Below => edge.y.0,
            Side::Left | Side::Right => y.0 - CARD.1 / 2,
        };

        let left = if side == Side::Right { edge.x.0 } else { left + MARGIN };
        let right = if side == Side::Left { edge.x.0 } else { right - MARGIN };
        let start = (x.0 - WIDEST / 2).min(right - WIDEST).max(left);
        let right = right.min(start + WIDEST);
        let middle = x.0.min(right - CARD.0 / 2).max(start + CARD.0 / 2);
        let room = Bounds { left: start, top, right, bottom: top + CARD.1 };
        Dock { room, middle, tip: Some(away(clear + 15)), has_label: false }
    }

    /// The shared dock along the lower edge of an area.
    pub fn under(area: Bounds) -> Dock {
        let height = if area.right - area.left >= LOW_WIDTH { LOW } else { CARD.1 - 60 };
        let bottom = area.bottom - MARGIN;
        let room = Bounds {
            left: area.left + MARGIN,
            top: bottom - height,
            right: area.right - MARGIN,
            bottom,
        };
        Dock { room, middle: (area.left + area.right) / 2, tip: None, has_label: false }
    }

    /// The dock without the end that a link crosses, unless that leaves no room for a card.
    pub(in crate::picture) fn off_links(self, layout: &Layout) -> Option<Dock> {
        const STEP: usize = 60;
        const GRAZE: i32 = 90;
        let room = self.room;
        let trimmed = |cut: i32| {
            [Bounds { right: room.right - cut, ..room }, Bounds { left: room.left + cut, ..room }]
        };

        // The end with the tail has to stay at its node.
        let gap = |place: Bounds| {
            self.tip.map_or(0, |tip| (place.left - tip.x.0).max(tip.x.0 - place.right).max(0))
        };
        let places = (0..=(room.width() - CARD.0).max(0)).step_by(STEP).flat_map(trimmed);
        let places = places.filter(|place| gap(*place) == gap(room));
        let clear_by =
            |margin: i32| places.clone().find(|place| !is_on_link(layout, place.padded(margin)));

        // A tail shows whose card it is, so a link that only grazes its corner is no reason to leave it out.
        let room = clear_by(0).or_else(|| self.tip.and_then(|_| clear_by(-GRAZE)))?;
        Some(Dock { room, ..self })
    }

    /// The lowest y coordinate that the nodes above a shared dock may reach.
    pub fn ceiling(self) -> i32 {
        self.room.top - MARGIN
    }

    /// True if a card has its name and its line side by side.
    pub(in crate::picture) fn is_low(self) -> bool {
        self.room.bottom - self.room.top <= LOW
    }

    /// The bounds of a card whose content has this width.
    pub(in crate::picture) fn card(self, width: i32) -> Bounds {
        // A shared dock's card keeps one size, so that its words do not shift from message to message.
        let least = if self.tip.is_some() { CARD.0 } else { LOW_WIDTH };
        let width = width.max(least).min(self.room.right - self.room.left);
        let left = (self.middle - width / 2).min(self.room.right - width).max(self.room.left);
        Bounds { left, right: left + width, ..self.room }
    }
}

impl Docks {
    /// The places that clients and marks keep free.
    pub(in crate::picture) fn rooms(&self) -> impl Iterator<Item = Bounds> {
        let (shared, own) = match self {
            Docks::Anywhere => (None, &[][..]),
            Docks::Shared(dock) => (Some(dock), &[][..]),
            Docks::AtNodes(docks) => (None, &docks[..]),
        };
        shared.into_iter().chain(own.iter().flatten()).map(|dock| dock.room)
    }
}

/// The dock for the cards of a sender, if it has one.
pub(in crate::picture) fn of(layout: &Layout, sender: &MessageEnd) -> Option<Dock> {
    match (&layout.docks, sender) {
        (Docks::AtNodes(docks), MessageEnd::Node(index)) => *docks.get(*index)?,
        _ => shared(layout),
    }
}

/// The dock that all senders share, if there is one.
pub(in crate::picture) fn shared(layout: &Layout) -> Option<Dock> {
    match &layout.docks {
        Docks::Anywhere => {
            let bottom = tenths(layout.frame.height) - key::height(layout.frame);
            anywhere(layout, Bounds { bottom, ..Bounds::of(layout.frame) })
        }
        Docks::Shared(dock) => Some(*dock),
        Docks::AtNodes(_) => None,
    }
}

/// A dock in the band of a partition that has this place, for a card that cannot use the shared one.
pub(in crate::picture) fn in_band(layout: &Layout, place: Point) -> Option<Dock> {
    let mut bands = (0..layout.places.len()).filter_map(|node| layout.partition.network_of(node));
    anywhere(layout, bands.find(|band| band.contains(Bounds::at(place, 0, 0)))?)
}

/// The first place along the lower and then the upper edge of an area that covers no figure, no words and no link.
fn anywhere(layout: &Layout, area: Bounds) -> Option<Dock> {
    const STEPS: i32 = 8;
    let spare = area.width() - WIDEST;
    let place = |bottom: i32, step: i32| {
        let left = area.left + spare * step / STEPS;
        Dock::under(Bounds { left, top: 0, right: left + WIDEST, bottom })
    };

    let figures = (0..layout.places.len())
        .filter(|index| !layout.without_figure.contains(NodeId(*index as u8)))
        .map(|index| node::surroundings(index, layout));
    let mut free = FreeSpace::new(area);
    free.take(figures.chain(layout.lettered.iter().copied()));
    free.take(layout.clients.iter().flatten().map(|spot| spot.bounds()));

    let along = |bottom: i32| (0..=STEPS).map(move |step| place(bottom, step));
    let mut docks = along(area.bottom).chain(along(area.top + CARD.1 + MARGIN));
    docks.find(|dock| free.is_free(dock.room) && !is_on_link(layout, dock.room))
}

fn is_on_link(layout: &Layout, place: Bounds) -> bool {
    layout.links.iter().any(|&(from, to)| {
        let (start, end) = (layout.edge(from, to), layout.edge(to, from));
        place.is_crossed_by_curve(&|share| layout.on_way(start, end, share))
    })
}
