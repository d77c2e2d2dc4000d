//! Queries on a world: variables by name, globals, and the fingerprint.

use super::*;
use crate::protocol::digest::{Digest, UNUSED};
use crate::protocol::inspect::{Inspect, Variable};
use crate::protocol::list::SharedList;
use crate::protocol::membership::{Configuration, Membership};
use crate::protocol::options::{OptionSpec, OptionValue};
use crate::protocol::quorum_sizes::QuorumKind;
use crate::protocol::value::Value;
use crate::translation::msg;
use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

/// A variable of a node, as the inspector shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeVariable {
    /// The paper's heading under which it is listed.
    pub group: &'static str,
    /// Its name in the paper.
    pub name: &'static str,
    /// Its value.
    pub value: Value,
    /// The step that last wrote it; 0 is the set-up.
    pub written_in: u64,
    /// True if it is stored on the node's disk, and so survives a crash.
    pub is_persistent: bool,
}

/// The variables of every node, whatever its protocol, without those of timers.
const SURROUNDINGS: &[&str] = &["up", "role", "disk", "state"];

/// The heading of those variables.
const ANY_PROTOCOL: &str = msg!("On every node");

impl World {
    /// The protocol.
    pub fn protocol(&self) -> &'static dyn AnyProtocol {
        self.protocol
    }

    /// The nodes.
    pub fn cluster(&self) -> &Cluster {
        &self.environment.cluster
    }

    /// All options with their present values.
    pub fn settings(&self) -> &Settings {
        &self.environment.settings
    }

    /// The settings of single links and nodes.
    pub fn locals(&self) -> &Locals {
        &self.locals
    }

    /// The range from which a message's delay is drawn.
    pub fn latency(&self, from: Endpoint, to: Endpoint) -> RangeInclusive<Micros> {
        let local = from.node().zip(to.node()).and_then(|(from, to)| self.locals.latency(from, to));
        local.unwrap_or_else(|| self.options.latency.clone())
    }

    /// The duration of a node's syncs.
    pub fn sync_time(&self, node: NodeId) -> Micros {
        self.locals.disk(node).unwrap_or(self.options.disk)
    }

    /// The rules that are off.
    pub fn rules_off(&self) -> &[&'static Rule] {
        &self.environment.rules_off
    }

    /// True if the protocol's guarantees apply: every rule is on, the quorums intersect, and it tolerates the Byzantine nodes.
    pub fn is_sound(&self) -> bool {
        self.rules_off().is_empty()
            && self.cluster().quorums_intersect()
            && !self.has_too_many_liars()
    }

    /// True if the nodes run a learner's own code.
    pub fn has_code(&self) -> bool {
        self.hosts.first().is_some_and(|host| host.code.is_some())
    }

    /// The time until each of a node's timers fires, by name. A timer that is not running is `none`.
    pub fn timers_left(&self, node: NodeId) -> Value {
        let left = |(place, pending): (usize, &Option<PendingTimer>)| {
            let left = pending.map(|timer| Value::Duration(timer.due.saturating_sub(self.now)));
            (self.protocol.timer(place).name.to_string(), left.unwrap_or(Value::None))
        };
        self.host(node).timers.iter().enumerate().map(left).collect()
    }

    /// The present instant.
    pub fn now(&self) -> Micros {
        self.now
    }

    /// The number of events so far.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// The number of actions so far, events or not.
    pub fn actions(&self) -> u64 {
        self.actions
    }

    /// True if timers fire only by hand.
    pub fn timers_manual(&self) -> bool {
        self.timers_manual
    }

    /// True if messages arrive only by hand.
    pub fn network_manual(&self) -> bool {
        self.network_manual
    }

    /// A node's computer.
    pub fn host(&self, node: NodeId) -> &Host {
        &self.hosts[node.index()]
    }

    /// The messages in flight, in order of number.
    pub fn in_flight(&self) -> &[Packet] {
        &self.in_flight
    }

    /// Cuts and connections.
    pub fn links(&self) -> &Links {
        &self.links
    }

    /// The clients.
    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// The invariant violations, in order.
    pub fn breaches(&self) -> &[Breach] {
        &self.breaches
    }

    /// The observer's records.
    pub fn observer(&self) -> &Observer {
        &self.observer
    }

    /// The node that is up and leads, in the highest epoch if there are several.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// The voting members, according to the committed configuration.
    pub fn voters(&self) -> NodeSet {
        self.protocol.voters(&self.ghost, self.cluster())
    }

    /// The configuration that the latest leader uses, or `None` while it is the initial one.
    pub fn members(&self) -> Option<&Configuration> {
        self.protocol.members(&self.ghost)
    }

    /// The configuration that a node uses, or the committed one while the node is down.
    pub fn membership_at(&self, node: NodeId) -> Membership {
        self.protocol.membership(&self.ghost, self.host(node).process.as_deref(), self.cluster())
    }

    /// The node whose configuration matters now: the leader, or else the best candidate if that can be elected.
    pub fn deciding_node(&self) -> Option<NodeId> {
        self.leader().or_else(|| self.best_candidate().filter(|node| self.is_electable(*node)))
    }

    /// The configuration of the deciding node, or else the committed one.
    pub fn membership(&self) -> Membership {
        let process = self.deciding_node().and_then(|node| self.host(node).process.as_deref());
        self.protocol.membership(&self.ghost, process, self.cluster())
    }

    /// False for a learner, and for a node whose configuration is out of date.
    pub fn is_electable(&self, node: NodeId) -> bool {
        self.membership_at(node).electable.contains(node)
    }

    /// The voters of a node's configuration that can exchange messages with it.
    pub fn reachable_voters(&self, node: NodeId) -> NodeSet {
        let is_reached =
            |voter: &NodeId| self.host(*voter).is_awake() && self.links().is_whole(node, *voter);
        self.membership_at(node).all_voters().iter().filter(is_reached).collect()
    }

    /// True if a node can exchange messages with a quorum of its own configuration.
    pub fn reaches_quorum(&self, node: NodeId, kind: QuorumKind) -> bool {
        self.membership_at(node).has_quorum(kind, self.reachable_voters(node))
    }

    /// The running voter that is closest to reaching an election quorum.
    pub fn best_candidate(&self) -> Option<NodeId> {
        let committed = self.protocol.membership(&self.ghost, None, self.cluster()).all_voters();
        let is_voter = |node: &NodeId| committed.contains(*node) || self.is_electable(*node);
        let awake = self.cluster().nodes().filter(|node| self.host(*node).is_awake());
        awake.filter(is_voter).max_by_key(|node| {
            let reached = self.reachable_voters(*node);
            let missing = self.membership_at(*node).missing(QuorumKind::Election, reached);
            let epoch = self.status(*node).map(|status| status.epoch);
            (self.is_electable(*node), std::cmp::Reverse(missing), reached.len(), epoch)
        })
    }

    /// True if a leader has started a membership change.
    pub(crate) fn has_changed_members(&self) -> bool {
        self.operator.has_changed_members
    }

    /// The node to which a client sends a retry: the current leader or, if there is none, the node that the client last
    /// tried or was redirected to.
    pub fn retry_target(&self, client: ClientId) -> NodeId {
        let target = self.clients.get(client).map(|known| known.target);
        self.usual_server(client).or(target).unwrap_or_default()
    }

    /// The nodes that a client can send requests to.
    pub fn servers(&self, client: ClientId) -> NodeSet {
        self.cluster().servers(self.cluster().client(client).unwrap_or_default())
    }

    /// A client's default target, which is the leader. With a service it may be any server, preferably a reachable one.
    pub fn usual_server(&self, client: ClientId) -> Option<NodeId> {
        if !self.cluster().has_programs() {
            return self.leader();
        }
        let from = self.cluster().client(client).unwrap_or_default();
        let rank = |node: &NodeId| (self.leader() != Some(*node), !self.is_reached(*node, from));
        self.own_server(client).or_else(|| self.servers(client).iter().min_by_key(rank))
    }

    /// The server that a service's client stays connected to, if any.
    pub fn own_server(&self, client: ClientId) -> Option<NodeId> {
        let process = self.host(self.cluster().client(client)?).process.as_deref()?;
        self.protocol.service()?.server_of(process)
    }

    /// A running node's status.
    pub fn status(&self, node: NodeId) -> Option<NodeStatus> {
        self.host(node).status
    }

    /// An endpoint's name: a node's, or `c1`.
    pub fn endpoint_name(&self, endpoint: Endpoint) -> String {
        match endpoint {
            Endpoint::Node(node) => self.cluster().name(node).to_string(),
            Endpoint::Client(client) => client.to_string(),
        }
    }

    /// All variables of a node, in the order of the inspector. Variables that were lost in a crash are `none`.
    pub fn variables(&self, node: NodeId) -> Vec<NodeVariable> {
        self.variables_with(node, Vec::new())
    }

    /// The same, but a long list is replaced by the text of [`Value::abridged`].
    pub fn abridged_variables(&self, node: NodeId) -> Vec<NodeVariable> {
        let mut finder = LongLists { cluster: self.cluster(), found: Vec::new() };
        self.inspect_lists(node, &mut finder);
        self.variables_with(node, finder.found)
    }

    /// All variables of a node, of which some have the given texts as their values.
    fn variables_with(&self, node: NodeId, texts: Texts) -> Vec<NodeVariable> {
        let host = self.host(node);
        let mut shown = self.surroundings(node);
        let mut viewer = Viewer { texts, ..Viewer::new(self.cluster()) };
        match &host.process {
            Some(process) => {
                process.inspect_stable(&mut viewer);
                viewer.mark_persistent();
                process.inspect(&mut viewer);
            }
            None => {
                self.inspect_disk(node, &mut viewer);
                viewer.mark_persistent();
                viewer.alive = false;
                self.stand_in(node).inspect(&mut viewer);
            }
        }
        for (place, variable) in viewer.shown.iter_mut().enumerate() {
            variable.written_in = host.variables.written_in(place);
        }
        shown.extend(viewer.shown);
        shown
    }

    /// One variable of a node, for conditions, without formatting the others. Returns `None` if the node has no such
    /// variable.
    pub fn variable(&self, node: NodeId, name: &str) -> Option<Value> {
        let host = self.host(node);
        if let Some(value) = self.surrounding(node, name) {
            return Some(value);
        }
        let mut finder = Finder { cluster: self.cluster(), name, alive: true, found: None };
        match &host.process {
            Some(process) => {
                process.inspect_stable(&mut finder);
                process.inspect(&mut finder);
            }
            None => {
                self.inspect_disk(node, &mut finder);
                if finder.found.is_none() {
                    finder.alive = false;
                    self.stand_in(node).inspect(&mut finder);
                }
            }
        }
        finder.found
    }

    /// A list that grows with the run: a node's variable, or without a node, a global.
    pub fn list(&self, node: Option<NodeId>, name: &str) -> Option<Box<dyn SharedList>> {
        let Some(node) = node else {
            return (name == "committed").then(|| self.observer.history().copy());
        };
        let mut finder = ListFinder { name, found: None };
        self.inspect_lists(node, &mut finder);
        finder.found
    }

    /// Shows the variables that can hold a list: all of a running node's, or those on its disk.
    fn inspect_lists(&self, node: NodeId, see: &mut dyn Inspect) {
        match &self.host(node).process {
            Some(process) => {
                process.inspect_stable(see);
                process.inspect(see);
            }
            None => self.inspect_disk(node, see),
        }
    }

    /// Shows a crashed member's durable state.
    fn inspect_disk(&self, node: NodeId, see: &mut dyn Inspect) {
        if self.cluster().program(node).is_none() {
            self.host(node).disk.durable.inspect(see);
        }
    }

    /// The messages in flight, in order of number, as events name them.
    pub fn labels(&self) -> impl Iterator<Item = MessageLabel> {
        self.in_flight.iter().map(super::scheduler::label)
    }

    /// The next action of `settle`: the lowest-numbered message arrives, or, if none can, the oldest sync completes.
    pub fn next_to_settle(&self) -> Option<Action> {
        let deliverable = self.in_flight.iter().filter(|packet| self.can_arrive(packet));
        if let Some(number) = deliverable.map(|packet| packet.number).min() {
            return Some(Action::Deliver(number));
        }
        let pending = self.cluster().nodes().filter_map(|node| {
            let host = self.host(node);
            let sync = host.disk.syncing.as_ref().filter(|_| host.is_awake())?;
            Some((sync.order, node))
        });
        pending.min().map(|(_, node)| Action::Sync(node))
    }

    /// A freshly started node, which supplies the names of the volatile variables when no process is running.
    fn stand_in(&self, node: NodeId) -> Box<dyn AnyNode> {
        self.started(node, &self.protocol.empty_disk(node, self.cluster()))
    }

    /// A node that has just started with this disk; its effects are ignored.
    pub(super) fn started(&self, node: NodeId, disk: &AnyStable) -> Box<dyn AnyNode> {
        self.dry_run(node, |step| self.protocol.start(node, disk, step)).0
    }

    /// Runs a step outside the world, and returns its effects instead of performing them.
    pub(super) fn dry_run<T>(
        &self,
        node: NodeId,
        run: impl FnOnce(&mut Step) -> T,
    ) -> (T, Vec<Effect>) {
        let mut effects = Vec::new();
        let mut step = Step {
            me: node,
            environment: &self.environment,
            telling: false,
            last_write: WriteId(0),
            clock: Clock::STOPPED,
            time: Micros::ZERO,
            number: 0,
            in_flight: 0,
            code: self.host(node).code.as_ref(),
            effects: &mut effects,
            citations: &mut Vec::new(),
        };
        (run(&mut step), effects)
    }

    fn surroundings(&self, node: NodeId) -> Vec<NodeVariable> {
        let timers = self.host(node).timers.iter().enumerate();
        let timers = timers.filter_map(|(place, pending)| {
            Some((self.protocol.timer(place).variable?, pending.map_or(0, |timer| timer.set_in)))
        });
        let names = SURROUNDINGS.iter().map(|name| (*name, 0)).chain(timers);
        let shown = names.filter_map(|(name, written_in)| {
            let value = self.surrounding(node, name)?;
            Some(NodeVariable {
                group: ANY_PROTOCOL,
                name,
                value,
                written_in,
                is_persistent: false,
            })
        });
        shown.collect()
    }

    /// One of the variables of every node, whatever its protocol.
    fn surrounding(&self, node: NodeId, name: &str) -> Option<Value> {
        let host = self.host(node);
        let up = host.process.is_some();
        Some(match name {
            "up" => Value::Bool(up),
            "role" => {
                self.status(node).map_or(Value::None, |status| Value::Word(status.role.to_string()))
            }
            _ if self.cluster().program(node).is_some() => return None,
            "disk" => {
                let disk = if host.disk.is_synced() { "synced" } else { "syncing" };
                Value::Word(disk.to_string())
            }
            // The machine of a service shows its own.
            "state" if self.cluster().has_programs() => return None,
            "state" if up => host.machine.pairs().value(self.cluster()),
            "state" => Value::None,
            _ => {
                let mut timers = host.timers.iter().enumerate();
                let is_named = |place| self.protocol.timer(place).variable == Some(name);
                let (_, pending) = timers.find(|(place, _)| is_named(*place))?;
                pending.map_or(Value::None, |timer| Value::Duration(timer.length))
            }
        })
    }

    /// A value that belongs to no node.
    pub fn global(&self, name: &str) -> Option<Value> {
        let number = |count: usize| Value::Number(count as i64);
        Some(match name {
            "leader" => self.leader().map_or(Value::None, |node| node.value(self.cluster())),
            "chosen" => self.protocol.chosen(&self.ghost)?,
            "committed" => Value::List(
                self.observer
                    .committed()
                    .map(|command| Value::from_text(&command.to_string()))
                    .collect(),
            ),
            "safe" => Value::Bool(self.breaches.is_empty()),
            "violated" => {
                self.breaches.first().map_or(Value::None, |b| Value::Word(b.invariant.to_string()))
            }
            "broken" => Value::List(
                self.breaches
                    .iter()
                    .map(|breach| Value::Word(breach.invariant.to_string()))
                    .collect(),
            ),
            "waiting" => {
                let waits = self.clients.iter().filter(|(_, client)| client.heard.is_none());
                Value::List(waits.map(|(client, _)| Value::Word(client.to_string())).collect())
            }
            "answered" => Value::Number(self.meter.answered as i64),
            "latency" => self.meter.latency().map_or(Value::None, Value::Duration),
            "throughput" => {
                self.meter.throughput().map_or(Value::None, |it| Value::Number(it as i64))
            }
            "time" => Value::Duration(self.now),
            "inFlight" => number(self.in_flight.len()),
            "lost" => Value::Number(self.counts.lost as i64),
            "sent" => self.by_kind(&self.counts.sent),
            "delivered" => self.by_kind(&self.counts.delivered),
            _ => self.service_globals().into_iter().find(|(known, _)| *known == name)?.1,
        })
    }

    /// The globals that a service adds.
    pub fn service_globals(&self) -> Vec<(&'static str, Value)> {
        self.protocol
            .service()
            .map_or_else(Vec::new, |service| service.globals(&self.ghost, &self.witness()))
    }

    fn by_kind(&self, counts: &[u64]) -> Value {
        let kinds = self.protocol.messages().iter().chain(CLIENT_KINDS);
        let pair = |(kind, count): (&&str, &u64)| (kind.to_string(), Value::Number(*count as i64));
        kinds.zip(counts).map(pair).collect()
    }

    /// A number that is the same for two worlds only if all that can be seen of them is the same.
    ///
    /// It is made of the digests of variables, which every step updates, not of the nodes themselves.
    pub fn fingerprint(&self) -> u64 {
        self.fingerprint_with(Digest::new())
    }

    /// True if this release or an earlier one gives this state that fingerprint.
    pub fn has_fingerprint(&self, fingerprint: u64) -> bool {
        fingerprint == self.fingerprint()
            || fingerprint == self.fingerprint_with(Digest::original())
    }

    fn fingerprint_with(&self, mut digest: Digest) -> u64 {
        (
            self.now,
            self.steps,
            self.scheduled,
            self.counts.total,
            self.timers_manual,
            self.network_manual,
        )
            .hash(&mut digest);
        for host in &self.hosts {
            (host.process.is_some(), host.paused, host.clock, &host.machine).hash(&mut digest);
            host.disk.durable.feed(&mut digest);
            (host.disk.synced, host.disk.last_write()).hash(&mut digest);
            host.disk
                .syncing
                .as_ref()
                .map(|sync| (sync.write, sync.due, sync.order))
                .hash(&mut digest);
            for (place, pending) in host.timers.iter().enumerate() {
                if pending.is_some() || !self.protocol.timer(place).is_extension {
                    pending.map(|timer| (timer.due, timer.order)).hash(&mut digest);
                }
            }
            let used = host.variables.digests().filter(|(digest, _)| *digest != UNUSED);
            used.collect::<Vec<_>>().hash(&mut digest);
        }
        for packet in &self.in_flight {
            (packet.number, packet.due, packet.order, packet.doomed).hash(&mut digest);
            packet.body.feed(&mut digest);
        }
        self.held_messages().for_each(|packet| packet.number.hash(&mut digest));
        self.links.hash(&mut digest);
        self.cluster().byzantine().iter().for_each(|node| node.hash(&mut digest));
        self.locals.iter().for_each(|local| local.hash(&mut digest));
        for client in self.clients.iter() {
            client.hash(&mut digest);
        }
        self.clients.collected.iter().for_each(|replies| replies.hash(&mut digest));
        let profile = self.protocol.profile();
        let is_unused = |option: &'static OptionSpec, value: &OptionValue| {
            let value = value.to_string();
            let is_extension =
                profile.extensions.contains(&option) || load::OPTIONS.contains(&option);
            is_extension && value == option.default
                || profile.later_defaults.contains(&(option.name, &value))
        };
        for (option, value) in self.settings().iter() {
            if !is_unused(option, value) {
                (option.name, value).hash(&mut digest);
            }
        }
        // The order in which they were switched off does not matter.
        let rules_off = self.rules_off().iter().map(|rule| Digest::of(rule.id));
        rules_off.fold(0, u64::wrapping_add).hash(&mut digest);
        (self.streams.digest(), self.observer.committed_len(), self.breaches.len())
            .hash(&mut digest);
        digest.finish()
    }
}

