//! The list of comparisons, each with its question.

use super::page::Command;
use crate::web::widgets::buttons::card;
use quorarium_core::tools::compare::{COMPARISONS, ComparisonPreset};
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

/// The list. `has_failed` is true if the comparison in the address could not be loaded.
pub fn list(has_failed: bool) -> Html {
    html! {
        <div class="all">
            <h1>{ tr!("Compare protocols side by side") }</h1>
            <p class="mid">{ tr!("Each comparison runs the same actions at the same times with the same seed, so only the protocol differs.") }</p>
            if has_failed { <p><button type="button" class="btn" data-do={Command::Retry}>{ tr!("Retry") }</button></p> }
            <ul class="cards">{ for COMPARISONS.iter().map(link) }</ul>
        </div>
    }
}

fn link(named: &ComparisonPreset) -> Html {
    let (question, about) = named.asks();
    card(format!("#/compare/{}", named.name), lookup(question), lookup(about))
}
