//! The parts of states, each stored once and numbered: nodes, messages and ghost variables. A node's reaction to an
//! input is computed only once.
//!
//! Symmetry reduction needs the digest of every part under every renaming of the nodes. Protocols cannot rename their
//! state, so each part is stored with its **twins**, which the renamed nodes computed from the renamed inputs.

use super::footprint::{Footprint, Viewer};
use super::table::{Table, key};
use super::{Move, request};
use crate::machine::key_value::KeyValue;
use crate::protocol::clock::{Clock, PendingTimer};
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::{Command, Operation, Origin};
use crate::protocol::digest::Digest;
use crate::protocol::erased::{AnyGhost, AnyMessage, AnyNode, AnyStable, Input, Step, Witness};
use crate::protocol::outbox::{Effect, Environment, Proposal, Request, WriteId};
use crate::protocol::snapshot::SavedState;
use crate::protocol::theory::Theory;
use crate::protocol::time::Micros;
use crate::sim::network::{Body, Endpoint};
use crate::sim::swarm::{Failure, LEADER_COMPLETENESS, answered_writes, lacks};
use crate::sim::world::World;
use crate::sim::world::state::content;
use std::cell::Cell;
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

/// The maximum number of renamings, which is that of three nodes.
pub const RENAMINGS: usize = 6;

/// The digest of a part under each renaming. Where there are fewer, they are repeated.
pub type Digests = [u64; RENAMINGS];

/// The memory of a twin, roughly.
const TWIN_BYTES: usize = 700;

/// A node with its disk and its timers.
#[derive(Clone)]
struct Node {
    me: NodeId,
    process: Option<Box<dyn AnyNode>>,
    disk: AnyStable,
    last_write: WriteId,
    /// A bit for each timer that is set.
    timers: u16,
    machine: KeyValue,
}

pub struct Local {
    twins: Vec<Node>,
    pub digests: Digests,
    pub is_up: bool,
    pub leads: bool,
    pub timers: u16,
    /// The digest of what the watch reads of this node.
    pub view: u64,
}

pub struct Letter {
    twins: Vec<(NodeId, NodeId, AnyMessage)>,
    pub digests: Digests,
    pub from: NodeId,
    pub to: NodeId,
    pub is_reply: bool,
}

pub struct Memory {
    twins: Vec<AnyGhost>,
    /// The writes that were acknowledged to their clients, if the search needs them.
    answered: Vec<Operation>,
    pub digests: Digests,
    /// The digest of the chosen value, if the watch reads it.
    pub view: u64,
}

/// A node's reaction to an input.
pub struct Transition {
    pub step: Move,
    before: u32,
    pub after: u32,
    heard: Option<u32>,
    pub sent: Vec<u32>,
    answered: Vec<Operation>,
}

/// What one twin did in a step.
#[derive(Default)]
struct Output {
    sent: Vec<(NodeId, AnyMessage)>,
    answered: Vec<Operation>,
}

/// The effect of a transition on the ghost variables: their next value, and the index from 1 of the failure that it
/// causes.
#[derive(Clone, Copy, Default)]
pub struct Verdict {
    pub memory: u32,
    pub failure: u8,
    /// True if the verdict depends on other nodes too, and is cached under a key that includes all of them.
    is_shared: bool,
}

pub struct Parts {
    world: World,
    environment: Environment,
    theory: Theory,
    /// Each failure, and the index of the invariant that it violates.
    failures: Vec<(Failure, usize)>,
    footprint: Option<Footprint>,
    /// For each renaming, the new name of each node. The first renaming is the identity.
    pub renamings: Vec<Vec<NodeId>>,
    pub locals: Vec<Local>,
    pub letters: Vec<Letter>,
    pub memories: Vec<Memory>,
    pub transitions: Vec<Transition>,
    /// The numbers of the parts by their digests, and those of the transitions by node and input.
    numbers: Table<u32>,
    known: Table<u32>,
    verdicts: Table<Verdict>,
}

fn digests<T>(twins: &[T], digest: impl Fn(&T) -> u64) -> Digests {
    let all: Vec<u64> = twins.iter().map(digest).collect();
    std::array::from_fn(|index| all[index % all.len()])
}

/// The number of a part, which is added if it is new.
fn number<T>(numbers: &mut Table<u32>, list: &mut Vec<T>, digest: u64, part: T) -> u32 {
    numbers.get(digest).unwrap_or_else(|| {
        numbers.put(digest, list.len() as u32);
        list.push(part);
        list.len() as u32 - 1
    })
}

