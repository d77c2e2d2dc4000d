//! The replicated state machine of etcd: keys with all their versions, and leases. It has no access to clocks or clients.
//!
//! Compaction only raises the first revision that can be requested. It frees no memory.

mod index;

use super::command::{Answer, Compare, Error, Field, Keys, Op, Outcome, Request, Txn};
use super::recovery::Bumps;
use super::rules::{KEEP_CREATE, LEAVE_LEASE, ONE_REVISION};
use index::{KeyIndex, KeyTree};
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::protocol::time::Micros;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// One version of a key, and so also the event that made it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct KeyValue {
    /// The key.
    pub key: Rc<str>,
    /// The value.
    pub value: Rc<str>,
    /// The revision at which the key was created.
    pub create: u64,
    /// The revision of this version: `mod`.
    pub modified: u64,
    /// The number of puts since `create`; 0 if the key is deleted.
    pub version: u64,
    /// Its lease.
    pub lease: u64,
}

impl KeyValue {
    /// The version as a watch event: `PUT:/a=1@4`, `DELETE:/a@5`.
    pub fn event(&self) -> String {
        match self.version {
            0 => format!("DELETE:{}@{}", self.key, self.modified),
            _ => format!("PUT:{self}"),
        }
    }
}

impl fmt::Display for KeyValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}@{}", self.key, self.value, self.modified)
    }
}

/// A new version of a key, and the one that it replaced.
#[derive(Clone, Hash)]
pub struct Change {
    pub after: Rc<KeyValue>,
    pub before: Option<Rc<KeyValue>>,
}

/// A lease.
#[derive(Clone, Hash)]
pub struct Lease {
    /// Its number.
    pub id: u64,
    /// How long it lasts without a renewal.
    pub ttl: Micros,
    /// The keys that are attached to it.
    pub keys: Vec<Rc<str>>,
}

/// A store whose live keys are a sorted list, as views show it.
pub type Store = Mvcc<Rc<Vec<Rc<KeyValue>>>>;

/// The store of a member or of the observer, whose copies share the keys that have not changed.
pub(super) type Replica = Mvcc<KeyTree>;

/// One copy of the multi-version store. Clones share nearly everything.
#[derive(Clone, Default)]
pub struct Mvcc<K> {
    /// The first revision that can still be asked for; 0 before any compaction.
    pub compacted: u64,
    /// All changes, in order.
    pub history: SharedVec<Change>,
    /// The live keys, in order.
    pub keys: K,
    /// The leases.
    pub leases: Rc<Vec<Lease>>,
    /// The revisions that restores have skipped.
    pub(super) bumps: Bumps,
}

/// The keys are not hashed, because the history determines them.
impl<K> Hash for Mvcc<K> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.compacted, &self.history, &self.leases).hash(state);
    }
}

impl Replica {
    /// The same store with its keys in a list.
    pub(crate) fn listed(&self) -> Store {
        let Mvcc { compacted, history, leases, bumps, .. } = self.clone();
        Store {
            compacted,
            history,
            keys: Rc::new(self.with_prefix("").cloned().collect()),
            leases,
            bumps,
        }
    }

    /// True if a key refers to a lease exactly when that lease lists the key.
    pub(super) fn leases_agree(&self) -> bool {
        let refers_to =
            |lease: &Lease, key: &str| self.get(key).is_some_and(|it| it.lease == lease.id);
        self.leases.iter().map(|lease| lease.keys.len()).sum::<usize>() == self.keys.leased
            && self.leases.iter().all(|lease| lease.keys.iter().all(|key| refers_to(lease, key)))
    }
}

impl<K: KeyIndex> Mvcc<K> {
    /// The revision of the last change or bump; 1 before the first.
    pub fn revision(&self) -> u64 {
        self.history.last().map_or(1, |change| change.after.modified).max(self.bumps.revision())
    }

    /// The current version of a key, unless it is deleted.
    pub fn get(&self, key: &str) -> Option<&Rc<KeyValue>> {
        self.keys.find(key)
    }

    /// The live keys that begin with a prefix, in order.
    pub(crate) fn with_prefix(&self, prefix: &str) -> impl Iterator<Item = &Rc<KeyValue>> {
        self.keys.starting_at(prefix).take_while(move |it| it.key.starts_with(prefix))
    }

    fn select(&self, keys: &Keys) -> Vec<Rc<KeyValue>> {
        let from_first = self.keys.starting_at(keys.prefix().unwrap_or(&keys.0));
        from_first.take_while(|it| keys.contains(&it.key)).cloned().collect()
    }

    /// A lease that has not ended.
    pub fn lease(&self, id: u64) -> Option<&Lease> {
        self.leases.iter().find(|lease| lease.id == id)
    }

