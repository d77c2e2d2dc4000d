//! What the other pages and the searches say about ZAB.

use crate::protocol::about::{About, Need, OptionTopic, RuleRow, Words, other_rule, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "ZooKeeper",
    rules: RULES,
    invariant_titles: &[
        ("One Leader an Epoch", "One Leader per Epoch"),
        ("Initial History Complete", "History Completeness"),
        ("One Transaction a Zxid", "Zxid Uniqueness"),
        ("Epochs Never Fall", "Epoch Monotonicity"),
        ("Acknowledged Is Durable", "Acknowledgment Durability"),
    ],
    violations: &[
        ("Total Order", "A transaction is delivered out of order"),
        ("Primary Integrity", "A leader broadcasts from an incomplete history"),
        ("One Leader an Epoch", "Two servers lead the same epoch"),
        ("Initial History Complete", "A delivered transaction is lost"),
        ("Single System Image", "A client's view goes back in time"),
    ],
    own_violations: &[("Agreement", "Two servers deliver different transactions")],
    options: &[
        ("mode", msg!("Protocol variant"), OptionTopic::Other),
        ("election", msg!("Election algorithm"), OptionTopic::Election),
        ("election-timeout", msg!("Election timeout"), OptionTopic::Timers),
        ("finalize-wait", msg!("Wait before finalizing an election"), OptionTopic::Timers),
        ("heartbeat", msg!("Heartbeat interval"), OptionTopic::Timers),
        ("init-limit", msg!("Synchronization timeout"), OptionTopic::Timers),
        ("sync-limit", msg!("Connection timeout"), OptionTopic::Timers),
        ("parallel-disk", msg!("Replicate during the leader's fsync"), OptionTopic::Disk),
        ("committed-log", msg!("Committed transactions in memory"), OptionTopic::Replication),
        ("disk-log", msg!("Synchronize from the log on disk"), OptionTopic::Disk),
        ("counter-limit", msg!("zxid counter limit"), OptionTopic::Other),
        ("reads", msg!("How reads are served"), OptionTopic::Clients),
    ],
    sources: &[("Zab.tla", "TLA+ specification of ZAB")],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words {
    leader: &["primary"],
    messages: &[("PROPOSAL", "PROPOSE"), ("ACK-E", "ACKEPOCH")],
    ..Words::MAJORITY
};

/// An oracle names the leader, so that a search spends no steps on Fast Leader Election.
const ORACLE: &[(&str, &str)] = &[("election", "oracle")];

const ANY_LEADER: Need = Need::setting(
    msg!("if the elected server lacks the most recent history"),
    "election",
    "oracle",
);
const ZOOKEEPER: Need =
    Need::setting(msg!("in ZooKeeper's variant of the protocol"), "mode", "zookeeper");

const RULES: &[RuleRow] = &[
    safety_rule("zab.adopt-history", "Adopt the most recent history", 1)
        .set(ORACLE)
        .needs(&[ANY_LEADER]),
    safety_rule("zab.epoch-before-zxid", "A later epoch beats a higher zxid", 0).set(ORACLE),
    safety_rule("zab.majority", "A quorum must be a majority", 1).set(ORACLE),
    safety_rule("zab.promise-once", "Promise each epoch only once", 0).set(ORACLE),
    safety_rule("zab.drop-unknown", "Discard transactions that the leader lacks", 1).set(ORACLE),
    safety_rule("zab.activate", "Deliver only after a quorum has the history", 0).set(ORACLE),
    safety_rule("zab.propose-after-activation", "Propose only after a quorum has the history", 0)
        .set(ORACLE),
    safety_rule(
        "zab.serve-after-activation",
        "Serve clients only after a quorum has the history",
        1,
    )
    .set(ORACLE),
    safety_rule("zab.propose-to-all-sent", "Propose to every follower that was sent NEWLEADER", 2)
        .set(ORACLE),
    safety_rule("zab.fifo", "Deliver messages in FIFO order", 1).set(ORACLE),
    safety_rule("zab.reload", "Use the log on disk in an election", 0)
        .set(&[("election", "oracle"), ("mode", "zookeeper")])
        .needs(&[ZOOKEEPER]),
    safety_rule("zab.persist-accepted-epoch", "Persist acceptedEpoch", 1).set(ORACLE),
    safety_rule("zab.log-before-ack", "Persist a proposal before acknowledging it", 2)
        .set(&[("election", "oracle"), ("disk", "10ms")])
        .needs(&[Need::SLOW_DISK]),
    safety_rule("zab.persist-before-ack-leader", "Persist the history before acknowledging it", 0)
        .set(&[("election", "oracle"), ("disk", "10ms"), ("mode", "zookeeper")])
        .needs(&[Need::SLOW_DISK]),
    safety_rule("zab.history-before-epoch", "Persist the history before currentEpoch", 1)
        .set(&[("election", "oracle"), ("disk", "10ms")])
        .needs(&[Need::SLOW_DISK]),
    safety_rule("zab.refuse-behind", "Reject a client that has seen a later zxid", 1).set(ORACLE),
    safety_rule("zab.sessions", "Apply a retried command only once", 2).set(ORACLE),
    other_rule("zab.lead-if-followed", msg!("Become leader when a quorum already follows")),
    other_rule("zab.reach-leader", msg!("Give up on an unreachable leader")),
    other_rule("zab.commit-present", msg!("Send a late follower the latest committed zxid")),
];
