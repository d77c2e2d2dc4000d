//! The title of each safety rule, and the setup that a search needs to find a violation without it.
//!
//! These are not fields of `Rule`, so that a lab does not download them.

use crate::sim::swarm::ByHand;

pub struct Row {
    pub rule: &'static str,
    /// Where the right guess is listed, from 0. Links name a guess by its position, so this must not change.
    pub position: usize,
    pub title: &'static str,
    pub options: &'static [(&'static str, &'static str)],
    pub cluster: ByHand,
    /// True if the search looks for the worst case: the lost entry is a write that was acknowledged to its client.
    pub loses_a_write: bool,
}

const fn row(rule: &'static str, position: usize, title: &'static str) -> Row {
    let cluster = ByHand { size: 3, has_operator: false };
    Row { rule, position, title, options: &[], cluster, loses_a_write: false }
}

impl Row {
    const fn set(self, options: &'static [(&'static str, &'static str)]) -> Row {
        Row { options, ..self }
    }

    const fn nodes(mut self, size: u8) -> Row {
        self.cluster.size = size;
        self
    }

    /// Adds an operator, who changes the membership, transfers leadership and takes snapshots.
    const fn operator(mut self) -> Row {
        self.cluster.has_operator = true;
        self
    }

    const fn loses_a_write(self) -> Row {
        Row { loses_a_write: true, ..self }
    }
}

