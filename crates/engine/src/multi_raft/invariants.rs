//! What must hold in Multi-Raft: Raft's invariants in every range, the invariants between ranges, and the liveness
//! properties.

use super::descriptor::{Descriptor, END, RangeId};
use super::range::{Range, Replica, ReplicaId};
use super::{MultiRaft, SECOND};
use crate::protocol::Protocol;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::{Command, Operation, Origin};
use crate::protocol::erased::{AnyNode, AnyStable, Witness};
use crate::protocol::invariant::Invariant;
use crate::protocol::time::Micros;
use crate::sim::world::Breach;
use crate::translation::{msg, tr};
use std::rc::Rc;

const fn invariant(name: &'static str, description: &'static str) -> Invariant {
    Invariant { name, section: "Our own rule", description }
}

const TILE: Invariant = invariant(
    "Ranges Tile the Keys",
    msg!("Together, the newest descriptors of all ranges cover every key exactly once."),
);
const NO_OVERLAP: Invariant =
    invariant("No Overlap on a Store", msg!("No two replicas on one store hold the same key."));
const EPOCHS_GROW: Invariant = invariant(
    "Epochs Grow",
    msg!("If two range descriptors cover the same key, the newer descriptor has the higher epoch."),
);
const BOUNDS: Invariant = invariant(
    "Keys Within Bounds",
    msg!("No replica applies a command for a key that is outside the replica's range."),
);
const SAME_BIRTH: Invariant = invariant(
    "Same Birth",
    msg!("All replicas of a new range start with the same keys and values."),
);
const QUIET: Invariant = invariant(
    "Quiet Means Equal",
    msg!(
        "When a leader is quiesced, each follower has the leader's entire log, unless the leader has marked that follower as lagging. If an up-to-date follower is also quiesced, it has the same commitIndex as the leader."
    ),
);
const ENOUGH: Invariant = invariant(
    "Enough Replicas",
    msg!("Moving a replica never reduces the number of voters that hold the range's data."),
);

