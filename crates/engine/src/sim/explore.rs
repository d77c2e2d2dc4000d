//! Every schedule, breadth first: the shortest way to harm, or the proof that there is none within some bounds.
//!
//! A **situation** is the nodes with their disks and timers, the messages under way, what the invariants remember, and what
//! is left of the bounds. It has no clock and no numbers of messages, or no two schedules would ever meet. A step is a
//! delivery, a timer, a client's write, a crash or a restart. Loss is none: a message may stay under way for ever.
//!
//! There are two models of the same steps. `worlds` copies a whole world for each, and so can do all that a world can.
//! `rows` computes each step of a node once and looks it up from then on; it is some twenty times as fast, and knows symmetry.
//! A situation is known by 64 bits, so among two million of them one search in ten million overlooks one.

mod locals;
mod rows;
mod table;
mod worlds;

pub use worlds::is_bound_to;

use super::action::Action;
use super::local::Local;
use super::swarm::Failure;
use super::world::situation::content;
use super::world::{Setup, World};
use crate::protocol::cluster::{ClientId, NodeId, NodeSet};
use crate::protocol::command::Operation;
use crate::protocol::erased::AnyProtocol;
use crate::protocol::profile::Workload;
use crate::protocol::rule::Rule;
use crate::protocol::theory::Theory;
use crate::protocol::time::Micros;
use std::rc::Rc;
use table::Seen;

/// The most steps of any schedule: requests are numbered in a byte, after those of a scenario.
const DEPTH_MAX: usize = 150;

/// The kinds of step that could go on for ever.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Bounded {
    Timeout,
    Heartbeat,
    Request,
    Crash,
    Duplicate,
}

/// How many steps of each kind a schedule may have; none is any number. A node that crashed may always restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bounds {
    /// Timers that fire, but for heartbeats; and the words of an oracle that names leaders.
    pub timeouts: Option<u8>,
    /// Heartbeat timers that fire.
    pub heartbeats: Option<u8>,
    /// Writes of clients, or values that are proposed.
    pub requests: Option<u8>,
    /// Crashes.
    pub crashes: Option<u8>,
    /// Copies of messages.
    pub duplicates: u8,
}

/// How many of each were taken, a byte for each kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Spent(u64);

impl Spent {
    fn of(self, kind: Bounded) -> u8 {
        (self.0 >> (8 * kind as u64)) as u8
    }

    /// After one more step, if the bounds allow it. What has no bound is not counted, but a request: its number is its value.
    fn after(self, kind: Bounded, bounds: &Bounds) -> Option<Spent> {
        let requests = bounds.requests.or(Some(u8::MAX));
        match [
            bounds.timeouts,
            bounds.heartbeats,
            requests,
            bounds.crashes,
            Some(bounds.duplicates),
        ][kind as usize]
        {
            None => Some(self),
            Some(most) => {
                (self.of(kind) < most).then_some(Spent(self.0 + (1 << (8 * kind as u64))))
            }
        }
    }
}

/// What is asked of a search.
#[derive(Clone, Debug, Default)]
pub struct Question {
    /// The harm that is looked for: invariants, or a lost write.
    pub harms: Vec<Failure>,
    /// The bounds of the schedules.
    pub bounds: Bounds,
    /// The end of a sync is a step; otherwise a disk is done within the step that wrote.
    pub has_syncs: bool,
    /// A message and its answer are one step. That reaches deeper, and leaves schedules out.
    pub is_coarse: bool,
    /// Situations that differ in names alone are counted one by one.
    pub ignores_symmetry: bool,
    /// Every step copies a world, also where that is not needed: for comparing the two models.
    pub copies_worlds: bool,
}

fn counted(most: Option<u8>, one: &str, many: &str) -> String {
    match most {
        None => format!("any number of {many}"),
        Some(0) => format!("no {one}"),
        Some(1) => format!("1 {one}"),
        Some(most) => format!("{most} {many}"),
    }
}

impl Bounds {
    /// The narrowest bounds that have room for a schedule.
    pub fn of(world: &World, actions: &[Action]) -> Bounds {
        let kind = |action: &Action| match action {
            Action::Fire(_, timer) => Some(kind_of_timer(world, *timer)),
            Action::Elect { .. } => Some(Bounded::Timeout),
            Action::Request { .. } | Action::Propose { .. } => Some(Bounded::Request),
            Action::Crash(_) => Some(Bounded::Crash),
            Action::Duplicate(_) => Some(Bounded::Duplicate),
            _ => None,
        };
        let count = |wanted| actions.iter().filter(|it| kind(it) == Some(wanted)).count() as u8;
        Bounds {
            timeouts: Some(count(Bounded::Timeout)),
            heartbeats: Some(count(Bounded::Heartbeat)),
            requests: Some(count(Bounded::Request)),
            crashes: Some(count(Bounded::Crash)),
            duplicates: count(Bounded::Duplicate),
        }
    }

