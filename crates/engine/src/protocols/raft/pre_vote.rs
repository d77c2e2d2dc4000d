//! PreVote (Ongaro's thesis, §9.6) and CheckQuorum (§6.2 and §4.2.3), which keep rejoining servers
//! from disrupting the cluster, and make a leader without a quorum step down.

use super::election::Trigger;
use super::inspect::Share;
use super::log::Position;
use super::message::RaftMessage;
use super::node::{Raft, RaftTimer, Role};
use super::options::{CHECK_QUORUM, ELECTION_TIMEOUT, PRE_VOTE};
use super::rules::*;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::fact::facts;
use crate::protocol::outbox::Outbox;
use crate::protocol::quorum_sizes::QuorumKind::{Commit, Election};
use crate::protocol::time::Micros;
use crate::translation::{lookup, tr};

impl Raft {
    /// After an election timeout, asks the voters whether they would vote for this server (thesis
    /// §9.6). Without this round, a partitioned server would raise its term at every timeout, and
    /// that term would depose a working leader when the server rejoined.
    pub(super) fn start_pre_vote(&mut self, out: &mut Outbox<Self>) {
        // Neither currentTerm nor votedFor changes, so there is nothing to persist.
        self.leader = None;
        let votes_granted = self.me.into();
        self.role = Role::PreCandidate { votes_granted, votes_rejected: NodeSet::EMPTY };

        // If too few voters agree, the timer starts another round.
        self.reset_election_timer(out);

        // The request names the term that the election would have. No server adopts that term.
        let term = self.stable.current_term + 1;
        let last = self.stable.log.end();
        out.cite(&ASK_FIRST, facts![term, last]);
        for voter in self.other_voters() {
            self.send_after_fsync(voter, RaftMessage::PreVote { term, last }, out);
        }

        // A server that is the only voter needs no replies.
        self.campaign_if_pre_vote_won(out);
    }

    /// Handles a PreVote, which asks whether this server would vote in `term` for a candidate whose
    /// log ends at `last` (thesis §9.6).
    pub(super) fn on_pre_vote(
        &mut self,
        candidate: NodeId,
        term: u64,
        last: Position,
        out: &mut Outbox<Self>,
    ) {
        let current = self.stable.current_term;
        let own = self.stable.log.end();

        let granted = if self.has_live_leader(out) {
            // This server is the leader, or has heard from it within the minimum election timeout.
            // An election would depose a leader that works.
            let unled = self.leader.is_none().then_some(self.me);
            out.cite(&HAS_LEADER, facts![candidate, leader = self.leader, unled]);
            false
        } else if term <= current || self.is_more_up_to_date_than(last, out) {
            // The candidate's term would not be a new one, or its log fails the election
            // restriction (§5.4.1). It could not count on this server's real vote.
            let current = Some(current).filter(|current| term <= *current);
            let own = current.is_none().then_some(own);
            out.cite(&WOULD_NOT_VOTE, facts![candidate, term, last, current, own]);
            false
        } else {
            // A PreVote elects no leader, so the server records no vote, and may grant several.
            out.cite(&WOULD_VOTE, facts![candidate, last, own]);
            true
        };

        let reply = RaftMessage::PreVoteReply { term: current, request_term: term, granted };
        self.send_after_fsync(candidate, reply, out);
    }

    /// Handles the reply to a PreVote for `request_term` (thesis §9.6).
    pub(super) fn on_pre_vote_reply(
        &mut self,
        voter: NodeId,
        request_term: u64,
        granted: bool,
        out: &mut Outbox<Self>,
    ) {
        // Only a pre-candidate counts replies, and only those about the term that it would start.
        // Any other reply belongs to a round that is over.
        let term = self.stable.current_term;
        let (votes_granted, votes_rejected) = match &mut self.role {
            Role::PreCandidate { votes_granted, votes_rejected } if request_term == term + 1 => {
                (votes_granted, votes_rejected)
            }
            role => {
                out.cite(&LATE_ANSWER, facts![sender = voter, term, role = lookup(role.name())]);
                return;
            }
        };

        // The replies are kept as sets of servers, so a duplicate counts only once.
        if granted {
            votes_granted.insert(voter);
        } else {
            votes_rejected.insert(voter);
        }
        let granted_by = *votes_granted;
        let rejected_by = *votes_rejected;

        let votes = Share(self.config(), granted_by);
        let needed = self.quorum_sizes(Election, out);
        let reply = if granted { tr!("granted the PreVote") } else { tr!("rejected the PreVote") };
        out.cite(&COUNT_PRE_VOTE, facts![voter, answer = reply, votes, needed]);

        // If the remaining voters are too few to elect it, the server gives up. Its term has not
        // changed, so the attempt has disrupted no other server.
        if !self.is_quorum(Election, self.config().all_voters() - rejected_by, out) {
            self.become_follower(out);
            return;
        }

        self.campaign_if_pre_vote_won(out);
    }

    /// Starts the real election once a quorum has granted the PreVote.
    fn campaign_if_pre_vote_won(&mut self, out: &mut Outbox<Self>) {
        if let Role::PreCandidate { votes_granted, .. } = self.role
            && self.is_quorum(Election, votes_granted, out)
        {
            Self::cite_quorum_sizes(out);
            self.start_election(Trigger::PreVoteWon, out);
        }
    }

