//! The first button of the bottom bar, which sends a client's request or proposes a value.

use super::{Suggestion, all_down, extra, transaction};
use crate::web::icons;
use crate::web::lab::state::LabState;
use quorarium_core::scenario::statement::Statement;
use quorarium_core::scene::{NodeScene, Scene};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::action::Action;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::list_comma;

/// The number of clients that the Write and Read buttons use.
const CLIENTS: u8 = 3;

/// Sends the only possible request, or opens the menu of several. `has_locks` adds the next action of a lock demo.
pub(super) fn button(state: &LabState, has_locks: bool) -> Suggestion {
    let scene = &*state.run.shown.scene;
    if scene.has_transaction() {
        return transaction::button(state);
    }
    if scene.service.is_some()
        && state.sharing.is_embedded
        && state.hands_on.for_studio.is_none()
        && let Some(request) = request_of_figure(state)
    {
        return request;
    }
    let mut all = choices(state);
    if scene.service.is_some() && has_locks && all.len() > 1 {
        return Suggestion::new(icons::CLIENT, all[0].verb, tr!("or use a lock"), "sheet write");
    }
    if scene.service.is_some() || all.len() == 1 {
        return all.swap_remove(0);
    }
    let (verb, is_read) = verb(state);
    let names = scene.spelled(recipients(state, is_read));
    match names.rsplit_once(' ') {
        Some((others, last)) => {
            let names = tr!("{others} or {last}", others = others.replace(' ', list_comma()), last);
            Suggestion::new(icon(is_read), verb, target(state, &names), "sheet write")
        }
        None if scene.asks_only_leaders() => {
            Suggestion::unavailable(icon(is_read), verb, tr!("no leader"), why_no_leader(scene))
        }
        None => Suggestion::unavailable(icon(is_read), verb, tr!("all are down"), all_down()),
    }
}

/// A figure's last request, which its reader can send without knowing the service's commands.
fn request_of_figure(state: &LabState) -> Option<Suggestion> {
    let session = state.run.session();
    if !session.chooses_picture() {
        return None;
    }

    let mut actions = session.history().branches().first()?.actions().iter();
    let (_, action) = actions.rfind(|(_, it)| matches!(it, Action::Request { .. }))?;
    let Statement::Request { command, client, .. } = session.statement_of(action)? else {
        return None;
    };
    let target = command.to_string();
    let request = Statement::Request { command, client, to: None };
    Some(Suggestion::new(icons::PEN, tr!("Send"), target, format!("do {request}")))
}

/// The requests that the reader can send, with one for each node that can handle the next command.
pub fn choices(state: &LabState) -> Vec<Suggestion> {
    let scene = &*state.run.shown.scene;
    if scene.service.is_some() {
        let console =
            Suggestion::new(icons::CLIENT, tr!("Console"), tr!("commands"), "sheet request");
        return [console].into_iter().chain(extra::lock(scene)).collect();
    }
    if scene.has_transaction() {
        return transaction::choices(scene);
    }
    if scene.workload != Workload::Requests {
        return vec![Suggestion::new(icons::PEN, tr!("Propose"), tr!("a value"), "sheet request")];
    }
    let (command, (verb, is_read)) = (state.next_command(), verb(state));
    let request = |node: NodeId| {
        let name = &scene.nodes[node.index()].name;
        let client = state.offer.writer.clone().unwrap_or_else(|| free_client(scene, node));
        let action = format!("do request {command} to {name} as {client}");
        Suggestion::new(icon(is_read), verb, target(state, name), action)
    };
    recipients(state, is_read).iter().map(request).collect()
}

/// The verb, and whether the next command is a read. Only a lesson asks for a read.
fn verb(state: &LabState) -> (&'static str, bool) {
    let is_read = state.next_command().starts_with("get ");
    (if is_read { tr!("Read") } else { tr!("Write") }, is_read)
}

fn icon(is_read: bool) -> &'static str {
    if is_read { icons::CLIENT } else { icons::PEN }
}

/// The words after the verb, for a request to the nodes with these names.
fn target(state: &LabState, name: &str) -> String {
    let needed = state.offer.asked_for.as_deref().filter(|_| !state.offer.is_example);
    match needed.map(|asked| (asked, asked.strip_prefix("get "))) {
        Some((_, Some(key))) => tr!("{key} from {name}", key, name),
        Some((asked, None)) => tr!("{command} at {name}", command = written(asked), name),
        None => tr!("at {name}", name),
    }
}

/// Explains why there is no leader to send a request to, and what the reader can do about it.
fn why_no_leader(scene: &Scene) -> &'static str {
    let running = scene.nodes_where(|node| node.up && !node.paused);
    let has_quorum = match &scene.sides()[..] {
        [] => scene.has_quorum(QuorumKind::Election, running, &scene.voters_known_to(running)),
        sides => sides
            .iter()
            .any(|side| side.has_quorum == Some(true) || side.only == Some(QuorumKind::Election)),
    };
    if !has_quorum {
        tr!(
            "There is no leader, and no quorum to elect one. Bring nodes back or heal the network first."
        )
    } else if scene.timers_manual || scene.network_manual {
        tr!("There is no leader yet. The nodes must elect one first.")
    } else {
        tr!("There is no leader yet. Click Play to let the nodes elect one.")
    }
}

/// The nodes that a request can go to: every leader and, in a protocol that needs none, one node on each side. The
/// selected node is included, unless it could only reject a write.
fn recipients(state: &LabState, is_read: bool) -> NodeSet {
    let scene = &*state.run.shown.scene;
    let running = scene.nodes_where(|node| node.up);
    let selected = state.view_options.selected_node();
    let selected = selected.map_or(NodeSet::EMPTY, |it| running & NodeSet::from(NodeId(it as u8)));
    let leaders = scene.nodes_where(NodeScene::leads);
    if scene.asks_only_leaders() {
        return if is_read { leaders | selected } else { leaders };
    }
    let mut sides: Vec<NodeSet> = scene.sides().iter().map(|side| side.nodes).take(2).collect();
    if sides.is_empty() {
        sides.push(running);
    }
    let one = |side| [selected, leaders, running].iter().find_map(|it| (*it & side).iter().next());
    leaders | sides.into_iter().filter_map(one).collect()
}

/// A client that is not waiting, so that earlier requests stay pending. If all are waiting, one that waits for the same
/// node gives up its request.
pub(crate) fn free_client(scene: &Scene, node: NodeId) -> String {
    let cost = |name: &String| {
        let waiting = scene.clients.iter().find(|it| it.name == *name && it.heard.is_none());
        waiting.map(|client| client.node != node.index())
    };
    (1..=CLIENTS).map(|number| format!("c{number}")).min_by_key(cost).unwrap_or_default()
}

/// The proposer and the value with which the proposal form starts. Each differs from the latest proposal's, because
/// competing proposals are what makes Paxos interesting.
pub fn next_proposal(state: &LabState) -> (usize, String) {
    let scene = &*state.run.shown.scene;
    let age = |place: &usize| {
        let node = &scene.nodes[*place];
        let latest = scene.ballots.iter().position(|ballot| ballot.proposer == node.name);
        (!node.up, latest.map(std::cmp::Reverse))
    };
    let proposers = scene.proposers();
    let asked = state.view_options.request_to.filter(|place| proposers.contains(place));
    let proposer = asked.or_else(|| proposers.into_iter().min_by_key(age)).unwrap_or_default();
    let value = ["X", "Y", "Z", "W", "V", "U", "T", "S", "R"][proposer % 9];
    (proposer, state.offer.asked_for.clone().unwrap_or_else(|| value.to_string()))
}
