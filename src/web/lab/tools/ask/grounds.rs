//! Draws what an answer rests on, folded: its assumptions, and the rules that decide it.

use crate::web::lab::state::LabState;
use crate::web::lab::view::inspector::why::rule_view;
use crate::web::lab::view::rule_source::Sources;
use quorarium_core::tools::can_this_happen::search::Search;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::translation::tr;
use yew::prelude::*;

pub fn view(state: &LabState, search: &Search, sources: &Sources) -> Html {
    if search.is_running {
        return Html::default();
    }

    let proofs = || search.proofs.iter().flatten();
    let mut assumptions = distinct(proofs().map(|it| it.assumes.clone()));
    assumptions.push(search.scope());
    assumptions.retain(|it| !it.is_empty());

    let rules = distinct(proofs().filter_map(|it| it.rule));
    let rule = |rule: &Rule| {
        let is_unfolded = state.view_options.source_rule.as_deref() == Some(rule.id);
        rule_view(rule, None, is_unfolded.then(|| sources.of(rule.id)).as_ref())
    };

    html! {
        <>
            if !assumptions.is_empty() {
                <details class="assumed">
                    <summary>{ tr!("What this assumes") }</summary>
                    { for assumptions.iter().map(|it| html! { <p class="because">{ it }</p> }) }
                </details>
            }
            if !rules.is_empty() {
                <details class="why-rules">
                    <summary>{ tr!("The rule and its pseudocode") }</summary>
                    { for rules.into_iter().map(rule) }
                </details>
            }
        </>
    }
}

fn distinct<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut all = Vec::new();
    for item in items {
        if !all.contains(&item) {
            all.push(item);
        }
    }
    all
}
