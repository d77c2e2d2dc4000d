//! Disks: writes, syncs, and the loss of unsynced writes in a crash.

use super::stored_commit::StoredCommit;
use crate::protocol::digest::Digest;
use crate::protocol::erased::AnyStable;
use crate::protocol::outbox::WriteId;
use crate::protocol::recovery::KnownCommit;
use crate::protocol::time::Micros;
use std::hash::Hash;

/// One node's disk. At most one sync is in progress; later writes go into the next one.
#[derive(Clone, Debug)]
pub struct Disk {
    /// The durable state, which is all that survives a crash.
    pub durable: AnyStable,
    /// The last durable write.
    pub synced: WriteId,
    /// The sync in progress.
    pub syncing: Option<PendingSync>,
    /// The write that the next sync covers, and its step.
    waiting: Option<(WriteId, AnyStable, u64)>,
    last_write: WriteId,
    /// The highest commit index that the node had stored when it stopped. etcd restarts from it. Plain Raft follows the
    /// paper, and reads it only to force a new cluster.
    commit: Option<KnownCommit>,
    /// The commit index of a service's running member.
    pub(super) running_commit: StoredCommit,
}

/// A sync in progress.
#[derive(Clone, Debug)]
pub struct PendingSync {
    /// The last write that it covers.
    pub write: WriteId,
    /// The time at which it began.
    pub began: Micros,
    /// The time at which it ends.
    pub due: Micros,
    /// The order in which it was scheduled, which breaks ties in time.
    pub order: u64,
    /// The step of the last write that it covers.
    pub written_in: u64,
    saved: AnyStable,
}

impl Disk {
    /// What it holds, what it is writing, and what it will write next.
    pub(crate) fn states(&self) -> [Option<&AnyStable>; 3] {
        [
            Some(&self.durable),
            self.syncing.as_ref().map(|it| &it.saved),
            self.waiting.as_ref().map(|it| &it.1),
        ]
    }

    /// Feeds a digest with what it holds and what it is writing.
    pub fn feed(&self, digest: &mut Digest) {
        for state in self.states() {
            state.is_some().hash(digest);
            state.into_iter().for_each(|state| state.feed(digest));
        }
    }

    /// A disk with this durable state.
    pub fn new(durable: AnyStable) -> Self {
        let none = WriteId(0);
        Disk {
            durable,
            synced: none,
            syncing: None,
            waiting: None,
            last_write: none,
            commit: None,
            running_commit: StoredCommit::default(),
        }
    }

    /// The state of the last write, whether or not it is durable yet.
    pub(super) fn latest(&self) -> &AnyStable {
        let syncing = self.syncing.as_ref().map(|it| &it.saved);
        self.waiting.as_ref().map(|it| &it.1).or(syncing).unwrap_or(&self.durable)
    }

    /// The highest commit index that the node had stored when it stopped.
    pub(super) fn commit(&self) -> Option<&KnownCommit> {
        self.commit.as_ref()
    }

    /// Records the commit index of a node that is about to stop.
    pub(super) fn note_commit(&mut self, index: u64) {
        if self.commit.as_ref().is_none_or(|earlier| earlier.index <= index) {
            self.commit = Some(KnownCommit { index, state: self.latest().clone() });
        }
    }

    /// The last write that the node has issued.
    pub fn last_write(&self) -> WriteId {
        self.last_write
    }

    /// True if all that the node wrote is durable.
    pub fn is_synced(&self) -> bool {
        self.synced == self.last_write
    }

    /// True if a write is waiting for a sync to begin.
    pub(super) fn has_waiting_write(&self) -> bool {
        self.waiting.is_some()
    }

    /// Queues a node's write for the next sync, which `begin` starts.
    pub fn write(&mut self, write: WriteId, saved: AnyStable, step: u64) {
        self.last_write = write;
        self.waiting = Some((write, saved, step));
    }

    /// Adds the writes so far to a sync that began at this same instant, because a server batches everything that has
    /// arrived into one sync.
    pub fn join(&mut self, now: Micros) {
        if let Some(sync) = self.syncing.as_mut().filter(|sync| sync.began == now)
            && let Some(last) = self.waiting.take()
        {
            (sync.write, sync.saved, sync.written_in) = last;
        }
    }

    /// Starts a sync of the writes so far, unless one is in progress; true if it starts.
    pub fn begin(&mut self, began: Micros, due: Micros, order: u64) -> bool {
        if self.syncing.is_some() {
            return false;
        }
        let Some((write, saved, written_in)) = self.waiting.take() else { return false };
        self.syncing = Some(PendingSync { write, began, due, order, written_in, saved });
        true
    }

    /// Ends the sync in progress: its last write is now durable.
    pub fn complete(&mut self) -> Option<WriteId> {
        let sync = self.syncing.take()?;
        self.durable = sync.saved;
        self.synced = sync.write;
        Some(sync.write)
    }

    /// A crash: all that was not durable is lost.
    pub fn crash(&mut self) {
        self.syncing = None;
        self.waiting = None;
        self.last_write = self.synced;
        self.running_commit = StoredCommit::default();
    }
}
