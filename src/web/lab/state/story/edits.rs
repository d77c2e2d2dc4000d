//! The commands of the Story panel. Each edit produces a new text, whose run then replaces the current one.

use super::StoryTab;
use crate::web::action::commands::commands;
use crate::web::action::{Commands, UiAction};
use crate::web::lab::state::LabState;
use crate::web::lab::state::reader::{self};
use crate::web::lab::state::sharing::{LabTask, Origin, ScenarioText};
use quorarium_core::link::Link;
use quorarium_core::scenario::section;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::subject::Subject;
use quorarium_core::scenario::word::Word;
use quorarium_core::session::Session;
use quorarium_core::session::exporting::export::Written;
use quorarium_core::session::opening::open::{STEPS_MAX, open_within};
use quorarium_core::session::past::bookmark::Bookmark;
use quorarium_core::story::order::StoryStop;
use quorarium_core::story::script::Script;
use quorarium_core::tools::editor_help::check::is_error;
use quorarium_core::tools::editor_help::values::Values;
use quorarium_engine::translation::tr;
use std::cell::Cell;
use std::rc::Rc;

commands! {
    /// Stops are given by their index in the story.
    pub(crate) enum Command: "story" {
        ShowStops = "stops",
        ShowText = "text",
        Close = "close",
        /// Adds a stop at the current step.
        Add = "add",
        /// Makes the current branch a detour, with a stop at the current step if it has none.
        KeepDetour = "detour",
        /// Deletes the current branch, on which the author has only acted.
        DiscardBranch = "discard",
        Note(stop: usize, text: String) = "note",
        Asides(stop: usize, text: String) = "asides",
        Question(stop: usize, is_question: bool) = "question",
        Answer(stop: usize, text: String) = "answer",
        AnswerAsides(stop: usize, text: String) = "answer-asides",
        /// Shows or hides the generated description at a stop.
        Explain(stop: usize, is_shown: bool) = "explain",
        /// Says what a stop or its answer is about. A blank text leaves that to the picture.
        About(stop: usize, is_answer: bool, text: String) = "about",
        /// Hands the action after a stop to the reader, or takes it back.
        Invite(stop: usize, is_on: bool) = "invite",
        /// Names that action on the main button. A blank text leaves it its own name.
        Label(stop: usize, text: String) = "label",
        Remove(stop: usize) = "remove",
        Title(text: String) = "title",
        /// Runs the text of the editor.
        Run(text: String) = "run",
        Undo = "undo",
        /// Opens the file that has errors, and skips the lines that fail.
        OpenAnyway = "anyway",
        /// Forgets that file, because the editor no longer holds a draft.
        ForgetFile = "forget",
        /// Presents the story from its beginning.
        Present = "present",
        /// Shows the story as its readers will see it.
        Read = "read",
    }
}

#[derive(Default)]
pub(crate) struct Edits {
    /// The run as text. It is brought up to date only while it is needed.
    pub text: Rc<str>,
    /// The values that the editor shows for names in that text. They are brought up to date together with it.
    pub values: Rc<Values>,
    /// The text that the reader typed last.
    typed: String,
    /// The run before the reader began to type, or before a stop was removed.
    pub undo: Option<Undo>,
    /// Set if an edit made the run too short for the reader's position. It holds the position that is shown instead, and the
    /// original position, which is restored when a later edit makes the run long enough again.
    cut_short: Option<(Bookmark, Bookmark)>,
    /// The stop whose note should get the focus.
    pub focus: Cell<Option<usize>>,
    /// The stop that has just become a question, whose answer should get the focus.
    pub answer_focus: Cell<Option<usize>>,
    /// True if the file that has errors can still be run without the lines that fail.
    pub can_open_anyway: bool,
}

pub(crate) struct Undo {
    text: String,
    place: Bookmark,
    /// The text after the edit. Once the run has moved on from it, undoing would lose the later actions.
    after: String,
    /// What the edit did, or `None` if there is nothing to report yet because it only changed the wording.
    pub report: Option<&'static str>,
}

