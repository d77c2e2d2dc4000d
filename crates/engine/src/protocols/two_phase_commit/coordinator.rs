//! The coordinator. A step may return a record, which the caller makes durable before it calls
//! [`Coordinator::on_logged`].

use super::host::{Host, participants, send, set_timer};
use super::message::{CommitMessage, vote_name};
use super::options::CommitTimer;
use super::presumed_abort::{abort_forgotten, reply_by_presumption};
use super::record::{Decision, Record, Records};
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::outbox::Outbox;
use crate::protocols::quorum::majority;
use crate::translation::tr;

/// The coordinator's volatile state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Coordinator {
    pub phase: Phase,
    pub yes: NodeSet,
    pub no: NodeSet,
    /// The number of yes votes that it needs to commit.
    pub needed: usize,
    /// The participants that are known to have the decision.
    pub acks: NodeSet,
    /// True if it runs the transaction under presumed abort.
    pub presumes_abort: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    #[default]
    Idle,
    /// It is waiting for a start record or a decision to become durable.
    Logging(Record),
    Voting,
    /// It is waiting for acknowledgments.
    Decided(Decision),
    Ended(Decision),
}

impl Coordinator {
    /// The coordinator that these records describe, before it has taken any step.
    pub fn of(records: &Records) -> Coordinator {
        let phase = match records.decision() {
            Some(decision) if records.has(Record::End) => Phase::Ended(decision),
            Some(decision) => Phase::Decided(decision),
            None if records.has(Record::Start) => Phase::Voting,
            None => Phase::Idle,
        };
        Coordinator { phase, ..Coordinator::default() }
    }

    pub fn decision(&self) -> Option<Decision> {
        match self.phase {
            Phase::Decided(decision) | Phase::Ended(decision) => Some(decision),
            Phase::Idle | Phase::Logging(_) | Phase::Voting => None,
        }
    }

    /// The participants whose votes or acknowledgments it is waiting for, out of all of them.
    pub fn missing(&self, all: NodeSet) -> NodeSet {
        match self.phase {
            Phase::Voting => all - self.yes - self.no,
            Phase::Decided(_) => all - self.acks,
            Phase::Idle | Phase::Logging(_) | Phase::Ended(_) => NodeSet::EMPTY,
        }
    }

    /// Finishes the transaction after a crash. The phase comes from the coordinator's log, and the
    /// votes and acknowledgments were only in memory. Returns the record to log next, if any.
    pub fn recover<P: Host>(&mut self, out: &mut Outbox<P>) -> Option<Record> {
        self.presumes_abort = P::presumes_abort(out);

        match self.phase {
            // Under presumed abort, an empty log and an abort record mean the same.
            Phase::Idle if self.presumes_abort => self.recover_without_record(out),
            Phase::Decided(Decision::Abort) if self.presumes_abort => self.abort_and_forget(out),

            // The log has a start record but no decision. A decision is logged before it is sent,
            // so no participant can have committed, and aborting is safe. Doing nothing would leave
            // the prepared participants blocked.
            Phase::Voting => {
                out.cite(&RECOVER_UNDECIDED, facts![decision = Decision::Abort]);
                self.start_logging(Record::ABORT, out)
            }

            // The log has a decision but no end record. Some participants may have acted on the
            // decision, so it must stand. Others may still be waiting for it, and the coordinator
            // no longer knows which, so it sends the decision to all of them.
            Phase::Decided(decision) => {
                out.cite(&RECOVER_DECIDED, facts![decision]);
                self.announce(decision, true, out)
            }

            // The protocol never started, or every participant has the decision. A coordinator that
            // has just read its log is never in the middle of logging.
            Phase::Idle | Phase::Logging(_) | Phase::Ended(_) => None,
        }
    }