/// The names of variables, each with a text that stands for its value.
type Texts = Vec<(&'static str, String)>;

struct Viewer<'a> {
    cluster: &'a Cluster,
    group: &'static str,
    shown: Vec<NodeVariable>,
    alive: bool,
    texts: Texts,
}

impl<'a> Viewer<'a> {
    fn new(cluster: &'a Cluster) -> Self {
        Viewer { cluster, group: "", shown: Vec::new(), alive: true, texts: Vec::new() }
    }

    /// Marks the variables that have been listed so far as stored on disk.
    fn mark_persistent(&mut self) {
        self.shown.iter_mut().for_each(|variable| variable.is_persistent = true);
    }
}

impl Inspect for Viewer<'_> {
    fn group(&mut self, title: &'static str) {
        self.group = title;
    }
    fn variable(&mut self, name: &'static str, value: &dyn Variable) {
        let value = match self.texts.iter().find(|(known, _)| *known == name) {
            _ if !self.alive => Value::None,
            Some((_, text)) => Value::Word(text.clone()),
            None => value.value(self.cluster),
        };
        self.shown.push(NodeVariable {
            group: self.group,
            name,
            value,
            written_in: 0,
            is_persistent: false,
        });
    }
}

/// Looks for one variable and makes no text of the others.
struct Finder<'a> {
    cluster: &'a Cluster,
    name: &'a str,
    alive: bool,
    found: Option<Value>,
}

