//! Each server's copy of the znodes, for the picture.

use super::ZooKeeper;
use super::invariants::{Ghost, Nodes};
use super::tree::{Tree, Znode};
use crate::services::copies::{Copies, Detail, Item, RunningClient, ServerCopy};
use crate::services::recipe::Kind;
use quorarium_engine::protocol::cluster::Cluster;

pub(super) fn copies(ghost: &Ghost, nodes: &Nodes, queue: &str) -> Copies {
    let cluster = nodes.witness.cluster();
    let mut copies = Copies {
        committed: items(&ghost.tree, cluster),
        queue: queue.to_string(),
        event_kind: "Event",
        barrier: "sync",
        ..Copies::default()
    };

    for (node, process) in nodes.all() {
        match process {
            ZooKeeper::Server(server) => {
                let items = items(&server.tree, cluster);
                copies.servers.push(ServerCopy { server: node, revision: None, items });
            }
            ZooKeeper::Client(client) => {
                // A list of services is worth showing even when it is empty.
                if let Some(recipe) = client.program.recipe()
                    && recipe.kind == Kind::Discover
                    && queue.is_empty()
                {
                    copies.queue = recipe.path.to_string();
                }

                let handle = client.handle.as_ref().filter(|handle| !handle.is_over());
                copies.readers.push(RunningClient {
                    client: node,
                    server: handle.map(|handle| handle.server),
                    is_watching: handle.is_some_and(|handle| !handle.watches.0.is_empty()),
                    earlier_request: match handle.map(|handle| &handle.pending[..]) {
                        Some([(_, first), _, ..]) => Some(first.request.to_string()),
                        _ => None,
                    },
                    events: client.events.len(),
                    last_event: client.events.last().map_or("", |event| event.word()).to_string(),
                });
            }
            _ => {}
        }
    }
    copies
}

/// The znodes, except for those that are only the parents of others.
fn items(tree: &Tree, cluster: &Cluster) -> Vec<Item> {
    let is_folder = |node: &Znode| {
        &*node.path == "/" || (node.data.is_empty() && tree.children(&node.path).next().is_some())
    };
    let item = |node: &Znode| Item {
        key: node.path.clone(),
        value: node.data.clone(),
        changed: node.mzxid.epoch << 32 | node.mzxid.counter,
        detail: match node.owner.and_then(|session| cluster.client(session.client)) {
            Some(client) => Detail::Owner(client),
            None if node.version > 0 => Detail::Version(node.version),
            None => Detail::None,
        },
    };
    tree.nodes.iter().filter(|node| !is_folder(node)).map(|node| item(node)).collect()
}
