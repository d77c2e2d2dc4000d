//! The protocol's own options. The paper names no numbers; the defaults are well above a round trip of the usual
//! network.

use crate::protocol::options::{MIN_TIMER, OptionKind, OptionSpec};

/// An answer to a request that is refused (PMS §2.2, end).
pub static NACKS: OptionSpec = OptionSpec {
    name: "nack",
    kind: OptionKind::Switch,
    default: "on",
    description: "Whether an acceptor replies with a Nack when it rejects a request. If this option is off, the proposer gets no reply and waits until it times out.",
};
/// The time that a proposer waits for a majority.
pub static RETRY_AFTER: OptionSpec = OptionSpec {
    name: "retry",
    kind: OptionKind::Length { least: MIN_TIMER },
    default: "20ms",
    description: "How long a proposer waits for replies from a majority before it retries with a higher proposal number.",
};
/// Randomized backoff is our own remedy for the dueling proposers of PMS §2.4, which elects a single proposer instead.
pub static BACKOFF: OptionSpec = OptionSpec {
    name: "backoff",
    kind: OptionKind::Switch,
    default: "on",
    description: "Whether retry delays are randomized and grow with each failure. If this option is off, a proposer retries immediately after a rejection, so two proposers can duel forever.",
};

/// All options, in the order in which they are shown.
pub static OPTIONS: &[&OptionSpec] = &[&NACKS, &RETRY_AFTER, &BACKOFF];
