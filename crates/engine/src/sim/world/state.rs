//! The state of a world as a search sees it: everything that determines its future and its invariants, without the clock
//! and the numbers of steps and messages.

use super::World;
use crate::protocol::cluster::NodeId;
use crate::protocol::digest::Digest;
use crate::protocol::erased::{AnyGhost, AnyNode, AnyStable};
use crate::protocol::outbox::Environment;
use crate::protocol::theory::Theory;
use crate::sim::disk::Disk;
use crate::sim::network::{Body, Endpoint, Packet};
use crate::state_machine::key_value::KeyValue;
use std::hash::{Hash, Hasher};

/// The digest of a message without its number.
pub fn content(from: Endpoint, to: Endpoint, body: &Body) -> u64 {
    let mut digest = Digest::new();
    (from, to).hash(&mut digest);
    body.feed(&mut digest);
    digest.finish()
}

impl World {
    /// The invariants' ghost variables.
    pub fn ghost(&self) -> &AnyGhost {
        &self.ghost
    }

    /// What every step of a node can read besides the node's own state.
    pub(crate) fn environment(&self) -> &Environment {
        &self.environment
    }

    /// The digest of the nodes and their links, without the messages in flight.
    pub(crate) fn nodes_digest(&self, theory: &Theory) -> u64 {
        let mut digest = Digest::new();
        self.links.hash(&mut digest);
        for host in &self.hosts {
            (host.process.as_deref().map(theory.process), host.paused, &host.machine)
                .hash(&mut digest);
            host.disk.feed(&mut digest);
            // A node can tell a timer that runs from one that should have fired.
            host.timers.iter().for_each(|it| it.map(|it| it.due > self.now()).hash(&mut digest));
            for held in &host.held {
                (
                    held.after <= host.disk.syncing.as_ref().map_or(held.after, |it| it.write),
                    content(held.to, held.to, &held.body),
                )
                    .hash(&mut digest);
            }
        }
        digest.finish()
    }

    /// For each message in flight, the number of those that it cannot overtake.
    fn queued(&self) -> impl Iterator<Item = (&Packet, usize)> {
        self.in_flight.iter().enumerate().map(|(index, packet)| {
            let earlier = if self.is_fifo(packet) { &self.in_flight[..index] } else { &[] };
            let is_ahead = |it: &&Packet| (it.from, it.to) == (packet.from, packet.to);
            (packet, earlier.iter().filter(is_ahead).count())
        })
    }

    /// The messages that may arrive next.
    pub fn foremost(&self) -> impl Iterator<Item = &Packet> {
        self.queued().filter(|(_, ahead)| *ahead == 0).map(|(packet, _)| packet)
    }

    /// The digest of the messages in flight. Their order counts only where they cannot overtake each other.
    pub(crate) fn messages_digest(&self) -> u64 {
        let digests = self
            .queued()
            .map(|(it, ahead)| Digest::of(&(content(it.from, it.to, &it.body), ahead)));
        digests.fold(0, u64::wrapping_add)
    }

    /// The digest of the whole state.
    pub(crate) fn state_digest(&self, theory: &Theory) -> u64 {
        Digest::of(&(self.nodes_digest(theory), self.messages_digest(), (theory.past)(&self.ghost)))
    }

    /// True if messages cannot overtake each other, or are lost together.
    pub fn keeps_order(&self) -> bool {
        self.options.fifo || self.has_connections()
    }

    /// True if every message in flight can arrive at any time, no timer is overdue, and every step of a node depends on that node alone.
    pub fn is_plain(&self) -> bool {
        self.has_plain_nodes() && !self.keeps_order()
    }

    /// True if nodes take steps only for their messages, timers and requests, and finish each step at once.
    pub(crate) fn has_plain_nodes(&self) -> bool {
        let is_plain = |host: &super::Host| {
            let is_on_time = host.timers.iter().flatten().all(|it| it.due > self.now());
            !host.paused && host.disk.is_synced() && is_on_time
        };
        let syncs_at_once = self.cluster().nodes().all(|node| self.sync_time(node).0 == 0);
        let are_letters = self.in_flight.iter().all(|it| matches!(it.body, Body::Protocol(_)));
        let has_oracle = self.protocol.has_oracle(self.settings());
        self.hosts.iter().all(is_plain) && syncs_at_once && are_letters && !has_oracle
    }

    /// Replaces a node's state, so that a condition can be evaluated on it. The result cannot take steps.
    pub(crate) fn put_node(
        &mut self,
        node: NodeId,
        process: Option<Box<dyn AnyNode>>,
        disk: AnyStable,
        machine: KeyValue,
    ) {
        let host = &mut self.hosts[node.index()];
        host.status = process.as_ref().map(|it| it.status());
        (host.process, host.disk, host.machine) = (process, Disk::new(disk), machine);
        self.leader = self.find_leader();
    }
}
