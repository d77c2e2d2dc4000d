//! Log compaction, §7. A snapshot of the state machine replaces the entries that produced it, and a
//! follower that needs one of those entries gets the snapshot instead.
//!
//! Modification from paper: a reply to InstallSnapshot says how much has arrived, because requests
//! and replies are separate messages here.

use super::log::{Log, Position};
use super::message::RaftMessage;
use super::node::{Raft, RaftTimer, Role};
use super::options::{SNAPSHOT_AFTER, SNAPSHOT_RECORDS};
use super::rules::*;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::{Places, facts};
use crate::protocol::membership::Configuration;
use crate::protocol::outbox::{Effect, Outbox};
use crate::protocol::snapshot::{Record, SavedState};
use crate::protocol::time::Micros;
use crate::translation::lookup;
use std::rc::Rc;

/// The state machine's state after an entry, and the metadata that is needed about the log up to
/// that entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The last entry that it covers: lastIncludedIndex and lastIncludedTerm.
    pub last: Position,
    /// The digest of the log up to there.
    pub digest: u64,
    /// The configuration as of that entry.
    pub config: Configuration,
    /// The index of that configuration's entry.
    pub config_index: u64,
    /// The state of the machine, with the clients' sessions.
    pub state: Rc<SavedState>,
}

/// InstallSnapshot: a chunk of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Piece {
    /// The leader's term.
    pub term: u64,
    /// The snapshot without its records.
    pub about: Rc<Snapshot>,
    /// The offset of the first of these records in the snapshot.
    pub offset: u64,
    /// The records.
    pub data: Vec<Record>,
    /// True if these are the last.
    pub is_last: bool,
}

/// The part of a snapshot that has arrived.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Received {
    last: Position,
    records: Vec<Record>,
}

impl Raft {
    /// Asks for a snapshot once the log has grown by as many entries as `snapshot-after` says.
    pub(super) fn compact_if_long(&self, out: &mut Outbox<Self>) {
        // This runs after every commit, and is faster than looking up the option.
        if out.settings().are_defaults() {
            return;
        }

        let threshold = out.settings().count(&SNAPSHOT_AFTER);
        if threshold > 0 && self.last_applied - self.stable.log.start().index >= threshold {
            out.set_timer(RaftTimer::Snapshot, Micros::ZERO..=Micros::ZERO);
        }
    }

    /// Replaces all applied entries with a snapshot of the state machine, so that the log does not
    /// grow without bound (§7).
    pub(super) fn take_snapshot(&mut self, mut state: SavedState, out: &mut Outbox<Self>) {
        // The state machine reflects the log only up to lastApplied, so later entries must stay. If
        // the previous snapshot already covers that index, a new one would be the same.
        let index = self.last_applied;
        let covered = self.stable.log.start().index;
        let Some(last) = self.stable.log.position(index).filter(|_| index > covered) else {
            out.cite(&NOTHING_TO_COMPACT, facts![covered]);
            return;
        };
        out.cite(&TAKE_SNAPSHOT, facts![index, places = Places("entry", covered + 1, index)]);

        // The sessions say which commands have been applied. With the rule off they are left out,
        // and a server that restores the snapshot would apply a retried command a second time.
        out.cite(&SNAPSHOT_HAS_SESSIONS, &[]);
        if !out.enforces(&SNAPSHOT_HAS_SESSIONS) {
            state.records.retain(|record| !matches!(record, Record::Session(..)));
        }

        // Keep what is still needed from the deleted entries: the last index and term, for the next
        // consistency check, and the configuration. The digest is for the simulator's invariants.
        let (config_index, config) = self.stable.config_at(index, out.cluster());
        let digest = self.stable.log.prefix_digest(index);
        let snapshot = Snapshot { last, digest, config, config_index, state: Rc::new(state) };

        // One write stores the snapshot and shortens the log, so a crash cannot lose both.
        self.stable.snapshot = Some(Rc::new(snapshot));
        self.stable.log.compact(index);
        self.persist(out);
    }

