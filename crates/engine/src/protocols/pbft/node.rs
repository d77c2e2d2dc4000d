//! The replica: its profile and state, the dispatch of its inputs, and its timers.

use super::certificate::{
    Assignment, Certificate, CheckpointProof, faults, primary, quorum, safe_quorum,
};
use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::log::Persistent;
use super::message::{PbftMessage, ViewChange};
use super::options::{STATUS_INTERVAL, VIEW_CHANGE_TIMEOUT};
use super::rules::{MATCHING_REPLIES, RESTART};
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::Command;
use crate::protocol::fact::facts;
use crate::protocol::headline::{Count, Headline, Present};
use crate::protocol::inspect::{Inspect, LogCell, NodeView, Signatures};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::lies::{Field, Lies};
use crate::protocol::outbox::{Environment, Outbox, Request, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::refusals::Refusals;
use crate::protocol::rule::Rule;
use crate::protocol::theorems::Theorems;
use crate::protocol::time::Micros;
use crate::protocol::waiting::{Focus, Round};
use crate::protocol::{NodeStatus, Protocol, Timer};
use crate::state_machine::key_value::KeyValue;
use crate::translation::msg;
use litemap::LiteMap;
use std::rc::Rc;

/// A replica of PBFT.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pbft {
    pub(super) me: NodeId,
    pub(super) stable: Persistent,
    /// The primary of its view.
    pub(super) primary: NodeId,
    /// The service, which remembers each client's last timestamp and reply.
    pub(super) service: KeyValue,
    /// The requests that it has received and not executed, oldest first.
    pub(super) pending: Vec<Command>,
    /// The Prepares and Commits that it has received, by sequence number. Those that match share a certificate.
    pub(super) votes: LiteMap<u64, Vec<Certificate>>,
    /// The PrePrepares that have overtaken the NewView of their view.
    pub(super) early_pre_prepares: Vec<Assignment>,
    /// The Checkpoints that it has received for sequence numbers above its stable checkpoint.
    pub(super) checkpoints: Vec<CheckpointProof>,
    /// The latest ViewChange of each other replica.
    pub(super) view_changes: LiteMap<NodeId, Rc<ViewChange>>,
    /// The number of view changes that it has started since it last executed a request.
    pub(super) view_change_attempts: u32,
    /// The highest sequence number in any message since it last sent its status.
    pub(super) highest_seen: u64,
    /// Its last write, until the disk has it.
    pub(super) unsynced: Option<WriteId>,
    /// Whether each timer is running.
    timers: [bool; 2],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PbftTimer {
    ViewChange,
    Status,
}

impl Timer for PbftTimer {
    const ALL: &'static [Self] = &[PbftTimer::ViewChange, PbftTimer::Status];

    fn name(self) -> &'static str {
        if self == PbftTimer::ViewChange { "view-change" } else { "status" }
    }

    fn is_extension(self) -> bool {
        self == PbftTimer::Status
    }
}

/// The timers double in length at most this often.
const DOUBLINGS_MAX: u32 = 4;

impl Pbft {
    /// True if it is the primary of a view that has begun.
    pub(super) fn is_primary(&self) -> bool {
        self.primary == self.me && !self.stable.is_changing
    }

    /// Writes the durable state. The messages of this step are sent only once it is on disk.
    pub(super) fn persist(&mut self, out: &mut Outbox<Self>) {
        self.unsynced = Some(out.write(self.stable.clone()));
    }

    pub(super) fn multicast(&self, message: &PbftMessage, out: &mut Outbox<Self>) {
        out.cluster().others(self.me).for_each(|other| out.send(other, message.clone()));
    }

    /// Stops a timer. If it is still needed, it starts again at the end of the step.
    pub(super) fn stop_timer(&mut self, timer: PbftTimer, out: &mut Outbox<Self>) {
        if std::mem::take(&mut self.timers[timer as usize]) {
            out.cancel_timer(timer);
        }
    }

    /// Starts a timer unless it is already running, or stops it if it has no length.
    fn update_timer(&mut self, timer: PbftTimer, length: Option<Micros>, out: &mut Outbox<Self>) {
        let Some(length) = length else {
            self.stop_timer(timer, out);
            return;
        };

        // Restarting a running timer would let any stream of messages postpone it forever.
        let was_running = std::mem::replace(&mut self.timers[timer as usize], true);
        if !was_running {
            out.set_timer(timer, length..=length);
        }
    }

    /// Does everything that the step has made possible, and leaves the right timers running.
    fn finish_step(&mut self, out: &mut Outbox<Self>) {
        self.complete_phases(out);
        self.execute_committed(out);
        self.try_to_stabilize_checkpoint(out);
        self.assign_sequence_numbers(out);
        self.update_timers(out);
    }

    fn update_timers(&mut self, out: &mut Outbox<Self>) {
        // A view can begin only once a quorum has asked for it. If the timer ran before that, an
        // isolated replica would race through the views, far ahead of the others (§4.5.2).
        let expects_progress = if self.stable.is_changing {
            self.view_change_senders().len() >= quorum(out)
        } else {
            !self.is_primary() && !self.pending.is_empty()
        };

        // The timers double with each failed view change, so that a slow view gets time to begin.
        let doublings = self.view_change_attempts.saturating_sub(1).min(DOUBLINGS_MAX);
        let length = |option| out.settings().length(option).map(|it| Micros(it.0 << doublings));
        let timeout = length(&VIEW_CHANGE_TIMEOUT).filter(|_| expects_progress);
        let interval = length(&STATUS_INTERVAL).filter(|_| self.has_unfinished_work(out));

        self.update_timer(PbftTimer::ViewChange, timeout, out);
        self.update_timer(PbftTimer::Status, interval, out);
    }
}

