//! The node: its member roles with their states, and the one that handles each input.

use super::acceptor::Acceptor;
use super::design_choices::DESIGN_CHOICES;
use super::headlines::HEADLINES;
use super::invariants::{self, Ghost};
use super::learner::Learner;
use super::message::PaxosMessage;
use super::options::OPTIONS;
use super::phase::Phase;
use super::proposer::Proposer;
use super::rules::*;
use crate::protocol::cluster::{Cluster, MemberRole, NodeId};
use crate::protocol::command::Command;
use crate::protocol::domain::{Domain, Numbering};
use crate::protocol::fact::facts;
use crate::protocol::given::Stated;
use crate::protocol::headline::Headline;
use crate::protocol::inspect::{BallotRow, Glyph, Inspect, NodeView, Vocabulary};
use crate::protocol::invariant::{Check, Invariant, Report, Witness};
use crate::protocol::outbox::{Outbox, Proposal, Request, WriteId};
use crate::protocol::profile::{Profile, Transport, Workload};
use crate::protocol::value::Value;
use crate::protocol::{NodeStatus, Protocol, Timer};
use crate::protocols::ballot::Ballot;
use crate::translation::lookup;

/// The nodes that propose values.
pub const PROPOSERS: MemberRole = MemberRole {
    name: "proposer",
    plural: "proposers",
    letter: 'P',
    usual: 2,
    least: 1,
    sized: false,
};
/// The nodes that accept proposals; a majority of them chooses.
pub const ACCEPTORS: MemberRole = MemberRole {
    name: "acceptor",
    plural: "acceptors",
    letter: 'A',
    usual: 3,
    least: 1,
    sized: true,
};
/// The nodes that learn the chosen value.
pub const LEARNERS: MemberRole = MemberRole {
    name: "learner",
    plural: "learners",
    letter: 'L',
    usual: 1,
    least: 0,
    sized: false,
};

/// A node of Basic Paxos: a proposer, an acceptor or a learner.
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
}

/// The state that is lost in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Volatile {
    Proposer(Proposer),
    /// All of an acceptor's state is in stable storage.
    Acceptor,
    Learner(Learner),
}

