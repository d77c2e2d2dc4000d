//! Reads from the run why its nodes keep starting over: which timers fire, and how each attempt fails.

use super::answer::can_elect;
use super::cause::{fault, names};
use super::churn::{self, range_in_prose};
use super::fix::{self, Fix};
use super::journeys::Leg;
use super::losses::Losses;
use super::wait::Wait;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::protocol::headline::CountKind;
use quorarium_engine::protocol::options::OptionSpec;
use quorarium_engine::protocol::time::{Micros, display_range};
use quorarium_engine::protocol::timers::{TimerKind, TimerSpec};
use quorarium_engine::protocol::waiting::{Focus, Purpose, Round};
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::event::Event;
use quorarium_engine::sim::history::History;
use quorarium_engine::sim::local::Local;
use quorarium_engine::sim::world::World;
use quorarium_engine::translation::tr;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The reading ends after this many timeouts or steps.
const TIMEOUTS_MAX: usize = 24;
const STEPS_MAX: usize = 2_000;

/// A failure is a pattern if it occurs this many times.
const REPEATED: usize = 3;

/// A wait that ends by itself still consists of failures if it outlasts this many timeouts.
const MANY: usize = 8;

/// No attempt takes more than this many requests with their replies, so a longer timeout is not too short.
const EXCHANGES_MAX: u64 = 8;

/// A timer with which a node gave up on its leader or on its own attempt.
#[derive(Clone, Debug)]
pub(super) struct Timeout {
    step: u64,
    node: NodeId,
    /// The timer's position among the protocol's timers.
    timer: usize,
    spec: TimerSpec,
    /// The option that set its length this time.
    pub option: &'static OptionSpec,
    /// The lengths that it can have at this node.
    pub lengths: RangeInclusive<Micros>,
    /// Whether replies were still coming, if the node was waiting for a quorum that it can reach.
    was_early: Option<bool>,
}

/// The way in which the attempts keep failing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pattern {
    /// These servers time out, although they are no longer members.
    Removed(NodeSet),
    /// These proposers preempt each other.
    Duel(NodeSet),
    /// The timer fires while the replies are still coming.
    Impatient,
    /// These candidates stand in the same terms.
    SplitVote(NodeSet),
}

/// What the next steps of a stalled run show. They repeat the earlier ones, but need no replay.
#[derive(Debug, Default)]
pub(crate) struct Retries {
    /// A timeout of the option that fires most often.
    pub(super) timeout: Option<Timeout>,
    pub(super) pattern: Option<Pattern>,
    /// The actions that would end the loss of so many messages.
    losses: Vec<Action>,
    /// The nodes that keep timing out.
    pub restless: NodeSet,
    /// The step by which there have been many timeouts.
    many_at: Option<u64>,
}

#[derive(Default)]
struct Tally {
    timeouts: Vec<Timeout>,
    /// The candidates of each term that can reach a quorum.
    candidates: BTreeMap<u64, NodeSet>,
    /// The proposers that got through Phase 1, by their attempt.
    proposers: BTreeMap<u64, NodeSet>,
}

impl Retries {
    pub fn read(history: &History, wait: &Wait) -> Retries {
        let world = history.world();

        // The first copy stays one step behind, and so still has the timer that has just fired.
        let (mut before, mut after) = (world.unwatched(), world.unwatched());
        let (mut tally, mut losses) = (Tally::default(), Losses::default());
        for _ in 0..STEPS_MAX {
            let Some(event) = after.advance(false) else { break };
            tally.timeouts.extend(Timeout::of(&before, &after, &event));
            losses.note(&after, &event);
            if event.changed {
                tally.note_rounds(&after);
            }
            if tally.timeouts.len() == TIMEOUTS_MAX {
                break;
            }
            before.advance(false);
        }

        let frequency = |one: &&Timeout| {
            tally.timeouts.iter().filter(|other| other.option.name == one.option.name).count()
        };
        let timeout = tally.timeouts.iter().max_by_key(frequency).cloned();
        let losses = losses.repairs(history);
        let restless = tally.timeouts.iter().map(|timeout| timeout.node).collect();

        // Nodes that do not hear each other compete as a matter of course. Only timeouts that are never random add to that.
        let is_fixed = timeout
            .as_ref()
            .is_some_and(|timeout| timeout.lengths.start() == timeout.lengths.end());
        let pattern = match tally.pattern(world, wait, restless) {
            Some(Pattern::SplitVote(_) | Pattern::Duel(_)) if !losses.is_empty() && !is_fixed => {
                None
            }
            pattern => pattern,
        };
        let many_at = tally.timeouts.get(MANY - 1).map(|timeout| timeout.step);
        Retries { timeout, pattern, losses, restless, many_at }
    }

