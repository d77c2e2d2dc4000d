//! Raft's claims, which are decided from the servers' variables, their disks and the ghost.

use super::oracle::{Oracle, Question, Verdict, number};
use super::runs::faults_of;
use super::texts::Text;
use quorarium_engine::protocol::assertion::claims;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::inspect::NodeView;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::world::World;

pub const ORACLE: Oracle = Oracle {
    protocols: &["raft", "etcd", "two-phase-commit-raft"],
    wording: &[
        ("will have this", "permanent"),
        ("no other node can", "only_leader"),
        ("the read is current", "latest_leader"),
    ],
    decide,
};

fn decide(question: &Question) -> Option<Verdict> {
    let world = question.world;
    Some(match (question.verb, question.arguments.len()) {
        ("voted", 2) => {
            (question.variable(question.node(0)?, "votedFor") == question.word(1)).into()
        }
        ("elected", 2) => leads_in(world, question.node(0)?, question.number(1)?).into(),
        ("only_leader", 2) => is_only_leader(question, question.node(0)?, question.number(1)?),
        ("latest_leader", 1) => {
            let own = world.status(question.node(0)?)?;
            let mut all = world.cluster().nodes().filter_map(|node| world.status(node));
            (own.leads && !all.any(|it| it.leads && it.epoch > own.epoch)).into()
        }
        ("stored", 2) => {
            let index = question.number(1)?;
            let has_it = |node| disk(world, node).is_some_and(|it| last_index(&it) >= index);
            question.nodes(0).iter().all(has_it).into()
        }
        ("on_majority", 1) => {
            let index = question.number(0)?;
            let leader = world.node_view(world.leader()?)?;
            let term = leader.log.iter().find(|it| it.index == index)?.epoch.number;
            (2 * holders(world, index, term) > world.voters().len()).into()
        }
        ("committed" | "permanent", 1) => is_committed(question, question.number(0)?),
        ("committed", 2) => {
            let index = question.number(1)?;
            let known = number(&world.variable(question.node(0)?, "commitIndex")?)? >= index;
            match known {
                true if question.has_guarantees => is_committed(question, index),
                known => known.into(),
            }
        }
        ("committed", 3) if question.word(2) == "before" => {
            let known = number(&question.before.variable(question.node(0)?, "commitIndex")?)?;
            (known >= question.number(1)?).into()
        }
        ("committed", 3) => {
            let term = question.number(1)?;
            let view = question.before.node_view(question.node(0)?)?;
            view.log.iter().any(|it| it.committed && it.epoch.number == term).into()
        }
        _ => return None,
    })
}

fn leads_in(world: &World, node: NodeId, term: u64) -> bool {
    world.status(node).is_some_and(|it| it.leads && it.epoch.number == term)
}

fn is_only_leader(question: &Question, leader: NodeId, term: u64) -> Verdict {
    let holds =
        move |world: &World| world.cluster().others(leader).all(|it| !leads_in(world, it, term));
    match question.has_guarantees && holds(question.world) {
        true => Verdict::Permanent(Box::new(holds)),
        false => Verdict::False,
    }
}

/// What a node would recover from its disk.
fn disk(world: &World, node: NodeId) -> Option<NodeView> {
    world.disk_view(node).or_else(|| world.node_view(node))
}

fn last_index(view: &NodeView) -> u64 {
    view.log.last().map_or(view.covered, |cell| cell.index)
}

fn has_entry(view: &NodeView, index: u64, term: u64) -> bool {
    view.covered >= index || view.log.iter().any(|it| (it.index, it.epoch.number) == (index, term))
}

fn holders(world: &World, index: u64, term: u64) -> usize {
    let disks = world.cluster().nodes().filter_map(|node| disk(world, node));
    disks.filter(|it| has_entry(it, index, term)).count()
}

/// The ghost has recorded the entry, some disk has it, and so does every leader that is elected later.
fn is_committed(question: &Question, index: u64) -> Verdict {
    let world = question.world;
    let Some(cell) = world.decided().into_iter().find(|it| it.index == index) else {
        return Verdict::False;
    };
    if !question.has_guarantees {
        return Verdict::True;
    }

    let term = cell.epoch.number;
    let epochs = world.cluster().nodes().filter_map(|node| Some(world.status(node)?.epoch.number));
    let latest = epochs.max().unwrap_or_default();
    let holds = move |world: &World| {
        let leaders =
            world.cluster().nodes().filter(|it| world.status(*it).is_some_and(|it| it.leads));
        let mut later =
            leaders.filter_map(|it| world.node_view(it)).filter(|it| it.epoch.number > latest);
        holders(world, index, term) > 0 && later.all(|it| has_entry(&it, index, term))
    };
    if holds(world) { Verdict::Permanent(Box::new(holds)) } else { Verdict::False }
}

#[test]
fn a_paused_leader_does_not_accept_writes() {
    let scenario = "cluster raft 3; timeout A; run 20ms; pause A; run 1s";
    let facts = [("old", Value::from_text("A"))];
    let says = "It still accepts writes.";

    let unclaimed = faults_of(&Text::of(says, &[], &facts), scenario);
    assert!(unclaimed.contains("without a claim `serving`"), "{unclaimed}");
    let claimed = faults_of(&Text::of(says, claims![is serving(old)], &facts), scenario);
    assert!(claimed.contains("is false"), "{claimed}");
}

#[test]
fn an_entry_is_not_committed_before_a_quorum_has_it() {
    let text =
        Text::of("x←1 is committed.", claims![is committed(index)], &[("index", Value::Number(2))]);
    let write = "cluster raft 3; timeout A; run 20ms; request x=1 to A";

    assert!(faults_of(&text, write).contains("is false"));
    assert_eq!(faults_of(&text, &format!("{write}; run 20ms")), "");
}

#[test]
fn safety_is_not_promised_with_a_rule_off() {
    let says = "Every later leader will have this entry.";
    let text = Text::of(says, claims![is permanent(index)], &[("index", Value::Number(2))]);
    let scenario =
        "cluster raft 3; rule off raft.refuse-log; timeout A; run 20ms; request x=1 to A; run 20ms";

    assert!(faults_of(&text, scenario).contains("promises too much"));
}