    /// Handles the client's request to commit or to abort. Returns the record to log next, if any.
    pub fn on_request<P: Host>(&mut self, wanted: Decision, out: &mut Outbox<P>) -> Option<Record> {
        self.presumes_abort = P::presumes_abort(out);

        match (wanted, self.phase) {
            // Presumed abort needs no start record, but cannot start a transaction a second time.
            (Decision::Commit, Phase::Idle) if self.presumes_abort => self.request_votes(out),
            _ if self.has_forgotten() => abort_forgotten(out),

            // The start record comes before any Prepare, so that after a crash the coordinator
            // knows that participants may be waiting for its decision.
            (Decision::Commit, Phase::Idle) => self.start_logging(Record::Start, out),

            // The coordinator has not decided yet, so no participant can have committed, and
            // aborting is safe however they have voted.
            (Decision::Abort, Phase::Idle | Phase::Logging(Record::Start) | Phase::Voting) => {
                out.cite(&ABORT_ON_REQUEST, facts![wanted]);
                self.start_logging(Record::ABORT, out)
            }

            // The protocol is already running, or it is too late to abort. Even a decision that is
            // still being logged must stand, because its record may already be durable.
            _ => self.ignore(tr!("the request to {wanted}", wanted = wanted.name()), out),
        }
    }

    /// Continues once a record is durable. Returns the record to log next, if any.
    pub(crate) fn on_logged<P: Host>(
        &mut self,
        record: Record,
        out: &mut Outbox<P>,
    ) -> Option<Record> {
        // Nothing waits for an end record, or for a start record that an abort has overtaken.
        if self.phase != Phase::Logging(record) {
            return None;
        }

        match record {
            Record::ABORT if self.presumes_abort => self.abort_and_forget(out),
            Record::Decided(decision) => self.announce(decision, false, out),
            _ => self.request_votes(out),
        }
    }

    /// Handles a participant's message. Returns the record to log next, if any.
    pub fn on_message<P: Host>(
        &mut self,
        from: NodeId,
        message: CommitMessage,
        out: &mut Outbox<P>,
    ) -> Option<Record> {
        let sender = out.cluster().name(from);

        match (message, self.phase) {
            // A vote that arrives after the decision must not change it.
            (CommitMessage::Vote { is_yes }, Phase::Voting) => self.on_vote(from, is_yes, out),
            (CommitMessage::Vote { .. }, _) => self.ignore(tr!("{sender}'s vote", sender), out),

            (CommitMessage::Ack, Phase::Decided(decision)) => self.on_ack(from, decision, out),
            (CommitMessage::Ack, _) => self.ignore(tr!("{sender}'s acknowledgment", sender), out),

            (CommitMessage::DecisionRequest, _) if self.has_forgotten() => {
                reply_by_presumption(from, out)
            }
            (CommitMessage::DecisionRequest, _) => {
                on_decision_request(from, self.decision(), out);
                None
            }

            // Only participants receive these.
            (CommitMessage::Prepare | CommitMessage::Decided(_), _) => None,
        }
    }

    /// Handles a timeout while votes or acknowledgments are missing. Returns the record to log
    /// next, if any.
    pub(crate) fn on_timeout<P: Host>(&mut self, out: &mut Outbox<P>) -> Option<Record> {
        let missing = self.missing(participants(out.cluster()));

        match self.phase {
            // A missing vote may be a no, so the coordinator cannot commit. Waiting for a crashed
            // participant would keep the others' locks held. Aborting is safe, because no
            // participant commits before the coordinator has decided.
            Phase::Voting => {
                out.cite(&ABORT_ON_TIMEOUT, facts![missing]);
                self.start_logging(Record::ABORT, out)
            }

            // The decision is final, so a timeout cannot change it. A participant that has not
            // acknowledged it may never have received it, and may still hold its locks, so the
            // coordinator keeps retrying.
            Phase::Decided(decision) => {
                out.cite(&RESEND_DECISION, facts![message = decision.message(), missing]);
                send(missing, CommitMessage::Decided(decision), out);
                set_timer(CommitTimer::Resend, out);
                None
            }

            // In these phases, the coordinator is waiting for no participant.
            Phase::Idle | Phase::Logging(_) | Phase::Ended(_) => None,
        }
    }

