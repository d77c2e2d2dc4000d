//! Presenter mode: a lab or a lesson, legible from the back of a room, and a window of notes.
//!
//! The presenter is a host that takes the lab over, and passes on to the host before it: a lesson goes on below it. All
//! of it is fetched when it is first asked for. Code that needs no document is compiled natively too, and tested there.

pub mod font_size;
pub mod slides;
pub mod story;

#[cfg(target_arch = "wasm32")]
pub(crate) mod notes_channel;
#[cfg(target_arch = "wasm32")]
pub(crate) mod notes_window;

#[cfg(target_arch = "wasm32")]
pub use crate::deprecated::web::present::*;

/// The styles.
pub const STYLE: &str = include_str!("../../static/present.css");
