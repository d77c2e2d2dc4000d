//! The ghost of a Raft cluster: what the invariants remember about earlier events.

use super::view::AnyServers;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::digest::Digest;
use crate::protocol::inspect::LogCell;
use crate::protocol::invariant::Witness;
use crate::protocol::membership::Configuration;
use crate::protocol::shared_vec::SharedVec;
use crate::protocol::sort::sort_by_number;
use crate::protocol::theory::Explorable;
use crate::protocol::window::Window;
use crate::protocols::raft::log::Log;
use crate::protocols::raft::node::{Persistent, Raft};
use litemap::LiteMap;

/// The ghost. No server reads it.
#[derive(Clone, Debug, Default)]
pub struct Ghost {
    /// The leader of each term, with its log when it was elected.
    pub(super) leaders: LiteMap<u64, Elected>,
    /// The entries ever committed, in order.
    pub(in crate::protocols::raft) committed: Log,
    /// For each of them, the term in which the first server committed it.
    pub(super) committed_in: SharedVec<u64>,
    /// The entries that were committed before each forced or restored cluster, which may have
    /// discarded some of them.
    committed_earlier: Vec<Log>,
    /// The latest committed configuration, or `None` while it is the initial one.
    config: Option<Configuration>,
    /// The initial configuration, if `given` lines have left some nodes out of it.
    given: Option<Configuration>,
    /// The members of all configurations that have been committed.
    ever_members: NodeSet,
    /// The configuration that the latest leader uses, or `None` while it is the initial one.
    pub(in crate::protocols::raft) present: Option<Configuration>,
    /// The state of each server after its last event.
    pub(super) servers: LiteMap<NodeId, Remembered>,
    /// Servers whose disks were wiped since the last election: the leader still counts them for
    /// entries that the old disks had.
    pub(super) wiped: NodeSet,
}

#[derive(Clone, Debug, Hash)]
pub(super) struct Elected {
    pub node: NodeId,
    pub log: Log,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Remembered {
    pub is_up: bool,
    pub led_term: Option<u64>,
    pub current_term: u64,
    pub voted_for: Option<NodeId>,
    pub commit_index: u64,
    pub committed_digest: u64,
    pub log: Log,
    pub config: Option<Configuration>,
}

impl Ghost {
    /// The last index that any server has ever committed.
    pub(in crate::protocols::raft) fn committed(&self) -> u64 {
        self.committed.last_index()
    }

    /// The entries that any server has ever committed, as they are drawn.
    pub fn cells(&self, window: &Window) -> Vec<LogCell> {
        let mut cells = Vec::new();
        for log in std::iter::once(&self.committed).chain(&self.committed_earlier) {
            let indexes = window.indexes(log.start().index + 1..=log.last_index());
            cells.extend(indexes.filter_map(|index| Some(log.get(index)?.cell(index, true))));
        }
        sort_by_number(&mut cells, |cell| cell.index);
        cells
    }

    /// The term in which the first server committed the entry at this index.
    pub(in crate::protocols::raft) fn commit_term(&self, index: u64) -> Option<u64> {
        let later = self.committed().checked_sub(index)? as usize;
        self.committed_in.get(self.committed_in.len().checked_sub(later + 1)?).copied()
    }

    /// The digest of a log up to an index. For a prefix that a snapshot covers, it uses the
    /// committed entries.
    pub(super) fn digest(&self, log: &Log, index: u64) -> u64 {
        let is_covered = index < log.start().index;
        if is_covered { self.committed.prefix_digest(index) } else { log.prefix_digest(index) }
    }

    /// True if a log agrees with the leader's log up to an index.
    pub(super) fn has_prefix(&self, log: &Log, leader: &Log, index: u64) -> bool {
        log.last_index() >= index
            && (log == leader || self.digest(log, index) == self.digest(leader, index))
    }

    /// The committed configuration.
    pub(in crate::protocols::raft) fn config(&self, cluster: &Cluster) -> Configuration {
        self.committed_config().cloned().unwrap_or_else(|| Configuration::first(cluster))
    }

    /// The committed configuration, or `None` while it consists of the cluster's founders.
    pub(in crate::protocols::raft) fn committed_config(&self) -> Option<&Configuration> {
        self.config.as_ref().or(self.given.as_ref())
    }

    /// The servers that were members, and are in neither the committed configuration nor the latest leader's.
    pub(in crate::protocols::raft) fn removed(&self, cluster: &Cluster) -> NodeSet {
        let members = |config: Option<&Configuration>| {
            config.map_or(cluster.founders(), Configuration::members)
        };
        let present = self.present.as_ref().map_or(NodeSet::EMPTY, Configuration::members);
        (members(self.given.as_ref()) | self.ever_members)
            - members(self.committed_config())
            - present
    }

