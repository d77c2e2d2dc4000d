//! Reads the nodes of a world for the oracle. It shares no code with the what-if.

use super::Played;
use quorarium_core::lesson::player::perform;
use quorarium_core::session::Session;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::Reply;
use quorarium_engine::protocol::inspect::LogCell;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::world::World;

/// The steps for which a repaired cluster runs, to see whether a write that was called lost comes back.
const REPAIR_STEPS: usize = 600;

pub fn is_up(world: &World, node: NodeId) -> bool {
    node.index() < world.cluster().size()
        && world.host(node).process.is_some()
        && !world.host(node).paused
}

pub fn can_talk(world: &World, one: NodeId, other: NodeId) -> bool {
    is_up(world, other) && !world.links().is_cut(one, other) && !world.links().is_cut(other, one)
}

pub fn leads(world: &World, node: NodeId) -> bool {
    node.index() < world.cluster().size() && world.status(node).is_some_and(|status| status.leads)
}

/// The nodes whose replies a node counts.
pub fn voters(world: &World, node: NodeId) -> NodeSet {
    let is_acceptor = |node: &NodeId| {
        !matches!(world.cluster().role(*node).map(|role| role.name), Some("proposer" | "learner"))
    };
    world.membership_at(node).all_voters().iter().filter(is_acceptor).collect()
}

pub fn reached(world: &World, node: NodeId) -> NodeSet {
    voters(world, node).iter().filter(|voter| can_talk(world, node, *voter)).collect()
}

/// True if some nodes are enough to commit an entry, or to win an election, in one node's configuration.
pub fn is_quorum(world: &World, node: NodeId, nodes: NodeSet, is_election: bool) -> bool {
    let members = world.membership_at(node);
    let is_enough = |group: NodeSet| {
        let (size, sizes) = (group.len(), world.cluster().quorums());
        let needed = match world.protocol().profile().name {
            "pbft" => (size + (size - 1) / 3) / 2 + 1,
            _ if is_election => sizes.election(size),
            _ => sizes.commit(size),
        };
        (group & nodes).len() >= needed
    };
    if members.is_joint() {
        is_enough(members.voters) && is_enough(members.old_voters)
    } else {
        is_enough(voters(world, node))
    }
}

/// True if a node reaches enough voters to commit, and to be elected unless it leads already.
pub fn has_quorum(world: &World, node: NodeId) -> bool {
    let reached = reached(world, node);
    is_quorum(world, node, reached, false)
        && (leads(world, node) || is_quorum(world, node, reached, true))
}

pub fn can_decide(world: &World) -> bool {
    let is_driver = |node: &NodeId| match world.protocol().profile().name {
        "paxos" => {
            world.cluster().role(*node).is_some_and(|role| role.name.starts_with("proposer"))
        }
        _ => world.is_electable(*node) || leads(world, *node),
    };
    let drivers = Vec::from_iter(
        world
            .cluster()
            .nodes()
            .filter(|node| world.cluster().program(*node).is_none())
            .filter(is_driver),
    );
    let running = Vec::from_iter(drivers.iter().copied().filter(|node| is_up(world, *node)));

    // A proposer that is down can be restarted, and does not count against the acceptors.
    if running.is_empty() { drivers } else { running }.iter().any(|node| has_quorum(world, *node))
}

pub fn log(world: &World, node: NodeId) -> Vec<LogCell> {
    if node.index() >= world.cluster().size() {
        return Vec::new();
    }
    world.node_view(node).or_else(|| world.disk_view(node)).map(|view| view.log).unwrap_or_default()
}

pub fn holders(world: &World, is_entry: impl Fn(&LogCell) -> bool) -> NodeSet {
    world.cluster().nodes().filter(|node| log(world, *node).iter().any(&is_entry)).collect()
}

pub fn holders_of(world: &World, label: &str) -> NodeSet {
    holders(world, |cell| cell.label == label)
}

pub fn is_committed(world: &World, label: &str) -> bool {
    let is_confirmed = world.clients().calls().iter().any(|call| {
        call.operation.to_string() == label && matches!(call.answered, Some((_, Reply::Done)))
    });
    is_confirmed || world.decided().iter().any(|cell| cell.label == label)
}

/// A variable as the inspector shows it.
pub fn shown(world: &World, node: NodeId, name: &str) -> String {
    world.variable(node, name).unwrap_or(Value::None).to_string()
}

/// The items of a variable that is a list, or the keys of one that is a table.
pub fn items(world: &World, node: NodeId, name: &str) -> Vec<String> {
    match world.variable(node, name) {
        Some(Value::List(items)) => items.iter().map(Value::to_string).collect(),
        Some(Value::Map(table)) => table.keys().cloned().collect(),
        _ => Vec::new(),
    }
}

pub fn those_with(world: &World, name: &str, value: &str) -> NodeSet {
    world.cluster().nodes().filter(|node| shown(world, *node, name) == value).collect()
}

pub fn is_within(part: NodeSet, whole: NodeSet) -> bool {
    (part - whole).is_empty()
}

impl Played {
    pub fn world(&self) -> &World {
        self.session.world()
    }

    pub fn world_at(&self, step: u64) -> World {
        self.session.history().world_at(step)
    }

    pub fn event(&self, step: u64) -> Event {
        self.session.history().trace(step, step).pop().unwrap().event
    }

    /// True if a step applies one of the rules with these ends of their ids.
    pub fn cites(&self, step: u64, ids: &[&str]) -> bool {
        self.event(step)
            .citations
            .iter()
            .any(|citation| ids.iter().any(|id| citation.rule.id.ends_with(&format!(".{id}"))))
    }

    /// True if something holds after some step on the way.
    pub fn ever(&self, holds: impl Fn(&World) -> bool) -> bool {
        let mut has_held = false;
        self.session.history().skim(
            self.span.from + 1,
            self.session.position(),
            &mut |world, _| has_held = has_held || holds(world),
        );
        has_held
    }

    /// The states after every fault is repaired, one for each node that then gets a head start.
    pub fn repaired(&self) -> impl Iterator<Item = Session> {
        let cluster = self.world().cluster();
        cluster.running(None).iter().map(move |first| {
            let mut session = self.session.copy();
            let wakings = cluster
                .names()
                .iter()
                .flat_map(|name| [format!("restart {name}"), format!("resume {name}")]);
            for line in
                wakings.chain(["heal".to_string(), format!("timeout {}", cluster.name(first))])
            {
                drop(perform(&mut session, &line));
            }
            (0..REPAIR_STEPS).take_while(|_| session.step()).count();
            session
        })
    }
}