    /// Begins Phase 1, once any start record is logged. Only a participant knows whether it can
    /// commit its part of the transaction, so the coordinator asks each of them to vote.
    fn request_votes<P: Host>(&mut self, out: &mut Outbox<P>) -> Option<Record> {
        let participants = participants(out.cluster());
        self.phase = Phase::Voting;

        // A commit needs every vote, because each participant holds a different part of the
        // transaction. The lab can switch that rule off, to show why a majority is not enough.
        let all = participants.len();
        self.needed = if out.enforces(&UNANIMITY) { all } else { majority(all) };

        if self.presumes_abort {
            out.cite(&NO_START_RECORD, facts![participants]);
        } else {
            out.cite(&REQUEST_VOTES, facts![participants]);
        }
        send(participants, CommitMessage::Prepare, out);

        // Without a timeout, one crashed participant or one lost message would stall the others.
        set_timer(CommitTimer::Vote, out);

        // There is no record to log until the coordinator decides.
        None
    }

    /// Counts a participant's vote, and decides if it can. Returns the decision's record, which
    /// must be durable before any participant learns of it. The caller ignores votes that arrive
    /// after the decision, so a late vote cannot change it.
    fn on_vote<P: Host>(
        &mut self,
        voter: NodeId,
        is_yes: bool,
        out: &mut Outbox<P>,
    ) -> Option<Record> {
        // The votes are sets of participants, so a duplicate cannot count twice. They need not be
        // persisted, because a coordinator that crashes before it decides simply aborts.
        let duplicate = (self.yes | self.no).contains(voter).then_some(voter);
        if is_yes {
            self.yes.insert(voter);
        } else {
            self.no.insert(voter);
        }
        let all = participants(out.cluster());
        let possible_yes_votes = (all - self.no).len();
        let is_decided = self.yes.len() >= self.needed || possible_yes_votes < self.needed;
        let missing = if is_decided { NodeSet::EMPTY } else { self.missing(all) };
        out.cite(&COUNT_VOTE, facts![voter, vote = vote_name(is_yes), missing, duplicate]);

        // `needed` is the number of participants, unless the unanimity rule is switched off. A
        // majority would not do: a participant that has not voted yes may abort its part, and the
        // transaction would then be only partly committed.
        if self.yes.len() >= self.needed {
            let voters = self.yes;
            let majority = Some(voters).filter(|it| *it != all);
            let all = Some(voters).filter(|it| *it == all);
            out.cite(&UNANIMITY, facts![voters, all, majority]);
            return self.start_logging(Record::COMMIT, out);
        }

        // A participant that votes no has already aborted. Under unanimity, one such vote makes a
        // commit impossible, and waiting for the other votes would only keep locks held.
        if possible_yes_votes < self.needed {
            out.cite(&ABORT_ON_NO, facts![voters = self.no]);
            return self.start_logging(Record::ABORT, out);
        }

        // The outcome depends on the missing votes.
        None
    }

    /// Begins Phase 2, in which the participants learn the decision. The decision has been logged,
    /// so a crash can no longer change it. Returns the record to log next, if any.
    fn announce<P: Host>(
        &mut self,
        decision: Decision,
        is_recovered: bool,
        out: &mut Outbox<P>,
    ) -> Option<Record> {
        self.phase = Phase::Decided(decision);

        // A participant that voted no has already aborted, so it needs no message, and the
        // coordinator does not wait for its acknowledgment.
        self.acks = self.no;

        // The explanation says where the decision stands. Only a commit has a commit point, which a
        // recovered coordinator has passed earlier.
        let is_durable = is_recovered || out.enforces(P::DURABLE_DECISION);
        let point =
            Some(decision).filter(|it| is_durable && !is_recovered && *it == Decision::Commit);
        let durable = (is_durable && point.is_none()).then_some(decision);
        let volatile = (!is_durable).then_some(decision);

        let message = decision.message();
        let participants = self.missing(participants(out.cluster()));
        out.cite(&ANNOUNCE, facts![message, participants, point, durable, volatile]);
        send(participants, CommitMessage::Decided(decision), out);

        // A prepared participant keeps its locks until it has the decision, which may get lost.
        set_timer(CommitTimer::Resend, out);

        // If every participant voted no, no acknowledgment will come to end the transaction.
        self.end_if_acknowledged(decision, out)
    }

