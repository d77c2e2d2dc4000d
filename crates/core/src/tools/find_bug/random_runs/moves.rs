//! The moves of a random run, apart from deliveries and lies, and how often each run makes them.
//!
//! Each run leaves out many kinds of move, because a run with every fault at once makes no progress.

use super::hints::Hints;
use crate::session::random::Random;
use quorarium_engine::model_checker::{first_request, is_asked, request};
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::Operation;
use quorarium_engine::protocol::timers::TimerKind;
use quorarium_engine::protocol::transaction::ABORT;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::world::World;

#[derive(Clone, Copy, PartialEq)]
pub enum Move {
    Timeout,
    /// The same timer fires on several nodes, as it does when a leader is gone.
    Timeouts,
    Heartbeat,
    Write,
    Read,
    Retry,
    Abort,
    Crash,
    Restart,
    /// Some nodes crash and restart at once.
    Reboot,
    Duplicate,
    /// A message is lost, which closes its connection if it has one.
    Drop,
    /// The leader oracle picks a leader.
    Elect,
    /// The network changes which messages it delays.
    Delay,
}

/// The weights from which a run draws one for each move.
const WEIGHTS: [(Move, &[u32]); 14] = [
    (Move::Timeout, &[4, 10, 30]),
    (Move::Timeouts, &[0, 4, 15]),
    (Move::Heartbeat, &[0, 5, 15]),
    (Move::Write, &[4, 10, 25]),
    (Move::Read, &[0, 0, 12]),
    (Move::Retry, &[0, 10]),
    (Move::Abort, &[0, 0, 8]),
    (Move::Crash, &[0, 0, 4, 12]),
    (Move::Restart, &[2, 15]),
    (Move::Reboot, &[0, 0, 0, 10]),
    (Move::Duplicate, &[0, 0, 0, 10]),
    (Move::Drop, &[0, 0, 0, 6]),
    (Move::Elect, &[4, 10]),
    (Move::Delay, &[0, 6, 15]),
];

/// The largest number of moves in a run.
const MOVES_MAX: usize = 32;

/// The number of runs with the usual commands alone, so that an answer has others only if it needs them.
const PLAIN_RUNS: usize = 12;

/// The habits of one run.
pub struct Style {
    /// The number of moves.
    pub moves: usize,
    pub weights: Vec<(Move, u32)>,
    /// The percentage of moves that wait until no more messages can arrive.
    pub patience: u32,
    /// The percentage of messages that overtake others.
    pub disorder: u32,
    /// True if the network delays messages from the start.
    pub starts_delayed: bool,
    /// True if the messages that are in flight at the start never arrive.
    pub abandons_messages: bool,
    /// The percentage of moves before which another majority is partitioned from the rest.
    pub regrouping: u32,
    /// True if clients prefer the commands that the condition names.
    sends_named: bool,
    /// The weight of each of the protocol's timers.
    timers: Vec<u32>,
    /// The weight of each node, when a timer is chosen.
    nodes: Vec<u32>,
}

impl Style {
    /// A run without faults, in which a timer fires only if no node takes a request.
    pub(crate) fn normal(world: &World) -> Style {
        const PREFERRED: u32 = 10_000;
        let work = [Move::Restart, Move::Write, Move::Heartbeat].map(|it| (it, PREFERRED));

        Style {
            moves: world.cluster().size() + 4,
            weights: work.into_iter().chain([(Move::Timeout, 1), (Move::Elect, 1)]).collect(),
            patience: 100,
            disorder: 0,
            starts_delayed: false,
            abandons_messages: false,
            regrouping: 0,
            sends_named: false,
            timers: vec![1; world.protocol().timer_count()],
            nodes: vec![1; world.cluster().size()],
        }
    }

