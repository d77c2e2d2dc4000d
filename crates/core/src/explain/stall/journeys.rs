//! Replays a round, and records how far the exchange with each voter has come.

use super::fate::Fate;
use quorarium_engine::protocol::cluster::NodeId;
use quorarium_engine::protocol::waiting::{Round, RoundPart};
use quorarium_engine::sim::event::{Event, EventKind};
use quorarium_engine::sim::history::{CHECKPOINT_EVERY, History};
use quorarium_engine::sim::network::{Body, Endpoint};
use quorarium_engine::sim::world::World;

/// The ways in which an exchange can stop, from the earliest to the furthest.
const STOPS: [Fate; 6] = [
    Fate::RequestLost,
    Fate::Received,
    Fate::Rejected,
    Fate::CrashedBeforeFsync,
    Fate::ReplyLost,
    Fate::NotCounted,
];

/// A fate, with the step that shows it and the kind of the message that it is about.
#[derive(Clone, Copy, Debug)]
pub(super) struct Evidence {
    pub fate: Fate,
    pub step: Option<u64>,
    pub kind: &'static str,
}

impl Evidence {
    pub fn new(fate: Fate, step: Option<u64>) -> Evidence {
        Evidence { fate, step, kind: "" }
    }
}

/// The exchange between the counting node and one voter.
#[derive(Clone, Copy, Default)]
pub(super) struct Journey {
    /// The first of the attempts that came furthest.
    pub furthest: Option<Evidence>,
    pub counted_in: Option<u64>,
    is_reply_unsent: bool,
}

pub(super) struct Journeys<'r> {
    round: &'r Round,
    /// The step since which the node has been counting.
    pub began: Option<u64>,
    /// The journeys, by the voter's index.
    pub of: Vec<Journey>,
    /// The round's messages in flight, by number.
    flying: Vec<(u64, Leg)>,
    /// The highest number of any message that has been in flight.
    newest: u64,
    /// The number of all messages that were in flight after the previous step.
    were_in_flight: usize,
}

/// A message of the round.
#[derive(Clone, Copy)]
pub(super) struct Leg {
    pub voter: NodeId,
    pub part: RoundPart,
    pub kind: &'static str,
}

impl Leg {
    pub fn of(round: &Round, from: Endpoint, to: Endpoint, body: &Body) -> Option<Leg> {
        let Body::Protocol(message) = body else { return None };
        let (voter, part) = round.part_of(from.node()?, to.node()?, message)?;
        Some(Leg { voter, part, kind: message.kind() })
    }

    /// The round's messages that wait for a node's fsync, each with the step that made it.
    pub fn unsent(world: &World, round: &Round, node: NodeId) -> impl Iterator<Item = (Leg, u64)> {
        let from = Endpoint::Node(node);
        world
            .unsent(node)
            .filter_map(move |(to, body, step)| Some((Leg::of(round, from, to, body)?, step)))
    }
}

