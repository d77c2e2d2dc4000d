//! # Quorarium
//!
//! Real consensus protocols on a simulated network, with an explanation of every step.
//!
//! To run a scenario, start with [`session::runner`]. To step through a run, use [`session::Session`]. [`scenario`] defines the
//! language that both accept, [`render`] draws the result, and [`protocol`] is what a new protocol implements.
//!
//! `docs/architecture.md` in the repository describes the layout and the design.
#![forbid(unsafe_code)]

mod deprecated;
pub mod web;

pub use quorarium_core::*;
