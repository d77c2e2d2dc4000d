//! A run of Basic Paxos in the hands of the adversary, which a reader may take over, and give back.

use crate::protocol::command::Operation;
use crate::protocol::epoch::Epoch;
use crate::session::open::open_scenario;
use crate::session::scene::{Scene, scene};
use crate::session::swarm_export;
use crate::sim::action::Action;
use crate::sim::adversary::{self, Future};
use crate::sim::explore::VALUES;
use crate::sim::trace::TraceLine;
use crate::sim::world::World;
use std::collections::VecDeque;

/// The protocol.
pub const PROTOCOL: &str = "paxos";

const SET_UP: &str = "cluster paxos proposers=2 acceptors=3 learners=0\nset backoff off\ntimers manual\nnetwork manual\n";

/// The most steps that are kept: some 400 ballots.
pub const STEPS_MAX: usize = 5_000;

/// Who picks the next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hand {
    /// The adversary.
    Adversary,
    /// One proposer is left alone with the acceptors.
    Future,
    /// Chance.
    Chance,
}

/// The run after one step.
pub struct Moment {
    /// The world.
    pub world: World,
    /// The step, and its words.
    action: Action,
    /// What happened.
    pub line: Option<TraceLine>,
    /// Who picked it.
    pub hand: Hand,
    /// What each proposer would get chosen if it were left alone.
    pub futures: [Option<Future>; 2],
    /// The highest ballot so far.
    pub ballot: Epoch,
    /// The number of ballots so far.
    pub ballots: u64,
    /// The longest wait of a message so far, in steps.
    pub longest_wait: u64,
}

impl Moment {
    /// The steps that are missing to a value; none if no future chooses it.
    pub fn short_of(&self, value: &str) -> Option<usize> {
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

    /// The value that is chosen.
    pub fn chosen(&self) -> Option<String> {
        adversary::chosen(&self.world).map(|it| it.to_string())
    }

    /// Its scene.
    pub fn scene(&self) -> Scene {
        scene(&self.world, false)
    }
}

/// The run.
pub struct Undecided {
    start: World,
    /// One for each step, from step 1.
    pub moments: Vec<Moment>,
    /// Who picks the steps after the last, and those that are picked already.
    pub hand: Hand,
    planned: VecDeque<Action>,
    /// The number of times that chance took over.
    seed: u32,
}

impl Undecided {
    /// Both proposers have begun. None if the protocol's code is not here.
    pub fn new() -> Option<Undecided> {
        let start = open_scenario(SET_UP).ok()?.session.world().clone();
        let proposers = adversary::proposers(&start);
        let mut run = Undecided {
            start,
            moments: Vec::new(),
            hand: Hand::Adversary,
            planned: VecDeque::new(),
            seed: 0,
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
            futures: [0, 1].map(|place| adversary::future(&world, proposers[place])),
            ballot: own(&world).into_iter().max().unwrap_or_default(),
            ballots: last.map_or(0, |it| it.ballots) + u64::from(is_new),
            longest_wait: last.map_or(0, |it| it.longest_wait).max(adversary::longest_wait(&world)),
            action,
            world,
        });
        Some(())
    }

    /// Adds a step; false if the run is over. Where the adversary sees no way on, chance takes over.
    pub fn advance(&mut self) -> bool {
        let last = self.moments.len();
        if self.planned.is_empty() && self.hand == Hand::Adversary {
            match adversary::plan(&self.at(last).world).filter(|_| self.at(last).is_open()) {
                Some(plan) => self.planned = plan.into(),
                None => self.let_go(last),
            }
        }
        last < STEPS_MAX
            && self.planned.pop_front().and_then(|action| self.perform(action)).is_some()
    }

    fn go_on_from(&mut self, step: usize, hand: Hand, planned: Vec<Action>) {
        self.moments.truncate(step.max(Self::FIRST));
        (self.hand, self.planned) = (hand, planned.into());
    }

    /// From a step on, the future that chooses a value.
    pub fn play(&mut self, step: usize, value: &str) {
        if let Some(future) = self.at(step).future(value).cloned() {
            self.go_on_from(step, Hand::Future, future.actions);
        }
    }

    /// From a step on, chance.
    pub fn let_go(&mut self, step: usize) {
        self.seed += 1;
        let actions = adversary::by_chance(&self.at(step).world, self.seed).map(|it| it.actions);
        self.go_on_from(step, Hand::Chance, actions.unwrap_or_default());
    }

    /// The adversary takes over again, at the last step up to this one that it had picked and that is open.
    pub fn hold_on(&mut self, step: usize) {
        let is_held =
            |step: &usize| self.at(*step).hand == Hand::Adversary && self.at(*step).is_open();
        let held =
            (Self::FIRST..=step.min(self.moments.len())).rev().find(is_held).unwrap_or(Self::FIRST);
        self.go_on_from(held, Hand::Adversary, Vec::new());
    }

    /// After a step the reader picks the next message, and the adversary goes on from there if it can.
    pub fn pick(&mut self, step: usize, message: u64) {
        self.go_on_from(step, Hand::Adversary, Vec::new());
        self.perform(Action::Deliver(message));
    }

    /// The numbers of the messages that are under way after a step, in the order in which they arrive. The run is continued
    /// for that.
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
        format!("{SET_UP}{}\n", swarm_export::moves(&mut self.start.clone(), &actions).join("\n"))
    }
}
