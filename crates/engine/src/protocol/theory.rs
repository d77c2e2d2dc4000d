//! What the model checker needs from a protocol: digests that distinguish its states, and its individual invariants.
//!
//! This is separate from [`Protocol`], so that only a page that runs a search downloads this code.

use super::Protocol;
use super::cluster::{Cluster, NodeSet};
use super::digest::Digest;
use super::erased::{AnyGhost, AnyNode, Typed, Witness};
use std::hash::Hash;

/// A protocol whose schedules can be searched.
pub trait Explorable: Protocol + Hash {
    /// The invariants that are the paper's main theorems.
    const THEOREMS: &[&str];

    /// The digest of the history that the ghost records, excluding what it merely copies from the current nodes.
    fn past(ghost: &Self::Ghost) -> u64;

    /// The nodes that are symmetric, so that renaming them changes nothing.
    fn interchangeable(_cluster: &Cluster) -> NodeSet {
        NodeSet::EMPTY
    }
}

/// The type-erased form of [`Explorable`].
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
    /// The theory of a protocol.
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
