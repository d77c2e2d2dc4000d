//! A learner's own node as a protocol: `cluster custom-raft` expects the names of Raft's Figure 2, and `cluster custom` expects
//! nothing. `docs/write.md` is the manual.
//!
//! Every input becomes a question in JSON, which [`NodeCode`] answers with the node's next state and its effects. The state is
//! kept here as text, so checkpoints, branches and the shrinker copy a learner's node as they copy one of ours.
//!
//! QuickJS, another process and a recording each answer such questions. Answers are remembered, because replays and the shrinker
//! repeat most questions. The harness keeps the start of a long log parsed and frozen between steps.
//!
//! QuickJS cannot interrupt a built-in function. The page therefore rewrites its wasm file to check the clock
//! (`bundles/quickjs/metering.js`), and `quorarium grade` tests each submission in its own process.
//!
//! Raft's invariants read a small view of a server, `ServerView`, and so check a learner's Raft too. The lab reaches this module only
//! through `catalog/custom.rs`, so a lab without code does not download it.

pub(crate) mod about;
mod answer;
mod checks;
mod code;
mod command;
mod conventions;
mod declaration;
mod disk;
mod extra_fields;
mod figure_2;
mod headlines;
mod json;
mod known_log;
mod message;
mod node;
mod protocol;
pub mod quickjs;
pub(crate) mod recording;
pub mod skeleton;
mod telling;
mod view;

pub use checks::RUNS_WITHOUT_ERROR;
pub use code::NodeCode;
pub use declaration::undeclared;
pub use extra_fields::{ExtraField, Holder, extra_fields};
pub use node::fault_of;
pub use telling::{Call, Ran};

/// The protocol for a Raft that uses the names of Figure 2.
pub const RAFT: &str = "custom-raft";

/// The protocol for any replicated log.
pub const ANY: &str = "custom";

/// The role of a server about which the messages of a trace say nothing.
pub(crate) const UNKNOWN_ROLE: &str = "unknown";
