//! Each server's copy of a service's data, in terms that fit both znodes and keys, and what the clients know about that data.

use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::translation::tr;
use std::rc::Rc;

#[derive(Default)]
pub struct Copies {
    /// The items after all committed writes.
    pub(crate) committed: Vec<Item>,
    /// The copies of the running servers.
    pub(crate) servers: Vec<ServerCopy>,
    pub(crate) readers: Vec<RunningClient>,
    /// The path under which the clients keep their own items, such as a lock's queue.
    pub(crate) queue: String,
    /// The kind of message that tells a client that its watch has fired.
    pub(crate) event_kind: &'static str,
    /// The command that only waits for earlier writes, if the service has one.
    pub(crate) barrier: &'static str,
}

pub(crate) struct ServerCopy {
    pub server: NodeId,
    /// How far the copy has come, if clients can see that.
    pub revision: Option<u64>,
    pub items: Vec<Item>,
}

/// A znode or a key.
pub(crate) struct Item {
    pub key: Rc<str>,
    pub value: Rc<str>,
    /// A number that grows with every write, and that names the one that changed this item last.
    pub changed: u64,
    pub detail: Detail,
}

/// What matters most about an item, apart from its value.
#[derive(Clone, Copy)]
pub(crate) enum Detail {
    None,
    /// The number of times that it was set.
    Version(u64),
    /// It lasts as long as this client's session.
    Owner(NodeId),
    /// It lasts as long as a lease. Only a leader knows how much of the time to live is left.
    Lease {
        ttl: Micros,
        left: Option<Micros>,
    },
}

/// A running client.
pub(crate) struct RunningClient {
    pub client: NodeId,
    /// The server that it talks to.
    pub server: Option<NodeId>,
    pub is_watching: bool,
    /// The request that has to complete before its last one can.
    pub earlier_request: Option<String>,
    /// The number of watch events that it has received, and the last of them in a word.
    pub events: usize,
    pub last_event: String,
}

impl Copies {
    pub(crate) fn reader(&self, node: usize) -> Option<&RunningClient> {
        self.readers.iter().find(|reader| reader.client.index() == node)
    }

    /// What a client finds under the key that has changed last, and which servers would still give it another answer.
    pub(crate) fn outcome(&self, cluster: &Cluster) -> Outcome {
        let latest = self.committed.iter().max_by_key(|item| item.changed);
        let lingering = || self.servers.iter().find_map(|copy| copy.items.first());
        let Some(key) = latest.or_else(lingering).map(|item| &item.key) else {
            return Outcome::new(tr!("No key is left.")).or_still("");
        };

        let changed = |items: &[Item]| Some(items.iter().find(|item| item.key == *key)?.changed);
        let stale =
            self.servers.iter().filter(|copy| changed(&copy.items) != changed(&self.committed));
        let stale = Vec::from_iter(stale.map(|copy| copy.server));
        let reason = match stale.is_empty() {
            true => String::new(),
            false => tr!(
                "The copy on {servers} is out of date, so a read there can be stale.",
                servers = cluster.translated_list(stale.into_iter())
            ),
        };

        let outcome = match latest.map(|item| &*item.value) {
            None => Outcome::new(tr!("{key} has been deleted.", key)),
            Some("") => {
                Outcome::new(tr!("{key} exists.", key)).or_still(tr!("{key} still exists.", key))
            }
            Some(value) => Outcome::new(tr!("The value of {key} is {value}.", key, value))
                .or_still(tr!("The value of {key} is still {value}.", key, value)),
        };
        outcome.because(reason)
    }
}
