//! The list of a reader's moves. A history cannot replace it, because it does not tell a move from the actions that follow it.

use crate::explain::stall::Span;
use crate::scenario::statement::Statement;
use crate::session::resolving::moves::Move;
use quorarium_engine::sim::history::HistoryPoint;

/// The moves that lead to the end of the present branch. Those of a detour come last.
#[derive(Clone, Debug, Default)]
pub(crate) struct Moves {
    pub played: Vec<Played>,
    /// The number of all moves at a challenge, including those that were undone.
    pub tried: usize,
}

#[derive(Clone, Debug)]
pub struct Played {
    /// The point to which Undo returns.
    pub start: HistoryPoint,
    /// The move, followed by those statements of its turn that had an effect. A what-if that was restored from a record has none.
    pub statements: Vec<Statement>,
    /// The move as the page names it in a what-if. The actions that only the inspector offers have no name.
    pub named: Option<Move>,
    pub(crate) sequel: Sequel,
}

/// What follows a move.
#[derive(Clone, Debug)]
pub(crate) enum Sequel {
    /// A challenge's turn, with the places among the part's goals of those that held afterward.
    Turn { reached: Vec<usize> },
    /// The cluster settles. `span` is what the answer is about, which includes earlier moves whose answers were never shown, and
    /// `end` is the step at which that answer stands, once it has been played.
    WhatIf { span: Span, end: Option<u64> },
}

impl Played {
    /// The span and the end of a what-if.
    pub fn outcome(&self) -> Option<(Span, Option<u64>)> {
        match self.sequel {
            Sequel::WhatIf { span, end } => Some((span, end)),
            Sequel::Turn { .. } => None,
        }
    }

    /// The goals that held after its turn.
    pub(crate) fn reached(&self) -> &[usize] {
        match &self.sequel {
            Sequel::Turn { reached } => reached,
            Sequel::WhatIf { .. } => &[],
        }
    }
}

impl Moves {
    pub fn last(&self) -> Option<&Played> {
        self.played.last()
    }

    pub fn turns(&self) -> impl DoubleEndedIterator<Item = &Played> {
        self.played.iter().filter(|played| played.outcome().is_none())
    }

    pub fn what_ifs(&self) -> impl Iterator<Item = &Played> {
        self.played.iter().filter(|played| played.outcome().is_some())
    }

    pub fn forget_what_ifs(&mut self) {
        self.played.retain(|played| played.outcome().is_none());
    }

    pub(super) fn add_what_if(
        &mut self,
        start: HistoryPoint,
        action: &Statement,
        named: Option<Move>,
    ) {
        // A move that interrupts the way to an earlier answer shares that answer.
        let span = match self.last().and_then(Played::outcome) {
            Some((span, end)) if end.is_none_or(|end| start.step < end) => up_to(span, start.step),
            _ => Span { from: start.step, probe: None },
        };
        let sequel = Sequel::WhatIf { span, end: None };
        self.played.push(Played { start, statements: vec![action.clone()], named, sequel });
    }

    /// Removes the last move. Returns true if it was made at the outcome of the one before.
    pub(super) fn take_back(&mut self) -> bool {
        let Some(Played { start, .. }) = self.played.pop() else { return false };
        let Some((span, end)) = self.last().and_then(Played::outcome) else { return false };

        // Otherwise the run now ends somewhere on the way to that outcome, which has to be played again.
        if end != Some(start.step) {
            self.set_outcome(up_to(span, start.step), None);
        }
        end == Some(start.step)
    }

    /// Records how far the last move of a detour has been played.
    pub(super) fn set_outcome(&mut self, span: Span, end: Option<u64>) {
        if let Some(last) = self.played.last_mut() {
            last.sequel = Sequel::WhatIf { span, end };
        }
    }
}

/// What is left of a span in a run that ends at this step.
fn up_to(span: Span, step: u64) -> Span {
    Span { probe: span.probe.filter(|probe| *probe <= step), ..span }
}
