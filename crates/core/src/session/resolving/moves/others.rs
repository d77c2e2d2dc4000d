//! The choice that `invite any` gives: the same action, with another node or client as its actor.

use super::{Actor, Move};
use crate::scenario::phrase::NodeVerb;
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use quorarium_engine::protocol::cluster::{Cluster, NodeId, NodeSet};
use quorarium_engine::sim::world::World;

/// The statements of the other actors. A move such as a partition or a setting has none.
pub(super) fn of(action: &Move, statement: &Statement, world: &World) -> Vec<Statement> {
    let (cluster, actor) = (world.cluster(), action.actor(world));
    let mut statement = match action {
        // A story keeps only the links that `isolate` has cut.
        Move::Cut(_) if action.isolated().is_some() => {
            Statement::Node(NodeVerb::Isolate, Word::new(""))
        }
        Move::Cut(_) | Move::Heal(_) => return Vec::new(),
        _ => statement.clone(),
    };

    let names: Vec<String> = match actor {
        Some(Actor::Node(own)) => {
            let able = peers(own, cluster)
                .iter()
                .filter(|peer| can_replace(*peer, own, &statement, world));
            able.map(|peer| cluster.name(peer).to_string()).collect()
        }
        Some(Actor::Client(own)) => {
            let known = world.clients().iter().filter(|(client, _)| *client != own);
            known.map(|(client, _)| client.to_string()).collect()
        }
        _ => Vec::new(),
    };

    let with_actor = |name: String| {
        let word = match &mut statement {
            Statement::Request { client, to, .. } => {
                // A service's client stays with its own server.
                to.take_if(|_| cluster.has_programs());
                client.insert(Word::new(""))
            }
            Statement::Retry(client) => client,
            Statement::Add { .. } | Statement::Reconfigure(_) => return None,
            other => other.nodes_mut().into_iter().next()?,
        };
        word.text = name;
        Some(statement.clone())
    };
    names.into_iter().filter_map(with_actor).collect()
}

/// The other nodes of the same kind. For the only component of its kind, they are the other components.
fn peers(own: NodeId, cluster: &Cluster) -> NodeSet {
    let same = cluster.running(cluster.program(own)) - own.into();
    if !same.is_empty() {
        return same;
    }

    let family =
        |node| cluster.program(node).map(|program| (program.server, program.commands.is_empty()));
    cluster.others(own).filter(|node| family(*node) == family(own)).collect()
}

/// True if a node is in a state in which it could be the actor too.
fn can_replace(node: NodeId, own: NodeId, statement: &Statement, world: &World) -> bool {
    let state = |node| (world.host(node).process.is_some(), world.host(node).is_awake());
    let role = |node| (world.status(node).map(|status| status.role), world.voters().contains(node));

    match statement {
        Statement::Addressed { request, .. } => can_replace(node, own, request, world),
        Statement::Node(NodeVerb::Crash | NodeVerb::Isolate, _) => state(node).0,
        Statement::Node(NodeVerb::Promote | NodeVerb::Heartbeat, _)
        | Statement::Timeout { .. }
        | Statement::Transfer(_)
        | Statement::Propose { .. } => state(node) == state(own) && role(node) == role(own),
        _ => state(node) == state(own),
    }
}
