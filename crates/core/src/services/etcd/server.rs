//! The server on a member. It takes a request from the client to the leader, through the log or around it, and back.

use super::command::{Answer, Error, Outcome, Request, Txn};
use super::lessor::Lessor;
use super::membership::{self, Membership};
use super::message::Message;
use super::recovery::Database;
use super::rules::{self, *};
use super::store::{KeyValue, Lease, Replica};
use super::watchers::Watchers;
use super::{Outbox, Process, REQUEST_TIMEOUT, Timer, request_words};
use quorarium_engine::translation::{msg, tr};

use crate::services::contract::{Call, Derived, Text, list, table};
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::{Command, Operation, Origin};
use quorarium_engine::protocol::erased::{AnyMessage, AnyNode};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;

/// The server of etcd.
#[derive(Clone, Default)]
pub struct Server {
    pub(crate) store: Replica,
    /// The index of the last entry that it has applied.
    pub(crate) applied: u64,
    pub(super) membership: Membership,
    pub(super) lessor: Lessor,
    pub(super) watchers: Watchers,
    /// Until it has caught up after its start, the serializable reads that wait for that.
    pub(super) early_reads: Option<Vec<(Call, Payload)>>,
    /// The pending requests of its own clients, ordered by deadline.
    pending: Vec<Pending>,
    /// On the leader, the reads and renewals that wait for a quorum, each with the member that received it.
    confirming: Vec<(Call, NodeId, Payload)>,
    /// On the leader, the renewals of expired leases, which wait until the revocation is applied.
    awaiting_revocation: Vec<(Call, NodeId, Payload)>,
}

