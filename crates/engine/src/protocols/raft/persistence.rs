//! How a server persists its state, waits for the fsync, and starts again from its disk.

use super::message::RaftMessage;
use super::node::{Persistent, Raft, Role};
use super::rules::*;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::membership::Configuration;
use crate::protocol::outbox::{Effect, Outbox, When, WriteId};
use std::rc::Rc;

/// The part of the log that is on the server's own disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct OnDisk {
    pub index: u64,
    /// Unfinished writes, each with the last index that it covers.
    writes: Vec<(WriteId, u64)>,
}

impl OnDisk {
    /// Records that the entries after `index` were deleted, so that no pending write counts for the
    /// entries that replace them.
    pub fn truncate(&mut self, index: u64) {
        self.index = self.index.min(index);
        for (_, covered) in &mut self.writes {
            *covered = index.min(*covered);
        }
    }

    /// True if all that the server wrote is on its disk.
    pub fn is_synced(&self) -> bool {
        self.writes.is_empty()
    }

    /// Records the fsync of a write, which also covers all earlier writes.
    pub fn complete(&mut self, write: WriteId) {
        let done = self.writes.iter().take_while(|(pending, _)| *pending <= write).count();
        for (_, covered) in self.writes.drain(..done) {
            self.index = self.index.max(covered);
        }
    }
}

impl Raft {
    /// Starts a server from its disk, which holds currentTerm, votedFor and the log (Figure 2).
    pub(super) fn start_from(me: NodeId, mut disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // A server that forgot its term or its vote could vote twice in one term, and so help to
        // elect two leaders. With either rule off, the variable is lost as if it was never written.
        if !out.enforces(&PERSIST_TERM) {
            disk.current_term = disk.log.end().term;
            disk.voted_for = None;
        }
        if !out.enforces(&PERSIST_VOTE) {
            disk.voted_for = None;
        }

        // A new disk has no configuration yet. A snapshot restores the compacted entries' effects.
        disk.config.get_or_insert_with(|| Configuration::first(out.cluster()));
        if let Some(snapshot) = &disk.snapshot {
            out.effect(Effect::Restore(Rc::clone(&snapshot.state)));
        }

        // commitIndex need not be persisted, because the leader will send it again. It starts at
        // the end of the snapshot, with two exceptions. etcd stores a commit index, which is passed
        // in for this start only and then cleared. An operator who forces a new cluster after
        // losing the quorum declares the log committed up to `forced_commit`, which is kept because
        // it must hold after every restart. Neither can commit entries that the log lacks.
        let snapshot_index = disk.log.start().index;
        let end = disk.log.end();
        let stored_commit = std::mem::take(&mut disk.stored_commit).max(disk.forced_commit);
        let commit = snapshot_index.max(stored_commit.min(end.index));

        // The explanation mentions the term and the vote only if there is one to recover.
        out.cite(&RESTART, facts![end, commit]);
        if disk.current_term > 0 {
            out.cite(&PERSIST_TERM, facts![term = disk.current_term]);
        }
        if disk.voted_for.is_some() {
            out.cite(&PERSIST_VOTE, facts![voted_for = disk.voted_for]);
        }

        // Even a former leader starts as a follower: it may have been replaced while it was down.
        let mut server = Raft {
            me,
            stable: disk,
            commit_index: commit,
            last_applied: snapshot_index,
            role: Role::Follower,
            leader: None,
            disk: OnDisk { index: end.index, writes: Vec::new() },
            received: None,
        };
        server.reset_election_timer(out);
        server.honor_lease_after_restart(out);
        server.apply_committed(out);
        server
    }

    /// Writes the persistent state to disk. Messages that are sent afterward wait for the fsync.
    pub(super) fn persist(&mut self, out: &mut Outbox<Self>) {
        let write = out.write(self.stable.clone());
        self.disk.writes.push((write, self.stable.log.last_index()));
    }

    /// Sends a message once the persistent state is on disk. Otherwise a crash could undo a vote or
    /// an entry that the receiver has already counted.
    pub(super) fn send_after_fsync(
        &self,
        to: NodeId,
        message: RaftMessage,
        out: &mut Outbox<Self>,
    ) {
        let when = if out.enforces(&SYNC_BEFORE_REPLY) { When::AfterWrite } else { When::Now };
        out.send_when(to, message, when);
    }

    /// The last index of its own log for which a leader counts itself.
    pub(super) fn own_match_index(&self, out: &Outbox<Self>) -> u64 {
        if out.enforces(&SYNC_BEFORE_REPLY) {
            self.disk.index
        } else {
            self.stable.log.last_index()
        }
    }
}
