//! Executes committed requests in order, and replies to their clients, §4.1.

use super::log::Execution;
use super::node::{Pbft, PbftTimer};
use super::rules::*;
use crate::protocol::command::{Command, Origin, Reply};
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::{Effect, Outbox};

impl Pbft {
    /// True if the replica has executed this request, or a later one from the same client.
    pub(super) fn has_executed(&self, request: &Command) -> bool {
        request.call().is_some_and(|call| self.service.has_applied(call))
    }

    /// Handles a request that the replica has already executed (§4.1). The first reply may have
    /// been lost, and the client needs f + 1 of them, but the request must not take effect again.
    pub(super) fn resend_reply(
        &mut self,
        request: &Command,
        is_from_client: bool,
        out: &mut Outbox<Self>,
    ) {
        // The service recognizes the timestamp, and returns its saved reply instead of executing.
        // It saves only the last reply to each client, so an older request gets none.
        let saved_reply = self.service.apply(request, true);

        // A relayed request gets no reply, because a client that still lacks its result sends the
        // request to every replica itself.
        let reply = saved_reply.filter(|_| is_from_client);

        // The explanation names the client only if it gets a reply.
        let client = request.call().map(|call| call.client).filter(|_| reply.is_some());
        out.cite(&REPEAT_REPLY, facts![request = Quoted(request), client, sent = "Reply"]);
        send_reply(request, reply, out);
    }

    /// Rebuilds the service from the disk.
    pub(super) fn restore_service(&mut self, out: &mut Outbox<Self>) {
        for (sequence, execution) in (1..).zip(self.stable.executed.clone().iter()) {
            self.apply(sequence, execution, out);
        }
    }

    /// Applies a request to the service, and tells the observers.
    fn apply(
        &mut self,
        sequence: u64,
        execution: &Execution,
        out: &mut Outbox<Self>,
    ) -> Option<Reply> {
        // Replicas may commit a request in different views, so only its sequence number names it.
        let origin = Origin { epoch: 0, counter: sequence };
        let command = execution.request.clone();
        out.effect(Effect::Apply { origin, command, answer: false, sessions: execution.is_repeat });

        self.service.apply(&execution.request, execution.is_repeat)
    }

    /// Executes the request with the next sequence number, and returns its result.
    pub(super) fn execute(&mut self, request: &Command, out: &mut Outbox<Self>) -> Option<Reply> {
        // A repeated request uses up its sequence number, but leaves the service unchanged.
        let is_repeat = self.has_executed(request) && out.enforces(&EXACTLY_ONCE);
        let execution = Execution { request: request.clone(), is_repeat };
        let reply = self.apply(self.stable.last_executed() + 1, &execution, out);
        self.stable.executed.push(execution);

        // Only the oldest request restarts the timer, so that a primary cannot starve one client by
        // serving the others. During a view change, the timer waits for the new view instead.
        let is_oldest_executed = self.pending.first().is_some_and(|it| self.has_executed(it));
        if is_oldest_executed && !self.stable.is_changing {
            self.stop_timer(PbftTimer::ViewChange, out);
            self.view_change_attempts = 0;
        }

        let mut pending = std::mem::take(&mut self.pending);
        pending.retain(|it| !self.has_executed(it));
        self.pending = pending;

        // A replica that is making progress need not ask for lost messages yet.
        self.stop_timer(PbftTimer::Status, out);
        reply
    }

    /// The request with the next sequence number, if it may be executed.
    fn next_to_execute(&self, out: &Outbox<Self>) -> Option<Command> {
        let slot = self.stable.log.get(&(self.stable.last_executed() + 1))?;

        // With the commit phase switched off, a request is executed as soon as it is prepared.
        let skips_commit_phase = slot.is_prepared() && !out.enforces(&COMMIT_PHASE);
        let prepared = slot.prepared.as_ref().filter(|_| skips_commit_phase);

        let certificate = slot.committed.as_ref().or(prepared)?;
        Some(certificate.assignment.request.clone())
    }

    /// Executes the committed requests in order. Requests can commit out of order, so it stops at
    /// the first gap.
    pub(super) fn execute_committed(&mut self, out: &mut Outbox<Self>) {
        let executed_before = self.stable.last_executed();
        while let Some(request) = self.next_to_execute(out) {
            self.execute_and_reply(&request, out);
        }
        self.persist_executions(executed_before, out);
    }

    /// Executes the committed request that has the next sequence number (§4.2). All honest replicas
    /// execute the same requests in this order, so they compute the same results.
    pub(super) fn execute_and_reply(&mut self, request: &Command, out: &mut Outbox<Self>) {
        let sequence = self.stable.last_executed() + 1;

        match request.call() {
            // A null request has no client and no effect. A view change put it here, because a gap
            // in the sequence numbers would block every later request.
            None => out.cite(&NULL_REQUEST, facts![sequence]),

            // A faulty primary can order an old request again, and its client's signature is still
            // valid. Its timestamp is not new, so `execute` uses up the number and changes nothing.
            // Otherwise, a replayed write could overwrite a newer value.
            Some(_) if self.has_executed(request) && out.enforces(&EXACTLY_ONCE) => {
                out.cite(&EXACTLY_ONCE, facts![request = Quoted(request), sequence]);
            }

            Some(call) => {
                let client = call.client;
                out.cite(&EXECUTE, facts![request = Quoted(request), client, sent = "Reply"]);
            }
        }

        // Each replica replies directly, because the client cannot trust the primary's word alone.
        let reply = self.execute(request, out);
        send_reply(request, reply, out);
    }

    /// Persists the requests that were just executed, and announces a checkpoint if they reach one.
    pub(super) fn persist_executions(&mut self, executed_before: u64, out: &mut Outbox<Self>) {
        if self.stable.last_executed() > executed_before {
            self.announce_checkpoint(executed_before, out);
            self.persist(out);
        }
    }
}

/// Sends this replica's result to the client (§4.1).
fn send_reply(request: &Command, reply: Option<Reply>, out: &mut Outbox<Pbft>) {
    // A null request has no client. A repeated request may have no reply to resend, because the
    // replica saves only its last reply to each client, and does not resend it for a relayed
    // request.
    let Some(call) = request.call() else { return };
    let Some(reply) = reply else { return };

    // One reply proves nothing, because up to f replicas may lie, and may agree on their lie. The
    // client, which the simulator runs, therefore waits for f + 1 replies with the same result.
    // The request's timestamp, `call.sequence`, tells it which request each reply belongs to.
    out.cite(&MATCHING_REPLIES, &[]);
    out.reply(call.client, call.sequence, reply);
}
