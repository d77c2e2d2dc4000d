//! The Code sheet, which shows the code that the nodes run, or asks whether a scenario's code may run.

use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::LabTask;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// The title and the content of the sheet.
pub fn code(state: &LabState, has_story: bool) -> (&'static str, Html) {
    let sharing = &state.sharing;
    if let Some(withheld) = &sharing.withheld {
        return (tr!("This scenario contains code"), consent(&withheld.source));
    }
    let body = html! {
        <>
            <p class="dim">{ tr!("Every node runs this JavaScript.") }</p>
            { listing(state.run.session().code().unwrap_or_default()) }
            if has_story {
                <div class="ways"><button type="button" class="btn" data-do="story text">{ tr!("Edit as text") }</button></div>
            }
        </>
    };
    (tr!("Code"), body)
}

fn consent(source: &str) -> Html {
    html! {
        <>
            <p class="mid consent">{ tr!("Its nodes run the JavaScript below in a sandbox, which cannot reach this page, your files or the network.") }</p>
            { listing(source) }
            <div class="ways">
                <button type="button" class="btn pri" data-do={LabTask::RunCode}>{ tr!("Run this code") }</button>
                <button type="button" class="btn" data-do="close">{ tr!("Cancel") }</button>
            </div>
        </>
    }
}

/// The source with line numbers, which errors refer to. Both are single texts, so a long source adds no elements.
fn listing(source: &str) -> Html {
    let numbers: Vec<String> = (1..=source.lines().count()).map(|line| line.to_string()).collect();
    html! {
        <div class="listing" role="region" aria-label={tr!("Code")} tabindex="0">
            <pre aria-hidden="true">{ numbers.join("\n") }</pre>
            <pre>{ source }</pre>
        </div>
    }
}
