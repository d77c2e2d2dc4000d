//! The sheets of a lab. Only one is open at a time, and the run continues behind it.

mod about;
mod branches;
mod cluster;
mod code;
mod compare;
mod invariants;
mod messages;
mod more;
mod partition;
mod presets;
mod request;
mod search;
mod settings;
mod share;

use super::host::HostShare;
use super::state::LabState;
use crate::language::{lookup, tr};
use crate::web::action::Sheet;
use crate::web::browser::lazy::lazy;
use crate::web::keys::KEYS;
use crate::web::player::keys_sheet::keys;
use crate::web::player::menus::menu;
use crate::web::player::search::search;
use crate::web::widgets::sheet::{STYLE, frame};
use yew::prelude::*;

/// The entry points of this chunk.
#[derive(Clone, Copy)]
pub(crate) struct Code {
    pub sheet: fn(&LabState) -> Html,
    pub host_share: fn(&LabState, HostShare) -> Html,
}

lazy!(CODE: Code, sheets, STYLE, Code { sheet, host_share });

/// The Share sheet of a host that has its own link and files.
pub(crate) fn host_share(state: &LabState, offer: HostShare) -> Html {
    frame(Sheet::Share, tr!("Share"), share::of_host(state, offer), &state.sharing.outcome)
}

/// The open sheet.
fn sheet(state: &LabState) -> Html {
    let Some(sheet) = state.view_options.sheet else { return Html::default() };
    let (title, body) = match sheet {
        Sheet::Request => (lookup(state.run.shown.scene.request_label()), request::request(state)),
        Sheet::Messages => (tr!("Messages in flight"), messages::messages(state)),
        Sheet::Partition => (tr!("Partition the network"), partition::partition(state)),
        Sheet::Settings if state.run.session().world().has_code() => {
            (tr!("Settings"), settings::settings(state))
        }
        Sheet::Settings => (tr!("Settings and rules"), settings::settings(state)),
        Sheet::Cluster => (tr!("Protocol and cluster size"), cluster::switcher(state)),
        Sheet::About => (state.run.title(), about::about(state)),
        Sheet::Invariants => (tr!("Invariants"), invariants::invariants(state)),
        Sheet::Keys => (tr!("Keyboard shortcuts"), keys(KEYS, state.view_options.has_keys)),
        Sheet::Presets => (tr!("Scenarios"), presets::presets(state)),
        Sheet::Branches => (tr!("Branches"), branches::branches(state)),
        Sheet::More => (tr!("More"), more::more(state)),
        Sheet::Share => (tr!("Share"), share::share(state)),
        Sheet::Search => {
            (tr!("Search"), search(&state.sharing.search.query, Some(search::events(state))))
        }
        Sheet::Labs | Sheet::Language | Sheet::Menu => menu(sheet, state.view_options.can_present),
        Sheet::Code => code::code(state),
        Sheet::Editor => return Html::default(),
    };
    frame(sheet, title, body, &state.sharing.outcome)
}
