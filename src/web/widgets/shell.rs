//! The plain pages that stand in for a page that is loading or could not be opened.

use quorarium_engine::translation::tr;
use yew::prelude::*;

/// An error message, with a link to the start page.
pub fn lost(problem: &str) -> Html {
    html! {
        <main class="shell">
            <h1>{ tr!("Couldn't open this page") }</h1>
            <p>{ problem }</p>
            <p><a href="#/">{ tr!("Go to the start page") }</a></p>
        </main>
    }
}

/// An error message with a button that tries again. `links` are the address and the label of each other way out.
pub fn failed(
    heading: &str,
    problem: &str,
    retry: Callback<MouseEvent>,
    links: &[(&'static str, &str)],
) -> Html {
    html! {
        <main class="shell">
            <h1>{ heading }</h1>
            <p role="alert">{ problem }</p>
            <p><button type="button" class="btn" onclick={retry}>{ tr!("Retry") }</button></p>
            { for links.iter().map(|(address, label)| html! { <p><a href={*address}>{ *label }</a></p> }) }
        </main>
    }
}

/// A message that a page is loading.
pub fn loading(message: &str) -> Html {
    html! { <main class="shell" aria-busy="true"><p>{ message }</p></main> }
}