    /// True if many attempts fail before a step, for a reason that they show.
    pub fn keep_failing_until(&self, step: u64) -> bool {
        (self.pattern.is_some() || !self.losses.is_empty())
            && self.many_at.is_some_and(|many_at| many_at < step)
    }

    /// What the failed attempts show, in sentences: the losses, and then the pattern with its name first.
    pub fn cause(&self, world: &World) -> Vec<String> {
        let losses = self.losses.iter().filter_map(|action| fault(world, action));
        losses.chain(self.pattern_in_words(world)).collect()
    }

    fn pattern_in_words(&self, world: &World) -> Vec<String> {
        let (Some(pattern), Some(timeout)) = (self.pattern, &self.timeout) else {
            return Vec::new();
        };
        let time = range_in_prose(&timeout.lengths);

        match pattern {
            Pattern::Removed(servers) if servers.len() == 1 => vec![
                tr!("{node} was removed, but does not know it.", node = names(world, servers)),
                tr!("It gets no heartbeats, so it keeps timing out, and its higher terms depose the leader.").into(),
            ],
            Pattern::Removed(servers) => vec![
                tr!("{nodes} were removed, but do not know it.", nodes = names(world, servers)),
                tr!("They get no heartbeats, so they keep timing out, and their higher terms depose the leader.").into(),
            ],
            Pattern::Duel(rivals) => {
                let nodes = names(world, rivals);
                let duel = tr!("Dueling proposers: {nodes} keep preempting each other.", nodes);
                let backoff = backoff_off(world, timeout).map(|option| {
                    tr!("The option {option} is off, so each retries within {time}, and its Prepare makes the acceptors reject a rival's Accept.", option, time)
                });
                [duel].into_iter().chain(backoff).collect()
            }
            Pattern::Impatient => {
                vec![timeout.conflict(&churn::longest_delay(world, false), true), timeout.source()]
            }
            Pattern::SplitVote(candidates) => vec![
                tr!("Split vote: {nodes} time out together, and each votes for itself.", nodes = names(world, candidates)),
                match timeout.lengths.start() == timeout.lengths.end() {
                    true => tr!("Their election timeout is always {time} instead of random, so this repeats in every term.", time),
                    false => tr!("Their election timeouts of {time} differ too little, so this keeps repeating.", time),
                },
            ],
        }
    }

    /// The plans that would end the losses or break the pattern, with the best one first.
    pub(super) fn plans(&self, world: &World) -> Vec<Vec<Fix>> {
        let mut plans = self.plans_against_pattern(world);
        if !self.losses.is_empty() {
            plans.insert(0, fix::possible(world, self.losses.iter().cloned()));
        }
        plans
    }

