//! The cost of each client command: the messages between nodes, the round trips and the fsyncs until the reply.
//!
//! The cost is derived from the causes of the steps. Every message that the request caused, directly or indirectly, counts
//! toward the command. A timer belongs to no command. If a node holds a command back until another one is acknowledged, the
//! command travels in messages that it did not cause, and those are not counted. Messages that the replying node sends from
//! its reply onward, such as commit notifications, are counted separately because the client does not wait for them. Late
//! replies from slower nodes are counted, because the requests to them had to be sent.

use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::command::CallId;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::event::{Cause, Event, EventKind};
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::linearize::CallRecord;
use quorarium_engine::sim::network::{Body, Endpoint};
use quorarium_engine::sim::world::World;

/// The cost of one command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    /// The command, as text.
    pub command: String,
    /// The step in which the client first sent the command.
    pub asked: u64,
    /// The time of that step.
    pub asked_at: Micros,
    /// The step and time at which the client received the reply, or `None` if it never did.
    pub heard: Option<(u64, Micros)>,
    /// The messages between nodes, by kind, in the order in which the kinds were first sent.
    pub messages: Vec<(&'static str, usize)>,
    /// The messages that the replying node sent from its reply onward, and the messages that those caused.
    pub after: Vec<(&'static str, usize)>,
    /// True if the command traveled in its own messages, so that the reply's chain of causes leads back to the request.
    pub is_alone: bool,
    /// The number of sequential messages between nodes on the path from the request to the reply.
    pub hops: usize,
    /// The number of fsyncs that this path waited for.
    pub waited: usize,
    /// The number of fsyncs that the command caused.
    pub syncs: usize,
}

impl Cost {
    /// The total number of messages between nodes, excluding those in `after`.
    pub fn sent(&self) -> usize {
        self.messages.iter().map(|(_, count)| count).sum()
    }

    /// The total number of messages in `after`.
    pub fn sent_after(&self) -> usize {
        self.after.iter().map(|(_, count)| count).sum()
    }

    /// The number of round trips as text, such as `1` or `1.5`. Two hops make one round trip.
    pub fn round_trips(&self) -> String {
        let half = if self.hops.is_multiple_of(2) { "" } else { ".5" };
        format!("{}{half}", self.hops / 2)
    }

    /// The time that the client waited, or `None` if it never received a reply.
    pub fn latency(&self) -> Option<Micros> {
        self.heard.map(|(_, at)| at - self.asked_at)
    }
}

/// The costs of a branch's commands, in the order in which they were sent.
pub fn costs(history: &History) -> Vec<Cost> {
    let mut ledger = Ledger::default();
    history.visit(1, history.last_step(), &mut |world, event| ledger.take_down(world, event));
    let calls = history.world_at(history.last_step()).clients().calls();
    calls.into_iter().map(|call| ledger.cost(call)).collect()
}

/// A step.
struct Entry {
    kind: EventKind,
    time: Micros,
    node: Option<NodeId>,
    /// The index of the message that arrived in this step.
    message: Option<usize>,
    /// The step that caused this one, or 0 for a user action or the setup.
    cause: u64,
    /// True if an fsync completed on the node in this step.
    synced: bool,
}

/// A message that was sent.
struct Sent {
    number: u64,
    kind: &'static str,
    /// The step that created the message.
    made_in: u64,
    /// The step in which the message was sent, which is later than `made_in` if it waited for an fsync.
    left_in: u64,
    is_between_nodes: bool,
}

/// Whether a command caused a step and, if so, whether before or after the reply.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Owed {
    No,
    BeforeTheAnswer,
    AfterTheAnswer,
}

/// All steps and messages of a branch.
#[derive(Default)]
struct Ledger {
    entries: Vec<Entry>,
    /// In order of number.
    messages: Vec<Sent>,
    syncs: Vec<u64>,
    /// True if clients wait for matching replies from several nodes.
    collects_replies: bool,
}

