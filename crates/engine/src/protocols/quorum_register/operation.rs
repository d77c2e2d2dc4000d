//! The two phases that a replica runs for a client: the query and the store.

use super::message::{RegisterMessage, Timestamp, Version, timestamp};
use super::node::{QuorumRegister, RESEND_AFTER, ResendTimer};
use super::rules::*;
use crate::protocol::Message;
use crate::protocol::cluster::{ClientId, Cluster, NodeId, NodeSet};
use crate::protocol::command::{CallId, Command, Operation, Reply};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::{Outbox, Request};
use crate::state_machine::key_value::written_key;
use crate::translation::{lookup, msg};

/// A read or a write in progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Pending {
    pub call: CallId,
    pub key: String,
    /// The write, or `None` for a read.
    pub write: Option<Command>,
    pub phase: Phase,
    /// The replicas that have replied in this phase.
    pub replied: NodeSet,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    /// The query, with the newest version that has been reported.
    Query(Option<Version>),
    /// The store, with the version that must reach a write quorum.
    Store(Version),
}

impl Pending {
    pub fn kind(&self) -> &'static str {
        lookup(if self.write.is_some() { msg!("write") } else { msg!("read") })
    }

    /// The size of the quorum that ends this phase: R for the query, and W for the store.
    pub fn needed(&self, cluster: &Cluster) -> usize {
        match self.phase {
            Phase::Query(_) => cluster.quorums().election(cluster.size()),
            Phase::Store(_) => cluster.quorums().commit(cluster.size()),
        }
    }

    /// The version that it is storing, or else the newest that has been reported.
    pub fn version(&self) -> Option<&Version> {
        match &self.phase {
            Phase::Query(newest) => newest.as_ref(),
            Phase::Store(version) => Some(version),
        }
    }

    /// The replicas that have not replied in this phase.
    fn missing(&self, cluster: &Cluster) -> NodeSet {
        cluster.founders() - self.replied
    }

    fn request(&self) -> RegisterMessage {
        let call = self.call;
        let key = self.key.clone();
        match &self.phase {
            Phase::Query(_) => RegisterMessage::Query { call, key },
            Phase::Store(version) => RegisterMessage::Store { call, key, version: version.clone() },
        }
    }

    /// Sends the request of this phase to the replicas that have not replied.
    fn send(&self, out: &mut Outbox<QuorumRegister>) {
        for replica in self.missing(out.cluster()).iter() {
            out.send(replica, self.request());
        }
    }
}

impl QuorumRegister {
    /// Handles a client's request. There is no leader, so any replica can run a read or a write.
    pub(super) fn start_operation(&mut self, request: Request, out: &mut Outbox<Self>) {
        let Request { client, sequence, .. } = request;
        let call = CallId { client, sequence };

        if let Some(key) = written_key(&request.operation) {
            // Running a duplicate request would give the write a second, higher timestamp. It could
            // then take effect twice, before and after another client's write. A client's sequence
            // numbers increase, so a lower one marks a request that has been superseded.
            if self.stable.started.get(&client).is_some_and(|started| sequence <= *started) {
                out.cite(&ONE_TIMESTAMP, facts![client]);
                return;
            }

            // The number reaches the disk with the value, before any other replica sees the write.
            self.stable.started.insert(client, sequence);
            self.start_query(call, key.to_string(), Some(request.command()), out);
        } else if let Operation::Get { key } = request.operation {
            // A read changes no value, so it is safe to run it again.
            self.start_query(call, key, None, out);
        } else {
            // The register has only reads and writes, so any other command has no effect.
            out.reply(client, sequence, Reply::Done);
        }
    }

    /// Starts the first phase of a write, or of a read if `write` is `None`. With R + W > N, the
    /// read quorum includes a replica that has the latest completed write, or a newer one.
    fn start_query(
        &mut self,
        call: CallId,
        key: String,
        write: Option<Command>,
        out: &mut Outbox<Self>,
    ) {
        // A retried read replaces its earlier attempt.
        self.pending.retain(|pending| pending.call != call);

        // The replica is part of its own quorum, so its own version is the first reply.
        let phase = Phase::Query(self.stable.versions.get(&key).cloned());
        let pending = Pending { call, key, write, phase, replied: self.me.into() };

        // With this rule off, a write skips the query. A stale replica may then choose a timestamp
        // below that of a completed write, and the newer write would lose to the older one.
        let is_write = pending.write.is_some();
        if is_write && !out.enforces(&QUERY_BEFORE_WRITE) {
            self.end_query(pending, out);
            return;
        }

        // This replica may have missed a write, so it asks the others: a read needs the newest
        // value, and a write needs the highest timestamp. With R = 1, its own reply is enough.
        let needed = pending.needed(out.cluster());
        if needed > 1 {
            let facts = facts![client = call.client, key = pending.key, needed];
            if is_write {
                out.cite(&QUERY_BEFORE_WRITE, facts);
            } else {
                out.cite(&QUERY_FOR_READ, facts);
            }
            pending.send(out);
        }

        self.advance(pending, out);
    }

