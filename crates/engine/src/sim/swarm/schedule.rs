//! A run as a list of lines. Every message is named by its cause, so removing one line does not change the meaning of the
//! others.

use super::trial::Change;
use crate::protocol::cluster::ClientId;
use crate::protocol::digest::Digest;

use crate::sim::action::{Action, Lie};
use crate::sim::event::{Event, EventKind};
use crate::sim::network::{Endpoint, Packet};
use crate::sim::world::{Setup, World};
use std::collections::BTreeMap;
use std::hash::Hasher;

/// Identifies a message by the line that created it, its endpoints, its kind, and its index among otherwise equal messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MessageName {
    made_in: usize,
    from: Endpoint,
    to: Endpoint,
    kind: &'static str,
    nth: u32,
}

/// An action or an event, as a schedule records it.
#[derive(Clone, Debug)]
pub enum RecordedAction {
    /// A message arrived.
    Deliver(MessageName),
    /// A message was lost.
    Lose(MessageName),
    /// A message was duplicated.
    Duplicate(MessageName),
    /// A client sent its last command again.
    AskAgain(ClientId),
    /// Any other action.
    Move(Action),
    /// The event that was due next happened. Only a timed schedule has such lines.
    Advance,
    /// A Byzantine node changed a message.
    Change(MessageName, Box<Lie>),
}

/// A line of a schedule: its number, which is stable when other lines are removed, and its action.
pub type Line = (usize, RecordedAction);

/// The setup of a run, and its lines.
#[derive(Clone, Debug)]
pub struct Schedule {
    /// The setup.
    pub setup: Setup,
    /// The lines, in order, numbered from 1.
    pub lines: Vec<Line>,
}

/// The messages that a world has sent, with their names.
#[derive(Debug, Default)]
struct Names {
    /// The line of each step, from step 1; the set-up before it counts as line 0.
    steps: Vec<usize>,
    /// The names by message number, with `None` for a message that was lost as it was sent.
    messages: Vec<Option<MessageName>>,
    equals: BTreeMap<MessageName, u32>,
}

impl Names {
    /// Names the messages that were sent in a line.
    fn note(&mut self, world: &World, line: usize) {
        self.steps.resize(world.steps() as usize, line);
        let known = self.messages.len() as u64;
        let flight = world.in_flight();
        let new = flight.partition_point(|packet| packet.number <= known);
        for packet in &flight[new..] {
            let made_in = match packet.made_in {
                0 => 0,
                step => self.steps[step as usize - 1],
            };
            let (from, to, kind) = (packet.from, packet.to, packet.body.kind());
            let first = MessageName { made_in, from, to, kind, nth: 0 };
            let equals = self.equals.entry(first).or_default();
            self.messages.resize(packet.number as usize - 1, None);
            self.messages.push(Some(MessageName { nth: *equals, ..first }));
            *equals += 1;
        }
    }

    fn name(&self, number: u64) -> Option<MessageName> {
        *self.messages.get(number as usize - 1)?
    }

    fn number(&self, world: &World, name: &MessageName) -> Option<u64> {
        let is_meant = |packet: &&Packet| self.name(packet.number).as_ref() == Some(name);
        world.in_flight().iter().find(is_meant).map(|packet| packet.number)
    }

    /// The name itself if that message is in flight, or else the newest message of the same kind on the same link.
    fn substitute(&self, world: &World, name: &MessageName) -> MessageName {
        let in_flight = world.in_flight().iter().filter_map(|packet| self.name(packet.number));
        let alike =
            in_flight.filter(|it| (it.from, it.to, it.kind) == (name.from, name.to, name.kind));
        alike.max_by_key(|it| it == name).unwrap_or(*name)
    }
}

/// Records a run while it happens.
pub struct Recorder {
    schedule: Schedule,
    names: Names,
    is_timed: bool,
}

impl Recorder {
    /// A recorder of a world that has just begun.
    pub fn new(setup: Setup, world: &World) -> Self {
        let mut names = Names::default();
        names.note(world, 0);
        Recorder { schedule: Schedule { setup, lines: Vec::new() }, names, is_timed: false }
    }

    /// A recorder that leaves the events to the world's clock. However its schedule is shrunk, timers still fire on time
    /// and no message is held back.
    pub fn timed(setup: Setup, world: &World) -> Self {
        Recorder { is_timed: true, ..Recorder::new(setup, world) }
    }

