//! What the clients see where their writes are not simply entries: in a service, a transaction or a register.

use super::change::Change;
use super::finding::{Finding, Weight};
use super::progress::can_decide;
use crate::explain::stall::WaitSubject;
use crate::explain::stall::wait::{Wait, client_at, has_leaders, working_leader};
use crate::services::recipe;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::{CallId, Operation, Reply, in_sentence};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::fact::fill;
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::quorum_sizes::QuorumKind::Commit;
use quorarium_engine::protocol::transaction::Status;
use quorarium_engine::sim::client::Client;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::{and_list, sentences};

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    let earlier = outcomes(&change.before);
    let (unchanged, changed): (Vec<_>, Vec<_>) =
        outcomes(change.after).into_iter().partition(|outcome| earlier.contains(outcome));

    let news = |outcome: Outcome| {
        let step = change.when(|world| outcomes(world).contains(&outcome));
        // Only the reason may be new, as when the pods keep running without their scheduler.
        let is_same = earlier.iter().any(|known| known.says == outcome.says);
        let says = if is_same && !outcome.still.is_empty() { outcome.still } else { outcome.says };
        Finding::new(says, Weight::Essential).because(outcome.reason).at(step)
    };
    let has_changed = changed.iter().any(|outcome| !outcome.still.is_empty());
    let mut all = Vec::from_iter(changed.into_iter().map(news));

    // If the decision itself is no news, the headline goes to the participant that has only now learned it.
    let is_decision_new = outcomes(change.after)
        .iter()
        .any(|outcome| earlier.iter().all(|known| known.says != outcome.says));
    let place = if is_decision_new { all.len() } else { 0 };
    all.splice(place..place, late_learners(change));

    all.extend(expiries(change));
    if !change.after.load().is_on() {
        all.extend(results(change, |_| true));
    }
    if !has_changed
        && let Some(outcome) = unchanged.into_iter().find(|outcome| !outcome.still.is_empty())
    {
        // Its reason is old news too, so it yields to anything that has just happened.
        all.push(Finding::new(outcome.still, Weight::Essential));
        all.extend(
            sentences(&outcome.reason)
                .map(|reason| Finding::new(reason.trim(), Weight::Background)),
        );
    }
    all.extend(new_servers(change));
    let is_uneventful = !all.iter().any(Finding::is_news);
    all.extend(touched_program(change, is_uneventful));

    let world = change.after;
    if !has_leaders(world) && world.cluster().nodes().all(|node| world.status(node).is_none()) {
        all.push(Finding::new(
            tr!("No node is running, so no client gets a reply."),
            Weight::Essential,
        ));
    }
    all
}

/// The outcomes that the protocol declares. A register's state is its own headline.
fn outcomes(world: &World) -> Vec<Outcome> {
    if has_leaders(world) || world.protocol().profile().workload != Workload::Requests {
        return world.outcomes();
    }
    let (says, claim) = world.state_headline();
    vec![Outcome::new(fill(says, &claim.facts))]
}

fn expiries(change: &Change) -> impl Iterator<Item = Finding> {
    let recent = change.after.consequences().recent().iter();
    recent.filter(|noticed| noticed.step > change.span.from).filter_map(|noticed| {
        let (says, reason) = match &*noticed.what {
            Consequence::SessionExpired { client, znodes } => (
                match znodes.len() {
                    0 => tr!("{client}'s session has expired.", client),
                    1 => tr!(
                        "{client}'s session has expired, which deleted its ephemeral znode.",
                        client
                    ),
                    _ => tr!(
                        "{client}'s session has expired, which deleted its ephemeral znodes.",
                        client
                    ),
                },
                tr!("The leader had not heard from {client} for a whole session timeout.", client),
            ),
            Consequence::LeaseExpired { lease, keys } => (
                match keys.is_empty() {
                    true => tr!("Lease {lease} has expired.", lease),
                    false => tr!(
                        "Lease {lease} has expired, which deleted {keys}.",
                        lease,
                        keys = and_list(keys)
                    ),
                },
                tr!("No renewal reached the leader in time.").to_string(),
            ),
            _ => return None,
        };
        Some(Finding::new(says, Weight::Essential).because(reason).at(noticed.step))
    })
}

/// The results of the calls that were pending, or that the reader has sent, among those whose operation `is_wanted`.
pub(super) fn results(change: &Change, is_wanted: impl Fn(&Operation) -> bool) -> Vec<Finding> {
    let (before, world) = (&change.before, change.after);
    let mut all = Vec::new();
    for (client, state) in world.clients().iter() {
        let earlier =
            before.clients().get(client).filter(|earlier| earlier.sequence == state.sequence);
        let is_down =
            world.cluster().client(client).is_some_and(|node| world.status(node).is_none());
        let was_open = earlier.is_none_or(|earlier| earlier.heard.is_none());
        if !was_open
            || is_down
            || recipe::Command::of(&state.operation).is_some()
            || !is_wanted(&state.operation)
            || Some(state.sent_in) == change.span.probe
        {
            continue;
        }

        let command = in_sentence(&state.operation.brief());
        let says = match &state.heard {
            Some(Reply::Done) => tr!("{client}'s write succeeds.", client),
            Some(Reply::Value(Some(value))) => tr!("{client} reads {value}.", client, value),
            Some(Reply::Value(None)) => tr!("{client} reads no value.", client),
            Some(Reply::Service(reply)) => of_service(change, client, state, reply),
            Some(Reply::NotLeader(_)) | None => {
                tr!("{client} gets no result for {command}.", client, command)
            }
        };
        let finding = Finding::new(says, Weight::Essential);
        all.push(match state.heard {
            Some(_) => finding.at(change.when(|past| past.clients().get(client) == Some(state))),
            None => {
                finding.because(why_no_result(change, client)).waiting(WaitSubject::Client(client))
            }
        });
    }
    all
}