    /// No server times out sooner than this after hearing from its leader.
    pub(super) fn min_election_timeout(out: &Outbox<Self>) -> Micros {
        *out.settings().range(&ELECTION_TIMEOUT).start()
    }

    /// Sets a timer to the minimum election timeout.
    pub(super) fn set_min_election_timeout(timer: RaftTimer, out: &mut Outbox<Self>) {
        let timeout = Self::min_election_timeout(out);
        out.set_timer(timer, timeout..=timeout);
    }

    /// Starts the time during which this server assumes that its leader is alive. Only PreVote,
    /// CheckQuorum and leases use it.
    pub(super) fn record_leader_contact(&self, out: &mut Outbox<Self>) {
        // This runs for every AppendEntries, and one check is faster than three.
        if out.settings().are_defaults() {
            return;
        }

        if out.is_on(&PRE_VOTE) || out.is_on(&CHECK_QUORUM) || Self::uses_leases(out) {
            Self::set_min_election_timeout(RaftTimer::CheckQuorum, out);
        }
    }

    /// True if this server is the leader, or has heard from it within the minimum election timeout.
    fn has_live_leader(&self, out: &Outbox<Self>) -> bool {
        self.leads() || out.left(RaftTimer::CheckQuorum).is_some()
    }

    /// Handles the timer that every message from the leader restarts (thesis §4.2.3).
    ///
    /// While it runs, the server turns candidates away, to protect a leader that is alive. The
    /// leader has now been silent for the minimum election timeout, so it may have failed. If the
    /// server went on turning candidates away, a failed leader could never be replaced.
    pub(super) fn on_leader_silent(&self, out: &mut Outbox<Self>) {
        // No variable changes, because the server looks at the timer whenever a candidate asks.
        out.cite(&LEADER_SILENT, facts![leader = self.leader]);
    }

    /// Returns true if a message is a RequestVote that this server must ignore, without even
    /// adopting its term, because the leader is still alive (thesis §4.2.3).
    pub(super) fn ignores_candidate(
        &self,
        from: NodeId,
        message: &RaftMessage,
        out: &mut Outbox<Self>,
    ) -> bool {
        let RaftMessage::RequestVote { term, transfer, .. } = message else { return false };

        // Basic Raft considers every candidate. Only CheckQuorum and leases protect the leader.
        if !out.is_on(&CHECK_QUORUM) && !Self::uses_leases(out) {
            return false;
        }

        // A stale candidate gets the usual rejection, which tells it the current term. An equal
        // term is not exempt: a reply may have moved this server into the candidate's term early.
        if *term < self.stable.current_term {
            return false;
        }

        // In a leadership transfer, the leader itself has asked for the election.
        if transfer.0 {
            return false;
        }

        // A server that was partitioned or removed must not depose a working leader. A lease also
        // depends on this: a new leader could commit writes while the old one still served reads.
        let is_ignored = out.enforces(&HOLD_TO_LEADER) && self.has_live_leader(out);
        if is_ignored {
            let unled = self.leader.is_none().then_some(self.me);
            out.cite(&HOLD_TO_LEADER, facts![candidate = from, leader = self.leader, unled]);
        }
        is_ignored
    }

    /// On the leader, starts the time within which a quorum must reply. The timer may still be
    /// running from when the server was a follower.
    pub(super) fn reset_check_quorum_timer(&self, out: &mut Outbox<Self>) {
        out.cancel_timer(RaftTimer::CheckQuorum);
        if out.is_on(&CHECK_QUORUM) {
            Self::set_min_election_timeout(RaftTimer::CheckQuorum, out);
        }
    }

    /// On the leader, starts the CheckQuorum timer unless it is already running.
    pub(super) fn ensure_check_quorum_timer(&self, out: &mut Outbox<Self>) {
        if !out.is_set(RaftTimer::CheckQuorum) {
            self.reset_check_quorum_timer(out);
        }
    }

    /// CheckQuorum (thesis §6.2): once per election timeout, the leader checks that it can still
    /// reach a majority.
    pub(super) fn check_quorum(&mut self, out: &mut Outbox<Self>) {
        // Only a leader calls this, so the test of the role only unpacks its state.
        let Role::Leader(progress) = &mut self.role else { return };

        // The leader counts itself and the servers that have replied since the last check. The set
        // is then emptied, so that an old reply cannot hide a later failure.
        let active = std::mem::take(&mut progress.active) | self.me.into();
        let active_voters = active & self.config().all_voters();
        let share = Share(self.config(), active);
        Self::cite_quorum_sizes(out);

        // The leader needs only enough servers to commit an entry. That is a majority, unless the
        // scenario sets different quorum sizes for elections and commits.
        if self.is_quorum(Commit, active, out) {
            out.cite(&QUORUM_ANSWERS, facts![answered = active_voters, share]);
            self.ensure_check_quorum_timer(out);
            return;
        }

        // Without one, it can commit nothing, and may never hear that it has been replaced. If it
        // stayed the leader, its clients would keep waiting instead of trying another server.
        let needed = self.quorum_sizes(Commit, out);
        out.cite(&CHECK_QUORUM_FAILS, facts![answered = active_voters, share, needed]);
        self.leader = None;
        self.become_follower(out);
    }
}
