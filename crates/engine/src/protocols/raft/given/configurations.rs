//! Given configurations. A membership change never lets two of them elect a leader each (§6).

use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::quorum_sizes::QuorumKind::Election;
use crate::protocols::raft::node::Persistent;

/// Names two servers that could win the same term, because their quorums share no server.
pub fn disjoint_quorums(disks: &[Persistent], cluster: &Cluster) -> Option<String> {
    let servers = cluster.founders();
    let configs: Vec<_> = servers.iter().map(|node| disks[node.index()].first(cluster)).collect();
    if configs.iter().all(|config| *config == configs[0]) {
        return None;
    }

    let end = |node: NodeId| disks[node.index()].log.end();
    let winner = |side: NodeSet| {
        side.iter().find(|&candidate| {
            let config = &configs[candidate.index()];
            let votes: NodeSet = side.iter().filter(|it| end(*it) <= end(candidate)).collect();
            config.all_voters().contains(candidate)
                && config.has_quorum(Election, votes, cluster.quorums())
        })
    };

    // Each number stands for one way of partitioning the servers.
    (0..1_u32 << servers.len()).find_map(|bits| {
        let side: NodeSet = servers.iter().filter(|it| bits & (1 << it.index()) != 0).collect();
        Some(format!(
            "{} and {} could both win the same term, because their configurations have quorums that share no server. Raft changes its members in steps that prevent this.",
            cluster.name(winner(side)?),
            cluster.name(winner(servers - side)?)
        ))
    })
}
