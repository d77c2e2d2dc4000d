//! Loads what is built beside the program: bundled scripts, and the files that the development server replaces.

#[cfg(target_arch = "wasm32")]
pub mod bundle;
pub mod live;
