//! The server: its state as Figure 2 groups it, and its steps on a message, a timer or a request.

use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::log::Log;
use super::membership::CatchUp;
use super::message::RaftMessage;
use super::options::*;
use super::reads::Reads;
use super::recovery::RaftRecovery;
use super::rules::*;
use super::snapshot::{Received, Snapshot};
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::Reply;
use crate::protocol::deferred::Deferred;
use crate::protocol::fact::facts;
use crate::protocol::given::{GivenState, Stated};
use crate::protocol::headline::{Count, Headline, Moment};
use crate::protocol::inspect::{Inspect, LogCell, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::lies::{Field, Lies};
use crate::protocol::membership::{AdminRequest, Configuration};
use crate::protocol::outbox::{Effect, Outbox, Request, When, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::quorum_sizes::QuorumKind;
use crate::protocol::recovery::Recovery;
use crate::protocol::snapshot::SavedState;
use crate::protocol::{Message, NodeStatus, Protocol, Timer};
use crate::protocols::quorum::majority;
use crate::translation::msg;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A Raft server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft {
    pub(super) me: NodeId,
    /// Persistent state on all servers.
    pub(super) stable: Persistent,
    /// Volatile state on all servers.
    pub(super) commit_index: u64,
    pub(super) last_applied: u64,
    pub(super) role: Role,
    /// The leader of this term, as far as this server knows.
    pub(super) leader: Option<NodeId>,
    pub(super) disk: OnDisk,
    /// The chunks of a snapshot that have arrived so far.
    pub(super) received: Option<Received>,
}

/// Persistent state on all servers, which is fsynced before a server replies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Persistent {
    /// Latest term that the server has seen.
    pub current_term: u64,
    /// Candidate that received its vote in this term.
    pub voted_for: Option<NodeId>,
    /// The log.
    pub log: Log,
    /// The configuration in force, or `None` on an unwritten disk, which uses the cluster's initial members.
    pub config: Option<Configuration>,
    /// The index of its entry; 0 for the first configuration.
    pub config_index: u64,
    /// The snapshot that replaces the beginning of the log.
    pub snapshot: Option<Rc<Snapshot>>,
    /// The index up to which an operator has declared the log committed by forcing a new cluster, or 0.
    pub forced_commit: u64,
    /// The commit index that etcd keeps beside the log, on the disk that a server starts from. Otherwise it is 0.
    pub stored_commit: u64,
}

/// The extensions' fields are hashed only once they are used, so that older links keep their fingerprints.
impl Hash for Persistent {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.current_term, self.voted_for, &self.log).hash(state);
        if self.config_index > 0 {
            (&self.config, self.config_index).hash(state);
        }
        if let Some(snapshot) = &self.snapshot {
            snapshot.hash(state);
        }
        if self.forced_commit > 0 {
            self.forced_commit.hash(state);
        }
    }
}

/// A server's role, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Role {
    Follower,
    /// With PreVote, a server that is asking whether it would be elected.
    PreCandidate {
        votes_granted: NodeSet,
        votes_refused: NodeSet,
    },
    Candidate {
        votes_granted: NodeSet,
        votes_refused: NodeSet,
    },
    Leader(Progress),
}

impl Role {
    pub fn name(&self) -> &'static str {
        match self {
            Role::Follower => msg!("follower"),
            Role::PreCandidate { .. } => msg!("pre-candidate"),
            Role::Candidate { .. } => msg!("candidate"),
            Role::Leader(_) => msg!("leader"),
        }
    }
}

/// Volatile state on leaders, by node; the leader's own match index is the last entry on its disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Progress {
    pub next_index: Vec<u64>,
    pub match_index: Vec<u64>,
    /// For each follower, the last index of each unacknowledged AppendEntries, in order. There is at most one, or with
    /// pipelining as many as the window allows. A reply to an older message leaves them unchanged, so that it does not
    /// start a second stream.
    pub in_flight: Vec<Vec<u64>>,
    /// Followers that have rejected an AppendEntries, until they accept the next one or lack at most one message. They get
    /// one message at a time even with pipelining, because otherwise each rejection would trigger many more messages.
    pub probing: NodeSet,
    /// Followers that have rejected entries that they had acknowledged. If they also reject the retry, they have lost the
    /// entries.
    pub maybe_wiped: NodeSet,
    /// The snapshot that each follower is being sent, and the number of its records that have arrived. The leader may have
    /// a later one by now.
    pub sent_snapshot: Vec<Option<(Rc<Snapshot>, u64)>>,
    /// Followers that have replied since the quorum was last checked.
    pub active: NodeSet,
    /// The target of a leadership transfer.
    pub transfer: Option<NodeId>,
    /// New voters that have to catch up first.
    pub catch_up: Option<CatchUp>,
    /// The last entry that may be a configuration change. No other change may start until it is committed.
    pub config_entry: u64,
    pub reads: Box<Reads>,
}

