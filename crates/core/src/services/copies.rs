//! Each server's copy of a service's data, in terms that fit both znodes and keys, and what the clients know about that data.

use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::sort::sort_by_number;
use quorarium_engine::protocol::time::Micros;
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

    /// The keys, starting with the one that has changed last, and the servers that would still give a client other answers.
    pub(crate) fn outcomes(&self) -> Vec<Outcome> {
        let mut items = Vec::from_iter(&self.committed);
        sort_by_number(&mut items, |item| u64::MAX - item.changed);
        let key = |item: &Item| Outcome::Key { key: item.key.clone(), value: item.value.clone() };
        let mut all = Vec::from_iter(items.into_iter().map(key));

        let versions = |items: &[Item]| Vec::from_iter(items.iter().map(|item| item.changed));
        let stale =
            self.servers.iter().filter(|copy| versions(&copy.items) != versions(&self.committed));
        let stale: NodeSet = stale.map(|copy| copy.server).collect();
        if !stale.is_empty() {
            all.push(Outcome::StaleCopies(stale));
        }
        all
    }
}
