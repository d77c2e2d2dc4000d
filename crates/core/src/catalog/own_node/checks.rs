//! The invariants of a learner's code: three for any replicated log, and for a Raft those that our own Raft is checked against.

use super::disk::Saved;
use super::node::Node;
use litemap::LiteMap;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::command::{CallId, Command, written};
use quorarium_engine::protocol::erased::Witness;
use quorarium_engine::protocol::invariant::{Invariant, Report};
use quorarium_engine::protocol::shared_map::SharedMap;
use quorarium_engine::protocol::shared_vec::SharedVec;
use quorarium_engine::protocols::raft::invariants as raft;
use quorarium_engine::protocols::raft::invariants::{ServerView, Servers};
use quorarium_engine::protocols::raft::node::Persistent;

/// The invariant that an exception, a limit or an invalid value violates.
pub const RUNS_WITHOUT_ERROR: &str = "Runs Without Error";
const SAME_COMMANDS: &str = "Same Commands";
const ONLY_CLIENT_COMMANDS: &str = "Only Client Commands";

const OWN: [Invariant; 3] = [
    Invariant {
        name: RUNS_WITHOUT_ERROR,
        section: "Your code",
        description: "No step throws an exception, exceeds a limit or uses an invalid value.",
    },
    Invariant {
        name: SAME_COMMANDS,
        section: "State machine replication",
        description: "All nodes apply the same writes in the same order.",
    },
    Invariant {
        name: ONLY_CLIENT_COMMANDS,
        section: "State machine replication",
        description: "A node applies only commands that a client has sent.",
    },
];

/// Raft's invariants that do not apply: nextIndex may fall harmlessly, and the membership never changes.
const LEFT_OUT: [&str; 2] = ["Next Above Match", "Quorums Overlap"];

/// Raft's invariants that hold only for a node that saves its state.
const ABOUT_DISKS: [&str; 2] = ["Match Is Durable", "Committed Is Durable"];

pub fn invariants(is_raft: bool) -> Vec<Invariant> {
    let of_raft = raft::INVARIANTS.iter().map(|(it, _)| it);
    let of_raft = of_raft.filter(|it| is_raft && !LEFT_OUT.contains(&it.name));
    of_raft.chain(&OWN).copied().collect()
}

#[derive(Clone, Default)]
pub struct Ghost {
    pub raft: raft::Ghost,
    /// The command of each call that has reached a node.
    requests: SharedMap<CallId, Command>,
    /// The writes in the order in which they were first applied, each with the node that did so.
    pub writes: SharedVec<(Command, NodeId)>,
    pub checked: LiteMap<NodeId, Checked>,
}

/// How much of a node's record has been checked since it started.
#[derive(Clone, Copy, Default)]
pub struct Checked {
    started_in: u64,
    received: usize,
    applied: usize,
    /// The number of writes among the applied commands. A read changes nothing, so it may be applied on one node alone.
    pub writes: usize,
}

impl Ghost {
    /// Checks the node that changed, and records its state.
    pub fn observe(&mut self, witness: &dyn Witness, report: Report) {
        let me = witness.changed();
        let node = witness.node(me).and_then(Node::of);
        if let Some(node) = node {
            if let Some(fault) = &node.fault {
                let place = fault.line.map(|line| format!(" at line {line}")).unwrap_or_default();
                let name = witness.cluster().name(me);
                return report(
                    RUNS_WITHOUT_ERROR,
                    format!("{name} stopped{place}: {}", fault.message),
                );
            }
            self.check_commands(node, me, witness.cluster(), report);
        }
        if witness.disk(me).read::<Saved>().raft.is_some() {
            let checks_disks = node.is_some_and(|it| it.checks_disks);
            raft::observe_other(&mut self.raft, &Rafts(witness), &mut |name, seen| {
                if checks_disks || !ABOUT_DISKS.contains(&name) {
                    report(name, seen);
                }
            });
        }
    }

    fn check_commands(&mut self, node: &Node, me: NodeId, cluster: &Cluster, report: Report) {
        let checked = self.checked.entry(me).or_default();
        if checked.started_in != node.started_in {
            *checked = Checked { started_in: node.started_in, ..Checked::default() };
        }
        for command in node.received.iter_from(checked.received) {
            command.call().and_then(|call| self.requests.insert(call, command.clone()));
        }
        let (name, shown) = (cluster.name(me), |it: &Command| written(&it.to_string()));
        for command in node.applied.iter_from(checked.applied) {
            if command.call().is_some_and(|call| self.requests.get(&call) != Some(command)) {
                let seen = format!("{name} applies {}, which no client has sent.", shown(command));
                report(ONLY_CLIENT_COMMANDS, seen);
            }
            if command.operation().is_read() {
                continue;
            }
            checked.writes += 1;
            match self.writes.get(checked.writes - 1) {
                None => self.writes.push((command.clone(), me)),
                Some((first, _)) if first == command => {}
                Some((first, by)) => report(
                    SAME_COMMANDS,
                    format!(
                        "{name} applies {} as write number {}, but {} applied {} at that position.",
                        told_apart(command, first),
                        checked.writes,
                        cluster.name(*by),
                        told_apart(first, command)
                    ),
                ),
            }
        }
        (checked.received, checked.applied) = (node.received.len(), node.applied.len());
    }
}

/// A command, followed by its call if the other command would look the same.
fn told_apart(command: &Command, other: &Command) -> String {
    let shown = written(&command.to_string());
    match command.call().filter(|_| command.operation() == other.operation()) {
        Some(CallId { client, sequence }) => format!("{shown} ({client}'s request {sequence})"),
        None => shown,
    }
}

/// The nodes as Raft's invariants see them.
struct Rafts<'a>(&'a dyn Witness);

impl Servers for Rafts<'_> {
    fn cluster(&self) -> &Cluster {
        self.0.cluster()
    }

    fn changed(&self) -> NodeId {
        self.0.changed()
    }

    fn server(&self, node: NodeId) -> Option<ServerView<'_>> {
        Some(Node::of(self.0.node(node)?)?.raft.as_ref()?.view())
    }

    fn disk(&self, node: NodeId) -> &Persistent {
        let disk = self.0.disk(node).read::<Saved>().raft.as_ref();
        disk.unwrap_or_else(|| unreachable!("all nodes of a cluster run the same protocol"))
    }
}
