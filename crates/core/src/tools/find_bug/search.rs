//! The search for a minimal counterexample, in short slices. It counts work instead of time, so every machine gets the
//! same result.

use super::Case;
use super::counterexample::failure_step;
use crate::session::exporting::swarm_export;
use crate::session::opening::open::open_scenario;
use quorarium_engine::model_checker::{self, Bounds, End, Limits, Question, Search, VALUES};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::theory::Theory;
use quorarium_engine::protocols::theory;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::swarm::shrink::{Shrinker, ShrunkRun};
use quorarium_engine::sim::swarm::{self, Failure, SwarmOptions};
use quorarium_engine::sim::world::World;
use serde::{Deserialize, Serialize};

/// The number of events after which the swarm gives up.
pub(crate) const EVENTS_MAX: u64 = 450_000;

/// The number of events that the swarm runs after the first failure. Trying more seeds helps more than further shrinking.
const EVENTS_MORE: u64 = 100_000;

/// The swarm stops after this many failing runs.
const ENOUGH: u32 = 8;

/// An event of a service takes about as long as this many events of a protocol.
const SERVICE_COST: u64 = 3;

/// The lengths, in events, that manually scheduled runs cycle through, and the length of a timed run.
const BY_HAND: [u64; 3] = [50, 100, 200];
const BY_CLOCK: u64 = 1_500;

/// If `BY_HAND_FIRST` manually scheduled runs find nothing, one run in `TURNS` is timed, with any cluster and any fault.
const BY_HAND_FIRST: u32 = 600;
const TURNS: u32 = 50;

/// The limits of a search in a browser tab. A search that copies whole worlds is slower, so it gets a fraction of them.
pub(crate) const LIMITS: Limits =
    Limits { depth: usize::MAX, situations: 3_000_000, bytes: 256 << 20 };
const SLOWER: usize = 60;

/// The maximum number of states in a search with narrow bounds.
const NARROW_MAX: usize = 400_000;

/// The longest counterexample that we try to prove minimal.
const PROVABLE: u64 = 15;

/// The number of states that one slice expands.
const SLICE: usize = 256;

/// The maximum number of states to explore when checking whether the failure can still be avoided.
const AVOIDING_MAX: usize = 2_000;

/// What a search has found so far.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    /// The number of random runs.
    pub runs: u32,
    /// The length of each counterexample that was the shortest when it was found.
    pub lengths: Vec<u64>,
    /// The shortest counterexample so far.
    pub scenario: Option<String>,
    /// True if the scenario is a stored one, because the search found none that is as short.
    pub is_stored: bool,
    /// The progress of the breadth-first search, once it has begun.
    pub searched: Option<Searched>,
    /// The step after which every delivery order ends in the failure, unless that is the last step.
    pub no_return: Option<u64>,
    /// True if the search has finished.
    pub is_done: bool,
}

/// The progress of a breadth-first search.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Searched {
    /// The number of states visited.
    pub situations: u64,
    /// No schedule of up to this many steps reaches the failure.
    pub depth: u64,
    /// The sum of the digests of the visited states.
    pub checksum: u64,
    /// True if every state within the bounds was visited.
    pub is_exhausted: bool,
    /// True if the search stopped at its memory limit.
    pub is_out_of_memory: bool,
    /// The cluster and the kinds of step that the search covers, in words.
    pub scope: String,
}

impl Searched {
    fn note(&mut self, search: &Search, end: Option<&End>) {
        (self.situations, self.depth, self.checksum) =
            (search.states() as u64, search.depth() as u64, search.checksum());
        (self.is_exhausted, self.is_out_of_memory) =
            (matches!(end, Some(End::Exhausted)), matches!(end, Some(End::Memory)));
    }
}

impl Progress {
    /// The progress before the first slice.
    pub const NOT_BEGUN: Progress = Progress {
        runs: 0,
        lengths: Vec::new(),
        scenario: None,
        is_stored: false,
        searched: None,
        no_return: None,
        is_done: false,
    };

    /// True if the search has proved that no counterexample is shorter than the current one.
    pub fn is_shortest(&self) -> bool {
        self.searched
            .as_ref()
            .zip(self.lengths.last())
            .is_some_and(|(searched, steps)| searched.depth + 1 >= *steps)
    }
}

