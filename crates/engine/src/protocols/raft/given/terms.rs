//! The terms and votes that are assumed where none are stated. They have to account for the
//! elections that the logs show, or a term could get a second leader.

use super::{Claims, before_term, could_win, elections, fill_until, highest_term, votes};
use crate::protocol::Given;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::given::Stated;
use crate::protocols::raft::node::Persistent;

/// The server with the most up-to-date log, and the term of its last entry.
fn latest_entry(disks: &[Persistent], cluster: &Cluster) -> Option<(NodeId, u64)> {
    let holder = cluster.founders().iter().max_by_key(|node| disks[node.index()].log.end())?;
    Some((holder, disks[holder.index()].log.end().term))
}

/// Raises as few terms as it can, and by as little as it can, to make the state possible.
pub fn assume(disks: &mut [Persistent], stated: &Stated, cluster: &Cluster) {
    let Some((holder, term)) = latest_entry(disks, cluster) else { return };
    let given = disks.to_vec();
    let raise = |node: NodeId, disk: &mut Persistent, least: u64, vote: Option<NodeId>| {
        let is_raised = !stated.has(node, "currentTerm") && disk.current_term < least;
        if is_raised {
            disk.current_term = least;
        }

        let is_voter = disk.current_term == term && disk.log.end().term < term;
        if (is_raised || is_voter) && !stated.has(node, "votedFor") {
            disk.voted_for = vote.filter(|_| is_voter);
        }
    };

    // It is usually enough that some servers have voted in the latest term that has an entry.
    let is_safe = |disks: &[Persistent]| repeatable_election(disks, cluster).is_none();
    fill_until(disks, cluster, is_safe, |node, disk| raise(node, disk, term, Some(holder)));

    let is_possible = |disks: &[Persistent]| is_safe(disks) && fit_logs(disks, stated, cluster);
    if stated.allows_any_state || is_possible(disks) {
        return;
    }

    // Some of those servers would have rejected the candidate. Others must have voted instead, or
    // the logs have changed in later terms that left no entries, as in Figure 8 (c).
    let elected_with = before_term(&given[holder.index()].log, term);
    let highest = highest_term(&given);
    let horizon = Claims::new(&given, stated, cluster).horizon;
    let later = highest.max(term + 1)..=horizon.min(highest + cluster.founders().len() as u64);
    for least in std::iter::once(term).chain(later) {
        let mut filled = given.clone();
        fill_until(&mut filled, cluster, is_possible, |node, disk| {
            let vote = (disk.log.end() <= elected_with).then_some(holder);
            raise(node, disk, least, vote);
        });

        if is_possible(&filled) {
            return disks.clone_from_slice(&filled);
        }
    }
}

/// True if the terms on the disks, taken as stated, allow the elections that the logs show.
fn fit_logs(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> bool {
    let mut all = stated.clone();
    for node in cluster.founders().iter() {
        all.add(node, "currentTerm", Given::Word(&disks[node.index()].current_term.to_string()));
    }

    let claims = &Claims::new(disks, &all, cluster);
    votes::missing_quorum(disks, claims).is_none() && elections::check(disks, claims).is_ok()
}

/// Names a server that can still win the latest term that has an entry, or an earlier one.
pub fn repeatable_election(disks: &[Persistent], cluster: &Cluster) -> Option<String> {
    let (holder, term) = latest_entry(disks, cluster)?;
    let candidate = cluster.founders().iter().find(|&candidate| {
        let is_free = |disk: &Persistent| {
            disk.current_term < term
                || (disk.current_term == term && disk.voted_for.is_none_or(|it| it == candidate))
        };
        disks[candidate.index()].current_term < term
            && could_win(disks, cluster, candidate, is_free)
    })?;

    Some(format!(
        "{} has an entry from term {term}, so that term has had its leader. But enough votes are left for {} to win it again.",
        cluster.name(holder),
        cluster.name(candidate)
    ))
}
