//! What a node waits for: the promises for its ballot, or the acceptances in a slot.

use super::counts;
use super::message::PaxosMessage;
use super::node::{MultiPaxos, Role};
use crate::protocol::headline::{Count, Present};
use crate::protocol::waiting::{Focus, Purpose, Round, RoundPart};

pub fn all(now: &Present<MultiPaxos>, focus: Focus) -> Vec<Round> {
    let of = |node: &MultiPaxos| match &node.role {
        Role::Follower => None,
        Role::Candidate { .. } => round(now, node, counts::promises(now, node)?),
        Role::Leader(leading) => {
            let command = |slot| Some(&leading.proposals.get(slot)?.decree.command);
            let first = node.executed + 1;
            let slot = focus.index(first..=leading.proposals.last(), &command)?;

            // A chosen command waits for the gap before it.
            let slot = if node.decided.has(slot) { first } else { slot };
            round(now, node, counts::replies(now, node, slot)?)
        }
    };
    now.running().filter_map(|(_, node)| of(node)).collect()
}

fn round(now: &Present<MultiPaxos>, node: &MultiPaxos, count: Count) -> Option<Round> {
    let own = node.ballot?;
    let own_slot = count.entry;
    let part = move |message: &PaxosMessage| {
        let (ballot, slot, part) = match *message {
            PaxosMessage::Prepare { ballot, .. } => (ballot, None, RoundPart::Request),
            PaxosMessage::Promise { ballot, .. } => (ballot, None, RoundPart::Reply),
            PaxosMessage::Accept { ballot, slot, .. } => (ballot, Some(slot), RoundPart::Request),
            PaxosMessage::Accepted { ballot, slot } => (ballot, Some(slot), RoundPart::Reply),
            PaxosMessage::Nack { ballot, .. } => (ballot, own_slot, RoundPart::Rejection),
            _ => return None,
        };
        (ballot == own && slot == own_slot).then_some(part)
    };

    let purpose = own_slot.map_or(Purpose::Candidacy, Purpose::Entry);
    Some(Round::new(purpose, own.epoch().number, count, now.voters(), part))
}
