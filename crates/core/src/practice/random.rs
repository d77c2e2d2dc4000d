//! The random choices of a generator. They come from the simulator's streams, so a link always shows the same problem.

use crate::sim::random::{Source, Streams};
use std::ops::RangeInclusive;

/// A generator gives up after this many drafts, so that a mistake in it cannot hang the page.
const DRAFTS_MAX: usize = 20_000;

/// A stream of random numbers.
pub(super) struct Random(Streams);

impl Random {
    /// Creates a stream. The name is mixed into the seed, so that two families do not draw the same state from one seed.
    pub(super) fn new(name: &str, seed: u32) -> Random {
        let fnv = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        Random(Streams::new(name.bytes().fold(0x811c_9dc5, fnv) ^ seed))
    }

    /// A number from 0 to `bound` - 1.
    pub(super) fn below(&mut self, bound: usize) -> usize {
        self.0.below(Source::Choice, bound as u32) as usize
    }

    /// A number in the range.
    pub(super) fn within(&mut self, range: RangeInclusive<usize>) -> usize {
        range.start() + self.below(range.end() + 1 - range.start())
    }

    /// True with this probability.
    pub(super) fn chance(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }

    /// One of the items, of which there must be at least one.
    pub(super) fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())].clone()
    }

    /// Puts the items in a random order.
    pub(super) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.below(last + 1));
        }
    }

    /// Calls `draft` until it returns a result.
    pub(super) fn until<T>(
        &mut self,
        mut draft: impl FnMut(&mut Random) -> Option<T>,
    ) -> Result<T, String> {
        let found = (0..DRAFTS_MAX).find_map(|_| draft(self));
        found.ok_or_else(|| "no suitable problem was found for this seed".to_string())
    }
}
