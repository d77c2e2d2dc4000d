//! Heartbeats, connection timeouts, and reads.

use super::message::ZabMessage;
use super::node::{Zab, ZabTimer};
use super::options::*;
use super::rules::*;
use super::state::{Phase, Role};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Reply;
use crate::protocol::fact::facts;
use crate::protocol::outbox::{Outbox, Request, When};
use crate::translation::lookup;

impl Zab {
    pub(super) fn set_heartbeat_timer(&self, out: &mut Outbox<Self>) {
        let interval = out.settings().length(&HEARTBEAT_INTERVAL).unwrap_or_default();
        out.set_timer(ZabTimer::Heartbeat, interval..=interval);
    }

    /// Sets the connection timeout, which is longer until the server has synchronized.
    pub(super) fn set_connection_timer(&self, out: &mut Outbox<Self>) {
        let phase = match &self.role {
            Role::Looking(_) => return,
            Role::Following(following) => following.phase,
            Role::Leading(leading) => leading.phase,
        };
        let limit = if phase == Phase::Broadcast { &SYNC_LIMIT } else { &INIT_LIMIT };
        let limit = out.settings().length(limit).unwrap_or_default();
        out.set_timer(ZabTimer::Connection, limit..=limit);
    }

    /// Records that the sender of a message is alive.
    pub(super) fn hear(&mut self, from: NodeId, out: &mut Outbox<Self>) {
        match &mut self.role {
            Role::Following(following) if following.leader == from => {
                following.is_connected = true;
                self.set_connection_timer(out);
            }
            Role::Leading(leading) => {
                leading.heard.insert(from);
            }
            Role::Following(_) | Role::Looking(_) => {}
        }
    }

    /// The heartbeat timer.
    pub(super) fn send_pings(&mut self, out: &mut Outbox<Self>) {
        self.set_heartbeat_timer(out);
        let Role::Leading(leading) = &self.role else { return };
        let epoch = leading.epoch.unwrap_or(self.stable.accepted_epoch);
        let followers = leading.connected;
        out.cite(&PING, facts![followers]);
        for peer in followers.iter() {
            out.send_when(peer, ZabMessage::Ping { epoch, is_answer: false }, When::Now);
        }
    }

    /// PING.
    pub(super) fn on_ping(
        &mut self,
        peer: NodeId,
        epoch: u64,
        is_answer: bool,
        out: &mut Outbox<Self>,
    ) {
        let follows = self.following(peer).is_some();
        if !is_answer && !follows {
            return;
        }
        out.cite(&PING, &[]);
        out.cite(&HEAR_PING, facts![peer]);
        if !is_answer {
            out.send_when(peer, ZabMessage::Ping { epoch, is_answer: true }, When::Now);
        }
    }

    /// Handles a follower's connection timeout: its leader has stopped responding, or never responded.
    pub(super) fn miss_leader(&mut self, out: &mut Outbox<Self>) {
        let Role::Following(following) = &self.role else { return };
        let rule = if following.is_connected { &SILENCE } else { &REACH_LEADER };
        out.cite(rule, facts![peers = following.leader]);
        self.lose_leader(out);
    }

    /// Makes the follower abandon its leader.
    pub(super) fn lose_leader(&mut self, out: &mut Outbox<Self>) {
        let Role::Following(following) = &self.role else { return };
        out.cite(&LOSE_LEADER, facts![leader = following.leader]);
        self.look_for_leader(out);
    }

    /// Handles the leader's connection timeout by dropping unresponsive followers, and stepping down if no quorum is left.
    pub(super) fn check_followers(&mut self, out: &mut Outbox<Self>) {
        let needed = Zab::quorum(out);
        let Role::Leading(leading) = &mut self.role else { return };
        if leading.phase != Phase::Broadcast {
            out.cite(&LOSE_QUORUM, &[]);
            out.cite(&NOT_ESTABLISHED, facts![phase = lookup(leading.phase.name())]);
            return self.look_for_leader(out);
        }
        let heard = std::mem::take(&mut leading.heard);
        let silent: NodeSet =
            leading.connected.iter().filter(|peer| !heard.contains(*peer)).collect();
        if !silent.is_empty() {
            silent.iter().for_each(|peer| out.close(peer));
            out.cite(&SILENCE, facts![peers = silent]);
            self.lose_followers(silent, out);
        }
        self.set_connection_timer(out);
        let Role::Leading(leading) = &self.role else { return };
        let followers = leading.synced;
        if followers.len() + 1 >= needed {
            return out.cite(&KEEP_QUORUM, facts![followers, needed]);
        }
        out.cite(&LOSE_QUORUM, facts![followers, needed]);
        self.look_for_leader(out);
    }

