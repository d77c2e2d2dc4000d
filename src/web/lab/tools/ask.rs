//! The "Can this happen?" panel, in which the reader asks the model checker whether a condition can become true.
//!
//! This file holds the little that the lab needs before the panel's code has been downloaded.

#[cfg(target_arch = "wasm32")]
mod answer;
#[cfg(any(test, target_arch = "wasm32"))]
mod asking;
#[cfg(any(test, target_arch = "wasm32"))]
mod draft;
#[cfg(any(test, target_arch = "wasm32"))]
mod grid;
#[cfg(target_arch = "wasm32")]
mod job;
#[cfg(any(test, target_arch = "wasm32"))]
mod lead_up;
#[cfg(target_arch = "wasm32")]
mod menus;
#[cfg(target_arch = "wasm32")]
pub(crate) mod panel;
#[cfg(any(test, target_arch = "wasm32"))]
mod plan;
#[cfg(any(test, target_arch = "wasm32"))]
mod question;
#[cfg(target_arch = "wasm32")]
mod saving;
#[cfg(any(test, target_arch = "wasm32"))]
mod search;
#[cfg(any(test, target_arch = "wasm32"))]
mod showing;
#[cfg(test)]
mod tests;
#[cfg(any(test, target_arch = "wasm32"))]
mod topics;
#[cfg(any(test, target_arch = "wasm32"))]
mod words;

/// The state of the panel.
#[derive(Default)]
pub(crate) struct Explorer {
    /// The commands that wait for the panel's code.
    pub queue: Vec<String>,
    /// The parameters that the panel adds to the lab's address, each after a `&`.
    pub address: String,
    /// True if another run has replaced the one that the answers are about.
    pub is_stale: bool,
    #[cfg(any(test, target_arch = "wasm32"))]
    asking: asking::Asking,
    #[cfg(any(test, target_arch = "wasm32"))]
    grid: grid::SharedGrid,
    /// True once the saved question has been read.
    #[cfg(target_arch = "wasm32")]
    is_resumed: bool,
    #[cfg(target_arch = "wasm32")]
    job: Option<job::Searching>,
}
