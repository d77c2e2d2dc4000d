//! The messages between the presentation and the window of notes.
//!
//! Both are pages of the same host: each listens to the window that it knows and to no other, and nothing of a message
//! is ever carried out but the clicker's own actions.

use super::presenter::PresenterState;
use super::slides::{Round, Slide};
use crate::lesson::player::Pending;
use crate::presets;
use crate::web::action::UiAction;
use crate::web::browser::{is_from, on};
use crate::web::lab::state::LabState;
use crate::web::lab_host::{Lecture, LectureQuestion};
use crate::web::location;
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

/// The number of recent events that the notes of a lab list.
const EVENTS: usize = 8;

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

/// The update for the present moment.
pub fn notes_update(
    state: &LabState,
    lecture: Option<&Lecture>,
    now: &PresenterState,
) -> NotesUpdate {
    let (says, why, section) = state.run.shown.words();
    let step = state.run.step();
    let update = NotesUpdate {
        place: format!("Step {step} of {}", state.run.shown.last_step),
        says: says.to_string(),
        why: format!("{why} {section}"),
        ahead: ahead(state, lecture, now),
        is_frozen: now.is_frozen,
        is_black: now.is_black,
        is_exploring: state.run.bookmark.is_some(),
        ..NotesUpdate::default()
    };
    if let Some(lecture) = lecture {
        let is_asked = |block| now.slides.as_ref().is_some_and(|it| it.round(block).is_some());
        let asked = lecture.questions.iter().find(|asked| is_asked(asked.block));
        let choices =
            |asked: &LectureQuestion| asked.choices.iter().map(|(says, _)| says.clone()).collect();
        return NotesUpdate {
            title: lecture.title.clone(),
            part: lecture.place.clone(),
            notes: lecture.notes.clone(),
            question: asked.map(|asked| (asked.ask.clone(), choices(asked))),
            ..update
        };
    }
    let session = state.run.session();
    let lines = state.run.shown.lines.iter().filter(|line| line.trace.event.step <= step);
    let lines: Vec<String> = lines
        .filter(|line| !line.is_idle_heartbeat)
        .map(|line| format!("{}. {}", line.trace.event.step, line.trace.says))
        .collect();
    let stop = now.story.present(step);
    let presets = presets::of(session.protocol()).map(|preset| preset.title());
    NotesUpdate {
        title: session.heading().unwrap_or(session.protocol_title()).to_string(),
        notes: stop
            .into_iter()
            .flat_map(|it| [&it.note].into_iter().chain(&it.asides))
            .cloned()
            .collect(),
        events: lines[lines.len().saturating_sub(EVENTS)..].to_vec(),
        presets: presets.collect(),
        ..update
    }
}

/// The effect of the next click, in words.
fn ahead(state: &LabState, lecture: Option<&Lecture>, now: &PresenterState) -> String {
    let recorded = || {
        let next = state.run.step() + 1;
        let line = state.run.shown.lines.iter().find(|line| line.trace.event.step == next);
        line.map_or("The simulation advances by one step.".to_string(), |line| {
            line.trace.says.clone()
        })
    };
    let (Some(lecture), Some(trail), None) = (lecture, &now.slides, &state.run.bookmark) else {
        return match now.story.ahead(state.run.step()) {
            _ if now.story.is_empty() || state.run.bookmark.is_some() => recorded(),
            Some(stop) => stop.note.clone(),
            None => "The scenario ends.".to_string(),
        };
    };
    if !trail.is_last() {
        return "The next click goes to a slide that you have already shown.".to_string();
    }
    let asked = |block: usize| lecture.questions.iter().find(|asked| asked.block == block);
    match lecture.stop {
        Pending::Question(block) if let Some(round) = trail.round(block) => {
            round.next().map_or("The next click reveals the answer.", Round::says).to_string()
        }
        Pending::Question(block) => asked(block).map_or(String::new(), |asked| asked.ask.clone()),
        Pending::Moves(_) => "The run continues.".to_string(),
        Pending::Goals if trail.page() != Slide::Goals => lecture.goals.join(" "),
        Pending::Goals | Pending::Nothing if now.is_frozen => {
            "The next part starts after you unfreeze the picture.".to_string()
        }
        Pending::Goals | Pending::Nothing => format!("Next: {}", lecture.after.1),
    }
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
        if let Some(words) = words.filter(|words| !words.is_empty()) {
            act.emit(UiAction::Present(words));
        }
    })
}

/// In the window of notes: asks the presentation for an action.
pub fn ask(words: &str) {
    if let Some(opener) = opener() {
        post(&opener, &words);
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
