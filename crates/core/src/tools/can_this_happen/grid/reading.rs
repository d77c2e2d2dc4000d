//! Fills the grid from a scenario.

use super::{Grid, Layout, Row};
use crate::scenario::parse::{parse, parse_line};
use crate::scenario::phrase::{GivenValue, NodeVerb};
use crate::scenario::statement::{self, Statement};
use crate::scenario::word::Word;
use crate::session::Session;
use crate::session::opening::setup::meant_variables;
use crate::tools::can_this_happen::topics::declared;
use quorarium_engine::protocol::given::timestamp_key;

impl Grid {
    /// The state that a run starts from, or `None` if its protocol has no grid.
    pub fn of(session: &Session) -> Option<Grid> {
        Grid::of_text(session, &session.to_script(None))
    }

    /// Reads the set-up of a session's text, and the crashes that directly follow it.
    fn of_text(session: &Session, text: &str) -> Option<Grid> {
        let cluster = session.world().cluster();
        let mut roles = session.world().protocol().profile().member_roles.iter();
        let layout = declared(session.world()).grid?;
        let head = roles.clone().next().filter(|_| layout.has_head_row);
        let has_row = |node: &_| cluster.role(*node).is_none_or(|it| it.sized || Some(it) == head);
        let names = cluster.founders().iter().filter(has_row).map(|node| cluster.name(node));
        let mut grid = Grid {
            protocol: session.protocol(),
            role: roles.find(|it| it.sized && !it.is_combined).map(|it| it.plural),
            head,
            layout,
            rows: names.clone().map(Row::named).collect(),
            originals: names.map(String::from).collect(),
            members: cluster.members(),
            ..Grid::default()
        };
        for statement in text.lines().flat_map(|line| parse_line(line).unwrap_or_default()) {
            let row = node_of(&statement).and_then(|node| grid.row_named(node));
            match (row, &statement, statement.place()) {
                (Some(row), ..) => grid.take(row, &statement),
                (_, Statement::Given { node, .. }, _) if node.text == statement::ALL => {
                    (usize::from(head.is_some())..grid.rows.len())
                        .for_each(|row| grid.take(row, &statement))
                }
                (_, Statement::Cluster(_), _) | (.., statement::Place::Check) => {}
                (_, Statement::Node(NodeVerb::Crash, _), _)
                | (.., statement::Place::SetUp | statement::Place::Anywhere) => {
                    grid.kept.push(statement)
                }
                (.., statement::Place::Move) => break,
            }
        }
        grid.source = grid.scenario().0;
        Some(grid)
    }

    pub(super) fn row_named(&self, name: &str) -> Option<usize> {
        let is_head = self.head.is_some_and(|role| role.name.eq_ignore_ascii_case(name));
        self.rows.iter().position(|row| row.node() == name).or(is_head.then_some(0))
    }

    /// Puts a `given` or `crash` statement into a row.
    pub(super) fn take(&mut self, row: usize, statement: &Statement) {
        let (Layout { list, values: columns, .. }, row) = (self.layout, &mut self.rows[row]);
        let Statement::Given { values, .. } = statement else { return row.is_down = true };
        for (at, (name, value)) in values.iter().enumerate() {
            let name = &timestamp_name(name, &values[..at], columns).unwrap_or(name.clone());
            let means = |variable: &str| {
                name.text == variable || meant_variables(&name.text).any(|it| it == variable)
            };
            match (columns.iter().position(|it| means(it)), value) {
                (Some(at), GivenValue::Word(word)) => row.values[at].clone_from(&word.text),
                // A blank log is unknown, so an empty one needs a sign.
                (_, GivenValue::List(entries)) if list.is_some_and(means) => {
                    row.entries = entries.iter().map(|it| it.text.clone()).collect();
                    row.entries.extend(entries.is_empty().then(|| "-".to_string()));
                }
                _ => {
                    row.other = with_value(&row.other, name, value);
                    self.has_other = true;
                }
            }
        }
    }

    /// Fills a blank grid with a small state that shows the protocol's notation.
    pub fn fill_in_example(&mut self) {
        let members = if self.head.is_some() { "3" } else { "1 2 3" };
        self.adopt(&format!("cluster {} {members}\n{}", self.protocol, self.layout.example));
    }

    /// Takes the nodes and the state of a whole scenario of the same protocol. Returns false if the text is not one.
    pub(super) fn adopt(&mut self, text: &str) -> bool {
        let session = parse(text).ok().and_then(|scenario| Session::open(&scenario).ok());
        let new = session.and_then(|session| Grid::of_text(&session, text));
        let Some(mut new) = new.filter(|new| new.protocol == self.protocol) else { return false };
        self.kept.retain_mut(|statement| super::writing::nodes(statement).is_empty());
        self.kept.append(&mut new.kept);
        let Grid { is_open, kept, source, .. } = std::mem::take(self);
        *self = Grid { is_open, kept, source, ..new };
        true
    }
}

/// The grid's name for a timestamp. One whose key has no column must name that key, because the
/// lines of a node are joined into one.
fn timestamp_name(name: &Word, earlier: &[(Word, GivenValue)], columns: &[&str]) -> Option<Word> {
    let column = columns.iter().find(|it| timestamp_key(it).is_some())?;
    let mut names = earlier.iter().map(|(name, _)| &*name.text);
    let key = match timestamp_key(&name.text)? {
        "" => names.rfind(|it| timestamp_key(it).is_none())?.trim_start_matches("stored."),
        key => key,
    };

    Some(Word::new(if columns.contains(&key) {
        column.to_string()
    } else {
        format!("{column}.{key}")
    }))
}

/// A list of `NAME=VALUE` pairs with one more, which replaces an earlier one of the same name.
fn with_value(pairs: &str, name: &Word, value: &GivenValue) -> String {
    let earlier = match parse_line(&format!("given A {pairs}")).as_deref() {
        Ok([Statement::Given { values, .. }]) => {
            let others = values.iter().filter(|it| it.0 != *name);
            others.map(|(name, value)| format!("{name}={value} ")).collect()
        }
        _ => format!("{pairs} "),
    };
    format!("{}{name}={value}", earlier.trim_start())
}

/// The node of a statement that belongs in a row.
pub(super) fn node_of(statement: &Statement) -> Option<&str> {
    match statement {
        Statement::Given { node: Word { text, .. }, .. }
        | Statement::Node(NodeVerb::Crash, Word { text, .. }) => Some(text),
        _ => None,
    }
}
