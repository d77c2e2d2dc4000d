//! The node: its member roles with their states, and the one that handles each input.

use super::acceptor::Acceptor;
use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::learner::Learner;
use super::message::PaxosMessage;
use super::phase::Phase;
use super::proposer::Proposer;
use super::rules::*;
use crate::protocol::about::About;
use crate::protocol::cluster::{Cluster, MemberRole, NodeId};
use crate::protocol::command::Command;
use crate::protocol::fact::facts;
use crate::protocol::given::Stated;
use crate::protocol::headline::{Count, Headline, Present};
use crate::protocol::inspect::{BallotRow, Inspect, NodeView};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::key_moment::{KeyMoment, LastStep};
use crate::protocol::lies::{Field, Lies};
use crate::protocol::outbox::{Outbox, Proposal, Request, WriteId};
use crate::protocol::profile::Profile;
use crate::protocol::questions::Questions;
use crate::protocol::rule::Rule;
use crate::protocol::theorems::Theorems;
use crate::protocol::value::Value;
use crate::protocol::waiting::{Focus, Round, Task};
use crate::protocol::{NodeStatus, Protocol, Timer};
use crate::protocols::ballot::Ballot;
use crate::translation::{lookup, msg};

/// The nodes that propose values.
pub(crate) const PROPOSERS: MemberRole = MemberRole {
    name: "proposer",
    plural: "proposers",
    letter: 'P',
    usual: 2,
    least: 1,
    sized: false,
    is_combined: false,
};
/// The nodes that accept proposals; a majority of them chooses.
pub const ACCEPTORS: MemberRole = MemberRole {
    name: "acceptor",
    plural: "acceptors",
    letter: 'A',
    usual: 3,
    least: 1,
    sized: true,
    is_combined: false,
};
/// The nodes that learn the chosen value.
pub(crate) const LEARNERS: MemberRole = MemberRole {
    name: "learner",
    plural: "learners",
    letter: 'L',
    usual: 1,
    least: 0,
    sized: false,
    is_combined: false,
};

/// The nodes that play all three roles, as in most implementations and exercises (PMS §2.5).
pub(super) const SERVERS: MemberRole = MemberRole {
    name: msg!("server"),
    plural: msg!("servers"),
    letter: 'S',
    usual: 3,
    least: 1,
    sized: true,
    is_combined: true,
};

/// A node of Basic Paxos: a proposer, an acceptor, a learner, or a server that is all three.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Paxos {
    pub(super) stable: Persistent,
    pub(super) volatile: Volatile,
}

/// The stable storage (PMS §2.5).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Persistent {
    /// A proposer's.
    Proposer {
        /// The highest number that it has ever used.
        n: Option<Ballot>,
    },
    /// An acceptor's.
    Acceptor(Acceptor),
    /// A learner stores nothing.
    #[default]
    Learner,
    /// A server's, which holds both a proposer's state and an acceptor's.
    Server {
        /// The highest number that it has ever used.
        n: Option<Ballot>,
        /// Its promise and its accepted proposal.
        acceptor: Acceptor,
    },
}

impl Persistent {
    /// The highest number that the node has used as a proposer.
    pub(super) fn number(&self) -> Option<Ballot> {
        match self {
            Persistent::Proposer { n } | Persistent::Server { n, .. } => *n,
            Persistent::Acceptor(_) | Persistent::Learner => None,
        }
    }

    /// The node's state as an acceptor, if it is one.
    pub(super) fn acceptor(&self) -> Option<&Acceptor> {
        match self {
            Persistent::Acceptor(acceptor) | Persistent::Server { acceptor, .. } => Some(acceptor),
            Persistent::Proposer { .. } | Persistent::Learner => None,
        }
    }

    /// The disk of a node that proposes, with another number.
    pub(super) fn with_number(&self, n: Option<Ballot>) -> Persistent {
        match self.acceptor() {
            Some(acceptor) => Persistent::Server { n, acceptor: acceptor.clone() },
            None => Persistent::Proposer { n },
        }
    }

    /// The disk of a node that accepts, with another acceptor state.
    pub(super) fn with_acceptor(&self, acceptor: Acceptor) -> Persistent {
        match self {
            Persistent::Server { n, .. } => Persistent::Server { n: *n, acceptor },
            _ => Persistent::Acceptor(acceptor),
        }
    }
}

/// The state that is lost in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Volatile {
    Proposer(Proposer),
    /// All of an acceptor's state is in stable storage.
    Acceptor,
    Learner(Learner),
    Server(Proposer, Learner),
}

impl Volatile {
    /// The states of the roles that the node plays.
    fn roles(&mut self) -> (Option<&mut Proposer>, Option<&mut Learner>) {
        match self {
            Volatile::Proposer(proposer) => (Some(proposer), None),
            Volatile::Acceptor => (None, None),
            Volatile::Learner(learner) => (None, Some(learner)),
            Volatile::Server(proposer, learner) => (Some(proposer), Some(learner)),
        }
    }
}

