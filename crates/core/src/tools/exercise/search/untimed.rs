//! Runs without a clock, for plans that allow any delay. The scheduler picks every message and every timer, so it spends no
//! events on an idle cluster.
//!
//! A run is a series of short reigns. A node times out, and for a while only the messages within a group around it are
//! delivered. All others are held back, which looks like a partition but takes no steps. A reign tends to end at the worst
//! moment: right after an election, an append or a commit. Held messages arrive later, preferably at a node that might
//! mistake them for current ones.

use super::clients::Clients;
use super::odds::Odds;
use super::{FaultKind, SearchPlan};
use crate::session::random::Random;
use quorarium_engine::protocol::NodeStatus;
use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::sim::action::Action;
use quorarium_engine::sim::network::{Body, Packet};
use quorarium_engine::sim::swarm::trial::Trial;
use quorarium_engine::sim::world::World;

/// The most timeouts in a row at one node.
const TICKS_MAX: u32 = 12;

/// What the last step makes worth doing next.
#[derive(Clone, Copy)]
enum Cue {
    /// A new reign begins.
    Depose,
    /// A new reign of this node begins.
    Campaign(NodeId),
    /// Another node times out, and competes with this one.
    Rival(NodeId),
    Request,
    /// This leader sends a heartbeat to all nodes, including those that have missed its reign.
    Announce(NodeId),
    Crash(NodeId),
}

/// A reply that is saved for a later term.
struct Saved {
    number: u64,
    to: NodeId,
    /// The receiver's status when the reply was sent.
    status: NodeStatus,
}

impl Saved {
    /// Returns `None` unless the message is a reply that its receiver is waiting for.
    fn of(world: &World, packet: &Packet) -> Option<Saved> {
        let to = packet.to.node().filter(|_| packet.body.is_reply())?;
        let status = world.status(to).filter(|status| awaits_replies(*status))?;
        Some(Saved { number: packet.number, to, status })
    }
}

/// Chooses the steps of one run.
pub struct Untimed {
    random: Random,
    odds: Odds,
    clients: Clients,
    /// The nodes whose messages to each other are delivered.
    group: NodeSet,
    /// The messages that will be delivered, oldest first. All others in flight are held back.
    queue: Vec<u64>,
    /// The number of the last message that was either queued or held back.
    sorted: u64,
    saved: Vec<Saved>,
    may_duplicate: bool,
    cue: Option<Cue>,
}

impl Untimed {
    pub fn new(plan: &SearchPlan, world: &World, mut odds: Odds, mut random: Random) -> Untimed {
        if !plan.allows(FaultKind::Duplicate) {
            odds.duplicate = 0;
        }
        if !plan.allows(FaultKind::Crash) {
            odds.crash = 0;
        }
        let clients = Clients::new(plan.requests, &mut random);
        let group = world.cluster().running(None);
        Untimed {
            random,
            odds,
            clients,
            group,
            queue: Vec::new(),
            sorted: 0,
            saved: Vec::new(),
            may_duplicate: plan.allows(FaultKind::Duplicate),
            cue: None,
        }
    }

    /// True once the clients have sent all their commands.
    pub(crate) fn is_out_of_commands(&self) -> bool {
        self.clients.have_sent_all()
    }

