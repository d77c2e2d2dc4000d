//! The protocol's own options, with the sources of their defaults.

use crate::protocol::options::{MIN_TIMER, OptionKind, OptionSpec, Settings};
use crate::protocol::time::Micros;

/// The text that is followed.
pub static MODE: OptionSpec = OptionSpec {
    name: "mode",
    kind: OptionKind::Word(&["paper", "zookeeper"]),
    default: "paper",
    description: "Whether to run ZAB as the paper describes it or as ZooKeeper 3.9 implements it.",
};
/// Votes, or an oracle.
pub static ELECTION: OptionSpec = OptionSpec {
    name: "election",
    kind: OptionKind::Word(&["fle", "oracle"]),
    default: "fle",
    description: "How the leader is picked: by Fast Leader Election, or by an oracle. To act as the oracle, use a statement such as `elect A with A B C`.",
};
/// The time after which a server that looks for a leader sends its vote again (ZooKeeper: from 200 ms on).
pub static ELECTION_TIMEOUT: OptionSpec = OptionSpec {
    name: "election-timeout",
    kind: OptionKind::Range { least: MIN_TIMER },
    default: "150ms..300ms",
    description: "How long a server waits during an election before it resends its vote.",
};
/// finalizeWait of FastLeaderElection.
pub static FINALIZE_WAIT: OptionSpec = OptionSpec {
    name: "finalize-wait",
    kind: OptionKind::Length { least: Micros::ZERO },
    default: "200ms",
    description: "How long a server keeps waiting for a higher-ranked candidate after a quorum agrees with its vote.",
};
/// The time between a leader's pings; ZooKeeper: half a tick.
pub static HEARTBEAT_INTERVAL: OptionSpec = OptionSpec {
    name: "heartbeat",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "50ms",
    description: "How often a leader sends PING. The replies tell the leader which followers are still alive.",
};
/// ZooKeeper's initLimit, as a length.
pub static INIT_LIMIT: OptionSpec = OptionSpec {
    name: "init-limit",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "400ms",
    description: "How long discovery and synchronization may take before a server starts looking for a leader again.",
};
/// ZooKeeper's syncLimit, as a length.
pub static SYNC_LIMIT: OptionSpec = OptionSpec {
    name: "sync-limit",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "200ms",
    description: "How long a follower waits to hear from its leader, and how long a leader waits to hear from a quorum.",
};
/// A PROPOSE that does not wait for the leader's own disk.
pub static PARALLEL_DISK: OptionSpec = OptionSpec {
    name: "parallel-disk",
    kind: OptionKind::Switch,
    default: "off",
    description: "Whether a leader sends proposals in parallel with its own disk write. The leader counts itself toward the quorum only after its disk write completes.",
};
/// ZooKeeper's committedLog: commitLogCount is 500.
pub static COMMITTED_LOG: OptionSpec = OptionSpec {
    name: "committed-log",
    kind: OptionKind::Count { least: 1, most: 10_000 },
    default: "500",
    description: "How many committed transactions a leader keeps in memory so that it can send them to followers that are slightly behind (zookeeper mode only).",
};
/// Older transactions from the log on disk; off is ZooKeeper's snapshotSizeFactor below 0.
pub static DISK_LOG: OptionSpec = OptionSpec {
    name: "disk-log",
    kind: OptionKind::Switch,
    default: "on",
    description: "Whether a leader searches its on-disk log for older transactions before it falls back to sending a snapshot (zookeeper mode only).",
};
/// The counter of a zxid has 32 bits.
pub static COUNTER_LIMIT: OptionSpec = OptionSpec {
    name: "counter-limit",
    kind: OptionKind::Count { least: 8, most: 4_294_967_295 },
    default: "4294967295",
    description: "The maximum value of the zxid counter within one epoch. If a write would exceed this limit, the leader steps down and a new epoch begins.",
};
/// The work of a server before it answers a read.
pub static READS: OptionSpec = OptionSpec {
    name: "reads",
    kind: OptionKind::Word(&["local", "sync"]),
    default: "local",
    description: "Whether a server serves a read from its local state immediately, or syncs with the leader first.",
};

/// All options, in the order in which they are shown.
pub static OPTIONS: &[&OptionSpec] = &[
    &MODE,
    &ELECTION,
    &ELECTION_TIMEOUT,
    &FINALIZE_WAIT,
    &HEARTBEAT_INTERVAL,
    &INIT_LIMIT,
    &SYNC_LIMIT,
    &PARALLEL_DISK,
    &COMMITTED_LOG,
    &DISK_LOG,
    &COUNTER_LIMIT,
    &READS,
];

/// True if the messages are those of ZooKeeper.
pub fn is_zookeeper(settings: &Settings) -> bool {
    settings.word(&MODE) == "zookeeper"
}

/// True if servers vote.
pub fn has_votes(settings: &Settings) -> bool {
    settings.word(&ELECTION) == "fle"
}
