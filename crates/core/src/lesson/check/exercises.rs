//! Proves that the starter of an exercise fails its tests, and that the solution passes them. All code runs in QuickJS.

use super::super::compile::exercise::{CodeOrigin, ExerciseLines, Fence};
use crate::catalog::own_node::NodeCode;
use crate::lesson::exercise::Exercise;
use crate::scenario::diagnostic::Diagnostic;
use crate::tools::exercise::failed::Failed;
use crate::tools::exercise::plan::Plan;
use crate::tools::exercise::report::{Report, Verdict};
use crate::tools::exercise::script::{Ending, play, with_setup};
use crate::tools::exercise::tester::Tester;
use quorarium_engine::protocol::code::Fault;

/// The reports so far. A search takes seconds, and many exercises have the same solution and the same tests.
#[derive(Default)]
pub struct Tested(Vec<(String, Plan, Report)>);

impl Tested {
    /// The number of test runs whose reports are remembered.
    pub fn runs(&self) -> usize {
        self.0.len()
    }

    fn report(&mut self, code: &NodeCode, plan: &Plan) -> Result<Report, Fault> {
        let source = code.source().unwrap_or_default();
        if let Some((.., report)) = self.0.iter().find(|it| it.0 == source && it.1 == *plan) {
            return Ok(report.clone());
        }
        let report = Tester::new(plan, code, &[], 1)?.finish();
        if code.unrepeatable().is_none() {
            self.0.push((source.to_string(), plan.clone(), report.clone()));
        }
        Ok(report)
    }

    /// The first error of the starter, and the first error of the solution.
    pub(super) fn check(&mut self, exercise: &Exercise, lines: &ExerciseLines) -> Vec<Diagnostic> {
        let outcomes = [self.check_starter(exercise, lines), self.check_solution(exercise, lines)];
        outcomes.into_iter().filter_map(Result::err).collect()
    }

    fn check_starter(
        &mut self,
        exercise: &Exercise,
        lines: &ExerciseLines,
    ) -> Result<(), Diagnostic> {
        let code = compile(&exercise.starter, &lines.starter)?;
        let wrong = |message| Err(Diagnostic::of_line(lines.starter.line(), message));
        match self.report(&code, &exercise.plan) {
            Ok(report) if report.failure().is_some() => {}
            Ok(report) if report.has_passed() => {
                return wrong("the starter passes every test, so there is nothing to solve: add a test that it fails".into());
            }
            Ok(report) => return wrong(format!("the starter {}", outcome(&report))),
            // The task may be to turn the previous part's code into another protocol.
            Err(_) if exercise.continues => {}
            Err(fault) => return Err(lines.starter.error(&fault)),
        }
        let Some(line) = lines.failing else { return Ok(()) };
        match ending(&exercise.failing, line, &code)? {
            Ending::Violated(_) | Ending::Unmet(_) => Ok(()),
            Ending::Passed => Err(Diagnostic::of_line(
                line,
                "the starter does not fail in this run: the run must violate an invariant or an `expect` line",
            )),
            Ending::Impossible(failed) => {
                Err(stopped("the starter cannot play this line", &failed, line))
            }
        }
    }

    fn check_solution(
        &mut self,
        exercise: &Exercise,
        lines: &ExerciseLines,
    ) -> Result<(), Diagnostic> {
        let code = compile(&exercise.solution, &lines.solution)?;
        let search = &exercise.plan.search;
        code.protocol(&search.protocol).map_err(|fault| lines.solution.error(&fault))?;
        // The lesson's own tests are played first, because their errors have a line in the lesson.
        for Fence { line, text } in &lines.tests {
            let above = line.saturating_sub(search.setup.len() as u32);
            let at_least = |error: Diagnostic| Diagnostic { line: error.line.max(*line), ..error };
            match ending(&with_setup(text, &search.setup), above, &code).map_err(at_least)? {
                Ending::Passed => {}
                Ending::Violated(failed) => return Err(violated(&failed, *line)),
                Ending::Unmet(failed) | Ending::Impossible(failed) => {
                    return Err(at_least(stopped("the solution fails here", &failed, above)));
                }
            }
        }
        if let Some(line) = lines.failing {
            match ending(&exercise.failing, line, &code)? {
                // Correct code may never send a message that the run delivers.
                Ending::Passed | Ending::Impossible(_) => {}
                Ending::Violated(failed) => return Err(violated(&failed, line)),
                Ending::Unmet(failed) => {
                    return Err(stopped("the solution fails here too", &failed, line));
                }
            }
        }
        if let Some(line) = lines.run {
            match ending(&exercise.run, line, &code)? {
                // A run may show the limits of the solution, such as a fault that it does not tolerate.
                Ending::Passed | Ending::Violated(_) => {}
                Ending::Unmet(failed) | Ending::Impossible(failed) => {
                    return Err(stopped("the solution fails here", &failed, line));
                }
            }
        }
        match self.report(&code, &exercise.plan).map_err(|fault| lines.solution.error(&fault))? {
            report if report.has_passed() => Ok(()),
            report => Err(Diagnostic::of_line(
                lines.solution.line(),
                format!("the solution {}", outcome(&report)),
            )),
        }
    }
}

fn compile(source: &str, origin: &CodeOrigin) -> Result<NodeCode, Diagnostic> {
    NodeCode::compile(source).map_err(|fault| origin.error(&fault))
}

/// Plays a scenario whose text is below a line of the lesson.
fn ending(text: &str, line: u32, code: &NodeCode) -> Result<Ending, Diagnostic> {
    let played = play(text, code).map_err(|error| {
        let line = line + error.line;
        error.in_lesson(line)
    })?;
    Ok(played.ending)
}

/// An error on the line at which a scenario stopped, which is the last line of the failure's own scenario.
fn stopped(what: &str, failed: &Failed, above: u32) -> Diagnostic {
    let line = above + failed.scenario.lines().count() as u32;
    Diagnostic::of_line(line, format!("{what}: {}", failed.sentence))
}

fn violated(Failed { property, sentence, .. }: &Failed, line: u32) -> Diagnostic {
    Diagnostic::of_line(line, format!("the solution violates {property} in this run: {sentence}"))
}

/// Why code has not passed, as the rest of a sentence about that code.
pub fn outcome(report: &Report) -> String {
    let reason = report.layers.iter().find_map(|layer| match &layer.verdict {
        Verdict::Failed(failed) => Some(format!(
            "failed {} ({}): {}",
            layer.layer.name(),
            failed.property,
            failed.explanation()
        )),
        Verdict::Unfinished(why) => Some(format!("did not finish {}: {why}", layer.layer.name())),
        _ => None,
    });
    reason.unwrap_or_else(|| "did not finish its tests".to_string())
}
