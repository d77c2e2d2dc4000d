//! The parts of Kubernetes that a `kubectl apply` passes through.
//!
//! Only an API server talks to etcd, and all other components talk only to an API server. No component gives orders to
//! another: each compares the desired state with the actual state, makes one write, and may be restarted at any time. Long
//! durations are a tenth of the real ones.

pub(crate) mod api;
mod api_server;
mod component;
mod controllers;
mod election;
mod informer;
pub(crate) mod kubectl;
mod kubelet;
pub(super) mod moments;
pub(crate) mod object;
mod rules;
mod scheduler;
pub(crate) mod status;
mod watch_cache;

pub use api_server::ApiServer;
pub use component::Component;
pub(super) use controllers::EVICTION;
pub use kubectl::Kubectl;
pub use rules::RULES;

use quorarium_engine::protocol::service::Program;
use quorarium_engine::translation::{msg, tr};

/// All kinds of components, in the order of their nodes.
pub const COMPONENTS: &[&Program] = &[&KUBECTL, &API_SERVER, &CONTROLLERS, &SCHEDULER, &KUBELET];

const fn component(role: &'static str, name: &'static str, plural: &'static str) -> Program {
    Program {
        role,
        name,
        plural,
        usual: 1,
        most: 3,
        server: Some(&API_SERVER),
        commands: &[],
        workloads: &[],
    }
}

/// The command line.
pub static KUBECTL: Program = Program {
    most: 1,
    commands: &[
        "apply web replicas={number}",
        "get pods",
        "get pods rv=0",
        "get nodes",
        "create db replicas={number}",
        "replace web replicas={number} at={revision}",
        "delete db",
    ],
    ..component("kubectl", "kubectl", "")
};
/// The API server.
pub static API_SERVER: Program = Program { server: None, ..component("api-server", "api", "apis") };
/// The controller manager.
pub static CONTROLLERS: Program = component("controllers", "cm", "controllers");
/// The scheduler.
pub static SCHEDULER: Program = component("scheduler", "s", "schedulers");
/// The kubelet, and its node.
pub static KUBELET: Program = Program { usual: 2, most: 5, ..component("kubelet", "n", "nodes") };

/// What a component does, as a sentence about `{name}`. `doing` is the label of its node.
pub(crate) fn activity(program: &Program, doing: &str) -> Option<&'static str> {
    let sentences = [
        msg!("{name} sends your commands to the API server."),
        msg!("{name} reads and writes etcd for the other components."),
        msg!("{name} creates and deletes pods until there are as many as desired."),
        msg!("{name} assigns each new pod to a machine."),
        msg!("{name} runs the pods that are assigned to it."),
    ];
    let index = COMPONENTS.iter().position(|component| *component == program)?;
    Some(if doing == tr!("standby") { msg!("{name} is on standby.") } else { sentences[index] })
}
