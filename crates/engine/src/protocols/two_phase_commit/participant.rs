//! A participant. Its steps add records to its durable state, which the caller then persists.

use super::coordinator::{ignore_late, on_decision_request};
use super::host::{Host, coordinators, participants, send, set_timer};
use super::message::{CommitMessage, vote_name};
use super::options::{COOPERATIVE, CommitTimer};
use super::record::{Decision, Persistent, Record};
use super::rules::*;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{CallId, Command, Operation, Origin, Reply};
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Effect, Outbox, Request};
use crate::protocol::transaction::Status;
use crate::translation::{lookup, msg, tr};

/// The key that each participant books.
const KEYS: [&str; 9] =
    ["flight", "hotel", "car", "train", "ferry", "tour", "dinner", "museum", "concert"];

/// The value that a committed booking gives its key.
const BOOKED: &str = "booked";

/// A participant's volatile state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Participant {
    me: NodeId,
    pub key: &'static str,
    pub status: Status,
    /// The nodes from which it expects the decision.
    pub awaited: NodeSet,
    /// True once it has asked for the decision.
    has_asked: bool,
    /// True if it has asked for the decision, and has timed out again without a reply.
    pub is_blocked: bool,
    /// The reads that are waiting for its lock.
    pub readers: Vec<CallId>,
}

/// The disk of a node that has written nothing.
pub fn empty_disk(me: NodeId, cluster: &Cluster) -> Persistent {
    let can_commit = participants(cluster).contains(me).then_some(true);
    Persistent { can_commit, ..Persistent::default() }
}

impl Participant {
    pub fn start<P: Host>(me: NodeId, disk: &Persistent, out: &mut Outbox<P>) -> Participant {
        let status = match disk.records.decision() {
            Some(decision) => status_after(decision),
            None if disk.records.has(Record::Prepare) => Status::Prepared,
            None => Status::Working,
        };

        match status {
            Status::Working => set_timer(CommitTimer::Idle, out),
            Status::Committed => apply(out),
            Status::Prepared | Status::Aborted => {}
        }

        let rank = participants(out.cluster()).iter().take_while(|it| *it != me).count();
        Participant {
            me,
            key: KEYS[rank % KEYS.len()],
            status,
            awaited: NodeSet::EMPTY,
            has_asked: false,
            is_blocked: false,
            readers: Vec::new(),
        }
    }

    pub fn decision(&self) -> Option<Decision> {
        match self.status {
            Status::Committed => Some(Decision::Commit),
            Status::Aborted => Some(Decision::Abort),
            Status::Working | Status::Prepared => None,
        }
    }

    /// Recovers from a crash. The status comes from the records on the participant's disk.
    pub fn recover<P: Host>(&mut self, disk: &mut Persistent, out: &mut Outbox<P>) {
        match self.status {
            // Without a prepare record, the crash has lost the participant's tentative changes. It
            // has not voted yes, so it is free to abort.
            Status::Working => self.abort_unilaterally(disk, out),

            // The participant may have voted yes, and the transaction may have committed or aborted
            // while it was down. It cannot decide alone, so it keeps its key locked, which stops
            // other clients from reading a value that may be wrong, and asks for the decision.
            Status::Prepared => {
                out.cite(&RECOVER_PREPARED, facts![key = self.key]);
                self.ask_for_decision(out);
            }

            // It logged the decision before the crash, so nothing is left to do.
            Status::Committed | Status::Aborted => {}
        }
    }

    pub fn on_message<P: Host>(
        &mut self,
        from: NodeId,
        message: CommitMessage,
        disk: &mut Persistent,
        out: &mut Outbox<P>,
    ) {
        match message {
            CommitMessage::Prepare => self.on_prepare(from, disk, out),
            CommitMessage::Decided(decision) => self.on_decision(from, decision, disk, out),

            // A participant that has not voted can settle the outcome by aborting, because the
            // coordinator cannot commit without its vote. That unblocks the one that asks.
            CommitMessage::DecisionRequest => {
                if self.status == Status::Working {
                    self.abort_unilaterally(disk, out);
                }
                on_decision_request(from, self.decision(), out);
            }

            // Only the coordinator receives these.
            CommitMessage::Vote { .. } | CommitMessage::Ack => {}
        }
    }

