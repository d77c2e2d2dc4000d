//! Leadership transfer (Ongaro's dissertation, §3.10): a leader hands over to a server that has its whole log.

use super::message::RaftMessage;
use super::node::{Raft, RaftTimer, Role};
use super::rules::*;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, Request};
use crate::translation::{lookup, tr};

impl Raft {
    /// Handles an operator's request to transfer leadership.
    pub(super) fn transfer_to(&mut self, target: NodeId, out: &mut Outbox<Self>) {
        let is_voter = self.config().voters.contains(target);
        if target == self.me || !is_voter {
            let why = if is_voter {
                tr!("the target is the leader")
            } else {
                tr!("the target is not a voter")
            };
            return self.refuse_admin(&VALID_TRANSFER, facts![target, why], out);
        }
        let last = self.stable.log.last_index();
        let Role::Leader(progress) = &mut self.role else { return };
        progress.transfer = Some(target);
        let matches = progress.match_index[target.index()];
        out.cite(&TRANSFER, facts![target, matches, last]);
        let length = Self::shortest_timeout(out);
        out.set_timer(RaftTimer::Transfer, length..=length);
        self.end_lease(out);
        if !self.hand_over_if_ready(target, out) {
            self.send_missing(target, out);
        }
    }

    /// Sends TimeoutNow to the target of the transfer, once it has the whole log.
    pub(super) fn hand_over_if_ready(&mut self, follower: NodeId, out: &mut Outbox<Self>) -> bool {
        let (term, last) = (self.stable.current_term, self.stable.log.last_index());
        let Role::Leader(progress) = &self.role else { return false };
        let has_all = progress.match_index[follower.index()] == last;
        if progress.transfer != Some(follower) || !has_all {
            return false;
        }
        out.cite(&TIMEOUT_NOW, facts![target = follower, last]);
        self.send_after_write(follower, RaftMessage::TimeoutNow { term }, out);
        true
    }

    /// Handles TimeoutNow by starting an election immediately, without a PreVote.
    pub(super) fn on_timeout_now(&mut self, leader: NodeId, term: u64, out: &mut Outbox<Self>) {
        let current = self.stable.current_term;
        if term < current || self.leads() || !self.may_campaign(out) {
            let role = lookup(self.role_name());
            return out.cite(&LATE_TIMEOUT_NOW, facts![leader, term, role, current]);
        }
        self.start_election(&TAKE_OVER, out);
    }

    /// True while it waits for another server to take over.
    pub(super) fn is_handing_over(&self) -> bool {
        matches!(&self.role, Role::Leader(progress) if progress.transfer.is_some())
    }

    /// Rejects commands during a leadership transfer, because otherwise the target might never catch up.
    pub(super) fn refuses_while_handing_over(
        &self,
        request: &Request,
        out: &mut Outbox<Self>,
    ) -> bool {
        let Role::Leader(progress) = &self.role else { return false };
        if let Some(target) = progress.transfer {
            out.cite(&TRANSFER_STOPS_COMMANDS, facts![client = request.client, target]);
        }
        progress.transfer.is_some()
    }

    /// Aborts a transfer that did not complete in time.
    pub(super) fn give_up_transfer(&mut self, out: &mut Outbox<Self>) {
        let Role::Leader(progress) = &mut self.role else { return };
        if let Some(target) = progress.transfer.take() {
            out.cite(&TRANSFER_FAILS, facts![target, term = self.stable.current_term]);
        }
    }
}
