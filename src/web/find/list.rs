//! The list of a protocol's safety rules, each of which can be turned off.

use super::NO_RULE;
use crate::web::player::Playable;
use crate::web::player::header::Toolbar;
use crate::web::topics::rules::topic_at;
use crate::web::widgets::buttons::card;
use quorarium_core::catalog::entries;
use quorarium_core::explain::sources::source_name;
use quorarium_core::tools::find_bug::{ADVERSARY, Case};
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocols::theory;
use quorarium_engine::translation::{lookup, tr};
use yew::prelude::*;

pub struct List(pub &'static dyn AnyProtocol);

fn topic(case: &Case) -> Option<&'static str> {
    topic_at(case.rule.id).map(lookup)
}

impl Playable for List {
    fn class(&self) -> String {
        "find".to_string()
    }

    fn toolbar(&self) -> Option<Toolbar> {
        let profile = self.0.profile();
        Some(super::toolbar(profile.name, profile.title))
    }

    fn view(&self) -> Html {
        let (name, cases) = (self.0.profile().name, Case::all(self.0));
        let address = |rule: &str| format!("#/find/{name}?rule={rule}");
        let group = |cases: &[Case]| {
            html! {
                <section class="topic">
                    <h2>{ topic(&cases[0]).unwrap_or(tr!("Safety rules")) }</h2>
                    <ul>
                        { for cases.iter().map(|case| html! {
                            <li><a href={address(case.rule.id)}><b>{ lookup(case.title) }</b><span class="dim">{ source_name(case.rule.section) }</span></a></li>
                        }) }
                    </ul>
                </section>
            }
        };
        html! {
            <div class="rules">
                <h1>{ tr!("Turn off one rule.") }</h1>
                <p class="about">{ tr!("Guess what will go wrong. The simulator then runs the protocol without that rule and searches for a minimal counterexample.") }</p>
                <nav class="seg" aria-label={tr!("Protocols")}>
                    { for entries().map(|it| html! {
                        <a href={format!("#/find/{}", it.name)} class={(it.name == name).then_some("on")} aria-current={(it.name == name).then_some("page")}>{ lookup(it.title) }</a>
                    }) }
                </nav>
                <ul class="cards">
                    { cases.first().map(|case| card(address(case.rule.id), tr!("Start here"), &tr!("Turn off the rule \"{rule}\".", rule = lookup(case.title)))) }
                    { card(format!("#/find/{ADVERSARY}"), tr!("The adversary"), tr!("The adversary delivers every message, yet Paxos never chooses a value.")) }
                    if theory(name).is_some() {
                        { card(address(NO_RULE), tr!("Explore every schedule"), tr!("Check every reachable state of a small cluster.")) }
                    }
                </ul>
                <div class="topics">{ for cases.chunk_by(|_, next| topic(next).is_none()).map(group) }</div>
            </div>
        }
    }
}
