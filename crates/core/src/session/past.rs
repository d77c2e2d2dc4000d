//! What a run's past shows: its stops, its leaders, its clients' calls and what they cost.

pub mod bookmark;
pub mod causal_past;
pub mod client_history;
pub(crate) mod command_outcome;
pub mod cost;
mod departure;
pub(crate) mod leadership;
pub(crate) mod transitions;
