//! Chooses the request that shows whether a cluster still works.

use super::wait::working_leader;
use crate::protocol::cluster::{ClientId, NodeId};
use crate::protocol::command::Operation;
use crate::protocol::profile::Workload;
use crate::scenario::command::CommandText;
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use crate::session::Session;
use crate::session::resolving::resolve::client_of;

/// The clients that may send it.
const CLIENTS: [&str; 3] = ["c1", "c2", "c3"];

/// The value of a proposal for which no author has chosen one.
const VALUE: &str = "Z";

impl Session {
    /// A write or a proposal of what an author has `asked` for. A service and a transaction have no such request.
    #[doc(hidden)]
    pub fn probe(&self, asked: Option<&str>) -> Option<Statement> {
        match self.world().protocol().profile().workload {
            Workload::Requests => self.next_write(None, asked),
            Workload::Proposals(_) => Some(self.next_proposal(self.idle_proposer()?, asked)),
            Workload::Transaction(_) => None,
        }
    }

    /// A write to the node that is most likely to handle it, from a given client or a free one.
    #[doc(hidden)]
    pub fn next_write(&self, client: Option<&str>, asked: Option<&str>) -> Option<Statement> {
        let world = self.world();
        if world.cluster().has_programs()
            || world.protocol().profile().workload != Workload::Requests
        {
            return None;
        }

        let count = self.abridged_scene().requests;
        let usual = || Operation::Put { key: "x".to_string(), value: (count + 1).to_string() };
        let operation = asked.and_then(|command| command.parse().ok()).unwrap_or_else(usual);

        let running = world.voters().iter().filter(|node| world.host(*node).is_awake());
        let best_connected =
            running.min_by_key(|node| std::cmp::Reverse(world.reachable_voters(*node).len()));
        let to = working_leader(world).or(world.leader()).or(best_connected).unwrap_or_default();

        Some(Statement::Request {
            client: Some(Word::new(client.unwrap_or_else(|| self.sender_of(&operation)))),
            command: CommandText::Operation(operation),
            to: Some(Word::new(world.cluster().name(to))),
        })
    }

    /// A proposal by this node.
    #[doc(hidden)]
    pub fn next_proposal(&self, proposer: NodeId, asked: Option<&str>) -> Statement {
        let proposer = Word::new(self.world().cluster().name(proposer));
        Statement::Propose { proposer, value: Word::new(asked.unwrap_or(VALUE)), round: None }
    }

    /// A client that is not waiting. If the value is a person's name, that person sends it.
    fn sender_of(&self, operation: &Operation) -> &'static str {
        let state = |client: ClientId| self.world().clients().get(client);
        let is_waiting = |name: &str| {
            client_of(name).and_then(state).is_some_and(|client| client.heard.is_none())
        };
        let is_named = |name: &str| matches!(operation, Operation::Put { value, .. } if self.display_name(name).eq_ignore_ascii_case(value));
        CLIENTS
            .into_iter()
            .min_by_key(|name| (is_waiting(name), !is_named(name)))
            .unwrap_or_default()
    }

    /// The running proposer that reaches the most voters, and of those the one with the lowest ballot.
    fn idle_proposer(&self) -> Option<NodeId> {
        let world = self.world();
        let proposers = self.proposers().into_iter().filter_map(|name| world.cluster().node(&name));
        proposers.filter(|node| world.host(*node).is_awake()).min_by_key(|node| {
            let reach = world.reachable_voters(*node).len();
            (std::cmp::Reverse(reach), world.status(*node).map(|status| status.epoch))
        })
    }
}
