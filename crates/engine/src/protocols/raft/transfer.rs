//! Leadership transfer (Ongaro's thesis, §3.10): the leader brings another server's log up to date,
//! and then tells that server to start an election.

use super::election::Trigger;
use super::message::RaftMessage;
use super::node::{Raft, RaftTimer, Role};
use super::rules::*;
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, Request};
use crate::translation::{lookup, tr};

impl Raft {
    /// On the leader, handles an operator's request to transfer leadership (thesis §3.10).
    pub(super) fn start_transfer(&mut self, target: NodeId, out: &mut Outbox<Self>) {
        // Only a voter can succeed the leader, and a transfer to the leader itself would change
        // nothing. Either request would only block commands until it timed out.
        let is_voter = self.config().voters.contains(target);
        if !is_voter || target == self.me {
            let why = if is_voter {
                tr!("the target is the leader")
            } else {
                tr!("the target is not a voter")
            };
            self.reject_admin_request(&VALID_TRANSFER, facts![target, why], out);
            return;
        }

        // From here on, the leader accepts no commands, so that the target can catch up.
        let Role::Leader(progress) = &mut self.role else { return };
        progress.transfer = Some(target);
        let match_index = progress.match_index[target.index()];
        let last = self.stable.log.last_index();
        out.cite(&TRANSFER, facts![target, matches = match_index, last]);

        // Without a deadline, a target that has failed would block commands forever.
        Self::set_min_election_timeout(RaftTimer::Transfer, out);

        // The target will not wait for an election timeout, which is what a lease relies on.
        self.give_up_lease(out);

        // The target needs the whole log first, or the election restriction could make it lose.
        if !self.send_timeout_now_if_ready(target, out) {
            self.send_missing(target, out);
        }
    }

    /// On the leader, sends TimeoutNow if this follower is the target of a leadership transfer and
    /// is ready for it (thesis §3.10). Returns true if the message was sent.
    pub(super) fn send_timeout_now_if_ready(
        &mut self,
        follower: NodeId,
        out: &mut Outbox<Self>,
    ) -> bool {
        // Every acknowledgment leads here, but only the target's can complete a transfer.
        let Role::Leader(progress) = &self.role else { return false };
        if progress.transfer != Some(follower) {
            return false;
        }

        // If the target lacked an entry, the voters that have it would reject the target (§5.4.1).
        let last = self.stable.log.last_index();
        if progress.match_index[follower.index()] != last {
            return false;
        }

        // The leader's heartbeats keep the target from timing out, so it has to be told to start.
        let term = self.stable.current_term;
        out.cite(&TIMEOUT_NOW, facts![target = follower, last]);
        self.send_after_fsync(follower, RaftMessage::TimeoutNow { term }, out);
        true
    }

    /// Handles TimeoutNow, by which a leader asks this server to succeed it (thesis §3.10).
    pub(super) fn on_timeout_now(&mut self, leader: NodeId, term: u64, out: &mut Outbox<Self>) {
        // A message from an earlier term belongs to a transfer that is over, and an election could
        // depose the newer leader. A leader needs no election, and a non-voter must not start one.
        let current = self.stable.current_term;
        if term < current || self.leads() || !self.may_campaign(out) {
            let role = lookup(self.role_name());
            out.cite(&LATE_TIMEOUT_NOW, facts![leader, term, role, current]);
            return;
        }

        // There is no PreVote round, which would fail because the voters still have a leader.
        self.start_election(Trigger::TimeoutNow, out);
    }

    /// True on a leader whose leadership transfer is in progress.
    pub(super) fn is_transferring(&self) -> bool {
        matches!(&self.role, Role::Leader(progress) if progress.transfer.is_some())
    }

    /// Returns true if the leader must drop a command because it is transferring leadership.
    pub(super) fn drops_during_transfer(&self, request: &Request, out: &mut Outbox<Self>) -> bool {
        let Role::Leader(progress) = &self.role else { return false };
        let Some(target) = progress.transfer else { return false };

        // The target needs the leader's whole log. If the log kept growing, the target might never
        // catch up (thesis §3.10). The client gets no reply, and will retry.
        out.cite(&TRANSFER_STOPS_COMMANDS, facts![client = request.client, target]);
        true
    }

    /// Handles the deadline of a leadership transfer, one election timeout after it began.
    pub(super) fn abort_transfer(&mut self, out: &mut Outbox<Self>) {
        // A successful transfer would have made this server step down by now.
        let Role::Leader(progress) = &mut self.role else { return };

        // The target may have failed, and the leader accepts no commands while it waits. Clearing
        // the target makes the cluster available again (thesis §3.10).
        if let Some(target) = progress.transfer.take() {
            out.cite(&TRANSFER_FAILS, facts![target, term = self.stable.current_term]);
        }
    }
}
