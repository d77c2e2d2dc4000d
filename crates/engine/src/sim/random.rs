//! The world's randomness: one ChaCha8 stream for each link direction, node and fault source.

use crate::protocol::digest::Digest;
use crate::protocol::time::Micros;
use litemap::LiteMap;
use rand::{Rng, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::hash::Hash;
use std::ops::RangeInclusive;

/// What random numbers are used for. Each use has its own stream, so that dropping one message or moving one slider does
/// not change the numbers drawn for anything else.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Source {
    /// The delay of a message on a link, by its two ends.
    Latency(u16, u16),
    /// The loss of a message on a link.
    Loss(u16, u16),
    /// The duplication of a message on a link, and the copy's delay.
    Duplicate(u16, u16),
    /// The lengths of a node's timers.
    Timer(u16),
    /// The times between the writes of an open loop.
    Load,
    /// A choice among things: the stores of a range, the key of a write.
    Choice,
}

impl Source {
    fn stream(self) -> u64 {
        let (kind, a, b) = match self {
            Source::Latency(from, to) => (1, from, to),
            Source::Loss(from, to) => (2, from, to),
            Source::Duplicate(from, to) => (3, from, to),
            Source::Timer(node) => (4, node, 0),
            Source::Load => (5, 0, 0),
            Source::Choice => (6, 0, 0),
        };
        kind << 32 | u64::from(a) << 16 | u64::from(b)
    }
}

const BUFFER: usize = 64;

/// All streams of one seed, each with its own counter.
#[derive(Clone, Debug)]
pub struct Streams {
    seed: u32,
    /// The streams by their numbers, which are faster to compare than their sources.
    streams: LiteMap<u64, Stream>,
}

#[derive(Debug)]
struct Stream {
    source: Source,
    drawn: u64,
    /// The block of words that holds the next one. The seed and the counter determine it, so clones omit it.
    block: Option<Box<[u32; BUFFER]>>,
}

impl Clone for Stream {
    fn clone(&self) -> Self {
        Stream { block: None, ..*self }
    }
}

impl Streams {
    /// Creates the streams of a seed.
    pub fn new(seed: u32) -> Self {
        Streams { seed, streams: LiteMap::new() }
    }

    /// A whole number from 0 to `bound` - 1.
    ///
    /// We implement the multiply-and-shift ourselves, so that a library update cannot change what an old link shows. The
    /// bias is at most `bound` / 2^32, which is negligible for delays in microseconds.
    pub fn below(&mut self, source: Source, bound: u32) -> u32 {
        let word = self.word(source);
        ((u64::from(word) * u64::from(bound)) >> 32) as u32
    }

    /// A duration within the inclusive range.
    pub fn length(&mut self, source: Source, range: &RangeInclusive<Micros>) -> Micros {
        let span = (*range.end() - *range.start()).0;
        if span == 0 {
            return *range.start();
        }
        // A span longer than about an hour is drawn in milliseconds, because a word has 32 bits.
        match u32::try_from(span + 1) {
            Ok(bound) => *range.start() + Micros(u64::from(self.below(source, bound))),
            Err(_) => {
                let bound = u32::try_from(span / 1_000).unwrap_or(u32::MAX);
                *range.start() + Micros(u64::from(self.below(source, bound)) * 1_000)
            }
        }
    }

    /// A number from the exponential distribution with this mean, of at most 32 bits.
    ///
    /// Logarithms differ between machines, so this uses von Neumann's method (1951), which needs only comparisons. A
    /// decreasing run that starts with x has odd length with probability e^-x, and each run of even length adds one whole
    /// mean.
    pub fn exponential(&mut self, source: Source, mean: u64) -> u64 {
        let mut whole = 0;
        loop {
            let first = self.word(source);
            let (mut last, mut is_odd) = (first, true);
            while let next = self.word(source)
                && next < last
            {
                (last, is_odd) = (next, !is_odd);
            }
            if is_odd {
                return whole + ((u64::from(first) * mean) >> 32);
            }
            whole += mean;
        }
    }

    /// True with a probability of `share` thousandths. No number is drawn if `share` is 0.
    pub fn happens(&mut self, source: Source, share: u16) -> bool {
        share > 0 && self.below(source, 1000) < u32::from(share)
    }

    /// Frees the words that were computed ahead; they are computed again when they are needed.
    pub fn shrink(&mut self) {
        self.streams.iter_mut().for_each(|(_, stream)| stream.block = None);
    }

    /// A digest of the numbers drawn from each stream so far.
    pub fn digest(&self) -> u64 {
        let mut hasher = Digest::new();
        for stream in self.streams.values() {
            (stream.source, stream.drawn).hash(&mut hasher);
        }
        std::hash::Hasher::finish(&hasher)
    }

    fn word(&mut self, source: Source) -> u32 {
        let seed = self.seed;
        let stream = self.streams.entry(source.stream()).or_insert_with(|| Stream {
            source,
            drawn: 0,
            block: None,
        });
        let index = (stream.drawn % BUFFER as u64) as usize;
        if index == 0 {
            stream.block = None;
        }
        let block =
            stream.block.get_or_insert_with(|| block(seed, source, stream.drawn / BUFFER as u64));
        stream.drawn += 1;
        block[index]
    }
}

fn block(seed: u32, source: Source, number: u64) -> Box<[u32; BUFFER]> {
    let mut generator = ChaCha8Rng::seed_from_u64(u64::from(seed));
    generator.set_stream(source.stream());
    generator.set_word_pos(u128::from(number) * BUFFER as u128);
    Box::new(std::array::from_fn(|_| generator.next_u32()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An old link must show what it showed: these words may never change.
    #[test]
    fn streams_are_golden() {
        let mut streams = Streams::new(7);
        let words: Vec<u32> = (0..3).map(|_| streams.word(Source::Latency(0, 1))).collect();
        assert_eq!(words, [2_708_218_641, 1_260_854_919, 136_369_186]);
        assert_eq!(streams.word(Source::Timer(4)), 3_692_556_816);
    }

    #[test]
    fn a_copy_goes_on_as_the_original_does() {
        let mut streams = Streams::new(3);
        for drawn in 0..200 {
            let mut copy = streams.clone();
            let (left, right) = (streams.word(Source::Timer(0)), copy.word(Source::Timer(0)));
            assert_eq!(left, right, "after {drawn} words");
        }
    }
}
