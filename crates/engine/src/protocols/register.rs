//! The smallest protocol: a last-write-wins register that every node may write, with no quorums.
//!
//! It is not a consensus protocol. A node gives a write a timestamp made of a counter and its own ID, stores the write and
//! sends it to the others. A node that receives a write keeps the one with the higher timestamp. If a link is cut, two
//! nodes can return different values, which is the problem that the other protocols solve.
//!
//! It is also the example for adding a protocol, because it has a short version of every file that a protocol needs. Read
//! [`rules`] and [`node`] side by side: each step of the node cites the rule that it applies, with the facts that the
//! rule's sentences name in braces. A sentence says only what the node knows.
//!
//! | in the text | here |
//! |---|---|
//! | timestamp, ordered, never shared | [`message::Stamp`] |
//! | write | [`message::Write`] |
//! | last write wins | [`rules::NEWEST_WINS`] |
//!
//! The text is Thomas, "A majority consensus approach to concurrency control for multiple copy databases" (1979). Only
//! its rule for applying updates by timestamp is used; its majority vote is left out, on purpose.

mod about;
mod design_choices;
mod headlines;
mod inspect;
mod invariants;
mod message;
pub mod node;
mod profile;
mod questions;
mod rules;
mod theorems;

pub use node::Register;
