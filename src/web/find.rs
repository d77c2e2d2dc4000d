//! The pages of "Find a bug": the list of a protocol's rules, the search with one rule off or all rules on, and the adversary.

mod adversary;
mod all_rules;
mod diagram;
mod job;
mod list;
mod one_rule;
mod status;

use super::browser::lazy::lazy;
use super::browser::worker;
use super::player::header::{Toolbar, crumb};
use super::player::page::Page;
use super::player::{Playable, Remote, player};
use quorarium_core::assets::live::style_sheets;
use quorarium_core::catalog::{entries, find_protocol};
use quorarium_core::link::route::no_protocol;
use quorarium_core::link::{Link, Query, quotable};
use quorarium_core::tools::find_bug::{ADVERSARY, Case, NO_RULE, undecided};
use quorarium_engine::protocols::{ProtocolEntry, theory};
use quorarium_engine::translation::tr;
use yew::prelude::*;

const STYLE: &str = style_sheets!("cards.css", "find-pictures.css", "find.css");

/// The functions of the chunk.
#[derive(Clone, Copy)]
pub struct Find {
    /// Draws the page, from the name and the query in its address.
    pub page: fn(&Page, &str, &str) -> Html,
    /// Runs a search in a worker.
    pub work: fn(),
}

lazy!(CODE: Find, find_after_scenarios, STYLE, Find { page, work: worker::work::<job::Search> });

/// The protocol whose code the page with this name needs. An unknown name gets the rules of the first protocol.
pub fn protocol(name: &str) -> Option<&'static ProtocolEntry> {
    find_protocol(if name == ADVERSARY { undecided::PROTOCOL } else { name })
        .or_else(|| entries().next())
}

fn page(page: &Page, name: &str, query: &str) -> Html {
    let Some(protocol) = protocol(name).and_then(ProtocolEntry::protocol) else {
        return Html::default();
    };
    let name = name.to_string();
    player(page, query, move |remote, mut query| {
        if name == ADVERSARY
            && let Some(page) = adversary::Adversary::open(remote, query.clone())
        {
            return Box::new(page);
        }
        remote.notify(no_protocol(&name).filter(|_| !name.is_empty()).unwrap_or_default());
        let profile = protocol.profile();
        let page: Box<dyn Playable> = match query.take_value("rule", |rule| Some(rule.to_string()))
        {
            Some(rule) if rule == NO_RULE && theory(profile.name).is_some() => {
                Box::new(all_rules::AllRules::open(remote, protocol, query))
            }
            Some(rule) if let Some(case) = Case::named(protocol, &rule) => {
                Box::new(one_rule::OneRule::open(remote, case, query))
            }
            unknown => {
                let message = |rule: String| {
                    tr!(
                        "{title} has no safety rule \"{rule}\". Choose one of the rules below.",
                        title = profile.title,
                        rule = quotable(&rule)
                    )
                };
                remote.notify(unknown.map(message).unwrap_or_default());
                Box::new(list::List(protocol))
            }
        };
        page
    })
}

/// Reads the parameters that are left after a page has taken its own, and reports those that are wrong.
fn read_link(remote: &Remote, query: &Query) -> Link {
    let (link, problems) = Link::parse(&query.to_string());
    remote.notify(problems.join(" "));
    link
}

/// The toolbar of a page that belongs to a protocol.
fn toolbar(protocol: &str, heading: &str) -> Toolbar {
    let heading = html! { <span class="heading">{ heading }</span> };
    let title = crumb(format!("#/find/{protocol}"), tr!("Find a bug"), heading);
    Toolbar { title, ..Toolbar::default() }
}
