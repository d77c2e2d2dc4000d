//! Effects: what a step asks of the world, as values, gathered in an outbox.

use super::clock::Clock;
use super::cluster::{ClientId, Cluster, NodeId};
use super::command::{Command, Operation, Origin, Reply};
use super::erased::{AnyMessage, AnyStable};
use super::fact::{Citation, Fact};
use super::options::{OptionSpec, Settings};
use super::rule::Rule;
use super::snapshot::SavedState;
use super::time::Micros;
use super::{Protocol, Timer};
use std::marker::PhantomData;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The number of a node's write to its disk; later writes have greater numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct WriteId(pub u64);

/// The time at which a message may leave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// Once every durable change that the sender has made so far is on its disk.
    AfterWrite,
    /// At once, whatever the disk does.
    Now,
}

/// An effect that a step asks of the world.
#[derive(Debug)]
pub enum Effect {
    /// A message leaves for another node.
    Send {
        /// The receiver.
        to: NodeId,
        /// The message.
        letter: AnyMessage,
        /// Waits for the disk or leaves at once.
        when: When,
    },
    /// The durable state changed, and the disk is to hold this one.
    Write {
        /// The number of the write, by which `on_synced` will name it.
        write: WriteId,
        /// The whole durable state.
        saved: AnyStable,
    },
    /// A timer is set, or set anew; the world draws the length, and a node never does.
    SetTimer {
        /// Its position among all timers of the protocol.
        timer: usize,
        /// The lengths from which one is drawn.
        after: RangeInclusive<Micros>,
    },
    /// The timer at this position is stopped.
    CancelTimer(usize),
    /// A primary sends a command for the first time.
    NoteBroadcast {
        /// The primary's epoch, and the command's position in it.
        origin: Origin,
    },
    /// The next entry is applied to this node's copy of the replicated machine.
    Apply {
        /// The broadcast from which it comes.
        origin: Origin,
        /// The command.
        command: Command,
        /// True if this node sends the client the machine's reply.
        answer: bool,
        /// True if the machine recognises a retry and does not carry it out again.
        sessions: bool,
    },
    /// A client's read is answered from this node's own copy of the replicated machine, without the log.
    Read {
        /// The client.
        client: ClientId,
        /// The client's number for the call.
        sequence: u64,
        /// The read.
        operation: Operation,
    },
    /// A client gets a reply that the machine did not give.
    Reply {
        /// The client.
        client: ClientId,
        /// The client's number for the call.
        sequence: u64,
        /// The reply.
        reply: Reply,
    },
    /// This end of a connection gives it up (connections only).
    Close(NodeId),
    /// The log has grown long: the node wants the state of its copy of the machine, to put it in the log's place.
    TakeSnapshot,
    /// This node's copy of the machine gets the state of a snapshot.
    Restore(Rc<SavedState>),
    /// What an operator asked for is refused, and nothing changes.
    RefuseAdmin,
    /// The process exits at the end of this step. Its disk stays, as after a crash.
    Exit,
}

/// All that the nodes of a cluster know before they start: the members, the options, and the rules that are off.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Environment {
    /// The nodes.
    pub cluster: Cluster,
    /// The world's options and the protocol's.
    pub settings: Settings,
    /// The rules that are switched off.
    pub rules_off: Vec<&'static Rule>,
}

/// The list to which a step adds its effects.
pub struct Outbox<'a, P: Protocol> {
    me: NodeId,
    environment: &'a Environment,
    explain: bool,
    last_write: WriteId,
    clock: Clock<'a>,
    effects: &'a mut Vec<Effect>,
    citations: &'a mut Vec<Citation>,
    protocol: PhantomData<P>,
}

// Steps call these in hundreds of places: in the page one copy of each is enough.
impl<'a, P: Protocol> Outbox<'a, P> {
    /// An outbox that adds to these lists; `explain` is true if somebody will read the reasons.
    pub fn new(
        me: NodeId,
        environment: &'a Environment,
        explain: bool,
        last_write: WriteId,
        clock: Clock<'a>,
        effects: &'a mut Vec<Effect>,
        citations: &'a mut Vec<Citation>,
    ) -> Self {
        let protocol = PhantomData;
        Outbox { me, environment, explain, last_write, clock, effects, citations, protocol }
    }

