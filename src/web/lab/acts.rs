//! Draws the suggested actions as a row of buttons.

use super::recording::READ_ONLY;
use super::state::LabState;
use super::suggestions::{Kind, Suggestion, suggestions};
use crate::language::{lookup, tr};
use crate::web::action::Sheet;
use crate::web::widgets::icon::icon;
use yew::prelude::*;

/// The row of buttons, or the reason why there are none.
pub fn acts(state: &LabState) -> Html {
    if state.is_recording() {
        return html! { <p class="acts-now read-only">{ lookup(READ_ONLY) }</p> };
    }
    let is_open = state.view_options.sheet == Some(Sheet::Partition);
    let button = |Suggestion { kind, label, action }| {
        let (class, data) = kind.look();
        // The key keeps the focus on a button while its neighbors come and go. A disabled button stays clickable, so that
        // it can give its reason on a touch screen.
        html! {
            <button
                key={format!("{class} {data} {}", if is_repeated(kind) { &*label } else { "" })}
                type="button"
                {class}
                aria-expanded={(kind == Kind::Partition).then(|| is_open.to_string())}
                aria-disabled={action.is_err().then_some("true")}
                title={action.as_ref().err().copied()}
                data-do={action.clone().unwrap_or_else(|reason| format!("refuse {reason}"))}
            >
                { icon(data) }<span>{ &label }</span>
            </button>
        }
    };
    html! {
        <div class="acts-now" role="group" aria-label={tr!("Suggested actions")}>
            { for suggestions(state).into_iter().map(button) }
        </div>
    }
}

/// True if the row can have several buttons of this kind.
fn is_repeated(kind: Kind) -> bool {
    matches!(kind, Kind::Write | Kind::Request)
}
