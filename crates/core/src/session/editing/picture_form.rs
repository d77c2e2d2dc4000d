//! The `picture`, `name` and `group` lines of a scenario as the fields of a form.

use crate::scenario::drawing::PictureChoice;
use crate::scenario::parse::parse;
use crate::scenario::statement::{AnnotationKind, Line, Scenario, Statement};
use crate::scenario::token::in_quotes;
use crate::session::Session;

#[derive(Clone, PartialEq, Eq)]
pub struct PictureForm {
    /// The scenario without the lines that the fields stand for.
    rest: Scenario,
    /// The picture of the first stop. Later `picture` lines stay as they are.
    pub choice: PictureChoice,
    pub rows: Vec<Row>,
}

/// The fields of a node or a client, which are empty if the scenario does not set them.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Row {
    pub own: String,
    pub name: String,
    /// The label of its group. A client has no such field.
    pub group: Option<String>,
}

impl PictureForm {
    /// Reads a text, given the session that it has opened.
    pub fn read(text: &str, session: &Session) -> Option<PictureForm> {
        let mut rest = parse(text).ok()?;
        let mut choice = session.naming.implied_picture();
        let mut captions = 0;
        rest.lines.retain(|line| match &line.statement {
            Some(Statement::Annotation(AnnotationKind::Picture, text)) if captions < 2 => {
                choice = PictureChoice::parse(text).unwrap_or(choice);
                false
            }
            Some(Statement::Annotation(kind, _)) => {
                captions += usize::from(kind.is_caption());
                !matches!(kind, AnnotationKind::Name | AnnotationKind::Group)
            }
            _ => true,
        });
        Some(PictureForm { rest, choice, rows: rows(session) })
    }

    /// The scenario with these fields, or the reason why one is wrong.
    pub fn write(&self) -> Result<String, String> {
        let mut lines = vec![(AnnotationKind::Picture, self.choice.to_string())];
        let mut groups: Vec<(&str, String)> = Vec::new();
        for Row { own, name, group } in &self.rows {
            if !name.trim().is_empty() {
                lines.push((AnnotationKind::Name, format!("{own}={}", in_quotes(name))));
            }
            let label = group.as_deref().unwrap_or_default().trim();
            match groups.iter_mut().find(|(known, _)| *known == label) {
                Some((_, line)) => line.extend([" ", own]),
                None if label.is_empty() => {}
                None => groups.push((label, format!("{} {own}", in_quotes(label)))),
            }
        }
        lines.extend(groups.into_iter().map(|(_, line)| (AnnotationKind::Group, line)));

        let mut scenario = self.rest.clone();
        let cluster = scenario
            .lines
            .iter()
            .position(|it| matches!(it.statement, Some(Statement::Cluster(_))));
        let at = cluster.map_or(0, |it| it + 1);
        let line = |(kind, text)| Line {
            number: 0,
            statement: Some(Statement::Annotation(kind, text)),
            comment: None,
        };
        scenario.lines.splice(at..at, lines.into_iter().map(line));

        let text = scenario.to_string();
        let scenario = parse(&text).map_err(|mut errors| errors.remove(0).message)?;
        Session::open(&scenario).map_err(|error| error.message)?;
        Ok(text)
    }
}

/// The members in the picture's order, two clients, and anything else that has a name.
fn rows(session: &Session) -> Vec<Row> {
    let naming = &session.naming;
    let scene = session.scene();
    let grouped = naming
        .groups
        .iter()
        .flat_map(|(label, nodes)| nodes.iter().map(|it| (it.as_str(), Some(label.clone()))));
    let members = scene.members().map(|it| (it.name.as_str(), Some(String::new())));
    let others = ["c1", "c2"].into_iter().chain(naming.names.iter().map(|(own, _)| own.as_str()));

    let mut rows: Vec<Row> = Vec::new();
    for (own, group) in grouped.chain(members).chain(others.map(|it| (it, None))) {
        if rows.iter().all(|it| it.own != own) {
            let name = naming.name_of(own).unwrap_or_default().to_string();
            rows.push(Row { own: own.to_string(), name, group });
        }
    }
    rows
}
