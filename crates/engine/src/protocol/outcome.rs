//! What the users of a cluster see, if that is more than its log: who holds a lock, or whether a transaction commits.
//!
//! A protocol or a service declares these facts, and marks the rules that change them with a [`Decision`]. A what-if follows the
//! facts through the run, and takes the reason for each change from the step that cited such a rule.

use super::cluster::{NodeId, NodeSet};
use super::time::Micros;
use std::rc::Rc;

/// One thing that the users see.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    Lock(LockHolders),
    /// The latest write under a lock. `number` tells it from the one before.
    LockedWrite {
        number: usize,
        client: NodeId,
        is_accepted: bool,
    },
    /// A committed key or znode.
    Key {
        key: Rc<str>,
        value: Rc<str>,
    },
    /// The running servers whose copies differ from the committed keys.
    StaleCopies(NodeSet),
    /// The session or the lease that a running client is using, while the service has it open.
    Session {
        client: NodeId,
        tenure: Tenure,
        number: u64,
    },
    /// A watch that a server is serving, and the number of events that its client has received.
    Watch {
        client: NodeId,
        server: NodeId,
        events: usize,
    },
    /// What a client has read, and keeps up to date by watching.
    Knows {
        client: NodeId,
        topic: Topic,
        known: Vec<String>,
        freshness: Freshness,
    },
    Pods(Pods),
    /// The decision on the transaction.
    Transaction {
        commits: bool,
    },
    /// The participants that have voted yes, and have asked for the decision in vain.
    Blocked(NodeSet),
    /// The participants that do not have the decision.
    Uninformed(NodeSet),
    Trouble(Trouble),
}

/// The clients of the lock that was requested last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LockHolders {
    pub kind: LockKind,
    /// The clients that hold it according to the service.
    pub holders: NodeSet,
    /// The clients that act as if they held it.
    pub believers: NodeSet,
    /// The running clients that want it.
    pub waiting: NodeSet,
    /// True if several believers exclude each other.
    pub is_contested: bool,
}

/// What the clients use a lock for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LockKind {
    Lock,
    Election,
    Controller,
}

/// What keeps a client's data alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tenure {
    Session,
    Lease,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Topic {
    /// The addresses of a service's instances.
    Instances,
    Configuration,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Freshness {
    Current,
    Outdated,
    /// The client has no connection, so it cannot tell.
    Disconnected,
}

/// The containers of Kubernetes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pods {
    pub running: usize,
    pub desired: usize,
    /// The machines that run at least one.
    pub hosts: NodeSet,
    /// The failed machines whose pods are marked for deletion.
    pub evicted: NodeSet,
    /// The ready machines that run none, although another runs several.
    pub unused: NodeSet,
}

/// Something that the users are missing, although no client is waiting for a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Trouble {
    /// A watch is served by a server that cannot reach a majority.
    StarvedWatch { client: NodeId, server: NodeId, is_behind: bool },
    /// No pod can be started, because this is the first part that is missing on the way from etcd to a machine.
    Halted(Component),
    /// A failed machine keeps its pods until this much time has passed.
    AwaitsEviction(Micros),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Component {
    Store,
    ApiServer,
    Controllers,
    Scheduler,
    Kubelet,
}

/// What a step decides by applying a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// A quorum has made the node its leader, and so has settled which entries go on.
    Election,
    /// The node takes a value from a promise, instead of its own.
    Adoption,
    /// The node fills a gap in the log.
    Gap,
    /// A node asks whether it could win, without raising its epoch.
    PreVote,
    /// A leader sends a follower a snapshot instead of entries.
    CatchUp,
    /// A server shuts itself down.
    Exit,
    /// A proposer starts again with a higher number.
    Retry,
    /// A client's call gets its result, or an error.
    Reply,
    /// A client gives up its lock.
    Release,
    /// A client stops relying on its lock.
    Doubt,
    /// A waiting client checks whether the lock is its own now.
    Recheck,
    /// A write under a lock is accepted or rejected.
    LockedWrite,
    /// Such a write depends on a version that the next holder changes.
    ConditionalWrite,
    /// The leader ends a session or a lease.
    Expiry,
    /// A new leader restarts the timers of all sessions or leases.
    Extension,
    /// A client goes on without its session.
    NewSession,
    /// A server ends a watch.
    WatchEnd,
    /// A watch moves to another server, or delivers an event.
    Watch,
    /// The pods of a failed machine are deleted.
    Eviction,
    /// The scheduler gives a pod a machine.
    Binding,
    /// A container starts.
    Start,
    /// A container stops.
    Stop,
    /// The transaction is going to commit or to abort.
    Transaction,
    /// A node tells the decision to a participant that has missed it.
    Announcement,
    /// A participant learns the decision.
    Learning,
    /// A participant is left without it.
    Blocking,
}
