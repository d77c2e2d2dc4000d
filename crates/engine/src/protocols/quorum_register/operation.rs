//! The two phases that a replica runs for a client: the query and the store.

use super::message::{RegisterMessage, Timestamp, Version, timestamp};
use super::node::{QuorumRegister, RESEND_AFTER, ResendTimer};
use super::rules::*;
use crate::machine::key_value::written_key;
use crate::protocol::Message;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{CallId, Command, Operation, Reply};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::{Outbox, Request};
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

    fn missing(&self, cluster: &Cluster) -> NodeSet {
        cluster.founders() - self.replied
    }

    fn request(&self) -> RegisterMessage {
        let (call, key) = (self.call, self.key.clone());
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
    pub(super) fn start_operation(&mut self, request: Request, out: &mut Outbox<Self>) {
        let Request { client, sequence, .. } = request;
        let (key, write) = match (&request.operation, written_key(&request.operation)) {
            (_, Some(key)) => (key.to_string(), Some(request.command())),
            (Operation::Get { key }, _) => (key.clone(), None),
            _ => return out.reply(client, sequence, Reply::Done),
        };
        if write.is_some() {
            if self.stable.started.get(&client).is_some_and(|started| sequence <= *started) {
                return out.cite(&ONE_TIMESTAMP, facts![client]);
            }
            // This reaches the disk with the value, before any other replica can see the write.
            self.stable.started.insert(client, sequence);
        }
        let call = CallId { client, sequence };
        self.pending.retain(|it| it.call != call);
        let phase = Phase::Query(self.stable.versions.get(&key).cloned());
        let pending = Pending { call, key, write, phase, replied: self.me.into() };
        let rule = match &pending.write {
            None => &QUERY_FOR_READ,
            Some(_) if out.enforces(&QUERY_BEFORE_WRITE) => &QUERY_BEFORE_WRITE,
            Some(_) => return self.end_query(pending, out),
        };
        let needed = pending.needed(out.cluster());
        // With a read quorum of one, the replica's own value is enough.
        if needed > 1 {
            out.cite(rule, facts![client, key = pending.key, needed]);
            pending.send(out);
        }
        self.advance(pending, out);
    }

    pub(super) fn on_query_reply(
        &mut self,
        replica: NodeId,
        call: CallId,
        version: Option<Version>,
        out: &mut Outbox<Self>,
    ) {
        let is_awaited = |it: &Pending| matches!(it.phase, Phase::Query(_));
        let Some(mut pending) = self.take_reply(replica, call, &is_awaited, out) else { return };
        if let Phase::Query(newest) = &mut pending.phase
            && timestamp(version.as_ref()) > timestamp(newest.as_ref())
        {
            *newest = version;
        }
        let (have, needed) = (pending.replied.len(), pending.needed(out.cluster()));
        out.cite(&COUNT_REPLY, facts![replica, have, needed]);
        self.advance(pending, out);
    }

    pub(super) fn on_store_reply(
        &mut self,
        replica: NodeId,
        call: CallId,
        timestamp: Timestamp,
        out: &mut Outbox<Self>,
    ) {
        // A retried read may write back a newer value than its first attempt did.
        let is_awaited =
            |it: &Pending| matches!(&it.phase, Phase::Store(sent) if sent.timestamp == timestamp);
        let Some(pending) = self.take_reply(replica, call, &is_awaited, out) else { return };
        let (have, needed) = (pending.replied.len(), pending.needed(out.cluster()));
        out.cite(&COUNT_ACK, facts![replica, have, needed]);
        self.advance(pending, out);
    }

    pub(super) fn resend(&mut self, out: &mut Outbox<Self>) {
        for pending in &self.pending {
            let (kind, missing) = (pending.request().kind(), pending.missing(out.cluster()));
            out.cite(&RESEND, facts![kind, missing, client = pending.call.client]);
            pending.send(out);
        }
        set_timer(out);
    }

    /// Removes the operation that is waiting for this reply, and counts the reply for it.
    fn take_reply(
        &mut self,
        replica: NodeId,
        call: CallId,
        is_awaited: &dyn Fn(&Pending) -> bool,
        out: &mut Outbox<Self>,
    ) -> Option<Pending> {
        let index = self.pending.iter().position(|it| it.call == call && is_awaited(it));
        let Some(mut pending) = index.map(|index| self.pending.remove(index)) else {
            out.cite(&LATE_REPLY, facts![replica, client = call.client]);
            return None;
        };
        pending.replied.insert(replica);
        Some(pending)
    }

    /// Ends the operation's phase if it has a quorum, and otherwise keeps waiting.
    fn advance(&mut self, pending: Pending, out: &mut Outbox<Self>) {
        if pending.replied.len() < pending.needed(out.cluster()) {
            if !out.is_set(ResendTimer) {
                set_timer(out);
            }
            return self.pending.push(pending);
        }
        let Phase::Store(version) = &pending.phase else { return self.end_query(pending, out) };
        let (client, kind, write) = (pending.call.client, pending.kind(), Quoted(&version.write));
        out.cite(
            &COMPLETE,
            facts![client, kind, write, key = pending.key, replicas = pending.replied],
        );
        let reply = match pending.write {
            Some(_) => Reply::Done,
            None => Reply::Value(value(version)),
        };
        self.finish(pending.call, reply, out);
    }

    /// Chooses the version to store, and starts the second phase.
    fn end_query(&mut self, pending: Pending, out: &mut Outbox<Self>) {
        let Pending { call, key, write, phase, replied: replicas } = pending;
        let Phase::Query(reported) = phase else { return };
        let client = call.client;
        let version = match (&write, reported) {
            (Some(write), reported) => {
                // The replica may have stored another write since its Query, whose timestamp it must not use again.
                let highest = timestamp(reported.as_ref()).max(self.stable.timestamp(&key));
                let round = highest.map_or(0, |it| it.round) + 1;
                let timestamp = Timestamp { round, node: self.me };
                let empty = highest.is_none().then_some(replicas);
                let others = out.cluster().founders() - self.me.into();
                out.cite(
                    &CHOOSE_TIMESTAMP,
                    facts![key, timestamp, highest, replicas, empty, others, write = Quoted(write)],
                );
                Version { timestamp, write: write.clone() }
            }
            (None, Some(newest)) if out.enforces(&WRITE_BACK) => {
                let needed = out.cluster().quorums().commit(out.cluster().size());
                let write = Quoted(&newest.write);
                out.cite(&WRITE_BACK, facts![client, replicas, needed, write]);
                newest
            }
            (None, newest) => {
                let value = newest.as_ref().and_then(value);
                out.cite(&RETURN_NEWEST, facts![client, replicas, value]);
                return self.finish(call, Reply::Value(value), out);
            }
        };
        self.store(&key, &version, out);
        let (phase, replied) = (Phase::Store(version), self.me.into());
        let pending = Pending { call, key, write, phase, replied };
        pending.send(out);
        self.advance(pending, out);
    }

    /// Replies to the client. The reply waits for the replica's own disk, because the replica has counted itself.
    fn finish(&self, CallId { client, sequence }: CallId, reply: Reply, out: &mut Outbox<Self>) {
        out.reply(client, sequence, reply);
        if self.pending.is_empty() {
            out.cancel_timer(ResendTimer);
        }
    }
}

fn set_timer(out: &mut Outbox<QuorumRegister>) {
    let after = out.settings().length(&RESEND_AFTER).unwrap_or_default();
    out.set_timer(ResendTimer, after..=after);
}

/// The value that a read of this version returns.
pub(super) fn value(version: &Version) -> Option<String> {
    match version.write.operation() {
        Operation::Put { value, .. } | Operation::Word(value) => Some(value.clone()),
        _ => None,
    }
}
