//! Plays the moves of an excursion to their outcome, and gives the page its words.

use super::{Excursion, Turn};
use crate::web::action::UiAction;
use crate::web::lab::state::LabState;
use quorarium_core::explain::stall::{WhatIf, Wording};
use quorarium_core::session::pacing::watching;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::with_period;

/// The reader is told how much simulated time has passed once it is more than this.
const WORTH_TELLING: Micros = Micros::from_millis(1_500);

const SECOND: Micros = Micros::from_millis(1_000);

/// What the page says about a what-if.
#[derive(Debug, PartialEq)]
pub(crate) struct WhatIfWords {
    pub headline: String,
    pub line: String,
    /// How much time has passed, if that is more than playback has shown. It is empty otherwise.
    pub elapsed: String,
    /// False until the picture has come to the outcome.
    pub is_final: bool,
}

impl LabState {
    /// The last move of a what-if, and its answer once that is known.
    fn last_turn(&self) -> Option<(&Turn, Option<&WhatIf>)> {
        let Excursion::WhatIf(trail, told) = &self.excursion else { return None };
        Some((trail.turns.last()?, told.as_deref()))
    }

    /// Plays the what-if that is waiting, from the step that is shown.
    pub(crate) fn play_what_if(&mut self) {
        let Some((&Turn { mut span, end, .. }, None)) = self.last_turn() else { return };
        let shown = self.run.session().position();

        match end {
            Some(end) => self.run.session_mut().seek(end),
            None => {
                self.apply(UiAction::End);
                self.let_run();
                let (session, asked) = (self.run.session_mut(), self.asked_for.as_deref());
                if self.hands_on.wording == Wording::Timed {
                    span = session.probe_latency(span, asked);
                }
                span = session.play_out(span, asked);
            }
        }

        let session = self.run.session();
        let told = session.what_if(span, self.hands_on.wording);
        if let Excursion::WhatIf(trail, answer) = &mut self.excursion
            && let Some(turn) = trail.turns.last_mut()
        {
            (turn.span, turn.end, *answer) =
                (span, Some(session.position()), Some(Box::new(told.clone())));
        }
        self.sharing.address.forget_moment();
        self.replay_outcome(shown, &told);
    }

    /// Replays the way from a step to the outcome at the present one.
    pub fn replay_outcome(&mut self, from: u64, told: &WhatIf) {
        let skipped = watching::skipped_in_what_if(self.run.session(), from, &told.deciding_steps);
        self.playback.replay_except(skipped, &mut self.run, from);
    }

    pub(crate) fn replay_what_if(&mut self) {
        if let Some((&Turn { start, end: Some(end), .. }, Some(told))) = self.last_turn() {
            let told = told.clone();
            self.playback.end_replay(&mut self.run);
            self.run.session_mut().seek(end);
            self.replay_outcome(start.step, &told);
        }
    }

    /// The answer of the what-if, while the picture shows its outcome.
    pub(crate) fn shown_answer(&self) -> Option<&WhatIf> {
        let (turn, told) = self.last_turn()?;
        told.filter(|_| turn.end == Some(self.run.step()) && !self.playback.is_running())
    }

    /// The words of the what-if, unless the run has moved away from its outcome.
    pub(crate) fn what_if_words(&self) -> Option<WhatIfWords> {
        let (turn, told) = self.last_turn()?;
        let session = self.run.session();
        let elapsed = self.time_since(turn.span.from);

        if let Some(told) = self.shown_answer() {
            let (headline, line) =
                (self.reworded(&told.headline), self.reworded(&told.details.join(" ")));
            return Some(WhatIfWords { headline, line, elapsed, is_final: true });
        }
        if told.is_some() && !self.playback.is_replaying() {
            return None;
        }

        let _names = session.use_display_names();
        let action = turn.action.as_ref().map(|action| action.told(session.world()));
        let action = action.unwrap_or_else(|| tr!("You changed the run").to_string());
        let line = self.reworded(&with_period(&action));
        Some(WhatIfWords {
            headline: tr!("What happens now?").to_string(),
            line,
            elapsed,
            is_final: false,
        })
    }

    /// The simulated time since the move that follows a step, in whole seconds.
    fn time_since(&self, step: u64) -> String {
        let session = self.run.session();
        let passed =
            session.record(step + 1).map(|record| session.now().saturating_sub(record.time));
        match passed {
            Some(passed) if passed >= WORTH_TELLING => {
                let seconds = Micros((passed.0 + SECOND.0 / 2) / SECOND.0 * SECOND.0);
                tr!("{time} later", time = seconds.in_prose())
            }
            _ => String::new(),
        }
    }
}
