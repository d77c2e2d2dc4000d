//! The keeper of leases: when each runs out. These instants are not replicated, and only those of the leader count.

use super::command::{Answer, Error, Outcome, Request};
use super::rules::*;
use super::store::Replica;
use super::{Outbox, REQUEST_TIMEOUT, Timer};
use crate::protocol::cluster::Cluster;
use crate::protocol::digest::Digest;
use crate::protocol::fact::facts;
use crate::protocol::inspect::Variable;
use crate::protocol::service::Payload;
use crate::protocol::time::Micros;
use crate::protocol::value::Value;
use crate::services::contract::{Call, table};

#[derive(Clone, Default)]
pub struct Lessor {
    /// Its member leads, and has applied an entry of its own term.
    is_primary: bool,
    expiries: Vec<Expiry>,
}

/// The end of a lease, on this member's clock.
#[derive(Clone, Hash)]
pub struct Expiry {
    pub lease: u64,
    pub at: Micros,
    /// It has run out, and `at` is when its end is proposed again.
    pub is_over: bool,
}

impl Lessor {
    /// The ends that count; none on a follower.
    pub fn expiries(&self) -> Option<&[Expiry]> {
        self.is_primary.then_some(&self.expiries)
    }

    /// Leases were granted or revoked.
    pub fn follow(&mut self, store: &Replica, out: &mut Outbox) {
        self.expiries.retain(|expiry| store.lease(expiry.lease).is_some());
        self.add_missing(store, out.now(), out);
    }

    fn add_missing(&mut self, store: &Replica, since: Micros, out: &mut Outbox) {
        for lease in store.leases.iter() {
            if self.expiries.iter().all(|expiry| expiry.lease != lease.id) {
                self.expiries.push(Expiry {
                    lease: lease.id,
                    at: since + lease.ttl,
                    is_over: false,
                });
            }
        }
        self.set_timer(out);
    }

    /// A new leader does not know what the old one has renewed, so every lease begins again.
    pub fn promote(&mut self, store: &Replica, out: &mut Outbox) {
        if std::mem::replace(&mut self.is_primary, true) {
            return;
        }
        let extra = out.election_timeout();
        if out.enforces(&EXTEND_LEASES) && !self.expiries.is_empty() {
            out.cite(&EXTEND_LEASES, facts![extra]);
            self.expiries.clear();
        }
        self.add_missing(store, out.now() + extra, out);
    }

    pub fn demote(&mut self, out: &mut Outbox) {
        self.is_primary = false;
        self.set_timer(out);
    }

    /// Renews a lease. There is no answer yet for a lease that has expired and whose revocation is not applied.
    pub fn renew(&mut self, id: u64, store: &Replica, out: &mut Outbox) -> Option<Answer> {
        let Some(lease) = store.lease(id) else {
            out.cite(&REFUSE_RENEWAL, facts![lease = id]);
            return Some(Error::LeaseNotFound.into());
        };
        let lives = |it: &&mut Expiry| it.lease == id && !it.is_over && it.at > out.now();
        let Some(expiry) = self.expiries.iter_mut().find(lives) else {
            out.cite(&AWAIT_REVOKE, facts![lease = id]);
            return None;
        };
        expiry.at = out.now() + lease.ttl;
        out.cite(&RENEW, facts![lease = id, ttl = lease.ttl]);
        self.set_timer(out);
        Some(Answer { revision: store.revision(), outcome: Outcome::Ttl(lease.ttl) })
    }

    /// The timer: the leader proposes the end of each lease that has run out on its clock.
    pub fn expire(&mut self, store: &mut Replica, out: &mut Outbox) {
        let now = out.now();
        for expiry in self.expiries.iter_mut().filter(|expiry| expiry.at <= now) {
            let (lease, revoke) = (expiry.lease, Request::Revoke(expiry.lease));
            (expiry.at, expiry.is_over) = (now + out.length(&REQUEST_TIMEOUT), true);
            out.cite(&EXPIRE_THROUGH_LOG, facts![lease]);
            if out.enforces(&EXPIRE_THROUGH_LOG) {
                out.propose(
                    Call { client: out.me, number: out.fresh_number() },
                    Payload::new(revoke, format!("revoke {lease}"), None),
                );
            } else {
                store.execute(&revoke, &[]);
            }
        }
        self.follow(store, out);
    }

    fn set_timer(&self, out: &mut Outbox) {
        let counts = self.is_primary || !out.enforces(&EXPIRE_THROUGH_LOG);
        out.wake_at(Timer::Expiry, self.expiries.iter().map(|it| it.at).min().filter(|_| counts));
    }
}

impl Variable for Lessor {
    fn value(&self, _cluster: &Cluster) -> Value {
        let entry = |it: &Expiry| (it.lease.to_string(), Value::Duration(it.at));
        self.expiries()
            .map_or(Value::None, |all| table(&mut all.iter().filter(|it| !it.is_over).map(entry)))
    }

    fn digest(&self) -> u64 {
        Digest::of(&self.expiries())
    }
}
