//! Which sets of servers form a quorum: majorities, joint consensus and flexible quorums.

use super::node::Raft;
use super::rules::*;
use crate::protocol::cluster::{Cluster, NodeSet};
use crate::protocol::outbox::Outbox;
use crate::protocol::quorum_sizes::QuorumKind;
use crate::protocols::quorum::majority;

impl Raft {
    /// The groups that must each reach a quorum, with their quorum sizes: the voters, or under
    /// joint consensus the old and the new voters.
    pub(super) fn groups(
        &self,
        kind: QuorumKind,
        out: &Outbox<Self>,
    ) -> impl Iterator<Item = (NodeSet, usize)> + use<> {
        // With the rule off, half of the servers are enough, so two quorums can be disjoint.
        let half = |size: usize| (size / 2).max(1);
        let default_size = if out.enforces(&MAJORITY) { majority } else { half };
        let sizes = out.cluster().quorums();
        let quorum_size = move |size| sizes.size_or(kind, size, default_size(size));

        // With the rule off, a removed leader still counts itself.
        let always_counts_itself = self.leads() && !out.enforces(&REMOVED_COUNTS_NOWHERE);
        let extra = if always_counts_itself { self.me.into() } else { NodeSet::EMPTY };

        self.config().groups().map(move |group| (group | extra, quorum_size(group.len())))
    }

    /// True if these servers form a quorum.
    pub(super) fn is_quorum(&self, kind: QuorumKind, nodes: NodeSet, out: &Outbox<Self>) -> bool {
        self.groups(kind, out).all(|(group, needed)| (group & nodes).len() >= needed)
    }

    /// The quorum size of each group.
    pub(super) fn quorum_sizes(&self, kind: QuorumKind, out: &Outbox<Self>) -> Vec<usize> {
        self.groups(kind, out).map(|(_, needed)| needed).collect()
    }

    /// The group in which these servers are furthest from a quorum, with its quorum size.
    pub(super) fn weakest_group(
        &self,
        kind: QuorumKind,
        nodes: NodeSet,
        cluster: &Cluster,
    ) -> (NodeSet, usize) {
        let groups = self.config().groups().map(|it| (it, cluster.quorums().size(kind, it.len())));
        let missing =
            |(group, needed): &(NodeSet, usize)| needed.saturating_sub((*group & nodes).len());
        groups.max_by_key(missing).unwrap_or_default()
    }

    /// Reports that a step has used a quorum of a chosen size in place of a majority.
    ///
    /// Raft needs only two overlaps. Every election quorum must overlap every commit quorum, or a
    /// new leader could lack a committed entry. And any two election quorums must overlap, or one
    /// term could have two leaders. Commit quorums need not overlap each other, so they can be
    /// small if election quorums are large.
    pub(super) fn cite_quorum_sizes(out: &mut Outbox<Self>) {
        // By default both quorums are majorities, which the other rules already describe.
        if out.cluster().quorums().are_flexible() {
            out.cite(&FLEXIBLE_QUORUMS, &[]);
        }
    }
}
