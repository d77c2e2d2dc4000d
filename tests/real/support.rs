//! The files of `tests/support/` that these tests use, some of them only in part.

#[path = "../support/histories.rs"]
pub mod histories;
#[allow(dead_code)]
#[path = "../support/single_node.rs"]
pub mod single_node;
#[path = "../support/stateright_paxos.rs"]
pub mod stateright_paxos;
#[allow(dead_code)]
#[path = "../support/sweep.rs"]
pub mod sweep;
