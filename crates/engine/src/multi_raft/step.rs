//! The steps of a replica's server, and their effects. Effects are applied in the same order as in a world, so that a
//! lab gives messages the same numbers and draws the same timeouts.

use super::descriptor::{Change, Pairs, RangeId};
use super::options::Keepalive;
use super::range::{Due, Replica, ReplicaId, TIMERS};
use super::record::Recorded;
use super::{MultiRaft, NEVER, StoreId, store_name};
use crate::protocol::clock::{Clock, PendingTimer};
use crate::protocol::cluster::ClientId;
use crate::protocol::command::{Command, Operation, Reply};
use crate::protocol::erased::{AnyProtocol, Input, Step};
use crate::protocol::fact::Citation;
use crate::protocol::outbox::{Effect, Request, When};
use crate::protocol::snapshot::SavedState;
use crate::protocol::time::Micros;
use crate::protocols::raft::node::RaftTimer;
use crate::sim::random::Source;
use crate::state_machine::key_value::KeyValue;
use std::collections::VecDeque;
use std::mem::take;
use std::ops::RangeInclusive;

/// An entry that a replica has applied to its map.
pub struct Applied {
    pub index: u64,
    pub command: Command,
    pub reply: Option<Reply>,
    /// What a split took out of the map.
    pub split_off: Pairs,
}

/// The lists that one step fills; empty between steps.
#[derive(Default)]
pub struct Scratch {
    effects: Vec<Effect>,
    citations: Vec<Citation>,
    inputs: VecDeque<Input>,
    applied: Vec<Applied>,
}

impl MultiRaft {
    pub(super) fn run_range(&mut self, range: RangeId) {
        self.range_mut(range).due = NEVER;
        match self.range(range).next(&self.stores) {
            Some((_, Due::Message(index))) => self.arrive(range, index),
            Some((_, Due::Timer(node, timer))) => self.fire(ReplicaId { range, node }, timer),
            None => {}
        }
    }

    fn fire(&mut self, id: ReplicaId, timer: usize) {
        if self.remove_if_stale(id) {
            return;
        }
        if timer == RaftTimer::Heartbeat as usize {
            self.sleep_if_quiet(id);
        }
        self.replica_mut(id).timers[timer] = NEVER;
        self.step(id, Recorded::Fire(id.node, timer as u8), Input::Timer(timer));
    }

    /// Fires a timer of a store's replica in one range, or in all where it is set.
    pub fn timeout(
        &mut self,
        range: Option<RangeId>,
        store: StoreId,
        name: &str,
    ) -> Result<(), String> {
        self.check_running(store)?;
        let timer = (0..TIMERS)
            .find(|it| self.raft.timer(*it).name == name)
            .ok_or("unknown timer: use election or heartbeat")?;
        let mut replicas = self.store(store).holders();
        replicas.retain(|id| {
            range.is_none_or(|it| it == id.range) && self.replica(*id).timers[timer] != NEVER
        });
        if replicas.is_empty() {
            return Err(format!(
                "no matching replica on {} has its {name} timer set: leaders have a heartbeat timer, and followers have an election timer",
                store_name(store)
            ));
        }
        for id in replicas {
            self.wake(id);
            self.fire(id, timer);
        }
        self.finish();
        Ok(())
    }

    /// A leader appends a command, for the call with this number.
    pub(super) fn propose(&mut self, id: ReplicaId, operation: Operation, sequence: u64) {
        let line = format!("request {operation} to {}", self.name(id));
        self.step(
            id,
            line.into(),
            Input::Request(Request { client: ClientId(1), sequence, operation, seen: 0 }),
        );
    }

    /// The input that makes a replica replace its log with a snapshot of its map.
    pub(super) fn snapshot(&self, id: ReplicaId) -> Input {
        Input::Snapshot(SavedState { records: self.replica(id).map.save(), applied: 0 })
    }

    /// Starts a server from its disk.
    pub(super) fn start(&mut self, id: ReplicaId) {
        self.with_server(id, |raft, replica, step| {
            replica.server = Some(raft.start(id.node, &replica.disk.durable, step))
        });
        self.run_inputs(id);
    }

    /// Stops a server. Its disk keeps what was synced.
    pub(super) fn stop(&mut self, id: ReplicaId) {
        let replica = self.replica_mut(id);
        if replica.server.take().is_none() {
            return;
        }
        replica.disk.crash();
        replica.unsent.clear();
        (replica.timers, replica.map) = ([NEVER; TIMERS], KeyValue::default());
        self.record(id.range, Recorded::Crash(id.node));
        self.check_raft(id);
    }

    /// A server handles an input.
    pub(super) fn step(&mut self, id: ReplicaId, recorded: Recorded, input: Input) {
        self.accept(id, recorded, input);
        self.run_inputs(id);
    }

    fn accept(&mut self, id: ReplicaId, recorded: Recorded, input: Input) {
        // Real stores check the quorum within the tick that also drives heartbeats, so the check is no step of its own.
        let is_check = matches!(input, Input::Timer(it) if it == RaftTimer::CheckQuorum as usize);
        self.counts.steps += u64::from(!is_check);
        self.record(id.range, recorded);
        self.scratch.inputs.push_back(input);
    }

