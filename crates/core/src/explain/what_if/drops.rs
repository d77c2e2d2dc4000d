//! What has come of a message that the reader has dropped.

use super::change::Change;
use super::claim::{Claim, OfNode};
use super::finding::Finding;
use crate::explain::stall::wait::{has_leaders, working_leader};
use quorarium_engine::sim::event::EventKind;

/// Says how the follower at one end of the last dropped message has recovered. Any other effect has a finding of its own.
pub(super) fn finding(change: &Change) -> Option<Finding> {
    let world = change.after;
    let is_drop = |kind, by_hand| kind == EventKind::Lose && by_hand;
    let (step, _) = change.records().rfind(|(_, record)| is_drop(record.kind, record.by_hand))?;
    let message = change.line(step)?.event.message?;
    let (from, to) = message.from.node().zip(message.to.node())?;

    let leader = working_leader(world).filter(|_| has_leaders(world))?;
    let follower =
        [from, to].into_iter().find(|node| *node != leader && world.voters().contains(*node))?;
    let length = |node| world.node_view(node).and_then(|view| Some(view.log.last()?.index));
    let has_recovered =
        world.reachable_voters(leader).contains(follower) && length(follower) >= length(leader);
    if !has_recovered
        || ![from, to].contains(&leader)
        || working_leader(&change.before) != Some(leader)
    {
        return None;
    }

    let has_reconnected = world.is_connection((from, to));
    Some(
        Finding::essential(Claim::Node(follower, OfNode::Recovered { leader, has_reconnected }))
            .at(step),
    )
}