    /// The style of a run that follows this many others. Short runs come first.
    pub fn draw(world: &World, runs: usize, random: &mut Random) -> Style {
        Style {
            moves: random.within(2..=MOVES_MAX.min(3 + runs / 2)),
            weights: WEIGHTS.iter().map(|(kind, weights)| (*kind, random.pick(weights))).collect(),
            patience: random.pick(&[20, 60, 90, 100]),
            disorder: random.pick(&[0, 20, 100]),
            starts_delayed: random.chance(40),
            abandons_messages: false,
            regrouping: 0,
            sends_named: runs > PLAIN_RUNS,
            timers: (0..world.protocol().timer_count())
                .map(|_| random.pick(&[1, 10, 30]))
                .collect(),
            nodes: world.cluster().nodes().map(|_| random.pick(&[1, 1, 8])).collect(),
        }
    }

    /// The style of a continuation in which a new proposal overtakes everything in flight.
    pub fn rival(world: &World, runs: usize, random: &mut Random) -> Style {
        Style {
            moves: 1,
            weights: vec![(Move::Write, 10), (Move::Timeout, 1)],
            patience: 100,
            disorder: 100,
            starts_delayed: false,
            abandons_messages: true,
            ..Style::draw(world, runs, random)
        }
    }

    /// A run in which one majority after another works alone, as in most counterexamples of the papers.
    pub(crate) fn regrouped(world: &World, runs: usize, random: &mut Random) -> Style {
        let optional = [Move::Write, Move::Reboot, Move::Heartbeat, Move::Read];
        let optional = optional.map(|it| (it, random.pick(&[0, 8])));

        Style {
            moves: random.within(3..=10),
            weights: optional.into_iter().chain([(Move::Timeout, 12), (Move::Write, 2)]).collect(),
            regrouping: random.pick(&[50, 100]),
            patience: random.pick(&[50, 100]),
            ..Style::draw(world, runs, random)
        }
    }

    /// The style of a short continuation, for a condition that may be only one move away.
    pub fn brief(world: &World, runs: usize, random: &mut Random) -> Style {
        Style { moves: random.within(0..=2), patience: 10, ..Style::draw(world, runs, random) }
    }
}

/// Chooses the node, the timer or the message of a move.
pub struct Chooser<'a> {
    pub world: &'a World,
    pub style: &'a Style,
    pub hints: &'a Hints,
    pub random: &'a mut Random,
    /// The nodes that make no move.
    pub idle: NodeSet,
    /// The number of values that the run has proposed.
    pub proposals: u8,
}

