//! Why an entry that is replicated does not reach the test, or reaches it at another index.

use super::{Ending, OVERDUE_US, Observation};
use crate::tools::trace::commits::Leaderships;
use crate::tools::trace::telling::{names, seconds};
use crate::tools::trace::{At, Call, Claim, Kind, Trace, What};
use std::collections::{BTreeMap, BTreeSet};

/// The highest index that each server has applied.
fn applied(trace: &Trace) -> Vec<i64> {
    let mut applied = vec![0; trace.servers];
    for event in &trace.events {
        if let What::Apply(index, _) | What::Snapshot(index) = event.what {
            applied[event.server] = index.max(applied[event.server]);
        }
    }
    applied
}

/// Which entries count as overdue. One of an earlier term rightly waits for one of the leader's own, so it explains less.
#[derive(PartialEq)]
pub(super) enum Entries {
    OfOwnTerm,
    OfAnyTerm,
}

pub(super) fn not_committed(
    end: &Ending,
    leaderships: &Leaderships,
    entries: Entries,
) -> Option<Observation> {
    let trace = end.trace;
    let (&(term, leader), last) = leaderships.iter().rfind(|(_, led)| led.replicated.is_some())?;
    let next = leaderships.values().map(|led| led.announced).max()? + 1;
    let (replicated, _) = last.replicated?;

    let is_old = replicated <= last.last_old;
    if is_old && (entries == Entries::OfOwnTerm || !end.has_failed()) {
        return None;
    }

    let index = if is_old { next } else { next.max(last.last_old + 1) };
    let own = || trace.calls.iter().filter(|call| (call.from, call.term) == (leader, Some(term)));
    let mut followers = BTreeMap::new();
    for call in
        own().filter(|call| call.is_accepted == Some(true) && call.last_index() >= Some(index))
    {
        if let Some(at) = call.returned.filter(|at| end.age(*at) >= OVERDUE_US && call.to != leader)
        {
            followers.entry(call.to).or_insert(at);
        }
    }
    let later = own().rfind(|call| call.arrived.is_some())?;
    let known = followers.values().filter(|at| **at < later.sent).count();
    if known + 1 < trace.majority() || !end.is_lasting(later.sent) {
        return None;
    }

    let is_sent = own().any(|call| call.has_entries() && call.last_index() >= Some(index));
    let advice = if applied(trace)[leader] >= index {
        "The leader has applied it, so check that every request carries its commitIndex."
    } else if is_old {
        "It is from an earlier term, so it has to wait for a new entry (§5.4.2)."
    } else if !is_sent {
        "The leader never sent the entry itself. Check prevLogIndex, and that heartbeats get the consistency check."
    } else if followers.len() + 1 < trace.servers {
        "Check that the leader does not wait for the other servers, that it counts itself, and how it updates matchIndex and commitIndex."
    } else {
        "Every server has it. Check how the leader updates matchIndex, and that its search for a new commitIndex covers every index, also beyond entries of earlier terms."
    };
    let says = format!(
        "{} acknowledged entry {index} to S{leader} in term {term}, which makes a majority, but no leader announced it as committed. {advice}",
        names(followers.keys().copied())
    );
    let evidence = followers.into_values().chain([later.sent]);
    Some(("not-committed", Claim::new(says, evidence).about(index)))
}

/// A server knows that the entry after its last applied one is committed.
#[derive(Clone, Copy)]
struct Overdue {
    since: At,
    committed: i64,
    is_leader: bool,
}

/// True if the first command was applied at a lower index than it has in the log, as by a program that hides its no-ops.
fn renumbers_commands(trace: &Trace) -> bool {
    first_applied(trace).is_some_and(|(_, seen, command)| {
        let mut entries = trace.calls.iter().flat_map(Call::indexed_entries);
        let sent = entries.find(|(_, entry)| entry.command.as_deref() == Some(command));
        sent.is_some_and(|(index, _)| index > seen)
    })
}

/// The event, the index and the command of the first apply.
fn first_applied(trace: &Trace) -> Option<(At, i64, &str)> {
    trace.events.iter().enumerate().find_map(|(at, event)| match &event.what {
        What::Apply(index, command) => Some((at, *index, &**command)),
        _ => None,
    })
}

