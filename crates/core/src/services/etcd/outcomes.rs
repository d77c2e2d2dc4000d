//! What etcd's users see: the pods of Kubernetes, the lock or else the keys, the leases of the lock, and the watches.

use super::Etcd;
use super::copies::copies;
use super::kubernetes::object::{Kind, Object};
use super::kubernetes::status::ClusterStatus;
use super::kubernetes::{API_SERVER, CONTROLLERS, EVICTION, KUBELET, SCHEDULER, moments};
use crate::services::contract;
use crate::services::recipe::Lock;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::outcome::{Component, Outcome, Pods, Tenure, Trouble};
use quorarium_engine::protocol::service::Program;
use quorarium_engine::protocol::time::Micros;

type Present<'w> = contract::Present<'w, Etcd>;

/// The time that an expiry or an eviction needs beyond its timer: for the next periodic check, and perhaps for an election.
const SLACK: Micros = Micros::from_millis(5_000);

pub fn all(now: &Present, cuts: &[(NodeId, NodeId)]) -> Vec<Outcome> {
    let status = status(now);
    let mut all = status.as_ref().map(|status| of_pods(now, status, cuts)).unwrap_or_default();
    all.extend(now.ghost.locks.outcomes(now));

    // Without Kubernetes or a lock, the clients are interested in the keys themselves. A watch matters more.
    let wants_keys = status.is_none() && all.is_empty();
    all.extend(of_clients(now, cuts));
    if wants_keys {
        all.extend(copies(now.ghost, &now.nodes).outcomes());
    }
    all
}

pub fn patience(now: &Present) -> Micros {
    let lease = now.ghost.store.leases.iter().map(|lease| lease.ttl).max().unwrap_or_default();
    let is_evicting = status(now).is_some_and(|status| awaits_eviction(now, &status));
    SLACK + if is_evicting { lease.max(EVICTION) } else { lease }
}

fn status(now: &Present) -> Option<ClusterStatus> {
    now.nodes.witness.cluster().client(ClientId::KUBECTL).map(|_| moments::status(now))
}

/// True if a pod is bound to a node that has failed, and has not been evicted yet.
fn awaits_eviction(now: &Present, status: &ClusterStatus) -> bool {
    let has_failed = |name: &str| {
        let kubelet = now.nodes.witness.cluster().node(name);
        kubelet.is_some_and(|node| now.nodes.get(node).is_none()) || !is_ready(status, name)
    };
    let is_stranded =
        |pod: &Object| !pod.node.is_empty() && !pod.is_deleting && has_failed(&pod.node);
    status.objects.of(Kind::Pod).iter().any(|pod| is_stranded(pod))
}

fn is_ready(status: &ClusterStatus, node: &str) -> bool {
    status.objects.get(&Kind::Node.named(node)).is_some_and(|object| object.is_ready)
}

fn of_pods(now: &Present, status: &ClusterStatus, cuts: &[(NodeId, NodeId)]) -> Vec<Outcome> {
    let cluster = now.nodes.witness.cluster();
    let machine = |pod: &Object| cluster.node(&pod.node);
    let hosts: NodeSet = status.containers.items.iter().filter_map(|pod| machine(pod)).collect();
    let pods = status.objects.of(Kind::Pod);
    let evicted = pods.iter().filter(|pod| pod.is_deleting && !is_ready(status, &pod.node));
    let evicted = evicted.filter_map(|pod| machine(pod)).collect();

    let (running, desired) = (status.running(), status.desired());
    let is_unused = |node: &NodeId| {
        running > hosts.len() && !hosts.contains(*node) && is_ready(status, cluster.name(*node))
    };
    let unused = cluster.running(Some(&KUBELET)).iter().filter(is_unused).collect();

    // Until a Deployment asks for pods, there is nothing to say about them.
    let mut all = Vec::new();
    if running + desired > 0 {
        all.push(Outcome::Pods(Pods { running, desired, hosts, evicted, unused }));
    }
    if let Some(component) = missing_component(now, cuts) {
        all.push(Outcome::Trouble(Trouble::Halted(component)));
    } else if awaits_eviction(now, status) {
        all.push(Outcome::Trouble(Trouble::AwaitsEviction(EVICTION)));
    }
    all
}

fn can_talk(cuts: &[(NodeId, NodeId)], one: NodeId, other: NodeId) -> bool {
    !cuts.contains(&(one, other)) && !cuts.contains(&(other, one))
}

/// The first component that is missing on the way from etcd to a new pod.
fn missing_component(now: &Present, cuts: &[(NodeId, NodeId)]) -> Option<Component> {
    let connected = |program: &Program, servers: NodeSet| -> NodeSet {
        let is_connected = |node: &NodeId| {
            now.nodes.get(*node).is_some()
                && servers.iter().any(|server| can_talk(cuts, *node, server))
        };
        now.nodes.witness.cluster().running(Some(program)).iter().filter(is_connected).collect()
    };

    let apis = connected(&API_SERVER, now.with_quorum);
    let working = [
        (Component::Store, now.with_quorum),
        (Component::ApiServer, apis),
        (Component::Controllers, connected(&CONTROLLERS, apis)),
        (Component::Scheduler, connected(&SCHEDULER, apis)),
        (Component::Kubelet, connected(&KUBELET, apis)),
    ];
    working.into_iter().find(|(_, nodes)| nodes.is_empty()).map(|(component, _)| component)
}

/// Each client's lease for the lock, and its own watch. The watches that the lock sets are part of waiting for it.
fn of_clients(now: &Present, cuts: &[(NodeId, NodeId)]) -> Vec<Outcome> {
    let mut all = Vec::new();
    for (node, process) in now.nodes.all() {
        let Etcd::Client(client) = process else { continue };
        let number = client.mutex.lease;
        if client.mutex.belief.lock != Lock::None && now.ghost.store.lease(number).is_some() {
            all.push(Outcome::Session { client: node, tenure: Tenure::Lease, number });
        }

        let mut watches = client.watches.all().filter_map(|(watch, member)| Some((watch, member?)));
        let is_served = |server: NodeId| {
            let Some(Etcd::Server(member)) = now.nodes.get(server) else { return false };
            can_talk(cuts, node, server)
                && member.watchers.0.iter().any(|(call, _)| call.client == node)
        };
        let Some((watch, server)) = watches.rfind(|(_, server)| is_served(*server)) else {
            continue;
        };

        // A member without a quorum learns of no commit, so its watches get no events.
        if now.with_quorum.contains(server) {
            all.push(Outcome::Watch { client: node, server, events: client.events.len() });
        } else {
            let is_behind = !now.ghost.store.next_events(&watch.keys, watch.from).is_empty();
            all.push(Outcome::Trouble(Trouble::StarvedWatch { client: node, server, is_behind }));
        }
    }
    all
}
