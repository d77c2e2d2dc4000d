//! What Basic Paxos and Multi-Paxos both require of the accepted proposals that a scenario starts from.

use super::ballot::Ballot;
use super::quorum::top_up;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::protocol::given::Stated;
use crate::protocol::quorum_sizes::QuorumKind::Election;

/// An acceptor, and the number and the value of the proposal that it has accepted.
pub(super) type Accepted<'a> = (NodeId, Ballot, &'a Command);

/// Checks that a number has one value, and that no other value was accepted with a higher number than a chosen one (P2a).
pub(super) fn check_values(
    accepted: &[Accepted],
    acceptors: NodeSet,
    cluster: &Cluster,
) -> Result<(), String> {
    let (quorums, size) = (cluster.quorums(), acceptors.len());
    for (node, n, value) in accepted {
        let shown = n.shown(cluster);
        let is_chosen = accepted.iter().filter(|it| it.1 == *n).count() >= quorums.commit(size);
        let mut others = accepted.iter().filter(|it| it.2 != *value);
        if let Some((peer, _, other)) = others.clone().find(|it| it.1 == *n) {
            let (name, peer) = (cluster.name(*node), cluster.name(*peer));
            return Err(format!(
                "{name} has accepted {value} and {peer} has accepted {other}, both in proposal {shown}. A proposal has only one value."
            ));
        }
        if let Some((peer, higher, other)) = others.find(|it| is_chosen && it.1 > *n) {
            let (peer, higher) = (cluster.name(*peer), higher.shown(cluster));
            return Err(format!(
                "{value} is chosen in proposal {shown}, but {peer} has accepted {other} in proposal {higher}. Every proposal above a chosen one has the chosen value."
            ));
        }
    }
    Ok(())
}

/// The acceptors that must be taken to have promised an accepted number, since a quorum has to promise it first.
pub(super) fn presumed_promises(
    accepted: Ballot,
    acceptors: NodeSet,
    promised: impl Fn(NodeId) -> Option<Ballot>,
    stated: &Stated,
    cluster: &Cluster,
) -> Result<NodeSet, String> {
    let have = acceptors.iter().filter(|node| promised(*node) >= Some(accepted)).collect();
    let unknown = acceptors.iter().filter(|node| !stated.has(*node, "promised")).collect();
    top_up(have, unknown, cluster.quorums().election(acceptors.len())).ok_or_else(|| {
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
    accepted.iter().find_map(|&(_, n, value)| {
        let (peer, higher, other) = accepted.iter().find(|it| it.1 > n && it.2 != value)?;

        let holders: NodeSet = accepted.iter().filter(|it| it.1 == n).map(|it| it.0).collect();
        let can_have_promised = |it: &NodeId| !stated.has(*it, "promised") || promised(*it) > Some(n);
        let unaware = (acceptors - holders).iter().filter(can_have_promised).count();

        (unaware < cluster.quorums().election(acceptors.len())).then(|| {
            format!(
                "{} has accepted {other} in proposal {}. But promises from {} would have included {value} from proposal {}, which {} accepted, so the proposer would have adopted {value}.",
                cluster.name(*peer),
                higher.shown(cluster),
                cluster.quorums().name(Election),
                n.shown(cluster),
                cluster.list(holders.iter())
            )
        })
    })
}
