//! The smallest protocol: a register that every node may write, last write wins, and no quorum asks anybody.
//!
//! It is no consensus protocol. A node stamps a write with a counter and its own position, stores it and sends it to the
//! others; a node that receives a write stores the one with the greater stamp. Cut a link and two nodes answer
//! differently, each sure of itself: that is what the other protocols are for.
//!
//! It is also the example for adding a protocol, since it has every file that one needs and little in each. Read
//! [`rules`] and then [`node`], side by side: a step of the node cites the rule that it carries out, with the facts
//! that the rule's sentences name in braces. A sentence says only what the node knows.
//!
//! | in the text | here |
//! |---|---|
//! | timestamp, ordered, never shared | [`message::Stamp`] |
//! | write | [`message::Write`] |
//! | last write wins | [`rules::NEWEST_WINS`] |
//!
//! The text is Thomas, "A majority consensus approach to concurrency control for multiple copy databases" (1979). Only
//! its rule for applying updates by timestamp is used; its majority vote is left out, on purpose.

pub mod design_choices;
mod headlines;
pub mod inspect;
pub mod invariants;
pub mod message;
pub mod node;
pub mod rules;

pub use crate::deprecated::register::*;
pub use node::Register;
