//! Descriptors: the span, the members and the epoch of a range; and the entries of its log that change the span.

use super::StoreSet;
use crate::protocol::cluster::{NodeId, NodeSet};
use crate::protocol::command::Operation;
use std::fmt;
use std::rc::Rc;

/// A range, by a number from 1 that is never used again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RangeId(pub u32);

impl RangeId {
    /// The range at a place in a list of all.
    pub fn at(index: usize) -> RangeId {
        RangeId(index as u32 + 1)
    }

    /// Its place there.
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

/// The end of the last range, which is behind all keys. The first range starts with the empty key.
pub const END: &str = "~";

/// The number of words of four letters.
pub(super) const WORDS: u64 = 26_u64.pow(4);

/// The word at this place among them, in the order of the alphabet; an `a` at its end is left out.
pub(super) fn word(place: u64) -> String {
    let letter = |power: u32| char::from(b'a' + (place / 26_u64.pow(power) % 26) as u8);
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

/// The age of a descriptor, as TiKV counts it.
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

/// What a range is. Each one was committed in the range's log; a copy may be old.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Descriptor {
    /// The range.
    pub range: RangeId,
    /// Its first key, which never changes.
    pub start: Key,
    /// The first key behind it.
    pub end: Key,
    /// Its age.
    pub epoch: Epoch,
    /// The stores of the replicas that vote, old and new ones.
    pub voters: StoreSet,
    /// The stores of the others.
    pub learners: StoreSet,
    /// The left neighbour that may take it in, as long as that has this epoch.
    pub frozen_for: Option<(RangeId, Epoch)>,
    /// The replicas, by their numbers in the group.
    pub(super) members: NodeSet,
    pub(super) is_joint: bool,
    /// The index of the entry that made it.
    pub(super) index: u64,
}

impl Descriptor {
    /// That of a new range.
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

    /// That of one among so many ranges with which a fleet begins.
    pub(super) fn first(place: u32, of: u32, stores: StoreSet) -> Self {
        let border = |place: u32| {
            if place == of {
                END.into()
            } else {
                word(u64::from(place) * WORDS / u64::from(of)).into()
            }
        };
        Descriptor::new(
            RangeId(place + 1),
            border(place),
            border(place + 1),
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
        let place = |key: &str| {
            let digits = key
                .bytes()
                .chain([b'a'; 4])
                .take(4)
                .map(|it| u64::from(it.saturating_sub(b'a').min(26)));
            digits.fold(0, |place, digit| place * 26 + digit)
        };
        let middle = format!("{:a<4}", word(place(&self.start).midpoint(place(&self.end))));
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
            ("", END) => "from first to last".to_string(),
            ("", end) => format!("before {end}"),
            (start, END) => format!("from {start} onward"),
            (start, end) => format!("from {start} up to {end}"),
        }
    }
}

/// An entry that changes a descriptor, other than a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// The keys from here on become a new range.
    Split(Key),
    /// The range takes no more requests, so that its left neighbour can take it in.
    Freeze(RangeId, Epoch),
    /// The range takes its right neighbour in.
    Merge { right: RangeId, version: u32, end: Key },
    /// The merge is off. In the left range this ends the epoch in which it could happen; after that, the right one thaws by it.
    Rollback,
}

impl Change {
    /// As a log has it. A merge lists what the neighbour held, so that the log can be run alone.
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

    /// The change that an operation is.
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
