//! The server on a member. It takes a request from the client to the leader, through the log or around it, and back.

use super::command::{Answer, Error, Outcome, Request, Txn};
use super::lessor::Lessor;
use super::membership::{self, Membership};
use super::message::Message;
use super::recovery::Database;
use super::rules::*;
use super::store::{KeyValue, Lease, Replica};
use super::watchers::Watchers;
use super::{Outbox, Process, REQUEST_TIMEOUT, Timer, parse};
use crate::language::msg;

use crate::protocol::cluster::NodeId;
use crate::protocol::command::{Command, Operation, Origin};
use crate::protocol::erased::{AnyMessage, AnyNode};
use crate::protocol::fact::facts;
use crate::protocol::inspect::Inspect;
use crate::protocol::service::Payload;
use crate::protocol::time::Micros;
use crate::protocol::value::Value;
use crate::services::contract::{Call, Derived, Text, list, table};

/// The server of etcd.
#[derive(Clone, Default)]
pub struct Server {
    pub(super) store: Replica,
    /// The index of the last entry that it has applied.
    pub(super) applied: u64,
    pub(super) membership: Membership,
    pub(super) lessor: Lessor,
    pub(super) watchers: Watchers,
    /// Until it has caught up after its start, the serializable reads that wait for that.
    pub(super) early_reads: Option<Vec<(Call, Payload)>>,
    /// The pending requests of its own clients, ordered by deadline.
    waiting: Vec<Waiting>,
    /// On the leader, the reads and renewals that wait for a quorum, each with the member that received it.
    confirming: Vec<(Call, NodeId, Payload)>,
    /// On the leader, the renewals of expired leases, which wait until the revocation is applied.
    too_late: Vec<(Call, NodeId, Payload)>,
}

#[derive(Clone)]
struct Waiting {
    call: Call,
    command: Payload,
    deadline: Micros,
    /// True if the request has been sent to a leader.
    is_sent: bool,
    /// For a read, the read index that the leader returned.
    read_index: Option<u64>,
}

impl Process for Server {
    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox) {
        match message {
            Message::Request(number, command) => {
                self.on_request(Call { client: from, number }, command, out)
            }
            Message::Removed => membership::stop(out),
            Message::Forward(..) if !self.membership.admits(from, out) => {}
            Message::Forward(call, command) if out.leads() => self.lead(call, from, command, out),
            Message::Forward(call, _) => out.cite(&DROP_FORWARDED, facts![client = call.client]),
            Message::ReadIndexReply(call, index) => self.on_read_index(call, index, out),
            Message::LeaseRenewReply(call, answer) => self.answer(call, answer, out),
            Message::Cancel(number) => self.watchers.cancel(Call { client: from, number }, out),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox) {
        match timer {
            Timer::Request if let Some(Waiting { call, .. }) = self.waiting.first() => {
                let call = *call;
                out.cite(&TIME_OUT, facts![client = call.client]);
                self.answer(call, Error::TimedOut.into(), out);
            }
            Timer::Expiry => {
                self.lessor.expire(&mut self.store, out);
                self.watchers.notify(&self.store, out);
            }
            Timer::Stop => membership::stop(out),
            Timer::NoLeader => self.watchers.on_no_leader(out),
            _ => {}
        }
    }

    /// Drops a disconnected client's requests and watches. Its proposals may still be committed.
    fn on_client_gone(&mut self, client: NodeId, out: &mut Outbox) {
        self.watchers.remove(client);
        self.early_reads
            .iter_mut()
            .for_each(|reads| reads.retain(|(call, _)| call.client != client));
        self.forget(&|call| call.client == client, out);
    }
}

impl Server {
    /// A founder has missed nothing when the run begins, so it is ready at once.
    pub(super) fn start(out: &Outbox) -> Server {
        Server { early_reads: (out.step.number > 0).then(Vec::new), ..Server::default() }
    }

