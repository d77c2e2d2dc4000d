//! etcd 3.6 on Raft, and Kubernetes on etcd.
//!
//! The log holds requests, and every member applies them to its own replica of the store. State outside the log is lost
//! when its member crashes: pending requests, watches, and the leader's lease deadlines.
//!
//! | in etcd | here |
//! |---|---|
//! | the API | [`command`], [`request_words`] |
//! | `etcdctl` itself, for the console | `etcdctl` |
//! | `mvcc`, `txn` | [`store`] |
//! | `v3_server.go` | `server` |
//! | membership in `server.go` and `cluster.go` | `membership` |
//! | the database file, and `etcdutl snapshot restore` | `recovery` |
//! | `lessor.go` | `lessor` |
//! | `watchable_store.go` | `watchers` |
//! | the client library | `calls`, `client`, `watches` |
//! | `concurrency/mutex.go` | `mutex`; as an observer sees it, `locks` |
//! | the robustness tests | `invariants` |
//!
//! `design_choices` lists what is left out, and the page shows that list.

mod about;
mod calls;
pub(crate) mod client;
pub mod command;
mod copies;
mod design_choices;
mod headlines;
mod invariants;
pub(crate) mod kubernetes;
mod lessor;
mod locks;
mod membership;
mod message;
mod moments;
mod mutex;
mod outcomes;
pub(super) mod profile;
mod recovery;
pub mod request_words;
mod rules;
pub(crate) mod server;
pub(crate) mod spelling;
pub mod store;
pub mod view;
mod watchers;
mod watches;

use super::contract::{self, Call, Headline, Nodes, Present, Said, Service};
use super::recipe::resource::{self, Resource};
use super::recipe::{self, Kind, observer};
use crate::scenario::statement::RECIPE;
use calls::Calls;
use client::{CLIENT, Client};
use invariants::Ghost;
use kubernetes::{API_SERVER, ApiServer, Component, KUBECTL, Kubectl};
use message::Message;
use quorarium_engine::protocol::about::About;
use quorarium_engine::protocol::cluster::{ClientId, Cluster, NodeId};
use quorarium_engine::protocol::command::{Command, Operation, Origin};
use quorarium_engine::protocol::consequence::Consequence;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::erased::{AnyMessage, AnyNode};
use quorarium_engine::protocol::inspect::Inspect;
use quorarium_engine::protocol::invariant::Invariant;
use quorarium_engine::protocol::key_moment::{KeyMoment, LastStep};
use quorarium_engine::protocol::membership::AdminRequest;
use quorarium_engine::protocol::options::{MIN_TIMER, OptionKind, OptionSpec};
use quorarium_engine::protocol::outcome::Outcome;
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::service::{Instruction, Payload, Program};
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::protocol::value::Value;
use quorarium_engine::protocol::waiting::Task;
use quorarium_engine::protocol::{self, LinkState};
use quorarium_engine::translation::tr;
use recovery::Database;
use server::Server;
use std::rc::Rc;

type Outbox<'o, 's> = contract::Outbox<'o, 's, Etcd>;

/// Five seconds and two election timeouts in etcd (`server/config/config.go`).
static REQUEST_TIMEOUT: OptionSpec = OptionSpec {
    name: "request-timeout",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "1s",
    description: "How long an etcd member waits for a request to complete before it replies \"request timed out\".",
};

static STRICT_RECONFIG_CHECK: OptionSpec = OptionSpec {
    name: "strict-reconfig-check",
    kind: OptionKind::Switch,
    default: "on",
    description: "Whether etcd rejects a membership change that would leave too few healthy members for a quorum. A member counts as healthy once it has been connected to the leader for 5 s.",
};

static RESOURCE: Program = resource::program(&CLIENT);

/// The process on a node.
#[derive(Clone)]
pub enum Etcd {
    /// The server on a member.
    Server(Server),
    /// A client of etcd.
    Client(Client),
    /// The client of Kubernetes.
    Kubectl(Kubectl),
    /// An API server.
    ApiServer(ApiServer),
    /// A controller manager, a scheduler or a kubelet.
    Component(Component),
    /// The resource that locks protect.
    Resource(Resource),
}

/// The interface that all processes share.
trait Process {
    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox);
    fn on_timer(&mut self, _timer: Timer, _out: &mut Outbox) {}
    /// One of its clients has lost the connection.
    fn on_client_gone(&mut self, _client: NodeId, _out: &mut Outbox) {}
    /// Its own calls, if it makes any.
    fn calls(&mut self) -> Option<&mut Calls> {
        None
    }
}

impl Process for Resource {
    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox) {
        if let Message::Write(write) = message {
            self.on_write(from, write, out);
        }
    }
}

