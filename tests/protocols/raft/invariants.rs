//! Where an invariant looks: what a run seldom shows.

use super::harness::*;
use quorarium_engine::protocol::Protocol;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::invariant::Witness;
use quorarium_engine::protocols::raft::Raft;
use quorarium_engine::protocols::raft::node::Persistent;

/// One server, seen alone.
struct SingleNode {
    cluster: Cluster,
    server: Server,
    disk: Persistent,
}

impl SingleNode {
    fn from(disk: Persistent) -> Self {
        let server = start().of(1).from(disk.clone()).go();
        SingleNode { cluster: Cluster::of_size(1), server, disk }
    }
}

impl Witness<Raft> for SingleNode {
    fn cluster(&self) -> &Cluster {
        &self.cluster
    }
    fn changed(&self) -> NodeId {
        A
    }
    fn node(&self, _node: NodeId) -> Option<&Raft> {
        Some(self.server.node())
    }
    fn disk(&self, _node: NodeId) -> &Persistent {
        &self.disk
    }
}

/// The terms of a log never fall, wherever in the new entries that would be.
#[test]
fn a_falling_term_is_seen_before_the_last_entry_too() {
    let verdict = |before: &[u64], after: &[u64]| {
        let mut ghost = Default::default();
        Raft::observe(&mut ghost, &SingleNode::from(disk(3, None, before)));
        let mut checked = Raft::invariants().iter();
        let (_, check) = checked.find(|(known, _)| known.name == "Terms Never Fall").unwrap();
        check(&ghost, &SingleNode::from(disk(3, None, after)))
    };
    let falls = |index| {
        Err(format!(
            "In A's log, the entry at index {index} has a lower term than the entry before it."
        ))
    };
    assert_eq!(verdict(&[2], &[2, 2, 3]), Ok(()));
    assert_eq!(verdict(&[2], &[2, 1]), falls(2));
    assert_eq!(verdict(&[2], &[2, 1, 1]), falls(2));
    assert_eq!(verdict(&[2, 3, 3], &[2, 1, 1]), falls(2));
    assert_eq!(verdict(&[1, 1, 1], &[1]), Ok(()));
}
