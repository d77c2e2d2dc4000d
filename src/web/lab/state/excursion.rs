//! The one way to leave a script, and to come back to it. Stories, lessons, figures and presenter mode all use it.
//!
//! The first move begins a detour, which is a branch of the run, so the author's own branch never changes.

mod record;
#[cfg(test)]
mod tests;
pub(crate) mod what_if;

use super::LabState;
use crate::web::action::UiAction;
use quorarium_core::explain::stall::{Span, WhatIf};
use quorarium_core::session::past::bookmark::{Bookmark, BranchPoint};
use quorarium_core::session::resolving::moves::Move;
use quorarium_engine::sim::history::HistoryPoint;

/// Where the reader is, relative to the author's script.
#[derive(Clone, Default)]
pub(crate) enum Excursion {
    /// The run shows what the author has written. A lab without a script is always in this state.
    #[default]
    OnScript,
    /// A lecturer has acted, and may act again or step before they play the outcome.
    Acting(Trail),
    /// The moves are played to their outcome. The answer is `None` while its code is being downloaded.
    WhatIf(Trail, Option<Box<WhatIf>>),
    /// The lab's own controls have taken the place of the story's. It holds the place to return to.
    InLab(Bookmark),
}

/// The place at which the reader left the script, and their moves since then.
#[derive(Clone)]
pub(crate) struct Trail {
    origin: Bookmark,
    turns: Vec<Turn>,
}

/// One move.
#[derive(Clone)]
struct Turn {
    /// The point to which Undo returns.
    start: HistoryPoint,
    /// The actions that only the inspector offers are not moves.
    action: Option<Move>,
    /// What its answer is about. That includes the earlier moves whose answers were never shown.
    span: Span,
    /// The step at which its answer stands, once it has been played.
    end: Option<u64>,
}

impl Excursion {
    fn trail(&self) -> Option<&Trail> {
        match self {
            Excursion::Acting(trail) | Excursion::WhatIf(trail, _) => Some(trail),
            Excursion::OnScript | Excursion::InLab(_) => None,
        }
    }

    /// The place to return to.
    pub fn origin(&self) -> Option<&Bookmark> {
        match self {
            Excursion::InLab(origin) => Some(origin),
            _ => self.trail().map(|trail| &trail.origin),
        }
    }

    pub fn has_left(&self) -> bool {
        !matches!(self, Excursion::OnScript)
    }

    /// True if the reader has made moves that Undo can take back.
    pub fn has_moves(&self) -> bool {
        self.trail().is_some_and(|trail| !trail.turns.is_empty())
    }

    pub fn is_what_if(&self) -> bool {
        matches!(self, Excursion::WhatIf(..))
    }

    pub fn awaits_outcome(&self) -> bool {
        matches!(self, Excursion::WhatIf(_, None))
    }

    /// Makes the place to return to follow a branch to its new name.
    pub fn follow_rename(&mut self, old: &str, new: &str) {
        if let Excursion::InLab(origin)
        | Excursion::Acting(Trail { origin, .. })
        | Excursion::WhatIf(Trail { origin, .. }, _) = self
            && origin.branch == old
        {
            origin.branch = new.to_string();
        }
    }
}

impl LabState {
    /// True if the story's captions and its bar take the place of the lab's own. An embed has no lab to go to, so it shows the
    /// lab's controls in a what-if too.
    pub(crate) fn is_reading(&self) -> bool {
        self.reader.is_on()
            && match self.excursion {
                Excursion::OnScript => true,
                Excursion::Acting(_) | Excursion::WhatIf(..) => !self.sharing.is_embedded,
                Excursion::InLab(_) => false,
            }
    }

    /// True if the run is no longer the author's, so that the author's words do not describe it.
    pub(crate) fn has_departed(&self) -> bool {
        self.run.bookmark.is_some() || self.run.departure.is_some()
    }

    /// True while a lecturer tries something that the script does not have.
    pub(crate) fn is_lecturers_detour(&self) -> bool {
        self.view_options.is_presenting && self.excursion.trail().is_some()
    }

    /// Performs a reader's line, and plays its outcome. Returns false if the line has not changed the run.
    pub(crate) fn try_out(&mut self, line: String) -> bool {
        let before = self.excursion.clone();
        let moves = |state: &LabState| state.excursion.trail().map_or(0, |trail| trail.turns.len());
        let known = moves(self);
        self.leave();
        self.apply(UiAction::Statement(line));
        if moves(self) <= known {
            self.excursion = before;
            return false;
        }

        (self.view_options.panel, self.view_options.selected) = (None, None);
        self.play_out();
        true
    }

    /// Remembers the present place, unless the reader has left the script already.
    fn leave(&mut self) {
        if self.excursion.trail().is_none() {
            let origin = self.excursion.origin().cloned().unwrap_or_else(|| self.run.place());
            self.excursion = Excursion::Acting(Trail { origin, turns: Vec::new() });
        }
    }

    /// Starts a detour if the next action would otherwise extend the script. Returns the name of its branch.
    pub(super) fn protect_script(&mut self) -> Option<String> {
        let run = &mut self.run;
        // At an earlier step, an action starts a branch anyway. But a move needs one that Undo can leave.
        let would_extend =
            run.departure.is_none() && run.session().position() == run.session().last_step();
        let is_needed = self.view_options.is_presenting
            || self.excursion.trail().is_some()
            || (self.excursion.has_left() && would_extend);
        if is_needed && run.bookmark.is_none() { run.begin_detour() } else { None }
    }

