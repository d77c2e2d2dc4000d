//! What a what-if can say, as data. The sentences are made from it, and the tests judge it without reading them.

use crate::explain::stall::Wait;
use quorarium_engine::protocol::cluster::{ClientId, NodeId, NodeSet};
use quorarium_engine::protocol::command::{CallId, Reply};
use quorarium_engine::protocol::outcome::{Outcome, Tenure};
use quorarium_engine::protocol::rule::Rule;
use quorarium_engine::protocol::time::Micros;
use quorarium_engine::sim::action::Action;
use std::rc::Rc;

/// Something that is true once the cluster has settled, or that has happened on the way.
#[derive(Clone, Debug, PartialEq)]
pub enum Claim {
    Cluster(OfCluster),
    Node(NodeId, OfNode),
    /// Writes with the same fate, in the order of the log.
    Writes(Vec<Write>, WriteFate),
    Value(OfValue),
    /// A client's call. `is_committed` is known for a service's write that has ended with an error.
    Call {
        client: ClientId,
        reply: Option<Reply>,
        is_committed: Option<bool>,
    },
    /// This client has read a value that had been replaced.
    StaleRead(String),
    /// What the protocol or the service declares.
    Declared(Outcome),
    Service(OfService),
    Speed(OfSpeed),
}

#[derive(Clone, Debug, PartialEq)]
pub enum OfCluster {
    Violated(&'static str),
    /// `down` is the number of crashed voters, if that alone is too many.
    NoQuorum {
        down: Option<usize>,
    },
    /// No node of a protocol without quorums is running.
    AllDown,
    /// A quorum could elect a leader, but none is working.
    NoLeader,
    /// One election follows another.
    Churn,
    QuorumBack,
    /// The leader or the proposer can still decide with these voters.
    StillQuorum {
        center: NodeId,
        reached: NodeSet,
        all: usize,
    },
    /// A membership change has ended, with these voters.
    Members {
        voters: NodeSet,
        is_rolled_back: bool,
    },
    /// The number of voters has changed, and a decision takes this many now.
    QuorumSize {
        needed: usize,
        all: usize,
    },
    /// A node has refused the reader's membership change or transfer, by this rule.
    Refused(Cited),
    /// A membership change in this node's log is not committed.
    MembersPending(NodeId),
    /// The protocol's own headline, if there is nothing else to say.
    Headline,
}

#[derive(Clone, Debug, PartialEq)]
pub enum OfNode {
    Elected {
        former: Option<NodeId>,
    },
    /// It was the leader, and has not found out that another node is.
    StaleLeader,
    /// It was the leader, and has given that up without hearing from the next one.
    SteppedDown,
    /// Its timeout has not made it the leader, or its proposal cannot finish.
    Defeated,
    /// It follows the leader again, as do the `others`, which have also led before.
    Returned {
        leader: NodeId,
        steps_down: bool,
        log: Repair,
        others: NodeSet,
    },
    /// It does not hear from the leader.
    LeftBehind {
        leader: NodeId,
        has_timed_out: bool,
    },
    /// A message between it and the leader was dropped, and it is up to date anyway.
    Recovered {
        leader: NodeId,
        has_reconnected: bool,
    },
    /// A client or a component.
    Restarted,
    /// An acceptor has restarted with this value.
    Remembers(String),
    /// These participants have learned the decision. The node is the first of them.
    Learns {
        commits: bool,
        all: NodeSet,
    },
    /// These servers have shut themselves down. The node is the first of them.
    Exits(NodeSet),
}

/// What has happened to the log of a node that has returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    None,
    CaughtUp,
    /// It has lost an entry, and has got another in its place unless it has only cut off its log.
    Overwritten {
        is_truncation: bool,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// The label of its entries.
    pub label: String,
    /// Its call, unless the scenario has put it into a log directly.
    pub call: Option<CallId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteFate {
    Committed {
        is_confirmed: bool,
    },
    /// It was committed before the reader acted, and is still there.
    Stands,
    /// These nodes have it, and it can still be committed.
    Stored(NodeSet),
    /// It can never be committed.
    Lost,
    /// A node has removed it from its log or its register.
    Overwritten {
        node: NodeId,
        was_confirmed: bool,
    },
    /// A node that does not lead has turned it away.
    Rejected,
    /// No node has it, but it may still arrive.
    Missing,
    /// It was sent only to test the cluster.
    Probe {
        is_committed: bool,
    },
}

/// A single value, in Paxos or in a register.
#[derive(Clone, Debug, PartialEq)]
pub enum OfValue {
    Chosen {
        value: String,
        is_known: bool,
    },
    /// No value is chosen, but these acceptors have one that a later proposer may adopt.
    NothingChosen {
        holders: NodeSet,
    },
    /// It was proposed only to test the cluster.
    Probe {
        proposer: NodeId,
        value: String,
    },
    /// The nodes of a register that have a write.
    Copies {
        label: String,
        holders: NodeSet,
    },
    /// Two nodes of a register keep different writes to one key.
    Diverged([(NodeId, String); 2]),
}

#[derive(Clone, Debug, PartialEq)]
pub enum OfService {
    Deleted(Rc<str>),

    /// These clients all believed for a while that they held the lock.
    SeveralHolders {
        clients: NodeSet,
        time: Micros,
    },
    /// These clients were woken by a release, and are waiting again.
    Herd(NodeSet),
    /// A client has lost the lock, and still acts as its holder.
    Unaware(NodeId),
    /// A client no longer relies on a lock that it has not released.
    StopsUsing(NodeId),
    /// A write has arrived after its client had lost the lock.
    LateWrite {
        client: NodeId,
        is_accepted: bool,
    },
    Expired {
        client: NodeId,
        tenure: Tenure,
    },
    NewSession {
        client: NodeId,
        tenure: Tenure,
        queues: bool,
    },
    /// These clients have moved to other servers, each with the session that it had.
    Reconnected(NodeSet),
    WatchEnded {
        client: NodeId,
        is_cancelled: bool,
    },
    /// A watch has delivered events, which `were_overdue` if they are older than the reader's action.
    WatchFired {
        client: NodeId,
        were_overdue: bool,
    },
}

/// A measurement, and what it would have been `without` the reader's action.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum OfSpeed {
    Throughput {
        writes: u64,
        without: Baseline,
    },
    /// The baseline is in microseconds.
    Latency {
        time: Micros,
        without: Baseline,
    },
    /// The longest time without a commit.
    Outage(Micros),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Baseline {
    Same,
    Other(u64),
    /// No write would have had a reply.
    None,
}

/// A rule that a step has applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cited {
    pub step: u64,
    pub node: Option<NodeId>,
    pub rule: &'static Rule,
}

/// A reason. It describes the finding's deciding step, or else the replies that a node is missing.
#[derive(Clone, Debug, PartialEq)]
pub enum Because {
    /// The reason that a step gives for applying a rule.
    Rule(Cited),
    /// The same after what the step does, if the claim does not say that.
    Step(Cited),
    /// What the invariant's check has seen in this step.
    Breach(u64),
    /// In this step, nodes that all lacked a committed write have elected a leader.
    Forgotten {
        step: u64,
        leader: NodeId,
        electors: NodeSet,
        label: String,
    },
    /// What the run has done up to this step that the protocol's guarantees do not allow for.
    Assumption {
        step: u64,
        says: String,
    },
    /// The quorum for an election or for a commit is larger than a majority.
    LargeQuorum {
        needed: usize,
        all: usize,
        is_election: bool,
    },
    /// What Why? says about a wait that lasts, and the actions that have ended it in a trial.
    Stall {
        wait: Wait,
        remedy: Vec<Action>,
        says: Vec<String>,
    },
    /// A rule keeps a round from going on.
    Obstacle {
        rule: &'static Rule,
        says: String,
    },
    /// Without the `missing` voters, a node has no quorum.
    Unreachable {
        node: NodeId,
        missing: NodeSet,
    },
    /// The node to which a client has sent its call is down.
    ServerDown {
        client: ClientId,
        node: NodeId,
    },
    Election(OfElection),
    Entry(OfEntry),
    Clients(OfClients),
}

/// Why the leader has changed, or has not.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum OfElection {
    /// `silent` is a former leader that the winner no longer heard from.
    Votes {
        leader: NodeId,
        electors: NodeSet,
        silent: Option<NodeId>,
    },
    /// The reader has timed this node out.
    Timeout {
        node: NodeId,
        deposed: NodeId,
    },
    /// It has raised its epoch while it was cut off.
    RanAhead {
        node: NodeId,
        deposed: NodeId,
    },
    /// It reaches other nodes, but gets no messages from the leader.
    Deaf {
        node: NodeId,
        leader: NodeId,
    },
    /// It is no longer a voter, but goes on starting elections.
    Removed(NodeId),
    /// It has timed out while it was cut off, but has only asked for PreVotes.
    HeldBack {
        node: NodeId,
        leader: NodeId,
    },
    /// A node has received a message from a later leader.
    LaterLeader(NodeId),
    /// A proposer has timed out, perhaps because the story had delayed its messages to the `slow` nodes.
    Retried {
        proposer: NodeId,
        slow: NodeSet,
    },
    ManualTimers,
}

