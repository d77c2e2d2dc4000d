//! The tallies: a replica's votes for a request, its ViewChanges, and a client's replies.

use super::certificate::{Assignment, Phase, faults, primary, safe_quorum};
use super::headlines::{open, wanted_view};
use super::node::Pbft;
use super::rules::MATCHING_VOTES;
use crate::protocol::cluster::NodeSet;
use crate::protocol::command::{Command, Replies};
use crate::protocol::headline::{Checklist, Count, CountKind, Named, Present};
use crate::protocol::inspect::Signatures;
use crate::translation::{msg, tr};

type Now<'a> = Present<'a, Pbft>;

const REQUEST: &[&str] =
    &[msg!("Request"), msg!("Pre-prepare"), msg!("Prepare"), msg!("Commit"), msg!("Reply")];
const VIEW_CHANGE: &[&str] =
    &[msg!("Suspect the primary"), msg!("Collect ViewChanges"), msg!("Send NewView")];

/// What each running replica is counting, so that the tally can follow the selected one.
pub fn all(now: &Now) -> Vec<Count> {
    let view = wanted_view(now);
    let last_executed = now.running().map(|(_, it)| it.stable.last_executed()).max();
    let sequence = open(now).first().map(|it| it.sequence).or(last_executed).unwrap_or_default();

    let count = |replica: &Pbft| match view.filter(|view| replica.stable.view >= *view) {
        Some(view) => Some(view_changes(now, replica, view)),
        None => progress(now, replica, sequence),
    };
    now.running().filter_map(|(_, replica)| count(replica)).collect()
}

/// A replica's count for a sequence number: its Prepares, until it has prepared the request and
/// has another replica's Commit.
pub fn progress(now: &Now, replica: &Pbft, sequence: u64) -> Option<Count> {
    let prepares = replica.votes_for(Phase::Prepare, sequence, now);
    let is_prepared = prepares.is_some_and(|it| it.is_complete);
    let commits = replica.votes_for(Phase::Commit, sequence, now);
    let is_committing =
        commits.is_some_and(|it| it.is_complete || (is_prepared && it.signers.len() > 1));

    votes(now, replica, if is_committing { Phase::Commit } else { Phase::Prepare }, sequence)
}

/// A replica's votes in one phase. Those that came after its certificate was complete are late.
pub fn votes(now: &Now, replica: &Pbft, phase: Phase, sequence: u64) -> Option<Count> {
    let signatures = replica.votes_for(phase, sequence, now)?;
    let assignment = replica.stable.log.get(&sequence)?.assignment()?;
    let what = Named(&assignment.request, msg!("the request"), None).to_string();

    let (kind, label, current) = match phase {
        Phase::Prepare if !now.witness.enforces(&MATCHING_VOTES) => {
            (CountKind::Accepts, tr!("signatures, unchecked").to_string(), 2)
        }
        Phase::Prepare => (CountKind::Accepts, tr!("nodes that say {what}", what), 2),
        Phase::Commit => (CountKind::Prepares, tr!("Commits for {what}", what), 3),
    };
    let is_alone = replica.is_primary() && signatures.signers.len() == 1 && !signatures.is_complete;
    let current = if is_alone && phase == Phase::Prepare { 1 } else { current };
    let node = now.cluster().name(replica.me);
    let title = match assignment.request.to_string().len() > what.len() {
        true => tr!("Number {sequence}, at {node}", sequence, node),
        false => tr!("The request {what}, at {node}", what, node),
    };

    let count = of(now, &what, signatures, tr!("It waits for its own fsync."));
    let count = Count { late: late(replica, phase, assignment) - count.known, ..count };
    let count = count.of_kind(kind, replica.me).of_entry(sequence).with_label(label);
    Some(count.with_checklist(Checklist::new(title, REQUEST, current)))
}

fn late(replica: &Pbft, phase: Phase, assignment: &Assignment) -> NodeSet {
    let votes = replica.votes.get(&assignment.sequence).into_iter().flatten();
    let mut matching = votes.filter(|it| it.phase == phase && it.assignment == *assignment);
    matching.next().map_or(NodeSet::EMPTY, |it| it.signers)
}

/// A replica's ViewChanges for a view.
pub fn view_changes(now: &Now, replica: &Pbft, view: u64) -> Count {
    let signatures = replica.view_changes_for(view, now);
    let primary = now.cluster().name(primary(view, now.cluster()));
    let obstacle = tr!("Only {primary} can start the view.", primary);

    let current = if signatures.is_complete { 2 } else { 1 };
    let title = tr!("The change to view {view}", view);
    of(now, &view.to_string(), signatures, &obstacle)
        .of_kind(CountKind::ViewChanges, replica.me)
        .with_label(tr!("ViewChanges for view {view}", view))
        .with_checklist(Checklist::new(title, VIEW_CHANGE, current))
}

/// The count of a certificate. The `obstacle` says why one with enough signatures is not complete.
fn of(now: &Now, what: &str, signatures: Signatures, obstacle: &str) -> Count {
    let Signatures { signers, dissenters, needed, is_complete, .. } = signatures;
    let cluster = now.cluster();
    let enough = if needed < safe_quorum(cluster) {
        msg!("{n} needed, with the rule off.")
    } else if needed == 2 * faults(cluster) + 1 {
        msg!("{n} needed (2f + 1).")
    } else if needed > 2 * faults(cluster) + 1 {
        msg!("{n} needed (2f + 1 is too few).")
    } else {
        msg!("{n} needed.")
    };

    let count = Count::toward_quorum(what, signers, signers, (needed, cluster.size()), enough);
    let count = Count { rejected: dissenters, ..count };
    match is_complete {
        true => count.reached(),
        false if signers.len() < needed => count,
        false => Count { enough: obstacle.to_string(), has_no_threshold: true, ..count },
    }
}

/// The replies that a request's client has counted, unless it has none or has moved on.
pub fn replies_to<'a>(now: &Now<'a>, request: &Command) -> Option<&'a Replies> {
    now.witness.replies().iter().find(|it| Some(it.call) == request.call())
}

/// A client's matching replies.
pub fn replies(now: &Now, replies: &Replies) -> Count {
    let &Replies { call, matching, differing, needed, .. } = replies;
    let enough = match needed > faults(now.cluster()) {
        true => msg!("{n} needed (f + 1)."),
        false => msg!("{n} needed, with the rule off."),
    };
    let count =
        Count::toward_quorum("", matching, matching, (needed, now.cluster().size()), enough);

    let client = call.client;
    let current = if matching.len() < needed { REQUEST.len() - 1 } else { REQUEST.len() };
    let checklist = Checklist::new(tr!("{client}'s request", client), REQUEST, current);
    Count { kind: CountKind::Executions, client: Some(client), rejected: differing, ..count }
        .with_label(tr!("matching replies").to_string())
        .with_checklist(checklist)
}
