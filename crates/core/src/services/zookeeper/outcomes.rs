//! What ZooKeeper's clients see: the lock, what their recipes have read or else the latest znode, and the loss of a session.

use super::ZooKeeper;
use super::client::Client;
use super::copies::copies;
use super::handle::{Handle, State};
use super::invariants::clients;
use super::view::is_outdated;
use crate::services::contract::Present;
use crate::services::recipe::{Kind, Lock};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

pub fn all(now: &Present<ZooKeeper>) -> Vec<Outcome> {
    let readers = clients(&now.nodes).into_iter();
    let read = readers.filter_map(|(node, client, handle)| of_reader(now, node, client, handle));
    let sessions = clients(&now.nodes).into_iter();
    let renewed =
        sessions.filter_map(|(node, client, handle)| of_session(now, node, client, handle));
    let mut all = Vec::from_iter(now.ghost.locks.outcome(now).into_iter().chain(read));

    // Without a recipe, the clients are interested in the znodes themselves.
    if all.is_empty() {
        all.push(copies(now.ghost, &now.nodes, "").outcome(now.nodes.witness.cluster()));
    }
    all.extend(renewed);
    all
}

/// A session expires within its timeout and one tick, and a new leader starts that time again.
pub fn patience(now: &Present<ZooKeeper>) -> Micros {
    let timeouts = now.ghost.tree.sessions.iter().map(|(_, timeout)| *timeout);
    let longest = timeouts.max().unwrap_or_default();
    longest + longest
}

/// A client whose session has expired, once it knows that.
fn of_session(
    now: &Present<ZooKeeper>,
    node: NodeId,
    Client { program, .. }: &Client,
    handle: &Handle,
) -> Option<Outcome> {
    let client = now.nodes.name(node);
    let is_open = now.ghost.tree.sessions.iter().any(|(session, _)| *session == handle.session);
    let is_renewed =
        now.ghost.expired.contains(node) && is_open && handle.state == State::Connected;
    let says = match handle.state {
        State::Expired => tr!("{client} learns that the session has expired.", client),
        _ if is_renewed && program.belief.lock == Lock::Waiting => {
            tr!(
                "{client}'s session has expired, so {client} has to queue for the lock again.",
                client
            )
        }
        _ if is_renewed => {
            tr!("{client}'s session has expired, and {client} has opened a new one.", client)
        }
        _ => return None,
    };
    Some(Outcome::new(says).or_still("").of_client(node))
}

fn of_reader(
    now: &Present<ZooKeeper>,
    node: NodeId,
    Client { program, .. }: &Client,
    handle: &Handle,
) -> Option<Outcome> {
    let (client, known) = (now.nodes.name(node), &and_list(&program.knows));
    let outcome = match program.recipe()?.kind {
        Kind::Discover | Kind::Config if handle.state != State::Connected && !known.is_empty() => {
            Outcome::new(tr!(
                "{client} is disconnected, and has only the result of an earlier read: {known}.",
                client,
                known
            ))
        }
        Kind::Discover if known.is_empty() => {
            Outcome::new(tr!("{client} finds no instance of the service.", client))
        }
        Kind::Discover => {
            Outcome::new(tr!("{client} finds the service at {known}.", client, known))
                .or_still(tr!("{client} still finds the service at {known}.", client, known))
        }
        Kind::Config if !known.is_empty() => {
            Outcome::new(tr!("{client} has the configuration {known}.", client, known))
                .or_still(tr!("{client} still has the configuration {known}.", client, known))
        }
        _ => return None,
    };

    let reason = if is_outdated(now.ghost, program) { tr!("That is out of date.") } else { "" };
    Some(outcome.of_client(node).because(reason))
}
