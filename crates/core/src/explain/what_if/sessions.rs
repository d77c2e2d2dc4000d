//! What has become of the clients' sessions and leases.

use super::change::Change;
use super::claim::{Because, Cited, Claim, OfClients, OfService};
use super::finding::Finding;
use super::locks::lock_in;
use crate::explain::stall::wait::{client_at, working_leader};
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::outcome::{Decision, Outcome, Tenure};
use quorarium_engine::sim::world::World;

/// The client, the kind and the number of each session or lease.
fn sessions(outcomes: &[Outcome]) -> impl Iterator<Item = (NodeId, Tenure, u64)> {
    outcomes.iter().filter_map(|outcome| match *outcome {
        Outcome::Session { client, tenure, number } => Some((client, tenure, number)),
        _ => None,
    })
}

/// The session or the lease whose end a step has committed, with the leader's decision to end it. A lease without keys changes nothing.
pub(super) fn expiry_in(change: &Change, step: u64) -> Option<(Cited, OfClients)> {
    let mut noticed = change.noticed.iter().filter(|noticed| noticed.step == step);
    let (client, tenure) = noticed.find_map(|noticed| match &*noticed.what {
        Consequence::SessionExpired { client, .. } => {
            Some((change.after.cluster().node(client), Tenure::Session))
        }
        Consequence::LeaseExpired { lease, keys } if !keys.is_empty() => {
            let mut known =
                change.sightings.iter().flat_map(|sighting| sessions(&sighting.outcomes));
            Some((
                known.find(|(.., number)| number == lease).map(|(client, ..)| client),
                Tenure::Lease,
            ))
        }
        _ => None,
    })?;
    Some((change.decisions(Decision::Expiry, step).next()?, OfClients::Expired { client, tenure }))
}

/// The latest expiry of a client's session or lease, even if that was before the reader acted.
pub(super) fn expiry_of(change: &Change, client: NodeId) -> Option<(Cited, OfClients)> {
    let mut all = change.noticed.iter().rev().filter_map(|noticed| expiry_in(change, noticed.step));
    all.find(|(_, reason)| matches!(*reason, OfClients::Expired { client: own, .. } if own == Some(client)))
}

/// The step in which a new leader has restarted the timers.
pub(super) fn extension(change: &Change) -> Option<(Cited, OfClients)> {
    let cited = change.new_decisions(Decision::Extension, change.end()).next()?;
    let tenure = sessions(&change.sightings[0].outcomes)
        .next()
        .map_or(Tenure::Lease, |(_, tenure, _)| tenure);
    Some((cited, OfClients::Extended { leader: cited.node?, tenure }))
}

/// The clients that now use another session than when the reader acted, or whose session had ended by then.
pub(super) fn replaced(change: &Change) -> Vec<Finding> {
    let earlier = Vec::from_iter(sessions(&change.sightings[0].outcomes));
    let waiting = lock_in(change.outcomes()).map(|lock| lock.waiting).unwrap_or_default();

    // A client that the reader has restarted or has given work opens its first session.
    let is_first = |client: NodeId| {
        let call = |world: &World| Some(world.clients().get(client_at(world, client)?)?.sequence);
        change.before.status(client).is_none() || call(&change.before) != call(change.after)
    };
    let finding = |(client, tenure, number): (NodeId, Tenure, u64)| {
        let step =
            change.first_seen(|seen| *seen == Outcome::Session { client, tenure, number })?;
        let expiry = expiry_of(change, client);

        // The observer has forgotten whose lease it was if it expired before the reader acted, but its client has said so.
        let doubts =
            change.decisions(Decision::Doubt, step).filter(|cited| change.is_by(*cited, client));
        let doubt = || change.reason_among(Vec::from_iter(doubts).into_iter().rev(), Because::Rule);
        let reason = expiry.map(|(cited, reason)| (cited, reason.into())).or_else(doubt)?;
        let claim = OfService::NewSession { client, tenure, queues: waiting.contains(client) };
        Some(Finding::essential(claim).explained(Some(reason)).at(step))
    };
    let new = sessions(change.outcomes())
        .filter(|session| !earlier.contains(session) && !is_first(session.0));
    new.filter_map(finding).collect()
}

/// The expiries that no other finding mentions.
pub(super) fn expiries(change: &Change, others: &[Finding]) -> Vec<Finding> {
    let finding = |step: u64| {
        let (cited, reason) = expiry_in(change, step)?;
        let OfClients::Expired { client: Some(client), tenure } = reason else { return None };
        let is_told = others.iter().any(|other| {
            other.reasons.contains(&reason.into()) || matches!(other.claim, Claim::Service(OfService::NewSession { client: own, .. }) if own == client)
        });
        let explanation = change.reason_among([cited].into_iter(), Because::Rule);
        (!is_told).then(|| {
            Finding::essential(OfService::Expired { client, tenure })
                .explained(explanation)
                .at(step)
        })
    };
    change.consequences().filter_map(|noticed| finding(noticed.step)).collect()
}

/// The server that a client stays connected to, as long as that server works.
pub(super) fn working_server(world: &World, client: ClientId) -> Option<NodeId> {
    let (server, node) = (world.own_server(client)?, world.cluster().client(client)?);
    let works = world.links().is_whole(node, server)
        && world.reachable_voters(working_leader(world)?).contains(server);
    works.then_some(server)
}

/// True if a client has moved to another server before its session could expire.
pub(super) fn has_moved(change: &Change, node: NodeId) -> bool {
    let own = |outcomes| sessions(outcomes).find(|(client, ..)| *client == node);
    let is_kept = own(change.outcomes()).is_some()
        && own(change.outcomes()) == own(&change.sightings[0].outcomes);
    let servers = client_at(change.after, node).and_then(|client| {
        change.before.own_server(client).zip(working_server(change.after, client))
    });
    is_kept && servers.is_some_and(|(old, new)| old != new)
}

/// Those clients, unless they are the reason for another finding.
pub(super) fn reconnected(change: &Change, others: &[Finding]) -> Option<Finding> {
    let is_told = |node: &NodeId| {
        others.iter().any(|other| other.reasons.contains(&OfClients::SharedSession(*node).into()))
    };
    let clients: NodeSet = change
        .after
        .cluster()
        .nodes()
        .filter(|node| has_moved(change, *node) && !is_told(node))
        .collect();

    let client = client_at(change.after, clients.iter().next()?)?;
    let server = working_server(change.after, client);
    let step = change.when(|world| working_server(world, client) == server);
    Some(Finding::background(OfService::Reconnected(clients)).at(step))
}
