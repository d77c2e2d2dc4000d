//! The Scenarios sheet, which lists recorded runs that the reader can step through and change.

use crate::language::{lookup, tr};
use crate::presets;
use crate::web::lab::state::LabState;
use crate::web::player::share::save;
use yew::prelude::*;

/// Draws a card for each scenario. The cards are links, so that the browser's Back button returns to the current run.
pub fn presets(state: &LabState) -> Html {
    let protocol = state.run.session().protocol();
    html! {
        <>
            { way_back(state) }
            <ul class="presets">
                { for presets::of(protocol).map(|preset| html! {
                    <li>
                        <a href={format!("#/lab/{protocol}?scenario={}", preset.name)} data-do="close">
                            <b>{ lookup(&preset.title()) }</b>
                            <span>{ lookup(&preset.about()) }</span>
                        </a>
                    </li>
                }) }
            </ul>
        </>
    }
}

fn way_back(state: &LabState) -> Html {
    match state.sharing.address.text {
        Some(Err(_)) => html! {
            <>
                <p class="mid">{ tr!("Your current run is too long to restore with the browser's Back button. If you open a scenario without saving first, you will lose the run.") }</p>
                <div class="ways">{ save() }</div>
            </>
        },
        _ => html! {
            <p class="mid">{ tr!("Opening a scenario replaces your current run. Use the browser's Back button to return to your run.") }</p>
        },
    }
}
