//! What has become of a membership change: it is complete, it is rolled back, or it cannot finish.

use super::change::Change;
use super::claim::{Because, Cited, OfCluster, OfEntry};
use super::elections::Election;
use super::finding::Finding;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::CommandKind;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::sim::event::EventKind;
use quorarium_engine::sim::world::World;

/// A node that is in the middle of a change, with its latest configuration entry. If some nodes lead, only those count, because
/// the others' entries are going to be overwritten. A stale leader goes on with its change until it steps down.
fn in_progress(world: &World) -> Option<(NodeId, LogCell)> {
    let decided = world.decided();

    let has_leader = world.leader().is_some();

    world.cluster().nodes().filter(|node| !has_leader || leads(world, *node)).find_map(|node| {
        let view = world.node_view(node).or_else(|| world.disk_view(node))?;
        let is_joint = view.members.as_ref()?.is_joint();
        let entry = view.log.into_iter().rfind(|cell| cell.kind == CommandKind::Configuration)?;
        let is_open = match world.leader() {
            Some(leader) if leader == node => {
                is_joint || decided.last().is_none_or(|last| last.index < entry.index)
            }
            Some(_) => !decided.iter().any(|cell| is_same(cell, &entry)),
            None => decided.last().is_none_or(|last| last.index < entry.index),
        };
        is_open.then_some((node, entry))
    })
}

fn leads(world: &World, node: NodeId) -> bool {
    world.status(node).is_some_and(|status| status.leads)
}

fn is_same(one: &LogCell, other: &LogCell) -> bool {
    (one.index, one.epoch) == (other.index, other.epoch)
}

/// What a change of the number of voters means.
pub(super) fn quorum_size(change: &Change) -> Option<Finding> {
    let (voters, members) = (change.after.voters(), change.after.membership());
    if voters.len() == change.before.voters().len() || members.is_joint() {
        return None;
    }
    let claim = OfCluster::QuorumSize {
        needed: members.needed(QuorumKind::Commit, voters),
        all: voters.len(),
    };
    Some(Finding::background(claim).at(change.when(|world| world.voters() == voters)))
}

/// The reader's own request for a change, if a node has refused it.
pub(super) fn refusal(change: &Change) -> Option<Finding> {
    let (step, _) =
        change.records().rfind(|(_, record)| record.by_hand && record.kind == EventKind::Refuse)?;
    let event = change.line(step)?.event;
    let rules = event.citations.iter().rev().map(|citation| Cited {
        step,
        node: event.node,
        rule: citation.rule,
    });
    let (cited, reason) = change.reason_among(rules, Because::Rule)?;
    Some(Finding::essential(OfCluster::Refused(cited)).explained(Some((cited, reason))).at(step))
}

pub(super) fn finding(change: &Change) -> Option<Finding> {
    let (before, after) = (&change.before, change.after);
    if !after.protocol().profile().is_administered {
        return None;
    }
    if let Some((node, _)) = in_progress(after) {
        return Some(
            Finding::essential(OfCluster::MembersPending(node)).because(change.unreachable(node)),
        );
    }

    let (old, new) = (before.membership(), after.membership());
    let entry = in_progress(before).map(|(_, entry)| entry);

    // The voters can also seem to change because another node leads now, which has always had another configuration.
    let changes = |world: &World| {
        world.decided().iter().filter(|cell| cell.kind == CommandKind::Configuration).count()
    };
    let is_new = (old.voters, old.learners) != (new.voters, new.learners)
        && changes(after) > changes(before);
    let is_disputed = after
        .cluster()
        .nodes()
        .any(|node| leads(after, node) && after.membership_at(node).all_voters() != new.voters);
    if (entry.is_none() && !is_new) || is_disputed {
        return None;
    }

    let is_entry = |cell: &LogCell| entry.as_ref().is_some_and(|entry| is_same(cell, entry));
    let is_rolled_back = entry.is_some() && !after.decided().iter().any(is_entry);
    let step = change.when(|world| in_progress(world).is_none());
    let election = Election::until(change, step);

    let reason = if is_rolled_back {
        election.and_then(|election| election.dropped(change, &is_entry))
    } else {
        let inherited = election.filter(|election| election.cited.step > change.span.from);
        let counted =
            || change.quorum_in(step).map(|(cited, nodes)| (cited, OfEntry::Quorum(nodes)));
        inherited.and_then(|election| election.kept(change, &is_entry)).or_else(counted)
    };
    Some(
        Finding::essential(OfCluster::Members { voters: new.voters, is_rolled_back })
            .explained(reason)
            .at(step),
    )
}
