//! Log compaction, §7. A snapshot of the state machine replaces the entries that produced it, and a follower that needs one
//! of those entries gets the snapshot instead.
//!
//! Modification from paper: a reply to InstallSnapshot says how much has arrived, because requests and replies are separate
//! messages here.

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

/// The state machine's state after an entry, and the metadata that is needed about the log up to that entry.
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

/// InstallSnapshot: a piece of a snapshot.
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
        if out.settings().are_defaults() {
            return;
        }
        let most = out.settings().count(&SNAPSHOT_AFTER);
        if most > 0 && self.last_applied - self.stable.log.start().index >= most {
            out.set_timer(RaftTimer::Snapshot, Micros::ZERO..=Micros::ZERO);
        }
    }

    /// Replaces all applied entries with a snapshot of the state machine.
    pub(super) fn take_snapshot(&mut self, mut state: SavedState, out: &mut Outbox<Self>) {
        let (index, covered) = (self.last_applied, self.stable.log.start().index);
        let Some(last) = self.stable.log.position(index).filter(|last| last.index > covered) else {
            return out.cite(&NOTHING_TO_COMPACT, facts![covered]);
        };
        if !out.enforces(&SNAPSHOT_HAS_SESSIONS) {
            state.records.retain(|record| !matches!(record, Record::Session(..)));
        }
        let (config_index, config) = self.stable.config_at(index, out.cluster());
        let digest = self.stable.log.prefix_digest(index);
        out.cite(&TAKE_SNAPSHOT, facts![index, places = Places("entry", covered + 1, index)]);
        out.cite(&SNAPSHOT_HAS_SESSIONS, &[]);
        let state = Rc::new(state);
        self.stable.snapshot =
            Some(Rc::new(Snapshot { last, digest, config, config_index, state }));
        self.stable.log.compact(index);
        self.write(out);
    }

    /// On the leader, sends the next chunk of a snapshot in place of compacted entries. It finishes one snapshot before
    /// starting a newer one, because otherwise the follower might never get a complete one.
    pub(super) fn send_snapshot(&mut self, follower: NodeId, out: &mut Outbox<Self>) {
        let most = out.settings().count(&SNAPSHOT_RECORDS) as usize;
        let Some(latest) = self.stable.snapshot.clone() else { return };
        let term = self.stable.current_term;
        let Role::Leader(progress) = &mut self.role else { return };
        let sent = progress.sent_snapshot[follower.index()].get_or_insert((latest, 0));
        let (snapshot, offset) = sent.clone();
        progress.in_flight[follower.index()] = vec![snapshot.last.index];
        progress.probing.insert(follower);
        let records = &snapshot.state.records;
        let data: Vec<Record> = records.iter().skip(offset as usize).take(most).cloned().collect();
        let is_last = offset as usize + data.len() == records.len();
        out.cite(&SEND_SNAPSHOT, facts![follower, index = snapshot.last.index]);
        let piece = Piece { term, about: snapshot, offset, data, is_last };
        self.send_after_write(follower, RaftMessage::InstallSnapshot(piece), out);
    }

    /// Handles InstallSnapshot.
    pub(super) fn on_install_snapshot(
        &mut self,
        leader: NodeId,
        piece: Piece,
        out: &mut Outbox<Self>,
    ) {
        let (term, current, last) = (piece.term, self.stable.current_term, piece.about.last);
        let mut received = 0;
        if term < current {
            out.cite(&REFUSE_OLD_SNAPSHOT, facts![leader, term, current]);
        } else {
            self.follow(leader, out);
            received = self.receive(leader, piece, out);
        }
        let answer = RaftMessage::InstallSnapshotReply {
            term: current,
            request_term: term,
            last: last.index,
            received,
        };
        self.send_after_write(leader, answer, out);
    }

    /// Takes a piece of a snapshot, and returns the number of records that have arrived.
    fn receive(&mut self, leader: NodeId, piece: Piece, out: &mut Outbox<Self>) -> u64 {
        let last = piece.about.last;
        let all = piece.about.state.records.len() as u64;
        if last.index <= self.commit_index {
            out.cite(
                &IGNORE_OLD_SNAPSHOT,
                facts![leader, index = last.index, commit = self.commit_index],
            );
            return all;
        }
        let known = self.received.take().filter(|known| known.last == last);
        let mut records = known.map_or_else(Vec::new, |known| known.records);
        let had = records.len() as u64;
        if piece.offset == had {
            records.extend(piece.data);
        }
        let arrived = records.len() as u64;
        if !piece.is_last || arrived < all {
            out.cite(&RECEIVE_PIECE, facts![leader, arrived, all, index = last.index]);
            self.received = Some(Received { last, records });
            return arrived;
        }
        let state = SavedState { records, applied: piece.about.state.applied };
        self.install(leader, Snapshot { state: Rc::new(state), ..(*piece.about).clone() }, out);
        all
    }

    /// Installs a complete snapshot, which replaces the log up to its last entry. Later entries are kept if the log has
    /// that entry.
    fn install(&mut self, leader: NodeId, snapshot: Snapshot, out: &mut Outbox<Self>) {
        let last = snapshot.last;
        let has_last = self.stable.log.term(last.index) == Some(last.term);
        if has_last && out.enforces(&SNAPSHOT_KEEPS_SUFFIX) {
            out.cite(
                &SNAPSHOT_KEEPS_SUFFIX,
                facts![leader, index = last.index, end = self.stable.log.end()],
            );
            self.stable.log.compact(last.index);
        } else {
            out.cite(&INSTALL_SNAPSHOT, facts![leader, index = last.index]);
            // The entries before a conflict may be part of the snapshot, so only the rest is certainly lost.
            if !has_last {
                out.note_overwrite(
                    leader,
                    &INSTALL_SNAPSHOT,
                    self.stable.log.lost_from(last.index),
                );
            }
            self.stable.log = Log::after(last, snapshot.digest);
            self.disk.truncate(0);
        }
        out.effect(Effect::Restore(Rc::clone(&snapshot.state)));
        (self.commit_index, self.last_applied) = (last.index, last.index);
        self.stable.snapshot = Some(Rc::new(snapshot));
        self.update_config(out);
        self.write(out);
    }

    /// Handles the reply to an InstallSnapshot.
    pub(super) fn on_snapshot_reply(
        &mut self,
        follower: NodeId,
        asked: u64,
        last: u64,
        received: u64,
        out: &mut Outbox<Self>,
    ) {
        let (term, role) = (self.stable.current_term, lookup(self.role.name()));
        if asked < term {
            return out.cite(&DISCARD_OLD_REPLY, facts![follower, asked, term]);
        }
        let Role::Leader(progress) = &mut self.role else {
            return out.cite(&LATE_ANSWER, facts![sender = follower, term, role]);
        };
        let sent = &mut progress.sent_snapshot[follower.index()];
        let Some((snapshot, arrived)) = sent.as_mut().filter(|(sent, _)| sent.last.index == last)
        else {
            return out.cite(&LATE_ANSWER, facts![sender = follower, term, role]);
        };
        let all = snapshot.state.records.len() as u64;
        let before = std::mem::replace(arrived, received);
        if received < all {
            out.cite(&COUNT_PIECE, facts![follower, received, all]);
            // A duplicate reply sends nothing. A lost chunk is resent with the next heartbeat.
            return if received > before {
                self.send_snapshot(follower, out)
            };
        }
        *sent = None;
        self.update_match(follower, last, out);
        if self.send_missing(follower, out) {
            out.cite(&SEND_MISSING, &[]);
        }
    }
}