    /// The changes from a revision on.
    pub fn since(&self, revision: u64) -> impl Iterator<Item = &Change> {
        self.history.iter_from(self.history.partition_point(|it| it.after.modified < revision))
    }

    /// The changes to these keys in the first revision, at or after `from`, that changed any of them.
    pub(crate) fn next_events(&self, keys: &Keys, from: u64) -> Vec<Rc<KeyValue>> {
        let mut events: Vec<Rc<KeyValue>> = Vec::new();
        for Change { after, .. } in self.since(from) {
            if events.first().is_some_and(|first| first.modified < after.modified) {
                break;
            }
            if keys.contains(&after.key) {
                events.push(after.clone());
            }
        }
        events
    }

    /// The keys as they were at a revision, without leases and as if nothing were compacted.
    pub fn at(&self, revision: u64) -> Self {
        let mut past =
            Mvcc { history: self.history.clone(), keys: self.keys.clone(), ..Mvcc::default() };
        past.bumps = self.bumps.up_to(revision);
        for change in self.history.iter().rev().take_while(|it| it.after.modified > revision) {
            past.keys.replace(&change.after.key, change.before.clone());
            past.history.truncate(past.history.len() - 1);
        }
        past
    }

    /// Applies a request, ignoring the rules that are `off`. A failed request changes nothing.
    pub fn execute(&mut self, request: &Request, off: &[&Rule]) -> Answer {
        let outcome = self.try_execute(request, off).unwrap_or_else(Outcome::Error);
        Answer { revision: self.revision(), outcome }
    }

    fn try_execute(&mut self, request: &Request, off: &[&Rule]) -> Result<Outcome, Error> {
        let next = self.revision() + 1;
        match *request {
            Request::Op(ref op) => {
                self.check(op)?;
                Ok(self.run(op, next, off))
            }
            Request::Txn(ref txn) => self.run_txn(txn, next, off),
            Request::Grant(id, _) if self.lease(id).is_some() => Err(Error::LeaseExists),
            Request::Grant(id, ttl) => {
                Rc::make_mut(&mut self.leases).push(Lease { id, ttl, keys: Vec::new() });
                Ok(Outcome::Ttl(ttl))
            }
            Request::KeepAlive(id) => {
                Ok(Outcome::Ttl(self.lease(id).ok_or(Error::LeaseNotFound)?.ttl))
            }
            Request::Revoke(id) => {
                let index = self
                    .leases
                    .iter()
                    .position(|lease| lease.id == id)
                    .ok_or(Error::LeaseNotFound)?;
                let lease = Rc::make_mut(&mut self.leases).remove(index);
                // The keys are deleted in order.
                let mut attached = KeyTree::default();
                for key in &lease.keys {
                    attached.replace(key, self.get(key).cloned());
                }
                let attached: Vec<_> = attached.starting_at("").cloned().collect();
                self.delete(&attached, next);
                Ok(Outcome::Ok)
            }
            Request::Compact(revision) if revision <= self.compacted => {
                Err(Error::Compacted(self.compacted))
            }
            Request::Compact(revision) if revision >= next => Err(Error::FutureRevision),
            Request::Compact(revision) => {
                self.compacted = revision;
                Ok(Outcome::Ok)
            }
            Request::Watch(_) | Request::Unwatch => Ok(Outcome::Ok),
        }
    }

    /// Applies a transaction, whose changes all get the revision `next`.
    fn run_txn(&mut self, txn: &Txn, next: u64, off: &[&Rule]) -> Result<Outcome, Error> {
        let succeeded = txn.decided.unwrap_or_else(|| self.holds(txn));
        let ops = if succeeded { &txn.then } else { &txn.otherwise };

        // A transaction is atomic, so no operation may run if a later one would fail.
        ops.iter().try_for_each(|op| self.check(op))?;

        // With a revision for each operation, a watcher could see half of the transaction.
        let mut outcomes = Vec::with_capacity(ops.len());
        for op in ops {
            let revision = if off.contains(&&ONE_REVISION) { self.revision() + 1 } else { next };
            outcomes.push(self.run(op, revision, off));
        }
        Ok(Outcome::Txn(succeeded, outcomes))
    }

    /// True if all comparisons hold. An absent key has 0 in every field, and no comparison of its value holds.
    pub fn holds(&self, txn: &Txn) -> bool {
        txn.compares.iter().all(|Compare { key, field, order }| {
            let absent = KeyValue::default();
            let known = self.get(key).map_or(&absent, |known| known);
            let actual = match field {
                Field::Create(revision) => known.create.cmp(revision),
                Field::Mod(revision) => known.modified.cmp(revision),
                Field::Version(version) => known.version.cmp(version),
                Field::Lease(id) => known.lease.cmp(id),
                Field::Value(_) if known.version == 0 => return false,
                Field::Value(value) => known.value.cmp(value),
            };
            order.map_or(actual.is_ne(), |order| order == actual)
        })
    }