/// Why an entry or a value is decided, kept or lost.
#[derive(Clone, Debug, PartialEq)]
pub enum OfEntry {
    Quorum(NodeSet),
    /// The leader has counted these nodes for the latest write, and has not waited for the others.
    FastestQuorum {
        leader: NodeId,
        nodes: NodeSet,
        /// The follower whose reply came last, if the reader's action has made writes slower.
        slowest: Option<NodeId>,
    },
    Overload,
    /// The new leader had it before the election, which `is_forced` if it was committed by then.
    LeaderHad {
        leader: NodeId,
        is_forced: bool,
    },
    /// The new leader lacked it, and has adopted it from this node's promise.
    Reported {
        node: NodeId,
        leader: NodeId,
    },
    /// `holder` is one of the electors, if one had it.
    ElectedWithout {
        leader: NodeId,
        electors: NodeSet,
        holder: Option<NodeId>,
        is_outranked: bool,
    },
    /// A proposer has adopted the value in this acceptor's promise, instead of its `own`.
    Adopted {
        proposer: NodeId,
        own: String,
        from: NodeId,
    },
    /// The leader has sent a node the entries that it missed.
    Resent(NodeId),
    /// These nodes of a register did not get it, and never will.
    NotResent {
        label: String,
        nodes: NodeSet,
    },
    /// A register has kept this write instead.
    LaterTimestamp(String),
    /// It was decided before the reader acted.
    Final,
    VotedYes,
}

