//! The lab as the stage of a lesson: what a click means there, and what the picture shows at the reader's place.

mod picture;
#[cfg(test)]
pub(super) mod tests;
mod turns;

use super::LabState;
use super::sharing::FromLesson;
use super::steering::News;
use crate::web::action::{LessonCommand, UiAction};
use crate::web::pace::Pace;
use quorarium_core::lesson::player::{LessonPlayer, statements};
use quorarium_core::lesson::prose::resolve_target;
use quorarium_core::lesson::reading::Reading;
use quorarium_core::link::{Query, View};
use quorarium_core::picture::parts::target::Target;
use quorarium_core::playthrough::{Movement, Offer, Playthrough};
use quorarium_core::scenario::drawing::PictureChoice;
use quorarium_core::session::Session;

/// What the lab keeps about the present stop.
#[derive(Default)]
pub(crate) struct LessonView {
    /// True if anything moves on the way to it.
    pub(super) has_movement: bool,
    /// What the link under the pointer or the focus points at.
    pub(super) looked_at: Option<Target>,
    /// True if another run has replaced the one that the part's figure describes.
    pub(super) is_figure_stale: bool,
    /// The view that the author chose last.
    authors_view: Option<View>,
}

impl LabState {
    /// A lab for a part that has just been entered. [`LabState::go_to_passage`] then shows its text.
    pub(crate) fn of_lesson(player: LessonPlayer, session: Session) -> LabState {
        let mut state = LabState::new(session);
        state.begin_lesson(Playthrough::of_lesson(Reading::new(player)));
        state
    }

    fn begin_lesson(&mut self, playthrough: Playthrough) {
        (self.playthrough, self.lesson, self.reader) =
            (playthrough, LessonView::default(), Default::default());
        self.hands_on.has_bubbles = true;
        if self.reading().player.has_turn() {
            self.playback.set_speed(turns::SPEED);
        }
        self.view_options.view = View::Stage;
        self.view_options.shows_history =
            self.reading().player.own_part().shows_history().then_some(true);
    }

    /// The reader's place in the part.
    pub(crate) fn reading(&self) -> &Reading {
        self.playthrough.reading().expect("only a lesson's page asks for its reading")
    }

    /// True if the reader controls the cluster.
    pub(crate) fn is_acting(&self) -> bool {
        self.playthrough.is_in_what_if() || self.reading().has_open_goal()
    }

    /// What has happened since the page last asked, and whether that has outdated its figure.
    pub(crate) fn take_news(&mut self) -> (Option<News>, bool) {
        (self.news.take(), std::mem::take(&mut self.lesson.is_figure_stale))
    }

    pub(crate) fn go_to_passage(&mut self, index: usize, is_played: bool) {
        self.steer(|playthrough, run| playthrough.go_to(index, is_played, run));
    }

    /// Carries out an action that has its own meaning in a lesson, and otherwise returns it.
    pub(crate) fn apply_in_lesson(&mut self, action: UiAction) -> Option<UiAction> {
        let has_clock = self.is_acting() || self.is_lecturers_detour();
        match action {
            _ if self.is_invited(&action) => self.go_on(),
            _ if self.playthrough.is_in_turns() && self.act_in_turns(&action) => {}
            UiAction::Reset => self.steer(|playthrough, _| playthrough.restart()),

            UiAction::TogglePlay if has_clock => {
                if self.playthrough.is_in_what_if() && !self.playback.is_replaying() {
                    self.let_run();
                }
                self.apply(action);
                self.respond_to_play();
            }
            UiAction::TogglePlay if self.playback.is_replaying() => return Some(action),
            UiAction::StepBy(_) if has_clock => return Some(action),
            // Play never leaves the part.
            UiAction::TogglePlay if self.reading().next().is_none() => {}
            UiAction::StepBy(1..) | UiAction::TogglePlay => self.go_on(),
            UiAction::StepBy(_) => self.go_back(),
            // Only the author chooses a lesson's view.
            UiAction::View(_) | UiAction::NextView => {}

            _ if let Some(line) = self.readers_line(&action).filter(|_| self.plays_what_ifs()) => {
                self.try_out(line)
            }
            UiAction::Press(Target::Message(number)) | UiAction::Open(Target::Message(number))
                if self.delivers_at_click(number) =>
            {
                self.apply(UiAction::Statement(format!("deliver #{number}")));
            }
            // The reader's next step is to click Play, which the node's panel may cover.
            UiAction::Statement(_)
                if self.view_options.sheet.is_none() && !self.console.is_open =>
            {
                self.apply(action);
                self.uncover_text();
            }
            action => return Some(action),
        }
        None
    }