impl Chooser<'_> {
    /// The actions of a move, unless it is impossible now.
    pub fn actions(&mut self, kind: Move) -> Option<Vec<Action>> {
        let world = self.world;
        let up = self.nodes(|it| world.host(it).process.is_some());

        Some(match kind {
            Move::Timeout | Move::Heartbeat => {
                let (node, timer) = self.timer(kind == Move::Heartbeat)?;
                vec![Action::Fire(node, timer)]
            }
            Move::Timeouts => {
                let (node, timer) = self.timer(false)?;
                self.most_of(up, node).map(|it| Action::Fire(it, timer)).collect()
            }
            Move::Write => vec![self.write()?],
            Move::Read => {
                let operation = Operation::Get { key: self.random.pick(&self.hints.keys) };
                if self.hints.avoids_equal_commands
                    && world.clients().iter().any(|(_, it)| it.operation == operation)
                {
                    return None;
                }
                vec![Action::Request { client: self.client(), operation, to: self.server(40)? }]
            }
            Move::Retry => {
                let waiting = world.clients().iter().filter(|(_, it)| it.heard.is_none());
                let client = self.random.weighted(waiting.map(|(client, _)| (client, 1)))?;
                vec![Action::Retry { client, to: world.retry_target(client) }]
            }
            Move::Abort if !world.coordinators().is_empty() => {
                let value = Operation::Word(ABORT.into());
                vec![Action::Propose { proposer: self.server(60)?, value, round: None }]
            }
            Move::Crash => vec![Action::Crash(self.mentioned(up).or_else(|| self.server(50))?)],
            Move::Restart => vec![Action::Restart(self.random.node(self.nodes(|_| true) - up)?)],
            Move::Reboot => {
                let share = self.random.pick(&[30, 70]);
                let nodes = up.iter().filter(|_| self.random.chance(share));
                nodes.flat_map(|it| [Action::Crash(it), Action::Restart(it)]).collect()
            }
            Move::Duplicate => {
                (0..3).filter_map(|_| self.message()).map(Action::Duplicate).collect()
            }
            Move::Drop => vec![Action::Drop(self.message()?)],
            Move::Elect if world.protocol().has_oracle(world.settings()) => {
                let leader = self.random.node(up)?;
                let followers = self.most_of(up, leader).filter(|it| *it != leader).collect();
                vec![Action::Elect { leader, followers }]
            }
            Move::Abort | Move::Elect | Move::Delay => return None,
        })
    }

    fn nodes(&self, is_wanted: impl Fn(NodeId) -> bool) -> NodeSet {
        self.world
            .cluster()
            .nodes()
            .filter(|it| !self.idle.contains(*it) && is_wanted(*it))
            .collect()
    }

    /// Sometimes, one of these nodes that the condition mentions.
    fn mentioned(&mut self, nodes: NodeSet) -> Option<NodeId> {
        self.random.node(nodes & self.hints.nodes).filter(|_| self.random.chance(40))
    }

    fn most_of(&mut self, nodes: NodeSet, member: NodeId) -> impl Iterator<Item = NodeId> {
        let share = self.random.pick(&[70, 100]);
        nodes.iter().filter(move |it| *it == member || self.random.chance(share))
    }

    fn timer(&mut self, is_heartbeat: bool) -> Option<(NodeId, usize)> {
        let awake = self.nodes(|it| self.world.host(it).is_awake());
        let favorite = self.mentioned(awake).filter(|_| !is_heartbeat);

        let mut running = Vec::new();
        for node in favorite.map_or(awake, NodeSet::from).iter() {
            for (timer, weight) in self.style.timers.iter().enumerate() {
                let is_wanted =
                    (self.world.timer_kind(timer) == TimerKind::Heartbeat) == is_heartbeat;
                if is_wanted && self.world.host(node).timers[timer].is_some() {
                    running.push(((node, timer), weight * self.style.nodes[node.index()]));
                }
            }
        }

        self.random.weighted(running)
    }

    fn message(&mut self) -> Option<u64> {
        self.random.weighted(self.world.in_flight().iter().map(|it| (it.number, 1)))
    }

    /// A node that takes requests or, in this percentage of cases, any running node.
    fn server(&mut self, stray: u32) -> Option<NodeId> {
        let world = self.world;
        let strays = self.random.chance(stray);
        let nodes = self.nodes(|node| {
            world.status(node).is_some_and(|it| strays || is_asked(world, node, it.leads))
        });
        self.random.node(nodes)
    }

    /// A new client, or sometimes one that has received its reply.
    fn client(&mut self) -> ClientId {
        let new = ClientId(u16::from(first_request(self.world)) + 1);
        let idle = self.world.clients().iter().filter(|(_, it)| it.heard.is_some());
        let clients = idle.map(|(client, _)| (client, 1)).chain([(new, 2)]);
        self.random.weighted(clients).unwrap_or(new)
    }

    fn write(&mut self) -> Option<Action> {
        let to = self.server(self.style.disorder.min(10))?;
        let number = first_request(self.world).saturating_add(self.proposals);
        let (client, mut operation) = request(self.world, number);

        let named = &self.hints.named;
        if self.style.sends_named && !named.is_empty() && self.random.chance(80) {
            operation = self.random.pick(named);
        }
        Some(match client {
            // The value depends on the number of clients, so a new client always writes a new one.
            Some(client) if self.hints.avoids_equal_commands => {
                Action::Request { client, operation, to }
            }
            Some(_) => Action::Request { client: self.client(), operation, to },
            None => Action::Propose { proposer: to, value: operation, round: None },
        })
    }
}