/// A named property that must become true once faults and requests have stopped.
pub type Outcome = (&'static str, fn(&MultiRaft) -> bool);

/// All such properties.
pub static OUTCOMES: [Outcome; 3] = [
    ("A Leader for Every Range", |multi_raft| multi_raft.history.present.tally.leaderless == 0),
    ("Everyone Catches Up", |multi_raft| multi_raft.ranges.iter().all(has_caught_up)),
    ("Balance Rests", |multi_raft| {
        multi_raft.allocator.operators.is_empty()
            && multi_raft.allocator.last_order + Micros(60 * SECOND.0) <= multi_raft.now
    }),
];

/// True if all members have applied the whole log, and no other replica holds keys of the range.
fn has_caught_up(range: &Range) -> bool {
    let leader = range.leader.map(|(node, _)| &range.replicas[node.index()]);
    let last = leader.and_then(Replica::raft).map(|it| it.stable().log.last_index());
    range.iter().all(|(node, it)| {
        match range.merged_in.is_none() && range.descriptor.members.contains(node) {
            true => {
                it.descriptor.as_ref() == Some(&range.descriptor)
                    && it.raft().is_some_and(|raft| Some(raft.commit_index()) == last)
                    && leader.is_some_and(|leader| leader.map.pairs() == it.map.pairs())
            }
            false => it.descriptor.is_none(),
        }
    })
}

impl MultiRaft {
    /// All invariants, Raft's first.
    pub fn invariants(&self) -> Vec<Invariant> {
        let mut all = self.raft.invariants();
        all.extend(&[TILE, NO_OVERLAP, EPOCHS_GROW, BOUNDS, SAME_BIRTH, QUIET, ENOUGH]);
        all
    }

    fn breach(&mut self, invariant: &'static str, range: RangeId, seen: &str) {
        if self.breaches.iter().all(|it| it.invariant != invariant) {
            let because = tr!("In {range}: {seen}", range, seen);
            self.history.tell(self.now, None, because.clone());
            self.history.broken_at.get_or_insert(self.now);
            self.breaches.push(Breach { invariant, step: self.counts.events, because });
        }
    }

    pub(super) fn check_raft(&mut self, id: ReplicaId) {
        let Range { ghost, replicas, placement, .. } = &mut self.ranges[id.range.index()];
        let group = Group {
            cluster: &self.placements[*placement].0.cluster,
            replicas,
            changed: id.node,
            now: (self.counts.events, self.now),
        };
        let mut broken = Vec::new();
        self.raft.observe(ghost, &group, &mut |invariant, seen| broken.push((invariant, seen)));
        broken.into_iter().for_each(|(invariant, seen)| self.breach(invariant, id.range, &seen));
    }

    pub(super) fn check_bounds(&mut self, id: ReplicaId, span: &Descriptor, operation: &Operation) {
        if let Operation::Put { key, .. } | Operation::Get { key } = operation
            && !span.contains(key)
        {
            self.breach(
                BOUNDS.name,
                id.range,
                &tr!(
                    "{replica} applied {operation}, but it holds only the keys {keys}.",
                    replica = self.name(id),
                    operation,
                    keys = span.span()
                ),
            );
        }
    }

    pub(super) fn check_birth(
        &mut self,
        id: ReplicaId,
        child: RangeId,
        pairs: &[(String, String)],
    ) {
        if self.range(child).born_with.as_deref() != Some(pairs) {
            self.breach(
                SAME_BIRTH.name,
                child,
                &tr!("{replica}'s initial data differs from the data on the first store that applied the split.", replica = self.name(id)),
            );
        }
    }

    pub(super) fn check_overlap(&mut self, id: ReplicaId, span: &Descriptor) {
        if let Some((_, other)) = self.in_the_way(id, span).first() {
            self.breach(
                NO_OVERLAP.name,
                id.range,
                &tr!("{replica} holds the keys {keys}, but some of those keys are also in its replica of {other} (keys {other_keys}).", replica = self.name(id), keys = span.span(), other = other.range, other_keys = other.span()),
            );
        }
    }

    pub(super) fn check_epochs(&mut self, old: &Descriptor, new: &Descriptor) {
        let is_same_span = (&old.start, &old.end) == (&new.start, &new.end);
        if new.epoch <= old.epoch || !is_same_span && new.epoch.version == old.epoch.version {
            self.breach(
                EPOCHS_GROW.name,
                new.range,
                &tr!("epoch {new} replaced epoch {old} of {range}, but the epoch did not increase as required.", new = new.epoch, old = old.epoch, range = old.range),
            );
        }
    }

    /// Checks a descriptor that has just become the newest of its range.
    pub(super) fn check_change(&mut self, old: &Descriptor, new: &Descriptor) {
        self.check_epochs(old, new);
        // The range itself, and the one that a split has made.
        let mut border = Rc::clone(&new.start);
        let mut ranges = self
            .allocator
            .directory
            .range(Rc::clone(&border)..)
            .map(|(_, id)| &self.range(*id).descriptor);
        let is_tiled = (0..3).all(|_| match ranges.next() {
            Some(next) => std::mem::replace(&mut border, Rc::clone(&next.end)) == next.start,
            None => &*border == END,
        });
        if !is_tiled {
            self.breach(
                TILE.name,
                new.range,
                &tr!("the keys {keys} do not end where the next range starts.", keys = new.span()),
            );
        }

        // An initial replica that is still waiting for its split is only lagging. A replica that was added by a move
        // counts once it holds the keys.
        let (founders, wanted) = (self.cluster(new.range).founders(), self.setup.replicas as usize);
        let voters = self
            .range(new.range)
            .iter()
            .filter(|(node, it)| new.members.contains(*node) && new.voters.contains(it.store));
        let full =
            voters.filter(|(node, it)| it.descriptor.is_some() || founders.contains(*node)).count();
        if full < wanted {
            self.breach(
                ENOUGH.name,
                new.range,
                &tr!("only {full} of the {wanted} required voters have the data.", full, wanted),
            );
        }
    }

    pub(super) fn check_quiet(&mut self, id: RangeId) {
        let range = self.range(id);
        let sleepers = range.replicas.iter().filter(|it| it.is_asleep);
        let unequal = sleepers
            .filter_map(|it| Some((it.raft().filter(|raft| raft.leads())?, it.lagging)))
            .find_map(|(leader, lagging)| {
                (leader.config().members() - lagging).iter().find(|node| {
                    let replica = &range.replicas[node.index()];
                    let Some(follower) = replica
                        .raft()
                        .filter(|it| it.stable().current_term <= leader.stable().current_term)
                    else {
                        return false;
                    };
                    // A replica that has restarted knows no leader, and has lost its commitIndex.
                    let has_agreed = replica.is_asleep && Protocol::leader(follower).is_some();
                    follower.stable().log.end() != leader.stable().log.end()
                        || has_agreed && follower.commit_index() != leader.commit_index()
                })
            });
        if let Some(node) = unequal {
            self.breach(
                QUIET.name,
                id,
                &tr!(
                    "the leader has quiesced, but {replica} has not caught up with the leader.",
                    replica = self.cluster(id).name(node)
                ),
            );
        }
    }
}

/// A range as Raft's invariants see it.
struct Group<'a> {
    cluster: &'a Cluster,
    replicas: &'a [Replica],
    changed: NodeId,
    now: (u64, Micros),
}

impl Witness for Group<'_> {
    fn cluster(&self) -> &Cluster {
        self.cluster
    }
    fn changed(&self) -> NodeId {
        self.changed
    }
    fn node(&self, node: NodeId) -> Option<&dyn AnyNode> {
        self.replicas[node.index()].server.as_deref()
    }
    fn disk(&self, node: NodeId) -> &AnyStable {
        &self.replicas[node.index()].disk.durable
    }
    fn now(&self) -> (u64, Micros) {
        self.now
    }
    fn time_at(&self, _: NodeId) -> Micros {
        self.now.1
    }
    fn is_late(&self, node: NodeId) -> bool {
        self.replicas[node.index()].is_asleep
    }
    fn committed(&self, _: usize) -> Option<&(Origin, Command)> {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::multi_raft::Setup;
    use crate::multi_raft::options::Options;
    use crate::protocol::erased::Erased;
    use crate::protocols::raft::Raft;

    /// No rule can be switched off to violate these two invariants directly.
    #[test]
    fn a_range_that_shrinks_without_a_split_breaks_tiling_and_epochs() {
        let setup = Setup { stores: 3, ranges: 2, replicas: 3, zones: 1, seed: 1, watched: None };
        let mut multi_raft = MultiRaft::new(setup, Options::new(Erased::<Raft>::PROTOCOL));
        let shrunk =
            Descriptor { end: "c".into(), ..Descriptor::clone(&multi_raft.ranges[0].descriptor) };
        multi_raft.report(Rc::new(shrunk));
        let broken: Vec<&str> = multi_raft.breaches.iter().map(|it| it.invariant).collect();
        assert_eq!(broken, [EPOCHS_GROW.name, TILE.name]);
    }
}
