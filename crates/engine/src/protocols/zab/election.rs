//! The election of a leader: Fast Leader Election (ZooKeeper 3.9, FastLeaderElection), or the
//! oracle that the paper assumes.
//!
//! An election only has to terminate. Electing a server with the most recent history makes recovery
//! cheap, and discovery keeps an unsuitable server from leading.

use super::history::Zxid;
use super::message::ZabMessage;
use super::node::{Zab, ZabTimer};
use super::options::*;
use super::rules::*;
use super::state::{Looking, Role};
use super::vote::{Notification, ServerState, Vote, agreeing};
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, When};
use crate::translation::lookup;

impl Zab {
    /// Leaves the current role, and starts a new election round.
    pub(super) fn look_for_leader(&mut self, out: &mut Outbox<Self>) {
        self.leave_role(out);
        self.role = Role::Looking(Looking::new(out.cluster().founders().len()));

        // `vote_for_self` reports the last zxid in the log, not the last one delivered. Otherwise
        // the server's next leader would not know about the undelivered transactions, and could not
        // make it drop those that were never committed (ZOOKEEPER-2845). The test below only cites
        // the rule when the two zxids differ.
        self.vote = self.vote_for_self(out);
        let history = &self.stable.history;
        let last = history.last();
        if last > history.zxid(self.delivered) && out.enforces(&RELOAD) {
            out.cite(&RELOAD, facts![last, delivered = history.zxids(1, self.delivered)]);
        }

        // If an oracle picks the leader, as in the paper, the server only has to wait for it.
        if !has_votes(out.settings()) {
            return;
        }

        // A new round keeps the votes of earlier elections from being counted in this one. The vote
        // carries currentEpoch and the last zxid, so that the most recent history wins.
        self.round += 1;
        let Vote { epoch, zxid, .. } = self.vote;
        let delivered = (zxid != last).then_some(zxid);
        let zxid = (zxid == last).then_some(zxid);
        out.cite(&START_ELECTION, facts![round = self.round, epoch, zxid, delivered]);
        self.broadcast_vote(out);
        self.count_vote(self.me, self.notification(), out);
    }

    /// Clears the state of the current role: timers, connections, and work that waits for the disk.
    fn leave_role(&mut self, out: &mut Outbox<Self>) {
        // A write that completes later must not resume a step of the old role.
        self.after_fsync.clear();

        match std::mem::replace(&mut self.role, Role::Looking(Looking::new(0))) {
            Role::Looking(_) => {
                out.cancel_timer(ZabTimer::Election);
                out.cancel_timer(ZabTimer::Finalize);
            }
            Role::Following(following) => {
                out.cancel_timer(ZabTimer::Connection);
                Zab::reject_reads(following.reads, out);
                out.close(following.leader);
            }
            Role::Leading(leading) => {
                out.cancel_timer(ZabTimer::Heartbeat);
                out.cancel_timer(ZabTimer::Connection);
                Zab::reject_reads(leading.reads, out);
                leading.connected.iter().for_each(|follower| out.close(follower));
            }
        }
    }

    fn vote_for_self(&self, out: &Outbox<Self>) -> Vote {
        Vote { epoch: self.stable.current_epoch, zxid: self.last_zxid(out), leader: self.me }
    }

    /// This server's vote, with its round and its state.
    pub(super) fn notification(&self) -> Notification {
        Notification { vote: self.vote, round: self.round, state: self.state() }
    }

    /// Sends this server's vote. A vote promises nothing, so it does not wait for the disk.
    pub(super) fn send_vote(&self, peer: NodeId, out: &mut Outbox<Self>) {
        out.send_when(peer, ZabMessage::Notification(self.notification()), When::Now);
    }

    /// Sends this server's vote to every other server, and restarts the election timer.
    fn broadcast_vote(&self, out: &mut Outbox<Self>) {
        let peers = out.cluster().founders() - self.me.into();
        peers.iter().for_each(|peer| self.send_vote(peer, out));
        out.set_timer(ZabTimer::Election, out.settings().range(&ELECTION_TIMEOUT));
    }

