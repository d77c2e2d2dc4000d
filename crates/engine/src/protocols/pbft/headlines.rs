//! The headlines, in order of priority. They describe the honest replicas, because a liar's own state means nothing.

use super::certificate::{Assignment, Phase, primary};
use super::counts;
use super::log::{Persistent, Slot};
use super::node::Pbft;
use crate::protocol::assertion::claims;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::translation::msg;

type Now<'a> = Present<'a, Pbft>;

pub const HEADLINES: &[Headline<Pbft>] = &[
    ("No quorum: too many nodes are down.", too_few_run),
    ("Replicas are asking for view {view}.", |now| wants_view(now, true)),
    ("{primary} has started view {view}.", is_starting),
    ("Primary {primary} has equivocated.", has_equivocated),
    ("{request} is prepared, but not committed.", |now| {
        asserting(
            is_at(now, Stage::Committing),
            claims![is prepared(sequence), not committed(sequence)],
        )
    }),
    ("{request} is prepared.", |now| {
        asserting(is_at(now, Stage::Prepared), claims![is prepared(sequence)])
    }),
    ("{request} is not prepared yet.", is_not_prepared),
    ("{request} has sequence number {sequence}.", |now| is_at(now, Stage::Assigned)),
    ("Only {replica} wants view {view}.", |now| wants_view(now, false)),
    ("Primary {primary} is down.", is_down),
    ("{request} has no sequence number yet.", is_unassigned),
    ("{client} is waiting for matching replies.", awaits_replies),
    ("{request} is committed.", is_committed),
    ("{request} is executed.", is_executed),
    ("{primary} is the primary of view {view}.", has_primary),
];

/// How far the honest replicas have come with a request in the current view.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// Only the primary has the PrePrepare.
    Assigned,
    Accepted,
    /// Its sequence number was prepared in an earlier view.
    AcceptedAgain,
    Prepared,
    /// A replica that has prepared it is counting the Commits of others.
    Committing,
}

fn honest<'a>(now: &Now<'a>) -> impl Iterator<Item = &'a Pbft> {
    now.running().filter(|(node, _)| now.cluster().is_honest(*node)).map(|(_, replica)| replica)
}

/// The state of each honest replica, which is read from its disk while it is down.
pub fn honest_states<'a>(now: &Now<'a>) -> impl Iterator<Item = (NodeId, &'a Persistent)> {
    let state = |node| now.witness.node(node).map_or(now.witness.disk(node), |it| &it.stable);
    let nodes = now.cluster().nodes().filter(|node| now.cluster().is_honest(*node));
    nodes.map(move |node| (node, state(node)))
}

/// True if an honest replica's slot for a sequence number matches a predicate.
fn any_slot(now: &Now, sequence: u64, holds: impl Fn(&Slot) -> bool) -> bool {
    honest_states(now).any(|(_, it)| it.log.get(&sequence).is_some_and(&holds))
}

/// The running replicas whose state matches a predicate.
fn replicas(now: &Now, holds: impl Fn(&Persistent) -> bool) -> NodeSet {
    now.running().filter(|(_, it)| holds(&it.stable)).map(|(node, _)| node).collect()
}

/// The highest view that an honest replica has entered.
fn current_view(now: &Now) -> u64 {
    let entered = |it: &Persistent| it.new_view.as_ref().map_or(1, |it| it.view);
    honest_states(now).map(|(_, it)| entered(it)).max().unwrap_or(1)
}

fn current_primary(now: &Now) -> NodeId {
    primary(current_view(now), now.cluster())
}

fn named(request: &Command) -> Named<'_> {
    Named(request, msg!("The request"), None)
}

/// The count of the honest replica that is furthest along with a sequence number.
fn furthest(now: &Now, sequence: u64) -> Option<Count> {
    let view = current_view(now);
    let in_view = honest(now).filter(|it| it.stable.view >= view);
    let counts: Vec<Count> = in_view.filter_map(|it| counts::progress(now, it, sequence)).collect();

    // Of several that are equally far, the first one counts.
    let rank = |it: &Count| (it.kind == CountKind::Prepares, it.known.len().min(it.needed()));
    counts.into_iter().rev().max_by_key(rank)
}

