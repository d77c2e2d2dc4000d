//! Plays one random run, which alternates between delivering messages and making a move.

use super::hints::Hints;
use super::moves::{Chooser, Move, Style};
use crate::session::random::Random;
use crate::tools::find_bug::reach::bounds::Stated;
use quorarium_engine::model_checker::Bounds;
use quorarium_engine::protocol::cluster::NodeSet;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::network::Packet;
use quorarium_engine::sim::swarm::Liars;
use quorarium_engine::sim::world::World;

/// The largest number of steps in a run.
const STEPS_MAX: usize = 600;

/// The extra weights for a condition about what clients receive.
const CLIENT_MOVES: [(Move, u32); 3] = [(Move::Read, 20), (Move::Write, 10), (Move::Delay, 8)];

/// Sees the world and the cited rules after each step, and returns true if the run should go on.
type Observer<'a> = &'a mut dyn FnMut(&World, &[&'static Rule]) -> bool;

/// The messages that stay in flight for now. This has the effect of a partition or of loss, but
/// adds no step to the run.
#[derive(Default)]
struct Delays {
    /// One side of a partition.
    side: NodeSet,
    /// The nodes from which and to which nothing gets through, or nothing of `kind` if there is one.
    senders: NodeSet,
    receivers: NodeSet,
    kind: Option<&'static str>,
    /// The messages up to this number are delayed too.
    up_to: u64,
}

impl Delays {
    fn draw(world: &World, hints: &Hints, random: &mut Random) -> Delays {
        let all: NodeSet = world.cluster().nodes().collect();
        let share = random.pick(&[20, 40, 60]);
        let nodes = match !hints.groups.is_empty() && random.chance(50) {
            true => random.pick(&hints.groups),
            false => all.iter().filter(|_| random.chance(share)).collect(),
        };
        let last = world.in_flight().last().filter(|_| !world.keeps_order() && random.chance(40));
        let kind = Some(random.pick(world.protocol().messages()));

        let old = Delays { up_to: last.map_or(0, |it| it.number), ..Delays::default() };
        match random.below(9) {
            0 => old,
            1 | 2 => Delays { side: nodes, ..old },
            3 => Delays { side: world.leader().map_or(nodes, NodeSet::from), ..old },
            4 => Delays { receivers: nodes, ..old },
            5 | 6 => Delays { receivers: all - nodes, kind, ..old },
            _ => Delays { senders: all - nodes, kind, ..old },
        }
    }

    /// Partitions a random minority, and abandons the messages in flight if the network can lose them.
    fn of_minority(world: &World, random: &mut Random) -> Delays {
        let mut nodes: Vec<_> = world.cluster().nodes().collect();
        random.shuffle(&mut nodes);
        let side = nodes[..(nodes.len() - 1) / 2].iter().copied().collect();

        let last = world.in_flight().last().filter(|_| !world.keeps_order());
        Delays { side, up_to: last.map_or(0, |it| it.number), ..Delays::default() }
    }

    fn let_pass(&self, packet: &Packet, awake: NodeSet) -> bool {
        let Some(to) = packet.to.node() else { return packet.number > self.up_to };
        let from = packet.from.node();
        let is_across = from.is_some_and(|it| self.side.contains(it) != self.side.contains(to));
        let is_affected =
            self.receivers.contains(to) || from.is_some_and(|it| self.senders.contains(it));

        packet.number > self.up_to
            && awake.contains(to)
            && !is_across
            && !(is_affected && self.kind.is_none_or(|it| it == packet.body.kind()))
    }
}

pub struct Walk<'a> {
    world: World,
    actions: Vec<Action>,
    /// What is left of the stated bounds.
    left: Stated,
    /// The nodes that never restart.
    down: NodeSet,
    random: Random,
    delays: Delays,
    liars: Option<Liars>,
    observer: Observer<'a>,
    is_over: bool,
}

impl<'a> Walk<'a> {
    pub fn new(
        start: &World,
        stated: Stated,
        down: NodeSet,
        mut random: Random,
        observer: Observer<'a>,
    ) -> Walk<'a> {
        let has_liars = !start.cluster().byzantine().is_empty();
        let mut liars = has_liars.then(|| Liars::new(random.below(1 << 30) as u64));
        liars.iter_mut().for_each(Liars::release_network);

        Walk {
            world: start.clone(),
            actions: Vec::new(),
            left: stated,
            down,
            random,
            delays: Delays::default(),
            liars,
            observer,
            is_over: false,
        }
    }

    /// Repeats the beginning of an earlier run unobserved, continues it, and returns all actions.
    pub fn play(mut self, beginning: &[Action], style: &Style, hints: &Hints) -> Vec<Action> {
        for action in beginning {
            self.perform(action.clone());
        }
        if style.starts_delayed {
            self.delays = Delays::draw(&self.world, hints, &mut self.random);
        }
        if style.abandons_messages {
            self.delays.up_to =
                self.world.in_flight().iter().map(|it| it.number).max().unwrap_or_default();
        }

        for _ in 0..style.moves {
            self.deliver(style);
            if self.random.chance(style.regrouping) {
                self.delays = Delays::of_minority(&self.world, &mut self.random);
            }
            self.make_move(style, hints);
        }

        self.deliver(style);
        self.actions
    }

    /// Makes one of the moves that are possible.
    fn make_move(&mut self, style: &Style, hints: &Hints) {
        let before = self.actions.len();
        let proposals =
            self.actions.iter().filter(|it| matches!(it, Action::Propose { .. })).count() as u8;

        let mut untried = style.weights.clone();
        if hints.needs_reads {
            untried.extend(CLIENT_MOVES);
        }

        while !self.is_over
            && self.actions.len() == before
            && let Some(kind) = self.random.weighted(untried.iter().copied())
        {
            if kind == Move::Delay {
                self.delays = Delays::draw(&self.world, hints, &mut self.random);
                return;
            }

            let idle = if style.regrouping > 0 { self.delays.side } else { NodeSet::EMPTY };
            let mut chooser = Chooser {
                world: &self.world,
                style,
                hints,
                random: &mut self.random,
                idle,
                proposals,
            };
            for action in chooser.actions(kind).unwrap_or_default() {
                self.take(action);
            }
            untried.retain(|(other, _)| *other != kind);
        }
    }

    /// Delivers messages and completes fsyncs, either all of them or a few.
    fn deliver(&mut self, style: &Style) {
        let nodes = self.world.cluster().size();
        let most = self.random.pick(&[2, 2 * nodes, nodes * nodes]);
        let waits = self.random.chance(style.patience);
        let count = if waits { STEPS_MAX } else { self.random.within(0..=most) };

        for _ in 0..count {
            self.lie();
            if !self.next_arrival(style).is_some_and(|it| self.take(it)) {
                return;
            }
        }
    }

    fn next_arrival(&mut self, style: &Style) -> Option<Action> {
        let world = &self.world;
        let awake: NodeSet =
            world.cluster().nodes().filter(|it| world.host(*it).is_awake()).collect();
        let syncing: NodeSet =
            awake.iter().filter(|it| world.host(*it).disk.syncing.is_some()).collect();

        let mut ready = world.in_flight().iter().filter(|it| self.delays.let_pass(it, awake));
        let overtaken = match self.random.chance(style.disorder) {
            true => self.random.below((ready.clone().count() + syncing.len()).max(1)),
            false => 0,
        };
        let Some(packet) = ready.nth(overtaken) else {
            return self.random.node(syncing).map(Action::Sync);
        };

        let mut on_link =
            world.in_flight().iter().filter(|it| it.to == packet.to && it.from == packet.from);
        let first = if world.keeps_order() { on_link.next()? } else { packet };
        Some(Action::Deliver(first.number))
    }

    /// Lets the Byzantine nodes tamper with the messages that they have just sent.
    fn lie(&mut self) {
        let Some(mut liars) = self.liars.take() else { return };
        for action in liars.react(&self.world) {
            if matches!(action, Action::Change(..) | Action::Drop(_) | Action::Duplicate(_)) {
                self.take(action);
            }
        }

        liars.catch_up(&self.world);
        self.liars = Some(liars);
    }

    /// Takes a step and shows it to the observer. Returns false if the step was not taken.
    fn take(&mut self, action: Action) -> bool {
        if self.is_over || matches!(action, Action::Restart(node) if self.down.contains(node)) {
            return false;
        }
        let Some(cited) = self.perform(action) else { return false };

        self.is_over = !(self.observer)(&self.world, &cited) || self.actions.len() >= STEPS_MAX;
        true
    }

    /// Performs an action if the world and the stated bounds allow it, and returns the cited rules.
    fn perform(&mut self, action: Action) -> Option<Vec<&'static Rule>> {
        let left = self.left_after(&action)?;
        let event = self.world.perform(&action, false).ok()??;

        self.left = left;
        self.actions.push(action);
        Some(event.citations.iter().map(|it| it.rule).collect())
    }

    /// The number of steps is not checked here, because shrinking may yet bring it within its bound.
    fn left_after(&self, action: &Action) -> Option<Stated> {
        let mut left = self.left;
        if matches!(action, Action::Deliver(_)) {
            return Some(left);
        }

        let Bounds { timeouts, heartbeats, requests, crashes, duplicates } =
            Bounds::of(&self.world, std::slice::from_ref(action));
        let spent = [timeouts?, heartbeats?, requests?, crashes?, duplicates];
        for (left, spent) in left[1..].iter_mut().zip(spent) {
            if let Some(left) = left {
                *left = left.checked_sub(spent)?;
            }
        }
        Some(left)
    }
}
