//! Carries out what the reader does in a lesson, and plays the movement that follows.

use super::glide::Glide;
use super::{LEFT_FOR_LAB, LabLesson};
use crate::web::action::{Commands, LessonCommand, UiAction};
use crate::web::browser::{self, location};
use crate::web::lab::state::LabState;
use crate::web::lab::state::hands_on::HandsOn;
use crate::web::lab::state::sharing::FromLesson;
use crate::web::learn::figure::Figure;
use crate::web::learn::part::{CONTINUE, button};
use crate::web::learn::sight::Wanted;
use crate::web::pace::Pace;
use crate::web::player::Playable;
use crate::web::player::page::Destination;
use quorarium_core::lesson::player::{LessonPlayer, statements};
use quorarium_core::lesson::prose::resolve_target;
use quorarium_core::picture::parts::target::Target;
use quorarium_core::session::Session;

impl LabLesson {
    pub(super) fn perform(&mut self, action: UiAction) -> Result<(), String> {
        let is_acting = self.part.reading.is_acting();
        match action {
            _ if let Some(command) = LessonCommand::of(&action) => self.run(command),
            _ if self.lab.ends_drag(&action) => {}
            _ if self.lab.state.is_invited(&action) => self.go_on(),
            _ if self.is_in_turns() && self.act_in_turns(&action) => {}
            UiAction::Reset => self.run(LessonCommand::Restart),
            UiAction::TogglePlay if is_acting || self.lab.state.is_lecturers_detour() => {
                if self.part.reading.is_in_what_if() && !self.is_replaying() {
                    self.lab.state.let_run();
                }
                self.lab.apply(action)?;
                self.lab.state.respond_to_play();
            }
            UiAction::TogglePlay if self.is_replaying() => return self.lab.apply(action),
            UiAction::StepBy(_) if is_acting || self.lab.state.is_lecturers_detour() => {
                return self.lab.apply(action);
            }
            // Play never leaves the part.
            UiAction::TogglePlay if self.part.reading.next().is_none() => {}
            UiAction::StepBy(1..) | UiAction::TogglePlay => self.go_on(),
            UiAction::StepBy(_) => self.go_back(),
            // A host may look at an earlier step without leaving the story.
            UiAction::Seek(_) | UiAction::End => return self.lab.apply(action),
            // Only the author chooses a lesson's view.
            UiAction::View(_) | UiAction::NextView => {}
            _ if let Some(line) =
                self.lab.state.readers_line(&action).filter(|_| self.plays_what_ifs()) =>
            {
                self.try_out(line)
            }
            action => return self.act_on_cluster(action),
        }
        Ok(())
    }

    /// False where an action is an attempt at a goal, a lecturer's detour, or a part of an embed's free play.
    fn plays_what_ifs(&self) -> bool {
        !self.part.reading.is_at_goal()
            && !self.is_presenting()
            && !self.lab.state.playback.is_playing
    }

    fn try_out(&mut self, line: String) {
        if self.lab.state.try_out(line) {
            self.glide = None;
            self.part.reading.follow_action();
            self.part.turned(true);
            self.part.to_focus = browser::is_document_focused().then_some(CONTINUE);
        }
    }

    fn act_on_cluster(&mut self, action: UiAction) -> Result<(), String> {
        let state = &self.lab.state;
        let before = state.run.shown.fingerprint;
        let is_uncovered = state.view_options.sheet.is_none() && !state.console.is_open;
        match action {
            UiAction::Press(Target::Message(number)) | UiAction::Open(Target::Message(number))
                if self.delivers_at_click(number) =>
            {
                self.lab.apply(UiAction::Statement(format!("deliver #{number}")))?
            }
            // The reader's next step is to click Play, which the node's panel may cover.
            UiAction::Statement(_) if is_uncovered => {
                self.lab.apply(action)?;
                uncover(&mut self.lab.state);
            }
            action => self.lab.apply(action)?,
        }

        let is_changed = self.lab.state.run.shown.fingerprint != before;
        if is_changed && !self.part.reading.is_acting() && !self.is_presenting() {
            self.stop_moving();
            self.part.reading.follow_action();
        }
        Ok(())
    }

