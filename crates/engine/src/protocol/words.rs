//! A protocol's own wording of sentences and labels that every lab has.

use crate::translation::msg;

/// English texts, which are translated when they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Words {
    /// Where a client sends a request if the user names no node.
    pub default_server: &'static str,
    /// The sentence that excuses a stale read, if only some reads may be stale.
    pub stale_reads: Option<&'static str>,
    /// The sentence that says what has been corrected since links to the protocol were first made.
    pub corrections: Option<&'static str>,
}

impl Words {
    /// The words of a protocol with a leader and elections.
    pub const USUAL: Words =
        Words { default_server: msg!("the leader"), stale_reads: None, corrections: None };
}
