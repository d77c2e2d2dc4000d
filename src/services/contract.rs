//! The contract of a service: one process on every node, a pure step like that of a protocol.
//!
//! On a member the process is the server. It holds a copy of the machine, hands commands to the protocol, and hears from it:
//! [`Service::prepare`] on the leader before the log, [`Service::apply`] on all after it, [`Service::read`] when the leader has
//! made sure that it leads. On every other node it is a program, which only sends messages.

use super::layer::{Node, Parts};
use crate::protocol::cluster::{ClientId, Cluster, NodeId, NodeSet};
use crate::protocol::command::{CallId, Command, Operation, Origin, Reply};
use crate::protocol::digest::Digest;
use crate::protocol::epoch::Epoch;
use crate::protocol::erased::{AnyMessage, AnyNode, Input, Step, Witness};
use crate::protocol::fact::{Citation, Fact};
use crate::protocol::headline::Claim;
use crate::protocol::inspect::{Inspect, Variable};
use crate::protocol::invariant::Invariant;
use crate::protocol::membership::AdminRequest;
use crate::protocol::options::{OptionSpec, OptionValue};
use crate::protocol::outbox::{Effect, Request, When};
use crate::protocol::profile::Profile;
use crate::protocol::rule::Rule;
use crate::protocol::service::{Instruction, Payload};
use crate::protocol::time::Micros;
use crate::protocol::value::Value;
use crate::protocol::{LinkState, Message, Timer};
use std::fmt::Display;
use std::hash::Hash;
use std::marker::PhantomData;

