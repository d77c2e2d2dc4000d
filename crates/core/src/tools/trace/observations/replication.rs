//! Why a leader's entries do not reach a follower.

use super::{Ending, OVERDUE_US, Observation};
use crate::tools::trace::telling::seconds;
use crate::tools::trace::{At, Call, Claim, Kind};
use quorarium_engine::wording::plural;
use std::collections::{BTreeMap, BTreeSet};

/// A correct leader sends a request again after a loss or an election, but not for this many round trips.
const MANY_ROUNDS: usize = 8;

/// The most requests that are quoted as taking turns.
const TURNS_MAX: usize = 4;

/// The round trips from leaders to a follower. Each was sent after the previous one had returned, so its sender knew that reply.
fn rounds<'t>(end: &Ending<'t>, follower: usize) -> Vec<&'t Call> {
    let calls = end.calls().filter(|call| call.to == follower && call.is_from_leader());
    let mut calls =
        Vec::from_iter(calls.filter(|call| call.returned.is_some() && call.prev_index.is_some()));
    calls.sort_by_key(|call| call.returned);

    // Heartbeats may run beside the requests with entries, and must not hide them.
    let mut last_returns = BTreeMap::new();
    calls.retain(|call| {
        let last = last_returns.entry((call.kind, call.has_entries())).or_insert(None);
        let is_informed = *last < Some(call.sent);
        if is_informed {
            *last = call.returned;
        }
        is_informed && call.replied.is_some_and(|at| end.is_lasting(at))
    });
    calls
}

/// True if some round trips are many, and took long.
fn are_many(end: &Ending, rounds: &[&Call]) -> bool {
    let [first, .., last] = rounds else { return false };
    rounds.len() >= MANY_ROUNDS && end.between(first.sent, last.sent) >= OVERDUE_US
}

/// True if they were also still going on at the end.
fn go_on(end: &Ending, rounds: &[&Call]) -> bool {
    are_many(end, rounds) && end.age(rounds[rounds.len() - 1].sent) < 2 * OVERDUE_US
}

fn is_rejected(call: &Call) -> bool {
    call.kind == Kind::Append && call.is_accepted == Some(false)
}

fn is_accepted(call: &Call) -> bool {
    call.kind == Kind::Append && call.is_accepted == Some(true)
}

/// The requests that keep getting the same reply, in the order in which they were last sent.
fn turns<'t>(end: &Ending, rounds: &[&'t Call]) -> Vec<Vec<&'t Call>> {
    let accepts_heartbeats = end.trace.accepts_heartbeats();
    let is_telling = |call: &Call| {
        call.kind == Kind::Snapshot
            || call.has_entries()
            || (is_rejected(call) && accepts_heartbeats)
    };
    let mut alike = BTreeMap::<_, Vec<&Call>>::new();
    for call in rounds.iter().filter(|call| is_telling(call)) {
        alike.entry((call.kind, call.prev_index, call.is_accepted)).or_default().push(call);
    }

    // A follower that has since accepted what comes after a request has got past it.
    let is_overcome = |last: &Call| {
        let mut later = rounds.iter().filter(|call| call.sent > last.sent && is_accepted(call));
        later.any(|call| call.prev_index >= last.prev_index)
    };
    let mut turns = Vec::from_iter(alike.into_values());
    turns.retain(|calls| match calls[calls.len() - 1] {
        last if is_accepted(last) => go_on(end, calls),
        // Every new leader rightly begins at the end of its log.
        last if is_rejected(last)
            && calls.array_windows().all(|[one, next]| one.term != next.term) =>
        {
            false
        }
        last => {
            are_many(end, calls)
                && (!is_overcome(last) || end.has_failed() && end.age(last.sent) < OVERDUE_US)
        }
    });
    turns.sort_by_key(|calls| calls[calls.len() - 1].sent);
    turns
}

pub(super) fn repeated_requests(end: &Ending) -> Option<Observation> {
    let claim = (0..end.trace.servers).find_map(|follower| {
        let rounds = rounds(end, follower);
        let mut turns = turns(end, &rounds);
        let advice = advice(end, &turns, &rounds)?;
        turns.truncate(TURNS_MAX);
        let lasts = Vec::from_iter(turns.iter().filter_map(|calls| calls.last()));
        let first = turns.iter().map(|calls| calls[0].sent).min()?;
        let says = format!(
            "S{} made no progress with S{follower}. In the last {}, S{follower} {}. {advice}",
            lasts[0].from,
            seconds(end.age(first)),
            Vec::from_iter(turns.iter().map(|calls| repetition(end, calls[0]))).join(", and ")
        );
        Some(Claim::new(says, lasts.iter().filter_map(|call| call.replied)))
    })?;
    Some(("no-progress", claim))
}

/// How often a follower has given one reply to one request.
fn repetition(end: &Ending, example: &Call) -> String {
    let gist = |call: &Call| {
        (call.to, call.kind, call.prev_index, call.is_accepted, call.replied.is_some())
    };
    let times = plural(end.calls().filter(|call| gist(call) == gist(example)).count(), "time");
    let index = example.prev_index.unwrap_or(0);
    match example.kind {
        Kind::Snapshot => format!("answered the same snapshot (up to index {index}) {times}"),
        _ if is_rejected(example) => {
            format!("rejected the same request (prevLogIndex {index}) {times}")
        }
        _ => format!("accepted entries (after index {index}) {times}"),
    }
}

