//! Exercises in which a learner writes a node, and the tests that judge the learner's code.

pub mod failed;
pub mod search;
