//! A server of the coordinator: a Raft server, which acts as the coordinator while it is the leader.

use super::node::TwoPhaseCommitRaft;
use super::parts::{EitherDisk, EitherMessage, RAFT_TIMERS};
use super::rules::*;
use crate::protocol::cluster::NodeId;
use crate::protocol::command::{Command, Origin};
use crate::protocol::erased::{AnyMessage, AnyStable};
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Effect, Outbox};
use crate::protocol::{Message, Protocol};
use crate::protocols::raft::{Raft, node::Persistent};
use crate::protocols::two_phase_commit::coordinator::{Coordinator, on_decision_request};
use crate::protocols::two_phase_commit::host::{participants, send};
use crate::protocols::two_phase_commit::message::CommitMessage;
use crate::protocols::two_phase_commit::options::CommitTimer;
use crate::protocols::two_phase_commit::record::{Decision, Record, Records};

type Out<'o, 'a> = &'o mut Outbox<'a, TwoPhaseCommitRaft>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    pub raft: Raft,
    /// The records that the server has applied, which are its replica of the state machine.
    pub records: Records,
    /// The coordinator, from when the server has recovered as the leader until it steps down.
    pub coordinator: Option<Coordinator>,
    /// The client's request, if it arrived before the leader had recovered.
    held_request: Option<Decision>,
}

impl Replica {
    pub fn start(me: NodeId, disk: Persistent, out: Out) -> Replica {
        let (raft, effects) = out.nested(|out| Raft::start(me, disk, out));
        let mut replica =
            Replica { raft, records: Records::default(), coordinator: None, held_request: None };
        replica.forward_effects(effects, out);
        replica
    }

    /// Takes a step of Raft, and then whatever steps of the coordinator follow from it.
    pub(crate) fn run_raft(&mut self, out: Out, step: impl FnOnce(&mut Raft, &mut Outbox<Raft>)) {
        let was_leader = self.raft.status().leads;
        let ((), effects) = out.nested(|out| step(&mut self.raft, out));
        let is_leader = self.raft.status().leads;

        // Only the leader can append records, so a server that steps down stops coordinating.
        if was_leader && !is_leader {
            self.stop_coordinating(out);
        }

        // A new leader must wait for its no-op to commit, unless that rule is switched off.
        if is_leader && !was_leader && !out.enforces(&RECOVER_FROM_LOG) {
            self.presume_abort(out);
        }

        self.forward_effects(effects, out);
    }

    /// Takes a step of the coordinator, if this server is acting as the coordinator, and logs the
    /// record that the step returns.
    pub fn coordinate(
        &mut self,
        out: Out,
        step: impl FnOnce(&mut Coordinator, Out) -> Option<Record>,
    ) {
        let Some(coordinator) = &mut self.coordinator else { return };
        if let Some(record) = step(coordinator, out) {
            self.replicate(record, out);
        }
    }

    /// Handles the client's request to commit or to abort.
    pub fn on_request(&mut self, wanted: Decision, out: Out) {
        // A new leader becomes the coordinator only once an entry of its own term is committed.
        // Until then, it does not know whether an earlier leader has started or even decided the
        // transaction, and could contradict that decision. It handles the request after recovering.
        let is_recovering = self.coordinator.is_none() && self.raft.status().leads;
        if is_recovering {
            self.held_request = Some(wanted);
            out.cite(&HOLD_REQUEST, facts![wanted]);
            return;
        }

        // Only the acting coordinator handles the request, so this does nothing on a follower.
        self.coordinate(out, |coordinator, out| coordinator.on_request(wanted, out));
    }

    /// Handles a participant's message at one of the coordinator's Raft servers.
    pub fn on_message(&mut self, sender: NodeId, message: CommitMessage, out: Out) {
        // Only a leader that has recovered from the log acts as the coordinator.
        if self.coordinator.is_some() {
            self.coordinate(out, |coordinator, out| coordinator.on_message(sender, message, out));
            return;
        }

        // A server applies only committed records, which are final. So any server that has applied
        // the decision can unblock a participant, even while there is no leader.
        if message == CommitMessage::DecisionRequest {
            on_decision_request(sender, self.records.decision(), out);
            return;
        }

        // This server cannot log a decision or an end record, so it has no use for a vote or an
        // Ack. Dropping it is safe: the next coordinator aborts an undecided transaction, and
        // resends a logged decision.
        out.cite(&NOT_COORDINATOR, facts![sender, kind = message.kind()]);
    }

    /// Logs one of the coordinator's records. The Raft log takes the place of its disk.
    fn replicate(&mut self, record: Record, out: Out) {
        // A record on one disk would be out of reach while that server is down, and prepared
        // participants would be blocked. Once Raft has committed the entry, every later leader has
        // it. The coordinator continues only then, when the entry is applied.
        out.cite(&REPLICATE_RECORD, &[]);
        let command = Command::new(record.operation(), None);
        self.run_raft(out, |raft, out| raft.append_command(command, out));

        // The lab can switch that wait off for a decision, which is then announced at once. A new
        // leader may lack the entry, and abort a transaction that a participant has committed.
        if record.decision().is_some() && !out.enforces(&COMMIT_BEFORE_ANNOUNCING) {
            self.coordinate(out, |coordinator, out| coordinator.on_logged(record, out));
        }
    }

