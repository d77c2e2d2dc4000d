//! Describes a lesson's picture at the reader's place.

use super::{Pending, Player};
use crate::lesson::picture::{NODE, VARIABLE, WITH, WITHOUT};
use crate::lesson::{Block, Detail, Picture};
use crate::render::layouts::description::Description;
use crate::scenario::drawing::PictureKind;
use crate::scenario::picture_parts::{Part, Parts};
use crate::session::Session;
use crate::session::showing::plain_settings::PlainSettings;

/// The part that each of a lesson's details stands for.
const DETAILS: [(Detail, Part); 7] = [
    (Detail::Count, Part::Count),
    (Detail::Waits, Part::Timers),
    (Detail::Terms, Part::Terms),
    (Detail::Logs, Part::Logs),
    (Detail::Roles, Part::Roles),
    (Detail::Heartbeats, Part::Heartbeats),
    (Detail::Indexes, Part::Indexes),
];

/// A lesson's text explains the notation, so its picture needs few labels, and can show more of the protocol.
const EXPLAINED: Parts = Parts::of(&[
    Part::Answers,
    Part::InternalEntries,
    Part::EntryTerms,
    Part::Promises,
    Part::Values,
    Part::Stores,
    Part::LatestCard,
    Part::Latency,
    Part::IdleLinks,
    Part::LongLogs,
]);

impl Player {
    /// True if this lesson takes a detail as known or has introduced it, or if the present picture asks for it.
    #[doc(hidden)]
    pub fn has_introduced(&self, detail: Detail) -> bool {
        let layout = self.lesson.layout();
        let asks = |picture: &Picture| {
            let counts = detail == Detail::Count
                && picture.emphasis().is_ok_and(|it| it.names_count() || picture.count == "auto");
            (counts && layout.is_some())
                || picture.choices(WITH).iter().any(|it| it == detail.name())
        };

        let earlier = self.lesson.parts[..self.part].iter().flat_map(|part| &part.blocks);
        let blocks = earlier.chain(&self.blocks()[..self.seen.len()]);
        blocks.flat_map(Block::introduces).any(|it| it == detail)
            || layout.is_some_and(|it| it.known.contains(&detail))
            || self.picture().is_some_and(asks)
    }

    /// The picture at this place.
    #[doc(hidden)]
    pub fn description(&self, _session: &Session) -> Description {
        let kind =
            if self.lesson.is_plain(self.part) { PictureKind::Plain } else { PictureKind::Full };
        Description::new(kind, self.emphasis(), self.plain_settings())
    }

    fn plain_settings(&self) -> PlainSettings {
        let choices = |kind| self.picture().map(|it| it.choices(kind)).unwrap_or_default();
        let mut parts = Parts::BASIC.and(EXPLAINED);
        for (detail, part) in DETAILS {
            parts.set(part, self.has_introduced(detail));
        }
        parts.set(Part::Targets, self.pending() == Pending::Goals);

        let mut hidden_nodes = Vec::new();
        for word in choices(WITHOUT) {
            let detail = DETAILS.into_iter().find(|(detail, _)| detail.name() == word);
            match detail.map(|(_, part)| part).or(Part::named(&word)) {
                Some(Part::Terms) => [Part::Terms, Part::EntryTerms]
                    .into_iter()
                    .for_each(|part| parts.set(part, false)),
                Some(part) => parts.set(part, false),
                None => hidden_nodes.push(word),
            }
        }

        // In an overview, a diagram takes the place of the logs and the variables.
        let overview = self.lesson.overview();
        let is_covered = overview.is_some() && (self.shows_diagram() || self.shows_latency());
        parts.set(Part::Logs, parts.has(Part::Logs) && !is_covered);

        PlainSettings {
            parts,
            reserved: Parts::of(if self.needs_table() { &[Part::Logs] } else { &[] }),
            has_fixed_ring: true,
            variables: if is_covered { Vec::new() } else { choices(VARIABLE) },
            highlighted: choices(NODE),
            hidden_nodes,
            words: overview.map(|it| it.names.clone()).unwrap_or_default(),
        }
    }

    /// True if any stop of the part can have something next to the nodes. They then stay in place from stop to stop.
    fn needs_table(&self) -> bool {
        let is_overview = self.lesson.overview().is_some();
        let needs = |block: &Block| match block {
            Block::Picture(it) => {
                !it.choices(VARIABLE).is_empty()
                    || it.choices(WITH).iter().any(|it| it == Detail::Logs.name())
                    || (is_overview && it.shows_latency())
            }
            Block::Diagram(_) => is_overview,
            _ => false,
        };

        let mut introduced =
            self.lesson.parts.iter().flat_map(|it| &it.blocks).flat_map(Block::introduces);
        self.lesson.layout().is_none_or(|it| it.known.contains(&Detail::Logs))
            || introduced.any(|it| it == Detail::Logs)
            || self.blocks().iter().any(needs)
    }
}
