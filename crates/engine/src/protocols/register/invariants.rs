//! The invariants, and their ghost.

use super::message::Stamp;
use super::node::Register;
use crate::protocol::cluster::NodeId;
use crate::protocol::digest::Digest;
use crate::protocol::inspect::Variable;
use crate::protocol::invariant::{Witness, invariants};
use crate::protocol::theory::Explorable;
use crate::translation::tr;
use litemap::LiteMap;

/// The newest timestamp that each running node has stored, by node and key.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    newest: LiteMap<(NodeId, String), Stamp>,
}

invariants! {
    Register;

    "Newest Write Kept", "Thomas 1979, timestamps",
        "A node never replaces a write with an older one.",
        newest_write_kept;
}

/// The node that handled the last event, with the ghost from before that event.
struct Change<'a> {
    ghost: &'a Ghost,
    witness: &'a dyn Witness<Register>,
    replica: &'a Register,
}

impl<'a> Change<'a> {
    /// Returns `None` if the node is down.
    fn of(ghost: &'a Ghost, witness: &'a dyn Witness<Register>) -> Option<Self> {
        Some(Change { ghost, witness, replica: witness.node(witness.changed())? })
    }
}

fn newest_write_kept(&Change { ghost, witness, replica }: &Change) -> Result<(), String> {
    let node = witness.changed();
    for (key, (stamp, command)) in replica.stable.register.iter() {
        if ghost.newest.get(&(node, key.clone())).is_some_and(|newest| newest > stamp) {
            let name = witness.cluster().name(node);
            let stamp = stamp.value(witness.cluster());
            return Err(tr!(
                "{name} replaced a newer write with the older write {command} (timestamp {stamp}).",
                name,
                command,
                stamp
            ));
        }
    }
    Ok(())
}

/// Forgets a node that has been replaced by one with an empty disk.
pub fn forget(ghost: &mut Ghost, node: NodeId) {
    ghost.newest.retain(|(owner, _), _| *owner != node);
}

/// Records the timestamps of the node that changed.
pub fn observe(ghost: &mut Ghost, witness: &dyn Witness<Register>) {
    let node = witness.changed();

    // A crash may lose a write that was not on disk yet, which does not violate the invariant.
    let Some(replica) = witness.node(node) else {
        forget(ghost, node);
        return;
    };

    for (key, (stamp, _)) in replica.stable.register.iter() {
        ghost.newest.insert((node, key.clone()), *stamp);
    }
}

impl Explorable for Register {
    const THEOREMS: &[&str] = &["Newest Write Kept"];

    fn past(ghost: &Ghost) -> u64 {
        Digest::of(&ghost.newest)
    }
}
