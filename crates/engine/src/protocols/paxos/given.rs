//! The disks that a scenario starts from. Exercises usually state only the acceptors, which also show what the proposers did.

use super::acceptor::Acceptor;
use super::node::{ACCEPTORS, PROPOSERS, Persistent};
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::given::Stated;
use crate::protocols::ballot::Ballot;
use crate::protocols::given_proposals::{
    Accepted, check_values, presumed_promises, unadopted_value,
};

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

    let shown = acceptors.iter().filter_map(promised).chain(accepted.iter().map(|it| it.1));
    let mut next_numbers = Vec::new();
    for node in cluster.with_role(&PROPOSERS) {
        let disk = &mut disks[node.index()];
        if let Some(used) =
            shown.clone().filter(|it| it.node == node && Some(*it) > disk.number()).max()
        {
            if stated.has(node, "n") {
                let (name, used) = (cluster.name(node), used.shown(cluster));
                return Err(format!(
                    "An acceptor has seen proposal {used}, so {name}'s n must be at least {used}."
                ));
            }
            *disk = disk.with_number(Some(used));
        }
        next_numbers.push(Ballot { round: disk.number().map_or(0, |n| n.round) + 1, node });
    }

    let Some(highest) = accepted.iter().map(|it| it.1).max() else { return Ok(()) };
    let presumed = presumed_promises(highest, acceptors, promised, stated, cluster)?;
    // These promises matter only if a proposer can still use a lower number.
    for node in presumed.iter().filter(|_| next_numbers.iter().any(|next| *next < highest)) {
        let (disk, accepted) =
            (&mut disks[node.index()], acceptor(node).and_then(|it| it.accepted.clone()));
        *disk = disk.with_acceptor(Acceptor { promised: Some(highest), accepted });
    }
    Ok(())
}

pub(super) fn why_unreachable(
    disks: &[Persistent],
    stated: &Stated,
    cluster: &Cluster,
) -> Option<String> {
    let acceptors: NodeSet = cluster.with_role(&ACCEPTORS).collect();
    let promised = |node: NodeId| disks[node.index()].acceptor()?.promised;
    let accepted = accepted(disks, acceptors);

    let seen = acceptors.iter().filter_map(promised).chain(accepted.iter().map(|it| it.1));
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
        Some((node, vote.n, &vote.value))
    };
    acceptors.iter().filter_map(vote).collect()
}
