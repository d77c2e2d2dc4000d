//! The node: acceptor, leader and replica in one, and its steps on a message, a timer or a request.

use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::message::PaxosMessage;
use super::options::*;
use super::rules::*;
use super::slots::{Decree, Slots, Vote};
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::Reply;
use crate::protocol::fact::facts;
use crate::protocol::given::Stated;
use crate::protocol::headline::{Count, Headline, Present};
use crate::protocol::inspect::{Inspect, LogCell, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::outbox::{Outbox, Request, When, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::rule::Rule;
use crate::protocol::theorems::Theorems;
use crate::protocol::unhashed::Unhashed;
use crate::protocol::waiting::{Focus, Round};
use crate::protocol::window::Window;
use crate::protocol::{Message, NodeStatus, Protocol, Timer};
use crate::protocols::ballot::Ballot;
use crate::translation::msg;

/// A Multi-Paxos node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiPaxos {
    pub(super) me: NodeId,
    /// The acceptor.
    pub(super) stable: Persistent,
    /// The highest ballot that this node has used or seen.
    pub(super) ballot: Option<Ballot>,
    pub(super) role: Role,
    /// The leader of that ballot, as far as this node knows.
    pub(super) leader: Option<NodeId>,
    /// The replica: the values that it knows to be chosen.
    pub(super) decided: Slots<Decree>,
    /// The last slot that it has executed; PMMC's slot_out is the next one.
    pub(super) executed: u64,
    /// Without a stable leader, the requests that are waiting for a ballot of their own.
    pub(super) queued_requests: Vec<Request>,
    local_replies: LocalReplies,
}

/// An acceptor's durable state, for all slots.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Persistent {
    /// The highest ballot that it has promised; none before the first.
    pub promised: Option<Ballot>,
    /// Its votes, by slot.
    pub log: Slots<Vote>,
}

/// A node's role as a proposer, with the state that only this role has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Role {
    Follower,
    /// Phase 1 is in progress. The candidate holds the nodes that have promised, and for each slot
    /// the reported vote with the highest ballot.
    Candidate {
        promises: NodeSet,
        reported: Slots<Vote>,
    },
    Leader(LeaderState),
}

impl Role {
    pub fn name(&self) -> &'static str {
        match self {
            Role::Follower => msg!("follower"),
            Role::Candidate { .. } => msg!("candidate"),
            Role::Leader(_) => msg!("leader"),
        }
    }
}

/// A leader's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct LeaderState {
    /// The first slot that is free; PMMC's slot_in.
    pub next_slot: u64,
    /// The first slot that was free at its last heartbeat.
    pub next_slot_at_last_heartbeat: u64,
    /// The first slot that was free at the heartbeat before that. Proposals below it have waited
    /// long enough to be resent.
    pub resend_below: u64,
    /// Its proposals under its ballot, by slot.
    pub proposals: Slots<Proposal>,
    /// The acceptors whose promises elected it, and those whose promises arrived after that.
    pub electors: Unhashed<NodeSet>,
    pub late_promises: Unhashed<NodeSet>,
}

/// A value proposed in a slot, and the acceptors that have accepted it under this ballot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Proposal {
    pub decree: Decree,
    pub accepted_by: NodeSet,
}

/// The acceptor's replies to its own proposer, which wait for the fsync.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct LocalReplies {
    /// The last write that is not yet on disk.
    unsynced_write: Option<WriteId>,
    /// Each reply, with the write that it waits for.
    queue: Vec<(WriteId, PaxosMessage)>,
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PaxosTimer {
    /// The election timeout of a follower or candidate.
    Election,
    /// Leaders: the time between two heartbeats.
    Heartbeat,
}

impl Timer for PaxosTimer {
    const ALL: &'static [Self] = &[PaxosTimer::Election, PaxosTimer::Heartbeat];

    fn name(self) -> &'static str {
        match self {
            PaxosTimer::Election => "election",
            PaxosTimer::Heartbeat => "heartbeat",
        }
    }
}

