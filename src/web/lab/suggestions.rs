//! Picks the actions that the reader is most likely to want in the current state.

use super::state::LabState;
use crate::language::{lookup, tr};
use crate::protocol::cluster::{ClientId, NodeId, NodeSet};
use crate::protocol::command::written;
use crate::protocol::inspect::Glyph;
use crate::protocol::profile::Workload;
use crate::protocol::time::Micros;
use crate::render::target::Target;
use crate::services::recipe::Lock;
use crate::session::partition::QuorumKind;
use crate::session::scene::{MessageEnd, MessageScene, NodeScene, Scene};
use crate::sim::client::Client;
use crate::web::icons;

/// The number of buttons above which the less important ones are left out.
const MOST: usize = 4;

/// The number of clients that the Write and Read buttons use.
const CLIENTS: u8 = 3;

/// How long a client may wait for a follower, which might be forwarding the request, before a retry is suggested.
const PATIENCE: Micros = Micros::from_millis(100);

/// What a suggestion does, which determines its icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Heal,
    Deliver,
    Messages,
    Timeout,
    Retry,
    Resume,
    Release,
    Request,
    Write,
    Restart,
    Crash,
    Partition,
}

impl Kind {
    /// The CSS classes and the icon of a button.
    pub fn look(self) -> (&'static str, &'static str) {
        match self {
            Kind::Heal => ("btn pri", icons::LINK),
            Kind::Deliver => ("btn", icons::DELIVER),
            Kind::Messages => ("btn", icons::MENU),
            Kind::Timeout => ("btn", icons::BOLT),
            Kind::Retry => ("btn", icons::RESET),
            Kind::Resume => ("btn", icons::PLAY),
            Kind::Release => ("btn", icons::CROSS),
            Kind::Request => ("btn", icons::CLIENT),
            Kind::Write => ("btn steady", icons::PEN),
            Kind::Restart => ("btn steady", icons::RESET),
            Kind::Crash => ("btn steady", icons::POWER),
            Kind::Partition => ("btn", icons::SCISSORS),
        }
    }
}

/// A button in the row of suggested actions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub kind: Kind,
    pub label: String,
    /// The button's `data-do` text, or the reason why the button is disabled.
    pub action: Result<String, &'static str>,
}

impl Suggestion {
    fn new(kind: Kind, label: impl Into<String>, action: impl Into<String>) -> Suggestion {
        Suggestion { kind, label: label.into(), action: Ok(action.into()) }
    }
}

/// The suggestions, from left to right. The row is aligned to the right, so buttons that come and go are on the left, and
/// Restart takes the place of the Crash button that it undoes.
pub fn suggestions(state: &LabState) -> Vec<Suggestion> {
    let scene = &*state.run.shown.scene;
    let is_cut = !scene.cuts.is_empty();
    let heal = is_cut.then(|| Suggestion::new(Kind::Heal, tr!("Heal all"), "do heal"));
    let (restart, crash) = (restart(scene), crash(scene));
    let (early, late) = if restart.is_some() { (crash, restart) } else { (None, crash) };
    let partition = (scene.members().count() > 1)
        .then(|| Suggestion::new(Kind::Partition, tr!("Partition"), "sheet partition"));
    let first =
        [heal, deliver(scene), messages(scene), time_out(scene), retry(state), lock(scene), early];
    let mut all: Vec<Suggestion> = first.into_iter().flatten().collect();
    all.extend(requests(state));
    all.extend(late.into_iter().chain(partition));
    for spare in [Some(Kind::Crash), is_cut.then_some(Kind::Partition)] {
        if all.len() > MOST {
            all.retain(|it| Some(it.kind) != spare);
        }
    }
    all
}

/// Suggests delivering the first message, if messages are delivered manually.
fn deliver(scene: &Scene) -> Option<Suggestion> {
    let MessageScene { number, kind, from, to, .. } =
        scene.messages.first().filter(|_| scene.network_manual)?;
    let (from, to) = (scene.name_of(from), scene.name_of(to));
    let label = tr!("Deliver {kind} {from} → {to}", kind, from, to);
    Some(Suggestion::new(Kind::Deliver, label, format!("do deliver #{number}")))
}

