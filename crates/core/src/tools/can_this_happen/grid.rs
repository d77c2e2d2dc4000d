//! The grid in which the reader types the state of an exercise, with a row for each node.
//!
//! This file has its cells and how typing moves among them. `reading` fills them from a scenario, `pasting` from pasted
//! lines, `writing` turns them into a scenario, and `record` is the form in which the page saves them.

mod pasting;
mod reading;
mod record;
#[cfg(test)]
mod tests;
mod writing;

use crate::scenario::phrase::NODES_MAX;
use crate::scenario::statement::Statement;
use quorarium_engine::protocol::cluster::MemberRole;
use quorarium_engine::protocol::questions::Grid as Layout;

/// The fewest cells that a log is shown with.
const ENTRIES_MIN: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Column {
    Name,
    Value(usize),
    Entry(usize),
    /// The variables that have no column of their own, as `NAME=VALUE`.
    Other,
    Down,
}

/// A cell, by its row and its column.
pub type Place = (usize, Column);

#[derive(Default)]
pub struct Row {
    pub name: String,
    /// The name that the other set-up lines know the node by.
    original: String,
    values: [String; 3],
    entries: Vec<String>,
    other: String,
    pub is_down: bool,
}

impl Row {
    fn named(name: &str) -> Row {
        Row { name: name.to_string(), original: name.to_string(), ..Row::default() }
    }

    fn is_blank(&self) -> bool {
        let mut cells = self.values.iter().chain(&self.entries).chain([&self.other]);
        cells.all(|cell| cell.trim().is_empty()) && !self.is_down
    }

    pub fn text(&self, column: Column) -> &str {
        match column {
            Column::Name => &self.name,
            Column::Value(at) => &self.values[at],
            Column::Entry(at) => self.entries.get(at).map_or("", String::as_str),
            Column::Other => &self.other,
            Column::Down => "",
        }
    }

    fn set(&mut self, column: Column, text: &str) {
        let text = text.to_string();
        match column {
            Column::Name => self.name = text,
            Column::Value(at) => self.values[at] = text,
            Column::Entry(at) => {
                self.entries.resize(self.entries.len().max(at + 1), String::new());
                self.entries[at] = text;
                while self.entries.pop_if(|last| last.is_empty()).is_some() {}
            }
            Column::Other => self.other = text,
            Column::Down => self.is_down = text == "on",
        }
    }
}

/// Why the grid does not describe a state.
#[derive(Debug, PartialEq)]
pub struct Problem {
    /// The row that causes it, unless one of the other set-up lines does.
    pub row: Option<usize>,
    pub message: String,
}

#[derive(Default)]
pub struct Grid {
    pub is_open: bool,
    protocol: &'static str,
    pub layout: Layout,
    pub rows: Vec<Row>,
    /// The words of the `cluster` line after the protocol, as they were when the grid was filled.
    members: String,
    /// The role that the rows have in that line, if its nodes have separate roles.
    role: Option<&'static str>,
    /// The role of the first row, if it differs from that of the others.
    head: Option<&'static MemberRole>,
    /// The names that the rows had then.
    originals: Vec<String>,
    /// The set-up lines that the grid does not show, and the crashes of nodes without a row.
    kept: Vec<Statement>,
    /// True once the column [`Column::Other`] has been needed.
    has_other: bool,
    /// The scenario that the run's own state is written as. While it stays the same, so does what the reader has typed.
    pub source: String,
    pub problem: Option<Problem>,
    /// The pasted lines that could not be read.
    pub unread: Vec<String>,
    /// True if some of those were left out because of the heading above them.
    pub has_unknown_columns: bool,
    /// What is wrong with the first of those that names a node.
    pub unread_cause: Option<String>,
    /// The pasted lines that were taken for a heading or a border.
    pub skipped: Vec<String>,
    /// The first number of a skipped row of indexes, unless that is 1.
    pub first_index: Option<u64>,
    /// True if the reader began the current row by typing its name, and will probably begin the next one so too.
    types_names: bool,
}

impl Grid {
    /// The columns from left to right. Every log has an empty cell after it.
    pub fn columns(&self) -> Vec<Column> {
        let Layout { list, values, leading, .. } = self.layout;
        let longest = self.rows.iter().map(|row| row.entries.len() + 1).max().unwrap_or(0);
        let mut columns = vec![Column::Name];
        columns.extend((0..leading).map(Column::Value));
        columns.extend((0..list.map_or(0, |_| longest.max(ENTRIES_MIN))).map(Column::Entry));
        columns.extend((leading..values.len()).map(Column::Value));
        columns.extend(self.has_other.then_some(Column::Other));
        columns.push(Column::Down);
        columns
    }

    /// The cell of a row in which its state begins.
    pub fn first_cell(&self, row: usize) -> Place {
        (row, self.columns()[1])
    }

