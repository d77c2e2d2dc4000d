//! The invariant, and its ghost. Linearizability is judged from the clients' history instead.

use super::node::QuorumRegister;
use super::replica::Versions;
use crate::protocol::cluster::NodeId;
use crate::protocol::digest::Digest;
use crate::protocol::invariant::{Witness, invariants};
use crate::protocol::theory::Explorable;
use crate::translation::tr;
use litemap::LiteMap;

#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The versions that each running replica had after its last step.
    pub(super) versions: LiteMap<NodeId, Versions>,
    /// The replica that most recently took a step while it was running an operation. The headline follows it.
    pub(super) busy: NodeId,
}

invariants! {
    QuorumRegister;

    "Timestamp Monotonicity", "Attiya, Bar-Noy and Dolev 1995",
        "A replica's timestamp for a key never decreases.",
        timestamp_monotonicity;
}

/// The versions of the replica that took the last step, before and after that step.
struct Change<'a> {
    witness: &'a dyn Witness<QuorumRegister>,
    before: &'a Versions,
    after: &'a Versions,
}

impl<'a> Change<'a> {
    fn of(ghost: &'a Ghost, witness: &'a dyn Witness<QuorumRegister>) -> Option<Self> {
        let node = witness.changed();
        let before = ghost.versions.get(&node)?;
        let after = &witness.node(node)?.stable.versions;
        Some(Change { witness, before, after })
    }
}

fn timestamp_monotonicity(&Change { witness, before, after }: &Change) -> Result<(), String> {
    let mut replaced = None;
    after.visit_unshared(before, &mut |key, new| {
        let old = before.get(key).filter(|old| old.timestamp > new.timestamp);
        replaced = replaced.or(old.map(|old| (old.timestamp, new.timestamp)));
    });

    let Some((old, new)) = replaced else { return Ok(()) };
    let cluster = witness.cluster();
    Err(tr!(
        "{name} replaced the value with timestamp {old} by an older one with timestamp {new}.",
        name = cluster.name(witness.changed()),
        old = old.shown(cluster),
        new = new.shown(cluster)
    ))
}

pub fn observe(ghost: &mut Ghost, witness: &dyn Witness<QuorumRegister>) {
    let node = witness.changed();

    // A crash may lose a value that was not on disk yet.
    let Some(replica) = witness.node(node) else {
        ghost.versions.remove(&node);
        return;
    };

    ghost.versions.insert(node, replica.stable.versions.clone());
    if !replica.pending.is_empty() {
        ghost.busy = node;
    }
}

impl Explorable for QuorumRegister {
    const THEOREMS: &[&str] = &["Timestamp Monotonicity"];

    fn past(_: &Ghost) -> u64 {
        Digest::of(&())
    }
}
