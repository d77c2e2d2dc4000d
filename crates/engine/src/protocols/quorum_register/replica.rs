//! A replica's durable state, and its replies to a Query and a Store.

use super::message::{RegisterMessage, Timestamp, Version, timestamp};
use super::node::QuorumRegister;
use super::rules::*;
use crate::protocol::cluster::{ClientId, NodeId};
use crate::protocol::command::{CallId, Origin};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::{Effect, Outbox, When};
use crate::protocol::shared_map::SharedMap;

/// The version of each key.
pub type Versions = SharedMap<String, Version>;

/// The durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Persistent {
    pub(super) versions: Versions,
    /// The key that was stored last, which the picture is about.
    pub(super) last_key: String,
    /// For each client, the sequence number of the last write that this replica has started.
    pub(super) started: SharedMap<ClientId, u64>,
}

impl Persistent {
    pub(super) fn timestamp(&self, key: &str) -> Option<Timestamp> {
        timestamp(self.versions.get(key))
    }
}

impl QuorumRegister {
    /// Handles a Query, which is the first phase of a read or a write that another replica runs.
    pub(super) fn on_query(
        &self,
        sender: NodeId,
        call: CallId,
        key: String,
        out: &mut Outbox<Self>,
    ) {
        // This replica may be stale, and cannot know it. The sender needs the timestamp to find the
        // newest value in its quorum. A replica without a value replies too, so that it counts.
        let version = self.stable.versions.get(&key).cloned();
        let write = version.as_ref().map(|version| Quoted(&version.write));
        let timestamp = timestamp(version.as_ref());
        out.cite(&REPORT, facts![asker = sender, key, write, timestamp]);

        // The reply names the client's call, so that it cannot count toward another operation.
        out.send(sender, RegisterMessage::QueryReply { call, version });
    }

    /// Handles a Store, which is the second phase of a write, or the write-back of a read.
    pub(super) fn on_store(
        &mut self,
        sender: NodeId,
        call: CallId,
        key: String,
        version: Version,
        out: &mut Outbox<Self>,
    ) {
        // These facts are only for the explanation, which says so if the key had no value yet.
        let timestamp = version.timestamp;
        let stored = self.stable.timestamp(&key);
        let unwritten = stored.is_none().then(|| key.clone());
        let write = Quoted(&version.write);
        let facts = facts![key, timestamp, kept = stored, unwritten, write];

        // Only a higher timestamp replaces the stored value. Messages can arrive in any order, so a
        // delayed Store could otherwise undo a newer write that has already completed.
        if self.store_if_newer(&key, &version, out) {
            out.cite(&KEEP_NEWER, facts);
        } else {
            out.cite(&IGNORE_OLDER, facts);
        }

        // The replica acknowledges in both cases, because the sender only needs to know that it has
        // this timestamp or a higher one. The acknowledgment waits for the fsync, or else a crash
        // could leave a completed write on less than a write quorum.
        let reply = RegisterMessage::StoreReply { call, timestamp };
        if out.enforces(&PERSIST_BEFORE_ACK) {
            out.cite(&PERSIST_BEFORE_ACK, &[]);
            out.send_when(sender, reply, When::AfterWrite);
        } else {
            out.send_when(sender, reply, When::Now);
        }
    }

    /// Stores a version if it is newer than the replica's own. Returns true if it was stored.
    pub(super) fn store_if_newer(
        &mut self,
        key: &str,
        version: &Version,
        out: &mut Outbox<Self>,
    ) -> bool {
        // With the rule off, the last version to arrive wins, even if it is older.
        let incoming = Some(version.timestamp);
        let stored = self.stable.timestamp(key);
        let replaces =
            if out.enforces(&KEEP_NEWER) { incoming > stored } else { incoming != stored };
        if !replaces {
            return false;
        }

        self.stable.versions.insert(key.to_string(), version.clone());
        self.stable.last_key = key.to_string();
        out.write(self.stable.clone());
        apply(version, out);
        true
    }
}

/// Applies a write to the state machine. There is no log, so the timestamp identifies the write in
/// place of a log index.
pub(super) fn apply(Version { timestamp, write }: &Version, out: &mut Outbox<QuorumRegister>) {
    let origin = Origin { epoch: timestamp.round, counter: timestamp.node.0.into() };
    out.effect(Effect::Apply { origin, command: write.clone(), answer: false, sessions: false });
}
