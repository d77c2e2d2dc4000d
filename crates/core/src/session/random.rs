//! Random choices for practice problems and random tests. They come from the simulator's streams, so a seed gives the same
//! choices on every machine. Links store seeds, so the number and the order of the draws must never change.

use quorarium_engine::protocol::cluster::{NodeId, NodeSet};
use quorarium_engine::sim::random::{Source, Streams};
use std::ops::RangeInclusive;

/// A generator gives up after this many drafts, so that a mistake in it cannot hang the page.
const DRAFTS_MAX: usize = 20_000;

/// A stream of random numbers.
pub(crate) struct Random(Streams);

impl Random {
    pub(crate) fn new(seed: u32) -> Random {
        Random(Streams::new(seed))
    }

    /// Mixes a name into the seed, so that two families of problems do not draw the same state from one seed.
    pub(crate) fn named(name: &str, seed: u32) -> Random {
        let fnv = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        Random::new(name.bytes().fold(0x811c_9dc5, fnv) ^ seed)
    }

    /// A new stream that is seeded from this one.
    pub(crate) fn fork(&mut self) -> Random {
        Random::new(self.0.below(Source::Choice, u32::MAX))
    }

    /// A number from 0 to `bound` - 1.
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0.below(Source::Choice, bound as u32) as usize
    }

    /// A number in the range.
    pub(crate) fn within(&mut self, range: RangeInclusive<usize>) -> usize {
        range.start() + self.below(range.end() + 1 - range.start())
    }

    /// True with this probability. A probability of 0 draws no number.
    pub(crate) fn chance(&mut self, percent: u32) -> bool {
        percent > 0 && self.below(100) < percent as usize
    }

    /// One of the items, of which there must be at least one.
    pub(crate) fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())].clone()
    }

    /// One of several values, with a probability that is proportional to its weight, or `None` if all weights are 0.
    pub(crate) fn weighted<T>(&mut self, values: impl IntoIterator<Item = (T, u32)>) -> Option<T> {
        let values: Vec<(T, u32)> = values.into_iter().collect();
        let mut rest = self.0.below(Source::Choice, values.iter().map(|(_, weight)| weight).sum());
        for (value, weight) in values {
            if rest < weight {
                return Some(value);
            }
            rest -= weight;
        }
        None
    }

    /// One of these nodes.
    pub(crate) fn node(&mut self, nodes: NodeSet) -> Option<NodeId> {
        nodes.iter().nth(self.below(nodes.len()))
    }

    /// A group of `size` of these nodes that includes `member`.
    pub(crate) fn group(&mut self, member: NodeId, nodes: NodeSet, size: usize) -> NodeSet {
        let mut group = NodeSet::from(member);
        while group.len() < size
            && let Some(next) = self.node(nodes - group)
        {
            group.insert(next);
        }
        group
    }

    /// Puts the items in a random order.
    pub(crate) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.below(last + 1));
        }
    }

    /// Calls `draft` until it returns a result.
    pub(crate) fn until<T>(
        &mut self,
        mut draft: impl FnMut(&mut Random) -> Option<T>,
    ) -> Result<T, String> {
        let found = (0..DRAFTS_MAX).find_map(|_| draft(self));
        found.ok_or_else(|| "no suitable problem was found for this seed".to_string())
    }
}
