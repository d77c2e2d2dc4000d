//! Elections in which the nodes rank the candidates: each node's vote, and why one vote beats another.

use super::cluster::NodeId;
use std::cmp::Ordering;
use std::fmt::Display;

/// What a node's row shows during such an election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoteView {
    /// The English title of the value by which the node's log is ranked: "last zxid".
    pub title: &'static str,
    /// That value, for the node's own log.
    pub rank: String,
    /// The node that it votes for, or that it has settled on.
    pub candidate: NodeId,
}

/// The comparison of two votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ranking {
    /// The candidate of the better vote.
    pub winner: NodeId,
    /// The candidate of the other vote.
    pub loser: NodeId,
    /// The criteria in order. The first that is not a tie decides.
    pub criteria: Vec<Criterion>,
}

/// One criterion of a [`Ranking`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Criterion {
    /// Its English name: "Higher epoch".
    pub name: &'static str,
    /// The winner's value and the loser's.
    pub values: [String; 2],
    /// How the winner's value compares with the loser's.
    pub order: Ordering,
    /// True if it compares the values that [`VoteView::rank`] shows.
    pub is_in_rows: bool,
}

impl Criterion {
    /// Compares the winner's value with the loser's.
    pub fn new<T: Ord + Display>(name: &'static str, winner: T, loser: T) -> Criterion {
        let values = [winner.to_string(), loser.to_string()];
        Criterion { name, values, order: winner.cmp(&loser), is_in_rows: false }
    }
}

impl Ranking {
    /// The position of the criterion that decides.
    pub fn deciding(&self) -> Option<usize> {
        self.criteria.iter().position(|criterion| criterion.order.is_ne())
    }
}
