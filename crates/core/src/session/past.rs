//! What a run's past shows: its stops, its leaders, its clients' calls and what they cost.

pub mod bookmark;
pub mod causal_past;
pub mod client_history;
pub mod command_outcome;
pub mod cost;
pub(super) mod departure;
pub mod leadership;
pub(crate) mod transitions;
