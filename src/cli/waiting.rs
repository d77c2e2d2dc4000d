//! Adds what the cluster is waiting for to a failed `expect` or `run until`.
//!
//! The runner does not add it, because every page that runs a scenario would then download the code.

use super::Failure;
use super::input::{Input, quote_with_reason};
use quorarium_core::scenario::diagnostic::{Cause, Diagnostic};
use quorarium_core::session::reporting::runner::Played;
use quorarium_core::tools::compare::failed_column;

/// The reason for a scenario's failure. The runner stops at the line that fails, so its session is still there.
pub fn of_scenario(played: &Played) -> Option<String> {
    false_condition(&played.errors)?;
    played.session.as_ref()?.reason_for_waiting()
}

/// The reason for the failure of a comparison's column.
pub fn of_comparison(input: &Input, errors: &[Diagnostic]) -> Option<String> {
    failed_column(&input.text, false_condition(errors)?.line)?.reason_for_waiting()
}

fn false_condition(errors: &[Diagnostic]) -> Option<&Diagnostic> {
    errors.first().filter(|error| error.cause == Some(Cause::FalseCondition))
}

/// Like [`Input::failure`], with the reason below the line that failed.
pub fn failure(input: &Input, code: u8, errors: &[Diagnostic], reason: Option<&str>) -> Failure {
    match (errors, reason) {
        ([error], Some(reason)) => {
            Failure { code, message: quote_with_reason(&input.name, &input.text, error, reason) }
        }
        _ => input.failure(code, errors),
    }
}
