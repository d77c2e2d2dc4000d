//! What Basic Paxos and Multi-Paxos both require of the accepted proposals that a scenario starts
//! from.

use super::ballot::Ballot;
use super::quorum::top_up;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::protocol::given::Stated;
use crate::protocol::quorum_sizes::QuorumKind::Election;

/// A proposal that an acceptor has accepted.
pub(super) struct Accepted<'a> {
    pub acceptor: NodeId,
    pub n: Ballot,
    pub value: &'a Command,
}

/// Checks that a number has one value, and that no other value was accepted with a higher number
/// than a chosen one (P2a).
pub(super) fn check_values(
    accepted: &[Accepted],
    acceptors: NodeSet,
    cluster: &Cluster,
) -> Result<(), String> {
    let quorum = cluster.quorums().commit(acceptors.len());

    for &Accepted { acceptor, n, value } in accepted {
        let shown = n.shown(cluster);
        let mut rivals = accepted.iter().filter(|it| it.value != value);

        if let Some(rival) = rivals.clone().find(|it| it.n == n) {
            let name = cluster.name(acceptor);
            let peer = cluster.name(rival.acceptor);
            let other = rival.value;
            return Err(format!(
                "{name} has accepted {value} and {peer} has accepted {other}, both in proposal {shown}. A proposal has only one value."
            ));
        }

        let is_chosen = accepted.iter().filter(|it| it.n == n).count() >= quorum;
        if is_chosen && let Some(rival) = rivals.find(|it| it.n > n) {
            let peer = cluster.name(rival.acceptor);
            let other = rival.value;
            let higher = rival.n.shown(cluster);
            return Err(format!(
                "{value} is chosen in proposal {shown}, but {peer} has accepted {other} in proposal {higher}. Every proposal above a chosen one has the chosen value."
            ));
        }
    }
    Ok(())
}

/// The acceptors whose promises for a proposal would have made its proposer adopt another value.
pub(super) fn dissenters(accepted: &[Accepted], proposal: Ballot) -> NodeSet {
    let Some(Accepted { value, .. }) = accepted.iter().find(|own| own.n == proposal) else {
        return NodeSet::EMPTY;
    };

    // A proposal in between may have had the same value, and it would outrank the earlier report.
    let is_outranked = |report: &Accepted| {
        let mut between = accepted.iter().filter(|other| report.n < other.n && other.n < proposal);
        between.any(|other| other.value == *value)
    };
    let dissenting = accepted
        .iter()
        .filter(|report| report.n < proposal && report.value != *value && !is_outranked(report));
    dissenting.map(|earlier| earlier.acceptor).collect()
}

/// The acceptors that must be taken to have promised an accepted number, since a quorum has to
/// promise it first. None of that quorum is among the `dissenters`, if that is possible.
pub(super) fn presumed_promises(
    accepted: Ballot,
    acceptors: NodeSet,
    dissenters: NodeSet,
    promised: impl Fn(NodeId) -> Option<Ballot>,
    stated: &Stated,
    cluster: &Cluster,
) -> Result<NodeSet, String> {
    let have: NodeSet = acceptors.iter().filter(|node| promised(*node) >= Some(accepted)).collect();
    let unknown: NodeSet = acceptors.iter().filter(|node| !stated.has(*node, "promised")).collect();
    let size = cluster.quorums().election(acceptors.len());

    // A state that needs a dissenter still opens, and `unadopted_value` explains what is wrong with it.
    let agreeing = top_up(have - dissenters, unknown - dissenters, size);
    agreeing.or_else(|| top_up(have, unknown, size)).ok_or_else(|| {
        let quorum = if cluster.quorums().are_flexible() { "election quorum" } else { "majority" };
        format!(
            "Proposal {} has been accepted, but no {quorum} has promised it.",
            accepted.shown(cluster)
        )
    })
}

/// Names a proposal whose proposer would have had to adopt an earlier value (P2c). The first
/// proposal that departs from a value needs a quorum of promises that do not report it.
pub(super) fn unadopted_value(
    accepted: &[Accepted],
    acceptors: NodeSet,
    promised: impl Fn(NodeId) -> Option<Ballot>,
    stated: &Stated,
    cluster: &Cluster,
) -> Option<String> {
    accepted.iter().find_map(|&Accepted { n, value, .. }| {
        let rival = accepted.iter().find(|it| it.n > n && it.value != value)?;

        let holders: NodeSet =
            accepted.iter().filter(|it| it.n == n).map(|it| it.acceptor).collect();
        let can_have_promised =
            |it: &NodeId| !stated.has(*it, "promised") || promised(*it) > Some(n);
        let unaware = (acceptors - holders).iter().filter(can_have_promised).count();
        if unaware >= cluster.quorums().election(acceptors.len()) {
            return None;
        }

        Some(format!(
            "{} has accepted {} in proposal {}. But promises from {} would have included {value} from proposal {}, which {} accepted, so the proposer would have adopted {value}.",
            cluster.name(rival.acceptor),
            rival.value,
            rival.n.shown(cluster),
            cluster.quorums().name(Election),
            n.shown(cluster),
            cluster.list(holders.iter())
        ))
    })
}