    /// Starts to serve reads once the member has caught up.
    pub(super) fn serve_if_ready(
        &mut self,
        member: &dyn AnyNode,
        message: Option<&AnyMessage>,
        out: &mut Outbox,
    ) {
        let is_ready = |_: &mut _| membership::has_caught_up(member.process_as(), message);
        for (call, command) in self.early_reads.take_if(is_ready).unwrap_or_default() {
            self.on_request(call, command, out);
        }
    }

    fn on_request(&mut self, call: Call, command: Payload, out: &mut Outbox) {
        let (client, revision) = (call.client, self.store.revision());
        match Request::of(&command) {
            request if out.role == "learner" && !request.is_served_by_learner() => {
                out.cite(&LEARNER_REJECTS, facts![client]);
                reply(call, Error::NotSupportedForLearner.into(), out);
            }
            Request::Watch(watch) => self.watchers.add(call, watch.clone(), &self.store, out),
            Request::Unwatch => {
                self.watchers.remove(client);
                reply(call, Answer { revision, outcome: Outcome::Ok }, out);
            }
            request if request.has_duplicate_key() => {
                out.cite(&REFUSE_DUPLICATE, facts![client]);
                reply(call, Error::DuplicateKey.into(), out);
            }
            request if request.is_serializable() => {
                if let Some(reads) = &mut self.early_reads {
                    out.cite(&SERVE_WHEN_READY, facts![client]);
                    return reads.push((call, command));
                }
                out.cite(&READ_SERIALIZABLE, facts![client, revision]);
                reply(call, self.store.execute(request, &[]), out);
            }
            _ => {
                let timeout = out.length(&REQUEST_TIMEOUT);
                let deadline = out.now() + timeout;
                let place = self.waiting.partition_point(|other| other.deadline <= deadline);
                if place == 0 {
                    out.set_timer(Timer::Request, timeout);
                }
                self.waiting.insert(
                    place,
                    Waiting {
                        call,
                        command: command.clone(),
                        deadline,
                        is_sent: out.leader.is_some(),
                        read_index: None,
                    },
                );
                self.pass_on(call, command, out);
            }
        }
    }

    fn pass_on(&mut self, call: Call, command: Payload, out: &mut Outbox) {
        match out.leader {
            None => out.cite(&HOLD, facts![client = call.client]),
            Some(leader) if leader == out.me => self.lead(call, leader, command, out),
            Some(leader) => {
                out.cite(&FORWARD, facts![client = call.client, leader]);
                out.send(leader, Message::Forward(call, command));
            }
        }
    }

    /// On the leader, handles a request that `member` received.
    fn lead(&mut self, call: Call, member: NodeId, command: Payload, out: &mut Outbox) {
        if Request::of(&command).is_logged() {
            return out.propose(call, command);
        }
        let needs_quorum = match Request::of(&command) {
            Request::KeepAlive(_) => {
                self.lessor.expiries().is_none() || out.has_missed_heartbeats(3)
            }
            _ => out.enforces(&CONFIRM_READS),
        };
        self.confirming.push((call, member, command));
        if !needs_quorum { self.on_confirmed(call, out) } else { out.confirm(call) }
    }

    /// Sends the pending requests to a new leader, except writes that an earlier leader may have, because those could be
    /// applied twice.
    pub(super) fn on_leader(&mut self, out: &mut Outbox) {
        self.confirming.clear();
        self.too_late.clear();
        self.lessor.demote(out);
        self.watchers.on_leader(out);
        if out.leader.is_none() {
            return;
        }
        let before = self.waiting.clone();
        self.waiting.iter_mut().for_each(|waiting| waiting.is_sent = true);
        for Waiting { call, command, is_sent, .. } in before {
            if !is_sent || !Request::of(&command).is_logged() {
                self.pass_on(call, command, out);
            }
        }
    }

