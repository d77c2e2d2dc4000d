//! Writes the grid as a scenario, and finds the row that an error is about.

use super::{Grid, Layout, Problem, Row};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::phrase::GivenValue;
use crate::scenario::statement::{self, Statement};
use crate::scenario::word::{Word, check_name};
use crate::session::Session;
use crate::session::opening::open::open_scenario;
use quorarium_engine::protocol::cluster::numbered_name;
use quorarium_engine::protocol::given::HOLES;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::translation::tr;

/// The words of a statement that name nodes.
pub(super) fn nodes(statement: &mut Statement) -> Vec<&mut Word> {
    match statement {
        Statement::Given { node, .. } => vec![node],
        _ => statement.nodes_mut(),
    }
}

impl Row {
    /// The name of its node.
    pub(super) fn node(&self) -> String {
        numbered_name(self.name.trim()).unwrap_or_else(|| self.name.trim().to_string())
    }

    /// Its `given` line, unless it states nothing.
    fn given(&self, layout: Layout) -> Option<String> {
        let cells = layout.values.iter().zip(&self.values).filter(|it| !it.1.trim().is_empty());
        let mut pairs: Vec<String> =
            cells.map(|(name, text)| pair(name, text.trim(), layout)).collect();
        if let Some(list) = layout.list.filter(|_| !self.entries.is_empty()) {
            let entries = self.entries.iter().map(|it| if it.is_empty() { "-" } else { it });
            let mut entries: Vec<Word> = entries.map(Word::new).collect();
            while entries.pop_if(|last| HOLES.contains(&&*last.text)).is_some() {}
            pairs.insert(0, format!("{list}={}", GivenValue::List(entries)));
        }
        // A snapshot has to be given before the entries that follow it.
        pairs.splice(..0, Some(self.other.trim().to_string()).filter(|it| !it.is_empty()));
        (!pairs.is_empty()).then(|| format!("given {} {}", self.node(), pairs.join(" ")))
    }
}

/// `NAME=VALUE`, in which an accepted proposal may have been typed as `10 X` or `(10, X)`.
fn pair(name: &str, text: &str, layout: Layout) -> String {
    let parts = text.split([' ', ',', ':', '(', ')']).filter(|part| !part.is_empty());
    let text = match parts.collect::<Vec<_>>()[..] {
        [number, value] if layout.proposal == Some(name) => format!("{number}:{value}"),
        _ => text.to_string(),
    };
    format!("{name}={}", Word::new(text).shown())
}

impl Grid {
    /// The scenario, and for each of its lines the row that it comes from.
    pub fn scenario(&self) -> (String, Vec<Option<usize>>) {
        let mut lines = vec![(self.cluster_line(), None)];
        let kept = self.kept.iter().filter_map(|statement| self.renamed(statement));
        let (crashes, set_up): (Vec<_>, Vec<_>) =
            kept.partition(|it| it.place() == statement::Place::Move);
        lines.extend(set_up.iter().map(|it| (it.to_string(), None)));
        let rows = self.rows.iter().enumerate();
        lines
            .extend(rows.clone().filter_map(|(at, row)| Some((row.given(self.layout)?, Some(at)))));
        let down = rows.filter(|(_, row)| row.is_down);
        lines.extend(down.map(|(at, row)| (format!("crash {}", row.node()), Some(at))));
        lines.extend(crashes.iter().map(|it| (it.to_string(), None)));
        lines.into_iter().map(|(line, row)| (line + "\n", row)).unzip()
    }

    /// Where nodes have separate roles, the rows below the head have one of them.
    fn cluster_line(&self) -> String {
        let names: Vec<String> = self.rows.iter().map(Row::node).collect();
        let (head, others) = names.split_at(self.head_rows().min(names.len()));
        let role = |word: &str| match word.split_once('=') {
            Some((role, _)) if self.head.is_some_and(|it| it.plural == role) => {
                format!("{role}={}", head.concat())
            }
            Some((role, _)) if self.role == Some(role) => format!("{role}={}", others.join(",")),
            _ => word.to_string(),
        };
        let members = match self.members.contains('=') {
            true => self.members.split(' ').map(role).collect(),
            false => names.clone(),
        };
        format!("cluster {} {}", self.protocol, members.join(" "))
    }

    /// A kept line with the nodes' present names, or `None` if it is about a node that has been removed.
    fn renamed(&self, statement: &Statement) -> Option<Statement> {
        let mut statement = statement.clone();
        for node in nodes(&mut statement).into_iter().filter(|it| self.originals.contains(&it.text))
        {
            node.text = self.rows.iter().find(|row| row.original == node.text)?.node();
        }
        Some(statement)
    }

    /// Opens the state as a session. If that fails, the grid shows why.
    pub fn open(&mut self) -> Option<Session> {
        let (session, problem) = match self.check_names().and_then(|()| self.try_open()) {
            Ok(session) => (Some(session), None),
            Err(problem) => (None, Some(problem)),
        };
        self.problem = problem;
        session
    }

    /// Brings a problem up to date after an edit. A half-typed state is often impossible, so no edit causes the first one.
    pub fn check_again(&mut self) {
        if self.problem.is_some() {
            self.open();
        }
    }

    fn check_names(&self) -> Result<(), Problem> {
        for (at, row) in self.rows.iter().enumerate() {
            let name = row.node();
            let message = match check_name(&name) {
                _ if name.is_empty() => tr!("This node needs a name.").to_string(),
                Err(why) => sentence(Diagnostic::invalid(why)),
                _ if self.rows[..at].iter().any(|earlier| earlier.node() == name) => {
                    tr!("Two nodes are called {name}. Rename one of them.", name)
                }
                Ok(()) => continue,
            };
            return Err(Problem { row: Some(at), message });
        }
        Ok(())
    }

    fn try_open(&self) -> Result<Session, Problem> {
        let (text, rows) = self.scenario();
        let error = match open_scenario(&text) {
            Ok(opened) => match opened.problems.into_iter().chain(opened.warnings).next() {
                Some(problem) => problem,
                None => return Ok(opened.session),
            },
            Err(error) => error,
        };
        let at = (error.line as usize).saturating_sub(1);
        let (row, line) =
            (rows.get(at).copied().flatten(), text.lines().nth(at).unwrap_or_default());
        let message = match row {
            Some(_) => sentence(error),
            None => tr!(
                "The line \"{line}\" does not fit these nodes. {why}",
                line,
                why = sentence(error)
            ),
        };
        Err(Problem { row, message })
    }
}

/// An error as a sentence. A variable or a zxid at its start keeps its case.
fn sentence(error: Diagnostic) -> String {
    let sentence = error.on_line(0).sentence();
    let first = sentence.split(' ').next().unwrap_or_default();
    if first.chars().all(char::is_lowercase) { capitalised(&sentence) } else { sentence }
}