    fn run_inputs(&mut self, id: ReplicaId) {
        while let Some(input) = self.scratch.inputs.pop_front() {
            self.with_server(id, |raft, replica, step| {
                if let Some(server) = &mut replica.server {
                    raft.handle(&mut **server, input, step);
                }
            });
        }
        self.check_raft(id);
        self.report_leader(id);
        for entry in take(&mut self.scratch.applied) {
            self.apply(id, entry);
        }
    }

    fn with_server(
        &mut self,
        id: ReplicaId,
        act: impl FnOnce(&dyn AnyProtocol, &mut Replica, &mut Step),
    ) {
        self.touch(id.range);
        let (mut effects, mut citations) =
            (take(&mut self.scratch.effects), take(&mut self.scratch.citations));
        let range = &mut self.ranges[id.range.index()];
        let replica = &mut range.replicas[id.node.index()];
        let timers = replica.timers.map(|due| {
            (due != NEVER).then_some(PendingTimer {
                due,
                length: Micros::ZERO,
                longest: Micros::ZERO,
                order: 0,
                set_in: 0,
            })
        });
        let mut step = Step {
            me: id.node,
            environment: &self.placements[range.placement].0,
            telling: false,
            last_write: replica.disk.last_write(),
            clock: Clock { now: self.now, rate: 1000, timers: &timers },
            time: self.now,
            number: self.counts.steps,
            in_flight: 0,
            code: None,
            effects: &mut effects,
            citations: &mut citations,
        };
        act(self.raft, replica, &mut step);
        citations.drain(..).for_each(|citation| self.cite(citation.rule));
        self.write(id, &effects);
        effects.drain(..).for_each(|effect| self.carry_out(id, effect));
        (self.scratch.effects, self.scratch.citations) = (effects, citations);
    }

    /// Handles the writes first, because a message waits for all writes of its step. The last write includes the earlier
    /// ones.
    fn write(&mut self, id: ReplicaId, effects: &[Effect]) {
        let Some(Effect::Write { write, saved }) =
            effects.iter().rfind(|it| matches!(it, Effect::Write { .. }))
        else {
            return;
        };
        let (now, takes_time) = (self.now, self.options.disk() > Micros::ZERO);
        let replica = self.replica_mut(id);
        replica.active_at = now;
        replica.disk.write(*write, saved.clone(), 0);
        replica.disk.begin(now, NEVER, 0);
        if takes_time {
            return self.await_sync(id);
        }
        replica.disk.complete();
        self.scratch.inputs.push_back(Input::Synced(*write));
    }

    /// Marks a replica's oldest writes as durable, and sends the messages that waited for them.
    pub(super) fn complete_write(&mut self, id: ReplicaId) {
        let now = self.now;
        let replica = self.replica_mut(id);
        let Some(write) = replica.disk.complete() else { return };
        replica.disk.begin(now, NEVER, 0);
        let ready: Vec<_> = replica.unsent.extract_if(.., |(after, ..)| *after <= write).collect();
        self.accept(id, Recorded::Sync(id.node), Input::Synced(write));
        ready.into_iter().for_each(|(_, to, message)| self.send(id, to, message));
        self.run_inputs(id);
    }

    fn carry_out(&mut self, id: ReplicaId, effect: Effect) {
        let replica = self.replica_mut(id);
        match effect {
            Effect::Send { to, letter, when: When::AfterWrite } if !replica.disk.is_synced() => {
                replica.unsent.push((replica.disk.last_write(), to, letter))
            }
            Effect::Send { to, letter, .. } => self.send(id, to, letter),
            Effect::SetTimer { timer, after } => self.set_timer(id, timer, &after),
            Effect::CancelTimer(timer) => replica.timers[timer] = NEVER,
            Effect::Apply { origin, command, .. } => {
                let split_off = match Change::of(command.operation()) {
                    Some(Change::Split(key)) => replica.pairs_from(&key),
                    _ => Pairs::new(),
                };
                let reply = replica.map.apply(&command, false);
                self.scratch.applied.push(Applied {
                    index: origin.counter,
                    command,
                    reply,
                    split_off,
                });
            }
            Effect::TakeSnapshot => self.scratch.inputs.push_front(self.snapshot(id)),
            Effect::Restore(state) => replica.map = KeyValue::restore(&state.records),
            // Only leaders get requests, reads go through the log, and the allocator retries rejected orders.
            Effect::Write { .. }
            | Effect::NoteBroadcast { .. }
            | Effect::NoteOverwrite(_)
            | Effect::Read { .. }
            | Effect::Reply { .. }
            | Effect::Close(_)
            | Effect::HoldCitations { .. }
            | Effect::RefuseAdmin
            | Effect::Exit => {}
        }
    }

    fn set_timer(&mut self, id: ReplicaId, timer: usize, after: &RangeInclusive<Micros>) {
        let length =
            self.range_mut(id.range).streams.length(Source::Timer(id.node.0.into()), after);
        // Buffered random numbers would take a sixth of a range's memory.
        self.range_mut(id.range).streams.shrink();
        let is_packed =
            timer == RaftTimer::Heartbeat as usize && self.options.keepalive() == Keepalive::Packed;
        let due = if is_packed {
            Micros((self.now.0 + 1).next_multiple_of(length.0))
        } else {
            self.now + length
        };
        let replica = self.replica_mut(id);
        replica.timers[timer] = due;
        if timer == RaftTimer::Election as usize {
            replica.election_timeout = length;
        }
    }
}
