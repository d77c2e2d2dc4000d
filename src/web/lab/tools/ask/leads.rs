//! Draws where to look next after a search without a verdict.

use crate::web::lab::state::ask::commands::Command;
use crate::web::widgets::buttons::button;
use quorarium_core::session::lint::dormant_rules::DormantRule;
use quorarium_core::tools::can_this_happen::related::Related;
use quorarium_core::tools::can_this_happen::search::Search;
use quorarium_core::tools::find_bug::Case;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

pub fn view(search: &Search) -> Html {
    html! {
        <>
            { for search.dormant_rules().iter().map(dormant_rule) }
            { for search.known_bugs().iter().map(known_bug) }
            if !search.related.is_empty() {
                <p class="follow-up">{ tr!("These questions are about the same variables:") }</p>
                <ul class="entries related">{ for search.related.iter().map(related) }</ul>
            }
        </>
    }
}

fn dormant_rule(dormant: &DormantRule) -> Html {
    let settings = dormant.statements().join(", ");
    html! {
        <p class="follow-up">
            { dormant.sentence() }
            if !settings.is_empty() {
                { " " }{ button("inline", &tr!("Ask again with {settings}", settings), Command::MeetNeeds) }
            }
        </p>
    }
}

fn known_bug(case: &Case) -> Html {
    html! {
        <p class="follow-up">
            { tr!("Find a bug has a counterexample without the rule “{title}”:", title = lookup(case.title)) }
            { " " }<a href={format!("{}&k=1", case.address())}>{ lookup(case.description()) }</a>
        </p>
    }
}

fn related(Related { id, sentence, answer, reason, .. }: &Related) -> Html {
    html! {
        <li>
            <p>{ button("inline", sentence, Command::Ask(id.clone())) }{ " " }<b>{ *answer }</b></p>
            if !reason.is_empty() { <p class="lead-up">{ reason }</p> }
        </li>
    }
}