/// A node's member role and its state, for reading.
pub(super) enum RoleRef<'a> {
    Proposer(&'a Proposer),
    Acceptor(&'a Acceptor),
    Learner(&'a Learner),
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
    const PROFILE: Profile = Profile {
        name: "paxos",
        title: "Basic Paxos",
        description: "Proposers compete to get a single value chosen. Once a value is chosen, every later proposer adopts that value.",
        vocabulary: Vocabulary {
            epoch: "round",
            letter: "",
            sample: "3.P1",
            place: "instance",
            decided: "chosen",
        },
        roles: &[
            (Glyph::Pentagon, "proposer"),
            (Glyph::Square, "acceptor"),
            (Glyph::Eye, "learner"),
        ],
        member_roles: &[PROPOSERS, ACCEPTORS, LEARNERS],
        workload: Workload::Proposals(&PROPOSERS),
        transport: Transport::Datagram,
        rules: RULES,
        options: OPTIONS,
        domains: &[
            ("n", Domain::Number(Numbering::Ballot)),
            ("promised", Domain::Number(Numbering::Ballot)),
            ("accepted", Domain::Entry(Numbering::Ballot)),
            ("phase", Domain::Word(&["idle", "prepare", "accept", "done"])),
            ("promises", Domain::Nodes),
            ("accepts", Domain::Nodes),
        ],
        stances: DESIGN_CHOICES,
        ..Profile::PLAIN
    };

    type Message = PaxosMessage;
    type Timer = PaxosTimer;
    type Stable = Persistent;
    type Ghost = Ghost;

    fn empty_disk(me: NodeId, cluster: &Cluster) -> Persistent {
        match cluster.role(me) {
            Some(part) if *part == PROPOSERS => Persistent::Proposer { n: None },
            Some(part) if *part == ACCEPTORS => Persistent::Acceptor(Acceptor::default()),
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

    fn start(me: NodeId, disk: Persistent, out: &mut Outbox<Self>) -> Self {
        let part = out.cluster().role(me).map(|part| lookup(part.name));
        out.cite(&RESTART, facts![part]);
        let (stable, volatile) = match disk {
            Persistent::Proposer { n } => {
                let proposer = Proposer::recovered(me, n, out);
                (Persistent::Proposer { n: proposer.n }, Volatile::Proposer(proposer))
            }
            Persistent::Acceptor(acceptor) => {
                (Persistent::Acceptor(acceptor.recovered(out)), Volatile::Acceptor)
            }
            Persistent::Learner => (Persistent::Learner, Volatile::Learner(Learner::default())),
        };
        Paxos { stable, volatile }
    }

    fn on_message(&mut self, from: NodeId, message: PaxosMessage, out: &mut Outbox<Self>) {
        match (&mut self.stable, &mut self.volatile, message) {
            (Persistent::Acceptor(acceptor), _, PaxosMessage::Prepare { n }) => {
                acceptor.on_prepare(from, n, out);
            }
            (Persistent::Acceptor(acceptor), _, PaxosMessage::Accept { proposal }) => {
                acceptor.on_accept(from, proposal, out);
            }
            (_, Volatile::Proposer(proposer), PaxosMessage::Promise { n, accepted }) => {
                proposer.on_promise(from, n, accepted, out);
            }
            (_, Volatile::Proposer(proposer), PaxosMessage::Accepted { proposal }) => {
                proposer.on_accepted(from, proposal, out);
            }
            (_, Volatile::Proposer(proposer), PaxosMessage::Nack { n, promised }) => {
                proposer.on_nack(from, n, promised, out);
            }
            (_, Volatile::Learner(learner), PaxosMessage::Accepted { proposal }) => {
                learner.on_accepted(from, proposal, out);
            }
            // No node is ever sent a message that is meant for another member role.
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: PaxosTimer, out: &mut Outbox<Self>) {
        let PaxosTimer::Retry = timer;
        if let Volatile::Proposer(proposer) = &mut self.volatile {
            proposer.on_retry(out);
            self.stable = Persistent::Proposer { n: proposer.n };
        }
    }

    /// There are no clients: values come by [`Protocol::on_propose`].
    fn on_request(&mut self, _request: Request, _out: &mut Outbox<Self>) {}

    fn on_propose(&mut self, proposal: Proposal, out: &mut Outbox<Self>) {
        if let Volatile::Proposer(proposer) = &mut self.volatile {
            proposer.on_propose(proposal, out);
            self.stable = Persistent::Proposer { n: proposer.n };
        }
    }

    fn on_synced(&mut self, _write: WriteId, out: &mut Outbox<Self>) {
        if let Persistent::Acceptor(_) = self.stable
            && out.enforces(&SYNC_BEFORE_REPLY)
        {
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
        let (part, epoch) = match self.role() {
            RoleRef::Proposer(proposer) => (PROPOSERS, proposer.n),
            RoleRef::Acceptor(acceptor) => (ACCEPTORS, acceptor.promised),
            RoleRef::Learner(learner) => (LEARNERS, learner.learned.as_ref().map(|vote| vote.n)),
        };
        NodeStatus {
            role: part.name,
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
        match self.role() {
            RoleRef::Proposer(Proposer { phase: Phase::Done { value, .. }, .. }) => Some(value),
            RoleRef::Learner(learner) => learner.value(),
            RoleRef::Proposer(_) | RoleRef::Acceptor(_) => None,
        }
    }

    /// The node by its member role.
    pub(super) fn role(&self) -> RoleRef<'_> {
        match (&self.stable, &self.volatile) {
            (Persistent::Acceptor(acceptor), _) => RoleRef::Acceptor(acceptor),
            (_, Volatile::Proposer(proposer)) => RoleRef::Proposer(proposer),
            (_, Volatile::Learner(learner)) => RoleRef::Learner(learner),
            (_, Volatile::Acceptor) => unreachable!("an acceptor has an acceptor's disk"),
        }
    }
}
