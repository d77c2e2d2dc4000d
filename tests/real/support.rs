//! The files of `tests/support/` that these tests use.

#[path = "../support/full_run.rs"]
pub mod full_run;
#[path = "../support/histories.rs"]
pub mod histories;
// The comparison with TiKV needs only a part of it.
#[allow(dead_code)]
#[path = "../support/single_node.rs"]
pub mod single_node;
#[path = "../support/stateright_paxos.rs"]
pub mod stateright_paxos;
