//! Finds two nodes that have applied different entries at one index.

use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocols::questions;
use quorarium_engine::sim::world::World;

/// The name of the global with that index.
pub(crate) const DIVERGED: &str = "diverged";

/// True if the protocol has that global. In a log of slots, the same command can be applied under two ballots.
pub(crate) fn is_defined(world: &World) -> bool {
    let declared = questions(world.protocol().profile().name);
    declared.is_some_and(|it| it.replication.is_some() && !it.has_slots())
}

/// Two running nodes, each with its entry at the first index where they have applied different ones.
pub(crate) fn find(world: &World) -> Option<[(NodeId, LogCell); 2]> {
    let cluster = world.cluster();
    let mut applied: Vec<(NodeId, LogCell)> = Vec::new();
    for node in cluster.nodes().filter(|it| cluster.is_honest(*it)) {
        let Some(process) = &world.host(node).process else { continue };
        let log = process.view(cluster).log.into_iter();
        applied.extend(log.filter(|cell| cell.committed).map(|cell| (node, cell)));
    }
    applied.sort_by_key(|(_, cell)| cell.index);

    applied.array_windows().find_map(|pair @ [(_, one), (_, other)]| {
        let differ = one.number != other.number || one.label != other.label;
        (one.index == other.index && differ).then(|| pair.clone())
    })
}
