//! The position in a story, as presenter mode kept it before the lab had a story reader.

use quorarium_core::language::lookup;
use quorarium_core::session::Session;

/// A note, where it stands, and what only the lecturer is to know there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// Its step.
    pub step: u64,
    /// The note.
    pub note: String,
    /// The asides up to the next note.
    pub asides: Vec<String>,
}

/// The stops of the present branch, and the one that is shown.
#[derive(Default)]
pub struct Story {
    stops: Vec<Stop>,
    /// Several notes may stand at one step, so the step alone does not say.
    at: usize,
}

impl Story {
    /// Follows a session, wherever it has gone.
    pub fn follow(&mut self, session: &Session) {
        let translated = |text: &&str| lookup(text).to_string();
        let stops = session.stops().into_iter().map(|stop| Stop {
            step: stop.step,
            note: translated(&stop.note),
            asides: stop.asides.iter().map(translated).collect(),
        });
        self.stops = stops.collect();
        let step = session.position();
        if self.stops.get(self.at).is_none_or(|stop| stop.step != step) {
            let first = self.stops.iter().position(|stop| stop.step == step);
            self.at =
                first.or_else(|| self.stops.iter().rposition(|stop| stop.step < step)).unwrap_or(0);
        }
    }

    /// True if it has no notes.
    pub fn is_empty(&self) -> bool {
        self.stops.is_empty()
    }

    /// The stop whose note stands over a step; none before the first.
    pub fn present(&self, step: u64) -> Option<&Stop> {
        self.stops.get(self.at).filter(|stop| stop.step <= step)
    }

    /// The stop that the next click leads to.
    pub fn ahead(&self, step: u64) -> Option<&Stop> {
        self.stops.get(self.at + usize::from(self.present(step).is_some()))
    }

    /// A click forward: the step of the next stop, and after the last one the end.
    pub fn next(&mut self, step: u64, last: u64) -> u64 {
        let Some(next) = self.ahead(step).map(|stop| stop.step) else { return last };
        self.at += usize::from(self.present(step).is_some());
        next
    }

    /// A click back: the step of the stop before this moment, and before the first one the start.
    pub fn previous(&mut self, step: u64) -> u64 {
        match self.present(step).map(|stop| stop.step) {
            Some(here) if here < step => here,
            Some(_) if self.at > 0 => {
                self.at -= 1;
                self.stops[self.at].step
            }
            _ => 0,
        }
    }
}

/// The most steps that are searched for the outcome of a detour.
const ACT_STEPS: usize = 200;

/// Lets a detour go on by itself up to its next election, commit or breach. False, and back where it was, if there is none soon.
#[deprecated(
    note = "it stops at the first news, whereas presenter mode plays a detour until the cluster has settled"
)]
pub fn go_to_outcome(session: &mut Session) -> bool {
    let from = session.position();
    for _ in 0..ACT_STEPS {
        if !session.step() {
            break;
        }
        if session
            .record(session.position())
            .is_some_and(|record| record.elected || record.committed || record.broke)
        {
            return true;
        }
    }
    session.seek(from);
    false
}