#[derive(Clone)]
struct Pending {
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
            Message::Forward(call, command) => self.on_forward(call, from, command, out),
            Message::ReadIndexReply(call, index) => self.on_read_index(call, index, out),
            Message::LeaseRenewReply(call, answer) => {
                let reason = (from != out.me).then(|| tr!("The leader has handled the renewal"));
                self.reply_if_pending(reason, call, answer, out)
            }
            Message::Cancel(number) => self.watchers.cancel(Call { client: from, number }, out),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox) {
        match timer {
            Timer::Request => self.on_request_timeout(out),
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
        if let Some(reads) = &mut self.early_reads {
            reads.retain(|(call, _)| call.client != client);
        }
        self.remove_pending(&|call| call.client == client, out);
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

    /// Handles a client's request, at whichever member the client has sent it to.
    fn on_request(&mut self, call: Call, command: Payload, out: &mut Outbox) {
        let client = call.client;
        let request = Request::of(&command);

        // A learner is a non-voting member that may still be far behind. It serves only
        // serializable reads, whose clients accept stale data.
        if out.role == "learner" && !request.is_served_by_learner() {
            out.cite(&LEARNER_REJECTS, facts![client]);
            reply(call, Error::NotSupportedForLearner.into(), out);
            return;
        }

        // All writes of a transaction share one revision, and a key can have only one version per
        // revision. The request alone shows the conflict, so it does not need a log entry.
        if request.has_duplicate_key() {
            out.cite(&REFUSE_DUPLICATE, facts![client]);
            reply(call, Error::DuplicateKey.into(), out);
            return;
        }

        match request {
            // Watches and serializable reads use only this member's store.
            Request::Watch(watch) => self.watchers.add(call, watch.clone(), &self.store, out),
            Request::Unwatch => {
                self.watchers.remove(client);
                let answer = Answer { revision: self.store.revision(), outcome: Outcome::Ok };
                reply_because(
                    Some(tr!("It has removed all of that client's watches")),
                    call,
                    answer,
                    out,
                );
            }
            _ if request.is_serializable() => self.read_serializable(call, command, out),

            // Writes, linearizable reads and lease renewals need the leader.
            _ => {
                self.add_pending(call, command.clone(), out);
                self.forward(call, command, out);
            }
        }
    }

    /// Serves a serializable read from this member's own store.
    fn read_serializable(&mut self, call: Call, command: Payload, out: &mut Outbox) {
        let client = call.client;

        // `early_reads` exists from a member's start until it has caught up with a leader. Until
        // then, its store could lack keys that it has already served before a crash.
        if let Some(early_reads) = &mut self.early_reads {
            out.cite(&SERVE_WHEN_READY, facts![client]);
            early_reads.push((call, command));
            return;
        }

        // No other member is contacted, so the read works without a quorum, but may be stale.
        out.cite(&READ_SERIALIZABLE, facts![client, revision = self.store.revision()]);
        reply(call, self.store.execute(Request::of(&command), &[]), out);
    }

    /// Remembers a request until it has a result or times out.
    fn add_pending(&mut self, call: Call, command: Payload, out: &mut Outbox) {
        let timeout = out.length(&REQUEST_TIMEOUT);
        let deadline = out.now() + timeout;

        // One timer serves all requests, so it always runs to the earliest deadline.
        let index = self.pending.partition_point(|other| other.deadline <= deadline);
        if index == 0 {
            out.set_timer(Timer::Request, timeout);
        }

        let is_sent = out.leader.is_some();
        self.pending.insert(index, Pending { call, command, deadline, is_sent, read_index: None });
    }

    /// Fails the pending request with the earliest deadline, when that deadline has passed.
    fn on_request_timeout(&mut self, out: &mut Outbox) {
        let Some(oldest) = self.pending.first() else { return };
        let call = oldest.call;
        let reason = match Request::of(&oldest.command).is_logged() {
            _ if !oldest.is_sent => tr!("It has known no leader since the request arrived"),
            true => tr!(
                "It has waited too long, and cannot tell whether the write will still take effect"
            ),
            false => tr!("It has waited too long for a result"),
        };

        // Without a timeout, a request that was lost or found no quorum would wait forever. The
        // error does not undo anything: a write that is already in a log may still be committed.
        out.cite(&TIME_OUT, facts![client = call.client, reason]);
        self.reply_if_pending(None, call, Error::TimedOut.into(), out);
    }

    /// Passes a write, a linearizable read or a lease renewal to the leader. The request stays
    /// pending at this member, which replies to the client once it has the result.
    fn forward(&mut self, call: Call, command: Payload, out: &mut Outbox) {
        // An election is usually over before the request times out, so the client need not see an
        // error. `on_leader` forwards the request as soon as a leader is known.
        let Some(leader) = out.leader else {
            out.cite(&HOLD, facts![client = call.client]);
            return;
        };

        // Only the leader can append to the log, confirm a read index, or extend a lease.
        if leader == out.me {
            self.serve_as_leader(call, leader, command, out);
        } else {
            out.cite(&FORWARD, facts![client = call.client, leader]);
            out.send(leader, Message::Forward(call, command));
        }
    }

    /// Handles a request from `member`, which believes that this member is the leader.
    fn on_forward(&mut self, call: Call, member: NodeId, command: Payload, out: &mut Outbox) {
        // A member that was removed from the cluster may no longer submit requests.
        if !self.membership.admits(member, out) {
            return;
        }

        // The sender is out of date, and only a leader can handle the request. No error is needed,
        // because the sender keeps the request pending until it has a result or times out.
        if !out.leads() {
            out.cite(&DROP_FORWARDED, facts![client = call.client]);
            return;
        }

        self.serve_as_leader(call, member, command, out);
    }

    /// On the leader, handles a request that `member` received.
    fn serve_as_leader(&mut self, call: Call, member: NodeId, command: Payload, out: &mut Outbox) {
        if Request::of(&command).is_logged() {
            out.propose(call, command);
            return;
        }

        let needs_quorum = match Request::of(&command) {
            // A renewal normally skips the quorum. It cannot if the leader is too new to track the
            // leases, or has been stalled for so long that it may have been replaced.
            Request::KeepAlive(_) => {
                self.lessor.expiries().is_none() || out.has_missed_heartbeats(3)
            }
            // A stale leader would return a read index that misses its successor's writes.
            _ => out.enforces(&CONFIRM_READS),
        };

        self.confirming.push((call, member, command));
        if needs_quorum { out.confirm(call) } else { self.on_confirmed(call, out) }
    }

    /// Handles a change of leader, and forwards the pending requests to the new one.
    pub(super) fn on_leader(&mut self, out: &mut Outbox) {
        self.confirming.clear();
        self.awaiting_revocation.clear();
        self.lessor.demote(out);
        self.watchers.on_leader(out);
        if out.leader.is_none() {
            return;
        }

        let requests = self.pending.clone();
        self.pending.iter_mut().for_each(|pending| pending.is_sent = true);
        for Pending { call, command, is_sent, .. } in requests {
            // A write that an earlier leader may have appended could be applied twice.
            if !is_sent || !Request::of(&command).is_logged() {
                self.forward(call, command, out);
            }
        }
    }

    /// Returns what the leader appends to the log for a request, which is the request itself.
    pub(super) fn prepare(&self, operation: Operation, out: &mut Outbox) -> Operation {
        let Operation::Service(command) = &operation else { return operation };

        let prepared = match Request::of(command) {
            // The minimum TTL depends on an option, which may change between the times at which two
            // members apply the entry.
            Request::Grant(id, ttl) => {
                let minimum = Micros(out.election_timeout().0 * 3 / 2);
                Request::Grant(*id, minimum.max(*ttl))
            }
            // With the rule off, the leader compares now, and misses the entries still in flight.
            Request::Txn(txn) if !out.enforces(&COMPARE_WHEN_APPLIED) => {
                let decided = Some(self.store.holds(txn));
                Request::Txn(Box::new(Txn { decided, ..Txn::clone(txn) }))
            }
            _ => return operation,
        };

        let text = command.to_string();
        let brief = Some(command.brief().to_string());
        Operation::Service(Payload::of_kind(prepared, text, brief, command.kind().clone()))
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

        // A leader that applies an entry of its own term has applied every earlier grant too.
        if is_own {
            self.lessor.promote(&self.store, out);
        }

        if let Some(config) = entry.config() {
            self.membership.apply(origin, config, out);
        }

        if let Some(command) = request_words::from_operation(entry.operation())
            && Request::of(&command).is_logged()
        {
            let answer = self.apply_request(&command, out);
            match entry.call().map(Call::from) {
                Some(call) if self.pending.iter().any(|it| it.call == call) => {
                    let reason = tr!("It has applied the log entry of the request");
                    self.reply_if_pending(Some(reason), call, answer, out)
                }
                // Another member may wait for this entry, and should not have to wait until the
                // next heartbeat.
                _ if is_own => out.announce_commit(),
                _ => {}
            }
            self.watchers.notify(&self.store, out);
        }

        self.serve_reads(out);
    }

    /// Applies the request in a committed log entry to this member's store. Every member applies
    /// the same requests in the same order, so all get the same results and revisions.
    fn apply_request(&mut self, command: &Payload, out: &mut Outbox) -> Answer {
        let request = Request::of(command);
        let old_revision = self.store.revision();
        let answer = self.store.execute(request, out.rules_off());

        // All keys that a command changes share one new revision, so no reader or watcher can see
        // half of a transaction. Revisions number the changes to keys, so a command that changes no
        // key, such as a failed put or a lease grant, leaves the revision as it is. A Kubernetes
        // Lease is an ordinary key and not an etcd lease, so renewing it does create a revision.
        let command = Text(&command.brief());
        let revision = answer.revision;
        if revision > old_revision {
            out.cite(&ONE_REVISION, facts![command, revision]);
        } else {
            out.cite(&NO_REVISION, facts![command, outcome = Text(&answer.outcome), revision]);
        }

        // The store has evaluated a transaction's comparisons just now, after all earlier entries.
        // Had the leader done so when it proposed, two compare-and-swaps in flight could both win.
        if let Outcome::Txn(..) = answer.outcome {
            out.cite(&COMPARE_WHEN_APPLIED, &[]);
        }
        self.cite_puts(old_revision, out);

        // The set of leases has changed, so the deadlines must follow. A renewal that was waiting
        // for its lease's revocation may now get its reply.
        if let Request::Grant(..) | Request::Revoke(_) = request {
            self.lessor.follow(&self.store, out);
            for (call, member, renewal) in std::mem::take(&mut self.awaiting_revocation) {
                self.serve_as_leader(call, member, renewal, out);
            }
        }

        answer
    }

    /// Cites the rules that the store has followed when it overwrote keys after a revision. They
    /// are named by their paths, so that Why? passes over this function and shows the store's
    /// `put`.
    fn cite_puts(&self, revision: u64, out: &mut Outbox) {
        let changes = self.store.history.iter().rev();
        for change in changes.take_while(|it| it.after.modified > revision) {
            let Some(old) = change.before.as_ref().filter(|_| change.after.version > 0) else {
                continue;
            };

            out.cite(&rules::KEEP_CREATE, &[]);
            if old.lease > 0 && change.after.lease == 0 && out.enforces(&rules::LEAVE_LEASE) {
                out.cite(&rules::LEAVE_LEASE, facts![key = Text(&old.key), lease = old.lease]);
            }
        }
    }

    /// Handles a write that Raft has declined to append.
    pub(super) fn on_refused(&mut self, call: Call, out: &mut Outbox) {
        // A leader declines only if it is about to step down. During a leadership transfer, new
        // entries would keep its successor from catching up. After its own removal, it is no longer
        // part of the cluster.
        if out.leads() {
            let reason = match self.membership.has_member(out.me) {
                true => tr!("It is transferring its leadership"),
                false => tr!("It has been removed from the cluster"),
            };
            out.cite(&DROP_PROPOSAL, facts![client = call.client, reason]);

            // Only its own clients get this error. A forwarded write times out at its member.
            self.reply_if_pending(None, call, Error::ProposalDropped.into(), out);
        }
    }

    /// On the leader, continues with a linearizable read once a majority has confirmed that it is
    /// still the leader. A lease renewal also continues here, usually without a confirmation.
    pub(super) fn on_confirmed(&mut self, call: Call, out: &mut Outbox) {
        // A change of leader clears this list, because the requests then go to the new leader.
        let Some(position) = self.confirming.iter().position(|(known, ..)| *known == call) else {
            return;
        };
        let (_, member, command) = self.confirming.remove(position);

        let message = if let Request::KeepAlive(id) = *Request::of(&command) {
            // An expired lease gets no reply until its revocation has been applied.
            let Some(answer) = self.lessor.renew(id, &self.store, out) else {
                self.awaiting_revocation.push((call, member, command));
                return;
            };
            Message::LeaseRenewReply(call, answer)
        } else {
            // The confirmation shows that no newer leader had committed anything when the read
            // arrived. This index therefore covers every write that completed before the read.
            if out.enforces(&CONFIRM_READS) {
                out.cite(&CONFIRM_READS, facts![client = call.client, index = self.applied]);
            }
            Message::ReadIndexReply(call, self.applied)
        };

        // The member that received the request replies to the client, and may be the leader itself.
        if member == out.me {
            self.on_message(member, message, out)
        } else {
            out.send(member, message)
        }
    }

    /// Handles the read index that the leader has returned for a linearizable read.
    fn on_read_index(&mut self, call: Call, index: u64, out: &mut Outbox) {
        // The read may have timed out in the meantime, or its client may have disconnected.
        let Some(read) = self.pending.iter_mut().find(|it| it.call == call) else { return };
        read.read_index = Some(index);

        // A follower can lag behind the leader. If it read its store now, it could miss a write
        // that has already been acknowledged, so the read stays pending until it has caught up.
        if self.applied < index {
            out.cite(&AWAIT_INDEX, facts![client = call.client, index, applied = self.applied]);
        }

        // This serves only the reads whose read index has been applied.
        self.serve_reads(out);
    }

    /// Serves the linearizable reads whose read index this member has applied.
    fn serve_reads(&mut self, out: &mut Outbox) {
        while let Some(read) =
            self.pending.iter().find(|it| it.read_index.is_some_and(|index| index <= self.applied))
        {
            let answer = self.store.execute(Request::of(&read.command), &[]);
            let reason = tr!("It has applied its log up to the read index");
            self.reply_if_pending(Some(reason), read.call, answer, out);
        }
    }

    /// Replies to a client, if it is still waiting at this member.
    fn reply_if_pending(
        &mut self,
        reason: Option<&'static str>,
        call: Call,
        answer: Answer,
        out: &mut Outbox,
    ) {
        if self.remove_pending(&|known| known == call, out) {
            reply_because(reason, call, answer, out);
        }
    }

    /// Removes the matching calls, and returns true if any of them was pending.
    fn remove_pending(&mut self, matches: &dyn Fn(Call) -> bool, out: &mut Outbox) -> bool {
        let before = self.pending.len();
        self.pending.retain(|pending| !matches(pending.call));
        out.wake_at(Timer::Request, self.pending.first().map(|oldest| oldest.deadline));
        self.pending.len() < before
    }

    pub(super) fn save(&self) -> Payload {
        let store = self.store.clone();
        let membership = self.membership.clone();
        Database { applied: self.applied, store, membership }.save()
    }

    pub(super) fn restore(&mut self, saved: &Payload, out: &mut Outbox) {
        Database { applied: self.applied, store: self.store, membership: self.membership } =
            Database::open(saved);
        self.lessor.follow(&self.store, out);
        self.watchers.notify(&self.store, out);
        self.serve_reads(out);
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
            &(self.pending.len() + self.early_reads.as_ref().map_or(0, Vec::len)),
        );
        see.variable("watchers", &self.watchers);
        see.variable("expires", &self.lessor);
    }
}

/// Sends a result to a client, from the member that holds the client's connection.
///
/// A write's result gets here only once the member has applied the write's log entry. An earlier
/// reply could acknowledge a write that is never committed, and the result is not known before
/// then. Reads, lease renewals and errors such as a rejected request get here too, and need no log
/// entry of their own.
fn reply_because(reason: Option<&'static str>, call: Call, answer: Answer, out: &mut Outbox) {
    out.cite(&ANSWER, facts![client = call.client, answer = Text(&answer.outcome), reason]);
    out.send(call.client, Message::Reply(call.number, answer));
}

/// Sends a result whose reason the step has already given.
pub(super) fn reply(call: Call, answer: Answer, out: &mut Outbox) {
    reply_because(None, call, answer, out);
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
