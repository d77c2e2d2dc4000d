//! How often a test repeats itself. A default run takes a sample of the labs, sizes and lessons, and `cargo xtask test --full`
//! takes all of them.
//!
//! Sample only what repeats one check on the same code. Every feature must stay in the default run.

use std::thread;

use quorarium::protocol::digest::Digest;

pub use crate::full_run::{is_full, repetitions};

/// All items in a full run, and otherwise `count` of them at even distances, in their order. The test's name decides which, so the
/// tests together cover more than each does, and a test gets the same ones in every run.
pub fn sample<T>(count: usize, items: impl IntoIterator<Item = T>) -> Vec<T> {
    let items = Vec::from_iter(items);
    match is_full() {
        true => items,
        false => spread(count, items, Digest::of(thread::current().name().unwrap_or_default())),
    }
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
