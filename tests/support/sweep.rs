//! Chooses the cases of a sweep, which is a random or exhaustive check that `cargo xtask sweep` runs.
//!
//! That command passes its seed and its budget in two variables. Without them, a sweep takes the
//! same few cases as in CI.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::{env, thread};

/// A sweep gives up if fewer than one in this many seeds lead to a usable case.
const TRIES_PER_CASE: u32 = 100;

fn setting(name: &str) -> u32 {
    let Ok(text) = env::var(name) else { return 1 };
    let number = text.parse().ok().filter(|number| *number > 0);
    number.unwrap_or_else(|| panic!("{name} is `{text}`, but must be a number from 1"))
}

/// The seed of the first case. Each further case takes the next number.
pub fn seed() -> u32 {
    setting("TEST_SEED")
}

/// An amount of work that is stated for CI, multiplied by the budget.
pub fn scaled(amount: u32) -> u32 {
    amount.saturating_mul(setting("TEST_BUDGET"))
}

/// True if the budget is larger than CI's, so that a sweep should include its expensive cases.
pub fn is_large() -> bool {
    scaled(1) > 1
}

/// One in this many items, and more with a larger budget. The seed decides which.
pub fn sample<T>(one_in: u32, items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let stride = one_in.div_ceil(scaled(1));
    items.into_iter().skip(((seed() - 1) % stride) as usize).step_by(stride as usize)
}

/// Checks this many random cases for each unit of the budget, and returns their results.
pub fn each<T>(count: u32, mut check: impl FnMut(u32) -> T) -> Vec<T> {
    each_usable(count, |seed| Some(check(seed)))
}

/// Like [`each`], but a seed for which `check` returns `None` does not count.
///
/// A case must depend only on its seed, so that a sweep which starts at that seed repeats it. The
/// sweep goes on after a failure, and panics at the end with the commands that repeat them all.
pub fn each_usable<T>(count: u32, mut check: impl FnMut(u32) -> Option<T>) -> Vec<T> {
    let wanted = scaled(count);
    let mut seeds = (seed()..=u32::MAX).take(wanted.saturating_mul(TRIES_PER_CASE) as usize);
    let mut results = Vec::new();
    let mut commands = Vec::new();

    while results.len() + commands.len() < wanted as usize {
        let seed = seeds.next().expect("too few seeds lead to a usable case");
        match catch_unwind(AssertUnwindSafe(|| check(seed))) {
            Ok(result) => results.extend(result),
            Err(_) => {
                eprintln!("The failure above has seed {seed}.");
                commands.push(repeat_command(seed));
            }
        }
    }

    let failed = commands.len();
    assert!(failed == 0, "{failed} of {wanted} cases failed:\n{}", commands.join("\n"));
    results
}

fn repeat_command(seed: u32) -> String {
    let thread = thread::current();
    format!("cargo xtask sweep {} --seed {seed} --budget 1", thread.name().unwrap_or_default())
}
