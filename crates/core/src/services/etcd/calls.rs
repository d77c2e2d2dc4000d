//! A program's pending calls and watches, and the server that it currently uses.
//!
//! Every call ends with a reply. If the connection is lost or the call times out, this module generates the reply.

use super::command::Error;
use super::kubernetes::api::{Status, Verb};
use super::message::Message;
use super::rules::{GIVE_UP, RECONNECT};
use super::{Outbox, Timer};
use quorarium_engine::protocol::LinkState;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::service::Payload;
use quorarium_engine::protocol::time::Micros;
use std::rc::Rc;

/// The shortest wait before a retry, and how often it is doubled.
const BACK_OFF: Micros = Micros::from_millis(25);
const DOUBLINGS: u32 = 5;

#[derive(Clone)]
pub struct Calls {
    /// The server that the next call goes to.
    pub server: NodeId,
    open: Vec<Open>,
    last: u64,
    /// Servers to which it has no connection.
    lost: NodeSet,
    /// The number of retries since the last success.
    retries: u32,
}

#[derive(Clone, Copy)]
struct Open {
    number: u64,
    server: NodeId,
    /// The deadline, or `None` for an established watch.
    deadline: Option<Micros>,
}

impl Calls {
    /// Programs of the same kind start at different servers.
    pub fn new(out: &Outbox) -> Calls {
        let servers = out.cluster().servers(out.me);
        let kind = out.cluster().running(out.cluster().program(out.me));
        let index = kind.iter().filter(|other| *other < out.me).count();
        let server = servers.iter().nth(index % servers.len()).unwrap_or_default();
        Calls {
            server,
            open: Vec::new(),
            last: out.fresh_number(),
            lost: NodeSet::EMPTY,
            retries: 0,
        }
    }

    /// Sends a request to an etcd member, and returns the number of the call.
    pub(crate) fn ask_etcd(&mut self, command: Payload, timeout: Micros, out: &mut Outbox) -> u64 {
        out.send(self.server, Message::Request(self.last + 1, command));
        self.open(timeout, out)
    }

    /// Sends a request to an API server, and returns the number of the call.
    pub(crate) fn ask_api(&mut self, verb: Verb, timeout: Micros, out: &mut Outbox) -> u64 {
        out.send(self.server, Message::ApiRequest(self.last + 1, Rc::new(verb)));
        self.open(timeout, out)
    }

    fn open(&mut self, timeout: Micros, out: &mut Outbox) -> u64 {
        self.last += 1;
        self.open.push(Open {
            number: self.last,
            server: self.server,
            deadline: Some(out.now() + timeout),
        });
        self.set_timer(out);
        self.last
    }

    /// Handles a reply, which ends the call unless it is a watch that `goes_on`.
    pub(crate) fn on_reply(&mut self, number: u64, goes_on: bool, out: &mut Outbox) {
        let Some(index) = self.open.iter().position(|call| call.number == number) else { return };
        if goes_on {
            self.open[index].deadline = None;
            self.retries = 0;
        } else {
            self.open.remove(index);
        }
        self.set_timer(out);
    }

    /// Ends one watch.
    pub fn cancel(&mut self, number: u64, out: &mut Outbox) {
        if let Some(call) = self.open.iter().find(|call| call.number == number) {
            out.send(call.server, Message::Cancel(number));
            self.on_reply(number, false, out);
        }
    }

    /// Handles the deadline of a call. Returns an error for each call that fails as a result.
    pub(crate) fn on_deadline(&mut self, out: &mut Outbox) -> Vec<Message> {
        // The call with the earliest deadline is the one that has timed out.
        let Some(Open { server, .. }) = self.most_urgent() else { return Vec::new() };

        // A server that is paused or partitioned does not break the connection, so silence is the
        // only sign. The client fails every call to that server, and switches to the next one.
        out.cite(&GIVE_UP, facts![server]);
        out.close(server);
        self.fail(server, Error::DeadlineExceeded, out)
    }

    /// Handles a connection that has come up or broken. Returns an error for each call that fails
    /// as a result.
    pub fn on_link(&mut self, server: NodeId, state: LinkState, out: &mut Outbox) -> Vec<Message> {
        // The server is reachable again, so later calls may use it.
        if state == LinkState::Up {
            self.lost.remove(server);
            return Vec::new();
        }

        // No reply can arrive on a broken connection, so its calls fail at once, and the client
        // switches to the next server. A write that fails in this way may still be applied.
        let errors = self.fail(server, Error::ConnectionLost, out);
        if !errors.is_empty() {
            out.cite(&RECONNECT, facts![server]);
        }
        errors
    }

    fn fail(&mut self, server: NodeId, error: Error, out: &Outbox) -> Vec<Message> {
        self.lost.insert(server);
        if self.server == server {
            self.move_on(out);
        }
        let reply = |call: &Open| match out.cluster().program(server) {
            None => Message::Reply(call.number, error.into()),
            Some(_) => Message::ApiReply(call.number, Err(Status::Unanswered(error))),
        };
        self.open.iter().filter(|call| call.server == server).map(reply).collect()
    }

    /// Switches to the next server, preferring one that is connected.
    pub(crate) fn move_on(&mut self, out: &Outbox) {
        let all = out.cluster().servers(out.me);
        let connected = all - self.lost;
        self.server = if connected.is_empty() { all } else { connected }.after(self.server);
    }

    /// True unless it knows that it has no connection to its server.
    pub fn is_connected(&self) -> bool {
        !self.lost.contains(self.server)
    }

    /// Sets the timer for a retry, with exponential backoff.
    pub(crate) fn back_off(&mut self, timer: Timer, out: &mut Outbox) {
        out.keep_timer(timer, Micros(BACK_OFF.0 << self.retries));
        self.retries = DOUBLINGS.min(self.retries + 1);
    }

    fn most_urgent(&self) -> Option<Open> {
        self.open.iter().filter(|it| it.deadline.is_some()).min_by_key(|it| it.deadline).copied()
    }

    fn set_timer(&self, out: &mut Outbox) {
        out.wake_at(Timer::Request, self.most_urgent().and_then(|call| call.deadline));
    }
}

/// Removes and returns the data that a program has stored for a call.
pub fn take<T>(noted: &mut Vec<(u64, T)>, number: u64) -> Option<T> {
    let index = noted.iter().position(|(known, _)| *known == number)?;
    Some(noted.remove(index).1)
}
