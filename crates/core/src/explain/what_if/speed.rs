//! What became of the throughput and the latency, under load or in a lesson that shows the latency.

use super::change::Change;
use super::finding::{Finding, Weight};
use super::{Span, Wording, settling};
use crate::explain::stall::wait::working_leader;
use crate::scene::flow::Speed;
use crate::session::Session;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::grouped;
use quorarium_engine::translation::tr;

/// The queue is replaced this many times before the speed is read, so that no write has waited through the change itself.
const TURNOVERS: u64 = 4;

/// The most steps that this may take. In an open loop, every write is a step of its own.
const MEASURING_STEPS: u64 = 2_000;

impl Session {
    /// Sends the request that tests the cluster at once, if the leader is going to stay. Later, it would also wait for the reply
    /// to a heartbeat, and the reader would blame their own action for the delay.
    pub fn probe_latency(&mut self, span: Span, asked: Option<&str>) -> Span {
        let world = self.world();
        let is_steady =
            working_leader(world).is_some() && settling::look_ahead(world).elections == 0;
        match span.probe.is_none() && is_steady && self.needs_probe(span) {
            true => Span { probe: self.send_probe(asked), ..span },
            false => span,
        }
    }

    /// Lets a load run on until the meter describes the settled cluster, and no longer the one before the reader's actions.
    pub(super) fn measure_load(&mut self, is_stuck: bool) {
        let (load, last) = (self.world().load(), self.position() + MEASURING_STEPS);
        let enough = self.world().meter().answered + TURNOVERS * load.under_way().max(load.clients);
        let is_outdated = |session: &Session| match is_stuck {
            true => Speed::of(session.world()).is_some(),
            false => session.world().meter().answered < enough,
        };
        while self.world().load().is_on() && self.position() < last && is_outdated(self) {
            if !self.step() {
                break;
            }
        }
    }
}

pub(super) fn findings(change: &Change) -> Vec<Finding> {
    let (world, load) = (change.after, change.after.load());
    let (before, after) = (Speed::of(&change.before), Speed::of(world));
    let news = |says: String| Finding::new(says, Weight::Essential).at(world.steps());
    if !load.is_on() {
        let after = after.filter(|_| has_timed_probe(change));
        return Vec::from_iter(after.map(|after| news(latency(before, after))));
    }

    let Some(after) = after else { return vec![news(tr!("The throughput is 0.").to_string())] };
    let first = match load.rate {
        0 => news(throughput(before, after)).because(latency(before, after)),
        // An open loop sets its own rate, so the latency is what the cluster decides.
        rate if rate > after.throughput && load.under_way() > change.before.load().under_way() => {
            news(latency(before, after))
                .because(tr!("Writes arrive faster than the cluster can commit them."))
        }
        _ => news(latency(before, after)),
    };
    [first].into_iter().chain(outage(change)).collect()
}

/// True if the request that tests the cluster has had its reply, and the reader cares how long that took.
fn has_timed_probe(change: &Change) -> bool {
    let calls = change.after.clients().calls();
    let probe = calls.iter().find(|call| Some(call.invoked) == change.span.probe);
    change.wording == Wording::Timed && probe.is_some_and(|call| call.answered.is_some())
}

fn throughput(before: Option<Speed>, after: Speed) -> String {
    let new = grouped(after.throughput);
    match before.map(|before| before.throughput) {
        None => tr!("The throughput is {new} writes per second.", new),
        Some(old) if old == after.throughput => tr!("Still {new} writes per second.", new),
        Some(old) => tr!("Now {new} writes per second instead of {old}.", new, old = grouped(old)),
    }
}

fn latency(before: Option<Speed>, after: Speed) -> String {
    let new = after.latency.in_millis();
    match before.map(|before| before.latency) {
        None => tr!("A write takes {new}.", new),
        Some(old) if old == after.latency => tr!("A write still takes {new}.", new),
        Some(old) => tr!("A write now takes {new} instead of {old}.", new, old = old.in_millis()),
    }
}

/// The longest time without a commit, if the load has had to wait for an election.
fn outage(change: &Change) -> Option<Finding> {
    change.records().find(|(_, record)| record.elected)?;

    let commits = change.records().filter(|(_, record)| record.committed);
    let mut times = vec![change.before.now()];
    times.extend(commits.map(|(_, record)| record.time));
    let longest = times.array_windows().map(|&[one, next]| next - one).max()?;

    let time = Micros::from_millis(longest.0 / 1_000).in_prose();
    Some(Finding::new(tr!("Nothing was committed for {time}.", time), Weight::Essential))
}
