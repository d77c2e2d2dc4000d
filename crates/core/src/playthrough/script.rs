//! What a playthrough asks of a story or a lesson, and the movements that it hands to the page.

use super::moves::Moves;
use super::{Offer, Run};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::pacing::watching;
use crate::session::past::bookmark::Bookmark;
use quorarium_engine::protocol::time::Micros;
use std::any::Any;
use std::ops::Range;

/// What the page has to show after a click.
pub enum Movement<R> {
    None,
    Refused(String),
    /// The script has no further stop in this direction.
    Beyond {
        is_forward: bool,
    },
    /// The reader is at a stop. If the script had to start again for that, `new_run` replaces the page's run.
    ToStop {
        new_run: Option<R>,
        is_played: bool,
    },
    /// The run has changed, but the reader's place has not. The page plays this way, if there is one.
    InRun(Option<Way>),
}

/// The state from which a movement starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    /// A step, or a time in Multi-Raft.
    pub position: u64,
    pub time: Micros,
}

/// A movement that ends at the run's present position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Way {
    pub from: Origin,
    pub pace: Pace,
    /// True if the messages in flight travel on after the last step, to where a plain picture shows them.
    pub glides: bool,
}

/// What decides which steps of a way are worth watching.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pace {
    Story,
    Lesson,
    /// The steps that have decided a what-if.
    Outcome(Vec<u64>),
}

impl Way {
    pub fn since(position: u64, pace: Pace) -> Way {
        Way { from: Origin { position, time: Micros::ZERO }, pace, glides: false }
    }

    /// The stretches that playback fast-forwards.
    pub fn skipped(&self, run: &Session) -> Vec<Range<u64>> {
        match &self.pace {
            Pace::Story => watching::skipped_in_story(run, self.from.position).0,
            Pace::Lesson => watching::skipped_in_lesson(run, self.from.position),
            Pace::Outcome(deciding) => {
                watching::skipped_in_what_if(run, self.from.position, deciding)
            }
        }
    }
}

/// The author's stops, and the reader's place among them. The defaults are those of a run without any.
pub(super) trait Script<R: Run>: Any {
    /// The reader's moves. They are kept with the script, because a challenge judges its goals by them.
    fn moves(&self) -> &Moves;
    fn moves_mut(&mut self) -> &mut Moves;

    fn next(&mut self, _is_presented: bool, _run: &mut R) -> Movement<R> {
        Movement::Beyond { is_forward: true }
    }

    fn back(&mut self, _run: &mut R) -> Movement<R> {
        Movement::Beyond { is_forward: false }
    }

    /// Ends a detour that began at `origin`.
    fn return_to(&mut self, origin: Option<Bookmark>, run: &mut R) -> Movement<R> {
        match origin.map(|origin| run.act(&origin.statement())) {
            Some(Ok(())) => Movement::ToStop { new_run: None, is_played: false },
            Some(Err(problem)) => Movement::Refused(problem.message),
            None => Movement::None,
        }
    }

    /// The movement that leads to the present stop.
    fn way(&self, _run: &R) -> Option<Way> {
        None
    }

    /// True if the words of the present stop appear only once the picture has arrived there.
    fn has_words_on_arrival(&self) -> bool {
        true
    }

    fn offer(&self, _is_at_goal: bool, _run: &R) -> Offer {
        Offer::default()
    }

    /// True if a goal is open, or only text lies before it.
    fn is_at_goal(&self) -> bool {
        false
    }

    fn has_turn(&self) -> bool {
        false
    }

    /// Performs an action at a goal.
    fn attempt(&mut self, action: &Statement, run: &mut R) -> Result<(), Diagnostic> {
        run.act(action)
    }
}

#[derive(Default)]
pub(super) struct NoScript(Moves);

impl Script<Session> for NoScript {
    fn moves(&self) -> &Moves {
        &self.0
    }

    fn moves_mut(&mut self) -> &mut Moves {
        &mut self.0
    }
}
