//! What Paxos waits for: promises and acceptances at a proposer, and the news at a learner.

use super::counts;
use super::message::{PaxosMessage, Vote};
use super::node::{ACCEPTORS, Paxos};
use super::phase::Phase;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::headline::{Count, CountKind, Present};
use crate::protocol::waiting::{Purpose, Round, RoundPart, Task};
use crate::protocols::ballot::Ballot;
use crate::translation::msg;

const CHOOSING: Task = Task::new(msg!("No value is chosen yet."), msg!("A value is then chosen."));
const LEARNING: Task = Task::new(
    msg!("A value is chosen, but not every learner knows it."),
    msg!("Every running learner then learns the value."),
);

pub fn task(now: &Present<Paxos>) -> Option<Task> {
    match now.ghost.first_chosen() {
        None => Some(CHOOSING),
        Some(_) => now.running().any(|(_, node)| has_to_learn(node)).then_some(LEARNING),
    }
}

fn has_to_learn(node: &Paxos) -> bool {
    node.learner().is_some() && node.knows().is_none()
}

pub fn all(now: &Present<Paxos>) -> Vec<Round> {
    let round = |(me, node)| match now.ghost.highest_chosen() {
        None => proposing(now, me, node),
        Some(n) => learning(now, me, node, n),
    };
    let abandoned = now.cluster().nodes().filter_map(|me| abandoned(now, me));
    now.running().filter_map(round).chain(abandoned).collect()
}

/// The last proposal of a proposer that is down. Its count was lost in the crash.
fn abandoned(now: &Present<Paxos>, me: NodeId) -> Option<Round> {
    let is_abandoned = now.witness.node(me).is_none() && now.ghost.first_chosen().is_none();
    let n = now.witness.disk(me).number().filter(|_| is_abandoned)?;
    let count = match now.ghost.values_of(n).next() {
        Some(value) => counts::replies(now, me, &Vote { n, value: value.clone() }, NodeSet::EMPTY),
        None => Count { known: NodeSet::EMPTY, ..counts::promises(now, me, n) },
    };
    Some(round(now, n, count).with_silence(msg!("{counter} has no record of a reply from {node}.")))
}

fn proposing(now: &Present<Paxos>, me: NodeId, node: &Paxos) -> Option<Round> {
    let proposer = node.proposer()?;
    let n = proposer.n?;
    let count = match &proposer.phase {
        Phase::Prepare(_) => counts::promises(now, me, n),
        Phase::Accept { value, accepts, .. } => {
            counts::replies(now, me, &Vote { n, value: value.clone() }, *accepts)
        }
        Phase::Idle | Phase::Done { .. } => return None,
    };
    Some(round(now, n, count))
}

fn learning(now: &Present<Paxos>, me: NodeId, node: &Paxos, n: Ballot) -> Option<Round> {
    let learner = node.learner().filter(|_| has_to_learn(node))?;
    let proposal = Vote { n, value: now.ghost.values_of(n).next()?.clone() };
    let count = counts::replies(now, me, &proposal, learner.accepts.acceptors(&proposal));

    let mut round = round(now, n, count).with_silence(msg!("{node}'s Accepted is missing."));
    // A learner counts for every proposer, and two of them can use the same round number.
    round.attempt = (round.attempt << u8::BITS) | u64::from(n.node.0);
    Some(round.with_early_messages())
}

fn round(now: &Present<Paxos>, n: Ballot, count: Count) -> Round {
    let is_phase_1 = count.kind == CountKind::Promises;
    let part = move |message: &PaxosMessage| match message {
        _ if message.n() != n => None,
        PaxosMessage::Prepare { .. } => is_phase_1.then_some(RoundPart::Request),
        PaxosMessage::Promise { .. } => is_phase_1.then_some(RoundPart::Reply),
        PaxosMessage::Accept { .. } => (!is_phase_1).then_some(RoundPart::Request),
        PaxosMessage::Accepted { .. } => (!is_phase_1).then_some(RoundPart::Reply),
        PaxosMessage::Nack { .. } => Some(RoundPart::Rejection),
    };
    let acceptors = now.cluster().with_role(&ACCEPTORS).collect();
    Round::new(Purpose::Task, n.epoch().number, count, acceptors, part)
}
