//! The Scenarios sheet, which lists recorded runs that the reader can step through and change.

use crate::web::lab::state::LabState;
use crate::web::player::share::save;
use crate::web::topics::{self, Topic};
use quorarium_core::scenario::presets::{self, LECTURE_CARDS, Preset};
use quorarium_engine::translation::{lookup, msg, tr};
use yew::prelude::*;

/// The longest list that has room for a description of each scenario. A longer list shows it as a tooltip.
const DESCRIBED_MAX: usize = 8;

/// Lists the scenarios by topic, and then the lectures. They are links, so that the browser's Back button returns to the current run.
pub fn presets(state: &LabState) -> Html {
    let protocol = state.run.session().protocol();
    let is_described = presets::names(protocol).count() <= DESCRIBED_MAX;
    let has_kubernetes = state.run.shown.scene.kubectl().is_some();
    let mut all = topics::scenarios(protocol);
    all.retain(|(_, presets)| topics::is_kubernetes(presets[0].name) == has_kubernetes);
    let link = |name: &str, title: &str, about: &str| {
        let is_open = state.run.session().heading() == Some(title);
        let about = lookup(about).to_string();
        html! {
            <li>
                <a href={format!("{}?scenario={name}", state.path())} title={(!is_described).then(|| about.clone())}
                    aria-current={is_open.then_some("true")} data-do="close">
                    <b>{ lookup(title) }</b>
                    if is_described { <span>{ about }</span> }
                </a>
            </li>
        }
    };
    let links = |(heading, presets): Topic<&Preset>| {
        (heading, presets.iter().map(|it| link(it.name, &it.title(), &it.about())).collect())
    };
    let mut all: Vec<Topic<Html>> = all.into_iter().map(links).collect();
    let lectures = LECTURE_CARDS.iter().filter(|it| it.protocol == protocol);
    all.push((msg!("Lectures"), lectures.map(|it| link(it.name, it.title, it.about)).collect()));
    all.retain(|(_, links)| !links.is_empty());
    let topic = |(heading, links): Topic<Html>| {
        html! {
            <section>
                if !heading.is_empty() { <h3>{ lookup(heading) }</h3> }
                <ul class="links">{ for links }</ul>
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
