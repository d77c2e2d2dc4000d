//! `TEST_FULL=1` makes the tests take every lab, size and lesson instead of a sample. That takes hours
//! for all tests, so use it for a few.

/// True in a full run, which here means one with that variable.
pub fn is_full() -> bool {
    std::env::var_os("TEST_FULL").is_some()
}

/// The number of repetitions: `few` by default, and `all` in a full run.
pub fn repetitions<T>(few: T, all: T) -> T {
    if is_full() { all } else { few }
}