/// What the repeating requests suggest. A leader that only resends accepted entries is wasteful, but does make progress.
fn advice(end: &Ending, turns: &[Vec<&Call>], rounds: &[&Call]) -> Option<String> {
    let has_snapshot = turns.iter().any(|calls| calls[0].kind == Kind::Snapshot);
    let Some(rejections) = turns.iter().find(|calls| is_rejected(calls[0])) else {
        return has_snapshot.then(|| "Check that the leader advances nextIndex and matchIndex when an InstallSnapshot returns.".to_string());
    };

    let meanwhile = rounds.iter().filter(|call| call.sent > rejections[0].sent);
    let repairs = meanwhile.filter(|call| call.has_entries() && call.is_accepted == Some(true));
    let Call { to, term, .. } = *rejections[0];
    let advice = if rejections.iter().all(|call| call.reply_term > call.term) {
        "The replies have a higher term. Check that a leader steps down when it sees one."
    } else if end.calls().any(|own| own.is_from_leader() && (own.from, own.term) == (to, term)) {
        "Both act as the leader of that term."
    } else if misstates_previous_term(end, rejections[0]) {
        "Its prevLogTerm is not the term with which the leader has sent that entry. Check how the leader fills it in."
    } else if has_snapshot {
        "Check that the follower installs the snapshot, and that both sides use its last index and term for the entry before the log."
    } else if repairs.count() >= MANY_ROUNDS / 2 {
        "It accepts entries in between. Check that it stores them at their indexes, in place of conflicting ones, and that nextIndex then becomes prevLogIndex + len(entries) + 1."
    } else if rejections[0].prev_index <= Some(0) {
        "Every log matches at its start. Check the consistency check and prevLogTerm for the case without a previous entry."
    } else {
        return how_far_back(end, turns, rejections[0]);
    };
    Some(advice.to_string())
}

/// Says whether a leader gets past the lowest request that keeps being rejected.
fn how_far_back(end: &Ending, turns: &[Vec<&Call>], first: &Call) -> Option<String> {
    let rejected = turns.iter().map(|calls| calls[0]).filter(|call| is_rejected(call));
    let stuck = rejected.filter_map(|call| call.prev_index).min()?;
    let since = end.calls().filter(|call| call.to == first.to && call.sent >= first.sent);
    let lowest =
        since.filter(|call| call.kind == Kind::Append).filter_map(|call| call.prev_index).min()?;

    Some(match lowest < stuck {
        true => format!(
            "Other requests went back as far as index {lowest}. Check that every request, including a heartbeat, starts at nextIndex, and that a late reply does not raise nextIndex again."
        ),
        false => format!(
            "The leader never gets further back than index {stuck}. Check that a rejection lowers nextIndex to prevLogIndex or less, how the reply's hints are filled in and used, and that a snapshot is sent once the entries are gone."
        ),
    })
}

/// True if a request's prevLogTerm contradicts another request of its leader, whose log only grows.
fn misstates_previous_term(end: &Ending, request: &Call) -> bool {
    let own = end
        .trace
        .calls
        .iter()
        .filter(|call| (call.from, call.term) == (request.from, request.term));
    let mut entries = own.flat_map(Call::indexed_entries);
    let previous = entries.find(|(index, _)| Some(*index) == request.prev_index);
    previous
        .and_then(|(_, entry)| entry.term.zip(request.prev_term))
        .is_some_and(|(sent, stated)| sent != stated)
}

pub(super) fn slow_backup(end: &Ending) -> Option<Observation> {
    let steps_with = |follower: usize| {
        // Heartbeats from the end of the log may take turns with the steps, so a step is measured from the lowest index so far.
        let mut lowest = BTreeMap::new();
        let mut rejections = rounds(end, follower);
        rejections.retain(|call| {
            let Some(index) = call.prev_index.filter(|_| is_rejected(call)) else { return false };
            let before = *lowest.entry(call.term).or_insert(index);
            lowest.insert(call.term, before.min(index));
            index + 1 == before
        });
        rejections
    };
    let all = (0..end.trace.servers).map(steps_with);
    let steps = all.filter(|steps| go_on(end, steps)).max_by_key(Vec::len)?;

    let (first, last) = (steps[0], steps[steps.len() - 1]);
    let is_repair = |call: &Call| {
        call.to == last.to
            && call.sent > last.sent
            && call.has_entries()
            && call.is_accepted == Some(true)
    };
    if !end.has_failed() && end.calls().any(is_repair) {
        return None;
    }
    let says = format!(
        "S{} backed up one entry for each round trip to S{}, and got only from index {} to {} in {}. The end of §5.3 shows how to skip a whole term at once.",
        last.from,
        last.to,
        first.prev_index?,
        last.prev_index?,
        seconds(end.between(first.sent, last.sent))
    );
    Some((
        "slow-backup",
        Claim::new(says, steps.iter().rev().take(3).filter_map(|call| call.replied)),
    ))
}

