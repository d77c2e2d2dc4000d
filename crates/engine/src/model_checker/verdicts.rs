//! The ghost variables as a part of a state, and what a transition does to them and to the invariants.

use super::footprint::Footprint;
use super::node::Node;
use super::parts::{Parts, digests};
use super::table::key;
use super::tables::{Memory, Verdict, shared_key};
use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::command::{Command, Operation, Origin};
use crate::protocol::digest::Digest;
use crate::protocol::erased::{AnyGhost, AnyNode, AnyStable, Witness};
use crate::protocol::theory::Theory;
use crate::protocol::time::Micros;
use crate::sim::swarm::{Failure, LEADER_COMPLETENESS, answered_writes, lacks};
use crate::sim::world::World;
use std::cell::Cell;

pub struct Ghosts {
    /// Each failure, and the index of the invariant that it violates.
    failures: Vec<(Failure, usize)>,
    reads_chosen: bool,
    /// For each memory, the twins of its ghost, and the writes that have been acknowledged if the search needs them.
    memories: Vec<(Vec<AnyGhost>, Vec<Operation>)>,
    /// The transitions that acknowledge writes, in order, if the search needs them.
    answered: Vec<(u32, Vec<Operation>)>,
}

impl Ghosts {
    pub fn new(world: &World, failures: &[Failure], footprint: Option<&Footprint>) -> Ghosts {
        let invariants = world.protocol().invariants();
        let index = |failure: &Failure| {
            let is_lost_write = *failure == Failure::LostWrite;
            let name = if is_lost_write { LEADER_COMPLETENESS } else { failure.theorem() };
            Some((*failure, invariants.iter().position(|it| it.name == name)?))
        };
        Ghosts {
            failures: failures.iter().filter_map(index).collect(),
            reads_chosen: footprint.is_none_or(|it| it.reads("chosen")),
            memories: Vec::new(),
            answered: Vec::new(),
        }
    }

    /// False if nothing that the search looks for depends on the ghost variables, which then need not tell states apart.
    pub(crate) fn are_needed(&self) -> bool {
        !self.failures.is_empty() || self.reads_chosen
    }

    /// The variables behind what the search asks of the ghost, or `None` if any step may affect it.
    pub fn footprint(&self, theory: &Theory) -> Option<Footprint> {
        let invariants = self.failures.iter().map(|(failure, _)| failure.theorem());
        let mut names = Vec::new();
        for asked in invariants.chain(self.reads_chosen.then_some("chosen")) {
            names.extend((theory.variables_behind)(asked)?.iter().map(|it| it.to_string()));
        }
        (!self.counts_answers()).then_some(Footprint { names, witnesses: None })
    }

    /// The failure that a verdict names.
    pub fn failure(&self, index: u8) -> Option<Failure> {
        Some(self.failures[usize::from(index).checked_sub(1)?].0)
    }

    fn counts_answers(&self) -> bool {
        self.failures.iter().any(|(failure, _)| *failure == Failure::LostWrite)
    }

    pub(crate) fn note_answered(&mut self, transition: u32, writes: Vec<Operation>) {
        if !writes.is_empty() && self.counts_answers() {
            self.answered.push((transition, writes));
        }
    }

    /// The writes that have been acknowledged after a transition.
    fn answered_after(&self, memory: u32, transition: u32) -> Vec<Operation> {
        let mut all = self.memories[memory as usize].1.clone();
        if let Ok(at) = self.answered.binary_search_by_key(&transition, |(it, _)| *it) {
            all.extend_from_slice(&self.answered[at].1);
        }
        all.sort_by_key(Digest::of);
        all.dedup();
        all
    }
}

impl Parts {
    pub(crate) fn add_first_memory(&mut self) {
        let answered = self.ghosts.counts_answers().then(|| answered_writes(&self.world));
        let twins = vec![self.world.ghost().clone(); self.renamings.len()];
        self.add_memory(twins, answered.unwrap_or_default());
    }

    fn memory_digest(&self, ghost: &AnyGhost, answered: &[Operation]) -> u64 {
        Digest::of(&("memory", (self.theory.past)(ghost), answered))
    }

    fn add_memory(&mut self, twins: Vec<AnyGhost>, answered: Vec<Operation>) -> u32 {
        let digests = digests(&twins, |ghost| self.memory_digest(ghost, &answered));
        let chosen = self.ghosts.reads_chosen.then(|| self.world.protocol().chosen(&twins[0]));
        let view = Digest::of(&chosen.flatten().map(|value| value.to_string()));
        let number = self.tables.memories.len() as u32;
        self.numbers.put(digests[0], number);
        self.tables.memories.push(Memory { digests, view });
        self.ghosts.memories.push((twins, answered));
        number
    }

    /// Computes and caches the effect of a transition on the ghost variables. `nodes` are all nodes after it.
    #[inline(never)]
    pub fn judge(&mut self, memory: u32, number: u32, nodes: &[u32]) -> Verdict {
        let (transition, answered) =
            (self.tables.step(number), self.ghosts.answered_after(memory, number));
        let is_shared = Cell::new(false);
        let observed = |twin: usize| {
            let of = |local: u32| &self.nodes[local as usize][twin];
            let mut all: Vec<&Node> = nodes.iter().map(|local| of(*local)).collect();
            all.sort_by_key(|node| node.me);
            let cluster = self.world.cluster();
            let seen = |changed| Seen { cluster, all: &all, changed, is_shared: &is_shared };
            // The ghost stands for all states with the same past, so it must first observe the node as it was in this
            // state.
            let mut ghost = self.ghosts.memories[memory as usize].0[twin].clone();
            (self.theory.observe)(&mut ghost, &seen(of(transition.before)));
            if let Some((from, to, message)) =
                transition.heard.map(|it| &self.messages[it as usize][twin])
            {
                self.world.protocol().overhear(&mut ghost, *from, *to, message);
            }
            let after = seen(of(transition.after));
            let is_done = |(failure, invariant): &(Failure, usize)| {
                let process = after.changed.process.as_deref();
                !(self.theory.holds)(*invariant, &ghost, &after)
                    && (*failure != Failure::LostWrite
                        || process.is_some_and(|it| lacks(it, cluster, &answered)))
            };
            let failures = if twin == 0 { &self.ghosts.failures[..] } else { &[] };
            let failure = failures.iter().position(is_done);
            (self.theory.observe)(&mut ghost, &after);
            (ghost, failure.map_or(0, |index| index as u8 + 1))
        };
        let (ghost, failure) = observed(0);
        let known = self.numbers.get(self.memory_digest(&ghost, &answered));
        let others =
            (1..self.renamings.len()).filter(|_| known.is_none()).map(|twin| observed(twin).0);
        let twins = [ghost].into_iter().chain(others).collect();
        let next = known.unwrap_or_else(|| self.add_memory(twins, answered));
        let verdict = Verdict { memory: next, failure, is_shared: is_shared.get() };
        let key = key(memory, number);
        if !self.tables.verdicts.put(key, verdict) || verdict.is_shared {
            self.tables.verdicts.put(shared_key(key, nodes), verdict);
        }
        verdict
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
