//! etcd and Kubernetes as an observer sees them: for the stage, and for conditions.

use super::copies::copies;
use super::invariants::{Ghost, Mark, marks_before};
use super::kubernetes::Kubectl;
use super::kubernetes::status::ClusterStatus;
use super::store::Store;
use super::{Etcd, locks};
use crate::services::contract::Nodes;
use crate::services::copies::Copies;
use crate::services::recipe::Lock;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::written;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::tr;
use std::rc::Rc;

/// What the stage draws beside the nodes.
#[derive(Default)]
pub struct View {
    /// The store after all committed entries.
    pub store: Store,
    /// For each revision that changed a key, the index of its entry and the step in which the entry was committed.
    pub commits: SharedVec<Mark>,
    /// The number of containers, with each step at which it changed.
    pub containers: Rc<Vec<(u64, usize)>>,
    /// Each program, paired with a server that it calls or watches.
    pub connections: Vec<(NodeId, NodeId)>,
    /// Lines about a node: the revision of a member, the watches of a client and its last event.
    pub notes: Vec<(NodeId, String)>,
    /// The leases as each leader tracks them: the leader, the lease, and the remaining time.
    pub leases: Vec<(NodeId, u64, Micros)>,
    /// kubectl, if it runs.
    pub kubectl: Option<Kubectl>,
    /// The cluster's status, if the scenario has Kubernetes.
    pub census: Option<ClusterStatus>,
    /// The store of the latest leader, or else of the running member that is furthest ahead. It lacks committed writes if a
    /// leader was elected without them.
    pub served: Option<Store>,
    /// It is empty under Kubernetes, whose picture shows objects instead of keys.
    pub copies: Copies,
}

impl View {
    /// The revision after the entry at an index.
    pub(crate) fn revision_at(&self, index: u64) -> u64 {
        let changes = marks_before(&self.commits, index.saturating_add(1)) as u64;
        1 + changes + self.store.bumps.skipped_before(index)
    }

    /// The index of the entry that made a revision, and the step in which it was committed.
    pub(crate) fn commit_of(&self, revision: u64) -> Option<Mark> {
        self.commits.get(self.store.bumps.without_gaps(revision)?.checked_sub(2)? as usize).copied()
    }
}

fn status(ghost: &Ghost, nodes: &Nodes<Etcd>) -> Option<ClusterStatus> {
    nodes
        .witness
        .cluster()
        .client(ClientId::KUBECTL)
        .map(|_| ClusterStatus::new(&ghost.store.listed(), nodes))
}

pub(super) fn globals(ghost: &Ghost, nodes: &Nodes<Etcd>) -> Vec<(&'static str, Value)> {
    let status = status(ghost, nodes);
    let is_converged =
        status.as_ref().is_none_or(ClusterStatus::is_converged) && locks::are_taken(ghost, nodes);
    let mut all = status.map_or_else(Vec::new, |status| status.globals(&ghost.deleted));
    all.push(("converged", Value::Bool(is_converged)));
    all.extend(ghost.locks.globals(nodes.witness.cluster()));
    all.push(("committedRevision", Value::Number(ghost.store.revision() as i64)));
    all
}

pub(super) fn view(ghost: &Ghost, nodes: &Nodes<Etcd>) -> Payload {
    let status = status(ghost, nodes);
    if status.is_none()
        && let Some(of_lock) = locks::view(ghost, nodes)
    {
        return of_lock;
    }
    let mut view = View {
        store: ghost.store.listed(),
        commits: ghost.commits.clone(),
        containers: ghost.containers.clone(),
        copies: if status.is_none() { copies(ghost, nodes) } else { Copies::default() },
        census: status,
        ..View::default()
    };
    let (mut best, mut served) = (None, None);
    for (node, process) in nodes.all() {
        let server = match process {
            Etcd::Server(server) => {
                let status = nodes.witness.node(node).map(|member| member.status());
                let rank = status.map(|it| (it.epoch, it.leads, server.applied));
                if rank > best {
                    (best, served) = (rank, Some(&server.store));
                }
                view.notes.push((node, format!("rev {}", server.store.revision())));
                for (call, watch) in &server.watchers.0 {
                    view.connections.push((call.client, node));
                    view.notes.push((
                        call.client,
                        tr!(
                            "watch at {member}, next {revision}",
                            member = nodes.name(node),
                            revision = watch.from
                        ),
                    ));
                }
                for expiry in server.lessor.expiries().unwrap_or_default() {
                    let left = expiry.at.saturating_sub(nodes.witness.time_at(node));
                    view.leases.push((
                        node,
                        expiry.lease,
                        if expiry.is_over { Micros::ZERO } else { left },
                    ));
                }
                None
            }
            Etcd::Client(client) => {
                view.notes.extend(client.events.last().map(|event| (node, event.to_string())));
                client.last.as_ref().map(|last| last.to)
            }
            Etcd::Kubectl(kubectl) => {
                view.kubectl = Some(kubectl.clone());
                kubectl.last.as_ref().map(|(last, _)| last.to)
            }
            Etcd::ApiServer(server) => Some(server.member()),
            Etcd::Component(component) => Some(component.server()),
            Etcd::Resource(_) => None,
        };
        view.connections.extend(server.map(|server| (node, server)));
    }
    view.served = served.map(|store| store.listed());
    let pods = view.census.as_ref().map_or_else(String::new, |it| format!(" {}.", it.summary()));
    let words = tr!(
        "etcd has committed revision {revision}.{pods}",
        revision = view.store.revision(),
        pods
    );
    Payload::new(view, words, None)
}

pub(super) fn doing(process: &Etcd) -> String {
    let cache = |revision: u64| {
        if revision == 0 { tr!("no cache").to_string() } else { format!("rev {revision}") }
    };
    match process {
        Etcd::Server(_) => String::new(),
        Etcd::Resource(resource) => resource.doing(),
        Etcd::Client(client) if client.mutex.belief.lock != Lock::None => {
            client.mutex.belief.words().to_string()
        }
        Etcd::Client(client) if client.last.is_none() && client.mutex.belief.recipe.is_some() => {
            tr!("idle").to_string()
        }
        Etcd::Client(client) => client.last.as_ref().map_or_else(String::new, |last| {
            let heard = client
                .heard
                .as_ref()
                .map_or(tr!("waiting").to_string(), |it| it.outcome.to_string());
            format!("{}: {heard}", written(&last.operation.to_string()))
        }),
        Etcd::Kubectl(Kubectl { printed: Some(printed), .. }) => printed.text.clone(),
        Etcd::Kubectl(kubectl) => {
            if kubectl.last.is_some() { tr!("waiting") } else { tr!("ready") }.to_string()
        }
        Etcd::ApiServer(server) => cache(server.cached().map_or(0, |it| it.revision)),
        Etcd::Component(component) if component.leads() == Some(false) => {
            tr!("standby").to_string()
        }
        Etcd::Component(component) => cache(component.cached().0.revision),
    }
}
