//! A search for several goals that first asks what each node could do on its own.
//!
//! It allows one more step at a time. As long as the [graph](super::graph) rules out every goal within that many steps, it
//! visits no state. Otherwise it makes an **attempt**, which takes only the steps of the cheapest way that the graph
//! shows. Unless that finds a schedule of the present length, it searches all such schedules, without what the
//! [slices](super::slice) make unnecessary.
//!
//! If that is too much work, it settles for a longer schedule that an attempt has found. Without one, it makes attempts
//! with only a quorum of the nodes, one quorum after another, and in the end it searches without a graph.

use super::footprint::Footprint;
use super::graph::Graph;
use super::need::Need;
use super::slice::Slices;
use super::{DEPTH_MAX, End, Limits, Model, Question, Search, Threads, Watch};
use crate::protocol::cluster::NodeSet;
use crate::protocol::theory::Theory;
use crate::sim::action::Action;
use crate::sim::world::World;

/// Expanding a state takes about as long as this much work on the graph.
const WORK_PER_STATE: usize = 400;

/// Work that is optional, or unlikely to succeed, gets one part in this many of the limit on states.
const SMALL_SHARE: usize = 10;

/// The maximum number of states of an attempt.
const ATTEMPT_MAX: usize = 20_000;

/// A cluster with more nodes than this has too many quorums to try.
const QUORUM_NODES_MAX: usize = 9;

/// What a guided search looks for.
pub struct Aim {
    /// True where one of the open goals is true.
    pub watch: Watch,
    /// What the watch reads. Without it, the search copies worlds and reduces nothing.
    pub footprint: Option<Footprint>,
    /// What each goal needs.
    pub needs: Vec<Need>,
    /// The maximum length of a schedule.
    pub depth: usize,
    /// The number of nodes that are probably enough to reach a goal.
    pub quorum: usize,
}

/// A search for goals, a little work at a time.
pub struct Guided {
    search: Search,
    /// Creates the search again, with empty caches.
    new_search: Box<dyn Fn() -> Search>,
    threads: Option<Threads>,
    /// The needs of the goals that are still open.
    needs: Vec<Option<Need>>,
    depth: usize,
    /// No schedule of up to this many steps reaches an open goal.
    ruled_out: usize,
    /// A schedule that an attempt has found, while the search looks for a shorter one.
    candidate: Option<Vec<Action>>,
    /// The states of all searches that have ended.
    earlier_states: usize,
    /// The quorums that have not been tried yet, and the effort for those that have.
    quorums: Vec<NodeSet>,
    quorum_effort: usize,
    pass: Pass,
}

/// The nodes that take steps in a pass.
#[derive(Clone, Copy, PartialEq)]
enum Cast {
    Everyone,
    Quorum(NodeSet),
    /// All of them, in a single search without a graph.
    Unguided,
}

#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Growing,
    /// The attempt with this number. Each goal has two: one with the very messages of the cheapest way, and one with
    /// similar ones, because the graph can mix up the causes of equal replies.
    Trying(usize),
    Searching,
}

/// One series of searches with more and more steps.
struct Pass {
    cast: Cast,
    graph: Option<Graph>,
    /// The work on earlier graphs.
    work: usize,
    stage: Stage,
    /// The maximum length of a schedule at present.
    steps: usize,
    /// The number of steps that the next search allows in addition, and the states of the last one.
    stride: usize,
    last_states: usize,
}

impl Pass {
    fn new(cast: Cast, depth: usize) -> Pass {
        let steps = if cast == Cast::Unguided { depth } else { 0 };
        Pass {
            cast,
            graph: None,
            work: 0,
            stage: Stage::Searching,
            steps,
            stride: 1,
            last_states: 0,
        }
    }

    /// Its work on graphs, as a number of states.
    fn effort(&self) -> usize {
        (self.work + self.graph.as_ref().map_or(0, |graph| graph.work)) / WORK_PER_STATE
    }

    fn is_on_quorum(&self) -> bool {
        matches!(self.cast, Cast::Quorum(_))
    }
}

