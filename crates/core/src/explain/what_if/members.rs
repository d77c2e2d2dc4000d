//! What has become of a membership change: it is complete, it is rolled back, or it cannot finish.

use super::change::Change;
use super::finding::{Finding, Weight};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::CommandKind;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use quorarium_engine::wording::and_list;

/// A node that is in the middle of a change, with its latest configuration entry. If some node decides, only that one counts,
/// because the others' entries are going to be overwritten.
fn in_progress(world: &World) -> Option<(NodeId, LogCell)> {
    let committed = world.decided().last().map_or(0, |cell| cell.index);
    let deciding = world.leader();
    let mut nodes = world.cluster().nodes().filter(|node| deciding.is_none_or(|own| own == *node));
    nodes.find_map(|node| {
        let view = world.node_view(node).or_else(|| world.disk_view(node))?;
        let is_joint = view.members.as_ref()?.is_joint();
        let entry = view.log.into_iter().rfind(|cell| cell.kind == CommandKind::Configuration)?;
        (entry.index > committed || (is_joint && deciding.is_some())).then_some((node, entry))
    })
}

pub(super) fn finding(change: &Change) -> Option<Finding> {
    let (before, after) = (&change.before, change.after);
    if !after.protocol().profile().is_administered {
        return None;
    }
    if let Some((node, _)) = in_progress(after) {
        return Some(Finding::new(obstacle(after, node), Weight::Essential));
    }

    let (old, new) = (before.membership(), after.membership());
    let is_kept = match in_progress(before) {
        Some((_, entry)) => {
            let is_entry = |cell: &LogCell| (cell.index, cell.epoch) == (entry.index, entry.epoch);
            after.decided().iter().any(is_entry)
        }
        None if (old.voters, old.learners) == (new.voters, new.learners) => return None,
        None => true,
    };

    let voters = and_list(new.voters.iter().map(|voter| change.name(voter)));
    let says = match (is_kept, new.voters.len()) {
        (true, 1) => tr!("The membership change is complete: only {voters} votes.", voters),
        (true, _) => tr!("The membership change is complete: the voters are {voters}.", voters),
        (false, 1) => tr!("The membership change is rolled back: only {voters} votes.", voters),
        (false, _) => tr!("The membership change is rolled back: the voters are {voters}.", voters),
    };
    let step = change.when(|world| in_progress(world).is_none());
    Some(Finding::new(says, Weight::Essential).at(step))
}

/// Why the change in a node's log does not finish.
fn obstacle(world: &World, node: NodeId) -> String {
    let (members, reached) = (world.membership_at(node), world.reachable_voters(node));
    if world.status(node).is_none() || members.has_quorum(QuorumKind::Commit, reached) {
        return tr!("The membership change is not committed yet.").to_string();
    }

    let group = members.weakest_group(QuorumKind::Commit, reached);
    let (node, have, all) = (world.cluster().name(node), (group & reached).len(), group.len());
    match group == members.old_voters {
        true => tr!(
            "The membership change cannot finish: {node} has only {have} of {all} old members.",
            node,
            have,
            all
        ),
        false => tr!(
            "The membership change cannot finish: {node} has only {have} of {all} new members.",
            node,
            have,
            all
        ),
    }
}
