//! Searches for moves that reach goals from a given state, by playing variations of the author's solution on copies of the run.
//!
//! A success proves that the goals can be reached. A failure proves nothing, so only the author can call an attempt lost.

use super::super::Do;
use super::super::solution::{allows, parsed};
use crate::scenario::condition::Condition;
use crate::scenario::statement::Statement;
use crate::session::Session;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;
use std::cell::Cell;

/// The events after which a trial ends a wait. That is enough for several elections.
const WAIT_EVENTS: u32 = 300;

/// The events that a repaired cluster gets to recover, before the solution is played.
const RECOVERY_EVENTS: u32 = 120;

/// The work that one search may do, in events, so that the page stays responsive.
const BUDGET: u64 = 40_000;

/// The work that a search without variations may do. It is higher, because that search decides how much of a run is kept.
const PLAIN_BUDGET: u64 = 160_000;

/// The cost of copying a run, in events.
const COPY_COST: u64 = 10;

/// A search for moves that reach some of a part's goals.
#[derive(Clone)]
pub(super) struct Trials<'a> {
    /// All goals of the part.
    tasks: Vec<&'a Do>,
    /// The world in which the goals were set.
    start: World,
    /// What follows each move, if the goals are played in turns.
    turn: Option<Vec<(u32, Statement)>>,
    wanted: Vec<Condition>,
    /// The conditions under which a trial gives up, each with the place in `wanted` of the goal that it loses.
    hopeless: Vec<(usize, Condition)>,
    /// The variations of the solution, the most promising first.
    plans: Vec<Vec<Statement>>,
    /// The solution of the wanted goals, and the one that starts at the part's first goal.
    solutions: [Vec<Statement>; 2],
    budget: Cell<u64>,
}

impl<'a> Trials<'a> {
    /// A search for the goals at these places in `tasks`, in ascending order.
    pub fn new(
        tasks: Vec<&'a Do>,
        wanted: &[usize],
        start: World,
        turn: Option<Vec<(u32, Statement)>>,
    ) -> Trials<'a> {
        let solutions = |tasks: &[&Do]| -> Vec<Statement> {
            tasks.iter().flat_map(|task| parsed(&task.solution)).collect()
        };
        let first = wanted.first().copied().unwrap_or(0);
        let end = wanted.last().map_or(0, |last| last + 1);
        let (own, whole) = (solutions(&tasks[first..end]), solutions(&tasks[..end]));

        // The reader may have done any beginning of the solution, or any one of its moves.
        let endings = (0..whole.len()).map(|skipped| whole[skipped..].to_vec());
        let gapped = (1..whole.len()).map(|gap| [&whole[..gap], &whole[gap + 1..]].concat());
        let mut plans = Vec::new();
        for plan in [own.clone(), Vec::new()].into_iter().chain(endings).chain(gapped) {
            if !plans.contains(&plan) {
                plans.push(plan);
            }
        }