pub(super) fn not_applied(end: &Ending) -> Option<Observation> {
    if renumbers_commands(end.trace) {
        return None;
    }

    let (trace, applied) = (end.trace, applied(end.trace));
    let entries = trace.calls.iter().flat_map(Call::indexed_entries);
    let no_ops =
        BTreeSet::from_iter(entries.filter(|(_, entry)| entry.is_empty()).map(|(index, _)| index));
    let due = |last: &i64| (last.saturating_add(1)..i64::MAX).find(|index| !no_ops.contains(index));
    let due = Vec::from_iter(applied.iter().map(|last| due(last).unwrap_or(i64::MAX)));

    let mut overdue = BTreeMap::<usize, Overdue>::new();
    for call in &trace.calls {
        let Some(committed) = call.commit.min(call.last_index()) else { continue };
        let accepted = call.replied.filter(|_| call.is_accepted == Some(true));
        for since in [call.sent].into_iter().chain(accepted) {
            let server = trace.events[since].server;
            if committed >= due[server] && end.is_lasting(since) && end.age(since) >= OVERDUE_US {
                let first = Overdue { since, committed, is_leader: server == call.from };
                let known = overdue.entry(server).or_insert(first);
                known.committed = known.committed.max(committed);
            }
        }
    }

    let (&server, &Overdue { since, committed, is_leader }) = overdue.first_key_value()?;
    let done = Vec::from_iter((0..trace.servers).filter(|other| applied[*other] >= due[server]));
    let is_snapshot = |at: &At| {
        trace.events[*at].server == server && matches!(trace.events[*at].what, What::Snapshot(_))
    };
    let advice = if done.is_empty() {
        "No server has applied it. Unless it is a no-op, check that the applier runs, goes up to and including commitIndex, and sets CommandValid and CommandIndex.".to_string()
    } else {
        let check = match is_leader {
            true => "a leader wakes its own applier when it advances commitIndex",
            false if (0..since).any(|at| is_snapshot(&at)) => {
                "commitIndex and lastApplied are right after a snapshot, and that the applier goes on"
            }
            false => {
                "a follower adopts leaderCommit from every accepted request, including a heartbeat, and wakes its applier"
            }
        };
        format!("{} applied it. Check that {check}.", names(done))
    };
    let says = format!(
        "S{server} {} commits up to index {committed}, but had not applied entry {} after {}. {advice}",
        if is_leader { "announced" } else { "learned of" },
        due[server],
        seconds(end.age(since))
    );
    Some(("not-applied", Claim::new(says, [since]).about(due[server])))
}

/// The log begins with an entry that no client sent, and the test sees the indexes that this has shifted.
pub(super) fn no_op(end: &Ending) -> Option<Observation> {
    let trace = end.trace;
    let first = trace.calls.iter().find(|call| call.has_entries()).filter(|_| end.has_failed())?;
    let (index, entry) =
        first.indexed_entries().next().filter(|(_, entry)| entry.term > Some(0))?;
    let (shown, seen, command) = first_applied(trace)?;

    let is_applied = entry.command.as_deref() == Some(command);
    let is_shifting = if is_applied {
        entry.is_empty()
    } else {
        entry.command.is_some() && index == 1 && seen == 2
    };
    let says = "The leader began its log with an entry that looks like a no-op, so the test's first command does not get index 1. Several of MIT's tests expect that index, so leave the no-op out of this lab.";
    is_shifting.then(|| ("no-op", Claim::new(says.to_string(), [first.sent, shown]).about(index)))
}

/// A follower applies an entry before any leader has announced its commit. This needs only `leaderCommit`, and not the entries.
pub(super) fn unannounced(end: &Ending) -> Option<Observation> {
    let trace = end.trace;
    // A commitIndex that starts at -1 counts the entries from 0, but the applies still count from 1.
    let start = trace.calls_of(Kind::Append).map(|call| call.commit).min()??.min(0);
    if !end.has_failed() || trace.calls_of(Kind::Unknown).next().is_some() {
        return None;
    }

    let mut announced = 0;
    let mut has_led = vec![false; trace.servers];
    let mut received = vec![None; trace.servers];
    for (at, event) in trace.events.iter().enumerate() {
        match (&event.what, trace.call_of(event).filter(|call| call.is_from_leader())) {
            (What::Send(_), Some(call)) => {
                let in_snapshot = call.prev_index.unwrap_or(i64::MAX);
                announced = announced.max(call.commit.unwrap_or(in_snapshot).saturating_sub(start));
                has_led[event.server] = true;
            }
            (What::Arrive(_), Some(_)) => received[event.server] = Some(at),
            (&What::Apply(index, _), _)
                if index > announced && event.is_live && !has_led[event.server] =>
            {
                let says = format!(
                    "S{} applied entry {index}, which no leader had announced as committed. Check that a follower applies only up to commitIndex, and raises that only as far as leaderCommit.",
                    event.server
                );
                let evidence = [received[event.server]?, at];
                return Some(("not-announced", Claim::new(says, evidence).about(index)));
            }
            _ => {}
        }
    }
    None
}
