//! The steps of a search, and the actions that replay them.

use super::bounds::Bounded;
use crate::protocol::cluster::{ClientId, NodeId, NodeSet};
use crate::protocol::command::Operation;
use crate::protocol::profile::Workload;
use crate::protocol::timers::TimerKind;
use crate::protocol::transaction::COMMIT;
use crate::sim::action::Action;
use crate::sim::world::World;
use crate::sim::world::state::content;

/// A step, in a form that both models understand.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Move {
    /// The message with this content arrives.
    Deliver(u64),
    Duplicate(u64),
    Fire(NodeId, u8),
    /// The request with this number, from 0, reaches a node.
    Ask(NodeId, u8),
    Crash(NodeId),
    Restart(NodeId),
    Sync(NodeId),
    /// The oracle tells these nodes that this one leads.
    Elect(NodeId, NodeSet),
}

impl Move {
    pub fn action(self, world: &World) -> Option<Action> {
        let number = |wanted: u64| {
            let mut packets = world.in_flight().iter();
            packets.find(|it| content(it.from, it.to, &it.body) == wanted).map(|it| it.number)
        };
        Some(match self {
            Move::Deliver(wanted) => Action::Deliver(number(wanted)?),
            Move::Duplicate(wanted) => Action::Duplicate(number(wanted)?),
            Move::Fire(node, timer) => Action::Fire(node, usize::from(timer)),
            Move::Ask(node, number) => match request(world, number) {
                (Some(client), operation) => Action::Request { client, operation, to: node },
                (None, value) => Action::Propose { proposer: node, value, round: None },
            },
            Move::Crash(node) => Action::Crash(node),
            Move::Restart(node) => Action::Restart(node),
            Move::Sync(node) => Action::Sync(node),
            Move::Elect(leader, followers) => {
                Action::Elect { leader, followers: followers.iter().collect() }
            }
        })
    }
}

/// The values that are proposed, one after the other.
pub const VALUES: [&str; 9] =
    ["tea", "coffee", "milk", "water", "juice", "cocoa", "soda", "cider", "broth"];

/// Each write comes from a different client, so that no write has to wait for another. A proposer has no client.
pub fn request(world: &World, number: u8) -> (Option<ClientId>, Operation) {
    match world.protocol().profile().workload {
        Workload::Proposals(_) => {
            (None, Operation::Word(VALUES[usize::from(number) % VALUES.len()].to_string()))
        }
        Workload::Transaction(_) => (None, Operation::Word(COMMIT.to_string())),
        Workload::Requests => {
            let number = u16::from(number) + 1;
            (
                Some(ClientId(number)),
                Operation::Put { key: "x".to_string(), value: number.to_string() },
            )
        }
    }
}

/// The number of the first request, chosen so that the world's existing clients are not reused.
pub fn first_request(world: &World) -> u8 {
    world.clients().iter().map(|(client, _)| client.0).max().unwrap_or(0).min(100) as u8
}

/// True if clients would send requests to a running node: it is a leader, a proposer or the coordinator, or the protocol has
/// no leader.
pub fn is_asked(world: &World, node: NodeId, leads: bool) -> bool {
    let profile = world.protocol().profile();
    match profile.workload {
        Workload::Proposals(role) => world.cluster().with_role(role).any(|it| it == node),
        Workload::Transaction(_) if world.elects_coordinator() => leads,
        Workload::Transaction(_) => world.coordinators().contains(node),
        Workload::Requests => leads || !profile.is_led(),
    }
}

pub fn kind_of_timer(world: &World, timer: usize) -> Bounded {
    if world.timer_kind(timer) == TimerKind::Heartbeat {
        Bounded::Heartbeat
    } else {
        Bounded::Timeout
    }
}
