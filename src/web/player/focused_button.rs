//! Keeps the focus on a button while the page is drawn again.
//!
//! Yew matches elements by their position. When a button appears before the focused one, the focused
//! element can therefore be given another action, which Enter would then perform.

use crate::web::browser;
use gloo_utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// The button that had the focus before the page was drawn.
pub(super) struct FocusedButton {
    element: Element,
    action: String,
    label: String,
}

impl FocusedButton {
    /// A button that has only an icon is left out, because several of those can share an action.
    pub fn find() -> Option<FocusedButton> {
        let element = document().active_element().filter(|it| it.tag_name() == "BUTTON")?;
        let action = element.get_attribute("data-do")?;
        let label = element.text_content().filter(|it| !it.is_empty())?;
        Some(FocusedButton { element, action, label })
    }

    /// Moves the focus to the element that is this button now, unless the page has moved it on purpose.
    pub fn follow(self) {
        let is_reused = document().active_element().as_ref() == Some(&self.element)
            && !self.is_shown_by(&self.element);
        let is_removed = !self.element.is_connected() && browser::has_lost_focus();
        if !is_reused && !is_removed {
            return;
        }

        let Ok(buttons) = document().query_selector_all("button[data-do]") else { return };
        let mut buttons =
            (0..buttons.length()).filter_map(|at| buttons.get(at)?.dyn_into::<HtmlElement>().ok());
        if let Some(button) = buttons.find(|it| self.is_shown_by(it)) {
            let _ = button.focus();
        }
    }

    fn is_shown_by(&self, element: &Element) -> bool {
        element.get_attribute("data-do").as_ref() == Some(&self.action)
            && element.text_content().as_ref() == Some(&self.label)
    }
}
