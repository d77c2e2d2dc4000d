//! The place of an embed: reads its address, fetches the code, and puts the embed around the lab.

mod host;
mod messages;
mod toolbar;

use super::Lab;
use super::host::HostProp;
use super::page::{Embedding, Page};
use super::state::{LabState, SEED};
use crate::catalog::find_protocol;
use crate::link::route::no_protocol;
use crate::protocols::ProtocolEntry;
use crate::web::browser;
use crate::web::browser::location;
use crate::web::embed::options::{Options, Subject};
use crate::web::widgets::memo::{Memo, memo_keyed};
use crate::web::widgets::shell::lost;
use host::EmbedHost;
use std::rc::Rc;
use yew::prelude::*;

/// An embedded lab.
pub fn page(name: &str, query: &str) -> Html {
    let (name, query) = (name.to_string(), query.to_string());
    memo_keyed(format!("{name}?{query}"), Embed { name, query })
}

/// The embed around a lesson.
pub fn around_lesson(query: &str) -> Embedding {
    browser::set_theme(Options::parse("learn", query).0.theme.is_dark());
    // Every part of the lesson reads the address anew.
    let wrap = |host| {
        let fragment = location::fragment();
        let (path, query) = fragment.split_once('?').unwrap_or((&fragment, ""));
        let (options, problems) = Options::parse(path.trim_start_matches("#/embed/"), query);
        HostProp(Rc::new(EmbedHost::around(options, problems, Some(host))))
    };
    Embedding { wrap, query: Options::own_pairs(query) }
}

/// An embedded lab, by the name and the query of its address. It is drawn once, and lives by itself then.
#[derive(PartialEq)]
struct Embed {
    name: String,
    query: String,
}

impl Memo for Embed {
    fn draw(&self) -> Html {
        let (options, problems) = Options::parse(&self.name, &self.query);
        browser::set_theme(options.theme.is_dark());
        let Subject::Lab { protocol, .. } = &options.subject else { return Html::default() };
        let protocol = protocol.clone();
        let fresh = match find_protocol(&protocol).and_then(ProtocolEntry::protocol) {
            Some(protocol) => LabState::fresh(protocol, SEED, &[]),
            None => Err(no_protocol(&protocol).unwrap_or_default()),
        };
        match fresh {
            Ok(state) => {
                let host = HostProp(Rc::new(EmbedHost::new(options, problems, state)));
                html! { <Lab {protocol} page={Page::default()} {host} /> }
            }
            Err(problem) => {
                messages::give_up(&problem);
                lost(&problem)
            }
        }
    }
}