    /// Handles a timeout while the participant is waiting for Prepare or for the decision.
    pub(crate) fn on_timeout<P: Host>(&mut self, disk: &mut Persistent, out: &mut Outbox<P>) {
        match self.status {
            // The coordinator cannot commit without this participant's vote, so aborting is safe.
            Status::Working => self.abort_unilaterally(disk, out),

            // The lab can switch off either of the rules below, to show how a guess goes wrong.
            Status::Prepared if !out.enforces(&NO_ABORT_AFTER_YES) => {
                self.decide_heuristically(Decision::Abort, disk, out);
            }
            Status::Prepared if !out.enforces(&NO_COMMIT_ON_TIMEOUT) => {
                self.decide_heuristically(Decision::Commit, disk, out);
            }

            Status::Prepared => {
                // The participant has voted yes, so all that it can do is keep its lock and ask. If
                // an earlier request got no reply, the lab shows it as blocked.
                self.is_blocked = self.has_asked;
                self.ask_for_decision(out);

                // It must not abort, even if a client asks it to. Every vote may have been yes, and
                // the other participants may already have committed.
                out.cite(&NO_ABORT_AFTER_YES, &[]);

                // It must not commit either. Another participant may have voted no, or the
                // coordinator may have timed out and aborted.
                out.cite(&NO_COMMIT_ON_TIMEOUT, &[]);
            }

            // It knows the outcome, and is waiting for nothing.
            Status::Committed | Status::Aborted => {}
        }
    }

    /// Handles a request to abort that does not come from the coordinator.
    pub(crate) fn on_request_to_abort<P: Host>(
        &mut self,
        disk: &mut Persistent,
        out: &mut Outbox<P>,
    ) {
        match self.status {
            Status::Working => self.abort_unilaterally(disk, out),

            // A yes vote gives up the right to abort, because the transaction may have committed.
            Status::Prepared if out.enforces(&NO_ABORT_AFTER_YES) => {
                out.cite(&NO_ABORT_AFTER_YES, facts![key = self.key]);
            }
            Status::Prepared => self.decide_heuristically(Decision::Abort, disk, out),

            Status::Committed | Status::Aborted => {
                let late = tr!("the request to {wanted}", wanted = Decision::Abort.name());
                ignore_late(late, tr!("The transaction is already over there."), out);
            }
        }
    }

    /// Handles a client's read. The transaction locks one key at each participant.
    pub fn on_read<P: Host>(&mut self, request: Request, out: &mut Outbox<P>) {
        // Only the transaction writes, so a client can do nothing here but read.
        let Request { client, sequence, operation: Operation::Get { key }, .. } = request else {
            return;
        };
        let call = CallId { client, sequence };

        // The lock is released when the participant commits or aborts.
        let is_locked = key == self.key && self.decision().is_none();
        if !is_locked {
            self.serve_read(call, &key, out);
            return;
        }

        // Neither value is safe to return. The new one may yet be rolled back, and the old one is
        // stale if the transaction has committed elsewhere. So the read waits for the decision.
        out.cite(&WAIT_FOR_LOCK, facts![client, key]);

        // A duplicate of a waiting read replaces it, so that the client gets only one reply.
        self.readers.retain(|waiting| *waiting != call);
        self.readers.push(call);
    }

    /// Replies to a read of a key that is not locked: either the transaction does not touch the
    /// key, or it has already committed or aborted here.
    fn serve_read<P: Host>(&self, call: CallId, key: &str, out: &mut Outbox<P>) {
        // The transaction's booking is the only write, so any other key has no value. An aborted
        // booking must leave no trace, or a client would see part of a transaction that failed.
        let is_booked = key == self.key && self.status == Status::Committed;
        let value = is_booked.then(|| BOOKED.to_string());

        out.cite(&READ, facts![client = call.client, key = key.to_string(), value]);
        out.reply(call.client, call.sequence, Reply::Value(value));
    }

