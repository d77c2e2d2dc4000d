//! What a search over all schedules needs of a protocol: digests that tell its states apart, and its invariants one by one.
//!
//! It stands beside [`Protocol`] and not in it, so that only a page that searches fetches this code.

use super::Protocol;
use super::cluster::{Cluster, NodeSet};
use super::digest::Digest;
use super::erased::{AnyGhost, AnyNode, Typed, Witness};
use std::hash::Hash;

/// A protocol whose schedules can be searched.
pub trait Explorable: Protocol + Hash {
    /// The invariants that are the paper's main theorems.
    const THEOREMS: &[&str];

    /// The digest of what the ghost remembers of the past. What it only copies from the present nodes is left out.
    fn past(ghost: &Self::Ghost) -> u64;

    /// The nodes whose names make no difference to anybody.
    fn interchangeable(_cluster: &Cluster) -> NodeSet {
        NodeSet::EMPTY
    }
}

/// The same without types.
#[derive(Clone, Copy)]
pub struct Theory {
    /// See [`Explorable::THEOREMS`].
    pub theorems: &'static [&'static str],
    /// The digest of a process.
    pub process: fn(&dyn AnyNode) -> u64,
    /// See [`Explorable::past`].
    pub past: fn(&AnyGhost) -> u64,
    /// See [`Explorable::interchangeable`].
    pub interchangeable: fn(&Cluster) -> NodeSet,
    /// True if the invariant at this index holds for the node that just changed.
    pub holds: fn(usize, &AnyGhost, &dyn Witness) -> bool,
    /// Records that node in the ghost, and checks nothing.
    pub observe: fn(&mut AnyGhost, &dyn Witness),
}

impl Theory {
    /// That of a protocol.
    pub fn of<P: Explorable>() -> Theory {
        Theory {
            theorems: P::THEOREMS,
            process: |process| Digest::of(process.process_as::<P>()),
            past: |ghost| P::past(ghost.read()),
            interchangeable: P::interchangeable,
            holds: |index, ghost, witness| {
                P::invariants()[index].1(ghost.read(), &Typed::<P>::new(witness)).is_ok()
            },
            observe: |ghost, witness| P::observe(ghost.write(), &Typed::<P>::new(witness)),
        }
    }
}
