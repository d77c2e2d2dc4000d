//! A run of Basic Paxos that an adversary schedules, so that no value is chosen. The reader can take over at any step.

mod moves;

use crate::picture::charts::undecided::Mark;
use crate::scene::{Scene, scene};
use crate::session::exporting::swarm_export;
use crate::session::opening::open::open_scenario;
use moves::{Choice, Move};
use quorarium_engine::model_checker::VALUES;
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::adversary::{self, Future};
use quorarium_engine::sim::trace::TraceLine;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use std::collections::VecDeque;

/// The name of the protocol that runs.
pub const PROTOCOL: &str = "paxos";

const SETUP: &str = "cluster paxos proposers=2 acceptors=3 learners=0\nset backoff off\ntimers manual\nnetwork manual\n";

/// The maximum length of a run, which is about 400 ballots.
pub const STEPS_MAX: usize = 5_000;

/// Who picks the next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hand {
    /// The adversary.
    Adversary,
    /// One proposer runs without competition.
    Future,
    /// A random scheduler.
    Chance,
}

impl Hand {
    /// Says how the steps are picked.
    pub fn description(self) -> &'static str {
        match self {
            Hand::Adversary => tr!("The adversary reorders messages but never drops one."),
            Hand::Future => tr!("One proposer runs without competition."),
            Hand::Chance => tr!("Messages arrive in random order."),
        }
    }
}

/// The state of the run after one step.
pub struct Moment {
    pub world: World,
    action: Action,
    /// What happened.
    pub line: Option<TraceLine>,
    /// Who picked the step.
    pub hand: Hand,
    /// The value that each proposer would get chosen without competition, and the steps to it.
    pub futures: [Option<Future>; 2],
    /// The highest ballot so far.
    pub ballot: Epoch,
    /// The number of ballots so far.
    pub ballots: u64,
    /// The longest wait of a message so far, in steps.
    pub longest_wait: u64,
}

impl Moment {
    /// The number of steps until a value is chosen, or `None` if no future chooses it.
    pub fn steps_to(&self, value: &str) -> Option<usize> {
        self.future(value).map(|it| it.actions.len())
    }

    /// The shortest future that chooses a value.
    pub fn future(&self, value: &str) -> Option<&Future> {
        self.futures
            .iter()
            .flatten()
            .filter(|it| it.value.to_string() == value)
            .min_by_key(|it| it.actions.len())
    }

    /// True if both values can still be chosen.
    pub fn is_open(&self) -> bool {
        VALUES[..2].iter().all(|value| self.future(value).is_some())
    }

    /// The chosen value, if there is one.
    pub fn chosen(&self) -> Option<String> {
        adversary::chosen(&self.world).map(|it| it.to_string())
    }

    /// The scene after this step.
    pub fn scene(&self) -> Scene {
        scene(&self.world, false)
    }
}

/// The run, with the state after each of its steps.
pub struct Undecided {
    start: World,
    /// The state after each step, from step 1.
    pub moments: Vec<Moment>,
    /// Who picks the steps after the last one.
    pub hand: Hand,
    planned: VecDeque<Action>,
    /// The seed of the random scheduler, which changes each time that it takes over.
    seed: u32,
    /// The reader's interventions that still shape the run, in the order of their steps.
    moves: Vec<Move>,
}

impl Undecided {
    /// Starts a run in which both proposers have begun. Returns `None` if the protocol's code is not loaded.
    pub fn new() -> Option<Undecided> {
        let start = open_scenario(SETUP).ok()?.session.world().clone();
        let proposers = adversary::proposers(&start);
        let mut run = Undecided {
            start,
            moments: Vec::new(),
            hand: Hand::Adversary,
            planned: VecDeque::new(),
            seed: 0,
            moves: Vec::new(),
        };
        for (proposer, value) in proposers.into_iter().zip(VALUES) {
            run.perform(Action::Propose {
                proposer,
                value: Operation::Word(value.to_string()),
                round: None,
            })?;
        }
        Some(run)
    }

    /// The first step after which both values are possible.
    pub const FIRST: usize = 2;

    /// The moment after a step.
    pub fn at(&self, step: usize) -> &Moment {
        &self.moments[step.clamp(1, self.moments.len()) - 1]
    }

    /// States the outcome after a step in one sentence.
    pub fn headline(&self, step: usize) -> String {
        let now = self.at(step);
        match (now.chosen(), VALUES[..2].iter().find(|value| now.future(value).is_some())) {
            (Some(value), _) => {
                tr!("{value} is chosen after {ballots} proposals.", value, ballots = now.ballots)
            }
            (None, Some(value)) if !now.is_open() => {
                tr!("Either proposer would now pick {value}.", value)
            }
            _ if step >= STEPS_MAX => {
                tr!("Still no decision after {ballots} proposals.", ballots = now.ballots)
            }
            _ => tr!("No value chosen after {ballots} proposals.", ballots = now.ballots),
        }
    }

    /// The points of the chart that ends at a step. It has room for no more than 600.
    pub fn marks(&self, step: usize) -> Vec<Mark> {
        let mark = |it: &Moment| Mark {
            short: [0, 1].map(|value| it.steps_to(VALUES[value])),
            ballot: it.ballot,
        };
        self.moments[step.saturating_sub(600).max(1)..step].iter().map(mark).collect()
    }

