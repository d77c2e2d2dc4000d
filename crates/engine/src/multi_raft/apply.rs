//! What a committed entry does to a replica's descriptor, and which keys a replica may hold on its store.

use super::descriptor::{Change, Descriptor, Key, Pairs, RangeId};
use super::range::{Range, ReplicaId};
use super::record::Recorded;
use super::rules::{FREEZE_BEFORE_MERGE, KEEP_VOTE_AT_SPLIT, REMOVE_STALE, SPLIT_IN_LOG};
use super::step::Applied;
use super::{MultiRaft, StoreId};
use crate::protocol::Protocol;
use crate::protocols::raft::node::RaftTimer;
use crate::sim::disk::Disk;
use crate::translation::tr;
use std::rc::Rc;

impl MultiRaft {
    pub(super) fn apply(&mut self, id: ReplicaId, entry: Applied) {
        let Applied { index, command, reply, split_off } = entry;
        if let Some((call, reply)) = command.call().zip(reply) {
            self.answer(id, call.sequence, reply);
        }
        // After a restart the log is applied again, and the descriptor is ahead of it.
        let Some(old) = self.replica(id).descriptor.clone().filter(|it| it.index < index) else {
            return;
        };
        let mut new = Descriptor { index, ..Descriptor::clone(&old) };
        match (Change::of(command.operation()), command.config()) {
            (None, None) => return self.check_bounds(id, &old, command.operation()),
            (Some(Change::Split(key)), _) => return self.split(id, new, key, split_off),
            (Some(Change::Merge { right, version, end }), _) => {
                return self.merge(id, Descriptor { end, ..new }, right, version);
            }
            (Some(Change::Freeze(left, epoch)), _) => new.frozen_for = Some((left, epoch)),
            (Some(Change::Rollback), _) => new.frozen_for = None,
            (None, Some(config)) => {
                let range = self.range(id.range);
                (new.voters, new.learners) =
                    (range.stores_of(config.all_voters()), range.stores_of(config.learners));
                (new.members, new.is_joint) = (config.members(), config.is_joint());
            }
        }
        new.epoch.conf_ver += 1;
        self.change(id, new);
    }

    /// Gives a replica a new descriptor. A leader notifies its followers at once, and the first replica to have it
    /// reports it to the allocator.
    fn change(&mut self, id: ReplicaId, descriptor: Descriptor) {
        let (descriptor, now) = (Rc::new(descriptor), self.now);
        self.replica_mut(id).move_timer(RaftTimer::Heartbeat, now);
        self.hold(id, Rc::clone(&descriptor));
        if descriptor.epoch > self.range(id.range).descriptor.epoch {
            self.report(descriptor);
        }
    }

    /// Splits the keys from this one on into a new range on the same stores. No data moves.
    pub(super) fn split(&mut self, id: ReplicaId, mut left: Descriptor, key: Key, pairs: Pairs) {
        left.epoch.version += 1;
        let known = self
            .range(id.range)
            .children
            .iter()
            .find(|(version, _)| *version == left.epoch.version)
            .map(|(_, child)| *child);
        let child = known.unwrap_or(RangeId::at(self.ranges.len()));
        let end = std::mem::replace(&mut left.end, Rc::clone(&key));
        let right = Rc::new(Descriptor::new(child, key, end, left.epoch, left.voters));
        if known.is_none() {
            let now = self.now;
            let parent = self.range_mut(id.range);
            parent.split_at = now;
            parent.children.push((left.epoch.version, child));
            let traffic =
                self.allocator.traffic.get_mut(&id.range).map(|it| it.split_off(&right.start));
            self.allocator.traffic.extend(traffic.map(|it| (child, it)));
            self.create_range(Rc::clone(&right), Some(pairs.clone()));
            self.tell(
                &SPLIT_IN_LOG,
                tr!(
                    "{range} splits, and the keys {keys} become range {child} on the same stores.",
                    range = id.range,
                    keys = right.span(),
                    child
                ),
            );
        }
        self.check_birth(id, child, &pairs);
        self.change(id, left);

        let is_here = |new: &ReplicaId| {
            right.members.contains(new.node) && self.replica(*new).store == self.replica(id).store
        };
        let Some(new) = self
            .replicas_of(child)
            .find(is_here)
            .filter(|it| self.replica(*it).descriptor.is_none())
        else {
            return;
        };
        let has_voted = self.replica(new).raft().is_some_and(|it| it.stable().voted_for.is_some());
        if has_voted && !self.follows(&KEEP_VOTE_AT_SPLIT) {
            self.overwrite(new);
        }
        self.hold(new, right);
        if self.replica(id).leads() && known.is_none() {
            let now = self.now;
            self.replica_mut(new).move_timer(RaftTimer::Election, now);
        }
    }