/// The timer of a proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PaxosTimer {
    /// Time to try again with a higher number.
    Retry,
}

impl Timer for PaxosTimer {
    const ALL: &'static [Self] = &[PaxosTimer::Retry];
    fn name(self) -> &'static str {
        "retry"
    }
}

impl Protocol for Paxos {
    const PROFILE: Profile = super::profile::PROFILE;
    const PROOFS: Theorems = super::theorems::THEOREMS;
    const KEY_RULES: &'static [&'static Rule] = super::moments::KEY_RULES;
    const ABOUT: About = super::about::ABOUT;
    const QUESTIONS: Questions = super::questions::QUESTIONS;

    const LIES: Option<Lies<Self>> = Some(super::lies::LIES);
    const CHANGEABLE_FIELDS: &'static [Field] = super::lies::FIELDS;

    type Message = PaxosMessage;
    type Timer = PaxosTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn empty_disk(me: NodeId, cluster: &Cluster) -> Persistent {
        match cluster.role(me) {
            Some(role) if *role == PROPOSERS => Persistent::Proposer { n: None },
            Some(role) if *role == ACCEPTORS => Persistent::Acceptor(Acceptor::default()),
            Some(role) if *role == SERVERS => {
                Persistent::Server { n: None, acceptor: Acceptor::default() }
            }
            _ => Persistent::Learner,
        }
    }

    fn complete_disks(
        disks: &mut [Persistent],
        stated: &Stated,
        cluster: &Cluster,
    ) -> Result<(), String> {
        super::given::complete(disks, stated, cluster)
    }

    fn why_unreachable(disks: &[Persistent], stated: &Stated, cluster: &Cluster) -> Option<String> {
        super::given::why_unreachable(disks, stated, cluster)
    }

    /// Starts a node from its disk. Everything that it held only in memory is lost (PMS §2.5).
    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        let role = out.cluster().role(me).map(|role| lookup(role.name));
        out.cite(&RESTART, facts![part = role]);

        match disk {
            // A proposer recovers its highest proposal number, so that it never reuses a number.
            Persistent::Proposer { n } => {
                let proposer = Proposer::recover(me, n, out);
                let stable = Persistent::Proposer { n: proposer.n };
                Paxos { stable, volatile: Volatile::Proposer(proposer) }
            }

            // An acceptor recovers its promise and its accepted proposal, because other nodes may
            // have counted them toward a majority.
            Persistent::Acceptor(acceptor) => {
                let stable = Persistent::Acceptor(acceptor.recover(out));
                Paxos { stable, volatile: Volatile::Acceptor }
            }

            // A learner can safely forget everything, because the acceptors hold the chosen value.
            Persistent::Learner => {
                let volatile = Volatile::Learner(Learner::default());
                Paxos { stable: Persistent::Learner, volatile }
            }

            // A server plays all three roles.
            Persistent::Server { n, acceptor } => {
                let proposer = Proposer::recover(me, n, out);
                let stable = Persistent::Server { n: proposer.n, acceptor: acceptor.recover(out) };
                Paxos { stable, volatile: Volatile::Server(proposer, Learner::default()) }
            }
        }
    }

    /// Passes a message to the role that handles it.
    fn on_message(&mut self, from: NodeId, message: PaxosMessage, out: &mut Outbox<Self>) {
        let disk = &mut self.stable;
        let (proposer, learner) = self.volatile.roles();

        match (message, disk.acceptor().cloned(), proposer) {
            (PaxosMessage::Prepare { n }, Some(mut acceptor), _) => {
                acceptor.on_prepare(from, n, disk, out);
                *disk = disk.with_acceptor(acceptor);
            }
            (PaxosMessage::Accept { proposal }, Some(mut acceptor), _) => {
                acceptor.on_accept(from, proposal, disk, out);
                *disk = disk.with_acceptor(acceptor);
            }
            (PaxosMessage::Promise { n, accepted }, _, Some(proposer)) => {
                proposer.on_promise(from, n, accepted, out);
            }
            (PaxosMessage::Nack { n, promised }, _, Some(proposer)) => {
                proposer.on_nack(from, n, promised, out);
            }
            (PaxosMessage::Accepted { proposal }, _, proposer) => {
                // A server receives every Accepted as a learner. Its proposer gets only those that
                // it is waiting for, or it would report all the others as late replies.
                let proposer = proposer.filter(|it| learner.is_none() || it.awaits(proposal.n));
                let counted_as_proposer = proposer.is_some();

                if let Some(proposer) = proposer {
                    proposer.on_accepted(from, proposal.clone(), out);
                }
                if let Some(learner) = learner {
                    learner.on_accepted(from, proposal, counted_as_proposer, out);
                }
            }
            // No node is ever sent a message that is meant for another member role.
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: PaxosTimer, out: &mut Outbox<Self>) {
        let PaxosTimer::Retry = timer;
        if let (Some(proposer), _) = self.volatile.roles() {
            proposer.on_retry(&self.stable, out);
            self.stable = self.stable.with_number(proposer.n);
        }
    }

    /// There are no clients: values come by [`Protocol::on_propose`].
    fn on_request(&mut self, _request: Request, _out: &mut Outbox<Self>) {}

    fn on_propose(&mut self, proposal: Proposal, out: &mut Outbox<Self>) {
        if let (Some(proposer), _) = self.volatile.roles() {
            proposer.on_propose(proposal, &self.stable, out);
            self.stable = self.stable.with_number(proposer.n);
        }
    }

    /// Handles the end of an fsync. An acceptor sends its replies with `When::AfterWrite`, so they
    /// have been held back until this moment, and leave now.
    ///
    /// If a Promise or an Accepted left earlier, a crash could erase the state behind it. Another
    /// node would then count a promise or an acceptance that the acceptor has forgotten (PMS §2.5).
    fn on_synced(&mut self, _write: WriteId, out: &mut Outbox<Self>) {
        // Proposers also write to disk, but this rule is only about an acceptor's replies.
        if self.acceptor().is_some() && out.enforces(&SYNC_BEFORE_REPLY) {
            out.cite(&SYNC_BEFORE_REPLY, &[]);
        }
    }

    fn inspect(&self, see: &mut dyn Inspect) {
        super::inspect::volatile(self, see);
    }

    fn stable(&self) -> &Persistent {
        &self.stable
    }

    fn status(&self) -> NodeStatus {
        let promised = self.acceptor().and_then(|acceptor| acceptor.promised);
        let (role, epoch) = match &self.volatile {
            Volatile::Proposer(proposer) => (PROPOSERS, proposer.n),
            Volatile::Acceptor => (ACCEPTORS, promised),
            Volatile::Learner(learner) => (LEARNERS, learner.learned.as_ref().map(|vote| vote.n)),
            Volatile::Server(proposer, _) => (SERVERS, proposer.n.max(promised)),
        };

        NodeStatus {
            role: role.name,
            epoch: epoch.map(Ballot::epoch).unwrap_or_default(),
            leads: false,
        }
    }

    fn view(&self, cluster: &Cluster) -> NodeView {
        super::inspect::node_view(self, cluster)
    }

    fn headlines() -> &'static [Headline<Self>] {
        HEADLINES
    }

    fn rounds(now: &Present<Self>, _focus: Focus) -> Vec<Round> {
        super::rounds::all(now)
    }

    fn task(now: &Present<Self>) -> Option<Task> {
        super::rounds::task(now)
    }

    fn key_moment(now: &Present<Self>, step: &LastStep) -> Option<KeyMoment> {
        super::moments::find(now, step)
    }

    fn counts(now: &Present<Self>) -> Vec<Count> {
        super::counts::all(now)
    }

    fn invariants() -> &'static [(Invariant, Check<Self>)] {
        invariants::INVARIANTS
    }

    fn check(ghost: &Ghost, witness: &dyn Witness<Self>, report: Report) {
        #[cfg(test)]
        invariants::full_scan::assert_same_verdicts(ghost, witness);
        invariants::check(ghost, witness, report);
    }

    fn observe(ghost: &mut Ghost, witness: &dyn Witness<Self>) {
        invariants::observe(ghost, witness);
    }

    fn forget(ghost: &mut Ghost, node: NodeId) {
        invariants::forget(ghost, node);
    }

    fn observe_message(ghost: &mut Ghost, node: NodeId, message: &PaxosMessage) {
        invariants::overhear(ghost, node, message);
    }

    fn ballots(
        ghost: &Ghost,
        in_flight: &[(NodeId, &PaxosMessage)],
        cluster: &Cluster,
        most: usize,
    ) -> (Vec<BallotRow>, usize) {
        invariants::ballots(ghost, in_flight, cluster, most)
    }

    fn chosen(ghost: &Ghost) -> Option<Value> {
        Some(ghost.chosen())
    }
}

impl Paxos {
    /// The value that the node believes to be chosen, if it is a learner or a proposer that has finished.
    pub(super) fn knows(&self) -> Option<&Command> {
        match self.proposer().map(|proposer| &proposer.phase) {
            Some(Phase::Done { value, .. }) => Some(value),
            _ => self.learner()?.value(),
        }
    }

    /// The node's state as a proposer, if it is one.
    pub(super) fn proposer(&self) -> Option<&Proposer> {
        match &self.volatile {
            Volatile::Proposer(proposer) | Volatile::Server(proposer, _) => Some(proposer),
            Volatile::Acceptor | Volatile::Learner(_) => None,
        }
    }

    /// The node's state as an acceptor, if it is one.
    pub(super) fn acceptor(&self) -> Option<&Acceptor> {
        self.stable.acceptor()
    }

    /// The node's state as a learner, if it is one.
    pub(super) fn learner(&self) -> Option<&Learner> {
        match &self.volatile {
            Volatile::Learner(learner) | Volatile::Server(_, learner) => Some(learner),
            Volatile::Proposer(_) | Volatile::Acceptor => None,
        }
    }
}
