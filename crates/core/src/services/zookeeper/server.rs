//! The server on a member. It takes a request from the client to the leader, through the log, and back.

use super::command::{Error, Outcome, Request};
use super::connection::Connection;
use super::message::{Connect, EXPIRY_XID, Message};
use super::rules::*;
use super::tracker::{Tracked, Tracker};
use super::tree::{Change, Packet, Session, Transaction, Tree, Znode, Zxid};
use super::watches::Event;
use super::{Outbox, negotiated};
use crate::services::contract::{Call, Derived, Text, list, table};
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::translation::{msg, tr};

/// The server of ZooKeeper.
#[derive(Clone, Default)]
pub struct Server {
    /// The tree after all delivered transactions.
    pub(crate) tree: Tree,
    /// On the leader, the tree after all proposed transactions, while some of them are not yet delivered.
    proposed: Option<Tree>,
    /// On the leader, the request and zxid of each proposal that is not yet delivered, oldest first.
    outstanding: Vec<(Packet, Zxid)>,
    /// The epoch that it leads, if it does.
    pub(super) leads: Option<u64>,
    pub(super) tracker: Tracker,
    pub(super) connections: Vec<Connection>,
    /// On a follower, the sessions that it has heard from since the leader's last PING.
    touched: Vec<Session>,
}

