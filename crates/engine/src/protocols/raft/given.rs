//! The disks that a scenario starts from. An entry shows that its term had a leader, and a snapshot shows that its entries
//! were committed. Values that were not stated are filled in only as far as is needed to keep both of these facts true.

use super::log::Log;
use super::node::Persistent;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::given::Stated;

pub(super) fn complete(
    disks: &mut [Persistent],
    stated: &Stated,
    cluster: &Cluster,
) -> Result<(), String> {
    check(disks, stated, cluster)?;
    keep_committed(disks, stated, cluster);
    keep_elected(disks, stated, cluster);
    check_snapshots(disks, cluster)
}

fn check(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> Result<(), String> {
    let mut first_entries: Vec<(u64, u64, &str)> = Vec::new();
    for node in cluster.founders().iter() {
        let (name, log) = (cluster.name(node), &disks[node.index()].log);
        if let Some(current) = stated.number(node, "currentTerm").filter(|it| *it < log.end().term)
        {
            return Err(format!(
                "{name} has an entry from term {}, but its currentTerm is {current}. A server's term never decreases.",
                log.end().term
            ));
        }
        for index in log.start().index + 1..=log.last_index() {
            let Some(term) = log.term(index).filter(|term| log.term(index - 1) != Some(*term))
            else {
                continue;
            };
            if let Some((_, at, peer)) =
                first_entries.iter().find(|it| it.0 == term && it.1 != index)
            {
                return Err(format!(
                    "The first entry of term {term} is at index {at} in {peer}'s log, but at index {index} in {name}'s. Both would have to match the log of that term's leader (Log Matching)."
                ));
            }
            first_entries.push((term, index, name));
        }
    }
    Ok(())
}

/// Checks that no server whose log conflicts with a snapshot can be elected.
fn check_snapshots(disks: &[Persistent], cluster: &Cluster) -> Result<(), String> {
    let servers = cluster.founders();
    for (holder, node) in servers.iter().flat_map(|it| servers.iter().map(move |node| (it, node))) {
        let (last, log) = (disks[holder.index()].log.start(), &disks[node.index()].log);
        let index = last.index.min(log.last_index());
        let conflicts = |term: u64| term > last.term || (index == last.index && term != last.term);
        if log.term(index).is_some_and(conflicts) && could_win(disks, cluster, node, |_| true) {
            let (name, holder) = (cluster.name(node), cluster.name(holder));
            return Err(format!(
                "{name} could be elected, but its log conflicts with {holder}'s snapshot at index {index}. Every leader has all committed entries (Leader Completeness)."
            ));
        }
    }
    Ok(())
}

/// True if a candidate would get a quorum from the servers that are free to vote.
fn could_win(
    disks: &[Persistent],
    cluster: &Cluster,
    candidate: NodeId,
    is_free: impl Fn(&Persistent) -> bool,
) -> bool {
    let own = &disks[candidate.index()];
    let would_vote = |disk: &Persistent| is_free(disk) && disk.log.end() <= own.log.end();
    let votes: NodeSet =
        cluster.founders().iter().filter(|it| would_vote(&disks[it.index()])).collect();
    let config = own.first(cluster);
    config.all_voters().contains(candidate) && config.is_quorum(votes)
}

/// Changes one disk after another, last server first, until the state is safe. If it never becomes safe, the stated values
/// rule that out, and nothing is changed. Such states are allowed because Figure 7 of the paper is one.
fn fill_until(
    disks: &mut [Persistent],
    cluster: &Cluster,
    is_safe: impl Fn(&[Persistent]) -> bool,
    fill: impl Fn(NodeId, &mut Persistent),
) {
    let mut filled = disks.to_vec();
    let mut servers = cluster.nodes().filter(|node| cluster.founders().contains(*node));
    while !is_safe(&filled) {
        let Some(node) = servers.next_back() else { return };
        fill(node, &mut filled[node.index()]);
    }
    disks.clone_from_slice(&filled);
}

/// Gives the latest snapshot to enough servers that no server without its entries can be elected.
fn keep_committed(disks: &mut [Persistent], stated: &Stated, cluster: &Cluster) {
    let Some(source) = disks.iter().max_by_key(|disk| disk.log.start().index).cloned() else {
        return;
    };
    let last = source.log.start();
    let lacks = |disk: &Persistent| {
        disk.log.start().index < last.index && disk.log.position(last.index) != Some(last)
    };
    let is_safe = |disks: &[Persistent]| {
        !cluster
            .founders()
            .iter()
            .any(|node| lacks(&disks[node.index()]) && could_win(disks, cluster, node, |_| true))
    };
    fill_until(disks, cluster, is_safe, |node, disk| {
        let is_known = ["log", "snapshotIndex", "config"].iter().any(|name| stated.has(node, name));
        if !is_known && stated.number(node, "currentTerm").is_none_or(|term| term >= last.term) {
            disk.log = Log::after(last, source.log.prefix_digest(last.index));
            disk.snapshot.clone_from(&source.snapshot);
            disk.current_term = disk.current_term.max(last.term);
            disk.count_members();
        }
    });
}

/// Finds the latest term that has an entry, and fills in votes until no server can win that term or an earlier one.
fn keep_elected(disks: &mut [Persistent], stated: &Stated, cluster: &Cluster) {
    let Some(holder) = cluster.founders().iter().max_by_key(|node| disks[node.index()].log.end())
    else {
        return;
    };
    let term = disks[holder.index()].log.end().term;
    let could_take_term = |disks: &[Persistent], candidate: NodeId| {
        let is_free = |disk: &Persistent| {
            disk.current_term < term
                || (disk.current_term == term && disk.voted_for.is_none_or(|it| it == candidate))
        };
        disks[candidate.index()].current_term < term
            && could_win(disks, cluster, candidate, is_free)
    };
    let is_safe =
        |disks: &[Persistent]| !cluster.founders().iter().any(|node| could_take_term(disks, node));
    fill_until(disks, cluster, is_safe, |node, disk| {
        if !stated.has(node, "currentTerm") {
            disk.current_term = disk.current_term.max(term);
        }
        if disk.current_term == term && disk.log.end().term < term && !stated.has(node, "votedFor")
        {
            disk.voted_for = Some(holder);
        }
    });
}