impl Protocol for Pbft {
    const PROFILE: Profile = super::profile::PROFILE;
    const QUESTIONS: Questions = super::questions::QUESTIONS;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const ABOUT: About = super::about::ABOUT;
    const REFUSALS: Refusals = super::profile::REFUSALS;

    const LIES: Option<Lies<Self>> = Some(super::lies::LIES);
    const CHANGEABLE_FIELDS: &'static [Field] = super::lies::FIELDS;
    const KEY_RULES: &'static [&'static Rule] = super::moments::KEY_RULES;

    type Message = PbftMessage;
    type Timer = PbftTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn quorum(cluster: &Cluster) -> Option<usize> {
        Some(safe_quorum(cluster))
    }

    fn quorum_without(cluster: &Cluster, rules_off: &[&'static Rule]) -> Option<usize> {
        Some(quorum(&(cluster, rules_off)))
    }

    fn matching_replies(Environment { cluster, rules_off, .. }: &Environment) -> Option<usize> {
        Some(if rules_off.contains(&&MATCHING_REPLIES) { 1 } else { faults(cluster) + 1 })
    }

    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        let mut replica = Pbft {
            me,
            primary: primary(disk.view, out.cluster()),
            stable: disk,
            service: KeyValue::default(),
            pending: Vec::new(),
            votes: LiteMap::new(),
            early_pre_prepares: Vec::new(),
            checkpoints: Vec::new(),
            view_changes: LiteMap::new(),
            view_change_attempts: 0,
            highest_seen: 0,
            unsynced: None,
            timers: [false; 2],
        };
        replica.restore_service(out);
        replica
    }

    /// Resumes after a crash. The replica persisted its view and its log before it sent any message
    /// that depends on them, and has just read them back. If it had forgotten them, it could vote
    /// for two requests with one sequence number, as a faulty replica would.
    fn on_restart(&mut self, out: &mut Outbox<Self>) {
        out.cite(&RESTART, facts![view = self.stable.view]);

        // The others may have moved on while the replica was down. It assumes that it is behind, so
        // that it asks them at least once for what it has missed.
        self.highest_seen = u64::MAX;

        // The list of pending requests was only in memory. The replica rebuilds it from its log, or
        // else it would not suspect a primary that leaves those requests unfinished.
        for pre_prepare in self.stable.clone().accepted() {
            self.add_pending(&pre_prepare.request);
        }

        // This continues any work that the log allows, and starts the timers.
        self.finish_step(out);
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        self.on_client_request(request.command(), true, out);
        self.finish_step(out);
    }

    fn on_message(&mut self, from: NodeId, message: PbftMessage, out: &mut Outbox<Self>) {
        // Even a message that the replica must ignore can show that it has fallen behind.
        if let Some(assignment) = message.assignment() {
            self.highest_seen = self.highest_seen.max(assignment.sequence);
        }

        match message {
            PbftMessage::Forward(request) => self.on_client_request(request, false, out),
            PbftMessage::PrePrepare(assignment) => self.on_pre_prepare(from, assignment, out),
            PbftMessage::Vote(phase, assignment, signer) => {
                self.on_vote(signer, phase, assignment, out)
            }
            PbftMessage::Checkpoint { sequence, digest } => {
                self.on_checkpoint(from, sequence, digest, out)
            }
            PbftMessage::ViewChange(view_change) => self.on_view_change(view_change, out),
            PbftMessage::NewView(new_view) => self.on_new_view(new_view, out),
            PbftMessage::Status(status) => self.on_status(from, status, out),
            PbftMessage::State(state) => self.on_state(from, &state, out),
        }

        self.finish_step(out);
    }

    fn on_timer(&mut self, timer: PbftTimer, out: &mut Outbox<Self>) {
        self.timers[timer as usize] = false;
        match timer {
            PbftTimer::ViewChange => self.suspect_primary(out),
            PbftTimer::Status => self.send_status(out),
        }
        self.finish_step(out);
    }

    fn on_synced(&mut self, write: WriteId, out: &mut Outbox<Self>) {
        self.unsynced = self.unsynced.filter(|last| *last > write);
        self.finish_step(out);
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        super::inspect::volatile(self, see);
    }

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        let role = match self.stable.is_changing {
            true => msg!("changing"),
            false if self.is_primary() => msg!("primary"),
            false => msg!("backup"),
        };
        NodeStatus { role, epoch: self.stable.view.into(), leads: self.is_primary() }
    }

    fn view(&self, _: &Cluster) -> NodeView {
        super::inspect::node_view(self)
    }

    fn certificates(&self, environment: &Environment) -> Option<Vec<Signatures>> {
        Some(self.all_certificates(environment))
    }

    fn last_committed(&self, _cluster: &Cluster) -> Option<u64> {
        Some(self.stable.last_executed()).filter(|last| *last > 0)
    }

    fn heeds(disk: &Persistent, primary: &Self) -> bool {
        disk.view <= primary.stable.view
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

    fn counts(now: &Present<Self>) -> Vec<Count> {
        super::counts::all(now)
    }

    fn decided(ghost: &Ghost) -> Vec<LogCell> {
        ghost.cells()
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

    fn observe_delivery(ghost: &mut Ghost, from: NodeId, node: NodeId, message: &PbftMessage) {
        ghost.received.overhear(from, node, message);
    }

    fn forget(ghost: &mut Ghost, node: NodeId) {
        ghost.forget(node);
    }
}