    /// A Byzantine node's message opens its menu instead, so that the reader can change it first.
    pub(super) fn delivers_at_click(&self, message: u64) -> bool {
        let state = &self.lab.state;
        self.part.reading.player.delivers()
            && !state.is_stack(message)
            && state.run.session().world().lies(message).is_empty()
    }

    pub fn run(&mut self, command: LessonCommand) {
        match command {
            LessonCommand::Continue
                if self.part.scrolls_first(self.is_replaying()) && self.part.sight.turn_page() => {}
            LessonCommand::Continue => self.go_on(),
            LessonCommand::Back => self.go_back(),
            LessonCommand::Replay => self.replay(),
            LessonCommand::NextPart => self.part.leave(true, self.is_presenting()),
            LessonCommand::Restart => {
                let run = self.part.reading.restart();
                self.arrive(run, false);
            }
            LessonCommand::Press(block, index) => {
                let text = button(&self.part.reading.player, block, index).to_string();
                self.perform_all(statements(&text).map(|(_, line)| line.to_string()).collect());
            }
            LessonCommand::Repair => {
                let setback = self.part.reading.player.setback();
                let repair = setback.iter().flat_map(|setback| &setback.repair);
                let repair = repair.flat_map(|repair| &repair.statements);
                self.perform_all(repair.map(ToString::to_string).collect());
            }
            LessonCommand::Highlight(target) => self.look(&target, false),
            LessonCommand::Look(target) => self.look(&target, true),
            LessonCommand::OpenInLab => self.open_in_lab(),
            LessonCommand::Slide(position) => self.slide(position.checked_sub(1)),
            command => {
                let state = &mut self.lab.state;
                if let Some(from) = self.part.command(command, state.run.session_mut()) {
                    self.glide = None;
                    state.playback.replay_lesson(&mut state.run, from);
                }
            }
        }
    }

    pub fn go_on(&mut self) {
        let (reading, state) = (&self.part.reading, &mut self.lab.state);
        let is_replaying = state.playback.is_replaying();
        if reading.is_in_what_if() {
            self.return_to_story();
        } else if self.part.awaits_result(is_replaying) {
            state.playback.end_replay(&mut state.run);
        } else if let Some(next) = reading.next() {
            let is_invited = state.hands_on.invited.is_some() && !is_replaying;
            self.go_to(next, true);
            if is_invited {
                let LabState { playback, run, .. } = &mut self.lab.state;
                playback.show_move_at_once(run);
            }
        } else {
            self.part.leave(true, self.is_presenting());
        }
    }

    pub(crate) fn go_back(&mut self) {
        match self.part.reading.previous::<Session>() {
            _ if self.lab.state.excursion.has_moves() => self.lab.state.undo(),
            _ if self.can_undo_move() => self.undo_move(),
            _ if self.part.reading.is_in_what_if() => self.return_to_story(),
            Some(previous) => self.go_to(previous, false),
            None => self.part.leave(false, self.is_presenting()),
        }
    }

    /// Shows a passage. `plays` is true if the movement to a new stop is played.
    pub(super) fn go_to(&mut self, index: usize, plays: bool) {
        let state = &mut self.lab.state;
        state.playback.end_replay(&mut state.run);

        let reading = &mut self.part.reading;
        let is_next = plays && index == reading.at() + 1;
        let run = reading.go_to(index, state.run.session_mut());
        let adds_text = is_next && !reading.passage().opens_stop;
        self.arrive(run, plays && !adds_text);
    }