/// The next view that a running replica has asked for.
pub fn wanted_view(now: &Now) -> Option<u64> {
    let current = current_view(now);
    now.running().map(|(_, it)| it.stable.view).filter(|view| *view > current).min()
}

/// The tally is that of the view's primary, because no other replica can start the view.
fn wants_view(now: &Now, are_several: bool) -> Option<HeadlineFacts> {
    let view = wanted_view(now)?;
    let asking = replicas(now, |it| it.view >= view);
    if (asking.len() > 1) != are_several {
        return None;
    }

    let primary = primary(view, now.cluster());
    let counter = now.witness.node(primary).filter(|it| !it.has_entered(view));
    let count = counter.map(|it| counts::view_changes(now, it, view));
    let replica = asking.iter().next().filter(|_| !are_several);
    Some(HeadlineFacts { count, ..now.claim(facts![replica, view])? })
}

/// The primary has sent its NewView, and no backup has accepted that yet.
fn is_starting(now: &Now) -> Option<HeadlineFacts> {
    let view = current_view(now);
    let primary = current_primary(now);
    let replica = now.witness.node(primary).filter(|it| it.stable.view == view)?;
    let has_entered = |it: &Persistent| it.new_view.as_ref().is_some_and(|it| it.view == view);
    if replicas(now, has_entered) != primary.into() {
        return None;
    }

    let count = Some(counts::view_changes(now, replica, view));
    Some(HeadlineFacts { count, ..now.claim(facts![primary, view])? })
}

/// The current view's assignments for the lowest sequence number that no honest replica has committed.
pub fn open<'a>(now: &Now<'a>) -> Vec<&'a Assignment> {
    let executed = honest_states(now).map(|(_, it)| it.last_executed()).max().unwrap_or_default();
    let view = current_view(now);
    let holders =
        now.running().filter(|(node, it)| now.cluster().is_honest(*node) || it.is_primary());
    let accepted = holders.flat_map(|(_, it)| it.stable.accepted());
    let mut open: Vec<_> =
        accepted.filter(|it| it.view == view && it.sequence > executed).collect();
    open.retain(|it| !any_slot(now, it.sequence, |slot| slot.committed.is_some()));

    // A lying primary can give a request a second sequence number.
    open.retain(|open| honest(now).all(|it| !it.has_executed(&open.request)));
    let first = open.iter().map(|it| it.sequence).min();
    open.retain(|it| Some(it.sequence) == first);
    open
}

fn has_equivocated(now: &Now) -> Option<HeadlineFacts> {
    let sequence = open(now).first()?.sequence;
    let view = current_view(now);
    let mut accepted =
        honest(now).filter_map(|it| it.stable.accepted_at(sequence)).filter(|it| it.view == view);
    let first = accepted.next()?;
    accepted.find(|it| *it != first)?;

    // A key moment's count has to give way to the Commits, although the words stay the same.
    let count = furthest(now, sequence);
    let is_committing = count.as_ref().is_some_and(|it| it.kind == CountKind::Prepares);
    Some(HeadlineFacts {
        count,
        ..now.claim(facts![primary = current_primary(now), is_committing])?
    })
}