    /// Passes Raft's effects on to the world, except for the committed entries, which this server
    /// applies itself.
    fn forward_effects(&mut self, effects: Vec<Effect>, out: Out) {
        let mut committed = Vec::new();
        for effect in effects {
            match effect {
                Effect::Send { to, letter, when } => {
                    let letter = AnyMessage::new(EitherMessage::Raft(letter.open()));
                    out.effect(Effect::Send { to, letter, when });
                }
                Effect::Write { write, saved } => {
                    let disk = EitherDisk::Raft(saved.read::<Persistent>().clone());
                    out.effect(Effect::Write { write, saved: AnyStable::new(disk) });
                }
                Effect::Apply { origin, command, .. } => committed.push((origin, command)),
                Effect::SetTimer { timer, .. } | Effect::CancelTimer(timer)
                    if timer < RAFT_TIMERS =>
                {
                    out.effect(effect);
                }
                // The others concern clients, extensions, and observers of a state machine that
                // this protocol does not have.
                _ => {}
            }
        }

        // Applying an entry can start another step of Raft, whose effects must come after these.
        for (origin, command) in committed {
            self.apply(origin, &command, out);
        }
    }

    /// Applies an entry that Raft has committed. It holds a record, or a new leader's no-op.
    fn apply(&mut self, origin: Origin, command: &Command, out: Out) {
        let Some(record) = Record::parse(command) else {
            // Entries are applied in order, so a leader that reaches the no-op of its own term has
            // applied every record of earlier leaders. An older no-op does not show that.
            let status = self.raft.status();
            if status.leads && origin.epoch == status.epoch.number {
                self.become_coordinator(out);
            }
            return;
        };

        // Every server keeps the records, because any of them may become the coordinator.
        self.records.0.push(record);

        // A decision counts from here, if it is the one that this server is waiting to
        // announce. Had it announced the decision on appending it, a new leader without the entry
        // could have aborted, although a participant had committed.
        let is_waiting = self.coordinator.as_ref().is_some_and(|it| it.decision().is_none());
        if is_waiting && let Some(decision) = record.decision() {
            out.cite(&COMMIT_BEFORE_ANNOUNCING, facts![decision]);
        }

        // The coordinator sends Prepare after a start record, and Commit or Abort after a decision.
        self.coordinate(out, |coordinator, out| coordinator.on_logged(record, out));
    }

    /// Makes a new leader the coordinator, once the no-op of its own term is committed (Raft §8).
    /// Before that, its log may hold a decision that an earlier leader committed and announced, but
    /// that this server has not applied. Aborting then would contradict that decision.
    fn become_coordinator(&mut self, out: Out) {
        // `apply` calls this when the leader applies that no-op. Entries are applied in order, so
        // the leader has applied every earlier entry, and these records are complete.
        out.cite(&RECOVER_FROM_LOG, facts![last = self.records.0.last().map(|it| it.name())]);
        self.coordinator = Some(Coordinator::of(&self.records));

        // The leader recovers like a restarted coordinator. It resends a logged decision, or logs
        // an abort for an undecided transaction, whose votes were only in the old leader's memory.
        self.coordinate(out, |coordinator, out| coordinator.recover(out));

        // A client's request that arrived in the meantime had to wait for this state.
        if let Some(wanted) = self.held_request.take() {
            self.on_request(wanted, out);
        }
    }

    /// Aborts an unfinished transaction as soon as this server becomes the leader. This is a
    /// deliberate mistake, which runs only if the rule to recover from the log is switched off.
    fn presume_abort(&self, out: Out) {
        // A restarted coordinator with its own disk may abort if it finds a start record and no
        // decision. But these are only the records that this server has applied. A commit record
        // may be later in its log, already committed and announced by the previous leader.
        let seems_undecided = self.records.has(Record::Start) && self.records.decision().is_none();
        if !seems_undecided {
            return;
        }

        // The abort bypasses the log, where an earlier decision would have taken precedence. So one
        // participant can abort although another has committed.
        let participants = participants(out.cluster());
        out.cite(&PRESUME_ABORT, facts![participants]);
        send(participants, CommitMessage::Decided(Decision::Abort), out);
    }

    /// Drops the coordinator's volatile state. The next leader recovers from the log instead.
    fn stop_coordinating(&mut self, out: Out) {
        self.coordinator = None;
        self.held_request = None;

        out.cancel_timer(CommitTimer::Vote.into());
        out.cancel_timer(CommitTimer::Resend.into());
    }
}
