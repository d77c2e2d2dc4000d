//! The tallies: the promises at a proposer, the true acceptances of a proposal, and the Accepted
//! messages at a node that learns. Each names its proposal number as the thing that it counts.

use super::message::Vote;
use super::node::{ACCEPTORS, Paxos};
use super::phase::Phase;
use super::quorums::{commit_quorum, election_quorum};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::headline::{Checklist, Count, CountKind, Present};
use crate::protocols::ballot::Ballot;
use crate::translation::{msg, tr};

const PHASES: &[&str] =
    &[msg!("Prepare"), msg!("Promise"), msg!("Pick the value"), msg!("Accept"), msg!("Accepted")];

/// The counts of every node that has learned a value, and of every proposer's latest proposal.
pub fn all(now: &Present<Paxos>) -> Vec<Count> {
    let mut counts: Vec<Count> = now.running().flat_map(|(me, it)| learned(now, me, it)).collect();

    for me in now.cluster().nodes() {
        let disk = now.witness.node(me).map_or(now.witness.disk(me), |node| &node.stable);
        let Some(n) = disk.number() else { continue };
        counts.push(promises(now, me, n));

        counts.push(match now.ghost.values_of(n).next() {
            Some(value) => acceptances(now, &Vote { n, value: value.clone() }),
            // A lesson may ask for the acceptances while the proposal is still in Phase 1.
            None => Count { checklist: None, ..observed(now, n, NodeSet::EMPTY) },
        });
    }
    counts
}

fn size(now: &Present<Paxos>) -> usize {
    now.cluster().with_role(&ACCEPTORS).count()
}

fn checklist(number: &str, phase: usize) -> Checklist {
    Checklist::new(tr!("Proposal {number}", number), PHASES, phase)
}

/// The promises that a proposer has counted for a number. The ghost remembers them after the
/// proposer has moved on.
pub fn promises(now: &Present<Paxos>, me: NodeId, n: Ballot) -> Count {
    let proposer = now.witness.node(me).and_then(Paxos::proposer);
    let known = match proposer.and_then(|it| it.promises()) {
        Some(promises) => promises.who(),
        None => now.ghost.counted_promises(n),
    };
    let given = now.disks(|disk| disk.acceptor().is_some_and(|it| it.promised == Some(n)));

    let has_value = now.ghost.values_of(n).next().is_some();
    let phase = if has_value { 2 } else { usize::from(!(known | given).is_empty()) };

    let number = n.shown(now.cluster());
    let quorum = (election_quorum(now.cluster()), size(now));
    Count::toward_quorum(&number, known, given, quorum, msg!("{n} needed to start Phase 2."))
        .of_kind(CountKind::Promises, me)
        .with_label(tr!("promises for {number}", number))
        .with_checklist(checklist(&number, phase))
}

/// The acceptors that have persisted a proposal. Its value is chosen exactly when they are a quorum.
pub fn acceptances(now: &Present<Paxos>, proposal: &Vote) -> Count {
    observed(now, proposal.n, now.ghost.voters(proposal, now.cluster()))
}

fn observed(now: &Present<Paxos>, n: Ballot, voters: NodeSet) -> Count {
    Count { is_observed: true, owner: n.proposer(), ..toward_choice(now, n, voters, voters, 3) }
}

/// The Accepted messages for a proposal that a node has received.
pub fn replies(now: &Present<Paxos>, me: NodeId, proposal: &Vote, known: NodeSet) -> Count {
    let voters = now.ghost.voters(proposal, now.cluster());
    toward_choice(now, proposal.n, known, voters, 4).of_kind(CountKind::Accepts, me)
}

/// The replies from which a node has learned a value, if it has.
pub fn learned(now: &Present<Paxos>, me: NodeId, node: &Paxos) -> Option<Count> {
    if let Some(learner) = node.learner()
        && let Some(proposal) = &learner.learned
    {
        return Some(replies(now, me, proposal, learner.accepts.acceptors(proposal)).reached());
    }

    let proposer = node.proposer()?;
    let Phase::Done { value, accepts } = &proposer.phase else { return None };
    let proposal = Vote { n: proposer.n?, value: value.clone() };
    Some(replies(now, me, &proposal, *accepts).reached())
}

/// A count of acceptors that ends this phase of the checklist once it is a quorum.
fn toward_choice(
    now: &Present<Paxos>,
    n: Ballot,
    known: NodeSet,
    voters: NodeSet,
    phase: usize,
) -> Count {
    let number = n.shown(now.cluster());
    let needed = commit_quorum(now.cluster());
    let enough = msg!("{n} needed to choose a value.");

    let count = Count::toward_quorum(&number, known, voters, (needed, size(now)), enough)
        .with_label(tr!("acceptances of {number}", number))
        .with_checklist(checklist(&number, phase + usize::from(known.len() >= needed)));
    Count { kind: CountKind::Accepts, ..count }
}
