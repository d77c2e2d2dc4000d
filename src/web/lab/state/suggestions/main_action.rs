//! The button for the main action that a protocol declares, such as Lie or Read.

use super::requests::free_client;
use super::{Suggestion, all_down};
use crate::web::icons;
use crate::web::lab::state::LabState;
use quorarium_core::scenario::command::CommandText;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scenario::word::Word;
use quorarium_core::scene::NodeScene;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::profile::MainAction;
use quorarium_engine::translation::tr;

/// The button, if the protocol has one.
pub(super) fn button(state: &LabState) -> Option<Suggestion> {
    Some(match state.run.session().world().protocol().profile().main_action? {
        MainAction::Lie => lie(state),
        MainAction::Read => read(state),
    })
}

/// The selected node if it is running, or else the last running node that is `preferred`, or else
/// the last running node.
fn choose(state: &LabState, preferred: &[NodeSet]) -> Option<NodeId> {
    let running = state.run.shown.scene.nodes_where(|node| node.up && !node.paused);
    let selected = state.view_options.selected_node().map(|place| NodeId(place as u8));
    let mut choices = preferred.iter().map(|nodes| *nodes & running).chain([running]);

    selected.filter(|it| running.contains(*it)).or_else(|| choices.find_map(|it| it.iter().last()))
}

/// A node that has lied before lies again, so that the liars stay within what the protocol tolerates.
fn lie(state: &LabState) -> Suggestion {
    let scene = &state.run.shown.scene;
    let verb = tr!("Lie");
    let liars = scene.nodes_where(|node| node.is_byzantine);
    let followers = scene.nodes_where(|node| !node.leads());

    let awaited = state.playback.awaited_liar();
    let Some(node) = awaited.or_else(|| choose(state, &[liars, followers])) else {
        return Suggestion::unavailable(icons::MASK, verb, tr!("all are down"), all_down());
    };
    let NodeScene { name, .. } = &scene.nodes[node.index()];
    let target = match awaited {
        Some(_) => tr!("waiting for {name}", name),
        None => tr!("as {name}", name),
    };
    Suggestion::new(icons::MASK, verb, target, format!("lie {}", node.index()))
}

/// Write goes to the first node, so Read goes to the last one. It reads the key that was used last.
fn read(state: &LabState) -> Suggestion {
    let scene = &state.run.shown.scene;
    let verb = tr!("Read");
    let Some(node) = choose(state, &[]) else {
        return Suggestion::unavailable(icons::CLIENT, verb, tr!("all are down"), all_down());
    };

    let clients = state.run.session().world().clients().iter().map(|(_, client)| client);
    let key = match clients.max_by_key(|client| client.sent_in).map(|client| &client.operation) {
        Some(Operation::Put { key, .. } | Operation::Get { key }) => key.as_str(),
        _ => "x",
    };
    let name = &scene.nodes[node.index()].name;
    let request = Statement::Request {
        command: CommandText::Operation(Operation::Get { key: key.to_string() }),
        client: Some(Word::new(free_client(scene, node))),
        to: Some(Word::new(name)),
    };
    let target = tr!("{key} from {name}", key, name);
    Suggestion::new(icons::CLIENT, verb, target, format!("do {request}"))
}
