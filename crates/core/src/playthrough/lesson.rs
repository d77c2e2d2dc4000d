//! The script of a lesson's part, and what only a lesson can do: its goals, its slider and its saved work.

use super::detour::{Detour, Phase};
use super::moves::Moves;
use super::script::Script;
use super::{Movement, Offer, Pace, Playthrough, Run, Way};
use crate::explain::stall::{Span, Wording, Writer};
use crate::lesson::Control;
use crate::lesson::passage::Kind;
use crate::lesson::player::{LessonPlayer, PlayError, statements};
use crate::lesson::reading::Reading;
use crate::link::Query;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::statement::Statement;
use crate::session::Session;
use crate::session::past::bookmark::Bookmark;
use crate::session::running::simulation::Simulation;

impl<R: Run> Script<R> for Reading {
    fn moves(&self) -> &Moves {
        &self.player.moves
    }

    fn moves_mut(&mut self) -> &mut Moves {
        &mut self.player.moves
    }

    fn next(&mut self, is_presented: bool, run: &mut R) -> Movement<R> {
        if self.has_open_goal() {
            // No key skips a goal, but a remote has no other way to what follows it.
            let block = self.open_goal().filter(|_| is_presented);
            return block.map_or(Movement::None, |block| show_solution(self, block, run));
        }

        let Some(next) = Reading::next(self) else { return Movement::Beyond { is_forward: true } };
        let new_run = self.go_to(next, run);
        Movement::ToStop { new_run, is_played: self.passage().opens_stop }
    }

    fn back(&mut self, run: &mut R) -> Movement<R> {
        match self.at().checked_sub(1) {
            Some(previous) => {
                Movement::ToStop { new_run: self.go_to(previous, run), is_played: false }
            }
            None => Movement::Beyond { is_forward: false },
        }
    }

    /// The part knows its own stop, which it can reach even if the detour came from saved work or from the lab.
    fn return_to(&mut self, _: Option<Bookmark>, run: &mut R) -> Movement<R> {
        Movement::ToStop { new_run: self.return_to_story(run), is_played: false }
    }

    fn way(&self, run: &R) -> Option<Way> {
        let from = self.origin().filter(|_| !self.player.has_strayed(run))?;
        let glides = run.as_session().is_some_and(|run| self.shown().picture_spec(run).is_plain);
        Some(Way { from, pace: Pace::Lesson, glides })
    }

    /// Any other text stands beside its movement from the start.
    fn has_words_on_arrival(&self) -> bool {
        matches!(self.passage().kind, Kind::Answer(_)) || self.has_open_goal()
    }

    fn offer(&self, is_at_goal: bool, run: &R) -> Offer {
        run.as_session().map(|session| offer(self, is_at_goal, session)).unwrap_or_default()
    }

    fn is_at_goal(&self) -> bool {
        Reading::is_at_goal(self)
    }

    fn has_turn(&self) -> bool {
        self.player.has_turn()
    }

    fn attempt(&mut self, action: &Statement, run: &mut R) -> Result<(), Diagnostic> {
        let before = run.point();
        let done = match run.as_session_mut().filter(|_| self.player.has_turn()) {
            Some(session) => self.player.make_move(action, session).map_err(|wrong| wrong.error),
            None => run.act(action),
        };
        if run.point() != before {
            self.begin_goal();
        }
        done
    }
}

fn offer(reading: &Reading, is_at_goal: bool, run: &Session) -> Offer {
    let (player, shown) = (&reading.player, reading.shown());
    let mut offer = Offer { wording: player.lesson().settings.wording, ..Offer::default() };
    if offer.wording == Wording::Technical && shown.shows_latency() {
        offer.wording = Wording::Timed;
    }

    offer.invited = reading.invited_move(run);
    if let Some(invited) = &mut offer.invited {
        invited.label = run.reworded(&invited.label);
    }

    if is_at_goal {
        let lines = player.goals().flat_map(|(_, goal)| statements(&goal.task.solution));
        offer.solution = Some(lines.map(|(_, line)| line.to_string()).collect());
        offer.withheld = Control::ALL
            .into_iter()
            .filter(|control| !reading.controls().contains(control))
            .collect();
        offer.is_in_turns = player.has_turn();
    }

    // A challenge has no form for a request, so its buttons must know what to send, and in whose name.
    if offer.is_in_turns {
        let asked_for = player.next_request(run);
        if let Some(Statement::Request { client, .. }) =
            run.next_write(Writer::default(), asked_for.as_deref())
        {
            offer.writer = client.map(|client| client.text);
        }
        return Offer { asked_for, is_example: true, ..offer };
    }

    let needed = shown.asked_for();
    let example = || {
        if is_at_goal || run.proposers().is_empty() {
            shown.next_write(run)
        } else {
            shown.next_value(run)
        }
    };
    Offer { is_example: needed.is_none(), asked_for: needed.or_else(example), ..offer }
}

fn show_solution<R: Run>(reading: &mut Reading, block: usize, run: &mut R) -> Movement<R> {
    let done = reading.player.show_solution(block, run);
    reading.report(done);
    Movement::InRun(reading.player.goals_from().map(|from| Way::since(from, Pace::Lesson)))
}

