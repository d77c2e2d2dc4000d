//! Transactions, and histories of them in the order of zxids.

use crate::protocol::cluster::Cluster;
use crate::protocol::command::{Command, Origin};
use crate::protocol::consequence::LostEntry;
use crate::protocol::digest::Digest;
use crate::protocol::inspect::Variable;
use crate::protocol::list::{ListItem, SharedList};
use crate::protocol::shared_vec::SharedVec;
use crate::protocol::value::Value;
use crate::translation::tr;
use std::fmt;
use std::hash::{Hash, Hasher};

/// A transaction identifier: the epoch of the primary that broadcast it, and its position among that primary's broadcasts.
///
/// ZooKeeper keeps the pair in 64 bits, 32 for each; zxids are compared as pairs (Zab §III-A).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid {
    /// The epoch.
    pub epoch: u64,
    /// The counter, from 1 in each epoch. 0 is the position before the epoch's first transaction.
    pub counter: u64,
}

impl Zxid {
    /// The zxid before all transactions.
    pub const ZERO: Zxid = Zxid { epoch: 0, counter: 0 };

    /// The zxid of a NEWLEADER in ZooKeeper: the epoch with counter 0.
    pub(crate) fn of_epoch(epoch: u64) -> Self {
        Zxid { epoch, counter: 0 }
    }

    /// The observer's number for it.
    pub fn origin(self) -> Origin {
        Origin { epoch: self.epoch, counter: self.counter }
    }
}

/// `2.3`, as people write it.
impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.epoch, self.counter)
    }
}

impl Variable for Zxid {
    fn value(&self, _cluster: &Cluster) -> Value {
        Value::Word(self.to_string())
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// A range of transactions, given by its first and last zxid: "1.2", "1.1 and 1.2", or "1.1 through 1.3". A range that starts at zero is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Zxids(pub Zxid, pub Zxid);

impl Variable for Zxids {
    fn value(&self, _cluster: &Cluster) -> Value {
        match self {
            Zxids(Zxid::ZERO, _) => Value::None,
            Zxids(first, last) if first == last => Value::Word(first.to_string()),
            Zxids(first, last)
                if (first.epoch, first.counter + 1) == (last.epoch, last.counter) =>
            {
                Value::List(vec![Value::Word(first.to_string()), Value::Word(last.to_string())])
            }
            Zxids(first, last) => Value::Word(tr!("{first} through {last}", first, last)),
        }
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

/// A transaction ⟨v, z⟩.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    /// z.
    pub zxid: Zxid,
    /// v.
    pub command: Command,
}

/// `1.2:x=1`, or the zxid alone, as scenarios write it.
impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.command.is_unstated() {
            true => self.zxid.fmt(f),
            false => write!(f, "{}:{}", self.zxid, self.command),
        }
    }
}

impl ListItem for Transaction {
    fn text(&self) -> String {
        self.to_string()
    }
}

/// A history h: transactions by index, from 1.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    transactions: SharedVec<Transaction>,
    /// The number of leading transactions whose zxids increase. This is all of them unless a rule is off.
    sorted: u64,
}

impl Hash for History {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.transactions.hash(state);
    }
}

impl History {
    /// The transactions as conditions read them.
    pub(super) fn items(&self) -> &dyn SharedList {
        &self.transactions
    }

    /// The number of transactions, which is the index of the last one.
    pub fn len(&self) -> u64 {
        self.transactions.len() as u64
    }

    /// True if there is none.
    pub fn is_empty(&self) -> bool {
        self.transactions.is_empty()
    }

    /// The last zxid; zero if there is none.
    pub fn last(&self) -> Zxid {
        self.transactions.last().map_or(Zxid::ZERO, |last| last.zxid)
    }

    /// A transaction.
    pub fn get(&self, index: u64) -> Option<&Transaction> {
        self.transactions.get(usize::try_from(index.checked_sub(1)?).ok()?)
    }

    /// The zxid at an index: zero at index 0 and beyond the end.
    pub fn zxid(&self, index: u64) -> Zxid {
        self.get(index).map_or(Zxid::ZERO, |found| found.zxid)
    }

    /// The zxids between two indexes. The range is empty if `first` is greater than `last`.
    pub fn zxids(&self, first: u64, last: u64) -> Zxids {
        if first > last {
            Zxids(Zxid::ZERO, Zxid::ZERO)
        } else {
            Zxids(self.zxid(first), self.zxid(last))
        }
    }

    /// The transactions after an index, as the observer records them when they are discarded.
    pub(super) fn lost_after(&self, kept: u64) -> Vec<LostEntry> {
        let lost = |index| {
            let Transaction { zxid, command } = self.get(index)?.clone();
            Some(LostEntry { index, epoch: zxid.epoch.into(), origin: zxid.origin(), command })
        };
        (kept + 1..=self.len()).filter_map(lost).collect()
    }

    /// The index of a transaction.
    pub fn index_of(&self, zxid: Zxid) -> Option<u64> {
        let is_it = |index: &u64| *index > 0 && self.zxid(*index) == zxid;
        self.unsorted().find(is_it).or_else(|| Some(self.search_sorted(zxid)).filter(is_it))
    }

