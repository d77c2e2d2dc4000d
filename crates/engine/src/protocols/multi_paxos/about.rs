//! What the other pages and the searches say about Multi-Paxos.

use crate::protocol::about::{About, Need, OptionTopic, RuleRow, Words, other_rule, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "Chubby, Spanner",
    rules: RULES,
    invariant_titles: &[
        ("Decided Is Chosen", "Learner Safety"),
        ("One Value a Ballot and Slot", "One Value per Ballot"),
        ("Highest Reported Value", "Proposal Safety"),
        ("Executed Prefix", "State Machine Safety"),
        ("No Gap Executed", "In-Order Execution"),
    ],
    violations: &[
        ("Decided Is Chosen", "A node learns a command that was not chosen"),
        ("One Value a Ballot and Slot", "One ballot proposes two commands for a slot"),
        ("Highest Reported Value", "A leader proposes an outdated command"),
        ("No Gap Executed", "A command is executed out of order"),
    ],
    own_violations: &[("Agreement", "Two commands are chosen for one slot")],
    options: &[
        ("election-timeout", msg!("Election timeout"), OptionTopic::Timers),
        ("heartbeat", msg!("Heartbeat interval"), OptionTopic::Timers),
        ("stable-leader", msg!("Stable leader"), OptionTopic::Election),
        ("nack", msg!("Send Nacks"), OptionTopic::Other),
        ("batch", msg!("Batch size"), OptionTopic::Replication),
        ("parallel-disk", msg!("Replicate during the leader's fsync"), OptionTopic::Disk),
    ],
    sources: &[
        ("PMMC", "Paxos Made Moderately Complex"),
        ("DSLabs", "University of Washington's Paxos lab"),
    ],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words {
    leader: &["master"],
    messages: &[
        ("1a", "Prepare"),
        ("Phase1a", "Prepare"),
        ("1b", "Promise"),
        ("Phase1b", "Promise"),
        ("2a", "Accept"),
        ("Phase2a", "Accept"),
        ("2b", "Accepted"),
        ("Phase2b", "Accepted"),
    ],
    ..Words::MAJORITY
};

const RULES: &[RuleRow] = &[
    safety_rule("multi-paxos.adopt-reported", "Adopt reported values", 1),
    safety_rule("multi-paxos.highest-ballot-value", "Adopt the value with the highest ballot", 0),
    safety_rule("multi-paxos.refuse-accept", "Reject an Accept below the promised ballot", 0),
    safety_rule("multi-paxos.phase-1-quorum", "Wait for a majority of promises", 1),
    safety_rule("multi-paxos.phase-2-quorum", "Wait for a majority to accept", 1),
    safety_rule(
        "multi-paxos.votes-of-this-ballot",
        "Count only acceptances of the current ballot",
        1,
    )
    .nodes(5),
    safety_rule("multi-paxos.fresh-ballot", "Never reuse a ballot", 0)
        .set(&[("disk", "10ms"), ("parallel-disk", "on")])
        .needs(&[Need::SLOW_DISK, Need::PARALLEL_DISK]),
    safety_rule(
        "multi-paxos.commit-same-ballot",
        "Learn from a Commit only if the ballots match",
        2,
    ),
    safety_rule("multi-paxos.contiguous", "Execute slots in order", 1),
    safety_rule("multi-paxos.persist-promise", "Persist the promise", 0),
    safety_rule("multi-paxos.persist-accept", "Persist accepted values", 0),
    safety_rule("multi-paxos.sync-before-reply", "Wait for fsync before replying", 0)
        .set(&[("disk", "10ms")])
        .needs(&[Need::SLOW_DISK]),
    safety_rule("multi-paxos.sessions", "Execute a retried command only once", 1),
    other_rule("multi-paxos.fill-gaps", msg!("Fill gaps with no-ops")),
    other_rule("multi-paxos.send-again", msg!("Resend values that a follower lacks")),
];
