//! A lab's part of the header: its name, its branch, its views and the way back to the page that opened it.

use super::state::LabState;
use crate::language::tr;
use crate::link::route::Route;
use crate::link::{Query, View};
use crate::session::scene::Scene;
use crate::web::player::header::{
    Toolbar, branch_button, labeled, rules_off_chip, view_tab, views, warning_chip,
};
use crate::web::widgets::icon::{self, icon};
use yew::prelude::*;

/// Warns that a rule is off, or else that the quorums do not intersect.
fn warning(scene: &Scene) -> Option<Html> {
    rules_off_chip(&scene.consequences.rules_off, "sheet settings").or_else(|| {
        let title = tr!("An election quorum and a commit quorum may have no node in common.");
        Some(warning_chip(
            scene.consequences.unsafe_quorums.clone()?,
            title.into(),
            "sheet cluster",
        ))
    })
}

pub fn toolbar(state: &LabState) -> Toolbar {
    Toolbar {
        title: html! {
            <>
                { way_back(state) }
                <h1 class="crumb">
                    <button type="button" class="about" title={tr!("Change the protocol or the cluster size")} aria-haspopup="dialog" data-do="sheet cluster">
                        <b>{ format!("{}, {}", state.run.title(), size(&state.run.shown.scene)) }</b>{ icon(icon::MORE) }
                    </button>
                    if let Some(heading) = state.run.heading() {
                        <span class="heading" title={heading.to_string()}>{ heading }</span>
                    }
                </h1>
                { branch(state) }
                if !state.is_recording() {
                    if state.run.session().world().has_code() {
                        { labeled("btn named", icon::PEN, tr!("Code"), "sheet code") }
                    } else {
                        { labeled("btn named", icon::BOLT, tr!("Scenarios"), "sheet presets") }
                    }
                    { labeled("btn named", icon::SLIDERS, tr!("Settings"), "sheet settings") }
                }
                { warning(&state.run.shown.scene) }
                <button type="button" class="btn quiet overflow" aria-haspopup="dialog" data-do="sheet more">
                    { tr!("More") }{ icon(icon::MORE) }
                </button>
            </>
        },
        center: tabs(state.view_options.view),
        tools: html! {
            if !state.is_recording() {
                { labeled("btn quiet unnamed", icon::RESET, tr!("Reset and start a new run"), "reset") }
                { side_panel_buttons(state) }
            }
        },
        can_present: true,
    }
}

/// The button that opens the list of branches.
pub fn branch(state: &LabState) -> Html {
    let branches = &state.run.shown.branches;
    let current = branches.iter().position(|branch| branch.is_current).unwrap_or_default();
    branch_button(state.run.shown.branch(), current, branches.len())
}

/// The buttons of "Can this happen?" and of the Story panel. The model checker cannot explore a service or the reader's own code.
fn side_panel_buttons(state: &LabState) -> Html {
    let button = |opens: &'static str,
                  data,
                  name: &'static str,
                  is_open: bool,
                  [open, close]: [&'static str; 2]| {
        html! {
            <button type="button" class="btn quiet labeled" title={name} aria-expanded={is_open.to_string()} data-opens={opens}
                data-do={if is_open { close } else { open }}>
                { icon(data) }<span>{ name }</span>
            </button>
        }
    };
    let options = &state.view_options;
    html! {
        <>
            if state.run.shown.scene.service.is_none() && !state.run.session().world().has_code() {
                { button("explorer", icon::FORK, tr!("Can this happen?"), options.shows_explorer(), ["explore open", "explore close"]) }
            }
            { button("story", icon::FLAG, tr!("Story"), options.shown_story().is_some(), ["story stops", "story close"]) }
        </>
    }
}

/// "5 nodes", or "5 acceptors" if the nodes have different roles.
fn size(scene: &Scene) -> String {
    match scene.parts()[..] {
        [(_, 1)] => tr!("1 node").to_string(),
        [(_, count)] => tr!("{count} nodes", count),
        ref parts => match parts.iter().find(|(part, _)| part.is_some_and(|it| it.sized)) {
            Some((_, count @ 2..)) => tr!("{count} acceptors", count),
            _ => tr!("1 acceptor").to_string(),
        },
    }
}

/// The switch between a lab's views.
pub fn tabs(current: View) -> Html {
    let tab = |view: &View| {
        let (data, name) = view_label(*view);
        view_tab(format!("view {}", view.name()), data, name, *view == current)
    };
    views(View::ALL.iter().map(tab).collect())
}

/// The icon and the title of a view.
pub fn view_label(view: View) -> (&'static str, &'static str) {
    match view {
        View::Stage => (icon::STAGE, tr!("Cluster")),
        View::SpaceTime => (icon::SPACE_TIME, tr!("Space-time")),
        View::Tables => (icon::TABLES, tr!("Tables")),
    }
}

/// The link to the page that the run was opened from. A lesson takes the run back, unless the page was reloaded.
fn way_back(state: &LabState) -> Option<Html> {
    let (name, address) = origin(state)?;
    let action = state.sharing.from_lesson.as_ref().map(|_| "to-lesson");
    Some(back_link(name, address, action))
}

/// The label and the address of the way back.
pub(super) fn origin(state: &LabState) -> Option<(&'static str, String)> {
    let lesson = state.sharing.from_lesson.as_ref();
    let from = lesson.map(|lesson| &lesson.address).or(state.sharing.from.as_ref())?;
    let name = match Route::parse(from) {
        Route::Fleet { .. } => tr!("Back to Multi-Raft"),
        Route::Compare { .. } => tr!("Back to the comparison"),
        Route::Speed { .. } => tr!("Back to the experiment"),
        Route::Find { .. } => tr!("Back to Find a bug"),
        Route::Practice { .. } => tr!("Back to the problem"),
        Route::Reference { .. } => tr!("Back to the reference"),
        _ => tr!("Back to the lesson"),
    };
    let (path, mut query) = Query::split(from);
    // With this parameter, the page would open the lab again.
    query.take(&|parameter| parameter.name() == "open");
    Some((name, query.address(path)))
}

pub(super) fn back_link(name: &'static str, href: String, action: Option<&'static str>) -> Html {
    html! { <a class="btn back" {href} data-do={action} title={name}>{ icon(icon::RETURN) }<span>{ name }</span></a> }
}
