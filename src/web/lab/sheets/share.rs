//! What a lab adds to the Share sheet.

use crate::language::tr;
use crate::web::lab::sharing::LabTask;
use crate::web::lab::state::LabState;
use crate::web::player::share::Offer;
use crate::web::widgets::buttons::button;
use yew::prelude::*;

/// `is_own_link` is false if the link opens the page around the lab, rather than the current step.
pub fn offer(state: &LabState, is_own_link: bool) -> Offer {
    let step = state.run.step();
    let about = match state.run.shown.branches.len() {
        1 => tr!("The link opens this run at step {step}.", step),
        _ => tr!(
            "The link opens step {step} of branch \"{name}\".",
            step,
            name = state.run.shown.branch()
        ),
    };
    let check = html! {
        if is_own_link {
            <p class="dim">
                { tr!("When someone opens the link, the page checks that the cluster's state matches this fingerprint:") }
                { " " }<code>{ format!("{:016x}", state.run.shown.fingerprint) }</code>
            </p>
        }
    };
    Offer {
        about: html! { if is_own_link { <p class="dim">{ about }</p> } },
        stem: Some(format!("{}-{step}", state.file_name().trim_end_matches(".scenario"))),
        own: html! { <>{ as_text() }{ check }</> },
    }
}

fn as_text() -> Html {
    html! {
        <>
            <h3>{ tr!("As text") }</h3>
            <div class="ways">
                { button("btn", tr!("Copy as scenario"), LabTask::CopyScenario) }
                { button("btn", tr!("Copy all branches"), LabTask::CopyAllBranches) }
            </div>
            <p class="dim">
                { tr!("\"Copy as scenario\" copies the run up to this step. \"Copy all branches\" copies every branch in full.") }
            </p>
            <h3>{ tr!("For a lesson") }</h3>
            <div class="ways">
                { button("btn", tr!("Copy as scenario block"), LabTask::CopyBlock) }
                { button("btn", tr!("Copy as solution"), LabTask::CopySolution) }
            </div>
            <p class="dim">{ tr!("\"Copy as solution\" copies only the actions, without the cluster setup.") }</p>
        </>
    }
}
