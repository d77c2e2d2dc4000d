//! Quorums, and the certificates that prove to any replica that a quorum has signed a statement.

use super::node::Pbft;
use super::rules::{
    CHECK_CERTIFICATES, COMMIT_QUORUM, PREPARE_QUORUM, QUORUM_SIZE, VIEW_CHANGE_QUORUM,
};
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::protocol::headline::Present;
use crate::protocol::outbox::{Environment, Outbox};
use crate::protocol::rule::Rule;

/// What the size of a quorum depends on. Steps, tallies and pictures each have it in their own form.
pub trait Rules {
    fn cluster(&self) -> &Cluster;
    fn enforces(&self, rule: &'static Rule) -> bool;
}

impl Rules for Outbox<'_, Pbft> {
    fn cluster(&self) -> &Cluster {
        Outbox::cluster(self)
    }

    fn enforces(&self, rule: &'static Rule) -> bool {
        Outbox::enforces(self, rule)
    }
}

impl Rules for Present<'_, Pbft> {
    fn cluster(&self) -> &Cluster {
        self.witness.cluster()
    }

    fn enforces(&self, rule: &'static Rule) -> bool {
        self.witness.enforces(rule)
    }
}

impl Rules for Environment {
    fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    fn enforces(&self, rule: &'static Rule) -> bool {
        !self.rules_off.contains(&rule)
    }
}

/// A cluster, with the rules that are off.
impl Rules for (&Cluster, &[&'static Rule]) {
    fn cluster(&self) -> &Cluster {
        self.0
    }

    fn enforces(&self, rule: &'static Rule) -> bool {
        !self.1.contains(&rule)
    }
}

/// The number f of faulty replicas for which the quorums are sized. Three replicas pretend to tolerate one, to show why they
/// cannot.
pub fn faults(cluster: &Cluster) -> usize {
    (cluster.size().saturating_sub(1) / 3).max(1)
}

/// The smallest number of replicas such that any two sets of that size share f + 1 replicas, and so an honest one.
pub fn safe_quorum(cluster: &Cluster) -> usize {
    let size = cluster.size();
    let faults = faults(cluster);

    // A replica cannot wait for the f that may be silent. This limits only a cluster of three.
    (size + faults + 1).div_ceil(2).min(size - faults)
}

/// The paper's 2f + 1, which is too few in a cluster of more than 3f + 1 replicas.
pub fn paper_quorum(cluster: &Cluster) -> usize {
    (2 * faults(cluster) + 1).min(safe_quorum(cluster))
}

/// The size of the quorums that the replicas use.
pub fn quorum(rules: &dyn Rules) -> usize {
    let cluster = rules.cluster();
    if rules.enforces(&QUORUM_SIZE) { safe_quorum(cluster) } else { paper_quorum(cluster) }
}

/// The number of ViewChanges that a NewView needs: a quorum, or f + 1 if that rule is off.
pub fn view_change_quorum(rules: &dyn Rules) -> usize {
    if rules.enforces(&VIEW_CHANGE_QUORUM) { quorum(rules) } else { faults(rules.cluster()) + 1 }
}

/// The primary of a view. The replicas take turns, starting with the first replica in view 1.
pub fn primary(view: u64, cluster: &Cluster) -> NodeId {
    let size = cluster.size() as u64;
    NodeId(((view + size - 1) % size) as u8)
}

/// The statement that a request has a sequence number in a view. The request stands in for its own digest.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Assignment {
    pub view: u64,
    pub sequence: u64,
    pub request: Command,
}

/// The two rounds in which replicas sign an assignment. The primary's PrePrepare is its signature for the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    Prepare,
    Commit,
}

impl Phase {
    /// The name of its message.
    pub fn name(self) -> &'static str {
        if self == Phase::Prepare { "Prepare" } else { "Commit" }
    }

    /// The number of signatures that complete it, which is a quorum unless its rule is off.
    pub fn quorum(self, rules: &dyn Rules) -> usize {
        match self {
            Phase::Prepare if !rules.enforces(&PREPARE_QUORUM) => 1,
            Phase::Commit if !rules.enforces(&COMMIT_QUORUM) => faults(rules.cluster()) + 1,
            _ => quorum(rules),
        }
    }
}

/// An assignment with the replicas that have signed it in one phase.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Certificate {
    pub phase: Phase,
    pub assignment: Assignment,
    pub signers: NodeSet,
}

impl Certificate {
    /// True if a replica accepts it as proof when another replica presents it.
    pub fn is_valid(&self, out: &Outbox<Pbft>) -> bool {
        // A prepared certificate must include the PrePrepare, which is the primary's signature.
        let primary = primary(self.assignment.view, out.cluster());
        let is_complete = self.signers.len() >= self.phase.quorum(out)
            && (self.phase == Phase::Commit || self.signers.contains(primary));

        is_complete || !out.enforces(&CHECK_CERTIFICATES)
    }
}

/// The digest of the state after a sequence number, with the replicas that have signed it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct CheckpointProof {
    pub sequence: u64,
    pub digest: u64,
    pub signers: NodeSet,
}

impl CheckpointProof {
    /// True if a quorum has signed it. The initial state needs no signatures.
    pub fn is_complete(&self, rules: &dyn Rules) -> bool {
        self.sequence == 0 || self.signers.len() >= quorum(rules)
    }
}
