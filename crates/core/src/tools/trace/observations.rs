//! Explains why a test made no progress at its end. None of it has to be a fault, because tests break the network on purpose.
//!
//! A test waits for a leader, for an entry on a majority, for its commit and for its apply. The first of these that is overdue is
//! reported, because the others follow from it. Advice is added only where the messages support it.

mod commitment;
mod last_moment;
mod leadership;
mod replication;

use self::commitment::Entries;
use super::commits::Leaderships;
use super::deaths::Death;
use super::telling::seconds;
use super::{At, Call, Claim, Event, Trace, What};
use std::collections::BTreeMap;

/// The lab's tests wait this long for an agreement.
const WINDOW_US: u64 = 10_000_000;

/// Something that has not happened after this long is overdue.
pub(super) const OVERDUE_US: u64 = 1_000_000;

/// The kind of an observation, as the JSON output names it, and what was observed.
pub(super) type Observation = (&'static str, Claim);

/// The kind of the observation that a process has ended.
pub(super) const DIED: &str = "died";

/// A server that has stopped without a word fails this many calls within this time. A test's network fails them after a random delay.
const REFUSALS: usize = 10;
const REFUSAL_US: u64 = 10_000;

/// If a broken rule explains the test's end, or the test has passed, only what is a fault in any case is observed.
pub(super) fn all(
    trace: &Trace,
    leaderships: &Leaderships,
    is_unexplained: bool,
) -> Vec<Observation> {
    let end = Ending::of(trace);
    let death = trace
        .first_death()
        .filter(|death| death.is_fault() || is_unexplained || trace.calls.is_empty());
    let died = death.map(Death::claim).or_else(|| silent_server(&end).filter(|_| is_unexplained));
    let has_server_died = died.is_some() && death.is_none_or(|death| death.server.is_some());
    let mut all = Vec::from_iter(died.map(|claim| (DIED, claim)));

    // A death holds up a test in many ways, and none of them is its cause.
    if is_unexplained && !has_server_died {
        let mut stalls = Vec::new();
        if !death.is_some_and(Death::is_fault) {
            stalls.extend(stall(&end, leaderships).into_iter().chain(commitment::no_op(&end)));
        }
        if stalls.is_empty() {
            stalls.extend(last_moment::sudden_failure(&end));
        }
        all.append(&mut stalls);
    }
    all.extend(commitment::unannounced(&end));
    all
}

fn stall(end: &Ending, leaderships: &Leaderships) -> Option<Observation> {
    stuck_handler(end)
        .or_else(|| leadership::no_leader(end))
        .or_else(|| replication::slow_backup(end))
        .or_else(|| replication::repeated_requests(end))
        .or_else(|| replication::slow_catch_up(end))
        .or_else(|| replication::withheld_entries(end))
        .or_else(|| commitment::not_committed(end, leaderships, Entries::OfOwnTerm))
        .or_else(|| commitment::not_applied(end))
        .or_else(|| leadership::deposed_leaders(end))
        .or_else(|| commitment::not_committed(end, leaderships, Entries::OfAnyTerm))
        .or_else(|| replication::no_new_entry(end))
}

/// A trace, seen from its end.
struct Ending<'t> {
    trace: &'t Trace,
    /// The last start or crash of each server.
    interruptions: Vec<At>,
    /// The first event and the time at which the test was over.
    over: At,
    over_us: u64,
}