    /// The number of lines so far.
    pub fn line_count(&self) -> usize {
        self.schedule.lines.len()
    }

    /// The schedule so far.
    pub fn finish(self) -> Schedule {
        self.schedule
    }

    /// Records a change.
    pub fn see(&mut self, world: &World, seen: Change<'_>) {
        let happening = match seen {
            Change::Move(wait @ Action::Wait(_)) if self.is_timed => {
                Some(RecordedAction::Move(wait.clone()))
            }
            Change::Event(_) if self.is_timed => Some(RecordedAction::Advance),
            Change::Move(action) => self.of_move(action),
            Change::Event(event) => self.of_event(world, event),
        };
        let is_copied = matches!(happening, Some(RecordedAction::Duplicate(_)));
        let last_message = self.names.messages.len();
        self.names.note(world, self.schedule.lines.len() + 1);
        match happening {
            Some(RecordedAction::Lose(name))
                if name
                    .from
                    .node()
                    .zip(name.to.node())
                    .is_some_and(|pair| world.is_connection(pair)) =>
            {
                self.note_break(&name);
            }
            happening => happening.into_iter().for_each(|it| self.write(it)),
        }
        if !is_copied && !self.is_timed {
            self.note_copies(world, last_message as u64);
        }
    }

    fn write(&mut self, happening: RecordedAction) {
        let line = self.schedule.lines.len() + 1;
        self.schedule.lines.push((line, happening));
    }

    /// Records that a connection broke when a message on it was lost. Its endpoints do not notice, although they would if
    /// the message were dropped by hand.
    fn note_break(&mut self, lost: &MessageName) {
        if let Some(ends) = lost.from.node().zip(lost.to.node()) {
            self.write(RecordedAction::Move(Action::Cut(vec![ends])));
            self.write(RecordedAction::Move(Action::Heal(vec![ends])));
        }
    }

    /// A message that the network duplicates by itself gets its own line.
    fn note_copies(&mut self, world: &World, after: u64) {
        let flight = world.in_flight();
        let content = |packet: &Packet| {
            let mut digest = Digest::new();
            packet.body.feed(&mut digest);
            (packet.from, packet.to, packet.made_in, digest.finish())
        };
        for pair in flight.windows(2).filter(|pair| pair[0].number > after) {
            let are_equal =
                pair[0].number + 1 == pair[1].number && content(&pair[0]) == content(&pair[1]);
            if let Some(name) = self.names.name(pair[0].number).filter(|_| are_equal) {
                self.write(RecordedAction::Duplicate(name));
            }
        }
    }

    /// The recorded form of an action, or `None` if it affects only the clock, because a schedule has an order instead of
    /// times.
    fn of_move(&self, action: &Action) -> Option<RecordedAction> {
        match action {
            Action::Deliver(number) => self.names.name(*number).map(RecordedAction::Deliver),
            Action::Drop(number) => self.names.name(*number).map(RecordedAction::Lose),
            Action::Duplicate(number) => self.names.name(*number).map(RecordedAction::Duplicate),
            Action::Change(number, lie) => {
                Some(RecordedAction::Change(self.names.name(*number)?, lie.clone()))
            }
            Action::Retry { client, .. } => Some(RecordedAction::AskAgain(*client)),
            Action::Delay(..) | Action::Clock(..) | Action::Wait(_) => None,
            Action::Hold(_) | Action::Release(_) => None,
            other => Some(RecordedAction::Move(other.clone())),
        }
    }

    fn of_event(&self, world: &World, event: &Event) -> Option<RecordedAction> {
        let name = event.message.as_ref().and_then(|message| self.names.name(message.number));
        match event.kind {
            EventKind::Deliver => name.map(RecordedAction::Deliver),
            EventKind::Lose => name.map(RecordedAction::Lose),
            EventKind::Sync => event.node.map(|node| RecordedAction::Move(Action::Sync(node))),
            EventKind::Timer => {
                let protocol = world.protocol();
                let is_it = |index: &usize| Some(protocol.timer(*index).name) == event.timer;
                let index = (0..protocol.timer_count()).find(is_it)?;
                event.node.map(|node| RecordedAction::Move(Action::Fire(node, index)))
            }
            EventKind::Retry if !world.coordinators().is_empty() => {
                let value = world.requested_decision()?.clone();
                let retry = Action::Propose { proposer: event.node?, value, round: None };
                Some(RecordedAction::Move(retry))
            }
            EventKind::Retry => {
                let mut clients = world.clients().iter();
                let asks = clients.find(|(_, client)| client.sent_in == event.step);
                asks.map(|(client, _)| RecordedAction::AskAgain(client))
            }
            _ => None,
        }
    }
}

