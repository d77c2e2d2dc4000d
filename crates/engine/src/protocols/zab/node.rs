//! The server: its state, and its steps on a message, a timer, a request, a disk or a connection.

use super::headlines::HEADLINES;
use super::history::{History, Zxid};
use super::invariants::{self, Ghost};
use super::message::{Mode, ZabMessage};
use super::options::*;
use super::rules::*;
use super::state::{Following, Looking, OnSynced, Phase, Promise, Role};
use super::vote::{ServerState, Vote};
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::fact::facts;
use crate::protocol::given::Stated;
use crate::protocol::headline::{Count, Headline, Present};
use crate::protocol::inspect::{Inspect, LogCell, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::options::Settings;
use crate::protocol::outbox::{Outbox, Request, When, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::rule::Rule;
use crate::protocol::theorems::Theorems;
use crate::protocol::waiting::{Focus, Round};
use crate::protocol::window::Window;
use crate::protocol::{LinkState, NodeStatus, Protocol, Timer};
use crate::protocols::quorum::majority;

/// A ZAB server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Zab {
    pub(super) me: NodeId,
    pub(super) stable: Persistent,
    /// The number of transactions that it has delivered. The last one's zxid is lastCommitted.
    pub(super) delivered: u64,
    pub(super) role: Role,
    /// The last vote that it gave, which it sends to servers that are looking.
    pub(super) vote: Vote,
    /// electionEpoch: the round of the last election in which it took part.
    pub(super) round: u64,
    /// The work that waits for its disk.
    pub(super) after_fsync: Vec<(WriteId, OnSynced)>,
}

/// A server's durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Persistent {
    /// f.p: the last epoch that it promised.
    pub accepted_epoch: u64,
    /// f.a: the epoch of the last leader whose history it adopted.
    pub current_epoch: u64,
    /// h.
    pub history: History,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ZabTimer {
    /// Looking: the time after which the vote is sent again.
    Election,
    /// Leaders: the time between two pings.
    Heartbeat,
    /// Followers: the time to wait for the leader. Leaders: the time to wait for a quorum, and between two checks of
    /// followers.
    Connection,
    /// Looking: the time to wait for a better vote.
    Finalize,
}

impl Timer for ZabTimer {
    const ALL: &'static [Self] =
        &[ZabTimer::Election, ZabTimer::Heartbeat, ZabTimer::Connection, ZabTimer::Finalize];

    fn name(self) -> &'static str {
        match self {
            ZabTimer::Election => "election",
            ZabTimer::Heartbeat => "heartbeat",
            ZabTimer::Connection => "connection",
            ZabTimer::Finalize => "finalize",
        }
    }
}