    /// True if a log has every committed entry.
    pub(in crate::protocols::raft) fn is_covered_by(&self, log: &Log) -> bool {
        self.has_prefix(log, &self.committed, self.committed())
    }
}

/// Forgets a server that has been replaced by one with an empty disk.
pub fn forget(ghost: &mut Ghost, node: NodeId) {
    ghost.servers.remove(&node);
    ghost.wiped.insert(node);
}

/// Starts over from the disk of a new cluster. Its log is all that is committed, and its terms have
/// had no leaders.
pub(in crate::protocols::raft) fn adopt_history(ghost: &mut Ghost, disk: &Persistent) {
    ghost.leaders.clear();
    ghost.committed_earlier.push(std::mem::replace(&mut ghost.committed, disk.log.clone()));
    ghost.committed_in = disk.log.iter().map(|entry| entry.term).collect();
    ghost.config.clone_from(&disk.config);
    ghost.present =
        disk.config.clone().filter(|_| disk.config_index > 0 || ghost.present.is_some());
}

/// Records the state of the server that changed, after the checks. A Byzantine server is left out.
pub fn observe(ghost: &mut Ghost, witness: &dyn Witness<Raft>) {
    record(ghost, AnyServers::Ours(witness));
}

pub(super) fn record(ghost: &mut Ghost, witness: AnyServers) {
    let node = witness.changed();
    let liars = witness.cluster().byzantine();
    if liars.contains(node) {
        return;
    }

    if ghost.servers.is_empty() && ghost.leaders.is_empty() {
        // Multi-Raft has thousands of ghosts, and most of them see only one election.
        ghost.servers = LiteMap::with_capacity(witness.cluster().size());
        ghost.leaders = LiteMap::with_capacity(1);
    }

    let remembered = ghost.servers.entry(node).or_default();
    let Some(server) = witness.node(node) else {
        // The server is down, but its durable state still binds it. A term or vote that was lost in
        // the crash was never sent to another server.
        let disk = witness.disk(node);
        remembered.current_term = disk.current_term;
        remembered.voted_for = disk.voted_for;
        remembered.is_up = false;
        remembered.commit_index = 0;
        remembered.committed_digest = 0;
        remembered.led_term = None;
        return;
    };

    let term = server.stable.current_term;
    let log = &server.stable.log;
    let leads = server.leads;
    let led = remembered.led_term == Some(term);

    // This runs after every event, so the log and the configuration are cloned only if they
    // changed.
    remembered.led_term = leads.then_some(term);
    remembered.current_term = term;
    if remembered.log != *log || remembered.commit_index != server.commit_index || !remembered.is_up
    {
        remembered.log = log.clone();
        remembered.commit_index = server.commit_index;
        remembered.committed_digest = log.prefix_digest(server.commit_index);
    }
    remembered.is_up = true;
    if remembered.config.as_ref() != Some(server.config) {
        remembered.config = Some(server.config.clone());
    }
    remembered.voted_for = server.stable.voted_for;

    // Follow the configuration of the latest leader.
    let is_latest = ghost.leaders.last().is_none_or(|(last, _)| *last <= term);
    if leads && is_latest && ghost.present.as_ref() != Some(server.config) {
        let has_changed = !server.config.is_first(witness.cluster());
        ghost.present = (has_changed || ghost.present.is_some()).then(|| server.config.clone());
    }

    // Disks from `given` lines may start with a configuration that does not include all nodes.
    let is_given = server.stable.config_index == 0 && !server.config.voters.is_empty();
    if ghost.present.is_none() && is_given && server.config.voters != witness.cluster().founders() {
        ghost.present = Some(server.config.clone());
        ghost.given = Some(server.config.clone());
    }

    // Record the first honest leader of each term, with the log that it was elected with.
    if leads && !led && ghost.leaders.get(&term).is_none_or(|it| liars.contains(it.node)) {
        ghost.wiped = NodeSet::EMPTY;
        ghost.leaders.insert(term, Elected { node, log: log.clone() });
    }

    // Record the entries that this server is the first to commit.
    if log.start().index > ghost.committed() {
        // The run began with this snapshot.
        ghost.committed = Log::after(log.start(), log.prefix_digest(log.start().index));
    }
    while let known = ghost.committed()
        && known < server.commit_index
        && let Some(entry) = log.get(known + 1)
    {
        if let Some(config) = entry.command.config() {
            ghost.config = Some(config.clone());
            ghost.ever_members = ghost.ever_members | config.members();
        }
        ghost.committed.push(entry.clone());
        ghost.committed_in.push(term);
    }
}

impl Explorable for Raft {
    const THEOREMS: &[&str] = &["Election Safety", "Leader Completeness", "State Machine Safety"];

    fn past(ghost: &Ghost) -> u64 {
        Digest::of(&(&ghost.leaders, &ghost.committed, &ghost.committed_in))
    }

    fn variables_behind(name: &str) -> Option<&'static [&'static str]> {
        (name == "Election Safety").then_some(&["role", "currentTerm"])
    }

    fn interchangeable(cluster: &Cluster) -> NodeSet {
        cluster.founders()
    }
}
