//! A client at its server: its requests in their order, and its watches. All of it ends with the connection.

use super::Outbox;
use super::command::{Outcome, Request, brief};
use super::message::{Connect, Message};
use super::rules::*;
use super::tree::{Packet, Tree, Zxid};
use super::watches::{Event, Watches};
use crate::protocol::cluster::NodeId;
use crate::protocol::fact::facts;
use crate::protocol::time::Micros;
use crate::services::contract::Text;

#[derive(Clone)]
pub struct Connection {
    pub client: NodeId,
    /// What it began with.
    pub connect: Connect,
    pub watches: Watches,
    /// The requests that have no answer, each with the zxid that it waits for; none while it waits for the leader.
    pub queue: Vec<(Packet, Option<Zxid>)>,
    /// Events that wait for the next answer, against the rule.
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

    /// The session is open. The watches that the client has brought are set, or fire at once.
    pub fn accept(&mut self, timeout: Micros, tree: &Tree, out: &mut Outbox) {
        let (client, seen) = (self.client, self.connect.seen);
        out.cite(&ACCEPT, facts![client, timeout]);
        out.send(client, Message::ConnectReply(Some(timeout), tree.zxid));
        self.watches = std::mem::take(&mut self.connect.watches);
        if out.enforces(&REWATCH_FROM_LAST) && !self.watches.0.is_empty() {
            out.cite(&REWATCH_FROM_LAST, facts![client, seen]);
            while let Some(event) = self.watches.0.iter().find_map(|it| it.missed(tree, seen)) {
                self.notify(&event, out);
            }
        }
    }

    /// A request that this server answers by itself.
    pub fn on_read(&mut self, packet: Packet, tree: &Tree, out: &mut Outbox) {
        match self.queue.first().filter(|_| out.enforces(&READ_BEHIND_OWN_WRITES)) {
            Some((first, _)) => {
                let (request, earlier) = (Text(&packet.request), Text(&first.request));
                out.cite(&READ_BEHIND_OWN_WRITES, facts![client = self.client, request, earlier]);
                self.queue.push((packet, Some(Zxid::default())));
            }
            None => self.answer_read(&packet, tree, out),
        }
    }

    /// Answers the reads and syncs that have nothing left to wait for.
    pub fn answer_reads(&mut self, tree: &Tree, out: &mut Outbox) {
        while matches!(self.queue.first(), Some((_, Some(zxid))) if *zxid <= tree.zxid) {
            let (packet, _) = self.queue.remove(0);
            self.answer_read(&packet, tree, out);
        }
    }

    fn answer_read(&mut self, packet: &Packet, tree: &Tree, out: &mut Outbox) {
        let (client, zxid, outcome) = (self.client, tree.zxid, tree.read(&packet.request));
        match &packet.request {
            Request::Ping => out.cite(&ANSWER_PING, facts![client]),
            _ => out.cite(&READ_LOCALLY, facts![client, answer = Text(&outcome), zxid]),
        }
        if self.watches.set(&packet.request, &outcome)
            && let Request::Read { path, .. } = &packet.request
        {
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

    /// Sends an event, if the client watches for it.
    pub fn notify(&mut self, event: &Event, out: &mut Outbox) {
        if !self.watches.fire(event) {
            return;
        }
        if out.enforces(&EVENT_BEFORE_DATA) {
            out.cite(&EVENT_BEFORE_DATA, facts![client = self.client, event = Text(event)]);
            out.send(self.client, Message::Event(event.clone()));
        } else {
            self.withheld.push(event.clone());
        }
    }
}
