//! ZooKeeper 3.9 on ZAB, and its recipes.
//!
//! The log holds results: only the leader computes what a request changes, and every server applies those changes. State
//! outside the log is lost when its server crashes: connections, watches, and the leader's session deadlines.
//!
//! | in ZooKeeper | here |
//! |---|---|
//! | the API | `command`, `request_words` |
//! | `zkCli`, for the console | `zkcli` |
//! | `ZKUtil.visitSubTreeDFS` | `walk` |
//! | `DataTree`, `PrepRequestProcessor` | `tree` |
//! | `ZooKeeperServer`, `Leader`, `Learner` | `server` |
//! | `CommitProcessor`, `ServerCnxn`, `WatchManager` | `connection`, `watches` |
//! | `SessionTrackerImpl` | `tracker` |
//! | `ClientCnxn` | `handle` |
//! | the recipes | `client`, `recipe` |
//!
//! `design_choices` lists what is left out, and the page shows that list.

mod about;
pub(crate) mod client;
pub(crate) mod command;
mod connection;
mod copies;
mod design_choices;
pub(crate) mod handle;
mod headlines;
mod invariants;
mod message;
mod moments;
mod outcomes;
mod past;
pub(super) mod profile;
mod recipe;
pub(crate) mod request_words;
mod rules;
mod server;
pub(crate) mod spelling;
mod tracker;
pub(crate) mod tree;
mod view;
mod walk;
pub(crate) mod watches;
mod znodes;

use super::contract::{self, Headline, Nodes, Present, Service};
use super::recipe::resource::{self, Resource};
use super::recipe::{self as recipes, observer};
use super::words::Parsed;
use crate::scenario::command::joined;
use crate::scenario::statement::RECIPE;
use client::{CLIENT, Client};
use invariants::Ghost;
use message::Message;
use quorarium_engine::protocol::about::About;
use quorarium_engine::protocol::cluster::{ClientId, Cluster, NodeId};
use quorarium_engine::protocol::command::{Command, Operation, Origin, written};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::options::{OptionKind, OptionSpec};
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::service::{Instruction, Payload, Program};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::waiting::Task;
use quorarium_engine::protocol::{self, LinkState};
use quorarium_engine::translation::tr;
use server::Server;
use std::rc::Rc;
use tree::Transaction;

type Outbox<'o, 's> = contract::Outbox<'o, 's, ZooKeeper>;

/// Two seconds in `zoo_sample.cfg`.
static TICK: OptionSpec = OptionSpec {
    name: "tick",
    kind: OptionKind::Length { least: Micros::from_millis(1) },
    default: "200ms",
    description: "ZooKeeper's basic unit of time. The leader expires sessions only on tick boundaries.",
};

static SESSION_TIMEOUT: OptionSpec = OptionSpec {
    name: "session-timeout",
    kind: OptionKind::Length { least: Micros::from_millis(1) },
    default: "1s",
    description: "The timeout that a client requests for its next session. The server limits this timeout to between 2 and 20 ticks.",
};

static RENEW_SESSION: OptionSpec = OptionSpec {
    name: "renew-session",
    kind: OptionKind::Switch,
    default: "on",
    description: "Whether a client whose session has expired opens a new one for its next command, as Curator does. Otherwise its commands fail with SessionExpired until `close`, as they do in the plain client.",
};

/// The session timeout that a client gets when it requests `wanted`.
fn negotiated(wanted: Micros, out: &Outbox) -> Micros {
    let tick = out.length(&TICK).0;
    Micros(wanted.0.clamp(2 * tick, 20 * tick))
}

static RESOURCE: Program = resource::program(&CLIENT);

/// The process on a node.
#[derive(Clone)]
pub enum ZooKeeper {
    /// The server on a member.
    Server(Box<Server>),
    /// A client.
    Client(Box<Client>),
    /// The resource that locks protect.
    Resource(Resource),
}

/// The timers of all processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// On the leader, the next session expires.
    Expiry,
    /// Clients: it has sent nothing for a third of its timeout.
    Ping,
    /// Clients: its server has been silent for too long.
    Silence,
    /// Clients: it tries the next server.
    Connect,
    /// A recipe starts again.
    Recipe,
    /// The work under a lock is done.
    Work,
}

impl protocol::Timer for Timer {
    const ALL: &'static [Self] =
        &[Timer::Expiry, Timer::Ping, Timer::Silence, Timer::Connect, Timer::Recipe, Timer::Work];

    fn name(self) -> &'static str {
        ["expiry", "ping", "silence", "connect", "recipe", "work"][self as usize]
    }
}

/// The transaction in an entry.
fn transaction_of(entry: &Command) -> Option<&Transaction> {
    if let Operation::Service(payload) = entry.operation() { payload.open() } else { None }
}

impl ZooKeeper {
    fn server(&mut self) -> &mut Server {
        match self {
            ZooKeeper::Server(server) => server,
            _ => unreachable!("only members run the protocol"),
        }
    }
}