/// Offers the list of messages, if several are waiting to be delivered manually.
fn messages(scene: &Scene) -> Option<Suggestion> {
    let count = Some(scene.messages.len()).filter(|count| scene.network_manual && *count > 1)?;
    Some(Suggestion::new(Kind::Messages, tr!("{count} messages…", count), "sheet messages"))
}

/// Suggests firing the earliest timer, if timers are manual and no message is in flight.
fn time_out(scene: &Scene) -> Option<Suggestion> {
    let waits = scene.timers_manual && scene.messages.is_empty();
    let nodes = scene.nodes.iter().filter(|node| node.up && !node.paused && waits);
    let timers = nodes
        .flat_map(|node| node.timers.iter().map(move |timer| (timer.due, &node.name, timer.name)));
    let (_, name, timer) = timers.min_by_key(|(due, ..)| *due)?;
    let label = match timer {
        "heartbeat" => tr!("Send {name}'s heartbeat", name),
        _ => tr!("Trigger {name}'s {timer} timeout", name, timer = lookup(timer)),
    };
    Some(Suggestion::new(Kind::Timeout, label, format!("do timeout {name} {timer}")))
}

/// Suggests a retry for a client that is waiting for a reply that is unlikely to come.
fn retry(state: &LabState) -> Option<Suggestion> {
    let (session, scene) = (state.run.session(), &*state.run.shown.scene);
    let world = session.world();
    let is_stuck = |(id, client): &(ClientId, &Client)| {
        if client.heard.is_some() || client.retry.is_some() {
            return false;
        }
        let Some(sent) = session.record(client.sent_in) else { return false };
        let me = MessageEnd::Client(id.to_string());
        let is_in_flight = scene.messages.iter().any(|it| it.from == me || it.to == me);
        let can_retry = (scene.has_leaders() && world.leader().is_some())
            || (!scene.needs_leader() && scene.nodes[client.target.index()].up);
        // A node forgets its pending requests when it crashes or steps down, and a redirected client sends nothing by itself.
        let is_forgotten = world.status(client.target).is_none_or(|status| {
            let has_waited = scene.now.saturating_sub(sent.time) >= PATIENCE;
            let has_moved_on = status.epoch.number != u64::from(sent.epoch) && scene.has_leaders();
            sent.node != client.target.0 || has_moved_on || (!status.leads && has_waited)
        });
        can_retry && !is_in_flight && is_forgotten
    };
    let (name, _) = world.clients().iter().filter(|_| scene.service.is_none()).find(is_stuck)?;
    Some(Suggestion::new(Kind::Retry, tr!("Retry {name}", name), format!("do retry {name}")))
}

