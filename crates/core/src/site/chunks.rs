//! The chunk `scenarios`, which holds what a new lab does not need: the parser, conditions and the
//! checks of `given` lines.
//!
//! The main program reaches them through `Deferred` values. A lab's first buttons work without this chunk
//! (`web/lab/state/first_clicks.rs`), and any other statement waits for it.

use crate::scenario::evaluate;
use crate::session::typed_line;
use quorarium_engine::protocol::deferred::Deferred;
use quorarium_engine::protocols::{self, Missing};

/// It is provided once the chunk itself has arrived, and not by [`include_parser`].
static WHOLE_CHUNK: Deferred<()> = Deferred::new(());

/// Downloads the chunk, unless it is here. A failed download can be retried.
pub async fn fetch_scenarios() -> Result<(), Missing> {
    if has_scenarios() { Ok(()) } else { scenarios().await }
}

pub fn has_scenarios() -> bool {
    WHOLE_CHUNK.get().is_some()
}

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(scenarios, fallible)]
fn scenarios() -> Result<(), Missing> {
    provide()
}

#[cfg(not(feature = "split"))]
async fn scenarios() -> Result<(), Missing> {
    provide()
}

fn provide() -> Result<(), Missing> {
    include_parser();
    WHOLE_CHUNK.provide(());
    Ok(())
}

/// Makes the code that runs a scenario part of the caller's own download. Write a node needs no more of the chunk than that.
pub fn include_parser() {
    protocols::provide_deferred();
    evaluate::provide_deferred();
    typed_line::provide_deferred();
}
