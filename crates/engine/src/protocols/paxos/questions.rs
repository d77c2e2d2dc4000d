//! What "Can this happen?" can ask about Basic Paxos, and the grid for its starting state.

use crate::protocol::questions::{Grid, Proposals, Questions};
use crate::translation::msg;

pub(super) const QUESTIONS: Questions = Questions {
    names: &["paxos", "multi", "basic"],
    proposals: Some(Proposals {
        own: "own",
        proposed: "value",
        accepted: "accepted",
        acceptors: "accepts",
        chosen: "chosen",
    }),
    one_value: Some("Stability"),
    grid: Some(Grid {
        list: None,
        values: &["promised", "accepted"],
        leading: 2,
        proposal: Some("accepted"),
        pair_sign: ':',
        has_head_row: false,
        advice: msg!(
            "Type each acceptor's promise, such as 12, and the proposal that it has accepted, such as 10:X."
        ),
        sample_line: "S1: promised=12",
        example: "1: promised=12 accepted=10:X\n2: promised=12 accepted=11:Y\n3: promised=11",
    }),
    invariant_variables: &[
        ("Agreement", &["learned", "chosen"]),
        ("Stability", &["chosen"]),
        ("Validity", &["chosen", "own"]),
        ("Promise Monotonic", &["promised", "accepted"]),
        ("One Value a Ballot", &["n", "value", "accepted"]),
        ("P2b", &["chosen", "value", "accepted"]),
    ],
    ..Questions::INVARIANTS_ONLY
};
