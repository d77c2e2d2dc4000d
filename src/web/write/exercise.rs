//! An exercise's page: the desk next to a lab.

use super::code_pane::Callbacks;
use super::commands::{Command, Event};
use super::desk::{Desk, Menu};
use crate::web::action::{Commands, Sheet, UiAction};
use crate::web::browser;
use crate::web::keys::Key;
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::LabState;
use crate::web::lab::view::toolbar::{branch, view_button};
use crate::web::player::address::Snapshot;
use crate::web::player::header::{Toolbar, header};
use crate::web::player::share::Offer;
use crate::web::player::{Playable, Remote, built_around};
use crate::web::widgets::buttons::segment;
use gloo_events::EventListener;
use gloo_utils::window;
use quorarium_core::link::Query;
use quorarium_engine::translation::tr;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

pub struct ExercisePage {
    desk: Desk,
    lab: LiveLab,
    callbacks: Callbacks,
    /// What Share or Report a problem links to, as it was when the sheet opened.
    snapshot: Option<Snapshot>,
    steps: NodeRef,
    /// The step and the fingerprint that the list of steps was last scrolled to, and the list's height.
    scrolled: (u64, u64, i32),
    _listeners: [EventListener; 2],
}

impl ExercisePage {
    pub fn new(remote: &Remote, mut desk: Desk, state: LabState) -> ExercisePage {
        let take =
            |page: &mut ExercisePage, event| page.desk.take_event(&mut page.lab.state, event);
        desk.events = remote.handle().callback(take);
        if desk.is_embedded {
            super::embedding::restore(&desk);
        }
        let (events, act) = (desk.events.clone(), remote.dispatch());
        let on_storage = browser::on(&window(), "storage", move |_| events.emit(Event::Stored));
        let on_key = browser::on(&window(), "keydown", move |event| {
            let key = event.dyn_ref::<KeyboardEvent>().filter(|it| it.ctrl_key() || it.meta_key());
            if key.is_some_and(|key| key.key() == "Enter") && !event.default_prevented() {
                event.prevent_default();
                act.emit(Command::Test.into());
            }
        });
        let mut lab = LiveLab::new(remote, state);
        lab.pauses_at_consequences = true;
        ExercisePage {
            callbacks: Callbacks::of(&desk, remote),
            desk,
            lab,
            snapshot: None,
            steps: NodeRef::default(),
            scrolled: (0, 0, 0),
            _listeners: [on_storage, on_key],
        }
    }
}

fn toolbar(desk: &Desk, state: &LabState) -> Toolbar {
    let tab = |command: Command, label, is_on| segment(label, is_on, Some(command.into()));
    let has_run = desk.runs.opened.is_some();
    Toolbar {
        title: html! {
            <div class="seg panes" role="group" aria-label={tr!("Show the code or the lab")}>
                { tab(Command::CodeTab, tr!("Code"), !desk.screen.shows_lab) }
                { tab(Command::LabTab, tr!("Lab"), desk.screen.shows_lab) }
            </div>
        },
        tools: html! { if has_run { { branch(state) }{ view_button(state) } } },
        ..Toolbar::default()
    }
}

impl Playable for ExercisePage {
    built_around!(lab);

    fn class(&self) -> String {
        format!("app lab write {}", if self.desk.screen.shows_lab { "on-lab" } else { "on-code" })
    }

    fn view(&self) -> Html {
        let (desk, state, parts) = (&self.desk, &self.lab.state, &self.lab.parts());
        html! {
            <>
                <button type="button" class="btn skip" data-do={Command::GoToCode}>{ tr!("Skip to the code") }</button>
                { header(Some(toolbar(desk, state)), state.view_options.sheet) }
                { parts.notices() }
                { desk.task_pane() }
                { desk.code_pane(&self.callbacks) }
                { desk.results_pane() }
                { desk.lab_pane(state, parts, &self.steps) }
            </>
        }
    }

    fn offer(&self, has_link: bool) -> Option<Offer> {
        Some(self.desk.ways_to_share(&self.lab.state, has_link))
    }

    fn snapshot(&self) -> Option<Snapshot> {
        self.snapshot.clone()
    }

    fn unfinished(&self) -> Option<Query> {
        Some(self.desk.record(&self.lab.state))
    }

    fn resume(&mut self, work: &Query) {
        self.desk.resume(&mut self.lab.state, work);
    }

    fn open_file(&mut self, file: Result<(String, String), String>) -> Result<(), String> {
        match file {
            Ok((name, text)) => self.desk.take_file(&mut self.lab.state, &name, &text),
            Err(problem) => self.lab.state.not_opened(problem),
        }
        Ok(())
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        match key.name {
            "h" | "H" => Some(Command::Hint.into()),
            "e" | "E" => Some(Command::GoToCode.into()),
            _ => None,
        }
    }

    fn apply(&mut self, action: UiAction) -> Result<(), String> {
        let (desk, LiveLab { state, handle, .. }) = (&mut self.desk, &mut self.lab);
        match action {
            _ if let Some(command) = Command::of(&action) => desk.command(state, handle, command),
            UiAction::Close if let Some(menu) = desk.screen.menu.take() => {
                desk.screen.focus = Some(match menu {
                    Menu::Exercises => ".position>button",
                    Menu::Files => ".file-menu>.btn",
                });
            }
            UiAction::Sheet(Sheet::Share | Sheet::Report) => {
                self.snapshot = Some(desk.snapshot(state));
                return self.lab.apply(action);
            }
            // The lab holds only a placeholder, which must not be played.
            UiAction::TogglePlay
            | UiAction::StepBy(_)
            | UiAction::Statement(_)
            | UiAction::Letter(_)
                if desk.runs.opened.is_none() =>
            {
                state.refusal =
                    tr!("The code has not run yet. Click \"Run this code\" first.").to_string();
            }
            UiAction::TogglePlay | UiAction::StepBy(_) | UiAction::View(_)
                if desk.screen.is_task_expanded =>
            {
                desk.screen.show_lab();
                return self.lab.apply(action);
            }
            action => return self.lab.apply(action),
        }
        Ok(())
    }

    fn refresh(&mut self) {
        let (desk, lab) = (&mut self.desk, &mut self.lab);
        desk.runs.follow(&lab.state);
        if desk.runs.opened.is_none() {
            lab.state.end_presentation();
        }
        if lab.state.view_options.is_presenting {
            lab.on_slide = desk.excerpt();
        }
        lab.refresh();
    }

    fn after_render(&mut self) {
        self.lab.after_render();
        let (screen, run) = (&mut self.desk.screen, &self.lab.state.run);
        screen.focus.take().into_iter().for_each(browser::focus);
        screen.scroll.take().into_iter().for_each(browser::scroll_to);
        let height = self.steps.cast::<Element>().map_or(0, |list| list.client_height());
        let in_sight = (run.step(), run.shown.fingerprint, height);
        if std::mem::replace(&mut self.scrolled, in_sight) != in_sight {
            browser::keep_in_sight(&self.steps, ".now");
        }
    }
}