pub(super) fn slow_catch_up(end: &Ending) -> Option<Observation> {
    let is_single = |call: &Call| call.entries.as_ref().is_none_or(|entries| entries.len() <= 1);
    if !end.trace.calls.iter().all(is_single) {
        return None;
    }

    (0..end.trace.servers).find_map(|follower| {
        let mut rounds = rounds(end, follower);
        rounds.retain(|call| call.has_entries() && is_accepted(call));
        rounds.dedup_by_key(|call| call.prev_index);
        let last = *rounds.last().filter(|_| go_on(end, &rounds))?;

        let own = end.trace.calls.iter().filter(|call| (call.from, call.term) == (last.from, last.term));
        let length = own.filter_map(|call| call.last_index().or(call.last_log_index)).max()?;
        let behind = length - last.last_index()?;
        let says = format!(
            "S{} sent S{follower} one entry in each round trip, and S{follower} was still {behind} entries behind. Send all entries from nextIndex on in one request.",
            last.from
        );
        (behind >= MANY_ROUNDS as i64).then(|| ("slow-catch-up", Claim::new(says, last.replied)))
    })
}

/// A follower lacks entries, and keeps accepting heartbeats from a leader that does not send them.
pub(super) fn withheld_entries(end: &Ending) -> Option<Observation> {
    let calls = &end.trace.calls;
    let claim = (0..end.trace.servers).find_map(|follower| {
        let rounds = rounds(end, follower);
        let last = *rounds.last()?;
        let is_idle = |call: &Call| {
            call.term == last.term && call.entries.as_ref().is_some_and(Vec::is_empty) && call.is_accepted == Some(true)
        };
        let idle = rounds.rsplit(|call| !is_idle(call)).next().filter(|idle| go_on(end, idle))?;

        let overdue = calls.iter().filter(|call| call.term == last.term && end.age(call.sent) >= OVERDUE_US);
        let wanted = overdue.filter_map(Call::last_index).max()?;
        let is_carrying = |call: &&Call| call.has_entries() || call.kind == Kind::Snapshot;
        let carrying = || calls.iter().filter(is_carrying);
        let own = carrying().filter(|call| call.from == follower || (call.to == follower && call.arrived.is_some()));
        let held = own.filter_map(Call::last_index).max().unwrap_or(0);

        // An index that no request has carried could be a placeholder, or a length.
        let wanted = wanted.min(carrying().filter_map(Call::last_index).max()?);
        (held < wanted).then(|| {
            let advice = match last.prev_index > Some(held) {
                true => "Check that the follower runs the consistency check on heartbeats too.",
                false => "Check that the leader sends everything from nextIndex on, with each heartbeat or by retrying.",
            };
            let says = format!(
                "S{follower} never received entry {}, but accepted {} from S{}, whose log reaches index {wanted}. {advice}",
                held + 1, plural(idle.len(), "empty request"), last.from
            );
            Claim::new(says, last.replied)
        })
    })?;
    Some(("not-sent", claim))
}

/// Nothing else is overdue, so the test's command has not left the leader, or has not gone to every server.
pub(super) fn no_new_entry(end: &Ending) -> Option<Observation> {
    let last = end.calls().rfind(|call| call.is_from_leader() && call.replied.is_some())?;
    let recent =
        end.calls().filter(|call| call.term == last.term && end.age(call.sent) < OVERDUE_US);
    let addressed = BTreeSet::from_iter(recent.map(|call| call.to));
    let first: At = end.calls().find(|call| call.term == last.term)?.sent;
    let is_deposed = end.trace.events[first..]
        .iter()
        .any(|event| event.server == last.from && end.trace.term_shown(event) > last.term);
    if !end.has_failed() || is_deposed || end.age(first) < OVERDUE_US || !end.is_lasting(last.sent)
    {
        return None;
    }

    let is_neglected = |server: &usize| *server != last.from && !addressed.contains(server);
    let says = match (0..end.trace.servers).find(is_neglected) {
        _ if addressed.is_empty() => format!(
            "S{} stopped sending, although it had seen no higher term. Check that it does not wait for a reply or for the apply channel while it holds the lock, or before its next heartbeat.",
            last.from
        ),
        Some(server) => format!(
            "S{} sent S{server} nothing in the last second. Check that it keeps sending to every follower, also while a call is unanswered or a snapshot is needed.",
            last.from
        ),
        None => {
            let carrying =
                end.trace.calls.iter().rfind(|call| call.has_entries() && call.arrived.is_some());
            let idle = end.age(carrying.map_or(first, |call| call.sent));
            (idle >= OVERDUE_US && last.entries.is_some() && last.prev_index.is_some())
                .then_some(())?;
            format!(
                "S{} led, but sent its followers no entry in the last {}. If the test was waiting for an agreement, check the index that Start returns, and that the leader sends everything from nextIndex on.",
                last.from,
                seconds(idle)
            )
        }
    };
    Some(("not-sent", Claim::new(says, last.replied)))
}