    fn plans_against_pattern(&self, world: &World) -> Vec<Vec<Fix>> {
        let (Some(pattern), Some(timeout)) = (self.pattern, &self.timeout) else {
            return Vec::new();
        };
        let set = |option: &str, value: String| Action::Set { option: option.to_string(), value };
        let crash = |nodes: NodeSet| Vec::from_iter(nodes.iter().map(Action::Crash));

        let plans = match pattern {
            Pattern::Removed(servers) => vec![crash(servers)],
            Pattern::Duel(rivals) => {
                let backoff = backoff_off(world, timeout).map(|option| set(option, "on".into()));
                let others = rivals.iter().skip(1).collect();
                vec![Vec::from_iter(backoff), crash(others)]
            }
            // Restoring the setting that the reader has changed comes before a longer timeout.
            Pattern::Impatient => Vec::new(),
            Pattern::SplitVote(_) => {
                let least = *timeout.lengths.start();
                let spread = least..=least + least;
                let randomize = match world.locals().election_timeout(timeout.node) {
                    Some(_) => fix::usual_timeout(world, timeout.node).map(Action::SetLocal),
                    None => Some(set(timeout.option.name, display_range(&spread))),
                };
                vec![Vec::from_iter(randomize), vec![Action::Fire(timeout.node, timeout.timer)]]
            }
        };
        plans.into_iter().map(|actions| fix::possible(world, actions.into_iter())).collect()
    }

    /// True if the pattern says all that there is to say about the need for an action.
    pub fn explains(&self, action: &Action) -> bool {
        let is_about_timing = matches!(
            action,
            Action::Set { .. }
                | Action::Fire(..)
                | Action::Propose { .. }
                | Action::SetLocal(Local::ElectionTimeout(..))
        );
        self.pattern.is_some() && is_about_timing
    }
}

impl Tally {
    fn note_rounds(&mut self, world: &World) {
        for round in world.rounds(Focus::Oldest) {
            let rivals = match (round.purpose, round.count.kind) {
                (Purpose::Candidacy, CountKind::Votes) => &mut self.candidates,
                (Purpose::Task, CountKind::Accepts) => &mut self.proposers,
                _ => continue,
            };
            if can_succeed(world, &round) {
                rivals.entry(round.attempt).or_default().insert(round.counter);
            }
        }
    }

    fn pattern(&self, world: &World, wait: &Wait, restless: NodeSet) -> Option<Pattern> {
        // No reply arrives while the reader delivers the messages, however patient the nodes are.
        if world.network_manual() {
            return None;
        }

        // If the leader keeps changing, the attempts do not fail, so only their origin matters.
        if *wait == Wait::StableLeader {
            let is_heard = |node: &NodeId| {
                world.voters().iter().any(|voter| !world.links().is_cut(*node, voter))
            };
            let removed: NodeSet =
                (restless & world.membership().removed).iter().filter(is_heard).collect();
            return (!removed.is_empty()).then_some(Pattern::Removed(removed));
        }

        // An Accept counts whenever it arrives, so after Phase 1 only a rival can defeat a proposal.
        if restless.len() > 1 && self.proposers.len() >= REPEATED {
            return Some(Pattern::Duel(restless));
        }

        // A timeout that is long enough can still fire if messages are lost or held.
        let fsync = churn::longest_fsync(world);
        let needed = Micros((churn::round_trip(world) + fsync + fsync).0 * EXCHANGES_MAX);
        let is_tight = self
            .timeouts
            .iter()
            .any(|timeout| timeout.was_early == Some(true) && *timeout.lengths.start() <= needed);

        // Impatient candidates share terms too, but they would fail without a rival as well.
        let is_usual = |some: usize, all: usize| some >= REPEATED && 2 * some > all;
        let waits = || self.timeouts.iter().filter_map(|timeout| timeout.was_early);
        if is_tight && is_usual(waits().filter(|was_early| *was_early).count(), waits().count()) {
            return Some(Pattern::Impatient);
        }

        let splits = || self.candidates.values().filter(|rivals| rivals.len() > 1);
        let candidates = splits().flat_map(|rivals| rivals.iter()).collect();
        is_usual(splits().count(), self.candidates.len()).then_some(Pattern::SplitVote(candidates))
    }
}

