//! "Can this happen?": a search for the shortest schedule that makes a condition true, in short slices.
//!
//! One search can look for several conditions. Its [`Report`] is the only source of answers, and [`Report::answer`] says no
//! only if the search has covered every schedule within the bounds. The search uses no coarse steps, because a condition
//! can be true between a message and its reply.

pub mod bounds;
mod footprint;
pub mod left_out;
mod need;
#[cfg(test)]
mod tests;

use super::search::LIMITS;
use crate::scenario::condition::Condition;
use crate::session::Session;
use crate::session::exporting::swarm_export::moves;
use crate::session::opening::open::open_scenario;
use crate::session::running::explore::Goals;
use need::Needs;
use quorarium_engine::model_checker::{
    self, Aim, End, Footprint, Guided, Limits, Need, Question, Search, Watch,
};
use quorarium_engine::protocol::theory::Theory;
use quorarium_engine::protocols::theory;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The number of states that one slice expands.
const SLICE: usize = 256;

/// A search that copies whole worlds is about this many times slower, so its slices and its limit are smaller.
const SLOWER: usize = 32;

/// The maximum length of a schedule, and how many steps of each kind it may have.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bounds {
    pub steps: u8,
    pub timeouts: u8,
    pub heartbeats: u8,
    /// Writes of clients, or values that are proposed.
    pub requests: u8,
    pub crashes: u8,
    pub duplicates: u8,
}

/// What to search for.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Query {
    /// The scenario at whose end the search starts.
    pub scenario: String,
    /// The fingerprint of that state.
    pub fingerprint: u64,
    pub conditions: Vec<String>,
    pub bounds: Bounds,
}

impl Query {
    /// Replays the scenario, and reads the conditions.
    pub(crate) fn open(&self) -> Result<(Session, Vec<Condition>), String> {
        let session = open_scenario(&self.scenario).map_err(|error| error.sentence())?.session;
        if session.world().has_code() {
            return Err(crate::session::opening::code::NO_SEARCH.to_string());
        }
        if session.fingerprint() != self.fingerprint {
            return Err("the run does not replay to the same state".to_string());
        }

        let read = |text: &String| session.read_goal(text).map_err(|error| error.message);
        let conditions = self.conditions.iter().map(read).collect::<Result<_, _>>()?;
        Ok((session, conditions))
    }
}

/// A schedule that makes a condition true.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schedule {
    /// Its statements, which begin by switching to manual timers and a manual network.
    pub lines: Vec<String>,
    pub steps: u64,
    /// The fingerprint of the state at its end.
    pub fingerprint: u64,
    /// False if the search was too large to rule out every shorter schedule.
    pub is_shortest: bool,
}

impl Schedule {
    /// The schedule that takes these actions in a world.
    pub(crate) fn of(start: &World, actions: &[Action]) -> Schedule {
        let mut world = start.clone();
        let lines = moves(&mut world, actions);

        let steps = world.steps() - start.steps();
        Schedule { lines, steps, fingerprint: world.fingerprint(), is_shortest: false }
    }
}

/// Why a search ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ending {
    /// Every condition has a schedule.
    Found,
    /// Every schedule within the bounds was covered, and some of them could have been longer.
    Steps,
    /// Every schedule within the other bounds was covered, however long it is.
    Exhausted,
    /// The search reached its limit of this many states.
    States(u64),
    /// The search reached its limit of this many megabytes.
    Memory(u64),
    /// A condition reads the history, so only random runs have looked for it.
    OnlyRandom,
    /// The search could not start, or a condition could not be evaluated.
    Failed(String),
}

/// What a search has found so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The schedule for each condition that has one.
    pub schedules: Vec<Option<Schedule>>,
    /// For a condition without one, the random run that came closest, and the values at its end.
    pub nearest: Vec<Option<(Schedule, String)>>,
    /// The bounds to which the ending applies.
    pub bounds: Bounds,
    /// The number of random runs.
    pub runs: u64,
    pub states: u64,
    /// No schedule of up to this many steps makes one of the other conditions true.
    pub depth: u64,
    pub ending: Option<Ending>,
}