/// Renumbers the values from the start, because shrinking has removed most of those that the random run used.
fn rename_values(run: &mut ShrunkRun) {
    let has_values = matches!(run.setup.protocol.profile().workload, Workload::Proposals(_));
    let (mut count, mut renamed) = (0, Vec::new());
    for action in &mut run.acts {
        match action {
            Action::Propose { value, .. } if has_values => {
                *value = Operation::Word(VALUES[count % VALUES.len()].to_string())
            }
            Action::Request { operation: Operation::Put { key, value }, .. } => {
                renamed.push((format!("{key}={value}"), format!("{key}={}", count + 1)));
                *value = (count + 1).to_string()
            }
            // A liar names the requests that it quotes.
            Action::Change(_, lie) => {
                let new = renamed.iter().find(|(old, _)| *old == lie.value);
                new.into_iter().for_each(|(_, new)| lie.value.clone_from(new));
                continue;
            }
            _ => continue,
        }
        count += 1;
    }
}

enum Stage {
    Swarm,
    Shrink(Box<Shrinker>),
    /// A search within narrow bounds, and the index of the bounds to try next.
    Narrow(Box<Search>, Limits, usize),
    Prove(Box<Search>, Limits),
    Done,
}

/// A search for a minimal counterexample of a [`Case`].
pub struct CounterexampleSearch {
    case: Case,
    stage: Stage,
    best: Option<ShrunkRun>,
    /// The number of failing runs so far.
    hits: u32,
    events: u64,
    events_max: u64,
    /// What the search has found so far.
    pub progress: Progress,
}

impl CounterexampleSearch {
    /// Prepares the search, which [`step`](Self::step) then runs.
    pub fn new(case: Case) -> CounterexampleSearch {
        // A stored counterexample is available as a fallback, so the swarm gives up sooner.
        let events_max = EVENTS_MAX / if case.stored().is_some() { 2 } else { 1 };
        CounterexampleSearch {
            case,
            stage: Stage::Swarm,
            best: None,
            hits: 0,
            events: 0,
            events_max,
            progress: Progress::NOT_BEGUN,
        }
    }

    /// Does a few milliseconds of work.
    pub fn step(&mut self) -> &Progress {
        self.stage = match std::mem::replace(&mut self.stage, Stage::Done) {
            Stage::Swarm if self.hits < ENOUGH && self.events < self.events_max => self.run(),
            Stage::Swarm => self.next_search(0),
            Stage::Shrink(shrinker) => self.shrink(shrinker),
            Stage::Narrow(mut search, limits, next) => match self.search(&mut search, &limits) {
                None => Stage::Narrow(search, limits, next),
                Some(End::Exhausted | End::Depth) => self.next_search(next),
                // Wider bounds would have even more states.
                Some(_) => self.next_search(usize::MAX),
            },
            Stage::Prove(mut search, limits) => {
                let end = self.search(&mut search, &limits);
                self.progress.searched.iter_mut().for_each(|it| it.note(&search, end.as_ref()));
                if end.is_none() { Stage::Prove(search, limits) } else { self.finish() }
            }
            Stage::Done => Stage::Done,
        };
        &self.progress
    }

    fn cost(&self, events: u64) -> u64 {
        events * if self.case.protocol.service().is_some() { SERVICE_COST } else { 1 }
    }

    /// Runs the next seed, and starts shrinking it if it fails.
    fn run(&mut self) -> Stage {
        self.progress.runs += 1;
        let (Case { protocol, rule, failure, set, cluster, .. }, seed) =
            (&self.case, self.progress.runs);
        let is_timed = protocol.service().is_some()
            || (self.hits == 0 && seed > BY_HAND_FIRST && seed % TURNS == 0);
        let (events, by_hand) = if is_timed {
            (BY_CLOCK, None)
        } else {
            (BY_HAND[seed as usize % BY_HAND.len()], Some(*cluster))
        };
        let options = SwarmOptions {
            events,
            rule_off: Some(rule),
            set: set.clone(),
            awaits: Some(*failure),
            by_hand,
            ..SwarmOptions::default()
        };
        let report = swarm::run(*protocol, seed, &options);
        self.events += self.cost(report.events.max(1));
        let shrinker = report.found.and_then(|_| {
            Shrinker::new(&swarm::record(*protocol, seed, &options, *failure), *failure)
        });
        shrinker.map_or(Stage::Swarm, |shrinker| {
            self.hits += 1;
            self.offer_shrunk(&shrinker);
            Stage::Shrink(Box::new(shrinker))
        })
    }

