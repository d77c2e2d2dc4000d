//! What the stops of a story or of a lesson's part draw, taken together. The plain picture is laid out for all of it, so that
//! nothing moves from one stop to the next.

use crate::scenario::picture_parts::Parts;
use crate::services::recipe::Command;
use crate::session::Session;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::written;
use quorarium_engine::sim::action::Action;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reserved {
    pub parts: Parts,
    /// The clients, each with the node next to which it stands.
    pub clients: Vec<(ClientId, NodeId)>,
    /// The number of commands, and the longest of them.
    pub commands: usize,
    pub longest_command: String,
    /// The last index that any log reaches.
    pub last_index: u64,
    /// The names of the servers that are started during the run.
    pub started: Vec<String>,
    /// The names of the nodes that no stop draws.
    pub absent: Vec<String>,
    /// Each set of variables that some stop has columns for.
    pub variables: Vec<Vec<String>>,
    /// True if a client is ever told to use its lock.
    pub uses_lock: bool,
    /// Each group of voters that a leader uses, from the first to the last.
    pub voters: Vec<NodeSet>,
}

impl Reserved {
    /// Makes room for the commands and the servers of every branch of a run, and for its clients if they are drawn.
    pub fn include(&mut self, session: &Session, has_clients: bool) {
        let mut commands = 0;
        for (_, action) in session.history().branches().iter().flat_map(|branch| branch.actions()) {
            let command = match action {
                Action::Request { client, operation, to } => {
                    if has_clients && self.clients.iter().all(|(known, _)| known != client) {
                        self.clients.push((*client, *to));
                    }
                    self.uses_lock |= matches!(Command::of(operation), Some(Command::Use));
                    operation
                }
                Action::Propose { value, .. } => value,
                Action::Admin { started, .. } => {
                    self.started.retain(|known| !started.contains(known));
                    self.started.extend_from_slice(started);
                    continue;
                }
                _ => continue,
            };

            commands += 1;
            let command = written(&command.brief());
            if command.chars().count() > self.longest_command.chars().count() {
                self.longest_command = command;
            }
        }
        self.commands = self.commands.max(commands);
    }

    /// Makes room for the configurations of a run's current branch.
    pub fn include_voters(&mut self, session: &Session) {
        // A `given` line can replace the founders, so the first node is asked.
        let founders = session.history().world_at(0).membership_at(NodeId(0)).voters;
        let recorded = session.history().members();
        let later = recorded.iter().flat_map(|(_, configuration)| configuration.groups());
        for voters in [founders].into_iter().chain(later) {
            if !self.voters.contains(&voters) {
                self.voters.push(voters);
            }
        }
    }
}