/// Why a service's users see what they see.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum OfClients {
    Released(NodeId),
    /// The lease that a user has granted has no known client.
    Expired {
        client: Option<NodeId>,
        tenure: Tenure,
    },
    Extended {
        leader: NodeId,
        tenure: Tenure,
    },
    /// A client has taken its session to another server.
    SharedSession(NodeId),
    /// This server, which serves a watch, has caught up.
    CaughtUp(NodeId),
    /// A client has checked its lock before it lost it, and the resource cannot check it.
    CheckedEarlier(NodeId),
    /// The election of this client has changed the version that a write depended on.
    Superseded(NodeId),
    /// A waiting client was woken, and has found the holder still ahead.
    Rechecked(NodeId),
    /// A crashed client's data belongs to no session or lease.
    Untied(NodeId),
    /// The kubelets have started their pods, which `were_unbound` if the scheduler has bound them since the reader acted.
    Started {
        were_unbound: bool,
    },
    /// The pods need nothing but their machines.
    Kubelets,
    /// Kubernetes has replaced the pods of these machines, whose containers may `still_run`.
    Evicted {
        nodes: NodeSet,
        still_run: bool,
    },
}

macro_rules! wrap {
    ($whole:ident: $($case:ident($part:ty)),*) => {$(
        impl From<$part> for $whole {
            fn from(part: $part) -> $whole {
                $whole::$case(part)
            }
        }
    )*};
}
wrap!(Claim: Cluster(OfCluster), Value(OfValue), Declared(Outcome), Service(OfService), Speed(OfSpeed));
wrap!(Because: Election(OfElection), Entry(OfEntry), Clients(OfClients));
