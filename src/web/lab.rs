//! A lab: an interactive view of a simulation session. Each module imports only those above it.
//!
//! | Module | Its job |
//! |---|---|
//! | [`state`] | The reducer and everything that it changes. It draws nothing, and is tested natively |
//! | `view` | Draws a state: the picture, the bars, the inspector and the dialogs |
//! | `live` | A state with its view, as a part of a page. Lessons, exercises and the start page own one |
//! | `tools` | The Story panel and "Can this happen?" |
//! | `page`, `embedded` | The lab on its own page, and in a frame on another site |

pub mod state;
pub mod view;

#[cfg(target_arch = "wasm32")]
pub(crate) mod embedded;
#[cfg(target_arch = "wasm32")]
pub(crate) mod live;
#[cfg(target_arch = "wasm32")]
pub(crate) mod page;
#[cfg(target_arch = "wasm32")]
pub(crate) mod tools;

#[cfg(target_arch = "wasm32")]
pub use live::parts::LabParts;
