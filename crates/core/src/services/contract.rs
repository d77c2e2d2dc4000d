//! The interface of a service: one process on every node, with a pure step function like a protocol's.
//!
//! On a member, the process is the server. It holds a replica of the state machine and submits commands to the protocol,
//! which calls back: [`Service::prepare`] on the leader before a command is appended, [`Service::apply`] on every member
//! after it is committed, and [`Service::read`] once the leader has confirmed its leadership. On every other node the
//! process is a program, which only sends messages.

use super::layer::{Node, Parts};
use quorarium_engine::protocol::about::About;
use quorarium_engine::protocol::cluster::{ClientId, Cluster, NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, Command, Operation, Origin, Reply};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::erased::{AnyMessage, AnyNode, Input, Step, Witness};
use quorarium_engine::protocol::fact::{Citation, Fact};
use quorarium_engine::protocol::headline::HeadlineFacts;
use quorarium_engine::protocol::inspect::{Inspect, Variable};
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::membership::AdminRequest;
use quorarium_engine::protocol::options::{OptionSpec, OptionValue};
use quorarium_engine::protocol::outbox::{Effect, Request, When};
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::service::{Instruction, Payload};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::waiting::Task;
use quorarium_engine::protocol::{LinkState, Message, Timer};
use std::fmt::Display;
use std::hash::Hash;
use std::marker::PhantomData;
use std::rc::Rc;

