//! The editor for a scenario, a comparison or an experiment. It checks the text while the reader types, runs only a text without
//! errors, and saves every text in the browser. [`CodeEditor`] edits a node's JavaScript in the same kind of field.
//!
//! Both editors are CodeMirror 6. The scenario editor has no grammar of its own, and asks the core's `editor_help` instead.

mod annotations;
mod code_mirror;
mod condition;
mod field;
mod javascript;
mod plain;
mod scenario;

pub use annotations::{Annotated, Mark, MarkKind, Problem};
pub(crate) use condition::ConditionEditor;
pub use javascript::CodeEditor;

use super::saved::{SavedList, file_name, unsaved_warning};
use crate::web::browser;
use crate::web::browser::lazy::load_protocols;
use crate::web::storage::saved_work;
use field::Field;
use gloo_timers::callback::Timeout;
use quorarium_core::link::{TEXT_MAX, few};
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_core::session::opening::trust;
use quorarium_core::tools::editor_help::check::{self, Check, is_error};
use quorarium_core::tools::editor_help::values::Values;
use quorarium_engine::translation::tr;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// How long the reader has to stop typing before the text is checked.
const PAUSE_MS: u32 = 500;

/// A text from a link or a file that could not be run. The editor shows it as its draft.
#[derive(Clone, PartialEq)]
pub struct Rejected {
    pub text: String,
    errors: Vec<Diagnostic>,
    /// An editor takes the text only once, so that reopening it does not undo the reader's corrections.
    is_taken: Rc<Cell<bool>>,
}

impl Rejected {
    pub fn new(text: String, errors: &[Diagnostic]) -> Rejected {
        Rejected { text, errors: errors.to_vec(), is_taken: Rc::default() }
    }

    /// The first few errors, for a page that has no editor.
    pub fn summary(&self) -> String {
        few(self.errors.iter().map(Diagnostic::sentence).collect()).join(" ")
    }
}

/// A request to move the cursor to a line and scroll to it.
#[derive(Clone, Copy, PartialEq)]
pub struct GoTo {
    /// The line, counted from 1.
    pub line: u32,
    /// The editor moves whenever the request changes, so change this number to go to the same line again.
    pub serial: u32,
}

/// How the text in the editor relates to the current run.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Status {
    /// True if the editor holds a text that has not been run.
    pub is_draft: bool,
    /// The line of the draft's first error, if it has errors.
    pub error_line: Option<u32>,
}

/// The editor needs the styles in `static/editor.css`, so include them in the `lazy!` chunk that uses it.
#[derive(Properties)]
pub struct Props {
    /// The editor's accessible name. It is also shown above the text, except in live mode.
    pub label: AttrValue,
    /// The text of the current run. The editor follows it unless the reader has a draft. After `on_run`, pass the same text back,
    /// or the editor rewrites what the reader is typing.
    pub text: AttrValue,
    /// The path of the page, such as `lab/raft`, under which the reader's texts are saved.
    pub place: AttrValue,
    /// Finds all errors of a text. The code of the text's protocols is downloaded first. For the lab, use [`check::scenario`].
    pub check: Check,
    /// Receives a text that has no errors, when the reader presses Run or, in live mode, pauses.
    pub on_run: Callback<String>,
    /// In live mode there is no Run button, and the editor fills the height of its parent, which should be a flex column.
    #[prop_or_default]
    pub is_live: bool,
    /// A text that the page could not run. It becomes the draft, and the earlier draft is set aside.
    #[prop_or_default]
    pub rejected: Option<Rejected>,
    /// Numbers the `note` lines in the gutter, from 1.
    #[prop_or_default]
    pub marks_notes: bool,
    /// Returns the current values for completion, usually `Values::of(session.facts())`. It is called only from an input event,
    /// never during rendering, so it may read a component through `Scope::get_component`.
    #[prop_or_default]
    pub values: Option<Callback<(), Values>>,
    /// Receives the status whenever it changes. The editor's own footer already reports errors and offers to discard the draft.
    #[prop_or_default]
    pub on_status: Callback<Status>,
    /// Called when the reader discards a draft. An earlier draft may take its place, so the status does not always change.
    #[prop_or_default]
    pub on_discard: Callback<()>,
    /// More buttons for the end of the footer.
    #[prop_or_default]
    pub children: Html,
    /// Draws the last buttons of the footer. It receives the draft, if there is one.
    #[prop_or_default]
    pub buttons: Option<Callback<Option<AttrValue>, Html>>,
}

/// Pages usually create new callbacks for each render, so comparing the properties would rarely save one.
impl PartialEq for Props {
    fn eq(&self, _: &Props) -> bool {
        false
    }
}