/// A service, as the state of its process on one node.
pub trait Service: Clone + 'static {
    /// The service's names, options, programs and design choices. The rest comes from the protocol.
    const PROFILE: Profile;
    /// The name of the protocol that it runs on.
    const ON: &'static str;
    /// Its tables of rules.
    const RULES: &'static [&'static [&'static Rule]];
    /// Rules of the protocol that do not exist on this machine.
    const WITHOUT: &'static [&'static str];
    /// Rules of the protocol whose steps the server tells in its own words, such as those that answer clients.
    const RETOLD: &'static [&'static str];
    /// Its tables of invariants.
    const INVARIANTS: &'static [&'static [&'static Invariant]];
    /// Its headlines, in order. Where none is true, that of the protocol stands.
    const HEADLINES: &'static [Headline<Self>];

    /// Its messages. `Request` and `Reply` are kinds of every cluster, and not among its `KINDS`.
    type Message: Message;
    /// The timers of all its processes.
    type Timer: Timer;
    /// What only an observer knows.
    type Ghost: Clone + Default + 'static;

    /// Reads the words of a client's command. An error has the position of the word that is wrong.
    fn parse(client: ClientId, words: &[&str]) -> Result<Payload, (usize, String)>;
    /// The sentence of the step in which a client is told a command; none if it just sends it.
    fn told(client: ClientId, operation: &Operation) -> Option<String>;

    /// The process starts, and knows nothing.
    fn start(out: &mut Outbox<Self>) -> Self;
    /// A message arrives.
    fn on_message(&mut self, from: NodeId, message: Self::Message, out: &mut Outbox<Self>);
    /// A timer fires.
    fn on_timer(&mut self, timer: Self::Timer, out: &mut Outbox<Self>);
    /// A connection opened or broke.
    fn on_link(&mut self, peer: NodeId, state: LinkState, out: &mut Outbox<Self>);
    /// Clients: it is told to send a command.
    fn on_instruction(&mut self, instruction: Instruction, out: &mut Outbox<Self>);
    /// Clients: the server that it stays with, if it does.
    fn own_server(&self) -> Option<NodeId> {
        None
    }

    /// Servers: the member knows of another leader, or of none.
    fn on_leader(&mut self, epoch: Epoch, out: &mut Outbox<Self>);
    /// Servers: the member is about to handle a message of this kind.
    fn on_protocol_message(&mut self, _kind: &str, _out: &mut Outbox<Self>) {}
    /// Servers: false if the member must not see a message of the protocol from this node.
    fn admits(&mut self, _from: NodeId, _out: &mut Outbox<Self>) -> bool {
        true
    }
    /// The leader's server: what the protocol is to do for an operator's request, or nothing if the service rejects it.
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
    /// The leader's server: what goes into the log for a command that it has proposed.
    fn prepare(&mut self, command: Operation, out: &mut Outbox<Self>) -> Operation;
    /// Servers: the next entry is committed. It `is_own` if this member leads, and appended it in this epoch.
    fn apply(&mut self, origin: Origin, command: &Command, is_own: bool, out: &mut Outbox<Self>);
    /// The leader's server: it has applied all that was committed when it asked to [confirm](Outbox::confirm) this call.
    fn read(&mut self, _call: Call, _out: &mut Outbox<Self>) {}
    /// Servers: the protocol has not taken what was proposed, or cannot confirm.
    fn on_refused(&mut self, _call: Call, _out: &mut Outbox<Self>) {}
    /// Servers: the machine, for a protocol that takes snapshots.
    fn save(&self) -> Option<Payload> {
        None
    }
    /// Servers: the machine becomes that of a snapshot.
    fn restore(&mut self, _saved: &Payload, _out: &mut Outbox<Self>) {}

    /// Shows the variables.
    fn inspect(&self, see: &mut dyn Inspect);
    /// Programs: a few words on what it does. Empty for a client that has done nothing yet.
    fn doing(&self) -> String;

    /// Records a message that a node is about to handle.
    fn overhear(ghost: &mut Self::Ghost, from: NodeId, to: NodeId, message: &Self::Message);
    /// Checks the invariants after a node has changed, and returns each breach with what was seen.
    fn observe(ghost: &mut Self::Ghost, nodes: Nodes<Self>) -> Vec<(&'static str, String)>;
    /// True while nothing goes on but upkeep, for which the page need not slow down.
    fn is_idle(ghost: &Self::Ghost, now: Micros) -> bool;
    /// The values that belong to no node. Random runs ask for `committedRevision`, and wait for `converged`.
    fn globals(ghost: &Self::Ghost, nodes: Nodes<Self>) -> Vec<(&'static str, Value)>;
    /// What its stage draws.
    fn view(ghost: &Self::Ghost, nodes: Nodes<Self>) -> Payload;
}

/// A call, by the node that made it and that node's number for it. No number is used twice, also not after a crash.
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

/// What a step of a process knows of its surroundings, and asks of them.
pub struct Outbox<'o, 's, S> {
    /// The node.
    pub me: NodeId,
    /// Servers: the leader, as far as the member has heard.
    pub leader: Option<NodeId>,
    /// Servers: the member's role when this step began.
    pub(super) role: &'static str,
    pub(super) step: &'o mut Step<'s>,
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

    /// What this node's clock shows.
    pub fn now(&self) -> Micros {
        self.step.time
    }

    /// A number above all that this node has counted up to in its earlier lives. Real programs take it from the date.
    pub fn fresh_number(&self) -> u64 {
        self.step.number << 20
    }

    /// A short number that no other step has, where real programs draw a random one.
    pub fn unique_number(&self) -> u64 {
        self.step.number
    }

    /// True if an option is on.
    pub fn is_on(&self, option: &'static OptionSpec) -> bool {
        self.step.environment.settings.is_on(option)
    }

    /// The length that an option has.
    pub fn length(&self, option: &'static OptionSpec) -> Micros {
        self.step.environment.settings.length(option).unwrap_or_default()
    }

    /// The longest election timeout of the protocol.
    pub fn election_timeout(&self) -> Micros {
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
    pub fn enforces(&self, rule: &'static Rule) -> bool {
        !self.rules_off().contains(&rule)
    }

    /// Cites the rule that this step carries out, with its values.
    pub fn cite(&mut self, rule: &'static Rule, facts: &[Fact]) {
        let reader = self.step.telling.then_some(self.cluster());
        let citation = Citation::new(rule, self.me, facts, reader);
        // Several calls may fail in one step, for one reason.
        if citation.facts.is_empty() || self.step.citations.last() != Some(&citation) {
            self.step.citations.push(citation);
        }
    }

    /// Sends a message. It waits for no disk: a service speaks of what is committed.
    pub fn send(&mut self, to: NodeId, message: S::Message) {
        self.step.effects.push(Effect::Send {
            to,
            letter: AnyMessage::new(message),
            when: When::Now,
        });
    }

    /// Gives up a connection.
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

    /// Sets a timer, unless it ran when this step began.
    pub fn keep_timer(&mut self, timer: S::Timer, after: Micros) {
        if !self.step.clock.is_set(self.timer_index(timer)) {
            self.set_timer(timer, after);
        }
    }

    /// Sets a timer to an instant of this node's clock; without one, stops it.
    pub fn wake_at(&mut self, timer: S::Timer, instant: Option<Micros>) {
        match instant {
            Some(instant) => self.set_timer(timer, instant.saturating_sub(self.now())),
            None => self.cancel_timer(timer),
        }
    }

    /// Stops a timer.
    pub fn cancel_timer(&mut self, timer: S::Timer) {
        self.step.effects.push(Effect::CancelTimer(self.timer_index(timer)));
    }

    fn timer_index(&self, timer: S::Timer) -> usize {
        self.parts.below.timer_count()
            + S::Timer::ALL.iter().position(|it| *it == timer).unwrap_or_default()
    }

    /// Clients: what it was told to do has ended so.
    pub fn report(&mut self, instruction: &Instruction, outcome: &str) {
        let Instruction { client, sequence, .. } = *instruction;
        self.step.effects.push(Effect::Reply {
            client,
            sequence,
            reply: Reply::Service(outcome.into()),
        });
    }

    /// Servers: true if the member leads.
    pub fn leads(&self) -> bool {
        self.leader == Some(self.me)
    }

    /// The leader's server: hands a command to the protocol, which may lose it.
    pub fn propose(&mut self, call: Call, command: Payload) {
        self.request(call, Operation::Service(command));
    }

    /// The leader's server: lets the protocol make sure that it still leads.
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

    /// The leader's server: the next heartbeat leaves now, and tells the others what is committed.
    pub fn announce_commit(&mut self) {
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
    pub fn is_skewed(&self, node: NodeId) -> bool {
        self.witness.time_at(node) != self.witness.now().1
    }

    /// The name of a node.
    pub fn name(&self, node: NodeId) -> &'w str {
        self.witness.cluster().name(node)
    }
}

/// A table of invariants: for each a constant for its name, the name, its source and its sentence.
macro_rules! invariants {
    ($($constant:ident $name:literal, $section:literal, $says:literal;)*) => {
        $(const $constant: &str = $name;)*
        /// The invariants, in order.
        pub const INVARIANTS: &[&Invariant] = &[$(&Invariant { name: $name, section: $section, description: $says }),*];
    };
}
pub(super) use invariants;

/// A sentence with names in braces, and what fills it if it is true now.
pub type Headline<S> = (&'static str, fn(&Moment<S>) -> Option<Claim>);

/// What a headline may look at.
pub struct Moment<'w, S: Service> {
    /// The processes.
    pub nodes: Nodes<'w, S>,
    /// What is known from outside.
    pub ghost: &'w S::Ghost,

    /// The members that run and can talk to a majority.
    pub with_quorum: NodeSet,
    /// True if one of these leads.
    pub is_led: bool,
}

impl<S: Service> Moment<'_, S> {
    /// The facts of a headline, if it is true.
    pub fn claim(&self, is_true: bool, facts: &[Fact]) -> Option<Claim> {
        let facts = facts.iter().map(|(name, it)| (*name, it.value(self.nodes.witness.cluster())));
        is_true.then(|| Claim { facts: facts.collect(), count: None })
    }
}

/// A fact that is worded only if somebody looks.
pub struct Text<'a>(pub &'a dyn Display);

impl Variable for Text<'_> {
    fn value(&self, _cluster: &Cluster) -> Value {
        Value::Word(self.0.to_string())
    }

    fn digest(&self) -> u64 {
        Digest::of(&self.0.to_string())
    }
}

/// A variable that is worked out only if somebody looks.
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

/// Values by name, with one copy of the code for all tables.
pub fn table(entries: &mut dyn Iterator<Item = (String, Value)>) -> Value {
    entries.collect()
}
