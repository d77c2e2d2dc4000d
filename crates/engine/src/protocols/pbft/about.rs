//! What the other pages and the searches say about PBFT.

use crate::protocol::about::{About, Need, OptionTopic, RuleRow, Words, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "Byzantine fault tolerance, BFT, Tendermint, HotStuff",
    rules: RULES,
    invariant_titles: &[("SafetyInv", "Execution Safety"), ("CommittedInv", "Commit Safety")],
    violations: &[
        ("SafetyInv", "Honest replicas disagree on the order of requests"),
        ("CommittedInv", "A request commits, but too few have prepared it"),
        ("Prepare Uniqueness", "Two requests are prepared with one number"),
    ],
    own_violations: &[("Linearizability", "A client accepts a false result")],
    options: &[
        ("view-change-timeout", msg!("View-change timeout"), OptionTopic::Other),
        ("checkpoint-interval", msg!("Checkpoint interval"), OptionTopic::Other),
        ("status-interval", msg!("Status interval"), OptionTopic::Other),
    ],
    sources: &[
        ("PBFT", "Practical Byzantine Fault Tolerance"),
        ("pbft.tla", "TLA+ specification of PBFT"),
    ],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words {
    aliases: &["bft"],
    leader: &["primary"],
    nodes_per_fault: Some(3),
    hints: &[
        ("view-change", "write `crash primary`, `request x=1 to B` and `run 1s`"),
        ("lie", LIE),
        ("equivocate", LIE),
    ],
    ..Words::NONE
};

const LIE: &str = "write `byzantine primary`, and then `change` its messages";

const LIAR: Need = Need::action(msg!("if a replica lies"));
const ODD_SIZE: Need = Need::action(msg!("if the number of replicas is not 3f + 1"));

const RULES: &[RuleRow] = &[
    safety_rule("pbft.prepare-quorum", "Wait for enough Prepares", 1).nodes(4),
    safety_rule("pbft.commit-phase", "Commit before executing", 0).nodes(4),
    safety_rule("pbft.check-new-view", "Check the new primary's PrePrepares", 2)
        .nodes(4)
        .needs(&[LIAR]),
    safety_rule("pbft.one-pre-prepare", "Accept one PrePrepare per sequence number", 0)
        .nodes(4)
        .needs(&[LIAR]),
    safety_rule("pbft.matching-votes", "Count only matching votes", 2).nodes(4).needs(&[LIAR]),
    safety_rule("pbft.commit-quorum", "Wait for a quorum of Commits", 1).nodes(4),
    safety_rule("pbft.matching-replies", "Wait for f + 1 matching replies", 1).nodes(4),
    safety_rule("pbft.exactly-once", "Execute a request only once", 2).nodes(4).needs(&[LIAR]),
    safety_rule("pbft.report-prepared", "Report prepared requests in a ViewChange", 1).nodes(4),
    safety_rule("pbft.view-change-quorum", "Wait for a quorum of ViewChanges", 0).nodes(4),
    safety_rule("pbft.check-certificates", "Check the signatures of a certificate", 2)
        .nodes(4)
        .needs(&[LIAR]),
    safety_rule("pbft.highest-view", "Keep the request from the highest view", 0).nodes(4),
    safety_rule("pbft.quorum-size", "Grow the quorums with the cluster", 1)
        .nodes(5)
        .needs(&[ODD_SIZE]),
];
