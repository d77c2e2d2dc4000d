//! The reconciliation loop that controller managers, schedulers and kubelets share. After any event, each component
//! examines its cached objects again.

use super::api::Selector;
use super::controllers::Controllers;
use super::election::Election;
use super::informer::Informer;
use super::kubelet::Kubelet;
use super::object::{Object, Objects};
use super::scheduler::Scheduler;
use super::{CONTROLLERS, SCHEDULER};
use crate::services::contract::{Derived, list};
use crate::services::etcd::calls::Calls;
use crate::services::etcd::message::Message;
use crate::services::etcd::{Outbox, Process, Timer};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::service::Program;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::msg;
use std::rc::Rc;

/// A component.
#[derive(Clone)]
pub struct Component {
    informer: Informer,
    role: Role,
}

#[derive(Clone)]
enum Role {
    Controllers(Election, Controllers),
    Scheduler(Election, Scheduler),
    Kubelet(Kubelet),
}

impl Component {
    /// Components start one after another, so that the first of each kind is the first to request its Lease.
    pub(crate) fn start(program: &Program, out: &mut Outbox) -> Component {
        let delay =
            Micros::from_millis(10 * (out.me.index() - out.cluster().founders().len()) as u64);
        out.set_timer(Timer::Retry, delay);
        out.set_timer(Timer::Renew, delay);
        let (selector, role) = if *program == CONTROLLERS {
            (
                Selector::Controlled,
                Role::Controllers(Election::new("kube-controller-manager"), Controllers::default()),
            )
        } else if *program == SCHEDULER {
            (
                Selector::Scheduled,
                Role::Scheduler(Election::new("kube-scheduler"), Scheduler::default()),
            )
        } else {
            (Selector::OnNode(out.name().into()), Role::Kubelet(Kubelet::default()))
        };
        Component { informer: Informer::new(selector, out), role }
    }

    fn reconcile(&mut self, out: &mut Outbox) {
        let informer = &mut self.informer;
        match &mut self.role {
            // A standby discards its state, so it measures the nodes' silence from when it next becomes the leader.
            Role::Controllers(election, controllers) if !election.leads => {
                *controllers = Controllers::default()
            }
            Role::Scheduler(election, scheduler) if !election.leads => {
                *scheduler = Scheduler::default()
            }
            _ if !informer.is_watching() => {}
            Role::Controllers(_, controllers) => controllers.reconcile(informer, out),
            Role::Scheduler(_, scheduler) => scheduler.choose(informer, out),
            Role::Kubelet(kubelet) => kubelet.reconcile(informer, out),
        }
    }

    /// Its cached objects, and the selector for the objects that it should have.
    pub fn cached(&self) -> (&Objects, &Selector) {
        (&self.informer.cache, &self.informer.selector)
    }

    /// The API server that it sends requests to.
    pub fn server(&self) -> NodeId {
        self.informer.calls.server
    }

    /// Whether it believes that it holds its Lease, or `None` for a kubelet.
    pub fn leads(&self) -> Option<bool> {
        match &self.role {
            Role::Controllers(election, _) | Role::Scheduler(election, _) => Some(election.leads),
            Role::Kubelet(_) => None,
        }
    }

    /// The pods whose containers run here.
    pub fn containers(&self) -> &[Rc<Object>] {
        if let Role::Kubelet(kubelet) = &self.role { &kubelet.running } else { &[] }
    }

    pub(crate) fn inspect(&self, see: &mut dyn Inspect) {
        let cache = &self.informer.cache;
        see.group(msg!("On components"));
        match &self.role {
            Role::Controllers(election, _) => see.variable("leads", &election.leads),
            Role::Scheduler(election, _) => see.variable("schedules", &election.leads),
            Role::Kubelet(Kubelet { running, .. }) => {
                see.variable(
                    "running",
                    &Derived::of(running, &|| {
                        list(&mut running.iter().map(|pod| pod.id.name.to_string()))
                    }),
                );
            }
        }
        see.variable("server", &self.server());
        see.variable("cache", &(cache.revision > 0).then_some(cache.revision));
        see.variable("objects", &Derived::of(&cache.revision, &|| cache.value()));
    }
}

impl Process for Component {
    fn on_message(&mut self, _from: NodeId, message: Message, out: &mut Outbox) {
        let informer = &mut self.informer;
        match message {
            Message::ApiEvent(number, event) => informer.on_event(number, &event, out),
            Message::ApiReply(number, response) => {
                informer.on_reply(number, &response, out);
                match &mut self.role {
                    Role::Controllers(election, _) | Role::Scheduler(election, _) => {
                        election.on_reply(number, &response, &mut informer.calls, out)
                    }
                    Role::Kubelet(kubelet) => kubelet.on_reply(number, &response, informer, out),
                }
            }
            _ => {}
        }
        self.reconcile(out);
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox) {
        let informer = &mut self.informer;
        match (timer, &mut self.role) {
            (Timer::Retry, _) => informer.retry(out),
            (Timer::Renew, Role::Kubelet(kubelet)) => kubelet.renew(None, informer, out),
            (Timer::Renew, Role::Controllers(election, _) | Role::Scheduler(election, _)) => {
                election.attempt(&mut informer.calls, out)
            }
            (
                Timer::RenewDeadline,
                Role::Controllers(election, _) | Role::Scheduler(election, _),
            ) => election.on_deadline(out),
            (Timer::Work, Role::Controllers(election, controllers)) if election.leads => {
                controllers.monitor_nodes(informer, out)
            }
            (Timer::Work, Role::Scheduler(_, scheduler)) => scheduler.bind(informer, out),
            (Timer::Work, Role::Kubelet(kubelet)) => kubelet.start_containers(informer, out),
            _ => {}
        }
        self.reconcile(out);
    }

    fn calls(&mut self) -> Option<&mut Calls> {
        Some(&mut self.informer.calls)
    }
}
