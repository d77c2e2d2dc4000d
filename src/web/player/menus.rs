//! The menus of the header.

use crate::handout::REFERENCE;
use crate::language::{LANGUAGES, lookup, tr};
use crate::web::action::Sheet;
use crate::web::browser::location;
use crate::web::language;
use crate::web::site::{self, Entry};
use crate::web::widgets::icon;
use crate::web::widgets::sheet::{item, linked_item};
use yew::prelude::*;

/// What the page offers to a teacher.
pub struct Teaching {
    pub has_story: bool,
    pub can_present: bool,
    /// The address that opens the page's content in the embed studio, if it can be embedded.
    pub studio: Option<String>,
}

/// The title and the content of a menu. `own` has the page's items for [`Sheet::Menu`].
pub fn menu(sheet: Sheet, teaching: Teaching, own: Html) -> (&'static str, Html) {
    let column = |class: &'static str, title: &'static str, entries: Vec<Entry>| {
        html! { <section {class}><h3>{ title }</h3>{ links(&entries) }</section> }
    };
    match sheet {
        Sheet::Language => (tr!("Language"), languages()),
        Sheet::Labs => (
            tr!("Labs"),
            html! {
                <div class="columns">
                    { column("", tr!("Labs"), site::labs()) }
                    { column("", tr!("Explore"), site::tools()) }
                </div>
            },
        ),
        Sheet::Practice => (
            tr!("Practice"),
            html! {
                <>{ links(&site::practice()) }{ column("titles", lookup(REFERENCE), site::reference()) }</>
            },
        ),
        Sheet::Teach => (tr!("Teach"), teach(teaching)),
        _ => (tr!("Menu"), everything_else(own)),
    }
}

/// Story, Present and Embed. Each acts on the current page if it can, and otherwise leads to an example.
fn teach(Teaching { has_story, can_present, studio }: Teaching) -> Html {
    let either = |acts_here: bool, data, name, action, example: &str| match acts_here {
        true => item(data, name, "", action),
        false => linked_item(data, name, example.to_string(), "close"),
    };
    html! {
        <div class="items">
            { either(has_story, icon::FLAG, tr!("Story"), "story stops", site::STORY) }
            { either(can_present, icon::SCREEN, tr!("Present"), "present", site::PRESENTATION) }
            { linked_item(icon::COPY, tr!("Embed"), studio.unwrap_or_else(|| "#/studio".to_string()), "close") }
        </div>
    }
}

/// The last menu of the header. Its final group stands in for the navigation where the header has no room for it.
fn everything_else(own: Html) -> Html {
    html! {
        <>
            <div class="items">
                { own }
                { item(icon::HELP, tr!("Keyboard shortcuts"), "?", "sheet keys") }
                { item(icon::GLOBE, tr!("Language"), language::name(), "sheet language") }
                { item(icon::THEME, tr!("Toggle dark mode"), "", "theme") }
            </div>
            <div class="items narrow">
                { item(icon::SEARCH, tr!("Search"), "", "sheet search") }
                { linked_item(icon::BOOK, tr!("Learn"), "#/learn".to_string(), "close") }
                { item(icon::BOLT, tr!("Labs"), "", "sheet labs") }
                { item(icon::PEN, tr!("Practice"), "", "sheet practice") }
                { item(icon::SCREEN, tr!("Teach"), "", "sheet teach") }
            </div>
        </>
    }
}

/// A list of links. The one to the current page is marked.
fn links(entries: &[Entry]) -> Html {
    let fragment = location::fragment();
    let path = |address: &str| address.split('?').next().map(str::to_string);
    let link = |entry: &Entry| {
        let is_current = path(&entry.address) == path(&fragment);
        html! {
            <li>
                <a href={entry.address.clone()} aria-current={is_current.then_some("page")} data-do="close">
                    <b>{ entry.title }</b><span>{ entry.description }</span>
                </a>
            </li>
        }
    };
    html! { <ul class="links">{ for entries.iter().map(link) }</ul> }
}

/// Links to the current page in each language.
fn languages() -> Html {
    let (current, fragment) = (language::name(), location::fragment());
    let link = |(tag, name): &(&'static str, &'static str)| {
        html! {
            <li>
                <a href={format!("?lang={tag}{fragment}")} lang={*tag} aria-current={(*name == current).then_some("true")} data-do="close">
                    <b>{ *name }</b>
                </a>
            </li>
        }
    };
    html! { <ul class="links">{ for LANGUAGES.iter().map(link) }</ul> }
}
