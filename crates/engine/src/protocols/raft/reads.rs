//! Reads that bypass the log (Ongaro's thesis, §6.4). The leader serves them from its state machine
//! once it knows that it is still the leader, from a round of heartbeats (ReadIndex) or a lease.

use super::node::{Raft, RaftTimer, Role};
use super::options::{CLOCK_DRIFT, HEARTBEAT_INTERVAL, LEASE, READS};
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::CallId;
use crate::protocol::command::Reply;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, Request};
use crate::protocol::quorum_sizes::QuorumKind::Commit;
use crate::protocol::time::Micros;

/// A leader's pending reads, and the rounds of AppendEntries that confirm its leadership. Each
/// message carries the number of its round, and the reply repeats that number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Reads {
    /// The latest round, or 0 if none has been needed.
    pub round: u64,
    /// The latest round that each server has acknowledged.
    acknowledged: Vec<u64>,
    /// The round of the latest heartbeat, if that heartbeat can renew a lease.
    heartbeat: Option<u64>,
    /// True once the leader has started a transfer. It then holds no more leases in this term.
    has_given_up_lease: bool,
    pending: Vec<PendingRead>,
}

/// A read that the leader has not served yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PendingRead {
    request: Request,
    /// The round that it waits for, or `None` until the leader has committed an entry in its term.
    round: Option<u64>,
}

impl Reads {
    pub fn new(size: usize) -> Self {
        Reads {
            round: 0,
            acknowledged: vec![0; size],
            heartbeat: None,
            has_given_up_lease: false,
            pending: Vec::new(),
        }
    }

    pub fn resize(&mut self, size: usize) {
        self.acknowledged.resize(size, 0);
    }

    /// The round that the oldest pending read waits for, which is `Some(None)` until that round has
    /// started.
    pub fn pending_round(&self) -> Option<Option<u64>> {
        self.pending.first().map(|read| read.round)
    }

    /// The pending reads, each with the round that it waits for.
    pub fn waiting(&self) -> impl Iterator<Item = (CallId, Option<u64>)> {
        let call = |it: &Request| CallId { client: it.client, sequence: it.sequence };
        self.pending.iter().map(move |read| (call(&read.request), read.round))
    }

    /// True if the leader's heartbeats renew a lease.
    pub fn uses_lease(&self) -> bool {
        self.heartbeat.is_some()
    }

    /// Redirects the pending reads of a leader that has stepped down, and so cannot confirm them.
    pub fn redirect(self, leader: Option<NodeId>, out: &mut Outbox<Raft>) {
        for PendingRead { request, .. } in self.pending {
            out.cite(&REDIRECT, facts![client = request.client, leader]);
            out.reply(request.client, request.sequence, Reply::NotLeader(leader));
        }
    }

    /// Removes and returns the pending reads that meet a condition.
    fn take(&mut self, condition: impl Fn(&PendingRead) -> bool) -> Vec<PendingRead> {
        let (taken, rest) = std::mem::take(&mut self.pending).into_iter().partition(condition);
        self.pending = rest;
        taken
    }
}

impl Raft {
    pub(super) fn uses_leases(out: &Outbox<Self>) -> bool {
        out.settings().word(&READS) == LEASE
    }

    /// On the leader, handles a read without appending it to the log (thesis §6.4). The result must
    /// reflect every write that was committed before the read arrived.
    pub(super) fn on_read(&mut self, request: Request, out: &mut Outbox<Self>) {
        let client = request.client;
        let commit = self.commit_index;

        // A new leader has every committed entry, but its commitIndex may lag behind the previous
        // leader's. Until it commits an entry of its own, its state machine could miss a write.
        if !self.has_committed_in_term() && out.enforces(&READ_AFTER_OWN_ENTRY) {
            let term = self.stable.current_term;
            out.cite(&READ_AFTER_OWN_ENTRY, facts![client, term, commit]);
            self.queue_read(request, None);
            return;
        }

        // While the lease lasts, a majority ignores other candidates, so no newer leader can have
        // committed a write. This is safe only if clock drift is bounded (thesis §6.4.1).
        if Self::uses_leases(out)
            && let Some(left) = out.left(RaftTimer::Lease)
        {
            out.cite(&READ_BY_LEASE, facts![client, commit, left]);
            out.read(client, request.sequence, request.operation);
            return;
        }

        // With the rule off, the leader skips the confirmation, and can return a stale value.
        if !out.enforces(&READ_CONFIRMS_LEADER) {
            out.cite(&ANSWER_READ, facts![client, commit]);
            out.read(client, request.sequence, request.operation);
            return;
        }

        // A partitioned leader may not know that a newer one has committed writes, so the read
        // waits until a majority acknowledges a heartbeat. The round must be a new one, because
        // replies to earlier messages may be older than the newer leader's election.
        out.cite(&READ_CONFIRMS_LEADER, facts![client, commit]);
        let round = self.next_round();
        self.queue_read(request, Some(round));
        self.broadcast_append_entries(out);

        // A leader that is the only voter needs no replies.
        self.serve_confirmed_reads(out);
    }

