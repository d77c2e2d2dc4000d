//! Draws icons. They stand beside words, or in a button that has a name.

use crate::web::icons;
use yew::prelude::*;

/// An icon from the commands of its pen, hidden from screen readers.
pub fn icon(data: &'static str) -> Html {
    html! {
        <svg class={icons::class(data)} width="18" height="18" viewBox="0 0 24 24" aria-hidden="true">
            <path d={data} />
        </svg>
    }
}

/// The logo: five nodes, three of which form a quorum.
pub fn brand() -> Html {
    html! {
        <svg class="logo" width="26" height="26" viewBox="0 0 26 26" aria-hidden="true">
            <path d="M13 4.5 6 9.5M13 4.5l7 5M5 11l2.5 8M21 11l-2.500 8" />
            <circle class="on" cx="13" cy="4.5" r="3.5" />
            <circle class="on" cx="5" cy="10.5" r="3.5" />
            <circle class="on" cx="21" cy="10.5" r="3.5" />
            <circle cx="8" cy="20.500" r="2.8" />
            <circle cx="18" cy="20.500" r="2.8" />
        </svg>
    }
}
