//! What etcd's users see: the pods of Kubernetes, the lock or else the latest key, and the watches that get no events.

use super::Etcd;
use super::copies::copies;
use super::kubernetes::object::{Kind, Object};
use super::kubernetes::status::ClusterStatus;
use super::kubernetes::{API_SERVER, CONTROLLERS, EVICTION, KUBELET, SCHEDULER, moments};
use crate::services::contract;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::headline::{capitalised, in_words};
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::service::Program;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::{lookup, msg, tr};

type Present<'w> = contract::Present<'w, Etcd>;

/// The time that an expiry or an eviction needs beyond its timer: for the next periodic check, and perhaps for an election.
const SLACK: Micros = Micros::from_millis(5_000);

pub fn all(now: &Present, cuts: &[(NodeId, NodeId)]) -> Vec<Outcome> {
    let pods = status(now).map(|status| of_pods(now, &status, cuts));
    let mut all = Vec::from_iter(pods.into_iter().chain(now.ghost.locks.outcome(now)));

    // Without pods or a lock, the clients are interested in the keys themselves. A watch in trouble matters more.
    let key = all.is_empty().then(|| copies(now.ghost, &now.nodes));
    all.extend(of_watches(now));
    all.extend(key.map(|copies| copies.outcome(now.nodes.witness.cluster())));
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

fn of_pods(now: &Present, status: &ClusterStatus, cuts: &[(NodeId, NodeId)]) -> Outcome {
    let cluster = now.nodes.witness.cluster();
    let hosts: NodeSet =
        status.containers.items.iter().filter_map(|pod| cluster.node(&pod.node)).collect();
    let (running, desired) = (status.running(), status.desired());
    let (nodes, count) = (&cluster.translated_list(hosts.iter()), &in_words(running));

    let outcome = match running {
        0 if desired > 0 => {
            Outcome::new(tr!("etcd has stored the Deployment, but no pod is running."))
        }
        0 => Outcome::new(tr!("No pod is running.")),
        _ if running < desired => {
            Outcome::new(tr!("Too few pods are running: {running} of {desired}.", running, desired))
        }
        _ if running > desired => Outcome::new(tr!(
            "{count} pods are running, but the desired number is {desired}.",
            count = capitalised(count),
            desired = in_words(desired)
        )),
        1 => Outcome::new(tr!("The pod runs on {nodes}.", nodes))
            .or_still(tr!("The pod keeps running.")),
        2 => Outcome::new(tr!("Both pods run on {nodes}.", nodes))
            .or_still(tr!("Both pods keep running.")),
        _ => Outcome::new(tr!("All {count} pods run on {nodes}.", count, nodes))
            .or_still(tr!("All {count} pods keep running.", count)),
    };

    let fault = fault_of_control_plane(now, cuts).map(|fault| lookup(fault).to_string());
    outcome.because(fault.unwrap_or_else(|| about_machines(now, status, hosts)))
}

/// The first component that is missing on the way from etcd to a new pod.
fn fault_of_control_plane(now: &Present, cuts: &[(NodeId, NodeId)]) -> Option<&'static str> {
    let connected = |program: &Program, servers: NodeSet| -> NodeSet {
        let talk = |one, other| !cuts.contains(&(one, other)) && !cuts.contains(&(other, one));
        let is_connected = |node: &NodeId| {
            now.nodes.get(*node).is_some() && servers.iter().any(|server| talk(*node, server))
        };
        now.nodes.witness.cluster().running(Some(program)).iter().filter(is_connected).collect()
    };

    let apis = connected(&API_SERVER, now.with_quorum);
    if now.with_quorum.is_empty() {
        Some(msg!("Kubelets work without etcd, but no pod can be created or replaced."))
    } else if apis.is_empty() {
        Some(msg!(
            "No API server reaches etcd, so kubectl no longer works, and no pod can be created or replaced."
        ))
    } else if connected(&CONTROLLERS, apis).is_empty() {
        Some(msg!("No controller manager is working, so no further pod can be created."))
    } else if connected(&SCHEDULER, apis).is_empty() {
        Some(msg!("No scheduler is working, so a new pod gets no node."))
    } else if connected(&KUBELET, apis).is_empty() {
        Some(msg!("No kubelet reaches the API server, so no node can start a pod."))
    } else {
        None
    }
}

/// What Kubernetes has done about the machines that have failed or have returned. `hosts` run at least one pod.
fn about_machines(now: &Present, status: &ClusterStatus, hosts: NodeSet) -> String {
    let cluster = now.nodes.witness.cluster();
    let list = |nodes: NodeSet| cluster.translated_list(nodes.iter());
    let machines = cluster.running(Some(&KUBELET));

    if awaits_eviction(now, status) {
        let time = EVICTION.in_prose();
        return tr!(
            "Kubernetes gives a failed node {time} to come back, and only then replaces its pods.",
            time
        );
    }

    let evicted = status
        .objects
        .of(Kind::Pod)
        .into_iter()
        .filter(|pod| pod.is_deleting && !is_ready(status, &pod.node));
    let evicted: NodeSet = evicted.filter_map(|pod| cluster.node(&pod.node)).collect();
    if !(evicted & hosts).is_empty() {
        let nodes = list(evicted & hosts);
        return tr!(
            "Kubernetes has replaced what ran on {nodes}, but cannot reach the old containers to stop them.",
            nodes
        );
    }
    if !evicted.is_empty() {
        let nodes = list(evicted);
        return tr!(
            "{nodes} did not come back in time, so Kubernetes has replaced what ran there.",
            nodes
        );
    }

    let ready: NodeSet =
        machines.iter().filter(|node| is_ready(status, cluster.name(*node))).collect();
    if status.running() > hosts.len() && !(ready - hosts).is_empty() {
        return tr!(
            "Kubernetes does not move running pods to {nodes}.",
            nodes = list(ready - hosts)
        );
    }
    String::new()
}

/// A member without a quorum learns of no commit, so its watches get no events.
fn of_watches(now: &Present) -> Vec<Outcome> {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for (node, process) in now.nodes.all() {
        let Etcd::Server(server) = process else { continue };
        for (call, watch) in &server.watchers.0 {
            let is_known = outcomes.iter().any(|known| known.client == Some(call.client));
            if is_known || now.nodes.witness.cluster().program(call.client) == Some(&API_SERVER) {
                continue;
            }

            let (client, member) = (now.nodes.name(call.client), now.nodes.name(node));
            let outcome = if now.with_quorum.contains(node) {
                Outcome::new(tr!("{client}'s watch gets its events from {member}.", client, member))
                    .or_still(tr!("{client}'s watch still gets its events.", client))
            } else {
                let says = match now.ghost.store.next_events(&watch.keys, watch.from).is_empty() {
                    true => tr!("{client}'s watch gets no more events.", client),
                    false => tr!("{client}'s watch has fallen behind.", client),
                };
                let reason = tr!(
                    "It is served by {member}, which cannot reach a majority, and so learns of no new write.",
                    member
                );
                Outcome::new(says).because(reason).as_trouble()
            };
            outcomes.push(outcome.of_client(call.client));
        }
    }
    outcomes
}
