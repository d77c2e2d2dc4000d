//! The outcome of a command: the step in which a node first knew it to be committed, and the logs in which it stands.

use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::fact::Citation;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::sim::world::World;

/// The outcome of a command on a branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandOutcome {
    /// The step after which some node first knew that it is committed, with the words of that decision alone; none if
    /// no node ever knew.
    pub committed: Option<TraceLine>,
    /// The time when more than half of the nodes first had it in their logs at once.
    pub on_majority: Option<Micros>,
    /// The number of logs with it, whenever that changed. The log of a crashed node is on its disk, and counts.
    pub copies: Vec<Copies>,
    /// The last step that put it into a log or took it out of one; none if it never stood in any.
    pub last_change: Option<TraceLine>,
    /// The names of the nodes in whose logs it stands at the end of the branch.
    pub holders: Vec<String>,
}

/// So many logs have a command, from an instant on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Copies {
    /// The instant.
    pub from: Micros,
    /// Their number.
    pub count: usize,
    /// The latest term, ballot or epoch under which one of them has it.
    pub epoch: Epoch,
}

/// The outcome of the command with this text.
pub fn command_outcome(history: &History, command: &str) -> CommandOutcome {
    let mut outcome = CommandOutcome {
        committed: None,
        on_majority: None,
        copies: Vec::new(),
        last_change: None,
        holders: Vec::new(),
    };
    let mut held: Vec<bool> = Vec::new();
    let mut stored: Vec<Option<Epoch>> = Vec::new();
    history.visit(1, history.last_step(), &mut |world, event| {
        let looked_at = event.as_ref().and_then(|event| event.node.filter(|_| event.changed));
        let (mut has_moved, mut is_committed) = (false, false);
        for node in world.cluster().nodes() {
            // Only the node that changed is looked at, and at first all.
            if held.len() > node.index() && looked_at != Some(node) {
                continue;
            }
            let cell = entry(world, node, command);
            stored.resize(stored.len().max(node.index() + 1), None);
            if world.node_view(node).is_some() {
                stored[node.index()] = cell.map(|(epoch, _)| epoch);
            }
            is_committed |= cell.is_some_and(|(_, is_committed)| is_committed);
            match held.get_mut(node.index()) {
                Some(before) => {
                    has_moved |= std::mem::replace(before, cell.is_some()) != cell.is_some()
                }
                None => held.push(cell.is_some()),
            }
        }
        let (count, epoch) = (stored.iter().flatten().count(), stored.iter().flatten().max());
        let now = Copies { from: world.now(), count, epoch: epoch.copied().unwrap_or_default() };
        let last =
            outcome.copies.last().map_or((0, Epoch::default()), |last| (last.count, last.epoch));
        if last != (now.count, now.epoch) {
            outcome.copies.push(now);
        }
        if 2 * held.iter().filter(|has| **has).count() > world.cluster().running(None).len() {
            outcome.on_majority.get_or_insert(world.now());
        }
        let Some(event) = event else { return };
        if is_committed && outcome.committed.is_none() {
            outcome.committed = Some(TraceLine::new(decision(event.clone()), world.cluster()));
        }
        if has_moved {
            outcome.last_change = Some(TraceLine::new(event, world.cluster()));
        }
    });
    let cluster = history.world().cluster();
    let holders = cluster.nodes().filter(|node| held.get(node.index()) == Some(&true));
    outcome.holders = holders.map(|node| cluster.name(node).to_string()).collect();
    outcome
}

/// An event with only those citations that say what was decided by counting, and what came of that.
fn decision(mut event: Event) -> Event {
    let counted = |citation: &Citation| citation.counted.is_some();
    if let Some(first) = event.citations.iter().position(counted) {
        event.citations.drain(..first);
        event.citations.retain(|citation| !citation.what().is_empty());
        event.remark.clear();
        event.closing_remark.clear();
    }
    event
}

/// The entry of the command in a node's log: its term, ballot or epoch, and whether the node knows it to be committed.
/// A crashed node's log is on its disk and is not looked at.
fn entry(world: &World, node: NodeId, command: &str) -> Option<(Epoch, bool)> {
    let cells = world.node_view(node)?.log.into_iter();
    cells
        .filter(|cell| cell.label == command)
        .map(|cell| (cell.epoch, cell.committed))
        .max_by_key(|(_, is_committed)| *is_committed)
}
