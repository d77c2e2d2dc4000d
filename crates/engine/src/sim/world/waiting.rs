//! What a world is waiting for, and the messages that never show up in flight.

use super::*;
use crate::protocol::outcome::Outcome;
use crate::protocol::waiting::{Focus, Round, Task};

impl World {
    /// The replies that the running nodes are still collecting.
    pub fn rounds(&self, focus: Focus) -> Vec<Round> {
        self.protocol.rounds(&self.ghost, &self.witness(), focus)
    }

    /// The unfinished work that is neither an election, an entry nor a client's call.
    pub fn task(&self) -> Option<Task> {
        self.protocol.task(&self.ghost, &self.witness())
    }

    /// What the users see, if that is more than a log or a chosen value.
    pub fn outcomes(&self) -> Vec<Outcome> {
        // To the other nodes, a paused node is like one that is cut off.
        let cluster = self.cluster();
        let paused = cluster.nodes().filter(|node| self.host(*node).paused);
        let silent = paused.flat_map(|node| cluster.nodes().map(move |peer| (node, peer)));
        let cuts = Vec::from_iter(self.links.cuts().chain(silent));
        self.protocol.outcomes(&self.ghost, &self.witness(), &cuts)
    }

    /// How long it may take until a timer that is running now has its effect, if that is much longer than an election.
    pub fn patience(&self) -> Micros {
        self.protocol.patience(&self.ghost, &self.witness())
    }

    /// The messages that wait for a node's fsync, each with its receiver and the step that made it.
    pub fn unsent(&self, node: NodeId) -> impl Iterator<Item = (Endpoint, &Body, u64)> {
        self.host(node).held.iter().map(|it| (it.to, &it.body, it.made_in))
    }

    /// The messages that the last step lost as it sent them, if that step was traced. Each comes
    /// with its sender, its receiver and the step that made it.
    pub fn lost_at_once(&self) -> &[(Endpoint, Endpoint, Body, u64)] {
        &self.scratch.lost_at_once
    }

    /// A copy that takes the same steps, but faster, because it records no key moments.
    pub fn unwatched(&self) -> World {
        World { moments: None, ..self.clone() }
    }
}
