//! The header of every page: the site's navigation, the page's own controls, Search, Share and a menu for the rest.

use crate::web::action::Sheet;
use crate::web::browser::location;
use crate::web::widgets::icon::{brand, icon};
use crate::web::widgets::transport::button;
use crate::web::{icons, language};
use quorarium_core::lesson::course::challenged_in;
use quorarium_core::link::route::Route;
use quorarium_core::scene::consequences::rules_off_label;
use quorarium_core::session::running::branch_name::shown_name;
use quorarium_engine::translation::tr;
use yew::prelude::*;

/// A page's own part of the header.
#[derive(Default)]
pub struct Toolbar {
    /// The name of the page, and the controls next to it.
    pub title: Html,
    /// What stands in the middle, usually the [`views`].
    pub center: Html,
    /// The controls after that.
    pub tools: Html,
}

/// The header. `open` is the sheet that is open. An embed shows only the toolbar.
pub fn header(toolbar: Option<Toolbar>, open: Option<Sheet>) -> Html {
    let (is_embed, can_share) = (location::is_embed(), toolbar.is_some());
    html! {
        <header class="top">
            if !is_embed { { navigation(open, can_share) } }
            if let Some(Toolbar { title, center, tools }) = toolbar {
                <div class="here">{ title }<div class="center">{ center }</div>{ tools }</div>
            }
            if !is_embed {
                <div class="ends">
                    if let Some(notice) = language::notice() {
                        <small class="dim untranslated" lang={language::present()}>{ notice }</small>
                    }
                    { tool(icons::SEARCH, tr!("Search (/)"), "sheet search") }
                    if can_share { { labeled("btn quiet", icons::SHARE, tr!("Share"), "sheet share") } }
                    { menu_button(Sheet::Menu, open, "btn icon quiet overflow", "keys language report invariants ask-panel", html! {
                        <>{ icon(icons::DOTS) }{ icon(icons::MENU) }<span class="sr">{ tr!("Menu") }</span></>
                    }) }
                </div>
            }
        </header>
    }
}

/// A button that opens a menu. `leads_to` names the sheets and panels that the menu opens, so that they return the focus here.
pub fn menu_button(
    menu: Sheet,
    open: Option<Sheet>,
    class: &'static str,
    leads_to: &'static str,
    label: Html,
) -> Html {
    html! {
        <button type="button" {class} aria-haspopup="dialog" aria-expanded={(open == Some(menu)).to_string()}
            data-opens={leads_to} data-do={format!("sheet {}", menu.name())}>
            { label }
        </button>
    }
}

/// Teach opens a menu on a page that can be presented or embedded, and otherwise leads straight to its own page.
fn navigation(open: Option<Sheet>, has_content: bool) -> Html {
    let section = match Route::parse(&location::fragment()) {
        Route::Home => "",
        Route::Learn { lesson, .. }
            if lesson.split('/').next().and_then(challenged_in).is_some() =>
        {
            "labs"
        }
        Route::Learn { .. } | Route::Reference { .. } => "learn",
        Route::Practice { .. } | Route::Write { .. } => "practice",
        Route::Studio { .. } | Route::Teach { .. } => "teach",
        _ => "labs",
    };
    let class = |name: &str| if name == section { "current" } else { "" };
    let menu = |menu: Sheet, label: &'static str, leads_to| {
        menu_button(menu, open, class(menu.name()), leads_to, label.into())
    };
    let link = |href: &'static str, label: &'static str| {
        html! { <a {href} class={class(&href[2..])}>{ label }</a> }
    };
    html! {
        <div class="site">
            <a class="brand" href="#/" aria-label={tr!("Quorarium, home")}>{ brand() }<span>{ "Quorarium" }</span></a>
            <nav aria-label={tr!("Main navigation")}>
                { link("#/learn", tr!("Learn")) }
                { menu(Sheet::Labs, tr!("Labs"), "") }
                { menu(Sheet::Practice, tr!("Practice"), "") }
                { if has_content { menu(Sheet::Teach, tr!("Teach"), "story") } else { link("#/teach", tr!("Teach")) } }
            </nav>
        </div>
    }
}

/// The name of a section as a link to it, followed by the name of the current page.
pub fn crumb(address: String, section: &'static str, current: Html) -> Html {
    html! { <nav class="crumb" aria-label={tr!("Breadcrumb")}><a href={address}><b>{ section }</b></a>{ current }</nav> }
}

/// A button with an icon and no visible label.
pub fn tool(data: &'static str, name: &str, action: &str) -> Html {
    button("btn icon quiet", name, data, action)
}

/// A button whose label is hidden where the header is short of space.
pub fn labeled(class: &'static str, data: &'static str, name: &'static str, action: &str) -> Html {
    html! {
        <button type="button" class={classes!(class, "labeled")} title={name} data-do={action.to_string()}>
            { icon(data) }<span>{ name }</span>
        </button>
    }
}

/// The switch between the views of a page.
pub fn views(tabs: Html) -> Html {
    html! { <div class="seg views" role="group" aria-label={tr!("View")}>{ tabs }</div> }
}

/// The button of one view.
pub fn view_tab(action: String, data: &'static str, name: &'static str, is_on: bool) -> Html {
    html! {
        <button type="button" class={is_on.then_some("on")} aria-label={name} title={name} aria-pressed={is_on.to_string()} data-do={action}>
            { icon(data) }<span>{ name }</span>
        </button>
    }
}

/// The button that shows the current branch and opens the list of branches. It appears once there are several.
pub fn branch_button(name: &str, index: usize, count: usize) -> Html {
    html! {
        if count > 1 {
            <button type="button" class="btn branch" title={tr!("Switch or compare branches")} data-do="sheet branches">
                <span>{ shown_name(name) }</span>
                <span class="dim">{ tr!("{place} of {count}", place = index + 1, count) }</span>
            </button>
        }
    }
}

/// The warning that a rule is off. It opens the sheet in which the rule can be turned on again.
pub fn rules_off_chip(ids: &[&str], action: &'static str) -> Option<Html> {
    Some(warning_chip(rules_off_label(ids)?, ids.join(", "), action))
}

/// A warning that the protocol's guarantees do not apply, with the action that opens the setting.
pub(crate) fn warning_chip(label: String, title: String, action: &'static str) -> Html {
    html! {
        <button type="button" class="btn rule-off" {title} data-do={action}>
            { icon(icons::CROSS) }<span>{ label }</span>
        </button>
    }
}
