//! The parts of `cargo xtask` that compile quickly. The commands that need large libraries are in the package `dist`.

// The simulator must not read clocks or iterate hash maps (clippy.toml); a build tool may.
#![allow(clippy::disallowed_types)]

pub mod base;
pub mod bench;
pub mod cli;
pub mod compile;
pub mod data;
pub mod dist;
pub mod files;
pub mod generator;
pub mod install;
pub mod lint;
pub mod npm_bundles;
pub mod output;
pub mod page;
pub mod progress;
pub mod project;
pub mod serve;
pub mod sources;
pub mod tags;
pub mod test_stages;
pub mod trunk;

mod links;
mod python;
mod rule_source;
mod test_build;
mod types;