    fn queue_read(&mut self, request: Request, round: Option<u64>) {
        if let Role::Leader(progress) = &mut self.role {
            progress.reads.pending.push(PendingRead { request, round });
        }
    }

    /// Starts a round, which the leader itself acknowledges at once, and returns its number.
    fn next_round(&mut self) -> u64 {
        let Role::Leader(progress) = &mut self.role else { return 0 };
        progress.reads.round += 1;
        progress.reads.acknowledged[self.me.index()] = progress.reads.round;
        progress.reads.round
    }

    /// Handles the reads that waited for the leader's first commit in its term.
    pub(super) fn resume_delayed_reads(&mut self, out: &mut Outbox<Self>) {
        let Role::Leader(progress) = &mut self.role else { return };
        for read in progress.reads.take(|read| read.round.is_none()) {
            self.on_read(read.request, out);
        }
    }

    /// Records a follower's reply to an AppendEntries of this round. A failed consistency check
    /// counts too, because it also shows that the follower has seen no later term.
    pub(super) fn on_round_acknowledged(
        &mut self,
        follower: NodeId,
        request_term: u64,
        round: u64,
        out: &mut Outbox<Self>,
    ) {
        let Role::Leader(progress) = &mut self.role else { return };

        // Nothing waits for round 0. Rounds start over in each term, so a number from an earlier
        // term proves nothing.
        if round == 0 || request_term != self.stable.current_term {
            return;
        }

        let acknowledged = &mut progress.reads.acknowledged[follower.index()];
        *acknowledged = round.max(*acknowledged);
        self.serve_confirmed_reads(out);
        self.renew_lease(out);
    }

    /// The voters that have acknowledged this round or a later one.
    pub(super) fn confirmed_by(&self, round: u64) -> NodeSet {
        let Role::Leader(progress) = &self.role else { return NodeSet::EMPTY };
        let has_confirmed = |voter: &NodeId| progress.reads.acknowledged[voter.index()] >= round;
        self.config().all_voters().iter().filter(has_confirmed).collect()
    }

    /// On the leader, serves the reads for which a quorum has confirmed its leadership. Each read
    /// waits for a round of heartbeats that started after the read arrived (thesis §6.4).
    pub(super) fn serve_confirmed_reads(&mut self, out: &mut Outbox<Self>) {
        let Role::Leader(progress) = &self.role else { return };

        // Find the latest round that a quorum has acknowledged. A newer leader would have needed a
        // vote from that quorum, and the voter would have replied with its higher term. So there
        // was no newer leader when the round started.
        let rounds = progress.reads.pending.iter().filter_map(|read| read.round);
        let is_confirmed = |round: &u64| self.is_quorum(Commit, self.confirmed_by(*round), out);
        let Some(confirmed) = rounds.filter(is_confirmed).max() else { return };
        let servers = self.confirmed_by(confirmed);

        // That also confirms the reads of earlier rounds. The leader applies entries as soon as it
        // commits them, so its state machine has every write that finished before those reads.
        let Role::Leader(progress) = &mut self.role else { return };
        let ready = progress.reads.take(|read| read.round.is_some_and(|round| round <= confirmed));
        for PendingRead { request, .. } in ready {
            let client = request.client;
            Self::cite_quorum_sizes(out);
            out.cite(&STILL_LEADS, facts![client, servers, commit = self.commit_index]);
            out.read(client, request.sequence, request.operation);
        }
    }

