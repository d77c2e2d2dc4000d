//! The node: a participant, or a server of the coordinator.

use super::headlines::HEADLINES;
use super::parts::{EitherDisk, EitherMessage, EitherTimer};
use super::replica::Replica;
use super::rules::COMMIT_BEFORE_ANNOUNCING;
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::headline::{Count, Headline, Present};
use crate::protocol::inspect::{Inspect, LogCell, NodeView};
use crate::protocol::invariant::{Check, Invariant, Witness};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::outbox::{Outbox, Proposal, Request, WriteId};
use crate::protocol::outcome::Outcome;
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::refusals::Refusals;
use crate::protocol::rule::Rule;
use crate::protocol::theorems::Theorems;
use crate::protocol::theory::Explorable;
use crate::protocol::waiting::{Focus, Round, Task};
use crate::protocol::{NodeStatus, Protocol};
use crate::protocols::raft::Raft;
use crate::protocols::two_phase_commit::coordinator::Coordinator;
use crate::protocols::two_phase_commit::headlines::votes;
use crate::protocols::two_phase_commit::host::{self, Host};
use crate::protocols::two_phase_commit::inspect::{self, PARTICIPANT_STATUS};
use crate::protocols::two_phase_commit::invariants::{Ghost, THEOREMS, invariants};
use crate::protocols::two_phase_commit::participant::{self, Participant};
use crate::protocols::two_phase_commit::record::{Decision, Persistent};
use crate::protocols::two_phase_commit::unsynced::{AFTER_FSYNC, Unsynced};

/// A node of two-phase commit with a replicated coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseCommitRaft {
    /// On a server of the coordinator, this is a copy of Raft's own durable state.
    stable: EitherDisk,
    unsynced: Unsynced,
    role: Role,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Role {
    Replica(Box<Replica>),
    Participant(Participant),
}

static INVARIANTS: [(Invariant, Check<TwoPhaseCommitRaft>); 3] = invariants();

impl Protocol for TwoPhaseCommitRaft {
    const PROFILE: Profile = super::profile::PROFILE;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const ABOUT: About = super::about::ABOUT;
    const QUESTIONS: Questions = super::questions::QUESTIONS;
    const REFUSALS: Refusals = super::profile::REFUSALS;
    const KEY_RULES: &'static [&'static Rule] = super::moments::KEY_RULES;

    type Message = EitherMessage;
    type Timer = EitherTimer;
    type Stable = EitherDisk;
    type Ghost = Ghost;

    fn empty_disk(me: NodeId, cluster: &Cluster) -> EitherDisk {
        match host::participants(cluster).contains(me) {
            true => EitherDisk::Participant(participant::empty_disk(me, cluster)),
            false => EitherDisk::default(),
        }
    }

    fn start(me: NodeId, disk: EitherDisk, out: &mut Outbox<Self>) -> Self {
        let unsynced = Unsynced::default();
        match disk {
            EitherDisk::Raft(disk) => {
                let replica = Box::new(Replica::start(me, disk, out));
                let stable = EitherDisk::Raft(replica.raft.stable().clone());
                TwoPhaseCommitRaft { stable, unsynced, role: Role::Replica(replica) }
            }
            EitherDisk::Participant(ref own) => {
                let role = Role::Participant(Participant::start(me, own, out));
                TwoPhaseCommitRaft { stable: disk, unsynced, role }
            }
        }
    }

    fn on_restart(&mut self, out: &mut Outbox<Self>) {
        self.as_participant(out, |it, disk, out| it.recover(disk, out));
    }

    fn on_message(&mut self, from: NodeId, message: EitherMessage, out: &mut Outbox<Self>) {
        match message {
            EitherMessage::Raft(message) => {
                self.as_replica(|it| {
                    it.run_raft(out, |raft, out| raft.on_message(from, message, out))
                });
            }
            EitherMessage::Commit(message) => {
                self.as_replica(|it| it.on_message(from, message, out));
                self.as_participant(out, |it, disk, out| it.on_message(from, message, disk, out));
            }
        }
    }

    fn on_timer(&mut self, timer: EitherTimer, out: &mut Outbox<Self>) {
        self.as_replica(|it| match timer {
            EitherTimer::Raft(timer) => it.run_raft(out, |raft, out| raft.on_timer(timer, out)),
            EitherTimer::Commit(_) => it.coordinate(out, |it, out| it.on_timeout(out)),
        });
        self.as_participant(out, |it, disk, out| it.on_timeout(disk, out));
    }

    fn on_propose(&mut self, proposal: Proposal, out: &mut Outbox<Self>) {
        self.as_replica(|it| it.on_request(Decision::requested(&proposal.value), out));
        self.as_participant(out, |it, disk, out| it.on_request_to_abort(disk, out));
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        self.as_participant(out, |it, _, out| it.on_read(request, out));
    }

    fn on_synced(&mut self, write: WriteId, out: &mut Outbox<Self>) {
        self.unsynced.on_synced(write);
        self.as_replica(|it| it.run_raft(out, |raft, out| raft.on_synced(write, out)));
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        match &self.role {
            Role::Replica(it) => {
                it.raft.inspect(see);
                let standby = Coordinator::of(&it.records);
                let coordinator = it.coordinator.as_ref().unwrap_or(&standby);
                inspect::coordinator(coordinator, &self.unsynced, see);
                see.variable("records", &it.records);
                see.variable("decision", &it.records.decision());
            }
            Role::Participant(it) => inspect::participant(it, &self.unsynced, see),
        }
    }

    fn stable(&self) -> &EitherDisk {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        self.replica().map_or(PARTICIPANT_STATUS, |it| it.raft.status())
    }

    fn leader(&self) -> Option<NodeId> {
        self.replica()?.raft.leader()
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        match (&self.role, &self.stable) {
            (Role::Participant(it), EitherDisk::Participant(disk)) => {
                inspect::participant_view(it, disk)
            }
            (Role::Replica(it), _) => {
                let view = NodeView { members: None, ..it.raft.view(cluster) };
                match &it.coordinator {
                    Some(coordinator) => inspect::coordinating(coordinator, view, cluster),
                    None => view,
                }
            }
            _ => unreachable!("a participant starts from a participant's disk"),
        }
    }

    fn heeds(disk: &EitherDisk, leader: &Self) -> bool {
        let EitherDisk::Raft(disk) = disk else { return false };
        leader.replica().is_some_and(|it| Raft::heeds(disk, &it.raft))
    }

    fn voters(_: &Ghost, cluster: &Cluster) -> NodeSet {
        cluster.voters()
    }

    fn headlines() -> &'static [Headline<Self>] {
        HEADLINES
    }

    fn rounds(now: &Present<Self>, focus: Focus) -> Vec<Round> {
        super::group::rounds(now, focus)
    }

    fn outcomes(now: &Present<Self>) -> Vec<Outcome> {
        crate::protocols::two_phase_commit::outcome::all(now)
    }

    fn task(now: &Present<Self>) -> Option<Task> {
        crate::protocols::two_phase_commit::rounds::task(now)
    }

    fn key_moment(now: &Present<Self>, step: &LastStep) -> Option<KeyMoment> {
        super::moments::find(now, step)
    }

    fn counts(now: &Present<Self>) -> Vec<Count> {
        Vec::from_iter(votes(now))
    }

    fn decided(ghost: &Ghost) -> Vec<LogCell> {
        ghost.committed.clone()
    }

    fn invariants() -> &'static [(Invariant, Check<Self>)] {
        &INVARIANTS
    }

    fn observe(ghost: &mut Ghost, witness: &dyn Witness<Self>) {
        ghost.observe(witness);

        // The picture shows every entry that any server has committed.
        let Some(replica) = witness.node(witness.changed()).and_then(Self::replica) else { return };
        let log = &replica.raft.stable().log;
        for index in ghost.committed.len() as u64 + 1..=replica.raft.commit_index() {
            ghost.committed.extend(log.get(index).map(|entry| entry.cell(index, true)));
        }
    }

    fn forget(ghost: &mut Ghost, node: NodeId) {
        ghost.forget(node);
    }
}

