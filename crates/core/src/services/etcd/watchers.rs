//! The watches at one member. They are served from the member's own replica of the store, however stale it is.

use super::command::{Answer, Error, Outcome, Watch};
use super::message::Message;
use super::rules::*;
use super::server::reply;
use super::store::Replica;
use super::{Outbox, Timer};
use crate::services::contract::{Call, list};
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Variable;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::tr;

#[derive(Clone, Default)]
pub struct Watchers(pub Vec<(Call, Watch)>);

impl Watchers {
    /// Starts a watch, which this member serves from its own store.
    pub fn add(&mut self, call: Call, mut watch: Watch, store: &Replica, out: &mut Outbox) {
        // A member without a leader learns of no changes. This client has asked for an error in
        // that case, so that it can try another member.
        if watch.requires_leader && out.leader.is_none() {
            cancel_without_leader(call, out);
            return;
        }

        // A start revision of 0 means that the client wants only future changes.
        let revision = store.revision();
        let reason = if watch.from == 0 {
            watch.from = revision + 1;
            tr!("The request names no revision, so the watch begins with the next change")
        } else {
            tr!("The request names that revision")
        };

        // The reply carries the current revision, so the client can resume the watch elsewhere even
        // if it loses the connection before the first event.
        out.cite(&WATCH, facts![client = call.client, from = watch.from, reason]);
        let answer = Answer { revision, outcome: Outcome::Watching };
        out.send(call.client, Message::Reply(call.number, answer));

        // A watch that starts in the past has events to receive right away.
        self.0.push((call, watch));
        self.notify(store, out);
    }

    /// Sends each watch the events that it has not received. A watch's `from` is the next revision
    /// that it needs, and the watch is kept if the closure returns true.
    pub fn notify(&mut self, store: &Replica, out: &mut Outbox) {
        self.0.retain_mut(|(call, watch)| {
            let client = call.client;
            let compacted = store.compacted;

            // Compaction has discarded changes that this watch may need. If the watch skipped them
            // silently, its client would keep a wrong view of the keys and never find out.
            if watch.from < compacted && out.enforces(&REFUSE_COMPACTED) {
                out.cite(&REFUSE_COMPACTED, facts![client, from = watch.from, compacted]);
                reply(*call, Error::Compacted(compacted).into(), out);
                return false;
            }

            // Each message holds one whole revision, so the client never sees half of a
            // transaction. Advancing `from` ensures that no revision is sent twice.
            while let events = store.next_events(&watch.keys, watch.from.max(compacted))
                && let Some(first) = events.first()
            {
                out.cite(&SEND_EVENT, facts![client, revision = first.modified]);
                watch.from = first.modified + 1;
                out.send(client, Message::Event(call.number, events));
            }

            // The remaining revisions changed only other keys. The watch moves past them, or their
            // compaction would cancel it although it has missed nothing.
            watch.from = watch.from.max(store.revision() + 1);
            true
        });
    }

    /// Removes a watch at its client's request. Unlike a ZooKeeper watch, it does not end with its
    /// first event, so the member would otherwise keep sending events that the client ignores.
    pub fn cancel(&mut self, call: Call, out: &mut Outbox) {
        out.cite(&CANCEL, facts![client = call.client]);
        self.0.retain(|(known, _)| *known != call);
    }

    pub fn remove(&mut self, client: NodeId) {
        self.0.retain(|(call, _)| call.client != client);
    }

    /// Gives the member three election timeouts to find a leader, if a watch requires one.
    pub(crate) fn on_leader(&self, out: &mut Outbox) {
        if out.leader.is_none() && self.0.iter().any(|(_, watch)| watch.requires_leader) {
            out.set_timer(Timer::NoLeader, Micros(3 * out.election_timeout().0));
        } else {
            out.cancel_timer(Timer::NoLeader);
        }
    }

    pub(crate) fn on_no_leader(&mut self, out: &mut Outbox) {
        while let Some(index) = self.0.iter().position(|(_, watch)| watch.requires_leader) {
            cancel_without_leader(self.0.remove(index).0, out);
        }
    }
}

/// Ends a watch that requires a leader. This happens at once to a new watch on a member without a
/// leader, and to an existing watch after three election timeouts without one.
///
/// A partitioned member sends no events, which looks the same as keys that do not change. The error
/// tells the client to watch at another member.
fn cancel_without_leader(call: Call, out: &mut Outbox) {
    out.cite(&REQUIRE_LEADER, facts![client = call.client]);
    reply(call, Error::NoLeader.into(), out);
}

/// Shows each watch as `c2:/a@4`: the client, the keys, and the next revision.
impl Variable for Watchers {
    fn value(&self, cluster: &Cluster) -> Value {
        list(
            &mut self
                .0
                .iter()
                .map(|(call, it)| format!("{}:{}@{}", cluster.name(call.client), it.keys, it.from)),
        )
    }

    fn digest(&self) -> u64 {
        Digest::of(&self.0)
    }
}