    /// The log holds the request itself. Only the minimum TTL is resolved here, because it depends on an option that may
    /// change between the times at which two members apply the entry.
    pub(super) fn prepare(&self, operation: Operation, out: &mut Outbox) -> Operation {
        let Operation::Service(command) = &operation else { return operation };
        let prepared = match Request::of(command) {
            Request::Grant(id, ttl) => {
                Request::Grant(*id, Micros(ttl.0.max(out.election_timeout().0 * 3 / 2)))
            }
            Request::Txn(txn) if !out.enforces(&COMPARE_WHEN_APPLIED) => {
                Request::Txn(Box::new(Txn {
                    decided: Some(self.store.holds(txn)),
                    ..Txn::clone(txn)
                }))
            }
            _ => return operation,
        };
        Operation::Service(Payload::of_kind(
            prepared,
            command.to_string(),
            Some(command.brief().to_string()),
            command.kind().clone(),
        ))
    }

    /// Applies a committed request. The member that received the request replies.
    pub(super) fn apply(
        &mut self,
        origin: Origin,
        entry: &Command,
        is_own: bool,
        out: &mut Outbox,
    ) {
        self.applied = origin.counter;
        if is_own {
            self.lessor.promote(&self.store, out);
        }
        if let Some(config) = entry.config() {
            self.membership.apply(origin, config, out);
        }
        if let Some(command) =
            parse::from_operation(entry.operation()).filter(|it| Request::of(it).is_logged())
        {
            let answer = self.carry_out(&command, out);
            match entry.call().map(Call::from) {
                Some(call) if self.waiting.iter().any(|it| it.call == call) => {
                    self.answer(call, answer, out)
                }
                // Another member may wait for this entry, and should not have to until the next heartbeat.
                _ if is_own => out.announce_commit(),
                _ => {}
            }
            self.watchers.notify(&self.store, out);
        }
        self.answer_reads(out);
    }

    fn carry_out(&mut self, command: &Payload, out: &mut Outbox) -> Answer {
        let (request, before) = (Request::of(command), self.store.revision());
        let answer = self.store.execute(request, out.rules_off());
        let (command, revision) = (Text(&command.brief()), answer.revision);
        match revision > before {
            true => out.cite(&ONE_REVISION, facts![command, revision]),
            false => {
                out.cite(&NO_REVISION, facts![command, outcome = Text(&answer.outcome), revision])
            }
        }
        if let Outcome::Txn(..) = answer.outcome {
            out.cite(&COMPARE_WHEN_APPLIED, &[]);
        }
        for change in self.store.history.iter().rev().take_while(|it| it.after.modified > before) {
            if let Some(old) = change.before.as_ref().filter(|_| change.after.version > 0) {
                out.cite(&KEEP_CREATE, &[]);
                if old.lease > 0 && change.after.lease == 0 && out.enforces(&LEAVE_LEASE) {
                    out.cite(&LEAVE_LEASE, facts![key = Text(&old.key), lease = old.lease]);
                }
            }
        }
        if let Request::Grant(..) | Request::Revoke(_) = request {
            self.lessor.follow(&self.store, out);
            for (call, member, renewal) in std::mem::take(&mut self.too_late) {
                self.lead(call, member, renewal, out);
            }
        }
        answer
    }

    /// A leader that is transferring leadership, or was removed, rejects writes. Only its own clients get an error.
    pub(super) fn on_refused(&mut self, call: Call, out: &mut Outbox) {
        if out.leads() {
            out.cite(&DROP_PROPOSAL, facts![client = call.client]);
            self.answer(call, Error::ProposalDropped.into(), out);
        }
    }

    /// On the leader, serves a read or a renewal after leadership has been confirmed, if confirmation is needed.
    pub(super) fn on_confirmed(&mut self, call: Call, out: &mut Outbox) {
        let Some(place) = self.confirming.iter().position(|(known, ..)| *known == call) else {
            return;
        };
        let (_, member, command) = self.confirming.remove(place);
        let message = match *Request::of(&command) {
            Request::KeepAlive(id) => match self.lessor.renew(id, &self.store, out) {
                Some(answer) => Message::LeaseRenewReply(call, answer),
                None => return self.too_late.push((call, member, command)),
            },
            _ => {
                if out.enforces(&CONFIRM_READS) {
                    out.cite(&CONFIRM_READS, facts![client = call.client, index = self.applied]);
                }
                Message::ReadIndexReply(call, self.applied)
            }
        };
        if member == out.me {
            self.on_message(member, message, out)
        } else {
            out.send(member, message)
        }
    }

