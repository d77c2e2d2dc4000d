//! The Search sheet. The index and the ranking are a chunk of their own, which loads while the reader starts to type.

mod results;

use crate::language::tr;
use crate::web::action::CommonTask;
use crate::web::browser;
use crate::web::browser::lazy::{Arrival, Chunks};
use crate::web::dom_events;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

const FIELD: &str = ".sheet input[type=search]";
const RESULT: &str = ".results a";

/// The search field and its results. `events` lists the matches in the current run, if the page has one.
pub fn search(query: &str, events: Option<Html>) -> Html {
    let query = query.trim();
    html! {
        <div class="searching" onkeydown={|event| follow_key(&event)}>
            <label class="find">
                <span class="sr">{ tr!("Search lessons, labs, scenarios, terms and events") }</span>
                <input type="search" class="field" placeholder={tr!("Ask a question, or type a term")} autocomplete="off"
                    data-do={CommonTask::Search("{}".to_string())} />
            </label>
            <Results query={query.to_string()} />
            if !query.is_empty() { { events } }
        </div>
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

#[derive(PartialEq, Properties)]
struct Props {
    query: AttrValue,
}

/// Loads the search's code, and draws the results again only when the query changes.
#[derive(Default)]
struct Results {
    chunks: Chunks,
    draw: Option<results::Draw>,
}

enum Message {
    Load,
    Loaded(Arrival),
}

impl Component for Results {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut results = Results::default();
        Component::update(&mut results, ctx, Message::Load);
        results
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Load => {
                self.chunks.try_again();
                if let Some(loading) = self.chunks.request(results::CODE) {
                    ctx.link().send_future(async { Message::Loaded(loading.await) });
                }
            }
            Message::Loaded(arrival) => {
                self.chunks.insert(arrival);
                self.draw = self.chunks.code(results::CODE).map(|prepare| prepare());
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match &self.draw {
            Some(draw) => draw(&ctx.props().query),
            // A click on the apology's button retries the download.
            None => html! {
                <div aria-busy={self.chunks.is_loading().then_some("true")} onclick={ctx.link().callback(|_| Message::Load)}>
                    { self.chunks.apology() }
                </div>
            },
        }
    }
}
