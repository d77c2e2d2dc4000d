//! What a lab adds to the Share sheet.

use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::LabTask;
use crate::web::player::share::Offer;
use crate::web::widgets::buttons::button;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// `is_own_link` is false if the link opens the page around the lab, rather than the current step.
pub fn offer(state: &LabState, is_own_link: bool) -> Offer {
    let (step, shown) = (state.run.step(), &state.run.shown);
    Offer {
        about: html! { if is_own_link { <p class="dim">{ tr!("The link opens this run at step {step}.", step) }</p> } },
        branch: (is_own_link && shown.branches.len() > 1).then(|| shown.branch().to_string()),
        fingerprint: is_own_link.then_some(shown.fingerprint),
        stem: Some(format!("{}-{step}", state.file_name().trim_end_matches(".scenario"))),
        text: html! {
            <>
                <p>{ button("btn pri", tr!("Copy as scenario"), LabTask::CopyScenario) }</p>
                <p class="dim">{ tr!("A scenario is a text that replays the run up to this step.") }</p>
            </>
        },
        more_text: html! {
            <>
                <div class="ways">
                    { button("btn", tr!("Copy all branches"), LabTask::CopyAllBranches) }
                    { button("btn", tr!("Copy as scenario block"), LabTask::CopyBlock) }
                    { button("btn", tr!("Copy as solution"), LabTask::CopySolution) }
                </div>
                <p class="dim">{ tr!("A block and a solution are for a lesson. A solution has only the actions, without the cluster setup.") }</p>
            </>
        },
    }
}
