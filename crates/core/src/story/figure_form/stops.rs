//! A figure's run as a list of stops.

use crate::scenario::statement::{Line, Place, Scenario, Statement};
use quorarium_engine::sim::history::AnnotationKind;

#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Stop {
    /// The lines that lead to it.
    pub run: Vec<Line>,
    pub caption: String,
    /// The lines that belong to its caption, such as `about`.
    pub details: Vec<Line>,
    /// True if the run before it has changed since its caption was written.
    pub is_in_doubt: bool,
}

impl Stop {
    /// Its lines. Without a caption, its details would belong to the previous one.
    pub fn lines(&self) -> Vec<Line> {
        let mut lines = self.run.clone();
        if !self.caption.is_empty() {
            lines.push(line(Statement::Annotation(AnnotationKind::Note, self.caption.clone())));
            lines.extend(self.details.iter().cloned());
        }
        lines
    }
}

pub(super) fn line(statement: Statement) -> Line {
    Line { number: 0, statement: Some(statement), comment: None }
}

/// Takes the run out of a scenario, which keeps its setup. The last stop may have no caption. A scenario that a new stop could
/// falsify stays whole, and has no stops.
pub(super) fn take_from(scenario: &mut Scenario) -> Vec<Stop> {
    if scenario.section.is_some() || !scenario.lines.iter().all(can_be_rearranged) {
        return Vec::new();
    }

    scenario.lines.retain(|line| line.statement.is_some());
    let begins_run = |line: &Line| match &line.statement {
        Some(Statement::Annotation(kind, _)) => kind.is_caption(),
        other => other.as_ref().is_some_and(|statement| statement.place() == Place::Move),
    };
    let setup = scenario.lines.iter().position(begins_run).unwrap_or(scenario.lines.len());

    let (mut stops, mut next) = (Vec::<Stop>::new(), Stop::default());
    for line in scenario.lines.split_off(setup) {
        match (&line.statement, stops.last_mut()) {
            (Some(Statement::Annotation(AnnotationKind::Note, text)), _) => {
                stops.push(Stop { caption: text.clone(), ..std::mem::take(&mut next) });
            }
            (Some(Statement::Annotation(..)), Some(last)) if next.run.is_empty() => {
                last.details.push(line);
            }
            _ => next.run.push(line),
        }
    }
    if stops.is_empty() || !next.run.is_empty() {
        stops.push(next);
    }
    stops
}

/// False for a line that refers to what happens around it.
fn can_be_rearranged(line: &Line) -> bool {
    use AnnotationKind::{Invite, Question, Reveal};

    let refers = matches!(
        line.statement,
        Some(
            Statement::Check(..)
                | Statement::Branch { .. }
                | Statement::Switch { .. }
                | Statement::Annotation(Invite | Question | Reveal, _)
        )
    );
    !refers && line.comment.is_none()
}
