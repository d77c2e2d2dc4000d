//! The controllers: of deployments, of replica sets, of garbage, of nodes, and of evictions.

use super::api::{Change, Verb};
use super::informer::Informer;
use super::object::{Kind, Object};
use super::rules::*;
use crate::services::contract::Text;
use crate::services::etcd::{Outbox, Timer};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::headline::More;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use std::cmp::Reverse;
use std::rc::Rc;

/// 5, 50 and 300 s in Kubernetes.
const MONITOR_PERIOD: Micros = Micros::from_millis(500);
const GRACE_PERIOD: Micros = Micros::from_millis(5_000);
const TOLERATION: Micros = Micros::from_millis(30_000);

/// How long the pods of a failed node wait for their eviction.
pub(in crate::services::etcd) const EVICTION: Micros = Micros(GRACE_PERIOD.0 + TOLERATION.0);

#[derive(Clone, Default)]
pub struct Controllers {
    nodes: Vec<Health>,
}

/// A node and the version of its Lease, and when this controller last saw either of them change, on
/// its own clock.
#[derive(Clone)]
struct Health {
    node: Rc<Object>,
    lease: u64,
    since: Micros,
}

impl Health {
    /// True if the node is marked as ready, and has shown a sign of life within the grace period.
    fn is_alive(&self, now: Micros) -> bool {
        self.node.is_ready && now < self.since + GRACE_PERIOD
    }
}