/// A service, as the state of its process on one node.
pub trait Service: Clone + 'static {
    /// The service's names, options, programs and design choices. The rest comes from the protocol.
    const PROFILE: Profile;
    /// Titles, keywords and search setups, which pages read without downloading the service.
    const ABOUT: About = About::NOTHING;
    /// The name of the protocol that it runs on.
    const ON: &'static str;
    /// Its tables of rules.
    const RULES: &'static [&'static [&'static Rule]];
    /// The protocol's rules that do not apply with this state machine.
    const WITHOUT: &'static [&'static str];
    /// The protocol's rules whose steps the server describes in its own words, such as those that reply to clients.
    const RETOLD: &'static [&'static str];
    /// Its tables of invariants.
    const INVARIANTS: &'static [&'static [&'static Invariant]];
    /// Its headlines, in order of priority. If none applies, the protocol's headline is shown.
    const HEADLINES: &'static [Headline<Self>];
    /// The rules whose facts [`Service::key_moment`] reads.
    const KEY_RULES: &'static [&'static Rule] = &[];

    /// Its messages. `Request` and `Reply` are kinds of every cluster, and not among its `KINDS`.
    type Message: Message;
    /// The timers of all its processes.
    type Timer: Timer;
    /// The ghost state, which only the observer has.
    type Ghost: Clone + Default + 'static;

    /// The key moment of the step that has just been taken. `below` is the protocol's, which the
    /// service can pass on, reword or drop.
    fn key_moment(
        _now: &Present<Self>,
        _step: &LastStep,
        below: Option<KeyMoment>,
    ) -> Option<KeyMoment> {
        below
    }

    /// The headline to show while one of its own applies. `below` gives the protocol's. By default,
    /// its own takes the protocol's tally while that is still on its way to a quorum.
    fn headline(_now: &Present<Self>, (says, claim): Said, below: &dyn Fn() -> Said) -> Said {
        let running = || below().1.count.filter(|it| it.known.len() < it.needed());
        (says, HeadlineFacts { count: claim.count.or_else(running), ..claim })
    }

    /// The unfinished work that is neither an election, an entry nor a client's call.
    fn task(_now: &Present<Self>) -> Option<Task> {
        None
    }

    /// What the clients see. The most important outcome comes first. `cuts` are the directions in which no message arrives.
    fn outcomes(_now: &Present<Self>, _cuts: &[(NodeId, NodeId)]) -> Vec<Outcome> {
        Vec::new()
    }

    /// How long it may take until a session, a lease or an eviction that is pending now has its effect.
    fn patience(_now: &Present<Self>) -> Micros {
        Micros::ZERO
    }

    /// Reads the words of a client's command. An error has the position of the word that is wrong.
    fn parse(client: ClientId, words: &[&str]) -> Result<Payload, (usize, String)>;
    /// Describes the step in which a client is given a command, or returns `None` if the client simply sends it.
    fn told(client: ClientId, operation: &Operation) -> Option<String>;
    /// A command as it is typed into the service's own tool, if that differs from a scenario's words.
    fn as_typed(_: &Operation) -> Option<String> {
        None
    }
    /// Says so if a command cannot do what its client means it to do. Only an observer can know that.
    fn caveat(_: &Self::Ghost, _: &Cluster, _: ClientId, _: &Operation) -> Option<String> {
        None
    }

    /// Starts the process with empty state.
    fn start(out: &mut Outbox<Self>) -> Self;
    /// A message arrives.
    fn on_message(&mut self, from: NodeId, message: Self::Message, out: &mut Outbox<Self>);
    /// A timer fires.
    fn on_timer(&mut self, timer: Self::Timer, out: &mut Outbox<Self>);
    /// A connection opened or broke.
    fn on_link(&mut self, peer: NodeId, state: LinkState, out: &mut Outbox<Self>);
    /// On a client, handles an instruction to send a command.
    fn on_instruction(&mut self, instruction: Instruction, out: &mut Outbox<Self>);
    /// On a client, the server that it stays connected to, if any.
    fn own_server(&self) -> Option<NodeId> {
        None
    }

    /// On a server, handles a change in the leader that the member knows of, which may be none.
    fn on_leader(&mut self, epoch: Epoch, out: &mut Outbox<Self>);
    /// Servers: the member is about to handle a message of this kind.
    fn on_protocol_message(&mut self, _kind: &str, _out: &mut Outbox<Self>) {}
    /// Servers: false if the member must not see a message of the protocol from this node.
    fn admits(&mut self, _from: NodeId, _out: &mut Outbox<Self>) -> bool {
        true
    }
    /// Servers: false if the member cannot send a request of the protocol to this node.
    fn reaches(&self, _to: NodeId, _cluster: &Cluster) -> bool {
        true
    }
    /// Servers: the member has taken a step, which may have handled a message.
    fn after_protocol(
        &mut self,
        _member: &dyn AnyNode,
        _message: Option<&AnyMessage>,
        _out: &mut Outbox<Self>,
    ) {
    }
    /// Servers: the member IDs that it knows for a node. The removed ones come first, and the current or the next one last.
    fn member_ids(&self, _node: NodeId) -> Vec<u64> {
        Vec::new()
    }
    /// Servers: false while it has started, but does not serve clients yet.
    fn is_ready(&self) -> bool {
        true
    }
    /// On the leader, turns an operator's request into one for the protocol, or into nothing if the service rejects it.
    /// `connected` says how long the member has been connected to each peer.
    fn on_admin(
        &self,
        request: AdminRequest,
        _member: &dyn AnyNode,
        _connected: &[(NodeId, Micros)],
        _out: &mut Outbox<Self>,
    ) -> Option<AdminRequest> {
        Some(request)
    }
    /// On the leader, returns the operation to append to the log for a proposed command.
    fn prepare(&mut self, command: Operation, out: &mut Outbox<Self>) -> Operation;
    /// On a server, applies the next committed entry. `is_own` is true if this member is the leader and appended the entry
    /// in this epoch.
    fn apply(&mut self, origin: Origin, command: &Command, is_own: bool, out: &mut Outbox<Self>);
    /// On the leader, serves a read. Everything that was committed when it asked to [confirm](Outbox::confirm) this call
    /// has been applied.
    fn read(&mut self, _call: Call, _out: &mut Outbox<Self>) {}
    /// On a server, handles the protocol's rejection of a proposal or a confirmation.
    fn on_refused(&mut self, _call: Call, _out: &mut Outbox<Self>) {}
    /// On a server, saves the state machine for a snapshot.
    fn save(&self) -> Option<Payload> {
        None
    }
    /// On a server, restores the state machine from a snapshot.
    fn restore(&mut self, _saved: &Payload, _out: &mut Outbox<Self>) {}
    /// A backup's state machine as a restored cluster starts from it, or `None` if the service has no restore tool.
    fn restored(_saved: &Payload, _bump_revision: u64) -> Option<Payload> {
        None
    }

    /// Shows the variables.
    fn inspect(&self, see: &mut dyn Inspect);
    /// Programs: a few words on what it does. Empty for a client that has done nothing yet.
    fn doing(&self) -> String;

    /// Records a message that a node is about to handle.
    fn overhear(ghost: &mut Self::Ghost, from: NodeId, to: NodeId, message: &Self::Message);
    /// Checks the invariants after a node has changed, and returns each violation with what was observed.
    fn observe(ghost: &mut Self::Ghost, nodes: Nodes<Self>) -> Vec<(&'static str, String)>;
    /// Records the snapshot that a new cluster starts from, just before [`Service::adopt_history`].
    fn adopt_snapshot(_ghost: &mut Self::Ghost, _saved: Option<&Payload>) {}
    /// Starts over from the commands that are committed now, because an operator has created a new cluster.
    fn adopt_history(_ghost: &mut Self::Ghost, _nodes: Nodes<Self>) {}
    /// True while there is only background activity, for which the page need not slow down.
    fn is_idle(ghost: &Self::Ghost, now: Micros) -> bool;
    /// The last expiry or stale read, with its step.
    fn consequence(_ghost: &Self::Ghost) -> Option<&(u64, Rc<Consequence>)> {
        None
    }
    /// The global values that conditions can read. Random runs read `committedRevision`, and wait for `converged`.
    fn globals(ghost: &Self::Ghost, nodes: Nodes<Self>) -> Vec<(&'static str, Value)>;
    /// What its stage draws.
    fn view(ghost: &Self::Ghost, nodes: Nodes<Self>) -> Payload;
}

/// Identifies a call by its node and that node's sequence number. Numbers are never reused, even after a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    /// The node.
    pub client: NodeId,
    /// The number.
    pub number: u64,
}