    /// Handles a participant's acknowledgment of the decision. Returns the end record if this was
    /// the last one missing.
    fn on_ack<P: Host>(
        &mut self,
        participant: NodeId,
        decision: Decision,
        out: &mut Outbox<P>,
    ) -> Option<Record> {
        // The participant has logged the decision, so the coordinator can stop resending to it.
        // This need not be persisted: after a crash, the coordinator resends to every participant.
        let duplicate = self.acks.contains(participant).then_some(participant);
        self.acks.insert(participant);
        let missing = self.missing(participants(out.cluster()));
        out.cite(&COUNT_ACK, facts![participant, missing, duplicate]);

        self.end_if_acknowledged(decision, out)
    }

    /// Ends the transaction if every participant has the decision, and then returns the end record.
    fn end_if_acknowledged<P: Host>(
        &mut self,
        decision: Decision,
        out: &mut Outbox<P>,
    ) -> Option<Record> {
        // A participant that has not acknowledged may still be prepared, and holding its locks, so
        // the coordinator must keep resending the decision.
        let missing = self.missing(participants(out.cluster()));
        if !missing.is_empty() {
            return None;
        }

        self.phase = Phase::Ended(decision);
        out.cite(&END, facts![decision]);
        out.cancel_timer(CommitTimer::Resend.into());

        // Without this record, the coordinator would resend the decision after every restart.
        Some(Record::End)
    }

    /// Ignores a request or a message that does not fit the coordinator's phase.
    fn ignore<P: Host>(&self, late: String, out: &mut Outbox<P>) -> Option<Record> {
        let reason = match self.phase {
            _ if self.has_forgotten() => {
                tr!("It has forgotten the transaction, and presumes abort.")
            }
            Phase::Idle => tr!("It has no record of any transaction."),
            Phase::Logging(Record::Start) | Phase::Voting => {
                tr!("It has started the protocol, and has made no decision yet.")
            }
            Phase::Logging(_) | Phase::Decided(_) => tr!("The voting is already over."),
            Phase::Ended(_) => tr!("It has already finished the protocol."),
        };
        ignore_late(late, reason, out)
    }

    /// Returns a record for the caller to log, and takes no further step until it is durable.
    fn start_logging<P: Host>(&mut self, record: Record, out: &mut Outbox<P>) -> Option<Record> {
        self.phase = Phase::Logging(record);
        out.cancel_timer(CommitTimer::Vote.into());
        Some(record)
    }
}

/// Handles a DecisionRequest from a prepared participant, at the coordinator or at another
/// participant. `decision` is the outcome, if this node knows it. A participant that had not voted
/// has just aborted, so it knows the outcome too.
pub fn on_decision_request<P: Host>(
    asker: NodeId,
    decision: Option<Decision>,
    out: &mut Outbox<P>,
) {
    // A guess could contradict the coordinator's decision, so a node that does not know stays
    // silent. The asker keeps its locks, and retries after its next timeout.
    let Some(decision) = decision else {
        out.cite(&CANNOT_TELL, facts![asker]);
        return;
    };

    // All nodes reach the same decision and never change it, so any node that knows it can unblock
    // the asker, even while the coordinator is down.
    out.cite(&TELL_DECISION, facts![asker, message = decision.message()]);
    send(asker.into(), CommitMessage::Decided(decision), out);
}

/// Ignores a request or a message that has come too late, such as a vote or a request to abort
/// after the decision. Acting on it could reverse a decision that another node has already
/// followed. A run has only one transaction, so it cannot belong to a new one either.
pub fn ignore_late<P: Host>(
    late: String,
    reason: &'static str,
    out: &mut Outbox<P>,
) -> Option<Record> {
    out.cite(&ONE_TRANSACTION, facts![late, reason]);

    // Nothing has changed, so there is no record to log.
    None
}