/// Runs the queued commands, and then updates the text of the run.
pub(crate) fn update(state: &mut LabState) {
    for words in std::mem::take(&mut state.story.queue) {
        if let Some(command) = Command::read(&words) {
            state.run_story_command(command);
        }
    }
    state.story.numbers = state.listed_numbers();
    if let Some((_, text)) = &state.story.bad_file
        && state.story.is_file_new.get()
    {
        state.story.edits.can_open_anyway = open_within(text, Some(0)).is_ok();
    }
    let needs_text =
        state.view_options.story == Some(StoryTab::Text) || state.story.edits.undo.is_some();
    // Writing the text reads the whole run, so during playback it waits for a pause.
    if needs_text && !state.playback.is_playing {
        let (text, edits) = (state.story_text(), &mut state.story.edits);
        edits.undo.take_if(|undo| undo.after != text);
        edits.values = Rc::new(Values::of(state.run.session().facts()));
        if *edits.text != text {
            edits.text = text.into();
        }
    }
}

impl LabState {
    /// The whole run as text, with its seed. A seed that the reader has left out is not put in.
    fn story_text(&self) -> String {
        let session = self.run.session();
        let text = session.to_script(self.sharing.origin.as_ref().map(|it| &it.written));
        if self.sharing.saving.is_verbatim { text } else { session.with_seed(text) }
    }

    fn run_story_command(&mut self, command: Command) {
        match command {
            Command::ShowStops => self.show_story(StoryTab::Stops),
            Command::ShowText => {
                self.pause();
                self.show_story(StoryTab::Text);
            }
            Command::Close => self.view_options.story = None,
            Command::Add if self.view_options.is_presenting => {}
            Command::Add => self.add_stop(),
            Command::KeepDetour if self.fork().is_some_and(|it| it.is_new) => self.add_stop(),
            Command::KeepDetour => self.edit_text(&Script::with_detour),
            Command::DiscardBranch => {
                if self.fork().is_some_and(|it| it.is_new) {
                    self.pause();
                    self.run_lab_task(LabTask::Delete(self.run.session().history().current()));
                }
            }
            Command::Note(stop, text) => {
                let is_blank = text.trim().is_empty();
                let text = if is_blank { self.headline_at(stop) } else { text };
                self.edit_stop(stop, &|script, stop| script.with_note(stop, &text));
            }
            Command::Asides(stop, text) => {
                self.edit_stop(stop, &|it, stop| it.with_asides(stop, &text))
            }
            Command::Question(stop, is_on) => {
                self.edit_stop(stop, &|it, stop| it.with_question(stop, is_on));
                self.story.edits.answer_focus.set(is_on.then_some(stop));
            }
            Command::Answer(stop, text) => {
                self.edit_stop(stop, &|it, stop| it.with_answer(stop, &text))
            }
            Command::AnswerAsides(stop, text) => {
                self.edit_stop(stop, &|it, stop| it.with_asides_of_answer(stop, &text))
            }
            Command::Explain(stop, is_on) => {
                self.edit_stop(stop, &|it, stop| it.with_explanation(stop, is_on))
            }
            // A subject that is still being typed must not replace the one before it.
            Command::About(_, _, text)
                if !text.trim().is_empty() && Subject::parse(&text).is_err() =>
            {
                self.refusal = tr!("Unknown subject. Write \"entry 3\", \"message A->B\" or a count such as \"votes\".").to_string();
            }
            Command::About(stop, is_answer, text) => {
                self.edit_stop(stop, &|it, stop| it.with_subject(stop, is_answer, &text))
            }
            Command::Invite(stop, is_on) => {
                self.edit_stop(stop, &|script, stop| {
                    script.with_invitation(stop, is_on.then_some(""))
                });
                if !self.refusal.is_empty() {
                    self.refusal = tr!("The next thing after this stop must be an action, such as a fault or a request. Put the stop directly before one.").to_string();
                }
            }
            Command::Label(stop, text) => {
                self.edit_stop(stop, &|script, stop| script.with_invitation(stop, Some(&text)))
            }
            Command::Title(text) => self.edit_text(&|script| Some(script.with_title(&text))),
            Command::Remove(stop) => {
                let (text, place) = (self.story_text(), self.run.place());
                self.edit_stop(stop, &|script, stop| script.without_stop(stop));
                let (after, report) = (self.story_text(), Some(tr!("Stop removed.")));
                self.story.edits.undo =
                    (after != text).then_some(Undo { text, place, after, report });
            }
            Command::Run(text) => self.run_typed(text),
            Command::Undo => {
                // During playback, `update` does not notice that the run has changed since the edit.
                let undo = self.story.edits.undo.take().filter(|it| it.after == self.story_text());
                if let Some(Undo { text, place, .. }) = undo {
                    self.reopen(&text, &place);
                }
            }
            Command::OpenAnyway => {
                if let Some((name, text)) = self.story.bad_file.clone() {
                    (self.story.opens_anyway, self.story.edits.typed) = (true, text.clone());
                    self.open_text(&ScenarioText::File(name, text), &Link::default(), Vec::new());
                    self.mark_typed();
                }
            }
            Command::ForgetFile => self.story.bad_file = None,
            Command::Present => {
                self.view_options.toggle_presenting();
                self.go_to_start(false);
            }
            Command::Read => {
                self.view_options.story = None;
                self.go_to_start(true);
            }
        }
    }