impl Controllers {
    pub(crate) fn reconcile(&mut self, informer: &mut Informer, out: &mut Outbox) {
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

    /// Checks every node, at regular intervals. A node that has failed sends nothing, so no watch
    /// event would ever report it.
    pub(crate) fn monitor_nodes(&self, informer: &mut Informer, out: &mut Outbox) {
        // A node is alive if it is ready and this controller has recently seen it or its Lease
        // change. Only the controller's own clock is used, because a kubelet's clock may differ.
        let now = out.now();
        let alive = self.nodes.iter().filter(|health| health.is_alive(now)).count();
        out.cite(
            &MONITOR_NODES,
            facts![heard = alive, all = self.nodes.len(), grace = GRACE_PERIOD],
        );

        for health in &self.nodes {
            // Until the cache shows the last write for a node, a check would only repeat it.
            if informer.is_settled(&health.node.id) {
                check_node(health, alive > 0, informer, out);
            }
        }
    }
}

/// Takes the next step for one node. An unresponsive node is first marked as Unknown, then tainted,
/// and finally loses its pods. `health.since` is when the node or its Lease last changed.
fn check_node(health: &Health, is_any_alive: bool, informer: &mut Informer, out: &mut Outbox) {
    let node = &health.node;
    let name = Text(&node.id.name);

    // The node has stopped renewing its Lease. The controller cannot tell a crash from a partition,
    // so the status is Unknown. The grace period allows for a few lost renewals. In this model,
    // `Ready(false)` stands for Unknown, and Lease renewals are a kubelet's only regular heartbeat:
    // it updates the node only to register it or to mark it as ready again.
    if node.is_ready && !health.is_alive(out.now()) {
        out.cite(&GIVE_UP_NODE, facts![node = name, grace = GRACE_PERIOD]);
        informer.update(node, Change::Ready(false), out);
        return;
    }

    // A taint leads to eviction, so it is removed once the node is ready again. If no node is
    // alive, the fault is more likely in the control plane, and the pods would have nowhere to go.
    let needs_taint = !node.is_ready && is_any_alive;
    if node.is_tainted != needs_taint {
        // Adding and removing the taint are the same kind of write, but cite different rules.
        if needs_taint {
            out.cite(&TAINT, facts![node = name]);
        } else {
            let reason = match node.is_ready {
                true => tr!("The node is ready again"),
                false => tr!("No node is alive, so the fault is more likely in the control plane"),
            };
            out.cite(&UNTAINT, facts![node = name, reason]);
        }
        informer.update(node, Change::Taint(needs_taint), out);
        return;
    }

    // Pods tolerate the taint for a while, so that a short outage does not move them. Deleting them
    // makes their ReplicaSet create replacements, although the old containers may still run.
    if node.is_tainted && out.now() >= health.since + TOLERATION {
        // `settled` leaves out the pods whose last write the cache does not show yet, because
        // deleting them again would only repeat that write.
        for pod in informer.settled(Kind::Pod).pods(&|pod| pod.node == node.id.name) {
            out.cite(&EVICT, facts![pod = Text(&pod.id), node = name, toleration = TOLERATION]);
            informer.update(&pod, Change::Delete, out);
        }
    }
}

/// Marks the pods on unresponsive nodes as not ready.
fn mark_pods_not_ready(informer: &mut Informer, out: &mut Outbox) {
    // `settled` leaves out the pods whose last write the cache does not show yet.
    for pod in informer.settled(Kind::Pod).pods(&|pod| pod.is_ready) {
        // A pod's status normally comes from its kubelet. If that kubelet is unreachable, the pod
        // would look ready until it is evicted, so the node controller corrects the status.
        let node = informer.cache.get(&Kind::Node.named(&pod.node));
        if node.is_some_and(|node| !node.is_ready) {
            out.cite(&MARK_NOT_READY, facts![pod = Text(&pod.id), node = Text(&pod.node)]);
            informer.update(&pod, Change::Ready(false), out);
        }
    }
}

/// Gives each Deployment one ReplicaSet with the same name and the same number of replicas.
fn sync_deployments(informer: &mut Informer, out: &mut Outbox) {
    // `settled` leaves out the Deployments whose last write the cache does not show yet, because
    // reconciling them again would repeat that write.
    for deployment in informer.settled(Kind::Deployment).items {
        let name = &deployment.id.name;
        let replicas = deployment.replicas;
        let id = Kind::ReplicaSet.named(name);

        let verb = match informer.cache.get(&id) {
            None => Verb::Create(Object { replicas, ..Object::owned_by(id, &deployment) }),

            // This ReplicaSet belongs to an earlier Deployment with the same name. The garbage
            // collector has to delete it first.
            Some(set) if !set.owner.is_empty() && !set.is_owned_by(&deployment) => continue,

            // The update specifies the cached version, so it fails if the cache is stale.
            Some(set) if set.replicas != replicas => {
                Verb::Update(id, Change::Scale(replicas), Some(set.version))
            }

            // The actual state already matches the desired state.
            Some(_) => continue,
        };

        out.cite(&SYNC_DEPLOYMENT, facts![name = Text(name), replicas]);
        informer.write(&deployment.id, verb, out);
    }
}

/// Creates or deletes pods until each ReplicaSet has the desired number.
fn sync_replica_sets(informer: &mut Informer, out: &mut Outbox) {
    // `settled` leaves out the ReplicaSets whose last writes the cache does not show yet. Counting
    // their pods now would create or delete too many.
    for set in informer.settled(Kind::ReplicaSet).items {
        let name = Text(&set.id.name);
        let wanted = set.replicas as usize;

        // `pods` leaves out the pods that are being deleted, so a pod that is stuck on an
        // unreachable node does not hold up its replacement.
        let pods = informer.cache.pods(&|pod| pod.is_owned_by(&set));
        let seen = pods.len();

        // A new pod has no node, which the scheduler picks. The API server completes its name.
        if seen < wanted {
            let missing = More(wanted - seen, "pod");
            out.cite(&CREATE_PODS, facts![pods = missing, name, wanted, seen]);
            for _ in seen..wanted {
                let pod = Object::owned_by(Kind::Pod.named(&format!("{}-", set.id.name)), &set);
                informer.write(&set.id, Verb::Create(pod), out);
            }
        }

        // `surplus` picks the pods whose loss disrupts the least: first those without a node, then
        // those that are pending, and then those that are not ready.
        for pod in surplus(&pods, wanted) {
            out.cite(&DELETE_POD, facts![pod = Text(&pod.id), name, wanted, seen]);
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

/// Deletes the objects whose owner is gone. Deleting a Deployment removes only that object, so its
/// ReplicaSet and then its pods would otherwise stay forever.
fn collect_garbage(informer: &mut Informer, out: &mut Outbox) {
    for kind in [Kind::ReplicaSet, Kind::Pod] {
        // `settled` leaves out the objects whose last write the cache does not show yet.
        for object in informer.settled(kind).items {
            // This pod has already been deleted, and only waits for its kubelet to stop it.
            if object.is_deleting {
                continue;
            }

            // Owners are matched by UID, so a new object with the owner's name does not count.
            if let Some(owner) = informer.cache.missing_owner(&object) {
                out.cite(&COLLECT_GARBAGE, facts![object = Text(&object.id), owner = Text(&owner)]);
                informer.update(&object, Change::Delete, out);
            }
        }
    }
}