impl<'t> Ending<'t> {
    fn of(trace: &'t Trace) -> Ending<'t> {
        let interruptions_before = |over: At| {
            let mut interruptions = vec![0; trace.servers];
            for (at, event) in trace.events[..over].iter().enumerate() {
                if matches!(event.what, What::Start | What::Crash) {
                    interruptions[event.server] = at;
                }
            }
            interruptions
        };

        // From 2026 on, the harness stops every server before it reports the result. Those crashes are not part of the test.
        let last = interruptions_before(trace.events.len());
        let is_crash =
            |at: &At| trace.events.get(*at).is_some_and(|event| matches!(event.what, What::Crash));
        let is_late = |at: &At| trace.end_us.saturating_sub(trace.events[*at].us) < OVERDUE_US;
        let mut crashes = last.iter().copied().filter(|at| is_crash(at) && is_late(at));
        let shutdown = match last.iter().all(is_crash) {
            true => crashes.min(),
            // It gives up at a server whose process has ended already.
            false => crashes.find(|at| at + 1 == trace.events.len()),
        };

        let over = shutdown.unwrap_or(trace.events.len());
        let over_us = shutdown.map_or(trace.end_us, |at| trace.events[at].us);
        Ending { trace, interruptions: interruptions_before(over), over, over_us }
    }

    /// The time from an event to the end of the test.
    fn age(&self, at: At) -> u64 {
        self.over_us.saturating_sub(self.trace.events[at].us)
    }

    fn between(&self, earlier: At, later: At) -> u64 {
        self.age(earlier).saturating_sub(self.age(later))
    }

    /// True if an event belongs to an instance that still runs at the end.
    fn is_lasting(&self, at: At) -> bool {
        let event = &self.trace.events[at];
        event.is_live && (self.interruptions[event.server]..self.over).contains(&at)
    }

    /// What a correct Raft does too is worth a mention only if the test is known to have failed. A data race in the test's own
    /// process fails it even if everything else went well.
    fn has_failed(&self) -> bool {
        self.trace.passed == Some(false)
            && self.trace.races.iter().all(|race| race.server.is_some())
    }

    /// The calls between two servers that running instances have sent in the last seconds.
    fn calls(&self) -> impl DoubleEndedIterator<Item = &'t Call> + Clone {
        let calls = &self.trace.calls;
        let first = calls.partition_point(|call| self.age(call.sent) > WINDOW_US);
        calls[first..calls.partition_point(|call| call.sent < self.over).max(first)].iter().filter(
            |call| {
                call.from != call.to && call.term.is_some() && self.trace.events[call.sent].is_live
            },
        )
    }
}

fn stuck_handler(end: &Ending) -> Option<Observation> {
    // A server that has answered a later call holds no lock. If the test has failed, one stuck kind of call is enough.
    let key = |call: &Call| (call.to, end.has_failed().then_some(call.kind));
    let answered = end.trace.calls.iter().filter(|call| call.replied.is_some());
    let answered = BTreeMap::from_iter(answered.map(|call| (key(call), call.sent)));
    let is_open =
        |call: &&Call| call.replied.is_none() && answered.get(&key(call)).copied() < call.arrived;

    end.trace.calls.iter().filter(is_open).find_map(|call| {
        let at = call.arrived.filter(|at| end.is_lasting(*at) && end.age(*at) >= OVERDUE_US)?;
        let advice = match has_died(end, call, at) {
            true => "Its process seems to have ended there. If it panicked, compare the request's indexes and terms with its log.",
            false => "That suggests a deadlock, such as a send on the apply channel or an RPC while the lock is held, or a return without unlocking.",
        };
        let says = format!(
            "S{}'s handler of {} had not returned after {}. {advice}",
            call.to, call.method, seconds(end.age(at))
        );
        Some(("stuck-handler", Claim::new(says, [at])))
    })
}

/// True if a call failed soon after its arrival, and its server did nothing more. The caller of a deadlocked server would wait.
fn has_died(end: &Ending, call: &Call, arrival: At) -> bool {
    let trace = end.trace;
    let later =
        (arrival..end.over).map(|at| (end.between(arrival, at) < OVERDUE_US, &trace.events[at]));
    let is_its_loss = |event: &Event| matches!(event.what, What::Lose(lost) if trace.calls[lost].sent == call.sent);

    later.clone().any(|(is_soon, event)| is_soon && is_its_loss(event))
        && later.clone().all(|(is_soon, event)| is_soon || event.server != call.to)
}

/// A server whose process seems to have ended, in a trace that has no `exit` event for it.
fn silent_server(end: &Ending) -> Option<Claim> {
    let trace = end.trace;
    (0..trace.servers).find_map(|server| {
        // The harness may still stop the server at the end of the test.
        let is_crash = |at: &At| matches!(trace.events[*at].what, What::Crash);
        let mut own = (0..trace.events.len()).filter(|at| trace.events[*at].server == server);
        let last = own.clone().rfind(|at| !is_crash(at) && trace.events[*at].is_live)?;
        let until = own.find(|at| *at > last && is_crash(at)).unwrap_or(trace.events.len() - 1);
        let silence = end.between(last, until);

        let delay = |at: At| match trace.events[at].what {
            What::Lose(call) if trace.calls[call].to == server => Some(end.between(trace.calls[call].sent, at)),
            _ => None,
        };
        let delays = Vec::from_iter((last..=until).filter_map(delay));
        let prompt = delays.iter().filter(|delay| **delay < REFUSAL_US).count();
        let is_gone = silence >= OVERDUE_US && prompt >= REFUSALS && 4 * prompt >= 3 * delays.len();

        let says = format!(
            "S{server}'s process seems to have ended, because it did nothing for {}, in which {prompt} calls to it failed at once. If Go has printed a stack trace, read that first.",
            seconds(silence)
        );
        is_gone.then(|| Claim::new(says, [last]))
    })
}
