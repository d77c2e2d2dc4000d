//! Fills the grid from pasted lines. A line whose place is doubtful is listed as unread, and changes no cell.

use super::reading::node_of;
use super::{Column, Grid, Place, Row};
use crate::catalog::words::is_role;
use crate::scenario::parse::parse_line;
use crate::scenario::pasted::{self, HEADINGS, Skipped};
use crate::scenario::phrase::GivenValue;
use crate::scenario::statement::Statement;
use crate::scenario::word::check_name;
use crate::session::opening::setup::meant_variables;
use crate::tools::can_this_happen::topics::join_pairs;
use quorarium_engine::protocol::headline::capitalised;
use quorarium_engine::translation::tr;

/// What a pasted line is.
enum Line {
    /// Statements about the nodes that it names.
    Named(Vec<Statement>),
    /// Entries or values without a name.
    Unnamed,
    /// The heading of a table that has other columns than the names and the logs.
    Columns,
    Other,
}

impl Grid {
    /// Takes text that is pasted into a cell, and returns the cell to go on in. Returns `None` for text that belongs in that
    /// one row, and is simply typed.
    pub fn paste(&mut self, (first, column): Place, text: &str) -> Option<Place> {
        let lines: Vec<&str> =
            text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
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
        (self.has_unknown_columns, self.unread_cause) = (false, None);
        if self.is_blank() && self.adopt(text) {
            let lines: Vec<&str> = text.lines().collect();
            self.note_skipped(&lines, &pasted::around_given(text));
            return Some(self.first_cell(0));
        }

        let was_blank = self.is_blank();
        let lines = self.without_surroundings(&lines);
        let named = self.fill((first, column), &lines);

        // Several named lines in a blank grid are the whole cluster, unless a line could not be read.
        if was_blank && self.unread.is_empty() && named.iter().any(|row| *row != named[0]) {
            self.remove_spare_rows();
        }
        Some(self.first_cell(first.min(self.rows.len() - 1)))
    }

    /// Puts each line into its row or among the unread lines. Returns the rows that the lines have named.
    fn fill(&mut self, (mut next, column): Place, lines: &[String]) -> Vec<usize> {
        let mut kinds = Vec::from_iter(lines.iter().map(|line| self.kind_of(line)));

        // Among lines such as `S1: 1 2`, one such as `Page 4` is the text around them. A node may only have lost its colon.
        let is_named = |kind: &Line| matches!(kind, Line::Named(_));
        let has_colons =
            lines.iter().zip(&kinds).any(|(line, kind)| is_named(kind) && has_colon(line));
        for (line, kind) in lines.iter().zip(&mut kinds).filter(|_| has_colons) {
            let is_stranger = |node: &str| is_title(node) && self.row_named(node).is_none();
            if let Line::Named(statements) = kind
                && !line.contains([':', '=', '\t'])
                && statements.iter().filter_map(node_of).any(is_stranger)
            {
                *kind = Line::Other;
            }
        }

        let mut names = Vec::new();
        for kind in &kinds {
            if let Line::Named(statements) = kind {
                names.extend(statements.iter().filter_map(node_of));
            }
        }

        let (mut named, mut with_log) = (Vec::new(), Vec::new());
        for (line, kind) in lines.iter().zip(&kinds) {
            let is_read = match kind {
                Line::Columns => {
                    // One column can be pasted into its own place, together with its heading.
                    self.has_unknown_columns |=
                        !names.is_empty() || line.contains([' ', '\t', '|']);
                    false
                }
                _ if self.has_unknown_columns && !line.contains('=') => line.starts_with('#'),
                Line::Named(statements) => statements.iter().all(|statement| {
                    let row = node_of(statement).and_then(|node| self.row_for(node, &names));
                    // A second log for one node belongs to another state.
                    let is_log = gives_list(statement);
                    let Some(row) = row.filter(|row| !is_log || !with_log.contains(row)) else {
                        return false;
                    };
                    self.take(row, statement);
                    with_log.extend(is_log.then_some(row));
                    named.push(row);
                    true
                }),
                // Beside named lines, such a line is a row of indexes or the rest of a wrapped log.
                Line::Unnamed
                    if names.is_empty() && (next < self.rows.len() || self.add_row().is_some()) =>
                {
                    let start = self.layout.list.map_or(Column::Value(0), |_| Column::Entry(0));
                    self.type_in((next, if column == Column::Name { start } else { column }), line);
                    next += 1;
                    true
                }
                Line::Unnamed | Line::Other => line.starts_with('#'),
            };
            if !is_read {
                self.unread.push(line.to_string());
                self.unread_cause = self.unread_cause.take().or_else(|| wrong_state(line));
            }
        }
        named
    }

