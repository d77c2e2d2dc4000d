//! The Search sheet. The index and the ranking are a chunk of their own, which loads while the reader starts to type.

mod perform;
pub(crate) mod results;

use super::Remote;
use crate::web::action::CommonTask;
use crate::web::{browser, dom_events};
use quorarium_engine::translation::tr;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

pub(super) const FIELD: &str = ".sheet input[type=search]";
const RESULT: &str = ".results li > *";

/// What a search result has left for the page that it opens.
type Errand = Box<dyn FnOnce(&Remote)>;

thread_local! {
    pub(super) static ERRAND: Cell<Option<Errand>> = const { Cell::new(None) };
}

/// The search field. `results` are those of the chunk, if it has arrived. `events` lists the matches in the current run, if the page has one.
pub fn search(query: &str, results: Option<Html>, events: Option<Html>) -> Html {
    // The field starts with whatever was typed before it appeared.
    let (typed, query) = (query.to_string(), query.trim());
    html! {
        <div class="searching" onkeydown={|event| follow_key(&event)}>
            <label class="find">
                <span class="sr">{ tr!("Search lessons, labs, scenarios, terms and events") }</span>
                <input type="search" class="field" placeholder={tr!("Ask a question, or type a term or an action")} autocomplete="off"
                    ~defaultValue={typed}
                    data-do={CommonTask::Search("{}".to_string())} />
            </label>
            { results.unwrap_or_default() }
            if !query.is_empty() { { events } }
        </div>
    }
}

/// Types a key that has missed the field into the query. The browser cannot be left to do that,
/// because a busy page may handle the key only after the browser has finished with it.
pub(super) fn type_key(query: &mut String, key: &str) {
    let field = browser::find(FIELD).and_then(|it| it.dyn_into::<HtmlInputElement>().ok());
    // The query of an action is trimmed, so only the field knows about a trailing space.
    if let Some(field) = &field {
        *query = field.value();
    }

    match key {
        "Backspace" => drop(query.pop()),
        _ => query.push_str(key),
    }

    if let Some(field) = field {
        field.set_value(query);
        browser::focus(FIELD);
    }
}

/// Opens the first result on Enter, and moves between the field and the results with the arrow keys.
fn follow_key(event: &KeyboardEvent) {
    let stops = gloo_utils::document().query_selector_all(&format!("{FIELD},{RESULT}"));
    let Ok(stops) = stops else { return };
    let stop = |index: u32| stops.get(index)?.dyn_into::<HtmlElement>().ok();
    let target = dom_events::element(event.target());
    let Some(index) = (0..stops.length()).find(|it| stop(*it).as_deref() == target.as_ref()) else {
        return;
    };
    match (&*event.key(), stop(index + 1), index.checked_sub(1).and_then(stop)) {
        _ if event.is_composing() => return,
        ("Enter", Some(first), None) if browser::find(".results.matched").is_some() => {
            first.click()
        }
        ("ArrowDown", Some(next), _) | ("ArrowUp", _, Some(next)) => drop(next.focus()),
        _ => return,
    }
    event.prevent_default();
}
