//! Clients' requests, §4.1: a backup relays them, and the primary assigns them sequence numbers.

use super::certificate::Assignment;
use super::message::PbftMessage;
use super::node::Pbft;
use super::rules::*;
use crate::protocol::command::Command;
use crate::protocol::fact::{Quoted, facts};
use crate::protocol::outbox::Outbox;
use crate::translation::tr;

impl Pbft {
    /// Handles a request that comes from its client, or that a backup has relayed (§4.1).
    pub(super) fn on_client_request(
        &mut self,
        request: Command,
        is_from_client: bool,
        out: &mut Outbox<Self>,
    ) {
        // A client retries when its replies are lost, and the request must not take effect twice.
        if self.has_executed(&request) {
            self.resend_reply(&request, is_from_client, out);
            return;
        }

        // A backup's view-change timer runs while a request is pending. Without that timer, a
        // faulty primary could ignore the request forever.
        self.add_pending(&request);

        // A request needs only one sequence number, and during a view change there is no primary
        // that could assign one.
        if self.has_sequence_number(&request) || self.stable.is_changing {
            let reason = match self.stable.is_changing {
                true => tr!("No primary can order it until the view change is over."),
                false => tr!("The request already has a sequence number."),
            };
            out.cite(&AWAIT_REQUEST, facts![request = Quoted(&request), reason]);
            return;
        }

        // The primary orders its pending requests at the end of this step. If its log is full, the
        // request stays pending, because the backups reject any number above the high water mark.
        if self.is_primary() {
            if self.next_sequence(out).is_none() {
                let high = self.high_water_mark(out);
                out.cite(&LOG_IS_FULL, facts![request = Quoted(&request), high]);
            }
            return;
        }

        // A request is relayed only once. Otherwise, backups that disagree about the view could
        // pass it back and forth.
        if !is_from_client {
            let reason = tr!("It is not the primary, and a request is relayed only once.");
            out.cite(&AWAIT_REQUEST, facts![request = Quoted(&request), reason]);
            return;
        }

        // The primary may never have received the request, and would then be suspected unfairly.
        let primary = self.primary;
        out.cite(&RELAY, facts![request = Quoted(&request), primary, sent = "Forward"]);
        out.send(primary, PbftMessage::Forward(request));
    }

    /// Remembers a client's request until it is executed. A null request has no client that waits.
    pub(super) fn add_pending(&mut self, request: &Command) {
        let is_new = !self.has_executed(request) && !self.pending.contains(request);
        if is_new && request.call().is_some() {
            self.pending.push(request.clone());
        }
    }

    /// True if the log has a PrePrepare for this request.
    fn has_sequence_number(&self, request: &Command) -> bool {
        self.stable.accepted().any(|it| it.request == *request)
    }

    /// The next sequence number, unless it is above the high water mark.
    fn next_sequence(&self, out: &Outbox<Self>) -> Option<u64> {
        let last = self.stable.accepted().next_back().map(|it| it.sequence);
        let next = last.unwrap_or(self.stable.checkpoint.sequence) + 1;
        (next <= self.high_water_mark(out)).then_some(next)
    }

    /// The pre-prepare phase (§4.2): the primary proposes an order for its pending requests.
    pub(super) fn assign_sequence_numbers(&mut self, out: &mut Outbox<Self>) {
        // Only one replica in each view assigns numbers, so honest replicas never propose
        // conflicting orders.
        if !self.is_primary() {
            return;
        }

        // The numbers run out at the high water mark, above which the backups would reject them. A
        // request stays pending until it is executed, so the primary skips those that it has
        // already ordered.
        while let Some(sequence) = self.next_sequence(out)
            && let Some(request) =
                self.pending.iter().find(|it| !self.has_sequence_number(it)).cloned()
        {
            // The PrePrepare counts as the primary's vote, so the primary sends no Prepare.
            let view = self.stable.view;
            let sent = "PrePrepare";
            out.cite(&PRE_PREPARE, facts![request = Quoted(&request), sequence, view, sent]);
            let assignment = Assignment { view, sequence, request };
            self.multicast(&PbftMessage::PrePrepare(assignment.clone()), out);

            // The PrePrepare leaves only once it is on disk. Otherwise, a primary that restarts
            // could assign the same number to another request.
            self.stable.slot(sequence).accepted = Some(assignment);
            self.persist(out);
        }
    }
}
