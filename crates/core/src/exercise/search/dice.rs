//! The random choices of one run.

use crate::protocol::cluster::{NodeId, NodeSet};
use crate::sim::random::{Source, Streams};

/// A random generator that gives the same choices for a seed on every machine.
pub struct Dice(Streams);

impl Dice {
    pub fn new(seed: u32) -> Dice {
        Dice(Streams::new(seed))
    }

    /// A number from 0 to `bound` - 1.
    pub fn below(&mut self, bound: u32) -> u32 {
        self.0.below(Source::Choice, bound)
    }

    /// True with this probability.
    pub fn chance(&mut self, percent: u32) -> bool {
        percent > 0 && self.below(100) < percent
    }

    /// One of several values, each as likely as the others.
    pub fn one_of<T: Copy, const N: usize>(&mut self, values: [T; N]) -> T {
        values[self.below(N as u32) as usize]
    }

    /// One of several values, each as likely as its weight says, or `None` if all weights are 0.
    pub fn weighted<T>(&mut self, values: impl IntoIterator<Item = (T, u32)>) -> Option<T> {
        let values: Vec<(T, u32)> = values.into_iter().collect();
        let mut rest = self.below(values.iter().map(|(_, weight)| weight).sum());
        for (value, weight) in values {
            if rest < weight {
                return Some(value);
            }
            rest -= weight;
        }
        None
    }

    /// One of these nodes.
    pub fn node(&mut self, nodes: NodeSet) -> Option<NodeId> {
        nodes.iter().nth(self.below(nodes.len() as u32) as usize)
    }

    /// A group of `size` of these nodes that includes `member`.
    pub fn group(&mut self, member: NodeId, nodes: NodeSet, size: usize) -> NodeSet {
        let mut group = NodeSet::from(member);
        while group.len() < size
            && let Some(next) = self.node(nodes - group)
        {
            group.insert(next);
        }
        group
    }
}
