//! The disks that a scenario starts from: each slot must be a possible state of Paxos, and no
//! ballot may be used twice.

use super::node::Persistent;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::given::Stated;
use crate::protocols::ballot::Ballot;
use crate::protocols::given_proposals::{
    Accepted, check_values, dissenters, presumed_promises, unadopted_value,
};

/// Checks the given disks, and fills in the promises that they imply.
pub(super) fn complete(
    disks: &mut [Persistent],
    stated: &Stated,
    cluster: &Cluster,
) -> Result<(), String> {
    let nodes = cluster.founders();
    for (slot, accepted) in slots(disks, nodes) {
        check_values(&accepted, nodes, cluster).map_err(|why| format!("In slot {slot}, {why}"))?;
    }

    // A node picks its next ballot above its own promise. Reusing a ballot is unsafe only if a
    // value was accepted in it.
    let used: Vec<Ballot> =
        disks.iter().flat_map(|disk| disk.log.iter()).map(|(_, vote)| vote.ballot).collect();
    for ballot in used.iter().filter(|ballot| ballot.proposer().is_some()) {
        let promised = &mut disks[ballot.node.index()].promised;
        if *promised < Some(*ballot) && stated.has(ballot.node, "promised") {
            let name = cluster.name(ballot.node);
            let ballot = ballot.shown(cluster);
            return Err(format!(
                "{name} has proposed a value in ballot {ballot}, so it must have promised at least {ballot}."
            ));
        }
        *promised = Some(*ballot).max(*promised);
    }

    let Some(highest) = used.into_iter().max() else { return Ok(()) };
    let promised = |node: NodeId| disks[node.index()].promised;

    // One Phase 1 covers all slots, so its quorum has to agree in each of them.
    let in_each_slot = slots(disks, nodes).map(|(_, accepted)| dissenters(&accepted, highest));
    let dissenters = in_each_slot.fold(NodeSet::EMPTY, |all, more| all | more);
    let presumed = presumed_promises(highest, nodes, dissenters, promised, stated, cluster)?;

    // These promises matter only if a node can still use a lower ballot.
    let next = |node| Ballot { round: promised(node).map_or(0, |it| it.round) + 1, node };
    if nodes.iter().any(|node| next(node) < highest) {
        presumed.iter().for_each(|node| disks[node.index()].promised = Some(highest));
    }
    Ok(())
}

/// Explains why no run of Multi-Paxos leads to these disks, if it finds a reason.
pub(super) fn why_unreachable(
    disks: &[Persistent],
    stated: &Stated,
    cluster: &Cluster,
) -> Option<String> {
    let nodes = cluster.founders();
    let promised = |node: NodeId| disks[node.index()].promised;

    for (node, ballot) in nodes.iter().filter_map(|node| Some((node, promised(node)?))) {
        if let Some(owner) = ballot.proposer()
            && stated.has(owner, "promised")
            && promised(owner) < Some(ballot)
        {
            return Some(format!(
                "{} has promised ballot {}, but {} has not. A node promises its own ballot before it sends a Prepare.",
                cluster.name(node),
                ballot.shown(cluster),
                cluster.name(owner)
            ));
        }
    }

    slots(disks, nodes).find_map(|(slot, accepted)| {
        let why = unadopted_value(&accepted, nodes, promised, stated, cluster)?;
        Some(format!("in slot {slot}, {why}"))
    })
}

/// Each slot, with the proposals that are accepted in it.
fn slots(disks: &[Persistent], nodes: NodeSet) -> impl Iterator<Item = (u64, Vec<Accepted<'_>>)> {
    let last = disks.iter().map(|disk| disk.log.last()).max().unwrap_or(0);
    (1..=last).map(move |slot| {
        let vote = |node: NodeId| {
            let vote = disks[node.index()].log.get(slot)?;
            Some(Accepted { acceptor: node, n: vote.ballot, value: &vote.decree.command })
        };
        (slot, nodes.iter().filter_map(vote).collect())
    })
}
