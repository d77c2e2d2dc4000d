//! The buttons and the links that several pages draw in the same way.

use super::icon::icon;
use crate::web::icons;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// A button that shows only its label.
pub fn button(class: &'static str, label: &str, action: impl Into<String>) -> Html {
    html! { <button type="button" {class} data-do={action.into()}>{ label }</button> }
}

/// One button of a segmented control.
pub fn segment(label: &str, is_on: bool, action: Option<String>) -> Html {
    html! { <button type="button" class={is_on.then_some("on")} aria-pressed={is_on.to_string()} data-do={action}>{ label }</button> }
}

/// The cross that closes a sheet or a panel.
pub fn close_button(action: impl Into<String>) -> Html {
    html! { <button type="button" class="btn icon quiet" aria-label={tr!("Close (Esc)")} data-do={action.into()}>{ icon(icons::CROSS) }</button> }
}

/// A link in a list of cards. It needs the styles in `static/cards.css`.
pub fn card(address: String, title: &str, about: &str) -> Html {
    html! { <li><a class="card" href={address}><b>{ title }</b><span class="dim">{ about }</span></a></li> }
}
