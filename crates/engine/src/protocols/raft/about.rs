//! What the other pages and the searches say about Raft.

use crate::protocol::about::{About, Need, OptionTopic, RuleRow, Words, other_rule, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "etcd, Consul, CockroachDB, TiKV, Kafka",
    rules: RULES,
    invariant_titles: &[
        ("Commit Within Log", "Commit Index Validity"),
        ("Commit Never Falls", "Commit Monotonicity"),
        ("Terms Never Fall", "Term Monotonicity"),
        ("One Vote a Term", "One Vote per Term"),
        ("Match Is Durable", "Acknowledgment Durability"),
        ("Committed Is Durable", "Commit Durability"),
        ("Next Above Match", "Next Index Validity"),
        ("Quorums Overlap", "Quorum Intersection"),
    ],
    violations: &[
        ("Election Safety", "Two leaders are elected in one term"),
        ("Leader Completeness", "A leader is missing a committed entry"),
        ("State Machine Safety", "Two servers apply different commands"),
        ("Commit Within Log", "A committed entry is missing from a log"),
        ("Commit Never Falls", "A server's commitIndex decreases"),
        ("Match Is Durable", "A leader counts an entry that a follower lost"),
        ("Committed Is Durable", "An entry is committed without a majority"),
        ("Next Above Match", "A leader resends acknowledged entries"),
    ],
    options: &[
        ("election-timeout", msg!("Election timeout"), OptionTopic::Timers),
        ("heartbeat", msg!("Heartbeat interval"), OptionTopic::Timers),
        ("heartbeat-entries", msg!("Heartbeats carry entries"), OptionTopic::Replication),
        ("no-op", msg!("No-op after an election"), OptionTopic::Replication),
        ("batch", msg!("Batch size"), OptionTopic::Replication),
        ("pipeline", msg!("Pipelining"), OptionTopic::Replication),
        ("window", msg!("Pipeline window"), OptionTopic::Replication),
        ("parallel-disk", msg!("Replicate during the leader's fsync"), OptionTopic::Disk),
        ("pre-vote", msg!("PreVote"), OptionTopic::Election),
        ("check-quorum", msg!("CheckQuorum"), OptionTopic::Election),
        ("reads", msg!("How reads are served"), OptionTopic::Clients),
        ("clock-drift", msg!("Maximum clock drift"), OptionTopic::Timers),
        ("config-on", msg!("A configuration takes effect on"), OptionTopic::Other),
        ("snapshot-after", msg!("Entries between snapshots"), OptionTopic::Disk),
        ("snapshot-records", msg!("Records per InstallSnapshot"), OptionTopic::Disk),
        ("early-step-down", msg!("Step down after a lost election"), OptionTopic::Election),
    ],
    sources: &[
        ("raft.tla", "TLA+ specification of Raft"),
        ("etcd-io/raft", "etcd's Raft library"),
        ("Ongaro 2015", "Ongaro's 2015 correction to the Raft thesis"),
    ],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words {
    // These are the names in raft.tla and in etcd's library.
    messages: &[
        ("RequestVoteRequest", "RequestVote"),
        ("MsgVote", "RequestVote"),
        ("RequestVoteResponse", "RequestVoteReply"),
        ("MsgVoteResp", "RequestVoteReply"),
        ("AppendEntriesRequest", "AppendEntries"),
        ("MsgApp", "AppendEntries"),
        ("AppendEntriesResponse", "AppendEntriesReply"),
        ("MsgAppResp", "AppendEntriesReply"),
    ],
    hints: &[("commit", "the leader commits what a client sends with `request x=1`")],
    ..Words::MAJORITY
};

/// Reads use leases, and a client reaches a server without the network.
const LEASES: &[(&str, &str)] = &[("reads", "lease"), ("client-network", "off")];

const OLD_ENTRIES_ALONE: Need = Need::setting(
    msg!("if a new leader can replicate old entries without one of its own"),
    "no-op",
    "off",
)
.or_changed(&["batch"]);
const PARTIAL_APPENDS: Need = Need::setting(
    msg!("if an AppendEntries can end before the leader's commitIndex"),
    "heartbeat-entries",
    "off",
)
.or_changed(&["batch"]);
const SNAPSHOTS: Need = Need::setting(msg!("if a server takes a snapshot"), "snapshot-after", "2")
    .or_changed(&["snapshot-after"])
    .or_cited(&["raft.take-snapshot", "raft.install-snapshot", "raft.snapshot-keeps-suffix"]);
const READS_WITHOUT_LOG: Need =
    Need::setting(msg!("if reads do not go through the log"), "reads", "read-index")
        .or_changed(&["reads"]);
const LEASE: Need = Need::setting(msg!("if reads use a lease"), "reads", "lease");
const LOYALTY: Need = Need::setting(msg!("with leases or CheckQuorum"), "reads", "lease")
    .or_changed(&["check-quorum"]);
const MEMBERSHIP_CHANGE: Need = Need::action(msg!("during a membership change"));
const TRANSFER: Need = Need::action(msg!("during a leadership transfer"));

const RULES: &[RuleRow] = &[
    safety_rule("raft.refuse-log", "Vote only for up-to-date logs", 2)
        .begins(msg!("Leader election"))
        .loses_a_write(),
    safety_rule("raft.refuse-voted", "Vote at most once per term", 0),
    safety_rule("raft.majority", "Win a majority to become leader", 1),
    safety_rule("raft.votes-of-this-term", "Count only votes from the current term", 2),
    safety_rule("raft.term-before-length", "A later term beats a longer log", 1),
    safety_rule("raft.persist-term", "Persist currentTerm", 0).begins(msg!("Persistent state")),
    safety_rule("raft.persist-vote", "Persist votedFor", 0),
    safety_rule("raft.sync-before-reply", "Wait for fsync before replying", 0)
        .set(&[("disk", "10ms"), ("parallel-disk", "on")])
        .needs(&[Need::SLOW_DISK]),
    safety_rule("raft.refuse-old-term", "Reject leaders from earlier terms", 2)
        .begins(msg!("Log replication")),
    safety_rule("raft.consistency-check", "Check the previous entry before appending", 2),
    safety_rule("raft.truncate-conflict", "Truncate the log only on a conflict", 0),
    safety_rule("raft.match-what-was-sent", "Acknowledge only the entries that were sent", 1),
    safety_rule("raft.ignore-stale-refusal", "Ignore stale rejections", 0),
    safety_rule("raft.commit-current-term", "Count replicas only for current-term entries", 1)
        .begins(msg!("Committing and applying"))
        .set(&[("batch", "1")])
        .needs(&[OLD_ENTRIES_ALONE]),
    safety_rule("raft.follower-commit", "Commit only up to the last new entry", 0)
        .set(&[("heartbeat-entries", "off")])
        .needs(&[PARTIAL_APPENDS]),
    safety_rule("raft.commit-within-log", "Never commit past the end of the log", 1),
    safety_rule("raft.commit-never-falls", "Never decrease commitIndex", 2),
    safety_rule("raft.sessions", "Apply a retried command only once", 2),
    safety_rule("raft.one-change-at-a-time", "Make one membership change at a time", 1)
        .begins(msg!("Membership changes"))
        .nodes(4)
        .operator()
        .needs(&[MEMBERSHIP_CHANGE]),
    safety_rule(
        "raft.config-needs-term-commit",
        "Commit in this term before a membership change",
        1,
    )
    .nodes(4)
    .operator()
    .needs(&[MEMBERSHIP_CHANGE]),
    safety_rule("raft.joint-for-several", "Use joint consensus to change several voters", 2)
        .operator()
        .needs(&[MEMBERSHIP_CHANGE]),
    safety_rule("raft.removed-counts-nowhere", "A removed leader does not count itself", 2)
        .operator()
        .needs(&[MEMBERSHIP_CHANGE]),
    safety_rule("raft.snapshot-has-sessions", "Include client sessions in snapshots", 0)
        .begins(msg!("Snapshots"))
        .operator()
        .needs(&[SNAPSHOTS]),
    safety_rule("raft.snapshot-keeps-suffix", "Keep the entries that follow a snapshot", 0)
        .operator()
        .set(&[("no-op", "off")])
        .needs(&[SNAPSHOTS]),
    safety_rule("raft.read-after-own-entry", "Commit in this term before serving reads", 1)
        .begins(msg!("Reads and leases"))
        .set(&[("reads", "read-index")])
        .needs(&[READS_WITHOUT_LOG]),
    safety_rule("raft.read-confirms-leader", "Confirm leadership before serving a read", 1)
        .set(&[("reads", "read-index")])
        .needs(&[READS_WITHOUT_LOG]),
    safety_rule("raft.hold-to-leader", "Ignore candidates while the leader is active", 1)
        .set(LEASES)
        .needs(&[LOYALTY]),
    safety_rule("raft.transfer-ends-lease", "Give up the lease on leadership transfer", 1)
        .operator()
        .set(LEASES)
        .needs(&[LEASE, TRANSFER]),
    safety_rule("raft.lease-outlives-restart", "Wait out the lease after a restart", 1)
        .set(LEASES)
        .needs(&[LEASE]),
    other_rule(
        "raft.reset-timer-on-grant",
        msg!("Reset the election timer only when granting a vote"),
    ),
    other_rule("raft.catch-up-first", msg!("Let a new server catch up before it votes"))
        .needs(&[MEMBERSHIP_CHANGE]),
];
