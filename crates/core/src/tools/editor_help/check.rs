//! Finds every error in a text, although the code that opens a text stops at the first one.

use crate::scenario::diagnostic::{Diagnostic, ErrorKind};
use crate::scenario::parse::{first_word, parse};
use crate::scenario::section;
use crate::session::lint::open_reviewed;
use crate::session::opening::trust;
use crate::text::normalize;
use crate::tools::experiment::Experiment;
use quorarium_engine::translation::tr;
use std::cell::Cell;

/// Returns all the errors of a text, in the order of their lines.
pub type Check = fn(&str) -> Vec<Diagnostic>;

/// How often a text is opened again without its bad lines.
const ROUNDS_MAX: usize = 20;

/// A check runs after every pause in typing, so it stops after this many steps.
const STEPS_MAX: u64 = 30_000;

/// The other lines depend on these statements, so nothing more can be checked if one of them is wrong.
const ESSENTIAL: [&str; 4] = ["cluster", "compare", "vary", "measure"];

/// True if the problem keeps a text from running. An expectation that does not hold is only a warning, because breaking one is
/// often the point of an edit. A misleading line runs too, because a saved draft has to play.
pub fn is_error(problem: &Diagnostic) -> bool {
    !matches!(problem.kind, ErrorKind::Unmet | ErrorKind::Misleading | ErrorKind::Warning)
}

/// The [`Check`] for a scenario of the lab. It runs the scenario, so it also finds unknown nodes and impossible actions.
/// The lab runs the text after every pause in typing, so a run that would freeze the page is an error too.
/// If the reader has not agreed to run the scenario's code, only the syntax of its statements is checked.
pub fn scenario(text: &str) -> Vec<Diagnostic> {
    if trust::withheld(text).is_some() {
        return all_errors(text, |_| Vec::new());
    }
    let (is_spent, warnings) = (Cell::new(false), Cell::new(Vec::new()));
    let problems = all_errors(text, |text| {
        let mut opened = match (!is_spent.get()).then(|| open_reviewed(text, STEPS_MAX)) {
            Some(Ok(opened)) => opened,
            Some(Err(error)) => return vec![error],
            None => return Vec::new(),
        };
        is_spent.set(opened.is_truncated);
        if let Some(last) = opened.problems.last_mut().filter(|_| opened.is_truncated) {
            let message = tr!(
                "this run is too long to replay while you type: shorten it, or open it as a file"
            );
            last.message = message.to_string();
        }
        warnings.set(opened.warnings);
        opened.problems
    });
    with_warnings(problems, || warnings.take())
}

/// The notice about the first misleading line among these problems. It is empty if there is none.
pub fn notice(problems: &[Diagnostic]) -> String {
    problems.iter().find(|it| it.is_misleading()).map(Diagnostic::sentence).unwrap_or_default()
}

/// Adds the warnings to the problems of a text, unless it has errors. A line with an error is left out of the run, which
/// could cause false warnings.
pub fn with_warnings(
    mut problems: Vec<Diagnostic>,
    warnings: impl FnOnce() -> Vec<Diagnostic>,
) -> Vec<Diagnostic> {
    if !problems.iter().any(is_error) {
        for warning in warnings() {
            problems.insert(problems.partition_point(|it| it.line <= warning.line), warning);
        }
    }
    problems
}

/// The [`Check`] for an experiment.
pub fn experiment(text: &str) -> Vec<Diagnostic> {
    let problems = all_errors(text, |text| match Experiment::open(text) {
        Ok(experiment) => experiment.invalid_actions(STEPS_MAX),
        Err(error) => vec![error],
    });
    with_warnings(problems, || {
        Experiment::open(text).map(|it| it.warnings(text)).unwrap_or_default()
    })
}

/// Collects the errors that `open` reports, and opens the text again without the bad lines until no more errors appear.
pub fn all_errors(text: &str, open: impl Fn(&str) -> Vec<Diagnostic>) -> Vec<Diagnostic> {
    let text = normalize(text);
    let (statements, section) = section::split(&text);
    let mut lines: Vec<&str> = statements.lines().collect();
    let mut found: Vec<Diagnostic> = Vec::new();
    for round in 0..ROUNDS_MAX {
        let rest = lines.iter().fold(String::new(), |text, line| text + line + "\n") + section;
        let problems = parse(&rest).err().unwrap_or_else(|| open(&rest));
        let mut can_continue = problems.iter().any(is_error);
        for problem in problems {
            // An error about the whole text, such as a missing cluster, points at no word of the first line.
            let is_general = problem.line <= 1 && problem.column <= 1;
            let line = (problem.line as usize).checked_sub(1).and_then(|at| lines.get_mut(at));
            can_continue &= line.is_some_and(|line| {
                let verb = first_word(std::mem::take(line)).0;
                !verb.is_empty() && !ESSENTIAL.contains(&verb.as_str())
            });
            // The run differs after a bad line, so an action or an expectation that fails there may well be right.
            let follows_error = found.iter().any(|it| is_error(it) && it.line <= problem.line);
            let is_consequence =
                (problem.kind != ErrorKind::Invalid && follows_error) || (round > 0 && is_general);
            found.extend((!is_consequence).then_some(problem));
        }
        if !can_continue {
            break;
        }
    }
    found.sort_by_key(|problem| (problem.line, problem.column));
    found
}

/// The text without the lines that have syntax errors.
pub fn without_bad_lines(text: &str) -> String {
    let errors = parse(text).err().unwrap_or_default();
    let text = normalize(text);
    let is_good = |number: u32| errors.iter().all(|error| error.line != number);
    let lines = (1..).zip(text.lines()).map(|(at, line)| if is_good(at) { line } else { "" });
    lines.collect::<Vec<_>>().join("\n")
}
