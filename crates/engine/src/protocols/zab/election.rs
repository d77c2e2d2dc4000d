//! The election of a leader: Fast Leader Election (ZooKeeper 3.9, FastLeaderElection), or the oracle that the paper
//! assumes.
//!
//! An election only has to come to an end: finding a server with the most recent history makes recovery cheap, and
//! discovery keeps a wrong one from leading.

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

impl Looking {
    /// Nothing is known yet.
    pub fn new(size: usize) -> Self {
        Looking {
            votes: vec![None; size],
            out_of_election: vec![None; size],
            is_finalizing: false,
            early: Vec::new(),
        }
    }
}

impl Zab {
    /// Gives up its role, since it has no leader now. With votes, a new round begins; an oracle has to be waited for.
    pub(super) fn look_for_leader(&mut self, out: &mut Outbox<Self>) {
        self.leave_role(out);
        self.role = Role::Looking(Looking::new(out.cluster().founders().len()));
        self.vote = self.own_vote(out);
        let history = &self.stable.history;
        if history.last() > history.zxid(self.delivered) && out.enforces(&RELOAD) {
            let (last, delivered) = (history.last(), history.zxids(1, self.delivered));
            out.cite(&RELOAD, facts![last, delivered]);
        }
        if !has_votes(out.settings()) {
            return;
        }
        self.round += 1;
        let Vote { epoch, zxid, .. } = self.vote;
        out.cite(&START_ELECTION, facts![round = self.round, epoch, zxid]);
        self.send_notifications(out);
        self.count_notice(self.me, self.notice(), out);
    }

    /// Ends all that belongs to a role: timers, connections, and work that waits for the disk.
    fn leave_role(&mut self, out: &mut Outbox<Self>) {
        self.writes.clear();
        match std::mem::replace(&mut self.role, Role::Looking(Looking::new(0))) {
            Role::Looking(_) => {
                out.cancel_timer(ZabTimer::Election);
                out.cancel_timer(ZabTimer::Finalize);
            }
            Role::Following(following) => {
                out.cancel_timer(ZabTimer::Connection);
                self.turn_away(following.reads, None, out);
                out.close(following.leader);
            }
            Role::Leading(leading) => {
                out.cancel_timer(ZabTimer::Heartbeat);
                out.cancel_timer(ZabTimer::Connection);
                self.turn_away(leading.reads, None, out);
                leading.connected.iter().for_each(|peer| out.close(peer));
            }
        }
    }

    fn own_vote(&self, out: &Outbox<Self>) -> Vote {
        let zxid = self.last_zxid(out);
        Vote { epoch: self.stable.current_epoch, zxid, leader: self.me }
    }

    fn notice(&self) -> Notification {
        Notification { vote: self.vote, round: self.round, state: self.state() }
    }

    /// A vote promises nothing, so it does not wait for the disk.
    fn send_notification(&self, peer: NodeId, out: &mut Outbox<Self>) {
        out.send_when(peer, ZabMessage::Notification(self.notice()), When::Now);
    }

    fn send_notifications(&self, out: &mut Outbox<Self>) {
        let peers = out.cluster().founders() - self.me.into();
        peers.iter().for_each(|peer| self.send_notification(peer, out));
        out.set_timer(ZabTimer::Election, out.settings().range(&ELECTION_TIMEOUT));
    }

    /// The election timer: perhaps the votes were lost.
    pub(super) fn notify_again(&mut self, out: &mut Outbox<Self>) {
        if !has_votes(out.settings()) {
            return;
        }
        out.cite(&NOTIFY_AGAIN, facts![leader = self.vote.leader, round = self.round]);
        self.send_notifications(out);
    }

    /// A vote arrives.
    pub(super) fn on_notification(
        &mut self,
        voter: NodeId,
        notice: Notification,
        out: &mut Outbox<Self>,
    ) {
        let Role::Looking(looking) = &mut self.role else {
            if notice.state == ServerState::Looking {
                let (leader, state) = (self.vote.leader, lookup(self.state().name()));
                out.cite(&ANSWER_LOOKING, facts![voter, leader, state]);
                self.send_notification(voter, out);
            }
            return;
        };
        if notice.state != ServerState::Looking {
            looking.out_of_election[voter.index()] = Some(notice);
            if notice.round == self.round {
                looking.votes[voter.index()] = Some(notice);
            }
            return match notice.vote.leader == self.me {
                true => self.lead_if_followed(voter, notice, out),
                false => self.join_established(voter, notice, out),
            };
        }
        looking.out_of_election[voter.index()] = None;
        if notice.round < self.round {
            out.cite(&EARLIER_ROUND, facts![voter, round = notice.round, current = self.round]);
            return self.send_notification(voter, out);
        }
        if notice.round > self.round {
            self.join_round(voter, notice, out);
        } else if notice.vote > self.vote {
            let (better, had) = (notice.vote, self.vote);
            out.cite(&BETTER_VOTE, facts![leader = better.leader, better, had]);
            self.vote = better;
            self.send_notifications(out);
            self.count_notice(self.me, self.notice(), out);
        }
        self.count_notice(voter, notice, out);
    }

    fn join_round(&mut self, voter: NodeId, notice: Notification, out: &mut Outbox<Self>) {
        let had = std::mem::replace(&mut self.round, notice.round);
        self.vote = self.own_vote(out).max(notice.vote);
        if let Role::Looking(looking) = &mut self.role {
            looking.votes.fill(None);
        }
        let leader = self.vote.leader;
        out.cite(&LATER_ROUND, facts![voter, round = self.round, leader, had]);
        self.send_notifications(out);
        self.count_notice(self.me, self.notice(), out);
    }