    /// Each kind in words, and whether it may happen at all.
    fn kinds(&self) -> [(String, bool); 5] {
        let Bounds { timeouts, heartbeats, requests, crashes, duplicates } = *self;
        [
            (timeouts, "timeout", "timeouts"),
            (requests, "request", "requests"),
            (heartbeats, "heartbeat", "heartbeats"),
            (crashes, "crash", "crashes"),
            (Some(duplicates), "duplicate", "duplicates"),
        ]
        .map(|(most, one, many)| (counted(most, one, many), most != Some(0)))
    }

    /// What may happen, in words.
    pub fn briefly(&self) -> String {
        self.kinds()
            .into_iter()
            .filter(|(_, happens)| *happens)
            .map(|(words, _)| words)
            .collect::<Vec<_>>()
            .join(", ")
    }
}

impl Question {
    /// The schedules that are tried, in words.
    pub fn scope(&self, world: &World) -> String {
        let kinds = self.bounds.kinds().map(|(words, _)| words);
        let kinds = match self.bounds
            == (Bounds { duplicates: self.bounds.duplicates, ..Bounds::default() })
        {
            true => format!("any number of timer events, writes and crashes, {}", kinds[4]),
            false => kinds.join(", "),
        };
        let order = match () {
            _ if self.is_coarse => "and each reply is delivered immediately",
            _ if world.keeps_order() => "and links never lose messages or fail on their own",
            _ => "or not at all",
        };
        let is_hindered = world.links().cuts().next().is_some()
            || world.cluster().nodes().any(|node| world.host(node).paused);
        let faults =
            if is_hindered { "; cut links stay cut and paused nodes stay paused" } else { "" };
        let disks = if self.has_syncs {
            "an fsync can finish at any time"
        } else {
            "disk writes finish instantly"
        };
        format!(
            "{} nodes; {kinds}; messages arrive in any order that the network allows, {order}; {disks}{faults}",
            world.cluster().size()
        )
    }
}

/// The usual cluster of three, in which nothing happens by itself.
pub fn usual(protocol: &'static dyn AnyProtocol) -> Setup {
    Setup { timers_manual: true, network_manual: true, ..Setup::new(protocol, protocol.cluster(3)) }
}

/// True if a sync takes time.
pub fn has_slow_disks(world: &World) -> bool {
    world.cluster().nodes().any(|node| world.sync_time(node).0 > 0)
}

/// True if a search from this world, as it is, has steps of all these kinds.
pub fn can_take(world: &World, actions: &[Action]) -> bool {
    // What is dropped, cut off or paused may as well stay under way; a command that goes through the log is as good as any other.
    let is_step = |action: &Action| match action {
        Action::Admin { .. } | Action::Snapshot(_) => false,
        Action::Drop(_) | Action::Cut(_) | Action::Heal(_) => !world.keeps_order(),
        _ => true,
    };
    actions.iter().all(is_step) && prepared(world.clone(), has_slow_disks(world)).1.is_empty()
}

/// A further thing to look for, given each world that a search reaches and the rules cited by the step that led there.
///
/// States that differ in other ways are merged, so it may depend only on the nodes, the committed commands and the names of the
/// violated invariants.
pub type Watch = Rc<dyn Fn(&World, &[&'static Rule]) -> bool>;

/// Where a search gives up.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The most steps of a schedule.
    pub depth: usize,
    /// The most situations.
    pub situations: usize,
    /// The most memory, roughly.
    pub bytes: usize,
}

/// How a search ended.
#[derive(Clone, Debug)]
pub enum End {
    /// A shortest way to this harm, from the world that the search began with.
    Found(Failure, Vec<Action>),
    /// A shortest schedule after which the search's [`Watch`] is true.
    Watched(Vec<Action>),
    /// Every situation within the bounds was seen, and none has the harm.
    Exhausted,
    /// So it is for all schedules of at most the depth of the limits.
    Depth,
    /// There are too many situations.
    Situations,
    /// They need too much memory.
    Memory,
}

/// A step, in words that both models have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Move {
    /// The message with this content arrives.
    Deliver(u64),
    Duplicate(u64),
    Fire(NodeId, u8),
    /// The request of this number, from 0, reaches a node.
    Ask(NodeId, u8),
    Crash(NodeId),
    Restart(NodeId),
    Sync(NodeId),
    /// The oracle tells these nodes that this one leads.
    Elect(NodeId, NodeSet),
}

