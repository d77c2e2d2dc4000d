//! The headlines, in order of priority. They describe the honest replicas, because a liar's own state means nothing.

use super::certificate::{Assignment, faults, primary, quorum};
use super::log::Persistent;
use super::node::Pbft;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Command;
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::translation::msg;

type Now<'a> = Moment<'a, Pbft>;

pub const HEADLINES: &[Headline<Pbft>] = &[
    ("No quorum: too many nodes are down.", too_few_run),
    ("{count} replicas want view {view}.", |now| wants_view(now, true)),
    ("{primary} has started view {view}.", is_starting),
    ("Primary {primary} has equivocated.", has_equivocated),
    ("{request} is prepared on {have} of {all} nodes.", is_prepared),
    ("{request} is not prepared yet.", is_accepted),
    ("Only {replica} wants view {view}.", |now| wants_view(now, false)),
    ("Primary {primary} is down.", is_down),
    ("{request} has no sequence number yet.", is_unassigned),
    ("{request} is executed on {have} of {all} nodes.", is_executed),
    ("{primary} is the primary of view {view}.", has_primary),
];

fn honest<'a>(now: &Now<'a>) -> impl Iterator<Item = &'a Pbft> {
    now.running().filter(|(node, _)| now.cluster().is_honest(*node)).map(|(_, replica)| replica)
}

/// The running replicas whose state matches a predicate.
fn replicas(now: &Now, holds: impl Fn(&Persistent) -> bool) -> NodeSet {
    now.running().filter(|(_, it)| holds(&it.stable)).map(|(node, _)| node).collect()
}

/// The highest view that an honest replica has entered.
fn current_view(now: &Now) -> u64 {
    let entered = |node| now.witness.disk(node).new_view.as_ref().map_or(1, |it| it.view);
    let honest = now.cluster().nodes().filter(|node| now.cluster().is_honest(*node));
    honest.map(entered).max().unwrap_or(1)
}

fn current_primary(now: &Now) -> NodeId {
    primary(current_view(now), now.cluster())
}

fn count(now: &Now, kind: CountKind, what: &str, known: NodeSet) -> Count {
    let (needed, enough) = match kind {
        CountKind::ViewChanges => (quorum(now.cluster()), msg!("{n} needed to start the view.")),
        CountKind::Executions => (faults(now.cluster()) + 1, msg!("{n} needed for a result.")),
        CountKind::Prepares => (quorum(now.cluster()), msg!("{n} needed to commit.")),
        _ => (quorum(now.cluster()), msg!("{n} needed to prepare.")),
    };
    Count {
        kind,
        ..Count::toward_quorum(what, known, known, (needed, now.cluster().size()), enough)
    }
}

fn about(now: &Now, request: &Command, kind: CountKind, known: NodeSet) -> Option<Claim> {
    let what = Named(request, msg!("the request"), None).to_string();
    now.count(
        facts![request = Named(request, msg!("The request"), None)],
        count(now, kind, &what, known),
    )
}

fn wants_view(now: &Now, are_several: bool) -> Option<Claim> {
    let current = current_view(now);
    let view = now.running().map(|(_, it)| it.stable.view).filter(|view| *view > current).min()?;
    let known = replicas(now, |it| it.view >= view);
    let (replica, count) =
        (known.iter().next()?, count(now, CountKind::ViewChanges, &view.to_string(), known));
    now.count(facts![replica, view, count = capitalised(&in_words(known.len()))], count)
        .filter(|_| (known.len() > 1) == are_several)
}

/// The primary has sent its NewView, and no backup has accepted that yet.
fn is_starting(now: &Now) -> Option<Claim> {
    let (primary, view) = (current_primary(now), current_view(now));
    let has_entered = |it: &Persistent| it.new_view.as_ref().is_some_and(|it| it.view == view);
    let is_running = replicas(now, |it| it.view == view).contains(primary);
    now.claim(facts![primary, view])
        .filter(|_| is_running && replicas(now, has_entered) == primary.into())
}

/// The assignments of the current view that no honest replica has executed, with the lowest sequence number first.
fn open<'a>(now: &Now<'a>) -> Vec<&'a Assignment> {
    let executed = honest(now).map(|it| it.stable.last_executed()).max().unwrap_or_default();
    let view = current_view(now);
    let holders =
        now.running().filter(|(node, it)| now.cluster().is_honest(*node) || it.is_primary());
    let accepted = holders.flat_map(|(_, it)| it.stable.accepted());
    let mut open: Vec<_> =
        accepted.filter(|it| it.view == view && it.sequence > executed).collect();
    // A lying primary can give a request a second sequence number.
    open.retain(|open| honest(now).all(|it| !it.has_executed(&open.request)));
    let first = open.iter().map(|it| it.sequence).min();
    open.retain(|it| Some(it.sequence) == first);
    open
}

fn has_equivocated(now: &Now) -> Option<Claim> {
    let sequence = open(now).first()?.sequence;
    let view = current_view(now);
    let mut accepted =
        honest(now).filter_map(|it| it.stable.accepted_at(sequence)).filter(|it| it.view == view);
    let first = accepted.next()?;
    accepted.find(|it| *it != first)?;
    now.claim(facts![primary = current_primary(now)])
}

fn is_prepared(now: &Now) -> Option<Claim> {
    open(now).into_iter().find_map(|open| {
        let has_it = |it: &Persistent| {
            let prepared = it.log.get(&open.sequence).and_then(|slot| slot.prepared.as_ref());
            prepared.is_some_and(|it| it.assignment == *open)
        };
        let known = Some(replicas(now, has_it)).filter(|it| !it.is_empty())?;
        about(now, &open.request, CountKind::Prepares, known)
    })
}

fn is_accepted(now: &Now) -> Option<Claim> {
    let open = *open(now).last()?;
    let known = replicas(now, |it| it.accepted_at(open.sequence) == Some(open));
    about(now, &open.request, CountKind::Accepts, known)
}

fn is_down(now: &Now) -> Option<Claim> {
    let primary = current_primary(now);
    now.claim(facts![primary]).filter(|_| now.witness.node(primary).is_none())
}

fn is_unassigned(now: &Now) -> Option<Claim> {
    let mut waiting = honest(now).flat_map(|it| &it.pending);
    let request = waiting.find(|request| honest(now).all(|it| !it.has_executed(request)))?;
    now.claim(facts![request = Named(request, msg!("The request"), None)])
}

/// The last request that an honest replica has executed, unless a view has begun since.
fn is_executed(now: &Now) -> Option<Claim> {
    let stable = &honest(now).max_by_key(|it| it.stable.last_executed())?.stable;
    let sequence = stable.last_executed();
    let request = stable.executed_at(sequence).filter(|it| !it.is_internal())?;
    let view = stable.log.get(&sequence).and_then(|slot| slot.assignment()).map(|it| it.view);
    let known = replicas(now, |it| it.executed_at(sequence) == Some(request));
    about(now, request, CountKind::Executions, known)
        .filter(|_| view.is_none_or(|it| it >= current_view(now)))
}

fn has_primary(now: &Now) -> Option<Claim> {
    now.claim(facts![primary = current_primary(now), view = current_view(now)])
}
