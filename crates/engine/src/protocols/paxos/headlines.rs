//! The headlines, in order of priority.

use super::counts;
use super::message::Vote;
use super::node::{ACCEPTORS, LEARNERS, Paxos};
use super::phase::Phase;
use super::proposer::Proposer;
use super::quorums::{blocking_quorum, commit_quorum, election_quorum};
use crate::protocol::assertion::claims;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::{Fact, facts};
use crate::protocol::headline::*;
use crate::protocols::ballot::Ballot;
use crate::translation::msg;

pub const HEADLINES: &[Headline<Paxos>] = &[
    ("{value} is chosen and learned.", is_learned),
    ("{value} is chosen, but no node knows it.", is_unknown),
    ("{value} is chosen, but not all nodes know it.", is_partly_known),
    ("No quorum: too few acceptors are up.", too_few_acceptors),
    ("{proposer} must propose {value}.", adopts),
    ("{rival} preempts {proposer}.", overtakes),
    ("{proposer} proposes {value} in {n}.", proposes),
    ("{proposer} proposes {value} again.", is_repeated),
    ("{value} needs a new quorum.", is_accepted_anew),
    ("{value} is not chosen yet.", is_being_accepted),
    ("{proposer} retries with proposal {n}.", |now| prepares(now, true)),
    ("{proposer} asks for promises for {n}.", |now| prepares(now, false)),
    ("No value is chosen yet.", nothing_yet),
    ("No value has been proposed yet.", otherwise),
];

/// The proposals that are in progress.
fn proposals<'a>(now: &Present<'a, Paxos>) -> impl Iterator<Item = (Ballot, NodeId, &'a Proposer)> {
    now.running().filter_map(|(node, it)| {
        let proposer = it.proposer().filter(|proposer| proposer.promises().is_some())?;
        Some((proposer.n?, node, proposer))
    })
}

/// The proposal that the headline follows, which is the highest in progress. Once a value is
/// chosen, only a higher proposal that can reach a quorum is more interesting than that value.
fn current<'a>(now: &Present<'a, Paxos>) -> Option<(Ballot, NodeId, &'a Proposer)> {
    let Some(chosen) = now.ghost.highest_chosen() else {
        return proposals(now).max_by_key(|(n, ..)| *n);
    };
    let hopeful = proposals(now).filter(|(n, node, it)| *n > chosen && can_finish(now, *node, it));
    hopeful.max_by_key(|(n, ..)| *n)
}

/// True if a proposer is linked to enough running acceptors to finish its current phase.
fn can_finish(now: &Present<Paxos>, node: NodeId, proposer: &Proposer) -> bool {
    let is_linked =
        |other: &NodeId| !now.cuts.contains(&(node, *other)) && !now.cuts.contains(&(*other, node));
    let needed = match proposer.phase {
        Phase::Prepare(_) => election_quorum(now.cluster()),
        _ => commit_quorum(now.cluster()),
    };
    running_acceptors(now).iter().filter(is_linked).count() >= needed
}

fn running_acceptors(now: &Present<Paxos>) -> NodeSet {
    now.cluster().with_role(&ACCEPTORS).filter(|it| now.witness.node(*it).is_some()).collect()
}

/// The current proposal, if it is in Phase 2.
fn in_phase_2<'a>(now: &Present<'a, Paxos>) -> Option<(Vote, NodeId, &'a Proposer)> {
    let (n, node, proposer) = current(now)?;
    let Phase::Accept { value, .. } = &proposer.phase else { return None };
    Some((Vote { n, value: value.clone() }, node, proposer))
}

fn tallied(now: &Present<Paxos>, facts: &[Fact], count: Count) -> Option<HeadlineFacts> {
    Some(HeadlineFacts { count: Some(count), ..now.claim(facts)? })
}

fn too_few_acceptors(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let running = running_acceptors(now).len();

    // A proposer that has finished Phase 1 needs only a commit quorum.
    let cannot_prepare = running < election_quorum(now.cluster()) && in_phase_2(now).is_none();
    (cannot_prepare || running < commit_quorum(now.cluster())).then(HeadlineFacts::default)
}

/// The tally is that of a node that has learned the value, or else the observer's. A wipe can take
/// the quorum away, and then there is none.
fn is_chosen(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let chosen = now.ghost.first_chosen().filter(|_| current(now).is_none())?;
    let value = Named(&chosen.value, msg!("The value"), None);

    let learned = now.running().filter_map(|(me, node)| counts::learned(now, me, node)).last();
    let count = learned.unwrap_or_else(|| counts::acceptances(now, chosen));
    let count = Some(count).filter(|count| count.known.len() >= count.needed());
    Some(HeadlineFacts { count, ..now.claim(facts![value, command = chosen.value])? })
}