impl Inspect for Finder<'_> {
    fn group(&mut self, _title: &'static str) {}
    fn variable(&mut self, name: &'static str, value: &dyn Variable) {
        if name == self.name && self.found.is_none() {
            self.found = Some(if self.alive { value.value(self.cluster) } else { Value::None });
        }
    }
}

struct ListFinder<'a> {
    name: &'a str,
    found: Option<Box<dyn SharedList>>,
}

impl Inspect for ListFinder<'_> {
    fn group(&mut self, _title: &'static str) {}
    fn variable(&mut self, _name: &'static str, _value: &dyn Variable) {}
    fn items(&mut self, name: &'static str, items: &dyn SharedList) {
        if name == self.name {
            self.found = Some(items.copy());
        }
    }
}

/// Collects the abridged texts of the long lists.
struct LongLists<'a> {
    cluster: &'a Cluster,
    found: Texts,
}

impl Inspect for LongLists<'_> {
    fn group(&mut self, _title: &'static str) {}
    fn variable(&mut self, _name: &'static str, _value: &dyn Variable) {}
    fn items(&mut self, name: &'static str, items: &dyn SharedList) {
        let text = Value::end_of_list(items.length(), &|at| items.item(at, self.cluster));
        self.found.extend(text.map(|text| (name, text)));
    }
}

/// The fields of a message, by the paper's names.
pub fn fields(message: &AnyMessage, cluster: &Cluster) -> Vec<(&'static str, Value)> {
    let mut viewer = Viewer::new(cluster);
    message.inspect(&mut viewer);
    viewer.shown.into_iter().map(|shown| (shown.name, shown.value)).collect()
}

/// The names of all globals that conditions know.
pub const GLOBALS: &[&str] = &[
    "leader",
    "chosen",
    "committed",
    "safe",
    "violated",
    "broken",
    "waiting",
    "answered",
    "latency",
    "throughput",
    "time",
    "inFlight",
    "lost",
    "sent",
    "delivered",
];
