//! Pictures of something other than one cluster: clients' histories, diagrams and Multi-Raft.

pub mod client_history;
pub mod diagram;
pub mod multi_raft;
pub mod undecided;
