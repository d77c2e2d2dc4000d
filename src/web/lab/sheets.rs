//! The sheets: one at a time over the page, never in the way of the stage's clock.

mod about;
mod branches;
mod compare;
mod invariants;
mod keys;
mod presets;
mod request;
mod search;
mod settings;
mod share;

use super::state::LabState;
use crate::web::action::Sheet;
use crate::web::browser::lazy::lazy;
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// The styles.
pub const STYLE: &str = include_str!("../../../static/sheets.css");

lazy!(CODE: fn(&LabState) -> Html, sheets, STYLE, sheet);

/// The open sheet, with its title and its close button.
pub fn sheet(state: &LabState) -> Html {
    let Some(which) = state.view_options.sheet else { return Html::default() };
    let (title, body) = match which {
        Sheet::Request => (state.run.shown.scene.request_label(), request::request(state)),
        Sheet::Settings => ("Settings and rules", settings::settings(state)),
        Sheet::About => (state.run.title(), about::about(state)),
        Sheet::Invariants => ("Invariants", invariants::invariants(state)),
        Sheet::Keys => ("Keyboard shortcuts", keys::keys(state)),
        Sheet::Presets => ("Scenarios", presets::presets(state)),
        Sheet::Branches => ("Branches", branches::branches(state)),
        Sheet::Share => ("Share this step", share::share(state)),
        Sheet::Search => ("Search", search::search(state)),
    };
    html! {
        <section class={format!("sheet {}", which.name())} role="dialog" aria-label={title}>
            <div class="ph">
                <h2>{ title }</h2>
                <span class="grow" />
                <button type="button" class="btn icon quiet" aria-label="Close (Esc)" data-do="close">
                    { icon(icon::CROSS) }
                </button>
            </div>
            <div class="body" tabindex="0">
                { body }
                if !state.sharing.outcome.is_empty() {
                    <p class="done" role="status">{ &state.sharing.outcome }</p>
                }
            </div>
        </section>
    }
}
