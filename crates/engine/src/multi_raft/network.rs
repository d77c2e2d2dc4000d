//! Messages to replicas, and the packets in which they cross from store to store.

use super::descriptor::{Descriptor, Epoch, RangeId};
use super::operator::Order;
use super::options::Keepalive;
use super::range::ReplicaId;
use super::record::Recorded;
use super::{MultiRaft, NEVER, StoreId};
use crate::protocol::cluster::NodeId;
use crate::protocol::erased::{AnyMessage, Input};
use crate::protocol::time::Micros;
use crate::protocols::raft::message::RaftMessage;
use crate::protocols::raft::options::CHECK_QUORUM;
use crate::sim::network::{LATENCY, LOSS};
use crate::sim::random::Source;
use std::rc::Rc;

/// The maximum number of a range's messages in flight, in general and while they would wait at a paused store. A full
/// buffer drops new messages.
const IN_FLIGHT_MAX: usize = 1_024;
const WAITING_MAX: usize = 32;

/// A message in flight.
pub(super) struct Envelope {
    pub due: Micros,
    pub to: NodeId,
    pub body: Body,
}

pub(super) enum Body {
    /// A Raft message.
    Raft(Letter),
    /// This follower was woken, and wants heartbeats again.
    Wake(NodeId),
    /// This leader asks whether the receiver can take over.
    PreTransfer(NodeId),
    /// This follower can take over.
    PreTransferReply(NodeId),
    /// From the allocator, for the range at this epoch.
    Order(Box<Order>, Epoch),
}

/// A Raft message, with the metadata that its store adds.
pub(super) struct Letter {
    pub from: NodeId,
    /// The number that the message has when the range is replayed in a lab.
    pub number: u32,
    pub message: AnyMessage,
    /// True for a last heartbeat, and for the reply of a follower that quiesced on one.
    pub is_last: bool,
    pub descriptor: Option<Rc<Descriptor>>,
}

impl Body {
    pub fn sender(&self) -> Option<NodeId> {
        match self {
            Body::Raft(Letter { from, .. })
            | Body::Wake(from)
            | Body::PreTransfer(from)
            | Body::PreTransferReply(from) => Some(*from),
            Body::Order(..) => None,
        }
    }
}

/// A message in flight, as a statement can name it.
pub struct Label {
    /// The message's number, if it is a Raft message.
    pub number: Option<u32>,
    /// The store that sent it, or `None` for the allocator.
    pub from: Option<StoreId>,
    /// The store that it is sent to.
    pub to: StoreId,
    /// The kind of message.
    pub kind: &'static str,
}

/// What can be done to a message in flight.
#[derive(Clone, Copy)]
pub enum Fate {
    /// Deliver the message now.
    Deliver,
    /// Drop the message.
    Drop,
    /// Delay the message by this much.
    Delay(Micros),
}

impl MultiRaft {
    /// The arrival time of a message that is sent now.
    pub(super) fn arrival(&mut self) -> Micros {
        self.now
            + self.streams.length(Source::Latency(0, 0), &self.options.settings.range(&LATENCY))
    }

    /// The arrival time of a packet between stores, or `None` if it is lost. With packing, all messages of an instant
    /// share one packet.
    pub(super) fn packet(&mut self, from: StoreId, to: StoreId) -> Option<Micros> {
        let (left_at, mut due) = self.store(from).last_packets[to.index()].unwrap_or((NEVER, None));
        if left_at != self.now || self.options.keepalive() != Keepalive::Packed {
            self.counts.packets += 1;
            let is_lost =
                self.streams.happens(Source::Loss(0, 0), self.options.settings.share(&LOSS));
            due = (!is_lost).then(|| self.arrival());
            self.stores[from.index()].last_packets[to.index()] = Some((self.now, due));
        }
        due.filter(|_| !self.is_cut(from, to))
    }

    pub(super) fn send(&mut self, id: ReplicaId, to: NodeId, message: AnyMessage) {
        let range = self.range_mut(id.range);
        range.messages += 1;
        let sender = &range.replicas[id.node.index()];
        let letter = Letter {
            from: id.node,
            number: range.messages,
            message,
            is_last: sender.is_asleep,
            descriptor: sender.descriptor.clone(),
        };
        self.post(id, to, Body::Raft(letter));
    }