/// Removes the line that duplicates a message, and uses the original in place of the copy. Returns `None` if the line at
/// `index` is not a duplication.
pub(crate) fn without_copy(lines: &[Line], index: usize) -> Option<Vec<Line>> {
    let (number, RecordedAction::Duplicate(first)) = *lines.get(index)? else { return None };
    let is_copy = |it: &MessageName| {
        let is_later = it.made_in == number || (it.made_in == first.made_in && it.nth > first.nth);
        is_later && (it.from, it.to, it.kind) == (first.from, first.to, first.kind)
    };
    let later = lines[index + 1..].iter().map(|line| match line {
        (number, RecordedAction::Deliver(name)) if is_copy(name) => {
            (*number, RecordedAction::Deliver(first))
        }
        other => other.clone(),
    });
    Some(lines[..index].iter().cloned().chain(later).collect())
}

/// The outcome of a replayed schedule.
pub struct Replay {
    /// The world at its end.
    pub world: World,
    /// The lines that were possible, up to the end.
    pub lines: Vec<Line>,
    /// The same lines as actions, except for [`RecordedAction::Advance`].
    pub acts: Vec<Action>,
}

/// Replays these lines, with nothing between them: no timer fires and no message arrives unless a line says so. Lines
/// that are not possible any more are skipped. Ends early when `is_enough`.
pub fn replay(setup: &Setup, lines: &[Line], is_enough: impl Fn(&World) -> bool) -> Option<Replay> {
    replay_with(setup, lines, &is_enough, false)
}

/// The same. With `substitutes`, a line whose message is gone delivers the newest one of the same kind on the same link.
pub(super) fn replay_with(
    setup: &Setup,
    lines: &[Line],
    is_enough: &dyn Fn(&World) -> bool,
    substitutes: bool,
) -> Option<Replay> {
    let mut world = World::new(setup).ok()?;
    let mut names = Names::default();
    names.note(&world, 0);
    let mut done = Replay { world: world.clone(), lines: Vec::new(), acts: Vec::new() };
    for (number, happening) in lines {
        let happening = match happening {
            RecordedAction::Deliver(name) if substitutes => {
                RecordedAction::Deliver(names.substitute(&world, name))
            }
            other => other.clone(),
        };
        match as_move(&happening, &world, &names) {
            Some(action) if world.perform(&action, false).is_ok() => done.acts.push(action),
            None if matches!(happening, RecordedAction::Advance)
                && world.advance(false).is_some() => {}
            _ => continue,
        }
        names.note(&world, *number);
        done.lines.push((*number, happening));
        if is_enough(&world) {
            break;
        }
    }
    done.world = world;
    Some(done)
}

fn as_move(happening: &RecordedAction, world: &World, names: &Names) -> Option<Action> {
    let number = |name| names.number(world, name);
    Some(match happening {
        RecordedAction::Deliver(name) => Action::Deliver(number(name)?),
        RecordedAction::Lose(name) => Action::Drop(number(name)?),
        RecordedAction::Duplicate(name) => Action::Duplicate(number(name)?),
        RecordedAction::Change(name, lie) => Action::Change(number(name)?, lie.clone()),
        RecordedAction::AskAgain(client) => {
            Action::Retry { client: *client, to: world.retry_target(*client) }
        }
        RecordedAction::Move(Action::Heal(links)) => Action::Heal(
            links.iter().copied().filter(|(a, b)| world.links().is_cut(*a, *b)).collect(),
        ),
        // The clock must not pass an event that is due.
        RecordedAction::Move(Action::Wait(until))
            if *until <= world.now() || world.next_due().is_some_and(|due| due <= *until) =>
        {
            return None;
        }
        RecordedAction::Move(action) => action.clone(),
        RecordedAction::Advance => return None,
    })
}
