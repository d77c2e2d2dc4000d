//! The client library, which ZooKeeper calls the handle. It has one session, uses one server at a time, and keeps requests
//! in order.

use super::command::{Error, Op, Outcome, Read, Request};
use super::message::{Connect, Message, PING_XID};
use super::parse::Command;
use super::rules::*;
use super::tree::{Packet, Session, Zxid, parent_of};
use super::walk::Walk;
use super::watches::{Event, Watches};
use super::{Outbox, SESSION_TIMEOUT, Timer, negotiated};
use crate::protocol::cluster::{ClientId, NodeId};
use crate::protocol::fact::facts;
use crate::protocol::service::Instruction;
use crate::protocol::time::Micros;
use crate::services::contract::Text;

/// The backoff after a server has rejected the client. The Java client waits a random time of up to a second.
const BACK_OFF: Micros = Micros::from_millis(50);

/// What a client knows of its session.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum State {
    Connecting,
    Connected,
    Disconnected,
    Expired,
    Closed,
}

/// The caller that is waiting for a reply.
#[derive(Clone)]
pub enum Caller {
    /// The user, who gave the client a command. A recursive listing takes several requests.
    User(Instruction, Option<Walk>),
    /// The recipe, with its number for the request.
    Recipe(u64),
    /// The work of a controller.
    Work,
    /// The handle itself, which creates a znode that the next request needs.
    Handle,
}

/// What the handle tells the client.
pub enum Notice {
    Answer(Caller, Request, Outcome),
    Event(Event),
    State(State),
}

#[derive(Clone)]
pub struct Handle {
    pub state: State,
    pub session: Session,
    pub timeout: Micros,
    /// The server that it is connected to, or is trying to connect to.
    pub server: NodeId,
    /// The last zxid that it has seen.
    pub seen: Zxid,
    /// When it last heard from its server, on its own clock.
    pub heard_at: Micros,
    pub watches: Watches,
    /// The requests that have not been sent.
    pub outgoing: Vec<(Caller, Command)>,
    /// The requests that have been sent and have no reply yet.
    pub pending: Vec<(Caller, Packet)>,
    xid: u64,
}

impl Handle {
    /// Creates a handle. Its first request opens a session.
    pub fn new(client: ClientId, server: NodeId, out: &Outbox) -> Handle {
        Handle {
            state: State::Closed,
            session: Session { client, number: 0 },
            timeout: Micros::ZERO,
            server,
            seen: Zxid::default(),
            heard_at: Micros::ZERO,
            watches: Watches::default(),
            outgoing: Vec::new(),
            pending: Vec::new(),
            xid: out.fresh_number(),
        }
    }

    /// True if it has a session, as far as it knows.
    pub fn has_session(&self) -> bool {
        matches!(self.state, State::Connected | State::Disconnected)
    }

    /// True unless it has a session or is opening one.
    pub fn is_over(&self) -> bool {
        matches!(self.state, State::Expired | State::Closed)
    }

    /// Queues a request, which is sent as soon as there is a connection.
    pub fn ask(&mut self, caller: Caller, command: Command, out: &mut Outbox) {
        self.outgoing.push((caller, command));
        if self.is_over() {
            (self.state, self.timeout, self.seen) =
                (State::Connecting, out.length(&SESSION_TIMEOUT), Zxid::default());
            self.connect(out);
        }
        self.flush(out);
    }

    /// Sends the queued requests. No request overtakes one that is waiting for a znode to be created.
    fn flush(&mut self, out: &mut Outbox) {
        while self.state == State::Connected
            && !self.outgoing.is_empty()
            && !matches!(self.pending.last(), Some((Caller::Handle, _)))
        {
            let (caller, Command { request, .. }) = match self.outgoing[0].1.needs.take() {
                Some(path) => (Caller::Handle, Read::Exists.of(&path).into()),
                None => self.outgoing.remove(0),
            };
            out.cite(&SEND, facts![request = Text(&request), server = self.server]);
            self.xid += 1;
            let packet = Packet { session: self.session, xid: self.xid, request };
            self.pending.push((caller, packet.clone()));
            self.send(packet, out);
        }
    }

    fn send(&self, packet: Packet, out: &mut Outbox) {
        out.send(self.server, Message::Request(packet));
        out.set_timer(Timer::Ping, self.thirds(1));
    }

    fn thirds(&self, count: u64) -> Micros {
        Micros((self.timeout.0 * count / 3).max(1))
    }

    /// Connects to a server, which has a third of the timeout to reply, as in the Java client with three servers. For a new
    /// session it has the full timeout.
    fn connect(&mut self, out: &mut Outbox) {
        self.xid += 1;
        let (server, is_new) = (self.server, self.state == State::Connecting);
        if is_new {
            self.session.number = self.xid;
            out.cite(&OPEN_SESSION, facts![server]);
        } else {
            out.cite(&RECONNECT, facts![server]);
        }
        let connect = Connect {
            session: self.session,
            xid: self.xid,
            wanted: is_new.then_some(self.timeout),
            seen: self.seen,
            watches: self.watches.clone(),
        };
        out.send(server, Message::Connect(connect));
        out.cancel_timer(Timer::Connect);
        let patience = if is_new { negotiated(self.timeout, out) } else { self.thirds(1) };
        out.set_timer(Timer::Silence, patience);
    }

