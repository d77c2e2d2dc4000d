//! The clients of a run, which read and write one key.

use crate::session::random::Random;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;

/// The most commands in a run. Long logs make every step of the learner's code slower, and rarely show anything new.
const COMMANDS_MAX: u32 = 10;

const CLIENTS: [ClientId; 3] = [ClientId(1), ClientId(2), ClientId(3)];

/// Chooses the requests of one run.
pub struct Clients {
    /// The number of commands that may still be sent.
    left: u32,
    sends_requests: bool,
    /// The percentage of commands that are reads.
    reads: u32,
    /// The client that sent the last command, the node that received it, and the messages that nodes had sent until then.
    last: Option<(ClientId, NodeId, u64)>,
    /// The node to try next if no node calls itself the leader.
    server: NodeId,
}

impl Clients {
    pub fn new(sends_requests: bool, random: &mut Random) -> Clients {
        let left = if sends_requests { COMMANDS_MAX } else { 0 };
        Clients {
            left,
            sends_requests,
            reads: random.pick(&[0, 25, 50]),
            last: None,
            server: NodeId(0),
        }
    }

    pub(crate) fn have_commands(&self) -> bool {
        self.left > 0
    }

    pub(crate) fn have_sent_all(&self) -> bool {
        self.sends_requests && self.left == 0
    }

    /// Looks at the outcome of a request that was just sent. The next one follows its redirect, or goes to the next node if
    /// this one did nothing.
    pub fn observe(&mut self, world: &World) {
        let Some((client, node, sent)) = self.last.take() else { return };
        let Some(client) = world.clients().get(client) else { return };
        self.server = if client.target != node {
            client.target
        } else if client.heard.is_none() && world.sent() == sent {
            world.cluster().running(None).after(node)
        } else {
            node
        };
    }

    /// A request, usually to a leader among the `preferred` nodes.
    pub fn request(
        &mut self,
        world: &World,
        preferred: NodeSet,
        random: &mut Random,
    ) -> Option<Action> {
        let waits = |id: &ClientId| world.clients().get(*id).is_some_and(|it| it.heard.is_none());
        let idle = CLIENTS.into_iter().find(|client| !waits(client));
        let any = random.pick(&CLIENTS);
        if waits(&any) && random.chance(10) {
            return Some(Action::Retry { client: any, to: world.retry_target(any) });
        }
        self.left = self.left.checked_sub(1)?;
        let weight = |node| match world.status(node) {
            Some(status) if status.leads && preferred.contains(node) => 40,
            Some(status) if status.leads => 8,
            Some(_) if world.leader().is_none() && node == self.server => 8,
            Some(_) => 1,
            None => 0,
        };
        let to = random.weighted(world.cluster().nodes().map(|node| (node, weight(node))))?;
        // Every write has its own value, so that a read shows which write it saw.
        let (key, value) = ("x".to_string(), (COMMANDS_MAX - self.left).to_string());
        let operation = if random.chance(self.reads) {
            Operation::Get { key }
        } else {
            Operation::Put { key, value }
        };
        let client = idle.unwrap_or(any);
        self.last = Some((client, to, world.sent()));
        Some(Action::Request { client, operation, to })
    }
}