/// The renamings for symmetry reduction. Only nodes in their initial state are known to be interchangeable, and at most the
/// first three are renamed.
fn renamings(world: &World, theory: &Theory) -> Vec<Vec<NodeId>> {
    let is_new = |node: NodeId| {
        let digest = |disk: &AnyStable| {
            let mut digest = Digest::new();
            disk.feed(&mut digest);
            digest.finish()
        };
        digest(&world.host(node).disk.durable)
            == digest(&world.protocol().empty_disk(node, world.cluster()))
    };
    let is_fresh = world.steps() == 0 && world.cluster().nodes().all(is_new);
    let alike: Vec<NodeId> =
        (theory.interchangeable)(world.cluster()).iter().filter(|_| is_fresh).take(3).collect();
    let orders: &[[usize; 3]] = &[[0, 1, 2], [1, 0, 2], [0, 2, 1], [2, 0, 1], [1, 2, 0], [2, 1, 0]];
    let renamed = |order: &[usize; 3], node| {
        alike.iter().position(|it| *it == node).map_or(node, |at| alike[order[at]])
    };
    let orders = &orders[..[1, 1, 2, 6][alike.len()]];
    orders
        .iter()
        .map(|order| world.cluster().nodes().map(|node| renamed(order, node)).collect())
        .collect()
}

impl Parts {
    /// The parts of a world, and their numbers: its memory, its nodes, and its messages.
    pub fn new(
        world: &World,
        theory: Theory,
        failures: &[Failure],
        is_symmetric: bool,
        footprint: Option<&Footprint>,
    ) -> (Parts, u32, Vec<u32>, Vec<u32>) {
        let invariants = world.protocol().invariants();
        let index = |failure: &Failure| {
            let name = if *failure == Failure::LostWrite {
                LEADER_COMPLETENESS
            } else {
                failure.theorem()
            };
            Some((*failure, invariants.iter().position(|it| it.name == name)?))
        };
        let mut parts = Parts {
            world: world.clone(),
            environment: Environment {
                cluster: world.cluster().clone(),
                settings: world.settings().clone(),
                rules_off: world.rules_off().to_vec(),
            },
            theory,
            failures: failures.iter().filter_map(index).collect(),
            footprint: footprint.cloned(),
            renamings: renamings(world, &theory)
                .into_iter()
                .take(if is_symmetric { RENAMINGS } else { 1 })
                .collect(),
            locals: Vec::new(),
            letters: Vec::new(),
            memories: Vec::new(),
            transitions: Vec::new(),
            numbers: Table::default(),
            known: Table::default(),
            verdicts: Table::default(),
        };
        let node = |me: NodeId| {
            let host = world.host(me);
            let timers = host
                .timers
                .iter()
                .rev()
                .fold(0, |bits, timer| bits << 1 | u16::from(timer.is_some()));
            Node {
                me,
                process: host.process.clone(),
                disk: host.disk.durable.clone(),
                last_write: host.disk.last_write(),
                timers,
                machine: host.machine.clone(),
            }
        };
        let renamings = parts.renamings.clone();
        let nodes = world
            .cluster()
            .nodes()
            .map(|me| parts.local(renamings.iter().map(|names| node(names[me.index()])).collect()))
            .collect();
        let letters = world.in_flight().iter().filter_map(|packet| {
            match (packet.from.node(), packet.to.node(), &packet.body) {
                (Some(from), Some(to), Body::Protocol(message)) => {
                    Some(parts.letter(vec![(from, to, message.clone()); renamings.len()]))
                }
                _ => None,
            }
        });
        let letters = letters.collect();
        let answered = if parts.counts_answers() { answered_writes(world) } else { Vec::new() };
        let memory = parts.memory(vec![world.ghost().clone(); renamings.len()], answered);
        (parts, memory, nodes, letters)
    }

    fn counts_answers(&self) -> bool {
        self.failures.iter().any(|(failure, _)| *failure == Failure::LostWrite)
    }

    /// False if nothing that the search looks for depends on the ghost variables, which then need not tell states apart.
    pub fn needs_ghost(&self) -> bool {
        !self.failures.is_empty() || self.footprint.as_ref().is_none_or(|it| it.reads("chosen"))
    }

    pub fn failure(&self, verdict: Verdict) -> Option<Failure> {
        Some(self.failures[usize::from(verdict.failure).checked_sub(1)?].0)
    }

