//! Simplifies the messages of the start page's picture, which is for people who know no protocol yet.

use crate::picture::parts::layout::Layout;
use crate::scene::MessageEnd;
use crate::session::pacing::traffic::Trip;
use std::borrow::Cow;

/// The messages to draw. A calm picture has only those between nodes, and each has only its short name.
pub(super) fn trips<'a>(layout: &Layout, all: &'a [Trip]) -> Cow<'a, [Trip]> {
    if !layout.is_calm() {
        return Cow::Borrowed(all);
    }

    let is_between_nodes = |trip: &&Trip| {
        matches!((&trip.message.from, &trip.message.to), (MessageEnd::Node(_), MessageEnd::Node(_)))
    };
    let plain = |trip: &Trip| {
        let mut trip = trip.clone();
        let card = &mut trip.message.card;
        card.name = card.short_name.clone();
        card.note.clear();
        card.cells.clear();
        card.more_cells = 0;
        trip
    };

    all.iter().filter(is_between_nodes).map(plain).collect()
}
