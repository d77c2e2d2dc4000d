//! The editor, the buttons above it, and the messages about its text.

use super::commands::{Command, Event};
use super::desk::{Desk, Guest, GuestKind, Menu};
use super::draft::Unsaved;
use crate::web::browser::location;
use crate::web::icons;
use crate::web::player::Remote;
use crate::web::widgets::buttons::{button, segment};
use crate::web::widgets::editor::CodeEditor;
use crate::web::widgets::icon::icon;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The editor's callbacks. They are created once, so that playback does not redraw the editor in every frame.
pub struct Callbacks {
    on_change: Callback<String>,
    on_submit: Callback<()>,
}

impl Callbacks {
    pub fn of(desk: &Desk, lab: &Remote) -> Callbacks {
        Callbacks {
            on_change: desk.events.reform(Event::Edited),
            on_submit: lab.dispatch().reform(|()| Command::Test.into()),
        }
    }
}

/// A message in a row of its own, followed by its buttons.
pub fn strip(class: &'static str, message: &str, buttons: Html) -> Html {
    html! { <div class={classes!("strip", class)}><p>{ message }</p>{ buttons }</div> }
}

impl GuestKind {
    fn name(self) -> &'static str {
        match self {
            GuestKind::Solution => tr!("Solution"),
            GuestKind::Link => tr!("Shared code"),
        }
    }
}

impl Desk {
    pub(crate) fn code_pane(&self, callbacks: &Callbacks) -> Html {
        let editor = |guest: Option<&Guest>| {
            let is_shown = guest.is_some() == self.guest().is_some();
            let (id, label, text) = match guest {
                Some(guest) => ("guest-code", guest.kind.name(), &guest.code),
                None => ("code", tr!("Your code"), self.draft.text()),
            };
            let mut problems = [&self.problems, &self.runs.fault].into_iter();
            let problems = problems.find(|it| !it.items.is_empty() && *it.text == **text).cloned();
            html! {
                <div class="page" hidden={!is_shown}>
                    <CodeEditor key={label} {id} {label} text={AttrValue::from(text.clone())} read_only={guest.is_some()}
                        on_change={&callbacks.on_change} on_submit={&callbacks.on_submit}
                        problems={problems.unwrap_or_default()} marks={self.runs.marks.clone()}
                        go_to={self.screen.go_to.filter(|_| is_shown)} reveal={self.runs.reveal} />
                </div>
            }
        };
        html! {
            <section class="source" aria-label={tr!("Code")}>
                { self.bar() }
                <div role="status">{ self.about_text() }</div>
                // The learner's editor stays while other code is shown, so that it keeps its undo history.
                { editor(None) }
                if let Some(guest) = self.guest() { { editor(Some(guest)) } }
                <div role="alert">{ self.warnings() }</div>
            </section>
        }
    }

    fn bar(&self) -> Html {
        let tab = |command: Command, label, is_on| segment(label, is_on, Some(command.into()));
        let guests = self.guests.iter().enumerate().map(|(index, guest)| {
            tab(Command::ShowGuest(index), guest.kind.name(), self.screen.guest == Some(index))
        });
        html! {
            <div class="file-bar">
                { self.file_menu() }
                if !self.guests.is_empty() {
                    <div class="seg" role="group" aria-label={tr!("Code in the editor")}>
                        { tab(Command::ShowOwn, tr!("Your code"), self.guest().is_none()) }{ for guests }
                    </div>
                }
                <span class="grow" />
                if self.guests.is_empty() { { button("btn quiet resets", tr!("Reset code"), Command::Reset) } }
                <button type="button" class="btn" title={tr!("Watch your code in the lab")} data-do={Command::Run}>{ icon(icons::PLAY) }{ tr!("Run") }</button>
                <button type="button" class="btn pri" title={tr!("Look for a run in which your code fails")} aria-keyshortcuts="Control+Enter" data-do={Command::Test}>
                    { tr!("Test") }<kbd aria-hidden="true">{ "Ctrl+Enter" }</kbd>
                </button>
            </div>
        }
    }

    fn file_menu(&self) -> Html {
        let is_open = self.screen.menu == Some(Menu::Files);
        let previous = &self.draft.record().previous;
        html! {
            <div class="file-menu">
                <button type="button" class="btn quiet" title={tr!("Save, open or replace the code")}
                    aria-expanded={is_open.to_string()} data-do={Command::FileMenu}>
                    <span class="mono">{ &self.exercise.file }</span>{ icon(icons::MORE) }
                </button>
                if is_open {
                    <div class="scrim" data-do="close" />
                    <div class="popup">
                        { button("", tr!("Save to a file"), Command::SaveCode) }
                        <label>
                            { tr!("Open a file…") }
                            <input class="sr opens-code" type="file" accept=".js,.txt,.scenario" data-do={Command::OpenFile} />
                        </label>
                        { button("", tr!("Reset code"), Command::Reset) }
                        if self.inherited_from.is_some() { { button("", tr!("Start from our code instead"), Command::UseStarter) } }
                        if !previous.is_empty() && **previous != **self.draft.text() {
                            { button("", tr!("Restore previous code"), Command::RestorePrevious) }
                        }
                        { button("", tr!("Show solution"), Command::ShowSolution) }
                    </div>
                }
            </div>
        }
    }

    /// Says where the text in the editor came from, unless the learner typed it.
    fn about_text(&self) -> Html {
        if let Some(guest) = self.guest() {
            let message = match guest.kind {
                GuestKind::Solution => tr!("This is our solution. Your code is unchanged."),
                GuestKind::Link => tr!("Someone shared this code. Your code is unchanged."),
            };
            let adopt = button("btn", tr!("Use as my code"), Command::Adopt);
            return strip(
                "",
                message,
                html! { <>{ adopt }{ button("btn quiet", tr!("Close"), Command::CloseGuest) }</> },
            );
        }
        if let Some((what, _)) = &self.replaced {
            return strip("", what, button("btn", tr!("Undo"), Command::Undo));
        }
        match self.inherited_from.filter(|_| *self.draft.text() == self.draft.start) {
            Some(part) => strip(
                "",
                &tr!("This is your code from exercise {number}.", number = part + 1),
                button("btn", tr!("Start from our code instead"), Command::UseStarter),
            ),
            None => Html::default(),
        }
    }

    fn warnings(&self) -> Html {
        let unsaved = self.draft.unsaved.map(|unsaved| match unsaved {
            _ if location::is_embed() => tr!("An embedded exercise does not keep your code after you leave."),
            Unsaved::Rejected => tr!("Your code is not being saved, because the browser's storage is full or blocked."),
            Unsaved::Newer => tr!("Your code is not being saved, because a newer version of Quorarium has stored this exercise."),
        });
        let class = if location::is_embed() { "" } else { "wrong" };
        html! {
            <>
                if let Some(problem) = self.problem() {
                    <div class="strip wrong problem">
                        <p>{ tr!("The code cannot run.") }<span class="sr">{ " " }{ &problem.message }</span></p>
                        { button("btn", &tr!("Go to line {line}", line = problem.line), Command::GoToProblem) }
                    </div>
                }
                if let Some(message) = unsaved { { strip(class, message, button("btn", tr!("Save to a file"), Command::SaveCode)) } }
            </>
        }
    }
}