/// The timers of all processes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The call with the earliest deadline times out.
    Request,
    /// On the leader, the next lease expires.
    Expiry,
    /// Members: watches that require a leader are cancelled.
    NoLeader,
    /// A program retries what has failed or has not started yet.
    Retry,
    /// An API server discards its cache.
    Cache,
    /// A Lease object is renewed or checked, or the lease of a lock is renewed.
    Renew,
    /// The holder of a Lease object or of a lock stops.
    RenewDeadline,
    /// A controller manager checks the nodes, a scheduler binds pods, a kubelet's containers have started, or the work
    /// under a lock is done.
    Work,
    /// A member that has applied its own removal stops.
    Stop,
    /// Clients: watches that have lost their connection are resumed.
    Resume,
}

impl protocol::Timer for Timer {
    const ALL: &'static [Self] = &[
        Timer::Request,
        Timer::Expiry,
        Timer::NoLeader,
        Timer::Retry,
        Timer::Cache,
        Timer::Renew,
        Timer::RenewDeadline,
        Timer::Work,
        Timer::Stop,
        Timer::Resume,
    ];

    fn name(self) -> &'static str {
        [
            "request",
            "expiry",
            "no-leader",
            "retry",
            "cache",
            "renew",
            "deadline",
            "work",
            "stop",
            "resume",
        ][self as usize]
    }
}

impl Etcd {
    fn process(&mut self) -> &mut dyn Process {
        match self {
            Etcd::Server(it) => it,
            Etcd::Client(it) => it,
            Etcd::Kubectl(it) => it,
            Etcd::ApiServer(it) => it,
            Etcd::Component(it) => it,
            Etcd::Resource(it) => it,
        }
    }

    fn server(&mut self) -> &mut Server {
        match self {
            Etcd::Server(server) => server,
            _ => unreachable!("only members run the protocol"),
        }
    }
}

