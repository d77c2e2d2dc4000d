//! The server on a member. It takes a request from the client to the leader, through the log, and back.

use super::command::{Error, Outcome, Request};
use super::connection::Connection;
use super::message::{Connect, EXPIRY_XID, Message};
use super::rules::*;
use super::tracker::{Tracked, Tracker};
use super::tree::{Change, Packet, Session, Transaction, Tree, Znode, Zxid};
use super::watches::Event;
use super::{Outbox, negotiated};
use crate::language::{msg, tr};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Operation;
use crate::protocol::fact::facts;
use crate::protocol::inspect::Inspect;
use crate::protocol::service::Payload;
use crate::protocol::time::Micros;
use crate::protocol::value::Value;
use crate::services::contract::{Call, Derived, Text, list, table};

/// The server of ZooKeeper.
#[derive(Clone, Default)]
pub struct Server {
    /// The tree after all delivered transactions.
    pub(super) tree: Tree,
    /// On the leader, the tree after all proposed transactions, while some of them are not yet delivered.
    proposed: Option<Tree>,
    /// The epoch that it leads, if it does.
    pub(super) leads: Option<u64>,
    pub(super) tracker: Tracker,
    pub(super) connections: Vec<Connection>,
    /// On a follower, the sessions that it has heard from since the leader's last PING.
    touched: Vec<Session>,
}

