//! Runs without a clock, for plans that allow any delay. The scheduler picks every message and every timer, so it spends no
//! events on an idle cluster.
//!
//! A run is a series of short reigns. A node times out, and for a while only the messages within a group around it are
//! delivered. All others are held back, which looks like a partition but takes no steps. A reign tends to end at the worst
//! moment: right after an election, an append or a commit. Held messages arrive later, preferably at a node that might
//! mistake them for current ones.

use super::clients::Clients;
use super::dice::Dice;
use super::{FaultKind, SearchPlan};
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::sim::action::Action;
use crate::sim::network::{Body, Packet};
use crate::sim::swarm::trial::Trial;
use crate::sim::world::World;

/// The most timeouts in a row at one node.
const TICKS_MAX: u32 = 12;

/// The probabilities of one run, in percent. Each run draws its own, because a bug that needs a lot of one fault is often
/// hidden by another (Groce and others, "Swarm Testing", ISSTA 2012).
#[derive(Clone, Copy, Debug)]
struct Odds {
    /// A new message is held back.
    hold: u32,
    /// A message is duplicated just before it arrives.
    duplicate: u32,
    /// A held message arrives next.
    release: u32,
    /// Something else happens although messages are waiting.
    interrupt: u32,
    /// A second node times out right after the first.
    rival: u32,
    /// A reign includes all nodes instead of a bare majority.
    everyone: u32,
    /// A reign ends right after its leader has appended a command.
    depose_on_append: u32,
    /// A reign ends right after a commit.
    depose_on_commit: u32,
    /// A reign ends when its group has nothing left to deliver.
    depose_when_idle: u32,
    /// A new leader gets a request before any of its messages arrive.
    eager_request: u32,
    /// A node crashes right after a message has changed its state.
    crash: u32,
}

impl Odds {
    fn draw(plan: &SearchPlan, dice: &mut Dice) -> Odds {
        let only_with = |fault, percent| if plan.allows(fault) { percent } else { 0 };
        Odds {
            hold: dice.one_of([0, 5, 15, 30]),
            duplicate: only_with(FaultKind::Duplicate, dice.one_of([0, 0, 5, 20])),
            release: dice.one_of([0, 5, 15, 30]),
            interrupt: dice.one_of([0, 10, 25]),
            rival: dice.one_of([0, 0, 20, 60]),
            everyone: dice.one_of([0, 25, 70]),
            depose_on_append: dice.one_of([10, 35, 70]),
            depose_on_commit: dice.one_of([0, 30, 90]),
            depose_when_idle: dice.one_of([15, 35, 60]),
            eager_request: dice.one_of([0, 35, 70]),
            crash: only_with(FaultKind::Crash, dice.one_of([0, 0, 5, 30])),
        }
    }
}

/// What the last step makes worth doing next.
#[derive(Clone, Copy)]
enum Cue {
    /// A new reign begins.
    Depose,
    /// Another node times out, and competes with this one.
    Rival(NodeId),
    Request,
    Crash(NodeId),
}

/// Chooses the steps of one run.
pub struct Untimed {
    dice: Dice,
    odds: Odds,
    clients: Clients,
    /// The nodes whose messages to each other are delivered.
    group: NodeSet,
    /// The messages that will be delivered, oldest first. All others in flight are held back.
    queue: Vec<u64>,
    /// The number of the last message that was either queued or held back.
    sorted: u64,
    cue: Option<Cue>,
}

impl Untimed {
    pub fn new(plan: &SearchPlan, world: &World, mut dice: Dice) -> Untimed {
        let (odds, clients) = (Odds::draw(plan, &mut dice), Clients::new(plan.requests, &mut dice));
        let group = world.cluster().running(None);
        Untimed { dice, odds, clients, group, queue: Vec::new(), sorted: 0, cue: None }
    }

    /// Performs the next step or two, if it finds any.
    pub fn turn(&mut self, trial: &mut Trial<'_>) {
        self.sort_messages(&trial.world);
        match self.cue.take() {
            Some(Cue::Depose) => self.depose(trial),
            Some(Cue::Rival(first)) => self.compete(trial, first),
            Some(Cue::Request) => self.request(trial),
            Some(Cue::Crash(node)) => self.crash(trial, node),
            None => self.proceed(trial),
        }
    }