    fn shrink(&mut self, mut shrinker: Box<Shrinker>) -> Stage {
        let before = shrinker.work();
        let can_continue = shrinker.step();
        self.events += self.cost(shrinker.work() - before);
        self.offer_shrunk(&shrinker);
        // The first failing run gets more time, because it may be the only one.
        if can_continue && self.events < self.events_max * if self.hits == 1 { 2 } else { 1 } {
            return Stage::Shrink(shrinker);
        }
        if self.hits == 1 {
            self.events_max = self.events + EVENTS_MORE;
        }
        Stage::Swarm
    }

    fn offer_shrunk(&mut self, shrinker: &Shrinker) {
        let weight = |run: &ShrunkRun| (run.acts.len(), run.setup.options.len());
        if self.best.as_ref().is_none_or(|best| shrinker.weight() < weight(best)) {
            shrinker.run().into_iter().for_each(|run| self.take(run));
        }
    }

    fn take(&mut self, mut run: ShrunkRun) {
        rename_values(&mut run);
        let steps = run.acts.len() as u64;
        if self.progress.lengths.last() != Some(&steps) {
            self.progress.lengths.push(steps);
        }
        self.progress.scenario = Some(format!(
            "title {}\n{}",
            self.case.description(),
            swarm_export::scenario(&run, self.case.failure)
        ));
        self.best = Some(run);
    }

    /// Starts the search with the narrow bounds at `index`, or the proof if there are no more.
    fn next_search(&mut self, index: usize) -> Stage {
        self.narrow(index).or_else(|| self.prove()).unwrap_or_else(|| self.finish())
    }

    /// The initial world and the actions of the best counterexample, if a breadth-first search could find it.
    fn searchable(&self) -> Option<(World, &[Action], Theory)> {
        let (best, theory) = (self.best.as_ref()?, theory(self.case.protocol.profile().name)?);
        let world = World::new(&best.setup).ok()?;
        let is_judged_late = matches!(self.case.failure, Failure::Guarantee(_));
        (!is_judged_late && model_checker::can_take(&world, &best.acts))
            .then_some((world, &best.acts, theory))
    }

    /// A search with narrow bounds reaches deeper than the proof. The bounds widen to those of the best counterexample:
    /// first timeouts, then requests, then heartbeats.
    fn narrow(&self, index: usize) -> Option<Stage> {
        let (world, acts, theory) =
            self.searchable().filter(|(world, ..)| !model_checker::has_slow_disks(world))?;
        let all = Bounds::of(&world, acts);
        let quiet = Bounds { heartbeats: Some(0), ..all };
        let idle = |most| Bounds { timeouts: Some(most), requests: Some(0), ..quiet };
        let mut bounds: Vec<Bounds> = (0..=all.timeouts?).map(idle).chain([quiet, all]).collect();
        bounds.dedup();
        let question = Question {
            harms: vec![self.case.failure],
            bounds: *bounds.get(index)?,
            is_coarse: acts.len() as u64 > PROVABLE,
            ..Question::default()
        };
        let search = Box::new(Search::new(&world, theory, &question));
        let limits = Limits { depth: acts.len() - 1, situations: NARROW_MAX, ..LIMITS };
        search.is_fast().then(|| Stage::Narrow(search, limits, index + 1))
    }

    /// Starts the unbounded search for a shorter counterexample, unless it could prove nothing.
    fn prove(&mut self) -> Option<Stage> {
        let (world, acts, theory) =
            self.searchable().filter(|(_, acts, _)| acts.len() as u64 <= PROVABLE)?;
        let question = Question {
            harms: vec![self.case.failure],
            bounds: Bounds { duplicates: Bounds::of(&world, acts).duplicates, ..Bounds::default() },
            has_syncs: model_checker::has_slow_disks(&world),
            ..Question::default()
        };
        let search = Search::new(&world, theory, &question);
        let situations = LIMITS.situations / if search.is_fast() { 1 } else { SLOWER };
        let limits = Limits { depth: acts.len() - 1, situations, ..LIMITS };
        self.progress.searched =
            Some(Searched { scope: question.scope(&world), ..Searched::default() });
        Some(Stage::Prove(Box::new(search), limits))
    }

    /// Runs one slice of a breadth-first search, and keeps any shorter counterexample that it finds.
    fn search(&mut self, search: &mut Search, limits: &Limits) -> Option<End> {
        let end = search.advance(if search.is_fast() { SLICE } else { SLICE / SLOWER }, limits)?;
        if let End::Found(_, acts) = &end
            && let Some(best) = self.best.take_if(|best| acts.len() < best.acts.len())
        {
            self.take(ShrunkRun { acts: acts.clone(), ..best });
        }
        Some(end)
    }

