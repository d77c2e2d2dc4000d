//! Decides whether a finger on the stage draws or scrolls.
//!
//! The style sheet lets a finger that starts vertically scroll the page. It cannot make exceptions, because Blink ignores
//! `touch-action` inside an SVG, and because it does not know whether the page has anywhere to scroll. So a gesture keeps its
//! finger by preventing `touchmove`.

use crate::web::dom_events;
use gloo_events::{EventListener, EventListenerOptions};
use web_sys::{Element, Event};

/// The tag that invites a stroke. A swipe that starts on any other tag scrolls.
pub const CUT_TAG: &str = ".cut-here + .move-tag";

fn on_move(element: &Element, handle: fn(&Event)) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(element, "touchmove", options, handle)
}

/// Makes the browser ask before it scrolls. It decides that when a finger lands, which is too early for [`keep`].
pub fn watch(stage: &Element) -> EventListener {
    on_move(stage, |_| {})
}

/// Keeps the browser from scrolling with the finger that has landed on an element. The listener is on that element, because its
/// events no longer reach the stage once playback has removed it.
pub fn keep(touched: &Element) -> EventListener {
    on_move(touched, Event::prevent_default)
}

/// Keeps a finger from the moment that it lands. After a slow frame, Yew delays the lab's next update, so the finger's first move
/// can come before the lab has seen the press. A finger that may be meant to scroll is left alone.
pub fn keep_until_handled(event: &Event, is_embedded: bool) -> Option<EventListener> {
    if event.type_() != "pointerdown" {
        return None;
    }
    let touched = dom_events::element(event.target())?;
    let stage = touched.closest(".stage").ok()??;

    let is_invited = touched.closest(CUT_TAG).is_ok_and(|found| found.is_some());
    (is_invited || !(is_embedded || can_scroll(&stage))).then(|| keep(&touched))
}

/// True if a vertical swipe on an element would scroll the page, or a box around the element.
pub fn can_scroll(element: &Element) -> bool {
    let scrolls = |outer: &Element| {
        let style = gloo_utils::window().get_computed_style(outer).ok().flatten();
        let overflow = style.and_then(|style| style.get_property_value("overflow-y").ok());
        let is_page = outer.parent_element().is_none();
        outer.scroll_height() > outer.client_height() + 1
            && (is_page || matches!(overflow.as_deref(), Some("auto" | "scroll")))
    };
    std::iter::successors(element.parent_element(), |inner| inner.parent_element())
        .any(|outer| scrolls(&outer))
}
