//! The server: its state, and its steps on a message, a timer, a request, a disk or a connection.

use super::headlines::HEADLINES;
use super::history::{History, Zxid};
use super::invariants::{self, Ghost};
use super::message::{Mode, ZabMessage};
use super::options::*;
use super::rules::*;
use super::state::{Following, Looking, OnSynced, Phase, Role, Summary};
use super::vote::{ServerState, Vote};
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::fact::facts;
use crate::protocol::given::Stated;
use crate::protocol::headline::{Count, Headline, Moment};
use crate::protocol::inspect::{Inspect, LogCell, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::options::Settings;
use crate::protocol::outbox::{Outbox, Request, When, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::{LinkState, NodeStatus, Protocol, Timer};
use crate::protocols::quorum::majority;

/// A ZAB server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Zab {
    pub(super) me: NodeId,
    pub(super) stable: Persistent,
    /// The number of transactions of its history that it has delivered; lastCommitted is the zxid of the last one.
    pub(super) delivered: u64,
    pub(super) role: Role,
    /// The last vote that it gave, which it sends to servers that are looking.
    pub(super) vote: Vote,
    /// electionEpoch: the round of the last election in which it took part.
    pub(super) round: u64,
    /// The work that waits for its disk.
    pub(super) writes: Vec<(WriteId, OnSynced)>,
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
    const ABOUT: About = super::about::ABOUT;
    const QUESTIONS: Questions = super::questions::QUESTIONS;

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

    fn start(me: NodeId, mut disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // With its rule off, the promise was never on the disk.
        if !out.enforces(&PERSIST_ACCEPTED_EPOCH) {
            disk.accepted_epoch = disk.current_epoch;
        }
        let vote = Vote { epoch: disk.current_epoch, zxid: disk.history.last(), leader: me };
        let role = Role::Looking(Looking::new(out.cluster().founders().len()));
        let mut server =
            Zab { me, stable: disk, delivered: 0, role, vote, round: 0, writes: Vec::new() };
        let (accepted, current) = (server.stable.accepted_epoch, server.stable.current_epoch);
        out.cite(&RESTART, facts![accepted, current, history = server.stable.history]);
        if accepted > current {
            out.cite(&PERSIST_ACCEPTED_EPOCH, facts![accepted]);
        }
        server.look_for_leader(out);
        server
    }

    fn on_message(&mut self, from: NodeId, message: ZabMessage, out: &mut Outbox<Self>) {
        // Votes use a separate port, so they are no evidence that their sender is leading or following.
        if !matches!(message, ZabMessage::Notification(_)) || !out.enforces(&REACH_LEADER) {
            self.hear(from, out);
        }
        match message {
            ZabMessage::Notification(notice) => self.on_notification(from, notice, out),
            ZabMessage::FollowerInfo { accepted_epoch, .. } => {
                self.on_cepoch(from, accepted_epoch, out)
            }
            ZabMessage::LeaderInfo { epoch, .. } => self.on_new_epoch(from, epoch, out),
            ZabMessage::AckEpoch { current_epoch, last, history, epoch } => {
                let promise =
                    current_epoch.map(|current_epoch| Summary { current_epoch, last, history });
                self.on_ack_epoch(from, epoch, promise, last, out);
            }
            ZabMessage::NewLeader { epoch, history } => {
                self.on_new_leader(from, epoch, history, out)
            }
            ZabMessage::AckLeader { epoch } => self.count_ack_leader(from, epoch, out),
            ZabMessage::CommitLeader { epoch, zxid } => {
                self.on_commit_leader(from, epoch, zxid, out)
            }
            ZabMessage::Diff { .. } => self.on_diff(from, out),
            ZabMessage::Trunc { zxid } => self.on_trunc(from, zxid, out),
            ZabMessage::Snap { history } => self.on_snap(from, history, out),
            ZabMessage::UpToDate { epoch } => self.on_up_to_date(from, epoch, out),
            ZabMessage::Propose { transaction, .. } => self.on_propose(from, transaction, out),
            ZabMessage::Ack { zxid } if zxid.counter == 0 => {
                self.count_ack_leader(from, zxid.epoch, out)
            }
            ZabMessage::Ack { zxid } => self.on_ack(from, zxid, out),
            ZabMessage::Commit { zxid } => self.on_commit(from, zxid, out),
            ZabMessage::Ping { epoch, is_answer } => self.on_ping(from, epoch, is_answer, out),
            ZabMessage::Sync { number, is_answer, .. } => {
                self.on_sync(from, number, is_answer, out)
            }
        }
    }

    fn on_timer(&mut self, timer: ZabTimer, out: &mut Outbox<Self>) {
        match (timer, &self.role) {
            (ZabTimer::Election, Role::Looking(_)) => self.notify_again(out),
            (ZabTimer::Finalize, Role::Looking(_)) => self.finish_election(out),
            (ZabTimer::Heartbeat, Role::Leading(_)) => self.send_pings(out),
            (ZabTimer::Connection, Role::Leading(_)) => self.check_followers(out),
            (ZabTimer::Connection, Role::Following(_)) => self.miss_leader(out),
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
        let done = self.writes.iter().take_while(|(after, _)| *after <= write).count();
        let done: Vec<_> = self.writes.drain(..done).collect();
        for (_, then) in done {
            self.go_on(then, out);
        }
    }

    fn on_link(&mut self, peer: NodeId, state: LinkState, out: &mut Outbox<Self>) {
        match state {
            LinkState::Up => self.on_link_up(peer, out),
            LinkState::Down => self.on_link_down(peer, out),
        }
    }

    fn on_elect(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        self.obey_oracle(leader, out);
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

    fn last_committed(&self, _cluster: &Cluster) -> Option<u64> {
        Some(self.delivered.min(self.stable.history.len())).filter(|index| *index > 0)
    }

    fn heeds(disk: &Persistent, leader: &Self) -> bool {
        disk.accepted_epoch <= leader.stable.accepted_epoch
    }

    fn headlines() -> &'static [Headline<Self>] {
        HEADLINES
    }

    fn counts(now: &Moment<Self>) -> Vec<Count> {
        super::counts::all(now)
    }

    fn decided(ghost: &Self::Ghost) -> Vec<LogCell> {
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
        match &self.role {
            Role::Looking(_) => "election",
            Role::Following(following) => following.phase.name(),
            Role::Leading(leading) => leading.phase.name(),
        }
    }

    /// This server's follower state, if it follows this leader.
    pub(super) fn following(&mut self, leader: NodeId) -> Option<&mut Following> {
        match &mut self.role {
            Role::Following(following) if following.leader == leader => Some(following),
            _ => None,
        }
    }

    /// The source whose message names are used.
    pub(super) fn mode(out: &Outbox<Self>) -> Mode {
        if is_zookeeper(out.settings()) { Mode::ZooKeeper } else { Mode::Paper }
    }

    /// The number of servers in a quorum.
    pub(super) fn quorum(out: &Outbox<Self>) -> usize {
        let size = out.cluster().founders().len();
        if out.enforces(&MAJORITY) { majority(size) } else { (size / 2).max(1) }
    }

    /// The last zxid of its log, by which this server votes, and which it sends to its leader.
    pub(super) fn last_zxid(&self, out: &Outbox<Self>) -> Zxid {
        match out.enforces(&RELOAD) {
            true => self.stable.history.last(),
            false => self.stable.history.zxid(self.delivered),
        }
    }

    /// The values by which two histories are compared: the epoch of the leader that their server accepted last, and the
    /// last zxid.
    pub(super) fn recency(current_epoch: u64, last: Zxid, out: &Outbox<Self>) -> (u64, Zxid) {
        (if out.enforces(&EPOCH_BEFORE_ZXID) { current_epoch } else { 0 }, last)
    }

    /// Persists the durable state, and continues with `then` after the fsync.
    pub(super) fn write(&mut self, then: Option<OnSynced>, out: &mut Outbox<Self>) {
        let write = out.write(self.stable.clone());
        if let Some(then) = then {
            self.writes.push((write, then));
        }
    }

    fn go_on(&mut self, then: OnSynced, out: &mut Outbox<Self>) {
        match then {
            OnSynced::CountPromise(epoch) => self.count_own_promise(epoch, out),
            OnSynced::CountAckLeader(epoch) => self.count_ack_leader(self.me, epoch, out),
            OnSynced::CountAck(zxid) => self.count_ack(self.me, zxid, out),
            OnSynced::WriteEpoch(epoch) => self.write_epoch(epoch, out),
            OnSynced::WriteHistory(history) => self.write_history(history, out),
        }
    }

    /// When a leader's messages are sent. It is the same for all of them, so that no message overtakes a history.
    pub(super) fn in_order(out: &Outbox<Self>) -> When {
        let waits = !out.is_on(&PARALLEL_DISK) && out.enforces(&LOG_BEFORE_ACK);
        if waits { When::AfterWrite } else { When::Now }
    }

    /// Acknowledges a proposal, once the disk has it.
    pub(super) fn acknowledge(&self, leader: NodeId, zxid: Zxid, out: &mut Outbox<Self>) {
        let when = if out.enforces(&LOG_BEFORE_ACK) { When::AfterWrite } else { When::Now };
        out.send_when(leader, ZabMessage::Ack { zxid }, when);
    }
}