impl TwoPhaseCommitRaft {
    pub(super) fn replica(&self) -> Option<&Replica> {
        if let Role::Replica(it) = &self.role { Some(it) } else { None }
    }

    /// Takes a step if the node is a server of the coordinator.
    fn as_replica(&mut self, step: impl FnOnce(&mut Replica)) {
        if let Role::Replica(it) = &mut self.role {
            step(it);
            self.stable = EitherDisk::Raft(it.raft.stable().clone());
        }
    }

    /// Takes a step if the node is a participant, and writes any new records. The step's messages
    /// wait for that write.
    fn as_participant(
        &mut self,
        out: &mut Outbox<Self>,
        step: impl FnOnce(&mut Participant, &mut Persistent, &mut Outbox<Self>),
    ) {
        if let (Role::Participant(it), EitherDisk::Participant(disk)) =
            (&mut self.role, &mut self.stable)
        {
            let before = disk.records.0.len();
            out.set_held_rules(AFTER_FSYNC);
            step(it, disk, out);

            let added = disk.records.0[before..].to_vec();
            self.unsynced.persist(&added, &self.stable, out);
        }
    }
}

impl Host for TwoPhaseCommitRaft {
    const DURABLE_DECISION: &'static Rule = &COMMIT_BEFORE_ANNOUNCING;

    fn coordinator(&self) -> Option<&Coordinator> {
        self.replica()?.coordinator.as_ref()
    }

    fn participant(&self) -> Option<&Participant> {
        if let Role::Participant(it) = &self.role { Some(it) } else { None }
    }

    fn unsynced(&self) -> &Unsynced {
        &self.unsynced
    }

    fn decision(&self, disk: &EitherDisk) -> Option<Decision> {
        match disk {
            EitherDisk::Raft(_) => self.replica()?.records.decision(),
            EitherDisk::Participant(disk) => disk.records.decision(),
        }
    }
}

impl Explorable for TwoPhaseCommitRaft {
    const THEOREMS: &[&str] = THEOREMS;

    fn past(ghost: &Ghost) -> u64 {
        ghost.digest()
    }
}
