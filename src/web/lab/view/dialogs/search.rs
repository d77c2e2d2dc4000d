//! The events of the current branch that match a search.

use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::search::SEARCHED_MAX;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The maximum number of events that are listed.
const LISTED: usize = 40;

pub fn events(state: &LabState) -> Html {
    let (index, last) = (&state.sharing.search, state.run.shown.last_step);
    let query = index.query.trim().to_lowercase();
    let events: Vec<_> = index
        .lines
        .iter()
        .filter(|(_, sentence)| sentence.to_lowercase().contains(&query))
        .collect();
    let count = match events.len() {
        0 if !index.is_whole => tr!("Searching events…").to_string(),
        0 => tr!("No matching events.").to_string(),
        1 => tr!("1 event").to_string(),
        many if many > LISTED => tr!("{many} events (showing the first {LISTED})", many, LISTED),
        many => tr!("{many} events", many),
    };
    html! {
        <>
            <h3>{ tr!("Events") }</h3>
            <p class="dim" role="status">{ count }</p>
            <ol class="found">
                { for events.iter().take(LISTED).map(|(step, sentence)| html! {
                    <li>
                        <button type="button" class="ev" data-do={format!("seek {step}")}>
                            <span class="no">{ *step }</span><span class="what">{ sentence }</span>
                        </button>
                    </li>
                }) }
            </ol>
            if last > SEARCHED_MAX {
                <p class="dim">{ tr!("Only the first {SEARCHED_MAX} of {last} steps are searched.", SEARCHED_MAX, last) }</p>
            }
        </>
    }
}
