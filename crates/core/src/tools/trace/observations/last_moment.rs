//! What happened just before a test failed without waiting, as it does at a panic or at an apply that it does not expect.

use super::{Ending, Observation};
use crate::tools::trace::{At, Call, Claim, Event, Kind, What};

/// A panic ends a test within this time.
const MOMENT_US: u64 = 20_000;

/// A test that rejects an apply takes longer, because its servers may be other processes.
const VERDICT_US: u64 = 100_000;

/// What a server has passed to its service, and what it was told, since its last start.
#[derive(Clone, Default)]
struct Server {
    applied: Option<(i64, At)>,
    /// The last index of each InstallSnapshot, with its arrival.
    offered: Vec<(Option<i64>, At)>,
    /// The highest index that an earlier instance had applied.
    earlier: i64,
}

pub(super) fn sudden_failure(end: &Ending) -> Option<Observation> {
    let trace = end.trace;
    let mut servers = vec![Server::default(); trace.servers];
    let mut found = None;
    for (at, event) in trace.events.iter().enumerate().filter(|_| end.has_failed()) {
        let server = &mut servers[event.server];
        if end.age(at) <= VERDICT_US && end.is_lasting(at) {
            found = found.or_else(|| unexpected_apply(end, server, at));
        }

        match (&event.what, trace.call_of(event)) {
            (What::Apply(index, _) | What::Snapshot(index), _) => match end.is_lasting(at) {
                true => server.applied = Some((*index, at)),
                false => server.earlier = server.earlier.max(*index),
            },
            (What::Arrive(_), Some(call)) if call.kind == Kind::Snapshot && end.is_lasting(at) => {
                server.offered.push((call.prev_index, at))
            }
            _ => {}
        }
    }

    let claim =
        found.or_else(|| last_change(end, &servers)).or_else(|| last_request(end, &servers))?;
    Some((
        "sudden-failure",
        Claim { says: format!("The test ended just after {}", claim.says), ..claim },
    ))
}

fn unexpected_apply(end: &Ending, server: &Server, at: At) -> Option<Claim> {
    let event = &end.trace.events[at];
    let (words, earlier) = match (&event.what, server.applied, server.offered.last()) {
        (What::Snapshot(index), _, Some(&(Some(offered), arrival)))
            if server.offered.iter().all(|(known, _)| *known != Some(*index)) =>
        {
            (
                format!(
                    "a snapshot up to index {index}, although it had received one up to index {offered}. Check that it passes on the data, the index and the term of the request."
                ),
                arrival,
            )
        }
        (What::Snapshot(index), Some((last, before)), _) if *index < last => (
            format!(
                "a snapshot up to index {index}, after index {last}. Check that it ignores a snapshot that is older than what it has applied."
            ),
            before,
        ),
        (What::Apply(index, _), Some((last, _)), Some(&(Some(offered), arrival)))
            if last < offered && offered < *index =>
        {
            (
                format!(
                    "index {index}, but not the snapshot up to index {offered} that it had received. Check that InstallSnapshot passes it on to the apply channel first."
                ),
                arrival,
            )
        }
        (What::Apply(index, _), Some((last, before)), _) if index.checked_sub(1) != Some(last) => (
            format!(
                "index {index} right after index {last}. Check that one goroutine applies all commands and snapshots, and that each sets lastApplied."
            ),
            before,
        ),
        (What::Apply(index @ 2.., _), None, _) if server.earlier > 0 => (
            format!(
                "index {index} first after a restart. That needs a snapshot of the earlier entries, so check that a restart reads it back, and that every persist saves it again."
            ),
            end.interruptions[event.server],
        ),
        _ => return None,
    };
    Some(Claim::new(format!("S{} applied {words}", event.server), [earlier, at]))
}

/// The very last event, if it is one that often ends a test.
fn last_change(end: &Ending, servers: &[Server]) -> Option<Claim> {
    let at = end.over.checked_sub(1).filter(|at| end.has_failed() && end.age(*at) <= MOMENT_US)?;
    let Event { server, what, is_live, .. } = &end.trace.events[at];
    let says = match what {
        What::Snapshot(index) => format!(
            "S{server} applied a snapshot up to index {index}. If it panicked, check how it trims its log, also if the snapshot reaches beyond the log's end."
        ),
        What::Apply(index, _) if !is_live => format!(
            "a crashed instance of S{server} applied index {index}. If the test reports an apply out of order, stop applying once killed() returns true."
        ),
        What::Start if servers[*server].earlier > 0 => format!(
            "S{server} restarted. If it panicked, check what it reads back, and that lastApplied and commitIndex start at the last index of its snapshot."
        ),
        _ => return None,
    };
    Some(Claim::new(says, [at]))
}

/// The request that a server was working on at the very end.
fn last_request(end: &Ending, servers: &[Server]) -> Option<Claim> {
    let call @ Call { to, method, .. } = end.trace.calls.iter().max_by_key(|call| call.arrived)?;
    let at = call
        .arrived
        .filter(|at| end.has_failed() && end.is_lasting(*at) && end.age(*at) <= MOMENT_US)?;

    let is_first_commit =
        servers[*to].earlier > 0 && servers[*to].applied.is_none() && call.commit > Some(0);
    let says = if call.replied.is_none() {
        // In a busy cluster, some handler is often running when another goroutine ends the process.
        let death = end.trace.first_death();
        if death.is_some_and(|death| !death.in_handler) {
            return None;
        }

        let mut says = format!(
            "S{to} received {method}, before its handler returned. If that handler panicked, compare the request's indexes with the ends of the log."
        );
        if death.is_none() {
            says += " If the test timed out instead, look for a deadlock.";
        }
        says
    } else if is_first_commit && call.is_accepted == Some(true) && end.trace.has_snapshots() {
        format!(
            "S{to} learned of a commit, and before it had applied anything since its restart. If it panicked, check that lastApplied and commitIndex start at the last index of its snapshot."
        )
    } else {
        return None;
    };
    Some(Claim::new(says, [at]))
}
