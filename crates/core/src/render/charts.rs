//! Pictures of something other than one cluster: clients' histories, diagrams and Multi-Raft.

#[doc(hidden)]
pub mod client_history;
#[doc(hidden)]
pub mod diagram;
pub mod fleet;
pub mod undecided;
