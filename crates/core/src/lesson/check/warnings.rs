//! The warnings about a lesson's statements and conditions, with their lines in the file.

use super::super::compile::exercise::ExerciseLines;
use super::super::compile::{BlockLines, Source};
use super::super::player::numbered;
use super::super::{Block, has_cluster};
use crate::lesson::exercise::Exercise;
use crate::scenario::condition::Condition;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::parse::parse;
use crate::scenario::phrase::MULTI_RAFT;
use crate::scenario::statement::Statement;
use crate::scenario::unquoted;
use crate::session::Session;
use crate::session::lint::inputs::Inputs;
use crate::session::lint::{Linter, Review, in_order};
use crate::session::opening::setup;
use crate::session::reporting::runner::play;
use crate::session::running::multi_raft::MultiRaftSession;
use crate::session::running::simulation::Simulation;
use crate::tools::experiment::Experiment;

/// The warnings about a lesson, in the order of its lines.
pub fn warnings(source: &Source) -> Vec<Diagnostic> {
    let mut inputs = Inputs::default();
    let blocks = || source.lesson.parts.iter().flat_map(|part| &part.blocks);
    blocks().filter_map(script).flat_map(numbered).for_each(|(_, it)| inputs.add(&it));
    let (mut found, mut cluster) = (Vec::new(), None);
    for (part, lines) in source.lesson.parts.iter().zip(&source.lines) {
        if let Some((exercise, lines)) = part.exercise().zip(lines.exercise.as_ref()) {
            found.extend(of_exercise(exercise, lines));
            continue;
        }
        for (block, lines) in part.blocks.iter().zip(&lines.blocks) {
            match block {
                Block::Scenario(text) if has_cluster(text) => cluster = Cluster::open(text),
                Block::Experiment(text) => {
                    let warnings = Experiment::open(text).map(|it| it.warnings(text));
                    found.extend(below(lines.statements, warnings.unwrap_or_default()));
                }
                _ => {}
            }
            found.extend(cluster.iter_mut().flat_map(|it| it.examine(block, *lines, &inputs)));
        }
    }
    in_order(found.into_iter())
}

/// The statements of a block, as text.
fn script(block: &Block) -> Option<&str> {
    match block {
        Block::Scenario(text) => Some(text),
        Block::Predict(predict) => Some(&predict.until),
        Block::Do(goal) => Some(&goal.solution),
        _ => None,
    }
}

/// Moves warnings about a block to its place in the file.
fn below(line: u32, warnings: Vec<Diagnostic>) -> impl Iterator<Item = Diagnostic> {
    warnings.into_iter().map(move |it| Diagnostic { line: line + it.line, ..it })
}

/// The cluster that a part has set up.
struct Cluster {
    simulation: Box<dyn Simulation>,
    system: &'static str,
    /// The statements that have not been performed yet, with their lines in the file. Only a check with `all` needs the run.
    pending: Vec<(u32, Statement)>,
    /// The number of setup statements that are still to be skipped.
    set_up: usize,
    /// The warning about the starting state, until it has been reported.
    start_warning: Option<Diagnostic>,
}

impl Cluster {
    fn open(text: &str) -> Option<Cluster> {
        let scenario = parse(text).ok()?;
        let system;
        let mut start_warning = None;
        let simulation: Box<dyn Simulation> = if scenario.is_multi_raft() {
            system = MULTI_RAFT;
            Box::new(MultiRaftSession::open(&scenario, None).ok()?)
        } else {
            let session = Session::open(&scenario).ok()?;
            system = session.protocol();
            start_warning = session.start_warning();
            Box::new(session)
        };
        let set_up = scenario.statements().count() - setup::after_setup(&scenario).count();
        Some(Cluster { simulation, system, pending: Vec::new(), set_up, start_warning })
    }

    fn examine(&mut self, block: &Block, lines: BlockLines, inputs: &Inputs) -> Vec<Diagnostic> {
        let Some(text) = script(block) else { return Vec::new() };
        let facts = self.simulation.facts();
        let linter = Linter::new(facts, self.system, inputs);
        let mut found = unquoted::warnings(text, linter.has_service());
        found.extend(self.start_warning.take());
        found.extend(
            numbered(text).filter_map(|(line, it)| Some(linter.statement(&it)?.on_line(line))),
        );
        let mut found: Vec<_> = below(lines.statements, found).collect();

        // A reader may send any command, and a wrong answer may name a value that was never written.
        let conditions: Vec<&str> = match block {
            Block::Predict(predict) => predict.choices.iter().map(|it| &*it.holds).collect(),
            Block::Do(goal) => {
                goal.lost.iter().map(|way| &*way.condition).chain([&*goal.check]).collect()
            }
            _ => Vec::new(),
        };
        if !conditions.is_empty() {
            let inputs = inputs.clone().with_anything();
            let linter = Linter::new(facts, self.system, &inputs);
            let warnings =
                conditions.iter().filter_map(|it| linter.condition(&it.parse::<Condition>().ok()?));
            found.extend(warnings.map(|it| it.on_line(lines.begins)));
        }

        let moves = numbered(text).skip(std::mem::take(&mut self.set_up));
        self.pending.extend(moves.map(|(line, it)| (lines.statements + line, it)));
        if text.contains("all.") {
            let mut review = Review::default();
            for line in self.pending.drain(..) {
                // The check of the lesson reports a line that fails.
                let _ = self.simulation.perform_all(std::slice::from_ref(&line));
                review.observe_facts(line.0, &line.1, self.simulation.facts());
            }
            found.extend(review.vacuous());
        }
        found
    }
}

/// The warnings about the scenarios that an exercise itself holds, when they run on its solution.
fn of_exercise(exercise: &Exercise, lines: &ExerciseLines) -> Vec<Diagnostic> {
    let tests = lines.tests.iter().map(|fence| (Some(fence.line), &fence.text));
    let runs = tests.chain([(lines.failing, &exercise.failing), (lines.run, &exercise.run)]);
    let warnings = runs.filter_map(|(line, text)| {
        let line = line?;
        Some(below(
            line,
            play(&format!("{text}\ncode\n{}", exercise.solution), None, None).warnings,
        ))
    });
    warnings.flatten().collect()
}
