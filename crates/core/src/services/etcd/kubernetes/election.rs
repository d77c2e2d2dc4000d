//! The election among controller managers, or among schedulers, by a Lease object. It does not guarantee a single leader.

use super::api::{Change, Response, Status, Verb};
use super::object::{Id, Kind, Object};
use super::rules::*;
use crate::protocol::fact::facts;
use crate::protocol::time::Micros;
use crate::services::contract::Text;
use crate::services::etcd::calls::Calls;
use crate::services::etcd::{Outbox, Timer};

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

    /// The timer: the holder renews, all others look.
    pub fn attempt(&mut self, calls: &mut Calls, out: &mut Outbox) {
        if !self.leads {
            return self.look(calls, out);
        }
        if out.enforces(&STOP_UNLESS_RENEWED) {
            out.keep_timer(Timer::RenewDeadline, RENEW_DEADLINE);
        }
        self.claim(calls, out);
    }

    fn look(&mut self, calls: &mut Calls, out: &mut Outbox) {
        out.cite(&LOOK_AT_LEASE, facts![lease = Text(&self.lease)]);
        self.ask(Verb::Get(self.lease.clone()), calls, out);
    }

    fn claim(&mut self, calls: &mut Calls, out: &mut Outbox) {
        self.ask(renewal(&self.lease, Some(self.version), out), calls, out);
    }

    /// One call must not use up all the time that there is.
    fn ask(&mut self, verb: Verb, calls: &mut Calls, out: &mut Outbox) {
        let writes = !matches!(verb, Verb::Get(_));
        self.call = Some((calls.ask_api(verb, Micros(RENEW_DEADLINE.0 / 2), out), writes));
    }

    pub fn on_reply(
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
            Err(Status::Conflict | Status::AlreadyExists) => self.look(calls, out),
            Err(status) => out.cite(&BACK_OFF, facts![error = status.reason()]),
        }
        if self.call.is_none() {
            out.set_timer(Timer::Renew, RETRY_PERIOD);
        }
    }

    fn on_lease(&mut self, lease: &Object, wrote: bool, calls: &mut Calls, out: &mut Outbox) {
        if lease.version != self.version {
            (self.version, self.since) = (lease.version, out.now());
        }
        if wrote {
            out.cite(&HOLD_LEASE, facts![lease = Text(&self.lease)]);
            self.leads = true;
            return out.cancel_timer(Timer::RenewDeadline);
        }
        if *lease.owner == *out.name() {
            return self.claim(calls, out);
        }
        self.leads = false;
        out.cancel_timer(Timer::RenewDeadline);
        let since = if out.enforces(&JUDGE_BY_OWN_CLOCK) { self.since } else { lease.renewed };
        let holder = Text(&lease.owner);
        if out.now() < since + LEASE_DURATION {
            return out.cite(&STAND_BY, facts![holder]);
        }
        out.cite(&JUDGE_BY_OWN_CLOCK, facts![holder, duration = LEASE_DURATION]);
        self.claim(calls, out);
    }

    pub fn on_deadline(&mut self, out: &mut Outbox) {
        out.cite(&STOP_UNLESS_RENEWED, facts![deadline = RENEW_DEADLINE]);
        self.leads = false;
    }
}

/// The request that makes this node the holder of a Lease as of now. Version 0 is that of a Lease that is not there.
pub fn renewal(lease: &Id, version: Option<u64>, out: &mut Outbox) -> Verb {
    out.cite(&RENEW_LEASE, facts![lease = Text(lease)]);
    let change = Change::Renew(out.name().into(), out.now());
    match version {
        Some(0) => Verb::Create(change.of(&Object::new(lease.clone()))),
        _ => Verb::Update(lease.clone(), change, version),
    }
}
