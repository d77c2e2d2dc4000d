//! Our search beside Stateright's, on the model of its example `paxos`: three servers, and clients that each write once and
//! then read. Both drive the one [`Server`] below; the clients and their history are each checker's own. Neither tests
//! linearizability, which would slow Stateright down. They check only that reads return the same value.

use quorarium_engine::model_checker::{Bounds, End, Limits, Question, Search};
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::digest::Digest;
use quorarium_engine::protocol::epoch::Epoch;
use quorarium_engine::protocol::inspect::{Inspect, NodeView};
use quorarium_engine::protocol::invariant::{Check, Invariant, Witness};
use quorarium_engine::protocol::outbox::{Outbox, Request, WriteId};
use quorarium_engine::protocol::profile::Profile;
use quorarium_engine::protocol::theory::{Explorable, Theory};
use quorarium_engine::protocol::{Given, Message, NodeStatus, Protocol, Stable};
use quorarium_engine::protocols::register::node::NoTimer;
use quorarium_engine::sim::swarm::Failure;
use quorarium_engine::sim::world::{Setup, World};
use stateright::actor::register::{RegisterActor, RegisterMsg};
use stateright::actor::{Actor, ActorModel, Id, Network, Out};
use stateright::semantics::{LinearizabilityTester, register::Register};
use stateright::{Checker, Expectation, Model};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

const SERVERS: u8 = 3;

/// A round and its server.
type Ballot = (u8, u8);

/// A write: its client, the client's number for it, and its value.
type Write = (u8, u64, char);

#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
enum Phase {
    Prepare,
    Promise(Option<(Ballot, Write)>),
    Accept(Write),
    Accepted,
    Chosen(Write),
}

type Letter = RegisterMsg<u64, char, (Ballot, Phase)>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Server {
    ballot: Ballot,
    write: Option<Write>,
    promises: BTreeMap<u8, Option<(Ballot, Write)>>,
    accepted_by: BTreeSet<u8>,
    vote: Option<(Ballot, Write)>,
    knows: bool,
}

impl Server {
    /// The letters that it sends.
    fn hear(&mut self, me: u8, from: u8, letter: Letter) -> Vec<(u8, Letter)> {
        let to_peers = |ballot, phase: Phase| {
            (0..SERVERS)
                .filter(|it| *it != me)
                .map(|it| (it, Letter::Internal((ballot, phase.clone()))))
                .collect()
        };
        let (ballot, phase) = match (letter, self.vote) {
            (Letter::Get(number), Some((_, (.., value)))) if self.knows => {
                return vec![(from, Letter::GetOk(number, value))];
            }
            (Letter::Put(number, value), _) if !self.knows && self.write.is_none() => {
                (self.ballot, self.write) = ((self.ballot.0 + 1, me), Some((from, number, value)));
                (self.promises, self.accepted_by) = ([(me, self.vote)].into(), BTreeSet::new());
                return to_peers(self.ballot, Phase::Prepare);
            }
            (Letter::Internal(it), _) if !self.knows => it,
            _ => return Vec::new(),
        };
        let answer = |phase| vec![(from, Letter::Internal((ballot, phase)))];
        match phase {
            Phase::Prepare if ballot > self.ballot => {
                self.ballot = ballot;
                return answer(Phase::Promise(self.vote));
            }
            Phase::Promise(vote) if ballot == self.ballot => {
                self.promises.insert(from, vote);
                if self.promises.len() == 2 {
                    let write = self
                        .promises
                        .values()
                        .flatten()
                        .max()
                        .map_or(self.write.unwrap(), |(_, write)| *write);
                    (self.write, self.vote) = (Some(write), Some((ballot, write)));
                    self.accepted_by.insert(me);
                    return to_peers(ballot, Phase::Accept(write));
                }
            }
            Phase::Accept(write) if ballot >= self.ballot => {
                (self.ballot, self.vote) = (ballot, Some((ballot, write)));
                return answer(Phase::Accepted);
            }
            Phase::Accepted if ballot == self.ballot => {
                self.accepted_by.insert(from);
                if let Some(write @ (client, number, _)) =
                    self.write.filter(|_| self.accepted_by.len() == 2)
                {
                    self.knows = true;
                    return [
                        to_peers(ballot, Phase::Chosen(write)),
                        vec![(client, Letter::PutOk(number))],
                    ]
                    .concat();
                }
            }
            Phase::Chosen(write) => {
                (self.ballot, self.vote, self.knows) = (ballot, Some((ballot, write)), true)
            }
            _ => {}
        }
        Vec::new()
    }
}

#[derive(Clone)]
struct Theirs;

impl Actor for Theirs {
    type Msg = Letter;
    type State = Server;
    type Timer = ();
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> Server {
        Server::default()
    }

    fn on_msg(
        &self,
        me: Id,
        server: &mut Cow<Server>,
        from: Id,
        letter: Letter,
        out: &mut Out<Self>,
    ) {
        let mut next = Server::clone(server);
        for (to, letter) in next.hear(usize::from(me) as u8, usize::from(from) as u8, letter) {
            out.send(usize::from(to).into(), letter);
        }
        if next != **server {
            *server = Cow::Owned(next);
        }
    }
}