impl Service for ZooKeeper {
    const PROFILE: Profile = profile::PROFILE;
    const ABOUT: About = about::ABOUT;
    const ON: &'static str = "zab";
    const RULES: &'static [&'static [&'static Rule]] =
        &[rules::RULES, recipes::rules::RULES, recipe::rules::RULES];
    const WITHOUT: &'static [&'static str] = &[
        "zab.sessions",
        "zab.redirect",
        "zab.read-locally",
        "zab.refuse-behind",
        "zab.sync",
        "zab.answer-sync",
        "zab.synced",
    ];
    const RETOLD: &'static [&'static str] = &["zab.propose"];
    const INVARIANTS: &'static [&'static [&'static Invariant]] =
        &[invariants::INVARIANTS, observer::INVARIANTS];
    const HEADLINES: &'static [Headline<Self>] = headlines::HEADLINES;
    const KEY_RULES: &'static [&'static Rule] = moments::KEY_RULES;

    type Message = Message;
    type Timer = Timer;
    type Ghost = Ghost;

    fn key_moment(
        now: &Present<Self>,
        step: &LastStep,
        below: Option<KeyMoment>,
    ) -> Option<KeyMoment> {
        moments::find(now, step, below)
    }

    fn outcomes(now: &Present<Self>, _: &[(NodeId, NodeId)]) -> Vec<Outcome> {
        outcomes::all(now)
    }

    fn patience(now: &Present<Self>) -> Micros {
        outcomes::patience(now)
    }

    fn task(now: &Present<Self>) -> Option<Task> {
        now.ghost.locks.task(now)
    }

    fn parse(_client: ClientId, words: &[&str]) -> Parsed<Payload> {
        match words {
            [RECIPE, ..] => recipes::Command::parse(words),
            _ => Ok(Payload::new(request_words::command(words)?, joined(words), None)),
        }
    }

    /// A client sends a command only once it has a session.
    fn told(client: ClientId, operation: &Operation) -> Option<String> {
        if let Some(command) = recipes::Command::of(operation) {
            return Some(command.told(client));
        }

        // A write such as x=1 looks the same in every protocol, and a sync has lost the path that was typed.
        let own = written(&operation.to_string());
        let is_of_zkcli = matches!(operation, Operation::Service(_)) && own != "sync";
        let typed = if is_of_zkcli { spelling::spell(operation) } else { None };
        Some(tr!("{client} is told to run \"{command}\".", client, command = typed.unwrap_or(own)))
    }

    fn start(out: &mut Outbox) -> ZooKeeper {
        match out.cluster().program(out.me) {
            None => ZooKeeper::Server(Box::default()),
            Some(program) if *program == CLIENT => ZooKeeper::Client(Box::default()),
            Some(_) => ZooKeeper::Resource(Resource::default()),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox) {
        match (self, message) {
            (ZooKeeper::Server(server), message) => server.on_message(from, message, out),
            (ZooKeeper::Client(client), message) => client.on_message(from, message, out),
            (ZooKeeper::Resource(resource), Message::Write(write)) => {
                resource.on_write(from, write, out)
            }
            (ZooKeeper::Resource(_), _) => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox) {
        match self {
            ZooKeeper::Client(client) => client.on_timer(timer, out),
            _ => self.server().expire(out),
        }
    }

    fn on_link(&mut self, peer: NodeId, state: LinkState, out: &mut Outbox) {
        match (self, state) {
            (ZooKeeper::Server(server), LinkState::Down) => server.on_client_gone(peer),
            (ZooKeeper::Client(client), LinkState::Down) => client.on_link_down(peer, out),
            _ => {}
        }
    }

    fn on_instruction(&mut self, instruction: Instruction, out: &mut Outbox) {
        if let ZooKeeper::Client(client) = self {
            client.on_instruction(instruction, out);
        }
    }

    fn own_server(&self) -> Option<NodeId> {
        let ZooKeeper::Client(client) = self else { return None };
        client.handle.as_ref().map(|it| it.server)
    }

    fn on_leader(&mut self, epoch: Epoch, out: &mut Outbox) {
        self.server().on_leader(epoch.number, out);
    }

    fn on_protocol_message(&mut self, kind: &str, out: &mut Outbox) {
        if kind == "PING" {
            self.server().on_ping(out);
        }
    }

    fn prepare(&mut self, command: Operation, out: &mut Outbox) -> Operation {
        let Operation::Service(payload) = &command else { return command };
        self.server().prepare(payload, out).unwrap_or(command)
    }

    fn apply(&mut self, zxid: Origin, command: &Command, _is_own: bool, out: &mut Outbox) {
        if let Some(transaction) = transaction_of(command) {
            self.server().apply(zxid, transaction, out);
        }
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        match self {
            ZooKeeper::Server(it) => it.inspect(see),
            ZooKeeper::Client(it) => it.inspect(see),
            ZooKeeper::Resource(it) => it.inspect(see),
        }
    }

    fn doing(&self) -> String {
        match self {
            ZooKeeper::Server(_) => String::new(),
            ZooKeeper::Client(it) => it.doing(),
            ZooKeeper::Resource(it) => it.doing(),
        }
    }

    fn overhear(ghost: &mut Ghost, _from: NodeId, to: NodeId, message: &Message) {
        ghost.overhear(to, message);
    }

    fn observe(ghost: &mut Ghost, nodes: Nodes<Self>) -> Vec<(&'static str, String)> {
        ghost.observe(&nodes)
    }

    fn is_idle(ghost: &Ghost, now: Micros) -> bool {
        ghost.idle_from < now
    }

    fn consequence(ghost: &Ghost) -> Option<&(u64, Rc<Consequence>)> {
        ghost.consequence.as_ref()
    }

    fn caveat(
        ghost: &Ghost,
        cluster: &Cluster,
        client: ClientId,
        operation: &Operation,
    ) -> Option<String> {
        ghost.locks.vain_release(cluster, client, operation)
    }

    fn globals(ghost: &Ghost, nodes: Nodes<Self>) -> Vec<(&'static str, Value)> {
        view::globals(ghost, &nodes)
    }

    fn view(ghost: &Ghost, nodes: Nodes<Self>) -> Payload {
        view::view(ghost, &nodes)
    }
}