    /// A Byzantine node's message opens its menu instead, so that the reader can change it first.
    fn delivers_at_click(&self, message: u64) -> bool {
        self.reading().player.delivers()
            && !self.is_stack(message)
            && self.run.session().world().lies(message).is_empty()
    }

    /// Carries out a command if it concerns the run or the picture.
    pub(crate) fn run_in_lesson(&mut self, command: &LessonCommand) {
        match command {
            LessonCommand::Continue => self.go_on(),
            LessonCommand::Replay => self.replay(),
            LessonCommand::Press(block, index) => {
                let text = self.reading().player.button(*block, *index);
                self.perform_all(statements(text).map(|(_, line)| line.to_string()).collect());
            }
            LessonCommand::Repair => {
                let repair =
                    self.reading().player.setback().and_then(|setback| setback.repair.as_ref());
                self.perform_all(
                    repair
                        .iter()
                        .flat_map(|repair| &repair.statements)
                        .map(ToString::to_string)
                        .collect(),
                );
            }
            LessonCommand::Highlight(target) => self.look(target, false),
            LessonCommand::Look(target) => self.look(target, true),
            LessonCommand::Slide(position) => {
                self.apply(UiAction::End);
                self.steer(|playthrough, run| playthrough.slide(position.checked_sub(1), run));
                self.lesson.is_figure_stale = true;
            }
            _ if command.moves_run() => {
                self.steer(|playthrough, run| command.steer(playthrough, run))
            }
            _ => drop(command.steer(&mut self.playthrough, self.run.session_mut())),
        }
    }

    /// True if Replay has something to repeat.
    pub(crate) fn has_movement(&self) -> bool {
        let is_on_script = !self.reading().player.has_strayed(self.run.session());
        self.playthrough.is_what_if() || (self.lesson.has_movement && is_on_script)
    }

    fn replay(&mut self) {
        if self.has_movement() && !self.playthrough.awaits_outcome() {
            let outcome = self.playthrough.last_move().and_then(|played| played.outcome()?.1);
            self.steer(|playthrough, run| {
                run.seek(outcome.unwrap_or(run.last_step()));
                Movement::InRun(playthrough.way(run))
            });
        }
    }

    /// Performs statements until one of them fails.
    fn perform_all(&mut self, lines: Vec<String>) {
        self.playback.end_replay(&mut self.run);
        for line in lines {
            if !(self.playthrough.is_in_turns() && self.make_move(&line)) {
                self.apply(UiAction::Statement(line));
            }
            if !self.refusal.is_empty() {
                break;
            }
        }
    }

    /// Highlights what a link points at. A click also opens a message that the reader can change, because that can be hard to
    /// hit among the others.
    fn look(&mut self, target: &str, is_click: bool) {
        let found = resolve_target(target, &self.run.session().scene());
        self.lesson.looked_at = found;

        // Log entries are marked as selected. A message that is open stays open.
        let open = self.view_options.selected.filter(|target| target.message().is_some());
        let entry = found.filter(|target| matches!(target, Target::Cell(..)));
        self.view_options.selected = entry.or(open);

        let can_change = |number| !self.run.session().world().lies(number).is_empty();
        let opens = is_click && self.reading().player.delivers();
        if let Some(message) =
            found.filter(|target| opens && target.message().is_some_and(can_change))
        {
            self.apply(UiAction::Open(message));
        }
    }

