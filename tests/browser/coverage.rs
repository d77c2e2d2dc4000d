//! How often a test repeats itself. It takes a sample of the labs, sizes and lessons, which is always the same in CI. The seed
//! of `cargo xtask test --full` rotates the samples, so that many runs together cover everything.
//!
//! Sample only what repeats one check on the same code.

use std::hash::Hash;
use std::thread;

use quorarium_engine::protocol::digest::Digest;

pub use crate::full_run::{is_full, repetitions};
use crate::sweep;

/// The number of seeds after which every optional check has had its turn.
const TURNS: u64 = 6;

/// How far the seed rotates the samples. It is 0 in CI.
pub fn rotation() -> u64 {
    u64::from(sweep::seed() - 1)
}

/// True if it is the turn of a check that CI leaves out. `case` tells the checks of one test apart.
pub fn is_due(case: impl Hash) -> bool {
    let offset = Digest::of(&(thread::current().name(), case));
    is_full() || rotation() > 0 && offset.wrapping_add(rotation()).is_multiple_of(TURNS)
}

/// All items in a full run, and otherwise `count` of them at even distances, in their order. The seed and the test's name
/// decide which, so the tests together cover more than each does.
pub fn sample<T>(count: usize, items: impl IntoIterator<Item = T>) -> Vec<T> {
    let items = Vec::from_iter(items);
    if is_full() {
        return items;
    }

    let own = Digest::of(thread::current().name().unwrap_or_default());
    spread(count, items, own.wrapping_add(rotation()))
}

/// The first item, which is the most important one, and a [`sample`] of the others.
pub fn first_and<T>(count: usize, items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = items.into_iter();
    items.next().into_iter().chain(sample(count, items)).collect()
}

fn spread<T>(count: usize, items: Vec<T>, seed: u64) -> Vec<T> {
    let all = items.len();
    let shift = (seed % all.max(1) as u64) as usize;
    let is_chosen = |at: usize| (at + shift) * count % all < count;
    items.into_iter().enumerate().filter(|(at, _)| is_chosen(*at)).map(|(_, item)| item).collect()
}

#[test]
fn samples_have_the_wanted_size_and_together_cover_every_item() {
    for count in 0..9 {
        let samples = (0..7).map(|seed| spread(count, Vec::from_iter(0..7), seed));
        assert!(samples.clone().all(|it| it.len() == count.min(7) && it.is_sorted()), "{count}");
        let covered = std::collections::BTreeSet::from_iter(samples.flatten());
        assert_eq!(covered.len(), if count == 0 { 0 } else { 7 });
    }
}