    /// Overwrites the placeholder's disk, which a split does only if the rule against it is off.
    fn overwrite(&mut self, id: ReplicaId) {
        self.stop(id);
        self.record(id.range, Recorded::Overwritten);
        self.replica_mut(id).disk = Disk::new(self.first_disk(id.range));
        self.raft.forget(&mut self.ranges[id.range.index()].ghost, id.node);
        self.start(id);
    }

    /// Widens the range, and removes its neighbor's replica on this store.
    fn merge(&mut self, id: ReplicaId, mut wide: Descriptor, right: RangeId, version: u32) {
        wide.epoch.version = wide.epoch.version.max(version) + 1;
        if self.range(right).merged_in.is_none() {
            let taken = Rc::clone(&self.range(right).descriptor);
            self.check_epochs(&taken, &wide);
            self.range_mut(right).merged_in = Some(wide.epoch.version);
            self.allocator.directory.remove(&taken.start);
            self.tell(
                &FREEZE_BEFORE_MERGE,
                tr!(
                    "{range} absorbs {right} and now holds the keys {keys}.",
                    range = id.range,
                    right,
                    keys = wide.span()
                ),
            );
        }
        if let Some(neighbour) = self.replica_on(right, self.replica(id).store) {
            self.remove(neighbour);
        }
        self.change(id, wide);
    }

    /// Makes a replica hold these keys on its store. If it was a placeholder, its election timer starts.
    pub(super) fn hold(&mut self, id: ReplicaId, descriptor: Rc<Descriptor>) {
        self.check_overlap(id, &descriptor);
        let (start, now) = (Rc::clone(&descriptor.start), self.now);
        let replica = self.replica_mut(id);
        if replica.descriptor.replace(descriptor).is_none() {
            replica.is_asleep = false;
            replica.move_timer(RaftTimer::Election, now + replica.election_timeout);
            let store = replica.store;
            self.stores[store.index()].spans.insert(start, id);
        }
    }

    /// The replicas of a store that begin before a key, the nearest first.
    pub(super) fn holders_before(
        &self,
        store: StoreId,
        key: &Key,
    ) -> impl Iterator<Item = (ReplicaId, &Rc<Descriptor>)> + use<'_> {
        let before = self.store(store).spans.range(..Rc::clone(key)).rev();
        before.filter_map(|(_, id)| Some((*id, self.replica(*id).descriptor.as_ref()?)))
    }

    /// The other replicas of its store that hold some of these keys.
    pub(super) fn in_the_way(
        &self,
        id: ReplicaId,
        wanted: &Descriptor,
    ) -> Vec<(ReplicaId, Rc<Descriptor>)> {
        let overlapping = self
            .holders_before(self.replica(id).store, &wanted.end)
            .take_while(|(_, it)| it.end > wanted.start);
        overlapping
            .filter(|(other, _)| *other != id)
            .map(|(other, it)| (other, Rc::clone(it)))
            .collect()
    }

    /// Gives the leader's descriptor to a replica that gets its data from the leader instead of from its own log.
    /// Returns false if another replica on the store still holds some of the keys.
    pub(super) fn adopt(&mut self, id: ReplicaId, offered: &Rc<Descriptor>) -> bool {
        let own = self.replica(id).descriptor.as_ref().map(|it| it.epoch);
        if own >= Some(offered.epoch) {
            return true;
        }
        if !offered.members.contains(id.node) {
            return false;
        }
        let mut others = self.in_the_way(id, offered);
        others.retain(|(other, _)| !self.remove_if_stale(*other));
        // The snapshot covers merges, which absorbed the older ranges that now lie in this replica's span.
        if !others.iter().all(|(_, it)| own.is_some() && it.epoch.version < offered.epoch.version) {
            return false;
        }
        others.into_iter().for_each(|(other, _)| self.remove(other));
        self.hold(id, Rc::clone(offered));
        true
    }

    /// A replica asks the allocator whether it is still a member, and removes itself if not.
    pub(super) fn remove_if_stale(&mut self, id: ReplicaId) -> bool {
        let (Range { descriptor: newest, merged_in, .. }, replica) =
            (self.range(id.range), self.replica(id));
        // The next change may be the one that adds this replica, so wait until it is committed.
        let is_left_out =
            !newest.members.contains(id.node) && newest.epoch.conf_ver > replica.added_in;
        // A merged replica reserves its keys for a left neighbor that has not yet applied the merge.
        let is_taken_in = merged_in.is_some_and(|version| {
            let left = self.holders_before(replica.store, &newest.start).next();
            !left.is_some_and(|(_, it)| it.end == newest.start && it.epoch.version < version)
        });
        let knows = (is_left_out || is_taken_in) && self.reaches_allocator(replica.store);
        if knows {
            self.cite(&REMOVE_STALE);
            self.remove(id);
        }
        knows
    }

    fn remove(&mut self, id: ReplicaId) {
        self.stop(id);
        let replica = self.replica_mut(id);
        replica.is_removed = true;
        if let (Some(descriptor), store) = (replica.descriptor.take(), replica.store) {
            self.stores[store.index()].spans.remove(&descriptor.start);
        }
    }
}
