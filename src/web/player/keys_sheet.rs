//! The list of keyboard shortcuts, and the switch that turns single-key shortcuts off.

use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The sheet for these keys and their effects.
pub fn keys(keys: &[(&'static str, &'static str)], are_on: bool) -> Html {
    html! {
        <>
            <label class="row">
                <input type="checkbox" checked={are_on} data-do={if are_on { "keys off" } else { "keys on" }} />
                <span>{ tr!("Enable single-key shortcuts") }</span>
            </label>
            <p class="dim">{ tr!("Shortcuts work when the page has focus and you are not typing in a text field.") }</p>
            <dl class="keys">
                { for keys.iter().map(|(keys, effect)| html! {
                    <div>
                        <dt>{ for keys.split(' ').map(|key| html! { <kbd>{ key }</kbd> }) }</dt>
                        <dd>{ lookup(effect) }</dd>
                    </div>
                }) }
            </dl>
            <p class="dim">{ tr!("To find any other control, open Search and type what you want to do, such as “drop a message”.") }</p>
        </>
    }
}