impl<'r> Journeys<'r> {
    /// Follows a round up to `world`, which is at a step of the history.
    pub fn replay(history: &History, world: &World, round: &'r Round) -> Journeys<'r> {
        let of = vec![Journey::default(); world.cluster().size()];
        let mut journeys =
            Journeys { round, began: None, of, flying: Vec::new(), newest: 0, were_in_flight: 0 };

        let mut checkpoints = (0..=world.steps() / CHECKPOINT_EVERY).map(|n| n * CHECKPOINT_EVERY);
        let before =
            checkpoints.rfind(|step| journeys.round_in(&history.world_at(*step)).is_none());
        let margin = if round.has_early_messages { CHECKPOINT_EVERY } else { 0 };
        let first = before.unwrap_or(0).saturating_sub(margin) + 1;

        history
            .visit(first, world.steps(), &mut |past, event| journeys.follow(past, event.as_ref()));
        journeys
    }

    fn round_in(&self, world: &World) -> Option<Round> {
        world.rounds(self.round.focus()).into_iter().find(|it| it.is_same_as(self.round))
    }

    fn follow(&mut self, world: &World, event: Option<&Event>) {
        let is_idle = |it: &Event| match self.began {
            Some(_) => it.node != Some(self.round.counter) && !it.by_hand,
            None => !it.changed && !it.by_hand && world.last_notable_step() < it.step,
        };
        if !event.is_some_and(is_idle) {
            self.follow_count(world);
        }

        let sent = self.follow_departures(world);
        if let Some(event) = event {
            self.follow_arrivals(world, event, sent);
            self.follow_disk(world, event);
        }
        self.were_in_flight = world.in_flight().len();
    }

    fn follow_count(&mut self, world: &World) {
        let Some(round) = self.round_in(world) else {
            self.began = None;
            return;
        };
        let is_new = self.began.is_none();
        if is_new && !round.has_early_messages {
            self.of.fill(Journey::default());
        }
        self.began.get_or_insert(world.steps());

        for (node, journey) in world.cluster().nodes().zip(&mut self.of) {
            if round.count.known.contains(node) {
                // A reply can arrive before its round begins.
                let early = journey.furthest.filter(|it| it.fate == Fate::NotCounted && is_new);
                journey
                    .counted_in
                    .get_or_insert(early.and_then(|it| it.step).unwrap_or(world.steps()));
            } else if journey.counted_in.is_some() {
                // The node has started to count again, so the earlier exchange is void.
                *journey = Journey::default();
            }
        }
    }

    /// Returns the number of all messages that the step has put in flight.
    fn follow_departures(&mut self, world: &World) -> usize {
        for (from, to, body, made_in) in world.lost_at_once() {
            if let Some(leg) = Leg::of(self.round, *from, *to, body) {
                self.note_rejection(leg, *made_in);
                self.note_end(leg, false, world.steps());
            }
        }

        let all = world.in_flight();
        let new = &all[all.partition_point(|it| it.number <= self.newest)..];
        for packet in new {
            self.newest = packet.number;
            if let Some(leg) = Leg::of(self.round, packet.from, packet.to, &packet.body) {
                self.note_rejection(leg, packet.made_in);
                self.flying.push((packet.number, leg));
            }
        }
        new.len()
    }

    fn follow_arrivals(&mut self, world: &World, event: &Event, sent: usize) {
        let all = world.in_flight();
        let delivered = event.message.as_ref().filter(|_| event.kind == EventKind::Deliver);
        let delivered = delivered.map(|it| it.number);
        if let Some(at) =
            delivered.and_then(|it| self.flying.binary_search_by_key(&it, |it| it.0).ok())
        {
            let (_, leg) = self.flying.remove(at);
            self.note_end(leg, true, event.step);
        }

        // Thousands of messages can wait for a paused node, so they are searched only after a loss.
        if all.len() + usize::from(delivered.is_some()) < self.were_in_flight + sent {
            let is_lost =
                |it: &mut (u64, Leg)| all.binary_search_by_key(&it.0, |it| it.number).is_err();
            for (_, leg) in Vec::from_iter(self.flying.extract_if(.., is_lost)) {
                self.note_end(leg, false, event.step);
            }
        }
    }

    fn follow_disk(&mut self, world: &World, event: &Event) {
        let Some(node) = event.node else { return };
        let has_stopped = matches!(event.kind, EventKind::Crash | EventKind::Wipe);
        if has_stopped && node == self.round.counter {
            self.of.fill(Journey::default());
        }
        if event.kind == EventKind::Crash && self.of[node.index()].is_reply_unsent {
            self.note(node, Evidence::new(Fate::CrashedBeforeFsync, Some(event.step)));
        }

        self.of[node.index()].is_reply_unsent = false;
        for (leg, made_in) in Leg::unsent(world, self.round, node) {
            self.note_rejection(leg, made_in);
            self.of[node.index()].is_reply_unsent |= leg.part == RoundPart::Reply;
        }
    }

    fn note_rejection(&mut self, Leg { voter, part, kind }: Leg, made_in: u64) {
        if part == RoundPart::Rejection {
            self.note(voter, Evidence { fate: Fate::Rejected, step: Some(made_in), kind });
        }
    }

    fn note_end(&mut self, Leg { voter, part, kind }: Leg, has_arrived: bool, step: u64) {
        let fate = match (part, has_arrived) {
            (RoundPart::Request, false) => Fate::RequestLost,
            (RoundPart::Request, true) => Fate::Received,
            (RoundPart::Reply, false) => Fate::ReplyLost,
            (RoundPart::Reply, true) => Fate::NotCounted,
            _ => return,
        };
        self.note(voter, Evidence { fate, step: Some(step), kind });
    }

    fn note(&mut self, voter: NodeId, evidence: Evidence) {
        let rank = |it: Evidence| STOPS.iter().position(|stop| *stop == it.fate);
        let furthest = &mut self.of[voter.index()].furthest;
        if furthest.and_then(rank) < rank(evidence) {
            *furthest = Some(evidence);
        }
    }
}