    fn go_to_start(&mut self, is_read: bool) {
        if let Some(first) = self.listed_stops().first().map(StoryStop::place)
            && first.branch != self.run.shown.branch()
        {
            self.apply(UiAction::go_to(&first));
        }

        let start = reader::start(self.run.session(), self.view_options.is_presenting);
        self.apply(UiAction::Seek(start.unwrap_or_default()));
        self.begin_story(&self.sharing.story_branch.clone(), is_read);
    }

    fn add_stop(&mut self) {
        self.pause();
        let tab = self.view_options.story.unwrap_or(StoryTab::Stops);
        self.show_story(tab);
        let history = self.run.session().history();
        if self.fork().is_some() && history.branches()[history.current()].remarks().is_empty() {
            self.edit_text(&Script::with_detour);
        }

        let (headline, added) = (self.run.shown.scene.headline.clone(), Cell::new(None));
        self.edit_text(&|script| {
            let (text, stop) = script.with_stop(&headline)?;
            added.set(Some(stop));
            Some(text)
        });

        if let Some(stop) =
            added.get().and_then(|index| Some(self.listed_numbers().get(index)? - 1))
        {
            self.story.edits.focus.set((tab == StoryTab::Stops).then_some(stop));
            self.playback.narration = tr!("Added stop {number}.", number = stop + 1);
        }
    }

    /// The headline at a stop, which stands in for a blank note.
    fn headline_at(&mut self, stop: usize) -> String {
        let here = self.run.place();
        let there = self.listed_stops().get(stop).map_or(here.clone(), StoryStop::place);
        let session = self.run.session_mut();
        go_near(session, &there);
        let headline = session.scene().headline;
        go_near(session, &here);
        headline
    }

    /// Edits a stop of the story, which need not be on the current branch. `edit` gets its index on its own branch.
    fn edit_stop(&mut self, stop: usize, edit: &dyn Fn(&Script, usize) -> Option<String>) {
        let Some(listed) = self.listed_stops().into_iter().nth(stop) else { return };
        let index = self.run.session().index_on_branch(&listed);
        self.edit_at(&listed.place(), &|script| edit(script, index?));
    }

    fn edit_text(&mut self, edit: &dyn Fn(&Script) -> Option<String>) {
        self.edit_at(&self.run.place(), edit);
    }

    /// Applies an edit that changes only annotations, so the position, the clock and the selection stay as they are.
    fn edit_at(&mut self, at: &Bookmark, edit: &dyn Fn(&Script) -> Option<String>) {
        let place = self.run.place();
        let text = Script::read(&self.story_text(), at).and_then(|script| edit(&script));
        let opened = text.and_then(|text| Some((open_within(&text, None).ok()?.session, text)));
        let Some((mut session, mut text)) =
            opened.filter(|(it, _)| it.has_run_of(self.run.session()))
        else {
            self.refusal = tr!("Couldn't change the story. Edit it as text instead.").to_string();
            return;
        };

        // A text that ended on another ending would tell only that one.
        let first = &self.sharing.story_branch;
        if session.story(&Bookmark::of(&session).branch).len() < session.story(first).len() {
            let back = Statement::Switch { name: Word::new(first), at: None };
            let (statements, section) = section::split(&text);
            text = format!("{statements}{back}\n{section}");
            let _ = session.perform(&back);
        }

        let written = written(&session, &text);
        go_near(&mut session, &place);
        self.swap_session(session);
        self.set_origin(self.file_name(), written);
    }

