//! Design choices that would surprise a reader who expects consensus.

use crate::protocol::design_choice::DesignChoice;

/// The design choices, in the order in which they are shown.
pub const DESIGN_CHOICES: &[DesignChoice] = &[DesignChoice {
    asks: "Is this consensus?",
    says: "No. A node never waits for a majority. When two writes conflict, the write with the higher timestamp wins. The write with the lower timestamp is lost, even though its client received an acknowledgment. The register is here for comparison with the consensus protocols.",
    section: "Our own rule, after Thomas 1979",
}];
