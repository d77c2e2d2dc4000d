//! Each member's copy of the keys, for the picture.

use super::Etcd;
use super::client::Client;
use super::invariants::Ghost;
use super::store::{KeyValue, Replica};
use crate::services::contract::Nodes;
use crate::services::copies::{Copies, Detail, Item, RunningClient, ServerCopy};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::time::Micros;

pub(super) fn copies(ghost: &Ghost, nodes: &Nodes<Etcd>) -> Copies {
    let mut copies = Copies {
        committed: items(&ghost.store, &|_| None),
        queue: ghost.locks.lock.as_ref().map(|lock| lock.path.to_string()).unwrap_or_default(),
        event_kind: "Event",
        ..Copies::default()
    };

    for (node, process) in nodes.all() {
        match process {
            Etcd::Server(server) => {
                let time_left = |lease: u64| {
                    let expiry = server.lessor.expiries()?.iter().find(|own| own.lease == lease)?;
                    let left = expiry.at.saturating_sub(nodes.witness.time_at(node));
                    Some(if expiry.is_over { Micros::ZERO } else { left })
                };
                copies.servers.push(ServerCopy {
                    server: node,
                    revision: Some(server.store.revision()),
                    items: items(&server.store, &time_left),
                });
            }
            Etcd::Client(client) => copies.readers.push(reader(node, client)),
            _ => {}
        }
    }
    copies
}

fn items(store: &Replica, time_left: &dyn Fn(u64) -> Option<Micros>) -> Vec<Item> {
    let item = |stored: &KeyValue| Item {
        key: stored.key.clone(),
        value: stored.value.clone(),
        changed: stored.modified,
        detail: match store.lease(stored.lease) {
            Some(lease) => Detail::Lease { ttl: lease.ttl, left: time_left(lease.id) },
            None => Detail::None,
        },
    };
    store.with_prefix("").map(|stored| item(stored)).collect()
}

/// A client can call any member, so its server is the one that it depends on most: that of a watch, or else of its lock.
fn reader(node: NodeId, client: &Client) -> RunningClient {
    let watched = client.watches.all().rev().find_map(|(_, member)| member);
    let locking = client.mutex.listing().map(|_| client.mutex.server);
    RunningClient {
        client: node,
        server: watched.or(locking).or(client.last.as_ref().map(|last| last.to)),
        is_watching: watched.is_some(),
        earlier_request: None,
        events: client.events.len(),
        last_event: client.events.last().map(ToString::to_string).unwrap_or_default(),
    }
}
