//! The header of every page: the site's navigation, and a toolbar for the page's own controls.

use crate::language::tr;
use crate::link::route::Route;
use crate::session::branch_name::shown_name;
use crate::session::consequences::rules_off_label;
use crate::web::action::Sheet;
use crate::web::browser::location;
use crate::web::language;
use crate::web::widgets::icon::{self, brand, icon};
use crate::web::widgets::transport::button;
use yew::prelude::*;

/// A page's own part of the header.
#[derive(Default)]
pub struct Toolbar {
    /// The name of the page, and the controls next to it.
    pub title: Html,
    /// What stands in the middle, usually the [`views`].
    pub center: Html,
    /// The controls before Present and Share.
    pub tools: Html,
    pub can_present: bool,
}

/// The header. `open` is the sheet that is open. An embed shows only the toolbar.
pub fn header(toolbar: Option<Toolbar>, open: Option<Sheet>) -> Html {
    let is_embed = location::is_embed();
    html! {
        <header class="top">
            if !is_embed { { navigation(open) }{ preferences(open) } }
            if let Some(Toolbar { title, center, tools, can_present }) = toolbar {
                <div class="here">{ title }</div>
                <div class="center">{ center }</div>
                <div class="ends">
                    { tools }
                    if !is_embed {
                        { tool(icon::HELP, tr!("Keyboard shortcuts (?)"), "sheet keys") }
                        { present_and_share(can_present) }
                    }
                </div>
            }
        </header>
    }
}

/// The last buttons of every toolbar.
pub fn present_and_share(can_present: bool) -> Html {
    html! {
        <>
            if can_present { { labeled("btn quiet", icon::SCREEN, tr!("Present"), "present") } }
            { labeled("btn pri", icon::SHARE, tr!("Share"), "sheet share") }
        </>
    }
}

fn navigation(open: Option<Sheet>) -> Html {
    let route = Route::parse(&location::fragment());
    let (in_learn, in_find) = (
        matches!(route, Route::Learn { .. } | Route::Reference { .. }),
        matches!(route, Route::Find { .. }),
    );
    let in_practice = matches!(route, Route::Practice { .. });
    let in_write = matches!(route, Route::Write { .. });
    let in_labs = matches!(route, Route::Lab { .. })
        || (route.is_playable() && !in_find && !in_practice && !in_write);
    let link = |address: &'static str, name: &'static str, is_current: bool| {
        html! { <a href={address} aria-current={is_current.then_some("true")}>{ name }</a> }
    };
    html! {
        <div class="site">
            <a class="brand" href="#/" aria-label={tr!("Quorarium, home")}>{ brand() }<span>{ "Quorarium" }</span></a>
            <nav aria-label={tr!("Main navigation")}>
                { link("#/learn", tr!("Learn"), in_learn) }
                <button type="button" aria-haspopup="dialog" aria-expanded={(open == Some(Sheet::Labs)).to_string()}
                    aria-current={in_labs.then_some("true")} data-do="sheet labs">
                    { tr!("Labs") }{ icon(icon::MORE) }
                </button>
                { link("#/practice", tr!("Practice"), in_practice) }
                { link("#/find", tr!("Find a bug"), in_find) }
                { link("#/write", tr!("Write a node"), in_write) }
            </nav>
        </div>
    }
}

fn preferences(open: Option<Sheet>) -> Html {
    html! {
        <div class="prefs">
            if let Some(notice) = language::notice() {
                <small class="dim untranslated" lang={language::present()}>{ notice }</small>
            }
            <button type="button" class="btn search" aria-label={tr!("Search (/)")} data-do="sheet search">
                { icon(icon::SEARCH) }<span>{ tr!("Search") }</span><kbd>{ "/" }</kbd>
            </button>
            <button type="button" class="btn quiet language" title={tr!("Language")} aria-haspopup="dialog"
                aria-expanded={(open == Some(Sheet::Language)).to_string()} data-do="sheet language">
                { icon(icon::GLOBE) }<span>{ language::name() }</span>
            </button>
            { tool(icon::THEME, tr!("Toggle dark mode"), "theme") }
            { tool(icon::MENU, tr!("Menu"), "sheet menu") }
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
            { icon(icon::CROSS) }<span>{ label }</span>
        </button>
    }
}
