//! A client at its server: its requests in their order, and its watches. All of it ends with the connection.

use super::Outbox;
use super::command::{Outcome, Request, brief};
use super::message::{Connect, Message};
use super::rules::*;
use super::tree::{Packet, Tree, Zxid};
use super::watches::{Event, Watches};
use crate::services::contract::Text;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::time::Micros;

#[derive(Clone)]
pub struct Connection {
    pub client: NodeId,
    /// What it began with.
    pub connect: Connect,
    pub watches: Watches,
    /// The requests that have no reply, each with the zxid that it waits for; none while it waits
    /// for the leader.
    pub queue: Vec<(Packet, Option<Zxid>)>,
    /// Events that wait for the next reply, if the rule is off.
    withheld: Vec<Event>,
}

impl Connection {
    pub fn new(client: NodeId, connect: Connect) -> Connection {
        Connection {
            client,
            connect,
            watches: Watches::default(),
            queue: Vec::new(),
            withheld: Vec::new(),
        }
    }

    /// Completes a client's connection, once its session has been created or found to be open.
    pub fn accept(&mut self, timeout: Micros, tree: &Tree, out: &mut Outbox) {
        let client = self.client;

        // The server may have changed the requested timeout to keep it between 2 and 20 ticks. The
        // client needs the actual value, to ping often enough and to notice a silent server.
        out.cite(&ACCEPT, facts![client, timeout]);
        out.send(client, Message::ConnectReply(Some(timeout), tree.zxid));

        // Watches are not replicated, so a client that reconnects brings its own.
        self.watches = std::mem::take(&mut self.connect.watches);

        // A watched znode may have changed after the last zxid that the client has seen. That watch
        // fires now, or the client would keep waiting for a change that has already happened.
        if out.enforces(&REWATCH_FROM_LAST) && !self.watches.0.is_empty() {
            let seen = self.connect.seen;
            out.cite(&REWATCH_FROM_LAST, facts![client, seen]);
            while let Some(event) = self.watches.0.iter().find_map(|it| it.missed(tree, seen)) {
                self.notify(&event, out);
            }
        }
    }

    /// Handles a read or a ping, which this server serves without the leader. `own_write` is
    /// the session's last pending proposal with its zxid, which only the leader knows.
    pub(crate) fn on_read(
        &mut self,
        packet: Packet,
        own_write: Option<(Packet, Zxid)>,
        tree: &Tree,
        out: &mut Outbox,
    ) {
        // ZooKeeper queues requests by session, so a read also waits for a write that came over an
        // earlier connection. A ping returns no data, and has no reason to wait for that write.
        let (write, zxid) = own_write.filter(|_| packet.request != Request::Ping).unzip();
        let queued = self.queue.first().map(|(earlier, _)| earlier);

        // A client can send a read without waiting for the reply to its earlier write or sync. A
        // local read is faster, so it would overtake that request and miss the client's own write.
        if let Some(earlier) = queued.or(write.as_ref())
            && out.enforces(&READ_BEHIND_OWN_WRITES)
        {
            let request = Text(&packet.request);
            let earlier = Text(&earlier.request);
            out.cite(&READ_BEHIND_OWN_WRITES, facts![client = self.client, request, earlier]);

            // Without such a write, the read waits only for the requests ahead of it in the queue.
            self.queue.push((packet, Some(zxid.unwrap_or_default())));
            return;
        }

        self.serve_read(&packet, tree, out);
    }

    /// Serves the reads and syncs that have nothing left to wait for.
    pub(crate) fn serve_reads(&mut self, tree: &Tree, out: &mut Outbox) {
        while matches!(self.queue.first(), Some((_, Some(zxid))) if *zxid <= tree.zxid) {
            let (packet, _) = self.queue.remove(0);
            self.serve_read(&packet, tree, out);
        }
    }

    /// Serves a read, a ping or a completed sync from this server's own tree.
    fn serve_read(&mut self, packet: &Packet, tree: &Tree, out: &mut Outbox) {
        let client = self.client;
        let zxid = tree.zxid;

        // No other server is contacted. That makes a read fast, but the tree may lack writes that
        // the leader has already committed.
        let outcome = tree.read(&packet.request);
        if let Request::Ping = packet.request {
            // A ping reads nothing. Its arrival has kept the session alive, and the reply shows the
            // client that its server is still there.
            out.cite(&ANSWER_PING, facts![client]);
        } else {
            out.cite(&READ_LOCALLY, facts![client, answer = Text(&outcome), zxid]);
        }

        // If the read asks for a watch, it is set in the same step, so no change can fall between
        // the two. The watch belongs to this connection, and no other server knows of it.
        let is_new_watch = self.watches.set(&packet.request, &outcome);
        if is_new_watch && let Request::Read { path, .. } = &packet.request {
            out.cite(&WATCH, facts![client, node = Text(&brief(path))]);
        }

        self.reply(packet.xid, zxid, outcome, out);
    }

    pub fn reply(&mut self, xid: u64, zxid: Zxid, outcome: Outcome, out: &mut Outbox) {
        out.send(self.client, Message::Reply(xid, zxid, outcome));
        for event in self.withheld.drain(..) {
            out.send(self.client, Message::Event(event));
        }
    }

    /// Sends a watch event for a change that this server has applied, if the client watches for it.
    pub fn notify(&mut self, event: &Event, out: &mut Outbox) {
        // Firing a watch removes it, so each watch produces only one event.
        if !self.watches.fire(event) {
            return;
        }

        // The connection is FIFO, so an event that is sent now arrives before any reply that shows
        // the change. With the rule off, the event follows the next reply, and the client can read
        // new data while it still believes that nothing has changed.
        if out.enforces(&EVENT_BEFORE_DATA) {
            out.cite(&EVENT_BEFORE_DATA, facts![client = self.client, event = Text(event)]);
            out.send(self.client, Message::Event(event.clone()));
        } else {
            self.withheld.push(event.clone());
        }
    }
}
