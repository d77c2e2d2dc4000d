//! The sheet for a client's request, or for a value that is proposed.

use crate::web::lab::state::LabState;
use crate::web::lab::state::suggestions::{free_client, next_proposal};
use crate::web::widgets::field::Field;
use crate::web::widgets::memo::memo;
use quorarium_core::catalog::find_protocol;
use quorarium_core::picture::layouts::stage::default_server;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::translation::tr;
use std::collections::BTreeSet;
use yew::prelude::*;

/// Draws the request form, with fields for the command, the node and the client.
pub fn request(state: &LabState) -> Html {
    if state.run.shown.scene.has_transaction() {
        return super::menus::requests(state);
    }
    let proposers = state.run.session().proposers();
    if !proposers.is_empty() {
        return proposal(state, &proposers);
    }
    let scene = &state.run.shown.scene;
    let leads = find_protocol(state.run.session().protocol()).is_some_and(|entry| entry.leads);
    let asked = state.view_options.request_to;
    let usual = default_server(state.run.session().protocol());
    let free = free_client(scene, NodeId(asked.or(scene.leader()).unwrap_or_default() as u8));
    html! {
        <>
            <form data-do="do request {command}{to} as {client}">
                <label>
                    <span>{ tr!("Command") }</span>
                    { memo(Field { name: Some("command"), value: state.next_command(), is_code: true, ..Field::default() }) }
                </label>
                <label>
                    <span>{ tr!("Node") }</span>
                    <select name="to" class="field">
                        // Options are inserted last to first, and by default the browser selects the first one inserted.
                        if leads {
                            <option value="" selected={asked.is_none()}>{ usual }</option>
                        }
                        { for scene.nodes.iter().enumerate().map(|(place, node)| html! {
                            <option
                                value={format!(" to {}", node.name)}
                                selected={asked == Some(place)}
                            >
                                { &node.name }
                            </option>
                        }) }
                    </select>
                </label>
                <label>
                    <span>{ tr!("Client") }</span>
                    <select name="client" class="field">
                        { for (1..=5).map(|number| format!("c{number}")).map(|name| html! { <option selected={name == free}>{ name.clone() }</option>
                        }) }
                    </select>
                </label>
                <button type="submit" class="btn pri">{ tr!("Send") }</button>
            </form>
            <p class="mid">
                { tr!("A command is either ") }<code>{ "key=value" }</code>{ tr!(", which writes a value, or ") }
                <code>{ "get key" }</code>{ tr!(", which reads one.") }
            </p>
        </>
    }
}

/// Draws the form for proposing a value, for protocols that have no clients.
fn proposal(state: &LabState, proposers: &[String]) -> Html {
    let (proposer, value) = next_proposal(state);
    let proposer = &state.run.shown.scene.nodes[proposer].name;

    // A goal's check knows only its own values, however the picture spells them.
    let reading = state.playthrough.reading().filter(|_| state.playthrough.is_at_goal());
    let own = reading.map(|reading| reading.player.values()).unwrap_or_default();
    let values = BTreeSet::from_iter(&own);
    html! {
        <>
            <form data-do="do propose {proposer} {value}">
                <label>
                    <span>{ tr!("Value") }</span>
                    if values.is_empty() {
                        { memo(Field { name: Some("value"), value, is_code: true, ..Field::default() }) }
                    } else {
                        <select name="value" class="field">
                            { for values.iter().map(|known| html! {
                                <option value={(*known).clone()} selected={**known == value}>{ state.reworded(known) }</option>
                            }) }
                        </select>
                    }
                </label>
                <label>
                    <span>{ tr!("Proposer") }</span>
                    <select name="proposer" class="field">
                        { for proposers.iter().map(|name| html! {
                            <option selected={name == proposer}>{ name }</option>
                        }) }
                    </select>
                </label>
                <button type="submit" class="btn pri">{ tr!("Propose") }</button>
            </form>
            if values.is_empty() {
                <p class="mid">{ tr!("The value must be a single word. If you use the same proposer again, it starts over with a higher proposal number.") }</p>
            }
        </>
    }
}
