//! The desired state, the state in etcd and the actual state of Kubernetes, which only an outside observer can compare.

use super::object::{Kind, Object, Objects};
use crate::services::contract::{Nodes, table};
use crate::services::etcd::Etcd;
use crate::services::etcd::store::Store;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::tr;
use std::rc::Rc;

/// The status of the whole cluster.
pub struct ClusterStatus {
    /// The objects that are committed.
    pub objects: Objects,
    /// The pods whose containers run.
    pub containers: Objects,
}

impl ClusterStatus {
    /// Collects the status from etcd's committed store and from the kubelets.
    pub fn new(committed: &Store, nodes: &Nodes<Etcd>) -> ClusterStatus {
        let mut containers = Objects::default();
        for (_, process) in nodes.all() {
            if let Etcd::Component(component) = process {
                containers.items.extend_from_slice(component.containers());
            }
        }
        ClusterStatus {
            objects: Objects::decode(committed.revision(), &committed.keys),
            containers,
        }
    }

    /// The total number of replicas that the Deployments ask for.
    pub(crate) fn desired(&self) -> usize {
        self.objects.of(Kind::Deployment).iter().map(|it| it.replicas as usize).sum()
    }

    /// The number of running containers.
    pub fn running(&self) -> usize {
        self.containers.items.len()
    }

    /// A summary such as "2 pods desired, 0 running".
    pub fn summary(&self) -> String {
        let (desired, running) = (self.desired(), self.running());
        match desired {
            1 => tr!("1 pod desired, {running} running", running),
            _ => tr!("{desired} pods desired, {running} running", desired, running),
        }
    }

    /// True if exactly the desired pods are running, etcd records that, and all nodes are ready.
    pub(crate) fn is_converged(&self) -> bool {
        let is_right = |it: &Rc<Object>| match it.id.kind {
            Kind::Deployment => {
                self.objects.pods(&|pod| pod.owner == it.id.name).len() as u64 == it.replicas
            }
            Kind::Pod => it.is_ready && self.containers.get(&it.id).is_some(),
            Kind::Node => it.is_ready && !it.is_tainted,
            Kind::ReplicaSet | Kind::Lease => true,
        };
        let has_orphan =
            self.objects.items.iter().any(|it| self.objects.missing_owner(it).is_some());
        !has_orphan && self.running() == self.desired() && self.objects.items.iter().all(is_right)
    }

    /// The tables that conditions can read, keyed by Deployment (including deleted ones) or by node.
    pub(crate) fn globals(&self, deleted: &Objects) -> Vec<(&'static str, Value)> {
        let by_name = |kind, value: &dyn Fn(&Object) -> Value| {
            table(&mut self.objects.of(kind).iter().map(|it| (it.id.name.to_string(), value(it))))
        };
        let by_owner = |pods: &Objects| {
            let all = [self.objects.of(Kind::Deployment), deleted.items.clone()].concat();
            table(&mut all.iter().map(|it| {
                let name = &it.id.name;
                (name.to_string(), Value::Number(pods.pods(&|pod| pod.owner == *name).len() as i64))
            }))
        };
        vec![
            ("replicas", by_name(Kind::Deployment, &|it| Value::Number(it.replicas as i64))),
            ("pods", by_owner(&self.objects)),
            ("running", by_owner(&self.containers)),
            ("nodes", by_name(Kind::Node, &|it| Value::from_text(it.phase()))),
        ]
    }
}