impl Move {
    fn action(self, world: &World) -> Option<Action> {
        let number = |wanted: u64| {
            let mut packets = world.in_flight().iter();
            packets.find(|it| content(it.from, it.to, &it.body) == wanted).map(|it| it.number)
        };
        Some(match self {
            Move::Deliver(wanted) => Action::Deliver(number(wanted)?),
            Move::Duplicate(wanted) => Action::Duplicate(number(wanted)?),
            Move::Fire(node, timer) => Action::Fire(node, usize::from(timer)),
            Move::Ask(node, number) => match request(world, number) {
                (Some(client), operation) => Action::Request { client, operation, to: node },
                (None, value) => Action::Propose { proposer: node, value, round: None },
            },
            Move::Crash(node) => Action::Crash(node),
            Move::Restart(node) => Action::Restart(node),
            Move::Sync(node) => Action::Sync(node),
            Move::Elect(leader, followers) => {
                Action::Elect { leader, followers: followers.iter().collect() }
            }
        })
    }
}

/// The values that are proposed, one after the other.
pub const VALUES: [&str; 9] =
    ["tea", "coffee", "milk", "water", "juice", "cocoa", "soda", "cider", "broth"];

/// Each write comes from a client of its own, so that none has to wait. A proposer has no client.
fn request(world: &World, number: u8) -> (Option<ClientId>, Operation) {
    match world.protocol().profile().workload {
        Workload::Proposals(_) => {
            (None, Operation::Word(VALUES[usize::from(number) % VALUES.len()].to_string()))
        }
        Workload::Requests => {
            let number = u16::from(number) + 1;
            (
                Some(ClientId(number)),
                Operation::Put { key: "x".to_string(), value: number.to_string() },
            )
        }
    }
}

/// The number of the first request: clients that the world knows already are left alone.
fn first_request(world: &World) -> u8 {
    world.clients().iter().map(|(client, _)| client.0).max().unwrap_or(0).min(100) as u8
}

/// True if clients would ask a running node: it leads, it is a proposer, or nobody ever leads.
fn is_asked(world: &World, node: NodeId, leads: bool) -> bool {
    let profile = world.protocol().profile();
    match profile.workload {
        Workload::Proposals(role) => world.cluster().with_role(role).any(|it| it == node),
        Workload::Requests => leads || profile.roles.len() <= 1,
    }
}

fn kind_of_timer(world: &World, timer: usize) -> Bounded {
    if world.protocol().timer(timer).name == "heartbeat" {
        Bounded::Heartbeat
    } else {
        Bounded::Timeout
    }
}

/// The situations that were seen, and how each was first reached.
#[derive(Default)]
struct Trail {
    seen: Seen,
    /// For each situation, in the order in which they were seen: its parent, and the step as its model numbers it.
    steps: Vec<(u32, u32)>,
    /// The sum of all digests, by which two searches are compared.
    checksum: u64,
}

impl Trail {
    /// True if the situation is new; it then has the next number.
    fn add(&mut self, digest: u64, parent: u32, step: u32) -> bool {
        let is_new = self.seen.insert(digest);
        if is_new {
            self.steps.push((parent, step));
            self.checksum = self.checksum.wrapping_add(digest);
        }
        is_new
    }
}

/// A queue of situations, and the steps from one to the next.
trait Model {
    /// Takes the oldest situation, which has this number, and queues what is new after it. Stops at a step that does harm,
    /// or, with no failure, at one that makes the watch true.
    fn expand(&mut self, number: u32, trail: &mut Trail) -> Option<(Option<Failure>, u32)>;
    /// The moves of a step.
    fn moves(&self, step: u32) -> Vec<Move>;
    /// The memory that it holds, roughly.
    fn bytes(&self) -> usize;
    /// The number of renamings under which situations count as one.
    fn renamings(&self) -> usize;
}

/// A search, which goes on a few situations at a time.
pub struct Search {
    /// The world as the search begins, and what was done to make it so.
    start: (World, Vec<Action>),
    model: Box<dyn Model>,
    watch: Option<Watch>,
    trail: Trail,
    /// The number of situations that were expanded, and the number at which the present depth ends.
    expanded: usize,
    layer_ends: usize,
    depth: usize,
}

impl Search {
    /// A search from a world.
    pub fn new(world: &World, theory: Theory, question: &Question) -> Search {
        Search::watching(world, theory, question, None)
    }

