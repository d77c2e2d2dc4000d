//! What a lab or its host adds to the Share sheet.

use crate::language::tr;
use crate::web::lab::host::HostShare;
use crate::web::lab::sharing::LabTask;
use crate::web::lab::state::LabState;
use crate::web::player::share::{self, Shared};
use crate::web::widgets::still_buttons::Stills;
use yew::prelude::*;

pub fn of_host(state: &LabState, HostShare { address, about, stem, own }: HostShare) -> Html {
    share::share(Shared {
        address: address.as_ref().map(|made| made.as_deref().map_err(|problem| *problem)),
        about,
        stills: stem.is_some().then(|| Stills::of(state.run.session())),
        stem: stem.unwrap_or_default(),
        own,
        has_file: false,
    })
}

pub fn share(state: &LabState) -> Html {
    let (address, step) = (&state.sharing.address, state.run.step());
    let is_hosted = state.sharing.host_address.is_some();
    share::share(Shared {
        address: match &state.sharing.host_address {
            Some(address) => Some(Ok(address)),
            None => address.text.as_ref().map(|made| made.as_deref().map_err(|problem| *problem)),
        },
        about: html! {
            if !is_hosted {
                <p class="dim">
                    { tr!("The link opens step {step} of branch \"{name}\". When someone opens the link, the page checks that the cluster's state matches this fingerprint:", step, name = state.run.shown.branch()) }
                    { " " }<code>{ format!("{:016x}", state.run.shown.fingerprint) }</code>{ "." }
                </p>
            }
        },
        stem: format!("{}-{step}", state.file_name().trim_end_matches(".scenario")),
        stills: Some(Stills::of(state.run.session())),
        own: as_text(),
        has_file: !is_hosted,
    })
}

fn as_text() -> Html {
    let button = |name: &'static str, task: LabTask| {
        html! { <button type="button" class="btn" data-do={task}>{ name }</button> }
    };
    html! {
        <>
            <h3>{ tr!("As text") }</h3>
            <div class="ways">
                { button(tr!("Copy as scenario"), LabTask::CopyScenario) }
                { button(tr!("Copy all branches"), LabTask::CopyAllBranches) }
            </div>
            <p class="dim">
                { tr!("\"Copy as scenario\" copies the run up to this step. \"Copy all branches\" copies every branch in full.") }
            </p>
            <h3>{ tr!("For a lesson") }</h3>
            <div class="ways">
                { button(tr!("Copy as scenario block"), LabTask::CopyBlock) }
                { button(tr!("Copy as solution"), LabTask::CopySolution) }
            </div>
            <p class="dim">{ tr!("\"Copy as solution\" copies only the actions, without the cluster setup.") }</p>
        </>
    }
}
