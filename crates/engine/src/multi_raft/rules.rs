//! The rules of a Multi-Raft cluster, beyond those of Raft.

use crate::protocol::rule::Switch::{self, Fixed};
use crate::protocol::rule::{rules, safety};

const PROGRESS: Switch = Switch::Liveness { flags: &[] };

rules! {
    "fleet";

    SLEEP_ONLY_WHEN_EQUAL = "sleep-only-when-equal", "CockroachDB, quiescence", safety(&[], "Quiet Means Equal"),
        "A leader quiesces only when every follower on a live store has the leader's entire log.",
        ["if idle for 3 s and matchIndex = last index for all live followers:", "  send a final heartbeat, stop the timers"];
    CHECK_LAST_HEARTBEAT = "check-last-heartbeat", "Our own rule, after CockroachDB, quiescence", safety(&[], "Quiet Means Equal"),
        "A follower quiesces only if the leader's final heartbeat matches the follower's term and last log entry. If they do not match, the follower sends a reply that wakes the leader. CockroachDB checks the term and the commit index instead.",
        ["if the term and last entry match: stop the election timer"];
    WAKE_ON_RETURN = "wake-on-return", "Our own rule, after CockroachDB, quiescence", PROGRESS,
        "When a store comes back online, every range that has a replica on that store is woken up once.",
        ["for each range on the store: start its timers"];
    WAKE_ON_LOSS = "wake-on-loss", "Our own rule, after CockroachDB, store liveness", PROGRESS,
        "If a store gets no reply from another store for 3 s, it wakes every local replica whose leader is on the unresponsive store. Before they start an election, these replicas wait only for the random part of the election timeout.",
        ["for each quiesced follower whose leader is on the unresponsive store:", "  start its election timer, minus the minimum timeout"];

    CHECK_ROUTE = "check-route", "TiKV, raftstore; CockroachDB, replica.go", safety(&[], "Keys Within Bounds"),
        "A leader rejects a request that no longer matches its range because the client used a stale descriptor. The leader's reply contains the descriptors that the leader knows.",
        ["if the key is outside the span: reply WrongRange", "with stale-route epoch: also if the version differs"];
    SPLIT_IN_LOG = "split-in-log", "TiKV, raftstore", safety(&[], "Same Birth"),
        "A range split is recorded as a log entry, and each replica splits when it applies that entry.",
        ["on applying split(key):", "  the keys from that key onward become a new range on the same stores", "  both ranges get version + 1"];
    KEEP_VOTE_AT_SPLIT = "keep-vote-at-split", "CockroachDB, splits", safety(&[], "Election Safety"),
        "If a store learns of a new range before it has applied the split, it may still vote in that range. When the store later applies the split, it keeps its term and its vote for the new range.",
        ["initialize the placeholder replica; keep currentTerm and votedFor"];
    FREEZE_BEFORE_MERGE = "freeze-before-merge", "Our own rule, after CockroachDB, range merges", safety(&[], "Linearizability"),
        "A range is merged into its neighbor only after all of its replicas have applied a log entry that freezes the range.",
        ["append freeze to the right range, and wait for every replica", "append merge to the left range"];
    MERGE_SAME_STORES = "merge-same-stores", "CockroachDB, range merges", safety(&[], "No Overlap on a Store"),
        "Two ranges merge only when their replicas are on the same stores.",
        ["move the right range's replicas to the left range's stores"];
    LEARNER_FIRST = "learner-first", "Our own rule, after PD, operators", PROGRESS,
        "When a replica is moved, the new replica is a learner until it has caught up with the leader. A single joint configuration change then replaces the old replica with the new one. In TiKV, the joint change only demotes the old replica, and a later step removes it.",
        ["add a learner, and send it a snapshot", "if the old replica is the leader: transfer leadership", "swap the two replicas using joint consensus"];
    ASK_BEFORE_TRANSFER = "ask-before-transfer", "TiKV, peer.rs", PROGRESS,
        "Before it transfers leadership, a leader contacts the target replica, and keeps serving requests until that replica replies. The range therefore stays available if the target is unreachable.",
        ["send PreTransfer to the target", "on its reply: stop accepting requests, and transfer leadership"];
    ORDER_EPOCH = "order-epoch", "Our own rule, after TiKV, raftstore", safety(&[], "Enough Replicas"),
        "Each command from the allocator carries the range's epoch at the time when the command was issued. If the leader has a different epoch, it rejects the command, unless the command is a leadership transfer. For a membership change, TiKV compares only the part of the epoch that counts membership changes.",
        ["if the command is not a transfer and its epoch differs: ignore it"];
    REMOVE_STALE = "remove-stale", "Our own rule, after TiKV, raftstore", Fixed,
        "A replica deletes itself when the allocator reports that the replica no longer belongs to its range.",
        ["if the newest descriptor does not list this replica: delete it"];
    ROLL_BACK = "roll-back", "Our own rule, after PD, operators", Fixed,
        "If a change to a range does not finish within 15 s, the allocator cancels the change and rolls back any half-finished work.",
        ["remove the learner", "advance the left range's epoch, then unfreeze the right range"];

    REPAIR = "repair", "PD, checkers", Fixed,
        "When a store has been unresponsive for a long time, the allocator replaces that store's replicas with new replicas on other stores.",
        ["if unresponsive for dead-after: move to the emptiest store that preserves zone diversity"];
    DIVERSITY = "diversity", "PD, placement", Fixed,
        "The allocator spreads a range's replicas over as many zones as possible, even if some stores end up with more replicas than others.",
        ["if a move adds a zone: make it", "if a move loses a zone: skip it"];
    BALANCE_LEADERS = "balance-leaders", "PD, schedulers", Fixed,
        "The allocator transfers leadership from the store with the most leaders to the store with the fewest.",
        ["while leaders(a) - 5 > leaders(b) + 5: transfer a leader (up to four at a time)"];
    BALANCE_REPLICAS = "balance-replicas", "Our own rule, after PD, schedulers", Fixed,
        "The allocator moves one replica at a time from the store with the most replicas to the store with the fewest.",
        ["t = 0.5% of the largest count, at least 1", "while replicas(a) - t > replicas(b) + t: move a replica"];
    BALANCE_TOLERANCE = "balance-tolerance", "PD, schedulers", PROGRESS,
        "The allocator ignores small imbalances between stores.",
        ["act only if the difference is more than twice the tolerance"];
    SPLIT_HOT = "split-hot", "Our own rule, after TiKV, load-based split", Fixed,
        "If a range receives too many requests for 10 s, it is split at the key that divides its load in half. TiKV counts only reads as load, but CockroachDB and this simulation count writes too.",
        ["split at the median of the requested keys"];
    SPREAD_HOT = "spread-hot", "Our own rule, after PD, schedulers", Fixed,
        "The allocator transfers leadership of a hot range from a busy store to a lightly loaded store, but only if the receiving store would still be less busy than the original store.",
        ["if a is 5% above the mean, b is 5% below it, and b would stay under 80% of a: transfer"];
    SPLIT_LARGE = "split-large", "Our own rule, after TiKV, split check", Fixed,
        "When a range grows to 1.5 times the split size, it is split in two.",
        ["give the left range the split size, or half of the keys if that is more"];
    MERGE_SMALL = "merge-small", "Our own rule, after PD, checkers", Fixed,
        "Small adjacent ranges are merged unless they are hot or were split recently.",
        ["if both are under 9/16 of the split size: merge"];
}
