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
use crate::protocol::headline::{Count, Headline, Moment};
use crate::protocol::inspect::{Inspect, LogCell, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::outbox::{Outbox, Request, When, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::{Message, NodeStatus, Protocol, Timer};
use crate::protocols::ballot::Ballot;
use crate::translation::msg;

/// A Multi-Paxos node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiPaxos {
    pub(super) me: NodeId,
    /// The acceptor.
    pub(super) stable: Persistent,
    /// The highest ballot that this node has used or heard of.
    pub(super) ballot: Option<Ballot>,
    pub(super) role: Role,
    /// The leader of that ballot, as far as this node knows.
    pub(super) leader: Option<NodeId>,
    /// The replica: the values that it knows to be chosen.
    pub(super) decided: Slots<Decree>,
    /// The last slot that it has executed; PMMC's slot_out is the next one.
    pub(super) executed: u64,
    /// Commands that wait for a ballot of their own, without a stable leader.
    pub(super) waiting: Vec<Request>,
    disk: OwnDisk,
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
    /// Phase 1 is in progress. It holds the nodes that have promised, and the binding vote reported for each slot.
    Candidate {
        promises: NodeSet,
        reported: Slots<Vote>,
    },
    Leader(Leading),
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
pub(super) struct Leading {
    /// The first slot that is free; PMMC's slot_in.
    pub next_slot: u64,
    /// The first slot that was free at its last heartbeat.
    pub out_since_last: u64,
    /// The first slot that was free at the heartbeat before that. Proposals below it have waited long enough to be resent.
    pub out_for_long: u64,
    /// Its proposals under its ballot, by slot.
    pub proposals: Slots<Proposal>,
}

/// A value proposed in a slot, and the acceptors that have accepted it under this ballot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Proposal {
    pub decree: Decree,
    pub accepted_by: NodeSet,
}

/// The acceptor's replies to its own proposer, which wait for the fsync.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct OwnDisk {
    /// The last write that is not complete.
    writing: Option<WriteId>,
    answers: Vec<(WriteId, PaxosMessage)>,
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

    fn start(me: NodeId, mut disk: Persistent, out: &mut Outbox<Self>) -> Self {
        // With its rule off, a variable was never on the disk.
        if !out.enforces(&PERSIST_PROMISE) {
            disk.promised = disk.log.iter().map(|(_, vote)| vote.ballot).max();
        }
        if !out.enforces(&PERSIST_ACCEPT) {
            disk.log = Slots::default();
        }
        let ballot = if out.enforces(&FRESH_BALLOT) { disk.promised } else { None };
        let (promised, last) = (disk.promised, disk.log.last());
        let node = MultiPaxos {
            me,
            stable: disk,
            ballot,
            role: Role::Follower,
            leader: None,
            decided: Slots::default(),
            executed: 0,
            waiting: Vec::new(),
            disk: OwnDisk::default(),
        };
        out.cite(&RESTART, facts![next = node.executed + 1]);
        if promised.is_some() {
            out.cite(&PERSIST_PROMISE, facts![promised]);
            out.cite(&FRESH_BALLOT, facts![ballot]);
        }
        if last > 0 {
            out.cite(&PERSIST_ACCEPT, facts![last]);
        }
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
            Role::Leader(_) if out.is_on(&STABLE_LEADER) => self.propose_command(&request, out),
            Role::Leader(_) => {
                self.waiting.push(request);
                self.start_ballot_for_a_command(out);
            }
            Role::Candidate { .. } if !self.waiting.is_empty() => self.waiting.push(request),
            _ => self.redirect(&request, out),
        }
    }

    fn on_synced(&mut self, write: WriteId, out: &mut Outbox<Self>) {
        if self.disk.writing.is_some_and(|last| last <= write) {
            self.disk.writing = None;
        }
        let ready = self.disk.answers.iter().take_while(|(after, _)| *after <= write).count();
        let ready: Vec<_> = self.disk.answers.drain(..ready).collect();
        for (_, answer) in ready {
            self.on_message(self.me, answer, out);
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

    fn last_committed(&self, _cluster: &Cluster) -> Option<u64> {
        Some(self.decided.last()).filter(|slot| *slot > 0)
    }

    fn heeds(disk: &Persistent, leader: &Self) -> bool {
        disk.promised <= leader.ballot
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

impl MultiPaxos {
    /// Records a ballot that is higher than any seen so far. A node that is proposing under a lower ballot steps down.
    pub(super) fn hear_of(&mut self, ballot: Ballot, out: &mut Outbox<Self>) {
        if Some(ballot) <= self.ballot {
            return;
        }
        let had = self.ballot.replace(ballot);
        self.leader = None;
        if !matches!(self.role, Role::Follower) {
            out.cite(&PREEMPTED, facts![had, ballot]);
            self.become_follower(out);
        }
    }

    fn become_follower(&mut self, out: &mut Outbox<Self>) {
        if let Role::Leader(_) = self.role {
            out.cancel_timer(PaxosTimer::Heartbeat);
            self.reset_election_timer(out);
        }
        self.role = Role::Follower;
        for request in std::mem::take(&mut self.waiting) {
            self.redirect(&request, out);
        }
    }

    /// Follows the leader of a ballot, and resets the election timer.
    pub(super) fn follow(&mut self, leader: NodeId, ballot: Ballot, out: &mut Outbox<Self>) {
        self.hear_of(ballot, out);
        if Some(ballot) == self.ballot && leader != self.me {
            self.leader = Some(leader);
            self.reset_election_timer(out);
        }
    }

    pub(super) fn reset_election_timer(&self, out: &mut Outbox<Self>) {
        out.set_timer(PaxosTimer::Election, out.settings().range(&ELECTION_TIMEOUT));
    }

    /// Persists the acceptor's changed state. Messages that are sent after this call wait for the fsync.
    pub(super) fn write(&mut self, out: &mut Outbox<Self>) {
        self.disk.writing = Some(out.write(self.stable.clone()));
    }

    /// Replies to a proposer once the state that the reply depends on is durable. The node's own proposer needs no message.
    pub(super) fn answer(&mut self, to: NodeId, message: PaxosMessage, out: &mut Outbox<Self>) {
        let waits = out.enforces(&SYNC_BEFORE_REPLY);
        if to != self.me {
            return out.send_when(to, message, if waits { When::AfterWrite } else { When::Now });
        }
        match self.disk.writing.filter(|_| waits) {
            Some(write) => {
                out.cite(&SYNC_BEFORE_REPLY, facts![answer = message.kind()]);
                self.disk.answers.push((write, message));
            }
            None => self.on_message(to, message, out),
        }
    }

    fn redirect(&self, request: &Request, out: &mut Outbox<Self>) {
        let (client, leader) = (request.client, self.leader);
        out.cite(&REDIRECT, facts![client, leader]);
        out.reply(client, request.sequence, Reply::NotLeader(leader));
    }
}