    /// Handles Prepare, in which the coordinator asks for the participant's vote (Phase 1). The
    /// vote is sent only once the records that this step adds are on disk.
    fn on_prepare<P: Host>(
        &mut self,
        coordinator: NodeId,
        disk: &mut Persistent,
        out: &mut Outbox<P>,
    ) {
        // The coordinator may already have counted an earlier vote, so the participant must not
        // vote afresh. One that has aborted on its own can no longer commit.
        if self.status != Status::Working {
            self.repeat_vote(coordinator, disk, out);
            return;
        }

        // The participant cannot complete its part, so it votes no. That rules out a commit, so it
        // aborts and releases its lock without waiting for the decision.
        if disk.can_commit == Some(false) {
            out.cite(&VOTE_NO, facts![key = self.key]);
            self.decide(Decision::Abort, disk, out);
            send(coordinator.into(), CommitMessage::Vote { is_yes: false }, out);
            return;
        }

        // A yes vote must survive a crash. Without this record, the participant would abort after
        // a restart, although the coordinator may have counted its vote and committed.
        if out.enforces(&PERSIST_PREPARE) {
            out.cite(&PERSIST_PREPARE, facts![key = self.key]);
            disk.records.0.push(Record::Prepare);
        }

        // By voting yes, the participant gives up its right to abort. It keeps its lock, so that it
        // can still commit or abort, whichever the coordinator decides.
        out.cite(&VOTE_YES, facts![key = self.key]);
        self.status = Status::Prepared;
        self.awaited = coordinator.into();

        // The participant stops waiting for Prepare, and starts waiting for the decision. That may
        // get lost, so the participant will ask for it after a timeout.
        out.cancel_timer(CommitTimer::Idle.into());
        set_timer(CommitTimer::Decision, out);
        send(coordinator.into(), CommitMessage::Vote { is_yes: true }, out);
    }

    /// Replies to a Prepare that arrives when the participant is already prepared or has decided.
    /// The Prepare is a duplicate, or the participant aborted before it arrived.
    fn repeat_vote<P: Host>(&self, coordinator: NodeId, disk: &Persistent, out: &mut Outbox<P>) {
        // A participant that is prepared or has committed is bound by its yes, which the
        // coordinator may have counted. One that has aborted has undone its changes, so a yes could
        // make the others commit without it.
        let is_yes = self.status != Status::Aborted;

        // This affects only the explanation. If the participant voted yes and the transaction then
        // aborted, its no just reports that outcome, so it is called a reply rather than a vote.
        let aborted_after_yes = !is_yes && !disk.has_aborted_unprepared;
        let vote = (!aborted_after_yes).then_some(vote_name(is_yes));
        let reply = aborted_after_yes.then_some(vote_name(is_yes));
        out.cite(&REPEAT_VOTE, facts![vote, reply, state = lookup(self.status.name())]);

        send(coordinator.into(), CommitMessage::Vote { is_yes }, out);
    }

    /// Handles Commit or Abort (Phase 2). It comes from the coordinator, or from another
    /// participant that this one has asked for the decision (the cooperative termination protocol).
    fn on_decision<P: Host>(
        &mut self,
        sender: NodeId,
        decision: Decision,
        disk: &mut Persistent,
        out: &mut Outbox<P>,
    ) {
        if self.decision().is_some() {
            // A decision can arrive more than once, or after the participant has aborted on its
            // own. Clients may have seen the outcome, so it must not be reversed or applied again.
            out.cite(&ALREADY_DECIDED, facts![sender, state = lookup(self.status.name())]);
        } else {
            // The participant logs the decision, so that a restart cannot make it uncertain again,
            // and then releases its lock.
            out.cite(&FOLLOW_DECISION, facts![sender, acts = verb(decision), key = self.key]);
            self.decide(decision, disk, out);
        }

        // The coordinator resends until it gets an Ack, and an earlier Ack may have been lost, so
        // even a duplicate is acknowledged. Another participant expects no Ack, and neither does a
        // coordinator that presumes abort and has therefore forgotten the transaction.
        let is_forgotten = decision == Decision::Abort && P::presumes_abort(out);
        if coordinators(out.cluster()).contains(sender) && !is_forgotten {
            send(sender.into(), CommitMessage::Ack, out);
        }
    }