    fn kind_of(&self, line: &str) -> Line {
        let is_entry = |sign: char| sign.is_ascii_digit() || sign == '[';
        // A row of indexes below the logs would be read as a node called `index`.
        let is_heading = |node: &str| HEADINGS.contains(&&*node.to_lowercase());

        match read(&join_pairs(line, self.layout.pair_sign)) {
            _ if self.names_columns(line) => Line::Columns,
            Some(statements) if statements.iter().filter_map(node_of).any(is_heading) => {
                Line::Other
            }
            Some(statements) => Line::Named(statements),
            None if line.starts_with(is_entry) => Line::Unnamed,
            None => Line::Other,
        }
    }

    /// True for a heading such as `Server currentTerm 1 2 3`, below which the cells of a row are not all entries.
    fn names_columns(&self, line: &str) -> bool {
        let lowercase = line.to_lowercase();
        let words = lowercase.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
        let words = Vec::from_iter(words.filter(|word| word.contains(char::is_alphabetic)));

        let is_list = |word: &str| meant_variables(word).any(|name| Some(name) == self.layout.list);
        let is_label =
            |word: &&str| HEADINGS.contains(word) || is_list(word) || ["name", "id"].contains(word);
        let is_variable = |word: &&str| {
            meant_variables(word).next().is_some()
                || self.layout.values.iter().any(|name| name.eq_ignore_ascii_case(word))
        };
        let others = Vec::from_iter(words.iter().copied().filter(|word| !is_label(word)));

        let has_cells =
            line.contains(['\t', '|']) || line.contains("  ") && !line.ends_with(['.', '?', ':']);
        let begins_table = words.first().is_some_and(|first| is_label(first) || is_variable(first))
            || words.len() > 2 && read(line).is_none();
        let is_row = line.contains('=')
            || line.starts_with('#')
            || line.contains(':')
                && words.first().is_some_and(|first| ["server", "node"].contains(first));

        !is_row
            && !others.is_empty()
            && (others.iter().all(is_variable)
                || has_cells && begins_table && others.iter().all(|word| is_title(word)))
    }

    /// Pasted lines without their list markers, their table borders and their heading.
    fn without_surroundings(&mut self, lines: &[&str]) -> Vec<String> {
        let sign = self.layout.pair_sign;
        let is_named = |line: &str| {
            read(&join_pairs(line.trim(), sign))
                .is_some_and(|names| names.iter().all(|name| node_of(name).is_some()))
        };
        let skipped = pasted::around_logs(&lines.join("\n"), &is_named);
        self.note_skipped(lines, &skipped);

        let kept =
            (1..).zip(lines).filter(|(line, _)| skipped.iter().all(|unread| unread.line != *line));
        let bare = |(_, line): (u32, &&str)| match pasted::bare(line) {
            bare if is_named(&bare) && !self.names_columns(line) => bare.trim().to_string(),
            _ => line.to_string(),
        };
        kept.map(bare).collect()
    }

    fn note_skipped(&mut self, lines: &[&str], skipped: &[Skipped]) {
        self.skipped = skipped
            .iter()
            .filter_map(|unread| lines.get(unread.line as usize - 1))
            .map(|line| line.trim().to_string())
            .collect();
        self.first_index =
            skipped.iter().find_map(|unread| unread.first_index).filter(|index| *index != 1);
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

/// What is wrong with the state in a line such as `S1: e1(T1)`, which does name a node.
fn wrong_state(line: &str) -> Option<String> {
    let (name, state) = line.split_once(':')?;
    if is_title(name) || check_name(name).is_err() {
        return None;
    }

    let error = parse_line(&format!("given {line}")).err()?;
    Some(match state.split_whitespace().find(|word| word.contains('(')) {
        Some(entry) => tr!(
            "The grid cannot read the entry {entry}. Write each entry as its number, or as NUMBER:COMMAND.",
            entry
        ),
        None => capitalised(&error.sentence()),
    })
}

/// True if a colon ends the name at the start of a line.
fn has_colon(line: &str) -> bool {
    line.split_whitespace().take(2).any(|word| word.ends_with(':'))
}

/// False for a word such as `A` or `S1`, which is a node.
fn is_title(word: &str) -> bool {
    word.len() > 2 && !word.ends_with(|sign: char| sign.is_ascii_digit())
}

/// True for a statement that gives a node a whole log.
fn gives_list(statement: &Statement) -> bool {
    let Statement::Given { values, .. } = statement else { return false };
    values.iter().any(|(_, value)| matches!(value, GivenValue::List(_)))
}