/// An error does not tell a service's client whether its write has taken effect, but the log does.
fn of_service(change: &Change, client: ClientId, state: &Client, reply: &str) -> String {
    let world = change.after;
    if Wait::Client(CallId { client, sequence: state.sequence }).has_succeeded(world) {
        return tr!("{client} gets the result \"{reply}\".", client, reply);
    }

    let label = state.operation.to_string();
    let earlier = change.session.history().world_at(state.sent_in).decided().len();
    let is_stored = |world: &World| {
        world
            .voters()
            .iter()
            .filter_map(|node| world.node_view(node))
            .any(|view| view.log.iter().any(|cell| cell.label == label))
    };
    if world.decided().iter().skip(earlier).any(|cell| cell.label == label) {
        tr!(
            "{client}'s write is committed, although {client} sees only \"{reply}\".",
            client,
            reply
        )
    } else if is_stored(&change.before) || is_stored(world) {
        tr!("{client}'s write is not committed, and {client} sees \"{reply}\".", client, reply)
    } else {
        tr!("{client}'s request fails with \"{reply}\".", client, reply)
    }
}

/// The participants that learn a decision which was made before the reader acted.
fn late_learners(change: &Change) -> Option<Finding> {
    let status = |world: &World, node| {
        let view = world.node_view(node).or_else(|| world.disk_view(node))?;
        Some(view.transaction?.participant?.status)
    };
    let (before, world) = (&change.before, change.after);
    let has_learned = |node: &NodeId| {
        status(before, *node).is_some_and(Status::holds_lock)
            && status(world, *node).is_some_and(|now| !now.holds_lock())
    };
    let was_away = |node: &NodeId| {
        before.status(*node).is_none() || before.links().cuts().any(|(_, to)| to == *node)
    };
    let node = before.cluster().nodes().filter(was_away).find(has_learned)?;

    let says = match status(world, node)? {
        Status::Committed => {
            tr!("{node} learns the decision, and commits.", node = change.name(node))
        }
        _ => tr!("{node} aborts, and releases its lock.", node = change.name(node)),
    };
    let step = change.when(|world| status(world, node).is_some_and(|now| !now.holds_lock()));
    Some(Finding::new(says, Weight::Essential).at(step))
}

fn why_no_result(change: &Change, client: ClientId) -> String {
    let world = change.after;
    let Some(asked) = world.clients().asked(client).filter(|node| world.voters().contains(*node))
    else {
        return String::new();
    };

    let node = change.name(asked);
    if world.status(asked).is_none() {
        tr!("{client} sent it to {node}, which is down.", client, node)
    } else if has_leaders(world) && !world.reaches_quorum(asked, Commit) {
        tr!(
            "{client} sent it to {node}, which cannot reach {quorum}.",
            client,
            node,
            quorum = change.quorum()
        )
    } else {
        String::new()
    }
}

/// A client or a component that the reader has restarted, or a client whose crash has had no other effect.
fn touched_program(change: &Change, is_uneventful: bool) -> Option<Finding> {
    let world = change.after;
    let is_back =
        |node: &NodeId| world.cluster().program(*node).is_some() && world.status(*node).is_some();
    if let Some(node) = change.touched(EventKind::Restart).iter().find(is_back) {
        let says = tr!("{node} is running again.", node = change.name(node));
        return Some(Finding::new(says, Weight::Background).at(change.span.from + 1));
    }

    let is_gone =
        |node: &NodeId| client_at(world, *node).is_some() && world.status(*node).is_none();
    let node = change.touched(EventKind::Crash).iter().find(is_gone)?;
    if !is_uneventful || !can_decide(world) {
        return None;
    }
    let says = tr!(
        "What {client} has written stays, because no lease or session ties it to {client}.",
        client = change.name(node)
    );
    Some(Finding::new(says, Weight::Background))
}

/// The server that a client stays connected to, as long as that server works.
pub(super) fn working_server(world: &World, client: ClientId) -> Option<NodeId> {
    let (server, node) = (world.own_server(client)?, world.cluster().client(client)?);
    let works = world.links().is_whole(node, server)
        && world.reachable_voters(working_leader(world)?).contains(server);
    works.then_some(server)
}

/// The clients that have moved to another server before their sessions could expire.
fn new_servers(change: &Change) -> Option<Finding> {
    let has_expired = |client: ClientId| {
        change.after.consequences().recent().iter().any(|noticed| {
            matches!(&*noticed.what, Consequence::SessionExpired { client: name, .. } if *name == client.to_string())
        })
    };
    let moved = Vec::from_iter(change.after.clients().iter().filter_map(|(client, _)| {
        let (old, new) = (change.before.own_server(client)?, working_server(change.after, client)?);
        (old != new && !has_expired(client)).then_some((client, new))
    }));

    let &(client, server) = moved.first()?;
    let says = match moved.len() {
        1 => tr!(
            "{client} reconnects to {server}, and keeps the session.",
            client,
            server = change.name(server)
        ),
        _ => tr!(
            "{clients} reconnect, and keep their sessions.",
            clients = and_list(moved.iter().map(|(client, _)| client))
        ),
    };
    Some(
        Finding::new(says, Weight::Background)
            .at(change.when(|world| working_server(world, client) == Some(server))),
    )
}
