//! A lab's short menus: the views, its items in the header's last menu, and the choices behind Write and Heal.

use crate::web::lab::state::LabState;
use crate::web::lab::state::sharing::LabTask;
use crate::web::lab::state::suggestions::{self, Suggestion};
use crate::web::lab::view::toolbar::view_label;
use crate::web::widgets::dialog::item;
use crate::web::widgets::icon::{self, icon};
use quorarium_core::language::tr;
use quorarium_core::link::View;
use quorarium_core::protocol::headline::capitalised;
use yew::prelude::*;

pub fn views(state: &LabState, is_lab: bool) -> Html {
    let choice = |view: &View| {
        let ((data, name), is_on) = (view_label(*view), *view == state.view_options.view);
        html! {
            <button type="button" aria-pressed={is_on.to_string()} data-do={format!("view {}", view.name())}>
                { icon(data) }<b>{ name }</b>
                if is_on { <span>{ icon(icon::TICK) }</span> }
            </button>
        }
    };
    html! {
        <>
            <div class="items">{ for View::ALL.iter().map(choice) }</div>
            <div class="items">
                if is_lab {
                    <button type="button" aria-pressed={state.has_plain_picture().to_string()} data-do={LabTask::SwitchPicture}>
                        { icon(icon::STAGE) }<b>{ tr!("Plain picture") }</b>
                        if state.has_plain_picture() { <span>{ icon(icon::TICK) }</span> }
                    </button>
                }
                if state.has_history() {
                    <button type="button" aria-pressed={state.shows_history().to_string()} data-do="client-history">
                        { icon(icon::CALLS) }<b>{ tr!("Client history") }</b>
                        if state.shows_history() { <span>{ icon(icon::TICK) }</span> }
                    </button>
                }
                { item(icon::MENU, tr!("List of steps"), "", "panel steps") }
                if !state.is_recording() { { item(icon::DELIVER, tr!("Messages in flight"), "", "sheet messages") } }
                if is_lab { { can_this_happen(state) } }
            </div>
        </>
    }
}

fn can_this_happen(state: &LabState) -> Option<Html> {
    state.can_ask().then(|| item(icon::FORK, tr!("Can this happen?"), "", "explore open"))
}

/// `is_lab` is true on the lab's own page.
pub fn more(state: &LabState, is_lab: bool) -> Html {
    html! {
        <>
            if is_lab { { can_this_happen(state) } }
            { item(icon::TICK, tr!("Invariants"), "", "sheet invariants") }
            if is_lab {
                <div class="items phone">{ item(icon::STAGE, tr!("View"), view_label(state.view_options.view).1, "sheet view") }</div>
            }
        </>
    }
}

pub fn requests(state: &LabState) -> Html {
    let scene = &state.run.shown.scene;
    let choice = |Suggestion { icon, verb, target, action, .. }| {
        // The term tells the stale leader from the new one.
        let action = action.unwrap_or_default();
        let node =
            scene.nodes.iter().find(|node| action.contains(&format!(" to {} as ", node.name)));
        let view =
            node.and_then(|node| Some((&node.name, node.view.as_ref().filter(|it| it.leads)?)));
        let term = view
            .filter(|(_, view)| view.epoch.number > 0)
            .map(|(name, view)| scene.vocabulary.number(view.epoch.number, name));
        item(icon, &format!("{verb} {target}"), &term.unwrap_or_default(), &action)
    };
    html! { <div class="items">{ for suggestions::requests(state).into_iter().map(choice) }</div> }
}

pub fn repairs(state: &LabState) -> Html {
    let repair = |(words, statement): (String, String)| {
        let name = if statement == "heal" {
            tr!("Heal the network").to_string()
        } else {
            capitalised(&words)
        };
        item(icon::HEAL, &name, "", &format!("do {statement}"))
    };
    html! {
        <>
            <div class="items">{ item(icon::HEAL, tr!("Everything"), "", &String::from(LabTask::HealEverything)) }</div>
            <div class="items">{ for suggestions::repairs(&state.run.shown.scene).into_iter().map(repair) }</div>
        </>
    }
}
