//! The parts of long logs that a moving picture needs, so that a frame's cost does not depend on
//! their length.

use super::sort::sort_by_number;
use std::ops::RangeInclusive;

/// A set of log indexes. By default, it has all of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Window {
    /// The first and the last index of each run, in order and without overlaps.
    runs: Option<Vec<(u64, u64)>>,
}

impl Window {
    /// All indexes.
    pub const WHOLE: Window = Window { runs: None };

    /// The indexes in any of these runs, each given by its first and its last index.
    pub fn of(mut runs: Vec<(u64, u64)>) -> Window {
        sort_by_number(&mut runs, |(first, _)| *first);

        let mut merged: Vec<(u64, u64)> = Vec::new();
        for (first, last) in runs {
            match merged.last_mut() {
                Some((_, end)) if first <= *end => *end = last.max(*end),
                _ => merged.push((first, last)),
            }
        }
        Window { runs: Some(merged) }
    }

    /// True if it leaves out no index.
    pub fn is_whole(&self) -> bool {
        self.runs.is_none()
    }

    /// True if it has this index.
    pub fn contains(&self, index: u64) -> bool {
        self.runs().iter().any(|(first, last)| (*first..=*last).contains(&index))
    }

    /// The indexes of a log that a view includes, in order: those in the window, and the last one.
    pub fn indexes(&self, log: RangeInclusive<u64>) -> impl Iterator<Item = u64> {
        let (start, end) = log.into_inner();
        let before_end =
            move |(first, last): &(u64, u64)| start.max(*first)..end.min(last.saturating_add(1));
        self.runs().iter().flat_map(before_end).chain((start <= end).then_some(end))
    }

    fn runs(&self) -> &[(u64, u64)] {
        self.runs.as_deref().unwrap_or(&[(0, u64::MAX)])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_view_has_each_index_of_the_window_once_and_the_last_one() {
        let window = Window::of(vec![(20, 22), (0, 3), (2, 2), (3, 4)]);
        assert_eq!(Vec::from_iter(window.indexes(2..=30)), [2, 3, 4, 20, 21, 22, 30]);
        assert_eq!(Vec::from_iter(window.indexes(4..=21)), [4, 20, 21]);
        assert_eq!(Vec::from_iter(Window::WHOLE.indexes(3..=5)), [3, 4, 5]);
        assert_eq!(window.indexes(RangeInclusive::new(1, 0)).count(), 0);
    }
}