/// The oldest open request is at this stage.
fn is_at(now: &Now, wanted: Stage) -> Option<HeadlineFacts> {
    let all = open(now);
    let is_prepared = |assignment: &&&Assignment| {
        let proves =
            |it: &Slot| it.prepared.as_ref().is_some_and(|it| it.assignment == ***assignment);
        any_slot(now, assignment.sequence, proves)
    };
    let prepared = all.iter().find(is_prepared);
    let assignment = *prepared.or(all.last())?;
    let &Assignment { view, sequence, .. } = assignment;

    let has_backup = honest(now)
        .any(|it| !it.is_primary() && it.stable.accepted_at(sequence) == Some(assignment));
    let count = furthest(now, sequence);
    let stage = match prepared {
        Some(_) if count.as_ref().is_some_and(|it| it.kind == CountKind::Prepares) => {
            Stage::Committing
        }
        Some(_) => Stage::Prepared,
        None if !has_backup => Stage::Assigned,
        None if any_slot(now, sequence, |it| it.prepared.is_some()) => Stage::AcceptedAgain,
        None => Stage::Accepted,
    };
    if stage != wanted {
        return None;
    }

    // The replica that has prepared it may be down, and another may hold an older view's proof.
    let agrees = |it: &Count| {
        let is_reached = it.known.len() >= it.needed() && !it.has_no_threshold;
        is_reached == (stage == Stage::Prepared)
    };
    let claim = now.claim(facts![request = named(&assignment.request), sequence, view])?;
    Some(HeadlineFacts { count: count.filter(agrees), ..claim })
}

fn is_not_prepared(now: &Now) -> Option<HeadlineFacts> {
    let Some(again) = is_at(now, Stage::AcceptedAgain) else {
        return asserting(is_at(now, Stage::Accepted), claims![not prepared(sequence)]);
    };

    let caption = msg!("A certificate from an earlier view does not count in view {view}.");
    asserting(
        Some(again.with_caption(caption, &[])),
        claims![not prepared(sequence, in_view, view)],
    )
}

fn is_down(now: &Now) -> Option<HeadlineFacts> {
    let primary = current_primary(now);
    now.claim(facts![primary]).filter(|_| now.witness.node(primary).is_none())
}

fn is_unassigned(now: &Now) -> Option<HeadlineFacts> {
    let is_new = |request: &&Command| {
        let is_ordered = |it: &Pbft| it.stable.accepted().any(|it| it.request == **request);
        honest(now).all(|it| !(it.has_executed(request) || (it.is_primary() && is_ordered(it))))
    };
    let request = honest(now).flat_map(|it| &it.pending).find(is_new)?;
    now.claim(facts![request = named(request)])
}

/// The last request that an honest replica has executed, with its number, unless a view has begun since.
fn last_executed<'a>(now: &Now<'a>) -> Option<(u64, &'a Command)> {
    let (_, stable) = honest_states(now).max_by_key(|(_, it)| it.last_executed())?;
    let sequence = stable.last_executed();
    let request = stable.executed_at(sequence).filter(|it| !it.is_internal())?;
    let view = stable.log.get(&sequence).and_then(|slot| slot.assignment()).map(|it| it.view);
    view.is_none_or(|it| it >= current_view(now)).then_some((sequence, request))
}

fn awaits_replies(now: &Now) -> Option<HeadlineFacts> {
    let (_, request) = last_executed(now)?;
    let replies = counts::replies_to(now, request).filter(|it| it.matching.len() < it.needed)?;
    let count = Some(counts::replies(now, replies));
    Some(HeadlineFacts { count, ..now.claim(facts![client = replies.call.client])? })
}

/// The last request is committed, and its client has no reply yet.
fn is_committed(now: &Now) -> Option<HeadlineFacts> {
    let (sequence, request) = last_executed(now)?;
    if counts::replies_to(now, request).is_some() {
        return None;
    }

    let has_committed =
        |it: &&Pbft| it.stable.log.get(&sequence).is_some_and(|it| it.committed.is_some());
    let count = counts::votes(now, honest(now).find(has_committed)?, Phase::Commit, sequence);
    let claim = HeadlineFacts { count, ..now.claim(facts![request = named(request), sequence])? };
    asserting(Some(claim), claims![is committed(sequence)])
}

fn is_executed(now: &Now) -> Option<HeadlineFacts> {
    let (sequence, request) = last_executed(now)?;
    let count = counts::replies_to(now, request).map(|it| counts::replies(now, it));
    let claim = HeadlineFacts { count, ..now.claim(facts![request = named(request), sequence])? };
    asserting(Some(claim), claims![is executed(sequence)])
}

fn has_primary(now: &Now) -> Option<HeadlineFacts> {
    now.claim(facts![primary = current_primary(now), view = current_view(now)])
}
