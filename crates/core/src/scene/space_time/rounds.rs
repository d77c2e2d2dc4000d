//! Sorts messages into columns, as a textbook's diagram does.
//!
//! A timer or a client starts an exchange, and every message that follows from it belongs to that
//! exchange. A message goes into the first column of its phase that lies to the right of its cause.
//! If its link is already taken there, it is a retry, and opens a new column.

use super::{Delivery, MessagePath, QuorumMark, SpaceTime, Wording};
use crate::scene::MessageEnd;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::phases::MessagePhase;
use quorarium_engine::protocol::sort::sort_by_number;
use std::collections::BTreeMap;

/// A timeout joins the column of an earlier one only if at most this many exchanges began since.
const CONCURRENT: usize = 2;

/// The messages of one kind that a node or a client sent in one step, one for each receiver.
pub(crate) struct Broadcast<'w> {
    pub messages: Vec<&'w MessagePath>,
}

/// One round of messages of the same phase.
pub(crate) struct Column<'w> {
    pub phase: MessagePhase,
    /// The position of the column that began its exchange.
    pub exchange: usize,
    /// The position of the column that caused its first message.
    cause: Option<usize>,
    pub broadcasts: Vec<Broadcast<'w>>,
    pub marks: Vec<&'w QuorumMark>,
    /// True if its exchange consists of heartbeats that changed nothing.
    pub is_routine: bool,
}

/// What a message that has arrived did for its receiver's count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// It counted, or nothing was being counted.
    Counted,
    /// It arrived after the quorum.
    Late,
    /// It is a rejection, or the quorum was reached without it.
    Uncounted,
}

impl<'w> Broadcast<'w> {
    /// The message that stands for all. One that is more than a heartbeat says the most, and one
    /// that was lost at once has only its kind.
    pub fn first(&self) -> &'w MessagePath {
        let rank = |it: &&&MessagePath| (it.is_stopped(), it.wording.is_heartbeat);
        self.messages.iter().min_by_key(rank).copied().unwrap_or(self.messages[0])
    }

    fn takes(&self, message: &MessagePath) -> bool {
        let first = self.messages[0];
        let is_copy = |it: &&MessagePath| it.to != message.to || it.summary == message.summary;
        (&first.from, first.kind, first.made_in) == (&message.from, message.kind, message.made_in)
            && self.messages.iter().all(is_copy)
    }
}

impl<'w> Column<'w> {
    pub fn messages(&self) -> impl Iterator<Item = &'w MessagePath> + '_ {
        self.broadcasts.iter().flat_map(|it| it.messages.iter().copied())
    }

    /// The quorum that a message of this column counts toward, once it has been reached.
    pub fn mark_for(&self, message: &MessagePath) -> Option<&'w QuorumMark> {
        self.marks.iter().copied().find(|mark| mark.at == message.to || mark.count.is_observed)
    }

    /// The effect of a message that arrived in a step.
    pub fn effect(&self, message: &MessagePath, arrived_in: u64) -> Effect {
        let mark = self.mark_for(message);
        let is_left_out = |mark: &QuorumMark| match message.from {
            MessageEnd::Node(sender) if !mark.count.is_observed => {
                !mark.count.known.contains(NodeId(sender as u8))
            }
            _ => false,
        };

        match mark {
            Some(mark) if arrived_in > mark.step => Effect::Late,
            _ if message.wording.is_rejection || mark.is_some_and(is_left_out) => Effect::Uncounted,
            _ => Effect::Counted,
        }
    }

    /// True if a broadcast fits in. A sender has one label in a column, and uses each link once.
    fn has_room_for(&self, new: &Broadcast) -> bool {
        let words = |wording: &Wording| (wording.name.clone(), wording.is_rejection);
        let mut own = self.broadcasts.iter().filter(|it| it.first().from == new.first().from);
        own.all(|old| {
            let is_free = |it: &&MessagePath| old.messages.iter().all(|other| other.to != it.to);
            words(&old.first().wording) == words(&new.first().wording)
                && old.first().epoch == new.first().epoch
                && new.messages.iter().all(is_free)
        })
    }
}

/// The columns of the messages that were sent up to a step, in the order in which they began.
pub(crate) fn columns(weave: &SpaceTime, step: u64) -> Vec<Column<'_>> {
    let mut sorter = Sorter { weave, columns: Vec::new(), arrivals: BTreeMap::new() };
    for broadcast in broadcasts(weave, step) {
        sorter.place(broadcast);
    }
    for mark in weave.quorums.iter().filter(|mark| mark.step <= step) {
        sorter.place_mark(mark);
    }

    let mut columns = sorter.columns;
    let is_notable = |at: u64| at <= step && weave.event(at).is_some_and(|it| !it.is_routine);
    let matters = |message: &MessagePath| {
        message.sent_in == 0 || is_notable(message.sent_in) || message.end().is_some_and(is_notable)
    };
    let notable = columns.iter().filter(|it| it.messages().any(matters)).map(|it| it.exchange);
    let notable: Vec<usize> = notable.collect();
    columns.iter_mut().for_each(|it| it.is_routine = !notable.contains(&it.exchange));
    columns
}