    /// With leases, starts a new round for the heartbeats that the leader is about to send.
    pub(super) fn begin_lease_round(&mut self, out: &Outbox<Self>) {
        let round = Self::uses_leases(out).then(|| self.next_round());
        if let Role::Leader(progress) = &mut self.role {
            progress.reads.heartbeat = round;
        }
    }

    /// Extends the leader's lease if a quorum has acknowledged its last heartbeat (thesis §6.4.1).
    fn renew_lease(&mut self, out: &mut Outbox<Self>) {
        let Role::Leader(progress) = &self.role else { return };
        let Some(round) = progress.reads.heartbeat else { return };

        // Leases may have been switched off since the heartbeat. And once a leadership transfer has
        // started, its target can be elected at any moment.
        if !Self::uses_leases(out) || progress.reads.has_given_up_lease {
            return;
        }

        // Each follower ignores candidates for the minimum election timeout after a heartbeat. That
        // prevents an election only if those followers form a quorum with the leader.
        if !self.is_quorum(Commit, self.confirmed_by(round), out) {
            return;
        }

        // A follower's clock may run faster than the leader's, so shorten the lease by that bound.
        let drift_per_mille = u64::from(out.settings().share(&CLOCK_DRIFT));
        let timeout = Self::min_election_timeout(out);
        let full_length = Micros(timeout.0 * 1_000 / (1_000 + drift_per_mille));

        // The lease counts from when the heartbeat was sent, because a follower may have started
        // its timer right then. If the heartbeat timer cannot tell when that was, there is no
        // lease.
        let interval = out.settings().length(&HEARTBEAT_INTERVAL).unwrap_or_default();
        let elapsed = out.left(RaftTimer::Heartbeat).map(|left| interval.saturating_sub(left));
        let length = full_length.saturating_sub(elapsed.unwrap_or(full_length));

        // Further replies to the same heartbeat add no time.
        if length > out.left(RaftTimer::Lease).unwrap_or_default() {
            Self::cite_quorum_sizes(out);
            out.cite(&RENEW_LEASE, facts![length]);
            out.set_timer(RaftTimer::Lease, length..=length);
        }
    }

    /// Handles the end of the leader's lease, which no quorum has renewed in time (thesis §6.4.1).
    ///
    /// The followers may now vote for another candidate, which could commit writes that this server
    /// does not see. To avoid a stale value, each read must again wait for a round of heartbeats.
    pub(super) fn on_lease_expired(&self, out: &mut Outbox<Self>) {
        // No variable changes, because every read checks whether the lease's timer is running.
        out.cite(&LEASE_ENDS, facts![term = self.stable.current_term]);
    }

    /// Ends the lease of a leader that starts a leadership transfer. A lease assumes that followers
    /// ignore candidates, but they do vote for the target of a transfer. The target could then
    /// commit writes while this server still served stale reads.
    pub(super) fn give_up_lease(&mut self, out: &mut Outbox<Self>) {
        let Role::Leader(progress) = &mut self.role else { return };

        // This holds for the rest of the term, because TimeoutNow may arrive after the transfer is
        // aborted. It is recorded even without leases, which could be switched on in the meantime.
        progress.reads.has_given_up_lease |= out.enforces(&TRANSFER_ENDS_LEASE);

        if Self::uses_leases(out) && progress.reads.has_given_up_lease {
            out.cite(&TRANSFER_ENDS_LEASE, facts![term = self.stable.current_term]);
            out.cancel_timer(RaftTimer::Lease);
        }
    }

    /// On a server that has just started, protects a lease that it may have helped to renew.
    pub(super) fn honor_lease_after_restart(&self, out: &mut Outbox<Self>) {
        // The server may have acknowledged a heartbeat just before it crashed. If it voted at once,
        // a new leader could commit writes while the old one still served reads under its lease.
        // So it ignores candidates for the minimum election timeout, as it does after a heartbeat.
        if Self::uses_leases(out) && out.enforces(&LEASE_OUTLIVES_RESTART) {
            out.cite(&LEASE_OUTLIVES_RESTART, &[]);
            self.record_leader_contact(out);
        }
    }
}
