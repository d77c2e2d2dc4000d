//! The messages: between a client and its server, between a follower and its leader, and to the resource.

use super::command::{Outcome, Request};
use super::tree::{Packet, Session, Zxid};
use super::watches::{Event, Watches};
use crate::services::contract::{Text, list};
use crate::services::recipe::resource::Write;
use quorarium_engine::protocol;
use quorarium_engine::protocol::card::Card;
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::time::Micros;

/// The number of every ping, which no other request has.
pub const PING_XID: u64 = u64::MAX;
/// The number of a closeSession that the leader itself asks for.
pub const EXPIRY_XID: u64 = 0;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Connect(Connect),
    /// The timeout of the session, or none if it has expired; and the server's last zxid.
    ConnectReply(Option<Micros>, Zxid),
    Request(Packet),
    /// With the number of the request, and the server's last zxid.
    Reply(u64, Zxid, Outcome),
    Event(Event),
    /// A follower passes on a write or a sync.
    Forward(Packet),
    /// The zxid that this sync waits for. A real leader sends no zxid, but delays the reply until it has sent that COMMIT.
    SyncReply(Packet, Zxid),
    /// A follower asks whether a session that has come to it is open. The number is that of the Connect.
    Revalidate(Session, u64),
    RevalidateReply(Session, u64, Option<Micros>),
    /// The sessions that a follower has heard since the last PING.
    Touch(Vec<Session>),
    /// To the resource.
    Write(Write),
}

/// The first message on a connection.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Connect {
    pub session: Session,
    pub xid: u64,
    /// For a new session: the timeout that the client would like.
    pub wanted: Option<Micros>,
    /// The last zxid that the client has seen.
    pub seen: Zxid,
    pub watches: Watches,
}

impl Message {
    /// The sessions of which it is a sign of life.
    pub fn sessions(&self) -> &[Session] {
        match self {
            Message::Connect(Connect { session, .. })
            | Message::Request(Packet { session, .. })
            | Message::Forward(Packet { session, .. })
            | Message::Revalidate(session, _) => std::slice::from_ref(session),
            Message::Touch(sessions) => sessions,
            _ => &[],
        }
    }

    /// True if it only keeps sessions alive.
    pub(crate) fn is_upkeep(&self) -> bool {
        matches!(
            self,
            Message::Request(Packet { xid: PING_XID, .. })
                | Message::Reply(PING_XID, ..)
                | Message::Touch(_)
        )
    }
}

impl protocol::Message for Message {
    const KINDS: &'static [&'static str] = &[
        "Connect",
        "ConnectReply",
        "Ping",
        "PingReply",
        "Event",
        "Forward",
        "SyncReply",
        "Revalidate",
        "RevalidateReply",
        "Touch",
        "Write",
    ];

    fn kind(&self) -> &'static str {
        match self {
            Message::Connect(_) => "Connect",
            Message::ConnectReply(..) => "ConnectReply",
            Message::Request(Packet { request: Request::Ping, .. }) => "Ping",
            Message::Reply(PING_XID, ..) => "PingReply",
            Message::Request(_) => "Request",
            Message::Reply(..) => "Reply",
            Message::Event(_) => "Event",
            Message::Forward(_) => "Forward",
            Message::SyncReply(..) => "SyncReply",
            Message::Revalidate(..) => "Revalidate",
            Message::RevalidateReply(..) => "RevalidateReply",
            Message::Touch(_) => "Touch",
            Message::Write(_) => "Write",
        }
    }

    fn is_reply(&self) -> bool {
        matches!(
            self,
            Message::ConnectReply(..)
                | Message::Reply(..)
                | Message::SyncReply(..)
                | Message::RevalidateReply(..)
        )
    }

    fn epoch(&self) -> Epoch {
        Epoch::default()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        match self {
            Message::Connect(Connect { seen, watches, .. }) => {
                see.variable("lastZxidSeen", seen);
                see.variable(
                    "watches",
                    &Text(&list(&mut watches.0.iter().map(|it| it.to_string()))),
                );
            }
            Message::ConnectReply(timeout, _) | Message::RevalidateReply(_, _, timeout) => {
                see.variable("timeout", timeout)
            }
            Message::Request(packet) | Message::Forward(packet) => {
                see.variable("request", &Text(&packet.request))
            }
            Message::Reply(_, zxid, outcome) => {
                see.variable("answer", &Text(&outcome.value()));
                see.variable("zxid", zxid);
            }
            Message::Event(event) => {
                see.variable("type", &event.word());
                see.variable("path", &event.1);
            }
            Message::SyncReply(_, zxid) => see.variable("zxid", zxid),
            Message::Revalidate(..) | Message::Touch(_) => {
                see.variable("sessions", &self.summary())
            }
            Message::Write(write) => see.variable("token", &Text(&write.token)),
        }
    }

    fn summary(&self) -> String {
        match self {
            Message::Connect(_) => "connect".to_string(),
            Message::ConnectReply(timeout, _) | Message::RevalidateReply(_, _, timeout) => {
                if timeout.is_some() { "connected" } else { "expired" }.to_string()
            }
            Message::Request(packet) | Message::Forward(packet) => packet.request.to_string(),
            Message::Reply(_, _, outcome) => outcome.to_string(),
            Message::Event(event) => event.word().to_string(),
            Message::SyncReply(_, zxid) => zxid.to_string(),
            Message::Revalidate(..) | Message::Touch(_) => {
                self.sessions().iter().map(|it| it.client.to_string()).collect::<Vec<_>>().join(" ")
            }
            Message::Write(write) => format!("write {}", write.token),
        }
    }

    fn word(&self) -> String {
        let summary = self.summary();
        match self {
            _ if self.is_upkeep() => String::new(),
            _ if summary.len() <= 11 => summary,
            Message::Reply(_, _, Outcome::Data(_)) => "data".to_string(),
            Message::Reply(_, _, Outcome::Exists(_)) => "exists".to_string(),
            Message::Reply(_, _, Outcome::Error(_)) => "failed".to_string(),
            _ => summary.split(' ').next().unwrap_or_default().to_string(),
        }
    }

    fn card(&self, _: &Cluster) -> Card {
        let (summary, word) = (self.summary(), self.word());
        match self {
            _ if self.is_upkeep() => Card::heartbeat(self.is_reply()),
            Message::Connect(_) | Message::Request(_) | Message::Write(_) => {
                Card::new(&summary).or_short(&word)
            }
            Message::ConnectReply(timeout, _) | Message::RevalidateReply(_, _, timeout) => {
                Card::reply(timeout.is_some(), &summary)
            }
            Message::Reply(_, _, outcome) => {
                Card::reply(!matches!(outcome, Outcome::Error(_)), &summary).or_short(&word)
            }
            _ => Card::new(self.kind()).with_note(summary),
        }
    }
}