    fn on_read_index(&mut self, call: Call, index: u64, out: &mut Outbox) {
        let Some(read) = self.waiting.iter_mut().find(|it| it.call == call) else { return };
        read.read_index = Some(index);
        if self.applied < index {
            out.cite(&AWAIT_INDEX, facts![client = call.client, index, applied = self.applied]);
        }
        self.answer_reads(out);
    }

    fn answer_reads(&mut self, out: &mut Outbox) {
        while let Some(read) =
            self.waiting.iter().find(|it| it.read_index.is_some_and(|index| index <= self.applied))
        {
            let answer = self.store.execute(Request::of(&read.command), &[]);
            self.answer(read.call, answer, out);
        }
    }

    /// Replies to a client, if it is still waiting.
    fn answer(&mut self, call: Call, answer: Answer, out: &mut Outbox) {
        if self.forget(&|known| known == call, out) {
            reply(call, answer, out);
        }
    }

    /// Removes the matching calls, and returns true if any of them was pending.
    fn forget(&mut self, is_meant: &dyn Fn(Call) -> bool, out: &mut Outbox) -> bool {
        let before = self.waiting.len();
        self.waiting.retain(|waiting| !is_meant(waiting.call));
        out.wake_at(Timer::Request, self.waiting.first().map(|oldest| oldest.deadline));
        self.waiting.len() < before
    }

    pub(super) fn save(&self) -> Payload {
        let (store, membership) = (self.store.clone(), self.membership.clone());
        Database { applied: self.applied, store, membership }.save()
    }

    pub(super) fn restore(&mut self, saved: &Payload, out: &mut Outbox) {
        Database { applied: self.applied, store: self.store, membership: self.membership } =
            Database::open(saved);
        self.lessor.follow(&self.store, out);
        self.watchers.notify(&self.store, out);
        self.answer_reads(out);
    }

    pub(super) fn inspect(&self, see: &mut dyn Inspect) {
        let Replica { compacted, history, leases, .. } = &self.store;
        let by_key = |value: fn(&KeyValue) -> Value| {
            table(&mut self.store.with_prefix("").map(|it| (it.key.to_string(), value(it))))
        };
        see.group(msg!("etcd: replicated state"));
        see.variable("revision", &self.store.revision());
        see.variable("compacted", &(*compacted > 0).then_some(*compacted));
        see.variable(
            "state",
            &Derived::of(&history.len(), &|| by_key(|it| Value::from_text(&it.value))),
        );
        see.variable("keys", &Derived::of(&history.len(), &|| by_key(fields)));
        see.variable("leases", &Derived::of(leases, &|| table(&mut leases.iter().map(lease))));
        see.group(msg!("etcd: this member's volatile state"));
        see.variable(
            "unanswered",
            &(self.waiting.len() + self.early_reads.as_ref().map_or(0, Vec::len)),
        );
        see.variable("watchers", &self.watchers);
        see.variable("expires", &self.lessor);
    }
}

/// Sends a reply to a client.
pub(super) fn reply(call: Call, answer: Answer, out: &mut Outbox) {
    out.cite(&ANSWER, facts![client = call.client, answer = Text(&answer.outcome)]);
    out.send(call.client, Message::Reply(call.number, answer));
}

fn fields(key: &KeyValue) -> Value {
    let fields = [
        ("create", key.create),
        ("mod", key.modified),
        ("version", key.version),
        ("lease", key.lease),
    ];
    table(
        &mut fields.iter().map(|(name, number)| (name.to_string(), Value::Number(*number as i64))),
    )
}

fn lease(lease: &Lease) -> (String, Value) {
    let keys = list(&mut lease.keys.iter().map(|key| key.to_string()));
    let fields = [("ttl".to_string(), Value::Duration(lease.ttl)), ("keys".to_string(), keys)];
    (lease.id.to_string(), table(&mut fields.into_iter()))
}