/// The answer for one condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer<'a> {
    AlreadyTrue,
    Yes(&'a Schedule),
    /// No schedule within the bounds makes the condition true.
    No,
    /// The search gave up at a limit.
    NotFound,
    Failed(&'a str),
    /// The search is still running, or it was stopped.
    Open,
}

impl Report {
    /// The report of a search that could not go on.
    #[cfg(target_arch = "wasm32")]
    pub fn failed(reason: String) -> Report {
        Report { ending: Some(Ending::Failed(reason)), ..Report::default() }
    }

    /// The answer for the condition at an index.
    pub fn answer(&self, index: usize) -> Answer<'_> {
        match (self.schedules.get(index).and_then(Option::as_ref), &self.ending) {
            (Some(Schedule { steps: 0, .. }), _) => Answer::AlreadyTrue,
            (Some(schedule), _) => Answer::Yes(schedule),
            (None, Some(Ending::Steps | Ending::Exhausted)) => Answer::No,
            (None, Some(Ending::States(_) | Ending::Memory(_) | Ending::OnlyRandom)) => {
                Answer::NotFound
            }
            (None, Some(Ending::Failed(reason))) => Answer::Failed(reason),
            (None, Some(Ending::Found) | None) => Answer::Open,
        }
    }
}

/// True if the end of an fsync is a step of a search from this world.
pub fn has_syncs(world: &World) -> bool {
    model_checker::has_slow_disks(world)
        || world.cluster().nodes().any(|node| !world.host(node).disk.is_synced())
}

/// A running search.
pub struct Reach {
    world: World,
    goals: Rc<Goals>,
    question: Question,
    search: Guided,
    pub limits: Limits,
    pub report: Report,
}

impl Reach {
    /// Replays the query's scenario, and prepares the search.
    pub fn new(query: &Query) -> Result<Reach, String> {
        let (session, conditions) = query.open()?;
        Reach::of(&session, conditions, query.bounds)
    }

    /// Prepares a search from the current step of a session.
    pub(super) fn of(
        session: &Session,
        conditions: Vec<Condition>,
        bounds: Bounds,
    ) -> Result<Reach, String> {
        let footprint = footprint::of(session, &conditions);
        Reach::start(session, conditions, bounds, footprint)
    }

    /// Without a footprint, the search copies worlds and reduces nothing.
    fn start(
        session: &Session,
        conditions: Vec<Condition>,
        bounds: Bounds,
        footprint: Option<Footprint>,
    ) -> Result<Reach, String> {
        if let Some(condition) = conditions.iter().find(|it| session.reads_history(it)) {
            return Err(format!(
                "cannot check `{condition}` on every schedule, because it depends on the history"
            ));
        }

        let world = session.world().clone();
        if world.load_size() > world.load().size() {
            return Err("a node is still processing writes; step forward until it has finished, and search again".to_string());
        }
        let question = Question {
            harms: footprint
                .iter()
                .flat_map(|_| footprint::invariants(&world, &conditions))
                .collect(),
            bounds: model_checker::Bounds {
                timeouts: Some(bounds.timeouts),
                heartbeats: Some(bounds.heartbeats),
                requests: Some(bounds.requests),
                crashes: Some(bounds.crashes),
                duplicates: bounds.duplicates,
            },
            has_syncs: has_syncs(&world),
            ignores_symmetry: !conditions.iter().all(|it| need::is_symmetric(&world, it)),
            ..Question::default()
        };
        let report =
            Report { schedules: vec![None; conditions.len()], bounds, ..Report::default() };
        let goals = Rc::new(session.goals(conditions.clone()));
        let needs = conditions.iter().map(|it| Needs { session, goals: &goals }.of_goal(it));
        let limits = Limits { depth: usize::from(bounds.steps), ..LIMITS };
        let mut aim = Aim { needs: needs.collect(), ..plain_aim(&world, &goals, limits.depth) };
        // Each further node that a condition needs may have to stay outside of the others' quorum.
        aim.quorum += footprint.as_ref().and_then(|it| it.witnesses?.checked_sub(1)).unwrap_or(0);
        aim.footprint = footprint;
        let search = Guided::new(&world, theory_of(&world)?, &question, aim);
        Ok(Reach { world, goals, question, search, limits, report })
    }

