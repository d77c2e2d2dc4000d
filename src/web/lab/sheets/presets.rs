//! The Scenarios sheet, which lists recorded runs that the reader can step through and change.

use crate::language::{lookup, tr};
use crate::presets::{self, Preset};
use crate::web::lab::state::LabState;
use crate::web::player::share::save;
use crate::web::topics::{self, Topic};
use yew::prelude::*;

/// The longest list that has room for a description of each scenario. A longer list shows it as a tooltip.
const DESCRIBED_MAX: usize = 8;

/// Lists the scenarios by topic. They are links, so that the browser's Back button returns to the current run.
pub fn presets(state: &LabState) -> Html {
    let protocol = state.run.session().protocol();
    let is_described = presets::names(protocol).count() <= DESCRIBED_MAX;
    let has_kubernetes = state.run.shown.scene.kubectl().is_some();
    let mut all = topics::scenarios(protocol);
    all.retain(|(_, presets)| topics::is_kubernetes(presets[0].name) == has_kubernetes);
    let link = |preset: &Preset| {
        let (title, about) = (preset.title(), lookup(&preset.about()).to_string());
        let is_open = state.run.session().heading() == Some(&title);
        html! {
            <li>
                <a href={format!("{}?scenario={}", state.path(), preset.name)} title={(!is_described).then(|| about.clone())}
                    aria-current={is_open.then_some("true")} data-do="close">
                    <b>{ lookup(&title) }</b>
                    if is_described { <span>{ about }</span> }
                </a>
            </li>
        }
    };
    let topic = |(heading, presets): Topic<&Preset>| {
        html! {
            <section>
                if !heading.is_empty() { <h3>{ lookup(heading) }</h3> }
                <ul class="links">{ for presets.into_iter().map(link) }</ul>
            </section>
        }
    };
    html! {
        <>
            { way_back(state) }
            <div class="presets">{ for all.into_iter().map(topic) }</div>
        </>
    }
}

fn way_back(state: &LabState) -> Html {
    match state.sharing.address.text {
        Some(Err(_)) => html! {
            <>
                <p class="none">{ tr!("Your current run is too long to restore with the browser's Back button. If you open a scenario without saving first, you will lose the run.") }</p>
                <div class="ways">{ save() }</div>
            </>
        },
        _ => html! {
            <p class="dim">{ tr!("Opening a scenario replaces your current run. Use the browser's Back button to return to your run.") }</p>
        },
    }
}
