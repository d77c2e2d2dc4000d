//! The chunk `scenarios`, which holds what a new lab does not need: the parser, conditions, the checks of `given` lines, the
//! marks of consequences, the titles of rules, and the stage of a membership change.

use crate::protocols::{self, Missing};
use crate::render::stage;
use crate::scenario::evaluate;
use crate::session::{reader, rule_titles};

/// Downloads the chunk, unless it is here. A failed download can be retried.
pub async fn fetch_scenarios() -> Result<(), Missing> {
    if has_scenarios() { Ok(()) } else { scenarios().await }
}

pub fn has_scenarios() -> bool {
    reader::READER.get().is_some()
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
    protocols::provide_deferred();
    evaluate::provide_deferred();
    stage::provide_deferred();
    reader::provide_deferred();
    rule_titles::provide_deferred();
    Ok(())
}