impl From<CallId> for Call {
    fn from(CallId { client, sequence }: CallId) -> Call {
        Call { client: NodeId(client.0 as u8), number: sequence }
    }
}

/// The environment of a process during one step, and the collector of its effects.
pub struct Outbox<'o, 's, S> {
    /// The node.
    pub me: NodeId,
    /// On a server, the leader as far as the member knows.
    pub leader: Option<NodeId>,
    /// Servers: the member's role when this step began.
    pub(super) role: &'static str,
    pub(super) step: &'o mut Step<'s>,
    /// The rules whose citations keep their facts even if tracing is off.
    pub(super) key_rules: &'o [&'static Rule],
    pub(super) parts: &'static Parts,
    /// Inputs for the protocol, which handles them within this step.
    pub(super) inputs: Vec<Input>,
    pub(super) service: PhantomData<S>,
}

impl<'s, S: Service> Outbox<'_, 's, S> {
    /// All nodes.
    pub fn cluster(&self) -> &'s Cluster {
        &self.step.environment.cluster
    }

    /// The name of this node.
    pub fn name(&self) -> &'s str {
        self.cluster().name(self.me)
    }

    /// The time on this node's clock.
    pub fn now(&self) -> Micros {
        self.step.time
    }

    /// A number above any that this node used before it restarted. Real programs derive it from the wall clock.
    pub(crate) fn fresh_number(&self) -> u64 {
        self.step.number << 20
    }

    /// A short number that is unique to this step. Real programs use a random number instead.
    pub(crate) fn unique_number(&self) -> u64 {
        self.step.number
    }

    /// True if an option is on.
    pub fn is_on(&self, option: &'static OptionSpec) -> bool {
        self.step.environment.settings.is_on(option)
    }

    /// The value of a duration option.
    pub fn length(&self, option: &'static OptionSpec) -> Micros {
        self.step.environment.settings.length(option).unwrap_or_default()
    }

    /// The longest election timeout of the protocol.
    pub(crate) fn election_timeout(&self) -> Micros {
        match self.step.environment.settings.iter().find(|(it, _)| it.name == "election-timeout") {
            Some((_, OptionValue::Range(range))) => *range.end(),
            _ => Micros::ZERO,
        }
    }

    /// The rules that are off.
    pub fn rules_off(&self) -> &'s [&'static Rule] {
        &self.step.environment.rules_off
    }

    /// True if a rule is on.
    pub(crate) fn enforces(&self, rule: &'static Rule) -> bool {
        !self.rules_off().contains(&rule)
    }

    /// Cites the rule that this step applies, with its values.
    #[track_caller]
    pub fn cite(&mut self, rule: &'static Rule, facts: &[Fact]) {
        let needs_facts = self.step.telling || self.key_rules.contains(&rule);
        let reader = needs_facts.then_some(self.cluster());
        let citation = Citation::new(rule, self.me, facts, reader);
        // Several calls may fail in one step, for one reason.
        if citation.facts.is_empty() || self.step.citations.last() != Some(&citation) {
            self.step.citations.push(citation);
        }
    }

    /// Sends a message without waiting for an fsync, because a service only reports committed state.
    pub fn send(&mut self, to: NodeId, message: S::Message) {
        self.step.effects.push(Effect::Send {
            to,
            letter: AnyMessage::new(message),
            when: When::Now,
        });
    }

    /// Closes a connection.
    pub fn close(&mut self, peer: NodeId) {
        self.step.effects.push(Effect::Close(peer));
    }

    /// Ends this process.
    pub(super) fn exit(&mut self) {
        self.step.effects.push(Effect::Exit);
    }

    /// Sets a timer.
    pub fn set_timer(&mut self, timer: S::Timer, after: Micros) {
        self.step
            .effects
            .push(Effect::SetTimer { timer: self.timer_index(timer), after: after..=after });
    }

    /// Sets a timer, unless it was already running when this step began.
    pub(crate) fn keep_timer(&mut self, timer: S::Timer, after: Micros) {
        if !self.step.clock.is_set(self.timer_index(timer)) {
            self.set_timer(timer, after);
        }
    }

    /// Sets a timer to an instant on this node's clock, or cancels it if `instant` is `None`.
    pub(crate) fn wake_at(&mut self, timer: S::Timer, instant: Option<Micros>) {
        match instant {
            Some(instant) => self.set_timer(timer, instant.saturating_sub(self.now())),
            None => self.cancel_timer(timer),
        }
    }

    /// Stops a timer.
    pub(crate) fn cancel_timer(&mut self, timer: S::Timer) {
        self.step.effects.push(Effect::CancelTimer(self.timer_index(timer)));
    }

    fn timer_index(&self, timer: S::Timer) -> usize {
        self.parts.below.timer_count()
            + S::Timer::ALL.iter().position(|it| *it == timer).unwrap_or_default()
    }

    /// On a client, reports the outcome of an instruction.
    pub fn report(&mut self, instruction: &Instruction, outcome: &str) {
        let Instruction { client, sequence, .. } = *instruction;
        self.step.effects.push(Effect::Reply {
            client,
            sequence,
            reply: Reply::Service(outcome.into()),
        });
    }

    /// On a server, true if the member is the leader.
    pub fn leads(&self) -> bool {
        self.leader == Some(self.me)
    }

    /// On the leader, proposes a command to the protocol, which may lose it.
    pub fn propose(&mut self, call: Call, command: Payload) {
        self.request(call, Operation::Service(command));
    }

    /// On the leader, asks the protocol to confirm that this member is still the leader.
    pub fn confirm(&mut self, call: Call) {
        self.request(call, Operation::Get { key: "commitIndex".to_string() });
    }

    fn request(&mut self, call: Call, operation: Operation) {
        let (client, sequence) = (ClientId(call.client.0.into()), call.number);
        self.inputs.push(Input::Request(Request { client, sequence, operation, seen: 0 }));
    }

    fn heartbeat_timer(&self) -> Option<usize> {
        let below = self.parts.below;
        (0..below.timer_count()).find(|index| below.timer(*index).name == "heartbeat")
    }

    /// The leader's server: true if the member has been stalled for this many heartbeat intervals.
    pub(super) fn has_missed_heartbeats(&self, count: u64) -> bool {
        let clock = &self.step.clock;
        let pending = self.heartbeat_timer().and_then(|index| clock.timers[index]);
        pending.is_some_and(|it| it.due + Micros(it.length.0 * (count - 1)) <= clock.now)
    }

    /// On the leader, sends the next heartbeat immediately, so that the followers learn the commit index.
    pub(crate) fn announce_commit(&mut self) {
        let heartbeat = self.heartbeat_timer();
        if !self.inputs.iter().any(|input| matches!(input, Input::Timer(_))) {
            self.inputs.extend(heartbeat.map(Input::Timer));
        }
    }
}

