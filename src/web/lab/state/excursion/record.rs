//! Writes a what-if into an address or a lesson's saved work, and restores it from there.
//!
//! The run itself is saved anyway, and the answer follows from the run. So the record has only a version, and four steps for
//! each move: `1_start.from.probe.end`, with a further `_` before each later move. A step that a move lacks is left empty.

use super::{Excursion, Trail, Turn};
use crate::web::lab::state::LabState;
use quorarium_core::explain::stall::Span;
use quorarium_core::link::Query;
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_engine::sim::history::HistoryPoint;

const VERSION: &str = "1";

impl LabState {
    /// The name of the parameter that holds the record.
    pub(crate) const WHAT_IF: &str = "what-if";

    /// The record, which is empty unless the reader is in a what-if that has been played.
    pub(crate) fn record_what_if(&self) -> Query {
        let mut record = Query::default();
        let Excursion::WhatIf(trail, Some(_)) = &self.excursion else { return record };

        let optional = |step: Option<u64>| step.map(|step| step.to_string()).unwrap_or_default();
        let mut text = VERSION.to_string();
        for Turn { start, span, end, .. } in &trail.turns {
            text += &format!(
                "_{}.{}.{}.{}",
                start.step,
                span.from,
                optional(span.probe),
                optional(*end)
            );
        }
        record.push(LabState::WHAT_IF, &text);
        record
    }

    /// Restores a what-if on the run that was saved with it. A record that does not fit that run is ignored.
    pub(crate) fn resume_what_if(&mut self, text: &str) {
        let Some(trail) = self.read_trail(text) else { return };
        let Some(end) = trail.turns.last().and_then(|turn| turn.end) else { return };

        // The reader may have played on from the outcome, and then the run is theirs to go on with.
        if self.run.session().position() <= end {
            self.playback.seek(&mut self.run, end);
            self.run.bookmark = Some(trail.origin.clone());
            self.excursion = Excursion::WhatIf(trail, None);
        }
    }

    fn read_trail(&self, text: &str) -> Option<Trail> {
        let history = self.run.session().history();
        let read_turn = |text: &str| {
            let [start, from, probe, end] = text.split('.').collect::<Vec<_>>()[..] else {
                return None;
            };
            let (start, from): (u64, u64) = (start.parse().ok()?, from.parse().ok()?);
            let span = Span { from, probe: probe.parse().ok() };
            if from > start || start > history.last_step() {
                return None;
            }
            Some(Turn {
                start: HistoryPoint::of(&history.world_at(start)),
                action: None,
                span,
                end: end.parse().ok(),
            })
        };

        let moves = text.strip_prefix(VERSION)?.strip_prefix('_')?;
        let turns: Vec<Turn> = moves.split('_').map(read_turn).collect::<Option<_>>()?;
        let (first, last) = (turns.first()?, turns.last()?);
        if !(last.start.step..=history.last_step()).contains(&last.end?) {
            return None;
        }

        // The script is on the branch from which the first move's detour forked.
        let step = first.start.step;
        let (index, _) =
            history.ancestry().into_iter().skip(1).find(|(_, shared)| shared.step <= step)?;
        Some(Trail {
            origin: Bookmark { branch: history.branches()[index].name.clone(), step },
            turns,
        })
    }
}
