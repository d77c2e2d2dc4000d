//! A lab or a lesson in another page: the options in its address ([`options`]), the messages between the two pages
//! ([`command`]), and the compact bar around the stage.
//!
//! The address is the contract: it holds everything that is shown. An embed never begins by itself, takes no focus that
//! nobody gave it, stores nothing, and listens to its parent alone.

pub mod command;
pub mod options;

#[cfg(target_arch = "wasm32")]
pub mod parent;

#[cfg(target_arch = "wasm32")]
pub use crate::deprecated::web::embed::*;

/// The styles.
#[cfg(target_arch = "wasm32")]
pub const STYLE: &str = include_str!("../../static/embed.css");
