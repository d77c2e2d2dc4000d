//! The node of plain two-phase commit: a participant, or the coordinator with its own disk.

use super::coordinator::{Coordinator, Phase};
use super::headlines::*;
use super::host::{COORDINATORS, Host, set_timer};
use super::inspect::{self, PARTICIPANT_STATUS};
use super::invariants::{Ghost, THEOREMS, invariants};
use super::message::CommitMessage;
use super::moments;
use super::options::*;
use super::participant::{self, Participant};
use super::record::{Decision, Persistent, Record};
use super::rules::PERSIST_DECISION;
use super::unsynced::{AFTER_FSYNC, Unsynced};
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::fact::facts;
use crate::protocol::given::{GivenState, Stated};
use crate::protocol::headline::{Count, Headline, Present};
use crate::protocol::inspect::{Glyph, Inspect, NodeView};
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
use crate::protocol::transaction::PRESUMED_ABORT;
use crate::protocol::waiting::{Focus, Round, Task};
use crate::protocol::{NodeStatus, Protocol};

/// A node of two-phase commit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoPhaseCommit {
    stable: Persistent,
    unsynced: Unsynced,
    role: Role,
    /// True from a crash until the node has acted on its records.
    must_recover: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Role {
    Coordinator(Coordinator),
    Participant(Participant),
}

const HEADLINES: &[Headline<TwoPhaseCommit>] = &[
    ("Every participant has committed.", |now| is_everywhere(now, Decision::Commit)),
    ("Every participant has aborted.", |now| is_everywhere(now, Decision::Abort)),
    ("{node} is blocked, and keeps its lock.", one_is_blocked),
    ("{count} participants are blocked.", several_are_blocked),
    ("The coordinator is down.", coordinator_is_down),
    ("{node} is logging the {record} record.", is_logging),
    ("{node} has decided to commit.", |now| has_decided(now, Decision::Commit)),
    ("{node} has decided to abort.", |now| has_decided(now, Decision::Abort)),
    ("{node} is waiting for votes.", awaits_votes),
    ("{node} has aborted on its own.", has_aborted_alone),
    ("{node} is waiting for a request to commit.", is_idle),
];

static INVARIANTS: [(Invariant, Check<TwoPhaseCommit>); 3] = invariants();

impl Protocol for TwoPhaseCommit {
    const PROFILE: Profile = super::profile::PROFILE;
    const QUESTIONS: Questions = super::questions::QUESTIONS;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const ABOUT: About = super::about::ABOUT;
    const REFUSALS: Refusals = super::profile::REFUSALS;
    const KEY_RULES: &'static [&'static Rule] = moments::KEY_RULES;

    type Message = CommitMessage;
    type Timer = CommitTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn empty_disk(me: NodeId, cluster: &Cluster) -> Persistent {
        participant::empty_disk(me, cluster)
    }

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

    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        let role = match disk.can_commit {
            Some(_) => Role::Participant(Participant::start(me, &disk, out)),
            None => Role::Coordinator(Coordinator::of(&disk.records)),
        };
        TwoPhaseCommit { stable: disk, unsynced: Unsynced::default(), role, must_recover: false }
    }

    fn on_restart(&mut self, out: &mut Outbox<Self>) {
        self.must_recover = true;
        self.step(out, |_, _| None, |_, _, _| {});
    }

    /// Recovery is a step of its own, so that it is explained, and so that a node which the
    /// scenario crashes first has sent nothing.
    fn on_given(&mut self, _: &GivenState, out: &mut Outbox<Self>) {
        self.must_recover = match &self.role {
            Role::Coordinator(it) if it.phase == Phase::Idle => Self::presumes_abort(out),
            Role::Coordinator(it) => !matches!(it.phase, Phase::Ended(_)),
            Role::Participant(it) => it.decision().is_none(),
        };

        if self.must_recover {
            out.cancel_timer(CommitTimer::Idle);
            set_timer(CommitTimer::Recovery, out);
        }
    }

    fn on_message(&mut self, from: NodeId, message: CommitMessage, out: &mut Outbox<Self>) {
        self.step(
            out,
            |it, out| it.on_message(from, message, out),
            |it, disk, out| it.on_message(from, message, disk, out),
        );
    }

    fn on_timer(&mut self, timer: CommitTimer, out: &mut Outbox<Self>) {
        if timer == CommitTimer::Recovery {
            return self.on_restart(out);
        }

        self.step(out, |it, out| it.on_timeout(out), |it, disk, out| it.on_timeout(disk, out));
    }

    fn on_propose(&mut self, proposal: Proposal, out: &mut Outbox<Self>) {
        self.step(
            out,
            |it, out| it.on_request(Decision::requested(&proposal.value), out),
            |it, disk, out| it.on_request_to_abort(disk, out),
        );
    }

    fn on_request(&mut self, request: Request, out: &mut Outbox<Self>) {
        self.step(out, |_, _| None, |it, _, out| it.on_read(request, out));
    }

    fn on_synced(&mut self, write: WriteId, _out: &mut Outbox<Self>) {
        self.unsynced.on_synced(write);
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        match &self.role {
            Role::Coordinator(it) => {
                inspect::coordinator(it, &self.unsynced, see);
                inspect::decision(it.decision(), &self.unsynced, see);
            }
            Role::Participant(it) => inspect::participant(it, &self.unsynced, see),
        }
    }

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        match self.role {
            Role::Coordinator(_) => NodeStatus { role: COORDINATORS.name, ..PARTICIPANT_STATUS },
            Role::Participant(_) => PARTICIPANT_STATUS,
        }
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        match &self.role {
            Role::Coordinator(it) => {
                let view =
                    inspect::with_records(self.status(), Glyph::Pentagon, &self.stable.records);
                inspect::coordinating(&self.unsynced.visible(it), view, cluster)
            }
            Role::Participant(it) => inspect::participant_view(it, &self.stable),
        }
    }

    fn headlines() -> &'static [Headline<Self>] {
        HEADLINES
    }

    fn rounds(now: &Present<Self>, _focus: Focus) -> Vec<Round> {
        super::rounds::all(now)
    }

    fn outcomes(now: &Present<Self>) -> Vec<Outcome> {
        super::outcome::all(now)
    }

    fn task(now: &Present<Self>) -> Option<Task> {
        super::rounds::task(now)
    }

    fn key_moment(now: &Present<Self>, step: &LastStep) -> Option<KeyMoment> {
        moments::find(now, step)
    }

    fn counts(now: &Present<Self>) -> Vec<Count> {
        Vec::from_iter(votes(now))
    }

    fn invariants() -> &'static [(Invariant, Check<Self>)] {
        &INVARIANTS
    }

    fn observe(ghost: &mut Ghost, witness: &dyn Witness<Self>) {
        ghost.observe(witness);
    }

    fn forget(ghost: &mut Ghost, node: NodeId) {
        ghost.forget(node);
    }
}

