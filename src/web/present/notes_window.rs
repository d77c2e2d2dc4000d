//! The window of the speaker notes. The presentation draws into it, so it loads no page of its own.
//!
//! Its events and elements belong to the classes of another window, so a checked cast would fail. For the same reason, it
//! cannot use Yew's listeners.

use super::command::Command;
use super::notes::{NotesUpdate, RESET, idle};
use crate::web::action::UiAction;
use crate::web::browser::on;
use gloo_events::EventListener;
use gloo_timers::callback::Interval;
use quorarium_engine::translation::tr;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::{Element, Window};
use yew::prelude::*;
use yew::{AppHandle, Renderer};

#[wasm_bindgen(module = "/src/web/present/popup.js")]
extern "C" {
    #[wasm_bindgen(js_name = openPopup)]
    fn open_popup(title: &str) -> Option<Element>;
}

thread_local! {
    /// The window stays open while a presentation goes from one part of a lesson to the next.
    static OPENED: RefCell<Option<Opened>> = const { RefCell::new(None) };
}

struct Opened {
    window: Window,
    app: AppHandle<Notes>,
    _listeners: [EventListener; 2],
}

/// The notes of a running presentation, and the receiver of the lecturer's commands.
pub type Content = (NotesUpdate, Callback<UiAction>);

/// Opens the window, or brings it to the front. Returns `None` if the browser blocks it.
pub fn open() -> Option<()> {
    if with_window(|it| drop(it.window.focus())).is_some() {
        return Some(());
    }

    let body = open_popup(&format!("{} | Quorarium", tr!("Notes")))?;
    let window = body.owner_document()?.default_view()?;
    let app = Renderer::<Notes>::with_root(body).render();
    let listen = |kind, read: fn(&Event) -> Option<Message>| {
        let scope = app.clone();
        on(&window, kind, move |event| {
            read(event).into_iter().for_each(|it| scope.send_message(it))
        })
    };

    let listeners = [listen("click", clicked), listen("keydown", pressed)];
    OPENED.set(Some(Opened { window, app, _listeners: listeners }));
    Some(())
}

/// Shows new content, or that the presentation has ended.
pub fn show(content: Option<Content>) {
    with_window(|it| it.app.send_message(Message::Show(content.map(Box::new))));
}

/// Calls a function if the window is open, and releases a window that has been closed.
fn with_window(call: impl FnOnce(&Opened)) -> Option<()> {
    let closed = OPENED.with_borrow_mut(|it| it.take_if(|it| it.window.closed().unwrap_or(true)));
    closed.into_iter().for_each(|it| it.app.destroy());
    OPENED.with_borrow(|it| it.as_ref().map(call))
}

enum Message {
    Show(Option<Box<Content>>),
    Do(UiAction),
    /// A second has passed.
    Tick,
    ResetTimer,
}

struct Notes {
    content: Option<Box<Content>>,
    since: f64,
    _clock: Interval,
}

impl Component for Notes {
    type Message = Message;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let clock = Interval::new(1_000, move || link.send_message(Message::Tick));
        Notes { content: None, since: js_sys::Date::now(), _clock: clock }
    }

    fn update(&mut self, _: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Show(content) => self.content = content,
            Message::Do(action) => self.content.iter().for_each(|it| it.1.emit(action.clone())),
            Message::Tick => {}
            Message::ResetTimer => self.since = js_sys::Date::now(),
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let seconds = ((js_sys::Date::now() - self.since) / 1_000.0) as u64;
        self.content.as_deref().map_or_else(idle, |(notes, _)| notes.view(seconds))
    }
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.unchecked_into::<Element>().closest(selector).ok()?
}

fn clicked(event: &Event) -> Option<Message> {
    if closest(event, &format!(".{RESET}")).is_some() {
        return Some(Message::ResetTimer);
    }
    UiAction::parse(&closest(event, "[data-do]")?.get_attribute("data-do")?).map(Message::Do)
}

/// The keys are those of the presentation.
fn pressed(event: &Event) -> Option<Message> {
    let key = event.unchecked_ref::<KeyboardEvent>();
    if key.ctrl_key() || key.meta_key() || key.alt_key() {
        return None;
    }

    let digit = key.code().strip_prefix("Digit").and_then(|it| it.parse().ok());
    let command = match &*key.key() {
        "Enter" | " " if closest(event, "button, a").is_some() => return None,
        " " => Command::Next,
        name => Command::of_key(name, digit.filter(|_| key.shift_key())).or_else(|| {
            ["1", "2", "3", "4"].iter().position(|it| *it == name).map(Command::Choose)
        })?,
    };
    event.prevent_default();
    Some(Message::Do(command.into()))
}
