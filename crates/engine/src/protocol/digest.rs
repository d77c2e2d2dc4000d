//! Digests that are the same on every machine, native and wasm.

use std::hash::{Hash, Hasher};

/// A 64-bit hasher with a fixed key, fed integers of fixed width, so that a digest never depends on the platform.
///
/// It mixes by folded multiplication (as wyhash does). Digests guard replay and compare logs; they are not
/// cryptographic.
#[derive(Clone, Debug)]
pub struct Digest {
    state: u64,
    is_original: bool,
}

const KEY: u64 = 0x9E37_79B9_7F4A_7C15;
const MULTIPLIER: u64 = 0xD6E8_FEB8_6659_FD93;

impl Digest {
    /// A hasher that has seen nothing.
    pub fn new() -> Self {
        Digest { state: KEY, is_original: false }
    }

    /// A hasher for the original form of fingerprints, which links from release 97bc6ca carry.
    pub(crate) fn original() -> Self {
        Digest { state: KEY, is_original: true }
    }

    /// True if it computes the original form of a fingerprint.
    pub(crate) fn is_original(&self) -> bool {
        self.is_original
    }

    /// The digest of one value.
    pub fn of<T: Hash + ?Sized>(value: &T) -> u64 {
        let mut digest = Digest::new();
        value.hash(&mut digest);
        digest.finish()
    }
}

impl Default for Digest {
    fn default() -> Self {
        Digest::new()
    }
}

/// Multiplies a word by the multiplier, and combines the two halves of the 128-bit product.
// Values are hashed number by number, so inlining this would make the download much larger.
#[cfg_attr(target_arch = "wasm32", inline(never))]
fn fold(word: u64) -> u64 {
    let high = match cfg!(target_arch = "wasm32") {
        true => high_half(word, MULTIPLIER),
        false => ((u128::from(word) * u128::from(MULTIPLIER)) >> 64) as u64,
    };
    word.wrapping_mul(MULTIPLIER) ^ high
}

/// The high half of a product, from 32-bit parts. WebAssembly has no wide multiplication, and the compiler's substitute
/// is a call that returns its result through memory.
fn high_half(a: u64, b: u64) -> u64 {
    let parts = |word: u64| (word >> 32, word & 0xFFFF_FFFF);
    let ((a_high, a_low), (b_high, b_low)) = (parts(a), parts(b));
    let (carry, middle) = parts(a_high * b_low + ((a_low * b_low) >> 32));
    a_high * b_high + carry + ((a_low * b_high + middle) >> 32)
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        fold(self.state ^ KEY)
    }
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.write_u64(u64::from_le_bytes(*word));
        }
        if !rest.is_empty() {
            self.write_u64(rest.iter().rev().fold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
        self.write_u64(bytes.len() as u64);
    }
    fn write_u64(&mut self, word: u64) {
        self.state = fold(self.state ^ word).wrapping_add(KEY);
    }
    fn write_u8(&mut self, word: u8) {
        self.write_u64(u64::from(word));
    }
    fn write_u16(&mut self, word: u16) {
        self.write_u64(u64::from(word));
    }
    fn write_u32(&mut self, word: u32) {
        self.write_u64(u64::from(word));
    }
    // A usize is 4 bytes wide in wasm and 8 natively: both are fed as 8.
    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }
    fn write_isize(&mut self, word: isize) {
        self.write_u64(word as i64 as u64);
    }
}

/// A field that came with an extension: at its default it adds nothing to a digest, so that links to states that are older
/// than it stay true.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Extension<T>(pub T);

impl<T: Hash + Default + PartialEq> Hash for Extension<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 != T::default() {
            self.0.hash(state);
        }
    }
}

/// The digest of a variable that only an extension changes, as long as it has not: it is left out of fingerprints.
pub const UNUSED: u64 = u64::MAX;

#[cfg(test)]
mod tests {
    use super::*;

    /// The same figures are asserted in Chromium (`tests/wasm.rs`), where a usize has another width.
    #[test]
    fn digests_are_golden() {
        assert_eq!(Digest::of(&(1u8, 2usize, Some("x"))), 11_068_031_155_290_394_830);
    }

    #[test]
    fn the_high_half_is_that_of_the_wide_product() {
        let words = [0, 1, 0xFFFF_FFFF, 1 << 32, KEY, MULTIPLIER, u64::MAX];
        for (a, b) in words.into_iter().flat_map(|a| words.map(|b| (a, b))) {
            assert_eq!(u128::from(high_half(a, b)), (u128::from(a) * u128::from(b)) >> 64);
        }
    }
}