    /// Queues or holds back each new message.
    fn sort_messages(&mut self, world: &World) {
        for packet in world.in_flight() {
            let ends = [packet.from, packet.to];
            let is_inside =
                ends.iter().all(|end| end.node().is_none_or(|it| self.group.contains(it)));
            if packet.number > self.sorted {
                self.sorted = packet.number;
                if is_inside && !self.dice.chance(self.odds.hold) {
                    self.queue.push(packet.number);
                }
            }
        }
    }

    fn proceed(&mut self, trial: &mut Trial<'_>) {
        let world = &trial.world;
        let syncing = nodes(world, |node| world.host(node).disk.syncing.is_some());
        if !syncing.is_empty() && self.dice.chance(70) {
            self.dice.node(syncing).map(|node| trial.perform(&Action::Sync(node)));
        } else if self.dice.chance(self.odds.release)
            && let Some(number) = self.held_message(world)
        {
            self.deliver(trial, number);
        } else if !self.queue.is_empty() && !self.dice.chance(self.odds.interrupt) {
            let overtakes = self.dice.chance(25);
            let at = if overtakes { self.dice.below(self.queue.len() as u32) } else { 0 };
            let number = self.queue.remove(at as usize);
            self.deliver(trial, number);
        } else {
            self.prompt(trial);
        }
    }

    /// Gives the cluster something new to do.
    fn prompt(&mut self, trial: &mut Trial<'_>) {
        let world = &trial.world;
        let leaders = nodes(world, |node| leads(world, node));
        let is_led = !(leaders & self.group).is_empty();
        // Code without roles may be ready for a request at any time.
        let request = if is_led { 55 } else { 15 };
        if self.dice.chance(self.odds.depose_when_idle) {
            self.depose(trial);
        } else if self.clients.have_commands() && self.dice.chance(request) {
            self.request(trial);
        } else if let Some(leader) = self.dice.node(leaders & self.group) {
            // A heartbeat reaches further if the group changes, since some nodes have missed everything so far.
            if self.dice.chance(50) {
                self.regroup(world, leader);
            }
            self.fire(trial, leader);
        } else if self.queue.is_empty() || self.dice.chance(30) {
            self.depose(trial);
        }
    }

    /// Picks a new group around a node.
    fn regroup(&mut self, world: &World, center: NodeId) {
        let all = world.cluster().running(None);
        let everyone = self.dice.chance(self.odds.everyone);
        let size = if everyone { all.len() } else { all.len() / 2 + 1 };
        // A group without the other leaders keeps them unaware that they are stale.
        let followers = nodes(world, |node| node == center || !leads(world, node));
        let avoids_leaders = followers.len() >= size && self.dice.chance(50);
        self.group = self.dice.group(center, if avoids_leaders { followers } else { all }, size);
    }

    /// Begins a new reign, and holds back all messages of the old one.
    fn depose(&mut self, trial: &mut Trial<'_>) {
        let down = nodes(&trial.world, |node| trial.world.status(node).is_none());
        if let Some(node) = self.dice.node(down).filter(|_| self.dice.chance(60)) {
            trial.perform(&Action::Restart(node));
        }
        let world = &trial.world;
        let weight = |node| match world.status(node) {
            None => 0,
            Some(_) if world.leader() == Some(node) => 1,
            Some(_) => 12,
        };
        let weighted = world.cluster().nodes().map(|node| (node, weight(node)));
        let Some(node) = self.dice.weighted(weighted) else { return };
        self.regroup(world, node);
        self.queue.clear();
        self.fire(trial, node);
        self.cue = self.dice.chance(self.odds.rival).then_some(Cue::Rival(node));
    }

    fn compete(&mut self, trial: &mut Trial<'_>, first: NodeId) {
        let world = &trial.world;
        let others =
            nodes(world, |it| it != first && world.status(it).is_some() && !leads(world, it));
        let Some(rival) = self.dice.node(others) else { return };
        self.group.insert(rival);
        self.fire(trial, rival);
    }

