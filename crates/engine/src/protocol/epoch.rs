//! The term, epoch or ballot of a leader.

use std::fmt;

/// A term, an epoch or a ballot, which is 0 before the first. Ballots of the same round are distinguished by their
/// proposers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch {
    /// The term, the epoch, or the ballot's round.
    pub number: u64,
    /// The position of the ballot's proposer in the cluster.
    pub proposer: Option<u8>,
}

/// The number of colors.
pub(crate) const HUES: u64 = 8;

impl Epoch {
    /// Its color in a fixed cycle, from 1, or 0 if there is no epoch yet. The pictures of a run assign colors in order of
    /// appearance instead, because rivals can share a color in this cycle.
    pub fn hue(self) -> u64 {
        let Some(before) = self.number.checked_sub(1) else { return 0 };
        match self.proposer {
            None => before % HUES + 1,
            Some(index) => (before % HUES * 5 + u64::from(index)) % HUES + 1,
        }
    }
}

impl From<u64> for Epoch {
    fn from(number: u64) -> Epoch {
        Epoch { number, proposer: None }
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.number.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terms_go_round_and_rivals_differ() {
        assert_eq!([0, 1, 8, 9, 17].map(|term| Epoch::from(term).hue()), [0, 1, 8, 1, 1]);
        let ballot = |number, index| Epoch { number, proposer: Some(index) }.hue();
        let hues: Vec<u64> =
            (1..=3).flat_map(|round| [ballot(round, 0), ballot(round, 1)]).collect();
        assert!((0..6).all(|at| !hues[..at].contains(&hues[at])), "{hues:?}");
    }
}