pub enum Message {
    Edited(String),
    Paused,
    Run,
    Discard,
    /// The problems of a text, and whether to run it if none of them is an error.
    Checked(AttrValue, Vec<Diagnostic>, bool),
}

pub struct Editor {
    /// The text in the editor.
    shown: AttrValue,
    /// The text that was run last.
    running: AttrValue,
    /// The id under which the text in the editor is saved, if it is a draft.
    draft: Option<String>,
    problems: Vec<Diagnostic>,
    /// True from an edit until the problems of the new text are known.
    is_checking: bool,
    /// The wait for a pause in typing.
    pause: Option<Timeout>,
    go_to: Option<GoTo>,
    /// The latest source of values. CodeMirror outlives the properties that it was created with.
    values: Rc<RefCell<Option<Callback<(), Values>>>>,
    reported: Status,
}

impl Editor {
    fn is_draft(&self) -> bool {
        self.shown.trim_end() != self.running.trim_end()
    }

    fn status(&self) -> Status {
        let error = self.problems.iter().find(|it| is_error(it));
        Status { is_draft: self.is_draft(), error_line: error.map(|it| it.line.max(1)) }
    }

    /// Saves the text in the editor if it is a draft, and otherwise gives up the draft that it was.
    fn save_draft(&mut self, props: &Props) {
        let (work, before) = (saved_work(), self.draft.take());
        match self.is_draft() {
            true => self.draft = Some(work.save_draft(&props.place, before, &self.shown)),
            false => before.iter().for_each(|id| work.release_draft(id)),
        }
    }

    fn check(&mut self, ctx: &Context<Self>, should_run: bool) {
        (self.is_checking, self.pause) = (true, None);
        let (text, check) = (self.shown.clone(), ctx.props().check);
        ctx.link().send_future(async move {
            if text.len() > TEXT_MAX {
                let message =
                    tr!("this text is too long to run. The limit is {TEXT_MAX} bytes", TEXT_MAX);
                return Message::Checked(text, vec![Diagnostic::at(0, message)], should_run);
            }
            let problems = match load_protocols(&check::without_bad_lines(&text)).await {
                Ok(()) => check(&text),
                Err(problem) => vec![Diagnostic::at(0, problem.trim_end_matches('.'))],
            };
            Message::Checked(text, problems, should_run)
        });
    }

    fn go_to_line(&mut self, line: u32) {
        self.go_to =
            Some(GoTo { line, serial: self.go_to.map_or(0, |it| it.serial.wrapping_add(1)) });
    }

    /// Makes a newly rejected text the draft. Returns false if there is none.
    fn take_rejected(&mut self, props: &Props) -> bool {
        let Some(rejected) = props.rejected.as_ref().filter(|it| !it.is_taken.replace(true)) else {
            return false;
        };
        (self.shown, self.problems) = (rejected.text.clone().into(), rejected.errors.clone());
        // The earlier draft stays in the storage, and comes back after this one.
        self.draft = saved_work().find_draft(&props.place, &self.shown);
        self.save_draft(props);
        true
    }

    /// Shows the next saved draft that differs from the current run, if there is one.
    fn restore_draft(&mut self, props: &Props, is_opening: bool) {
        let work = saved_work();
        while !self.is_draft()
            && let Some(entry) = work.next_draft(&props.place, is_opening)
        {
            match entry.text.trim_end() == self.running.trim_end() {
                true => work.release_draft(&entry.id),
                false => (self.shown, self.draft) = (entry.text.into(), Some(entry.id)),
            }
        }
    }

    fn footer(&self, ctx: &Context<Self>) -> Html {
        let Props { is_live, children, buttons, .. } = ctx.props();
        let Status { is_draft, error_line } = self.status();
        let is_waiting = is_draft && !self.is_checking;
        let send = |message: fn() -> Message| ctx.link().callback(move |_| message());
        html! {
            <div class="editor-footer">
                if !is_live || (is_waiting && error_line.is_none()) {
                    <button type="button" class="btn pri" onclick={send(|| Message::Run)}>{ tr!("Run") }</button>
                }
                <p role="status">
                    if let Some(line) = error_line {
                        <b>{ tr!("Error on line {line}.", line) }</b>{ " " }
                        if is_draft && !self.running.is_empty() { { tr!("The page shows the last valid run.") } }
                        <span class="sr">{ for self.problems.iter().find(|it| is_error(it)).map(|it| format!(" {}", it.message)) }</span>
                    } else if is_waiting {
                        { tr!("This draft has not been run yet.") }
                    }
                </p>
                if is_waiting || (is_draft && (!is_live || error_line.is_some())) {
                    <button type="button" class="btn" onclick={send(|| Message::Discard)}>{ tr!("Discard draft") }</button>
                }
                { children.clone() }
                if let Some(buttons) = buttons { { buttons.emit(is_draft.then(|| self.shown.clone())) } }
            </div>
        }
    }
}

