//! Looks for conditions in the normal run and in random runs, which go much deeper than a search of
//! all schedules, and make more kinds of moves.
//!
//! Each run pursues one condition. The runs that came closest are kept, and most later runs
//! continue one of them. The seed is fixed and the work is counted, so a question gets the same
//! answer on every machine.

mod hints;
mod moves;
mod score;
mod shrink;
mod walk;

use super::reach::Schedule;
use super::reach::bounds::Stated;
use crate::scenario::condition::Condition;
use crate::scenario::vocabulary::NEXT_LEADER;
use crate::session::Session;
use crate::session::random::Random;
use crate::session::running::explore::Goals;
use hints::Hints;
use moves::Style;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::profile::Workload;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::load::ENTRY_COST;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::world::World;
use score::{REACHED, Score};
use walk::Walk;

/// The work of one step of the simulator. Reading one variable is one unit of work.
const STEP_WORK: u64 = 3;

/// The work after which [`first_run`] gives up.
const GLANCE_WORK: u64 = 40_000;

/// The number of promising runs that are kept for each condition.
const PROMISING_MAX: usize = 24;

/// The number of runs after which `not safe` settles for a stale read instead of a violated invariant.
const LITERAL_RUNS: usize = 300;

/// The length up to which a promising run is cheap enough to shrink for a rival.
const INTERRUPTED_MAX: usize = 40;

/// A run of more steps than this may have detours, so further runs get this much work to beat it.
const LONG_STEPS: u64 = 18;
const SHORTENING_WORK: u64 = 100_000;

/// A condition, and how close the runs have come to it.
struct Target {
    condition: Condition,
    hints: Hints,
    /// The work of evaluating it once.
    cost: u64,
    runs: usize,
    promising: Vec<(Score, Vec<Action>)>,
}

pub(crate) struct RandomRuns {
    /// The world of the question, and the actions that switch it to manual scheduling.
    origin: (World, Vec<Action>),
    /// The world after those actions.
    start: World,
    goals: Goals,
    targets: Vec<Target>,
    stated: Stated,
    random: Random,
    /// The latest run up to its first leader. Some runs begin with it, because faults often prevent an election.
    election: Vec<Action>,
    /// The nodes that never restart.
    pub down: NodeSet,
    /// The schedule for each condition that has been reached.
    pub schedules: Vec<Option<Schedule>>,
    pub work: u64,
}

/// A short run that makes a condition true, if the normal run or one of a few random runs does.
pub fn first_run(session: &Session, condition: &str) -> Option<Schedule> {
    let condition = condition.parse::<Condition>().ok()?.as_meant(session.facts());
    let mut runs = RandomRuns::new(session, &[condition], Stated::default(), false);

    while runs.work < GLANCE_WORK && runs.schedules[0].is_none() && runs.play() {}
    runs.schedules.pop()?
}

impl RandomRuns {
    /// With `sends_named`, clients also send the commands that a condition names.
    pub fn new(
        session: &Session,
        conditions: &[Condition],
        stated: Stated,
        sends_named: bool,
    ) -> RandomRuns {
        let world = session.world();
        let target = |condition: &Condition| Target {
            condition: condition.clone(),
            hints: Hints::new(session, condition, sends_named),
            cost: score::cost(condition, session),
            runs: 0,
            promising: Vec::new(),
        };

        let (start, preparations) = manual(world);
        let mut runs = RandomRuns {
            origin: (world.clone(), preparations),
            start,
            goals: session.goals(Vec::new()),
            targets: conditions.iter().map(target).collect(),
            stated,
            random: Random::named("random runs", 1),
            election: Vec::new(),
            down: NodeSet::EMPTY,
            schedules: vec![None; conditions.len()],
            work: 0,
        };
        runs.record(&[]);
        runs
    }

    /// Plays one run. Returns false if every condition already had a good enough schedule.
    pub fn play(&mut self) -> bool {
        let may_improve = |it: &Schedule| it.steps > LONG_STEPS && self.work < SHORTENING_WORK;
        let open = (0..self.targets.len())
            .filter(|it| self.schedules[*it].as_ref().is_none_or(may_improve));
        let Some(index) = open.min_by_key(|it| self.targets[*it].runs) else { return false };

        match self.walk(index) {
            (REACHED, actions) => {
                let actions = self.shrink(index, REACHED, &actions);
                self.record(&actions);
            }
            (score, actions) => self.keep(index, score, actions),
        }

        let target = &mut self.targets[index];
        target.runs += 1;
        if target.runs == LITERAL_RUNS {
            target.condition = score::with_guarantee(&target.condition, &self.start);
        }
        true
    }

    /// The number of runs so far.
    pub fn count(&self) -> u64 {
        self.targets.iter().map(|it| it.runs as u64).sum()
    }

    /// The run that came closest to a condition, with the invariant that it violates, or else the
    /// values that the condition reads at its end.
    pub fn nearest(&mut self, index: usize) -> Option<(Schedule, String)> {
        let promising = self.targets[index].promising.iter();
        let (score, actions) =
            promising.min_by_key(|(score, it)| (REACHED - score, it.len()))?.clone();
        let actions = self.shrink(index, score, &actions);

        let end = shrink::replay(&self.start, &actions);
        let breach = end.world.breaches()[self.start.breaches().len()..].last();
        let values =
            self.targets[index].condition.explain(&self.goals.facts(&end.world, &end.cited));
        let outcome = breach.map_or(values, |it| Failure::Invariant(it.invariant).to_string());
        Some((self.schedule(&actions)?, outcome))
    }

