//! Stances: our choices where the sources of a protocol differ or are silent; the page shows them beside the protocol.

/// One such choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stance {
    /// The question of somebody who knows the protocol.
    pub asks: &'static str,
    /// Our choice, and what the sources say.
    pub says: &'static str,
    /// The section of the source.
    pub section: &'static str,
}