impl Ledger {
    fn take_down(&mut self, world: &World, event: Option<Event>) {
        let syncs: Vec<u64> =
            world.cluster().nodes().map(|node| world.host(node).disk.synced.0).collect();
        if let Some(event) = event {
            let message = event.message.as_ref().filter(|_| event.kind == EventKind::Deliver);
            let position = |number| self.messages.binary_search_by_key(&number, |sent| sent.number);
            let message = message.and_then(|label| position(label.number).ok());
            let position = event.node.map_or(usize::MAX, NodeId::index);
            let cause = match (message, event.cause) {
                (Some(message), _) => self.messages[message].made_in,
                (None, Cause::Step(step)) => step,
                (None, Cause::You) => 0,
            };
            self.entries.push(Entry {
                kind: event.kind,
                time: event.time,
                node: event.node,
                message,
                cause,
                synced: syncs.get(position) > self.syncs.get(position),
            });
            self.take_down_messages(world, &event);
        } else {
            self.take_down_in_flight(world, 0);
        }
        self.syncs = syncs;
        self.collects_replies = self.collects_replies || is_collecting_replies(world);
    }

    fn take_down_messages(&mut self, world: &World, event: &Event) {
        let known = self.messages.last().map_or(0, |sent| sent.number);
        self.take_down_in_flight(world, event.step);
        for label in event.stopped.iter().filter(|label| label.number > known) {
            let is_between_nodes = are_nodes(label.from, label.to);
            let (number, kind, step) = (label.number, label.kind, event.step);
            let sent = Sent { number, kind, made_in: step, left_in: step, is_between_nodes };
            let position = self.messages.partition_point(|other| other.number < number);
            self.messages.insert(position, sent);
        }
    }

    fn take_down_in_flight(&mut self, world: &World, left_in: u64) {
        let known = self.messages.last().map_or(0, |sent| sent.number);
        for packet in world.in_flight().iter().filter(|packet| packet.number > known) {
            self.messages.push(Sent {
                number: packet.number,
                kind: packet.body.kind(),
                made_in: packet.made_in,
                left_in,
                is_between_nodes: are_nodes(packet.from, packet.to),
            });
        }
    }

    fn entry(&self, step: u64) -> Option<&Entry> {
        self.entries.get(usize::try_from(step.checked_sub(1)?).ok()?)
    }

    fn cost(&self, call: CallRecord) -> Cost {
        let asked = call.invoked;
        let heard = call.answered.map(|(step, _)| step);
        let time = |step| self.entry(step).map_or(Micros::ZERO, |entry| entry.time);
        let mut cost = Cost {
            command: call.operation.to_string(),
            asked,
            asked_at: time(asked),
            heard: heard.map(|step| (step, time(step))),
            messages: Vec::new(),
            after: Vec::new(),
            is_alone: true,
            hops: 0,
            waited: 0,
            syncs: 0,
        };
        self.count_what_follows(asked, heard, &mut cost);
        if let Some(heard) = heard {
            self.count_the_chain(asked, heard, &mut cost);
            if self.collects_replies && cost.is_alone {
                cost.hops = self.longest_chain(asked, self.step_of_reply(heard));
            }
        }
        cost
    }

    /// The step in which a node sent the reply that a client received in step `heard`. The two differ if the reply crossed
    /// the network.
    fn step_of_reply(&self, heard: u64) -> u64 {
        match self.entry(heard) {
            Some(Entry { node: None, message: Some(message), .. }) => {
                self.messages[*message].made_in
            }
            _ => heard,
        }
    }

