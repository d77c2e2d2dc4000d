//! A goal that is played in turns: what the reader's actions mean there, and the line that says what a move did.

use super::LabLesson;
use crate::web::action::{Commands, Sheet, UiAction};
use crate::web::lab::state::input;
use crate::web::lab::state::sharing::LabTask;
use crate::web::lab::state::suggestions::repairs;
use crate::web::pace::Speed;
use quorarium_core::explain::stall::Writer;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::session::typed_line::READER;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::with_period;

/// Turns are animated three times as fast as a lesson, because the reader waits for one after every move.
pub(super) const SPEED: Speed = Speed(12);

/// The line below the goal. It is kept, because finding its words takes too long for every frame.
#[derive(Default)]
pub(super) struct TurnLine {
    pub words: String,
    /// The step and the fingerprint of the state whose outcome the words include.
    about: Option<(u64, u64)>,
}

impl LabLesson {
    pub(crate) fn is_in_turns(&self) -> bool {
        self.part.reading.player.has_turn() && self.part.reading.is_at_goal()
    }

    pub(super) fn can_undo_move(&self) -> bool {
        self.is_in_turns() && self.part.reading.player.has_moves()
    }

    /// Carries out an action that has its own meaning in turns. Returns false for any other action.
    pub(super) fn act_in_turns(&mut self, action: &UiAction) -> bool {
        match input::resolve(&self.lab.state, action.clone()) {
            Some(UiAction::Statement(line)) if self.is_foreign_move(&line) => {
                self.lab.state.refusal = tr!("That move is not part of this challenge.").into();
            }
            Some(UiAction::Statement(line)) => return self.make_move(&line),
            Some(UiAction::Open(Target::Message(number))) if self.delivers_at_click(number) => {
                return self.make_move(&format!("deliver #{number}"));
            }
            Some(_) if matches!(LabTask::of(action), Some(LabTask::HealEverything)) => {
                self.finish_turn();
                for (_, line) in repairs(&self.lab.state.run.shown.scene) {
                    self.make_move(&line);
                }
            }
            Some(UiAction::StepBy(..0)) if self.can_undo_move() => self.undo_move(),
            // A bubble has to offer what is possible after the turn, because that is when its move is made.
            Some(UiAction::Open(Target::Node(_) | Target::Client(_))) => {
                self.finish_turn();
                return !self.is_in_turns();
            }
            // Only a move lets time pass.
            Some(UiAction::StepBy(_) | UiAction::TogglePlay | UiAction::Skip)
            | Some(UiAction::Headline(_))
                if self.part.reading.has_open_goal() =>
            {
                self.finish_turn()
            }
            _ => return false,
        }
        true
    }

    /// True for a move that the challenge has no button for, which a key or a search could still make.
    fn is_foreign_move(&self, line: &str) -> bool {
        let (state, session) = (&self.lab.state, self.lab.state.run.session());
        let mut nodes = session.world().cluster().nodes();
        let is_election = nodes.any(|node| session.oracles_choice(node).as_deref() == Some(line));
        self.moves_of(line).is_some() && !is_election && !state.hands_on.permits(line)
    }

    /// The statements of a line, if all of them are actions.
    fn moves_of(&self, line: &str) -> Option<Vec<Statement>> {
        let read = (READER.get()?.read_line)(self.lab.state.run.session(), line, false);
        read.ok().filter(|moves| moves.iter().all(Statement::is_action))
    }

    /// Skips the rest of the animation. The turn that it shows may reach the goal.
    fn finish_turn(&mut self) {
        self.lab.state.apply(UiAction::End);
        self.follow_run();
    }

    /// Makes the moves of a line, and animates their turns. Returns false if the line is not made of moves.
    pub(super) fn make_move(&mut self, line: &str) -> bool {
        let Some(moves) = self.moves_of(line) else { return false };

        self.finish_turn();
        if !self.is_in_turns() {
            return true;
        }
        let (reading, state) = (&mut self.part.reading, &mut self.lab.state);
        if !reading.has_open_goal() {
            reading.follow_action();
        }

        let (from, run) = (state.run.step(), state.run.session_mut());
        let made = moves.iter().try_for_each(|action| reading.player.make_move(action, run));
        state.refusal = made.err().map(|wrong| wrong.error.message).unwrap_or_default();
        self.show_turn(from);
        true
    }

    pub(super) fn undo_move(&mut self) {
        let (reading, state) = (&mut self.part.reading, &mut self.lab.state);
        state.apply(UiAction::End);
        let undone = reading.player.undo(state.run.session_mut());
        reading.report(undone);

        state.view_options.selected = None;
        self.show_turn(self.lab.state.run.session().position());
    }

    /// Uncovers the picture, and animates the run from a step. A node that was selected with a key stays selected.
    fn show_turn(&mut self, from: u64) {
        let state = &mut self.lab.state;
        let (bubble, options) = (state.bubble(), &mut state.view_options);
        options.selected.take_if(|target| Some(*target) == bubble || target.message().is_some());
        options.sheet.take_if(|sheet| *sheet != Sheet::Messages);
        options.panel = None;

        self.glide = None;
        state.playback.replay_lesson(&mut state.run, from);
    }

    /// Chooses what the buttons write or propose next, and in whose name.
    pub(super) fn choose_request(&mut self) {
        let state = &mut self.lab.state;
        let session = state.run.session();
        state.asked_for = self.part.reading.player.next_request(session);
        state.is_example = true;

        let write = session.next_write(Writer::default(), state.asked_for.as_deref());
        if let Some(Statement::Request { client, .. }) = write {
            state.hands_on.writer = client.map(|client| client.text);
        }
    }

    /// Names the move at once, and adds its outcome when the picture has come to that.
    pub(super) fn describe_turn(&mut self) {
        let (state, player) = (&self.lab.state, &self.part.reading.player);
        let here = Some((state.run.step(), state.run.shown.fingerprint));
        if self.turn_line.about == here && !self.is_replaying() {
            return;
        }

        let Some((told, from)) = player.shown_move(state.run.session()) else {
            return self.turn_line = TurnLine::default();
        };

        let words = if self.is_replaying() { None } else { self.outcome(&told, from) };
        let about = here.filter(|_| words.is_some());
        let words = state.reworded(&words.unwrap_or_else(|| with_period(&told)));
        self.turn_line = TurnLine { words, about };
    }

    /// A what-if describes a cluster that has settled. If the reader delivers each message, the step's own words are more exact.
    fn outcome(&self, told: &str, from: u64) -> Option<String> {
        let shown = &self.lab.state.run.shown;
        if shown.scene.network_manual {
            return Some(shown.words().0.to_string());
        }
        let changes = self.lab.changes_since(from)?;
        let sentences = [with_period(told), changes.headline].into_iter();
        Some(Vec::from_iter(sentences.chain(changes.details.into_iter().next())).join(" "))
    }
}
