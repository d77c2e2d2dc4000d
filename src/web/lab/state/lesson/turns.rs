//! What the reader's actions mean at a goal that is played in turns.

use crate::web::action::{Commands, Sheet, UiAction};
use crate::web::lab::state::sharing::LabTask;
use crate::web::lab::state::suggestions::repairs;
use crate::web::lab::state::{LabState, input};
use crate::web::pace::Speed;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::playthrough::{Movement, Pace, Way};
use quorarium_core::scenario::statement::Statement;
use quorarium_core::session::typed_line::READER;
use quorarium_engine::translation::tr;

/// Turns are animated three times as fast as a lesson, because the reader waits for one after every move.
pub(super) const SPEED: Speed = Speed(12);

impl LabState {
    /// Carries out an action that has its own meaning in turns. Returns false for any other action.
    pub(super) fn act_in_turns(&mut self, action: &UiAction) -> bool {
        match input::resolve(self, action.clone()) {
            Some(UiAction::Statement(line)) if self.is_foreign_move(&line) => {
                self.refusal = tr!("That move is not part of this challenge.").into();
            }
            Some(UiAction::Statement(line)) => return self.make_move(&line),
            Some(UiAction::Open(Target::Message(number))) if self.delivers_at_click(number) => {
                return self.make_move(&format!("deliver #{number}"));
            }
            Some(_) if matches!(LabTask::of(action), Some(LabTask::HealEverything)) => {
                self.finish_turn();
                for (_, line) in repairs(&self.run.shown.scene) {
                    self.make_move(&line);
                }
            }
            Some(UiAction::StepBy(..0)) if self.playthrough.undoable() > 0 => self.go_back(),
            // A bubble has to offer what is possible after the turn, because that is when its move is made.
            Some(UiAction::Open(Target::Node(_) | Target::Client(_))) => {
                self.finish_turn();
                return !self.playthrough.is_in_turns();
            }
            // Only a move lets time pass.
            Some(UiAction::StepBy(_) | UiAction::TogglePlay | UiAction::Skip)
            | Some(UiAction::Headline(_))
                if self.reading().has_open_goal() =>
            {
                self.finish_turn()
            }
            _ => return false,
        }
        true
    }

    /// True for a move that the challenge has no button for, which a key or a search could still make.
    fn is_foreign_move(&self, line: &str) -> bool {
        let session = self.run.session();
        let mut nodes = session.world().cluster().nodes();
        let is_election = nodes.any(|node| session.oracles_choice(node).as_deref() == Some(line));
        self.moves_of(line).is_some() && !is_election && !self.offer.permits(line)
    }

    /// The statements of a line, if all of them are actions.
    fn moves_of(&self, line: &str) -> Option<Vec<Statement>> {
        let read = (READER.get()?.read_line)(self.run.session(), line, false);
        read.ok().filter(|moves| moves.iter().all(Statement::is_action))
    }

    /// Skips the rest of the animation. The turn that it shows may reach the goal.
    fn finish_turn(&mut self) {
        self.apply(UiAction::End);
        self.follow_lesson();
    }

    /// Makes the moves of a line, and animates their turns. Returns false if the line is not made of moves.
    pub(super) fn make_move(&mut self, line: &str) -> bool {
        let Some(moves) = self.moves_of(line) else { return false };
        self.finish_turn();
        if !self.playthrough.is_in_turns() {
            return true;
        }

        let (from, run) = (self.run.step(), self.run.session_mut());
        let made = moves.iter().try_for_each(|action| self.playthrough.act(action, run));
        self.refusal = made.err().map(|error| error.message).unwrap_or_default();

        // The picture is uncovered, but a node that was selected with a key stays selected.
        let (bubble, options) = (self.bubble(), &mut self.view_options);
        options.selected.take_if(|target| Some(*target) == bubble || target.message().is_some());
        options.sheet.take_if(|sheet| *sheet != Sheet::Messages);
        options.panel = None;
        self.show_movement(Movement::InRun(Some(Way::since(from, Pace::Lesson))));
        true
    }
}
