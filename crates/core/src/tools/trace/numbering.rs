//! Recognizes a program whose log starts at index 1, but which sends a prevLogIndex of −1 if there is no previous entry.
//!
//! A program whose log starts at index 0 sends the same number, so only the later requests can tell the two apart.

use super::{Call, Entry, Kind, Trace};
use std::cmp::Ordering;

const NO_ENTRY: i64 = -1;

impl Trace {
    /// Reads −1 as 0, if that is what the program means by it.
    pub(super) fn renumber(&mut self) {
        if !self.has_no_index_0() {
            return;
        }
        for call in self.calls.iter_mut().filter(|call| call.prev_index == Some(NO_ENTRY)) {
            call.prev_index = Some(0);
        }
        self.notes.push("The log starts at index 1, so a prevLogIndex of -1 was read as 0.".into());
    }

    fn has_no_index_0(&self) -> bool {
        let with_entries = || self.calls_of(Kind::Append).filter(|call| call.has_entries());
        let from_start = with_entries().filter(|call| call.prev_index == Some(NO_ENTRY));
        let Some(longest) = from_start.max_by_key(|call| call.last_index()) else { return false };
        if with_entries().any(|call| call.prev_index == Some(0)) {
            return false;
        }

        // The entries that were sent again show where the first one stands.
        let matches = |first_index: i64| {
            let later = with_entries().filter(|call| call.prev_index > Some(0));
            let is_same = |(index, entry): &(i64, &Entry)| {
                let known = longest
                    .entries
                    .as_ref()
                    .and_then(|all| all.get((index - first_index) as usize));
                entry.command.is_some() && known == Some(entry)
            };
            later.flat_map(Call::indexed_entries).filter(is_same).count()
        };
        match matches(1).cmp(&matches(0)) {
            Ordering::Equal => self.accepts_one_beyond(),
            order => order == Ordering::Greater,
        }
    }

    /// True if a follower accepts a prevLogIndex for which its log would be too short, if that started at index 0.
    fn accepts_one_beyond(&self) -> bool {
        let mut last_indexes = vec![NO_ENTRY; self.servers];
        self.calls_of(Kind::Append).any(|call| {
            let last = &mut last_indexes[call.to];
            let is_beyond = *last > NO_ENTRY
                && call.prev_index == Some(*last + 1)
                && call.is_accepted == Some(true);

            // A leader has every entry that it sends.
            let end = call.last_index().unwrap_or(NO_ENTRY);
            *last = end.max(*last);
            last_indexes[call.from] = end.max(last_indexes[call.from]);
            is_beyond
        })
    }
}
