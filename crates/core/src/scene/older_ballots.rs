//! The ballots that still matter although a scene's highest ballots do not include them.

use super::NodeScene;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::BallotRow;
use quorarium_engine::sim::adversary::chosen;
use quorarium_engine::sim::world::World;

/// The ballots among the `lower` ones that a node has accepted or learned last, and the first that was chosen.
pub(crate) fn of(
    world: &World,
    nodes: &[NodeScene],
    highest: &[BallotRow],
    lower: usize,
) -> Vec<BallotRow> {
    let Some(lowest) = highest.last().filter(|_| lower > 0) else { return Vec::new() };
    let views = nodes.iter().filter_map(|node| node.view.as_ref().or(node.disk_view.as_ref()));
    let held: Vec<Epoch> = views.filter_map(|view| Some(view.log.first()?.epoch)).collect();
    let hides_choice = chosen(world).is_some() && !highest.iter().any(|ballot| ballot.chosen);
    // Listing all ballots takes linear time, which a long duel should not pay in every step.
    if !hides_choice && held.iter().all(|epoch| *epoch >= lowest.epoch) {
        return Vec::new();
    }
    let mut older = world.ballots(usize::MAX).0.split_off(highest.len());
    let first_chosen = older.iter().rfind(|ballot| ballot.chosen).map(|ballot| ballot.epoch);
    older.retain(|ballot| held.contains(&ballot.epoch) || Some(ballot.epoch) == first_chosen);
    older
}
