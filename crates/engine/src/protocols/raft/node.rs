//! The server: its state as Figure 2 groups it, and its steps on a message, a timer or a request.

use super::catch_up::CatchUp;
use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::log::Log;
use super::message::RaftMessage;
use super::options::*;
use super::persistence::OnDisk;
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
use crate::protocol::headline::{Count, Headline, Present};
use crate::protocol::inspect::{Inspect, LogCell, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::lies::{Field, Lies};
use crate::protocol::membership::{AdminRequest, Configuration, Membership};
use crate::protocol::outbox::{Effect, Outbox, Request, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::recovery::Recovery;
use crate::protocol::rule::Rule;
use crate::protocol::snapshot::SavedState;
use crate::protocol::theorems::Theorems;
use crate::protocol::waiting::{Focus, Round};
use crate::protocol::window::Window;
use crate::protocol::{Message, NodeStatus, Protocol, Timer};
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
    /// The configuration in force, or `None` on an unwritten disk, which uses the cluster's initial
    /// members.
    pub config: Option<Configuration>,
    /// The index of its entry; 0 for the first configuration.
    pub config_index: u64,
    /// The snapshot that replaces the beginning of the log.
    pub snapshot: Option<Rc<Snapshot>>,
    /// The index up to which an operator has declared the log committed by forcing a new cluster,
    /// or 0.
    pub forced_commit: u64,
    /// The commit index that etcd keeps beside the log, on the disk that a server starts from.
    /// Otherwise it is 0.
    pub stored_commit: u64,
}

/// The extensions' fields are hashed only once they are used, so that older links keep their
/// fingerprints.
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
        votes_rejected: NodeSet,
    },
    Candidate {
        votes_granted: NodeSet,
        votes_rejected: NodeSet,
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
    /// For each follower, the last index of each unacknowledged AppendEntries, in order. There is
    /// at most one, or with pipelining as many as the window allows. A reply to an older message
    /// leaves them unchanged, so that it does not start a second stream.
    pub in_flight: Vec<Vec<u64>>,
    /// Followers that have rejected an AppendEntries, until they accept the next one or lack at
    /// most one message. They get one message at a time even with pipelining, because otherwise
    /// each rejection would trigger many more messages.
    pub probing: NodeSet,
    /// Followers that have rejected entries that they had acknowledged. If they also reject the
    /// retry, they have lost the entries.
    pub maybe_wiped: NodeSet,
    /// The snapshot that each follower is being sent, and the number of its records that have
    /// arrived. The leader may have a later one by now.
    pub sent_snapshot: Vec<Option<(Rc<Snapshot>, u64)>>,
    /// Followers that have replied since the quorum was last checked.
    pub active: NodeSet,
    /// The target of a leadership transfer.
    pub transfer: Option<NodeId>,
    /// New voters that have to catch up first.
    pub catch_up: Option<CatchUp>,
    /// The last entry that may be a configuration change. No other change may start until it is
    /// committed.
    pub config_entry: u64,
    pub reads: Box<Reads>,
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftTimer {
    /// The election timeout of a follower or candidate.
    Election,
    /// Leaders: the time between two heartbeats.
    Heartbeat,
    /// On a leader, the time within which a majority must reply. On a follower, the time for which
    /// it stays loyal to the leader that it last heard from.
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
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const KEY_RULES: &'static [&'static Rule] = super::moments::KEY_RULES;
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

    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        Raft::start_from(me, disk, out)
    }

    fn on_given(&mut self, given: &GivenState, out: &mut Outbox<Self>) {
        self.resume(given, out);
    }

    fn on_message(&mut self, from: NodeId, message: RaftMessage, out: &mut Outbox<Self>) {
        // This check comes first, because adopting the candidate's term would depose the leader.
        if self.ignores_candidate(from, &message, out) {
            return;
        }

        // A PreVote is exempt, because its sender has not started the term that it names.
        let is_pre_vote = matches!(message, RaftMessage::PreVote { .. });
        if message.term() > self.stable.current_term && !is_pre_vote {
            self.adopt_later_term(from, &message, out);
        }

        // For CheckQuorum, any reply shows that the leader can still reach its sender.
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
                self.on_request_vote_reply(from, request_term, granted, out)
            }
            RaftMessage::AppendEntries { term, prev, entries, leader_commit, round } => {
                let outcome = self.on_append_entries(from, term, prev, entries, leader_commit, out);
                let reply = RaftMessage::AppendEntriesReply {
                    term: self.stable.current_term,
                    request_term: term,
                    outcome,
                    round,
                };
                self.send_after_fsync(from, reply, out);
            }
            RaftMessage::AppendEntriesReply { request_term, outcome, round, .. } => {
                self.on_append_entries_reply(from, request_term, outcome, out);
                self.on_round_acknowledged(from, request_term, round.0, out);
            }
            RaftMessage::PreVote { term, last } => self.on_pre_vote(from, term, last, out),
            RaftMessage::PreVoteReply { request_term, granted, .. } => {
                self.on_pre_vote_reply(from, request_term, granted, out)
            }
            RaftMessage::InstallSnapshot(chunk) => self.on_install_snapshot(from, chunk, out),
            RaftMessage::InstallSnapshotReply { request_term, last, received, .. } => {
                self.on_install_snapshot_reply(from, request_term, last, received, out)
            }
            RaftMessage::TimeoutNow { term } => self.on_timeout_now(from, term, out),
        }
    }

    fn on_timer(&mut self, timer: RaftTimer, out: &mut Outbox<Self>) {
        let is_leader = self.leads();
        match timer {
            RaftTimer::Election if !is_leader => self.on_election_timeout(out),
            RaftTimer::Heartbeat if is_leader => self.send_heartbeats(out),
            RaftTimer::CheckQuorum if is_leader => self.check_quorum(out),
            RaftTimer::CheckQuorum => self.on_leader_silent(out),
            RaftTimer::Lease => self.on_lease_expired(out),
            RaftTimer::Transfer if is_leader => self.abort_transfer(out),
            RaftTimer::CatchUp if is_leader => self.on_catch_up_timeout(out),
            RaftTimer::Retire if is_leader => self.step_down_after_removal(out),
            RaftTimer::Snapshot => out.effect(Effect::TakeSnapshot),
            _ => {}
        }
    }

    /// Handles a client's request (§8).
    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        // Only the leader may order commands, and another server's state machine may be stale. The
        // reply names the leader, if it is known, so that the client does not have to guess.
        let client = request.client;
        if !self.leads() {
            out.cite(&REDIRECT, facts![client, leader = self.leader]);
            out.reply(client, request.sequence, Reply::NotLeader(self.leader));
            return;
        }

        // A read changes nothing, so with ReadIndex or leases it needs no log entry.
        if request.operation.is_read() && out.settings().word(&READS) != READS_BY_LOG {
            self.on_read(request, out);
            return;
        }

        // The target of a leadership transfer might never catch up with a growing log.
        if self.drops_during_transfer(&request, out) {
            return;
        }

        // With `config-on apply`, a removed leader stays only to tell the others that its removal
        // is committed. It is about to step down, and might not see a new command through.
        if self.has_applied_own_removal(out) {
            out.cite(&REMOVED_TAKES_NOTHING, facts![client]);
            return;
        }

        self.append_command(request.command(), out);
    }

    fn on_requests(&mut self, requests: Vec<Request>, out: &mut Outbox<Self>) {
        // Only writes form a batch, because reads may bypass the log.
        let can_append =
            self.leads() && !self.is_transferring() && !self.has_applied_own_removal(out);
        if can_append && requests.len() > 1 && !requests.iter().any(|it| it.operation.is_read()) {
            self.append_batch(&requests, out);
            return;
        }

        for request in requests {
            self.on_request(request, out);
        }
    }

    fn on_admin_request(&mut self, request: &AdminRequest, out: &mut Outbox<Self>) {
        match *request {
            AdminRequest::Transfer(target) => self.start_transfer(target, out),
            _ => self.on_membership_request(request, out),
        }
    }

    fn on_snapshot(&mut self, state: SavedState, out: &mut Outbox<Self>) {
        self.take_snapshot(state, out);
    }

    fn on_synced(&mut self, write: WriteId, out: &mut Outbox<Self>) {
        self.disk.complete(write);

        // A candidate's own vote and a leader's own replica count only once they are on disk.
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

    fn view_in(&self, cluster: &Cluster, window: &Window) -> NodeView {
        super::inspect::view_in(self, cluster, window)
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

    fn membership(ghost: &Ghost, server: Option<&Self>, cluster: &Cluster) -> Membership {
        let committed = ghost.committed_config();
        let mut members = Membership::fixed(cluster.voters(), cluster);
        members.removed = ghost.removed(cluster);
        if let Some(config) = server.map(Raft::config).or(committed) {
            (members.voters, members.old_voters) = (config.voters, config.old_voters);
            members.learners = config.learners;
            members.electable = config.all_voters();
        }
        let Some(server) = server else { return members };

        // A leader that removes itself can be elected again until that entry is committed.
        let config = server.config();
        let is_leaving =
            !config.members().contains(server.me) && server.stable.config_index > ghost.committed();
        if is_leaving {
            members.electable.insert(server.me);
        }

        // A server that lacks a committed entry gets no quorum, however many of its own voters it reaches.
        let is_committed = committed.map_or(config.is_first(cluster), |own| own == config);
        if !is_committed && !ghost.is_covered_by(&server.stable.log) {
            members.electable = NodeSet::EMPTY;
        }
        members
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

    /// Adopts the higher term of a message, before the message itself is handled (§5.1). Terms act
    /// as a logical clock: a higher one shows that this server has missed an election.
    fn adopt_later_term(&mut self, from: NodeId, message: &RaftMessage, out: &mut Outbox<Self>) {
        let term = message.term();
        let old_term = self.stable.current_term;
        let voted_for = self.stable.voted_for;
        out.cite(&LATER_TERM, facts![sender = from, term, had = old_term, voted_for]);

        // The new term may already have a leader. Servers in that term reject the old leader's
        // entries, so it would only keep its clients waiting.
        if self.leads() {
            out.cite(&STEP_DOWN, facts![term = old_term]);
        }

        // A vote holds for one term, so the server is free to vote again. The term is persisted, or
        // after a restart the server could accept a stale leader or vote in the old term again.
        self.stable.current_term = term;
        self.stable.voted_for = None;
        self.persist(out);

        // Only a leader sends these two messages. Any other leaves the new term's leader unknown.
        let is_from_leader =
            matches!(message, RaftMessage::AppendEntries { .. } | RaftMessage::InstallSnapshot(_));
        self.leader = is_from_leader.then_some(from);

        // Whatever role the server had, it had it for the old term only.
        self.become_follower(out);
    }

    /// Becomes a follower, from any role.
    pub(super) fn become_follower(&mut self, out: &mut Outbox<Self>) {
        let old_role = std::mem::replace(&mut self.role, Role::Follower);
        let Role::Leader(progress) = old_role else { return };

        // A leader's timers, including its lease, end with its leadership.
        for timer in RaftTimer::ALL {
            if !matches!(timer, RaftTimer::Election | RaftTimer::Snapshot) {
                out.cancel_timer(*timer);
            }
        }

        // A leader has no election timer, and as a follower it needs one to detect a failed leader.
        self.reset_election_timer(out);
        progress.reads.redirect(self.leader, out);
    }

    /// Picks a new election timeout at random, so that servers rarely time out together (§5.2).
    pub(super) fn reset_election_timer(&self, out: &mut Outbox<Self>) {
        out.set_timer(RaftTimer::Election, out.settings().range(&ELECTION_TIMEOUT));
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
}
