//! The messages: between a client and its server, and between a member and its leader.

use super::command::{Answer, Outcome, Request};
use super::kubernetes::api::{Response, Verb};
use super::kubernetes::object::Objects;
use super::store::KeyValue;
use crate::services::contract::{Call, Text, list};
use crate::services::recipe::resource::Write;
use quorarium_engine::protocol;
use quorarium_engine::protocol::card::Card;
use quorarium_engine::protocol::cluster::Cluster;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::service::Payload;
use std::rc::Rc;

/// A message. On a connection it begins with the client's number for the call that it belongs to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// To a member.
    Request(u64, Payload),
    /// From a member. A watch gets a second one when it is cancelled.
    Reply(u64, Answer),
    /// What one revision has changed of the keys of a watch.
    Event(u64, Vec<Rc<KeyValue>>),
    /// A member passes on what needs the leader: Propose, ReadIndex or LeaseRenew.
    Forward(Call, Payload),
    /// The index up to which a member has to apply before it reads.
    ReadIndexReply(Call, u64),
    /// What came of a renewal.
    LeaseRenewReply(Call, Answer),
    /// To an API server.
    ApiRequest(u64, Rc<Verb>),
    /// From an API server.
    ApiReply(u64, Response),
    /// The objects that one revision has changed.
    ApiEvent(u64, Objects),
    /// The watch that this call began is to end.
    Cancel(u64),
    /// To the resource.
    Write(Write),
    /// To a member: its message was rejected, because it has been removed from the cluster.
    Removed,
}

impl protocol::Message for Message {
    const KINDS: &'static [&'static str] = &[
        "Event",
        "Propose",
        "ReadIndex",
        "ReadIndexReply",
        "LeaseRenew",
        "LeaseRenewReply",
        "Cancel",
        "Write",
        "Removed",
    ];

    fn kind(&self) -> &'static str {
        match self {
            Message::Request(..) | Message::ApiRequest(..) => "Request",
            Message::Reply(..) | Message::ApiReply(..) => "Reply",
            Message::Event(..) | Message::ApiEvent(..) => "Event",
            Message::Forward(_, command) => match Request::of(command) {
                Request::KeepAlive(_) => "LeaseRenew",
                request if request.is_read() => "ReadIndex",
                _ => "Propose",
            },
            Message::ReadIndexReply(..) => "ReadIndexReply",
            Message::LeaseRenewReply(..) => "LeaseRenewReply",
            Message::Cancel(_) => "Cancel",
            Message::Write(_) => "Write",
            Message::Removed => "Removed",
        }
    }

    fn is_reply(&self) -> bool {
        matches!(
            self,
            Message::Reply(..)
                | Message::ApiReply(..)
                | Message::ReadIndexReply(..)
                | Message::LeaseRenewReply(..)
        )
    }

    fn epoch(&self) -> Epoch {
        Epoch::default()
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        match self {
            Message::Request(_, command) | Message::Forward(_, command) => {
                see.variable("command", &Text(command))
            }
            Message::Reply(_, answer) | Message::LeaseRenewReply(_, answer) => {
                see.variable("answer", &Text(&answer.outcome.value()));
                see.variable("revision", &answer.revision);
            }
            Message::Event(_, events) => {
                see.variable("events", &Text(&list(&mut events.iter().map(|it| it.event()))))
            }
            Message::ReadIndexReply(_, index) => see.variable("index", index),
            Message::Cancel(_) | Message::Removed => {}
            Message::Write(write) => see.variable("token", &Text(&write.token)),
            Message::ApiRequest(_, verb) => see.variable("request", &Text(verb)),
            Message::ApiReply(_, Err(status)) => see.variable("status", &Text(status)),
            Message::ApiReply(_, Ok(objects)) | Message::ApiEvent(_, objects) => {
                see.variable("objects", &Text(&objects.value()));
                see.variable("resourceVersion", &objects.revision);
            }
        }
    }

    fn summary(&self) -> String {
        match self {
            Message::Request(_, command) | Message::Forward(_, command) => {
                command.brief().to_string()
            }
            Message::Reply(_, answer) | Message::LeaseRenewReply(_, answer) => {
                answer.outcome.to_string()
            }
            Message::Event(_, events) => format!("rev {}", events[0].modified),
            Message::ApiEvent(_, objects) => format!("rev {}", objects.revision),
            Message::ReadIndexReply(_, index) => format!("index {index}"),
            Message::Cancel(_) => "cancel".to_string(),
            Message::Removed => "removed".to_string(),
            Message::Write(write) => format!("write {}", write.token),
            Message::ApiRequest(_, verb) => verb.to_string(),
            Message::ApiReply(_, Ok(_)) => "ok".to_string(),
            Message::ApiReply(_, Err(status)) => status.reason().to_string(),
        }
    }

    fn word(&self) -> String {
        let summary = self.summary();
        match self {
            Message::Reply(
                _,
                Answer { outcome: Outcome::Error(_) | Outcome::Txn(false, _), .. },
            ) => "failed".to_string(),
            _ if summary.len() > 9 => summary.split(' ').next().unwrap_or_default().to_string(),
            _ => summary,
        }
    }

    fn card(&self, _: &Cluster) -> Card {
        let (summary, word) = (self.summary(), self.word());
        match self {
            Message::Request(..) | Message::ApiRequest(..) | Message::Write(_) => {
                Card::new(&summary).or_short(&word)
            }
            Message::Reply(_, answer) | Message::LeaseRenewReply(_, answer) => {
                let has_failed =
                    matches!(answer.outcome, Outcome::Error(_) | Outcome::Txn(false, _));
                Card::reply(!has_failed, &summary).or_short(&word)
            }
            Message::ApiReply(_, response) => Card::reply(response.is_ok(), &summary),
            Message::Removed => Card::reply(false, &summary),
            Message::Cancel(_) => Card::new(self.kind()),
            _ => Card::new(self.kind()).with_note(summary),
        }
    }
}