/// The states that Stateright visits, breadth first and on one thread.
pub fn their_count(clients: usize) -> usize {
    let client = RegisterActor::Client { put_count: 1, server_count: SERVERS.into() };
    let checker = ActorModel::new((), LinearizabilityTester::new(Register(char::default())))
        .actors((0..SERVERS).map(|_| RegisterActor::Server(Theirs)).chain(vec![client; clients]))
        .init_network(Network::new_unordered_nonduplicating([]))
        .property(Expectation::Always, ONE_VALUE, |_, state| {
            let mut read = state.network.iter_all().filter_map(|it| match it.msg {
                Letter::GetOk(_, value) => Some(*value),
                _ => None,
            });
            read.next().is_none_or(|first| read.all(|it| it == first))
        })
        .record_msg_in(Letter::record_returns)
        .record_msg_out(Letter::record_invocations)
        .checker()
        .spawn_bfs()
        .join();
    checker.assert_properties();
    checker.unique_state_count()
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Sent(Letter);

impl Message for Sent {
    const KINDS: &[&str] = &["Letter"];
    fn kind(&self) -> &'static str {
        "Letter"
    }
    fn is_reply(&self) -> bool {
        false
    }
    fn epoch(&self) -> Epoch {
        Epoch::default()
    }
    fn inspect(&self, _: &mut dyn Inspect) {}
    fn summary(&self) -> String {
        String::new()
    }
    fn word(&self) -> String {
        String::new()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct NoDisk;

impl Stable for NoDisk {
    fn inspect(&self, _: &mut dyn Inspect) {}
    fn set_variable(&mut self, _: &Cluster, _: &str, _: Given) -> Result<(), String> {
        Err("there is no disk".to_string())
    }
}

/// A server or a client, by its index; a client with the number of its calls that are answered and what it has read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Ours {
    Server(u8, Server),
    Client(u8, u8, Option<char>),
}

/// What linearizability needs of a client's past: its answered calls, those of all when it began to read, and what it read.
type History = BTreeMap<NodeId, (u8, Vec<(NodeId, u8)>, Option<char>)>;

const ONE_VALUE: &str = "One Value";

impl Protocol for Ours {
    const PROFILE: Profile = Profile { name: "stateright", ..Profile::PLAIN };
    type Message = Sent;
    type Timer = NoTimer;
    type Stable = NoDisk;
    type Ghost = History;

    fn start(me: NodeId, _: NoDisk, out: &mut Outbox<Self>) -> Ours {
        if me.0 < SERVERS {
            return Ours::Server(me.0, Server::default());
        }
        out.send(NodeId(me.0 % SERVERS), Sent(Letter::Put(me.0.into(), char::from(b'A' + me.0))));
        Ours::Client(me.0, 0, None)
    }

    fn on_message(&mut self, from: NodeId, Sent(letter): Sent, out: &mut Outbox<Self>) {
        match (self, letter) {
            (Ours::Server(me, server), letter) => server
                .hear(*me, from.0, letter)
                .into_iter()
                .for_each(|(to, it)| out.send(NodeId(to), Sent(it))),
            (Ours::Client(me, answered @ 0, _), Letter::PutOk(_)) => {
                *answered = 1;
                out.send(NodeId((*me + 1) % SERVERS), Sent(Letter::Get(2 * u64::from(*me))));
            }
            (Ours::Client(_, answered @ 1, read), Letter::GetOk(_, value)) => {
                (*answered, *read) = (2, Some(value))
            }
            _ => {}
        }
    }

    fn observe(history: &mut History, witness: &dyn Witness<Self>) {
        let Some(Ours::Client(_, answered @ 1.., read)) = witness.node(witness.changed()) else {
            return;
        };
        let all = history.iter().map(|(client, (answered, ..))| (*client, *answered)).collect();
        let own = history.entry(witness.changed()).or_insert((1, all, None));
        (own.0, own.2) = (*answered, *read);
    }

    fn invariants() -> &'static [(Invariant, Check<Self>)] {
        &[(
            Invariant {
                name: ONE_VALUE,
                section: "",
                description: "All clients read the same value.",
            },
            |history, witness| {
                let Some(Ours::Client(_, _, Some(read))) = witness.node(witness.changed()) else {
                    return Ok(());
                };
                history
                    .values()
                    .filter_map(|it| it.2)
                    .all(|other| other == *read)
                    .then_some(())
                    .ok_or_else(String::new)
            },
        )]
    }

    fn on_timer(&mut self, _: NoTimer, _: &mut Outbox<Self>) {}
    fn on_request(&mut self, _: Request, _: &mut Outbox<Self>) {}
    fn on_synced(&mut self, _: WriteId, _: &mut Outbox<Self>) {}
    fn inspect(&self, _: &mut dyn Inspect) {}
    fn stable(&self) -> &NoDisk {
        &NoDisk
    }
    fn status(&self) -> NodeStatus {
        NodeStatus { role: "node", epoch: Epoch::default(), leads: false }
    }
    fn view(&self, _: &Cluster) -> NodeView {
        unreachable!("nobody looks at it")
    }
    fn forget(_: &mut History, _: NodeId) {}
}

impl Explorable for Ours {
    const THEOREMS: &[&str] = &[ONE_VALUE];

    fn past(history: &History) -> u64 {
        Digest::of(history)
    }
}

/// The states that our search visits, on one thread.
pub fn our_count(clients: u8) -> usize {
    let setup = Setup {
        timers_manual: true,
        network_manual: true,
        ..Setup::of::<Ours>(Cluster::of_size(SERVERS + clients))
    };
    let bounds = Bounds { requests: Some(0), crashes: Some(0), ..Bounds::default() };
    let question =
        Question { harms: vec![Failure::Invariant(ONE_VALUE)], bounds, ..Question::default() };
    let mut search = Search::new(&World::new(&setup).unwrap(), Theory::of::<Ours>(), &question);
    let limits = Limits { depth: usize::MAX, situations: usize::MAX, bytes: usize::MAX };
    std::assert_matches!(search.advance(usize::MAX, &limits), Some(End::Exhausted));
    search.states()
}
