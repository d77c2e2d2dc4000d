//! Writes a what-if into an address or a lesson's saved work, and restores it from there.
//!
//! The run itself is saved anyway, and the answer follows from the run. So the record has only a version, and four steps for
//! each move: `1_start.from.probe.end`, with a further `_` before each later move. A step that a move lacks is left empty.

use super::Playthrough;
use super::detour::{Detour, Phase, point_at};
use super::moves::Played;
use crate::explain::stall::Span;
use crate::link::Query;
use crate::session::Session;
use crate::session::past::bookmark::Bookmark;

const VERSION: &str = "1";

impl Playthrough {
    /// The name of the parameter that holds the record.
    pub const WHAT_IF: &str = "what-if";

    /// The record, which is empty unless the reader is in a what-if that has been played.
    pub fn record_what_if(&self) -> Query {
        let optional = |step: Option<u64>| step.map(|step| step.to_string()).unwrap_or_default();
        let text = |played: &Played| {
            let (Span { from, probe }, end) = played.outcome()?;
            Some(format!("_{}.{from}.{}.{}", played.start.step, optional(probe), optional(end)))
        };

        let mut record = Query::default();
        if self.is_what_if() && !self.awaits_outcome() {
            let moves = String::from_iter(self.script.moves().played.iter().filter_map(text));
            record.push(Playthrough::WHAT_IF, &format!("{VERSION}{moves}"));
        }
        record
    }

    /// Restores a what-if on the run that was saved with it, and asks for its outcome. Returns false, and changes nothing, if the record does not fit that run.
    pub fn resume_what_if(&mut self, text: &str, run: &mut Session) -> bool {
        let Some((origin, moves)) = read(text, run) else { return false };

        moves.last().and_then(|last| last.outcome()?.1).into_iter().for_each(|end| run.seek(end));
        self.script.moves_mut().forget_what_ifs();
        self.script.moves_mut().played.extend(moves);
        self.detour = Some(Detour { origin, has_branch: true, phase: Phase::Awaited });
        true
    }
}

/// The place to return to, and the moves.
fn read(text: &str, run: &Session) -> Option<(Bookmark, Vec<Played>)> {
    let history = run.history();
    let read_move = |text: &str| {
        let [start, from, probe, end] = text.split('.').collect::<Vec<_>>()[..] else {
            return None;
        };
        let (start, from): (u64, u64) = (start.parse().ok()?, from.parse().ok()?);
        if from > start || start > history.last_step() {
            return None;
        }
        let span = Span { from, probe: probe.parse().ok() };
        Some(Played::unnamed(point_at(run, start), span, end.parse().ok()))
    };
    let moves = text.strip_prefix(VERSION)?.strip_prefix('_')?;
    let moves: Vec<Played> = moves.split('_').map(read_move).collect::<Option<_>>()?;

    // The reader may have played on from the outcome, and then the run is theirs to go on with.
    let (first, last) = (moves.first()?, moves.last()?);
    let earliest_end = last.start.step.max(run.position());
    if !(earliest_end..=history.last_step()).contains(&last.outcome()?.1?) {
        return None;
    }

    // The script is on the branch from which the first move's detour forked.
    let step = first.start.step;
    let (index, _) =
        history.ancestry().into_iter().skip(1).find(|(_, shared)| shared.step <= step)?;
    Some((Bookmark { branch: history.branches()[index].name.clone(), step }, moves))
}
