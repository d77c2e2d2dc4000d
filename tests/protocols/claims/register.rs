//! The claims of the register without quorums.

use super::oracle::{Oracle, Question, Verdict};
use quorarium_engine::protocol::Protocol;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::Variable;
use quorarium_engine::protocols::register::node::{Persistent, Register};

pub const ORACLE: Oracle = Oracle { protocols: &["register"], wording: &[], decide };

/// `stored(node, timestamp)` is about its memory, and `stored(any)` about all disks.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    let has_write =
        |node: NodeId| !world.host(node).disk.durable.read::<Persistent>().register.is_empty();

    let is_true = match (question.verb, question.arguments.len()) {
        ("stored", 1) => world.cluster().nodes().any(has_write),
        ("stored", 2) => {
            let node = world.host(question.node(0)?).process.as_deref()?.process_as::<Register>();
            let mut writes = node.stable().register.values();
            writes.any(|(stamp, _)| stamp.value(world.cluster()) == question.arguments[1])
        }
        _ => return None,
    };
    Some(is_true.into())
}
