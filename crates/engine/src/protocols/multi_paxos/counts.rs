//! The tallies: the promises at a candidate, the true acceptances in a slot, and the Accepted
//! messages at a leader.

use super::node::{MultiPaxos, Role};
use super::slots::Decree;
use crate::protocol::cluster::NodeSet;
use crate::protocol::headline::{Checklist, Count, CountKind, Named, Present};
use crate::protocols::ballot::Ballot;
use crate::translation::{msg, tr};

const ELECTION: &[&str] = &[msg!("Time out"), msg!("Prepare"), msg!("Promise"), msg!("Lead")];
const WRITE: &[&str] =
    &[msg!("Propose"), msg!("Accept"), msg!("Learn"), msg!("Tell the followers")];

/// The counts of every candidate and leader. A leader's are about its last slot.
pub fn all(now: &Present<MultiPaxos>) -> Vec<Count> {
    let last_slot = |node: &MultiPaxos| match &node.role {
        Role::Leader(leading) => replies(now, node, leading.proposals.last()),
        Role::Follower | Role::Candidate { .. } => None,
    };
    now.running().flat_map(|(_, node)| [promises(now, node), last_slot(node)]).flatten().collect()
}

/// The promises for a node's ballot. A leader counts only those that elected it, because it has ignored the others' reports.
pub fn promises(now: &Present<MultiPaxos>, node: &MultiPaxos) -> Option<Count> {
    match &node.role {
        Role::Follower => None,
        Role::Candidate { promises, .. } => promises_of(now, node, *promises),
        Role::Leader(leading) => {
            let count = promises_of(now, node, leading.electors.0)?;
            let late = leading.late_promises.0 - count.known;
            Some(Count { late, unheard: count.unheard - late, ..count })
        }
    }
}

/// The count of a node that has received these promises.
pub fn promises_of(now: &Present<MultiPaxos>, node: &MultiPaxos, known: NodeSet) -> Option<Count> {
    let given = now.disks(|disk| disk.promised == node.ballot);
    let phase = match node.role {
        Role::Leader(_) => 3,
        _ if (given - node.me.into()).is_empty() => 1,
        _ => 2,
    };

    let number = node.ballot?.shown(now.cluster());
    let quorum = (now.election_quorum(), now.cluster().size());
    let count =
        Count::toward_quorum(&number, known, given, quorum, msg!("{n} needed to elect a leader."))
            .of_kind(CountKind::Promises, node.me)
            .with_label(tr!("promises for {number}", number));
    Some(count.with_checklist(Checklist::new(tr!("Ballot {number}", number), ELECTION, phase)))
}

/// The nodes that have persisted a value in a slot and ballot. The value is chosen exactly when they are a quorum.
pub fn acceptances(now: &Present<MultiPaxos>, slot: u64, ballot: Ballot, decree: &Decree) -> Count {
    let voters = now.ghost.voters(slot, ballot, decree);
    let phase = if voters.len() >= now.commit_quorum() { 2 } else { 1 };
    Count {
        is_observed: true,
        ..toward_choice(now, (slot, ballot, decree), (voters, voters), phase)
    }
}

/// The acceptances that chose a slot's value, unless a wipe has taken some of them.
pub fn choice(now: &Present<MultiPaxos>, slot: u64) -> Option<Count> {
    let ballot = now.ghost.choosing_ballot(slot, now.commit_quorum())?;
    Some(acceptances(now, slot, ballot, now.ghost.chosen.get(slot)?))
}

/// The Accepted messages that a leader has received for a slot.
pub fn replies(now: &Present<MultiPaxos>, leader: &MultiPaxos, slot: u64) -> Option<Count> {
    let Role::Leader(leading) = &leader.role else { return None };
    let proposal = leading.proposals.get(slot)?;
    Some(replies_of(now, leader, (slot, leader.ballot?, &proposal.decree), proposal.accepted_by))
}

/// The count of a leader that has received these Accepted messages.
pub fn replies_of(
    now: &Present<MultiPaxos>,
    leader: &MultiPaxos,
    (slot, ballot, decree): (u64, Ballot, &Decree),
    known: NodeSet,
) -> Count {
    let phase = match leader.decided.has(slot) {
        true if now.running().all(|(_, node)| node.decided.has(slot)) => WRITE.len(),
        true => 3,
        false => 1,
    };
    let voters = now.ghost.voters(slot, ballot, decree);
    toward_choice(now, (slot, ballot, decree), (known, voters), phase)
        .of_kind(CountKind::Accepts, leader.me)
}

fn toward_choice(
    now: &Present<MultiPaxos>,
    (slot, ballot, decree): (u64, Ballot, &Decree),
    (known, voters): (NodeSet, NodeSet),
    phase: usize,
) -> Count {
    let value = Named(&decree.command, msg!("slot"), Some(slot)).to_string();
    let quorum = (now.commit_quorum(), now.cluster().size());
    let count =
        Count::toward_quorum(&value, known, voters, quorum, msg!("{n} needed to choose a value."))
            .with_label(tr!(
                "acceptances of {value} in {ballot}",
                value,
                ballot = ballot.shown(now.cluster())
            ))
            .with_checklist(Checklist::new(tr!("Slot {slot}", slot), WRITE, phase));
    Count { kind: CountKind::Accepts, ..count.of_entry(slot) }
}