impl Timeout {
    /// The timeout of a step, if its protocol declares the option that sets the timer.
    fn of(before: &World, after: &World, event: &Event) -> Option<Timeout> {
        let (node, protocol) = (event.node?, before.protocol());
        let spec = protocol.profile().timer(event.timer?);
        let timer = (0..protocol.timer_count()).find(|at| protocol.timer(*at).name == spec.name)?;

        // A periodic check gives up only if it changes its node's role.
        let is_periodic = !matches!(spec.kind, TimerKind::Election | TimerKind::Timeout);
        if is_periodic && before.status(node) == after.status(node) {
            return None;
        }

        // The timer's length shows which of its options has set it, unless the two are equal.
        let rounds = before.rounds(Focus::Oldest);
        let length = before.host(node).timers[timer]?.length;
        let usual = churn::lengths(before.settings(), spec.option?)?;
        let is_starting = rounds.iter().any(|round| {
            round.purpose == Purpose::Candidacy && round.count.kind != CountKind::Votes
        });
        let startup = spec.startup_option.and_then(|name| churn::lengths(before.settings(), name));
        let startup = startup.filter(|(_, lengths)| {
            lengths.contains(&length) && (is_starting || !usual.1.contains(&length))
        });

        let own = rounds.iter().find(|round| round.counter == node && can_succeed(before, round));
        let was_early = match startup {
            Some(_) => can_elect(before).then_some(true),
            None => own.map(|round| expects_replies(before, round)),
        };
        let (option, lengths) = startup.unwrap_or(usual);
        let local =
            before.locals().election_timeout(node).filter(|_| spec.kind == TimerKind::Election);
        Some(Timeout {
            step: event.step,
            node,
            timer,
            spec,
            option,
            lengths: local.cloned().unwrap_or(lengths),
            was_early,
        })
    }

    /// True if it limits how long a new leader may take to synchronize its followers.
    pub fn is_startup(&self) -> bool {
        self.spec.startup_option == Some(self.option.name)
    }

    /// Sets it against a `delay`, which is a sentence. A node that `is_counting` waits for replies, and not for its leader.
    pub fn conflict(&self, delay: &str, is_counting: bool) -> String {
        let timeout = range_in_prose(&self.lengths);
        match (self.is_startup(), is_counting) {
            (true, _) => tr!(
                "{delay} But a new leader needs several round trips and fsyncs to synchronize, and times out after {timeout}.",
                delay,
                timeout
            ),
            (false, true) => tr!(
                "{delay} But a node times out after {timeout}, and starts over before its replies arrive.",
                delay,
                timeout
            ),
            (false, false) => {
                tr!("{delay} But a follower times out after {timeout}.", delay, timeout)
            }
        }
    }

    /// Names its option.
    pub fn source(&self) -> String {
        tr!("That timeout is the option {option}.", option = self.option.name)
    }
}

/// The option that would give the timer a random backoff, if it is off.
fn backoff_off(world: &World, timeout: &Timeout) -> Option<&'static str> {
    let name = timeout.spec.backoff_option?;
    let (option, _) = world.settings().iter().find(|(option, _)| option.name == name)?;
    (!world.settings().is_on(option)).then_some(name)
}

/// False if a fault keeps the round from its quorum, however long it may take.
fn can_succeed(world: &World, round: &Round) -> bool {
    let is_reached = |voter: &NodeId| {
        world.host(*voter).is_awake() && world.links().is_whole(round.counter, *voter)
    };
    world.host(round.counter).is_awake()
        && round.voters.iter().filter(is_reached).count() >= round.count.needed()
}

/// True if a message of the round is still going to arrive, or waits for an fsync.
fn expects_replies(world: &World, round: &Round) -> bool {
    let is_awake = |leg: Leg| world.host(leg.voter).is_awake();
    let mut moving =
        world.in_flight().iter().filter(|packet| !packet.doomed && !world.is_held(packet));
    moving.any(|packet| Leg::of(round, packet.from, packet.to, &packet.body).is_some_and(is_awake))
        || world.cluster().nodes().any(|node| Leg::unsent(world, round, node).next().is_some())
}
