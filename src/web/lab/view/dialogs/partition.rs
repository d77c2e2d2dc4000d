//! The Partition menu, with ready-made partitions, a way to choose the nodes of one side, and single links.

use crate::web::lab::state::input::choosable;
use crate::web::lab::state::{LabState, splits};
use quorarium_core::scene::Scene;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::translation::{displayed, tr};
use yew::prelude::*;

/// Draws the menu.
pub fn partition(state: &LabState) -> Html {
    let (scene, chosen) = (&*state.run.shown.scene, state.view_options.chosen_side);
    let offer = |(label, nodes): (String, NodeSet)| {
        let groups = splits::groups(scene, nodes);
        html! {
            <button type="button" class="btn offer" disabled={groups.is_none()} data-do={action(groups.as_ref())}>
                <span>{ label }</span>{ " " }
                <span class="dim">{ groups.as_deref().map_or_else(|| tr!("already cut").to_string(), with_names) }</span>
            </button>
        }
    };
    let mut groups = state.run.session().groups();
    groups.retain(|(_, nodes)| (1..scene.members().count()).contains(&nodes.len()));
    let offers =
        if chosen.is_some() { Vec::new() } else { [groups, splits::offered(scene)].concat() };
    html! {
        <>
            <div class="offers">{ for offers.into_iter().map(offer) }</div>
            <button type="button" class="btn offer" aria-expanded={chosen.is_some().to_string()} data-do="choose">
                { tr!("Choose nodes…") }
            </button>
            { chosen.map_or_else(|| links(state), |chosen| chooser(scene, chosen)) }
        </>
    }
}

/// Draws the choice of a single link to cut.
fn links(state: &LabState) -> Html {
    let scene = &*state.run.shown.scene;
    let whole = state
        .run
        .stage()
        .links(state.run.shown.scene.clone())
        .into_iter()
        .filter(|link| !scene.cuts.contains(link));
    let choice = |(from, to): (usize, usize)| {
        let (a, b) = (&scene.nodes[from].name, &scene.nodes[to].name);
        html! { <option value={format!("{a}-{b}")}>{ format!("{} – {}", displayed(a), displayed(b)) }</option> }
    };
    html! {
        <>
            <select class="field" aria-label={tr!("Cut one link")} data-do="do cut {}">
                <option selected=true disabled=true>{ tr!("Cut one link") }</option>
                { for whole.map(choice) }
            </select>
            <p class="dim">{ tr!("You can also drag across links in the picture.") }</p>
        </>
    }
}

/// The sides of a partition, with the names that the picture displays.
fn with_names(groups: &str) -> String {
    Vec::from_iter(groups.split(' ').map(displayed)).join(" ")
}

fn action(groups: Option<&String>) -> Option<String> {
    groups.map(|groups| format!("do partition {groups}"))
}

/// Draws a toggle for each node, and the button that creates the partition.
fn chooser(scene: &Scene, chosen: NodeSet) -> Html {
    let groups = splits::groups(scene, chosen);
    html! {
        <>
            <p class="mid">{ tr!("Select the nodes for one side, here or in the picture.") }</p>
            <div class="ways" role="group" aria-label={tr!("Nodes on one side")}>
                { for choosable(scene).iter().map(|node| html! {
                    <button
                        type="button"
                        class={if chosen.contains(node) { "btn pri" } else { "btn" }}
                        aria-pressed={chosen.contains(node).to_string()}
                        data-do={format!("choose {}", node.index())}
                    >
                        { displayed(&scene.nodes[node.index()].name) }
                    </button>
                }) }
            </div>
            <div class="finish">
                <p class="mid" role="status">{ groups.as_deref().map(with_names) }</p>
                <button type="button" class="btn pri" disabled={groups.is_none()} data-do={action(groups.as_ref())}>
                    { tr!("Done") }
                </button>
            </div>
        </>
    }
}
