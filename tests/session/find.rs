//! Find a bug: the breadth-first search, the counterexamples and the adversary.
//!
//! Slow tests are ignored here, and run by `cargo xtask test --only find`.

mod adversary;
mod asking;
mod by_hand;
mod commit_states;
mod counts;
mod exams;
mod proofs;
mod reductions;
mod searches;
mod stills;

use quorarium_engine::model_checker::{End, Limits, Search};

/// Searches to the end.
fn finish(search: &mut Search) -> End {
    search
        .advance(
            usize::MAX,
            &Limits { depth: usize::MAX, situations: usize::MAX, bytes: usize::MAX },
        )
        .unwrap()
}