    /// Takes note of an action that has changed the run, which was at `start` before it.
    pub(super) fn note_move(&mut self, start: HistoryPoint, action: Option<Move>) {
        let mut trail = match (self.excursion.trail(), &self.run.bookmark) {
            (Some(trail), _) => trail.clone(),
            (None, Some(origin)) if self.view_options.is_presenting => {
                Trail { origin: origin.clone(), turns: Vec::new() }
            }
            (None, _) => return,
        };

        let unanswered =
            trail.turns.last().filter(|turn| turn.end.is_none_or(|end| start.step < end));
        let span = match unanswered {
            Some(turn) => up_to(turn.span, start.step),
            None => Span { from: start.step, probe: None },
        };
        trail.turns.push(Turn { start, action, span, end: None });
        self.excursion = Excursion::Acting(trail);
    }

    /// Asks for the outcome of the moves so far. The page then downloads the code that plays it.
    pub(crate) fn play_out(&mut self) {
        let Some(mut trail) = self.excursion.trail().cloned() else { return };
        self.pause();
        self.playback.leave_replay(&mut self.run);

        // A lecturer may have stepped beyond an outcome, or may present a run whose moves are not known.
        let here = HistoryPoint::of(self.run.session().world());
        if trail.turns.is_empty() {
            let span = Span { from: trail.origin.step.min(here.step), probe: None };
            let start = HistoryPoint::of(&self.run.session().history().world_at(span.from));
            trail.turns.push(Turn { start, action: None, span, end: None });
        }
        if let Some(turn) = trail.turns.last_mut() {
            turn.end.take_if(|end| *end < here.step);
        }
        self.excursion = Excursion::WhatIf(trail, None);
    }

    /// Leaves the moves as they are, because the code that would play them could not be downloaded.
    pub(crate) fn give_up_outcome(&mut self) {
        if let Excursion::WhatIf(trail, None) = &self.excursion {
            self.excursion = Excursion::Acting(trail.clone());
        }
    }

    /// Takes back the last move. After the first one, that leads back to the script.
    pub(crate) fn undo(&mut self) {
        let Some(mut trail) = self.excursion.trail().cloned().filter(|trail| trail.turns.len() > 1)
        else {
            return self.go_back();
        };
        let Some((undone, previous)) = trail.turns.pop().zip(trail.turns.last_mut()) else {
            return;
        };

        // The run goes on from a new branch, because playing on would otherwise replay the move.
        self.playback.end_replay(&mut self.run);
        let point = BranchPoint { branch: self.run.place().branch, at: undone.start };
        if let Err(problem) = self.run.session_mut().branch_from(&point, "detour") {
            return self.refusal = problem.message;
        }
        self.run.forget_after(0);
        self.playback.stop_at(&mut self.run);
        self.sharing.address.forget_moment();
        self.view_options.forget_targets();

        let was_answered = previous.end == Some(undone.start.step);
        if !was_answered {
            (previous.span, previous.end) = (up_to(previous.span, undone.start.step), None);
        }
        self.excursion = Excursion::Acting(trail);
        if was_answered || !self.view_options.is_presenting {
            self.play_out();
        }
    }

    /// Returns to the place at which the reader left the script.
    pub(crate) fn go_back(&mut self) {
        self.playback.end_replay(&mut self.run);
        let origin = std::mem::take(&mut self.excursion).origin().cloned();
        if let Some(origin) = origin.or(self.run.bookmark.clone()) {
            self.apply(UiAction::go_to(&origin));
        }
        (self.view_options.panel, self.view_options.sheet) = (None, None);
    }

    /// Takes the present run as the script's own, as when a lesson has moved on, or a reader has switched to another branch.
    pub(crate) fn stay(&mut self) {
        self.run.bookmark = None;
        if self.excursion.trail().is_some() {
            self.excursion = Excursion::OnScript;
        }
    }

    /// Puts the lab's own controls in place of the story's.
    pub(crate) fn open_in_lab(&mut self) {
        let origin =
            self.excursion.origin().or(self.run.bookmark.as_ref()).or(self.run.departure.as_ref());
        self.excursion = Excursion::InLab(origin.cloned().unwrap_or_else(|| self.run.place()));
    }

    /// Lets a presentation go on from wherever the run is. It has no lab, so a changed run becomes a detour.
    pub(crate) fn hand_over_to_presenter(&mut self) {
        if self.excursion.trail().is_some() {
            return;
        }

        let left = std::mem::take(&mut self.excursion).origin().cloned();
        let origin = left.or(self.run.bookmark.clone()).or(self.run.departure.clone());
        if let Some(origin) = origin.filter(|_| self.has_departed()) {
            self.run.bookmark = Some(origin.clone());
            self.excursion = Excursion::Acting(Trail { origin, turns: Vec::new() });
        }
    }

    /// Lets the cluster run by itself, although a script has moved its messages and timers by hand.
    pub(crate) fn let_run(&mut self) {
        // These statements are not the reader's moves.
        let excursion = self.excursion.clone();
        for statement in self.run.session().unstaging() {
            self.apply(UiAction::Statement(statement));
        }
        if excursion.has_left() {
            self.excursion = excursion;
        }
    }
}

/// What is left of a span in a run that ends at this step.
fn up_to(span: Span, step: u64) -> Span {
    Span { probe: span.probe.filter(|probe| *probe <= step), ..span }
}
