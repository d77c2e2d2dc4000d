//! Resolves the words of statements and conditions to the nodes, messages and values of a run.

pub(crate) mod divergence;
mod excerpt;
pub(crate) mod facts;
pub(super) mod lie;
pub mod moves;
pub(crate) mod recovery;
pub(crate) mod resolve;
pub(crate) mod tell;
pub(super) mod typed_words;