impl TwoPhaseCommit {
    /// Takes a step in the node's role, and writes any new records. The step's messages wait for
    /// that write.
    fn step(
        &mut self,
        out: &mut Outbox<Self>,
        as_coordinator: impl FnOnce(&mut Coordinator, &mut Outbox<Self>) -> Option<Record>,
        as_participant: impl FnOnce(&mut Participant, &mut Persistent, &mut Outbox<Self>),
    ) {
        let before = self.stable.records.0.len();
        out.set_held_rules(AFTER_FSYNC);

        // A node that starts from given records recovers before it handles any other input.
        let must_recover = std::mem::take(&mut self.must_recover);
        if must_recover {
            out.cancel_timer(CommitTimer::Recovery);
        }

        match &mut self.role {
            Role::Coordinator(it) => {
                if must_recover {
                    log_and_continue(it.recover(out), it, &mut self.stable, out);
                }
                log_and_continue(as_coordinator(it, out), it, &mut self.stable, out);
            }
            Role::Participant(it) => {
                if must_recover {
                    it.recover(&mut self.stable, out);
                }
                as_participant(it, &mut self.stable, out);
            }
        }

        self.unsynced.persist(&self.stable.records.0[before..], &self.stable, out);
    }
}

/// Logs a record, and those that follow from it. The coordinator can continue in memory before a
/// record is durable, because no message leaves the node until then.
fn log_and_continue(
    mut next: Option<Record>,
    coordinator: &mut Coordinator,
    disk: &mut Persistent,
    out: &mut Outbox<TwoPhaseCommit>,
) {
    while let Some(record) = next {
        log(record, disk, out);
        next = coordinator.on_logged(record, out);
    }
}

/// Adds a record to the coordinator's log. The step's messages are sent only after its fsync.
fn log(record: Record, disk: &mut Persistent, out: &mut Outbox<TwoPhaseCommit>) {
    // With this rule switched off, the decision stays in memory. The end record is left out too,
    // because it means nothing without a decision before it.
    let is_outcome = matches!(record, Record::Decided(_) | Record::End);
    if is_outcome && !out.enforces(&PERSIST_DECISION) {
        return;
    }

    // The fsync of a commit record is the commit point. Without the record, the coordinator could
    // send Commit, crash, find no decision in its log, and abort a transaction that a participant
    // has already committed. Abort is logged in the same way, unless it is presumed. The other
    // records hold no decision, so they do not cite the rule.
    let is_presumed = record == Record::ABORT && out.is_on(&PRESUMED_ABORT);
    if let Some(decision) = record.decision().filter(|_| !is_presumed) {
        out.cite(&PERSIST_DECISION, facts![decision]);
    }
    disk.records.0.push(record);
}

impl Host for TwoPhaseCommit {
    const DURABLE_DECISION: &'static Rule = &PERSIST_DECISION;

    fn presumes_abort(out: &Outbox<Self>) -> bool {
        out.is_on(&PRESUMED_ABORT)
    }

    fn has_prepare_record(disk: &Persistent) -> bool {
        disk.records.has(Record::Prepare)
    }

    fn coordinator(&self) -> Option<&Coordinator> {
        if let Role::Coordinator(it) = &self.role { Some(it) } else { None }
    }

    fn participant(&self) -> Option<&Participant> {
        if let Role::Participant(it) = &self.role { Some(it) } else { None }
    }

    fn unsynced(&self) -> &Unsynced {
        &self.unsynced
    }

    fn decision(&self, disk: &Persistent) -> Option<Decision> {
        let in_memory = self.coordinator().filter(|_| self.stable == *disk);

        // Under presumed abort, a node acts on an abort record that is not waiting for any fsync.
        let unforced = self.stable.records.decision().filter(|_| self.unsynced.is_empty());
        disk.records.decision().or(unforced).or_else(|| in_memory?.decision())
    }
}

impl Explorable for TwoPhaseCommit {
    const THEOREMS: &[&str] = THEOREMS;

    fn past(ghost: &Ghost) -> u64 {
        ghost.digest()
    }
}