    pub fn is_blank(&self) -> bool {
        self.rows.iter().all(Row::is_blank)
    }

    /// True if Tab stops at a cell. It skips the empty cells after the end of a log, except for the first.
    pub fn is_tab_stop(&self, (row, column): Place) -> bool {
        !matches!(column, Column::Entry(at) if at > self.rows[row].entries.len())
    }

    /// Takes the new text of a cell, and returns the cell in which typing goes on. A space or a comma ends a name or an entry,
    /// so a whole line such as `S1: 5 6 7` can be typed without Tab.
    pub fn type_in(&mut self, (row, column): Place, text: &str) -> Place {
        // The page can still show a row that has just been removed.
        let Some(old) = self.rows.get(row).map(|it| it.text(column)) else { return (row, column) };
        // A command can contain a comma, and one that came from quotes can contain a space.
        let is_quoted = old.contains(' ');
        let ends_cell = |sign: char| match column {
            Column::Name => sign.is_whitespace() || sign == ':',
            Column::Entry(_) if text.contains(['=', '(']) => sign.is_whitespace() && !is_quoted,
            Column::Entry(_) => (sign.is_whitespace() || ",[]|".contains(sign)) && !is_quoted,
            Column::Value(_) | Column::Other | Column::Down => false,
        };
        let (own, rest) = text.split_once(ends_cell).map_or((text, None), |it| (it.0, Some(it.1)));
        self.types_names |= column == Column::Name;
        let next = match column {
            Column::Entry(at) if !own.is_empty() => (row, Column::Entry(at + 1)),
            Column::Name => self.first_cell(row),
            _ => (row, column),
        };
        // A separator that is typed over a selected cell does not erase it.
        if !own.is_empty() || rest.is_none() {
            let is_value = matches!(column, Column::Value(_));
            self.rows[row].set(column, if is_value { own.trim_start() } else { own });
        }
        match rest.map(str::trim_start) {
            None => (row, column),
            Some("") => next,
            Some(rest) => self.type_in(next, rest),
        }
    }

    /// The cell that an arrow key leads to, or `None` at the edge of the grid.
    pub fn neighbor(&self, (row, column): Place, down: isize, right: isize) -> Option<Place> {
        let columns = self.columns();
        let at = columns.iter().position(|it| *it == column)?.checked_add_signed(right)?;
        Some((row.checked_add_signed(down).filter(|it| *it < self.rows.len())?, *columns.get(at)?))
    }

    /// The cell that Enter leads to, or `None` after the last row.
    pub fn next_row(&mut self, row: usize) -> Option<Place> {
        let types_names = std::mem::take(&mut self.types_names);
        let next = if types_names { (row + 1, Column::Name) } else { self.first_cell(row + 1) };
        (row + 1 < self.rows.len()).then_some(next)
    }

    pub fn has_room(&self) -> bool {
        self.rows.len() < usize::from(NODES_MAX)
    }

    /// Adds a row whose name continues the names before it, and returns its position.
    pub fn add_row(&mut self) -> Option<usize> {
        let last = self.rows.last().map_or("", |row| row.name.trim());
        let stem = last.trim_end_matches(|sign: char| sign.is_ascii_digit());
        let name = |step: u8| match (last[stem.len()..].parse::<u16>(), last.as_bytes()) {
            (Ok(number), _) => format!("{stem}{}", u32::from(number) + u32::from(step)),
            (_, [letter @ (b'A'..=b'Q' | b'a'..=b'q')]) => char::from(letter + step).to_string(),
            _ => format!("S{step}"),
        };
        let is_free = |name: &String| self.rows.iter().all(|row| row.name != *name);
        let name = (1..=NODES_MAX).map(name).find(is_free).filter(|_| self.has_room())?;
        self.rows.push(Row::named(&name));
        Some(self.rows.len() - 1)
    }

    /// The number of rows at the top that have a role of their own, and so must stay.
    fn head_rows(&self) -> usize {
        usize::from(self.head.is_some())
    }

    /// True if some rows are blank and others are not, as when an exercise has fewer nodes than the lab.
    pub fn has_spare_rows(&self) -> bool {
        let rows = || self.rows.iter().skip(self.head_rows());
        rows().any(Row::is_blank) && !rows().all(Row::is_blank)
    }

    pub fn remove_spare_rows(&mut self) {
        if self.has_spare_rows() {
            let others = self.rows.split_off(self.head_rows());
            self.rows.extend(others.into_iter().filter(|row| !row.is_blank()));
        }
    }

    /// True unless a row is the only one of its role.
    pub fn can_remove(&self, row: usize) -> bool {
        let removable = self.head_rows()..self.rows.len();
        removable.len() > 1 && removable.contains(&row)
    }

    pub fn remove_row(&mut self, row: usize) {
        if self.can_remove(row) {
            self.rows.remove(row);
        }
    }
}
