//! A set and a map whose keys are digests already, so that nothing is hashed twice and the order is the same on every machine.

/// The slot that holds a key, or the free slot where it belongs. The number of slots is a power of two, and no key is 0.
fn slot(keys: &[u64], key: u64) -> usize {
    let mask = keys.len() - 1;
    let mut at = (key >> 32) as usize & mask;
    while keys[at] != 0 && keys[at] != key {
        at = (at + 1) & mask;
    }
    at
}

/// A unique key for a pair of numbers.
pub fn key(one: u32, other: u32) -> u64 {
    (u64::from(one) << 32 | u64::from(other)).wrapping_add(1).wrapping_mul(0x9E37_79B9_7F4A_7C15)
}

/// A map from digests to values.
pub struct Table<V> {
    keys: Vec<u64>,
    values: Vec<V>,
    len: usize,
}

/// A set of digests.
pub type Seen = Table<()>;

impl<V: Copy + Default> Default for Table<V> {
    fn default() -> Self {
        Table::with_slots(64)
    }
}

impl<V: Copy + Default> Table<V> {
    fn with_slots(slots: usize) -> Self {
        Table { keys: vec![0; slots], values: vec![V::default(); slots], len: 0 }
    }

    pub fn get(&self, key: u64) -> Option<V> {
        let at = slot(&self.keys, key.max(1));
        (self.keys[at] != 0).then(|| self.values[at])
    }

    /// Reads the first slot of each key. These reads do not wait for each other, so the lookups that follow them are much
    /// faster than if each had to wait for memory.
    pub fn prefetch(&self, keys: impl Iterator<Item = u64>) {
        let mask = self.keys.len() - 1;
        std::hint::black_box(keys.fold(0, |all, key| all ^ self.keys[(key >> 32) as usize & mask]));
    }

    /// Adds a key unless it is there; true if it is new.
    pub fn put(&mut self, key: u64, value: V) -> bool {
        let at = slot(&self.keys, key.max(1));
        if self.keys[at] != 0 {
            return false;
        }
        (self.keys[at], self.values[at]) = (key.max(1), value);
        self.len += 1;
        if 4 * self.len > 3 * self.keys.len() {
            self.grow();
        }
        true
    }

    fn grow(&mut self) {
        let old = std::mem::replace(self, Table::with_slots(2 * self.keys.len()));
        for (key, value) in old.keys.into_iter().zip(old.values).filter(|(key, _)| *key != 0) {
            self.put(key, value);
        }
    }

    pub fn bytes(&self) -> usize {
        self.keys.len() * (8 + size_of::<V>())
    }
}

impl Seen {
    /// Adds a digest; true if it is new.
    pub fn insert(&mut self, key: u64) -> bool {
        self.put(key, ())
    }
}