impl Server {
    pub(super) fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox) {
        for session in message.sessions() {
            self.tracker.touch(*session, out);
            if !out.leads() && !self.touched.contains(session) {
                self.touched.push(*session);
            }
        }
        match message {
            Message::Connect(connect) => self.on_connect(from, connect, out),
            Message::Request(packet) => self.on_request(from, packet, out),
            Message::Forward(packet) if out.leads() => self.lead(from, packet, out),
            Message::SyncReply(packet, zxid) => self.on_synced(&packet, zxid, out),
            Message::Revalidate(session, xid) if out.leads() => {
                self.revalidate(from, session, xid, out)
            }
            Message::RevalidateReply(session, xid, timeout) => {
                self.on_validated(session, xid, timeout, out)
            }
            Message::Touch(sessions) if out.leads() => {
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

    fn on_connect(&mut self, client: NodeId, connect: Connect, out: &mut Outbox) {
        let Connect { session, xid, wanted, seen, .. } = connect;
        self.on_client_gone(client);
        let Some(leader) = out.leader else {
            out.cite(&SERVE_WITH_LEADER, facts![clients = client]);
            return out.close(client);
        };
        if seen > self.tree.zxid && out.enforces(&REFUSE_BEHIND) {
            out.cite(&REFUSE_BEHIND, facts![client, seen, zxid = self.tree.zxid]);
            return out.close(client);
        }
        self.connections.push(Connection::new(client, connect));
        if let Some(wanted) = wanted {
            let request = Request::CreateSession(negotiated(wanted, out));
            return self.on_request(client, Packet { session, xid, request }, out);
        }
        if !out.leads() {
            out.cite(&ASK_LEADER, facts![client, leader]);
        }
        self.send(leader, Message::Revalidate(session, xid), out);
    }

    /// On the leader, makes `server` the session's owner, and from then on accepts the session's writes only from that
    /// server.
    fn revalidate(&mut self, server: NodeId, session: Session, xid: u64, out: &mut Outbox) {
        let timeout = self.tracker.get(session).map(|tracked| {
            tracked.owner = Some(server);
            tracked.timeout
        });
        let state = if timeout.is_some() { tr!("open") } else { tr!("closed") };
        out.cite(&REVALIDATE, facts![client = Text(&session.client), state]);
        self.send(server, Message::RevalidateReply(session, xid, timeout), out);
    }

    fn on_validated(
        &mut self,
        session: Session,
        xid: u64,
        timeout: Option<Micros>,
        out: &mut Outbox,
    ) {
        let Some(connection) =
            find(&mut self.connections, session).filter(|it| it.connect.xid == xid)
        else {
            return;
        };
        if let Some(timeout) = timeout {
            return connection.accept(timeout, &self.tree, out);
        }
        let client = connection.client;
        out.cite(&TELL_EXPIRED, facts![client]);
        out.send(client, Message::ConnectReply(None, self.tree.zxid));
        self.on_client_gone(client);
    }

    fn on_request(&mut self, client: NodeId, packet: Packet, out: &mut Outbox) {
        let Some((connection, leader)) =
            find(&mut self.connections, packet.session).zip(out.leader)
        else {
            return;
        };
        if matches!(packet.request, Request::Read { .. } | Request::Ping) {
            return connection.on_read(packet, &self.tree, out);
        }
        connection.queue.push((packet.clone(), None));
        if !out.leads() {
            out.cite(&FORWARD, facts![client, request = Text(&packet.request), leader]);
        }
        self.send(leader, Message::Forward(packet), out);
    }

    /// On the leader, handles a request that `server` received.
    fn lead(&mut self, server: NodeId, packet: Packet, out: &mut Outbox) {
        let client = out.cluster().client(packet.session.client).unwrap_or_default();
        if packet.request == Request::Sync {
            // The leader treats its own client's sync as a read, so only a follower waits for pending proposals.
            let zxid =
                self.proposed.as_ref().filter(|_| server != out.me).unwrap_or(&self.tree).zxid;
            out.cite(&SYNC, facts![client, zxid]);
            return self.send(server, Message::SyncReply(packet, zxid), out);
        }
        out.propose(
            Call { client, number: packet.xid },
            Payload::new((server, packet), String::new(), None),
        );
    }

    fn on_synced(&mut self, sync: &Packet, zxid: Zxid, out: &mut Outbox) {
        let Some(connection) = find(&mut self.connections, sync.session) else { return };
        if let Some((_, waits_for)) = connection.queue.iter_mut().find(|(it, _)| it == sync) {
            *waits_for = Some(zxid);
        }
        connection.answer_reads(&self.tree, out);
    }

    /// Computes the result to append to the log, as if all earlier proposals were committed. This is safe because ZAB
    /// preserves primary order: if an earlier proposal is lost, so is this one.
    pub(super) fn prepare(&mut self, command: &Payload, out: &mut Outbox) -> Option<Operation> {
        let (epoch, (server, packet)) = self.leads.zip(command.open::<(NodeId, Packet)>())?;
        let proposed = self.proposed.get_or_insert_with(|| self.tree.clone());
        let counter = if proposed.zxid.epoch == epoch { proposed.zxid.counter + 1 } else { 1 };
        let (zxid, client) = (Zxid { epoch, counter }, Text(&packet.session.client));
        let owner = self.tracker.get(packet.session).and_then(|it| it.owner);
        let is_of_session = packet.request.ops().is_empty();
        let moved_to = owner.filter(|owner| owner != server && !is_of_session);
        let base = if is_of_session || out.enforces(&PREPARE_ON_PROPOSED) {
            &*proposed
        } else {
            &self.tree
        };
        let transaction = match moved_to {
            Some(_) => Transaction::failed(packet, Error::SessionMoved),
            None => base.work_out(packet, zxid),
        };
        let result = Text(&transaction);
        match moved_to {
            Some(owner) => out.cite(&REFUSE_MOVED, facts![result, zxid, client, owner]),
            None if packet.xid == EXPIRY_XID => out.cite(
                &CLOSE_THROUGH_LOG,
                facts![client, zxid, timeout = base.timeout(packet.session)],
            ),
            None if is_of_session || !out.enforces(&PREPARE_ON_PROPOSED) => {
                out.cite(&PROPOSE_RESULT, facts![result, zxid])
            }
            None => out.cite(&PREPARE_ON_PROPOSED, facts![result, zxid, client, last = base.zxid]),
        }
        proposed.apply(zxid, &transaction.changes);
        self.tracker.follow(proposed, out);
        let text = transaction.to_string();
        Some(Operation::Service(Payload::new(transaction, text, None)))
    }

    /// Applies a transaction and fires the watches. Then the server that received the request replies.
    pub(super) fn apply(&mut self, zxid: Zxid, transaction: &Transaction, out: &mut Outbox) {
        self.tree.apply(zxid, &transaction.changes);
        self.proposed.take_if(|proposed| proposed.zxid <= zxid);
        self.tracker.follow(self.proposed.as_ref().unwrap_or(&self.tree), out);
        for event in transaction.changes.iter().flat_map(Event::of) {
            for connection in &mut self.connections {
                connection.notify(&event, out);
            }
        }
        self.answer(transaction, out);
        for connection in &mut self.connections {
            connection.answer_reads(&self.tree, out);
        }
    }

    fn answer(&mut self, Transaction { packet, changes, outcome }: &Transaction, out: &mut Outbox) {
        let Some(connection) = find(&mut self.connections, packet.session) else { return };
        let client = connection.client;
        let is_closed = matches!(changes.last(), Some(Change::CloseSession(_)));
        let is_asked = connection.queue.first().is_some_and(|(first, _)| first == packet);
        let is_turned_out =
            if is_asked { *outcome == Outcome::Error(Error::SessionMoved) } else { is_closed };
        if is_turned_out {
            out.cite(
                &HANG_UP,
                facts![
                    client,
                    fate = if is_closed { tr!("ended") } else { tr!("moved to another server") }
                ],
            );
            out.close(client);
        } else if is_asked {
            connection.queue.remove(0);
            if let Request::CreateSession(timeout) = packet.request {
                return connection.accept(timeout, &self.tree, out);
            }
            out.cite(&ANSWER, facts![client, answer = Text(outcome)]);
            connection.reply(packet.xid, self.tree.zxid, outcome.clone(), out);
        }
        if is_turned_out || is_closed {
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
                self.lead(out.me, packet, out);
            } else {
                self.proposed = None;
                self.apply(self.tree.zxid, &self.tree.work_out(&packet, self.tree.zxid), out);
            }
        }
        self.tracker.set_timer(out);
    }

    /// Replies to the leader's PING with the sessions that this follower has heard from.
    pub(super) fn on_ping(&mut self, out: &mut Outbox) {
        if let Some(leader) = out.leader.filter(|_| !self.touched.is_empty()) {
            let clients = clients(&self.touched, out);
            out.cite(&TOUCH, facts![leader, clients]);
            out.send(leader, Message::Touch(std::mem::take(&mut self.touched)));
        }
    }

    /// Handles a leader change, which closes all client connections.
    pub(super) fn on_leader(&mut self, epoch: u64, out: &mut Outbox) {
        let clients: NodeSet = self.connections.drain(..).map(|it| it.client).collect();
        if !clients.is_empty() {
            out.cite(&SERVE_WITH_LEADER, facts![clients]);
        }
        clients.iter().for_each(|client| out.close(client));
        (self.leads, self.proposed) = (out.leads().then_some(epoch), None);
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

        let (mut clients, mut watches, mut unanswered) = (NodeSet::EMPTY, Vec::new(), 0);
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
