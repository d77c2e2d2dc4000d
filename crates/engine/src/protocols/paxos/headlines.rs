//! The headlines, in order of priority.

use super::message::Vote;
use super::node::{ACCEPTORS, LEARNERS, Paxos};
use super::phase::Phase;
use super::proposer::Proposer;
use super::quorums::{blocking_quorum, commit_quorum, election_quorum};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::headline::*;
use crate::protocols::ballot::Ballot;
use crate::translation::msg;

pub const HEADLINES: &[Headline<Paxos>] = &[
    ("{value} is chosen and learned.", is_learned),
    ("{value} is chosen, but no node knows it.", is_unknown),
    ("{value} is chosen, but not all nodes know it.", is_chosen),
    ("No quorum: too few acceptors are up.", too_few_acceptors),
    ("{proposer} must propose {value}.", adopts),
    ("{rival} preempts {proposer}.", overtakes),
    ("{value} needs a new quorum.", is_accepted_anew),
    ("{value} needs {acceptors}.", is_on_its_way),
    ("{proposer} needs {promises}.", needs_promises),
    ("No value is chosen yet.", nothing_yet),
    ("No value has been proposed yet.", otherwise),
];

/// The proposals that are in progress.
fn proposals<'a>(now: &Moment<'a, Paxos>) -> impl Iterator<Item = (Ballot, NodeId, &'a Proposer)> {
    now.running().filter_map(|(node, it)| {
        let proposer = it.proposer().filter(|proposer| proposer.promises().is_some())?;
        Some((proposer.n?, node, proposer))
    })
}

/// The proposal with the highest number.
fn highest<'a>(now: &Moment<'a, Paxos>) -> Option<(Ballot, NodeId, &'a Proposer)> {
    proposals(now).max_by_key(|(n, ..)| *n)
}

/// The acceptors whose durable state matches a predicate.
fn acceptors(
    now: &Moment<Paxos>,
    holds: impl Fn(Option<Ballot>, Option<&Vote>) -> bool,
) -> NodeSet {
    now.disks(|disk| disk.acceptor().is_some_and(|it| holds(it.promised, it.accepted.as_ref())))
}

/// The acceptors that have accepted the proposal with this number.
fn accepts(now: &Moment<Paxos>, n: Ballot) -> NodeSet {
    acceptors(now, |_, accepted| accepted.is_some_and(|vote| vote.n == n))
}

fn size(now: &Moment<Paxos>) -> usize {
    now.cluster().with_role(&ACCEPTORS).count()
}

fn too_few_acceptors(now: &Moment<Paxos>) -> Option<Claim> {
    let running = now.running().filter(|(_, node)| node.acceptor().is_some()).count();
    // A proposer that has finished Phase 1 needs only a commit quorum.
    let is_in_phase_2 =
        highest(now).is_some_and(|(.., it)| matches!(it.phase, Phase::Accept { .. }));
    let cannot_prepare = running < election_quorum(now.cluster()) && !is_in_phase_2;
    (cannot_prepare || running < commit_quorum(now.cluster())).then(Claim::default)
}

fn is_chosen(now: &Moment<Paxos>) -> Option<Claim> {
    let value = &now.ghost.first_chosen()?.value;
    let has = |vote: &Vote| vote.value == *value;
    let accepted = acceptors(now, |_, accepted| accepted.is_some_and(has));
    let count = Count::toward_quorum(
        &Named(value, msg!("the value"), None).to_string(),
        accepted,
        accepted,
        (commit_quorum(now.cluster()), size(now)),
        msg!("{n} needed to choose a value."),
    );
    let count = Count { kind: CountKind::Accepts, ..count };
    now.count(facts![value = Named(value, msg!("The value"), None)], count).filter(is_held)
}

/// No running node knows that it is chosen.
fn is_unknown(now: &Moment<Paxos>) -> Option<Claim> {
    is_chosen(now).filter(|_| now.running().all(|(_, node)| node.knows().is_none()))
}

/// Every learner that runs has learned it.
fn is_learned(now: &Moment<Paxos>) -> Option<Claim> {
    let mut learners =
        now.cluster().with_role(&LEARNERS).filter_map(|it| now.witness.node(it)).peekable();
    learners.peek()?;
    let all_know = learners.all(|learner| learner.knows().is_some());
    is_chosen(now).filter(|_| all_know)
}

/// So many acceptors have promised a higher number that the other proposer's value cannot be chosen.
fn overtakes(now: &Moment<Paxos>) -> Option<Claim> {
    let (n, rival, _) = highest(now)?;
    let is_overtaken = |it: &Proposer| it.n < Some(n) && matches!(it.phase, Phase::Accept { .. });
    let (_, proposer, _) = proposals(now).find(|(_, _, it)| is_overtaken(it))?;
    let promises = acceptors(now, |promised, _| promised >= Some(n));
    if promises.len() >= blocking_quorum(now.cluster()) && accepts(now, n).is_empty() {
        now.claim(facts![rival, proposer])
    } else {
        None
    }
}

/// A proposer has adopted a value that an acceptor reported, instead of its own.
fn adopts(now: &Moment<Paxos>) -> Option<Claim> {
    let (n, proposer, it) = highest(now)?;
    let Phase::Accept { value, .. } = &it.phase else { return None };
    if !accepts(now, n).is_empty() || it.own.as_ref().is_none_or(|own| own == value) {
        return None;
    }
    now.claim(facts![proposer, value = Named(value, msg!("the value"), None)])
}

/// The value that is to be accepted, and the acceptors that have accepted it under the number of its proposal.
fn is_on_its_way(now: &Moment<Paxos>) -> Option<Claim> {
    let (n, _, it) = highest(now)?;
    let Phase::Accept { value, .. } = &it.phase else { return None };
    let accepted = accepts(now, n);
    let count = Count::toward_quorum(
        &Named(value, msg!("the value"), None).to_string(),
        accepted,
        accepted,
        (commit_quorum(now.cluster()), size(now)),
        msg!("{n} needed to choose a value."),
    );
    let count = Count { kind: CountKind::Accepts, ..count };
    let acceptors = count.missing("acceptor")?;
    now.count(facts![value = Named(value, msg!("The value"), None), acceptors], count)
}

/// An acceptor has accepted the same value under a lower number, which does not count.
fn is_accepted_anew(now: &Moment<Paxos>) -> Option<Claim> {
    let (n, _, it) = highest(now)?;
    let Phase::Accept { value, .. } = &it.phase else { return None };
    let is_older = |vote: &Vote| vote.n < n && vote.value == *value;
    let older = acceptors(now, |_, accepted| accepted.is_some_and(is_older));
    if older.is_empty() { None } else { is_on_its_way(now) }
}

fn needs_promises(now: &Moment<Paxos>) -> Option<Claim> {
    let (n, proposer, it) = highest(now)?;
    let heard = it.promises()?.who();
    let given = acceptors(now, |promised, _| promised == it.n);
    let count = Count::toward_quorum(
        &n.shown(now.cluster()),
        heard,
        given,
        (election_quorum(now.cluster()), size(now)),
        msg!("{n} needed to start Phase 2."),
    );
    let promises = count.missing("promise")?;
    now.count(facts![proposer, promises], count.of_kind(CountKind::Promises, proposer))
}

fn nothing_yet(now: &Moment<Paxos>) -> Option<Claim> {
    let begun =
        now.disks(|disk| disk.number().or(disk.acceptor().and_then(|it| it.promised)).is_some());
    (!begun.is_empty()).then(Claim::default)
}
