//! `quorarium run` and `quorarium check` for a file that holds a typed history.

use super::Failure;
use super::input::Input;
use super::output::{say, write};
use super::strict::Strict;
use quorarium_core::session::lint::Warning;
use quorarium_core::tools::can_this_happen::history::{self, Answer};
use serde::Serialize;

/// Like a scenario, a history ends its output with an object that is marked as final.
#[derive(Serialize)]
struct Final<'a> {
    r#final: bool,
    history: &'a Answer,
    warnings: Vec<Warning>,
}

/// Prints the answer. A violation is an answer too, so it fails only if an `expect` line says otherwise.
pub fn judge(input: &Input, wants_json: bool, strict: Strict) -> Result<u8, Failure> {
    let answer = history::check(&input.text).map_err(|error| input.failed_run(error))?;
    // A doubt about the layout belongs above the verdict that depends on it.
    strict.report(input, &answer.warnings)?;

    if wants_json {
        let warnings = answer.warnings.iter().map(Warning::from).collect();
        say(serde_json::to_string(&Final { r#final: true, history: &answer, warnings })
            .unwrap_or_default());
    } else {
        write(format!("{}: {answer}", input.name));
    }

    match answer.unmet() {
        Some(error) => Err(input.failed_run(error)),
        None if answer.linearizable.is_none() => Ok(3),
        None => Ok(0),
    }
}
