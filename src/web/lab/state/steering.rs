//! Passes Next, Back, Undo and the reader's moves to the playthrough, and shows the movement that it returns.

#[cfg(test)]
mod table;
#[cfg(test)]
mod tests;

use super::LabState;
use super::glide::Glide;
use crate::web::action::{Sheet, UiAction};
use quorarium_core::playthrough::Run;
use quorarium_core::playthrough::{Movement, Playthrough, Way};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::session::Session;
use quorarium_engine::protocol::time::Micros;

/// What the page around the lab has to follow, with its text or its address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum News {
    /// The reader has come to a stop, or back to it.
    Arrived,
    /// They have made a move whose outcome is played.
    Acted,
    /// The script has no further stop in this direction.
    Beyond { is_forward: bool },
}

impl LabState {
    /// True if the story's captions and its bar take the place of the lab's own. An embed has no lab to go to, so it shows the
    /// lab's controls in a what-if too.
    pub(crate) fn is_reading(&self) -> bool {
        let playthrough = &self.playthrough;
        let has_lab = playthrough.is_free() || (playthrough.has_left() && self.sharing.is_embedded);
        self.reader.is_on() && !has_lab
    }

    /// True if the run is no longer the author's, so that the author's words do not describe it.
    pub(crate) fn has_departed(&self) -> bool {
        self.playthrough.has_branch() || self.run.departure.is_some()
    }

    /// True while a lecturer tries something that the script does not have.
    pub(crate) fn is_lecturers_detour(&self) -> bool {
        self.view_options.is_presenting && self.playthrough.is_on_detour()
    }

    /// True if a move of the reader's is played to its outcome at once. An embed that plays freely just goes on.
    pub(super) fn plays_what_ifs(&self) -> bool {
        let has_script = self.reader.is_on() || self.playthrough.reading().is_some();
        let is_free_play = self.playback.is_playing && !self.playback.is_touring();
        let is_readers = self.hands_on.has_bubbles
            && !self.hands_on.is_from_host
            && self.hands_on.for_studio.is_none();
        has_script
            && is_readers
            && !is_free_play
            && !self.view_options.is_presenting
            && !self.playthrough.is_at_goal()
    }

    /// The page's shell ends a presentation too, so the playthrough is told about it before each use.
    pub(super) fn follow_presenter(&mut self) {
        self.playthrough.is_presented = self.view_options.is_presenting;
    }

    /// Performs a statement once the clock has run on for a while. An action under a script is a move of the playthrough.
    pub(super) fn act(&mut self, delay: Micros, statement: &Statement) -> Result<(), Diagnostic> {
        self.follow_presenter();
        let is_scripted = self.view_options.is_presenting || self.playthrough.reading().is_some();
        let is_move = is_scripted || self.playthrough.is_on_detour() || self.plays_what_ifs();

        // At an earlier step, an action starts a branch anyway. At the end of a story, it would extend the author's.
        let is_at_end = self.run.session().position() == self.run.session().last_step();
        let would_extend = self.playthrough.is_free() && is_at_end && self.run.departure.is_none();

        let session = self.run.session_mut();
        if statement.is_action() && is_move {
            self.playthrough.act_after(delay, statement, session)
        } else if statement.is_action() && would_extend {
            self.playthrough.act_freely(delay, statement, session)
        } else {
            session.wait(delay);
            session.perform(statement)
        }
    }

    /// Performs a reader's line, and asks for its outcome.
    pub(super) fn try_out(&mut self, line: String) {
        let known = self.playthrough.undoable();
        self.apply(UiAction::Statement(line));
        if self.playthrough.undoable() > known {
            (self.view_options.panel, self.view_options.selected) = (None, None);
            self.news = Some(News::Acted);
            self.play_out();
        }
    }

    /// Asks for the outcome of the moves so far. The page then downloads the code that plays it.
    pub(super) fn play_out(&mut self) {
        self.pause();
        self.playback.leave_replay(&mut self.run);
        self.playthrough.ask_for_outcome(self.run.session());
    }

    /// Next, whether by a button, an arrow key or a page key.
    pub(crate) fn go_on(&mut self) {
        let was_moving = self.playback.is_replaying();
        let is_invited = self.offer.invited.is_some() && !was_moving;
        self.steer(|playthrough, run| playthrough.next(was_moving, run));

        if was_moving || self.playthrough.awaits_outcome() {
            self.pause();
        }
        if is_invited {
            self.playback.show_move_at_once(&mut self.run);
        }
    }

