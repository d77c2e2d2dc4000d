//! What an answer must mention. This oracle reads the nodes, and shares no code with the what-if.

use super::Played;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::{Operation, Reply, written};
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::world::World;

/// Nothing may change for this long after the answer.
const CALM: Micros = Micros::from_millis(5_000);

/// The protocols in which a quorum of nodes decides.
const WITH_QUORUMS: [&str; 8] =
    ["raft", "multi-paxos", "zab", "paxos", "pbft", "etcd", "zookeeper", "two-phase-commit-raft"];

pub fn faults(played: &Played) -> Vec<String> {
    let (world, text) = (played.session.world(), played.text());
    let mut faults = Vec::new();

    let says_stuck = text.contains("othing new");
    if WITH_QUORUMS.contains(&played.session.protocol()) && has_quorum(world) == says_stuck {
        faults.push("the answer is wrong about the quorum".to_string());
    }
    if !says_stuck && !text.contains("does not settle") && !stays_the_same(world) {
        faults.push("the cluster has not settled".to_string());
    }

    for (client, command) in pending_writes(&played.before) {
        let person = played.names.iter().find(|(_, own)| *own == client.to_string());
        let is_named = text.contains(&command)
            || person.is_some_and(|(name, _)| text.contains(&format!("{name}'s write")));
        if !is_named {
            faults.push(format!("the pending write {command} is not mentioned"));
        }
    }

    for node in played.before.cluster().nodes().filter(|node| is_returning_leader(played, *node)) {
        let name = world.cluster().name(node);
        let tells = |sentence: &&str| {
            let subject = ["steps down", " follows", "is back", "which led before"]
                .iter()
                .filter_map(|verb| Some(sentence.split_once(verb)?.0))
                .min_by_key(|subject| subject.len());
            subject.is_some_and(|subject| subject.split([' ', ',']).any(|word| word == name))
        };
        if !played.sentences().iter().any(tells) {
            faults.push(format!("the former leader {name} is not mentioned"));
        }
    }
    faults
}

pub fn is_up(world: &World, node: NodeId) -> bool {
    world.host(node).process.is_some() && !world.host(node).paused
}

pub fn can_talk(world: &World, one: NodeId, other: NodeId) -> bool {
    is_up(world, other) && !world.links().is_cut(one, other) && !world.links().is_cut(other, one)
}

pub fn reach(world: &World, node: NodeId) -> usize {
    voters(world).into_iter().filter(|voter| can_talk(world, node, *voter)).count()
}

/// The nodes that count toward a quorum.
pub fn voters(world: &World) -> Vec<NodeId> {
    let is_acceptor = |node: &NodeId| {
        !matches!(world.cluster().role(*node).map(|role| role.name), Some("proposer" | "learner"))
    };
    world.voters().iter().filter(is_acceptor).collect()
}

pub fn quorum(world: &World) -> usize {
    let size = voters(world).len();
    match world.protocol().profile().name {
        "pbft" => (size + (size - 1) / 3) / 2 + 1,
        _ => world.cluster().quorums().commit(size),
    }
}

fn has_quorum(world: &World) -> bool {
    let is_driver = |node: &NodeId| match world.protocol().profile().name {
        "paxos" => {
            world.cluster().role(*node).is_some_and(|role| role.name.starts_with("proposer"))
        }
        _ => world.voters().contains(*node),
    };
    let drivers = Vec::from_iter(world.cluster().nodes().filter(is_driver));
    let running = Vec::from_iter(drivers.iter().copied().filter(|node| is_up(world, *node)));

    // A proposer that is down can be restarted, and does not count against the acceptors.
    if running.is_empty() { drivers } else { running }.iter().any(|node| {
        let to_elect = if leads(world, *node) {
            0
        } else {
            world.cluster().quorums().election(voters(world).len())
        };
        reach(world, *node) >= quorum(world).max(to_elect)
    })
}

pub fn log(world: &World, node: NodeId) -> Vec<LogCell> {
    world.node_view(node).or_else(|| world.disk_view(node)).map(|view| view.log).unwrap_or_default()
}

pub fn leads(world: &World, node: NodeId) -> bool {
    world.status(node).is_some_and(|status| status.leads)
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
fn pending_writes(world: &World) -> Vec<(ClientId, String)> {
    let cells = Vec::from_iter(world.cluster().nodes().flat_map(|node| log(world, node)));
    let is_settled =
        |cell: &LogCell| world.decided().iter().any(|decided| decided.index == cell.index);
    let has_leaders = world.protocol().profile().leadership.has_leader;

    let mut pending = Vec::new();
    for (id, client) in world.clients().iter() {
        let label = client.operation.to_string();
        let is_waiting =
            client.heard.is_none() && matches!(client.operation, Operation::Put { .. });
        if has_leaders
            && is_waiting
            && cells.iter().any(|cell| cell.label == label && !is_settled(cell))
        {
            pending.push((id, written(&label)));
        }
    }
    pending
}

/// True if a node has led before, was down or cut off from the present leader, and now follows it.
fn is_returning_leader(played: &Played, node: NodeId) -> bool {
    let (before, world) = (&played.before, played.session.world());
    let Some(leader) = world.leader().filter(|leader| reach(world, *leader) >= quorum(world))
    else {
        return false;
    };

    let has_led = (1..=played.span.from)
        .any(|step| played.session.record(step).is_some_and(|record| record.leader == node.0));
    let hears = |other: NodeId| {
        leads(before, other)
            && other != node
            && can_talk(before, node, other)
            && reach(before, other) >= quorum(before)
    };
    let was_cut_off = before.links().is_cut(leader, node)
        && reach(before, node) <= reach(before, leader)
        && !before.cluster().nodes().any(hears);
    let was_away = !is_up(before, node) || was_cut_off;
    has_led && was_away && node != leader && can_talk(world, leader, node) && !leads(world, node)
}