impl Guided {
    /// A search from a world. It uses symmetry unless the question ignores it, so the watch must then not tell nodes apart.
    pub fn new(world: &World, theory: Theory, question: &Question, aim: Aim) -> Guided {
        let Aim { watch, footprint, needs, depth, quorum } = aim;
        let nodes: NodeSet = world.cluster().nodes().take(QUORUM_NODES_MAX).collect();
        let quorums = nodes.subsets().filter(|it| it.len() == quorum && *it != nodes).collect();
        let (world, question, depth) = (world.clone(), question.clone(), depth.min(DEPTH_MAX));
        let new_search = Box::new(move || {
            Search::start(&world, theory, &question, Some(watch.clone()), footprint.as_ref())
        });
        let search = new_search();
        let cast =
            if matches!(search.model, Model::Rows(_)) { Cast::Everyone } else { Cast::Unguided };
        Guided {
            search,
            new_search,
            threads: None,
            needs: needs.into_iter().map(Some).collect(),
            depth,
            ruled_out: 0,
            candidate: None,
            earlier_states: 0,
            quorums,
            quorum_effort: 0,
            pass: Pass::new(cast, depth),
        }
    }

    /// See [`Search::use_threads`].
    pub fn use_threads(&mut self, threads: Threads) {
        self.threads = Some(threads);
        self.search.use_threads(threads);
    }

    /// See [`Search::is_fast`].
    pub fn is_fast(&self) -> bool {
        self.search.is_fast()
    }

    /// The number of states visited so far, including those of single nodes.
    pub fn states(&self) -> usize {
        let of_nodes = self.pass.graph.as_ref().map_or(0, |graph| graph.reached.len());
        self.earlier_states + self.search.states() + of_nodes
    }

    /// No schedule of up to this many steps reaches an open goal.
    pub fn depth(&self) -> usize {
        self.ruled_out.max(if self.pass.stage == Stage::Searching {
            self.search.depth()
        } else {
            0
        })
    }

    /// Stops looking for a goal, which the watch no longer includes.
    pub fn close(&mut self, goal: usize) {
        (self.needs[goal], self.candidate) = (None, None);
        // The other goals may be much farther away, which a new search can make use of.
        if self.pass.graph.is_some() {
            self.pass.stage = Stage::Growing;
        }
    }

    fn has_distance(&self) -> bool {
        self.needs.iter().flatten().all(Need::has_distance)
    }

    /// Does about as much work as expanding this many states, and returns the result once there is one. The depth
    /// comes from the [`Aim`], not from the limits.
    pub fn advance(&mut self, states: usize, limits: &Limits) -> Option<End> {
        match self.pass.stage {
            Stage::Growing => self.grow(states, limits),
            Stage::Trying(number) => self.attempt(number, states, limits),
            Stage::Searching => self.search_all(states, limits),
        }
    }

    fn grow(&mut self, states: usize, limits: &Limits) -> Option<End> {
        if self.candidate.as_ref().is_some_and(|it| length(it) <= self.ruled_out + 1) {
            return self.candidate.take().map(End::Watched);
        }
        // A graph more than doubles with every step, so a large one is worth finishing only near the bound. It also takes
        // more than three nodes for a graph to be much smaller than the search that it replaces.
        let is_promising = self.has_distance()
            && self.pass.steps + 3 >= self.depth
            && self.search.start.0.cluster().size() > 3;
        let is_needed = self.candidate.is_none() && !self.pass.is_on_quorum();
        let effort_max =
            limits.situations / if is_promising && is_needed { 1 } else { SMALL_SHARE };
        let Model::Rows(rows) = &mut self.search.model else {
            unreachable!("a search that copies worlds has no graph")
        };
        let active = match self.pass.cast {
            Cast::Quorum(nodes) => nodes,
            _ => rows.parts.world.cluster().nodes().collect(),
        };
        // Most of the work is for the last steps, so each graph goes only a little further than is needed now.
        let pass = &mut self.pass;
        let old = pass.graph.take_if(|graph| usize::from(graph.depth) < pass.steps);
        pass.work += old.map_or(0, |graph| graph.work);
        let graph = pass.graph.get_or_insert_with(|| {
            let needs: Vec<&Need> = self.needs.iter().flatten().collect();
            Graph::new(rows, (pass.steps + (self.depth - pass.steps) % 2) as u8, active, &needs)
        });
        if rows.parts.bytes() + graph.bytes() > limits.bytes / 4 * 3 {
            return self.give_up(limits);
        }
        if graph.grow(rows, pass.steps, states.saturating_mul(WORK_PER_STATE)) {
            self.needs.iter_mut().flatten().for_each(|need| need.update(graph, &rows.parts));
            return self.begin(0, limits);
        }
        if pass.effort() > effort_max { self.give_up(limits) } else { None }
    }