    pub fn bytes(&self) -> usize {
        let twins = (self.locals.len() + self.memories.len() + self.letters.len() / 4)
            * self.renamings.len();
        twins * TWIN_BYTES
            + self.transitions.len() * 128
            + self.numbers.bytes()
            + self.known.bytes()
            + self.verdicts.bytes()
    }

    fn node_digest(&self, node: &Node) -> u64 {
        let mut digest = Digest::new();
        (node.me, node.process.as_deref().map(self.theory.process), node.timers, &node.machine)
            .hash(&mut digest);
        node.disk.feed(&mut digest);
        digest.finish()
    }

    fn view(&self, node: &Node) -> u64 {
        let Some(footprint) = &self.footprint else { return 0 };
        let mut viewer = Viewer { footprint, cluster: self.world.cluster(), digest: Digest::new() };
        match &node.process {
            Some(process) => {
                process.inspect_stable(&mut viewer);
                process.inspect(&mut viewer);
            }
            None => node.disk.inspect(&mut viewer),
        }
        let status = node.process.as_ref().map(|process| process.status());
        let role = status.filter(|_| footprint.reads("role")).map(|it| it.role);
        let led = status.filter(|it| it.leads && footprint.reads("leader")).map(|it| it.epoch);
        let machine = footprint.reads("state").then_some(&node.machine);
        (node.me, status.is_some(), role, led, machine).hash(&mut viewer.digest);
        viewer.digest.finish()
    }

    fn local(&mut self, twins: Vec<Node>) -> u32 {
        let (digests, process) =
            (digests(&twins, |it| self.node_digest(it)), twins[0].process.as_deref());
        let (is_up, leads, timers) =
            (process.is_some(), process.is_some_and(|it| it.status().leads), twins[0].timers);
        let view = if self.numbers.get(digests[0]).is_none() { self.view(&twins[0]) } else { 0 };
        number(
            &mut self.numbers,
            &mut self.locals,
            digests[0],
            Local { twins, digests, is_up, leads, timers, view },
        )
    }

    fn letter(&mut self, twins: Vec<(NodeId, NodeId, AnyMessage)>) -> u32 {
        let digests = digests(&twins, |(from, to, it)| {
            content(Endpoint::Node(*from), Endpoint::Node(*to), &Body::Protocol(it.clone()))
        });
        let (from, to, is_reply) = (twins[0].0, twins[0].1, twins[0].2.is_reply());
        number(
            &mut self.numbers,
            &mut self.letters,
            digests[0],
            Letter { twins, digests, from, to, is_reply },
        )
    }

    fn memory_digest(&self, ghost: &AnyGhost, answered: &[Operation]) -> u64 {
        Digest::of(&("memory", (self.theory.past)(ghost), answered))
    }

    fn memory(&mut self, twins: Vec<AnyGhost>, answered: Vec<Operation>) -> u32 {
        let digests = digests(&twins, |ghost| self.memory_digest(ghost, &answered));
        let is_read = self.footprint.as_ref().is_some_and(|it| it.reads("chosen"));
        let chosen = is_read.then(|| self.world.protocol().chosen(&twins[0])).flatten();
        let view = Digest::of(&chosen.map(|value| value.to_string()));
        number(
            &mut self.numbers,
            &mut self.memories,
            digests[0],
            Memory { twins, answered, digests, view },
        )
    }

    /// The number of a node's transition for a move. `heard` is the message that arrives, if any.
    pub fn transition(&mut self, before: u32, step: Move, heard: Option<u32>) -> u32 {
        // This is looked up for every successor, so the key is cheaper than a digest.
        let input = match step {
            Move::Fire(_, timer) => u32::from(timer),
            Move::Ask(_, number) => 256 + u32::from(number),
            Move::Crash(_) => 512,
            _ => heard.map_or(513, |letter| 514 + letter),
        };
        self.known.get(key(before, input)).unwrap_or_else(|| {
            let transition = self.compute(before, step, heard);
            number(&mut self.known, &mut self.transitions, key(before, input), transition)
        })
    }