/// No running node knows that it is chosen.
fn is_unknown(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    now.running().all(|(_, node)| node.knows().is_none()).then_some(())?;
    asserting(is_chosen(now), claims![is chosen(command), not known()])
}

fn is_partly_known(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    asserting(is_chosen(now), claims![is chosen(command), is known()])
}

/// Every learner that runs has learned it.
fn is_learned(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let mut learners =
        now.cluster().with_role(&LEARNERS).filter_map(|it| now.witness.node(it)).peekable();
    learners.peek()?;
    learners.all(|learner| learner.knows().is_some()).then_some(())?;
    asserting(is_chosen(now), claims![is chosen(command), is known()])
}

/// So many acceptors have promised a higher number that the other proposer's value cannot be chosen.
fn overtakes(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let (n, rival, _) = current(now).filter(|(.., it)| matches!(it.phase, Phase::Prepare(_)))?;

    // A proposal that has been chosen has nothing to lose.
    let is_overtaken = |(lower, _, it): &(Ballot, NodeId, &Proposer)| {
        *lower < n && it.awaits(*lower) && now.ghost.highest_chosen() < Some(*lower)
    };
    let (_, proposer, _) = proposals(now).find(is_overtaken)?;

    let promises = now.disks(|disk| disk.acceptor().is_some_and(|it| it.promised >= Some(n)));
    (promises.len() >= blocking_quorum(now.cluster())).then_some(())?;
    tallied(now, facts![rival, proposer], counts::promises(now, rival, n))
}

/// A proposer has picked its value, and no acceptor has accepted it yet.
fn proposes(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let (proposal, proposer, _) = in_phase_2(now)?;
    now.ghost.voters(&proposal, now.cluster()).is_empty().then_some(())?;

    let Vote { n, value: command } = proposal;
    let value = Named(&command, msg!("the value"), None);
    let count = counts::promises(now, proposer, n).reached();
    let claim = tallied(now, facts![proposer, value, n, command], count);
    asserting(claim, claims![is proposed(n, command)])
}

/// That value is the highest that an acceptor reported, instead of the proposer's own.
fn adopts(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let (proposal, _, proposer) = in_phase_2(now)?;
    let reported = &proposer.promises()?.highest()?.value;
    let is_adopted = proposal.value == *reported && proposer.own.as_ref() != Some(reported);
    if is_adopted { proposes(now) } else { None }
}

/// The acceptors are accepting a value that has been chosen under a lower number.
fn is_repeated(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let (proposal, proposer, _) = in_phase_2(now).filter(|it| now.ghost.is_chosen(&it.0.value))?;
    let value = Named(&proposal.value, msg!("the value"), None);
    let facts = facts![proposer, value, n = proposal.n, command = proposal.value];
    let claim = tallied(now, facts, counts::acceptances(now, &proposal));
    asserting(claim, claims![is proposed(n, command)])
}

fn is_being_accepted(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let (proposal, ..) = in_phase_2(now)?;
    let value = Named(&proposal.value, msg!("The value"), None);
    let count = counts::acceptances(now, &proposal);
    let claim = tallied(now, facts![value, command = proposal.value], count);
    asserting(claim, claims![not chosen(command)])
}

/// An acceptor has accepted the same value under a lower number, which does not count.
fn is_accepted_anew(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let (proposal, ..) = in_phase_2(now)?;
    let is_older = |vote: &Vote| vote.n < proposal.n && vote.value == proposal.value;
    let older =
        now.disks(|disk| disk.acceptor().and_then(|it| it.accepted.as_ref()).is_some_and(is_older));
    if older.is_empty() { None } else { is_being_accepted(now) }
}

fn prepares(now: &Present<Paxos>, is_retry: bool) -> Option<HeadlineFacts> {
    let (n, proposer, _) = current(now).filter(|(.., it)| (it.failures > 0) == is_retry)?;
    tallied(now, facts![proposer, n], counts::promises(now, proposer, n))
}

fn nothing_yet(now: &Present<Paxos>) -> Option<HeadlineFacts> {
    let begun =
        now.disks(|disk| disk.number().or(disk.acceptor().and_then(|it| it.promised)).is_some());
    let claim = (!begun.is_empty() || now.ghost.has_proposed_values()).then(HeadlineFacts::default);
    asserting(claim, claims![not chosen()])
}