    pub fn on_message(&mut self, message: Message, out: &mut Outbox) -> Vec<Notice> {
        let notices = match message {
            Message::ConnectReply(None, _) => {
                out.cite(&LEARN_EXPIRED, facts![server = self.server]);
                self.end(State::Expired, out)
            }
            Message::ConnectReply(Some(timeout), zxid) => {
                out.cite(&CONNECTED, facts![server = self.server]);
                if self.state == State::Connecting {
                    self.seen = zxid;
                }
                (self.state, self.timeout) = (State::Connected, timeout);
                out.set_timer(Timer::Ping, self.thirds(1));
                vec![Notice::State(self.state)]
            }
            Message::Reply(PING_XID, ..) => {
                out.cite(&HEAR_PING, facts![server = self.server]);
                Vec::new()
            }
            Message::Reply(xid, zxid, outcome) => self.on_reply(xid, zxid, outcome, out),
            Message::Event(event) if self.watches.fire(&event) => {
                out.cite(&HEAR_EVENT, facts![event = Text(&event)]);
                vec![Notice::Event(event)]
            }
            _ => Vec::new(),
        };
        if self.state == State::Connected {
            self.heard_at = out.now();
            out.set_timer(Timer::Silence, self.thirds(2));
        }
        self.flush(out);
        notices
    }

    fn on_reply(
        &mut self,
        xid: u64,
        zxid: Zxid,
        outcome: Outcome,
        out: &mut Outbox,
    ) -> Vec<Notice> {
        let Some(index) = self.pending.iter().position(|(_, it)| it.xid == xid) else {
            return Vec::new();
        };
        let (caller, Packet { request, .. }) = self.pending.remove(index);
        out.cite(&HEAR, facts![server = self.server, answer = Text(&outcome)]);
        self.seen = self.seen.max(zxid);
        self.watches.set(&request, &outcome);
        if let (Caller::Handle, Request::Read { path, .. }, Outcome::Error(_)) =
            (&caller, &request, &outcome)
        {
            let create = Op::Create {
                path: path.clone(),
                data: "".into(),
                is_ephemeral: false,
                is_sequential: false,
            };
            self.outgoing
                .insert(0, (Caller::Handle, Request::Write(create).needing(parent_of(path))));
        }
        let end = match outcome {
            Outcome::Error(Error::SessionExpired) => Some(State::Expired),
            _ => (request == Request::CloseSession).then_some(State::Closed),
        };
        let mut notices = end.map_or_else(Vec::new, |state| self.end(state, out));
        // The end of the session is reported first, and the failures of later requests last.
        notices.insert(usize::from(end.is_some()), Notice::Answer(caller, request, outcome));
        notices
    }

    /// Ends the session, along with all its watches and requests.
    fn end(&mut self, state: State, out: &mut Outbox) -> Vec<Notice> {
        (self.state, self.watches) = (state, Watches::default());
        out.cancel_timer(Timer::Ping);
        out.cancel_timer(Timer::Silence);
        let sent = self.pending.drain(..).map(|(caller, it)| (caller, it.request));
        let all = sent.chain(self.outgoing.drain(..).map(|(caller, it)| (caller, it.request)));
        let failed = all.map(|(caller, request)| {
            Notice::Answer(caller, request, Outcome::Error(Error::SessionExpired))
        });
        [Notice::State(state)].into_iter().chain(failed).collect()
    }

    pub fn on_timer(&mut self, timer: Timer, out: &mut Outbox) -> Vec<Notice> {
        let server = self.server;
        match timer {
            Timer::Ping => {
                out.cite(&PING, facts![server]);
                self.send(
                    Packet { session: self.session, xid: PING_XID, request: Request::Ping },
                    out,
                );
            }
            Timer::Connect => self.connect(out),
            _ => {
                out.cite(&GIVE_UP, facts![server]);
                out.close(server);
                return self.leave(None, out);
            }
        }
        Vec::new()
    }

    /// Drops the connection, and switches to `to` or to the next server. Requests that were already sent may or may not be
    /// applied.
    pub fn leave(&mut self, to: Option<NodeId>, out: &mut Outbox) -> Vec<Notice> {
        self.server = to.unwrap_or(out.cluster().servers(out.me).after(self.server));
        out.cancel_timer(Timer::Ping);
        out.cancel_timer(Timer::Silence);
        if self.state != State::Connected {
            out.set_timer(Timer::Connect, BACK_OFF);
            return Vec::new();
        }
        self.state = State::Disconnected;
        self.connect(out);
        let mut notices = vec![Notice::State(self.state)];
        for (caller, Packet { request, .. }) in self.pending.drain(..) {
            if let Caller::Handle = caller {
                self.outgoing.insert(0, (caller, request.into()));
            } else {
                out.cite(&CONNECTION_LOSS, facts![request = Text(&request)]);
                notices.push(Notice::Answer(
                    caller,
                    request,
                    Outcome::Error(Error::ConnectionLoss),
                ));
            }
        }
        notices
    }
}
