//! A breadth-first search of all schedules, which finds a minimal counterexample or proves that there is none within
//! some bounds.
//!
//! A **state** consists of the nodes with their disks and timers, the messages in flight, the invariants' ghost
//! variables, and what is left of the bounds. It has no clock and no message numbers, because then no two schedules
//! would reach the same state. A step is a delivery, a timer, a client's write, a crash or a restart. Loss needs no
//! step, since a message may stay in flight forever.
//!
//! There are two models of the same steps. `worlds` copies a whole world for each step, so it supports every feature.
//! `rows` computes each step of a node once and caches it, which is about 20 times as fast, and allows symmetry
//! reduction and several threads. A state is identified by a 64-bit digest, so with two million states, one search in ten
//! million misses a state.
//!
//! `guided` answers questions about a few variables, and skips whatever cannot affect them.

mod ahead;
mod bounds;
mod cascade;
mod cost;
mod footprint;
mod graph;
mod guided;
mod moves;
mod need;
mod node;
mod parts;
mod row;
mod rows;
mod slice;
mod successors;
mod table;
mod tables;
mod verdicts;
mod worlds;

pub use ahead::{Job, Threads};
pub use bounds::Bounds;
pub use footprint::Footprint;
pub use guided::{Aim, Guided};
pub use moves::VALUES;
pub use moves::{first_request, is_asked, request};
pub use need::{Need, NodeTest};
pub use worlds::is_bound_to;

use crate::protocol::cluster::NodeId;
use crate::protocol::erased::AnyProtocol;
use crate::protocol::rule::Rule;
use crate::protocol::theory::Theory;
use crate::protocol::time::Micros;
use crate::sim::action::Action;
use crate::sim::local::Local;
use crate::sim::swarm::Failure;
use crate::sim::world::{Setup, World};
use rows::Rows;
use std::collections::VecDeque;
use std::rc::Rc;
use table::Seen;
use worlds::Worlds;

/// The maximum length of a schedule. Requests are numbered in one byte, after those of the scenario.
const DEPTH_MAX: usize = 150;

/// What a search looks for, and which schedules it tries.
#[derive(Clone, Debug, Default)]
pub struct Question {
    /// The failures to look for: violated invariants, or a lost write.
    pub harms: Vec<Failure>,
    /// The bounds of the schedules.
    pub bounds: Bounds,
    /// If true, the end of an fsync is a step. Otherwise a write is durable within the step that made it.
    pub has_syncs: bool,
    /// If true, a message and its reply are one step. The search then reaches deeper, but skips some schedules.
    pub is_coarse: bool,
    /// If true, states that differ only in node names are counted separately.
    pub ignores_symmetry: bool,
    /// If true, every step copies a world even where that is unnecessary, so that the two models can be compared.
    pub copies_worlds: bool,
}

impl Question {
    /// The schedules that are tried, in words.
    pub fn scope(&self, world: &World) -> String {
        let kinds = self.bounds.kinds().map(|(words, _)| words);
        let kinds = match self.bounds
            == (Bounds { duplicates: self.bounds.duplicates, ..Bounds::default() })
        {
            true => format!("any number of timer events, writes and crashes, {}", kinds[4]),
            false => kinds.join(", "),
        };
        let order = match () {
            _ if self.is_coarse => "and each reply is delivered immediately",
            _ if world.keeps_order() => "and links never lose messages or fail on their own",
            _ => "or not at all",
        };
        let is_hindered = world.links().cuts().next().is_some()
            || world.cluster().nodes().any(|node| world.host(node).paused);
        let faults =
            if is_hindered { "; cut links stay cut and paused nodes stay paused" } else { "" };
        let may_lie = world.has_wary_clients() || !world.cluster().byzantine().is_empty();
        let lies = if may_lie { "; no node tells a new lie" } else { "" };
        let disks = if self.has_syncs {
            "an fsync can finish at any time"
        } else {
            "disk writes finish instantly"
        };
        format!(
            "{} nodes; {kinds}; messages arrive in any order that the network allows, {order}; {disks}{faults}{lies}",
            world.cluster().size()
        )
    }
}