/// All processes at one instant, as an observer sees them.
pub struct Nodes<'w, S> {
    /// The world around them.
    pub witness: &'w dyn Witness,
    pub(super) service: PhantomData<S>,
}

impl<'w, S: Service> Nodes<'w, S> {
    /// The process on a node that is up.
    pub fn get(&self, node: NodeId) -> Option<&'w S> {
        Some(&Node::of(self.witness.node(node)?)?.process)
    }

    /// All processes that run.
    pub fn all(&self) -> Vec<(NodeId, &'w S)> {
        self.witness.cluster().nodes().filter_map(|node| Some((node, self.get(node)?))).collect()
    }

    /// True if a node's clock has not always run at rate 1.
    pub(crate) fn is_skewed(&self, node: NodeId) -> bool {
        self.witness.time_at(node) != self.witness.now().1
    }

    /// The name of a node.
    pub fn name(&self, node: NodeId) -> &'w str {
        self.witness.cluster().name(node)
    }
}

/// Defines a table of invariants. Each has a constant for its name, the name, its source and its description.
macro_rules! invariants {
    ($($constant:ident $name:literal, $section:literal, $says:literal;)*) => {
        $(const $constant: &str = $name;)*
        /// The invariants, in order.
        pub(crate) const INVARIANTS: &[&Invariant] = &[$(&Invariant { name: $name, section: $section, description: $says }),*];
    };
}
pub(super) use invariants;

