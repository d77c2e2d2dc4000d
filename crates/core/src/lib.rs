//! # Quorarium
//!
//! Real consensus protocols on a simulated network, with an explanation of every step.
//!
//! To run a scenario, start with [`session::runner`]. To step through a run, use [`session::Session`]. [`scenario`] defines the
//! language that both accept, [`render`] draws the result, and [`protocol`] is what a new protocol implements.
//!
//! `docs/architecture.md` in the repository describes the layout and the design.
#![forbid(unsafe_code)]

#[warn(missing_docs)]
pub mod api;
#[cfg(any(target_arch = "wasm32", test))]
mod assist;
#[cfg(target_arch = "wasm32")]
mod bundle;
pub mod catalog;
pub mod compare;
// Only the page has a console.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod console;
#[doc(hidden)]
pub mod custom;
mod deprecated;
#[doc(hidden)]
pub mod exercise;
pub mod experiment;
pub mod find;
#[doc(hidden)]
pub mod handout;
pub mod language;
pub mod lesson;
pub mod link;
mod live;
#[doc(hidden)]
pub mod practice;
pub mod presets;
#[cfg(not(target_arch = "wasm32"))]
pub mod reference;
pub mod render;
#[warn(missing_docs)]
pub mod scenario;
pub mod services;
pub mod session;
#[cfg(not(target_arch = "wasm32"))]
#[doc(hidden)]
pub mod static_pages;
pub mod text;
pub mod web;

pub use crate::deprecated::root::*;
pub use quorarium_engine::{fleet, machine, protocol, protocols, sim};

/// The folder that the page is published in, with a `/` at its end: `QUORARIUM_URL` when this was built.
pub const PUBLIC_URL: Option<&str> = match option_env!("QUORARIUM_URL") {
    Some(url) if !url.is_empty() => Some(url),
    _ => None,
};
