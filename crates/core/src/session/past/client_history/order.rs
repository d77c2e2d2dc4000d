//! Checks an order of the calls that a reader has chosen.

use super::ClientHistory;
use quorarium_engine::sim::linearize::access;

/// A read whose result differs from the value that a single copy would have had at its place in an order.
pub(crate) struct Contradiction<'a> {
    pub read: usize,
    /// The value that the read would have returned.
    pub expected: Option<&'a str>,
}

impl ClientHistory {
    /// Runs calls on a single copy in this order, and returns the first read that had another result in the history.
    pub(crate) fn contradiction(&self, order: &[usize]) -> Option<Contradiction<'_>> {
        order.iter().enumerate().find_map(|(place, &read)| {
            let (key, result) = self.value(read).filter(|_| !self.is_write(read))?;
            let earlier =
                self.given.iter().chain(order[..place].iter().map(|it| &self.checked[*it]));
            let accesses = earlier.rev().filter_map(|call| access(&call.operation));
            let expected = accesses.filter(|it| it.0 == key).find_map(|(_, written)| written);

            (expected != result).then_some(Contradiction { read, expected })
        })
    }
}