    /// Asks for the decision, after a timeout or a restart. The participant has voted yes, so it
    /// can neither commit nor abort until some node tells it the outcome.
    fn ask_for_decision<P: Host>(&mut self, out: &mut Outbox<P>) {
        // The coordinator may be down. With cooperative termination, the participant asks every
        // other node, because another participant may have the decision, or may not have voted yet
        // and can therefore still abort.
        let asked = if out.is_on(&COOPERATIVE) {
            out.cluster().founders() - self.me.into()
        } else {
            coordinators(out.cluster())
        };

        // The lab shows whom the participant is waiting for, and calls it blocked once a request
        // has gone without a reply.
        self.awaited = asked;
        self.has_asked = true;
        out.cite(&ASK_FOR_DECISION, facts![asked, blocked = self.is_blocked.then_some(self.me)]);
        send(asked, CommitMessage::DecisionRequest, out);

        // The request may be lost, or no node may know the decision yet, so it must be retried.
        set_timer(CommitTimer::Decision, out);
    }

    /// Aborts without asking the coordinator. The callers do this only if the participant has not
    /// voted yes, when it times out, restarts, or is asked to abort or to tell the decision.
    fn abort_unilaterally<P: Host>(&mut self, disk: &mut Persistent, out: &mut Outbox<P>) {
        // This is safe, because the coordinator cannot commit without this participant's yes. The
        // abort is logged, so a Prepare that arrives later gets a no. The lock is released at once,
        // so that other clients need not wait for a coordinator that may have failed.
        out.cite(&ABORT_ALONE, facts![key = self.key]);
        self.decide(Decision::Abort, disk, out);
    }

    /// Guesses the outcome, although the participant has voted yes and does not know the decision.
    /// This happens only if the rule against aborting, or against committing, is switched off.
    fn decide_heuristically<P: Host>(
        &mut self,
        guess: Decision,
        disk: &mut Persistent,
        out: &mut Outbox<P>,
    ) {
        // The guess releases the lock, so the participant is no longer blocked. But it is final,
        // and if the coordinator decides otherwise, only part of the transaction commits.
        out.cite(&HEURISTIC_DECISION, facts![acts = verb(guess)]);
        self.decide(guess, disk, out);
    }

    /// Logs the decision, commits or aborts, and releases the lock.
    fn decide<P: Host>(&mut self, decision: Decision, disk: &mut Persistent, out: &mut Outbox<P>) {
        disk.records.0.push(Record::Decided(decision));
        disk.has_aborted_unprepared = self.status == Status::Working && decision == Decision::Abort;
        self.status = status_after(decision);

        // The participant is no longer waiting for any node.
        self.awaited = NodeSet::EMPTY;
        self.has_asked = false;
        self.is_blocked = false;
        out.cancel_timer(CommitTimer::Idle.into());
        out.cancel_timer(CommitTimer::Decision.into());

        if decision == Decision::Commit {
            apply(out);
        }

        // The reads that were waiting for the lock see the outcome.
        for call in std::mem::take(&mut self.readers) {
            self.serve_read(call, self.key, out);
        }
    }
}

fn status_after(decision: Decision) -> Status {
    if decision == Decision::Commit { Status::Committed } else { Status::Aborted }
}

fn verb(decision: Decision) -> &'static str {
    lookup(if decision == Decision::Commit { msg!("commits") } else { msg!("aborts") })
}

/// Tells the observers that the transaction has committed at this node.
fn apply<P: Host>(out: &mut Outbox<P>) {
    let origin = Origin::default();
    let command = Command::new(Record::COMMIT.operation(), None);
    out.effect(Effect::Apply { origin, command, answer: false, sessions: false });
}
