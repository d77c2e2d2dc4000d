//! The election of a leader: Fast Leader Election (ZooKeeper 3.9, FastLeaderElection), or the oracle that the paper
//! assumes.
//!
//! An election only has to terminate. Electing a server with the most recent history makes recovery cheap, and discovery
//! keeps an unsuitable server from leading.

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
    /// The state before any vote has arrived.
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
    /// Leaves the current role to look for a leader. With voting, a new round begins. With an oracle, the server waits.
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

    /// Clears the state of the current role: timers, connections, and work that waits for the disk.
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

    /// Resends the vote when the election timer fires, in case it was lost.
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

    /// Ends the election, because no better vote arrived in time.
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

    /// Joins an established leader once a quorum of servers that are not looking, including that leader, has named it.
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

    /// Handles a server that follows this one while it is still looking, perhaps because the votes that elected it were
    /// lost.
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
            // Any server that wanted to follow this one will abandon it.
            self.follow(leader, out);
        }
    }

    /// Handles a new connection. A looking server sends its vote, and a follower that has not reached its leader retries.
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