    /// A search that also stops where a watch is true. A watch needs whole worlds, and may tell nodes apart by name, so the
    /// search is slower and uses no symmetry.
    pub fn watching(
        world: &World,
        theory: Theory,
        question: &Question,
        watch: Option<Watch>,
    ) -> Search {
        let (world, preparations) = prepared(world.clone(), question.has_syncs);
        let mut trail = Trail::default();
        let model: Box<dyn Model> = match world.is_plain()
            && !question.copies_worlds
            && watch.is_none()
        {
            true => Box::new(rows::Rows::new(&world, theory, question, &mut trail)),
            false => {
                Box::new(worlds::Worlds::new(&world, theory, question, watch.clone(), &mut trail))
            }
        };
        Search {
            start: (world, preparations),
            model,
            watch,
            trail,
            expanded: 0,
            layer_ends: 1,
            depth: 0,
        }
    }

    /// The number of situations so far.
    pub fn situations(&self) -> usize {
        self.trail.steps.len()
    }

    /// No schedule of at most so many steps does the harm.
    pub fn depth(&self) -> usize {
        self.depth
    }

    /// A number that two searches share if they have seen the same situations.
    pub fn checksum(&self) -> u64 {
        self.trail.checksum
    }

    /// The number of renamings under which situations count as one.
    pub fn renamings(&self) -> usize {
        self.model.renamings()
    }

    /// True if it looks steps up; otherwise it copies worlds.
    pub fn is_fast(&self) -> bool {
        self.start.0.is_plain() && self.watch.is_none()
    }

    /// The memory that it holds, roughly.
    pub fn bytes(&self) -> usize {
        self.trail.seen.bytes() + 8 * self.trail.steps.capacity() + self.model.bytes()
    }

    /// Expands at most so many situations; the end, once there is one.
    pub fn advance(&mut self, situations: usize, limits: &Limits) -> Option<End> {
        // Completing the fsyncs that were in progress may already have made the watch true.
        if self.expanded == 0 && self.watch.as_ref().is_some_and(|watch| watch(&self.start.0, &[]))
        {
            return Some(End::Watched(self.start.1.clone()));
        }
        for _ in 0..situations {
            if self.expanded == self.layer_ends {
                if self.expanded == self.situations() {
                    return Some(End::Exhausted);
                }
                (self.depth, self.layer_ends) = (self.depth + 1, self.situations());
            }
            if self.depth >= limits.depth.min(DEPTH_MAX) {
                return Some(End::Depth);
            }
            if self.situations() >= limits.situations.min(u32::MAX as usize / 2) {
                return Some(End::Situations);
            }
            if self.bytes() > limits.bytes {
                return Some(End::Memory);
            }
            if let Some((harm, step)) = self.model.expand(self.expanded as u32, &mut self.trail) {
                let actions = self.way(self.expanded as u32, step);
                return Some(match harm {
                    Some(harm) => End::Found(harm, actions),
                    None => End::Watched(actions),
                });
            }
            self.expanded += 1;
        }
        None
    }

    /// The actions that lead to a situation and one step further, done once more in a world.
    fn way(&self, mut situation: u32, last: u32) -> Vec<Action> {
        let mut steps = vec![last];
        while situation != 0 {
            let (parent, step) = self.trail.steps[situation as usize];
            steps.push(step);
            situation = parent;
        }
        let (mut world, mut actions) = self.start.clone();
        for step in steps.iter().rev().flat_map(|step| self.model.moves(*step)) {
            match step.action(&world).filter(|action| world.perform(action, false).is_ok()) {
                Some(action) => actions.push(action),
                None => unreachable!("the search took a step that the simulator cannot replay"),
            }
        }
        actions
    }
}

/// A world in which nothing happens by itself and clients are answered at once, with the actions that made it so.
fn prepared(mut world: World, has_syncs: bool) -> (World, Vec<Action>) {
    let set = |option: &str, value: &str| Action::Set {
        option: option.to_string(),
        value: value.to_string(),
    };
    let (mut actions, nodes) = (Vec::new(), world.cluster().nodes().collect::<Vec<_>>());
    let mut take = |world: &mut World, is_needed: bool, action: Action| {
        if is_needed && world.perform(&action, false).is_ok() {
            actions.push(action);
        }
    };
    let sync = Micros(if has_syncs { 1_000 } else { 0 });
    let is_wrong = |world: &World, node: NodeId| (world.sync_time(node).0 > 0) != has_syncs;
    for (is_needed, action) in [
        (!world.timers_manual(), Action::TimersManual(true)),
        (!world.network_manual(), Action::NetworkManual(true)),
        (world.settings().is_on(&super::network::CLIENT_NETWORK), set("client-network", "off")),
        (nodes.iter().any(|node| is_wrong(&world, *node)), set("disk", &sync.to_string())),
    ] {
        take(&mut world, is_needed, action);
    }
    for node in nodes {
        let has_its_own = is_wrong(&world, node);
        take(&mut world, has_its_own, Action::SetLocal(Local::Disk(node, sync)));
        take(&mut world, !has_syncs, Action::Sync(node));
    }
    (world, actions)
}
