//! Descriptors: the span, the members and the epoch of a range; and the entries of its log that change the span.

use super::StoreSet;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Operation;
use crate::translation::tr;
use std::fmt;
use std::rc::Rc;

/// A range, by a number from 1 that is never used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RangeId(pub u32);

impl RangeId {
    /// The range at an index in the list of all ranges.
    pub fn at(index: usize) -> RangeId {
        RangeId(index as u32 + 1)
    }

    /// The range's index in the list of all ranges.
    pub fn index(self) -> usize {
        self.0 as usize - 1
    }

    /// Reads `r7`.
    pub fn parse(name: &str) -> Option<RangeId> {
        name.strip_prefix('r')?.parse().ok().filter(|it| *it > 0).map(RangeId)
    }
}

impl fmt::Display for RangeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "r{}", self.0)
    }
}

/// A key, or the border between two ranges.
pub type Key = Rc<str>;

/// Keys with their values, in order.
pub(super) type Pairs = Vec<(String, String)>;

/// The end of the last range, which sorts after all keys. The first range starts with the empty key.
pub const END: &str = "~";

/// The number of words of four letters.
pub(super) const WORDS: u64 = 26_u64.pow(4);

/// The four-letter word at a position in alphabetical order, without any trailing `a`.
pub(super) fn word(position: u64) -> String {
    let letter = |power: u32| char::from(b'a' + (position / 26_u64.pow(power) % 26) as u8);
    let letters: String = (0..4).rev().map(letter).collect();
    letters.trim_end_matches('a').to_string()
}

/// Checks that a text can be a key or a value.
pub(super) fn check_word(text: &str) -> Result<(), String> {
    match (1..=16).contains(&text.len()) && text.bytes().all(|it| it.is_ascii_alphanumeric()) {
        true => Ok(()),
        false => Err(format!(
            "keys and values must be 1 to 16 letters or digits, such as m or pear7, not \"{text}\""
        )),
    }
}

/// The version of a descriptor, as TiKV counts it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch {
    /// Grows with each split and merge.
    pub version: u32,
    /// Grows with each other change.
    pub conf_ver: u32,
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.version, self.conf_ver)
    }
}

/// A range's span, members and epoch. Every descriptor was committed in the range's log, but a copy may be stale.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Descriptor {
    /// The range.
    pub range: RangeId,
    /// Its first key, which never changes.
    pub start: Key,
    /// The first key after the range.
    pub end: Key,
    /// The version of this descriptor.
    pub epoch: Epoch,
    /// The stores of the replicas that vote, old and new ones.
    pub voters: StoreSet,
    /// The stores of the replicas that do not vote.
    pub learners: StoreSet,
    /// The left neighbor that may absorb this range, as long as the neighbor has this epoch.
    pub frozen_for: Option<(RangeId, Epoch)>,
    /// The replicas, by their numbers in the group.
    pub(super) members: NodeSet,
    pub(super) is_joint: bool,
    /// The index of the entry that made it.
    pub(super) index: u64,
}

impl Descriptor {
    /// The descriptor of a new range.
    pub(super) fn new(
        range: RangeId,
        start: Key,
        end: Key,
        epoch: Epoch,
        voters: StoreSet,
    ) -> Self {
        let members = (0..voters.len() as u8).map(NodeId).collect();
        Descriptor {
            range,
            start,
            end,
            epoch,
            voters,
            learners: StoreSet::EMPTY,
            frozen_for: None,
            members,
            is_joint: false,
            index: 0,
        }
    }

    /// The descriptor of the initial range at a position, out of `of` ranges.
    pub(super) fn first(position: u32, of: u32, stores: StoreSet) -> Self {
        let border = |position: u32| {
            if position == of {
                END.into()
            } else {
                word(u64::from(position) * WORDS / u64::from(of)).into()
            }
        };
        Descriptor::new(
            RangeId(position + 1),
            border(position),
            border(position + 1),
            Epoch { version: 1, conf_ver: 1 },
            stores,
        )
    }

    /// True if a key belongs to the range.
    pub fn contains(&self, key: &str) -> bool {
        &*self.start <= key && key < &*self.end
    }

    /// True if a split at this key leaves something on both sides.
    pub(super) fn can_split_at(&self, key: &str) -> bool {
        self.contains(key) && key != &*self.start
    }

    /// A short key near its middle.
    pub fn middle(&self) -> Option<String> {
        let position = |key: &str| {
            let digits = key
                .bytes()
                .chain([b'a'; 4])
                .take(4)
                .map(|it| u64::from(it.saturating_sub(b'a').min(26)));
            digits.fold(0, |position, digit| position * 26 + digit)
        };
        let middle = format!("{:a<4}", word(position(&self.start).midpoint(position(&self.end))));
        let keys = (1..=4).map(|letters| middle[..letters].to_string());
        keys.chain([format!("{}m", self.start)]).find(|key| self.can_split_at(key))
    }

    /// True if neither a move nor a merge is half done.
    pub(super) fn is_settled(&self) -> bool {
        self.learners.is_empty() && !self.is_joint && self.frozen_for.is_none()
    }

    /// Its keys in words: "from m up to p".
    pub fn span(&self) -> String {
        match (&*self.start, &*self.end) {
            ("", END) => tr!("from first to last").to_string(),
            ("", end) => tr!("before {end}", end),
            (start, END) => tr!("from {start} onward", start),
            (start, end) => tr!("from {start} up to {end}", start, end),
        }
    }
}

/// An entry that changes a descriptor, other than a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// The keys from here on become a new range.
    Split(Key),
    /// The range stops accepting requests, so that its left neighbor can absorb it.
    Freeze(RangeId, Epoch),
    /// The range absorbs its right neighbor.
    Merge { right: RangeId, version: u32, end: Key },
    /// The merge is canceled. In the left range this ends the epoch in which the merge was possible, and afterwards it
    /// unfreezes the right range.
    Rollback,
}

impl Change {
    /// The change as a log entry. A merge lists the neighbor's contents, so that the log can be replayed alone.
    pub fn operation(&self, pairs: &[(String, String)]) -> Operation {
        let words = match self {
            Change::Split(key) => format!("split:{key}"),
            Change::Freeze(left, Epoch { version, conf_ver }) => {
                format!("freeze-for:{left}:{version}:{conf_ver}")
            }
            Change::Merge { right, version, end } => format!("merge:{right}:{version}:{end}"),
            Change::Rollback => "rollback".to_string(),
        };
        Operation::Range(
            pairs.iter().fold(words, |words, (key, value)| words + ":" + key + ":" + value),
        )
    }

    /// The change that an operation encodes.
    pub fn of(operation: &Operation) -> Option<Change> {
        let Operation::Range(words) = operation else { return None };
        Some(match words.split(':').collect::<Vec<_>>()[..] {
            ["split", key] => Change::Split(key.into()),
            ["freeze-for", left, version, conf_ver] => Change::Freeze(
                RangeId::parse(left)?,
                Epoch { version: version.parse().ok()?, conf_ver: conf_ver.parse().ok()? },
            ),
            ["merge", right, version, end, ..] => Change::Merge {
                right: RangeId::parse(right)?,
                version: version.parse().ok()?,
                end: end.into(),
            },
            ["rollback"] => Change::Rollback,
            _ => return None,
        })
    }
}
