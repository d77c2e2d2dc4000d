//! The kubelet, which is the only component that knows what is really running. Containers never crash here, so it acts only
//! on events from the API server.

use super::api::{Change, Response, Status, Verb};
use super::election::renewal;
use super::informer::Informer;
use super::object::{Kind, Object};
use super::rules::*;
use crate::services::contract::Text;
use crate::services::etcd::{Outbox, Timer};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use std::rc::Rc;

/// 10 s in Kubernetes.
const RENEW_PERIOD: Micros = Micros::from_millis(1_000);
/// The time that a container takes to start.
const START: Micros = Micros::from_millis(5);

#[derive(Clone, Default)]
pub struct Kubelet {
    /// The pods whose containers run.
    pub running: Vec<Rc<Object>>,
    /// The call that renews its Lease.
    renewal: Option<u64>,
}

impl Kubelet {
    pub(crate) fn reconcile(&mut self, informer: &mut Informer, out: &mut Outbox) {
        report_ready(informer, out);
        self.stop_containers(informer, out);
        self.report_pods(informer, out);
    }

    /// Stops the containers whose pods are marked for deletion, or are gone from the cache.
    ///
    /// Only the cache decides. If the API server is unreachable, the cache stays as it is, so an
    /// outage of the control plane stops no container.
    fn stop_containers(&mut self, informer: &Informer, out: &mut Outbox) {
        let is_deleted =
            |pod: &Rc<Object>| informer.cache.get(&pod.id).is_none_or(|it| it.is_deleting);

        while let Some(index) = self.running.iter().position(is_deleted) {
            let pod = self.running.remove(index);
            let reason = match informer.cache.get(&pod.id) {
                Some(_) => tr!("It has learned that the pod is being deleted"),
                None => tr!("The pod is no longer among those that are bound to it"),
            };
            out.cite(&STOP_CONTAINER, facts![pod = Text(&pod.id), reason]);
        }
    }

    /// Reports each pod whose stored status differs from its actual state. Only the kubelet knows
    /// what is really running on its node. It reports the node's own status in the same way.
    fn report_pods(&self, informer: &mut Informer, out: &mut Outbox) {
        let node = informer.cache.get(&Kind::Node.named(out.name()));
        let is_node_ready = node.is_some_and(|node| node.is_ready);

        // `settled` leaves out the pods whose last report the cache does not show yet.
        for pod in informer.settled(Kind::Pod).items {
            if pod.is_deleting {
                // The container has been stopped, so the Pod object can finally be removed.
                out.cite(&REPORT, facts![object = Text(&pod.id), state = tr!("stopped")]);
                informer.update(&pod, Change::Remove, out);
            } else if !self.runs(&pod) {
                // There is nothing to report until this timer has started the container.
                out.keep_timer(Timer::Work, START);
            } else if !pod.is_ready && is_node_ready {
                // The node must be ready first, or the node controller would undo this report.
                out.cite(&REPORT, facts![object = Text(&pod.id), state = "Running"]);
                informer.update(&pod, Change::Ready(true), out);
            }
        }
    }

    fn runs(&self, pod: &Object) -> bool {
        self.running.iter().any(|known| known.id == pod.id)
    }

    /// Starts a container for each pod that should run here but does not. No component tells the
    /// kubelet to do so: it learns of a binding from its watch.
    pub(crate) fn start_containers(&mut self, informer: &Informer, out: &mut Outbox) {
        // A kubelet's cache has only the pods that are bound to its node, and `pods` leaves out
        // those that are being deleted.
        for pod in informer.cache.pods(&|pod| !self.runs(pod)) {
            out.cite(&START_CONTAINER, facts![pod = Text(&pod.id)]);
            self.running.push(pod);
        }
    }

    pub fn renew(&mut self, version: Option<u64>, informer: &mut Informer, out: &mut Outbox) {
        self.renewal =
            Some(informer.ask(renewal(&Kind::Lease.named(out.name()), version, out), out));
    }

    pub(crate) fn on_reply(
        &mut self,
        number: u64,
        response: &Response,
        informer: &mut Informer,
        out: &mut Outbox,
    ) {
        if self.renewal != Some(number) {
            return;
        }
        match response {
            Ok(found) => out.cite(&HOLD_LEASE, facts![lease = Text(&found.items[0].id)]),
            Err(Status::NotFound) => return self.renew(Some(0), informer, out),
            Err(status) => out.cite(&BACK_OFF, facts![error = status.reason()]),
        }
        out.set_timer(Timer::Renew, RENEW_PERIOD);
    }
}

/// Registers its node, or marks the node as ready again if it was marked as not ready.
fn report_ready(informer: &mut Informer, out: &mut Outbox) {
    let id = Kind::Node.named(out.name());
    let verb = match informer.cache.get(&id) {
        _ if !informer.is_settled(&id) => return,
        Some(node) if node.is_ready => return,
        Some(_) => Verb::Update(id.clone(), Change::Ready(true), None),
        None => Verb::Create(Object { is_ready: true, ..Object::new(id.clone()) }),
    };
    out.cite(&REPORT, facts![object = Text(&id), state = "Ready"]);
    informer.write(&id, verb, out);
}
