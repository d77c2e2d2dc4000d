//! The election among controller managers, or among schedulers, by a Lease object. It does not guarantee a single leader.

use super::api::{Change, Response, Status, Verb};
use super::object::{Id, Kind, Object};
use super::rules::*;
use crate::services::contract::Text;
use crate::services::etcd::calls::Calls;
use crate::services::etcd::{Outbox, Timer};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::time::Micros;

/// 15, 10 and 2 s in Kubernetes.
const LEASE_DURATION: Micros = Micros::from_millis(1_500);
const RENEW_DEADLINE: Micros = Micros::from_millis(1_000);
const RETRY_PERIOD: Micros = Micros::from_millis(200);

#[derive(Clone)]
pub struct Election {
    lease: Id,
    /// What it believes.
    pub leads: bool,
    /// The version of the Lease that it saw last, and since when it has, on its own clock.
    version: u64,
    since: Micros,
    /// The call of the present attempt, and whether that writes.
    call: Option<(u64, bool)>,
}

impl Election {
    pub fn new(name: &str) -> Election {
        Election {
            lease: Kind::Lease.named(name),
            leads: false,
            version: 0,
            since: Micros::ZERO,
            call: None,
        }
    }

    /// Handles the periodic timer: the leader renews the Lease, and a candidate reads it.
    pub fn attempt(&mut self, calls: &mut Calls, out: &mut Outbox) {
        if !self.leads {
            self.read_lease(calls, out);
            return;
        }

        // Retries do not restart the deadline, or a leader that keeps failing would never stop.
        if out.enforces(&STOP_UNLESS_RENEWED) {
            out.keep_timer(Timer::RenewDeadline, RENEW_DEADLINE);
        }
        self.claim(calls, out);
    }

    /// Reads the Lease. A candidate does this periodically, to notice when the holder stops
    /// renewing it. So does a component whose write has lost to another, to learn who holds the
    /// Lease now.
    fn read_lease(&mut self, calls: &mut Calls, out: &mut Outbox) {
        out.cite(&LOOK_AT_LEASE, facts![lease = Text(&self.lease)]);
        self.ask(Verb::Get(self.lease.clone()), calls, out);
    }

    fn claim(&mut self, calls: &mut Calls, out: &mut Outbox) {
        self.ask(renewal(&self.lease, Some(self.version), out), calls, out);
    }

    /// Sends a request. Its timeout is half of the renew deadline, which leaves time for a retry.
    fn ask(&mut self, verb: Verb, calls: &mut Calls, out: &mut Outbox) {
        let writes = !matches!(verb, Verb::Get(_));
        self.call = Some((calls.ask_api(verb, Micros(RENEW_DEADLINE.0 / 2), out), writes));
    }

    pub(crate) fn on_reply(
        &mut self,
        number: u64,
        response: &Response,
        calls: &mut Calls,
        out: &mut Outbox,
    ) {
        let Some((_, wrote)) = self.call.take_if(|(call, _)| *call == number) else { return };
        match response {
            Ok(found) => self.on_lease(&found.items[0], wrote, calls, out),
            Err(Status::NotFound) => {
                self.version = 0;
                self.claim(calls, out);
            }
            Err(Status::Conflict | Status::AlreadyExists) => self.read_lease(calls, out),
            Err(status) => out.cite(&BACK_OFF, facts![error = status.reason()]),
        }
        if self.call.is_none() {
            out.set_timer(Timer::Renew, RETRY_PERIOD);
        }
    }

    /// Handles the Lease that the API server has returned. `wrote` is true if the request was this
    /// component's own write, and false if it was a read.
    fn on_lease(&mut self, lease: &Object, wrote: bool, calls: &mut Calls, out: &mut Outbox) {
        // Every renewal changes the version, so this records when the holder was last seen alive.
        if lease.version != self.version {
            self.version = lease.version;
            self.since = out.now();
        }

        // The write was a compare-and-swap, so no other candidate has won from the same version.
        // The renew deadline stops a leader that cannot renew, so a successful write cancels it.
        if wrote {
            out.cite(&HOLD_LEASE, facts![lease = Text(&self.lease)]);
            self.leads = true;
            out.cancel_timer(Timer::RenewDeadline);
            return;
        }

        // The Lease has this component's name, as after a restart or a lost reply. It may be about
        // to expire, so only a successful renewal counts.
        if *lease.owner == *out.name() {
            self.claim(calls, out);
            return;
        }

        // Another component holds the Lease, so this one needs no renew deadline.
        self.leads = false;
        out.cancel_timer(Timer::RenewDeadline);

        // The timestamp in the Lease comes from the holder's clock. If that clock is behind, a
        // Lease that was just renewed looks expired, so the candidate uses only its own clock.
        let renewed = if out.enforces(&JUDGE_BY_OWN_CLOCK) { self.since } else { lease.renewed };

        // The holder may still be acting as the leader until a whole lease duration has passed.
        // After that it should have stopped, although a paused holder may not have noticed yet.
        let holder = Text(&lease.owner);
        if out.now() < renewed + LEASE_DURATION {
            out.cite(&STAND_BY, facts![holder]);
        } else {
            out.cite(&JUDGE_BY_OWN_CLOCK, facts![holder, duration = LEASE_DURATION]);
            self.claim(calls, out);
        }
    }

    /// Stops leading, because no renewal has succeeded within the renew deadline.
    ///
    /// A leader that cannot reach the API server does not see a candidate take over its Lease, so
    /// it has to stop by itself. The deadline is shorter than the lease duration, so it normally
    /// stops first. A leader that is paused can still overlap with its successor.
    pub(crate) fn on_deadline(&mut self, out: &mut Outbox) {
        out.cite(&STOP_UNLESS_RENEWED, facts![deadline = RENEW_DEADLINE]);
        self.leads = false;
    }
}

/// The request that writes this component's name and the current time to a Lease. Other components
/// take each such change as a sign that the holder is alive.
pub fn renewal(lease: &Id, version: Option<u64>, out: &mut Outbox) -> Verb {
    out.cite(&RENEW_LEASE, facts![lease = Text(lease)]);
    let change = Change::Renew(out.name().into(), out.now());

    match version {
        // Version 0 means that the Lease does not exist yet. Only one create can succeed.
        Some(0) => Verb::Create(change.of(&Object::new(lease.clone()))),

        // A candidate specifies the version that it has seen, so two candidates cannot both win. A
        // kubelet specifies none, because no other component writes its Lease.
        _ => Verb::Update(lease.clone(), change, version),
    }
}
