//! Tests of nodes that learners write.

mod answers;
mod quickjs;
mod scenarios;
mod search;
mod viewstamped;
