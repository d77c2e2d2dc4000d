//! What has become of a lock: who holds it and why, and what its former holder has believed and written meanwhile.

use super::change::{Change, Sighting};
use super::claim::{Because, Cited, OfClients, OfService};
use super::finding::{Finding, Weight};
use super::sessions;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::outcome::{Decision, LockHolders, Outcome};

pub(super) fn lock_in(outcomes: &[Outcome]) -> Option<LockHolders> {
    outcomes.iter().find_map(|outcome| match outcome {
        Outcome::Lock(lock) => Some(*lock),
        _ => None,
    })
}

fn holders(sighting: &Sighting) -> NodeSet {
    lock_in(&sighting.outcomes).map(|lock| lock.holders).unwrap_or_default()
}

pub(super) fn findings(change: &Change, lock: LockHolders) -> Vec<Finding> {
    let mut all = Vec::from_iter(late_write(change));
    let step = change
        .first_seen(|seen| matches!(seen, Outcome::Lock(other) if other.holders == lock.holders));
    all.push(match step {
        Some(step) => {
            Finding::essential(Outcome::Lock(lock)).explained(why_passed(change, step)).at(step)
        }
        None => {
            let reason = why_kept(change, lock);
            let moved = lock
                .holders
                .iter()
                .find(|holder| reason.is_none() && sessions::has_moved(change, *holder));
            Finding::new(Outcome::Lock(lock), Weight::Subject)
                .explained(reason)
                .because(moved.map(OfClients::SharedSession))
        }
    });
    all.extend(mistaken_belief(change, lock));
    all.extend(doubt(change, lock));
    all.extend(step.and_then(|step| herd(change, lock, step)));
    all
}

/// How the last holder has left.
fn why_passed(change: &Change, step: u64) -> Option<(Cited, OfClients)> {
    let mut changes = change.sightings.array_windows();
    let left = changes.rfind(|[before, after]| !(holders(before) - holders(after)).is_empty());
    let Some([before, after]) = left else {
        // The lock was free when the reader acted, if its holder had only just left.
        let release = change.decisions(Decision::Release, step).next()?;
        let client = change.named(release, "me").iter().next()?;
        let has_held = lock_in(&change.session.history().world_at(release.step - 1).outcomes())?
            .holders
            .contains(client);
        let is_last = change
            .decisions(Decision::Expiry, step)
            .next()
            .is_none_or(|expiry| expiry.step < release.step);
        return (has_held && is_last).then_some((release, OfClients::Released(client)));
    };

    // A client that has released the lock stops renewing its lease too, but that lease has no key by the time it expires.
    let former = (holders(before) - holders(after)).iter().next()?;
    sessions::expiry_in(change, after.step).or_else(|| {
        let release = change
            .decisions(Decision::Release, after.step)
            .find(|cited| change.is_by(*cited, former))?;
        Some((release, OfClients::Released(former)))
    })
}

/// The step at which the holder could have lost the lock, but has not.
fn why_kept(change: &Change, lock: LockHolders) -> Option<(Cited, OfClients)> {
    if lock.holders.is_empty() {
        return None;
    }
    let recheck = change.new_decisions(Decision::Recheck, change.end()).find_map(|cited| {
        let client = (change.named(cited, "me") & lock.waiting).iter().next()?;
        Some((cited, OfClients::Rechecked(client)))
    });
    recheck.or_else(|| sessions::extension(change))
}

/// The clients that were woken when the lock passed to another one.
fn herd(change: &Change, lock: LockHolders, step: u64) -> Option<Finding> {
    let events = change.new_decisions(Decision::Watch, step);
    let woken = events.flat_map(|cited| change.named(cited, "client").iter()).collect::<NodeSet>()
        & lock.waiting;
    (woken.len() > 1).then(|| Finding::new(OfService::Herd(woken), Weight::Subject).at(step))
}

/// A write that has arrived while its client did not hold the lock.
fn late_write(change: &Change) -> Option<Finding> {
    let (sighting, client, is_accepted) =
        change.sightings.array_windows().rev().find_map(|[before, after]| {
            after.outcomes.iter().filter(|outcome| !before.outcomes.contains(outcome)).find_map(
                |outcome| match *outcome {
                    Outcome::LockedWrite { client, is_accepted, .. }
                        if !holders(after).contains(client) =>
                    {
                        Some((after, client, is_accepted))
                    }
                    _ => None,
                },
            )
        })?;
    let finding =
        Finding::essential(OfService::LateWrite { client, is_accepted }).at(sighting.step);

    let decided = change.new_decisions(Decision::LockedWrite, sighting.step).next();
    let Some(cited) = decided else {
        let cited = change
            .decisions(Decision::ConditionalWrite, sighting.step)
            .find(|cited| change.is_by(*cited, client))?;
        return Some(finding.explained(
            holders(sighting).iter().next().map(|holder| (cited, OfClients::Superseded(holder))),
        ));
    };
    let unchecked = is_accepted.then_some((cited, OfClients::CheckedEarlier(client)));
    Some(
        finding
            .explained(unchecked)
            .explained(change.reason_among(decided.into_iter(), Because::Rule)),
    )
}

/// A client that acts as the holder without being it: now, or for a while together with the next holder.
fn mistaken_belief(change: &Change, lock: LockHolders) -> Option<Finding> {
    if let Some(client) = (lock.believers - lock.holders).iter().next() {
        let is_mistaken = |lock: &LockHolders| (lock.believers - lock.holders).contains(client);
        let step =
            change.first_seen(|seen| matches!(seen, Outcome::Lock(lock) if is_mistaken(lock)));
        let weight = if step.is_some() { Weight::Essential } else { Weight::Subject };
        return Some(Finding { step, ..Finding::new(OfService::Unaware(client), weight) });
    }

    let is_contested =
        |sighting: &Sighting| lock_in(&sighting.outcomes).is_some_and(|lock| lock.is_contested);
    let first = change.sightings.iter().position(is_contested).filter(|first| *first > 0)?;
    let (start, end) = (
        &change.sightings[first],
        change.sightings[first..].iter().find(|later| !is_contested(later))?,
    );
    let clients = lock_in(&start.outcomes)?.believers;
    Some(
        Finding::essential(OfService::SeveralHolders { clients, time: end.time - start.time })
            .at(start.step),
    )
}

/// A client that has stopped using the lock without releasing it.
fn doubt(change: &Change, lock: LockHolders) -> Option<Finding> {
    let stopped = lock_in(&change.sightings[0].outcomes)?.believers - lock.believers;
    let client = stopped.iter().find(|client| change.after.status(*client).is_some())?;
    let doubts = change
        .new_decisions(Decision::Doubt, change.end())
        .filter(|cited| change.is_by(*cited, client));

    let (cited, reason) =
        change.reason_among(Vec::from_iter(doubts).into_iter().rev(), Because::Rule)?;
    Some(
        Finding::background(OfService::StopsUsing(client))
            .explained(Some((cited, reason)))
            .at(cited.step),
    )
}