/// The part of the log that is on the server's own disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct OnDisk {
    pub index: u64,
    /// Unfinished writes, each with the last index that it covers.
    writes: Vec<(WriteId, u64)>,
}

impl OnDisk {
    /// Records that the entries after `index` were deleted, so that no pending write counts for the entries that replace
    /// them.
    pub fn truncate(&mut self, index: u64) {
        self.index = self.index.min(index);
        for (_, covered) in &mut self.writes {
            *covered = index.min(*covered);
        }
    }

    /// True if all that the server wrote is on its disk.
    pub fn is_synced(&self) -> bool {
        self.writes.is_empty()
    }

    fn completed(&mut self, write: WriteId) {
        let done = self.writes.iter().take_while(|(done, _)| *done <= write).count();
        for (_, covered) in self.writes.drain(..done) {
            self.index = self.index.max(covered);
        }
    }
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftTimer {
    /// The election timeout of a follower or candidate.
    Election,
    /// Leaders: the time between two heartbeats.
    Heartbeat,
    /// On a leader, the time within which a majority must reply. On a follower, the time for which it stays loyal to the
    /// leader that it last heard from.
    CheckQuorum,
    /// Leaders: the time for which reads need no heartbeats.
    Lease,
    /// On a leader, the time within which a leadership transfer must complete.
    Transfer,
    /// Leaders: the time in which new servers must catch up.
    CatchUp,
    /// Compacts a long log into a snapshot, in a separate step.
    Snapshot,
    /// Leaders that have applied their own removal: the time until they step down.
    Retire,
}

impl Timer for RaftTimer {
    const ALL: &'static [Self] = &[
        RaftTimer::Election,
        RaftTimer::Heartbeat,
        RaftTimer::CheckQuorum,
        RaftTimer::Lease,
        RaftTimer::Transfer,
        RaftTimer::CatchUp,
        RaftTimer::Snapshot,
        RaftTimer::Retire,
    ];

    fn name(self) -> &'static str {
        match self {
            RaftTimer::Election => "election",
            RaftTimer::Heartbeat => "heartbeat",
            RaftTimer::CheckQuorum => "check-quorum",
            RaftTimer::Lease => "lease",
            RaftTimer::Transfer => "transfer",
            RaftTimer::CatchUp => "catch-up",
            RaftTimer::Snapshot => "snapshot",
            RaftTimer::Retire => "retire",
        }
    }

    fn variable(self) -> Option<&'static str> {
        (self == RaftTimer::Election).then_some("electionTimeout")
    }

    fn is_extension(self) -> bool {
        !matches!(self, RaftTimer::Election | RaftTimer::Heartbeat)
    }
}

/// The checks of `given` lines are large, and a lab needs them only to open a scenario.
static GIVEN: Deferred<super::given::Checks> = Deferred::new(super::given::CHECKS);

pub(crate) fn provide_given() {
    GIVEN.provide(super::given::CHECKS);
}

impl Protocol for Raft {
    const PROFILE: Profile = super::profile::PROFILE;
    const ABOUT: About = super::about::ABOUT;
    const QUESTIONS: Questions = super::questions::QUESTIONS;

    const LIES: Option<Lies<Self>> = Some(super::lies::LIES);
    const CHANGEABLE_FIELDS: &'static [Field] = super::lies::FIELDS;

    type Message = RaftMessage;
    type Timer = RaftTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    /// A server that joins later is a learner until the log tells it more.
    fn empty_disk(me: NodeId, cluster: &Cluster) -> Persistent {
        let joins = || Configuration::new(cluster, NodeSet::EMPTY, me.into());
        let config = (!cluster.founders().contains(me)).then(joins);
        Persistent { config, ..Persistent::default() }
    }