/// The default cluster of three nodes, or the next size that the protocol allows, with manual timers and a manual network.
pub fn usual(protocol: &'static dyn AnyProtocol) -> Setup {
    let cluster = protocol.cluster(protocol.refusals().fitting_size(3));
    Setup { timers_manual: true, network_manual: true, ..Setup::new(protocol, cluster) }
}

/// True if an fsync takes time.
pub fn has_slow_disks(world: &World) -> bool {
    world.cluster().nodes().any(|node| world.sync_time(node).0 > 0)
}

/// True if a search from this world could take all of these actions.
pub fn can_take(world: &World, actions: &[Action]) -> bool {
    // A message that is dropped, cut off or paused might as well stay in flight, and all commands that go through the
    // log are equivalent.
    let is_step = |action: &Action| match action {
        Action::Admin { .. } | Action::Snapshot(_) | Action::Tell(_) => false,
        Action::Disk(_) | Action::Backup(_) | Action::Byzantine(_) | Action::Change(..) => false,
        Action::Drop(_) | Action::Cut(_) | Action::Heal(_) => !world.keeps_order(),
        _ => true,
    };
    actions.iter().all(is_step) && prepared(world.clone(), has_slow_disks(world)).1.is_empty()
}

/// An extra predicate to search for. It is given each world that the search reaches, and the rules that the last step
/// cited.
///
/// States that differ in other ways are merged, so it may depend only on the nodes, the committed commands, the first node
/// to be elected, and the names of the violated invariants.
pub type Watch = Rc<dyn Fn(&World, &[&'static Rule]) -> bool>;

/// The limits at which a search gives up.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The maximum length of a schedule.
    pub depth: usize,
    /// The maximum number of states.
    pub situations: usize,
    /// The approximate memory limit.
    pub bytes: usize,
}

/// How a search ended.
#[derive(Clone, Debug)]
pub enum End {
    /// A shortest schedule that leads from the initial world to this failure.
    Found(Failure, Vec<Action>),
    /// A shortest schedule after which the search's [`Watch`] is true. The search can be continued, so one search can answer
    /// several questions with a watch that forgets each one once it is answered.
    Watched(Vec<Action>),
    /// Every state within the bounds was visited, and none has a failure.
    Exhausted,
    /// No schedule up to the depth limit leads to a failure.
    Depth,
    /// The search reached its limit on states.
    Situations,
    /// The search reached its memory limit.
    Memory,
}

/// The visited states, and how each was first reached.
#[derive(Default)]
struct Trail {
    seen: Seen,
    /// For each state, in the order of discovery: its parent, and the model's number for the step from there.
    steps: Vec<(u32, u32)>,
    /// The sum of all digests, by which two searches are compared.
    checksum: u64,
    /// The steps after which the watch may be true, each with the state that it starts from.
    candidates: VecDeque<(u32, u32)>,
    /// How many more steps the depth limit allows after those that are being tried.
    steps_left: usize,
    /// True if a state was dropped because the watch could not become true in the steps that were left.
    has_pruned: bool,
}

impl Trail {
    /// True if the state is new; it then has the next number.
    fn add(&mut self, digest: u64, parent: u32, step: u32) -> bool {
        let is_new = self.seen.insert(digest);
        if is_new {
            self.steps.push((parent, step));
            self.checksum = self.checksum.wrapping_add(digest);
        }
        is_new
    }
}

/// A queue of states, and the steps from one to the next.
enum Model {
    Rows(Box<Rows>),
    Worlds(Box<Worlds>),
}

/// A search that runs a few states at a time.
pub struct Search {
    /// The initial world, and the actions that prepared it.
    start: (World, Vec<Action>),
    model: Model,
    is_fast: bool,
    watch: Option<Watch>,
    trail: Trail,
    /// A failure that is reported once the candidates before it have been checked.
    failure: Option<(Failure, u32, u32)>,
    /// The number of states expanded so far, and the number at which the current depth ends.
    expanded: usize,
    layer_ends: usize,
    depth: usize,
}

impl Search {
    /// A search from a world.
    pub fn new(world: &World, theory: Theory, question: &Question) -> Search {
        Search::watching(world, theory, question, None)
    }

    /// A search that also stops where a watch is true. A watch needs whole worlds, and may tell nodes apart by name, so the
    /// search is slower and uses no symmetry.
    pub fn watching(
        world: &World,
        theory: Theory,
        question: &Question,
        watch: Option<Watch>,
    ) -> Search {
        Search::start(world, theory, question, watch, None)
    }

    /// A search for a watch that reads nothing but its footprint. It uses no symmetry either, but it needs no whole worlds.
    /// Every call of [`Search::advance`] must then pass the same depth limit.
    pub fn with_footprint(
        world: &World,
        theory: Theory,
        question: &Question,
        watch: Watch,
        footprint: &Footprint,
    ) -> Search {
        let question = Question { ignores_symmetry: true, ..question.clone() };
        Search::start(world, theory, &question, Some(watch), Some(footprint))
    }

    fn start(
        world: &World,
        theory: Theory,
        question: &Question,
        watch: Option<Watch>,
        footprint: Option<&Footprint>,
    ) -> Search {
        let (world, preparations) = prepared(world.clone(), question.has_syncs);
        let mut trail = Trail::default();
        // A reply cannot overtake the messages before it, so coarse steps need a network that reorders.
        let has_rows = if question.is_coarse { world.is_plain() } else { world.has_plain_nodes() };
        let is_fast = has_rows && (watch.is_none() || footprint.is_some());
        let model = match is_fast && !question.copies_worlds {
            true => {
                Model::Rows(Box::new(Rows::new(&world, theory, question, footprint, &mut trail)))
            }
            false => Model::Worlds(Box::new(Worlds::new(
                &world,
                theory,
                question,
                watch.clone(),
                &mut trail,
            ))),
        };
        Search {
            start: (world, preparations),
            model,
            is_fast,
            watch,
            trail,
            failure: None,
            expanded: 0,
            layer_ends: 1,
            depth: 0,
        }
    }

    /// Lets the search use several threads, unless it copies worlds. It visits the same states in the same order.
    pub fn use_threads(&mut self, threads: Threads) {
        if let Model::Rows(rows) = &mut self.model {
            rows.threads = Some(threads).filter(|it| it.count > 1);
        }
    }

    /// Forgets the visited states and starts again, with the steps that it has cached.
    fn restart(&mut self) {
        (self.trail, self.failure) = (Trail::default(), None);
        (self.expanded, self.layer_ends, self.depth) = (0, 1, 0);
        if let Model::Rows(rows) = &mut self.model {
            rows.restart(&mut self.trail);
        }
    }

    /// The number of states visited so far.
    pub fn states(&self) -> usize {
        self.trail.steps.len()
    }

    /// No schedule of up to this many steps leads to a failure.
    pub fn depth(&self) -> usize {
        self.depth
    }

    /// A checksum of the visited states.
    pub fn checksum(&self) -> u64 {
        self.trail.checksum
    }

    /// The number of renamings under which states count as one.
    pub fn renamings(&self) -> usize {
        match &self.model {
            Model::Rows(rows) => rows.parts.renamings.len(),
            Model::Worlds(_) => 1,
        }
    }

    /// True if the search caches steps instead of copying worlds.
    pub fn is_fast(&self) -> bool {
        self.is_fast
    }

    /// The approximate memory use.
    pub fn bytes(&self) -> usize {
        let model = match &self.model {
            Model::Rows(rows) => rows.bytes(),
            Model::Worlds(worlds) => worlds.bytes(),
        };
        self.trail.seen.bytes() + 8 * self.trail.steps.capacity() + model
    }

    /// Expands at most this many states, and returns the result once the search has ended.
    pub fn advance(&mut self, states: usize, limits: &Limits) -> Option<End> {
        // Completing the fsyncs that were in progress may already have made the watch true.
        if self.expanded == 0 && self.watch.as_ref().is_some_and(|watch| watch(&self.start.0, &[]))
        {
            return Some(End::Watched(self.start.1.clone()));
        }
        let depth_max = limits.depth.min(DEPTH_MAX);
        for _ in 0..states {
            if let Some(end) = self.next_result() {
                return Some(end);
            }
            if self.expanded == self.layer_ends {
                if self.expanded == self.states() && !self.trail.has_pruned {
                    return Some(End::Exhausted);
                }
                if self.expanded == self.states() {
                    self.depth = depth_max;
                    return Some(End::Depth);
                }
                (self.depth, self.layer_ends) = (self.depth + 1, self.states());
            }
            if self.depth >= depth_max {
                return Some(End::Depth);
            }
            if self.states() >= limits.situations.min(u32::MAX as usize / 2) {
                return Some(End::Situations);
            }
            if self.bytes() > limits.bytes {
                return Some(End::Memory);
            }
            self.trail.steps_left = depth_max - self.depth - 1;
            let state = self.expanded as u32;
            let failure = match &mut self.model {
                Model::Rows(rows) => rows.expand(state, &mut self.trail),
                Model::Worlds(worlds) => worlds.expand(state, &mut self.trail),
            };
            self.failure = failure.map(|(failure, step)| (failure, state, step));
            self.expanded += 1;
        }
        self.next_result()
    }

    /// The next result among the steps from the state that was expanded last.
    fn next_result(&mut self) -> Option<End> {
        while let Some((state, step)) = self.trail.candidates.pop_front() {
            let (actions, world, cited) = self.replay(state, step);
            if self.watch.as_ref().is_some_and(|watch| watch(&world, &cited)) {
                return Some(End::Watched(actions));
            }
        }
        self.failure.map(|(failure, state, step)| End::Found(failure, self.replay(state, step).0))
    }

    /// Replays the steps that lead to a state and one step further. Returns their actions, the world after them, and the
    /// rules that the last one cited.
    fn replay(&self, mut state: u32, last: u32) -> (Vec<Action>, World, Vec<&'static Rule>) {
        let mut steps = vec![last];
        while state != 0 {
            let (parent, step) = self.trail.steps[state as usize];
            steps.push(step);
            state = parent;
        }
        let ((mut world, mut actions), mut cited) = (self.start.clone(), Vec::new());
        let moves = |step: &u32| match &self.model {
            Model::Rows(rows) => rows.parts.tables.moves(*step),
            Model::Worlds(worlds) => vec![worlds.steps[*step as usize]],
        };
        for step in steps.iter().rev().flat_map(moves) {
            let taken = step.action(&world).map(|action| (world.perform(&action, false), action));
            let Some((Ok(event), action)) = taken else {
                unreachable!("the search took a step that the simulator cannot replay")
            };
            cited = event.iter().flat_map(|it| &it.citations).map(|it| it.rule).collect();
            actions.push(action);
        }
        (actions, world, cited)
    }
}

/// Switches a world to manual scheduling with instant client replies, and returns the actions that did so.
fn prepared(mut world: World, has_syncs: bool) -> (World, Vec<Action>) {
    let set = |option: &str, value: &str| Action::Set {
        option: option.to_string(),
        value: value.to_string(),
    };
    let (mut actions, nodes) = (Vec::new(), world.cluster().nodes().collect::<Vec<_>>());
    let mut take = |world: &mut World, is_needed: bool, action: Action| {
        if is_needed && world.perform(&action, false).is_ok() {
            actions.push(action);
        }
    };
    let sync = Micros(if has_syncs { 1_000 } else { 0 });
    let is_wrong = |world: &World, node: NodeId| (world.sync_time(node).0 > 0) != has_syncs;
    for (is_needed, action) in [
        (!world.timers_manual(), Action::TimersManual(true)),
        (!world.network_manual(), Action::NetworkManual(true)),
        (
            world.settings().is_on(&crate::sim::network::CLIENT_NETWORK),
            set("client-network", "off"),
        ),
        (world.load().entry_cost > 0, set(crate::sim::load::ENTRY_COST.name, "0ms")),
        (nodes.iter().any(|node| is_wrong(&world, *node)), set("disk", &sync.to_string())),
    ] {
        take(&mut world, is_needed, action);
    }
    for node in nodes {
        let has_its_own = is_wrong(&world, node);
        take(&mut world, has_its_own, Action::SetLocal(Local::Disk(node, sync)));
        take(&mut world, !has_syncs, Action::Sync(node));
    }
    (world, actions)
}
