//! The protocol's own options, with the sources of their defaults.

use crate::protocol::options::{MIN_TIMER, OptionKind, OptionSpec};

/// Election timeout: several missed heartbeats (DSLabs counts two), drawn anew each time, so that nodes seldom duel.
pub static ELECTION_TIMEOUT: OptionSpec = OptionSpec {
    name: "election-timeout",
    kind: OptionKind::Range { least: MIN_TIMER },
    default: "150ms..300ms",
    description: "How long a node waits to hear from a leader before it starts its own ballot. Each election timeout is picked at random from this range.",
};
/// Heartbeat interval.
pub static HEARTBEAT_INTERVAL: OptionSpec = OptionSpec {
    name: "heartbeat",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "50ms",
    description: "How often the leader sends heartbeats. Keep this interval well below the minimum election timeout.",
};
/// One Phase 1 for all commands of a leader (PMS §3).
pub static STABLE_LEADER: OptionSpec = OptionSpec {
    name: "stable-leader",
    kind: OptionKind::Switch,
    default: "on",
    description: "Whether the leader runs Phase 1 once for all slots. If this option is off, the leader runs both phases for every command.",
};
/// An answer to a node that is refused (PMS §2.2, end: a performance optimization).
pub static NACK: OptionSpec = OptionSpec {
    name: "nack",
    kind: OptionKind::Switch,
    default: "on",
    description: "Whether an acceptor replies with a Nack when it rejects a request. The Nack carries the acceptor's promised ballot. Without Nacks, the protocol is still safe, but slower.",
};
/// The most slots sent again at once.
pub static BATCH: OptionSpec = OptionSpec {
    name: "batch",
    kind: OptionKind::Count { least: 1, most: 10_000 },
    default: "64",
    description: "When a HeartbeatReply shows that a follower is behind, the leader resends the commands of at most this many slots.",
};
/// A leader's Accepts that do not wait for its own disk.
pub static PARALLEL_DISK: OptionSpec = OptionSpec {
    name: "parallel-disk",
    kind: OptionKind::Switch,
    default: "off",
    description: "Whether the leader sends Accept in parallel with its own disk write. Either way, it counts itself toward the majority only after the write finishes.",
};

/// All options, in the order in which they are shown.
pub static OPTIONS: &[&OptionSpec] =
    &[&ELECTION_TIMEOUT, &HEARTBEAT_INTERVAL, &STABLE_LEADER, &NACK, &BATCH, &PARALLEL_DISK];