    fn score(&self, index: usize, world: &World, cited: &[&'static Rule]) -> Score {
        score::of(&self.targets[index].condition, &self.goals.facts(world, cited))
    }

    /// Chooses the earlier actions with which a run begins, and the style in which it goes on.
    fn plan(&mut self, index: usize, random: &mut Random) -> (Vec<Action>, Style) {
        let runs = self.targets[index].runs;
        if self.count() == 0 {
            return (Vec::new(), Style::normal(&self.start));
        }
        if let Some(beginning) = self.interrupted(index, random) {
            return (beginning, Style::rival(&self.start, runs, random));
        }

        let Target { condition, promising, .. } = &self.targets[index];
        let regroups = random.chance(if self.start.is_sound() { 10 } else { 40 });
        let style = if regroups { Style::regrouped } else { Style::draw };
        if promising.is_empty() || random.chance(35) {
            let is_led = !condition.reads_global(NEXT_LEADER) && random.chance(40);
            let beginning = if is_led { self.election.clone() } else { Vec::new() };
            return (beginning, style(&self.start, runs, random));
        }

        let (_, actions) = &promising[random.below(promising.len())];
        let length = if random.chance(50) { actions.len() } else { random.below(actions.len()) };
        let style = if !regroups && random.chance(60) { Style::brief } else { style };
        (actions[..length].to_vec(), style(&self.start, runs, random))
    }

    /// Plays a run, and returns its best score with the actions that lead to it.
    fn walk(&mut self, index: usize) -> (Score, Vec<Action>) {
        let mut random = self.random.fork();
        let (beginning, style) = self.plan(index, &mut random);
        let target = &self.targets[index];

        let is_about_election = target.condition.reads_global(NEXT_LEADER);
        let mut elected_after = None;
        let mut best = (self.score(index, &self.start, &[]), 0);
        let mut length = beginning.len();
        let mut goes_on = |world: &World, cited: &[&'static Rule]| {
            let score = self.score(index, world, cited);
            length += 1;
            elected_after = elected_after.or(world.leader().map(|_| length));
            if score > best.0 {
                best = (score, length);
            }

            // Once the wrong node has won the next election, no later step can help.
            let is_lost = is_about_election
                && score == 0
                && world.observer().next_leader(self.start.steps()).is_some();
            score < REACHED && !is_lost
        };
        let walk = Walk::new(&self.start, self.stated, self.down, random, &mut goes_on);
        let mut actions = walk.play(&beginning, &style, &target.hints);

        let evaluations = (actions.len() - beginning.len()) as u64;
        self.work += STEP_WORK * (actions.len() + style.moves) as u64 + target.cost * evaluations;
        if let Some(length) =
            elected_after.filter(|_| beginning.is_empty() && self.start.leader().is_none())
        {
            self.election = actions[..length].to_vec();
        }

        actions.truncate(best.1);
        (best.0, actions)
    }

    /// Sometimes returns only the necessary steps of a promising run, for a rival proposer to
    /// interrupt. Other runs nearly always let a quorum accept the first value.
    fn interrupted(&mut self, index: usize, random: &mut Random) -> Option<Vec<Action>> {
        let Target { promising, runs, .. } = &self.targets[index];
        let has_rivals = matches!(self.start.protocol().profile().workload, Workload::Proposals(_));
        if !has_rivals || *runs < PROMISING_MAX || promising.is_empty() || !random.chance(25) {
            return None;
        }

        let (score, actions) = promising[random.below(promising.len())].clone();
        (actions.len() <= INTERRUPTED_MAX).then(|| self.shrink(index, score, &actions))
    }

    /// Keeps a promising run in place of a random one that is no better, so that dead ends go away.
    fn keep(&mut self, index: usize, score: Score, actions: Vec<Action>) {
        let promising = &mut self.targets[index].promising;
        match promising.get_mut(self.random.below(PROMISING_MAX)) {
            _ if actions.is_empty() => {}
            Some(kept) if kept.0 > score => {}
            Some(kept) => *kept = (score, actions),
            None => promising.push((score, actions)),
        }
    }

    /// Removes the actions that a run does not need for its score.
    fn shrink(&mut self, index: usize, score: Score, actions: &[Action]) -> Vec<Action> {
        let is_enough = |end: &shrink::Replay| self.score(index, &end.world, &end.cited) >= score;
        let (actions, steps) = shrink::shrink(&self.start, actions, &is_enough);

        self.work += STEP_WORK * steps;
        actions
    }

    /// Records a run as the answer to each condition that is true at its end, unless that has a shorter one.
    fn record(&mut self, actions: &[Action]) {
        let end = shrink::replay(&self.start, actions);

        for index in 0..self.targets.len() {
            if self.schedules[index].as_ref().is_none_or(|it| it.steps > actions.len() as u64)
                && self.score(index, &end.world, &end.cited) == REACHED
            {
                self.schedules[index] = self.schedule(actions);
            }
        }
    }

    /// The schedule of a run, unless it has more steps than the reader allows.
    fn schedule(&self, actions: &[Action]) -> Option<Schedule> {
        let (world, preparations) = &self.origin;
        let fits = self.stated[0].is_none_or(|steps| actions.len() <= steps.into());
        fits.then(|| Schedule::of(world, &[preparations, actions].concat()))
    }
}

/// A world in which nothing happens by itself, and the actions that made it so.
fn manual(world: &World) -> (World, Vec<Action>) {
    let no_cost = Action::Set { option: ENTRY_COST.name.into(), value: "0ms".into() };
    let switches = [
        (!world.timers_manual()).then_some(Action::TimersManual(true)),
        (!world.network_manual()).then_some(Action::NetworkManual(true)),
        (world.load().entry_cost > 0).then_some(no_cost),
    ];

    let actions: Vec<Action> = switches.into_iter().flatten().collect();
    (shrink::replay(&world.unwatched(), &actions).world, actions)
}
