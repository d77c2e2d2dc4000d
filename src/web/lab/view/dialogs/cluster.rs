//! The menu that a lab's name opens, with the cluster's size. Settings adds the seed and the quorum sizes.

use crate::web::lab::state::LabState;
use crate::web::lab::state::recording::READ_ONLY;
use crate::web::lab::view::toolbar::origin;
use crate::web::widgets::dialog::{item, linked_item};
use crate::web::widgets::field::Field;
use crate::web::widgets::memo::memo;
use crate::web::{icons, site};
use quorarium_core::link::ready::KUBERNETES;
use quorarium_core::session::running::branch_name::shown_name;
use quorarium_engine::protocol::cluster::MemberRole;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::protocol::options::OptionSpec;
use quorarium_engine::protocol::quorum_sizes::{
    COMMIT_QUORUM, ELECTION_QUORUM, MAJORITY, READ_QUORUM, WRITE_QUORUM,
};
use quorarium_engine::translation::{lookup, msg, tr};
use yew::prelude::*;

/// The maximum number of nodes that the picture has room for.
const NODES_MAX: usize = 9;

pub fn menu(state: &LabState) -> Html {
    let mut views = state.run.shown.scene.nodes.iter().filter_map(|node| node.view.as_ref());
    let can_grow = views.any(|view| view.members.is_some());
    let (is_live, has_code) = (!state.is_recording(), state.run.session().world().has_code());
    let leave = if state.sharing.from_lesson.is_some() { "to-lesson" } else { "close" };
    html! {
        <>
            <div class="items">
                if let Some((name, address)) = origin(state) { { linked_item(icons::RETURN, name, address, leave) } }
                if is_live {
                    if has_code {
                        { item(icons::PEN, tr!("Code"), "", "sheet code") }
                    } else {
                        { item(icons::BOLT, tr!("Scenarios"), "", "sheet presets") }
                    }
                    { item(icons::SLIDERS, tr!("Settings"), "", "sheet settings") }
                    { item(icons::FORK, tr!("Branches"), &shown_name(state.run.shown.branch()), "sheet branches") }
                    { item(icons::RESET, tr!("Reset and start a new run"), "", "reset") }
                }
                if !has_code { { item(icons::BOOK, tr!("About this protocol and our design choices"), "", "sheet about") } }
            </div>
            { paired_lab(state) }
            if is_live {
                <div class="size">
                    <div class="pairs">{ size(state) }</div>
                    <p class="dim">
                        { tr!("A different size starts a new run.") }
                        if can_grow { { " " }{ tr!("To add a node to the running cluster, click the leader and then More.") } }
                    </p>
                </div>
            } else {
                <p class="dim">{ lookup(READ_ONLY) }</p>
            }
        </>
    }
}

/// The link to the lab that shares this one's entry of the Labs menu.
fn paired_lab(state: &LabState) -> Option<Html> {
    let name = match state.run.shown.scene.kubectl() {
        Some(_) => KUBERNETES.name,
        None => state.run.session().protocol(),
    };
    let lab = site::paired_lab(name).filter(|_| !state.sharing.is_embedded)?;
    let label = tr!("Switch to {lab}", lab = lab.title);

    Some(
        html! { <div class="items">{ linked_item(icons::ONWARD, &label, lab.address, "close") }</div> },
    )
}

/// The role that the cluster's size counts if nodes have different roles, and that size.
fn sized_part(state: &LabState) -> (Option<&'static MemberRole>, usize) {
    let mut parts = state.run.shown.scene.parts().into_iter();
    parts.find(|(part, _)| part.is_none_or(|part| part.sized)).unwrap_or_default()
}

fn size(state: &LabState) -> Html {
    let (scene, (part, count)) = (&state.run.shown.scene, sized_part(state));
    let others = scene.members().count() - count;
    let refusals = state.run.session().world().protocol().refusals();
    // A bare number would split servers into separate proposers, acceptors and learners.
    let members = |size: usize| match part.filter(|part| part.is_combined) {
        Some(servers) => servers.names(size as u8).join(" "),
        None => size.to_string(),
    };
    html! {
        <label>
            <span>{ capitalised(part.map_or(tr!("nodes"), |part| lookup(part.plural))) }</span>
            <select class="field" data-do="set-up cluster {}">
                { for (1..=NODES_MAX.saturating_sub(others)).filter(|size| refusals.allow_size(*size)).map(|size| html! {
                    <option value={members(size)} selected={size == count}>{ size }</option>
                }) }
            </select>
        </label>
    }
}

pub fn size_and_seed(state: &LabState) -> Html {
    let (_, count) = sized_part(state);
    html! {
        <div class="pairs">
            { size(state) }
            <label>
                <span>{ tr!("Seed") }</span>
                { memo(Field {
                    action: Some("set-up seed {}".to_string()),
                    value: state.run.session().seed().to_string(),
                    is_code: true,
                    is_number: true,
                    ..Field::default()
                }) }
            </label>
            { quorum(state, &ELECTION_QUORUM, msg!("Election quorum"), count) }
            { quorum(state, &COMMIT_QUORUM, msg!("Commit quorum"), count) }
            { quorum(state, &READ_QUORUM, msg!("Read quorum (R)"), count) }
            { quorum(state, &WRITE_QUORUM, msg!("Write quorum (W)"), count) }
        </div>
    }
}

/// The choice of a quorum size, if the protocol has flexible quorums.
fn quorum(state: &LabState, option: &OptionSpec, label: &str, nodes: usize) -> Option<Html> {
    let (_, value) = state.run.session().options().into_iter().find(|(it, _)| *it == option)?;
    let choice = |size: String, says: String| {
        let selected = size == value.to_string();
        html! { <option value={size} {selected}>{ says }</option> }
    };
    Some(html! {
        <label key={format!("{} {nodes}", option.name)}>
            <span>{ lookup(label) }</span>
            <select class="field" data-do={format!("set-up set {} {{}}", option.name)}>
                { choice(MAJORITY.to_string(), tr!("majority").to_string()) }
                { for (1..=nodes).map(|have| choice(have.to_string(), tr!("{have} of {all}", have, all = nodes))) }
            </select>
        </label>
    })
}
