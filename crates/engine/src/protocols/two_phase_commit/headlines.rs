//! The conditions of the headlines about the transaction, however its coordinator is built.

use super::coordinator::{Coordinator, Phase};
use super::host::{Host, coordinators, participants};
use super::participant::Participant;
use super::record::Decision;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::protocol::transaction::Status;
use crate::translation::msg;

/// The running participants that satisfy a condition.
fn running<P: Host>(now: &Moment<P>, holds: fn(&Participant) -> bool) -> NodeSet {
    let matching = now.running().filter(|(_, node)| node.participant().is_some_and(holds));
    matching.map(|(node, _)| node).collect()
}

/// The running nodes that are waiting for an fsync.
fn syncing<P: Host>(now: &Moment<P>) -> NodeSet {
    now.running().filter(|(_, node)| !node.unsynced().is_empty()).map(|(id, _)| id).collect()
}

/// The node that acts as the coordinator. If a stale leader does too, this is the newer one.
fn coordinator<P: Host>(now: &Moment<P>) -> Option<(NodeId, Coordinator)> {
    let acting = now.running().filter(|(_, node)| node.coordinator().is_some());
    let (id, node) = acting.max_by_key(|(_, node)| node.status().epoch)?;
    Some((id, node.unsynced().visible(node.coordinator()?)))
}

/// Every participant has reached this decision.
pub fn is_everywhere<P: Host>(now: &Moment<P>, decision: Decision) -> Option<Claim> {
    (participants(now.cluster()) - now.ghost.deciders(decision)).is_empty().then(Claim::default)
}

pub fn one_is_blocked<P: Host>(now: &Moment<P>) -> Option<Claim> {
    let node = running(now, |it| it.is_blocked);
    now.claim(facts![node]).filter(|_| node.len() == 1)
}

pub fn several_are_blocked<P: Host>(now: &Moment<P>) -> Option<Claim> {
    let blocked = running(now, |it| it.is_blocked).len();
    now.claim(facts![count = capitalised(&in_words(blocked))]).filter(|_| blocked > 1)
}

/// No node of the coordinator is running.
pub fn coordinator_is_down<P: Host>(now: &Moment<P>) -> Option<Claim> {
    let is_down = coordinators(now.cluster()).iter().all(|it| now.witness.node(it).is_none());
    is_down.then(Claim::default)
}

/// The yes votes that the coordinator has counted.
pub fn votes<P: Host>(now: &Moment<P>) -> Option<Count> {
    let (node, it) = coordinator(now).filter(|(_, it)| it.needed > 0)?;
    let all = participants(now.cluster()).len();
    let enough = match it.needed == all {
        true => msg!("All are needed to commit."),
        false => msg!("With the rule off, a majority commits."),
    };
    let cast = running(now, |it| it.status != Status::Working) - it.no - (syncing(now) - it.yes);
    let count = Count::toward_quorum("", it.yes, cast, (it.needed, all), enough);
    Some(Count { rejected: it.no, ..count }.of_kind(CountKind::YesVotes, node))
}

pub fn needs_votes<P: Host>(now: &Moment<P>) -> Option<Claim> {
    let (node, _) = coordinator(now).filter(|(_, it)| it.phase == Phase::Voting)?;
    let count = votes(now)?;
    now.count(facts![node, more = count.missing("yes vote")?], count)
}

/// The coordinator has made this decision. The votes stay in view, because they explain it.
pub fn has_decided<P: Host>(now: &Moment<P>, decision: Decision) -> Option<Claim> {
    let (node, _) = coordinator(now).filter(|(_, it)| it.decision() == Some(decision))?;
    Some(Claim { count: votes(now), ..now.claim(facts![node])? })
}

/// The coordinator is waiting for a record to become durable.
pub fn is_logging<P: Host>(now: &Moment<P>) -> Option<Claim> {
    let (node, it) = coordinator(now)?;
    let Phase::Logging(record) = it.phase else { return None };
    Some(Claim { count: votes(now), ..now.claim(facts![node, record = record.name()])? })
}

pub fn has_aborted_alone<P: Host>(now: &Moment<P>) -> Option<Claim> {
    let aborted = running(now, |it| it.status == Status::Aborted) - syncing(now);
    now.claim(facts![node = aborted.iter().next()?])
}