    fn complete_disks(
        disks: &mut [Persistent],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Result<(), String> {
        (GIVEN.expect().complete)(disks, stated, cluster)
    }

    fn why_unreachable(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> Option<String> {
        (GIVEN.expect().why_unreachable)(disks, stated, cluster)
    }

    fn recovery() -> Option<&'static dyn Recovery> {
        Some(&RaftRecovery)
    }

    fn start(me: NodeId, mut disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // With its rule off, a variable was never on the disk.
        if !out.enforces(&PERSIST_TERM) {
            disk.current_term = disk.log.end().term;
            disk.voted_for = None;
        }
        if !out.enforces(&PERSIST_VOTE) {
            disk.voted_for = None;
        }
        disk.config.get_or_insert_with(|| Configuration::first(out.cluster()));
        let covered = disk.log.start().index;
        if let Some(snapshot) = &disk.snapshot {
            out.effect(Effect::Restore(Rc::clone(&snapshot.state)));
        }
        let on_disk = OnDisk { index: disk.log.last_index(), writes: Vec::new() };
        let (term, voted_for, end) = (disk.current_term, disk.voted_for, disk.log.end());
        let known = std::mem::take(&mut disk.stored_commit).max(disk.forced_commit);
        let commit = covered.max(known.min(end.index));
        let mut server = Raft {
            me,
            stable: disk,
            commit_index: commit,
            last_applied: covered,
            role: Role::Follower,
            leader: None,
            disk: on_disk,
            received: None,
        };
        out.cite(&RESTART, facts![end, commit]);
        if term > 0 {
            out.cite(&PERSIST_TERM, facts![term]);
        }
        if voted_for.is_some() {
            out.cite(&PERSIST_VOTE, facts![voted_for]);
        }
        server.reset_election_timer(out);
        server.keep_lease_after_restart(out);
        server.apply_committed(out);
        server
    }

    fn on_given(&mut self, given: &GivenState, out: &mut Outbox<Self>) {
        self.resume(given, out);
    }

    fn on_message(&mut self, from: NodeId, message: RaftMessage, out: &mut Outbox<Self>) {
        if self.ignores_candidate(from, &message, out) {
            return;
        }
        // The sender of a PreVote has not started the term that it names.
        let has_begun = !matches!(message, RaftMessage::PreVote { .. });
        if has_begun && message.term() > self.stable.current_term {
            self.adopt_later_term(from, &message, out);
        }
        if message.is_reply()
            && let Role::Leader(progress) = &mut self.role
        {
            progress.active.insert(from);
        }
        match message {
            RaftMessage::RequestVote { term, last, .. } => {
                self.on_request_vote(from, term, last, out)
            }
            RaftMessage::RequestVoteReply { request_term, granted, .. } => {
                self.on_vote(from, request_term, granted, out)
            }
            RaftMessage::AppendEntries { term, prev, entries, leader_commit, round } => {
                let outcome = self.on_append_entries(from, term, prev, entries, leader_commit, out);
                let (current, request_term) = (self.stable.current_term, term);
                let answer =
                    RaftMessage::AppendEntriesReply { term: current, request_term, outcome, round };
                self.send_after_write(from, answer, out);
            }
            RaftMessage::AppendEntriesReply { request_term, outcome, round, .. } => {
                self.on_append_reply(from, request_term, outcome, out);
                self.on_round_answered(from, request_term, round.0, out);
            }
            RaftMessage::PreVote { term, last } => self.on_pre_vote(from, term, last, out),
            RaftMessage::PreVoteReply { request_term, granted, .. } => {
                self.on_pre_vote_reply(from, request_term, granted, out)
            }
            RaftMessage::InstallSnapshot(piece) => self.on_install_snapshot(from, piece, out),
            RaftMessage::InstallSnapshotReply { request_term, last, received, .. } => {
                self.on_snapshot_reply(from, request_term, last, received, out)
            }
            RaftMessage::TimeoutNow { term } => self.on_timeout_now(from, term, out),
        }
    }

    fn on_timer(&mut self, timer: RaftTimer, out: &mut Outbox<Self>) {
        match (timer, self.leads()) {
            (RaftTimer::Election, false) => self.on_election_timeout(out),
            (RaftTimer::Heartbeat, true) => self.send_heartbeats(out),
            (RaftTimer::CheckQuorum, true) => self.check_quorum(out),
            (RaftTimer::CheckQuorum, false) => {
                out.cite(&LEADER_SILENT, facts![leader = self.leader]);
            }
            (RaftTimer::Lease, _) => out.cite(&LEASE_ENDS, facts![term = self.stable.current_term]),
            (RaftTimer::Transfer, true) => self.give_up_transfer(out),
            (RaftTimer::CatchUp, true) => self.on_catch_up_timeout(out),
            (RaftTimer::Retire, true) => self.retire(out),
            (RaftTimer::Snapshot, _) => out.effect(Effect::TakeSnapshot),
            _ => {}
        }
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        let Role::Leader(_) = self.role else {
            let (client, leader) = (request.client, self.leader);
            out.cite(&REDIRECT, facts![client, leader]);
            return out.reply(client, request.sequence, Reply::NotLeader(leader));
        };
        if request.operation.is_read() && out.settings().word(&READS) != READS_BY_LOG {
            return self.on_read(request, out);
        }
        if self.refuses_while_handing_over(&request, out) {
            return;
        }
        if self.is_retiring(out) {
            return out.cite(&REMOVED_TAKES_NOTHING, facts![client = request.client]);
        }
        self.append_command(request.command(), out);
    }

    fn on_requests(&mut self, requests: Vec<Request>, out: &mut Outbox<Self>) {
        let takes = matches!(&self.role, Role::Leader(progress) if progress.transfer.is_none())
            && !self.is_retiring(out);
        if takes && requests.len() > 1 && !requests.iter().any(|it| it.operation.is_read()) {
            return self.append_batch(&requests, out);
        }
        requests.into_iter().for_each(|request| self.on_request(request, out));
    }

    fn on_admin_request(&mut self, request: &AdminRequest, out: &mut Outbox<Self>) {
        match *request {
            AdminRequest::Transfer(target) => self.transfer_to(target, out),
            _ => self.change_members(request, out),
        }
    }

    fn on_snapshot(&mut self, state: SavedState, out: &mut Outbox<Self>) {
        self.take_snapshot(state, out);
    }

    fn on_synced(&mut self, write: WriteId, out: &mut Outbox<Self>) {
        self.disk.completed(write);
        self.lead_if_elected(out);
        self.count_own_disk(out);
    }

    #[inline(always)]
    fn inspect(&self, see: &mut dyn Inspect) {
        super::inspect::volatile(self, see);
    }

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        NodeStatus {
            role: self.role_name(),
            epoch: self.stable.current_term.into(),
            leads: self.leads(),
        }
    }

    fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        super::inspect::node_view(self, cluster)
    }

    fn last_committed(&self, _cluster: &Cluster) -> Option<u64> {
        let log = &self.stable.log;
        Some(self.commit_index.min(log.last_index())).filter(|index| *index > log.start().index)
    }

    fn heeds(disk: &Persistent, leader: &Self) -> bool {
        disk.current_term <= leader.stable.current_term
    }

    fn voters(ghost: &Ghost, cluster: &Cluster) -> NodeSet {
        ghost.config(cluster).all_voters()
    }

    fn members(ghost: &Ghost) -> Option<&Configuration> {
        ghost.present.as_ref()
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

impl Raft {
    /// commitIndex. All entries up to it are applied.
    pub fn commit_index(&self) -> u64 {
        self.commit_index
    }

    /// A leader's matchIndex of a member.
    pub fn match_index(&self, member: NodeId) -> Option<u64> {
        let Role::Leader(progress) = &self.role else { return None };
        progress.match_index.get(member.index()).copied()
    }

    /// True while it is a candidate or a pre-candidate.
    pub fn campaigns(&self) -> bool {
        matches!(self.role, Role::Candidate { .. } | Role::PreCandidate { .. })
    }

    /// Adopts a higher term and becomes a follower, whatever the server's role was.
    fn adopt_later_term(&mut self, from: NodeId, message: &RaftMessage, out: &mut Outbox<Self>) {
        let (term, had) = (message.term(), self.stable.current_term);
        out.cite(&LATER_TERM, facts![sender = from, term, had]);
        if self.leads() {
            out.cite(&STEP_DOWN, facts![term = had]);
        }
        self.stable.current_term = term;
        self.stable.voted_for = None;
        let leads =
            matches!(message, RaftMessage::AppendEntries { .. } | RaftMessage::InstallSnapshot(_));
        self.leader = leads.then_some(from);
        self.write(out);
        self.become_follower(out);
    }

    /// Becomes a follower. A leader had no election timer, so it sets one.
    pub(super) fn become_follower(&mut self, out: &mut Outbox<Self>) {
        if let Role::Leader(progress) = std::mem::replace(&mut self.role, Role::Follower) {
            let others = [RaftTimer::Election, RaftTimer::Snapshot];
            for timer in RaftTimer::ALL.iter().filter(|timer| !others.contains(timer)) {
                out.cancel_timer(*timer);
            }
            self.reset_election_timer(out);
            progress.reads.turn_away(self.leader, out);
        }
    }

    /// Persists the changed state. Messages that are sent after this call wait for the fsync.
    pub(super) fn write(&mut self, out: &mut Outbox<Self>) {
        let write = out.write(self.stable.clone());
        self.disk.writes.push((write, self.stable.log.last_index()));
    }

    /// Sends a message that depends on the persistent state.
    pub(super) fn send_after_write(
        &self,
        to: NodeId,
        message: RaftMessage,
        out: &mut Outbox<Self>,
    ) {
        let when = if out.enforces(&SYNC_BEFORE_REPLY) { When::AfterWrite } else { When::Now };
        out.send_when(to, message, when);
    }

    pub(super) fn reset_election_timer(&self, out: &mut Outbox<Self>) {
        out.set_timer(RaftTimer::Election, out.settings().range(&ELECTION_TIMEOUT));
    }

    /// The last index of its own log for which a leader counts itself.
    pub(super) fn own_match(&self, out: &Outbox<Self>) -> u64 {
        if out.enforces(&SYNC_BEFORE_REPLY) {
            self.disk.index
        } else {
            self.stable.log.last_index()
        }
    }

    /// True if it is the leader of its term.
    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The display name of its role.
    pub(super) fn role_name(&self) -> &'static str {
        let is_learner = self.config().learners.contains(self.me);
        if matches!(self.role, Role::Follower) && is_learner {
            msg!("learner")
        } else {
            self.role.name()
        }
    }

    /// The groups that must each reach a quorum, with their quorum sizes: the voters, or under joint consensus the old
    /// and the new voters.
    pub(super) fn groups(
        &self,
        kind: QuorumKind,
        out: &Outbox<Self>,
    ) -> impl Iterator<Item = (NodeSet, usize)> + use<> {
        let usual =
            if out.enforces(&MAJORITY) { majority } else { |size: usize| (size / 2).max(1) };
        let sizes = out.cluster().quorums();
        let needed = move |size| sizes.size_or(kind, size, usual(size));
        // With its rule off, a removed leader still counts itself.
        let also = match self.leads() && !out.enforces(&REMOVED_COUNTS_NOWHERE) {
            true => self.me.into(),
            false => NodeSet::EMPTY,
        };
        self.config().groups().map(move |group| (group | also, needed(group.len())))
    }

    /// The group in which these servers are furthest from a quorum, with its quorum size.
    pub(super) fn reluctant(
        &self,
        kind: QuorumKind,
        nodes: NodeSet,
        cluster: &Cluster,
    ) -> (NodeSet, usize) {
        let groups = self.config().groups().map(|it| (it, cluster.quorums().size(kind, it.len())));
        let missing =
            |(group, needed): &(NodeSet, usize)| needed.saturating_sub((*group & nodes).len());
        groups.max_by_key(missing).unwrap_or_default()
    }

    /// The quorum size of each group.
    pub(super) fn needed(&self, kind: QuorumKind, out: &Outbox<Self>) -> Vec<usize> {
        self.groups(kind, out).map(|(_, needed)| needed).collect()
    }

    /// True if these servers form a quorum.
    pub(super) fn is_quorum(&self, kind: QuorumKind, nodes: NodeSet, out: &Outbox<Self>) -> bool {
        self.groups(kind, out).all(|(group, needed)| (group & nodes).len() >= needed)
    }

    /// Tells the reader what takes the place of a majority in the other rules, if the quorum sizes are flexible.
    pub(super) fn cite_quorum_sizes(out: &mut Outbox<Self>) {
        if out.cluster().quorums().are_flexible() {
            out.cite(&FLEXIBLE_QUORUMS, &[]);
        }
    }
}
