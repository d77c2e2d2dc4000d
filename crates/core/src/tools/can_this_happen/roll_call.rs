//! The votes that a candidate would get, as a roll call for the picture.

use super::question::Predicate;
use super::search::Search;
use crate::explain::stall::{Fate, RollCall, Row};
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::headline::{Count, CountKind};
use quorarium_engine::protocol::quorum_sizes::QuorumKind;
use quorarium_engine::protocol::theorems::Vote;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::{msg, tr};

/// The fate whose mark stands for a vote.
pub fn fate(vote: &Vote) -> Fate {
    if vote.is_granted { Fate::Counted } else { Fate::Rejected }
}

/// The roll call that shows why one node cannot win the next election. `world` is the state that
/// the question is about.
pub fn of(search: &Search, world: &World) -> Option<RollCall> {
    let question = search.question.as_ref().filter(|it| it.predicate == Predicate::WinNext)?;
    let name = question.subject.node()?;
    let candidate = world.cluster().node(name)?;
    let proof = search.proofs.first()?.as_ref().filter(|it| !it.votes.is_empty())?;

    let votes = || proof.votes.iter().flat_map(|vote| vote.nodes.iter().map(move |it| (*it, vote)));
    let rows = votes().map(|(node, vote)| {
        let is_down = question.down.iter().any(|it| it == world.cluster().name(node));
        let label = match vote.is_granted {
            true if node == candidate => tr!("its own vote"),
            true => tr!("would vote"),
            false if is_down => tr!("stays down"),
            false => tr!("would not vote"),
        };
        Row { node: node.index(), fate: fate(vote), step: None, says: vote.says.clone(), label }
    });

    let granted: NodeSet = votes().filter(|(_, vote)| vote.is_granted).map(|it| it.0).collect();
    let words = (name, msg!("{n} needed to elect a leader."));
    let count = Count::among(
        &world.membership_at(candidate),
        QuorumKind::Election,
        (granted, granted),
        words,
    );
    let count = Count { is_observed: true, quorum: Some(count.needed()), ..count };

    Some(RollCall {
        step: world.steps(),
        counter: Some(candidate.index()),
        count: Some(count.of_kind(CountKind::PreVotes, candidate)),
        rows: rows.collect(),
        knows: None,
    })
}
