//! The node: its state, and the dispatch of its inputs.

use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::message::{RegisterMessage, Timestamp};
use super::operation::Pending;
use super::replica::{Persistent, apply};
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::given::{GivenState, GivenWrite, Stated};
use crate::protocol::headline::{Headline, Present};
use crate::protocol::inspect::{Inspect, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::options::{MIN_TIMER, OptionKind, OptionSpec};
use crate::protocol::outbox::{Outbox, Request, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::refusals::Refusals;
use crate::protocol::rule::Rule;
use crate::protocol::theorems::Theorems;
use crate::protocol::waiting::{Focus, Round};
use crate::protocol::{NodeStatus, Protocol, Timer};
use crate::translation::msg;

/// A replica of the quorum register.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct QuorumRegister {
    pub(super) me: NodeId,
    pub(super) stable: Persistent,
    /// The operations that it is running for clients. The one that changed most recently is last.
    pub(super) pending: Vec<Pending>,
}

/// The timer that runs while an operation is waiting for a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ResendTimer;

impl Timer for ResendTimer {
    const ALL: &'static [Self] = &[ResendTimer];
    fn name(self) -> &'static str {
        "resend"
    }
}

pub(super) static RESEND_AFTER: OptionSpec = OptionSpec {
    name: "resend",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "200ms",
    description: "How long a replica waits for a quorum before it resends its Query or Store.",
};

impl Protocol for QuorumRegister {
    const PROFILE: Profile = super::profile::PROFILE;
    const QUESTIONS: Questions = super::questions::QUESTIONS;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const KEY_RULES: &'static [&'static Rule] = super::moments::KEY_RULES;
    const ABOUT: About = super::about::ABOUT;
    const REFUSALS: Refusals = super::profile::REFUSALS;

    type Message = RegisterMessage;
    type Timer = ResendTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn complete_disks(
        disks: &mut [Persistent],
        stated: &Stated,
        _: &Cluster,
    ) -> Result<(), String> {
        super::given::complete(disks, stated);
        Ok(())
    }

    fn why_unreachable(disks: &[Persistent], _: &Stated, cluster: &Cluster) -> Option<String> {
        super::given::why_unreachable(disks, cluster)
    }

    fn given_writes(given: &GivenState, cluster: &Cluster) -> Vec<GivenWrite> {
        super::given::writes(given, cluster)
    }

    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // The state machine is lost in a crash, so it is rebuilt from the disk.
        for (_, version) in disk.versions.iter() {
            apply(version, out);
        }

        QuorumRegister { me, stable: disk, pending: Vec::new() }
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        self.start_operation(request, out);
    }

    fn on_message(&mut self, from: NodeId, message: RegisterMessage, out: &mut Outbox<Self>) {
        match message {
            RegisterMessage::Query { call, key } => self.on_query(from, call, key, out),
            RegisterMessage::QueryReply { call, version } => {
                self.on_query_reply(from, call, version, out)
            }
            RegisterMessage::Store { call, key, version } => {
                self.on_store(from, call, key, version, out)
            }
            RegisterMessage::StoreReply { call, timestamp } => {
                self.on_store_reply(from, call, timestamp, out)
            }
        }
    }

    fn on_timer(&mut self, _: ResendTimer, out: &mut Outbox<Self>) {
        self.resend(out);
    }

    fn on_synced(&mut self, _write: WriteId, _out: &mut Outbox<Self>) {}

    fn inspect(&self, see: &mut dyn Inspect) {
        super::inspect::volatile(self, see);
    }

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        let epoch = self.stable.timestamp(&self.stable.last_key).map(Timestamp::epoch);
        NodeStatus { role: msg!("replica"), epoch: epoch.unwrap_or_default(), leads: false }
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        super::inspect::node_view(self, cluster)
    }

    fn last_committed(&self, _cluster: &Cluster) -> Option<u64> {
        Some(self.stable.versions.len() as u64).filter(|keys| *keys > 0)
    }

    fn headlines() -> &'static [Headline<Self>] {
        HEADLINES
    }

    fn rounds(now: &Present<Self>, focus: Focus) -> Vec<Round> {
        super::rounds::all(now, focus)
    }

    fn key_moment(now: &Present<Self>, step: &LastStep) -> Option<KeyMoment> {
        super::moments::find(now, step)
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
        ghost.versions.remove(&node);
    }
}
