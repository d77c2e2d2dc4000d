//! Connects the page to its lab: lays both out, and passes on actions and the window's events.

use super::code_pane::Callbacks;
use super::desk::{Desk, Menu, open_file};
use super::mail::{Command, Event, Mail};
use crate::language::tr;
use crate::web::action::{Commands, Sheet, UiAction};
use crate::web::browser::{self, location};
use crate::web::dom_events;
use crate::web::keys::Key;
use crate::web::lab::LabParts;
use crate::web::lab::host::{Handled, HostShare, LabHost};
use crate::web::lab::state::LabState;
use crate::web::lab::toolbar::{branch, tabs};
use crate::web::player::header::{Toolbar, header};
use gloo_events::EventListener;
use gloo_utils::window;
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

pub struct Host {
    desk: RefCell<Desk>,
    /// The initial state, held until the lab opens it.
    fresh: RefCell<Option<LabState>>,
    callbacks: Callbacks,
    steps: NodeRef,
    /// The current step and its fingerprint.
    position: Cell<(u64, u64)>,
    /// The position that the list of steps was last scrolled to, and the list's height.
    scrolled: Cell<((u64, u64), i32)>,
    /// Whether the page last had a stage, and whether it showed the Lab tab.
    layout: Cell<(bool, bool)>,
    _listeners: [EventListener; 3],
}

impl Host {
    pub fn new(desk: Desk, state: LabState) -> Host {
        Host {
            callbacks: Callbacks::of(&desk),
            _listeners: listeners(&desk.mail),
            layout: Cell::new((desk.runs.opened.is_some(), desk.screen.shows_lab)),
            desk: RefCell::new(desk),
            fresh: RefCell::new(Some(state)),
            steps: NodeRef::default(),
            position: Cell::default(),
            scrolled: Cell::default(),
        }
    }
}

fn listeners(mail: &Mail) -> [EventListener; 3] {
    let on = |kind, handle: fn(&Mail, &web_sys::Event)| {
        let mail = mail.clone();
        browser::on(&window(), kind, move |event| handle(&mail, event))
    };
    [
        on("storage", |mail, _| mail.send(Event::Stored)),
        on("keydown", |mail, event| {
            let key = event.dyn_ref::<KeyboardEvent>().filter(|it| it.ctrl_key() || it.meta_key());
            if key.is_some_and(|key| key.key() == "Enter") && !event.default_prevented() {
                event.prevent_default();
                mail.command(Command::Test);
            }
        }),
        on("drop", |mail, event| {
            dom_events::dropped(event).into_iter().for_each(|file| open_file(mail, file));
        }),
    ]
}

fn toolbar(desk: &Desk, state: &LabState) -> Toolbar {
    let tab = |command: Command, label: &str, is_on: bool| {
        html! { <button type="button" class={is_on.then_some("on")} aria-pressed={is_on.to_string()} data-do={command}>{ label }</button> }
    };
    let has_run = desk.runs.opened.is_some();
    Toolbar {
        title: html! {
            <div class="seg panes" role="group" aria-label={tr!("Show the code or the lab")}>
                { tab(Command::CodeTab, tr!("Code"), !desk.screen.shows_lab) }
                { tab(Command::LabTab, tr!("Lab"), desk.screen.shows_lab) }
            </div>
        },
        tools: html! { if has_run { { branch(state) }{ tabs(state.view_options.view) } } },
        can_present: has_run,
        ..Toolbar::default()
    }
}

impl LabHost for Host {
    fn open(&self) -> Result<LabState, String> {
        self.fresh.take().ok_or_else(|| {
            tr!("This exercise has already been opened. Reload the page to open it again.")
                .to_string()
        })
    }

    fn class(&self) -> String {
        format!(
            "app lab write {}",
            if self.desk.borrow().screen.shows_lab { "on-lab" } else { "on-code" }
        )
    }

    fn view(&self, state: &LabState, parts: &LabParts) -> Html {
        let desk = self.desk.borrow();
        desk.mail.connect(parts.dispatch());
        html! {
            <>
                <button type="button" class="btn skip" data-do={Command::GoToCode}>{ tr!("Skip to the code") }</button>
                { header(Some(toolbar(&desk, state)), state.view_options.sheet) }
                { parts.notices() }
                { desk.task_pane() }
                { desk.code_pane(&self.callbacks) }
                { desk.results_pane() }
                { desk.lab_pane(state, parts, &self.steps) }
            </>
        }
    }

    fn share(&self, state: &LabState) -> Option<HostShare> {
        Some(self.desk.borrow().share(state))
    }

    fn on_slide(&self) -> Html {
        self.desk.borrow().excerpt()
    }

    fn pauses_at_consequences(&self) -> bool {
        true
    }

    fn key_action(&self, key: &Key) -> Option<UiAction> {
        match key.name {
            "h" | "H" => Some(Command::Hint.into()),
            "e" | "E" => Some(Command::GoToCode.into()),
            _ => None,
        }
    }

    fn apply(&self, state: &mut LabState, action: UiAction) -> Handled {
        let desk = &mut *self.desk.borrow_mut();
        match action {
            _ if let Some(command) = Command::of(&action) => {
                // An edit that is still waiting must be part of the code that runs.
                desk.mail.take().into_iter().for_each(|event| desk.hear(state, event));
                desk.command(state, command);
            }
            UiAction::Close if let Some(menu) = desk.screen.menu.take() => {
                desk.screen.focus = Some(match menu {
                    Menu::Exercises => ".position>button",
                    Menu::Files => ".file-menu>.btn",
                });
            }
            UiAction::Sheet(Sheet::Share) => {
                desk.make_link(state);
                return Handled::Pass(action);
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
                return Handled::Pass(action);
            }
            action => return Handled::Pass(action),
        }
        Handled::Done
    }

    fn after_update(&self, state: &mut LabState) {
        let desk = &mut *self.desk.borrow_mut();
        desk.mail.take().into_iter().for_each(|event| desk.hear(state, event));
        desk.runs.follow(state);
        state.view_options.is_presenting &= desk.runs.opened.is_some();
        let link = desk.link.clone().and_then(Result::ok);
        state.sharing.host_address =
            link.or_else(|| Some(location::page() + &desk.place.address()));
        self.position.set((state.run.step(), state.run.shown.fingerprint));
    }

    fn after_render(&self) {
        let (focus, scroll, layout) = {
            let Desk { screen, runs, .. } = &mut *self.desk.borrow_mut();
            (screen.focus.take(), screen.scroll.take(), (runs.opened.is_some(), screen.shows_lab))
        };
        focus.into_iter().for_each(browser::focus);
        scroll.into_iter().for_each(browser::scroll_to);
        let height = self.steps.cast::<Element>().map_or(0, |list| list.client_height());
        let in_sight = (self.position.get(), height);
        if self.scrolled.replace(in_sight) != in_sight {
            browser::keep_in_sight(&self.steps, ".now");
        }
        // The lab measures its stage when the window is resized.
        if self.layout.replace(layout) != layout
            && let Ok(event) = web_sys::Event::new("resize")
        {
            let _ = window().dispatch_event(&event);
        }
    }
}