impl Protocol for MultiPaxos {
    const PROFILE: Profile = super::profile::PROFILE;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const KEY_RULES: &'static [&'static Rule] = super::moments::KEY_RULES;
    const ABOUT: About = super::about::ABOUT;
    const QUESTIONS: Questions = super::questions::QUESTIONS;

    type Message = PaxosMessage;
    type Timer = PaxosTimer;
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

    /// Starts a node from its disk, which holds only its promise and accepted values (PMS §2.5).
    fn start(me: NodeId, mut disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // A node that forgot its promise could accept a lower ballot's value, which the leader that
        // holds the promise knows nothing about. With the rule off, the node remembers only the
        // promise that its accepted values imply.
        if !out.enforces(&PERSIST_PROMISE) {
            disk.promised = disk.log.iter().map(|(_, vote)| vote.ballot).max();
        }

        // An accepted value may be chosen. If the node forgot it, as it does with the rule off, a
        // later leader could miss that value in Phase 1 and get a different one chosen.
        if !out.enforces(&PERSIST_ACCEPT) {
            disk.log = Slots::default();
        }

        // A node promises each of its own ballots, so every ballot above its promise is unused. If
        // it reused a ballot, it could propose two values for one slot in that ballot.
        let promised = disk.promised;
        let ballot = if out.enforces(&FRESH_BALLOT) { promised } else { None };

        // Even a former leader starts as a follower, because it has forgotten its proposals. The
        // node can safely forget what is chosen, because it learns that again from a leader.
        let node = MultiPaxos {
            me,
            stable: disk,
            ballot,
            role: Role::Follower,
            leader: None,
            decided: Slots::default(),
            executed: 0,
            queued_requests: Vec::new(),
            local_replies: LocalReplies::default(),
        };

        out.cite(&RESTART, facts![next = node.executed + 1]);
        if promised.is_some() {
            out.cite(&PERSIST_PROMISE, facts![promised]);
            out.cite(&FRESH_BALLOT, facts![ballot]);
        }
        let last_slot = node.stable.log.last();
        if last_slot > 0 {
            out.cite(&PERSIST_ACCEPT, facts![last = last_slot]);
        }

        // If no leader is heard from before the timeout, the node starts a ballot of its own.
        node.reset_election_timer(out);
        node
    }

    fn on_message(&mut self, from: NodeId, message: PaxosMessage, out: &mut Outbox<Self>) {
        match message {
            PaxosMessage::Prepare { ballot, from_slot } => {
                self.on_prepare(from, ballot, from_slot, out)
            }
            PaxosMessage::Promise { ballot, accepted } => {
                self.on_promise(from, ballot, accepted, out)
            }
            PaxosMessage::Accept { ballot, slot, decree } => {
                self.on_accept(from, ballot, slot, decree, out)
            }
            PaxosMessage::Accepted { ballot, slot } => self.on_accepted(from, ballot, slot, out),
            PaxosMessage::Nack { ballot, promised } => self.on_nack(from, ballot, promised, out),
            PaxosMessage::Commit { ballot, slot } => self.on_commit(from, ballot, slot, out),
            PaxosMessage::Heartbeat { ballot } => self.on_heartbeat(from, ballot, out),
            PaxosMessage::HeartbeatReply { ballot, executed } => {
                self.on_heartbeat_reply(from, ballot, executed, out)
            }
        }
    }

    fn on_timer(&mut self, timer: PaxosTimer, out: &mut Outbox<Self>) {
        match (timer, &self.role) {
            (PaxosTimer::Election, Role::Follower | Role::Candidate { .. }) => {
                self.on_election_timeout(out)
            }
            (PaxosTimer::Heartbeat, Role::Leader(_)) => self.send_heartbeats(out),
            (PaxosTimer::Election, Role::Leader(_))
            | (PaxosTimer::Heartbeat, Role::Follower | Role::Candidate { .. }) => {}
        }
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        match self.role {
            // A stable leader's Phase 1 covers all slots, so it goes straight to Phase 2.
            Role::Leader(_) if out.is_on(&STABLE_LEADER) => self.propose_command(&request, out),

            // Without a stable leader, the command has to wait for a ballot of its own.
            Role::Leader(_) => {
                self.queued_requests.push(request);
                self.start_ballot_for_queued_command(out);
            }

            // This candidate is a leader that is repeating Phase 1 for a queued command, so there
            // is no better node to redirect the client to.
            Role::Candidate { .. } if !self.queued_requests.is_empty() => {
                self.queued_requests.push(request)
            }

            Role::Candidate { .. } | Role::Follower => self.redirect(&request, out),
        }
    }

    /// Delivers the node's replies to itself that were waiting for this fsync.
    fn on_synced(&mut self, write: WriteId, out: &mut Outbox<Self>) {
        let LocalReplies { unsynced_write, queue } = &mut self.local_replies;
        if unsynced_write.is_some_and(|last| last <= write) {
            *unsynced_write = None;
        }

        // A reply that depends on a later write has to wait for the next fsync.
        let count = queue.iter().take_while(|(after, _)| *after <= write).count();
        let replies: Vec<_> = queue.drain(..count).collect();
        for (_, reply) in replies {
            self.on_message(self.me, reply, out);
        }
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        super::inspect::volatile(self, see);
    }

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        NodeStatus {
            role: self.role.name(),
            epoch: self.ballot.map(Ballot::epoch).unwrap_or_default(),
            leads: matches!(self.role, Role::Leader(_)),
        }
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        super::inspect::node_view(self, cluster)
    }

    fn view_in(&self, cluster: &Cluster, window: &Window) -> NodeView {
        super::inspect::view_in(self, cluster, window)
    }

    fn last_committed(&self, _cluster: &Cluster) -> Option<u64> {
        Some(self.decided.last()).filter(|slot| *slot > 0)
    }

    fn heeds(disk: &Persistent, leader: &Self) -> bool {
        disk.promised <= leader.ballot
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

impl MultiPaxos {
    /// Records the ballot of an incoming message. A candidate or leader steps down if that ballot
    /// is higher than its own. `self.ballot` is the highest ballot that this node has used or seen.
    pub(super) fn observe_ballot(&mut self, ballot: Ballot, out: &mut Outbox<Self>) {
        // Only a higher ballot shows that another node has started a newer election.
        if Some(ballot) <= self.ballot {
            return;
        }

        // The node's next ballot must go above this one. The leader that it knew is stale, and it
        // does not know yet whether the new ballot has a leader.
        let old_ballot = self.ballot.replace(ballot);
        self.leader = None;

        // Acceptors that promise the higher ballot will reject this node's requests. If it started
        // a new ballot at once, the two nodes could preempt each other forever (PMS §2.4), so it
        // becomes a follower until its election timeout.
        if !matches!(self.role, Role::Follower) {
            let led = old_ballot.filter(|_| matches!(self.role, Role::Leader(_)));
            out.cite(&PREEMPTED, facts![had = old_ballot, ballot, led]);
            self.become_follower(out);
        }
    }

    fn become_follower(&mut self, out: &mut Outbox<Self>) {
        // A leader has no election timer, while a candidate's is already running.
        if let Role::Leader(_) = self.role {
            out.cancel_timer(PaxosTimer::Heartbeat);
            self.reset_election_timer(out);
        }
        self.role = Role::Follower;

        // A follower cannot propose the queued commands, so their clients must try another node.
        for request in std::mem::take(&mut self.queued_requests) {
            self.redirect(&request, out);
        }
    }

    /// Follows the sender of an Accept, a Commit or a Heartbeat, and resets the election timer.
    pub(super) fn follow_leader(&mut self, leader: NodeId, ballot: Ballot, out: &mut Outbox<Self>) {
        self.observe_ballot(ballot, out);

        // A stale leader must not postpone an election, and a leader does not follow itself.
        if Some(ballot) == self.ballot && leader != self.me {
            self.leader = Some(leader);
            self.reset_election_timer(out);
        }
    }

    pub(super) fn reset_election_timer(&self, out: &mut Outbox<Self>) {
        out.set_timer(PaxosTimer::Election, out.settings().range(&ELECTION_TIMEOUT));
    }

    /// Writes the acceptor's state to disk. The replies that follow wait for the fsync.
    pub(super) fn persist(&mut self, out: &mut Outbox<Self>) {
        self.local_replies.unsynced_write = Some(out.write(self.stable.clone()));
    }

    /// Replies to a candidate or leader once the acceptor's state is on disk (PMS §2.5).
    pub(super) fn reply(&mut self, to: NodeId, message: PaxosMessage, out: &mut Outbox<Self>) {
        // If the reply left before the fsync, a crash could erase a promise or an accepted value
        // that has already been counted toward a majority.
        let waits_for_fsync = out.enforces(&SYNC_BEFORE_REPLY);
        if to != self.me {
            let when = if waits_for_fsync { When::AfterWrite } else { When::Now };
            out.send_when(to, message, when);
            return;
        }

        // A node's reply to itself needs no network, but it counts toward the same majority, so it
        // waits in a queue until the fsync. If nothing is being written, it is handled at once.
        if waits_for_fsync && let Some(write) = self.local_replies.unsynced_write {
            out.cite(&SYNC_BEFORE_REPLY, facts![answer = message.kind()]);
            self.local_replies.queue.push((write, message));
        } else {
            self.on_message(to, message, out);
        }
    }

    /// Rejects a client's request, because this node is not the leader. Without promises from a
    /// majority, it cannot know which slots are free, so it could overwrite a chosen value.
    fn redirect(&self, request: &Request, out: &mut Outbox<Self>) {
        // The reply names the leader, if this node knows one, so that the client does not have to
        // guess where to retry.
        out.cite(&REDIRECT, facts![client = request.client, leader = self.leader]);
        out.reply(request.client, request.sequence, Reply::NotLeader(self.leader));
    }
}
