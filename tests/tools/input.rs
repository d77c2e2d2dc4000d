//! Input as people type and save it: it means what they meant, or it is an error that names the cause. It never passes silently.

mod board;
mod commands;
mod conditions;
mod explore;
mod folders;
mod given;
mod lies;
mod limits;
mod rejections;
mod requests;
mod serve;
mod spellings;
mod streams;
mod typed;
mod warnings;
mod words;

use quorarium_core::session::reporting::runner::run_scenario;

/// Files as people saved them. `X.clean.scenario` is the clean twin of `X.scenario`.
const CASES: &str = "tests/data/input";

/// The warnings about a scenario that has to pass, one on each line.
fn warnings_of(text: &str) -> String {
    let outcome = run_scenario(text, "f", false);
    assert_eq!(outcome.complaint, "", "{text}");
    outcome.warnings.iter().map(|it| format!("{}: {}\n", it.line, it.message)).collect()
}

/// The error of a scenario that is rejected.
fn error_of(text: &str) -> String {
    let outcome = run_scenario(text, "f", false);
    assert_eq!(outcome.code, 2, "{text}");
    outcome.complaint
}

/// Checks that each scenario ends with this exit code, and that its error contains this text.
fn all_end_with(code: u8, cases: &[(impl AsRef<str>, &str)]) {
    for (text, says) in cases {
        let (text, outcome) = (text.as_ref(), run_scenario(text.as_ref(), "f", false));
        assert!(outcome.code == code && outcome.complaint.contains(says), "{text}\n{outcome:?}");
    }
}
