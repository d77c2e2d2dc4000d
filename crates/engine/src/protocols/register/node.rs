//! The node: its state, and its steps.

use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::message::{Stamp, Write};
use super::rules::*;
use crate::machine::key_value::written_key;
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{Command, Origin};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::headline::Headline;
use crate::protocol::inspect::{Inspect, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::outbox::{Effect, Outbox, Request, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::{NodeStatus, Protocol, Timer};
use crate::translation::msg;
use litemap::LiteMap;

/// A node of the register.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Register {
    pub(super) me: NodeId,
    pub(super) stable: Persistent,
}

/// The durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Persistent {
    /// The greatest counter seen.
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
    const ABOUT: About = super::about::ABOUT;

    type Message = Write;
    type Timer = NoTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        for (stamp, command) in disk.register.values() {
            apply(*stamp, command.clone(), false, out);
        }
        Register { me, stable: disk }
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        let (client, command) = (request.client, request.command());
        let Some(key) = written_key(command.operation()).map(str::to_string) else {
            out.cite(&READ_LOCALLY, facts![client]);
            return apply(self.stamp(), command, true, out);
        };
        self.stable.counter += 1;
        let write = Write { key, stamp: self.stamp(), command };
        out.cite(&WRITE_AT_ONCE, facts![command = Quoted(&write.command), stamp = write.stamp]);
        self.keep(write.clone(), true, out);
        let others: NodeSet = out.cluster().others(self.me).collect();
        out.cite(&TELL_THE_OTHERS, facts![others]);
        for peer in others.iter() {
            out.send(peer, write.clone());
        }
    }

    fn on_message(&mut self, writer: NodeId, write: Write, out: &mut Outbox<Self>) {
        self.stable.counter = self.stable.counter.max(write.stamp.counter);
        let kept = self.stable.register.get(&write.key).map(|(stamp, _)| *stamp);
        let is_newer = kept.is_none_or(|kept| write.stamp > kept);
        let facts = facts![
            writer,
            key = write.key,
            stamp = write.stamp,
            command = Quoted(&write.command),
            kept
        ];
        if is_newer || !out.enforces(&NEWEST_WINS) {
            out.cite(&NEWEST_WINS, facts);
            self.keep(write, false, out);
        } else {
            out.cite(&IGNORE_OLDER, facts);
            out.write(self.stable.clone());
        }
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

impl Register {
    /// A timestamp made of the counter and this node's ID, so that it is unique.
    fn stamp(&self) -> Stamp {
        Stamp { counter: self.stable.counter, writer: self.me }
    }

    /// Stores a write in place of the older one of its key.
    fn keep(&mut self, write: Write, answer: bool, out: &mut Outbox<Self>) {
        let Write { key, stamp, command } = write;
        self.stable.register.insert(key, (stamp, command.clone()));
        out.write(self.stable.clone());
        apply(stamp, command, answer, out);
    }
}

/// Applies a command to the map that clients read. There is no log, so the counter takes the role of a log position.
fn apply(stamp: Stamp, command: Command, answer: bool, out: &mut Outbox<Register>) {
    let origin = Origin { epoch: stamp.counter, counter: u64::from(stamp.writer.0) };
    out.effect(Effect::Apply { origin, command, answer, sessions: false });
}
