//! A link to this moment, and the history as text and as a file.

use crate::render::{mermaid, still};
use crate::web::browser::location;
use crate::web::lab::state::LabState;
use crate::web::widgets::still_buttons::StillButtons;
use yew::prelude::*;

/// The link, the text and the file.
pub fn share(state: &LabState) -> Html {
    let present = state.run.shown.branches.iter().find(|branch| branch.is_current);
    let name = present.map_or("", |branch| &branch.name);
    html! {
        <>
            { link(state) }
            <p class="dim">
                { format!("The link opens step {} of branch \"{name}\". When someone opens the link, the page checks that the cluster's state matches this fingerprint: ", state.run.step()) }
                <code>{ format!("{:016x}", state.run.shown.fingerprint) }</code>{ "." }
            </p>
            { studio(state) }
            <h3>{ "As an image" }</h3>
            { stills(state) }
            <h3>{ "As text" }</h3>
            <div class="ways">
                <button type="button" class="btn" data-do="task copy line">{ "Copy as scenario" }</button>
                <button type="button" class="btn" data-do="task copy whole">{ "Copy all branches" }</button>
            </div>
            <p class="dim">
                { "\"Copy as scenario\" copies the run up to this step. \"Copy all branches\" copies every branch in full." }
            </p>
            <h3>{ "For a lesson" }</h3>
            <div class="ways">
                <button type="button" class="btn" data-do="task copy block">{ "Copy as scenario block" }</button>
                <button type="button" class="btn" data-do="task copy solution">{ "Copy as solution" }</button>
            </div>
            <p class="dim">{ "\"Copy as solution\" copies only the actions, without the cluster setup." }</p>
            <h3>{ "As a file" }</h3>
            <div class="ways">
                { save() }
                <label class="btn file">
                    <span>{ "Open a file…" }</span>
                    <input class="sr" type="file" accept=".scenario,.txt,text/plain" data-do="task file" />
                </label>
            </div>
            <p class="dim">{ "You can also open a file by dropping it anywhere on the page." }</p>
            { page_files() }
        </>
    }
}

/// This step as files for pages without scripts. They are made here, so that a lab need not fetch the code for them.
fn stills(state: &LabState) -> Html {
    let session = state.run.session();
    let name = state.file_name();
    let stem = format!("{}-{}", name.trim_end_matches(".scenario"), state.run.step());
    html! { <StillButtons {stem} picture={still::figure(session)} diagram={mermaid::block(session)} /> }
}

/// The files that lie beside the page, unless it is one file itself.
fn page_files() -> Html {
    html! {
        if location::has_folder() {
            <div class="ways">
                <a class="btn" href="./quorarium.html" download="quorarium.html">{ "Download for offline use" }</a>
                <a class="btn" href="./reference.html" target="_blank">{ "Scenario language reference" }</a>
            </div>
        }
    }
}

/// The link to the studio, with this moment.
fn studio(state: &LabState) -> Html {
    let made = state.sharing.address.text.as_ref().and_then(|made| made.as_ref().ok());
    let rest = made.and_then(|address| address.split_once("#/lab/")).map(|(_, rest)| rest);
    match rest {
        Some(rest) => html! {
            <p><a class="btn" href={format!("#/studio/{rest}")}>{ "Embed in your own page" }</a></p>
        },
        None => Html::default(),
    }
}

/// The button that saves the history.
pub fn save() -> Html {
    html! { <button type="button" class="btn" data-do="task save">{ "Save to a file" }</button> }
}

fn link(state: &LabState) -> Html {
    match &state.sharing.address.text {
        Some(Err(problem)) => html! { <p class="none">{ *problem }</p> },
        made => {
            let address = made.as_ref().and_then(|made| made.as_ref().ok());
            html! {
                <div class="linkrow">
                    <label>
                        <span>{ "Link to this step" }</span>
                        <input class="field mono" readonly=true value={address.cloned().unwrap_or_default()} />
                    </label>
                    <button type="button" class="btn pri" disabled={address.is_none()} data-do="task copy link">
                        { "Copy" }
                    </button>
                </div>
            }
        }
    }
}