impl Service for Etcd {
    const PROFILE: Profile = profile::PROFILE;
    const ABOUT: About = about::ABOUT;
    const ON: &'static str = "raft";
    const RULES: &'static [&'static [&'static Rule]] =
        &[rules::RULES, kubernetes::RULES, recipe::rules::RULES];
    const WITHOUT: &'static [&'static str] = &["raft.sessions", "raft.snapshot-has-sessions"];
    const RETOLD: &'static [&'static str] = &[
        "raft.redirect",
        "raft.still-leads",
        "raft.answer-read",
        "raft.transfer-stops-commands",
        "raft.removed-takes-nothing",
    ];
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

    fn headline(now: &Present<Self>, own: Said, below: &dyn Fn() -> Said) -> Said {
        headlines::with_raft(now, own, below)
    }

    fn outcomes(now: &Present<Self>, cuts: &[(NodeId, NodeId)]) -> Vec<Outcome> {
        outcomes::all(now, cuts)
    }

    fn patience(now: &Present<Self>) -> Micros {
        outcomes::patience(now)
    }

    fn task(now: &Present<Self>) -> Option<Task> {
        headlines::task(now).or_else(|| now.ghost.locks.task(now))
    }

    fn parse(client: ClientId, words: &[&str]) -> Result<Payload, (usize, String)> {
        match client {
            ClientId::KUBECTL => Kubectl::parse(words),
            _ if words.first() == Some(&RECIPE) => {
                let command = recipe::Command::parse(words)?;
                match command.open() {
                    Some(recipe::Command::Start(it)) if it.kind != Kind::Lock => Err((
                        1,
                        format!(
                            "only the lock recipe is available on etcd: to run {}, use `cluster zookeeper 3`",
                            words[1]
                        ),
                    )),
                    _ => Ok(command),
                }
            }
            _ => request_words::command(words, None),
        }
    }

    fn told(client: ClientId, operation: &Operation) -> Option<String> {
        match client {
            ClientId::KUBECTL => {
                Some(tr!("An operator runs \"{client} {operation}\".", client, operation))
            }
            _ => recipe::Command::of(operation).map(|it| it.told(client)),
        }
    }

    fn as_typed(operation: &Operation) -> Option<String> {
        // A write such as x=1 looks the same in every protocol.
        match operation {
            Operation::Service(_) => spelling::spell(operation),
            _ => None,
        }
    }

    fn start(out: &mut Outbox) -> Etcd {
        match out.cluster().program(out.me) {
            None => Etcd::Server(Server::start(out)),
            Some(program) if *program == CLIENT => Etcd::Client(Client::start(out)),
            Some(program) if *program == KUBECTL => Etcd::Kubectl(Kubectl::start(out)),
            Some(program) if *program == API_SERVER => Etcd::ApiServer(ApiServer::start(out)),
            Some(program) if *program == RESOURCE => Etcd::Resource(Resource::default()),
            Some(program) => Etcd::Component(Component::start(program, out)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox) {
        self.process().on_message(from, message, out);
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox) {
        match self.process().calls().filter(|_| timer == Timer::Request) {
            Some(calls) => {
                for reply in calls.on_deadline(out) {
                    self.on_message(out.me, reply, out);
                }
            }
            None => self.process().on_timer(timer, out),
        }
    }

    fn on_link(&mut self, peer: NodeId, state: LinkState, out: &mut Outbox) {
        match self.process().calls().filter(|_| out.cluster().servers(out.me).contains(peer)) {
            Some(calls) => {
                for reply in calls.on_link(peer, state, out) {
                    self.on_message(peer, reply, out);
                }
            }
            None if state == LinkState::Down => self.process().on_client_gone(peer, out),
            None => {}
        }
    }

    fn on_instruction(&mut self, instruction: Instruction, out: &mut Outbox) {
        match self {
            Etcd::Client(client) => client.send(instruction, out),
            Etcd::Kubectl(kubectl) => kubectl.run(instruction, out),
            _ => {}
        }
    }

    fn on_leader(&mut self, _term: Epoch, out: &mut Outbox) {
        self.server().on_leader(out);
    }

    fn admits(&mut self, from: NodeId, out: &mut Outbox) -> bool {
        self.server().membership.admits(from, out)
    }

    fn reaches(&self, to: NodeId, cluster: &Cluster) -> bool {
        matches!(self, Etcd::Server(server) if server.membership.reaches(to, cluster))
    }

    fn after_protocol(
        &mut self,
        member: &dyn AnyNode,
        message: Option<&AnyMessage>,
        out: &mut Outbox,
    ) {
        self.server().serve_if_ready(member, message, out);
    }

    fn member_ids(&self, node: NodeId) -> Vec<u64> {
        if let Etcd::Server(server) = self { server.membership.ids(node) } else { Vec::new() }
    }

    fn is_ready(&self) -> bool {
        !matches!(self, Etcd::Server(server) if server.early_reads.is_some())
    }

    fn on_admin(
        &self,
        request: AdminRequest,
        member: &dyn AnyNode,
        connected: &[(NodeId, Micros)],
        out: &mut Outbox,
    ) -> Option<AdminRequest> {
        let Etcd::Server(server) = self else { return None };
        server.membership.validate(request, member.process_as(), connected, out)
    }

    fn prepare(&mut self, command: Operation, out: &mut Outbox) -> Operation {
        self.server().prepare(command, out)
    }

    fn apply(&mut self, origin: Origin, command: &Command, is_own: bool, out: &mut Outbox) {
        self.server().apply(origin, command, is_own, out);
    }

    fn read(&mut self, call: Call, out: &mut Outbox) {
        self.server().on_confirmed(call, out);
    }

    fn on_refused(&mut self, call: Call, out: &mut Outbox) {
        self.server().on_refused(call, out);
    }

    fn save(&self) -> Option<Payload> {
        if let Etcd::Server(server) = self { Some(server.save()) } else { None }
    }

    fn restore(&mut self, saved: &Payload, out: &mut Outbox) {
        self.server().restore(saved, out);
    }

    fn restored(saved: &Payload, bump_revision: u64) -> Option<Payload> {
        Some(Database::open(saved).restored(bump_revision).save())
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        match self {
            Etcd::Server(it) => it.inspect(see),
            Etcd::Client(it) => it.inspect(see),
            Etcd::Kubectl(it) => it.inspect(see),
            Etcd::ApiServer(it) => it.inspect(see),
            Etcd::Component(it) => it.inspect(see),
            Etcd::Resource(it) => it.inspect(see),
        }
    }

    fn doing(&self) -> String {
        view::doing(self)
    }

    fn overhear(ghost: &mut Ghost, from: NodeId, to: NodeId, message: &Message) {
        ghost.overhear(from, to, message);
    }

    fn observe(ghost: &mut Ghost, nodes: Nodes<Self>) -> Vec<(&'static str, String)> {
        ghost.observe(&nodes)
    }

    fn adopt_snapshot(ghost: &mut Ghost, saved: Option<&Payload>) {
        ghost.bumps = saved.map(|it| Database::open(it).store.bumps).unwrap_or_default();
    }

    fn adopt_history(ghost: &mut Ghost, nodes: Nodes<Self>) {
        ghost.adopt_history(&nodes);
    }

    fn is_idle(ghost: &Ghost, now: Micros) -> bool {
        ghost.idle_from.is_some_and(|from| from < now)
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