impl Server {
    /// Handles a message from a client or from another server.
    pub(super) fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox) {
        // Any message that names a session shows that its client is alive, and restarts its
        // timeout. A follower also notes the session, to report it to the leader.
        for session in message.sessions() {
            self.tracker.touch(*session, out);
            if !out.leads() && !self.touched.contains(session) {
                self.touched.push(*session);
            }
        }

        // A message for the leader is dropped if this server no longer leads.
        match message {
            Message::Connect(connect) => self.on_connect(from, connect, out),
            Message::Request(packet) => self.on_request(from, packet, out),
            Message::Forward(packet) if out.leads() => self.serve_as_leader(from, packet, out),
            Message::SyncReply(packet, zxid) => self.on_synced(&packet, zxid, out),
            Message::Revalidate(session, xid) if out.leads() => {
                self.revalidate(from, session, xid, out)
            }
            Message::RevalidateReply(session, xid, timeout) => {
                self.on_validated(session, xid, timeout, out)
            }
            Message::Touch(sessions) if out.leads() => {
                // Only the leader expires sessions, but a follower's clients ping only that
                // follower. The loop above has restarted their timeouts, or they would expire.
                let clients = clients(&sessions, out);
                out.cite(&HEAR_TOUCH, facts![follower = from, clients]);
            }
            _ => {}
        }
    }

    /// Sends a message. The leader is also a server, and its messages to itself bypass the network.
    fn send(&mut self, to: NodeId, message: Message, out: &mut Outbox) {
        if to == out.me { self.on_message(to, message, out) } else { out.send(to, message) }
    }

    /// Handles a client's request to open a session, or to resume one on this server.
    fn on_connect(&mut self, client: NodeId, connect: Connect, out: &mut Outbox) {
        let Connect { session, xid, wanted, seen, .. } = connect;

        // A new connection replaces any earlier one from the same client.
        self.on_client_gone(client);

        // Without a leader, this server's tree could fall behind without limit, and it could not
        // keep the session alive. Closing the connection makes the client try another server.
        let Some(leader) = out.leader else {
            out.cite(&SERVE_WITH_LEADER, facts![clients = client]);
            out.close(client);
            return;
        };

        // Reads are served from this server's own tree. If the client has already seen a later zxid
        // elsewhere, its next read here would go back in time.
        if seen > self.tree.zxid && out.enforces(&REFUSE_BEHIND) {
            out.cite(&REFUSE_BEHIND, facts![client, seen, zxid = self.tree.zxid]);
            out.close(client);
            return;
        }

        self.connections.push(Connection::new(client, connect));

        // A requested timeout means a new session. It is created by a transaction, so that every
        // server knows it and the client can later move to any of them.
        if let Some(timeout) = wanted {
            let request = Request::CreateSession(negotiated(timeout, out));
            self.on_request(client, Packet { session, xid, request }, out);
            return;
        }

        // Only the leader expires sessions, and a follower may not have applied the expiry yet.
        if !out.leads() {
            out.cite(&ASK_LEADER, facts![client, leader]);
        }
        self.send(leader, Message::Revalidate(session, xid), out);
    }

    /// On the leader, checks the session of a client that has reconnected to `server`.
    fn revalidate(&mut self, server: NodeId, session: Session, xid: u64, out: &mut Outbox) {
        // The tracker has only open sessions, and drops one as soon as its end is proposed.
        let mut timeout = None;
        if let Some(tracked) = self.tracker.get(session) {
            timeout = Some(tracked.timeout);

            // From now on, the session's writes must come through this server. A delayed write from
            // the old server could otherwise be applied after the client's later writes.
            tracked.owner = Some(server);
        }

        // A reply without a timeout means that the session has ended.
        let state = if timeout.is_some() { tr!("open") } else { tr!("closed") };
        out.cite(&REVALIDATE, facts![client = Text(&session.client), state]);
        self.send(server, Message::RevalidateReply(session, xid, timeout), out);
    }

    /// Handles the leader's verdict on a session that a client wants to resume here. The verdict
    /// has a timeout only if the session is still open.
    fn on_validated(
        &mut self,
        session: Session,
        xid: u64,
        timeout: Option<Micros>,
        out: &mut Outbox,
    ) {
        // The client may have left since, or have connected again and be due a newer verdict.
        let Some(connection) = find(&mut self.connections, session) else { return };
        if connection.connect.xid != xid {
            return;
        }

        if let Some(timeout) = timeout {
            connection.accept(timeout, &self.tree, out);
            return;
        }

        // The session's ephemeral znodes go with it, so it cannot be revived. If the server only
        // closed the connection, the client would keep trying to resume the session elsewhere.
        let client = connection.client;
        out.cite(&TELL_EXPIRED, facts![client]);
        out.send(client, Message::ConnectReply(None, self.tree.zxid));
        self.on_client_gone(client);
    }

    /// Handles a request from one of this server's own clients.
    fn on_request(&mut self, client: NodeId, packet: Packet, out: &mut Outbox) {
        let own_write = self.last_proposal_of(packet.session).cloned();

        // A server serves only the sessions that are connected to it, and only with a leader.
        let Some(connection) = find(&mut self.connections, packet.session) else { return };
        let Some(leader) = out.leader else { return };

        // Reads and pings do not involve the leader, so more servers can serve more reads.
        if matches!(packet.request, Request::Read { .. } | Request::Ping) {
            connection.on_read(packet, own_write, &self.tree, out);
            return;
        }

        // The request stays in the client's queue until it completes, so later reads wait for it.
        connection.queue.push((packet.clone(), None));

        // Only the leader can order a write, or say which proposals a sync has to wait for.
        if !out.leads() {
            out.cite(&FORWARD, facts![client, request = Text(&packet.request), leader]);
        }
        self.send(leader, Message::Forward(packet), out);
    }

    /// On the leader, a session's last proposal that is not yet delivered. It may have come through
    /// the client's previous server, so the queue of the present connection need not have it.
    fn last_proposal_of(&self, session: Session) -> Option<&(Packet, Zxid)> {
        self.outstanding.iter().rfind(|(packet, _)| packet.session == session)
    }

    /// On the leader, handles a write or a sync that `server` received.
    fn serve_as_leader(&mut self, server: NodeId, packet: Packet, out: &mut Outbox) {
        let client = out.cluster().client(packet.session.client).unwrap_or_default();

        // A write goes through the log.
        if packet.request != Request::Sync {
            let call = Call { client, number: packet.xid };
            out.propose(call, Payload::new((server, packet), String::new(), None));
            return;
        }

        // A follower completes the sync once it has applied everything proposed so far, so the
        // client's next read sees those writes. The leader treats its own client's sync as a read,
        // which waits only for the session's own writes.
        let own_write = self.last_proposal_of(packet.session);
        let zxid = match &self.proposed {
            Some(proposed) if server != out.me => proposed.zxid,
            _ => own_write.map_or(self.tree.zxid, |(_, zxid)| *zxid),
        };

        // No quorum is asked, so a stale leader can complete a sync that misses newer writes.
        out.cite(&SYNC, facts![client, zxid]);
        self.send(server, Message::SyncReply(packet, zxid), out);
    }

    fn on_synced(&mut self, sync: &Packet, zxid: Zxid, out: &mut Outbox) {
        let Some(connection) = find(&mut self.connections, sync.session) else { return };
        if let Some((_, waits_for)) = connection.queue.iter_mut().find(|(it, _)| it == sync) {
            *waits_for = Some(zxid);
        }
        connection.serve_reads(&self.tree, out);
    }

    /// On the leader, turns a request into the transaction to append to the log.
    pub(super) fn prepare(&mut self, command: &Payload, out: &mut Outbox) -> Option<Operation> {
        let epoch = self.leads?;
        let (server, packet) = command.open::<(NodeId, Packet)>()?;

        let mut proposed = self.proposed.take().unwrap_or_else(|| self.tree.clone());
        let counter = if proposed.zxid.epoch == epoch { proposed.zxid.counter + 1 } else { 1 };
        let zxid = Zxid { epoch, counter };

        let transaction = if packet.request.ops().is_empty() {
            Self::prepare_session_change(packet, zxid, &proposed, out)
        } else {
            self.prepare_write(*server, packet, zxid, &proposed, out)
        };

        proposed.apply(zxid, &transaction.changes);
        self.tracker.follow(&proposed, out);
        self.proposed = Some(proposed);
        self.outstanding.push((packet.clone(), zxid));

        let text = transaction.to_string();
        Some(Operation::Service(Payload::new(transaction, text, None)))
    }

    /// On the leader, computes the transaction that opens or closes a session. `proposed` is the
    /// tree after all earlier proposals.
    fn prepare_session_change(
        packet: &Packet,
        zxid: Zxid,
        proposed: &Tree,
        out: &mut Outbox,
    ) -> Transaction {
        // Sessions are replicated state, like znodes, so they change only by transactions that
        // every server applies in zxid order. Closing a session deletes its ephemeral znodes in the
        // same transaction.
        let transaction = proposed.transaction_for(packet, zxid);

        // This xid marks the leader's own request to close a session that has timed out. Only the
        // leader learns of every session's activity, so only it can decide that. If each server
        // expired sessions by its own clock, their trees would diverge.
        if packet.xid == EXPIRY_XID {
            let client = Text(&packet.session.client);
            let timeout = proposed.timeout(packet.session);
            out.cite(&CLOSE_THROUGH_LOG, facts![client, zxid, timeout]);
        } else {
            out.cite(&PROPOSE_RESULT, facts![result = Text(&transaction), zxid]);
        }

        transaction
    }

    /// On the leader, computes the result of a write that `server` has forwarded. The log stores
    /// that result, even if it is an error, so every server makes the same change at the same zxid.
    fn prepare_write(
        &mut self,
        server: NodeId,
        packet: &Packet,
        zxid: Zxid,
        proposed: &Tree,
        out: &mut Outbox,
    ) -> Transaction {
        let client = Text(&packet.session.client);

        // The client has since reconnected to another server, the session's owner, and may have
        // sent newer writes from there. Applying this one now would break its FIFO order.
        if let Some(owner) = self.tracker.get(packet.session).and_then(|it| it.owner)
            && owner != server
        {
            let transaction = Transaction::failed(packet, Error::SessionMoved);
            out.cite(&REFUSE_MOVED, facts![result = Text(&transaction), zxid, client, owner]);
            return transaction;
        }

        // With the rule off, the leader uses the committed tree, and overlooks the writes in
        // flight. Two writes that expect the same version can then both succeed.
        if !out.enforces(&PREPARE_ON_PROPOSED) {
            let transaction = self.tree.transaction_for(packet, zxid);
            out.cite(&PROPOSE_RESULT, facts![result = Text(&transaction), zxid]);
            return transaction;
        }

        // `proposed` is the tree as if all earlier proposals were committed. Relying on them is
        // safe because ZAB preserves primary order: if an earlier proposal is lost, so is this one.
        let transaction = proposed.transaction_for(packet, zxid);
        let result = Text(&transaction);
        out.cite(&PREPARE_ON_PROPOSED, facts![result, zxid, client, last = proposed.zxid]);
        transaction
    }

    /// Applies a committed transaction.
    pub(super) fn apply(&mut self, zxid: Zxid, transaction: &Transaction, out: &mut Outbox) {
        self.tree.apply(zxid, &transaction.changes);
        self.proposed.take_if(|proposed| proposed.zxid <= zxid);
        self.outstanding.retain(|(_, proposal)| *proposal > zxid);
        self.tracker.follow(self.proposed.as_ref().unwrap_or(&self.tree), out);

        // Watches fire first, so a client gets the event before any reply that shows the change.
        for event in transaction.changes.iter().flat_map(Event::of) {
            for connection in &mut self.connections {
                connection.notify(&event, out);
            }
        }

        self.reply_to_write(transaction, out);
        for connection in &mut self.connections {
            connection.serve_reads(&self.tree, out);
        }
    }

    /// Replies to the client of a transaction that this server has just applied. Had the server
    /// replied earlier, the client's next read here could miss its own write.
    fn reply_to_write(&mut self, transaction: &Transaction, out: &mut Outbox) {
        let Transaction { packet, changes, outcome } = transaction;

        // Every server applies the transaction, but only the client's own server replies.
        let Some(connection) = find(&mut self.connections, packet.session) else { return };
        let client = connection.client;
        let is_awaited = connection.queue.first().is_some_and(|(first, _)| first == packet);
        let has_ended = matches!(changes.last(), Some(Change::CloseSession(_)));

        // The connection is useless if the session has moved to another server, or has ended
        // without a request on this connection. A client learns of an expiry when it reconnects.
        let has_moved = *outcome == Outcome::Error(Error::SessionMoved);
        if (is_awaited && has_moved) || (!is_awaited && has_ended) {
            let fate = if has_ended { tr!("ended") } else { tr!("moved to another server") };
            out.cite(&HANG_UP, facts![client, fate]);
            out.close(client);
            self.on_client_gone(client);
            return;
        }

        // The request came from an earlier connection, whose client has stopped waiting for it.
        if !is_awaited {
            return;
        }
        connection.queue.remove(0);

        // The client asked for a new session with Connect, so it expects the reply to that.
        if let Request::CreateSession(timeout) = packet.request {
            connection.accept(timeout, &self.tree, out);
            return;
        }

        out.cite(&ANSWER, facts![client, answer = Text(outcome)]);
        connection.reply(packet.xid, self.tree.zxid, outcome.clone(), out);
        if has_ended {
            self.on_client_gone(client);
        }
    }

    /// Handles a tick at which sessions may expire.
    pub(super) fn expire(&mut self, out: &mut Outbox) {
        let now = out.now();
        for Tracked { session, .. } in
            self.tracker.0.clone().into_iter().filter(|it| it.expires <= now)
        {
            let packet = Packet { session, xid: EXPIRY_XID, request: Request::CloseSession };
            if out.enforces(&CLOSE_THROUGH_LOG) {
                self.serve_as_leader(out.me, packet, out);
            } else {
                self.proposed = None;
                self.apply(
                    self.tree.zxid,
                    &self.tree.transaction_for(&packet, self.tree.zxid),
                    out,
                );
            }
        }
        self.tracker.set_timer(out);
    }

    /// Replies to the leader's PING with the sessions that this follower has heard from.
    pub(super) fn on_ping(&mut self, out: &mut Outbox) {
        let Some(leader) = out.leader else { return };
        if self.touched.is_empty() {
            return;
        }

        // The leader expires sessions, but does not see the reads and pings that a follower serves.
        // Without this report, it would expire the sessions of clients that are alive. The list is
        // then emptied, so a client that falls silent is not reported again.
        let clients = clients(&self.touched, out);
        out.cite(&TOUCH, facts![leader, clients]);
        out.send(leader, Message::Touch(std::mem::take(&mut self.touched)));
    }

    /// Handles a leader change, which closes all client connections.
    pub(super) fn on_leader(&mut self, epoch: u64, out: &mut Outbox) {
        let clients: NodeSet = self.connections.drain(..).map(|it| it.client).collect();
        if !clients.is_empty() {
            out.cite(&SERVE_WITH_LEADER, facts![clients]);
        }
        clients.iter().for_each(|client| out.close(client));

        self.leads = out.leads().then_some(epoch);
        self.proposed = None;
        self.outstanding.clear();
        self.touched.clear();
        self.tracker.on_leader(&self.tree, out);
    }

    /// Drops a client's connection and watches. Its session continues, and its proposals may still be committed.
    pub(super) fn on_client_gone(&mut self, client: NodeId) {
        self.connections.retain(|it| it.client != client);
    }

    pub(super) fn inspect(&self, see: &mut dyn Inspect) {
        let Tree { nodes, sessions, .. } = &self.tree;
        let changed = nodes.last_change();
        let by_path = |value: fn(&Znode) -> Value| {
            table(&mut nodes.iter().map(|it| (it.path.to_string(), value(it))))
        };
        see.group(msg!("ZooKeeper, replicated"));
        see.variable("state", &Derived::of(&changed, &|| by_path(|it| Value::from_text(&it.data))));
        see.variable("znodes", &Derived::of(&changed, &|| by_path(Znode::stat)));
        see.variable(
            "sessions",
            &Derived::of(sessions, &|| {
                list(&mut sessions.iter().map(|(it, _)| it.client.to_string()))
            }),
        );

        let mut clients = NodeSet::EMPTY;
        let mut watches = Vec::new();
        let mut unanswered = 0;
        for it in &self.connections {
            clients.insert(it.client);
            watches.extend(it.watches.0.iter().map(|watch| (it.connect.session.client, watch)));
            unanswered += it.queue.len();
        }
        let counted = if self.leads.is_some() { &self.tracker.0[..] } else { &[] };
        let expiry = |it: &Tracked| (it.session.client.to_string(), Value::Duration(it.expires));
        see.group(msg!("ZooKeeper, in this server's memory"));
        see.variable("connections", &clients);
        see.variable("unanswered", &unanswered);
        see.variable(
            "watches",
            &Derived::of(&watches, &|| {
                list(&mut watches.iter().map(|(client, it)| format!("{client}:{it}")))
            }),
        );
        see.variable("expires", &Derived::of(&counted, &|| table(&mut counted.iter().map(expiry))));
    }
}

fn find(connections: &mut [Connection], session: Session) -> Option<&mut Connection> {
    connections.iter_mut().find(|it| it.connect.session == session)
}

fn clients(sessions: &[Session], out: &Outbox) -> NodeSet {
    sessions.iter().filter_map(|it| out.cluster().client(it.client)).collect()
}
