//! Reports what a review has found: a misleading line is an error, and so is a warning if the user asks for that.

use super::Failure;
use super::input::{Input, quote};
use super::output::warn;
use quorarium_core::scenario::diagnostic::Diagnostic;
use quorarium_engine::wording::plural;

/// The flag of every command that reads scenarios.
#[derive(clap::Args, Clone, Copy, Default)]
pub struct Strict {
    /// Treat warnings as errors, such as one about a rule that is off but unused.
    #[arg(long)]
    strict: bool,
}

impl Strict {
    /// Prints the warnings about a text. A misleading line makes the text invalid, and with `--strict` so does any warning.
    pub fn report(self, input: &Input, found: &[Diagnostic]) -> Result<(), Failure> {
        let (misleading, warnings): (Vec<_>, Vec<_>) =
            found.iter().cloned().partition(Diagnostic::is_misleading);
        warnings.iter().for_each(|it| warn(quote(&input.name, &input.text, &labeled(it))));
        if !misleading.is_empty() {
            return Err(input.failure(2, &misleading));
        }

        self.verdict(warnings.len())
            .map_err(|why| Failure::invalid(format!("{}: {why}", input.name)))
    }

    /// The error for this many warnings, if they count as errors.
    pub fn verdict(self, warnings: usize) -> Result<(), String> {
        match warnings {
            1.. if self.strict => Err(format!(
                "failed, because there {} {} and --strict is set",
                if warnings == 1 { "is" } else { "are" },
                plural(warnings, "warning")
            )),
            _ => Ok(()),
        }
    }

    /// Prints the warnings about a run, and returns its outcome, unless they make the text invalid.
    pub fn conclude<T>(
        self,
        input: &Input,
        warnings: &[Diagnostic],
        outcome: Result<T, Failure>,
    ) -> Result<T, Failure> {
        match (self.report(input, warnings), outcome) {
            (Ok(()), outcome) => outcome,
            (Err(strict), Ok(_)) => Err(strict),
            (Err(strict), Err(failure)) => {
                Err(Failure::invalid(strict.message + "\n" + &failure.message))
            }
        }
    }
}

/// A warning whose message says that it is one.
pub fn labeled(warning: &Diagnostic) -> Diagnostic {
    Diagnostic { message: format!("warning: {}", warning.message), ..warning.clone() }
}
