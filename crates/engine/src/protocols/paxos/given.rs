//! The disks that a scenario starts from. Exercises usually state only the acceptors, which
//! also show what the proposers did.

use super::acceptor::Acceptor;
use super::node::{ACCEPTORS, PROPOSERS, Persistent};
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::given::Stated;
use crate::protocols::ballot::Ballot;
use crate::protocols::given_proposals::{
    Accepted, check_values, dissenters, presumed_promises, unadopted_value,
};

/// Checks the given disks, and fills in the proposal numbers and promises that they imply.
pub(super) fn complete(
    disks: &mut [Persistent],
    stated: &Stated,
    cluster: &Cluster,
) -> Result<(), String> {
    let given = disks.to_vec();
    let acceptors: NodeSet = cluster.with_role(&ACCEPTORS).collect();
    let acceptor = |node: NodeId| given[node.index()].acceptor();
    let promised = |node| acceptor(node)?.promised;
    let accepted = accepted(&given, acceptors);
    check_values(&accepted, acceptors, cluster)?;

    // A proposer persists a number before any acceptor sees it. If its disk lacked that number, the
    // proposer could use it again.
    let seen = acceptors.iter().filter_map(promised).chain(accepted.iter().map(|it| it.n));
    let mut next_numbers = Vec::new();
    for node in cluster.with_role(&PROPOSERS) {
        let disk = &mut disks[node.index()];
        let unrecorded = seen.clone().filter(|n| n.node == node && Some(*n) > disk.number());
        if let Some(used) = unrecorded.max() {
            if stated.has(node, "n") {
                let name = cluster.name(node);
                let used = used.shown(cluster);
                return Err(format!(
                    "An acceptor has seen proposal {used}, so {name}'s n must be at least {used}."
                ));
            }
            *disk = disk.with_number(Some(used));
        }
        next_numbers.push(Ballot { round: disk.number().map_or(0, |n| n.round) + 1, node });
    }

    let Some(highest) = accepted.iter().map(|it| it.n).max() else { return Ok(()) };
    let dissenters = dissenters(&accepted, highest);
    let presumed = presumed_promises(highest, acceptors, dissenters, promised, stated, cluster)?;

    // These promises matter only if a proposer can still use a lower number.
    if next_numbers.iter().any(|next| *next < highest) {
        for node in presumed.iter() {
            let accepted = acceptor(node).and_then(|it| it.accepted.clone());
            let disk = &mut disks[node.index()];
            *disk = disk.with_acceptor(Acceptor { promised: Some(highest), accepted });
        }
    }
    Ok(())
}

/// Explains why no run of Paxos leads to these disks, if it finds a reason.
pub(super) fn why_unreachable(
    disks: &[Persistent],
    stated: &Stated,
    cluster: &Cluster,
) -> Option<String> {
    let acceptors: NodeSet = cluster.with_role(&ACCEPTORS).collect();
    let promised = |node: NodeId| disks[node.index()].acceptor()?.promised;
    let accepted = accepted(disks, acceptors);

    let seen = acceptors.iter().filter_map(promised).chain(accepted.iter().map(|it| it.n));
    for n in seen {
        if n.proposer().is_some() && !cluster.with_role(&PROPOSERS).any(|node| node == n.node) {
            return Some(format!(
                "an acceptor has seen proposal {}, but {} is not a proposer.",
                n.shown(cluster),
                cluster.name(n.node)
            ));
        }
    }

    unadopted_value(&accepted, acceptors, promised, stated, cluster)
}

fn accepted(disks: &[Persistent], acceptors: NodeSet) -> Vec<Accepted<'_>> {
    let vote = |node: NodeId| {
        let vote = disks[node.index()].acceptor()?.accepted.as_ref()?;
        Some(Accepted { acceptor: node, n: vote.n, value: &vote.value })
    };
    acceptors.iter().filter_map(vote).collect()
}