    /// Lets the search use several threads.
    pub fn use_threads(&mut self, threads: model_checker::Threads) {
        self.search.use_threads(threads);
    }

    /// Does a few milliseconds of work.
    pub fn step(&mut self) -> &Report {
        if self.report.ending.is_none() {
            self.report.ending = self.advance().unwrap_or_else(|why| Some(Ending::Failed(why)));
            self.report.states = self.search.states() as u64;
            self.report.depth = self.search.depth() as u64;
        }
        &self.report
    }

    fn advance(&mut self) -> Result<Option<Ending>, String> {
        let slower = if self.search.is_fast() { 1 } else { SLOWER };
        let limits = Limits { situations: self.limits.situations / slower, ..self.limits };
        let Some(end) = self.search.advance(SLICE / slower, &limits) else { return Ok(None) };
        Ok(match end {
            End::Watched(actions) => self.record(&actions)?,
            End::Found(_, actions) => {
                let ending = self.record(&actions)?;
                // Only whole worlds remember a violation, so the search cannot continue past this one without them.
                if ending.is_none() {
                    self.question.harms.clear();
                    let needs = self.report.schedules.iter().map(|_| Need::UNKNOWN).collect();
                    let aim =
                        Aim { needs, ..plain_aim(&self.world, &self.goals, self.limits.depth) };
                    self.search =
                        Guided::new(&self.world, theory_of(&self.world)?, &self.question, aim);
                }
                ending
            }
            End::Depth => Some(Ending::Steps),
            End::Exhausted => Some(Ending::Exhausted),
            End::Situations => Some(Ending::States(limits.situations as u64)),
            End::Memory => Some(Ending::Memory(limits.bytes as u64 >> 20)),
        })
    }

    /// Records a schedule as the answer to each open condition that it makes true.
    fn record(&mut self, actions: &[Action]) -> Result<Option<Ending>, String> {
        let reached = self.goals.close_reached(&self.world, actions)?;
        let mut schedule = Schedule::of(&self.world, actions);
        schedule.is_shortest = schedule.steps <= self.search.depth() as u64 + 1;

        for index in reached {
            self.search.close(index);
            self.report.schedules[index] = Some(schedule.clone());
        }
        Ok(self.report.schedules.iter().all(Option::is_some).then_some(Ending::Found))
    }
}

fn theory_of(world: &World) -> Result<Theory, String> {
    let profile = world.protocol().profile();
    theory(profile.name).ok_or_else(|| format!("cannot explore {}", profile.title))
}

/// The aim of a search that reduces nothing.
fn plain_aim(world: &World, goals: &Rc<Goals>, depth: usize) -> Aim {
    let goals = Rc::clone(goals);
    let watch: Watch = Rc::new(move |world, cited| goals.is_any_reached(world, cited));
    Aim { watch, footprint: None, needs: Vec::new(), depth, quorum: bounds::quorum(world).into() }
}

/// A search for violations of a question's invariants and of a session's `always` and `never` lines, which `watch` stands
/// for. It copies worlds only if the lines need that.
pub fn search_lines(
    session: &Session,
    theory: Theory,
    question: &Question,
    watch: Watch,
) -> Search {
    let (world, conditions) = (session.world(), session.watched_conditions());
    let are_checked =
        footprint::invariants(world, &conditions).iter().all(|it| question.harms.contains(it));
    match footprint::of(session, &conditions).filter(|_| are_checked && !question.is_coarse) {
        Some(footprint) => {
            let footprint = Footprint { witnesses: None, ..footprint };
            Search::with_footprint(world, theory, question, watch, &footprint)
        }
        None => Search::watching(world, theory, question, Some(watch)),
    }
}
