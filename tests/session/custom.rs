//! Tests of nodes that learners write.

mod quickjs;
mod scenarios;
