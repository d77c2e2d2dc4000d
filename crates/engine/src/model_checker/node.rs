//! One node outside of a world. It takes steps as it would in a world whose disk writes finish instantly.

use super::moves::{Move, request};
use crate::protocol::clock::{Clock, PendingTimer};
use crate::protocol::cluster::NodeId;
use crate::protocol::command::{Command, Operation};
use crate::protocol::erased::{AnyMessage, AnyNode, AnyStable, Input, Step};
use crate::protocol::outbox::{Effect, Proposal, Request, WriteId};
use crate::protocol::snapshot::SavedState;
use crate::protocol::time::Micros;
use crate::sim::world::World;
use crate::state_machine::key_value::KeyValue;
use std::collections::VecDeque;

/// A node with its disk and its timers.
#[derive(Clone)]
pub struct Node {
    pub me: NodeId,
    pub process: Option<Box<dyn AnyNode>>,
    pub disk: AnyStable,
    last_write: WriteId,
    /// A bit for each timer that is set.
    pub timers: u16,
    pub machine: KeyValue,
}

/// What a node does to a peer.
pub enum Act {
    Send(AnyMessage),
    Close,
}

/// A step in progress.
#[derive(Default)]
pub struct Reaction {
    /// The inputs that nodes still have to handle. `None` starts a node.
    pub inputs: VecDeque<(NodeId, Option<Input>)>,
    pub acts: Vec<(NodeId, Act)>,
    /// The writes that were acknowledged to their clients.
    pub answered: Vec<Operation>,
}

impl Node {
    pub fn of(world: &World, me: NodeId) -> Node {
        let host = world.host(me);
        let set = |bits, timer: &Option<PendingTimer>| bits << 1 | u16::from(timer.is_some());
        Node {
            me,
            process: host.process.clone(),
            disk: host.disk.durable.clone(),
            last_write: host.disk.last_write(),
            timers: host.timers.iter().rev().fold(0, set),
            machine: host.machine.clone(),
        }
    }

    /// Begins a move. `heard` is what arrives, if the move is a delivery.
    pub fn begin(&mut self, world: &World, step: Move, heard: Option<Input>) -> Reaction {
        let input = match step {
            Move::Fire(_, timer) => {
                self.timers &= !(1 << timer);
                Some(Input::Timer(usize::from(timer)))
            }
            Move::Ask(_, number) => Some(match request(world, number) {
                (Some(client), operation) => {
                    Input::Request(Request { client, sequence: 1, operation, seen: 0 })
                }
                (None, value) => {
                    Input::Propose(Proposal { value: Command::new(value, None), round: None })
                }
            }),
            Move::Crash(_) => {
                (self.process, self.timers, self.machine) = (None, 0, KeyValue::default());
                return Reaction::default();
            }
            _ => heard,
        };
        Reaction { inputs: [(self.me, input)].into(), ..Reaction::default() }
    }

    /// Takes a whole step that involves no other node. Messages on cut links are lost.
    pub fn take(&mut self, world: &World, step: Move, heard: Option<Input>) -> Reaction {
        let mut reaction = self.begin(world, step, heard);
        while let Some((_, input)) = reaction.inputs.pop_front() {
            self.handle(world, input, &mut reaction);
        }
        let is_cut = |peer: &NodeId| world.links().is_cut(self.me, *peer);
        reaction.acts.retain(|(peer, act)| matches!(act, Act::Close) || !is_cut(peer));
        reaction
    }

    pub fn handle(&mut self, world: &World, input: Option<Input>, reaction: &mut Reaction) {
        let length = Micros(1);
        let set = PendingTimer { due: length, length, longest: length, order: 0, set_in: 0 };
        let timers: [_; u16::BITS as usize] =
            std::array::from_fn(|timer| (self.timers >> timer & 1 == 1).then_some(set));
        let (mut effects, last_write) = (Vec::new(), self.last_write);
        let step = &mut Step {
            me: self.me,
            environment: world.environment(),
            telling: false,
            last_write,
            clock: Clock { timers: &timers, ..Clock::STOPPED },
            time: Micros::ZERO,
            number: 0,
            in_flight: 0,
            code: None,
            effects: &mut effects,
            citations: &mut Vec::new(),
        };
        match (input, &mut self.process) {
            (Some(input), Some(process)) => world.protocol().handle(&mut **process, input, step),
            (Some(_), None) => {}
            (None, process) => *process = Some(world.protocol().restart(self.me, &self.disk, step)),
        }
        effects.into_iter().for_each(|effect| self.apply(effect, reaction));
        if self.last_write != last_write {
            reaction.inputs.push_back((self.me, Some(Input::Synced(self.last_write))));
        }
    }

    fn apply(&mut self, effect: Effect, reaction: &mut Reaction) {
        match effect {
            Effect::Write { write, saved } => (self.last_write, self.disk) = (write, saved),
            Effect::Send { to, letter, .. } => reaction.acts.push((to, Act::Send(letter))),
            Effect::Close(peer) => reaction.acts.push((peer, Act::Close)),
            Effect::SetTimer { timer, .. } => self.timers |= 1 << timer,
            Effect::CancelTimer(timer) => self.timers &= !(1 << timer),
            Effect::Apply { command, answer, sessions, .. } => {
                let is_answered = self.machine.apply(&command, sessions).is_some() && answer;
                reaction.answered.extend(
                    (is_answered && command.call().is_some()).then(|| command.operation().clone()),
                );
            }
            Effect::TakeSnapshot => {
                let state = SavedState { records: self.machine.save(), applied: 0 };
                reaction.inputs.push_front((self.me, Some(Input::Snapshot(state))));
            }
            Effect::Restore(state) => self.machine = KeyValue::restore(&state.records),
            Effect::NoteBroadcast { .. }
            | Effect::NoteOverwrite(_)
            | Effect::Read { .. }
            | Effect::Reply { .. }
            | Effect::HoldCitations { .. }
            | Effect::RefuseAdmin
            | Effect::Exit => {}
        }
    }
}