    /// The nodes of the cluster.
    pub fn cluster(&self) -> &'a Cluster {
        &self.environment.cluster
    }

    /// The present options.
    pub fn settings(&self) -> &'a Settings {
        &self.environment.settings
    }

    /// True if an option that is a switch is on.
    pub fn is_on(&self, option: &'static OptionSpec) -> bool {
        self.environment.settings.is_on(option)
    }

    /// True if a rule is on: the code says at this very line what the rule protects.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    pub fn enforces(&self, rule: &'static Rule) -> bool {
        !self.environment.rules_off.contains(&rule)
    }

    /// Cites the rule that this step carries out, with its values. Only if somebody looks, a sentence is made of them;
    /// without values the rule is cited and nothing is said of it.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    pub fn cite(&mut self, rule: &'static Rule, facts: &[Fact]) {
        let reader = self.explain.then_some(&self.environment.cluster);
        self.citations.push(Citation::new(rule, self.me, facts, reader));
    }

    /// Sends a message, once all durable changes so far are on disk.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.send_when(to, message, When::AfterWrite);
    }

    /// Sends a message at once or after the disk.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    pub fn send_when(&mut self, to: NodeId, message: P::Message, when: When) {
        self.effects.push(Effect::Send { to, letter: AnyMessage::new(message), when });
    }

    /// Writes the durable state to disk, and returns the write's number.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    pub fn write(&mut self, stable: P::Stable) -> WriteId {
        self.last_write.0 += 1;
        self.effects.push(Effect::Write { write: self.last_write, saved: AnyStable::new(stable) });
        self.last_write
    }

    /// Sets a timer to a length drawn from this range.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    pub fn set_timer(&mut self, timer: P::Timer, after: RangeInclusive<Micros>) {
        self.effects.push(Effect::SetTimer { timer: timer_index(timer), after });
    }

    /// Stops a timer.
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.effects.push(Effect::CancelTimer(timer_index(timer)));
    }

    /// True if a timer is set, also if it should have fired.
    pub fn is_set(&self, timer: P::Timer) -> bool {
        self.clock.is_set(timer_index(timer))
    }

    /// The time that a timer still runs, by this node's clock; none if it is not set, or should have fired.
    pub fn left(&self, timer: P::Timer) -> Option<Micros> {
        self.clock.left(timer_index(timer))
    }

    /// Tells the observers that a primary sends a command for the first time.
    pub fn note_broadcast(&mut self, origin: Origin) {
        self.effects.push(Effect::NoteBroadcast { origin });
    }

    /// Adds an effect for which there is no shorter method, such as applying an entry.
    pub fn effect(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Answers a client's read from this node's own copy of the replicated machine, without the log.
    pub fn read(&mut self, client: ClientId, sequence: u64, operation: Operation) {
        self.effects.push(Effect::Read { client, sequence, operation });
    }

    /// Answers a client without asking the machine.
    pub fn reply(&mut self, client: ClientId, sequence: u64, reply: Reply) {
        self.effects.push(Effect::Reply { client, sequence, reply });
    }

    /// Gives up this end of a connection.
    pub fn close(&mut self, peer: NodeId) {
        self.effects.push(Effect::Close(peer));
    }
}

fn timer_index<T: Timer>(timer: T) -> usize {
    T::ALL.iter().position(|known| *known == timer).unwrap_or_default()
}

/// A value that a node is told to propose.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposal {
    /// The value.
    pub value: Command,
    /// The round of its number; if none, the node chooses it.
    pub round: Option<u64>,
}

/// A client's request to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The client.
    pub client: ClientId,
    /// The client's number for the call.
    pub sequence: u64,
    /// The command.
    pub operation: Operation,
    /// The number of commands that the node which last answered this client had applied, as far as the client heard: a
    /// server that has applied fewer would show it the past.
    pub seen: u64,
}

impl Request {
    /// The command as it goes into a log.
    pub fn command(&self) -> Command {
        let call = super::command::CallId { client: self.client, sequence: self.sequence };
        Command::new(self.operation.clone(), Some(call))
    }
}
