//! The reader's place in a part, and the ways from one passage to another.
//!
//! Going back plays the script again from the start of the part, so a passage has the same picture however the reader comes to it.

mod asked;
mod record;
mod released;
mod text;

pub use text::Heading;

use super::Control;
use super::passage::{Kind, Passage, linked};
use super::player::{LessonPlayer, Pending, PlayError};
use crate::link::Query;
use crate::playthrough::{Origin, Run};
use crate::scenario::invitation::Invitation;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::resolving::moves::InvitedMove;
use crate::session::running::simulation::Simulation;
use quorarium_engine::protocol::time::Micros;

/// A part of a lesson, and how far the reader has read it.
///
/// A method that returns a run has had to start again, and its caller must replace the old run with that one.
#[derive(Clone, Debug)]
pub struct Reading {
    /// The script, which may be ahead of the text. Call [`Reading::catch_up`] after changing it.
    pub player: LessonPlayer,
    /// Why the last action failed.
    pub problem: String,
    shown: LessonPlayer,
    passages: Vec<Passage>,
    /// The index of the latest passage that is shown.
    at: usize,
    /// Where the movement to each passage began, once it has been played.
    origins: Vec<Option<Origin>>,
    answers: Vec<Answer>,
    /// The reader's work on the goals or the slider, while they look back at an earlier passage.
    attempt: Option<Query>,
    /// The number of goals that the solution reaches.
    solved: usize,
    solution: Option<String>,
}

/// The reader's choice at the question in a block.
#[derive(Clone, Copy, Debug)]
struct Answer {
    block: usize,
    choice: usize,
}

impl Reading {
    /// Begins with a player that has just entered its part. [`Reading::go_to`] then shows a passage.
    pub fn new(player: LessonPlayer) -> Reading {
        let passages = player.lesson().passages(player.part());
        Reading {
            shown: player.up_to(passages[0].end),
            player,
            problem: String::new(),
            origins: vec![None; passages.len()],
            passages,
            at: 0,
            answers: Vec::new(),
            attempt: None,
            solved: 0,
            solution: None,
        }
    }

    /// The player as far as the text has come.
    pub fn shown(&self) -> &LessonPlayer {
        &self.shown
    }

    pub fn passages(&self) -> &[Passage] {
        &self.passages
    }

    /// The index of the latest passage that is shown.
    pub fn at(&self) -> usize {
        self.at
    }

    pub fn passage(&self) -> Passage {
        self.passages[self.at]
    }

    /// The index of the first passage of the present stop.
    pub fn stop_start(&self) -> usize {
        self.passages[..=self.at].iter().rposition(|passage| passage.opens_stop).unwrap_or(0)
    }

    /// The passages that are on the screen.
    pub fn stop(&self) -> &[Passage] {
        &self.passages[self.stop_start()..=self.at]
    }

    /// The index of the passage that an address names with `?stop=`.
    pub fn linked(&self, number: usize) -> usize {
        linked(&self.player.lesson().parts[self.player.part()], &self.passages, number)
    }

    /// The passage that Continue leads to, unless the part is over or waits for a goal.
    pub fn next(&self) -> Option<usize> {
        Some(self.at + 1).filter(|next| *next < self.passages.len() && !self.has_open_goal())
    }

    /// Where the movement to the present stop began, unless the reader has caused it.
    pub fn origin(&self) -> Option<Origin> {
        self.origins[self.stop_start()]
    }

    pub fn has_open_goal(&self) -> bool {
        self.passage().kind == Kind::Goals && self.shown.pending() == Pending::Goals
    }

    /// The block of the first goal that is shown and not reached.
    pub fn open_goal(&self) -> Option<usize> {
        self.shown.goals().find(|(_, goal)| !goal.is_reached).map(|(block, _)| block)
    }

    /// True at the stop that tells the reader that they have reached a goal.
    pub fn follows_goal(&self) -> bool {
        self.passages[..self.stop_start()].last().is_some_and(|last| last.kind == Kind::Goals)
    }

    /// The buttons that the reader may use on the cluster. A goal that has been reached takes them away.
    pub fn controls(&self) -> &[Control] {
        let is_over = self.follows_goal() && self.player.pending() != Pending::Goals;
        if is_over || (self.is_done() && self.solved > 0) { &[] } else { self.shown.controls() }
    }

    /// The move that the present stop hands to the reader. Continue makes it too.
    pub fn invited_move(&self, session: &Session) -> Option<InvitedMove> {
        let (invitation, statement) = self.invitation(session)?;
        InvitedMove::new(invitation, &statement, session)
    }

    /// The same as its author wrote it, on either kind of simulation.
    pub fn invitation(&self, run: &dyn Simulation) -> Option<(Invitation, Statement)> {
        let is_last_passage =
            self.next().is_some_and(|next| !self.player.has_come_to(&self.passages[next]));
        let is_open = is_last_passage && self.player.is_at_stop(run);
        is_open.then(|| self.player.invitation())?
    }

    /// True from a goal or a slider on, where the run is the reader's own.
    pub fn has_own_run(&self) -> bool {
        self.is_own_run(self.at)
    }

    /// True if the reader has seen and done everything in the part.
    pub fn is_done(&self) -> bool {
        self.at + 1 == self.passages.len() && self.shown.is_done()
    }

    /// The number of goals that the reader has reached.
    pub fn solved(&self) -> usize {
        self.solved
    }

    /// The file with the actions that reached those goals, unless a solution was shown.
    pub fn solution(&self) -> Option<&str> {
        self.solution.as_deref()
    }

