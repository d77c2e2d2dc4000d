//! Runs a node that a learner has written.

pub mod quickjs;
