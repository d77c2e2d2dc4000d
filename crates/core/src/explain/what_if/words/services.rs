//! The sentences that only a service needs. They have a file of their own, so that a language can cover the protocols without them.

use super::super::change::Change;
use super::super::claim::{OfClients, OfService};
use super::super::locks::lock_in;
use super::list;
use crate::services::outcome_words;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::outcome::{LockKind, Outcome, Tenure};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;

fn word(tenure: Tenure) -> &'static str {
    match tenure {
        Tenure::Session => tr!("session"),
        Tenure::Lease => tr!("lease"),
    }
}

pub(super) fn claim(change: &Change, claim: &OfService) -> String {
    let name = |client: NodeId| change.name(client);
    match *claim {
        OfService::Deleted(ref key) => tr!("{key} has been deleted.", key),

        OfService::SeveralHolders { clients, time } => tr!(
            "For {time}, {clients} both believed that they held the lock.",
            time = Micros::from_millis(time.0.div_ceil(1_000)).in_prose(),
            clients = list(change, clients)
        ),
        OfService::Herd(clients) => tr!(
            "{clients} were watching too, so they woke up, only to wait again.",
            clients = list(change, clients)
        ),
        OfService::Unaware(client)
            if lock_in(change.outcomes()).is_some_and(|lock| lock.kind != LockKind::Lock) =>
        {
            tr!("{client} has not noticed, and still acts as if elected.", client = name(client))
        }
        OfService::Unaware(client) => tr!(
            "{client} has not noticed, and still acts as the lock's holder.",
            client = name(client)
        ),
        OfService::StopsUsing(client) => tr!(
            "{client} cannot be sure of the lock, and has stopped using it.",
            client = name(client)
        ),
        OfService::LateWrite { client, is_accepted: true } => tr!(
            "{client}'s write is accepted, although {client} has lost the lock.",
            client = name(client)
        ),
        OfService::LateWrite { client, .. } => {
            tr!("{client}'s late write is rejected.", client = name(client))
        }
        OfService::Expired { client, tenure } => {
            tr!("{client}'s {tenure} has expired.", client = name(client), tenure = word(tenure))
        }
        OfService::NewSession { client, tenure, queues: true } => {
            tr!(
                "{client} has a new {tenure}, and has to queue for the lock again.",
                client = name(client),
                tenure = word(tenure)
            )
        }
        OfService::NewSession { client, tenure, .. } => {
            tr!("{client} has a new {tenure}.", client = name(client), tenure = word(tenure))
        }
        OfService::Reconnected(clients) if clients.len() == 1 => tr!(
            "{client} reconnects to another server, and keeps the session.",
            client = list(change, clients)
        ),
        OfService::Reconnected(clients) => {
            tr!("{clients} reconnect, and keep their sessions.", clients = list(change, clients))
        }
        OfService::WatchFired { client, were_overdue: true } => {
            tr!("{client}'s watch delivers the events that were overdue.", client = name(client))
        }
        OfService::WatchFired { client, .. } => {
            tr!("{client}'s watch delivers an event.", client = name(client))
        }
        OfService::WatchEnded { client, is_cancelled: true } => {
            tr!("{client}'s watch is cancelled.", client = name(client))
        }
        OfService::WatchEnded { client, .. } => {
            tr!("{client}'s watch gets no more events.", client = name(client))
        }
    }
}

pub(super) fn of_exit(change: &Change, nodes: NodeSet) -> String {
    match nodes.len() {
        1 => tr!("{node} shuts down.", node = list(change, nodes)),
        _ => tr!("{nodes} shut down.", nodes = list(change, nodes)),
    }
}

pub(super) fn of_reply(client: ClientId, reply: &str, is_committed: Option<bool>) -> String {
    match is_committed {
        Some(true) => tr!(
            "{client}'s write is committed, although {client} sees only \"{reply}\".",
            client,
            reply
        ),
        Some(false) => {
            tr!("{client}'s write is not committed, and {client} sees \"{reply}\".", client, reply)
        }
        None => tr!("{client} gets the result \"{reply}\".", client, reply),
    }
}

pub(super) fn of_outcome(change: &Change, outcome: &Outcome, is_news: bool) -> String {
    let cluster = change.after.cluster();
    match *outcome {
        Outcome::Lock(lock) => outcome_words::of_lock(lock, is_news, cluster),
        Outcome::Key { ref key, ref value } => outcome_words::of_key(key, value, is_news),
        Outcome::Pods(pods) => outcome_words::of_pods(pods, is_news, cluster),
        Outcome::Trouble(trouble) => outcome_words::of_trouble(trouble, cluster),
        Outcome::Knows { client, topic, ref known, freshness } => {
            outcome_words::of_knowledge(change.name(client), topic, known, freshness, is_news)
        }
        Outcome::StaleCopies(servers) => {
            tr!(
                "The copy on {servers} is out of date, so a local read there can be stale.",
                servers = list(change, servers)
            )
        }
        Outcome::Watch { client, server, .. } => {
            tr!(
                "{client}'s watch gets its events from {member}.",
                client = change.name(client),
                member = change.name(server)
            )
        }
        _ => unreachable!("no finding is about {outcome:?} alone"),
    }
}

pub(super) fn reason(change: &Change, reason: OfClients) -> String {
    let name = |client: NodeId| change.name(client);
    match reason {
        OfClients::Released(client) => tr!("{client} has released it.", client = name(client)),
        OfClients::Expired { client: Some(client), tenure } => tr!(
            "{client}'s {tenure} has expired, because the leader no longer heard from {client}.",
            client = name(client),
            tenure = word(tenure)
        ),
        OfClients::Expired { .. } => {
            tr!("Its lease has expired, because no renewal reached the leader in time.").into()
        }
        OfClients::Extended { leader, tenure } => {
            tr!(
                "The new leader, {leader}, has restarted the timer of every {tenure}.",
                leader = name(leader),
                tenure = word(tenure)
            )
        }
        OfClients::Rechecked(client) => tr!(
            "{client}'s watch has fired, but {client} is still not first in the queue.",
            client = name(client)
        ),
        OfClients::SharedSession(client) => tr!(
            "Every server knows {client}'s session, so {client} resumes it on another one.",
            client = name(client)
        ),
        OfClients::CaughtUp(server) => tr!(
            "A watch skips no revision, and {member} now has those that were missing.",
            member = name(server)
        ),
        OfClients::CheckedEarlier(client) => tr!(
            "{client} had checked the lock before losing it, and the resource knows nothing about the lock.",
            client = name(client)
        ),
        OfClients::Superseded(holder) => tr!(
            "It depended on a version that {holder}'s election has changed.",
            holder = name(holder)
        ),
        OfClients::Started { were_unbound: true } => {
            tr!("The scheduler has found a machine for each pod without one, and the kubelet there has started it.").into()
        }
        OfClients::Started { .. } => {
            tr!("Each kubelet has started the pods that are bound to its machine.").into()
        }
        OfClients::Kubelets => {
            tr!("A kubelet keeps its containers running, even without etcd or the control plane.").into()
        }
        OfClients::Untied(client) => {
            tr!("It stays, because no lease or session ties it to {client}.", client = name(client))
        }
        OfClients::Evicted { nodes, still_run: true } => tr!(
            "Kubernetes has replaced what ran on {nodes}, but cannot reach the old containers to stop them.",
            nodes = list(change, nodes)
        ),
        OfClients::Evicted { nodes, .. } => tr!(
            "{nodes} did not come back in time, so Kubernetes has replaced the pods that were assigned there.",
            nodes = list(change, nodes)
        ),
    }
}