    /// Brings the text and the offer up to date. It is called after every change.
    pub(crate) fn follow_lesson(&mut self) {
        self.follow_presenter();
        // A presenter has no other way to start an election with the pointer.
        self.hands_on.has_bubbles =
            !self.view_options.is_presenting || self.playthrough.is_in_turns();

        // The run is behind its stop while it plays there, and the main button must not change its name on arrival.
        if self.playback.is_replaying() {
            return;
        }

        let (at, before) = (self.reading().at(), Attempt::of(self.reading().shown()));
        let stall = self.run.stall_line.shown().map(|stall| stall.cause.clone());
        let movement = self.playthrough.follow_lesson(
            stall.as_deref(),
            self.playback.is_playing,
            self.run.session_mut(),
        );
        self.show_movement(movement);
        self.offer = self.playthrough.offer(self.run.session());

        // The text describes the state in which an attempt has ended.
        if Attempt::of(self.reading().shown()) > before {
            self.pause();
            self.uncover_text();
        }
        if self.reading().at() != at && self.reading().follows_goal() {
            self.lesson.has_movement = false;
            (self.view_options.panel, self.view_options.selected) = (None, None);
        }
    }

    /// On a phone, closes the panel and the sheet, because they lie over the lesson's text.
    fn uncover_text(&mut self) {
        if self.view_options.is_narrow && self.refusal.is_empty() {
            (self.view_options.panel, self.view_options.sheet) = (None, None);
        }
    }

    /// The reader's work in the part.
    pub(crate) fn record_lesson(&self) -> Query {
        let mut work = self.playthrough.record(self.run.session());
        if work.get("run").is_none() {
            return work;
        }
        work.push("replaying", &self.playback.is_replaying().to_string());
        work.and(self.playthrough.record_what_if())
    }

    pub(crate) fn resume_lesson(&mut self, work: &Query) {
        let movement = self.playthrough.resume(work);
        if matches!(movement, Movement::None) {
            return;
        }

        self.playback.end_replay(&mut self.run);
        self.show_movement(movement);
        if work.parsed("replaying") == Some(true) {
            self.apply(UiAction::End);
        }
        if let Some(record) = work.parsed::<String>(Playthrough::WHAT_IF)
            && self.playthrough.has_left()
        {
            self.resume_what_if(&record);
        }
    }

    /// Becomes a lab of its own with this picture. The reader's place waits for their return to the lesson at `address`.
    pub(crate) fn leave_lesson(&mut self, address: String, picture: Option<PictureChoice>) {
        self.playback.end_replay(&mut self.run);
        if self.reading().player.has_turn() {
            self.playback.set_speed(Pace::new().speed);
        }
        let is_at_goal = self.playthrough.is_at_goal();
        let mut playthrough = std::mem::take(&mut self.playthrough);
        playthrough.forget_moves();

        let Offer { asked_for, is_example, .. } = std::mem::take(&mut self.offer);
        self.hands_on = Default::default();
        self.choose_picture(picture);

        // A goal may depend on its request and its manual timers, and the lesson takes the attempt back.
        if is_at_goal {
            self.offer = Offer { asked_for, is_example, ..Offer::default() };
        } else {
            self.let_run();
        }
        self.sharing.from = Some(address.clone());
        self.sharing.from_lesson = Some(FromLesson { address, playthrough });
    }

    /// The lab's run goes on as a what-if or as an attempt at a goal. If the reader has only looked at it, the story goes on.
    /// Returns `None` if this lab has not come from a lesson.
    pub(crate) fn return_to_lesson(mut self) -> Option<LabState> {
        let from = self.sharing.from_lesson.take()?;
        self.run.retranslate();
        self.begin_lesson(from.playthrough);
        self.choose_picture(None);

        let (player, session) = (&self.reading().player, self.run.session());
        if !player.has_strayed(session) {
            self.apply(UiAction::Seek(player.stop()));
        } else if !self.playthrough.is_at_goal() && session.last_step() == player.stop() {
            self.return_to_script();
        }
        self.steer(|_, _| Movement::ToStop { new_run: None, is_played: false });
        Some(self)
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