    /// The last index whose zxid is not above this one; 0 if there is none.
    pub(crate) fn index_up_to(&self, zxid: Zxid) -> u64 {
        let unsorted = self.unsorted().find(|index| self.zxid(*index) <= zxid);
        unsorted.unwrap_or_else(|| self.search_sorted(zxid))
    }

    /// The indexes after the sorted part, from the last one down.
    fn unsorted(&self) -> impl Iterator<Item = u64> {
        (self.sorted + 1..=self.len()).rev()
    }

    /// The last index in the sorted part whose zxid is not above this one.
    fn search_sorted(&self, zxid: Zxid) -> u64 {
        last_where(self.sorted, |index| self.zxid(index) <= zxid)
    }

    /// All transactions in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Transaction> {
        self.transactions.iter()
    }

    /// The transactions from an index on.
    pub fn from(&self, index: u64) -> impl Iterator<Item = &Transaction> {
        self.transactions.iter_from(usize::try_from(index.max(1) - 1).unwrap_or(usize::MAX))
    }

    /// Appends a transaction and returns its index.
    pub fn push(&mut self, transaction: Transaction) -> u64 {
        if self.sorted == self.len() && (self.is_empty() || self.last() < transaction.zxid) {
            self.sorted += 1;
        }
        self.transactions.push(transaction);
        self.len()
    }

    /// Drops everything after an index.
    pub fn truncate(&mut self, index: u64) {
        self.transactions.truncate(usize::try_from(index).unwrap_or(usize::MAX));
        self.sorted = self.sorted.min(index);
    }

    /// The digest of the first `index` transactions.
    pub(crate) fn prefix_digest(&self, index: u64) -> u64 {
        self.transactions.prefix_digest(usize::try_from(index).unwrap_or(usize::MAX))
    }

    /// The length of the common prefix of two histories.
    pub(crate) fn common_with(&self, other: &History) -> u64 {
        let is_common = |index| self.prefix_digest(index) == other.prefix_digest(index);
        last_where(self.len().min(other.len()), is_common)
    }

    /// True if the other history begins with all of this one.
    pub fn is_prefix_of(&self, other: &History) -> bool {
        self.transactions.is_prefix_of(&other.transactions)
    }
}

/// The last index up to `end` at which a condition holds, or 0. The condition must hold at all earlier indexes too.
///
/// The answer is usually near the end, so the search starts there, with steps that double in length.
fn last_where(end: u64, holds: impl Fn(u64) -> bool) -> u64 {
    let mut low = end;
    let mut high = end + 1;
    let mut step = 1;
    while low > 0 && !holds(low) {
        high = low;
        low = low.saturating_sub(step);
        step *= 2;
    }

    while high - low > 1 {
        let middle = low.midpoint(high);
        if holds(middle) { low = middle } else { high = middle }
    }
    low
}

/// The first transaction and the last, in sentences.
impl Variable for History {
    fn value(&self, cluster: &Cluster) -> Value {
        self.zxids(1, self.len()).value(cluster)
    }
    fn digest(&self) -> u64 {
        Digest::of(self)
    }
}

impl<'a> IntoIterator for &'a History {
    type Item = &'a Transaction;
    type IntoIter = Box<dyn Iterator<Item = &'a Transaction> + 'a>;
    fn into_iter(self) -> Self::IntoIter {
        Box::new(self.transactions.iter())
    }
}

impl FromIterator<Transaction> for History {
    fn from_iter<I: IntoIterator<Item = Transaction>>(transactions: I) -> Self {
        let mut history = History::default();
        for transaction in transactions {
            history.push(transaction);
        }
        history
    }
}

// proptest runs natively only.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::collection::vec;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn searches_agree_with_full_scans(
            length in 0u64..60,
            cut in 0u64..70,
            tail in vec((0u64..6, 0u64..16), 0..8),
            tail_cut in 0u64..90,
        ) {
            let transaction =
                |(epoch, counter)| Transaction { zxid: Zxid { epoch, counter }, command: Command::noop() };
            let original: History = (0..length).map(|at| transaction((1 + at / 15, 1 + at % 15))).collect();
            // The tail is in any order, as it can be when a rule is off.
            let mut history = original.clone();
            history.truncate(cut);
            for zxid in tail {
                history.push(transaction(zxid));
            }
            history.truncate(tail_cut);

            for zxid in (0..6 * 17).map(|it| Zxid { epoch: it / 17, counter: it % 17 }) {
                let scan = || (1..=history.len()).rev();
                prop_assert_eq!(history.index_of(zxid), scan().find(|at| history.zxid(*at) == zxid));
                let up_to = scan().find(|at| history.zxid(*at) <= zxid).unwrap_or(0);
                prop_assert_eq!(history.index_up_to(zxid), up_to);
            }
            let common = history.iter().zip(original.iter()).take_while(|(a, b)| a == b).count();
            prop_assert_eq!(history.common_with(&original), common as u64);
        }
    }
}