    /// Shows the passage that the reading has come to, on a new run if there is one.
    pub(super) fn arrive(&mut self, run: Option<Session>, plays: bool) {
        let state = &mut self.lab.state;
        if let Some(run) = run {
            state.replace(run);
            self.figure.iter_mut().for_each(Figure::clear);
        }
        (state.view_options.panel, state.view_options.selected) = (None, None);
        state.stay();
        self.looked_at = None;

        self.move_to_stop(plays);
        self.part.turned(self.part.reading.passage().opens_stop);
    }

    /// Puts the picture at the present stop, either at once or by playing the movement that leads there.
    fn move_to_stop(&mut self, plays: bool) {
        let (reading, state) = (&self.part.reading, &mut self.lab.state);
        state.playback.reduced_motion = browser::prefers_reduced_motion();
        let session = state.run.session();
        state.hands_on.invited = reading.invited_move(session);
        let (origin, end) = (reading.origin(), session.position());
        let origin = origin.filter(|_| !reading.player.has_strayed(session));
        let glide = origin.and_then(|origin| Glide::after(origin.time, &session.scene()));
        let glide = glide.filter(|_| reading.shown().picture_spec(session).is_plain);

        self.has_movement = glide.is_some() || origin.is_some_and(|origin| origin.position < end);
        self.glide = glide.filter(|_| plays && !state.playback.reduced_motion);
        let origin = origin.filter(|_| plays);
        state.playback.replay_lesson(&mut state.run, origin.map_or(end, |origin| origin.position));

        // The previous stop may lie some time after its last step, and the messages must not jump back.
        if let Some(origin) = origin.filter(|_| state.playback.is_replaying()) {
            state.playback.clock = state.playback.clock.max(origin.time);
        }
    }

    fn replay(&mut self) {
        if self.lab.state.excursion.is_what_if() {
            self.lab.state.replay_what_if();
        } else if self.run_state().has_movement {
            self.lab.state.apply(UiAction::End);
            self.move_to_stop(true);
            self.part.sight.want(Wanted::Picture);
        }
    }

    /// Leaves the picture at the step that is on the screen.
    fn stop_moving(&mut self) {
        let state = &mut self.lab.state;
        state.playback.leave_replay(&mut state.run);
        self.glide = None;
    }

    fn return_to_story(&mut self) {
        let state = &mut self.lab.state;
        state.playback.end_replay(&mut state.run);
        let run = self.part.reading.return_to_story(state.run.session_mut());
        self.arrive(run, false);

        if let Some((value, _)) = self.part.reading.player.slid() {
            self.slide(Some(value));
        }
    }

    fn slide(&mut self, value: Option<usize>) {
        let (reading, state) = (&mut self.part.reading, &mut self.lab.state);
        state.apply(UiAction::End);
        let done = reading.player.slide(value, state.run.session_mut());
        reading.report(done);

        self.glide = None;
        self.figure.iter_mut().for_each(Figure::clear);
        state.replay_from(state.run.session().position());
    }

    /// Performs statements until one of them fails.
    fn perform_all(&mut self, lines: Vec<String>) {
        let state = &mut self.lab.state;
        state.playback.end_replay(&mut state.run);
        for line in lines {
            if !(self.is_in_turns() && self.make_move(&line)) {
                self.lab.state.apply(UiAction::Statement(line));
            }
            if !self.lab.state.refusal.is_empty() {
                break;
            }
        }
    }

    /// Highlights what a link points at. A click also opens a message that the reader can change, because that can be hard to
    /// hit among the others.
    fn look(&mut self, target: &str, is_click: bool) {
        let state = &mut self.lab.state;
        let found = resolve_target(target, &state.run.session().scene());
        self.looked_at = found;

        // Log entries are marked as selected. A message that is open stays open.
        let open = state.view_options.selected.filter(|target| target.message().is_some());
        let entry = found.filter(|target| matches!(target, Target::Cell(..)));
        state.view_options.selected = entry.or(open);

        let can_change = |number| !state.run.session().world().lies(number).is_empty();
        let opens = is_click && self.part.reading.player.delivers();
        if let Some(message) =
            found.filter(|target| opens && target.message().is_some_and(can_change))
        {
            state.apply(UiAction::Open(message));
        }
    }

