//! Fills the grid from a scenario, or from pasted lines.

use super::{Column, Grid, Layout, Place, Row};
use crate::ask::topics::{declared, join_pairs};
use crate::catalog::words::is_role;
use crate::protocol::given::timestamp_key;
use crate::scenario::parse::{parse, parse_line};
use crate::scenario::pasted::{self, Skipped};
use crate::scenario::phrase::{GivenValue, NodeVerb};
use crate::scenario::statement::{self, Statement};
use crate::scenario::word::{Word, check_name};
use crate::session::Session;
use crate::session::opening::setup::meant_variables;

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

    fn row_named(&self, name: &str) -> Option<usize> {
        let is_head = self.head.is_some_and(|role| role.name.eq_ignore_ascii_case(name));
        self.rows.iter().position(|row| row.node() == name).or(is_head.then_some(0))
    }

    /// Puts a `given` or `crash` statement into a row.
    fn take(&mut self, row: usize, statement: &Statement) {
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

    /// Takes text that is pasted into a cell, and returns the cell to go on in. Returns `None` for text that belongs in that
    /// one row, and is simply typed.
    pub fn paste(&mut self, (first, column): Place, text: &str) -> Option<Place> {
        let lines: Vec<&str> = text.lines().map(str::trim).filter(|it| !it.is_empty()).collect();
        let sign = self.layout.pair_sign;
        let is_typed = |line: &str| {
            column == Column::Other
                || !line.contains([' ', '\t'])
                || read(&join_pairs(line, sign)).is_none()
        };
        if matches!(lines[..], [line] if is_typed(line)) || lines.is_empty() {
            return None;
        }
        self.unread.clear();
        self.skipped.clear();
        if self.is_blank() && self.adopt(text) {
            let lines: Vec<&str> = text.lines().collect();
            self.note_skipped(&lines, &pasted::around_given(text));
            return Some(self.first_cell(0));
        }
        let (was_blank, mut named) = (self.is_blank(), Vec::new());
        let lines = self.without_surroundings(&lines);
        let all: Vec<_> = lines.iter().map(|line| read(&join_pairs(line, sign))).collect();
        let names: Vec<&str> = all.iter().flatten().flatten().filter_map(node_of).collect();
        let mut next = first;
        for (line, statements) in lines.iter().zip(&all) {
            let is_read = match statements {
                Some(statements) => statements.iter().all(|statement| {
                    let row = node_of(statement).and_then(|node| self.row_for(node, &names));
                    row.inspect(|row| self.take(*row, statement))
                        .inspect(|row| named.push(*row))
                        .is_some()
                }),
                // Entries without a name go to one row after another.
                None if line.starts_with(|sign: char| sign.is_ascii_digit() || sign == '[')
                    && (next < self.rows.len() || self.add_row().is_some()) =>
                {
                    let start = self.layout.list.map_or(Column::Value(0), |_| Column::Entry(0));
                    self.type_in((next, if column == Column::Name { start } else { column }), line);
                    next += 1;
                    true
                }
                None => line.starts_with('#'),
            };
            self.unread.extend((!is_read).then(|| line.to_string()));
        }
        // Several named lines in a blank grid are the whole cluster, unless a line could not be read.
        if was_blank && self.unread.is_empty() && named.iter().any(|row| *row != named[0]) {
            self.remove_spare_rows();
        }
        Some(self.first_cell(first.min(self.rows.len() - 1)))
    }

    /// Pasted lines without their list markers, their table borders and their heading.
    fn without_surroundings(&mut self, lines: &[&str]) -> Vec<String> {
        let sign = self.layout.pair_sign;
        let is_named = |line: &str| {
            read(&join_pairs(line.trim(), sign))
                .is_some_and(|it| it.iter().all(|it| node_of(it).is_some()))
        };
        let skipped = pasted::around_logs(&lines.join("\n"), &is_named);
        self.note_skipped(lines, &skipped);

        let kept = (1..).zip(lines).filter(|(line, _)| skipped.iter().all(|it| it.line != *line));
        let bare = |(_, line): (u32, &&str)| match pasted::bare(line) {
            bare if is_named(&bare) => bare.trim().to_string(),
            _ => line.to_string(),
        };
        kept.map(bare).collect()
    }

    fn note_skipped(&mut self, lines: &[&str], skipped: &[Skipped]) {
        self.skipped = skipped
            .iter()
            .filter_map(|it| lines.get(it.line as usize - 1))
            .map(|it| it.trim().to_string())
            .collect();
        self.first_index = skipped.iter().find_map(|it| it.first_index).filter(|it| *it != 1);
    }

    /// The row of a pasted node: its own, or else a blank one that no other pasted line names, or else a new one.
    fn row_for(&mut self, node: &str, pasted: &[&str]) -> Option<usize> {
        if let Some(row) = self.row_named(node) {
            return Some(row);
        }
        let is_free = |row: &Row| row.is_blank() && !pasted.contains(&&*row.node());
        let row = self.rows.iter().position(is_free).or_else(|| self.add_row())?;
        self.rows[row].name = node.to_string();
        Some(row)
    }

    /// Fills a blank grid with a small state that shows the protocol's notation.
    pub fn fill_in_example(&mut self) {
        let members = if self.head.is_some() { "3" } else { "1 2 3" };
        self.adopt(&format!("cluster {} {members}\n{}", self.protocol, self.layout.example));
    }

    /// Takes the nodes and the state of a whole scenario of the same protocol. Returns false if the text is not one.
    fn adopt(&mut self, text: &str) -> bool {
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
fn node_of(statement: &Statement) -> Option<&str> {
    match statement {
        Statement::Given { node: Word { text, .. }, .. }
        | Statement::Node(NodeVerb::Crash, Word { text, .. }) => Some(text),
        _ => None,
    }
}

/// The statements of a pasted line that names its nodes, such as `S1: 5 6 7`, `Server 1: 5 6 7` or `(a) 1 1 4`.
fn read(line: &str) -> Option<Vec<Statement>> {
    let (label, rest) = line.split_once([' ', '\t']).unwrap_or((line, ""));
    // Without a colon, a number at the start is a term.
    let has_name = line.starts_with(char::is_alphabetic) || label.ends_with([':', ')']);
    let line = match label.to_ascii_lowercase().trim_end_matches(':') {
        "server" | "node" => rest.to_string(),
        // The word is reserved, so it cannot be a name.
        "leader" => format!("L: {rest}"),
        role if is_role(role) && check_name(role).is_err() => format!("{role}: {rest}"),
        _ if label.ends_with(')') => format!("{}: {rest}", label.trim_matches(['(', ')'])),
        _ => line.to_string(),
    };

    // In a row that is copied from a table, the first tab ends the name.
    let given = |line: &str| parse_line(&format!("given {line}"));
    let statements = parse_line(&line).or_else(|_| given(&line));
    statements.or_else(|_| given(&line.replacen('\t', ": ", 1))).ok().filter(|_| has_name)
}
