//! The database that a snapshot or a backup holds, and what `etcdutl snapshot restore` does to it.

use super::membership::Membership;
use super::store::Replica;
use quorarium_engine::protocol::service::Payload;
use std::rc::Rc;

/// The replicated state of a member.
#[derive(Clone, Default)]
pub(super) struct Database {
    /// The index of the last entry that was applied to it.
    pub applied: u64,
    pub store: Replica,
    pub membership: Membership,
}

impl Database {
    pub fn open(saved: &Payload) -> Database {
        saved.open().cloned().unwrap_or_default()
    }

    pub fn save(self) -> Payload {
        let text = format!("store@{}", self.store.revision());
        Payload::new(self, text, None)
    }

    /// The database of a cluster that is restored from this one.
    pub fn restored(mut self, bump_revision: u64) -> Database {
        if bump_revision > 0 {
            let revision = self.store.revision() + bump_revision;
            self.store.bump(Bump { index: self.applied, by: bump_revision, revision });
        }
        self
    }
}

/// A jump of the revision in a restore.
#[derive(Clone, Copy)]
pub(super) struct Bump {
    /// The index of the last entry before it.
    pub index: u64,
    by: u64,
    /// The revision after it.
    revision: u64,
}

/// The bumps in a store's history, in order.
#[derive(Clone, Default)]
pub(super) struct Bumps(pub Rc<Vec<Bump>>);

impl Bumps {
    /// The revision after the last bump, or 0.
    pub fn revision(&self) -> u64 {
        self.0.last().map_or(0, |bump| bump.revision)
    }

    /// The bumps that had happened by a revision.
    pub fn up_to(&self, revision: u64) -> Bumps {
        Bumps(Rc::new(self.0.iter().copied().filter(|it| it.revision <= revision).collect()))
    }

    /// The number of revisions that were skipped before the entry at an index.
    pub fn skipped_before(&self, index: u64) -> u64 {
        self.0.iter().filter(|bump| bump.index < index).map(|bump| bump.by).sum()
    }

    /// The number that a revision would have without the bumps, or `None` if it was skipped.
    pub fn without_gaps(&self, revision: u64) -> Option<u64> {
        let mut earlier = self.0.iter().filter(|bump| bump.revision - bump.by < revision);
        earlier.try_fold(revision, |left, bump| (bump.revision < revision).then(|| left - bump.by))
    }
}

impl Replica {
    /// Raises the revision and marks it as compacted, so that no watch can resume across the gap.
    pub(super) fn bump(&mut self, bump: Bump) {
        Rc::make_mut(&mut self.bumps.0).push(bump);
        self.compacted = bump.revision;
    }
}
