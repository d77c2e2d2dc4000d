//! The node: its state, and its steps.

use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::message::{Stamp, Write};
use super::rules::*;
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{Command, Origin};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::headline::Headline;
use crate::protocol::inspect::{Inspect, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::outbox::{Effect, Outbox, Request, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::theorems::Theorems;
use crate::protocol::{NodeStatus, Protocol, Timer};
use crate::state_machine::key_value::written_key;
use crate::translation::msg;
use litemap::LiteMap;

/// A node of the register. Everything that it knows is durable, so it has no volatile state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Register {
    pub(super) me: NodeId,
    pub(super) stable: Persistent,
}

/// The durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Persistent {
    /// The highest counter in any timestamp that the node has seen (a Lamport clock).
    pub counter: u64,
    /// For each key, the newest write.
    pub register: LiteMap<String, (Stamp, Command)>,
}

/// The register sets no timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NoTimer {}

impl Timer for NoTimer {
    const ALL: &'static [Self] = &[];
    fn name(self) -> &'static str {
        match self {}
    }
}

impl Protocol for Register {
    const PROFILE: Profile = super::profile::PROFILE;
    const QUESTIONS: Questions = super::questions::QUESTIONS;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const ABOUT: About = super::about::ABOUT;

    type Message = Write;
    type Timer = NoTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // The state machine that clients read is lost in a crash, so it is rebuilt from the disk.
        for (timestamp, command) in disk.register.values() {
            apply(*timestamp, command.clone(), Respond::No, out);
        }

        Register { me, stable: disk }
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        match written_key(&request.operation) {
            Some(key) => self.serve_write(key.to_string(), request.command(), out),
            None => self.serve_read(&request, out),
        }
    }

    fn on_message(&mut self, from: NodeId, write: Write, out: &mut Outbox<Self>) {
        self.on_write(from, write, out);
    }

    fn on_timer(&mut self, timer: NoTimer, _out: &mut Outbox<Self>) {
        match timer {}
    }

    fn on_synced(&mut self, _write: WriteId, _out: &mut Outbox<Self>) {}

    fn inspect(&self, _see: &mut dyn Inspect) {}

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        NodeStatus { role: msg!("replica"), epoch: self.stable.counter.into(), leads: false }
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        super::inspect::node_view(self, cluster)
    }

    fn headlines() -> &'static [Headline<Self>] {
        HEADLINES
    }

    fn invariants() -> &'static [(Invariant, Check<Self>)] {
        invariants::INVARIANTS
    }

    fn check(ghost: &Ghost, witness: &dyn Witness<Self>, report: Report) {
        invariants::check(ghost, witness, report);
    }

    fn observe(ghost: &mut Ghost, witness: &dyn Witness<Self>) {
        invariants::observe(ghost, witness);
    }

    fn forget(ghost: &mut Ghost, node: NodeId) {
        invariants::forget(ghost, node);
    }
}

// The steps. The lab's Why? panel shows the function that cites a rule and nothing else, so each
// function has one paragraph for each decision, and says what would go wrong without it.
impl Register {
    /// Serves a client's read from this node's own replica.
    fn serve_read(&self, request: &Request, out: &mut Outbox<Self>) {
        // No other node is asked, so the read succeeds even during a partition. The price is that
        // it misses any write that has not reached this node.
        out.cite(&READ_LOCALLY, facts![client = request.client]);

        // The state machine runs reads too, and replies. The timestamp only labels the command.
        apply(self.timestamp(), request.command(), Respond::ToClient, out);
    }

    /// Stores a client's write, and then replicates it.
    fn serve_write(&mut self, key: String, command: Command, out: &mut Outbox<Self>) {
        // The timestamp must exceed every one that this node has seen. Otherwise other nodes could
        // discard the write in favor of the value that it was meant to replace.
        self.stable.counter += 1;
        let write = Write { key, stamp: self.timestamp(), command };

        // The client gets its reply without waiting for any other node, so writes succeed during a
        // partition. But a concurrent write with a higher timestamp will silently overwrite it.
        out.cite(&WRITE_AT_ONCE, facts![command = Quoted(&write.command), stamp = write.stamp]);
        self.store(write.clone(), Respond::ToClient, out);

        // This message is the only way for the other nodes to learn of the write. It is never
        // resent, so a node that misses it stays stale until it gets a newer write to the key.
        let others: NodeSet = out.cluster().others(self.me).collect();
        out.cite(&TELL_THE_OTHERS, facts![others]);
        for peer in others.iter() {
            out.send(peer, write.clone());
        }
    }

    /// Handles a write that another node has accepted from its client.
    fn on_write(&mut self, writer: NodeId, write: Write, out: &mut Outbox<Self>) {
        // The counter catches up, so that this node's next write ranks above the one it just saw.
        self.stable.counter = self.stable.counter.max(write.stamp.counter);

        let stored = self.stable.register.get(&write.key).map(|(timestamp, _)| *timestamp);
        let command = Quoted(&write.command);
        let facts = facts![writer, key = write.key, stamp = write.stamp, command, kept = stored];

        // Writes reach different nodes in different orders. If the last one to arrive won, as it
        // does with the rule off, two nodes could get the same writes and keep different values.
        let is_newer = stored.is_none_or(|stored| write.stamp > stored);
        if is_newer || !out.enforces(&NEWEST_WINS) {
            out.cite(&NEWEST_WINS, facts);
            self.store(write, Respond::No, out);
        } else {
            // The write is a duplicate or has been superseded, so the node keeps its value. The
            // counter had already caught up with that value, so this persists an unchanged state.
            out.cite(&IGNORE_OLDER, facts);
            out.write(self.stable.clone());
        }
    }

    /// The current timestamp. The node's ID breaks ties between nodes with the same counter.
    fn timestamp(&self) -> Stamp {
        Stamp { counter: self.stable.counter, writer: self.me }
    }

    /// Persists and applies a write, which replaces the previous write to its key.
    fn store(&mut self, write: Write, respond: Respond, out: &mut Outbox<Self>) {
        let Write { key, stamp, command } = write;
        self.stable.register.insert(key, (stamp, command.clone()));
        out.write(self.stable.clone());
        apply(stamp, command, respond, out);
    }
}

/// Whether a node sends the client the result of a command. Only the node that received the request
/// does.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Respond {
    ToClient,
    No,
}

/// Applies a command to the state machine. There is no log, so the timestamp identifies the command
/// in place of a log index.
fn apply(timestamp: Stamp, command: Command, respond: Respond, out: &mut Outbox<Register>) {
    let origin = Origin { epoch: timestamp.counter, counter: u64::from(timestamp.writer.0) };
    let answer = respond == Respond::ToClient;
    out.effect(Effect::Apply { origin, command, answer, sessions: false });
}