    fn compute(&mut self, before: u32, step: Move, heard: Option<u32>) -> Transition {
        let mut twins = self.locals[before as usize].twins.clone();
        let outputs = twins.iter_mut().enumerate().map(|(twin, node)| {
            self.take(node, step, heard.map(|it| &self.letters[it as usize].twins[twin]))
        });
        let mut outputs: Vec<Output> = outputs.collect();
        let mut sent = Vec::new();
        // The twin of a message is the next one that the twin sent to the renamed receiver.
        while let Some((to, _)) = outputs[0].sent.first().cloned() {
            let each = outputs.iter_mut().zip(&self.renamings).zip(&twins).map(
                |((output, names), node)| {
                    let Some(at) = output.sent.iter().position(|(it, _)| *it == names[to.index()])
                    else {
                        unreachable!("nodes declared interchangeable behave differently")
                    };
                    (node.me, names[to.index()], output.sent.remove(at).1)
                },
            );
            let each = each.collect();
            sent.push(self.letter(each));
        }
        let answered =
            if self.counts_answers() { outputs.swap_remove(0).answered } else { Vec::new() };
        Transition { step, before, after: self.local(twins), heard, sent, answered }
    }

    /// One step of one node, as in a world whose disk writes finish instantly.
    fn take(
        &self,
        node: &mut Node,
        step: Move,
        heard: Option<&(NodeId, NodeId, AnyMessage)>,
    ) -> Output {
        let first = match (step, heard) {
            (_, Some((from, _, letter))) => {
                Some(Input::Message { from: *from, letter: letter.clone() })
            }
            (Move::Fire(_, timer), _) => {
                node.timers &= !(1 << timer);
                Some(Input::Timer(usize::from(timer)))
            }
            (Move::Ask(_, number), _) => Some(match request(&self.world, number) {
                (Some(client), operation) => {
                    Input::Request(Request { client, sequence: 1, operation, seen: 0 })
                }
                (None, value) => {
                    Input::Propose(Proposal { value: Command::new(value, None), round: None })
                }
            }),
            (Move::Crash(_), _) => {
                (node.process, node.timers, node.machine) = (None, 0, KeyValue::default());
                return Output::default();
            }
            _ => None,
        };
        let (mut output, mut inputs) = (Output::default(), VecDeque::from([first]));
        while let Some(input) = inputs.pop_front() {
            let length = Micros(1);
            let set = PendingTimer { due: length, length, longest: length, order: 0, set_in: 0 };
            let timers: Vec<_> = (0..u16::BITS)
                .map(|timer| (node.timers >> timer & 1 == 1).then_some(set))
                .collect();
            let (mut effects, clock) = (Vec::new(), Clock { timers: &timers, ..Clock::STOPPED });
            let (me, environment, last_write) = (node.me, &self.environment, node.last_write);
            let step = &mut Step {
                me,
                environment,
                telling: false,
                last_write,
                clock,
                time: Micros::ZERO,
                number: 0,
                in_flight: 0,
                code: None,
                effects: &mut effects,
                citations: &mut Vec::new(),
            };
            match (input, &mut node.process) {
                (Some(input), Some(process)) => {
                    self.world.protocol().handle(&mut **process, input, step)
                }
                (Some(_), None) => {}
                (None, process) => {
                    *process = Some(self.world.protocol().start(me, &node.disk, step))
                }
            }
            effects.into_iter().for_each(|effect| node.apply(effect, &mut output, &mut inputs));
            if node.last_write != last_write {
                inputs.push_back(Some(Input::Synced(node.last_write)));
            }
        }
        output.sent.retain(|(to, _)| !self.world.links().is_cut(node.me, *to));
        output
    }

    /// The effect of a transition on the ghost variables. `nodes` are all nodes after the transition.
    pub fn verdict(&mut self, memory: u32, transition: u32, nodes: &[u32]) -> Verdict {
        let key = key(memory, transition);
        let known = self.verdicts.get(key);
        if let Some(verdict) = known.filter(|it| !it.is_shared) {
            return verdict;
        }
        let shared = nodes.iter().fold(key, |key, node| Digest::of(&(key, node)));
        known.and_then(|_| self.verdicts.get(shared)).unwrap_or_else(|| {
            let verdict = self.judge(memory, transition, nodes);
            self.verdicts.put(key, verdict);
            if verdict.is_shared || known.is_some() {
                self.verdicts.put(shared, verdict);
            }
            verdict
        })
    }