    /// Handles a replica's reply to a Query, which carries its version of the key.
    pub(super) fn on_query_reply(
        &mut self,
        replica: NodeId,
        call: CallId,
        version: Option<Version>,
        out: &mut Outbox<Self>,
    ) {
        // The reply counts only while its operation is still in the query phase. Otherwise, a late
        // reply would count as an acknowledgment from a replica that may not have stored the value.
        let is_in_phase = |pending: &Pending| matches!(pending.phase, Phase::Query(_));
        let Some(mut pending) = self.take_pending(replica, call, &is_in_phase, out) else { return };

        // The highest timestamp wins, not the most common value, because the latest completed write
        // may be on only one replica of this quorum.
        if let Phase::Query(newest) = &mut pending.phase
            && timestamp(version.as_ref()) > timestamp(newest.as_ref())
        {
            *newest = version;
        }

        // The replies are a set of replicas, so a duplicate cannot count twice toward the quorum.
        let duplicate = pending.replied.contains(replica).then_some(replica);
        pending.replied.insert(replica);
        let needed = pending.needed(out.cluster());
        out.cite(&COUNT_REPLY, facts![replica, have = pending.replied.len(), needed, duplicate]);
        self.advance(pending, out);
    }

    /// Handles a replica's acknowledgment that it has this timestamp, or a higher one, on disk.
    pub(super) fn on_store_reply(
        &mut self,
        replica: NodeId,
        call: CallId,
        timestamp: Timestamp,
        out: &mut Outbox<Self>,
    ) {
        // The timestamp must match too. A retried read may write back a newer value than its first
        // attempt did, and an acknowledgment of the older value says nothing about the newer one.
        let is_in_phase = |pending: &Pending| match &pending.phase {
            Phase::Store(sent) => sent.timestamp == timestamp,
            Phase::Query(_) => false,
        };
        let Some(mut pending) = self.take_pending(replica, call, &is_in_phase, out) else { return };

        // The replies are a set of replicas, so a duplicate cannot count twice toward the quorum.
        let duplicate = pending.replied.contains(replica).then_some(replica);
        pending.replied.insert(replica);
        let needed = pending.needed(out.cluster());
        out.cite(&COUNT_ACK, facts![replica, have = pending.replied.len(), needed, duplicate]);
        self.advance(pending, out);
    }

    /// Takes the operation that is waiting for a replica's reply out of the pending list.
    fn take_pending(
        &mut self,
        replica: NodeId,
        call: CallId,
        is_in_phase: &dyn Fn(&Pending) -> bool,
        out: &mut Outbox<Self>,
    ) -> Option<Pending> {
        // A phase ends as soon as a quorum has replied, so slower replies arrive too late. Counting
        // one for another phase or call could fill a quorum with a replica that never took part.
        let is_waiting = |pending: &Pending| pending.call == call && is_in_phase(pending);
        let Some(index) = self.pending.iter().position(is_waiting) else {
            out.cite(&LATE_REPLY, facts![replica, client = call.client]);
            return None;
        };

        Some(self.pending.remove(index))
    }

    /// Handles the resend timer, which runs while any operation is waiting for a quorum.
    pub(super) fn resend(&mut self, out: &mut Outbox<Self>) {
        // If a request or its reply was lost, the operation could wait forever. Resending is safe,
        // because a Query changes nothing, and a repeated Store carries the same timestamp.
        for pending in &self.pending {
            let kind = pending.request().kind();
            let missing = pending.missing(out.cluster());
            out.cite(&RESEND, facts![kind, missing, client = pending.call.client]);
            pending.send(out);
        }

        // The resent messages may be lost too.
        set_resend_timer(out);
    }

    /// Ends the operation's phase once it has a quorum: R replies to the Query, or W to the Store.
    fn advance(&mut self, pending: Pending, out: &mut Outbox<Self>) {
        // Without a quorum, the operation keeps waiting. All operations share one resend timer, and
        // restarting it here would let a stream of requests postpone the resend forever.
        if pending.replied.len() < pending.needed(out.cluster()) {
            if !out.is_set(ResendTimer) {
                set_resend_timer(out);
            }
            self.pending.push(pending);
            return;
        }

        let Phase::Store(version) = &pending.phase else {
            self.end_query(pending, out);
            return;
        };

        // A write quorum has this version or a newer one. With R + W > N, every later read quorum
        // overlaps it, so no operation that starts after this reply can see an older value.
        let client = pending.call.client;
        let kind = pending.kind();
        let write = Quoted(&version.write);
        let replicas = pending.replied;
        let key = pending.key.clone();
        let timestamp = version.timestamp;
        let value = value(version).filter(|_| pending.write.is_none());
        out.cite(&COMPLETE, facts![client, kind, write, key, timestamp, value, replicas]);

        let reply = match pending.write {
            Some(_) => Reply::Done,
            None => Reply::Value(value),
        };
        self.reply_to_client(pending.call, reply, out);
    }