    pub(super) fn post(&mut self, id: ReplicaId, to: NodeId, body: Body) {
        let (here, there) = (self.replica(id).store, self.range(id.range).store_of(to));
        let room = if self.store(there).is_paused { WAITING_MAX } else { IN_FLIGHT_MAX };
        match self.packet(here, there).filter(|_| self.range(id.range).in_flight.len() < room) {
            Some(due) => self.range_mut(id.range).in_flight.push(Envelope { due, to, body }),
            None if self.is_cut(here, there) => {}
            None => self.lose(id.range, &body),
        }
    }

    fn lose(&mut self, range: RangeId, body: &Body) {
        if let Body::Raft(letter) = body {
            self.record(range, Recorded::Drop(letter.number));
        }
    }

    pub(super) fn arrive(&mut self, range: RangeId, index: usize) {
        let Envelope { to, body, .. } = self.range_mut(range).in_flight.remove(index);
        let id = ReplicaId { range, node: to };
        match (body, self.replica(id).server.is_some()) {
            (Body::Raft(letter), true) => self.receive(id, letter),
            (Body::Raft(letter), false) => self.record(range, Recorded::Deliver(letter.number)),
            (Body::Wake(_), true) => self.wake_with_leader(id),
            (Body::PreTransfer(leader), true) => self.post(id, leader, Body::PreTransferReply(to)),
            (Body::PreTransferReply(follower), true) => self.hand_over(id, follower),
            (Body::Order(order, epoch), true) => self.obey(id, *order, epoch),
            (_, false) => {}
        }
    }

    fn receive(&mut self, id: ReplicaId, letter: Letter) {
        let replica = self.replica(id);
        let is_taken = match letter.message.read() {
            RaftMessage::PreVote { .. } => !self.has_slept_on_leader(id),
            RaftMessage::RequestVote { transfer, .. }
                if !transfer.0 && self.options.settings.is_on(&CHECK_QUORUM) =>
            {
                !self.has_slept_on_leader(id)
            }
            RaftMessage::AppendEntries { .. } if replica.descriptor.is_some() => true,
            RaftMessage::AppendEntries { .. } | RaftMessage::InstallSnapshot(_) => {
                letter.descriptor.as_ref().is_some_and(|it| self.adopt(id, it))
            }
            _ => true,
        };
        self.sleep_or_wake(id, &letter);
        let Letter { from, number, message, .. } = letter;
        match is_taken {
            true => {
                self.step(id, Recorded::Deliver(number), Input::Message { from, letter: message })
            }
            false => self.record(id.range, Recorded::Drop(number)),
        }
        // A late last heartbeat can put a removed replica to sleep, and then no timer would make it ask the allocator.
        if self.replica(id).is_asleep {
            self.remove_if_stale(id);
        }
    }

    /// The messages of a range that are in flight, the oldest first.
    pub fn in_flight(&self, range: RangeId) -> Vec<Label> {
        let range = self.range(range);
        let label = |Envelope { to, body, .. }: &Envelope| {
            let (number, kind) = match body {
                Body::Raft(letter) => (Some(letter.number), letter.message.kind()),
                Body::Wake(_) => (None, "Wake"),
                Body::PreTransfer(_) => (None, "PreTransfer"),
                Body::PreTransferReply(_) => (None, "PreTransferReply"),
                Body::Order(..) => (None, "Order"),
            };
            Label {
                number,
                from: body.sender().map(|it| range.store_of(it)),
                to: range.store_of(*to),
                kind,
            }
        };
        range.in_flight.iter().map(label).collect()
    }

    /// Delivers, drops or delays the messages at these indexes of [`MultiRaft::in_flight`].
    pub fn intervene(
        &mut self,
        range: RangeId,
        indexes: &[usize],
        fate: Fate,
    ) -> Result<(), String> {
        let labels = self.in_flight(range);
        let paused = indexes.iter().map(|it| labels[*it].to).find(|it| self.store(*it).is_paused);
        if let (Fate::Deliver, Some(store)) = (fate, paused) {
            return self.check_running(store);
        }
        for (gone, index) in indexes.iter().enumerate() {
            match fate {
                Fate::Deliver => self.arrive(range, index - gone),
                Fate::Drop => {
                    let lost = self.range_mut(range).in_flight.remove(index - gone);
                    self.lose(range, &lost.body);
                }
                Fate::Delay(by) => self.range_mut(range).in_flight[*index].due += by,
            }
        }
        self.finish();
        Ok(())
    }
}
