//! The client library, which ZooKeeper calls the handle. It has one session, uses one server at a time, and keeps requests
//! in order.

use super::command::{Error, Op, Outcome, Path, Read, Request};
use super::message::{Connect, Message, PING_XID};
use super::request_words::Command;
use super::rules::*;
use super::tree::{Packet, Session, Zxid, parent_of};
use super::walk::Walk;
use super::watches::{Event, Watches};
use super::{Outbox, RENEW_SESSION, SESSION_TIMEOUT, Timer, negotiated};
use crate::services::contract::Text;
use quorarium_engine::protocol::cluster::{ClientId, NodeId};
use quorarium_engine::protocol::fact::facts;
use quorarium_engine::protocol::service::Instruction;
use quorarium_engine::protocol::time::Micros;

/// The backoff after a server has rejected the client. The Java client waits a random time of up to a second.
const BACK_OFF: Micros = Micros::from_millis(50);

/// The Java client fails its queued requests with each attempt to connect that fails. We make those attempts more often, so a
/// command gets this long before one of them counts.
const PATIENCE: Micros = Micros::from_millis(1_000);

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
    Reply(Caller, Request, Outcome),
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
    /// Since when a command of the user has been waiting for a connection, on its own clock.
    waits_since: Option<Micros>,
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
            waits_since: None,
            xid: out.fresh_number(),
        }
    }

    /// True if it has a session, as far as it knows.
    pub(crate) fn has_session(&self) -> bool {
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
            if self.state == State::Expired {
                out.cite(&REPLACE_SESSION, facts![]);
            }
            self.state = State::Connecting;
            self.timeout = out.length(&SESSION_TIMEOUT);
            self.seen = Zxid::default();
            self.connect(out);
        }
        self.flush(out);
    }

    /// Like [`Handle::ask`] for a command of the user, which an expired session may reject.
    pub(crate) fn ask_for_user(
        &mut self,
        caller: Caller,
        command: Command,
        out: &mut Outbox,
    ) -> Vec<Notice> {
        if self.state != State::Expired || out.is_on(&RENEW_SESSION) {
            if self.state != State::Connected {
                self.waits_since.get_or_insert(out.now());
            }
            self.ask(caller, command, out);
            return Vec::new();
        }

        let outcome = if command.request == Request::CloseSession {
            out.cite(&LEAVE_EXPIRED, facts![]);
            self.state = State::Closed;
            Outcome::Ok
        } else {
            out.cite(&STAY_EXPIRED, facts![]);
            Outcome::Error(Error::SessionExpired)
        };
        vec![Notice::Reply(caller, command.request, outcome)]
    }

    /// Sends the queued requests in order. It need not wait for replies, because ZooKeeper executes
    /// the requests of one session in the order in which they were sent.
    fn flush(&mut self, out: &mut Outbox) {
        while self.state == State::Connected && !self.outgoing.is_empty() {
            // The library is checking or creating a znode that the next request needs, such as a
            // parent. If that request were sent now, it could fail with NoNode.
            if let Some((Caller::Handle, _)) = self.pending.last() {
                break;
            }

            // A request that needs a znode stays in the queue, and a check for that znode goes
            // first.
            let (_, next) = &mut self.outgoing[0];
            let (caller, Command { request, .. }) = match next.needs.take() {
                Some(path) => (Caller::Handle, Read::Exists.of(&path).into()),
                None => self.outgoing.remove(0),
            };
            out.cite(&SEND, facts![request = Text(&request), server = self.server]);

            // The xid numbers the client's requests, so that each reply can be matched to one.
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

    /// This many thirds of the session timeout.
    fn thirds(&self, count: u64) -> Micros {
        Micros((self.timeout.0 * count / 3).max(1))
    }

    /// Asks a server to open a new session, or to resume the current one.
    fn connect(&mut self, out: &mut Outbox) {
        let server = self.server;
        let is_new = self.state == State::Connecting;
        self.xid += 1;

        // A session outlives its connection. Resuming it keeps the client's ephemeral znodes, and
        // with them its locks, which a new session would not own.
        if is_new {
            self.session.number = self.xid;
            out.cite(&OPEN_SESSION, facts![server]);
        } else {
            out.cite(&RECONNECT, facts![server]);
        }

        // Only a new session requests a timeout. `seen` lets a server that is behind reject the
        // client. The watches are sent because only the previous server knew them.
        let connect = Connect {
            session: self.session,
            xid: self.xid,
            wanted: is_new.then_some(self.timeout),
            seen: self.seen,
            watches: self.watches.clone(),
        };
        out.send(server, Message::Connect(connect));
        out.cancel_timer(Timer::Connect);

        // An existing session may expire while the client waits, so a server gets only a third of
        // the timeout to reply, as in the Java client with three servers.
        let timeout = if is_new { negotiated(self.timeout, out) } else { self.thirds(1) };
        out.set_timer(Timer::Silence, timeout);
    }

    /// Handles a message from the client's server, and returns what the application should learn.
    pub fn on_message(&mut self, message: Message, out: &mut Outbox) -> Vec<Notice> {
        let notices = match message {
            Message::ConnectReply(timeout, zxid) => self.on_connect_reply(timeout, zxid, out),
            Message::Reply(PING_XID, ..) => {
                // The reply to a ping has no result. It only restarts the timer below.
                out.cite(&HEAR_PING, facts![server = self.server]);
                Vec::new()
            }
            Message::Reply(xid, zxid, outcome) => self.on_reply(xid, zxid, outcome, out),
            Message::Event(event) => self.on_event(event, out),
            _ => Vec::new(),
        };

        // Any message shows that the server is alive. After two thirds of the session timeout
        // without one, the client gives up, which leaves a third to find another server.
        if self.state == State::Connected {
            self.heard_at = out.now();
            out.set_timer(Timer::Silence, self.thirds(2));
        }

        // Queued requests may have been waiting for this connection or this reply.
        self.flush(out);
        notices
    }

    /// Handles a server's reply to Connect, which has a timeout only if the session is open.
    fn on_connect_reply(
        &mut self,
        timeout: Option<Micros>,
        zxid: Zxid,
        out: &mut Outbox,
    ) -> Vec<Notice> {
        self.waits_since = None;

        // The leader expired the session while the client was away, and had no way to tell it. The
        // session's ephemeral znodes are gone, and its watches and requests end with it.
        let Some(timeout) = timeout else {
            out.cite(&LEARN_EXPIRED, facts![server = self.server]);
            return self.end(State::Expired, out);
        };
        out.cite(&CONNECTED, facts![server = self.server]);

        // A new session starts at the server's zxid, so it never moves to a server that is too far
        // behind to know the session.
        if self.state == State::Connecting {
            self.seen = zxid;
        }

        // The server decides the timeout, and pings keep the session alive while the client is
        // idle.
        self.state = State::Connected;
        self.timeout = timeout;
        out.set_timer(Timer::Ping, self.thirds(1));
        vec![Notice::State(self.state)]
    }

    /// Passes a watch event to the application. The event names only the znode and the kind of
    /// change, so the application has to read the znode to learn its data.
    fn on_event(&mut self, event: Event, out: &mut Outbox) -> Vec<Notice> {
        // The client keeps its own list of watches, to send when it reconnects. Firing a watch
        // removes it from that list, and an event that matches no watch is ignored.
        if !self.watches.fire(&event) {
            return Vec::new();
        }

        out.cite(&HEAR_EVENT, facts![event = Text(&event)]);
        vec![Notice::Event(event)]
    }

    /// Handles the reply to the request with this xid. `zxid` is the server's last zxid.
    fn on_reply(
        &mut self,
        xid: u64,
        zxid: Zxid,
        outcome: Outcome,
        out: &mut Outbox,
    ) -> Vec<Notice> {
        // A request that is no longer pending has already been reported as failed.
        let Some(index) = self.pending.iter().position(|(_, it)| it.xid == xid) else {
            return Vec::new();
        };
        let (caller, Packet { request, .. }) = self.pending.remove(index);
        out.cite(&HEAR, facts![server = self.server, answer = Text(&outcome)]);

        // The client sends this zxid and its watches when it reconnects. A server that is behind
        // the zxid rejects the client, so its reads never go back in time.
        self.seen = self.seen.max(zxid);
        self.watches.set(&request, &outcome);

        // The library was checking for a znode that the next request needs, such as a parent. It
        // takes any error to mean that the znode is missing, and creates the znode first, so that
        // the request does not fail with NoNode.
        if let (Caller::Handle, Request::Read { path, .. }, Outcome::Error(_)) =
            (&caller, &request, &outcome)
        {
            self.create_first(path);
        }

        // The session is over if it has expired or the client has closed it. Its watches and
        // remaining requests then end with it. After any other reply, the session continues.
        let end = match outcome {
            Outcome::Error(Error::SessionExpired) => Some(State::Expired),
            _ => (request == Request::CloseSession).then_some(State::Closed),
        };
        let reply = Notice::Reply(caller, request, outcome);
        let Some(state) = end else { return vec![reply] };

        // The end of the session is reported first, and the failures of later requests last.
        let mut notices = self.end(state, out);
        notices.insert(1, reply);
        notices
    }

    /// Puts the creation of an empty persistent znode at the front of the queue.
    fn create_first(&mut self, path: &Path) {
        let create = Op::Create {
            path: path.clone(),
            data: "".into(),
            is_ephemeral: false,
            is_sequential: false,
        };
        self.outgoing.insert(0, (Caller::Handle, Request::Write(create).needing(parent_of(path))));
    }

    /// Ends the session, along with all its watches and requests.
    fn end(&mut self, state: State, out: &mut Outbox) -> Vec<Notice> {
        self.state = state;
        self.watches = Watches::default();
        out.cancel_timer(Timer::Ping);
        out.cancel_timer(Timer::Silence);
        let sent = self.pending.drain(..).map(|(caller, it)| (caller, it.request));
        let all = sent.chain(self.outgoing.drain(..).map(|(caller, it)| (caller, it.request)));
        let failed = all.map(|(caller, request)| {
            Notice::Reply(caller, request, Outcome::Error(Error::SessionExpired))
        });
        [Notice::State(state)].into_iter().chain(failed).collect()
    }

    /// Handles one of the client library's timers.
    pub fn on_timer(&mut self, timer: Timer, out: &mut Outbox) -> Vec<Notice> {
        let server = self.server;

        match timer {
            // The client has sent nothing for a third of its session timeout. Without pings, the
            // leader could not tell an idle client from a crashed one, and would expire it.
            Timer::Ping => {
                out.cite(&PING, facts![server]);
                let ping = Packet { session: self.session, xid: PING_XID, request: Request::Ping };
                self.send(ping, out);
                Vec::new()
            }

            // The backoff after a failed attempt to connect is over.
            Timer::Connect => {
                self.connect(out);
                Vec::new()
            }

            // The server has been silent for too long, and may be paused or partitioned. The client
            // must try another one before the leader expires its session.
            _ => {
                out.cite(&GIVE_UP, facts![server]);
                out.close(server);
                self.disconnect(None, out)
            }
        }
    }

    /// Drops the connection, and switches to `to` or else to the next server.
    pub fn disconnect(&mut self, to: Option<NodeId>, out: &mut Outbox) -> Vec<Notice> {
        self.server = to.unwrap_or(out.cluster().servers(out.me).after(self.server));
        out.cancel_timer(Timer::Ping);
        out.cancel_timer(Timer::Silence);

        // An attempt to connect has failed. The client backs off, because all servers may be
        // rejecting clients, as they do during an election.
        if self.state != State::Connected {
            out.set_timer(Timer::Connect, BACK_OFF);
            return self.fail_commands(out);
        }

        // The session may still be open, so the client tries to resume it at once.
        self.state = State::Disconnected;
        self.connect(out);

        let mut notices = vec![Notice::State(self.state)];
        for (caller, Packet { request, .. }) in self.pending.drain(..) {
            // The library's own requests only make sure that a znode exists, so they can be
            // retried.
            if let Caller::Handle = caller {
                self.outgoing.insert(0, (caller, request.into()));
                continue;
            }

            // Either the request or only its reply may have been lost. A retry could apply a write
            // twice, so the application gets an error and must decide for itself.
            out.cite(&CONNECTION_LOSS, facts![request = Text(&request)]);
            notices.push(Notice::Reply(caller, request, Outcome::Error(Error::ConnectionLoss)));
        }
        notices
    }

    /// Fails the user's queued commands once they have waited too long, or they would take effect
    /// whenever a quorum returns. A recipe would only retry, so its requests stay in the queue.
    fn fail_commands(&mut self, out: &mut Outbox) -> Vec<Notice> {
        let mut notices = Vec::new();
        if self.waits_since.take_if(|since| *since + PATIENCE <= out.now()).is_none() {
            return notices;
        }

        let is_users = |(caller, _): &mut (Caller, Command)| matches!(caller, Caller::User(..));
        for (caller, Command { request, .. }) in self.outgoing.extract_if(.., is_users) {
            out.cite(&FAIL_UNSENT, facts![request = Text(&request)]);
            notices.push(Notice::Reply(caller, request, Outcome::Error(Error::ConnectionLoss)));
        }
        notices
    }
}
