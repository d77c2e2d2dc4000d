//! What has happened to the request of a client that is still waiting.

use super::answer::leader_role;
use super::cause::names;
use super::wait::{Wait, committed_at, working_leader};
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, in_sentence};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::client::Client;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::history::{History, NOBODY};
use quorarium_engine::sim::network::{Body, Endpoint, Packet};
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{lookup, tr};

/// How many steps after it was sent the arrival of a request is looked for.
const RECEPTION_STEPS: u64 = 50;

/// How many of the latest lost messages are examined, each of which takes a replay.
const LOSSES_MAX: usize = 16;

/// False if the protocol forbids a retry of the client's last request.
pub(super) fn can_retry(world: &World, client: ClientId) -> bool {
    world.protocol().refusals().retried_writes.is_none()
        || world.clients().get(client).is_some_and(|it| it.operation.is_read())
}

/// One sentence that says whether a call is pending, committed but unconfirmed, or lost.
pub(crate) fn fate(history: &History, call: CallId) -> String {
    let world = history.world();
    let Some(state) = world.clients().get(call.client) else { return String::new() };
    let client = call.client;
    let command = &in_sentence(&state.operation.brief());
    if world.cluster().has_programs() {
        return of_service(world, client, command);
    }

    if is_committed(world, call) {
        let decided = lookup(world.protocol().profile().vocabulary.decided);
        let lost_reply = || last_loss(history, call).filter(|(_, packet)| packet.body.is_reply());
        return match world.matching_replies(call) {
            Some((have, needed)) => tr!(
                "{command} is {decided}, but {client} has only {have} of {needed} matching replies.",
                command,
                decided,
                client,
                have,
                needed
            ),
            None => match lost_reply() {
                Some((step, reply)) => tr!(
                    "{command} is {decided}, but {node}'s reply to {client} was lost in step {step}.",
                    command,
                    decided,
                    node = world.endpoint_name(reply.from),
                    client,
                    step
                ),
                None => tr!(
                    "{command} is {decided}, but no reply has confirmed that to {client}.",
                    command,
                    decided,
                    client
                ),
            },
        };
    }

    // A new leader may finish the entry, but only the node that the client has asked would reply.
    if world.status(state.target).is_none()
        && Wait::Client(call).round(world).is_some_and(|round| round.counter != state.target)
    {
        let node = world.cluster().name(state.target);
        return tr!("{client} sent {command} to {node}, which is down.", client, command, node);
    }
    if let Some(round) = Wait::Client(call).round(world) {
        let node = world.cluster().name(round.counter);
        let reached = world.reachable_voters(round.counter) | round.count.in_all_groups();
        let is_out_of_reach = match round.count.other_group {
            Some(_) => !world.membership_at(round.counter).has_quorum(QuorumKind::Commit, reached),
            None => reached.len() < round.count.needed(),
        };
        if is_out_of_reach {
            return tr!(
                "{client}'s request is pending at {node}, which cannot reach a quorum.",
                client,
                node
            );
        }

        // Another node may be counting the entry's copies by now, but the client has never asked that one.
        let node = world.cluster().name(state.target);
        return tr!("{client}'s request is pending at {node}.", client, node);
    }
    in_flight(world, call).unwrap_or_else(|| unattended(history, call, state, command))
}

/// A service's client can ask any server, and that server may be unable to pass the request on.
fn of_service(world: &World, client: ClientId, command: &str) -> String {
    let asked = world
        .clients()
        .asked(client)
        .filter(|node| world.status(*node).is_some() && world.voters().contains(*node));
    match (asked, working_leader(world)) {
        (Some(asked), Some(leader)) if !world.reachable_voters(leader).contains(asked) => tr!(
            "{client} sent {command} to {node}, which is cut off from the leader, {leader}.",
            client,
            command,
            node = world.cluster().name(asked),
            leader = world.cluster().name(leader)
        ),
        _ => tr!("{client} is waiting for the result of {command}.", client, command),
    }
}

pub(crate) fn is_committed(world: &World, call: CallId) -> bool {
    world.protocol().profile().is_led()
        && world.observer().committed().any(|command| command.call() == Some(call))
}

/// The requests and replies of a call that are in flight.
fn messages(world: &World, call: CallId) -> impl Iterator<Item = &Packet> {
    let own = (Endpoint::Client(call.client), call.sequence);
    world.in_flight().iter().filter(move |packet| match packet.body {
        Body::Request { sequence, .. } => (packet.from, sequence) == own,
        Body::Reply { sequence, .. } => (packet.to, sequence) == own,
        _ => false,
    })
}

/// True if a call's request or its reply is going to arrive.
pub(crate) fn is_in_flight(world: &World, call: CallId) -> bool {
    messages(world, call).any(|packet| !packet.doomed)
}

