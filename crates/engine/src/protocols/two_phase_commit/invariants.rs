//! The safety conditions of atomic commitment, and their ghost.

use super::host::{Host, participants};
use super::record::Decision;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::inspect::LogCell;
use crate::protocol::invariant::{Check, Invariant, Witness};
use crate::protocol::transaction::Status;
use crate::translation::tr;

/// What the nodes have ever done.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The nodes that have reached each decision.
    decided: [NodeSet; 2],
    /// The participants that have voted yes.
    prepared: NodeSet,
    /// The entries that a replicated coordinator has committed, which only the picture needs.
    pub committed: Vec<LogCell>,
}

impl Ghost {
    pub(crate) fn deciders(&self, decision: Decision) -> NodeSet {
        self.decided[decision as usize]
    }

    /// The digest of what the invariants depend on.
    pub fn digest(&self) -> u64 {
        Digest::of(&(self.decided, self.prepared))
    }

    /// Records the state of the node that just changed.
    pub fn observe<P: Host>(&mut self, witness: &dyn Witness<P>) {
        let node = witness.changed();
        if let Some(decision) = decision(witness) {
            self.decided[decision as usize].insert(node);
        }

        let participant = witness.node(node).and_then(P::participant);
        let is_prepared = participant.is_some_and(|it| it.status == Status::Prepared);
        if is_prepared || P::has_prepare_record(witness.disk(node)) {
            self.prepared.insert(node);
        }
    }

    /// Forgets the decision of a node whose disk was wiped.
    pub fn forget(&mut self, node: NodeId) {
        self.decided = self.decided.map(|nodes| nodes - node.into());
    }
}

pub const THEOREMS: &[&str] = &["Atomicity", "Decision Stability", "Commit Validity"];

pub const fn invariants<P: Host>() -> [(Invariant, Check<P>); 3] {
    const fn invariant(name: &'static str, description: &'static str) -> Invariant {
        Invariant { name, section: "Bernstein, Hadzilacos and Goodman, chapter 7", description }
    }
    [
        (
            invariant(THEOREMS[0], "All nodes that reach a decision reach the same one (AC1)."),
            atomicity,
        ),
        (invariant(THEOREMS[1], "A node never reverses its decision (AC2)."), stability),
        (
            invariant(THEOREMS[2], "A node commits only if every participant has voted yes (AC3)."),
            commit_validity,
        ),
    ]
}

/// The decision of the node that just changed.
fn decision<P: Host>(witness: &dyn Witness<P>) -> Option<Decision> {
    let node = witness.changed();
    witness.node(node)?.decision(witness.disk(node))
}

/// The nodes that have ever reached the opposite of this decision.
fn opponents(ghost: &Ghost, decision: Decision) -> NodeSet {
    match decision {
        Decision::Commit => ghost.deciders(Decision::Abort),
        Decision::Abort => ghost.deciders(Decision::Commit),
    }
}

fn atomicity<P: Host>(ghost: &Ghost, witness: &dyn Witness<P>) -> Result<(), String> {
    let node = witness.changed();
    let Some(decision) = decision(witness) else { return Ok(()) };

    // The participants come last in the cluster, and show the damage better than a coordinator.
    let others = opponents(ghost, decision) - node.into();
    let Some(other) = others.iter().last() else { return Ok(()) };

    let committer = if decision == Decision::Commit { node } else { other };
    let aborter = if decision == Decision::Commit { other } else { node };
    let one = witness.cluster().name(committer);
    let other = witness.cluster().name(aborter);
    Err(tr!("{one} has committed the transaction, but {other} has aborted it.", one, other))
}

fn stability<P: Host>(ghost: &Ghost, witness: &dyn Witness<P>) -> Result<(), String> {
    let node = witness.changed();
    let has_reversed = decision(witness).is_some_and(|it| opponents(ghost, it).contains(node));
    if !has_reversed {
        return Ok(());
    }

    let name = witness.cluster().name(node);
    Err(tr!("{name} has reversed its decision.", name))
}

fn commit_validity<P: Host>(ghost: &Ghost, witness: &dyn Witness<P>) -> Result<(), String> {
    let cluster = witness.cluster();
    let unseen = participants(cluster) - ghost.prepared;
    let missing: NodeSet =
        unseen.iter().filter(|it| !P::has_prepare_record(witness.disk(*it))).collect();
    if missing.is_empty() || decision(witness) != Some(Decision::Commit) {
        return Ok(());
    }

    let name = cluster.name(witness.changed());
    let missing = cluster.list(missing.iter());
    Err(tr!("{name} has committed without a yes vote from {missing}.", name, missing))
}