    /// Handles the election timeout of a server that is still looking for a leader.
    pub(super) fn resend_vote(&mut self, out: &mut Outbox<Self>) {
        // If an oracle picks the leader, there is no vote to resend.
        if !has_votes(out.settings()) {
            return;
        }

        // The vote or the replies to it may have been lost, and the election would then stall.
        // Unlike a Raft candidate, the server stays in its round and keeps the votes that it has.
        out.cite(&NOTIFY_AGAIN, facts![leader = self.vote.leader, round = self.round]);
        self.broadcast_vote(out);
    }

    /// Handles a Notification, which carries the sender's vote, election round and state.
    pub(super) fn on_notification(
        &mut self,
        voter: NodeId,
        notification: Notification,
        out: &mut Outbox<Self>,
    ) {
        let is_looking = self.state() == ServerState::Looking;
        let is_voter_looking = notification.state == ServerState::Looking;

        match (is_looking, is_voter_looking) {
            (true, true) => self.on_vote(voter, notification, out),
            (true, false) => self.on_leader_report(voter, notification, out),

            // The voter missed the end of the election, perhaps because it was down. This server no
            // longer broadcasts its vote, so without a reply the voter could not find the leader.
            (false, true) => {
                let state = lookup(self.state().name());
                out.cite(&ANSWER_LOOKING, facts![voter, leader = self.vote.leader, state]);
                self.send_vote(voter, out);
            }

            // Two servers that both have a leader would otherwise reply to each other forever.
            (false, false) => {}
        }
    }

    /// Handles a vote while both this server and the voter are looking for a leader.
    fn on_vote(&mut self, voter: NodeId, notification: Notification, out: &mut Outbox<Self>) {
        let Role::Looking(looking) = &mut self.role else { return };
        let Notification { vote, round, .. } = notification;

        // The voter is looking again, so any leader that it reported earlier is out of date.
        looking.out_of_election[voter.index()] = None;

        // A vote from an earlier round may be for a server that has failed since, so it does not
        // count. The reply brings the voter into the current round.
        if round < self.round {
            out.cite(&EARLIER_ROUND, facts![voter, round, current = self.round]);
            self.send_vote(voter, out);
            return;
        }

        if round > self.round {
            self.join_round(voter, notification, out);
        } else if vote > self.vote {
            self.adopt_vote(notification, out);
        }

        self.count_vote(voter, notification, out);
    }

    /// Adopts a vote of this round that ranks higher than this server's own.
    fn adopt_vote(&mut self, notification: Notification, out: &mut Outbox<Self>) {
        // Only a server that is looking for a leader calls this, so this only unpacks its state.
        let Role::Looking(looking) = &self.role else { return };

        // Every server ranks votes by epoch, then by zxid, and then by server ID. The votes
        // therefore converge on one server, which has the most recent history among the voters.
        let better = notification.vote;
        let old = std::mem::replace(&mut self.vote, better);

        // A quorum for the old candidate says nothing about the new one, so the wait for it ends.
        let has_quorum = agreeing(&looking.votes, &notification).len() + 1 >= Zab::quorum(out);
        let cancelled = (looking.is_finalizing && !has_quorum).then_some(old.leader);
        out.cite(
            &BETTER_VOTE,
            facts![
                leader = better.leader,
                cancelled,
                better,
                rival = old.leader,
                rival_epoch = old.epoch,
                rival_zxid = old.zxid,
                reason = better.reason_against(&old),
            ],
        );

        self.broadcast_vote(out);
        self.count_vote(self.me, self.notification(), out);
    }

    /// Joins the later election round of a vote that has just arrived.
    fn join_round(&mut self, voter: NodeId, notification: Notification, out: &mut Outbox<Self>) {
        // A quorum must agree within one round, so the votes collected so far no longer count.
        let old_round = std::mem::replace(&mut self.round, notification.round);
        if let Role::Looking(looking) = &mut self.role {
            looking.votes.fill(None);
        }

        // The server that it voted for in the old round may have failed, so it starts over: it
        // votes for itself or for the voter's candidate, whichever ranks higher.
        let own = self.vote_for_self(out);
        let beaten = own.min(notification.vote);
        self.vote = own.max(notification.vote);
        out.cite(
            &LATER_ROUND,
            facts![
                voter,
                round = self.round,
                leader = self.vote.leader,
                had = old_round,
                better = (self.vote > own).then_some(self.vote),
                rival = beaten.leader,
                rival_epoch = beaten.epoch,
                rival_zxid = beaten.zxid,
                reason = self.vote.reason_against(&beaten),
            ],
        );

        self.broadcast_vote(out);
        self.count_vote(self.me, self.notification(), out);
    }