fn in_flight(world: &World, call: CallId) -> Option<String> {
    let packet = messages(world, call).find(|packet| !packet.doomed)?;
    let client = call.client;
    Some(match packet.body.is_reply() {
        true => tr!(
            "{node}'s reply is in flight to {client}.",
            node = world.endpoint_name(packet.from),
            client
        ),
        false => tr!(
            "{client}'s request is in flight to {node}.",
            client,
            node = world.endpoint_name(packet.to)
        ),
    })
}

/// The last message of a call's latest attempt that was lost, with the step of its loss.
fn last_loss(history: &History, call: CallId) -> Option<(u64, Packet)> {
    let world = history.world();
    let sent_in = world.clients().get(call.client)?.sent_in;

    // A reply is lost at no node, and the loss of a request goes back to the step that sent it.
    let may_be_own = |step: &u64| {
        history.record(*step).is_some_and(|record| {
            record.kind == EventKind::Lose
                && (record.node == NOBODY || record.by_hand || u64::from(record.cause) == sent_in)
        })
    };
    (sent_in + 1..=world.steps()).rev().filter(may_be_own).take(LOSSES_MAX).find_map(|step| {
        let lost = history.trace(step, step).pop()?.event.message?.number;
        let before = history.world_at(step - 1);
        let packet = messages(&before, call).find(|packet| packet.number == lost)?;
        Some((step, packet.clone()))
    })
}

/// The fate of a call for which no node is collecting replies.
fn unattended(history: &History, call: CallId, state: &Client, command: &str) -> String {
    let world = history.world();
    let client = call.client;
    if world.consequences().lost_in(call).is_some_and(|step| step >= state.sent_in) {
        return tr!("{command} was overwritten, so {client}'s write is lost.", command, client);
    }
    if world.clients().redirects().any(|(of, step)| of == call && step >= state.sent_in) {
        return tr!("{client}'s request went to a node that could not serve it.", client);
    }

    let holders = holders(world, state);
    if !holders.is_empty() {
        let nodes = names(world, holders);
        let role = leader_role(world);
        return tr!(
            "{command} is on {nodes}, but no {role} is replicating it.",
            command,
            nodes,
            role
        );
    }

    // If a request was lost because its node is down, the crash is the better explanation.
    let host = world.host(state.target);
    let node = world.cluster().name(state.target);
    match last_loss(history, call) {
        Some((step, reply)) if reply.body.is_reply() => {
            let node = world.endpoint_name(reply.from);
            return tr!("{node}'s reply to {client} was lost in step {step}.", node, client, step);
        }
        Some((step, _)) if host.process.is_some() => {
            return tr!(
                "{client}'s request to {node} was lost in step {step}.",
                client,
                node,
                step
            );
        }
        _ => {}
    }

    if let Some(reason) = reception(history, call, state) {
        return reason;
    }
    match &host.process {
        None => tr!("{client} sent {command} to {node}, which is down.", client, command, node),
        _ if host.paused => {
            tr!("{client} sent {command} to {node}, which is paused.", client, command, node)
        }
        _ => tr!("{client} sent {command} to {node}, and has no result.", client, command, node),
    }
}

/// What the node said when the request reached it, if it neither stored nor passed on the request.
fn reception(history: &History, call: CallId, state: &Client) -> Option<String> {
    let last = history.world().steps().min(state.sent_in + RECEPTION_STEPS);
    let is_arrival = |line: &TraceLine| match &line.event.message {
        Some(message) => message.from == Endpoint::Client(call.client),
        None => line.event.step == state.sent_in,
    };
    let line = history.trace(state.sent_in, last).into_iter().rfind(is_arrival)?;

    let is_ignored = !line.event.changed && line.sentences.iter().any(|it| it.rule.is_some());
    let (says, why, _) = line.brief();
    (is_ignored && !why.is_empty())
        .then(|| tr!("In step {step}: {says} {why}", step = line.event.step, says, why))
}

/// The nodes that have the command as an uncommitted entry.
fn holders(world: &World, state: &Client) -> NodeSet {
    let label = state.operation.to_string();

    // A crashed node does not know which of its entries are committed.
    let is_pending = |cell: &LogCell| {
        !cell.committed
            && cell.label == label
            && committed_at(world, cell.index).is_none_or(|it| it.label != label)
    };
    let has_it = |node: &NodeId| {
        let view = world.node_view(*node).or_else(|| world.disk_view(*node));
        view.is_some_and(|it| it.log.iter().any(is_pending))
    };
    world.voters().iter().filter(|_| world.protocol().profile().is_led()).filter(has_it).collect()
}
