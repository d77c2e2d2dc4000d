//! The situation of a world: what decides its future and its invariants, without the clock and the numbers of steps and messages.

use super::World;
use crate::protocol::digest::Digest;
use crate::protocol::erased::AnyGhost;
use crate::protocol::theory::Theory;
use crate::sim::network::{Body, Endpoint};
use std::hash::{Hash, Hasher};

/// The digest of a message without its number.
pub fn content(from: Endpoint, to: Endpoint, body: &Body) -> u64 {
    let mut digest = Digest::new();
    (from, to).hash(&mut digest);
    body.feed(&mut digest);
    digest.finish()
}

impl World {
    /// What the invariants remember.
    pub fn ghost(&self) -> &AnyGhost {
        &self.ghost
    }

    /// The digest of the nodes and their links, without the messages under way.
    pub fn nodes_digest(&self, theory: &Theory) -> u64 {
        let mut digest = Digest::new();
        self.links.hash(&mut digest);
        for host in &self.hosts {
            (host.process.as_deref().map(theory.process), host.paused, &host.machine)
                .hash(&mut digest);
            host.disk.feed(&mut digest);
            host.timers.iter().for_each(|timer| timer.is_some().hash(&mut digest));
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

    /// The digest of the messages under way. Their order counts only where they cannot overtake each other.
    pub fn messages_digest(&self) -> u64 {
        let digests = self.in_flight.iter().enumerate().map(|(place, packet)| {
            let earlier = if self.is_fifo(packet) { &self.in_flight[..place] } else { &[] };
            let ahead =
                earlier.iter().filter(|it| (it.from, it.to) == (packet.from, packet.to)).count();
            Digest::of(&(content(packet.from, packet.to, &packet.body), ahead))
        });
        digests.fold(0, u64::wrapping_add)
    }

    /// The digest of the whole situation.
    pub fn situation(&self, theory: &Theory) -> u64 {
        Digest::of(&(self.nodes_digest(theory), self.messages_digest(), (theory.past)(&self.ghost)))
    }

    /// True if messages cannot overtake each other, or are lost together.
    pub fn keeps_order(&self) -> bool {
        self.options.fifo || self.has_connections()
    }

    /// True if every message can arrive at any time, and every step of a node depends on that node alone.
    pub fn is_plain(&self) -> bool {
        let is_plain = |host: &super::Host| !host.paused && host.disk.is_synced();
        let syncs_at_once = self.cluster().nodes().all(|node| self.sync_time(node).0 == 0);
        let is_free = !self.keeps_order() && self.links.cuts().next().is_none();
        let are_letters = self.in_flight.iter().all(|it| matches!(it.body, Body::Protocol(_)));
        self.hosts.iter().all(is_plain) && syncs_at_once && is_free && are_letters
    }
}
