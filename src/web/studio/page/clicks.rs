//! Makes a button wait for the text that the author has just typed.
//!
//! A field applies its text when it loses the focus, and the code and the stills follow a moment later. So a click is held back,
//! and is repeated once they are up to date.

use super::Studio;
use crate::web::browser;
use crate::web::dom_events;
use crate::web::player::Handle;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, MouseEvent};

pub(super) fn hold(handle: Handle<Studio>) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&gloo_utils::window(), "click", options, move |event| {
        let Some(button) = pressed(event.unchecked_ref()) else { return };
        event.prevent_default();
        event.stop_propagation();

        leave_field();
        handle.update(|studio| studio.held_clicks.push(button));
    })
}

/// The button or the link that the author has clicked. A click with a modifier key cannot be repeated.
fn pressed(event: &MouseEvent) -> Option<HtmlElement> {
    if !event.is_trusted() || event.ctrl_key() || event.meta_key() || event.shift_key() {
        return None;
    }
    let found = dom_events::element(event.target())?.closest(".studio :is(button, a)");
    found.ok()??.dyn_into().ok()
}

pub(super) fn leave_field() {
    if let Some(field) = browser::find(".studio input:focus") {
        let _ = field.unchecked_ref::<HtmlElement>().blur();
    }
}

impl Studio {
    pub(super) fn repeat_clicks(&mut self) {
        if self.packing > 0 || self.opened != self.spec.outside() {
            return;
        }

        // A button's own code must not run while the page is being drawn.
        for button in std::mem::take(&mut self.held_clicks) {
            yew::platform::spawn_local(async move { button.click() });
        }
    }
}