    /// Back, which is called Undo while there are moves to take back.
    pub(crate) fn go_back(&mut self) {
        self.steer(Playthrough::back);
    }

    pub(crate) fn return_to_script(&mut self) {
        self.steer(Playthrough::return_to_script);
    }

    /// Brings the run to rest, lets the playthrough move it, and shows the result.
    pub(super) fn steer(
        &mut self,
        how: impl FnOnce(&mut Playthrough, &mut Session) -> Movement<Session>,
    ) {
        self.follow_presenter();
        self.refusal.clear();
        self.playback.end_replay(&mut self.run);

        let had_acted = self.playthrough.has_left() || self.playthrough.undoable() > 0;
        let movement = how(&mut self.playthrough, self.run.session_mut());

        // What was selected may no longer exist. A challenge's list of messages stays open for the next move.
        if had_acted && !matches!(movement, Movement::None) {
            (self.view_options.panel, self.view_options.selected) = (None, None);
            self.view_options
                .sheet
                .take_if(|sheet| *sheet != Sheet::Messages || !self.playthrough.is_in_turns());
        }
        self.show_movement(movement);
    }

    pub(super) fn show_movement(&mut self, movement: Movement<Session>) {
        let way = match movement {
            Movement::None => return,
            Movement::Refused(reason) => return self.refusal = reason,
            Movement::Beyond { is_forward } => {
                return self.news = Some(News::Beyond { is_forward });
            }
            Movement::ToStop { new_run, is_played } => self.arrive(new_run).filter(|_| is_played),
            Movement::InRun(way) => way,
        };

        // A replay puts the run behind its stop, so the offer is made before that.
        self.offer = self.playthrough.offer(self.run.session());
        self.play_way(way);
    }

    /// Takes up the stop that the playthrough has come to, and returns the way there, if anything moves on it.
    fn arrive(&mut self, new_run: Option<Session>) -> Option<Way> {
        if let Some(run) = new_run {
            let playthrough = std::mem::take(&mut self.playthrough);
            self.replace(run);
            self.playthrough = playthrough;
            self.lesson.is_figure_stale = true;
        }
        // A lesson's text lies where the panel does, whereas a story can be read with the inspector open.
        if self.playthrough.reading().is_some() {
            (self.view_options.panel, self.view_options.selected, self.lesson.looked_at) =
                (None, None, None);
        }
        self.news = Some(News::Arrived);

        let session = self.run.session();
        let way = self.playthrough.way(session);
        let way = way.filter(|way| {
            way.from.position < session.position() || Glide::of(way, session).is_some()
        });
        self.lesson.has_movement = way.is_some();
        way
    }

    /// Animates a way that ends at the run's present step, or else shows that step at once.
    pub fn play_way(&mut self, way: Option<Way>) {
        self.run.is_abridged = false;
        self.sharing.address.forget_moment();
        match way {
            Some(way) => self.playback.replay_way(&way, &mut self.run),
            None => {
                self.run.forget_after(0);
                self.playback.stop_at(&mut self.run);
            }
        }
    }

    /// Puts the lab's own controls in place of the story's.
    pub(crate) fn open_in_lab(&mut self) {
        self.playthrough.set_free(self.run.departure.clone().unwrap_or_else(|| self.run.place()));
    }

    /// Lets a presentation go on from wherever the run is.
    pub(crate) fn hand_over_to_presenter(&mut self) {
        self.playthrough.hand_over_to_presenter(self.run.departure.clone());
    }

    /// Lets the cluster run by itself, although a script has moved its messages and timers by hand.
    pub(crate) fn let_run(&mut self) {
        let statements = self.run.session().unstaging();
        if self.playthrough.is_free() {
            statements.into_iter().for_each(|line| self.apply(UiAction::Statement(line)));
        } else if !statements.is_empty() {
            // Under a script, these statements must not count as the reader's moves.
            self.playback.leave_replay(&mut self.run);
            self.run.session_mut().unstage();
            self.run.forget_after(self.run.step());
            self.sharing.address.forget_moment();
            self.playback.cut_to(&mut self.run);
        }
    }
}
