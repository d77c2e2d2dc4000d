//! A list that grows at its end, is cheap to copy, and knows the digest of each of its prefixes.

use super::digest::Digest;
use std::cell::OnceCell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The capacity of a chunk.
const CHUNK_CAPACITY: usize = 32;

/// The initial capacity of the first chunk. It is small because Multi-Raft has many logs, and most have only an entry or
/// two.
const FIRST_CAPACITY: usize = 2;

/// A vector in shared chunks.
///
/// A history holds many worlds whose logs differ only in the last few entries. Copies share all chunks but the ones in which
/// they have grown apart, and a copy costs one pointer per thousand items. Every item stores the digest of
/// the prefix that ends with it, so comparing two prefixes takes constant time. This matters because Log Matching is
/// checked after every event.
///
/// A copy never adopts an item that another copy has added, even if their digests are equal. A digest may leave out part of an
/// item, such as the contents of a service's command, and a copy that has run ahead would then change this one.
#[derive(Clone)]
pub struct SharedVec<T> {
    /// The chunks, or `None` before the first item is added.
    racks: Option<Rc<Vec<Block<T>>>>,
    len: usize,
    /// The digest of the items before the first one, if this is the suffix of a longer sequence.
    before: u64,
    /// The digest of all items. It is kept here because logs are compared several times per event.
    digest: u64,
}

/// A chunk of chunks.
type Block<T> = Chunk<Chunk<Item<T>>>;

#[derive(Clone)]
struct Item<T> {
    value: T,
    /// Digest of this item and all before it.
    prefix: u64,
}

/// An array that is filled from the left. A free cell can be filled even while the array is shared, because each copy knows
/// its own length.
#[derive(Clone)]
struct Chunk<T>(Rc<[OnceCell<T>]>);

impl<T: Clone> Chunk<T> {
    fn new(capacity: usize) -> Self {
        Chunk((0..capacity).map(|_| OnceCell::new()).collect())
    }

    fn get(&self, index: usize) -> Option<&T> {
        self.0.get(index)?.get()
    }

    /// Fills the cell at an index. If another copy has filled that cell, or the chunk is too small, returns a new chunk
    /// with the earlier cells copied.
    fn put(&self, index: usize, value: T) -> Option<Self> {
        let (value, capacity) = match self.0.get(index) {
            Some(cell) => (cell.set(value).err()?, self.0.len()),
            None => (value, CHUNK_CAPACITY.min(4 * index)),
        };
        let copy = Chunk::new(capacity);
        for (at, item) in self.0[..index].iter().enumerate() {
            if let Some(item) = item.get() {
                copy.put(at, item.clone());
            }
        }
        copy.put(index, value);
        Some(copy)
    }
}

impl<T: Clone + Hash> SharedVec<T> {
    /// An empty sequence.
    pub fn new() -> Self {
        SharedVec::after(0)
    }

    /// An empty sequence that continues a prefix with this digest.
    pub fn after(before: u64) -> Self {
        SharedVec { racks: None, len: 0, before, digest: before }
    }

    /// The number of items.
    pub fn len(&self) -> usize {
        self.len
    }

    /// True if there is no item.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The item at `position`, counted from 0.
    pub fn get(&self, position: usize) -> Option<&T> {
        self.item(position).map(|item| &item.value)
    }

    /// The last item.
    pub fn last(&self) -> Option<&T> {
        self.len.checked_sub(1).and_then(|position| self.get(position))
    }

    /// Adds an item at the end.
    pub fn push(&mut self, value: T) {
        let prefix = Digest::of(&(self.digest, &value));
        let (rack, shelf, index) = address(self.len);
        let capacity = if self.len == 0 { FIRST_CAPACITY } else { CHUNK_CAPACITY };
        (self.len, self.digest) = (self.len + 1, prefix);
        let racks = self.racks.get_or_insert_with(|| Rc::new(Vec::with_capacity(1)));
        if rack == racks.len() {
            Rc::make_mut(racks).push(Chunk::new(capacity));
        }
        let changed = match racks[rack].get(shelf) {
            Some(known) => known.put(index, Item { value, prefix }),
            None => {
                let new = Chunk::new(capacity);
                new.put(index, Item { value, prefix });
                Some(new)
            }
        };
        if let Some(changed) = changed.and_then(|changed| racks[rack].put(shelf, changed)) {
            Rc::make_mut(racks)[rack] = changed;
        }
    }