impl<R: Run> Playthrough<R> {
    /// Begins with a player that has just entered its part. [`Playthrough::go_to`] then shows a passage.
    pub fn of_lesson(reading: Reading) -> Playthrough<R> {
        Playthrough::new(reading)
    }

    /// The place in the part, if this is a lesson.
    pub fn reading(&self) -> Option<&Reading> {
        self.script()
    }

    /// The same, for what does not touch the run, such as a choice or a hint.
    pub fn reading_mut(&mut self) -> Option<&mut Reading> {
        self.script_mut()
    }

    /// Ends any detour where it is, and then lets the part move.
    fn steer(&mut self, how: impl FnOnce(&mut Reading) -> Movement<R>) -> Movement<R> {
        self.stay();
        self.reading_mut().map_or(Movement::None, how)
    }

    /// Shows a passage, or the open goal before it.
    pub fn go_to(&mut self, index: usize, is_played: bool, run: &mut R) -> Movement<R> {
        self.steer(|reading| Movement::ToStop { new_run: reading.go_to(index, run), is_played })
    }

    /// Forgets all that the reader has done in the part.
    pub fn restart(&mut self) -> Movement<R> {
        self.steer(|reading| Movement::ToStop { new_run: reading.restart(), is_played: false })
    }

    pub fn show_solution(&mut self, block: usize, run: &mut R) -> Movement<R> {
        self.steer(|reading| show_solution(reading, block, run))
    }

    /// Takes an attempt at a goal to another state, as [`LessonPlayer::try_again`] and [`LessonPlayer::rewind`] do.
    pub fn revise(
        &mut self,
        how: impl FnOnce(&mut LessonPlayer, &mut dyn Simulation) -> Result<(), PlayError>,
        run: &mut R,
    ) -> Movement<R> {
        self.steer(|reading| {
            let done = how(&mut reading.player, run);
            reading.report(done);
            Movement::InRun(None)
        })
    }

    /// Brings the text up to date with a run that is not being replayed. `stall` is the reason why the cluster makes no progress, if
    /// the page has found one.
    pub fn follow_lesson(
        &mut self,
        stall: Option<&str>,
        is_playing: bool,
        run: &mut R,
    ) -> Movement<R> {
        let Some(reading) = self.reading() else { return Movement::None };
        let (has_strayed, has_own_run) = (reading.player.has_strayed(run), reading.has_own_run());

        // What a lecturer has tried at a goal is the reader's attempt once the presentation is over.
        if !self.is_presented && self.has_branch() && reading.is_at_goal() {
            self.stay();
        }
        // Stepping back may have undone a detour that has no moves.
        if self.has_left() && !has_strayed && self.undoable() == 0 {
            return self.return_to_script(run);
        }
        // The run may have been changed in the lab.
        if has_strayed
            && !has_own_run
            && !self.has_left()
            && !self.is_presented
            && self.reading_mut().is_some_and(|reading| !reading.begin_goal())
        {
            self.adopt_what_if(run);
        }

        let Some(reading) = self.reading_mut() else { return Movement::None };
        let at = reading.at();
        reading.player.update_goals(run);
        match run.as_session() {
            Some(session) => reading.player.review(session, stall, is_playing),
            None => reading.player.review_without_trials(run),
        }
        reading.catch_up(run);

        // The text that follows a goal is about the run that has reached it.
        if reading.at() != at {
            self.stay();
        }
        Movement::None
    }

    /// Takes a run that has left the script elsewhere for a what-if, with those of its moves that the run still knows.
    fn adopt_what_if(&mut self, run: &R) {
        let Some(stop) = self.reading().map(|reading| reading.player.stop_point().clone()) else {
            return;
        };
        let actions = run.actions_since(stop.at);
        self.detour = Some(Detour::new(stop));

        // Each of them was played until the next one was made.
        let ends = actions.iter().skip(1).map(|(start, _)| start.step).chain([run.position()]);
        for ((start, action), end) in actions.iter().zip(ends) {
            let moves = self.script.moves_mut();
            moves.add_what_if(*start, action, None);
            moves.set_outcome(Span { from: start.step, probe: None }, Some(end));
            self.enter(Phase::Played(None));
        }
    }

    /// The reader's work in a lesson, which is empty as long as they have done nothing.
    pub fn record(&self, run: &R) -> Query {
        self.reading().map(|reading| reading.record(run, self.is_in_what_if())).unwrap_or_default()
    }

    /// Returns to the place in a record of any release, unless it has none.
    pub fn resume(&mut self, record: &Query) -> Movement<R> {
        let resumed = self.reading_mut().and_then(|reading| reading.resume::<R>(record));
        let Some((run, is_in_what_if)) = resumed else { return Movement::None };

        self.stay();
        if is_in_what_if {
            self.adopt_what_if(&run);
        }
        Movement::ToStop { new_run: Some(run), is_played: false }
    }
}

impl Playthrough {
    /// Runs a value of the slider in place of the previous one.
    pub fn slide(&mut self, value: Option<usize>, run: &mut Session) -> Movement<Session> {
        self.steer(|reading| {
            let done = reading.player.slide(value, run);
            reading.report(done);
            Movement::InRun(None)
        })
    }
}
