//! The controllers: of deployments, of replica sets, of garbage, of nodes, and of evictions.

use super::api::{Change, Verb};
use super::informer::Informer;
use super::object::{Kind, Object};
use super::rules::*;
use crate::protocol::fact::facts;
use crate::protocol::headline::More;
use crate::protocol::time::Micros;
use crate::services::contract::Text;
use crate::services::etcd::{Outbox, Timer};
use std::cmp::Reverse;
use std::rc::Rc;

/// 5, 50 and 300 s in Kubernetes.
const MONITOR_PERIOD: Micros = Micros::from_millis(500);
const GRACE_PERIOD: Micros = Micros::from_millis(5_000);
const TOLERATION: Micros = Micros::from_millis(30_000);

#[derive(Clone, Default)]
pub struct Controllers {
    nodes: Vec<Health>,
}

/// A node and the version of its Lease as they were seen last, and since when they have been so, on this clock.
#[derive(Clone)]
struct Health {
    node: Rc<Object>,
    lease: u64,
    since: Micros,
}

impl Controllers {
    pub fn reconcile(&mut self, informer: &mut Informer, out: &mut Outbox) {
        collect_garbage(informer, out);
        sync_deployments(informer, out);
        sync_replica_sets(informer, out);
        mark_pods_not_ready(informer, out);
        self.note_health(informer, out.now());
        out.keep_timer(Timer::Work, MONITOR_PERIOD);
    }

    fn note_health(&mut self, informer: &Informer, now: Micros) {
        let before = std::mem::take(&mut self.nodes);
        for node in informer.cache.of(Kind::Node) {
            let lease =
                informer.cache.get(&Kind::Lease.named(&node.id.name)).map_or(0, |it| it.version);
            let same = before.iter().find(|known| known.node == node && known.lease == lease);
            self.nodes.push(Health { node, lease, since: same.map_or(now, |known| known.since) });
        }
    }

    /// The timer: a silent node is given up and tainted, and after a further wait its pods are evicted.
    pub fn monitor_nodes(&self, informer: &mut Informer, out: &mut Outbox) {
        let now = out.now();
        let is_heard = |health: &Health| health.node.is_ready && now < health.since + GRACE_PERIOD;
        let heard = self.nodes.iter().filter(|health| is_heard(health)).count();
        out.cite(&MONITOR_NODES, facts![heard, all = self.nodes.len()]);
        for health @ Health { node: object, since, .. } in &self.nodes {
            let node = Text(&object.id.name);
            // If all are silent, the fault is more likely the control plane's own.
            let needs_taint = !object.is_ready && heard > 0;
            if !informer.is_settled(&object.id) {
                continue;
            }
            if object.is_ready && !is_heard(health) {
                out.cite(&GIVE_UP_NODE, facts![node, grace = GRACE_PERIOD]);
                informer.update(object, Change::Ready(false), out);
            } else if object.is_tainted != needs_taint {
                let rule = if needs_taint { &TAINT } else { &UNTAINT };
                out.cite(rule, facts![node]);
                informer.update(object, Change::Taint(needs_taint), out);
            } else if object.is_tainted && now >= *since + TOLERATION {
                for pod in informer.settled(Kind::Pod).pods(&|pod| pod.node == object.id.name) {
                    out.cite(&EVICT, facts![pod = Text(&pod.id), node, toleration = TOLERATION]);
                    informer.update(&pod, Change::Delete, out);
                }
            }
        }
    }
}

/// The kubelet of a lost node cannot report on its pods, so the node controller does.
fn mark_pods_not_ready(informer: &mut Informer, out: &mut Outbox) {
    for pod in informer.settled(Kind::Pod).pods(&|pod| pod.is_ready) {
        if informer.cache.get(&Kind::Node.named(&pod.node)).is_some_and(|node| !node.is_ready) {
            out.cite(&MARK_NOT_READY, facts![pod = Text(&pod.id), node = Text(&pod.node)]);
            informer.update(&pod, Change::Ready(false), out);
        }
    }
}

/// Each deployment has one replica set, of the same name and size.
fn sync_deployments(informer: &mut Informer, out: &mut Outbox) {
    for deployment in informer.settled(Kind::Deployment).items {
        let (name, replicas) = (&deployment.id.name, deployment.replicas);
        let id = Kind::ReplicaSet.named(name);
        let verb = match informer.cache.get(&id) {
            None => Verb::Create(Object { replicas, ..Object::owned_by(id, &deployment) }),
            // The garbage collector first deletes the replica set of an earlier deployment with this name.
            Some(set) if !set.owner.is_empty() && !set.is_owned_by(&deployment) => continue,
            Some(set) if set.replicas != replicas => {
                Verb::Update(id, Change::Scale(replicas), Some(set.version))
            }
            Some(_) => continue,
        };
        out.cite(&SYNC_DEPLOYMENT, facts![name = Text(name), replicas]);
        informer.write(&deployment.id, verb, out);
    }
}

/// Each replica set has as many pods as it wants.
fn sync_replica_sets(informer: &mut Informer, out: &mut Outbox) {
    for set in informer.settled(Kind::ReplicaSet).items {
        let (name, wanted) = (&set.id.name, set.replicas as usize);
        let pods = informer.cache.pods(&|pod| pod.is_owned_by(&set));
        let seen = pods.len();
        if seen < wanted {
            out.cite(
                &CREATE_PODS,
                facts![pods = More(wanted - seen, "pod"), name = Text(name), wanted, seen],
            );
        }
        for _ in seen..wanted {
            let pod = Object::owned_by(Kind::Pod.named(&format!("{name}-")), &set);
            informer.write(&set.id, Verb::Create(pod), out);
        }
        for pod in surplus(&pods, wanted) {
            out.cite(&DELETE_POD, facts![pod = Text(&pod.id), name = Text(name), wanted, seen]);
            informer.write(&set.id, Verb::Update(pod.id.clone(), Change::Delete, None), out);
        }
    }
}

/// The pods to delete, in the order of `ActivePodsWithRanks`: unassigned, pending, not ready, on a crowded node, newest.
fn surplus(pods: &[Rc<Object>], wanted: usize) -> Vec<Rc<Object>> {
    let rank = |pod: &Object| {
        let on_same_node = pods.iter().filter(|other| other.node == pod.node).count();
        (!pod.node.is_empty(), pod.is_running, pod.is_ready, Reverse((on_same_node, pod.uid)))
    };
    let is_surplus = |pod: &&Rc<Object>| {
        pods.iter()
            .filter(|other| (rank(other), &other.id.name) > (rank(pod), &pod.id.name))
            .count()
            >= wanted
    };
    pods.iter().filter(is_surplus).cloned().collect()
}

/// An object goes when its owner has gone.
fn collect_garbage(informer: &mut Informer, out: &mut Outbox) {
    for kind in [Kind::ReplicaSet, Kind::Pod] {
        for object in informer.settled(kind).items {
            if !object.is_deleting
                && let Some(owner) = informer.cache.missing_owner(&object)
            {
                out.cite(&COLLECT_GARBAGE, facts![object = Text(&object.id), owner = Text(&owner)]);
                informer.update(&object, Change::Delete, out);
            }
        }
    }
}
