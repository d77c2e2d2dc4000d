//! `quorarium compare`: a comparison as text.

use super::Failure;
use super::input::{Input, Limits};
use quorarium::compare::{Comparison, report};
use std::path::Path;

pub fn report(file: &Path, limits: Limits) -> Result<String, Failure> {
    let input = Input::scenario(file, limits)?;
    let comparison = Comparison::open(&input.text).map_err(|errors| input.failure(2, &errors))?;
    Ok(report::text(&comparison))
}
