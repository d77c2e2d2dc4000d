//! What an answer must mention. This oracle reads the nodes, and shares no code with the what-if.

use super::Played;
use super::reading::*;
use super::services::{believers, lock_holders};
use quorarium_core::explain::what_if::claim::{Claim, OfCluster, OfNode, OfService};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::{Operation, Reply};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::world::World;

/// Nothing may change for this long after the answer.
const CALM: Micros = Micros::from_millis(5_000);

/// The protocols in which a quorum of nodes decides.
const WITH_QUORUMS: [&str; 8] =
    ["raft", "multi-paxos", "zab", "paxos", "pbft", "etcd", "zookeeper", "two-phase-commit-raft"];

pub fn faults(played: &Played) -> Vec<String> {
    let (before, world) = (&played.before, played.world());
    let says = |is_meant: &dyn Fn(&Claim) -> bool| {
        played.told.findings.iter().any(|finding| finding.is_told && is_meant(&finding.claim))
    };
    let mut faults = Vec::new();
    let mut demand = |is_due: bool, is_said: bool, what: String| {
        faults.extend((is_due && !is_said).then(|| format!("{what} is not mentioned")))
    };

    let says_stuck = says(&|claim| {
        matches!(claim, Claim::Cluster(OfCluster::NoQuorum { .. } | OfCluster::NoLeader))
    });
    demand(
        WITH_QUORUMS.contains(&played.session.protocol()) && !can_decide(world),
        says_stuck || world.breaches().len() > before.breaches().len(),
        "the lost quorum".into(),
    );
    let is_restless =
        says_stuck || says(&|claim| *claim == OfCluster::Churn.into()) || world.load().is_on();
    demand(!is_restless && !stays_the_same(world), false, "what changes afterward".into());

    for label in pending_writes(before) {
        let is_named = says(&|claim| match claim {
            Claim::Writes(writes, _) => writes.iter().any(|write| write.label == label),
            _ => false,
        });
        demand(true, is_named, format!("the pending write {label}"));
    }
    for node in before.cluster().nodes().filter(|node| is_returning_leader(played, *node)) {
        let is_named = says(
            &|claim| matches!(*claim, Claim::Node(first, OfNode::Returned { others, .. }) if first == node || others.contains(node)),
        );
        demand(
            !is_restless && world.breaches().len() == before.breaches().len(),
            is_named,
            format!("the former leader {}", world.cluster().name(node)),
        );
    }

    if world.cluster().has_programs() {
        let has_passed = lock_holders(before) != lock_holders(world);
        demand(
            has_passed,
            says(&|claim| matches!(claim, Claim::Declared(Outcome::Lock(_)))),
            "the lock's new holder".into(),
        );
        let has_overlap = believers(before).len() < 2
            && played.ever(|past| {
                past.steps() == past.last_notable_step()
                    && believers(past).len() > lock_holders(past).len().max(1)
            });
        let is_warned = says(&|claim| {
            matches!(
                claim,
                Claim::Service(OfService::SeveralHolders { .. } | OfService::Unaware(_))
            )
        });
        demand(has_overlap, is_warned, "the second holder".into());
    }

    // "Still a majority" would suggest that nothing else has happened.
    let is_calm = before.leader() == world.leader() && lock_holders(before) == lock_holders(world);
    demand(
        says(&|claim| matches!(claim, Claim::Cluster(OfCluster::StillQuorum { .. }))),
        is_calm,
        "the change behind \"still a majority\"".into(),
    );
    faults
}

/// The leaders, the writes that some node has committed, and the clients' results.
fn state(world: &World) -> (Vec<NodeId>, Vec<String>, Vec<Option<Reply>>) {
    let nodes = || world.cluster().nodes();
    let cells =
        nodes().flat_map(|node| log(world, node)).filter(|_| !world.cluster().has_programs());
    let mut committed = Vec::from_iter(cells.filter(|cell| cell.committed).map(|cell| cell.label));
    committed.sort();
    committed.dedup();
    let results = world.clients().iter().map(|(_, client)| client.heard.clone());
    (nodes().filter(|node| leads(world, *node)).collect(), committed, results.collect())
}

fn stays_the_same(world: &World) -> bool {
    let (mut later, expected) = (world.clone(), state(world));
    while later.next_due().is_some_and(|due| due <= world.now() + CALM) {
        let Some(event) = later.advance(false) else { break };
        if (event.changed || event.node.is_none()) && state(&later) != expected {
            return false;
        }
    }
    true
}

/// The writes whose clients are waiting, and that some log has at an index at which nothing is committed.
fn pending_writes(world: &World) -> Vec<String> {
    let cells = Vec::from_iter(world.cluster().nodes().flat_map(|node| log(world, node)));
    let is_settled =
        |cell: &LogCell| world.decided().iter().any(|decided| decided.index == cell.index);
    let has_leaders = world.protocol().profile().leadership.has_leader;

    let mut pending = Vec::new();
    for (_, client) in world.clients().iter() {
        let label = client.operation.to_string();
        let is_waiting =
            client.heard.is_none() && matches!(client.operation, Operation::Put { .. });
        if has_leaders
            && is_waiting
            && cells.iter().any(|cell| cell.label == label && !is_settled(cell))
        {
            pending.push(label);
        }
    }
    pending
}

/// True if a node has led before, was down or cut off from the present leader, and now follows it.
fn is_returning_leader(played: &Played, node: NodeId) -> bool {
    let (before, world) = (&played.before, played.session.world());
    let Some(leader) = world.leader().filter(|leader| has_quorum(world, *leader)) else {
        return false;
    };

    let has_led = (1..=played.span.from)
        .any(|step| played.session.record(step).is_some_and(|record| record.leader == node.0));
    let hears = |other: NodeId| {
        leads(before, other)
            && other != node
            && can_talk(before, node, other)
            && has_quorum(before, other)
    };
    let was_cut_off = before.links().is_cut(leader, node)
        && reached(before, node).len() <= reached(before, leader).len()
        && !before.cluster().nodes().any(hears);
    let was_away = !is_up(before, node) || was_cut_off;
    has_led
        && was_away
        && world.voters().contains(node)
        && node != leader
        && can_talk(world, leader, node)
        && !leads(world, node)
}
