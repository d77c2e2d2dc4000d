//! The keys, and the switch that turns single letters off.

use crate::web::keys::KEYS;
use crate::web::lab::state::LabState;
use yew::prelude::*;

/// A table of what each key does.
pub fn keys(state: &LabState) -> Html {
    let next = if state.view_options.has_keys { "off" } else { "on" };
    html! {
        <>
            <label class="row">
                <input type="checkbox" checked={state.view_options.has_keys} data-do={format!("keys {next}")} />
                <span>{ "Enable single-key shortcuts" }</span>
            </label>
            <p class="dim">{ "Shortcuts work when the page has focus and you are not typing in a text field." }</p>
            <dl class="keys">
                { for KEYS.iter().map(|(keys, says)| html! {
                    <div>
                        <dt>{ for keys.split(' ').map(|key| html! { <kbd>{ key }</kbd> }) }</dt>
                        <dd>{ *says }</dd>
                    </div>
                }) }
            </dl>
        </>
    }
}