    fn finish(&mut self) -> Stage {
        let stored = self.case.stored().and_then(|text| {
            Some((text, failure_step(&open_scenario(text).ok()?.session, self.case.failure)))
        });
        if let Some((text, steps)) = stored
            .filter(|(_, steps)| self.progress.lengths.last().is_none_or(|found| steps < found))
        {
            self.progress.lengths.push(steps);
            (self.progress.scenario, self.progress.is_stored) =
                (Some(format!("title {}\n{text}\n", self.case.description())), true);
            (self.best, self.progress.searched) = (None, None);
        }
        (self.progress.no_return, self.progress.is_done) = (self.no_return(), true);
        Stage::Done
    }

    /// The earliest step after which every delivery order ends in the failure.
    fn no_return(&self) -> Option<u64> {
        let (best, theory) = (self.best.as_ref()?, theory(self.case.protocol.profile().name)?);
        let mut worlds = vec![World::new(&best.setup).ok()?];
        for action in &best.acts[..best.acts.len() - 1] {
            let mut next = worlds.last()?.clone();
            next.perform(action, false).ok()?;
            worlds.push(next);
        }
        let is_bound = |world: &&World| {
            model_checker::is_bound_to(world, self.case.failure, &theory, AVOIDING_MAX)
        };
        worlds.iter().rev().take_while(is_bound).last().map(World::steps)
    }
}

/// An exhaustive search with all rules on, in the smallest usual cluster.
pub struct ExhaustiveSearch {
    search: Search,
    limits: Limits,
    /// What the search has found so far. It has a length only if an invariant was violated.
    pub progress: Progress,
}

/// The bounds that the page offers. Proposers need two values to disagree, and start without a timeout.
pub fn sizes(protocol: &dyn AnyProtocol) -> [Bounds; 4] {
    match protocol.profile().workload {
        Workload::Requests => {
            [size(1, 1, 0, 0), size(2, 1, 0, 0), size(2, 2, 0, 0), size(2, 1, 0, 1)]
        }
        Workload::Proposals(_) => {
            [size(0, 1, 0, 0), size(0, 2, 0, 0), size(1, 2, 0, 0), size(0, 2, 0, 1)]
        }
        Workload::Transaction(_) => {
            [size(1, 1, 0, 0), size(1, 1, 0, 1), size(2, 1, 0, 0), size(2, 1, 0, 1)]
        }
    }
}

const fn size(timeouts: u8, requests: u8, heartbeats: u8, crashes: u8) -> Bounds {
    Bounds {
        timeouts: Some(timeouts),
        requests: Some(requests),
        heartbeats: Some(heartbeats),
        crashes: Some(crashes),
        duplicates: 0,
    }
}

impl ExhaustiveSearch {
    /// Prepares a search for violations of the protocol's main invariants. Returns `None` if the protocol cannot be
    /// searched.
    pub fn new(protocol: &'static dyn AnyProtocol, bounds: Bounds) -> Option<ExhaustiveSearch> {
        let world = World::new(&model_checker::usual(protocol)).ok()?;
        let theory = theory(protocol.profile().name)?;
        let question = Question {
            harms: theory.theorems.iter().map(|it| Failure::Invariant(it)).collect(),
            bounds,
            ..Question::default()
        };
        let search = Search::new(&world, theory, &question);
        let limits = Limits {
            situations: LIMITS.situations / if search.is_fast() { 1 } else { SLOWER },
            ..LIMITS
        };
        let searched = Some(Searched { scope: question.scope(&world), ..Searched::default() });
        Some(ExhaustiveSearch {
            search,
            limits,
            progress: Progress { searched, ..Progress::NOT_BEGUN },
        })
    }

    /// Does a few milliseconds of work.
    pub fn step(&mut self) -> &Progress {
        let end = self
            .search
            .advance(if self.search.is_fast() { SLICE } else { SLICE / SLOWER }, &self.limits);
        self.progress.searched.iter_mut().for_each(|it| it.note(&self.search, end.as_ref()));
        if let Some(End::Found(_, acts)) = &end {
            self.progress.lengths.push(acts.len() as u64);
        }
        self.progress.is_done = end.is_some();
        &self.progress
    }
}
