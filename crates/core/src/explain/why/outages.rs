//! The partitions, crashes and pauses behind an overwritten entry or a step-down.
//!
//! An outage acts through the messages that never arrive, so no chain of causes leads back to it.

use super::entry::cell;
use super::search::Search;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::consequence::Overwrite;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;

/// The maximum number of outages that are listed.
const LISTED: usize = 4;

/// What keeps a node from exchanging messages.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outage {
    /// The node is down or paused.
    Stopped(NodeId),
    /// One of the node's links is cut.
    Cut(NodeId, (NodeId, NodeId)),
}

impl Search<'_> {
    /// Records the step that created the first overwritten entry, and the outages of its creator and its holder since.
    pub(crate) fn explain_overwrite(&mut self, step: u64, overwrite: &Overwrite) {
        let before = step.saturating_sub(1);
        let past = self.history.world_at(before);
        let entry = overwrite.entries.first().and_then(|it| cell(&past, overwrite.node, it.index));
        let Some(made) = entry.and_then(|it| self.made_in(before, &it)) else { return };

        let creator = self.steps.event(made).and_then(|it| it.node).unwrap_or(overwrite.node);
        self.list_outages(&[creator, overwrite.node], made, step);
        self.grow(vec![(made, tr!("created the entry").to_string())], 0);
    }

    /// Records a leader's outages since its successor was elected. Without a successor, only the current ones count.
    pub(crate) fn explain_step_down(&mut self, step: u64, node: NodeId) {
        let history = self.history;
        let election = (1..step).rfind(|at| history.record(*at).is_some_and(|it| it.elected));
        let is_of_successor = |at: &u64| history.record(*at).is_some_and(|it| it.node != node.0);

        self.list_outages(&[node], election.filter(is_of_successor).unwrap_or(step), step);
    }

    /// Records the first steps of the outages that some nodes had from the step `from` until just before `to`.
    fn list_outages(&mut self, nodes: &[NodeId], from: u64, to: u64) {
        let history = self.history;
        let mut found: Vec<(u64, Outage)> = Vec::new();
        let mut previous: Vec<Outage> = Vec::new();
        history.visit(1, to.saturating_sub(1), &mut |world, _| {
            let current = outages(world, nodes);
            if world.steps() <= from {
                found.retain(|(_, outage)| current.contains(outage));
            }
            let begun = current.iter().filter(|outage| !previous.contains(outage));
            found.extend(begun.map(|outage| (world.steps(), *outage)));
            previous = current;
        });
        found.dedup_by_key(|(step, _)| *step);

        for (step, outage) in found.into_iter().take(LISTED) {
            let how = match outage {
                Outage::Stopped(_) => tr!("stopped sending and receiving messages").to_string(),
                Outage::Cut(node, _) => {
                    let name = history.world().cluster().name(node);
                    tr!("blocked messages to or from {name}", name)
                }
            };
            self.grow(vec![(step, how)], 0);
        }
    }
}

/// The current outages of some nodes. A node that has not joined yet has none.
fn outages(world: &World, nodes: &[NodeId]) -> Vec<Outage> {
    let mut all = Vec::new();
    for node in world.cluster().nodes().filter(|node| nodes.contains(node)) {
        if !world.host(node).is_awake() {
            all.push(Outage::Stopped(node));
        }
        let cuts = world.links().cuts().filter(|(from, to)| *from == node || *to == node);
        all.extend(cuts.map(|link| Outage::Cut(node, link)));
    }
    all
}
