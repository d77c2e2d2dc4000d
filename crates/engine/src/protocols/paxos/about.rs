//! What the other pages and the searches say about Basic Paxos.

use crate::protocol::about::{About, Need, OptionTopic, RuleRow, Words, other_rule, safety_rule};
use crate::translation::msg;

pub(super) const ABOUT: About = About {
    keywords: "Paxos made simple",
    rules: RULES,
    invariant_titles: &[
        ("Learned Is Chosen", "Learner Safety"),
        ("Promise Monotonic", "Promise Monotonicity"),
        ("One Value a Ballot", "One Value per Proposal"),
        ("Votes Safe", "Acceptor Safety"),
        ("Honest Promise", "Promise Accuracy"),
    ],
    violations: &[
        ("Validity", "The chosen value was never proposed"),
        ("Learned Is Chosen", "A node learns a value that was not chosen"),
        ("Promise Monotonic", "An acceptor breaks its promise"),
        ("One Value a Ballot", "One proposal number is used for two values"),
        ("P2c", "A proposal could override a chosen value"),
    ],
    own_violations: &[("Agreement", "Two different values are chosen")],
    options: &[
        ("nack", msg!("Send Nacks"), OptionTopic::Other),
        ("retry", msg!("Retry timeout"), OptionTopic::Timers),
        ("backoff", msg!("Randomized backoff"), OptionTopic::Timers),
    ],
    sources: &[
        ("PMS", "Paxos Made Simple"),
        ("Paxos.tla", "TLA+ specification of Paxos"),
        ("Voting.tla", "TLA+ specification of Paxos"),
    ],
    words: WORDS,
    ..About::NOTHING
};

const WORDS: Words = Words {
    aliases: &["basic-paxos", "single-decree-paxos", "synod"],
    members: &["proposer", "acceptor", "learner"],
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
    hints: &[("prepare", "write `propose P1 value_X`")],
    ..Words::MAJORITY
};

const RULES: &[RuleRow] = &[
    safety_rule("paxos.adopt-reported", "Adopt a reported value", 2),
    safety_rule("paxos.report-accepted", "Report the accepted proposal in a Promise", 0),
    safety_rule("paxos.highest-numbered", "Adopt the highest-numbered proposal's value", 2),
    safety_rule("paxos.refuse-prepare", "Reject a Prepare below the promised number", 0),
    safety_rule("paxos.refuse-accept", "Reject an Accept below the promised number", 0),
    safety_rule("paxos.raise-on-accept", "Accepting a proposal also counts as a promise", 2),
    safety_rule("paxos.majority-of-promises", "Wait for a majority of promises", 1),
    safety_rule("paxos.majority-of-accepts", "Wait for a majority to accept", 1),
    safety_rule("paxos.distinct-promises", "Count each acceptor only once", 0),
    safety_rule("paxos.promises-of-this-number", "Count only promises for the current proposal", 2),
    safety_rule("paxos.count-one-number", "Count acceptances separately for each proposal", 0),
    safety_rule("paxos.own-numbers", "Give each proposer its own proposal numbers", 0),
    safety_rule("paxos.fresh-number", "Never reuse a proposal number", 0),
    safety_rule("paxos.a-value-to-propose", "Start a proposal only with a value to propose", 2),
    safety_rule("paxos.persist-number", "Persist the last proposal number used", 1),
    safety_rule("paxos.persist-promise", "Persist the promise", 0),
    safety_rule("paxos.persist-accepted", "Persist the accepted proposal", 0),
    safety_rule("paxos.sync-before-reply", "Wait for fsync before replying", 0)
        .set(&[("disk", "10ms")])
        .needs(&[Need::SLOW_DISK]),
    other_rule("paxos.accept-promised", msg!("Accept the proposal that was promised")),
];