    /// Records a vote of this round, and checks if a quorum agrees with this server's own.
    fn count_notice(&mut self, voter: NodeId, notice: Notification, out: &mut Outbox<Self>) {
        let (own, needed) = (self.notice(), Zab::quorum(out));
        let (candidate, leader) = (notice.vote.leader, own.vote.leader);
        let Role::Looking(looking) = &mut self.role else { return };
        looking.votes[voter.index()] = Some(notice);
        let voters = agreeing(&looking.votes, &own);
        let votes = voters.len();
        if voter != self.me {
            out.cite(&COUNT_VOTE, facts![voter, candidate, leader, votes, needed]);
        }
        let has_quorum = votes >= needed;
        if has_quorum == looking.is_finalizing {
            return;
        }
        looking.is_finalizing = has_quorum;
        if !has_quorum {
            return out.cancel_timer(ZabTimer::Finalize);
        }
        let wait = out.settings().length(&FINALIZE_WAIT).unwrap_or_default();
        out.set_timer(ZabTimer::Finalize, wait..=wait);
        out.cite(&FINALIZE, facts![leader, voters]);
    }

    /// No better vote came in time.
    pub(super) fn finish_election(&mut self, out: &mut Outbox<Self>) {
        let (own, leader) = (self.notice(), self.vote.leader);
        let Role::Looking(looking) = &self.role else { return };
        let voters = agreeing(&looking.votes, &own);
        if voters.len() >= Zab::quorum(out) {
            out.cite(&FINALIZE, &[]);
            out.cite(&ELECTED, facts![leader, voters]);
            self.go_to(leader, out);
        }
    }

    /// Servers that are not looking name their leader: a quorum of them, with the leader among them, is enough.
    fn join_established(&mut self, server: NodeId, notice: Notification, out: &mut Outbox<Self>) {
        let (leader, needed) = (notice.vote.leader, Zab::quorum(out));
        let Role::Looking(looking) = &self.role else { return };
        let servers = agreeing(&looking.out_of_election, &notice);
        let says_so = looking.out_of_election[leader.index()]
            .is_some_and(|it| it.state == ServerState::Leading && it.agrees(&notice));
        if !says_so || servers.len() < needed {
            out.cite(&JOIN_ESTABLISHED, &[]);
            return out.cite(&HEAR_OF_LEADER, facts![server, leader, needed, servers]);
        }
        out.cite(&JOIN_ESTABLISHED, facts![servers, leader]);
        self.round = notice.round;
        self.vote = notice.vote;
        self.go_to(leader, out);
    }

    /// A server follows this one, which is still looking: perhaps the votes that would have elected it were lost.
    fn lead_if_followed(&mut self, follower: NodeId, notice: Notification, out: &mut Outbox<Self>) {
        if !out.enforces(&LEAD_IF_FOLLOWED) {
            return;
        }
        let (round, current, needed) = (notice.round, self.round, Zab::quorum(out));
        let Role::Looking(looking) = &self.role else { return };
        let voters = agreeing(&looking.votes, &notice);
        if round != current || voters.len() < needed {
            return out.cite(&HEAR_OF_FOLLOWER, facts![follower, round, current, needed]);
        }
        out.cite(&LEAD_IF_FOLLOWED, facts![follower, voters, round]);
        self.vote = notice.vote;
        self.go_to(self.me, out);
    }

    /// The oracle names a leader.
    pub(super) fn obey_oracle(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        out.cite(&ORACLE, &[]);
        if !matches!(self.role, Role::Looking(_)) {
            self.leave_role(out);
            self.role = Role::Looking(Looking::new(out.cluster().founders().len()));
        }
        self.vote = Vote { epoch: self.stable.current_epoch, zxid: Zxid::ZERO, leader };
        self.go_to(leader, out);
    }

    /// Ends the election and begins discovery.
    fn go_to(&mut self, leader: NodeId, out: &mut Outbox<Self>) {
        out.cancel_timer(ZabTimer::Election);
        out.cancel_timer(ZabTimer::Finalize);
        let early = match &mut self.role {
            Role::Looking(looking) => std::mem::take(&mut looking.early),
            Role::Following(_) | Role::Leading(_) => Vec::new(),
        };
        if leader == self.me {
            self.lead(early, out);
        } else {
            // A server that wanted to follow this one will give it up.
            self.follow(leader, out);
        }
    }

    /// A connection is open: a server that looks for a leader sends its vote, and one whose leader has not heard it
    /// tries again.
    pub(super) fn on_link_up(&mut self, peer: NodeId, out: &mut Outbox<Self>) {
        match &self.role {
            Role::Looking(_) if has_votes(out.settings()) => self.send_notification(peer, out),
            Role::Following(following) if following.leader == peer && !following.is_connected => {
                self.send_cepoch(out);
            }
            _ => {}
        }
    }

    /// A connection broke.
    pub(super) fn on_link_down(&mut self, peer: NodeId, out: &mut Outbox<Self>) {
        match &mut self.role {
            Role::Looking(looking) => looking.early.retain(|(from, _)| *from != peer),
            Role::Following(following) if following.leader == peer && following.is_connected => {
                out.cite(&BROKEN_CONNECTION, facts![peers = peer]);
                self.lose_leader(out);
            }
            Role::Following(_) => {}
            Role::Leading(leading) if leading.connected.contains(peer) => {
                out.cite(&BROKEN_CONNECTION, facts![peers = peer]);
                self.lose_followers([peer].into_iter().collect(), out);
            }
            Role::Leading(_) => {}
        }
    }
}
