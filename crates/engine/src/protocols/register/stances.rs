//! The stances, for somebody who expects consensus.

use crate::protocol::stance::Stance;

/// The stances, in the order in which they are shown.
pub const STANCES: &[Stance] = &[Stance {
    asks: "Is this consensus?",
    says: "No. A node never waits for a majority. When two writes conflict, the write with the higher timestamp wins. The write with the lower timestamp is lost, even though its client received an acknowledgment. The register is here for comparison with the consensus protocols.",
    section: "Our own rule, after Thomas 1979",
}];