    /// On the leader, sends the next chunk of a snapshot. The follower needs entries that the
    /// leader has compacted, so no AppendEntries could bring it up to date (§7).
    pub(super) fn send_snapshot(&mut self, follower: NodeId, out: &mut Outbox<Self>) {
        let Some(latest) = self.stable.snapshot.clone() else { return };
        let Role::Leader(progress) = &mut self.role else { return };
        let peer = follower.index();

        // Finish the snapshot that is being sent, even if there is a newer one. Otherwise a leader
        // that compacts often could keep starting over, and the follower would never get a whole
        // one.
        let (snapshot, offset) = progress.sent_snapshot[peer].get_or_insert((latest, 0)).clone();

        // The chunk fills the follower's window, so that new commands do not each resend it.
        progress.in_flight[peer] = vec![snapshot.last.index];
        progress.probing.insert(follower);

        // A snapshot can be large. Each chunk also resets the follower's election timer.
        let chunk_size = out.settings().count(&SNAPSHOT_RECORDS) as usize;
        let records = &snapshot.state.records;
        let data: Vec<_> = records.iter().skip(offset as usize).take(chunk_size).cloned().collect();
        let is_last = offset as usize + data.len() == records.len();

        out.cite(&SEND_SNAPSHOT, facts![follower, index = snapshot.last.index]);
        let term = self.stable.current_term;
        let chunk = Piece { term, about: snapshot, offset, data, is_last };
        self.send_after_fsync(follower, RaftMessage::InstallSnapshot(chunk), out);
    }

    /// Handles InstallSnapshot, which carries one chunk of the leader's snapshot (Figure 13).
    pub(super) fn on_install_snapshot(
        &mut self,
        leader: NodeId,
        chunk: Piece,
        out: &mut Outbox<Self>,
    ) {
        let term = chunk.term;
        let current = self.stable.current_term;
        let last = chunk.about.last.index;

        let received = if term < current {
            // The sender is a stale leader. It must not change this log or reset the election
            // timer, and the term in the reply makes it step down (§5.1).
            out.cite(&REFUSE_OLD_SNAPSHOT, facts![leader, term, current]);
            0
        } else {
            // Like a heartbeat, each chunk shows that the leader is alive.
            self.follow(leader, out);
            self.receive_chunk(leader, chunk, out)
        };

        // The leader continues from the number of records that have arrived.
        let reply =
            RaftMessage::InstallSnapshotReply { term: current, request_term: term, last, received };
        self.send_after_fsync(leader, reply, out);
    }

    /// Stores a chunk of the leader's snapshot (Figure 13), and returns the number of records that
    /// the leader does not need to send again.
    fn receive_chunk(&mut self, leader: NodeId, chunk: Piece, out: &mut Outbox<Self>) -> u64 {
        let last = chunk.about.last;
        let index = last.index;
        let total = chunk.about.state.records.len() as u64;

        // This server has already applied all that the snapshot covers, so installing it could only
        // move the state machine back. Acknowledging all of it lets the leader return to entries.
        if index <= self.commit_index {
            out.cite(&IGNORE_OLD_SNAPSHOT, facts![leader, index, commit = self.commit_index]);
            return total;
        }

        // Chunks of different snapshots must not be mixed, so those of any other are discarded.
        let mut records = match self.received.take() {
            Some(partial) if partial.last == last => partial.records,
            _ => Vec::new(),
        };

        // A duplicated or reordered chunk would repeat records or leave a gap.
        if chunk.offset == records.len() as u64 {
            records.extend(chunk.data);
        }

        // Part of a snapshot is not a valid state, so nothing changes until all of it has arrived.
        let arrived = records.len() as u64;
        if !chunk.is_last || arrived < total {
            out.cite(&RECEIVE_PIECE, facts![leader, arrived, all = total, index]);
            self.received = Some(Received { last, records });
            return arrived;
        }

        let state = Rc::new(SavedState { records, applied: chunk.about.state.applied });
        self.install_snapshot(leader, Snapshot { state, ..(*chunk.about).clone() }, out);
        total
    }

