//! Turns events of the document into actions: the only place that reads `data-do`.

use super::action::{UiAction, fill};
use super::browser::location;
use super::keys::Key;
use super::storage::saved_work;
use std::cell::Cell;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DragEvent, Element, Event, EventTarget, File, KeyboardEvent, UiEvent};

thread_local! {
    /// True if the reader's latest input, other than Space, came from the pointer rather than from a key.
    static USES_POINTER: Cell<bool> = const { Cell::new(false) };
    /// True if the reader moved the focus to its current element with a key, and has not clicked since. Only then does that
    /// element get Space, which otherwise plays and pauses.
    static IS_FOCUS_CHOSEN: Cell<bool> = const { Cell::new(true) };
    /// True if the last single click submitted a form.
    static HAS_SUBMITTED: Cell<bool> = const { Cell::new(false) };
}

/// The action of a click: the element's `data-do` action, or else a press on the target that the element shows.
pub fn click_action(event: &Event) -> Option<UiAction> {
    let target = element(event.target())?;

    // A form's result may put another button under the second half of a double click.
    if event.dyn_ref::<UiEvent>().is_none_or(|click| click.detail() < 2) {
        HAS_SUBMITTED.set(target.closest("[type=submit]").is_ok_and(|button| button.is_some()));
    } else if HAS_SUBMITTED.get() {
        event.prevent_default();
        return None;
    }

    let found = target.closest("[data-do],[data-key]").ok()??;
    match found.get_attribute("data-do") {
        // Controls act when their value changes, and forms when they are submitted.
        Some(_) if is_control(&found) || found.tag_name() == "FORM" => None,
        Some(text) => {
            let action = UiAction::parse(&text);
            debug_assert!(action.is_some(), "\"{text}\" is not an action");
            action
        }
        None => Some(UiAction::Press(found.get_attribute("data-key")?.parse().ok()?)),
    }
}

/// The action of a right click on a target.
pub fn context_menu_action(event: &Event) -> Option<UiAction> {
    let thing = key_of(event.target())?.parse().ok()?;
    event.prevent_default();
    Some(UiAction::Open(thing))
}

/// Selects the target that received keyboard focus. A pointer selects by clicking instead.
pub fn focus_action(event: &Event) -> Option<UiAction> {
    IS_FOCUS_CHOSEN.set(!USES_POINTER.get());
    if USES_POINTER.get() || !element(event.target())?.matches(":focus-visible").unwrap_or_default()
    {
        return None;
    }
    let key = key_of(event.target())?;
    Some(UiAction::Select(key.parse().ok()?))
}

/// The action for a control's new value. Search fields and most sliders act on `input`, and other controls on `change`.
pub fn change_action(event: &Event) -> Option<UiAction> {
    let control = element(event.target())?;
    if event.type_() == "input" {
        save_draft(&control, &value(&control));
    }

    let text = control.get_attribute("data-do").filter(|_| is_control(&control))?;
    // A slider that runs a statement acts only on release, or every intermediate value would become a step.
    let acts_at_once = matches!(control.get_attribute("type").as_deref(), Some("range" | "search"))
        && !text.starts_with("do ");
    if acts_at_once != (event.type_() == "input") {
        return None;
    }
    let value = value(&control);
    UiAction::parse(&fill(&text, [("", &*value)].into_iter()))
}

/// The action of a form, with the values of its fields.
pub fn submit_action(event: &Event) -> Option<UiAction> {
    event.prevent_default();
    let form = element(event.target())?;
    let text = form.get_attribute("data-do")?;
    let fields = form.query_selector_all("[name]").ok()?;
    let fields = (0..fields.length()).filter_map(|at| fields.get(at)?.dyn_into::<Element>().ok());
    fields.clone().for_each(|field| save_draft(&field, ""));
    let values: Vec<(String, String)> = fields
        .map(|field| (field.get_attribute("name").unwrap_or_default(), value(&field)))
        .collect();
    UiAction::parse(&fill(&text, values.iter().map(|(name, value)| (&**name, value.trim_end()))))
}

/// Saves the text of a form's field under the name in its `data-draft`, if it has one.
pub(crate) fn save_draft(field: &Element, text: &str) {
    if let Some(name) = field.get_attribute("data-draft") {
        saved_work().save_for_visit(&location::visit_id(), &name, text);
    }
}

