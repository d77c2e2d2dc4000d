//! The watches at one member. They are served from the member's own replica of the store, however stale it is.

use super::command::{Answer, Error, Outcome, Watch};
use super::message::Message;
use super::rules::*;
use super::server::reply;
use super::store::Replica;
use super::{Outbox, Timer};
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::digest::Digest;
use crate::protocol::fact::facts;
use crate::protocol::inspect::Variable;
use crate::protocol::time::Micros;
use crate::protocol::value::Value;
use crate::services::contract::{Call, list};

#[derive(Clone, Default)]
pub struct Watchers(pub Vec<(Call, Watch)>);

impl Watchers {
    pub fn add(&mut self, call: Call, mut watch: Watch, store: &Replica, out: &mut Outbox) {
        if watch.requires_leader && out.leader.is_none() {
            return cancel_without_leader(call, out);
        }
        let revision = store.revision();
        if watch.from == 0 {
            watch.from = revision + 1;
        }
        out.cite(&WATCH, facts![client = call.client, from = watch.from]);
        out.send(
            call.client,
            Message::Reply(call.number, Answer { revision, outcome: Outcome::Watching }),
        );
        self.0.push((call, watch));
        self.notify(store, out);
    }

    /// Sends each watch the events that it has not received, in one message per revision.
    pub fn notify(&mut self, store: &Replica, out: &mut Outbox) {
        self.0.retain_mut(|(call, watch)| {
            let (client, compacted) = (call.client, store.compacted);
            if watch.from < compacted && out.enforces(&REFUSE_COMPACTED) {
                out.cite(&REFUSE_COMPACTED, facts![client, from = watch.from, compacted]);
                reply(*call, Error::Compacted(compacted).into(), out);
                return false;
            }
            while let events = store.next_events(&watch.keys, watch.from.max(compacted))
                && let Some(first) = events.first()
            {
                out.cite(&SEND_EVENT, facts![client, revision = first.modified]);
                watch.from = first.modified + 1;
                out.send(client, Message::Event(call.number, events));
            }
            watch.from = watch.from.max(store.revision() + 1);
            true
        });
    }

    pub fn cancel(&mut self, call: Call, out: &mut Outbox) {
        out.cite(&CANCEL, facts![client = call.client]);
        self.0.retain(|(known, _)| *known != call);
    }

    pub fn remove(&mut self, client: NodeId) {
        self.0.retain(|(call, _)| call.client != client);
    }

    /// The member has three election timeouts to find a leader.
    pub fn on_leader(&self, out: &mut Outbox) {
        match out.leader.is_none() && self.0.iter().any(|(_, watch)| watch.requires_leader) {
            true => out.set_timer(Timer::NoLeader, Micros(3 * out.election_timeout().0)),
            false => out.cancel_timer(Timer::NoLeader),
        }
    }

    pub fn on_no_leader(&mut self, out: &mut Outbox) {
        while let Some(index) = self.0.iter().position(|(_, watch)| watch.requires_leader) {
            cancel_without_leader(self.0.remove(index).0, out);
        }
    }
}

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
