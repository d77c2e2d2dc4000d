//! Chooses the request that shows whether a cluster still works.

use super::wait::working_leader;
use crate::scenario::command::CommandText;
use crate::scenario::statement::Statement;
use crate::scenario::word::Word;
use crate::session::Session;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::sim::action::Action;

/// The clients that may send it.
const CLIENTS: [ClientId; 3] = [ClientId(1), ClientId(2), ClientId(3)];

/// The value of a proposal for which no author has chosen one.
const VALUE: &str = "Z";

/// What the reader has decided about a write. The rest is chosen so that the write is likely to succeed.
#[derive(Clone, Copy, Debug, Default)]
pub struct Writer {
    /// The client, which sends it to the node that it is talking to.
    pub client: Option<ClientId>,
    pub to: Option<NodeId>,
    /// True if a goal needs exactly the command that is asked for.
    pub is_exact: bool,
}

impl Session {
    /// A write or a proposal of what an author has `asked` for. A service and a transaction have no such request.
    pub fn probe(&self, asked: Option<&str>) -> Option<Statement> {
        match self.world().protocol().profile().workload {
            Workload::Requests => {
                let command = asked.map(String::from).or_else(|| self.write_of_story())?;
                self.next_write(Writer::default(), Some(&command))
            }
            Workload::Proposals(_) => Some(self.next_proposal(self.idle_proposer()?, asked)),
            Workload::Transaction(_) => None,
        }
    }

    /// A write that continues the run's own: the next number under its last key. Where the values are words, there is none.
    fn write_of_story(&self) -> Option<String> {
        let calls = self.world().clients().calls();
        let writes = Vec::from_iter(calls.iter().filter_map(|call| match &call.operation {
            Operation::Put { key, value } => Some((key, value.parse::<u64>().ok())),
            _ => None,
        }));
        let Some((key, last)) = writes.last() else { return Some("x=1".to_string()) };

        let highest = writes.iter().filter_map(|(_, number)| *number).fold((*last)?, u64::max);
        Some(format!("{key}={}", highest.checked_add(1)?))
    }

    /// A write of what an author has `asked` for.
    pub fn next_write(&self, writer: Writer, asked: Option<&str>) -> Option<Statement> {
        let world = self.world();
        if world.cluster().has_programs()
            || world.protocol().profile().workload != Workload::Requests
        {
            return None;
        }

        let count = self.abridged_scene().requests;
        let usual = || Operation::Put { key: "x".to_string(), value: (count + 1).to_string() };
        let mut operation = asked.and_then(|command| command.parse().ok()).unwrap_or_else(usual);
        let client = writer.client.unwrap_or_else(|| self.sender_of(&operation));

        // A person books a seat in their own name.
        if let Operation::Put { value, .. } = &mut operation
            && !writer.is_exact
            && self.has_display_name(value)
            && let Some(own) = self.value_named_after(client)
        {
            *value = own;
        }

        let talks_to =
            writer.client.and_then(|client| world.clients().get(client)).map(|state| state.target);
        let to = writer.to.or(talks_to.filter(|node| world.host(*node).is_awake()));
        Some(Statement::Request {
            client: Some(Word::new(client.to_string())),
            command: CommandText::Operation(operation),
            to: Some(Word::new(
                world.cluster().name(to.unwrap_or_else(|| self.likeliest_server())),
            )),
        })
    }

    /// The node that is most likely to handle a write.
    fn likeliest_server(&self) -> NodeId {
        let world = self.world();
        let running = world.voters().iter().filter(|node| world.host(*node).is_awake());
        let best_connected =
            running.min_by_key(|node| std::cmp::Reverse(world.reachable_voters(*node).len()));
        working_leader(world).or(world.leader()).or(best_connected).unwrap_or_default()
    }

    /// A proposal by this node.
    pub fn next_proposal(&self, proposer: NodeId, asked: Option<&str>) -> Statement {
        let proposer = Word::new(self.world().cluster().name(proposer));
        let value = asked.map(String::from).or_else(|| self.value_of_story());
        Statement::Propose {
            proposer,
            value: Word::new(value.unwrap_or(VALUE.into())),
            round: None,
        }
    }

    /// The last value that a story proposes and that is not chosen, or else its last one.
    fn value_of_story(&self) -> Option<String> {
        let story = self.history().branches().first().filter(|_| !self.stops().is_empty())?;
        let values =
            Vec::from_iter(story.actions().iter().filter_map(|(_, action)| match action {
                Action::Propose { value, .. } => Some(value.to_string()),
                _ => None,
            }));

        let chosen = self.world().global("chosen").map(|value| value.to_string());
        values.iter().rfind(|value| chosen.as_ref() != Some(*value)).or(values.last()).cloned()
    }

    /// A client that is not waiting. If the value is a person's name, that person sends it, or else another one who can
    /// book in their own name.
    fn sender_of(&self, operation: &Operation) -> ClientId {
        let is_waiting =
            |client| self.world().clients().get(client).is_some_and(|state| state.heard.is_none());
        let value = match operation {
            Operation::Put { value, .. } => value.as_str(),
            _ => "",
        };
        let is_named =
            |client: ClientId| self.display_name(&client.to_string()).eq_ignore_ascii_case(value);
        let can_book = |client| {
            is_named(client)
                || (self.has_display_name(value) && self.value_named_after(client).is_some())
        };
        let is_other_person =
            |client| self.is_person(client) && value.starts_with(char::is_alphabetic);
        let rank = |client: &ClientId| {
            (!can_book(*client), is_waiting(*client), !is_named(*client), is_other_person(*client))
        };
        CLIENTS.into_iter().min_by_key(rank).unwrap_or(CLIENTS[0])
    }

    /// True if the author has named a client.
    pub(crate) fn is_person(&self, client: ClientId) -> bool {
        self.has_display_name(&client.to_string())
    }

    pub(crate) fn has_display_name(&self, word: &str) -> bool {
        self.display_name(word) != word
    }

    /// The value that is displayed with a client's name, such as `ann` for Ann.
    fn value_named_after(&self, client: ClientId) -> Option<String> {
        let name = self.display_name(&client.to_string());
        self.renamed_words().into_iter().find(|(_, shown)| *shown == name).map(|(value, _)| value)
    }

    /// The idle proposer that reaches the most acceptors, and of those the one with the lowest ballot.
    fn idle_proposer(&self) -> Option<NodeId> {
        let world = self.world();
        let proposers = self.proposers().into_iter().filter_map(|name| world.cluster().node(&name));
        let is_idle = |node: &NodeId| {
            let proposal = world.node_view(*node).and_then(|view| view.proposal);
            world.host(*node).is_awake() && proposal.is_none_or(|proposal| !proposal.is_running)
        };
        proposers.filter(is_idle).min_by_key(|node| {
            let reach = (world.reachable_voters(*node) & world.cluster().voters()).len();
            (std::cmp::Reverse(reach), world.status(*node).map(|status| status.epoch))
        })
    }
}