/// A sentence with placeholders in braces, and a function that returns their values if the sentence is true now.
pub type Headline<S> = (&'static str, fn(&Present<S>) -> Option<HeadlineFacts>);

/// A headline that is true, with its facts and its count.
pub type Said = (&'static str, HeadlineFacts);

/// What a headline may look at.
pub struct Present<'w, S: Service> {
    /// The processes.
    pub nodes: Nodes<'w, S>,
    /// The observer's ghost state.
    pub ghost: &'w S::Ghost,

    /// The running members that can reach a majority.
    pub with_quorum: NodeSet,
    /// True if one of those members is a leader.
    pub is_led: bool,
}

impl<S: Service> Present<'_, S> {
    /// The facts of a headline, if it is true.
    pub fn claim(&self, is_true: bool, facts: &[Fact]) -> Option<HeadlineFacts> {
        let facts = facts.iter().map(|(name, it)| (*name, it.value(self.nodes.witness.cluster())));
        is_true.then(|| HeadlineFacts::of(facts.collect()))
    }
}

/// A fact that is formatted lazily.
pub struct Text<'a>(pub &'a dyn Display);

impl Variable for Text<'_> {
    fn value(&self, _cluster: &Cluster) -> Value {
        Value::Word(self.0.to_string())
    }

    fn digest(&self) -> u64 {
        Digest::of(&self.0.to_string())
    }
}

/// A variable that is computed lazily.
pub struct Derived<'a>(u64, &'a dyn Fn() -> Value);

impl<'a> Derived<'a> {
    /// A value that changes when `source` does.
    pub fn of(source: &impl Hash, value: &'a dyn Fn() -> Value) -> Self {
        Derived(Digest::of(source), value)
    }
}

impl Variable for Derived<'_> {
    fn value(&self, _cluster: &Cluster) -> Value {
        self.1()
    }

    fn digest(&self) -> u64 {
        self.0
    }
}

/// A list of values, by their texts.
pub fn list(items: &mut dyn Iterator<Item = String>) -> Value {
    Value::List(items.map(|it| Value::from_text(&it)).collect())
}

/// A table of values by name. It takes a trait object so that all tables share one copy of the code.
pub fn table(entries: &mut dyn Iterator<Item = (String, Value)>) -> Value {
    entries.collect()
}
