//! Majorities.

use crate::protocol::cluster::NodeSet;

/// The smallest number of nodes that is more than half of `size`: any two such groups share a node.
pub fn majority(size: usize) -> usize {
    size / 2 + 1
}

/// The greatest value that at least `needed` of these have reached, or 0 if there is none. For a
/// majority of match indexes, that is the last index that a majority has stored.
pub fn reached_by(values: impl Iterator<Item = u64> + Clone, needed: usize) -> u64 {
    if needed == 0 {
        return 0;
    }

    // Clusters are small, so counting is cheaper than allocating a list to sort.
    let count_at_least = |value: u64| values.clone().filter(|other| *other >= value).count();
    let mut greatest = 0;
    for value in values.clone() {
        if value > greatest && count_at_least(value) >= needed {
            greatest = value;
        }
    }
    greatest
}

/// The nodes to add to `have` to make it a quorum of `size` nodes, or `None` if there are not
/// enough `candidates`. The last nodes are taken first, because a scenario usually acts on the
/// first ones.
pub(super) fn top_up(have: NodeSet, candidates: NodeSet, size: usize) -> Option<NodeSet> {
    let missing = size.saturating_sub(have.len());
    let candidates = candidates - have;
    let spare = candidates.len().checked_sub(missing)?;
    Some(candidates.iter().skip(spare).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_majority_is_more_than_half() {
        assert_eq!((1..=9).map(majority).collect::<Vec<_>>(), [1, 2, 2, 3, 3, 4, 4, 5, 5]);
    }

    #[test]
    fn the_median_of_match_indexes_is_reached_by_a_majority() {
        assert_eq!(reached_by([5, 1, 3, 2, 4].into_iter(), 3), 3);
        assert_eq!(reached_by([5, 1].into_iter(), 2), 1);
        assert_eq!(reached_by([].into_iter(), 1), 0);
    }
}
