//! Our choices where the sources of a protocol differ or are silent. The page shows them next to the protocol.

/// A design choice, as a question and its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DesignChoice {
    /// The question that a reader who knows the protocol would ask.
    pub asks: &'static str,
    /// Our choice, and what the sources say.
    pub says: &'static str,
    /// The section of the source.
    pub section: &'static str,
}
