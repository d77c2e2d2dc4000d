//! What ZooKeeper's clients see: the lock, what their recipes have read or else the znodes, their sessions and their watches.

use super::ZooKeeper;
use super::client::Client;
use super::command::{Error, Outcome as Answer};
use super::copies::copies;
use super::handle::{Handle, State};
use super::invariants::clients;
use super::view::is_outdated;
use crate::services::contract::Present;
use crate::services::recipe::Kind;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::outcome::{Freshness, Outcome, Tenure, Topic};
use quorarium_engine::protocol::time::Micros;

pub fn all(now: &Present<ZooKeeper>) -> Vec<Outcome> {
    let clients = clients(&now.nodes);
    let mut all = now.ghost.locks.outcomes(now);
    all.extend(
        clients.iter().filter_map(|(node, client, handle)| of_recipe(now, *node, client, handle)),
    );

    // Without a recipe, the clients are interested in the znodes themselves.
    if all.is_empty() {
        all = copies(now.ghost, &now.nodes, "").outcomes();
    }

    for (node, client, handle) in clients {
        if now.ghost.tree.sessions.iter().any(|(session, _)| *session == handle.session) {
            all.push(Outcome::Session {
                client: node,
                tenure: Tenure::Session,
                number: handle.session.number,
            });
        }

        // The watches that a recipe sets are part of what it has read or waits for.
        let is_watching = !handle.watches.0.is_empty()
            || (!client.events.is_empty() && now.ghost.locks.lock.is_none());
        if is_watching && handle.state == State::Connected && client.program.recipe().is_none() {
            all.push(Outcome::Watch {
                client: node,
                server: handle.server,
                events: client.events.len(),
            });
        }
    }
    all
}

/// A session expires within its timeout and one tick, and a new leader starts that time again.
pub fn patience(now: &Present<ZooKeeper>) -> Micros {
    let timeouts = now.ghost.tree.sessions.iter().map(|(_, timeout)| *timeout);
    let longest = timeouts.max().unwrap_or_default();
    longest + longest
}

fn of_recipe(
    now: &Present<ZooKeeper>,
    node: NodeId,
    client: &Client,
    handle: &Handle,
) -> Option<Outcome> {
    let known = Vec::from_iter(client.program.knows.iter().map(ToString::to_string));
    let topic = match client.program.recipe()?.kind {
        Kind::Discover => Topic::Instances,
        Kind::Config if !known.is_empty() => Topic::Configuration,
        // A controller writes to ZooKeeper itself, which is then the resource that fences it off.
        Kind::Controller
            if matches!(
                client.heard,
                Some(Answer::Error(Error::BadVersion | Error::SessionExpired))
            ) =>
        {
            return Some(Outcome::LockedWrite { number: 0, client: node, is_accepted: false });
        }
        _ => return None,
    };

    let freshness = if handle.state != State::Connected {
        Freshness::Disconnected
    } else if is_outdated(now.ghost, &client.program) {
        Freshness::Outdated
    } else {
        Freshness::Current
    };
    Some(Outcome::Knows { client: node, topic, known, freshness })
}
