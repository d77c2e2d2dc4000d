//! The resource that a lock protects. It is outside the cluster, and knows only what clients write to it.

use super::Token;
use super::rules::{FENCE, TAKE_WRITE};
use crate::services::contract::{Derived, Outbox, Service, Text, list};
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::options::{OptionKind, OptionSpec};
use quorarium_engine::protocol::service::Program;
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::translation::{msg, tr};
use std::rc::Rc;

/// Whether the resource checks fencing tokens.
pub(crate) static FENCING: OptionSpec = OptionSpec {
    name: "fencing",
    kind: OptionKind::Switch,
    default: "off",
    description: "Whether the resource rejects a write whose fencing token is lower than a token that it has already accepted.",
};

/// Its name, and its role.
pub const NAME: &str = "resource";

/// The resource's node, if an option is the resource's own.
pub(crate) fn set_by(option: &str, cluster: &Cluster) -> Option<NodeId> {
    cluster.node(NAME).filter(|_| option == FENCING.name)
}

/// What the resource does, as a sentence, if this is its program.
pub(crate) fn activity(program: &Program) -> Option<&'static str> {
    (program.role == NAME)
        .then_some(msg!("This resource stores the writes that the lock protects."))
}

/// The resource's program, which is connected only to these clients.
pub const fn program(clients: &'static Program) -> Program {
    Program {
        role: NAME,
        name: NAME,
        plural: "",
        usual: 1,
        most: 1,
        server: Some(clients),
        commands: &[],
        workloads: &[],
    }
}

/// Its node.
pub fn node(cluster: &Cluster) -> NodeId {
    cluster.node(NAME).unwrap_or_default()
}

/// A write by a client that believed that it held a lock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    pub lock: Rc<str>,
    pub token: Token,
}

/// A write that has arrived.
#[derive(Clone, Hash)]
pub struct Arrival {
    pub client: NodeId,
    name: Rc<str>,
    pub write: Write,
    /// True if fencing was on.
    pub is_checked: bool,
    pub is_taken: bool,
}

/// The resource, represented by all writes that have arrived.
#[derive(Clone, Default)]
pub struct Resource(pub SharedVec<Arrival>);

impl Resource {
    /// Accepts or rejects a client's write. The resource cannot ask who holds the lock, so the
    /// write's fencing token is all that it can check.
    pub(crate) fn on_write<S: Service>(
        &mut self,
        client: NodeId,
        write: Write,
        out: &mut Outbox<S>,
    ) {
        let is_checked = out.is_on(&FENCING);
        let token = Text(&write.token);

        // The tokens of all clients count. With the rule off, a client is compared only with
        // itself, so the resource never notices that another client has taken over the lock.
        let counts = |it: &&Arrival| it.client == client || out.enforces(&FENCE);
        let highest = self.taken(&write.lock).filter(counts).map(|it| it.write.token).max();

        // Each new holder gets a higher token. A lower one therefore comes from a former holder,
        // perhaps one that was paused, and its write could overwrite its successor's work.
        let higher = highest.filter(|highest| is_checked && *highest > write.token);
        if let Some(highest) = higher {
            out.cite(&FENCE, facts![client, token, highest = Text(&highest)]);
        } else {
            let reason = match is_checked {
                false => tr!("Fencing is off"),
                true if out.enforces(&FENCE) => tr!("It has accepted no write with a higher token"),
                true => tr!(
                    "With the rule off, it compares the token only with this client's earlier ones"
                ),
            };
            out.cite(&TAKE_WRITE, facts![client, token, reason]);
        }

        let name = out.cluster().name(client).into();
        self.0.push(Arrival { client, name, write, is_checked, is_taken: higher.is_none() });
    }

    /// The writes that it has accepted under a lock.
    pub fn taken(&self, lock: &str) -> impl Iterator<Item = &Arrival> {
        self.0.iter().filter(move |it| it.is_taken && *it.write.lock == *lock)
    }

    /// Shows the variables: the clients whose writes it has accepted, and those whose writes it has rejected.
    pub fn inspect(&self, see: &mut dyn Inspect) {
        see.group(msg!("On the resource"));
        for (name, is_taken) in [("writes", true), ("refused", false)] {
            let those = || self.0.iter().filter(|it| it.is_taken == is_taken);
            let names = || list(&mut those().map(|it| it.name.to_string()));
            see.variable(name, &Derived::of(&those().count(), &names));
        }
    }

    /// What it did last.
    pub(crate) fn doing(&self) -> String {
        self.0.last().map_or_else(String::new, |last| match last.is_taken {
            true => tr!("{client}'s write accepted", client = last.name),
            false => tr!("{client}'s write rejected", client = last.name),
        })
    }
}
