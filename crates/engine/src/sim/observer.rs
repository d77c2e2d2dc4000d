//! The observer's record of any protocol: broadcasts, deliveries, and the properties that follow from them.
//!
//! The properties are those of Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems"
//! (DSN 2011), §3, and are checked in the same way for every protocol. They are properties of a history, not invariants:
//! Raft does not guarantee Primary Integrity, and is still correct.

use crate::protocol::cluster::NodeId;
use crate::protocol::command::{Command, Origin};
use crate::protocol::consequence::LostEntry;
use crate::protocol::list::ListItem;
use crate::protocol::shared_vec::SharedVec;
use crate::protocol::time::Micros;
use crate::sim::consequences::Consequences;
use crate::sim::routine::Routine;
use crate::sim::zookeeper_guarantees;
use litemap::LiteMap;

/// The names of the properties that `holds("…")` knows.
pub const PROPERTIES: &[&str] = &[
    "Agreement",
    "Total Order",
    "Local Primary Order",
    "Global Primary Order",
    "Primary Integrity",
    "Linearizability",
    zookeeper_guarantees::LINEARIZABLE_WRITES,
    zookeeper_guarantees::SINGLE_SYSTEM_IMAGE,
];

/// The observer's record.
#[derive(Clone, Debug, Default)]
pub struct Observer {
    broadcasts: SharedVec<(NodeId, Origin)>,
    delivered: LiteMap<NodeId, Deliveries>,
    committed: SharedVec<(Origin, Command)>,
    /// For each epoch, the commands that its primary had delivered when it first broadcast.
    begun: LiteMap<u64, SharedVec<Origin>>,
    /// True if a node delivered a different command than it or another node had delivered at the same position.
    disagreed: bool,
    /// The step, the time and the winner of each election.
    pub(super) elections: SharedVec<(u64, Micros, NodeId)>,
    pub(super) consequences: Consequences,
    pub(super) routine: Routine,
}

#[derive(Clone, Debug, Default)]
struct Deliveries {
    /// The commands that the node has delivered across all restarts. A restarted node delivers from the beginning again.
    all: SharedVec<Origin>,
    /// The number of these that the node has delivered since it last started.
    position: usize,
}

impl ListItem for (Origin, Command) {
    fn text(&self) -> String {
        self.1.to_string()
    }
}

impl Observer {
    /// A primary broadcasts.
    pub fn broadcast(&mut self, primary: NodeId, origin: Origin) {
        let delivered =
            || self.delivered.get(&primary).map(|own| own.all.clone()).unwrap_or_default();
        self.begun.entry(origin.epoch).or_insert_with(delivered);
        self.broadcasts.push((primary, origin));
    }

    /// A node applies a command.
    pub fn deliver(&mut self, node: NodeId, origin: Origin, command: &Command) {
        let own = self.delivered.entry(node).or_default();
        let position = own.position;
        own.position += 1;
        match own.all.get(position) {
            Some(before) => self.disagreed |= *before != origin,
            None => own.all.push(origin),
        }
        let is_next = position == self.committed.len();
        match self.committed.get(position) {
            Some((before, same)) => self.disagreed |= *before != origin || same != command,
            None if is_next => self.committed.push((origin, command.clone())),
            // The node is continuing a history that an operator has discarded.
            None => self.disagreed = true,
        }
    }

    /// A node applies a command without committing it, because it is replaying its log or is Byzantine.
    pub(crate) fn replay(&mut self, node: NodeId, command: &Command) {
        self.delivered.entry(node).or_default().position += usize::from(!command.is_internal());
    }

    /// The number of commands that a node has delivered since it last started.
    pub fn position(&self, node: NodeId) -> u64 {
        self.delivered.get(&node).map_or(0, |own| own.position as u64)
    }

    /// Records that a node restored its state machine to the state after `applied` commands.
    pub fn restore(&mut self, node: NodeId, applied: u64) {
        let own = self.delivered.entry(node).or_default();
        own.position = applied as usize;
        let known = own.all.len();
        let missed = self.committed.iter_from(known).take(own.position.saturating_sub(known));
        missed.for_each(|(origin, _)| own.all.push(*origin));
    }

    /// Records that a node lost its state machine, and will deliver from the beginning again.
    pub fn crash(&mut self, node: NodeId) {
        if let Some(own) = self.delivered.get_mut(&node) {
            own.position = 0;
        }
    }

    /// The committed commands with their origins.
    pub(super) fn history(&self) -> &SharedVec<(Origin, Command)> {
        &self.committed
    }

    /// Replaces the committed commands with those of a new cluster, and returns the writes that it lacks.
    pub(super) fn adopt_history(&mut self, history: SharedVec<(Origin, Command)>) -> Vec<Command> {
        let old = std::mem::replace(&mut self.committed, history);
        self.consequences.forget_applied();
        let shared = old.iter().zip(self.committed.iter()).take_while(|(a, b)| a == b).count();
        let lost = old.iter_from(shared).map(|(_, command)| command);
        lost.filter(|command| !command.operation().is_read()).cloned().collect()
    }

    /// Every command ever committed, in order.
    pub fn committed(&self) -> impl Iterator<Item = &Command> {
        self.committed.iter().map(|(_, command)| command)
    }

    /// The committed command at a zero-based position.
    pub fn committed_at(&self, position: usize) -> Option<&(Origin, Command)> {
        self.committed.get(position)
    }

    /// True if this entry is committed. Internal entries are not recorded, so a command's position may be below its index.
    pub(super) fn is_committed(&self, entry: &LostEntry) -> bool {
        let end = self.committed.len().min(entry.index as usize);
        let mut earlier = (0..end).rev().filter_map(|at| Some(self.committed.get(at)?.0));
        earlier.find(|origin| origin.counter <= entry.origin.counter) == Some(entry.origin)
    }