    fn perform(&mut self, action: Action) -> Option<()> {
        let last = self.moments.last();
        let mut world = last.map_or(&self.start, |it| &it.world).clone();
        let event = world.perform(&action, true).ok()?;
        let proposers = adversary::proposers(&world);
        let own = |world: &World| {
            proposers
                .iter()
                .filter_map(|it| world.status(*it))
                .map(|it| it.epoch)
                .collect::<Vec<_>>()
        };
        let is_new = own(&world) != own(last.map_or(&self.start, |it| &it.world));
        self.moments.push(Moment {
            line: event.map(|event| TraceLine::new(event, world.cluster())),
            hand: self.hand,
            futures: [0, 1].map(|index| adversary::future(&world, proposers[index])),
            ballot: own(&world).into_iter().max().unwrap_or_default(),
            ballots: last.map_or(0, |it| it.ballots) + u64::from(is_new),
            longest_wait: last.map_or(0, |it| it.longest_wait).max(adversary::longest_wait(&world)),
            action,
            world,
        });
        Some(())
    }

    /// Adds a step, or returns false if the run is over. If the adversary cannot continue, the random scheduler takes
    /// over.
    pub fn advance(&mut self) -> bool {
        let last = self.moments.len();
        if self.planned.is_empty() && self.hand == Hand::Adversary {
            match adversary::plan(&self.at(last).world).filter(|_| self.at(last).is_open()) {
                Some(plan) => self.planned = plan.into(),
                None => self.plan_randomly(),
            }
        }
        last < STEPS_MAX
            && self.planned.pop_front().and_then(|action| self.perform(action)).is_some()
    }

    /// Discards everything after a step, including the moves that the reader made there, and records a new move.
    fn continue_from(&mut self, step: usize, choice: Choice, hand: Hand, planned: Vec<Action>) {
        self.moments.truncate(step.max(Self::FIRST));
        let step = self.moments.len();
        self.moves.retain(|earlier| earlier.step < step);
        self.moves.push(Move { step, choice, seed: self.seed });
        (self.hand, self.planned) = (hand, planned.into());
    }

    /// Continues from a step with the shortest future that chooses `value`.
    pub fn play(&mut self, step: usize, value: &str) {
        let future = self.at(step.max(Self::FIRST)).future(value).cloned();
        if let Some((future, index)) = future.zip(VALUES.iter().position(|it| *it == value)) {
            self.continue_from(step, Choice::Play(index), Hand::Future, future.actions);
        }
    }

    /// Continues from a step with the random scheduler.
    pub fn continue_randomly(&mut self, step: usize) {
        self.continue_from(step, Choice::Random, Hand::Chance, Vec::new());
        self.plan_randomly();
    }

    fn plan_randomly(&mut self) {
        self.seed = self.seed.wrapping_add(1);
        let future = adversary::by_chance(&self.at(usize::MAX).world, self.seed);
        (self.hand, self.planned) =
            (Hand::Chance, future.map(|it| it.actions).unwrap_or_default().into());
    }

    /// Hands control back to the adversary, at its last step up to `step` after which both values were still possible.
    pub fn resume_adversary(&mut self, step: usize) {
        let is_held =
            |step: &usize| self.at(*step).hand == Hand::Adversary && self.at(*step).is_open();
        let held =
            (Self::FIRST..=step.min(self.moments.len())).rev().find(is_held).unwrap_or(Self::FIRST);
        self.continue_from(held, Choice::Adversary, Hand::Adversary, Vec::new());
    }

    /// Delivers the message that the reader picked after a step. The adversary continues from there if it can.
    pub fn pick(&mut self, step: usize, message: u64) {
        let step = step.clamp(Self::FIRST, self.moments.len());
        if step < STEPS_MAX && self.at(step).world.in_flight().iter().any(|it| it.number == message)
        {
            self.continue_from(step, Choice::Deliver(message), Hand::Adversary, Vec::new());
            self.perform(Action::Deliver(message));
        }
    }

    /// The numbers of the messages in flight after a step, in the order of their arrival. It extends the run as far as
    /// necessary.
    pub fn order(&mut self, step: usize) -> Vec<u64> {
        let waiting = self.at(step).world.in_flight().iter().map(|it| it.number);
        let mut order: Vec<(usize, u64)> = waiting.map(|number| (usize::MAX, number)).collect();
        let mut next = step;
        while order.iter().any(|(at, _)| *at == usize::MAX)
            && (next < self.moments.len() || self.advance())
        {
            let arrives = order
                .iter_mut()
                .find(|(_, number)| self.moments[next].action == Action::Deliver(*number));
            arrives.into_iter().for_each(|(at, _)| *at = next);
            next += 1;
        }
        order.sort_unstable();
        order.into_iter().map(|(_, number)| number).collect()
    }

    /// The run up to a step as a scenario.
    pub fn scenario(&self, step: usize) -> String {
        let actions: Vec<Action> =
            self.moments.iter().take(step).map(|it| it.action.clone()).collect();
        format!("{SETUP}{}\n", swarm_export::moves(&mut self.start.clone(), &actions).join("\n"))
    }
}
