//! The list of comparisons, with the problem of an address that names none of them.

use crate::compare::{COMPARISONS, ComparisonPreset};
use yew::prelude::*;

/// All of them, each with its question.
pub fn list(problem: &str, again: Callback<MouseEvent>) -> Html {
    html! {
        <div class="all">
            <h1>{ "Compare protocols side by side" }</h1>
            if problem.is_empty() {
                <p class="mid">{ "Each comparison runs the same actions at the same times with the same seed, so only the protocol differs." }</p>
            } else {
                <p role="alert">{ problem.to_string() }</p>
                <p><button type="button" class="btn" onclick={again}>{ "Try again" }</button></p>
            }
            <ul class="cards">{ for COMPARISONS.iter().map(card) }</ul>
        </div>
    }
}

fn card(named: &ComparisonPreset) -> Html {
    let (question, about) = named.asks();
    html! {
        <li>
            <a class="card" href={format!("#/compare/{}", named.name)}>
                <b>{ question }</b>
                <span class="dim">{ about }</span>
            </a>
        </li>
    }
}
