//! The page's state, and the commands that change the learner's code.

use super::address::{Place, Shared};
use super::commands::{Command, Event};
use super::draft::{self, Draft};
use super::running::Runs;
use super::testing::Testing;
use crate::web::browser::{files, location};
use crate::web::lab::state::LabState;
use crate::web::player::Remote;
use crate::web::storage::LocalStorage;
use crate::web::widgets::editor::{Annotated, GoTo, Problem};
use gloo_timers::callback::Timeout;
use quorarium_core::lesson::Lesson;
use quorarium_core::lesson::exercise::{Exercise, without_solution_line};
use quorarium_core::link::quotable;
use quorarium_core::text::normalize;
use quorarium_engine::translation::tr;
use std::rc::Rc;
use yew::Callback;

/// How long the learner has to stop typing before the code is checked for errors.
const PAUSE_MS: u32 = 900;

/// Code that is shown next to the learner's own, and cannot be edited.
pub struct Guest {
    pub kind: GuestKind,
    pub code: Rc<str>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum GuestKind {
    Solution,
    Link,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Menu {
    Exercises,
    Files,
}

/// What the learner has chosen to see.
#[derive(Default)]
pub struct Screen {
    /// True if a narrow window shows the lab instead of the code.
    pub shows_lab: bool,
    pub menu: Option<Menu>,
    /// True if the whole task is shown. In a wide window, it then takes the place of the lab.
    pub is_task_expanded: bool,
    pub hints: usize,
    /// The index of the guest that the editor shows, or `None` for the learner's own code.
    pub guest: Option<usize>,
    pub go_to: Option<GoTo>,
    /// The selector of the element that gets the focus after the next render.
    pub focus: Option<&'static str>,
    /// The same for the element to scroll to.
    pub scroll: Option<&'static str>,
}

impl Screen {
    pub(crate) fn show_lab(&mut self) {
        (self.shows_lab, self.is_task_expanded) = (true, false);
    }
}

pub struct Desk {
    pub place: Place,
    pub lesson: Rc<Lesson>,
    pub exercise: Rc<Exercise>,
    /// Passes on the events that happen outside of an action. It does nothing until the desk is on a page.
    pub events: Callback<Event>,
    pub is_embedded: bool,
    pub draft: Draft,
    /// The index of the part whose code this one began with, if that code is the learner's.
    pub inherited_from: Option<usize>,
    /// What has just replaced the learner's code, and the code that Undo brings back.
    pub replaced: Option<(String, Rc<str>)>,
    pub guests: Vec<Guest>,
    /// The error that keeps some code from running.
    pub problems: Annotated<Problem>,
    /// False until the learner has agreed to run the code of a lecturer's exercise.
    pub is_trusted: bool,
    pub screen: Screen,
    pub runs: Runs,
    pub testing: Testing,
    pause: Option<Timeout>,
}

impl Desk {
    pub fn new(place: Place, lesson: Rc<Lesson>, exercise: Exercise) -> Desk {
        let continues = |part: usize| lesson.parts[part].exercise().is_some_and(|it| it.continues);
        let (inherited_from, code) = draft::inherited(&LocalStorage, &place, continues).unzip();
        let start = code.unwrap_or_else(|| exercise.starter.as_str().into());
        Desk {
            draft: Draft::open(Rc::new(LocalStorage), &place, start),
            is_trusted: place.file.is_none(),
            place,
            lesson,
            exercise: Rc::new(exercise),
            events: Callback::noop(),
            is_embedded: false,
            inherited_from,
            replaced: None,
            guests: Vec::new(),
            problems: Annotated::default(),
            screen: Screen::default(),
            runs: Runs::default(),
            testing: Testing::default(),
            pause: None,
        }
    }

    pub fn title(&self) -> &str {
        &self.lesson.parts[self.place.part].title
    }

    /// The guest that the editor shows.
    pub(crate) fn guest(&self) -> Option<&Guest> {
        self.guests.get(self.screen.guest?)
    }

    /// The code that the editor shows, which Run and Test use.
    pub fn code(&self) -> Rc<str> {
        self.guest().map_or(self.draft.text(), |guest| &guest.code).clone()
    }

    /// The selector of the editor that is shown.
    pub fn editor(&self) -> &'static str {
        if self.guest().is_some() { "#guest-code" } else { "#code" }
    }

    pub(crate) fn show_guest(&mut self, kind: GuestKind, code: Rc<str>) {
        self.guests.retain(|guest| guest.kind != kind);
        self.guests.push(Guest { kind, code });
        self.show(Some(self.guests.len() - 1));
    }

    fn show(&mut self, guest: Option<usize>) {
        (self.screen.guest, self.screen.shows_lab, self.screen.go_to) = (guest, false, None);
    }

    /// Moves the cursor to a line of the code that is shown, and gives the editor the focus.
    pub fn go_to(&mut self, line: u32) {
        self.screen.go_to = Some(self.runs.request(line));
        (self.screen.shows_lab, self.screen.focus) = (false, Some(self.editor()));
    }

    pub fn command(&mut self, state: &mut LabState, lab: &Remote, command: Command) {
        let menu = self.screen.menu.take();
        let toggled = |wanted| (menu != Some(wanted)).then_some(wanted);
        if menu == Some(Menu::Files) {
            self.screen.focus = Some(".file-menu>.btn");
        }
        // These replace the learner's own code, which must not happen out of sight.
        if matches!(command, Command::Reset | Command::UseStarter | Command::RestorePrevious) {
            self.show(None);
        }
        match command {
            Command::Start => self.start(state),
            Command::Run => self.run(state),
            Command::Replay => {
                // The button is about to disappear.
                self.screen.focus = Some(".step-list");
                self.replay(state);
            }
            Command::GoToCode => {
                (self.screen.shows_lab, self.screen.focus) = (false, Some(self.editor()))
            }
            Command::Test => self.test(),
            Command::Stop => self.testing.stop(),
            Command::SearchLonger => self.search_longer(),
            Command::ShowFailure => self.show_failure(state),
            Command::Lines(step) => self.show_lines(state, step),
            Command::GoToProblem => self.go_to(self.problem().map_or(1, |it| it.line)),
            Command::ExpandTask => self.screen.is_task_expanded ^= true,
            Command::Hint => {
                self.screen.hints = (self.screen.hints + 1).min(self.exercise.hints.len());
                self.screen.is_task_expanded |= self.has_long_task();
                self.screen.scroll = Some(".assignment .offer");
            }
            Command::ShowSolution => {
                self.show_guest(GuestKind::Solution, self.exercise.solution.as_str().into())
            }
            Command::ShowOwn => self.show(None),
            Command::ShowGuest(index) => self.show(Some(index)),
            Command::CloseGuest => self.close_guest(state),
            Command::Adopt => {
                self.replace(self.code(), tr!("Your code was replaced.").to_string());
                self.close_guest(state);
            }
            Command::Reset => {
                self.replace(self.draft.start.clone(), tr!("Your code was reset.").to_string())
            }
            Command::UseStarter => {
                let what = tr!("You are now starting from our code.").to_string();
                self.replace(self.exercise.starter.as_str().into(), what);
            }
            Command::Undo => {
                self.replaced.take().into_iter().for_each(|(_, code)| self.set_code(code));
                self.screen.focus = Some("#code");
            }
            Command::RestorePrevious => {
                let what = tr!("Your previous code was restored.").to_string();
                self.replace(self.draft.record().previous.as_str().into(), what);
            }
            Command::SaveCode => files::save(&self.exercise.file, &self.code()),
            Command::SaveShared => self.save_shared(state),
            Command::SaveSolution => self.save_solution(),
            Command::OpenFile => {
                files::chosen_in(".write .opens-code").into_iter().for_each(|it| lab.open_file(it))
            }
            Command::CodeTab => self.screen.shows_lab = false,
            Command::LabTab => self.screen.shows_lab = true,
            Command::ExerciseMenu => self.screen.menu = toggled(Menu::Exercises),
            Command::FileMenu => self.screen.menu = toggled(Menu::Files),
        }
    }

    pub(crate) fn take_event(&mut self, state: &mut LabState, event: Event) {
        match event {
            Event::Edited(text) => {
                self.draft.edit(text.into());
                self.replaced = None;
                let events = self.events.clone();
                self.pause = Some(Timeout::new(PAUSE_MS, move || events.emit(Event::Paused)));
            }
            Event::Paused if self.is_trusted && self.guest().is_none() => {
                _ = self.compile(&self.code())
            }
            Event::Paused => {}
            Event::Stored => {
                let before = self.draft.text().clone();
                if self.draft.follow() {
                    let what = tr!("This code was changed in another tab.").to_string();
                    self.replaced = Some((what, before));
                }
            }
            Event::Restored(code) if self.draft.record().code.is_none() => {
                self.set_code(code.into())
            }
            Event::Restored(_) => {}
            Event::Report(number, news) => self.take_report(state, number, news),
        }
    }

    /// The error in the code that is shown, if one has been found.
    pub fn problem(&self) -> Option<&Problem> {
        self.problems.items.first().filter(|_| *self.problems.text == *self.code())
    }

    fn set_code(&mut self, code: Rc<str>) {
        self.draft.replace(code, &[&self.exercise.starter, &self.exercise.solution]);
        (self.problems, self.pause) = (Annotated::default(), None);
    }

    /// Replaces the learner's code in a way that can be undone. `what` says so.
    fn replace(&mut self, code: Rc<str>, what: String) {
        let old = self.draft.text().clone();
        if old != code {
            self.set_code(code);
            self.replaced = Some((what, old));
        }
        self.runs.reveal_again();
    }

    fn close_guest(&mut self, state: &mut LabState) {
        let Some(index) = self.screen.guest.filter(|it| *it < self.guests.len()) else { return };
        let closed = self.guests.remove(index);
        self.show(None);
        self.screen.focus = Some("#code");
        if closed.kind == GuestKind::Link {
            // A reload must not offer the link's code again.
            if !location::is_embed() {
                location::set_address(&self.place.address(), false);
            }
            if closed.code != *self.draft.text() {
                self.runs.linked = None;
                self.open_unasked(state);
            }
        }
    }

    /// Opens a JavaScript file as the learner's code, or a scenario from the Share dialog next to it.
    pub(crate) fn take_file(&mut self, state: &mut LabState, name: &str, text: &str) {
        state.uncover();
        if !name.ends_with(".scenario") {
            self.replace(
                without_solution_line(&normalize(text)).into(),
                tr!("Opened {name}.", name = quotable(name)),
            );
            return self.show(None);
        }
        match Shared::read(text) {
            Shared { code: None, .. } => {
                state.not_opened(tr!("\"{name}\" contains no code.", name = quotable(name)))
            }
            shared => self.take_shared(shared, None),
        }
    }
}
