//! `quorarium compare`: a comparison as text.

use super::input::{Input, Limits};
use super::strict::Strict;
use super::{Failure, waiting};
use quorarium_core::tools::compare::{Comparison, report};
use std::path::Path;

pub fn report(file: &Path, limits: Limits, strict: Strict) -> Result<String, Failure> {
    Ok(report::text(&open(&Input::scenario(file, limits)?, strict)?))
}

/// Runs a comparison, and prints its warnings.
pub fn open(input: &Input, strict: Strict) -> Result<Comparison, Failure> {
    let comparison = Comparison::open(&input.text).map_err(|errors| {
        let reason = waiting::of_comparison(input, &errors);
        waiting::failure(input, 2, &errors, reason.as_deref())
    })?;
    strict.report(input, &comparison.warnings(&input.text)).map(|()| comparison)
}