    /// Fires a node's timers until it sends something, because some code counts ticks instead of setting a long timer.
    fn fire(&mut self, trial: &mut Trial<'_>, node: NodeId) {
        let sent = trial.world.sent();
        for _ in 0..TICKS_MAX {
            let timers = trial.world.host(node).timers.iter().enumerate();
            let running = timers.map(|(index, timer)| (index, u32::from(timer.is_some())));
            let Some(timer) = self.dice.weighted(running) else { return };
            trial.perform(&Action::Fire(node, timer));
            if trial.world.sent() > sent || !trial.world.breaches().is_empty() {
                return;
            }
        }
    }

    fn request(&mut self, trial: &mut Trial<'_>) {
        let Some(request) = self.clients.request(&trial.world, self.group, &mut self.dice) else {
            return;
        };
        let sent = trial.world.sent();
        trial.perform(&request);
        self.clients.observe(&trial.world);
        let is_accepted =
            trial.world.sent() > sent || request.nodes().iter().any(|it| leads(&trial.world, it));
        if self.dice.chance(20) {
            self.cue = Some(Cue::Request);
        } else if is_accepted && self.dice.chance(self.odds.depose_on_append) {
            self.cue = Some(Cue::Depose);
        }
    }

    fn crash(&mut self, trial: &mut Trial<'_>, node: NodeId) {
        if trial.perform(&Action::Crash(node))
            && trial.world.breaches().is_empty()
            && self.dice.chance(85)
        {
            trial.perform(&Action::Restart(node));
        }
    }

    fn held_message(&mut self, world: &World) -> Option<u64> {
        let held = world.in_flight().iter().filter(|packet| !self.queue.contains(&packet.number));
        self.dice.weighted(held.map(|packet| (packet.number, danger(world, packet))))
    }

    fn deliver(&mut self, trial: &mut Trial<'_>, number: u64) {
        let packet = trial.world.in_flight().iter().find(|packet| packet.number == number);
        let Some(to) = packet.map(|packet| packet.to.node()) else { return };
        if to.is_some_and(|node| trial.world.status(node).is_none()) {
            return;
        }
        if self.dice.chance(self.odds.duplicate) && trial.perform(&Action::Duplicate(number)) {
            self.sorted = trial.world.in_flight().last().map_or(self.sorted, |copy| copy.number);
            if self.dice.chance(40) {
                self.queue.push(self.sorted);
            }
        }
        let look = |world: &World| {
            let written = to.map(|node| world.host(node).disk.last_write());
            (to.is_some_and(|node| leads(world, node)), world.observer().committed_len(), written)
        };
        let (led, committed, written) = look(&trial.world);
        trial.perform(&Action::Deliver(number));
        let (leads, now_committed, now_written) = look(&trial.world);
        // A node that should have written to its disk may have failed to, so a crash can follow any message.
        let crash = if now_written == written { self.odds.crash / 3 } else { self.odds.crash };
        self.cue = if self.dice.chance(crash) {
            to.map(Cue::Crash)
        } else if leads && !led && self.dice.chance(self.odds.eager_request) {
            Some(Cue::Request)
        } else if now_committed > committed && self.dice.chance(self.odds.depose_on_commit) {
            Some(Cue::Depose)
        } else {
            None
        };
    }
}

/// How likely a late message is to confuse its receiver. Most late messages are simply rejected for their old term.
fn danger(world: &World, packet: &Packet) -> u32 {
    let (Some(to), Body::Protocol(message)) = (packet.to.node(), &packet.body) else { return 4 };
    let Some(receiver) = world.status(to) else { return 0 };
    let awaits_replies = receiver.leads || receiver.role == "candidate";
    match message.is_reply() {
        true if awaits_replies => 24,
        false if message.epoch() >= receiver.epoch => 6,
        _ => 1,
    }
}

fn leads(world: &World, node: NodeId) -> bool {
    world.status(node).is_some_and(|status| status.leads)
}

fn nodes(world: &World, is_wanted: impl Fn(NodeId) -> bool) -> NodeSet {
    world.cluster().nodes().filter(|node| is_wanted(*node)).collect()
}