    /// Walks forward from the request, and counts everything that it caused.
    fn count_what_follows(&self, asked: u64, heard: Option<u64>, cost: &mut Cost) {
        let answer = heard.map(|heard| self.step_of_reply(heard));
        let answerer = answer.and_then(|step| self.entry(step)?.node);
        let first = usize::try_from(asked.max(1) - 1).unwrap_or(usize::MAX);
        let mut owed: Vec<Owed> = Vec::new();
        let owed_in = |owed: &[Owed], step: u64| match step.checked_sub(asked) {
            Some(along) => usize::try_from(along).ok().and_then(|at| owed.get(at).copied()),
            None => None,
        };
        for (step, entry) in (asked..).zip(self.entries.iter().skip(first)) {
            let mut now = match (step == asked, entry.kind) {
                (true, _) => Owed::BeforeTheAnswer,
                (false, EventKind::Timer) => Owed::No,
                (false, _) => owed_in(&owed, entry.cause).unwrap_or(Owed::No),
            };
            if now == Owed::BeforeTheAnswer && entry.synced {
                cost.syncs += 1;
            }
            let is_answered = answer.is_some_and(|answer| step >= answer);
            if now == Owed::BeforeTheAnswer && is_answered && entry.node == answerer {
                now = Owed::AfterTheAnswer;
            }
            owed.push(now);
        }
        for sent in self.messages.iter().filter(|sent| sent.is_between_nodes) {
            match owed_in(&owed, sent.made_in) {
                Some(Owed::BeforeTheAnswer) => count(&mut cost.messages, sent.kind),
                Some(Owed::AfterTheAnswer) => count(&mut cost.after, sent.kind),
                Some(Owed::No) | None => {}
            }
        }
    }

    /// The most hops from the request to any step of the replying node up to its reply. PBFT needs the messages of every
    /// phase, so the last one to arrive may be a slow Prepare, whose own chain is a hop short.
    fn longest_chain(&self, asked: u64, reply: u64) -> usize {
        let replier = self.entry(reply).and_then(|entry| entry.node);
        let (mut hops, mut longest) = (vec![Some(0)], 0);
        for entry in (asked + 1..=reply).filter_map(|step| self.entry(step)) {
            let cause = entry.cause.checked_sub(asked).filter(|_| entry.kind != EventKind::Timer);
            let before = cause.and_then(|along| *hops.get(usize::try_from(along).ok()?)?);
            let is_hop = entry.message.is_some_and(|it| self.messages[it].is_between_nodes);
            let own = before.map(|before| before + usize::from(is_hop));
            longest = own.filter(|_| entry.node == replier).unwrap_or(0).max(longest);
            hops.push(own);
        }
        longest
    }

    /// Walks backward from the reply, and counts the hops and fsyncs on the critical path.
    fn count_the_chain(&self, asked: u64, heard: u64, cost: &mut Cost) {
        let mut step = heard;
        let is_a_sync_of_no_time = |entry: &Entry| entry.synced && entry.kind != EventKind::Sync;
        let is_at_a_node = |entry: &Entry| entry.node.is_some() && is_a_sync_of_no_time(entry);
        cost.waited += usize::from(self.entry(heard).is_some_and(is_at_a_node));
        while step > asked
            && let Some(entry) = self.entry(step)
            && entry.cause >= asked
        {
            match entry.message.map(|message| &self.messages[message]) {
                Some(sent) => {
                    let made = self.entry(sent.made_in);
                    let waited =
                        sent.left_in > sent.made_in || made.is_some_and(is_a_sync_of_no_time);
                    cost.waited += usize::from(waited);
                    cost.hops += usize::from(sent.is_between_nodes);
                }
                None => cost.waited += usize::from(entry.kind == EventKind::Sync),
            }
            step = entry.cause;
        }
        cost.is_alone = step == asked;
    }
}

/// True if a reply is in flight to a client that already has another one, and needs more.
fn is_collecting_replies(world: &World) -> bool {
    world.in_flight().iter().any(|packet| match (&packet.body, packet.to) {
        (&Body::Reply { sequence, .. }, Endpoint::Client(client)) => {
            world.matching_replies(CallId { client, sequence }).is_some()
        }
        _ => false,
    })
}

fn are_nodes(from: Endpoint, to: Endpoint) -> bool {
    from.node().is_some() && to.node().is_some()
}

fn count(counts: &mut Vec<(&'static str, usize)>, kind: &'static str) {
    match counts.iter_mut().find(|(known, _)| *known == kind) {
        Some((_, count)) => *count += 1,
        None => counts.push((kind, 1)),
    }
}
