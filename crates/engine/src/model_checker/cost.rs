//! A lower bound on the steps that it takes to reach a node's state or to send a message.
//!
//! Two causes of a step can share much of their past, so their costs cannot be added. A cost therefore counts each node's
//! steps separately, as a vector clock does, and two costs combine by taking the larger count for each node. The counts are
//! in unary, so that this is a bitwise or.

use super::Bounds;
use super::bounds::Bounded;
use crate::protocol::cluster::NodeId;

/// The kinds of step that are counted together. Each request is a kind of its own, because only one node can receive it.
const KINDS: [Bounded; 3] = [Bounded::Timeout, Bounded::Heartbeat, Bounded::Crash];

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Cost {
    /// The steps of each node.
    steps: u64,
    /// The steps of each bounded kind at each node.
    bounded: u64,
    /// The steps of all nodes together, which can be more than the counts show.
    pub total: u8,
}

impl Cost {
    /// The cost of having both.
    pub fn and(self, other: Cost) -> Cost {
        let steps = self.steps | other.steps;
        let total = self.total.max(other.total).max(steps.count_ones() as u8);
        Cost { steps, bounded: self.bounded | other.bounded, total }
    }

    /// The cost of having at least one of them.
    pub fn or(self, other: Cost) -> Cost {
        let (steps, bounded) = (self.steps & other.steps, self.bounded & other.bounded);
        Cost { steps, bounded, total: self.total.min(other.total) }
    }

    pub(crate) fn is_at_most(self, other: Cost) -> bool {
        (self.steps & !other.steps | self.bounded & !other.bounded) == 0
            && self.total <= other.total
    }
}

/// One count for each node, side by side in a word.
#[derive(Clone, Copy)]
struct Counts {
    first_bit: usize,
    width: usize,
}

impl Counts {
    /// The bits of the nodes from `first` on.
    fn bits(self, first: usize, nodes: usize) -> u64 {
        (((1_u128 << (nodes * self.width)) - 1) << (self.first_bit + first * self.width)) as u64
    }

    /// Adds 1 to a node's count, unless it is full. A count that is too low is still a lower bound.
    fn raise(self, word: u64, node: NodeId) -> u64 {
        let free = self.bits(node.index(), 1) & !word;
        word | free.isolate_lowest_one()
    }
}

/// How costs are counted for a cluster and its bounds.
pub struct Scale {
    steps: Counts,
    /// For each kind, its counts, all of their bits, and its bound.
    kinds: Vec<(Counts, u64, u32)>,
}

impl Scale {
    /// Counting the steps of each node makes the total more accurate, but leaves a part with many more costs.
    pub fn new(nodes: usize, bounds: &Bounds, counts_steps: bool) -> Scale {
        let most = |kind| usize::from(bounds.most(kind).unwrap_or(u8::MAX));
        let mut each = KINDS.map(most).to_vec();
        each.resize(KINDS.len() + most(Bounded::Request), 1);
        // If the bounds do not fit into a word, the counts get narrower.
        let widest =
            if nodes * each.iter().sum::<usize>() <= 64 { 64 } else { 64 / nodes / each.len() };
        let (mut kinds, mut first_bit) = (Vec::new(), 0);
        for most in each {
            let counts = Counts { first_bit, width: most.min(widest) };
            first_bit += nodes * counts.width;
            kinds.push((counts, counts.bits(0, nodes), most as u32));
        }
        Scale {
            steps: Counts { first_bit: 0, width: if counts_steps { 64 / nodes } else { 0 } },
            kinds,
        }
    }

    /// False if a cost exceeds the bound of some kind.
    pub fn allows(&self, cost: Cost) -> bool {
        self.kinds.iter().all(|(_, bits, most)| (cost.bounded & bits).count_ones() <= *most)
    }

    /// The cost after one more step of a node, unless the bound of that kind of step is used up. A request comes after
    /// `requests` others.
    pub fn after(
        &self,
        cost: Cost,
        node: NodeId,
        kind: Option<Bounded>,
        requests: u8,
    ) -> Option<Cost> {
        let index = |kind| {
            KINDS.iter().position(|it| *it == kind).unwrap_or(KINDS.len() + usize::from(requests))
        };
        let bounded = match kind.map(|kind| self.kinds[index(kind)]) {
            None => cost.bounded,
            Some((_, bits, most)) if (cost.bounded & bits).count_ones() >= most => return None,
            Some((counts, ..)) => counts.raise(cost.bounded, node),
        };
        Some(Cost { steps: self.steps.raise(cost.steps, node), bounded, total: cost.total + 1 })
    }
}