/// The rules of each protocol, the most instructive first.
#[rustfmt::skip]
pub static RULES: &[Row] = &[
    row("raft.refuse-log", 2, "Vote only for up-to-date logs").loses_a_write(),
    row("raft.refuse-voted", 0, "Vote at most once per term"),
    row("raft.majority", 1, "Win a majority to become leader"),
    row("raft.votes-of-this-term", 2, "Count only votes from the current term"),
    row("raft.term-before-length", 1, "A later term beats a longer log"),
    row("raft.persist-term", 0, "Persist currentTerm"),
    row("raft.persist-vote", 0, "Persist votedFor"),
    row("raft.sync-before-reply", 0, "Wait for fsync before replying").set(&[("disk", "10ms"), ("parallel-disk", "on")]),
    row("raft.refuse-old-term", 2, "Reject leaders from earlier terms"),
    row("raft.consistency-check", 2, "Check the previous entry before appending"),
    row("raft.truncate-conflict", 0, "Truncate the log only on a conflict"),
    row("raft.match-what-was-sent", 1, "Acknowledge only the entries that were sent"),
    row("raft.ignore-stale-refusal", 0, "Ignore stale rejections"),
    row("raft.commit-current-term", 1, "Count replicas only for current-term entries").set(&[("batch", "1")]),
    row("raft.follower-commit", 0, "Commit only up to the last new entry").set(&[("heartbeat-entries", "off")]),
    row("raft.commit-within-log", 1, "Never commit past the end of the log"),
    row("raft.commit-never-falls", 2, "Never decrease commitIndex"),
    row("raft.sessions", 2, "Apply a retried command only once"),
    row("raft.one-change-at-a-time", 1, "Make one membership change at a time").nodes(4).operator(),
    row("raft.config-needs-term-commit", 1, "Commit in this term before a membership change").nodes(4).operator(),
    row("raft.joint-for-several", 2, "Use joint consensus to change several voters").operator(),
    row("raft.removed-counts-nowhere", 2, "A removed leader does not count itself").operator(),
    row("raft.snapshot-has-sessions", 0, "Include client sessions in snapshots").operator(),
    row("raft.snapshot-keeps-suffix", 0, "Keep the entries that follow a snapshot").operator().set(&[("no-op", "off")]),
    row("raft.read-after-own-entry", 1, "Commit in this term before serving reads").set(&[("reads", "read-index")]),
    row("raft.read-confirms-leader", 1, "Confirm leadership before serving a read").set(&[("reads", "read-index")]),
    row("raft.hold-to-leader", 1, "Ignore candidates while the leader is active").set(&[("reads", "lease"), ("client-network", "off")]),
    row("raft.transfer-ends-lease", 1, "Give up the lease on leadership transfer").operator().set(&[("reads", "lease"), ("client-network", "off")]),
    row("raft.lease-outlives-restart", 1, "Wait out the lease after a restart").set(&[("reads", "lease"), ("client-network", "off")]),

    row("paxos.adopt-reported", 2, "Adopt a reported value"),
    row("paxos.report-accepted", 0, "Report the accepted proposal in a Promise"),
    row("paxos.highest-numbered", 2, "Adopt the highest-numbered proposal's value"),
    row("paxos.refuse-prepare", 0, "Reject a Prepare below the promised number"),
    row("paxos.refuse-accept", 0, "Reject an Accept below the promised number"),
    row("paxos.raise-on-accept", 2, "Accepting a proposal also counts as a promise"),
    row("paxos.majority-of-promises", 1, "Wait for a majority of promises"),
    row("paxos.majority-of-accepts", 1, "Wait for a majority to accept"),
    row("paxos.distinct-promises", 0, "Count each acceptor only once"),
    row("paxos.promises-of-this-number", 2, "Count only promises for the current proposal"),
    row("paxos.count-one-number", 0, "Count acceptances separately for each proposal"),
    row("paxos.own-numbers", 0, "Give each proposer its own proposal numbers"),
    row("paxos.fresh-number", 0, "Never reuse a proposal number"),
    row("paxos.a-value-to-propose", 2, "Start a proposal only with a value to propose"),
    row("paxos.persist-number", 1, "Persist the last proposal number used"),
    row("paxos.persist-promise", 0, "Persist the promise"),
    row("paxos.persist-accepted", 0, "Persist the accepted proposal"),
    row("paxos.sync-before-reply", 0, "Wait for fsync before replying").set(&[("disk", "10ms")]),

    row("multi-paxos.adopt-reported", 1, "Adopt reported values"),
    row("multi-paxos.highest-ballot-value", 0, "Adopt the value with the highest ballot"),
    row("multi-paxos.refuse-accept", 0, "Reject an Accept below the promised ballot"),
    row("multi-paxos.phase-1-quorum", 1, "Wait for a majority of promises"),
    row("multi-paxos.phase-2-quorum", 1, "Wait for a majority to accept"),
    row("multi-paxos.votes-of-this-ballot", 1, "Count only acceptances of the current ballot").nodes(5),
    row("multi-paxos.fresh-ballot", 0, "Never reuse a ballot").set(&[("disk", "10ms"), ("parallel-disk", "on")]),
    row("multi-paxos.commit-same-ballot", 2, "Learn from a Commit only if the ballots match"),
    row("multi-paxos.contiguous", 1, "Execute slots in order"),
    row("multi-paxos.persist-promise", 0, "Persist the promise"),
    row("multi-paxos.persist-accept", 0, "Persist accepted values"),
    row("multi-paxos.sync-before-reply", 0, "Wait for fsync before replying").set(&[("disk", "10ms")]),
    row("multi-paxos.sessions", 1, "Execute a retried command only once"),

    row("zab.adopt-history", 1, "Adopt the most recent history").set(&[("election", "oracle")]),
    row("zab.epoch-before-zxid", 0, "A later epoch beats a higher zxid").set(&[("election", "oracle")]),
    row("zab.majority", 1, "A quorum must be a majority").set(&[("election", "oracle")]),
    row("zab.promise-once", 0, "Promise each epoch only once").set(&[("election", "oracle")]),
    row("zab.drop-unknown", 1, "Discard transactions that the leader lacks").set(&[("election", "oracle")]),
    row("zab.activate", 0, "Deliver only after a quorum has the history").set(&[("election", "oracle")]),
    row("zab.propose-after-activation", 0, "Propose only after a quorum has the history").set(&[("election", "oracle")]),
    row("zab.serve-after-activation", 1, "Serve clients only after a quorum has the history").set(&[("election", "oracle")]),
    row("zab.propose-to-all-sent", 2, "Propose to every follower that was sent NEWLEADER").set(&[("election", "oracle")]),
    row("zab.fifo", 1, "Deliver messages in FIFO order").set(&[("election", "oracle")]),
    row("zab.reload", 0, "Use the log on disk in an election").set(&[("election", "oracle"), ("mode", "zookeeper")]),
    row("zab.persist-accepted-epoch", 1, "Persist acceptedEpoch").set(&[("election", "oracle")]),
    row("zab.log-before-ack", 2, "Persist a proposal before acknowledging it").set(&[("election", "oracle"), ("disk", "10ms")]),
    row("zab.persist-before-ack-leader", 0, "Persist the history before acknowledging it").set(&[("election", "oracle"), ("disk", "10ms"), ("mode", "zookeeper")]),
    row("zab.history-before-epoch", 1, "Persist the history before currentEpoch").set(&[("election", "oracle"), ("disk", "10ms")]),
    row("zab.refuse-behind", 1, "Reject a client that has seen a later zxid").set(&[("election", "oracle")]),
    row("zab.sessions", 2, "Apply a retried command only once").set(&[("election", "oracle")]),

    row("register.newest-wins", 1, "Keep the write with the later timestamp"),

    row("etcd.compare-when-applied", 0, "Evaluate comparisons when the entry is applied"),
    row("etcd.confirm-reads", 1, "Confirm leadership before serving a read"),
    row("etcd.one-revision", 1, "Create only one revision per command"),
    row("etcd.keep-create", 1, "A put preserves the create revision"),
    row("etcd.leave-lease", 2, "A put without a lease detaches the old lease"),
    row("etcd.refuse-compacted", 1, "Cancel a watch that needs compacted history"),
    row("etcd.expire-through-log", 2, "Expire leases through the log"),
    row("etcd.extend-leases", 1, "A new leader extends all leases"),
    row("kubernetes.answer-after-commit", 2, "Reply only after etcd commits the write"),
    row("kubernetes.compare-version", 0, "Check the resourceVersion on a write"),
    row("kubernetes.bind-once", 0, "Bind a pod only once"),
    row("kubernetes.resume-from-last", 0, "Resume a watch from the last revision seen"),

    row("zookeeper.prepare-on-proposed", 1, "Check writes against pending proposals too"),
    row("zookeeper.read-behind-own-writes", 0, "A read waits for its client's earlier writes"),
    row("zookeeper.event-before-data", 0, "Send the watch event before the new data"),
    row("zookeeper.rewatch-from-last", 2, "Restore watches after reconnecting"),
    row("zookeeper.close-through-log", 1, "Expire sessions through the log"),
    row("zookeeper.extend-sessions", 0, "A new leader extends all sessions"),
    row("zookeeper.refuse-behind", 1, "Reject a client that has seen a later zxid").set(&[("sync-limit", "3s")]),

    row("recipe.look-before-taking", 0, "Check the queue again before taking the lock"),
    row("recipe.stop-when-disconnected", 1, "Stop using the lock when disconnected"),
    row("recipe.fence", 1, "Reject stale fencing tokens").set(&[("fencing", "on"), ("work", "2s")]),
    row("recipe.find-own-node", 2, "Look for your own znode before creating another"),
    row("recipe.ask-again", 2, "Do not wait for a znode that is already deleted"),
    row("recipe.earlier-writers", 0, "A reader waits only for earlier writers"),
];
