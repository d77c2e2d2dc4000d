//! The kubelet, which is the only component that knows what is really running. Containers never crash here, so it acts only
//! on events from the API server.

use super::api::{Change, Response, Status, Verb};
use super::election::renewal;
use super::informer::Informer;
use super::object::{Kind, Object};
use super::rules::*;
use crate::language::tr;
use crate::protocol::fact::facts;
use crate::protocol::time::Micros;
use crate::services::contract::Text;
use crate::services::etcd::{Outbox, Timer};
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
    pub fn reconcile(&mut self, informer: &mut Informer, out: &mut Outbox) {
        report_ready(informer, out);
        while let Some(place) = self
            .running
            .iter()
            .position(|pod| informer.cache.get(&pod.id).is_none_or(|it| it.is_deleting))
        {
            out.cite(&STOP_CONTAINER, facts![pod = Text(&self.running.remove(place).id)]);
        }
        // The node controller would mark a pod as not ready again, until the node itself is ready.
        let is_ready =
            informer.cache.get(&Kind::Node.named(out.name())).is_some_and(|it| it.is_ready);
        for pod in informer.settled(Kind::Pod).items {
            if pod.is_deleting {
                out.cite(&REPORT, facts![object = Text(&pod.id), state = tr!("stopped")]);
                informer.update(&pod, Change::Remove, out);
            } else if !self.runs(&pod) {
                out.keep_timer(Timer::Work, START);
            } else if !pod.is_ready && is_ready {
                out.cite(&REPORT, facts![object = Text(&pod.id), state = "Running"]);
                informer.update(&pod, Change::Ready(true), out);
            }
        }
    }

    fn runs(&self, pod: &Object) -> bool {
        self.running.iter().any(|known| known.id == pod.id)
    }

    pub fn start_containers(&mut self, informer: &Informer, out: &mut Outbox) {
        for pod in informer.cache.pods(&|pod| !self.runs(pod)) {
            out.cite(&START_CONTAINER, facts![pod = Text(&pod.id)]);
            self.running.push(pod);
        }
    }

    pub fn renew(&mut self, version: Option<u64>, informer: &mut Informer, out: &mut Outbox) {
        self.renewal =
            Some(informer.ask(renewal(&Kind::Lease.named(out.name()), version, out), out));
    }

    pub fn on_reply(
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
