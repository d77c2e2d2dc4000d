//! The page around an embed: what it sends, and what it is told. Other windows are not heard.

use super::command::VERSION;
use crate::web::browser;
use crate::web::browser::location;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::{document, window};
use serde::Serialize;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, MessageEvent, ResizeObserver, Window};

/// The namespace of all messages, which tells them from those of others.
const NAMESPACE: &str = "quorarium";

/// A message to the parent.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Event<'a> {
    /// The embed can be used.
    Ready { protocol: &'a str, title: &'a str, step: u64, last: u64 },
    /// The embed is as high as this, in pixels.
    Resize { height: u32 },
    /// Another step is shown.
    Step {
        step: u64,
        last: u64,
        /// In simulated milliseconds.
        time: f64,
        says: &'a str,
        why: &'a str,
        cite: &'a str,
        fingerprint: &'a str,
    },
    /// A notable event.
    Event { kind: &'a str, step: u64, says: &'a str },
    /// The embed has no use for this key, and has given the keyboard back.
    Key { key: &'a str },
    /// A part of a lesson is done; its number counts from 1.
    Checkpoint { lesson: &'a str, part: usize },
    /// The answer to a message.
    State {
        id: &'a MessageId,
        protocol: &'a str,
        title: &'a str,
        step: u64,
        last: u64,
        time: f64,
        branch: &'a str,
        fingerprint: &'a str,
        playing: bool,
        #[serde(skip_serializing_if = "Option::is_none")]
        scenario: Option<&'a str>,
    },
    /// Something could not be done.
    Error {
        #[serde(skip_serializing_if = "Option::is_none")]
        id: Option<&'a MessageId>,
        message: &'a str,
    },
}

/// The id of a message, which its answer carries. Anything but a text or a number is no id: it would be handed back.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum MessageId {
    Text(String),
    Number(f64),
}

#[derive(Serialize)]
struct Envelope<'a> {
    ns: &'a str,
    v: f64,
    #[serde(flatten)]
    event: &'a Event<'a>,
}

/// The parent, if the page is an embed.
fn parent() -> Option<Window> {
    let parent = window().parent().ok().flatten()?;
    (location::is_embed() && parent != window()).then_some(parent)
}

/// Sends the parent a message; without a parent nothing is sent.
pub fn post(event: &Event) {
    send(&Envelope { ns: NAMESPACE, v: VERSION, event });
}

/// The same in anybody's words.
pub fn send(message: &impl Serialize) {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    if let (Some(parent), Ok(message)) = (parent(), message.serialize(&serializer)) {
        let _ = parent.post_message(&message, "*");
    }
}

/// Gives the keyboard back to the parent, with the key that was pressed.
pub fn hand_back(key: &str) {
    let Some(parent) = parent() else { return };
    let _ = parent.focus();
    post(&Event::Key { key });
    // The deck of reveal.js listens for calls of its own methods, as JSON in a text.
    let method = match key {
        "ArrowRight" | "PageDown" => "next",
        "ArrowLeft" | "PageUp" => "prev",
        _ => return,
    };
    send(&format!("{{\"method\":\"{method}\",\"args\":[]}}"));
}

/// Calls back with every message of the parent that is an object, as long as the page is open.
pub fn overhear(mut take: impl FnMut(&JsValue) + 'static) {
    let heard = browser::on(&window(), "message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let is_parent = parent().is_some_and(|parent| browser::is_from(event, &parent));
        if is_parent && event.data().is_object() {
            take(&event.data());
        }
    });
    heard.forget();
}

/// The same with those in our namespace.
pub fn listen(mut take: impl FnMut(&JsValue) + 'static) {
    overhear(move |message| {
        if get(message, "ns").as_string().as_deref() == Some(NAMESPACE) {
            take(message);
        }
    });
    // Links that lead out of the embed open a window of their own.
    let options = EventListenerOptions::run_in_capture_phase();
    let pressed = EventListener::new_with_options(&document(), "click", options, |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let link = target.and_then(|target| target.closest("a[href*=\"#/\"]").ok().flatten());
        let leads_out = |link: &Element| {
            !link.get_attribute("href").is_some_and(|address| address.contains("#/embed/"))
        };
        if let Some(link) = link.filter(leads_out) {
            let _ = link.set_attribute("target", "_blank");
            let _ = link.set_attribute("rel", "noopener");
        }
    });
    pressed.forget();
}

/// A property of an object; undefined if it has none.
pub fn get(object: &JsValue, name: &str) -> JsValue {
    js_sys::Reflect::get(object, &name.into()).unwrap_or_default()
}

/// The message of SPLICE and LTI that asks the parent to resize the frame.
#[derive(Serialize)]
struct FrameResize {
    subject: &'static str,
    message_id: String,
    height: u32,
    width: u32,
}

/// A new id for a SPLICE message.
pub(crate) fn message_id() -> String {
    format!("quorarium-{}", js_sys::Math::random())
}

/// Tells the parent how high an element is, now and whenever that changes.
pub fn report_height(selector: &'static str) {
    let Some(element) = browser::find(selector) else { return };
    let measured = element.clone();
    let report = Closure::<dyn FnMut()>::new(move || {
        let size = measured.get_bounding_client_rect();
        let (width, height) = (size.width().ceil() as u32, size.height().ceil() as u32);
        post(&Event::Resize { height });
        send(&FrameResize { subject: "lti.frameResize", message_id: message_id(), height, width });
    });
    if let Ok(observer) = ResizeObserver::new(report.as_ref().unchecked_ref()) {
        observer.observe(&element);
    }
    report.forget();
}