    /// The lab's run goes on as a what-if or as an attempt at a goal. If the reader has only looked at it, the story goes on.
    pub(super) fn return_from_lab(&mut self) {
        let (state, reading) = (&mut self.lab.state, &self.part.reading);
        state.choose_picture(None);
        if !reading.player.has_strayed(state.run.session()) {
            state.apply(UiAction::Seek(reading.player.stop()));
        } else if !reading.is_at_goal() && state.run.session().last_step() == reading.player.stop()
        {
            return self.return_to_story();
        }
        self.move_to_stop(false);
    }

    fn open_in_lab(&mut self) {
        self.lab.handle.handle().leave(|LabLesson { part, lab, .. }| {
            let (mut state, address) = (lab.state, part.address());
            state.playback.end_replay(&mut state.run);
            state.hands_on = HandsOn::default();
            if part.reading.player.has_turn() {
                state.playback.set_speed(Pace::new().speed);
            }
            state.stay();
            state.choose_picture(lab.drawing.chosen.as_viewers_choice());
            // A goal may depend on its manual timers, and the lesson takes the attempt back.
            if !part.reading.is_at_goal() {
                state.asked_for = None;
                state.let_run();
            }

            state.sharing.from = Some(address.clone());
            let (title, player) = (part.lesson.title.clone(), part.reading.player.clone());
            state.sharing.from_lesson = Some(FromLesson { address, title, player });
            LEFT_FOR_LAB.set(Some(part.reading));

            location::visit(&format!("#/lab/{}", state.run.session().protocol()));
            part.page.hand_over(Destination::Lab, state);
        });
    }

    /// Brings the text up to date with a run that is not being replayed.
    pub(super) fn follow_run(&mut self) {
        // Undo or a presenter's Back may have led back to the script.
        let (reading, state) = (&self.part.reading, &self.lab.state);
        if reading.is_in_what_if()
            && !state.excursion.has_left()
            && !reading.player.has_strayed(state.run.session())
        {
            self.return_to_story();
        }

        let (part, state) = (&mut self.part, &mut self.lab.state);
        let reading = &mut part.reading;
        // The run may have been changed in the lab, or in a presentation.
        let is_off_script =
            !reading.has_own_run() && reading.player.has_strayed(state.run.session());
        if is_off_script && !reading.is_acting() && !state.view_options.is_presenting {
            reading.follow_action();
        }

        let (at, before) = (reading.at(), Attempt::of(reading.shown()));
        reading.player.update_goals(state.run.session_mut());
        let stall = state.run.stall_line.shown().map(|stall| stall.cause.as_str());
        reading.player.review(state.run.session(), stall, state.playback.is_playing);
        part.catch_up(state.run.session());

        // The text describes the state in which an attempt has ended.
        if Attempt::of(part.reading.shown()) > before {
            state.pause();
            uncover(state);
        }
        if part.reading.at() != at {
            self.has_movement = false;
            state.stay();
            (state.view_options.panel, state.view_options.selected) = (None, None);
        }
    }
}

/// On a phone, closes the panel and the sheet, because they lie over the lesson's text.
fn uncover(state: &mut LabState) {
    if browser::is_narrow() && state.refusal.is_empty() {
        (state.view_options.panel, state.view_options.sheet) = (None, None);
    }
}

/// How far an attempt at the goals has come. It grows whenever the reader should stop and read.
#[derive(PartialEq, PartialOrd)]
struct Attempt {
    reached: usize,
    /// Set once one of the author's conditions calls the attempt stalled or lost.
    is_lost: Option<bool>,
}

impl Attempt {
    fn of(player: &LessonPlayer) -> Attempt {
        let setback = player.setback().filter(|setback| setback.rewind.is_some());
        Attempt {
            reached: player.goals().filter(|(_, goal)| goal.is_reached).count(),
            is_lost: setback.map(|setback| setback.is_lost),
        }
    }
}
