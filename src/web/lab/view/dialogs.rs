//! The sheets of a lab. Only one is open at a time, and the run continues behind it.

mod about;
mod branches;
mod challenges;
mod cluster;
mod code;
mod compare;
mod invariants;
mod menus;
mod messages;
mod partition;
mod presets;
mod request;
mod search;
mod settings;
mod share;

use super::toolbar::has_challenges;
use crate::web::action::{Commands, Sheet, UiAction};
use crate::web::browser::lazy::lazy;
use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::{BrowserEffect, LabTask};
use crate::web::player::Remote;
use crate::web::player::share::Offer;
use gloo_timers::callback::Timeout;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The entry points of this chunk.
#[derive(Clone, Copy)]
pub(crate) struct Code {
    pub sheet: fn(&LabState, Sheet, bool) -> Option<Content>,
    pub offer: fn(&LabState, bool) -> Offer,
    pub apply: fn(&mut LabState, &UiAction) -> Option<BrowserEffect>,
    pub update: fn(&mut LabState, &Remote),
}

lazy!(CODE: Code, dialogs_after_scenarios, "", Code { sheet, offer: share::offer, apply, update });

/// The title and the body of a sheet.
type Content = (&'static str, Html);

/// Carries out a command of a dialog, and returns what is left for the browser to do.
fn apply(state: &mut LabState, action: &UiAction) -> Option<BrowserEffect> {
    LabTask::of(action).map(|task| state.run_lab_task(task))
}

/// Searches the next batch of events, and comes back for another one after yielding to the browser.
fn update(state: &mut LabState, remote: &Remote) {
    let is_searching = state.view_options.sheet == Some(Sheet::Search);
    if is_searching && state.sharing.search.go_on(&state.run) == BrowserEffect::GoOn {
        let remote = remote.clone();
        Timeout::new(0, move || remote.redraw()).forget();
    }
}

/// A sheet, unless the player draws it. `has_story` is true if the run can be edited as text.
pub(crate) fn sheet(state: &LabState, sheet: Sheet, has_story: bool) -> Option<Content> {
    Some(match sheet {
        Sheet::Request => (lookup(state.run.shown.scene.request_label()), request::request(state)),
        Sheet::Messages => (tr!("Messages in flight"), messages::messages(state)),
        Sheet::Partition => (tr!("Partition the network"), partition::partition(state)),
        Sheet::Settings if state.run.session().world().has_code() => {
            (tr!("Settings"), settings::settings(state))
        }
        Sheet::Settings => (tr!("Settings and rules"), settings::settings(state)),
        Sheet::Cluster => (state.run.lab_title(), cluster::menu(state)),
        Sheet::About => (state.run.title(), about::about(state)),
        Sheet::Invariants => (tr!("Invariants"), invariants::invariants(state)),
        Sheet::Presets if has_challenges(state) => {
            let protocol = state.run.session().protocol();
            (tr!("Things to try"), challenges::with_challenges(protocol, presets::presets(state)))
        }
        Sheet::Presets => (tr!("Scenarios"), presets::presets(state)),
        Sheet::Branches => (tr!("Branches"), branches::branches(state)),
        Sheet::More => (tr!("More"), menus::more(state, has_story)),
        Sheet::View => (tr!("View"), menus::views(state, has_story)),
        Sheet::Write => (tr!("Send a request"), menus::requests(state)),
        Sheet::Heal => (tr!("Heal"), menus::repairs(state)),
        Sheet::Search => (tr!("Search"), search::events(state)),
        Sheet::Code => code::code(state, has_story),
        Sheet::Keys
        | Sheet::Share
        | Sheet::Report
        | Sheet::Labs
        | Sheet::Language
        | Sheet::Menu
        | Sheet::Practice
        | Sheet::Teach
        | Sheet::Editor => return None,
    })
}