    fn check(&self, op: &Op) -> Result<(), Error> {
        match *op {
            Op::Put { lease: id @ 1.., .. } if self.lease(id).is_none() => {
                Err(Error::LeaseNotFound)
            }
            Op::Get { revision, .. } if revision > self.revision() => Err(Error::FutureRevision),
            Op::Get { revision: revision @ 1.., .. } if revision < self.compacted => {
                Err(Error::Compacted(self.compacted))
            }
            _ => Ok(()),
        }
    }

    /// Applies a validated operation. Its changes get the revision `modified`.
    fn run(&mut self, op: &Op, modified: u64, off: &[&Rule]) -> Outcome {
        match op {
            Op::Put { key, value, lease } => {
                self.put(key, value, *lease, modified, off);
                Outcome::Ok
            }
            Op::Get { keys, revision, is_keys_only, .. } => {
                let mut found = match revision {
                    0 => self.select(keys),
                    _ => self.at(*revision).select(keys),
                };
                if *is_keys_only {
                    found.iter_mut().for_each(|it| Rc::make_mut(it).value = "".into());
                }
                Outcome::Found(found)
            }
            Op::Delete(keys) => {
                let found = self.select(keys);
                self.delete(&found, modified);
                Outcome::Deleted(found.len())
            }
        }
    }

    /// Writes a new version of a key, at the revision `modified`. A `lease` of 0 means no lease,
    /// and `off` lists the rules that are switched off.
    fn put(&mut self, key: &Rc<str>, value: &Rc<str>, lease: u64, modified: u64, off: &[&Rule]) {
        let old = self.get(key);
        let version = old.map_or(0, |old| old.version) + 1;

        // An existing key keeps its create revision. Locks order their waiters by it, so a key that
        // got a new one on every put would lose its position in the queue.
        let create = match old {
            Some(old) if !off.contains(&&KEEP_CREATE) => old.create,
            _ => modified,
        };

        // Attaching a key detaches it from its previous lease, even if the new lease is 0.
        // Otherwise, the previous lease would delete the new value when it expires.
        if lease > 0 || !off.contains(&&LEAVE_LEASE) {
            self.attach(key, lease);
        }

        let key = key.clone();
        let value = value.clone();
        self.write(KeyValue { key, value, create, modified, version, lease });
    }

    fn delete(&mut self, keys: &[Rc<KeyValue>], modified: u64) {
        for known in keys {
            self.attach(&known.key, 0);
            self.write(KeyValue { key: known.key.clone(), modified, ..KeyValue::default() });
        }
    }

    /// Attaches a key to this lease, and detaches it from any other.
    fn attach(&mut self, key: &Rc<str>, id: u64) {
        for lease in Rc::make_mut(&mut self.leases) {
            lease.keys.retain(|other| other != key);
            if lease.id == id {
                lease.keys.push(key.clone());
            }
        }
    }

    fn write(&mut self, after: KeyValue) {
        let after = Rc::new(after);
        let before = self.keys.replace(&after.key, (after.version > 0).then(|| after.clone()));
        self.history.push(Change { after, before });
    }
}

// proptest runs natively only.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn request((kind, key, lease): (u8, usize, u64)) -> Request {
        let key: Rc<str> = ["a", "a/1", "a/2", "b", "a/*"][key].into();
        match kind {
            0 => Request::Grant(lease + 1, Micros(1)),
            1 => Request::Revoke(lease + 1),
            2 => Request::Op(Op::Delete(Keys(key, None))),
            _ => Request::Op(Op::Put { key, value: "1".into(), lease }),
        }
    }

    fn leases_agree_by_full_scan(store: &Store) -> bool {
        let listed: usize = store.leases.iter().map(|lease| lease.keys.len()).sum();
        let mut leased = store.keys.iter().filter(|key| key.lease > 0);
        leased.clone().count() == listed
            && leased.all(|it| store.lease(it.lease).is_some_and(|of| of.keys.contains(&it.key)))
    }

    proptest! {
        #[test]
        fn a_replica_agrees_with_a_listed_store_and_a_full_scan_of_its_leases(
            requests in proptest::collection::vec((0u8..6, 0usize..5, 0u64..3), 0..40),
            is_rule_off: bool,
        ) {
            let off: &[&Rule] = if is_rule_off { &[&LEAVE_LEASE] } else { &[] };
            let (mut replica, mut store) = (Replica::default(), Store::default());
            for request in requests.into_iter().map(request) {
                prop_assert!(replica.execute(&request, off) == store.execute(&request, off));
                prop_assert_eq!(&replica.listed().keys, &store.keys);
                prop_assert_eq!(replica.leases_agree(), leases_agree_by_full_scan(&store));
            }
        }
    }
}