    /// Shows a passage, or the open goal before it.
    #[must_use]
    pub fn go_to<R: Run>(&mut self, index: usize, run: &mut R) -> Option<R> {
        let index = index.min(self.passages.len() - 1);
        let keeps_run = self.has_own_run() && self.is_own_run(index);
        let is_on_the_way =
            self.player.is_at_stop(run) && !self.player.has_passed(&self.passages[index]);

        let mut new_run = None;
        if self.is_own_run(index) {
            new_run = self.attempt.take().and_then(|attempt| self.take_up(&attempt));
        }
        if new_run.is_none() && !keeps_run && !is_on_the_way {
            self.put_aside_attempt(run);
            new_run = self.enter();
        }

        self.play_to(index, new_run.as_mut().unwrap_or(run));
        new_run
    }

    /// Forgets all that the reader has done in the part.
    #[must_use]
    pub fn restart<R: Run>(&mut self) -> Option<R> {
        (self.answers, self.attempt) = (Vec::new(), None);
        let mut run = self.enter()?;
        self.play_to(0, &mut run);
        Some(run)
    }

    /// Picks an answer to the question that is shown. It can be changed until the run goes on.
    pub fn choose(&mut self, choice: usize) {
        if let Kind::Question(block) = self.passage().kind {
            self.answers.retain(|answer| answer.block != block);
            self.answers.push(Answer { block, choice });
            self.player.choose(choice);
            self.show();
        }
    }

    /// Follows an action on the cluster. A reader who acts while only text lies before a goal has begun that goal. Returns false
    /// if there is none.
    pub fn begin_goal(&mut self) -> bool {
        if let Some(goal) = self.goal_ahead().filter(|_| !self.has_open_goal()) {
            self.at = goal;
            self.show();
        }
        self.has_open_goal()
    }

    /// True if a goal is open, or only text lies before it.
    pub fn is_at_goal(&self) -> bool {
        self.has_open_goal() || self.goal_ahead().is_some()
    }

    /// The passage of a goal that only text separates from the present one.
    fn goal_ahead(&self) -> Option<usize> {
        let is_ready = |index: &usize| {
            let passage = &self.passages[*index];
            passage.kind == Kind::Goals && self.player.has_come_to(passage)
        };
        (self.at + 1..self.passages.len()).find(is_ready).filter(|_| self.attempt.is_none())
    }

    /// Returns to the state that the present passage describes.
    #[must_use]
    pub fn return_to_story<R: Run>(&mut self, run: &mut R) -> Option<R> {
        if !self.has_own_run() {
            return self.go_to(self.at, run);
        }

        // A slider keeps its value, which has to be run again from the stop.
        let mut returned = self.player.return_to_stop(run);
        if let Some(((value, _), session)) = self.player.slid().zip(run.as_session_mut()) {
            returned = returned.and(self.player.slide(Some(value), session));
        }
        let new_run = self.go_to(self.at, run);
        self.report(returned);
        new_run
    }

    /// Brings the text up to date with the player. Reaching the open goals leads on to the next stop.
    pub fn catch_up(&mut self, run: &dyn Simulation) {
        let reached = self.player.goals().filter(|(_, goal)| goal.is_reached).count();
        if std::mem::replace(&mut self.solved, reached) != reached {
            self.solution = self.player.solution(run).filter(|_| reached > 0);
        }

        let had_open_goal = self.has_open_goal();
        self.show();
        if had_open_goal && !self.has_open_goal() {
            self.at += 1;
            self.show();
        }
    }

    /// Keeps the error of an action for the reader to see, or clears the last one.
    pub fn report(&mut self, outcome: Result<(), PlayError>) {
        self.problem = outcome.err().map(|wrong| wrong.error.message).unwrap_or_default();
    }

    fn is_own_run(&self, index: usize) -> bool {
        let is_task = |passage: &Passage| matches!(passage.kind, Kind::Goals | Kind::Slider);
        self.passages[..=index].iter().any(is_task)
    }

    /// Returns to the start of the part, on a new run.
    fn enter<R: Run>(&mut self) -> Option<R> {
        match LessonPlayer::enter_on(self.player.lesson().clone(), self.player.part()) {
            Ok((player, run)) => {
                (self.player, self.solved, self.solution) = (player, 0, None);
                Some(run)
            }
            Err(wrong) => {
                self.report(Err(wrong));
                None
            }
        }
    }

    /// Plays the script as far as a passage, or until a goal is open or the script fails.
    fn play_to(&mut self, index: usize, run: &mut impl Run) {
        self.problem.clear();

        // The first stop may have messages in flight, which start from where they were sent.
        self.origins[0].get_or_insert(Origin { position: run.point().at.step, time: Micros::ZERO });
        self.at = 0;
        for next in 0..=index {
            let (passage, before) = (self.passages[next], run.point());
            let origin = Origin { position: before.at.step, time: run.time() };
            let played = self.advance_to(&passage, run);
            if run.point() != before && next > 0 {
                self.origins[next] = Some(origin);
            }

            if played.is_err() {
                self.report(played);
            }
            if !self.player.has_come_to(&passage) {
                break;
            }
            self.at = next;
        }
        self.show();
    }

    fn advance_to(&mut self, passage: &Passage, run: &mut dyn Simulation) -> Result<(), PlayError> {
        while let Pending::Moves(block) | Pending::Question(block) = self.player.pending() {
            if let Some(answer) = self.answers.iter().find(|answer| answer.block == block) {
                self.player.choose(answer.choice);
            }
            if self.player.has_come_to(passage) {
                break;
            }
            self.player.go_on(run)?;
        }
        Ok(())
    }

    fn show(&mut self) {
        self.shown = self.player.up_to(self.passage().end);
    }
}
