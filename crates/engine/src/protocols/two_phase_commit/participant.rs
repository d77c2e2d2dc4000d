//! A participant. Its steps add records to its durable state, which the caller then writes to disk.

use super::coordinator::{ignore, tell_decision};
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
        let rank = participants(out.cluster()).iter().take_while(|it| *it != me).count();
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
        let (key, awaited, readers) = (KEYS[rank % KEYS.len()], NodeSet::EMPTY, Vec::new());
        Participant { me, key, status, awaited, has_asked: false, is_blocked: false, readers }
    }

    pub fn decision(&self) -> Option<Decision> {
        match self.status {
            Status::Committed => Some(Decision::Commit),
            Status::Aborted => Some(Decision::Abort),
            Status::Working | Status::Prepared => None,
        }
    }

    /// Recovers from a crash, which has lost the tentative booking unless there is a prepare record.
    pub fn recover<P: Host>(&mut self, disk: &mut Persistent, out: &mut Outbox<P>) {
        match self.status {
            Status::Working => self.abort_alone(disk, out),
            Status::Prepared => {
                out.cite(&RECOVER_PREPARED, facts![key = self.key]);
                self.ask_for_decision(out);
            }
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
            CommitMessage::Prepare => self.vote(from, disk, out),
            CommitMessage::Decided(decision) => self.learn(from, decision, disk, out),
            CommitMessage::DecisionRequest => {
                if self.status == Status::Working {
                    self.abort_alone(disk, out);
                }
                tell_decision(from, self.decision(), out);
            }
            CommitMessage::Vote { .. } | CommitMessage::Ack => {}
        }
    }

    pub fn on_timeout<P: Host>(&mut self, disk: &mut Persistent, out: &mut Outbox<P>) {
        let guess = match self.status {
            Status::Working => return self.abort_alone(disk, out),
            Status::Committed | Status::Aborted => return,
            Status::Prepared if !out.enforces(&NO_ABORT_AFTER_YES) => Decision::Abort,
            Status::Prepared if !out.enforces(&NO_COMMIT_ON_TIMEOUT) => Decision::Commit,
            Status::Prepared => {
                self.is_blocked = self.has_asked;
                self.ask_for_decision(out);
                out.cite(&NO_ABORT_AFTER_YES, &[]);
                return out.cite(&NO_COMMIT_ON_TIMEOUT, &[]);
            }
        };
        out.cite(&HEURISTIC_DECISION, facts![acts = verb(guess)]);
        self.decide(guess, disk, out);
    }

    /// Handles a request to abort that does not come from the coordinator.
    pub fn on_request_to_abort<P: Host>(&mut self, disk: &mut Persistent, out: &mut Outbox<P>) {
        match self.status {
            Status::Working => self.abort_alone(disk, out),
            Status::Prepared if out.enforces(&NO_ABORT_AFTER_YES) => {
                out.cite(&NO_ABORT_AFTER_YES, facts![key = self.key]);
            }
            Status::Prepared => {
                out.cite(&HEURISTIC_DECISION, facts![acts = verb(Decision::Abort)]);
                self.decide(Decision::Abort, disk, out);
            }
            Status::Committed | Status::Aborted => {
                ignore(tr!("the request to {wanted}", wanted = Decision::Abort.name()), out);
            }
        }
    }

    pub fn on_read<P: Host>(&mut self, request: Request, out: &mut Outbox<P>) {
        let Request { client, sequence, operation: Operation::Get { key }, .. } = request else {
            return;
        };
        let call = CallId { client, sequence };
        if key != self.key || self.decision().is_some() {
            return self.serve(call, &key, out);
        }
        out.cite(&WAIT_FOR_LOCK, facts![client, key]);
        self.readers.retain(|waiting| *waiting != call);
        self.readers.push(call);
    }

    fn serve<P: Host>(&self, CallId { client, sequence }: CallId, key: &str, out: &mut Outbox<P>) {
        let is_booked = key == self.key && self.status == Status::Committed;
        let value = is_booked.then(|| BOOKED.to_string());
        out.cite(&READ, facts![client, key = key.to_string(), value]);
        out.reply(client, sequence, Reply::Value(value));
    }

    fn vote<P: Host>(&mut self, coordinator: NodeId, disk: &mut Persistent, out: &mut Outbox<P>) {
        match self.status {
            Status::Working if disk.can_commit == Some(false) => {
                out.cite(&VOTE_NO, facts![key = self.key]);
                self.decide(Decision::Abort, disk, out);
            }
            Status::Working => {
                if out.enforces(&PERSIST_PREPARE) {
                    out.cite(&PERSIST_PREPARE, facts![key = self.key]);
                    disk.records.0.push(Record::Prepare);
                }
                out.cite(&VOTE_YES, facts![key = self.key]);
                (self.status, self.awaited) = (Status::Prepared, coordinator.into());
                out.cancel_timer(CommitTimer::Idle.into());
                set_timer(CommitTimer::Decision, out);
            }
            status => {
                // A no that follows a yes only reports the abort, so it is not called a vote.
                let follows_yes = status == Status::Aborted && !disk.has_aborted_unprepared;
                let word = vote_name(status != Status::Aborted);
                let vote = (!follows_yes).then_some(word);
                let reply = follows_yes.then_some(word);
                out.cite(&REPEAT_VOTE, facts![vote, reply, state = lookup(status.name())]);
            }
        }
        let is_yes = self.status != Status::Aborted;
        send(coordinator.into(), CommitMessage::Vote { is_yes }, out);
    }

    fn learn<P: Host>(
        &mut self,
        sender: NodeId,
        decision: Decision,
        disk: &mut Persistent,
        out: &mut Outbox<P>,
    ) {
        if self.decision().is_some() {
            out.cite(&ALREADY_DECIDED, facts![sender, state = lookup(self.status.name())]);
        } else {
            out.cite(&FOLLOW_DECISION, facts![sender, acts = verb(decision), key = self.key]);
            self.decide(decision, disk, out);
        }
        send(coordinators(out.cluster()) & sender.into(), CommitMessage::Ack, out);
    }

    fn ask_for_decision<P: Host>(&mut self, out: &mut Outbox<P>) {
        let asked = match out.is_on(&COOPERATIVE) {
            true => out.cluster().founders() - self.me.into(),
            false => coordinators(out.cluster()),
        };
        (self.awaited, self.has_asked) = (asked, true);
        out.cite(&ASK_FOR_DECISION, facts![asked, blocked = self.is_blocked.then_some(self.me)]);
        send(asked, CommitMessage::DecisionRequest, out);
        set_timer(CommitTimer::Decision, out);
    }

    fn abort_alone<P: Host>(&mut self, disk: &mut Persistent, out: &mut Outbox<P>) {
        out.cite(&ABORT_ALONE, facts![key = self.key]);
        self.decide(Decision::Abort, disk, out);
    }

    /// Commits or aborts, and releases the lock.
    fn decide<P: Host>(&mut self, decision: Decision, disk: &mut Persistent, out: &mut Outbox<P>) {
        disk.records.0.push(Record::Decided(decision));
        disk.has_aborted_unprepared = self.status == Status::Working && decision == Decision::Abort;
        (self.status, self.awaited) = (status_after(decision), NodeSet::EMPTY);
        (self.has_asked, self.is_blocked) = (false, false);
        out.cancel_timer(CommitTimer::Idle.into());
        out.cancel_timer(CommitTimer::Decision.into());
        if decision == Decision::Commit {
            apply(out);
        }
        for call in std::mem::take(&mut self.readers) {
            self.serve(call, self.key, out);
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
    let (origin, command) = (Origin::default(), Command::new(Record::COMMIT.operation(), None));
    out.effect(Effect::Apply { origin, command, answer: false, sessions: false });
}