    /// Records a vote of this round, and checks whether a quorum agrees with this server's vote.
    fn count_vote(&mut self, voter: NodeId, notification: Notification, out: &mut Outbox<Self>) {
        let own = self.notification();
        let leader = own.vote.leader;
        let needed = Zab::quorum(out);

        // Only a server that is looking for a leader keeps a tally of votes.
        let Role::Looking(looking) = &mut self.role else { return };

        // A server can change its vote within a round, so only its latest vote counts. This
        // server's own vote counts too, but the explanation reports only votes that it receives.
        looking.votes[voter.index()] = Some(notification);
        let voters = agreeing(&looking.votes, &own);
        let has_quorum = voters.len() >= needed;
        if voter != self.me {
            explain_vote(
                voter,
                &notification.vote,
                &own.vote,
                voters.len(),
                looking.is_finalizing,
                out,
            );
        }

        // A quorum starts the finalize timer, and the election ends when that timer fires. The
        // timer changes only when the quorum is gained or lost. If every vote restarted it, resent
        // votes could postpone the end of the election forever.
        if has_quorum == looking.is_finalizing {
            return;
        }
        looking.is_finalizing = has_quorum;

        if has_quorum {
            // A better vote may still be in flight. Deciding at once could elect a server that lags
            // behind, or leave the servers following different leaders.
            let timeout = out.settings().length(&FINALIZE_WAIT).unwrap_or_default();
            out.set_timer(ZabTimer::Finalize, timeout..=timeout);
            out.cite(&FINALIZE, facts![leader, voters, wait = timeout]);
        } else {
            // This server or one of the voters has changed its vote, so the election goes on.
            out.cancel_timer(ZabTimer::Finalize);
        }
    }

    /// Handles the finalizeWait timeout: a quorum agreed with this server's vote, and no better
    /// vote has arrived since.
    pub(super) fn finalize_election(&mut self, out: &mut Outbox<Self>) {
        let own = self.notification();

        // Only a server that is looking for a leader calls this, so this only unpacks its state.
        let Role::Looking(looking) = &mut self.role else { return };

        // The votes are counted again, because a voter may have reported another leader meanwhile.
        // The wait is over either way, so the next quorum has to start the timer again.
        let voters = agreeing(&looking.votes, &own);
        if voters.len() < Zab::quorum(out) {
            looking.is_finalizing = false;
            return;
        }

        // Each server decides on its own, so two servers may decide differently. That is safe,
        // because the winner still needs the promises of a quorum in discovery.
        let leader = self.vote.leader;
        out.cite(&FINALIZE, &[]);
        out.cite(&ELECTED, facts![leader, voters]);
        self.lead_or_follow(leader, out);
    }

    /// Handles a Notification from a server that has finished its election, and so names a leader.
    fn on_leader_report(&mut self, server: NodeId, report: Notification, out: &mut Outbox<Self>) {
        let Role::Looking(looking) = &mut self.role else { return };
        looking.out_of_election[server.index()] = Some(report);

        // If the sender finished in this round, its report is also its final vote.
        if report.round == self.round {
            looking.votes[server.index()] = Some(report);
        }

        if report.vote.leader == self.me {
            self.lead_if_followed(server, report, out);
        } else {
            self.join_established(server, report, out);
        }
    }

