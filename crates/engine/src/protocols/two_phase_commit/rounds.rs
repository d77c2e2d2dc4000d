//! What the transaction waits for: votes and acknowledgments at the coordinator, or the decision at a participant.

use super::coordinator::Phase;
use super::headlines::{coordinator, votes_at};
use super::host::{Host, participants};
use super::message::CommitMessage;
use super::rules::{NO_ABORT_AFTER_YES, RESEND_DECISION};
use crate::protocol::cluster::NodeId;
use crate::protocol::headline::{Count, CountKind, Present};
use crate::protocol::transaction::Status;
use crate::protocol::waiting::{Purpose, Round, RoundPart, Task};
use crate::translation::{msg, tr};

const DECIDING: Task = Task::new(
    msg!("A participant still holds its lock for the transaction."),
    msg!("Every running participant then commits or aborts."),
);
const ENDING: Task = Task::new(
    msg!("The coordinator is waiting for acknowledgments."),
    msg!("The coordinator then stops resending its decision."),
);

pub fn task<P: Host>(now: &Present<P>) -> Option<Task> {
    let mut all = now.running().filter_map(|(_, node)| node.participant());
    all.any(|it| it.status.holds_lock())
        .then_some(DECIDING)
        .or_else(|| acknowledgments(now).map(|_| ENDING))
}

pub fn all<P: Host>(now: &Present<P>) -> Vec<Round> {
    if task(now) == Some(ENDING) {
        return Vec::from_iter(acknowledgments(now));
    }

    let is_uncertain = |it: &P| it.participant().is_some_and(|it| it.status == Status::Prepared);
    let uncertain = now.running().filter(|(_, node)| is_uncertain(node));
    votes(now).into_iter().chain(uncertain.map(|(node, _)| decision(now, node))).collect()
}

fn votes<P: Host>(now: &Present<P>) -> Option<Round> {
    let (node, _) = coordinator(now).filter(|(_, it)| it.phase == Phase::Voting)?;
    let part = |message: &CommitMessage| match message {
        CommitMessage::Prepare => Some(RoundPart::Request),
        CommitMessage::Vote { is_yes } => Some(RoundPart::reply(*is_yes)),
        _ => None,
    };
    Some(Round::new(Purpose::Task, 0, votes_at(now, node)?, participants(now.cluster()), part))
}

fn acknowledgments<P: Host>(now: &Present<P>) -> Option<Round> {
    let (node, it) = coordinator(now).filter(|(_, it)| matches!(it.phase, Phase::Decided(_)))?;
    let part = |message: &CommitMessage| match message {
        CommitMessage::Decided(_) => Some(RoundPart::Request),
        CommitMessage::Ack => Some(RoundPart::Reply),
        _ => None,
    };

    // A participant that voted no has aborted already, and owes no acknowledgment.
    let awaited = participants(now.cluster()) - it.no;
    let acks = it.acks & awaited;
    let count =
        Count::toward_quorum("", acks, acks, (awaited.len(), awaited.len()), msg!("{n} needed."))
            .of_kind(CountKind::Acknowledgments, node)
            .with_label(tr!("acknowledgments").to_string());

    let says =
        tr!("The coordinator resends its decision until every participant has acknowledged it.");
    let round =
        Round::new(Purpose::Task, 0, count, awaited, part).with_obstacle(&RESEND_DECISION, says);
    Some(round.with_silence(msg!("{node}'s Ack is missing.")).with_early_messages())
}

/// Any one node that knows the decision can end a participant's wait.
fn decision<P: Host>(now: &Present<P>, me: NodeId) -> Round {
    let part = |message: &CommitMessage| match message {
        CommitMessage::DecisionRequest => Some(RoundPart::Request),
        CommitMessage::Decided(_) => Some(RoundPart::Reply),
        _ => None,
    };
    let others = now.cluster().founders() - me.into();
    let count = Count { of: others.len(), quorum: Some(1), ..Count::default() };

    let node = now.cluster().name(me);
    let says = tr!("{node} is prepared, so it must wait for the decision.", node);
    Round::new(Purpose::Task, 0, count.of_kind(CountKind::Replies, me), others, part)
        .with_obstacle(&NO_ABORT_AFTER_YES, &says)
        .with_silence(msg!("No decision has come from {node}."))
}