/// The broadcasts up to a step, each after its cause.
fn broadcasts(weave: &SpaceTime, step: u64) -> Vec<Broadcast<'_>> {
    let mut messages: Vec<_> = weave.messages.iter().filter(|it| it.sent_in <= step).collect();
    // A request that bypasses the network begins its step, and such a reply ends it.
    let rank = |it: &MessagePath| if it.number == 0 { 2 * u64::from(it.is_reply) } else { 1 };
    sort_by_number(&mut messages, |it| 3 * it.sent_in + rank(it));

    let mut all: Vec<Broadcast> = Vec::new();
    for message in messages {
        let same_step = all.partition_point(|it| it.messages[0].sent_in < message.sent_in);
        match all[same_step..].iter_mut().find(|it| it.takes(message)) {
            Some(broadcast) => broadcast.messages.push(message),
            None => all.push(Broadcast { messages: vec![message] }),
        }
    }
    all
}

struct Sorter<'w> {
    weave: &'w SpaceTime,
    columns: Vec<Column<'w>>,
    /// For each step that delivered a message, the position of that message's column.
    arrivals: BTreeMap<u64, usize>,
}

impl<'w> Sorter<'w> {
    /// The column in which a step happens. An fsync belongs to the step that wrote the data.
    fn column_of(&self, step: u64) -> Option<usize> {
        let written_in = self.weave.event(step).and_then(|it| it.written_in);
        self.arrivals.get(&written_in.unwrap_or(step)).copied()
    }

    fn place(&mut self, broadcast: Broadcast<'w>) {
        let first = broadcast.first();
        let cause = self.column_of(first.made_in);
        let is_heartbeat = match cause.filter(|_| first.is_reply) {
            Some(cause) => self.columns[cause].phase.is_for_heartbeats,
            None => first.wording.is_heartbeat,
        };
        let phase = MessagePhase::of(first.kind, is_heartbeat, self.weave.phases);

        let found = (0..self.columns.len()).find(|at| self.fits(*at, &broadcast, phase, cause));
        let position = found.unwrap_or(self.columns.len());
        if found.is_none() {
            self.columns.push(Column {
                phase,
                exchange: cause.map_or(position, |cause| self.columns[cause].exchange),
                cause,
                broadcasts: Vec::new(),
                marks: Vec::new(),
                is_routine: false,
            });
        }

        // A reply that bypasses the network arrives in the step that another message has caused.
        for message in broadcast.messages.iter().filter(|it| it.number > 0 || !it.is_reply) {
            if let Delivery::Arrived(step) = message.delivery {
                self.arrivals.insert(step, position);
            }
        }
        self.columns[position].broadcasts.push(broadcast);
    }

    fn fits(&self, at: usize, new: &Broadcast, phase: MessagePhase, cause: Option<usize>) -> bool {
        let column = &self.columns[at];
        let first = new.first();
        let belongs = || match cause {
            // The replies to one round of requests share a column, whatever their order is.
            Some(_) if first.is_reply && matches!(first.to, MessageEnd::Node(_)) => {
                column.cause == cause
            }
            Some(cause) => at > cause && column.exchange == self.columns[cause].exchange,
            // Nodes that time out together, such as rival candidates, share an exchange.
            None => {
                let later = self.columns[at + 1..].iter().filter(|it| it.cause.is_none());
                column.cause.is_none()
                    && !self.weave.is_client(&first.from)
                    && column.broadcasts[0].first().epoch == first.epoch
                    && column.messages().all(|it| it.from != first.from)
                    && later.count() <= CONCURRENT
            }
        };
        column.phase == phase && belongs() && column.has_room_for(new)
    }

    /// Puts a mark into the column whose messages were counted. That is not the deciding message's
    /// column if they overtook it, or if an fsync completed the quorum.
    fn place_mark(&mut self, mark: &'w QuorumMark) {
        let Some(own) = self.column_of(mark.step) else { return };
        let exchange = self.columns[own].exchange;
        let counts = |at: &usize| {
            self.columns[*at].exchange == exchange && self.columns[*at].phase.fills(&mark.count)
        };
        let position = (own..self.columns.len()).find(counts);

        let marks = &mut self.columns[position.unwrap_or(own)].marks;
        if marks.iter().all(|it| it.at != mark.at) {
            marks.push(mark);
        }
    }
}

#[cfg(test)]
mod tests;