    /// Runs a typed text. The lab stays at its step, or follows the end of the run if it was there.
    fn run_typed(&mut self, text: String) {
        let opened = open_within(&text, Some(STEPS_MAX)).ok();
        let Some(opened) = opened.filter(|it| !it.problems.iter().any(is_error)) else { return };
        let (mut session, here) = (opened.session, self.run.place());
        let (old_text, written) = (self.story_text(), written(&session, &text));
        let has_fewer_stops = session.story(&written.1).len() < self.listed_stops().len();
        let is_same = is_same_run(&mut session, self.run.session_mut());
        let wanted = match self.story.edits.cut_short.take() {
            Some((shown, wanted)) if shown == here => Some(wanted),
            _ => (is_same || here.step < self.run.shown.last_step).then(|| here.clone()),
        };
        if let Some(wanted) = wanted {
            go_near(&mut session, &wanted);
            let shown = Bookmark::of(&session);
            self.story.edits.cut_short = (shown != wanted).then_some((shown, wanted));
        }
        // All edits up to the next action in the lab are undone together.
        let goes_on = |undo: &Undo| undo.after == old_text && old_text == self.story.edits.typed;
        let earlier = self.story.edits.undo.take().filter(goes_on);
        let mut undo = earlier.unwrap_or(Undo {
            text: old_text,
            place: here,
            after: String::new(),
            report: None,
        });
        let is_first_change = !is_same && undo.report.is_none();
        let name = self.story.bad_file.take().map_or_else(|| self.file_name(), |(name, _)| name);
        self.adopt(session, is_first_change);
        self.set_origin(name, written);
        undo.after.clone_from(&text);
        undo.report = undo.report.or((!is_same).then(|| tr!("Your edits changed the run.")));
        if has_fewer_stops {
            undo.report = Some(tr!("Your edits took stops out of the story."));
        }
        (self.story.edits.typed, self.story.edits.undo) = (text, Some(undo));
    }

    /// Returns to a text that has been run before.
    fn reopen(&mut self, text: &str, place: &Bookmark) {
        let Ok(mut opened) = open_within(text, None) else { return };
        let (name, written) = (self.file_name(), written(&opened.session, text));
        go_near(&mut opened.session, place);
        self.adopt(opened.session, false);
        self.set_origin(name, written);
    }

    /// Shows another run. With `is_new_entry`, the browser's Back button returns to the current one.
    fn adopt(&mut self, session: Session, is_new_entry: bool) {
        let address = (!is_new_entry).then(|| std::mem::take(&mut self.sharing.address));
        let (prompt, saving) =
            (self.console.take_prompt(), std::mem::take(&mut self.sharing.saving));
        self.replace(session);
        self.sharing.saving = saving;
        self.console.restore_prompt(prompt);
        self.playback.narration = self.run.sentence();
        if let Some(address) = address {
            self.sharing.address = address;
        }
    }

    fn set_origin(&mut self, name: String, (written, last_branch): (Written, String)) {
        self.sharing.story_branch = last_branch;
        self.sharing.origin = Some(Origin { name, source: None, written });
        self.sharing.address.forget_moment();
        self.mark_typed();
    }

    /// Records that the run's text is the reader's work, which has to be saved and shown as it is.
    fn mark_typed(&mut self) {
        let saving = &mut self.sharing.saving;
        (saving.is_typed, saving.is_due, saving.is_verbatim) = (true, true, true);
    }
}

/// The text that a session has just come from, and the branch on which it ends.
fn written(session: &Session, text: &str) -> (Written, String) {
    (session.written_as(text), Bookmark::of(session).branch)
}

/// True if two sessions take the same steps, and reach the same state on the current branch of `old`.
fn is_same_run(new: &mut Session, old: &mut Session) -> bool {
    if !new.has_run_of(old) {
        return false;
    }
    let (back, end) = (Bookmark::of(new), Bookmark { step: old.last_step(), ..Bookmark::of(old) });
    go_near(new, &end);
    let is_same = new.fingerprint() == old.at_step(end.step, Session::fingerprint);
    go_near(new, &back);
    is_same
}

/// Goes to a place, or as close to it as the run allows.
fn go_near(session: &mut Session, place: &Bookmark) {
    if let Some(branch) = session.branches().iter().find(|it| it.name == place.branch) {
        let _ = session.perform(&branch.switch_near(place.step));
    }
}
