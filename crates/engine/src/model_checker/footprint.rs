//! What a watch depends on, and the two ways in which a search saves work by knowing it.
//!
//! **Views.** A state's view is the part of it that the watch reads. States with the same view get the same answer, so
//! only the first of them is turned into a world and shown to the watch.
//!
//! **Loose ends.** If a few nodes are enough to make the watch true, then every step of a shortest schedule is in the
//! causal past of those nodes, because any other step could be left out. A node is a loose end while no other node has
//! received a message from its latest step. Each loose end outside those few nodes costs at least one more delivery, so a
//! schedule that has too few steps left for that is not the beginning of a shortest one, and the search drops it. This
//! skips states, but never a shortest schedule.

use super::node::Node;
use crate::protocol::cluster::Cluster;
use crate::protocol::digest::Digest;
use crate::protocol::inspect::{Inspect, Variable};
use crate::sim::world::World;
use std::hash::{Hash, Hasher};

/// The global that holds the first node to be elected.
pub const NEXT_LEADER: &str = "nextLeader";

/// Everything that a watch reads. A watch with a footprint cannot depend on cited rules or on committed commands, and it can
/// depend only on those invariants that the search checks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Footprint {
    /// The variables of nodes that it reads, and the globals `leader`, `nextLeader` and `chosen` if it reads them. Other
    /// names are ignored.
    pub names: Vec<String>,
    /// Wherever the watch is true, there are at most this many nodes whose states make it true, whatever the states of the
    /// others. It is `None` if there is no such number.
    pub witnesses: Option<usize>,
}

impl Footprint {
    pub(super) fn reads(&self, name: &str) -> bool {
        self.names.iter().any(|it| it == name)
    }

    /// The digest of what it reads of a node.
    pub(super) fn view(&self, node: &Node, world: &World) -> u64 {
        let cluster = world.cluster();
        let mut viewer = Viewer { footprint: self, cluster, digest: Digest::new() };
        match &node.process {
            _ if self.names.is_empty() => {}
            Some(process) => {
                process.inspect_stable(&mut viewer);
                process.inspect(&mut viewer);
            }
            None => node.disk.inspect(&mut viewer),
        }
        let status = node.process.as_ref().map(|process| process.status());
        let role = status.filter(|_| self.reads("role")).map(|it| it.role);
        let led = status.filter(|it| it.leads && self.reads("leader")).map(|it| it.epoch);
        let is_elected = self.reads(NEXT_LEADER)
            && status.is_some_and(|it| world.protocol().profile().is_elected(it));
        let machine = self.reads("state").then_some(&node.machine);
        (node.me, status.is_some(), role, led, is_elected, machine).hash(&mut viewer.digest);
        viewer.digest.finish()
    }
}

/// Computes the digest of those variables of a node that are in a footprint.
struct Viewer<'a> {
    footprint: &'a Footprint,
    cluster: &'a Cluster,
    digest: Digest,
}

impl Inspect for Viewer<'_> {
    fn group(&mut self, _title: &'static str) {}

    fn variable(&mut self, name: &'static str, value: &dyn Variable) {
        if self.footprint.reads(name) {
            // A variable's own digest is not enough: that of `nextIndex` leaves out whose indexes it holds.
            (name, value.value(self.cluster).to_string()).hash(&mut self.digest);
        }
    }
}