    /// Begins the first attempt from this number on that has a way to try, or else the search of all schedules.
    fn begin(&mut self, first: usize, limits: &Limits) -> Option<End> {
        let may_try = self.has_distance();
        let (Some(graph), Model::Rows(rows)) = (&self.pass.graph, &mut self.search.model) else {
            unreachable!("only a graph guides a search")
        };
        let (generator, tables, steps) = (&mut rows.generator, &rows.parts.tables, self.pass.steps);
        let possible = self.needs.iter().enumerate().filter_map(|(goal, need)| {
            Some((goal, need.as_ref()?, need.as_ref()?.support(graph, tables, steps)?))
        });
        let possible: Vec<_> = possible.collect();
        (generator.slices, generator.only_like) = Default::default();
        match possible
            .iter()
            .find(|(goal, _, last)| may_try && *goal >= first / 2 && !last.is_empty())
        {
            Some((goal, _, last)) => {
                generator.only_like = graph.with_causes(tables, last.clone());
                let number = first.max(2 * goal);
                (generator.allows_similar, self.pass.stage) =
                    (number % 2 == 1, Stage::Trying(number));
            }
            None if possible.is_empty() || self.pass.is_on_quorum() => {
                return self.allow_more(End::Exhausted, limits);
            }
            None => {
                let needs: Vec<_> = possible.iter().map(|(_, need, _)| *need).collect();
                let edges: Vec<_> = graph.edges(steps).collect();
                generator.slices = Some(Slices::new(generator, tables, &edges, &needs));
                self.pass.stage = Stage::Searching;
            }
        }
        self.earlier_states += self.search.states();
        self.search.restart();
        None
    }

    fn attempt(&mut self, number: usize, states: usize, limits: &Limits) -> Option<End> {
        let depth = self.candidate.as_ref().map_or(self.depth, |it| length(it) - 1);
        let small = Limits { depth, situations: limits.situations.min(ATTEMPT_MAX), ..*limits };
        if let End::Watched(actions) = self.search.advance(states, &small)? {
            if length(&actions) <= self.ruled_out + 1 || self.pass.is_on_quorum() {
                return Some(End::Watched(actions));
            }
            self.candidate = Some(actions);
        }
        self.begin(number + 1, limits)
    }

    fn search_all(&mut self, states: usize, limits: &Limits) -> Option<End> {
        let situations = limits.situations / if self.candidate.is_some() { SMALL_SHARE } else { 1 };
        match self
            .search
            .advance(states, &Limits { depth: self.pass.steps, situations, ..*limits })?
        {
            end @ (End::Depth | End::Exhausted) => {
                // A search that is hardly larger than the last one would repeat most of its work at every length.
                let (states, pass) = (self.search.states(), &mut self.pass);
                let has_grown = states < ATTEMPT_MAX || states > 2 * pass.last_states;
                (pass.stride, pass.last_states) =
                    (if has_grown { 1 } else { 2 * pass.stride }, states);
                self.allow_more(end, limits)
            }
            End::Situations | End::Memory if self.candidate.is_some() => self.give_up(limits),
            end => Some(end),
        }
    }

    /// Records that the present number of steps is not enough, and allows more if the bounds do.
    fn allow_more(&mut self, end: End, limits: &Limits) -> Option<End> {
        let stride = if self.has_distance() { self.pass.stride } else { self.depth };
        let pass = &mut self.pass;
        self.ruled_out = if pass.is_on_quorum() { self.ruled_out } else { pass.steps };
        if pass.steps < self.depth {
            (pass.steps, pass.stage) = (self.depth.min(pass.steps + stride), Stage::Growing);
            return None;
        }
        match &pass.graph {
            _ if pass.is_on_quorum() => self.give_up(limits),
            Some(graph) if !graph.is_complete() => Some(End::Depth),
            _ => Some(end),
        }
    }

    /// Settles for the candidate. Without one, it begins a pass on the next quorum, or else the search without a graph.
    fn give_up(&mut self, limits: &Limits) -> Option<End> {
        if let Some(actions) = self.candidate.take() {
            return Some(End::Watched(actions));
        }
        self.quorum_effort += if self.pass.is_on_quorum() { self.pass.effort() } else { 0 };
        let is_useful = |nodes: &NodeSet| self.needs.iter().flatten().any(|it| it.concerns(*nodes));
        let is_worthwhile = self.has_distance() && self.quorum_effort < limits.situations / 2;
        let next = self.quorums.iter().position(is_useful).filter(|_| is_worthwhile);
        let cast = next.map_or(Cast::Unguided, |at| Cast::Quorum(self.quorums.remove(at)));
        (self.earlier_states, self.pass) = (self.states(), Pass::new(cast, self.depth));
        self.search = (self.new_search)();
        self.threads.iter().for_each(|threads| self.search.use_threads(*threads));
        None
    }
}

/// The number of steps of a schedule.
fn length(actions: &[Action]) -> usize {
    actions.iter().filter(|action| action.is_event()).count()
}
