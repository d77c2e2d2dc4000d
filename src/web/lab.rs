//! A lab: a session on a stage, with everything that a reader can do to it.
//!
//! [`state::LabState`] is the one reducer: actions go in, and the component draws what came of them. Each part of the
//! state has one owner: [`run`] the session and what is read of it, [`playback`] the clock on the screen,
//! [`view_options`] the reader's choice of what is shown, [`sharing`] links, files, branches and search. What a press or
//! a key means depends on all of them, and changes none ([`input`]).

pub(crate) mod drag;
pub mod explained;
pub mod input;
pub mod playback;
pub mod run;
pub mod sharing;
pub mod state;
pub mod transition;
pub mod view_model;
pub mod view_options;

#[cfg(target_arch = "wasm32")]
mod acts;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
#[cfg(target_arch = "wasm32")]
pub(crate) mod dock;
#[cfg(target_arch = "wasm32")]
pub mod drawing;
#[cfg(target_arch = "wasm32")]
pub(crate) mod embedded;
#[cfg(target_arch = "wasm32")]
mod focus;
#[cfg(target_arch = "wasm32")]
pub(crate) mod host;
#[cfg(target_arch = "wasm32")]
mod invariants;
#[cfg(target_arch = "wasm32")]
mod layout;
#[cfg(target_arch = "wasm32")]
mod navigation;
#[cfg(target_arch = "wasm32")]
mod panels;
#[cfg(target_arch = "wasm32")]
mod pointer;
#[cfg(target_arch = "wasm32")]
pub(crate) mod presenter;
#[cfg(target_arch = "wasm32")]
mod presenting;
#[cfg(target_arch = "wasm32")]
mod rule_source;
#[cfg(target_arch = "wasm32")]
mod scrolling;
#[cfg(target_arch = "wasm32")]
pub(crate) mod sheets;
#[cfg(target_arch = "wasm32")]
pub(crate) mod tasks;
#[cfg(target_arch = "wasm32")]
mod timeline;
#[cfg(target_arch = "wasm32")]
mod timer;
#[cfg(target_arch = "wasm32")]
pub(crate) mod toolbar;
#[cfg(target_arch = "wasm32")]
pub(crate) mod views;

#[cfg(target_arch = "wasm32")]
pub use component::{Lab, LabProps};
#[cfg(target_arch = "wasm32")]
pub use layout::LabParts;
