//! The small parts that all views of the Multi-Raft page use.

use yew::prelude::*;

pub fn button(class: &'static str, label: &str, action: impl Into<String>) -> Html {
    html! { <button type="button" {class} data-do={action.into()}>{ label }</button> }
}

/// A gauge with a mark on it. Both are given in percent.
pub fn bar(filled: u32, mark: u32) -> Html {
    html! {
        <svg class="gauge" width="100%" height="14" aria-hidden="true">
            <rect y="4" width="100%" height="6" rx="3" />
            <rect y="4" width={format!("{filled}%")} height="6" rx="3" />
            if mark > 0 { <rect x={format!("{mark}%")} width="2" height="14" /> }
        </svg>
    }
}