impl Component for Editor {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let text = &ctx.props().text;
        let mut editor = Editor {
            shown: text.clone(),
            running: text.clone(),
            draft: None,
            problems: Vec::new(),
            is_checking: false,
            pause: None,
            go_to: None,
            values: Rc::default(),
            reported: Status::default(),
        };
        if !editor.take_rejected(ctx.props()) {
            editor.restore_draft(ctx.props(), true);
        }
        if editor.is_draft() {
            editor.check(ctx, false);
        }
        editor
    }

    fn changed(&mut self, ctx: &Context<Self>, previous: &Props) -> bool {
        let props = ctx.props();
        if props.text != previous.text {
            let follows = !self.is_draft();
            self.running = props.text.clone();
            if follows && self.is_draft() {
                (self.shown, self.problems) = (props.text.clone(), Vec::new());
                (self.is_checking, self.pause) = (false, None);
            }
            if !self.is_draft() {
                self.save_draft(props);
            }
        }
        if self.take_rejected(props) {
            self.check(ctx, false);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let props = ctx.props();
        match message {
            Message::Edited(text) => {
                let link = ctx.link().clone();
                (self.shown, self.is_checking) = (text.into(), true);
                self.pause =
                    Some(Timeout::new(PAUSE_MS, move || link.send_message(Message::Paused)));
                self.save_draft(props);
            }
            // The code in a stored draft may run only once the reader edits the draft or presses Run.
            Message::Paused | Message::Run => {
                trust::grant_scenario(&self.shown);
                let is_asked = matches!(message, Message::Run);
                self.check(ctx, is_asked || (props.is_live && self.is_draft()));
            }
            Message::Discard => {
                // The button is about to disappear.
                browser::focus("#text");
                (self.shown, self.running) = (props.text.clone(), props.text.clone());
                (self.problems, self.is_checking, self.pause) = (Vec::new(), false, None);
                self.save_draft(props);
                self.restore_draft(props, false);
                if self.is_draft() {
                    self.check(ctx, false);
                }
                props.on_discard.emit(());
            }
            Message::Checked(text, ..) if text != self.shown => return false,
            Message::Checked(text, problems, should_run) => {
                (self.problems, self.is_checking) = (problems, false);
                // The page may have found an error that shows only in a full run.
                let rejected = props.rejected.as_ref().filter(|it| it.text == *text && !should_run);
                if let Some(rejected) = rejected.filter(|_| self.problems.is_empty()) {
                    self.problems = rejected.errors.clone();
                }
                match self.status().error_line {
                    None if should_run => {
                        let previous = std::mem::replace(&mut self.running, text.clone());
                        self.save_draft(props);
                        if previous != text {
                            saved_work().save_run(&props.place, &previous, &text);
                        }
                        props.on_run.emit(text.to_string());
                    }
                    Some(line) if should_run && !props.is_live => self.go_to_line(line),
                    _ => {}
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { label, is_live, place, .. } = ctx.props();
        let (source, marks_notes) = (self.values.clone(), ctx.props().marks_notes);
        let values = Callback::from(move |()| {
            let source = source.borrow().clone();
            source.map(|it| it.emit(())).unwrap_or_default()
        });
        let surroundings = scenario::Surroundings { values, set_up: None };
        let download =
            Callback::from(move |()| scenario::download(surroundings.clone(), marks_notes));
        let problems: Vec<_> = self.problems.iter().map(scenario::problem).collect();
        html! {
            <div class={classes!("text-editor", is_live.then_some("live"))} aria-busy={self.is_checking.then_some("true")}>
                if !is_live { <p class="label">{ label }</p> }
                <Field id="text" {label} text={&self.shown} {download} {problems} is_checked={!self.is_checking} go_to={self.go_to}
                    on_edit={ctx.link().callback(Message::Edited)} on_submit={ctx.link().callback(|()| Message::Run)} />
                { unsaved_warning(file_name(place), || self.shown.to_string()) }
                { self.footer(ctx) }
                <SavedList {place} current={&self.running} />
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.values.replace(ctx.props().values.clone());
        if self.reported != self.status() {
            self.reported = self.status();
            ctx.props().on_status.emit(self.reported);
        }
    }
}
