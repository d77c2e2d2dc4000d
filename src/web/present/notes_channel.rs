//! The messages between the presentation and the window of notes.
//!
//! Both are pages of the same host: each listens to the window that it knows and to no other, and nothing of a message
//! is ever carried out but the clicker's own actions.

use super::command::Command;
use crate::web::action::UiAction;
use crate::web::browser::{is_from, location, on};
use gloo_events::EventListener;
use gloo_utils::window;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, MessageEvent, Window};
use yew::prelude::*;

/// The namespace of every message, which tells it from those of others.
const NAMESPACE: &str = "quorarium-notes";

thread_local! {
    /// The window of notes: it stays while the presentation goes from part to part.
    static NOTES: RefCell<Option<Window>> = const { RefCell::new(None) };
}

/// An update for the window of notes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotesUpdate {
    /// The title of the lab or the lesson.
    pub title: String,
    /// The part of the lesson.
    pub part: String,
    /// The step that is shown.
    pub place: String,
    /// What happened in it.
    pub says: String,
    /// The reason, and where the paper gives it.
    pub why: String,
    /// What the next click does.
    pub ahead: String,
    /// The lecturer's notes.
    pub notes: Vec<String>,
    /// The question that the audience is asked, and its choices.
    pub question: Option<(String, Vec<String>)>,
    /// The last events of a lab.
    pub events: Vec<String>,
    /// The titles of the accidents that a lab offers.
    pub presets: Vec<String>,
    pub is_frozen: bool,
    pub is_black: bool,
    /// The lecturer tries something, and can return.
    pub is_exploring: bool,
    /// The presentation has ended.
    pub is_over: bool,
}

/// A message between the two windows.
#[derive(Serialize, Deserialize)]
struct Envelope<T> {
    ns: String,
    message: T,
}

/// Opens the window of notes, or brings it to the front; false if the browser refuses.
pub fn open() -> bool {
    let address = format!("{}#/notes", location::page());
    let size = "popup,width=960,height=1000";
    let opened = window().open_with_url_and_target_and_features(&address, NAMESPACE, size);
    let opened = opened.ok().flatten();
    let is_open = opened.is_some();
    NOTES.set(opened);
    is_open
}

/// Sends the window of notes an update; false if there is no such window.
pub fn tell(update: &NotesUpdate) -> bool {
    NOTES.with_borrow(|notes| match notes {
        Some(notes) if !notes.closed().unwrap_or(true) => {
            post(notes, update);
            true
        }
        _ => false,
    })
}

/// Does the actions that the window of notes asks for.
pub fn hear(act: Callback<UiAction>) -> EventListener {
    on(&window(), "message", move |event| {
        let words = NOTES.with_borrow(|notes| read::<String>(event, notes.as_ref()?));
        if let Some(command) = words.and_then(|words| words.parse::<Command>().ok()) {
            act.emit(command.into());
        }
    })
}

/// In the window of notes: asks the presentation for an action.
pub fn ask(command: &Command) {
    if let Some(opener) = opener() {
        post(&opener, &command.to_string());
    }
}

/// In the window of notes: the window of the presentation.
pub fn opener() -> Option<Window> {
    let opener = window().opener().ok().filter(JsValue::is_object)?;
    // Each window has a class `Window` of its own, so that a check would fail.
    Some(opener.unchecked_into())
}

/// Reads a message from this window, unless that has gone to another host since.
pub fn read<T: DeserializeOwned>(event: &Event, from: &Window) -> Option<T> {
    let event = event.dyn_ref::<MessageEvent>()?;
    if !is_from(event, from) || event.origin() != own_origin() {
        return None;
    }
    let envelope: Envelope<T> = serde_wasm_bindgen::from_value(event.data()).ok()?;
    (envelope.ns == NAMESPACE).then_some(envelope.message)
}

fn own_origin() -> String {
    window().location().origin().unwrap_or_default()
}

fn post(to: &Window, message: &impl Serialize) {
    let origin = own_origin();
    // A page from a disk has no origin that could be named.
    let origin = if origin == "null" { "*" } else { &origin };
    let envelope = Envelope { ns: NAMESPACE.to_string(), message };
    if let Ok(envelope) = serde_wasm_bindgen::to_value(&envelope) {
        let _ = to.post_message(&envelope, origin);
    }
}
