//! Draws the buttons that act on the cluster, each with its verb above its target.

use crate::web::lab::state::LabState;
use crate::web::lab::state::recording::READ_ONLY;
use crate::web::lab::state::suggestions::{Suggestion, suggestions};
use crate::web::widgets::icon::icon;
use quorarium_engine::translation::{displayed, lookup, tr};
use yew::prelude::*;

/// The row of buttons, or the reason why there are none. `has_extra` adds the fifth button of a page other than the lab's own.
pub fn acts(state: &LabState, has_extra: bool) -> Html {
    if state.is_recording() {
        return html! { <p class="acts-now read-only">{ lookup(READ_ONLY) }</p> };
    }
    let _names = state.run.session().use_display_names();
    let open = state.view_options.sheet.map(|sheet| sheet.name());
    let button = |Suggestion { icon: data, verb, target, action, opens }| {
        let menu = action.as_deref().ok().and_then(|it| it.strip_prefix("sheet "));
        // An unavailable button stays clickable, so that it keeps the focus and can give its reason on a touch screen.
        html! {
            <button
                type="button"
                class={if verb.is_empty() { "btn vacant" } else { "btn" }}
                aria-expanded={menu.map(|menu| (open == Some(menu)).to_string())}
                aria-disabled={action.is_err().then_some("true")}
                title={action.as_ref().err().copied()}
                data-opens={opens}
                data-do={action.clone().unwrap_or_else(|reason| format!("refuse {reason}"))}
            >
                { icon(data) }<b>{ verb }</b>{ " " }<span>{ displayed(&target) }</span>
            </button>
        }
    };
    html! {
        <div class="acts-now" role="group" aria-label={tr!("Suggested actions")}>
            { for suggestions(state, has_extra).into_iter().map(button) }
        </div>
    }
}
