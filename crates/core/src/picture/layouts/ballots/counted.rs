//! The acceptors that the tally counts: their signs at the end of the rows, and those that a key moment highlights.

use super::outcome::{self, Outcome};
use crate::picture::parts::sign::Sign;
use crate::picture::shown::ShownScene;
use crate::scene::MessageEnd;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::protocol::inspect::LogCell;

/// What the counting node has from an acceptor.
pub fn sign(scene: &ShownScene, acceptor: usize) -> Option<Sign> {
    let count = scene.count.as_ref()?;
    let node = NodeId(acceptor as u8);
    if (count.known | count.late).contains(node) {
        return Some(if count.known.contains(node) { Sign::Yes } else { Sign::Late });
    }

    // An observer waits for no reply.
    let owner = MessageEnd::Node(count.owner.filter(|_| !count.is_observed)?.index());
    let kinds = scene.message_kinds;
    let other_phase =
        if count.kind == CountKind::Promises { kinds.acknowledging } else { kinds.electing };
    let mut replies = outcome::replies(scene, outcome::counted(scene)?, acceptor);
    replies.any(|it| it.to == owner && !other_phase.contains(&it.kind)).then_some(Sign::Pending)
}

/// The acceptors that decide the key moment: those whose report a proposer adopts, or else all that are counted.
pub fn deciding(scene: &ShownScene) -> Vec<usize> {
    let Some(count) = scene.count.as_ref().filter(|_| scene.moment.is_some()) else {
        return Vec::new();
    };
    let counted = || count.known.iter().map(NodeId::index);

    let report = |acceptor: usize| -> Option<&LogCell> {
        let ballot = outcome::counted(scene).filter(|_| count.kind == CountKind::Promises)?;
        let cell = ballot.cells.iter().find(|cell| cell.acceptor == acceptor)?;
        match outcome::outcome(scene, ballot, cell)? {
            Outcome::Reports(report) => report,
            _ => None,
        }
    };
    let epoch = |acceptor: usize| report(acceptor).map(|cell| cell.epoch);
    let highest = counted().filter_map(epoch).max();
    counted().filter(|acceptor| epoch(*acceptor) == highest).collect()
}
