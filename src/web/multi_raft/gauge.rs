//! The gauge that the views and the panel of the Multi-Raft page use.

use yew::prelude::*;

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
