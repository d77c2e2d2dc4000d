//! The claims of Multi-Paxos, which are decided from the nodes' logs, their disks and the ghost.

use super::oracle::{Oracle, Question, Verdict};
use super::paxos::{always, at_its_step, epoch, names};
use super::runs::faults_of;
use super::texts::Text;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocols::multi_paxos::node::Persistent;
use quorarium_engine::sim::world::World;

pub const ORACLE: Oracle = Oracle {
    protocols: &["multi-paxos"],
    wording: &[
        ("No later leader", "permanent"),
        ("no node knows", "known"),
        ("learns", "learned"),
        ("leads ballot", "elected"),
    ],
    decide,
};

/// `chosen(slot, value)` is what the ghost sees. `chosen(at, node, slot, value)` is a node's
/// conclusion, which must be right while there are guarantees.
fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    Some(match (question.verb, question.arguments.len()) {
        ("chosen" | "permanent", 2) => is_chosen(question, question.number(0)?, question.word(1)),
        ("chosen", 4) => {
            let slot = question.number(2)?;
            let cell = cell(world, question.node(1)?, slot);
            match cell.is_some_and(|it| it.committed && names(&question.word(3), &it.label)) {
                true if question.has_guarantees => is_chosen(question, slot, question.word(3)),
                knows => knows.into(),
            }
        }
        ("known", 1) => {
            let slot = question.number(0)?;
            world.cluster().nodes().any(|node| has_learned(world, node, slot)).into()
        }
        ("learned", 2) => has_learned(world, question.node(0)?, question.number(1)?).into(),
        ("promised", 2) => {
            let promised = question.variable(question.node(0)?, "promised");
            (promised == question.word(1) || has_moved_on(question)?).into()
        }
        ("accepted", 3) => has_accepted(question)?.into(),
        ("proposed", 3) => at_its_step(question, has_accepted(question)?),
        ("elected", 2) => {
            let status = world.status(question.node(0)?)?;
            ((status.leads && status.epoch == epoch(question, 1)?) || has_moved_on(question)?)
                .into()
        }
        _ => return None,
    })
}

/// True if the step went on to start a higher ballot, as a node without a stable leader does for each command.
fn has_moved_on(question: &Question) -> Option<bool> {
    let mut rules = question.event.citations.iter().map(|it| it.rule.id);
    let is_higher = question.world.status(question.node(0)?)?.epoch > epoch(question, 1)?;
    Some(is_higher && rules.any(|id| id == "multi-paxos.ballot-a-command"))
}

fn cell(world: &World, node: NodeId, slot: u64) -> Option<LogCell> {
    world.node_view(node)?.log.into_iter().find(|it| it.index == slot)
}

fn has_learned(world: &World, node: NodeId, slot: u64) -> bool {
    cell(world, node, slot).is_some_and(|it| it.committed)
}

/// True if the log in a node's memory has a value in a slot.
fn has_accepted(question: &Question) -> Option<bool> {
    let Value::List(log) = question.world.variable(question.node(0)?, "log")? else { return None };
    let vote = log.get(question.number(1)? as usize - 1).map(Value::to_string).unwrap_or_default();
    Some(vote.split_once(':').is_some_and(|(_, value)| names(&question.word(2), value)))
}

/// The ghost has recorded the value. With guarantees, a quorum of disks has it forever.
fn is_chosen(question: &Question, slot: u64, value: String) -> Verdict {
    let decided = question.world.decided();
    let is_recorded = decided.iter().any(|it| it.index == slot && names(&value, &it.label));
    if !is_recorded || !question.has_guarantees {
        return is_recorded.into();
    }

    always(question, move |world| {
        let cluster = world.cluster();
        let has_it = |node: &NodeId| {
            let vote = world.host(*node).disk.durable.read::<Persistent>().log.get(slot);
            vote.is_some_and(|it| names(&value, &it.decree.command.to_string()))
        };
        cluster.nodes().filter(has_it).count() >= cluster.quorums().commit(cluster.size())
    })
}

#[test]
fn a_value_is_not_chosen_while_only_its_leader_has_it() {
    let facts = [("slot", Value::Number(1)), ("command", Value::from_text("x=1"))];
    let text = Text::of("x←1 is chosen.", claims![is chosen(slot, command)], &facts);
    let write = "cluster multi-paxos 5; timeout A; run 20ms; request x=1 to A";

    assert!(faults_of(&text, write).contains("is false"));
    assert_eq!(faults_of(&text, &format!("{write}; run 20ms")), "");
}
