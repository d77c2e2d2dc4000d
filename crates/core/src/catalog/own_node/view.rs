//! A learner's node as the inspector and the picture show it.

use super::checks::Ghost;
use super::command;
use super::disk::inspect_persistent;
use super::figure_2::PERSISTENT;
use super::json::{Object, Shown, shortened};
use super::node::Node;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::command::{Command, CommandKind};
use quorarium_engine::protocol::erased::AnyNode;
use quorarium_engine::protocol::inspect::{Glyph, Inspect, LogCell, NodeView};
use quorarium_engine::protocol::{NodeStatus, Stable};
use quorarium_engine::protocols::raft::log::Entry;
use quorarium_engine::translation::tr;
use serde_json::Value as Json;

impl AnyNode for Node {
    fn copy(&self) -> Box<dyn AnyNode> {
        Box::new(self.clone())
    }

    fn inspect_stable(&self, see: &mut dyn Inspect) {
        // A trace says nothing about a disk.
        if self.is_traced {
            return;
        }
        let Some(server) = &self.raft else { return self.saved.inspect(see) };
        inspect_persistent(&server.stable, see);
        self.saved.inspect_value(see);
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        see.group(if self.is_traced { "In the trace" } else { "In node.state" });
        let elsewhere: &[&str] = if self.is_traced {
            &["log", "line"]
        } else if self.raft.is_some() {
            &PERSISTENT
        } else {
            &[]
        };
        let is_shown = |name| name == "role" || elsewhere.contains(&name);
        for (name, text) in self.state.fields().filter(|(name, _)| !is_shown(name)) {
            see.variable(name, &Shown(text));
        }
    }

    fn status(&self) -> NodeStatus {
        let role = self.role.unwrap_or("node");
        let leads = matches!(role, "leader" | "primary");
        NodeStatus { role, epoch: self.state.epoch().into(), leads }
    }

    fn leader(&self) -> Option<NodeId> {
        None
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        let status = self.status();
        let glyph = match status.role {
            _ if status.leads => Glyph::Hexagon,
            "candidate" => Glyph::Diamond,
            _ if self.is_changing_view() => Glyph::Diamond,
            _ => Glyph::Circle,
        };
        let badge = self
            .state
            .named_epoch()
            .map(|(word, number)| format!("{}{number}", word[..1].to_ascii_uppercase()));
        NodeView {
            badge: badge.unwrap_or_default(),
            doing: self.doing(cluster),
            log: self.log(),
            card: self.votes(),
            ..NodeView::new(status, glyph, "")
        }
    }
}

/// The entries of a state's `log`, if it has one.
pub fn entries(state: &Object) -> Option<Vec<Json>> {
    serde_json::from_str(state.get("log")?).ok()
}

/// The command of an entry, which is either a command or an object that has one.
pub fn command_of(entry: &Json) -> Option<Command> {
    command::from_json(entry.get("command").unwrap_or(entry)).ok()
}

fn cell(index: u64, term: u64, label: String, committed: bool) -> LogCell {
    let number = if term == 0 { String::new() } else { term.to_string() };
    let (epoch, kind) = (term.into(), CommandKind::Other);
    LogCell { index, epoch, number, label, committed, kind, origin: None }
}

/// The writes that any node has ever applied, in order.
pub fn applied_cells(ghost: &Ghost) -> Vec<LogCell> {
    let writes = (1..).zip(ghost.writes.iter());
    writes.map(|(index, (it, _))| cell(index, 0, it.operation().brief(), true)).collect()
}

impl Node {
    /// True if the node has the status that Viewstamped Replication gives a replica between two views.
    pub(crate) fn is_changing_view(&self) -> bool {
        self.state.string("status").is_some_and(|status| status == "view-change")
    }

    fn doing(&self, cluster: &Cluster) -> String {
        if self.fault.is_some() {
            return "stopped by an error".to_string();
        }
        if self.is_changing_view() {
            return "in a view change".to_string();
        }
        let vote = self.raft.as_ref().and_then(|server| server.stable.voted_for);
        let vote = vote.filter(|_| self.role == Some("follower"));
        vote.map(|node| tr!("voted for {node}", node = cluster.name(node))).unwrap_or_default()
    }

    /// The variables about votes, such as `votedFor = A` and `votes = [A B]`.
    fn votes(&self) -> Vec<String> {
        let fields = self.state.fields().filter(|(name, _)| name.starts_with("vote"));
        fields.map(|(name, text)| format!("{name} = {}", Shown(text).to_value())).collect()
    }

    /// The state's `log`, or else the commands that the node has applied.
    fn log(&self) -> Vec<LogCell> {
        if let Some(server) = &self.raft {
            let entry = |(index, Entry { term, command }): (u64, &Entry)| {
                cell(index, *term, command.operation().brief(), index <= server.commit_index)
            };
            return (1..).zip(server.stable.log.iter()).map(entry).collect();
        }
        let Some(items) = entries(&self.state) else {
            let commands = (1..).zip(self.applied.iter());
            return commands
                .map(|(index, it)| cell(index, 0, it.operation().brief(), true))
                .collect();
        };
        let commit = ["commitIndex", "commitNumber"].iter().find_map(|it| self.state.number(it));
        let commit = commit.unwrap_or(self.applied.len() as u64);
        let item = |(index, item): (u64, &Json)| {
            let term = ["term", "view", "epoch"].iter().find_map(|name| item[name].as_u64());
            if self.is_traced {
                let label = shortened(item["command"].as_str().unwrap_or_default());
                return cell(
                    item["index"].as_u64().unwrap_or(index),
                    term.unwrap_or(0),
                    label,
                    false,
                );
            }
            let label = match command_of(item) {
                Some(command) => command.operation().brief(),
                None => shortened(&item.to_string()),
            };
            cell(index, term.unwrap_or(0), label, index <= commit)
        };
        (1..).zip(&items).map(item).collect()
    }
}
