//! The log: entries by index, from 1, and the comparison of two logs.

use crate::protocol::cluster::Cluster;
use crate::protocol::command::{Command, Origin};
use crate::protocol::consequence::LostEntry;
use crate::protocol::digest::{Digest, Extension};
use crate::protocol::inspect::Variable;
use crate::protocol::list::{ListItem, SharedList};
use crate::protocol::membership::Configuration;
use crate::protocol::shared_vec::SharedVec;
use crate::protocol::value::Value;
use crate::translation::tr;
use std::fmt;

/// One entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The term of the leader that first appended it.
    pub term: u64,
    /// The command.
    pub command: Command,
}

/// `term:command`, or the term alone, as scenarios write it.
impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.command.is_unstated() {
            true => write!(f, "{}", self.term),
            false => write!(f, "{}:{}", self.term, self.command.operation().brief()),
        }
    }
}

impl ListItem for Entry {
    fn text(&self) -> String {
        self.to_string()
    }
}

/// A log index with the term of its entry. Positions are ordered as §5.4.1 compares the ends of
/// logs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The term of the entry; 0 before the first.
    pub term: u64,
    /// Its index; 0 before the first.
    pub index: u64,
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "({}, {})", self.term, self.index)
    }
}

/// "index 5 (term 2)" in sentences.
impl Variable for Position {
    fn value(&self, _cluster: &Cluster) -> Value {
        Value::Word(match self {
            Position { index: 0, .. } => tr!("index {index}", index = 0),
            Position { term, index } => tr!("index {index} (term {term})", index, term),
        })
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// A log. Index 0 is the position before the first entry, and has term 0. A compacted log begins
/// after the last position that the snapshot covers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    /// The position before the first entry.
    start: Extension<Position>,
    entries: SharedVec<Entry>,
}

impl Log {
    /// An empty log that continues after `start`, where the preceding entries have this digest.
    pub fn after(start: Position, digest: u64) -> Self {
        Log { start: Extension(start), entries: SharedVec::after(digest) }
    }

    /// The position before the first entry.
    pub fn start(&self) -> Position {
        self.start.0
    }

    /// The index of the last entry; 0 if there is none.
    pub fn last_index(&self) -> u64 {
        self.start.0.index + self.entries.len() as u64
    }

    /// The number of entries up to an index.
    fn length_to(&self, index: u64) -> usize {
        usize::try_from(index.saturating_sub(self.start.0.index)).unwrap_or(usize::MAX)
    }

    /// The position of the last entry.
    pub fn end(&self) -> Position {
        Position {
            term: self.entries.last().map_or(self.start.0.term, |entry| entry.term),
            index: self.last_index(),
        }
    }

    /// An entry.
    pub fn get(&self, index: u64) -> Option<&Entry> {
        self.entries.get(self.length_to(index).checked_sub(1)?)
    }

    /// The term at an index, which is 0 at index 0. Returns `None` beyond the end or before the
    /// start.
    pub fn term(&self, index: u64) -> Option<u64> {
        match self.start.0 {
            start if start.index == index => Some(start.term),
            _ => self.get(index).map(|entry| entry.term),
        }
    }

    /// The position at an index, or `None` if the index is outside the log.
    pub fn position(&self, index: u64) -> Option<Position> {
        self.term(index).map(|term| Position { term, index })
    }

    /// All entries in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.entries.iter()
    }

    /// The entries as conditions read them.
    pub(super) fn items(&self) -> &dyn SharedList {
        &self.entries
    }

    /// At most `most` entries from `index` on.
    pub fn from(&self, index: u64, most: u64) -> Vec<Entry> {
        let skipped = self.length_to(index.max(1) - 1);
        let count = most.min(self.entries.len().saturating_sub(skipped) as u64) as usize;
        let mut entries = Vec::with_capacity(count);
        for entry in self.entries.iter_from(skipped).take(count) {
            entries.push(entry.clone());
        }
        entries
    }

    /// Appends an entry and returns its index.
    pub fn push(&mut self, entry: Entry) -> u64 {
        self.entries.push(entry);
        self.last_index()
    }

    /// Appends entries in order.
    pub fn extend(&mut self, entries: Vec<Entry>) {
        for entry in entries {
            self.push(entry);
        }
    }

    /// The entries from an index on, as the observer records them when they are deleted.
    pub fn lost_from(&self, first: u64) -> Vec<LostEntry> {
        let lost = |index| {
            let Entry { term, command } = self.get(index)?.clone();
            let origin = Origin { epoch: term, counter: index };
            Some(LostEntry { index, epoch: term.into(), origin, command })
        };
        (first..=self.last_index()).filter_map(lost).collect()
    }

    /// Deletes every entry after `index`.
    pub fn truncate(&mut self, index: u64) {
        self.entries.truncate(self.length_to(index));
    }

    /// Deletes every entry up to `index`, because a snapshot covers them.
    pub fn compact(&mut self, index: u64) {
        let Some(start) = self.position(index) else { return };
        let mut rest = Log::after(start, self.prefix_digest(index));
        rest.extend(self.from(index + 1, u64::MAX));
        *self = rest;
    }

    /// The last position at or before `index` whose term is at most `term`. As far as this log can
    /// tell, that is the last position at which two logs may agree.
    ///
    /// Source: the optimisation at the end of §5.3, in the form in which etcd's
    /// `findConflictByTerm` has it.
    pub(crate) fn find_conflict_by_term(&self, term: u64, index: u64) -> Position {
        let start = index.min(self.last_index());
        let found = (self.start.0.index..=start).rev().find_map(|index| {
            let here = self.term(index)?;
            (here <= term).then_some(Position { term: here, index })
        });
        found.unwrap_or(Position { term: 0, index: 0 })
    }

    /// The digest of all entries up to `index`, including those that a snapshot covers.
    pub(crate) fn prefix_digest(&self, index: u64) -> u64 {
        self.entries.prefix_digest(self.length_to(index))
    }

    /// The last configuration entry up to `index`, with its index.
    pub(crate) fn config_before(&self, index: u64) -> Option<(u64, &Configuration)> {
        let indexes = (self.start.0.index + 1..=index.min(self.last_index())).rev();
        indexes.into_iter().find_map(|index| Some((index, self.get(index)?.command.config()?)))
    }

    /// True if the other log begins with all of this one.
    pub fn is_prefix_of(&self, other: &Log) -> bool {
        let last = self.last_index();
        last <= other.last_index() && self.prefix_digest(last) == other.prefix_digest(last)
    }
}

impl<'a> IntoIterator for &'a Log {
    type Item = &'a Entry;
    type IntoIter = Box<dyn Iterator<Item = &'a Entry> + 'a>;
    fn into_iter(self) -> Self::IntoIter {
        Box::new(self.entries.iter())
    }
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        Log { entries: entries.into_iter().collect(), ..Log::default() }
    }
}