/// Suggests proposing a value, or sending the next command to each node that can handle it.
fn requests(state: &LabState) -> Vec<Suggestion> {
    let scene = &*state.run.shown.scene;
    if scene.service.is_some() {
        return vec![Suggestion::new(Kind::Request, tr!("Console"), "sheet request")];
    }
    if scene.workload != Workload::Requests {
        return vec![Suggestion::new(Kind::Request, scene.request_label(), "sheet request")];
    }
    let command = state.next_command();
    let key = command.strip_prefix("get ");
    let kind = if key.is_some() { Kind::Request } else { Kind::Write };
    let to = recipients(state, key.is_some());
    if to.is_empty() {
        let what = if key.is_some() { tr!("Read") } else { tr!("Write") };
        let (label, reason) = match scene.needs_leader() {
            true => (tr!("{what} (no leader)", what), why_no_leader(scene)),
            false => (what.to_string(), tr!("Every node is down. Restart one first.")),
        };
        return vec![Suggestion { kind, label, action: Err(reason) }];
    }
    let request = |node: NodeId| {
        let name = &scene.nodes[node.index()].name;
        let label = match (key, &state.asked_for) {
            (Some(key), _) => tr!("Read {key} from {name}", key, name),
            (_, Some(asked)) => tr!("Write {command} at {name}", command = written(asked), name),
            (None, None) => tr!("Write at {name}", name),
        };
        let client = free_client(scene, node);
        Suggestion::new(kind, label, format!("do request {command} to {name} as {client}"))
    };
    to.iter().map(request).collect()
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

/// The nodes that get a Write or Read button: every leader and, in a protocol that needs none, one node on each side. The
/// selected node gets one too, unless it could only reject a write.
fn recipients(state: &LabState, is_read: bool) -> NodeSet {
    let scene = &*state.run.shown.scene;
    let running = scene.nodes_where(|node| node.up);
    let selected = match state.view_options.selected {
        Some(Target::Node(place)) => running & NodeSet::from(NodeId(place as u8)),
        _ => NodeSet::EMPTY,
    };
    let leaders = scene.nodes_where(NodeScene::leads);
    if scene.needs_leader() {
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
fn free_client(scene: &Scene, node: NodeId) -> String {
    let cost = |name: &String| {
        let waiting = scene.clients.iter().find(|it| it.name == *name && it.heard.is_none());
        waiting.map(|client| client.node != node.index())
    };
    (1..=CLIENTS).map(|number| format!("c{number}")).min_by_key(cost).unwrap_or_default()
}

/// Suggests the next action in a lock demo: resume a paused node, request the lock while at least three clients are idle,
/// or release the lock.
fn lock(scene: &Scene) -> Option<Suggestion> {
    let view = scene
        .recipes()
        .filter(|view| view.lock.is_some() || view.columns.iter().all(|it| it.program.is_none()))?;
    if let Some(NodeScene { name, .. }) = scene.nodes.iter().find(|node| node.paused) {
        return Some(Suggestion::new(
            Kind::Resume,
            tr!("Resume {name}", name),
            format!("do resume {name}"),
        ));
    }
    let is_idle = |(place, node): &(usize, &NodeScene)| {
        node.up
            && node.program.is_some()
            && scene.accepts_requests(node)
            && view.column(*place).is_none_or(|it| it.program.is_none())
    };
    let idle: Vec<_> = scene.nodes.iter().enumerate().filter(is_idle).collect();
    if let [(_, NodeScene { name, .. }), _, _, ..] = idle[..] {
        return Some(Suggestion::new(
            Kind::Request,
            tr!("Request lock for {name}", name),
            format!("do recipe {name} {}", view.asks),
        ));
    }
    let name =
        &scene.nodes[view.columns.iter().find(|it| it.lock == Lock::Held)?.client.index()].name;
    Some(Suggestion::new(
        Kind::Release,
        tr!("Release {name}'s lock", name),
        format!("do recipe {name} release"),
    ))
}

fn restart(scene: &Scene) -> Option<Suggestion> {
    let name = &scene.nodes.iter().find(|node| !node.up)?.name;
    Some(Suggestion::new(Kind::Restart, tr!("Restart {name}", name), format!("do restart {name}")))
}

/// Suggests crashing a running node, preferably the latest leader or a candidate.
fn crash(scene: &Scene) -> Option<Suggestion> {
    let rank = |node: &&NodeScene| match node.view.as_ref()?.glyph {
        Glyph::Hexagon => Some(0),
        Glyph::Diamond => Some(1),
        Glyph::Square => Some(2),
        _ => Some(3),
    };
    let leader = scene.leader().map(|place| &scene.nodes[place]);
    let name = &leader.or_else(|| scene.nodes.iter().filter(|node| node.up).min_by_key(rank))?.name;
    Some(Suggestion::new(Kind::Crash, tr!("Crash {name}", name), format!("do crash {name}")))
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
    (proposer, state.asked_for.clone().unwrap_or_else(|| value.to_string()))
}

#[cfg(test)]
mod tests;
