//! A state as a row of numbers. Its digest is the sum of its parts' digests, so a successor's digest costs only a few
//! additions. With symmetry reduction, it is the smallest sum under all renamings.

use super::bounds::Spent;
use super::tables::{Digests, Tables};
use crate::protocol::cluster::NodeId;

/// The number of words before a stored row's parts.
const HEAD: usize = 5;

/// Marks a node that is not a loose end.
pub const TIED: u32 = u32::MAX;

#[derive(Clone, Default)]
pub struct Row {
    pub memory: u32,
    pub connections: u32,
    pub spent: Spent,
    /// The first node that was elected, if the search needs it.
    pub elected: Option<NodeId>,
    /// The nodes in order, followed by the messages. Those on a FIFO link are in the order in which they were sent.
    pub parts: Vec<u32>,
    /// For each node that is a loose end, its latest transition. The list is empty if the search does not count loose ends.
    /// It describes the schedule that first reached the state, so it is not part of the digest.
    pub loose: Vec<u32>,
    sums: Digests,
}

impl Row {
    /// Becomes a copy of another row, with these bounds used up.
    pub fn copy(&mut self, other: &Row, spent: Spent) {
        (self.memory, self.connections) = (other.memory, other.connections);
        (self.spent, self.elected, self.sums) = (spent, other.elected, other.sums);
        self.parts.clone_from(&other.parts);
        self.loose.clone_from(&other.loose);
    }

    fn add(&mut self, digests: &Digests) {
        self.sums = std::array::from_fn(|at| self.sums[at].wrapping_add(digests[at]));
    }

    fn subtract(&mut self, digests: &Digests) {
        self.sums = std::array::from_fn(|at| self.sums[at].wrapping_sub(digests[at]));
    }

    /// Computes the sums from scratch, for a cluster of this size.
    pub fn sum(&mut self, tables: &Tables, size: usize) {
        self.sums = tables.memories[self.memory as usize].digests;
        for at in 0..self.parts.len() {
            let part = self.parts[at];
            self.add(if at < size {
                &tables.local(part).digests
            } else {
                &tables.letter(part).digests
            });
        }
    }

    pub(crate) fn put_local(&mut self, tables: &Tables, number: u32) {
        let local = tables.local(number);
        let before = std::mem::replace(&mut self.parts[local.node.index()], number);
        self.subtract(&tables.local(before).digests);
        self.add(&local.digests);
    }

    pub(crate) fn put_memory(&mut self, tables: &Tables, memory: u32) {
        if memory != self.memory {
            self.subtract(&tables.memories[self.memory as usize].digests);
            self.add(&tables.memories[memory as usize].digests);
            self.memory = memory;
        }
    }

    pub fn send(&mut self, tables: &Tables, letter: u32) {
        self.add(&tables.letter(letter).digests);
        self.parts.push(letter);
    }

    /// Removes the message at an index. The others keep their order only if they have to.
    pub fn take(&mut self, tables: &Tables, at: usize, is_fifo: bool) -> u32 {
        let letter = if is_fifo { self.parts.remove(at) } else { self.parts.swap_remove(at) };
        self.subtract(&tables.letter(letter).digests);
        letter
    }

    /// Removes the messages that match.
    pub fn lose(&mut self, tables: &Tables, size: usize, is_lost: impl Fn(&Row, u32) -> bool) {
        let mut kept = size;
        for at in size..self.parts.len() {
            let letter = self.parts[at];
            if is_lost(self, letter) {
                self.subtract(&tables.letter(letter).digests);
            } else {
                self.parts[kept] = letter;
                kept += 1;
            }
        }
        self.parts.truncate(kept);
    }

    /// Its digest. `order` is a digest of the order of its messages, or 0 if that does not matter.
    pub fn digest(&self, tables: &Tables, order: u64) -> u64 {
        let least = self.sums.iter().fold(u64::MAX, |least, sum| least.min(*sum));
        let least =
            least.wrapping_add(order) ^ tables.connections[self.connections as usize].digest;
        // The minimum of several sums is biased toward small values, so it is mixed again.
        (least ^ least >> 32).wrapping_add(self.counts()).wrapping_mul(0x9E37_79B9_7F4A_7C15)
    }

    /// The bounds that are used up, and in the highest byte the elected node.
    fn counts(&self) -> u64 {
        self.spent.0 | self.elected.map_or(0, |node| u64::from(node.0) + 1) << 56
    }

    pub fn store(&self, words: &mut Vec<u32>) {
        let lengths = (self.loose.len() << 16 | self.parts.len()) as u32;
        let counts = self.counts();
        let head: [u32; HEAD] =
            [lengths, self.memory, self.connections, counts as u32, (counts >> 32) as u32];
        words.extend_from_slice(&head);
        words.extend_from_slice(&self.parts);
        words.extend_from_slice(&self.loose);
    }

    /// Reads the row that some words begin with, except for its sums.
    pub fn load(&mut self, words: &[u32]) {
        (self.memory, self.connections) = (words[1], words[2]);
        self.spent = Spent(u64::from(words[3]) | u64::from(words[4] & 0xFF_FFFF) << 32);
        self.elected = ((words[4] >> 24) as u8).checked_sub(1).map(NodeId);
        let (parts, loose) = words[HEAD..Row::length(words)].split_at(words[0] as usize & 0xFFFF);
        parts.clone_into(&mut self.parts);
        loose.clone_into(&mut self.loose);
    }

    /// The number of words of the row that some words begin with.
    pub fn length(words: &[u32]) -> usize {
        HEAD + (words[0] as usize & 0xFFFF) + (words[0] as usize >> 16)
    }
}