    /// Decides whether to follow the leader that another server has reported. `out_of_election`
    /// holds the latest report of each server that is leading or following.
    fn join_established(&mut self, server: NodeId, report: Notification, out: &mut Outbox<Self>) {
        // Only a server that is looking for a leader calls this, so this only unpacks its state.
        let Role::Looking(looking) = &self.role else { return };
        let leader = report.vote.leader;

        // A single report may be out of date, or come from a minority that cannot make progress.
        let servers = agreeing(&looking.out_of_election, &report);
        let needed = Zab::quorum(out);
        let has_quorum = servers.len() >= needed;

        // The leader must confirm that it is leading, because its followers keep reporting it for a
        // while after it has crashed. Its report (`own`) must name the same leader and epoch, or it
        // could be left over from an earlier leadership.
        let is_confirmed = looking.out_of_election[leader.index()]
            .is_some_and(|own| own.state == ServerState::Leading && own.agrees(&report));

        // The conditions for joining are not met yet, so the server keeps looking.
        if !has_quorum || !is_confirmed {
            out.cite(&JOIN_ESTABLISHED, &[]);
            let servers = (!has_quorum).then_some(servers);
            let unconfirmed = has_quorum.then_some(leader);
            out.cite(&HEAR_OF_LEADER, facts![server, leader, needed, servers, unconfirmed]);
            return;
        }

        // The server joins even if its own vote ranks higher, because a new election would
        // interrupt a working leader. It adopts the vote so that it reports the same leader.
        out.cite(&JOIN_ESTABLISHED, facts![servers, leader]);
        self.round = report.round;
        self.vote = report.vote;
        self.lead_or_follow(leader, out);
    }

    /// Handles a report that names this server as the leader, although it is still looking.
    fn lead_if_followed(&mut self, follower: NodeId, report: Notification, out: &mut Outbox<Self>) {
        // The votes that elected this server may have been lost. With this rule off, it keeps
        // looking while its followers wait for it in vain.
        if !out.enforces(&LEAD_IF_FOLLOWED) {
            return;
        }
        let Role::Looking(looking) = &self.role else { return };

        // One follower does not prove that this server won. A report from another round may even be
        // left over from a time when it was the leader, so it needs a quorum in its current round.
        let round = report.round;
        let voters = agreeing(&looking.votes, &report);
        let needed = Zab::quorum(out);
        if round != self.round || voters.len() < needed {
            let current = self.round;
            let votes = (round == current).then_some(voters.len());
            let round = (round != current).then_some(round);
            out.cite(&HEAR_OF_FOLLOWER, facts![follower, round, current, needed, votes]);
            return;
        }

        out.cite(&LEAD_IF_FOLLOWED, facts![follower, voters, round]);
        self.vote = report.vote;
        self.lead_or_follow(self.me, out);
    }

    /// Handles the oracle's choice of a leader. The oracle may tell each server something else.
    /// That is safe, because a leader still needs the promises of a quorum in discovery.
    pub(super) fn on_oracle(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        out.cite(&ORACLE, &[]);

        // A leader or a follower closes its connections, so that it takes no further part in the
        // old epoch. A server that is looking keeps its state, which may hold early CEPOCHs.
        if !matches!(self.role, Role::Looking(_)) {
            self.leave_role(out);
            self.role = Role::Looking(Looking::new(out.cluster().founders().len()));
        }

        // The vote only records the leader. It is never ranked, so it needs no zxid.
        self.vote = Vote { epoch: self.stable.current_epoch, zxid: Zxid::ZERO, leader };
        self.lead_or_follow(leader, out);
    }

    /// Ends the election and begins discovery.
    fn lead_or_follow(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        out.cancel_timer(ZabTimer::Election);
        out.cancel_timer(ZabTimer::Finalize);

        let early_cepochs = match &mut self.role {
            Role::Looking(looking) => std::mem::take(&mut looking.early_cepochs),
            Role::Following(_) | Role::Leading(_) => Vec::new(),
        };
        if leader == self.me {
            self.lead(early_cepochs, out);
        } else {
            // The senders of early CEPOCHs get no reply, so they will time out and look again.
            self.follow(leader, out);
        }
    }
}

/// Reports a vote that was counted: why it loses to this server's own vote, or else how many servers agree so far.
fn explain_vote(
    voter: NodeId,
    vote: &Vote,
    own: &Vote,
    agreeing: usize,
    is_finalizing: bool,
    out: &mut Outbox<Zab>,
) {
    let (candidate, leader, needed) = (vote.leader, own.leader, Zab::quorum(out));
    let is_beaten = vote < own;
    let reason = is_beaten.then(|| own.reason_against(vote));

    // The vote that completes the quorum has a sentence of its own.
    let completes_quorum = agreeing >= needed && !is_finalizing;
    let votes = (!is_beaten && !completes_quorum).then_some(agreeing);
    out.cite(&COUNT_VOTE, facts![voter, candidate, leader, reason, votes, needed]);
}
