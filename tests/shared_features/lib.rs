//! This package has no code. Its manifest turns on the features that the other test packages add
//! to the dependencies of `cargo test`.
//!
//! Cargo unifies features across the packages of one command. Without this package, adding the
//! browser tests to a command would change `serde`, and so compile all our crates a second time.
//! A test in `crates/xtask/src/test_build.rs` fails if a feature is missing here.