    /// Shortens it to the first `len` items.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.digest = self.prefix_digest(len);
        let full = len.div_ceil(CHUNK_CAPACITY * CHUNK_CAPACITY);
        if let Some(racks) = self.racks.as_mut().filter(|racks| racks.len() > full) {
            Rc::make_mut(racks).truncate(full);
        }
        self.len = len;
    }

    /// The digest of the first `len` items, or of all items if there are fewer.
    pub(crate) fn prefix_digest(&self, len: usize) -> u64 {
        match len.checked_sub(1) {
            _ if len >= self.len => self.digest,
            Some(last) => self.item(last).map_or(0, |item| item.prefix),
            None => self.before,
        }
    }

    /// True if `other` begins with all items of this one.
    pub fn is_prefix_of(&self, other: &Self) -> bool {
        self.len <= other.len && self.digest == other.prefix_digest(self.len)
    }

    /// All items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        (0..self.len).filter_map(|position| self.get(position))
    }

    /// The items from `position` on.
    pub fn iter_from(&self, position: usize) -> impl Iterator<Item = &T> {
        (position..self.len).filter_map(|position| self.get(position))
    }

    /// The number of leading items that match `is_before`. All matching items must come first.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len);
        while low < high {
            let middle = low.midpoint(high);
            if self.get(middle).is_some_and(&is_before) { low = middle + 1 } else { high = middle }
        }
        low
    }

    fn item(&self, position: usize) -> Option<&Item<T>> {
        if position >= self.len {
            return None;
        }
        let (rack, shelf, index) = address(position);
        self.racks.as_ref()?.get(rack)?.get(shelf)?.get(index)
    }
}

/// The address of a position: its rack, its shelf, and its index in the chunk.
fn address(position: usize) -> (usize, usize, usize) {
    (
        position / CHUNK_CAPACITY / CHUNK_CAPACITY,
        position / CHUNK_CAPACITY % CHUNK_CAPACITY,
        position % CHUNK_CAPACITY,
    )
}

impl<T: Clone + Hash> Default for SharedVec<T> {
    fn default() -> Self {
        SharedVec::new()
    }
}

/// Two sequences are equal when the digests of all their items are.
impl<T: Clone + Hash> PartialEq for SharedVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.digest == other.digest
    }
}

impl<T: Clone + Hash> Eq for SharedVec<T> {}

impl<T: Clone + Hash> Hash for SharedVec<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len);
        state.write_u64(self.digest);
    }
}

impl<T: Clone + Hash> FromIterator<T> for SharedVec<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut sequence = SharedVec::new();
        for item in items {
            sequence.push(item);
        }
        sequence
    }
}

impl<T: Clone + Hash + fmt::Debug> fmt::Debug for SharedVec<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

// proptest runs natively only.
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::protocol::unhashed::Unhashed;
    use proptest::prelude::*;

    #[test]
    fn a_copy_that_has_run_ahead_supplies_no_item_whose_digest_is_equal() {
        for length in [0, 1, 2, 31, 32, 33, 1_024] {
            let mut own: SharedVec<_> = (0..length).map(|_| Unhashed("shared")).collect();
            let mut ahead = own.clone();
            ahead.push(Unhashed("ahead"));
            own.push(Unhashed("own"));

            assert_eq!(own.last().unwrap().0, "own", "after {length} items");
            assert_eq!(ahead.last().unwrap().0, "ahead", "after {length} items");
        }
    }

    proptest! {
        #[test]
        fn a_sequence_behaves_like_a_vector(moves in proptest::collection::vec((0u8..4, 0usize..200), 0..300)) {
            let mut model: Vec<usize> = Vec::new();
            let mut sequence = SharedVec::new();
            let mut kept: Vec<(Vec<usize>, SharedVec<usize>)> = Vec::new();
            for (kind, n) in moves {
                match kind {
                    0 => { model.truncate(n); sequence.truncate(n); }
                    1 => kept.push((model.clone(), sequence.clone())),
                    _ => for i in 0..n % 9 { model.push(n + i); sequence.push(n + i); }
                }
                prop_assert_eq!(sequence.len(), model.len());
            }
            kept.push((model, sequence));
            for (model, sequence) in &kept {
                prop_assert_eq!(&sequence.iter().copied().collect::<Vec<_>>(), model);
                for (other_model, other) in &kept {
                    prop_assert_eq!(sequence == other, model == other_model);
                    prop_assert_eq!(sequence.is_prefix_of(other), other_model.starts_with(model));
                }
            }
        }
    }
}