    fn judge(&mut self, memory: u32, transition: u32, nodes: &[u32]) -> Verdict {
        let (transition, before) =
            (&self.transitions[transition as usize], &self.memories[memory as usize]);
        let mut answered = [&before.answered[..], &transition.answered].concat();
        answered.sort_by_key(Digest::of);
        answered.dedup();
        let is_shared = Cell::new(false);
        let observed = |twin: usize| {
            let of = |local: u32| &self.locals[local as usize].twins[twin];
            let mut all: Vec<&Node> = nodes.iter().map(|local| of(*local)).collect();
            all.sort_by_key(|node| node.me);
            let seen = |changed| Seen {
                cluster: self.world.cluster(),
                all: &all,
                changed,
                is_shared: &is_shared,
            };
            // The ghost stands for all states with the same past, so it must first observe the node as it was in this
            // state.
            let (mut ghost, after) = (before.twins[twin].clone(), seen(of(transition.after)));
            (self.theory.observe)(&mut ghost, &seen(of(transition.before)));
            if let Some((from, to, message)) =
                transition.heard.map(|it| &self.letters[it as usize].twins[twin])
            {
                self.world.protocol().overhear(&mut ghost, *from, *to, message);
            }
            let is_done = |(failure, invariant): &(Failure, usize)| {
                let lacks_one = || {
                    after
                        .changed
                        .process
                        .as_deref()
                        .is_some_and(|it| lacks(it, after.cluster, &answered))
                };
                !(self.theory.holds)(*invariant, &ghost, &after)
                    && (*failure != Failure::LostWrite || lacks_one())
            };
            let failure =
                self.failures.iter().take(if twin == 0 { usize::MAX } else { 0 }).position(is_done);
            (self.theory.observe)(&mut ghost, &after);
            (ghost, failure.map_or(0, |index| index as u8 + 1))
        };
        let (ghost, failure) = observed(0);
        let known = self.numbers.get(self.memory_digest(&ghost, &answered));
        let others =
            (1..self.renamings.len()).filter(|_| known.is_none()).map(|twin| observed(twin).0);
        let twins = [ghost].into_iter().chain(others).collect();
        Verdict {
            memory: known.unwrap_or_else(|| self.memory(twins, answered)),
            failure,
            is_shared: is_shared.get(),
        }
    }
}

impl Node {
    fn apply(&mut self, effect: Effect, output: &mut Output, inputs: &mut VecDeque<Option<Input>>) {
        match effect {
            Effect::Write { write, saved } => (self.last_write, self.disk) = (write, saved),
            Effect::Send { to, letter, .. } => output.sent.push((to, letter)),
            Effect::SetTimer { timer, .. } => self.timers |= 1 << timer,
            Effect::CancelTimer(timer) => self.timers &= !(1 << timer),
            Effect::Apply { command, answer, sessions, .. } => {
                let is_answered = self.machine.apply(&command, sessions).is_some() && answer;
                output.answered.extend(
                    (is_answered && command.call().is_some()).then(|| command.operation().clone()),
                );
            }
            Effect::TakeSnapshot => {
                inputs.push_front(Some(Input::Snapshot(SavedState {
                    records: self.machine.save(),
                    applied: 0,
                })));
            }
            Effect::Restore(state) => self.machine = KeyValue::restore(&state.records),
            Effect::NoteBroadcast { .. }
            | Effect::NoteOverwrite(_)
            | Effect::Read { .. }
            | Effect::Reply { .. }
            | Effect::Close(_)
            | Effect::RefuseAdmin
            | Effect::Exit => {}
        }
    }
}

/// The nodes as an invariant sees them. It records whether the invariant read any node other than the one that changed.
struct Seen<'a> {
    cluster: &'a Cluster,
    all: &'a [&'a Node],
    changed: &'a Node,
    is_shared: &'a Cell<bool>,
}

impl Seen<'_> {
    fn get(&self, node: NodeId) -> &Node {
        if node == self.changed.me {
            return self.changed;
        }
        self.is_shared.set(true);
        self.all[node.index()]
    }
}

impl Witness for Seen<'_> {
    fn cluster(&self) -> &Cluster {
        self.cluster
    }

    fn changed(&self) -> NodeId {
        self.changed.me
    }

    fn node(&self, node: NodeId) -> Option<&dyn AnyNode> {
        self.get(node).process.as_deref()
    }

    fn disk(&self, node: NodeId) -> &AnyStable {
        &self.get(node).disk
    }

    fn now(&self) -> (u64, Micros) {
        (0, Micros::ZERO)
    }

    fn time_at(&self, _: NodeId) -> Micros {
        Micros::ZERO
    }

    fn is_late(&self, _: NodeId) -> bool {
        false
    }

    fn committed(&self, _: usize) -> Option<&(Origin, Command)> {
        None
    }
}