/// A key that was pressed.
pub struct Pressed {
    name: String,
    key: Key<'static>,
}

impl Pressed {
    /// The key, for [`super::keys::action`].
    pub(crate) fn as_key(&self) -> Key<'_> {
        Key { name: &self.name, ..self.key }
    }
}

/// Reads a key press. Returns `None` if it uses Ctrl, Meta or Alt, was already handled, or belongs to a text field or a dial.
pub fn key(event: &Event) -> Option<Pressed> {
    let event = event.dyn_ref::<KeyboardEvent>()?;
    let name = event.key();
    // Space does not move the focus. If the page moves it afterward, that is still not the reader's choice.
    if name != " " {
        USES_POINTER.set(false);
    }

    let is_chord = event.ctrl_key() || event.meta_key() || event.alt_key();
    if is_chord || event.default_prevented() {
        return None;
    }
    let target = element(event.target());
    // A dial keeps the arrow keys even where another slider leaves them to a presentation.
    let is_dial = |target: &Element| target.matches(".dial [type=range]").unwrap_or_default();
    if name.starts_with("Arrow") && target.as_ref().is_some_and(is_dial) {
        return None;
    }

    let tag = target.as_ref().map(Element::tag_name).unwrap_or_default();
    let kind = target.and_then(|target| target.get_attribute("type"));
    // Radio buttons are treated like sliders, because the arrow keys move between a question's answers.
    let on_slider = matches!(kind.as_deref(), Some("range" | "radio"));
    let is_text = is_field(&tag) && !on_slider && kind.as_deref() != Some("checkbox");
    let plays = name == " " && !IS_FOCUS_CHOSEN.get() && (!is_text || tag == "SELECT");
    if is_text && name != "Escape" && !plays {
        return None;
    }
    let on = key_of(event.target()).filter(|_| !plays).and_then(|key| key.parse().ok());
    let is_button = matches!(tag.as_str(), "BUTTON" | "A" | "INPUT" | "SUMMARY") && !on_slider;
    let chooses = name == " " && kind.as_deref() == Some("radio");
    let on_button = (is_button || chooses) && !plays;
    let code = event.code();
    let digit = code.strip_prefix("Digit").and_then(|digit| digit.parse().ok());
    let key = Key { name: "", shift: event.shift_key(), digit, on, on_button, on_slider };
    Some(Pressed { name, key })
}

/// Stops a click from moving the focus, so that Space still toggles playback afterward. The Play button does take the
/// focus, because Space does the same there.
pub fn keep_focus(event: &Event) {
    USES_POINTER.set(true);
    IS_FOCUS_CHOSEN.set(false);
    let is_pressed = |it: Element| {
        it.closest("button:not([data-do=play]), .phrase, [data-key]").is_ok_and(|it| it.is_some())
    };
    if element(event.target()).is_some_and(is_pressed) {
        event.prevent_default();
    }
}

/// The `data-key` of the shape that received an event.
pub fn key_of(target: Option<EventTarget>) -> Option<String> {
    element(target)?.closest("[data-key]").ok()??.get_attribute("data-key")
}

/// The target of an event, if it is an element.
pub fn element(target: Option<EventTarget>) -> Option<Element> {
    target?.dyn_into::<Element>().ok()
}

fn is_control(element: &Element) -> bool {
    is_field(&element.tag_name())
}

fn is_field(tag: &str) -> bool {
    matches!(tag, "INPUT" | "SELECT" | "TEXTAREA")
}

/// `on` or `off` for a checkbox, otherwise the value.
pub fn value(control: &Element) -> String {
    let read = |name: &str| js_sys::Reflect::get(control, &JsValue::from_str(name)).ok();
    if control.get_attribute("type").as_deref() == Some("checkbox") {
        let is_on = read("checked").is_some_and(|checked| checked.is_truthy());
        return if is_on { "on" } else { "off" }.to_string();
    }
    read("value").and_then(|value| value.as_string()).unwrap_or_default()
}

/// The file that was dropped on the page. This also has to be called for `dragover`, or the browser sends no `drop`.
pub fn dropped(event: &Event) -> Option<File> {
    if element(event.target())?.matches("input").unwrap_or_default() {
        return None;
    }
    event.prevent_default();
    event.dyn_ref::<DragEvent>()?.data_transfer()?.files()?.get(0)
}