    /// The first node that was elected after a step.
    pub fn next_leader(&self, step: u64) -> Option<NodeId> {
        self.elections.iter().find(|(elected_in, ..)| *elected_in > step).map(|(.., node)| *node)
    }

    /// The number of elections that were won at or after a time.
    pub fn elections_since(&self, time: Micros) -> usize {
        self.elections.iter().rev().take_while(|(_, at, _)| *at >= time).count()
    }

    /// The number of committed commands.
    pub fn committed_len(&self) -> usize {
        self.committed.len()
    }

    /// Whether a property has held so far, or `None` if this module does not define it.
    pub fn holds(&self, property: &str) -> Option<bool> {
        Some(match property {
            "Agreement" | "Total Order" => !self.disagreed,
            "Local Primary Order" => {
                self.delivered.values().all(|own| self.local_order_holds(&own.all))
            }
            "Global Primary Order" => {
                self.delivered.values().all(|own| global_order_holds(&own.all))
            }
            "Primary Integrity" => self.primary_integrity_holds(),
            _ => return None,
        })
    }

    /// For all a and b that one primary broadcast in one epoch, a before b: a node that delivered b delivered a before
    /// it.
    fn local_order_holds(&self, delivered: &SharedVec<Origin>) -> bool {
        let mut position_of: LiteMap<Origin, usize> = LiteMap::new();
        for (at, origin) in delivered.iter().enumerate() {
            position_of.insert(*origin, at);
        }
        let mut by_primary: LiteMap<(NodeId, u64), Vec<Origin>> = LiteMap::new();
        for (primary, origin) in self.broadcasts.iter() {
            by_primary.entry((*primary, origin.epoch)).or_default().push(*origin);
        }
        by_primary.values().all(|sent| {
            let positions: Vec<Option<&usize>> =
                sent.iter().map(|origin| position_of.get(origin)).collect();
            let in_front_of_last =
                positions.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
            positions[..in_front_of_last].iter().all(Option::is_some)
                && positions[..in_front_of_last].is_sorted()
        })
    }

    /// Checks that when the primary of an epoch first broadcast, it had delivered every command of an earlier epoch that
    /// any node ever delivers.
    fn primary_integrity_holds(&self) -> bool {
        self.begun.iter().all(|(epoch, had)| {
            let mut known: LiteMap<Origin, ()> = LiteMap::new();
            for origin in had.iter() {
                known.insert(*origin, ());
            }
            let everything = self.delivered.values().flat_map(|own| own.all.iter());
            let mut earlier = everything.filter(|origin| origin.epoch < *epoch);
            earlier.all(|origin| known.contains_key(origin))
        })
    }
}

/// Checks that the epochs of a node's deliveries never decrease.
fn global_order_holds(delivered: &SharedVec<Origin>) -> bool {
    delivered.iter().map(|origin| origin.epoch).is_sorted()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::command::Operation;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);

    fn origin(epoch: u64, counter: u64) -> Origin {
        Origin { epoch, counter }
    }

    fn observed(broadcasts: &[(NodeId, Origin)], deliveries: &[(NodeId, Origin)]) -> Observer {
        let mut observed = Observer::default();
        for (primary, origin) in broadcasts {
            observed.broadcast(*primary, *origin);
        }
        for (node, origin) in deliveries {
            let word = Operation::Word(format!("{}.{}", origin.epoch, origin.counter));
            observed.deliver(*node, *origin, &Command::new(word, None));
        }
        observed
    }

    #[test]
    fn local_primary_order_asks_for_all_earlier_broadcasts() {
        let sent = [(A, origin(1, 1)), (A, origin(1, 2))];
        assert_eq!(
            observed(&sent, &[(B, origin(1, 1)), (B, origin(1, 2))]).holds("Local Primary Order"),
            Some(true)
        );
        assert_eq!(observed(&sent, &[(B, origin(1, 1))]).holds("Local Primary Order"), Some(true));
        assert_eq!(observed(&sent, &[(B, origin(1, 2))]).holds("Local Primary Order"), Some(false));
        assert_eq!(
            observed(&sent, &[(B, origin(1, 2)), (B, origin(1, 1))]).holds("Local Primary Order"),
            Some(false)
        );
    }

    #[test]
    fn global_primary_order_asks_for_epochs_that_never_fall() {
        assert_eq!(
            observed(&[], &[(B, origin(1, 1)), (B, origin(2, 1))]).holds("Global Primary Order"),
            Some(true)
        );
        assert_eq!(
            observed(&[], &[(B, origin(2, 1)), (B, origin(1, 1))]).holds("Global Primary Order"),
            Some(false)
        );
    }

    #[test]
    fn primary_integrity_counts_what_is_delivered_later_too() {
        let mut seen = observed(&[(A, origin(1, 1)), (B, origin(2, 1))], &[]);
        assert_eq!(seen.holds("Primary Integrity"), Some(true));
        seen.deliver(A, origin(1, 1), &Command::noop());
        assert_eq!(seen.holds("Primary Integrity"), Some(false), "B began epoch 2 without (1, 1)");
    }

    #[test]
    fn two_orders_are_no_agreement() {
        let both = [(A, origin(1, 1)), (A, origin(1, 2)), (B, origin(1, 2))];
        assert_eq!(observed(&[], &both).holds("Agreement"), Some(false));
        assert_eq!(observed(&[], &both[..2]).holds("Agreement"), Some(true));
    }
}
