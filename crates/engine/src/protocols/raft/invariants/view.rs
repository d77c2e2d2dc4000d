//! The little that the invariants read of a server, so that they can also check a Raft that someone
//! else wrote.

use crate::protocol::cluster::{Cluster, NodeId};
use crate::protocol::invariant::Witness;
use crate::protocol::membership::Configuration;
use crate::protocols::raft::node::{Persistent, Raft, Role};

/// The variables of Figure 2 on a running server.
#[derive(Clone, Copy, Debug)]
pub struct ServerView<'a> {
    /// Its currentTerm, votedFor and log, which its disk may not hold yet.
    pub stable: &'a Persistent,
    /// The configuration that it uses.
    pub config: &'a Configuration,
    /// Its commitIndex.
    pub commit_index: u64,
    /// True if it is a leader.
    pub leads: bool,
    /// A leader's matchIndex by node, or `None` if it is not to be checked.
    pub match_index: Option<&'a [u64]>,
    /// A leader's nextIndex by node, or `None` if it is not to be checked.
    pub next_index: Option<&'a [u64]>,
}

/// The servers and disks of another implementation of Raft, at one instant.
pub trait Servers {
    /// The cluster.
    fn cluster(&self) -> &Cluster;
    /// The server that handled the last event.
    fn changed(&self) -> NodeId;
    /// A server that is up.
    fn server(&self, node: NodeId) -> Option<ServerView<'_>>;
    /// The contents of a server's disk.
    fn disk(&self, node: NodeId) -> &Persistent;
}

/// The servers of either implementation.
#[derive(Clone, Copy)]
pub(super) enum AnyServers<'a> {
    Ours(&'a dyn Witness<Raft>),
    Other(&'a dyn Servers),
}

impl<'a> AnyServers<'a> {
    pub fn cluster(self) -> &'a Cluster {
        match self {
            AnyServers::Ours(witness) => witness.cluster(),
            AnyServers::Other(servers) => servers.cluster(),
        }
    }

    pub fn changed(self) -> NodeId {
        match self {
            AnyServers::Ours(witness) => witness.changed(),
            AnyServers::Other(servers) => servers.changed(),
        }
    }

    #[inline]
    pub fn node(self, node: NodeId) -> Option<ServerView<'a>> {
        match self {
            AnyServers::Ours(witness) => witness.node(node).map(view),
            AnyServers::Other(servers) => servers.server(node),
        }
    }

    pub fn disk(self, node: NodeId) -> &'a Persistent {
        match self {
            AnyServers::Ours(witness) => witness.disk(node),
            AnyServers::Other(servers) => servers.disk(node),
        }
    }
}

fn view(server: &Raft) -> ServerView<'_> {
    let progress = match &server.role {
        Role::Leader(progress) => Some(progress),
        _ => None,
    };
    ServerView {
        stable: &server.stable,
        config: server.config(),
        commit_index: server.commit_index,
        leads: progress.is_some(),
        match_index: progress.map(|it| &it.match_index[..]),
        next_index: progress.map(|it| &it.next_index[..]),
    }
}
