//! The panels that only the lab's own page has. Each works through the run's text.

pub(crate) mod ask;
#[cfg(target_arch = "wasm32")]
mod frame;
#[cfg(target_arch = "wasm32")]
pub(super) mod story;
