//! The scheduler: it chooses a node for each pod that has none, and binds the pod in a later step.

use super::api::{Change, Verb};
use super::informer::Informer;
use super::object::{Kind, Object, Objects};
use super::rules::*;
use crate::services::contract::Text;
use crate::services::etcd::{Outbox, Timer};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::time::Micros;
use std::rc::Rc;

/// The time from a choice to its binding.
const BINDING: Micros = Micros::from_millis(1);

#[derive(Clone, Default)]
pub struct Scheduler {
    /// Pods with the nodes that it has chosen, until its cache shows them bound. They count as if
    /// they were.
    assumed: Objects,
}

impl Scheduler {
    /// Picks a node for each pod that has none.
    pub fn choose(&mut self, informer: &Informer, out: &mut Outbox) {
        let cache = &informer.cache;

        // `assumed` has the choices that the cache does not show yet. A choice is dropped once its
        // pod is bound or gone, so that no pod is counted twice.
        self.assumed =
            self.assumed.select(&|pod| cache.get(&pod.id).is_some_and(|it| it.node.is_empty()));

        // A node that is not ready might never start a pod, and a tainted one would lose it again.
        let nodes =
            cache.select(&|it| it.id.kind == Kind::Node && it.is_ready && !it.is_tainted).items;

        for pod in cache.pods(&|pod| pod.node.is_empty() && self.assumed.get(&pod.id).is_none()) {
            // Assumed pods count too, or a batch of new pods would all go to the same node.
            let load = |node: &&Rc<Object>| {
                let is_there = |pod: &Object| pod.node == node.id.name;
                cache.pods(&is_there).len() + self.assumed.pods(&is_there).len()
            };

            // If no node is available, the pods stay pending.
            let Some(node) = nodes.iter().min_by_key(load) else { break };
            out.cite(&CHOOSE_NODE, facts![node = Text(&node.id.name), pod = Text(&pod.id)]);
            self.assumed.items.push(Rc::new(Change::Bind(node.id.name.clone()).of(&pod)));
        }

        // The timer sends the bindings that have not been sent yet, or have failed.
        if self.assumed.items.iter().any(|pod| informer.is_settled(&pod.id)) {
            out.keep_timer(Timer::Work, BINDING);
        }
    }

    /// Writes each chosen node to its Pod object. The node's kubelet learns of the binding from its
    /// own watch, so the decision survives a crash of the scheduler or of the kubelet.
    pub fn bind(&self, informer: &mut Informer, out: &mut Outbox) {
        // A pod is not settled while an earlier binding is outstanding, so none is sent twice.
        for pod in self.assumed.pods(&|pod| informer.is_settled(&pod.id)) {
            out.cite(&BIND, facts![node = Text(&pod.node), pod = Text(&pod.id)]);

            // No resourceVersion is needed, because the API server rejects a second binding.
            let binding = Verb::Update(pod.id.clone(), Change::Bind(pod.node.clone()), None);
            informer.write(&pod.id, binding, out);
        }
    }
}
