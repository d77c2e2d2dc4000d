//! The conditions of the headlines about the transaction, however its coordinator is built.

use super::coordinator::{Coordinator, Phase};
use super::host::{Host, coordinators, participants};
use super::participant::Participant;
use super::record::{Decision, Record};
use crate::protocol::assertion::claims;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::protocol::transaction::Status;
use crate::translation::{msg, tr};

const PHASES: &[&str] =
    &[msg!("Send Prepare"), msg!("Collect votes"), msg!("Log the decision"), msg!("Announce it")];

/// The running participants that satisfy a condition.
pub fn running<P: Host>(now: &Present<P>, holds: impl Fn(&Participant) -> bool) -> NodeSet {
    let matching = now.running().filter(|(_, node)| node.participant().is_some_and(&holds));
    matching.map(|(node, _)| node).collect()
}

/// The running nodes that are waiting for an fsync.
fn syncing<P: Host>(now: &Present<P>) -> NodeSet {
    now.running().filter(|(_, node)| !node.unsynced().is_empty()).map(|(id, _)| id).collect()
}

/// The node that acts as the coordinator. If a stale leader does too, this is the newer one.
pub fn coordinator<P: Host>(now: &Present<P>) -> Option<(NodeId, Coordinator)> {
    let acting = now.running().filter(|(_, node)| node.coordinator().is_some());
    let (id, node) = acting.max_by_key(|(_, node)| node.status().epoch)?;
    Some((id, node.unsynced().visible(node.coordinator()?)))
}

/// Every participant has reached this decision.
pub fn is_everywhere<P: Host>(now: &Present<P>, decision: Decision) -> Option<HeadlineFacts> {
    let all = participants(now.cluster());

    // Under presumed abort, a restart can make a participant that has aborted uncertain again.
    let decided = now.ghost.deciders(decision) - running(now, |it| it.decision() != Some(decision));
    if !(all - decided).is_empty() {
        return None;
    }

    // The votes explain the outcome, unless the client or a recovery has overruled them.
    let explains = |it: &Count| (it.known.len() >= it.needed()) == (decision == Decision::Commit);
    let asserts = match decision {
        Decision::Commit => claims![is committed(all)],
        Decision::Abort => claims![is decided(all, abort)],
    };
    Some(HeadlineFacts { count: votes(now).filter(explains), asserts, ..now.claim(facts![all])? })
}

pub fn one_is_blocked<P: Host>(now: &Present<P>) -> Option<HeadlineFacts> {
    let node = running(now, |it| it.is_blocked);
    asserting(now.claim(facts![node]).filter(|_| node.len() == 1), claims![is blocked(node)])
}

pub fn several_are_blocked<P: Host>(now: &Present<P>) -> Option<HeadlineFacts> {
    let nodes = running(now, |it| it.is_blocked);
    let claim = now.claim(facts![count = capitalised(&in_words(nodes.len())), nodes]);
    asserting(claim.filter(|_| nodes.len() > 1), claims![is blocked(nodes)])
}

/// No node of the coordinator is running.
pub fn coordinator_is_down<P: Host>(now: &Present<P>) -> Option<HeadlineFacts> {
    let is_down = coordinators(now.cluster()).iter().all(|it| now.witness.node(it).is_none());
    is_down.then(HeadlineFacts::default)
}

/// The yes votes that the acting coordinator has counted.
pub fn votes<P: Host>(now: &Present<P>) -> Option<Count> {
    votes_at(now, coordinator(now)?.0)
}

/// The yes votes that a node has counted, if it has asked for them since it became the coordinator.
pub fn votes_at<P: Host>(now: &Present<P>, node: NodeId) -> Option<Count> {
    let host = now.witness.node(node)?;
    let it = host.unsynced().visible(host.coordinator().filter(|it| it.needed > 0)?);
    let all = participants(now.cluster()).len();
    let enough = match it.needed == all {
        true => msg!("All are needed to commit."),
        false => msg!("With the rule off, a majority commits."),
    };
    let cast = running(now, |it| it.status != Status::Working) - it.no - (syncing(now) - it.yes);
    let count = Count::toward_quorum("", it.yes, cast, (it.needed, all), enough);

    let count = Count { rejected: it.no, ..count }.of_kind(CountKind::YesVotes, node);
    Some(count.with_label(tr!("yes votes").to_string()).with_checklist(checklist(it.phase)))
}

/// The phases of the transaction, at a coordinator.
pub fn checklist(phase: Phase) -> Checklist {
    let current = match phase {
        Phase::Idle | Phase::Logging(Record::Start) => 0,
        Phase::Voting => 1,
        Phase::Logging(_) => 2,
        Phase::Decided(_) => 3,
        Phase::Ended(_) => PHASES.len(),
    };
    Checklist::new(tr!("The transaction").to_string(), PHASES, current)
}

pub fn awaits_votes<P: Host>(now: &Present<P>) -> Option<HeadlineFacts> {
    let (node, _) = coordinator(now).filter(|(_, it)| it.phase == Phase::Voting)?;
    Some(HeadlineFacts { count: votes(now), ..now.claim(facts![node])? })
}

/// The coordinator has made this decision. The votes stay in view, because they explain it.
pub fn has_decided<P: Host>(now: &Present<P>, decision: Decision) -> Option<HeadlineFacts> {
    let (node, _) = coordinator(now).filter(|(_, it)| it.decision() == Some(decision))?;
    let claim = HeadlineFacts { count: votes(now), ..now.claim(facts![node, decision])? };
    asserting(Some(claim), claims![is decided(node, decision)])
}

/// The coordinator is waiting for a record to become durable.
pub fn is_logging<P: Host>(now: &Present<P>) -> Option<HeadlineFacts> {
    let (node, it) = coordinator(now)?;
    let Phase::Logging(record) = it.phase else { return None };
    Some(HeadlineFacts { count: votes(now), ..now.claim(facts![node, record = record.name()])? })
}

pub fn has_aborted_alone<P: Host>(now: &Present<P>) -> Option<HeadlineFacts> {
    let aborted = running(now, |it| it.status == Status::Aborted) - syncing(now);
    let node = aborted.iter().next()?;
    asserting(now.claim(facts![node]), claims![is decided(node, abort)])
}

/// The coordinator has no record of the transaction. After a wipe, the participants may have one.
pub fn is_idle<P: Host>(now: &Present<P>) -> Option<HeadlineFacts> {
    now.claim(facts![node = coordinator(now)?.0])
}
