//! A figure's scenario as the fields of a form: its picture, names and groups, its caption, and the size of its cluster.

use crate::scenario::drawing::PictureChoice;
use crate::scenario::parse::parse;
use crate::scenario::phrase::{ClusterSpec, Members, NODES_MAX};
use crate::scenario::picture_parts::{Part, Parts};
use crate::scenario::statement::{AnnotationKind, Line, Place, Scenario, Statement};
use crate::scenario::token::in_quotes;
use crate::session::Session;
use crate::session::opening::open::open_scenario;

#[derive(Clone, PartialEq, Eq)]
pub struct PictureForm {
    /// The scenario without the lines that the fields stand for.
    rest: Scenario,
    /// The picture of the first stop. Later `picture` lines stay as they are.
    pub choice: PictureChoice,
    pub rows: Vec<Row>,
    /// The `note` at the end of the run, which may be empty. It is `None` if the form must leave the run alone, because the
    /// scenario has other stops, or anything else that [`PictureForm::replace_run`] would lose.
    pub caption: Option<String>,
    /// The sizes that the protocol allows.
    pub sizes: Vec<u8>,
    /// The ones of [`Part::SUBJECTS`] that the cluster can have.
    subjects: Vec<Part>,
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

        let last = rest.lines.iter().rposition(|line| line.statement.is_some())?;
        let caption = match rest.lines[last].statement.clone() {
            _ if !is_bare_run(&rest) => None,
            _ if captions == 0 => Some(String::new()),
            Some(Statement::Annotation(AnnotationKind::Note, text)) if captions == 1 => {
                rest.lines.remove(last);
                Some(text)
            }
            _ => None,
        };
        let (rows, sizes, subjects) = (rows(session), sizes(session), session.subject_parts());
        Some(PictureForm { rest, choice, rows, caption, sizes, subjects })
    }

    /// False for a part that this cluster cannot have.
    pub fn offers(&self, part: Part) -> bool {
        part.check_available(&self.subjects).is_ok()
    }

    /// Adds or removes a part. A subject takes the place of the previous one.
    pub fn set_part(&mut self, part: Part, is_drawn: bool) {
        if is_drawn {
            self.choice.parts.make_room_for(Parts::of(&[part]));
        }
        self.choice.parts.set(part, is_drawn);
    }

    /// The size of the cluster, if the form can change it. That would ruin a story, or a cluster whose nodes are listed.
    pub fn size(&self) -> Option<u8> {
        let size = self.rest.statements().find_map(|(_, statement)| match statement {
            Statement::Cluster(ClusterSpec { members: Members::Size(size), .. }) => Some(*size),
            _ => None,
        });
        size.filter(|_| self.caption.is_some())
    }

    /// Starts a new run with the same setup and a cluster of this size. The nodes that remain keep their names and groups.
    pub fn resize(&mut self, size: u8) -> Result<(), String> {
        let mut rest = self.rest.clone();
        let is_move = |line: &Line| {
            line.statement.as_ref().is_some_and(|statement| statement.place() == Place::Move)
        };
        rest.lines.truncate(rest.lines.iter().position(is_move).unwrap_or(usize::MAX));
        for line in &mut rest.lines {
            if let Some(Statement::Cluster(cluster)) = &mut line.statement {
                cluster.members = Members::Size(size);
            }
        }
        let session = Session::open(&rest).map_err(|error| error.message)?;

        let known =
            |new: Row| self.rows.iter().find(|row| row.own == new.own).cloned().unwrap_or(new);
        self.rows = rows(&session).into_iter().map(known).collect();
        self.rest = rest;
        Ok(())
    }

    /// Replaces the run with the one in a text from [`current_run`]. The caption stays at the end.
    pub fn replace_run(&mut self, text: &str) -> Result<(), String> {
        use AnnotationKind::{Group, Name, Note, Picture};

        let mut rest = parse(text).map_err(|mut errors| errors.remove(0).message)?;
        rest.lines.retain(|line| {
            !matches!(line.statement, Some(Statement::Annotation(Picture | Name | Group | Note, _)))
        });
        self.rest = rest;
        Ok(())
    }

    /// True if the two forms differ only in their fields.
    pub fn has_run_of(&self, other: &PictureForm) -> bool {
        self.rest == other.rest
    }

    /// The scenario with these fields, or the reason why one is wrong.
    pub fn write(&self) -> Result<String, String> {
        let mut lines = vec![(AnnotationKind::Picture, self.choice.to_string())];
        let mut groups: Vec<(&str, String)> = Vec::new();
        for Row { own, name, group } in &self.rows {
            if !name.trim().is_empty() {
                lines.push((AnnotationKind::Name, format!("{own}={}", in_quotes(name.trim()))));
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
        let caption = self.caption.as_deref().map(str::trim).filter(|text| !text.is_empty());
        scenario.lines.extend(caption.map(|text| line((AnnotationKind::Note, text.to_string()))));

        let text = scenario.to_string();
        let scenario = parse(&text).map_err(|mut errors| errors.remove(0).message)?;
        Session::open(&scenario).map_err(|error| error.message)?;
        Ok(text)
    }
}

/// The text of a scenario's current branch up to its end, without the other branches.
pub fn current_run(text: &str) -> Option<String> {
    let mut session = open_scenario(text).ok()?.session;
    session.seek(session.last_step());
    Some(session.to_scenario())
}

/// False if the scenario has comments, checks, branches or code, none of which an exported run keeps.
fn is_bare_run(scenario: &Scenario) -> bool {
    let is_bare = |line: &Line| {
        let is_extra =
            matches!(line.statement, Some(Statement::Check(..) | Statement::Branch { .. }));
        !is_extra && line.comment.is_none()
    };
    scenario.section.is_none() && scenario.lines.iter().all(is_bare)
}

fn sizes(session: &Session) -> Vec<u8> {
    let protocol = session.world().protocol();
    let fits = |size: &u8| {
        protocol.refusals().allow_size(usize::from(*size))
            && protocol.cluster(*size).size() <= usize::from(NODES_MAX)
    };
    (1..=NODES_MAX).filter(fits).collect()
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
    let others = ["c1", "c2"].into_iter().chain(naming.names.keys().map(String::as_str));

    let mut rows: Vec<Row> = Vec::new();
    for (own, group) in grouped.chain(members).chain(others.map(|it| (it, None))) {
        if rows.iter().all(|it| it.own != own) {
            let name = naming.name_of(own).unwrap_or_default().to_string();
            rows.push(Row { own: own.to_string(), name, group });
        }
    }
    rows
}