impl Protocol for Zab {
    const PROFILE: Profile = super::profile::PROFILE;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const ABOUT: About = super::about::ABOUT;
    const QUESTIONS: Questions = super::questions::QUESTIONS;
    const KEY_RULES: &'static [&'static Rule] = super::moments::KEY_RULES;

    type Message = ZabMessage;
    type Timer = ZabTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn complete_disks(
        disks: &mut [Persistent],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Result<(), String> {
        super::given::complete(disks, stated, cluster)
    }

    fn why_unreachable(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> Option<String> {
        super::given::why_unreachable(disks, stated, cluster)
    }

    /// Starts a server from its disk, for the first time or after a crash. The disk holds the last
    /// epoch that it promised (acceptedEpoch), its history, and the epoch of the leader from which
    /// it adopted that history (currentEpoch).
    fn start(me: NodeId, mut disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // With this rule off, the server forgets its promise, and may promise the same epoch again.
        if !out.enforces(&PERSIST_ACCEPTED_EPOCH) {
            disk.accepted_epoch = disk.current_epoch;
        }

        let accepted = disk.accepted_epoch;
        let current = disk.current_epoch;
        out.cite(&RESTART, facts![accepted, current, history = disk.history]);

        // A promise binds the server even if it crashed before it could join that epoch.
        if accepted > current {
            out.cite(&PERSIST_ACCEPTED_EPOCH, facts![accepted]);
        }

        // The disk does not say which transactions are committed, and the leader may have changed.
        // So the server delivers nothing until it has found a leader and synchronized with it.
        let mut server = Zab {
            me,
            vote: Vote { epoch: current, zxid: disk.history.last(), leader: me },
            stable: disk,
            delivered: 0,
            role: Role::Looking(Looking::new(out.cluster().founders().len())),
            round: 0,
            after_fsync: Vec::new(),
        };
        server.look_for_leader(out);
        server
    }

    fn on_message(&mut self, from: NodeId, message: ZabMessage, out: &mut Outbox<Self>) {
        // Votes use a separate port, so they do not show that their sender is leading or following.
        if !matches!(message, ZabMessage::Notification(_)) || !out.enforces(&REACH_LEADER) {
            self.record_alive(from, out);
        }

        match message {
            ZabMessage::Notification(notification) => self.on_notification(from, notification, out),

            // Phase 1: discovery.
            ZabMessage::FollowerInfo { accepted_epoch, .. } => {
                self.on_cepoch(from, accepted_epoch, out)
            }
            ZabMessage::LeaderInfo { epoch, .. } => self.on_new_epoch(from, epoch, out),
            ZabMessage::AckEpoch { current_epoch, last, history, epoch } => {
                let promise =
                    current_epoch.map(|current_epoch| Promise { current_epoch, last, history });
                self.on_ack_epoch(from, epoch, promise, last, out);
            }

            // Phase 2: synchronization. ZooKeeper's ACK for NEWLEADER has the counter 0.
            ZabMessage::Diff { .. } => self.on_diff(from, out),
            ZabMessage::Trunc { zxid } => self.on_trunc(from, zxid, out),
            ZabMessage::Snap { history } => self.on_snap(from, history, out),
            ZabMessage::NewLeader { epoch, history } => {
                self.on_new_leader(from, epoch, history, out)
            }
            ZabMessage::AckLeader { epoch }
            | ZabMessage::Ack { zxid: Zxid { epoch, counter: 0 } } => {
                self.count_ack_leader(from, epoch, out)
            }
            ZabMessage::CommitLeader { epoch, zxid } => {
                self.on_commit_leader(from, epoch, zxid, out)
            }
            ZabMessage::UpToDate { epoch } => self.on_up_to_date(from, epoch, out),

            // Phase 3: broadcast.
            ZabMessage::Propose { transaction, .. } => self.on_propose(from, transaction, out),
            ZabMessage::Ack { zxid } => self.on_ack(from, zxid, out),
            ZabMessage::Commit { zxid } => self.on_commit(from, zxid, out),

            // Heartbeats and reads.
            ZabMessage::Ping { epoch, is_answer } => self.on_ping(from, epoch, is_answer, out),
            ZabMessage::Sync { number, is_answer: false, .. } => self.on_sync(from, number, out),
            ZabMessage::Sync { is_answer: true, .. } => self.on_sync_reply(from, out),
        }
    }

    fn on_timer(&mut self, timer: ZabTimer, out: &mut Outbox<Self>) {
        match (timer, &self.role) {
            (ZabTimer::Election, Role::Looking(_)) => self.resend_vote(out),
            (ZabTimer::Finalize, Role::Looking(_)) => self.finalize_election(out),
            (ZabTimer::Heartbeat, Role::Leading(_)) => self.send_pings(out),
            (ZabTimer::Connection, Role::Leading(_)) => self.check_quorum(out),
            (ZabTimer::Connection, Role::Following(_)) => self.on_leader_timeout(out),
            _ => {}
        }
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        if request.operation.is_read() {
            self.on_read(request, out);
        } else {
            self.on_write(request, out);
        }
    }

    fn on_synced(&mut self, write: WriteId, out: &mut Outbox<Self>) {
        // An fsync also covers all earlier writes.
        let count = self.after_fsync.iter().take_while(|(awaited, _)| *awaited <= write).count();
        let ready: Vec<_> = self.after_fsync.drain(..count).collect();

        for (_, step) in ready {
            match step {
                OnSynced::CountPromise(epoch) => self.count_own_promise(epoch, out),
                OnSynced::CountAckLeader(epoch) => self.count_ack_leader(self.me, epoch, out),
                OnSynced::CountAck(zxid) => self.count_ack(self.me, zxid, out),
                OnSynced::WriteEpoch(epoch) => self.persist_epoch_and_ack(epoch, out),
                OnSynced::WriteHistory(history) => self.persist_history_last(history, out),
            }
        }
    }

    fn on_link(&mut self, peer: NodeId, state: LinkState, out: &mut Outbox<Self>) {
        match state {
            LinkState::Up => self.on_link_up(peer, out),
            LinkState::Down => self.on_link_down(peer, out),
        }
    }

    fn on_elect(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        self.on_oracle(leader, out);
    }

    fn has_oracle(settings: &Settings) -> bool {
        !has_votes(settings)
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        super::inspect::volatile(self, see);
    }

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        let leads = matches!(&self.role, Role::Leading(it) if it.phase == Phase::Broadcast);
        NodeStatus { role: self.state().name(), epoch: self.stable.accepted_epoch.into(), leads }
    }

    /// A server serves clients only in the broadcast phase.
    fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Following(it) if it.phase == Phase::Broadcast => Some(it.leader),
            Role::Leading(it) if it.phase == Phase::Broadcast => Some(self.me),
            _ => None,
        }
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        super::inspect::node_view(self, cluster)
    }

    fn view_in(&self, cluster: &Cluster, window: &Window) -> NodeView {
        super::inspect::view_in(self, cluster, window)
    }

    fn last_committed(&self, _cluster: &Cluster) -> Option<u64> {
        Some(self.delivered.min(self.stable.history.len())).filter(|index| *index > 0)
    }

    fn heeds(disk: &Persistent, leader: &Self) -> bool {
        disk.accepted_epoch <= leader.stable.accepted_epoch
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

    fn decided(ghost: &Self::Ghost) -> Vec<LogCell> {
        ghost.cells(&Window::WHOLE)
    }

    fn decided_in(ghost: &Self::Ghost, window: &Window) -> Vec<LogCell> {
        ghost.cells(window)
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

impl Zab {
    pub(super) fn state(&self) -> ServerState {
        match self.role {
            Role::Looking(_) => ServerState::Looking,
            Role::Following(_) => ServerState::Following,
            Role::Leading(_) => ServerState::Leading,
        }
    }

    /// The phase, in the paper's words.
    pub(super) fn phase(&self) -> &'static str {
        self.role.phase().map_or("election", Phase::name)
    }

    /// This server's follower state, if it follows this leader.
    pub(super) fn follower_of(&mut self, leader: NodeId) -> Option<&mut Following> {
        match &mut self.role {
            Role::Following(following) if following.leader == leader => Some(following),
            _ => None,
        }
    }

    /// Whether the server follows the paper or ZooKeeper.
    pub(super) fn mode(out: &Outbox<Self>) -> Mode {
        if is_zookeeper(out.settings()) { Mode::ZooKeeper } else { Mode::Paper }
    }

    /// The number of servers in a quorum.
    pub(super) fn quorum(out: &Outbox<Self>) -> usize {
        Zab::quorum_of(out.cluster(), out.enforces(&MAJORITY))
    }

    /// The size of a quorum. If it need not be a majority, two quorums need not overlap.
    pub(super) fn quorum_of(cluster: &Cluster, needs_majority: bool) -> usize {
        let size = cluster.founders().len();
        if needs_majority { majority(size) } else { (size / 2).max(1) }
    }

    /// The last zxid in the log, which this server puts in its vote and reports to its leader. With
    /// the rule off, it is the last zxid that the server has delivered.
    pub(super) fn last_zxid(&self, out: &Outbox<Self>) -> Zxid {
        let history = &self.stable.history;
        if out.enforces(&RELOAD) { history.last() } else { history.zxid(self.delivered) }
    }

    /// The rank of a history: its server's currentEpoch, and then its last zxid. With the rule off,
    /// only the zxid counts.
    pub(super) fn recency(current_epoch: u64, last: Zxid, out: &Outbox<Self>) -> (u64, Zxid) {
        let epoch = if out.enforces(&EPOCH_BEFORE_ZXID) { current_epoch } else { 0 };
        (epoch, last)
    }

    /// Starts to write the durable state to disk.
    pub(super) fn persist(&self, out: &mut Outbox<Self>) {
        out.write(self.stable.clone());
    }

    /// Starts to write the durable state to disk, and continues with `step` after the fsync.
    pub(super) fn persist_then(&mut self, step: OnSynced, out: &mut Outbox<Self>) {
        let write = out.write(self.stable.clone());
        self.after_fsync.push((write, step));
    }

    /// Whether a leader's messages wait for its disk. The choice is the same for histories,
    /// proposals and commits, so that none of them overtakes another.
    pub(super) fn in_order(out: &Outbox<Self>) -> When {
        let waits_for_fsync = !out.is_on(&PARALLEL_DISK) && out.enforces(&LOG_BEFORE_ACK);
        if waits_for_fsync { When::AfterWrite } else { When::Now }
    }
}