    /// Removes disconnected followers. Their promises and acknowledgments remain valid, and still count.
    pub(super) fn lose_followers(&mut self, followers: NodeSet, out: &mut Outbox<Self>) {
        let Role::Leading(leading) = &mut self.role else { return };
        for peer in followers.iter() {
            leading.connected.remove(peer);
            leading.synced.remove(peer);
            leading.sent[peer.index()] = None;
            leading.lasts[peer.index()] = None;
            leading.syncs.retain(|(_, from, _)| *from != peer);
        }
        out.cite(&LOSE_FOLLOWER, facts![followers]);
    }

    /// Serves a client's read from this server's own state, if that is up to date.
    pub(super) fn on_read(&mut self, request: Request, out: &mut Outbox<Self>) {
        let in_broadcast = match &self.role {
            Role::Looking(_) => false,
            Role::Following(following) => following.phase == Phase::Broadcast,
            Role::Leading(leading) => leading.phase == Phase::Broadcast,
        };
        if !in_broadcast {
            return self.redirect(&request, out);
        }
        if request.seen > self.delivered && out.enforces(&REFUSE_BEHIND) {
            let (client, seen, delivered) = (request.client, request.seen, self.delivered);
            out.cite(&REFUSE_BEHIND, facts![client, seen, delivered]);
            return self.redirect(&request, out);
        }
        if out.settings().word(&READS) == "sync" {
            return self.ask_for_sync(request, out);
        }
        self.answer_read(&request, out);
    }

    fn answer_read(&self, request: &Request, out: &mut Outbox<Self>) {
        let client = request.client;
        let delivered = self.stable.history.zxids(1, self.delivered);
        out.cite(&READ_LOCALLY, facts![client, delivered]);
        out.read(client, request.sequence, request.operation.clone());
    }

    /// Sends the leader a SYNC. The read waits for the reply.
    fn ask_for_sync(&mut self, request: Request, out: &mut Outbox<Self>) {
        let (number, epoch) = (request.sequence, self.stable.current_epoch);
        out.cite(&SYNC, facts![client = request.client]);
        match &mut self.role {
            Role::Following(following) => {
                let leader = following.leader;
                following.reads.push(request);
                out.send_when(
                    leader,
                    ZabMessage::Sync { number, epoch, is_answer: false },
                    When::Now,
                );
            }
            Role::Leading(leading) => {
                leading.reads.push(request);
                leading.syncs.push((self.stable.history.len(), self.me, number));
                self.answer_syncs(out);
            }
            Role::Looking(_) => {}
        }
    }

    /// Handles SYNC. The leader replies once everything that it has proposed so far is committed, and the follower then
    /// replies to its client.
    pub(super) fn on_sync(
        &mut self,
        from: NodeId,
        number: u64,
        is_answer: bool,
        out: &mut Outbox<Self>,
    ) {
        match &mut self.role {
            Role::Leading(leading) if !is_answer && leading.connected.contains(from) => {
                leading.syncs.push((self.stable.history.len(), from, number));
                out.cite(&SYNC, &[]);
                out.cite(&ANSWER_SYNC, facts![server = from]);
                self.answer_syncs(out);
            }
            // Replies arrive in the order of the requests.
            Role::Following(following)
                if is_answer && following.leader == from && !following.reads.is_empty() =>
            {
                let request = following.reads.remove(0);
                out.cite(&SYNC, &[]);
                out.cite(&SYNCED, facts![leader = from]);
                self.answer_read(&request, out);
            }
            _ => {}
        }
    }

    /// Replies to the syncs whose transactions are committed.
    pub(super) fn answer_syncs(&mut self, out: &mut Outbox<Self>) {
        let (me, epoch) = (self.me, self.stable.current_epoch);
        let delivered = self.delivered;
        let Role::Leading(leading) = &mut self.role else { return };
        let ready = leading.syncs.iter().take_while(|(index, _, _)| *index <= delivered).count();
        let ready: Vec<_> = leading.syncs.drain(..ready).collect();
        for (_, from, number) in ready {
            if from != me {
                out.send_when(
                    from,
                    ZabMessage::Sync { number, epoch, is_answer: true },
                    Zab::in_order(out),
                );
                continue;
            }
            let Role::Leading(leading) = &mut self.role else { return };
            if !leading.reads.is_empty() {
                let request = leading.reads.remove(0);
                self.answer_read(&request, out);
            }
        }
    }

    /// Rejects requests that this server can no longer serve.
    pub(super) fn turn_away(
        &self,
        requests: Vec<Request>,
        leader: Option<NodeId>,
        out: &mut Outbox<Self>,
    ) {
        for request in requests {
            out.reply(request.client, request.sequence, Reply::NotLeader(leader));
        }
    }

    /// Redirects a client to the leader, if it is known, when this server cannot serve the request.
    pub(super) fn redirect(&self, request: &Request, out: &mut Outbox<Self>) {
        let client = request.client;
        let leader = match &self.role {
            Role::Following(following) => Some(following.leader),
            Role::Looking(_) | Role::Leading(_) => None,
        };
        out.cite(&REDIRECT, facts![client, leader]);
        out.reply(client, request.sequence, Reply::NotLeader(leader));
    }
}