        let check = |place: &usize| tasks[*place].check.parse().ok();
        Trials {
            wanted: wanted.iter().filter_map(check).collect(),
            hopeless: Vec::new(),
            tasks,
            start,
            turn,
            plans,
            solutions: [own, whole],
            budget: Cell::new(BUDGET),
        }
    }

    /// Makes each trial end as soon as a goal is lost before it is reached. `goals` are the places that [`Trials::new`] was given.
    pub fn trusting_lost(mut self, goals: &[usize]) -> Trials<'a> {
        // `or` binds loosest, so the alternatives need no parentheses.
        let any =
            |task: &Do| Vec::from_iter(task.lost.iter().map(|way| &*way.condition)).join(" or ");
        let lost = goals.iter().map(|goal| any(self.tasks[*goal]).parse().ok());
        self.hopeless = lost.enumerate().filter_map(|(goal, it)| Some((goal, it?))).collect();
        self
    }

    /// The same search with only the author's solution, and with a budget of its own.
    pub fn without_variations(&self) -> Trials<'a> {
        let mut plans = self.solutions.to_vec();
        plans.dedup();
        Trials { plans, budget: Cell::new(PLAIN_BUDGET), ..self.clone() }
    }

    /// False once the search has used up its budget.
    pub fn can_go_on(&self) -> bool {
        self.budget.get() > 0
    }

    /// Moves that reach the goals from the end of a run, after repairs if necessary.
    pub fn find(&self, run: &Session) -> Option<Vec<Statement>> {
        let repairs = statements_of(run, &self.repairs(run));
        let recovery = [&repairs[..], &[Statement::Step(RECOVERY_EVENTS)]].concat();
        let mut openings = vec![Vec::new()];
        if !repairs.is_empty() {
            openings.extend([repairs, recovery]);
        }

        let with_any_opening =
            |plan: &Vec<Statement>| openings.iter().find_map(|it| self.attempt(run, it, plan));
        self.plans.iter().find_map(with_any_opening)
    }

    /// Repairs after which the goals can be reached, without a spare one. The list is empty if the goals need none.
    pub fn needed_repairs(&self, run: &Session) -> Option<Vec<Action>> {
        let works = |repairs: &[Action], plan: &[Statement]| {
            self.attempt(run, &statements_of(run, repairs), plan).is_some()
        };
        if self.plans.iter().any(|plan| works(&[], plan)) {
            return Some(Vec::new());
        }

        let mut repairs = Some(self.repairs(run)).filter(|it| !it.is_empty())?;
        let plan = self.plans.iter().find(|plan| works(&repairs, plan))?;
        for spare in (0..repairs.len()).rev() {
            let fewer = [&repairs[..spare], &repairs[spare + 1..]].concat();
            if !fewer.is_empty() && (works(&fewer, plan) || works(&fewer, &[])) {
                repairs = fewer;
            }
        }
        Some(repairs)
    }

    /// The actions that undo the reader's own faults, as far as a solution may use them.
    fn repairs(&self, run: &Session) -> Vec<Action> {
        let world = run.world();
        let was_down = |node| {
            self.start.cluster().nodes().any(|it| it == node) && !self.start.host(node).is_awake()
        };
        let nodes = world.cluster().nodes().filter(|node| !was_down(*node));
        let wakings = nodes.flat_map(|node| [Action::Restart(node), Action::Resume(node)]);
        let is_new = |cut: &_| self.start.links().cuts().all(|it| it != *cut);
        let cuts: Vec<_> = world.links().cuts().filter(is_new).collect();
        let healing = (!cuts.is_empty()).then_some(Action::Heal(cuts));
        let held = world.held_messages().filter(|it| !self.start.is_held(it));
        let repairs = wakings.chain(healing).chain(held.map(|it| Action::Release(it.number)));

        let is_allowed = |action: &Action| {
            let statement = run.statement_of(action);
            statement.is_some_and(|it| self.tasks.iter().any(|task| allows(task, &it)))
        };
        repairs.filter(|it| world.check(it).is_ok() && is_allowed(it)).collect()
    }

    /// Plays moves on a copy, skipping the impossible ones. Returns what it did if that reached the goals.
    fn attempt(
        &self,
        run: &Session,
        opening: &[Statement],
        plan: &[Statement],
    ) -> Option<Vec<Statement>> {
        if !self.can_go_on() {
            return None;
        }

        let mut copy = run.copy();
        let moves = [opening, plan].concat();
        let made = match &self.turn {
            Some(turn) => self.play_in_turns(&mut copy, &moves, turn),
            None => self.play(&mut copy, &moves),
        };

        let cost = copy.position().saturating_sub(run.position()) + COPY_COST;
        self.budget.set(self.budget.get().saturating_sub(cost));
        made
    }

    /// Lets the cluster run on after the last move.
    fn play(&self, copy: &mut Session, moves: &[Statement]) -> Option<Vec<Statement>> {
        let hopeless = self.hopeless.iter().map(|(_, condition)| condition);
        copy.set_goals(self.wanted.iter().chain(hopeless).cloned());
        let is_won = |it: &Session| !it.goals_reached()[..self.wanted.len()].contains(&false);
        let is_over = |it: &Session| is_won(it) || self.is_lost(it);

        let ending = match copy.world().network_manual() {
            true => Statement::Settle,
            false => Statement::Step(WAIT_EVENTS),
        };
        let mut made = Vec::new();
        for statement in moves.iter().chain([&ending]) {
            if !is_over(copy) {
                made.extend(copy.rehearse(statement, WAIT_EVENTS, &is_over));
            }
        }
        is_won(copy).then_some(made)
    }

    /// Judges the goals only after each turn, as the player does.
    fn play_in_turns(
        &self,
        copy: &mut Session,
        moves: &[Statement],
        turn: &[(u32, Statement)],
    ) -> Option<Vec<Statement>> {
        let (mut made, mut won) = (Vec::new(), vec![false; self.wanted.len()]);
        for action in moves {
            if copy.perform(action).is_err() {
                continue;
            }
            copy.play_turn(turn).ok()?;
            made.push(action.clone());

            let holds = |condition: &Condition| condition.holds(copy.facts()) == Ok(true);
            won.iter_mut().zip(&self.wanted).for_each(|(is_won, goal)| *is_won |= holds(goal));
            if !won.contains(&false) {
                return Some(made);
            }
            if self.hopeless.iter().any(|(goal, lost)| !won[*goal] && holds(lost)) {
                break;
            }
        }
        None
    }

    /// A goal that was reached cannot be lost, and the next goal may even need a state in which its `lost` holds.
    fn is_lost(&self, trial: &Session) -> bool {
        let reached = trial.goals_reached();
        let (won, lost) = reached.split_at(self.wanted.len());
        self.hopeless.iter().zip(lost).any(|((goal, _), is_lost)| *is_lost && !won[*goal])
    }
}

pub(super) fn statements_of(run: &Session, actions: &[Action]) -> Vec<Statement> {
    actions.iter().filter_map(|action| run.statement_of(action)).collect()
}