    /// Performs the next step or two, if it finds any.
    pub fn turn(&mut self, trial: &mut Trial<'_>) {
        self.sort_messages(&trial.world);
        match self.cue.take() {
            Some(Cue::Depose) => self.depose(trial),
            Some(Cue::Rival(first)) => self.compete(trial, first),
            Some(Cue::Campaign(node)) => self.campaign(trial, node),
            Some(Cue::Request) => self.request(trial),
            Some(Cue::Announce(leader)) => {
                self.group = trial.world.cluster().running(None);
                self.fire(trial, leader);
            }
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
                if is_inside && !self.random.chance(self.odds.hold) {
                    self.queue.push(packet.number);
                }
            }
        }
    }

    fn proceed(&mut self, trial: &mut Trial<'_>) {
        let world = &trial.world;
        let syncing = nodes(world, |node| world.host(node).disk.syncing.is_some());
        if !syncing.is_empty() && self.random.chance(70) {
            self.random.node(syncing).map(|node| trial.perform(&Action::Sync(node)));
        } else if self.random.chance(self.odds.release)
            && let Some(number) = self.held_message(world)
        {
            self.deliver(trial, number);
        } else if !self.queue.is_empty() && !self.random.chance(self.odds.interrupt) {
            let overtakes = self.random.chance(25);
            let at = if overtakes { self.random.below(self.queue.len()) } else { 0 };
            let number = self.queue.remove(at);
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
        if self.random.chance(self.odds.depose_when_idle) {
            self.depose(trial);
        } else if self.clients.have_commands() && self.random.chance(request) {
            self.request(trial);
        } else if let Some(leader) = self.random.node(leaders & self.group) {
            // A heartbeat reaches further if the group changes, since some nodes have missed everything so far.
            if self.random.chance(50) {
                self.regroup(world, leader);
            }
            self.fire(trial, leader);
        } else if self.queue.is_empty() || self.random.chance(30) {
            self.depose(trial);
        }
    }

    /// Picks a new group around a node.
    fn regroup(&mut self, world: &World, center: NodeId) {
        let all = world.cluster().running(None);
        let everyone = self.random.chance(self.odds.everyone);
        let size = if everyone { all.len() } else { all.len() / 2 + 1 };
        // A group without the other leaders keeps them unaware that they are stale.
        let followers = nodes(world, |node| node == center || !leads(world, node));
        let avoids_leaders = followers.len() >= size && self.random.chance(25);
        self.group = self.random.group(center, if avoids_leaders { followers } else { all }, size);
    }

    /// Picks the node that begins the next reign.
    fn depose(&mut self, trial: &mut Trial<'_>) {
        let down = nodes(&trial.world, |node| trial.world.status(node).is_none());
        if let Some(node) = self.random.node(down).filter(|_| self.random.chance(60)) {
            trial.perform(&Action::Restart(node));
        }
        let world = &trial.world;
        let weight = |node| match world.status(node) {
            None => 0,
            Some(_) if world.leader() == Some(node) => 1,
            Some(_) if self.saved.iter().any(|it| it.to == node && it.status.leads) => 24,
            Some(_) => 12,
        };
        let weighted = world.cluster().nodes().map(|node| (node, weight(node)));
        if let Some(node) = self.random.weighted(weighted) {
            self.campaign(trial, node);
        }
    }

    /// Begins a node's reign, and holds back all messages of the old one.
    fn campaign(&mut self, trial: &mut Trial<'_>, node: NodeId) {
        self.regroup(&trial.world, node);
        let world = &trial.world;
        let unread = world.in_flight().iter().filter(|it| self.queue.contains(&it.number));
        self.saved.extend(unread.filter_map(|packet| Saved::of(world, packet)));
        self.queue.clear();
        if self.random.chance(70) {
            let latest = self.group.iter().map(|member| term(&trial.world, member)).max();
            self.catch_up(trial, node, latest.unwrap_or_default());
        }
        self.fire(trial, node);
        self.deliver_stale_replies(&trial.world, node);
        self.cue = self.random.chance(self.odds.rival).then_some(Cue::Rival(node));
    }

    fn compete(&mut self, trial: &mut Trial<'_>, first: NodeId) {
        let world = &trial.world;
        let others =
            nodes(world, |it| it != first && world.status(it).is_some() && !leads(world, it));
        let before = term(world, first).saturating_sub(1);
        let weight = |node| if term(world, node) <= before { 10 } else { 1 };
        let weighted = others.iter().map(|node| (node, weight(node)));
        let Some(rival) = self.random.weighted(weighted) else { return };
        self.catch_up(trial, rival, before);
        self.group.insert(rival);
        self.fire(trial, rival);
    }

    /// Lets a node time out unheard until it has reached a term, because a campaign in an old term is soon over.
    fn catch_up(&mut self, trial: &mut Trial<'_>, node: NodeId, goal: u64) {
        for _ in 0..goal.saturating_sub(term(&trial.world, node)).min(3) {
            if !leads(&trial.world, node) {
                self.fire(trial, node);
            }
        }
        self.sorted =
            trial.world.in_flight().last().map_or(self.sorted, |it| it.number.max(self.sorted));
    }

    /// Fires a node's timers until it sends something, because some code counts ticks instead of setting a long timer.
    fn fire(&mut self, trial: &mut Trial<'_>, node: NodeId) {
        let sent = trial.world.sent();
        for _ in 0..TICKS_MAX {
            let timers = trial.world.host(node).timers.iter().enumerate();
            let running = timers.map(|(index, timer)| (index, u32::from(timer.is_some())));
            let Some(timer) = self.random.weighted(running) else { return };
            trial.perform(&Action::Fire(node, timer));
            if trial.world.sent() > sent || !trial.world.breaches().is_empty() {
                return;
            }
        }
    }

    fn request(&mut self, trial: &mut Trial<'_>) {
        let Some(request) = self.clients.request(&trial.world, self.group, &mut self.random) else {
            return;
        };
        let sent = trial.world.sent();
        trial.perform(&request);
        self.clients.observe(&trial.world);
        request.nodes().iter().for_each(|node| self.deliver_stale_replies(&trial.world, node));
        let is_accepted =
            trial.world.sent() > sent || request.nodes().iter().any(|it| leads(&trial.world, it));
        if self.random.chance(self.odds.burst) {
            self.cue = Some(Cue::Request);
        } else if is_accepted && self.random.chance(self.odds.depose_on_append) {
            self.cue = Some(Cue::Depose);
        }
    }

    fn crash(&mut self, trial: &mut Trial<'_>, node: NodeId) {
        if trial.perform(&Action::Crash(node))
            && trial.world.breaches().is_empty()
            && self.random.chance(85)
        {
            trial.perform(&Action::Restart(node));
        }
    }

    fn held_message(&mut self, world: &World) -> Option<u64> {
        let is_held = |number| {
            !self.queue.contains(&number) && self.saved.iter().all(|it| it.number != number)
        };
        let held = world.in_flight().iter().filter(|packet| is_held(packet.number));
        self.random.weighted(held.map(|packet| (packet.number, danger(world, packet))))
    }

    fn deliver(&mut self, trial: &mut Trial<'_>, number: u64) {
        let packet = trial.world.in_flight().iter().find(|packet| packet.number == number);
        let Some((from, to)) = packet.map(|it| (it.from.node(), it.to.node())) else { return };
        let follows_leader = from.is_some_and(|from| {
            leads(&trial.world, from)
                && to.is_some_and(|to| term(&trial.world, to) == term(&trial.world, from))
        });
        if to.is_some_and(|node| trial.world.status(node).is_none()) {
            return;
        }
        if self.random.chance(self.odds.duplicate) && trial.perform(&Action::Duplicate(number)) {
            self.sorted = trial.world.in_flight().last().map_or(self.sorted, |copy| copy.number);
            if self.random.chance(40) {
                self.queue.push(self.sorted);
            }
        }
        let Some(node) = to else {
            trial.perform(&Action::Deliver(number));
            return;
        };
        let look = |world: &World| {
            (
                leads(world, node),
                world.observer().committed_len(),
                world.host(node).disk.last_write(),
            )
        };
        let (led, committed, written) = look(&trial.world);
        trial.perform(&Action::Deliver(number));
        if !trial.world.breaches().is_empty() {
            return;
        }
        let (leads, now_committed, now_written) = look(&trial.world);
        let is_contested = self.is_contested(&trial.world, node);
        self.save_reply(trial);
        let (is_elected, commits) = (leads && !led, now_committed > committed);
        if is_elected {
            self.deliver_stale_replies(&trial.world, node);
        }
        // A node that should have written to its disk may have failed to, so a crash can follow any message.
        let crash = match is_contested {
            true => 8 * self.odds.crash,
            false if now_written > written => self.odds.crash,
            false => self.odds.crash / 3,
        };
        self.cue = if self.random.chance(crash) {
            Some(Cue::Crash(node))
        } else if is_elected && self.random.chance(self.odds.eager_request) {
            Some(Cue::Request)
        } else if commits && self.random.chance(self.odds.depose_on_commit) {
            Some(Cue::Depose)
        } else if commits && leads && self.random.chance(80) {
            Some(Cue::Announce(node))
        } else if follows_leader
            && now_written > written
            && self.random.chance(self.odds.depose_on_replicate)
        {
            Some(if self.random.chance(50) { Cue::Campaign(node) } else { Cue::Depose })
        } else {
            None
        };
    }

    /// True if a node has just answered one node, and a request from another is about to arrive.
    fn is_contested(&self, world: &World, node: NodeId) -> bool {
        let Some(reply) = new_reply(world) else { return false };
        let is_queued = |packet: &&Packet| self.queue.contains(&packet.number);
        let mut queued = world.in_flight().iter().filter(is_queued);
        queued.any(|it| it.to.node() == Some(node) && it.from != reply.to && !it.body.is_reply())
    }

    /// Sometimes saves the reply that was just sent. A copy is saved if possible, because the current term needs the reply too.
    fn save_reply(&mut self, trial: &mut Trial<'_>) {
        let world = &trial.world;
        let Some(reply) = new_reply(world).and_then(|it| Saved::of(world, it)) else { return };
        let number = reply.number;
        let percent = match (self.may_duplicate, reply.status.leads) {
            (true, true) => self.odds.save_reply,
            _ => self.odds.save_reply / 3,
        };
        if !self.random.chance(percent) {
            return;
        }
        self.sort_messages(world);
        if self.may_duplicate && trial.perform(&Action::Duplicate(number)) {
            self.sorted = trial.world.in_flight().last().map_or(self.sorted, |copy| copy.number);
            self.saved.push(Saved { number: self.sorted, ..reply });
        } else {
            self.queue.retain(|queued| *queued != number);
            self.saved.push(reply);
        }
    }

    /// Sometimes delivers the delayed replies to a node that has regained its role in a later term, because it may mistake them
    /// for current ones.
    fn deliver_stale_replies(&mut self, world: &World, node: NodeId) {
        let Some(now) = world.status(node) else { return };
        let is_due = |it: &mut Saved| {
            it.to == node && it.status.role == now.role && it.status.epoch < now.epoch
        };
        if self.random.chance(80) {
            self.queue.splice(..0, self.saved.extract_if(.., is_due).map(|it| it.number));
        }
    }
}

/// The last message, if it is a reply that was sent in the last step.
fn new_reply(world: &World) -> Option<&Packet> {
    world.in_flight().last().filter(|it| it.sent_in == world.steps() && it.body.is_reply())
}

fn awaits_replies(status: NodeStatus) -> bool {
    status.leads || status.role == "candidate"
}

/// How likely a late message is to confuse its receiver. Most late messages are simply rejected for their old term.
fn danger(world: &World, packet: &Packet) -> u32 {
    let (Some(to), Body::Protocol(message)) = (packet.to.node(), &packet.body) else { return 4 };
    let Some(receiver) = world.status(to) else { return 0 };
    match message.is_reply() {
        true if awaits_replies(receiver) => 12,
        false if message.epoch() >= receiver.epoch => 12,
        _ => 1,
    }
}

fn term(world: &World, node: NodeId) -> u64 {
    world.status(node).map_or(0, |status| status.epoch.number)
}

fn leads(world: &World, node: NodeId) -> bool {
    world.status(node).is_some_and(|status| status.leads)
}

fn nodes(world: &World, is_wanted: impl Fn(NodeId) -> bool) -> NodeSet {
    world.cluster().nodes().filter(|node| is_wanted(*node)).collect()
}
