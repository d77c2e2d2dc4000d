//! Tests of nodes that learners write.

mod answers;
mod quickjs;
mod recordings;
mod scenarios;
mod search;
mod viewstamped;