    /// Ends the query phase, and decides what to store. `newest` is the version with the highest
    /// timestamp in the read quorum.
    fn end_query(&mut self, pending: Pending, out: &mut Outbox<Self>) {
        // The operation is always in its query phase here, so these lines only unpack it.
        let Pending { call, key, write, phase, replied: replicas } = pending;
        let Phase::Query(newest) = phase else { return };
        let client = call.client;

        let version = match (&write, newest) {
            // A write stores its own value, with a timestamp above the newest one.
            (Some(write), newest) => self.new_version(client, &key, write, newest, replicas, out),

            // The newest value may come from an unfinished write that only a few replicas have. If
            // the read returned it at once, a later read could miss it and return an older value,
            // which violates linearizability. So the read first stores it on a write quorum.
            (None, Some(newest)) if out.enforces(&WRITE_BACK) => {
                self.explain_write_back(client, &key, &newest, replicas, out);
                newest
            }

            // If no replica in the quorum has a value, a later read cannot return anything older,
            // so there is nothing to write back. With the rule off, every read ends here.
            (None, newest) => {
                let value = newest.as_ref().and_then(value);
                let empty = newest.is_none().then_some(key);
                out.cite(&RETURN_NEWEST, facts![client, replicas, value, empty]);
                self.reply_to_client(call, Reply::Value(value), out);
                return;
            }
        };

        // The second phase begins. The replica stores the version itself, and so counts toward W.
        self.store_if_newer(&key, &version, out);
        let phase = Phase::Store(version);
        let pending = Pending { call, key, write, phase, replied: self.me.into() };
        pending.send(out);
        self.advance(pending, out);
    }

    /// Cites the rule for a write-back. The replica keeps only the newest reply, so all that it
    /// knows about the other replies is whether one of them was newer than its own value.
    fn explain_write_back(
        &self,
        client: ClientId,
        key: &str,
        newest: &Version,
        replicas: NodeSet,
        out: &mut Outbox<Self>,
    ) {
        let is_stale = self.stable.timestamp(key) < Some(newest.timestamp);
        let stale = is_stale.then(|| key.to_string());

        // Only quorums that overlap keep a later read from missing the value.
        let size = out.cluster().size();
        let quorums = out.cluster().quorums();
        let overlapping = quorums.intersect(size).then(|| quorums.election(size));

        let needed = quorums.commit(size);
        let write = Quoted(&newest.write);
        out.cite(&WRITE_BACK, facts![client, replicas, needed, write, stale, overlapping]);
    }

    /// Gives a write its timestamp. `newest` is the newest version that the `replicas` of the read
    /// quorum have reported. The caller then sends the result to every replica in a Store.
    fn new_version(
        &self,
        client: ClientId,
        key: &String,
        write: &Command,
        newest: Option<Version>,
        replicas: NodeSet,
        out: &mut Outbox<Self>,
    ) -> Version {
        // The replica looks at its own timestamp again. It may have run another write to this key
        // since it sent the Query, and two writes must not get the same timestamp. With R = 1, it
        // sends no Query, because it is a read quorum by itself.
        let highest = timestamp(newest.as_ref()).max(self.stable.timestamp(key));

        // A higher round orders this write after every completed one, provided that read and write
        // quorums overlap (R + W > N). A key with no timestamp yet starts at round 1. Two replicas
        // may choose the same round for concurrent writes, so the replica's name breaks the tie.
        let round = highest.map_or(0, |highest| highest.round) + 1;
        let timestamp = Timestamp { round, node: self.me };

        // `empty` only chooses the wording for a key that none of these replicas has stored.
        let empty = highest.is_none().then_some(replicas);
        let others = out.cluster().founders() - self.me.into();
        let facts = facts![
            client,
            key = *key,
            timestamp,
            highest,
            replicas,
            empty,
            others,
            write = Quoted(write)
        ];
        out.cite(&CHOOSE_TIMESTAMP, facts);

        Version { timestamp, write: write.clone() }
    }

    /// Ends an operation. The reply waits for the disk, because the replica has counted itself.
    fn reply_to_client(&self, call: CallId, reply: Reply, out: &mut Outbox<Self>) {
        out.reply(call.client, call.sequence, reply);

        if self.pending.is_empty() {
            out.cancel_timer(ResendTimer);
        }
    }
}

fn set_resend_timer(out: &mut Outbox<QuorumRegister>) {
    let timeout = out.settings().length(&RESEND_AFTER).unwrap_or_default();
    out.set_timer(ResendTimer, timeout..=timeout);
}

/// The value that a read of this version returns.
pub(super) fn value(version: &Version) -> Option<String> {
    match version.write.operation() {
        Operation::Put { value, .. } | Operation::Word(value) => Some(value.clone()),
        _ => None,
    }
}
