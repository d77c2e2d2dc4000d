//! The lessor, which tracks when each lease expires. These deadlines are not replicated, and only
//! the leader acts on them.

use super::command::{Answer, Error, Outcome, Request};
use super::rules::*;
use super::store::Replica;
use super::{Outbox, REQUEST_TIMEOUT, Timer};
use crate::services::contract::{Call, table};
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Variable;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::tr;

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
    /// True if the lease has expired. `at` is then the time to propose its revocation again.
    pub is_over: bool,
}

impl Lessor {
    /// The deadlines of the leases, or `None` unless this member is the primary lessor.
    pub(crate) fn expiries(&self) -> Option<&[Expiry]> {
        self.is_primary.then_some(&self.expiries)
    }

    /// Updates the deadlines after leases were granted or revoked.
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

    /// Makes this member responsible for expiring leases. A leader calls this whenever it applies
    /// an entry of its own term.
    pub(crate) fn promote(&mut self, store: &Replica, out: &mut Outbox) {
        // Only the first such entry counts, or every write would extend the leases.
        if self.is_primary {
            return;
        }
        self.is_primary = true;

        // Renewals are not in the log, so this member's deadlines miss those that the old leader
        // granted. Keeping them could expire a lease that its client has just renewed.
        let extra = out.election_timeout();
        if out.enforces(&EXTEND_LEASES) && !self.expiries.is_empty() {
            out.cite(&EXTEND_LEASES, facts![extra]);
            self.expiries.clear();
        }

        // Each lease without a deadline gets its full TTL, plus time to find the new leader.
        self.add_missing(store, out.now() + extra, out);
    }

    pub(crate) fn demote(&mut self, out: &mut Outbox) {
        self.is_primary = false;
        self.set_timer(out);
    }

    /// On the leader, handles a client's renewal of a lease. Returns `None` if the reply must wait.
    pub fn renew(&mut self, id: u64, store: &Replica, out: &mut Outbox) -> Option<Answer> {
        // A revoked lease cannot come back, because its keys have been deleted, and another client
        // may already hold the lock that they stood for.
        let Some(lease) = store.lease(id) else {
            out.cite(&REFUSE_RENEWAL, facts![lease = id]);
            return Some(Error::LeaseNotFound.into());
        };

        // An expired lease is still in the store until its revocation is applied. Renewing it would
        // promise time that the revocation takes away, and "lease not found" would claim too early
        // that its keys are gone.
        let is_live = |it: &&mut Expiry| it.lease == id && !it.is_over && it.at > out.now();
        let Some(expiry) = self.expiries.iter_mut().find(is_live) else {
            out.cite(&AWAIT_REVOKE, facts![lease = id]);
            return None;
        };

        // The new deadline stays in memory, which saves a log entry for every renewal. Losing it is
        // harmless, because a new leader gives every lease its full TTL again.
        expiry.at = out.now() + lease.ttl;
        out.cite(&RENEW, facts![lease = id, ttl = lease.ttl]);
        self.set_timer(out);
        Some(Answer { revision: store.revision(), outcome: Outcome::Ttl(lease.ttl) })
    }

    /// Revokes each lease whose deadline has passed on this member's clock. The timer that calls
    /// this runs only on the leader, because no other member sees the renewals.
    pub(crate) fn expire(&mut self, store: &mut Replica, out: &mut Outbox) {
        let now = out.now();
        for expiry in self.expiries.iter_mut().filter(|expiry| expiry.at <= now) {
            // The lease can no longer be renewed. The proposal below may be dropped, so the timer
            // fires again if the lease is still there after a request timeout.
            expiry.is_over = true;
            expiry.at = now + out.length(&REQUEST_TIMEOUT);

            // Through the log, every member deletes the lease's keys at the same revision. With the
            // rule off, each member deletes them by its own clock, and the stores diverge.
            let lease = expiry.lease;
            let revoke = Request::Revoke(lease);
            let reason = match out.enforces(&EXPIRE_THROUGH_LOG) {
                true => tr!(
                    "The lease was not renewed in time, so it proposes a log entry that revokes it"
                ),
                false => tr!("With the rule off, it revokes the lease in its own store only"),
            };
            out.cite(&EXPIRE_THROUGH_LOG, facts![lease, reason]);
            if out.enforces(&EXPIRE_THROUGH_LOG) {
                let call = Call { client: out.me, number: out.fresh_number() };
                out.propose(call, Payload::new(revoke, format!("revoke {lease}"), None));
            } else {
                store.execute(&revoke, &[]);
            }
        }

        // This sets the timer for the next deadline.
        self.follow(store, out);
    }

    /// Sets the timer for the earliest deadline, if this member is the one that expires leases.
    fn set_timer(&self, out: &mut Outbox) {
        let expires_leases = self.is_primary || !out.enforces(&EXPIRE_THROUGH_LOG);
        let earliest = self.expiries.iter().map(|it| it.at).min();
        out.wake_at(Timer::Expiry, earliest.filter(|_| expires_leases));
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