    /// Installs a complete snapshot that reaches beyond this server's commitIndex (Figure 13).
    fn install_snapshot(&mut self, leader: NodeId, snapshot: Snapshot, out: &mut Outbox<Self>) {
        let last = snapshot.last;
        let index = last.index;

        let has_last_entry = self.stable.log.term(index) == Some(last.term);
        if has_last_entry && out.enforces(&SNAPSHOT_KEEPS_SUFFIX) {
            // The snapshot is a prefix of this log. The later entries must stay, because the server
            // may have acknowledged them, and the leader may have counted them toward a commit.
            out.cite(&SNAPSHOT_KEEPS_SUFFIX, facts![leader, index, end = self.stable.log.end()]);
            self.stable.log.compact(index);
        } else {
            // The log ends before the snapshot does, or conflicts with it. Each of its entries is
            // therefore either covered by the snapshot or uncommitted, so the whole log can go.
            out.cite(&INSTALL_SNAPSHOT, facts![leader, index]);

            // Tell the simulator which entries are certainly lost: those from the conflict on.
            if !has_last_entry {
                out.note_overwrite(leader, &INSTALL_SNAPSHOT, self.stable.log.lost_from(index));
            }
            self.stable.log = Log::after(last, snapshot.digest);
            self.disk.truncate(0);
        }

        // A snapshot holds only committed entries, and its state already includes their effects.
        out.effect(Effect::Restore(Rc::clone(&snapshot.state)));
        self.commit_index = index;
        self.last_applied = index;

        // Those entries may have changed the configuration. The leader will count the reply as a
        // replica, so the snapshot must survive a crash.
        self.stable.snapshot = Some(Rc::new(snapshot));
        self.update_config(out);
        self.persist(out);
    }

    /// Handles a follower's reply that it has `received` records of the snapshot up to index
    /// `last`.
    pub(super) fn on_install_snapshot_reply(
        &mut self,
        follower: NodeId,
        request_term: u64,
        last: u64,
        received: u64,
        out: &mut Outbox<Self>,
    ) {
        // A reply from an earlier term says nothing about what the leader has sent in this one.
        let term = self.stable.current_term;
        if request_term < term {
            out.cite(&DISCARD_OLD_REPLY, facts![follower, asked = request_term, term]);
            return;
        }

        // The reply counts only while this server is the leader, and is still sending the same
        // snapshot. An offset into another snapshot would skip or repeat records.
        let role = lookup(self.role.name());
        let Role::Leader(progress) = &mut self.role else {
            out.cite(&LATE_ANSWER, facts![sender = follower, term, role]);
            return;
        };
        let sending = &mut progress.sent_snapshot[follower.index()];
        let Some((snapshot, offset)) = sending.as_mut().filter(|it| it.0.last.index == last) else {
            out.cite(&LATE_ANSWER, facts![sender = follower, term, role]);
            return;
        };

        // Continue from where the follower is, which after a restart can be the beginning.
        let total = snapshot.state.records.len() as u64;
        let has_advanced = received > *offset;
        *offset = received;
        if received < total {
            out.cite(&COUNT_PIECE, facts![follower, received, all = total]);

            // If a duplicated reply sent a chunk too, every later chunk would be sent twice. A lost
            // chunk is resent with the next heartbeat.
            if has_advanced {
                self.send_snapshot(follower, out);
            }
            return;
        }

        // The follower has all that the snapshot covers, so ordinary replication can resume.
        *sending = None;
        self.update_match_index(follower, last, out);
        if self.send_missing(follower, out) {
            out.cite(&SEND_MISSING, &[]);
        }
    }
}
