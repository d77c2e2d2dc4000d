//! A lab: an interactive view of a simulation session. Each module imports only those above it.
//!
//! | Module | Its job |
//! |---|---|
//! | [`state`] | The reducer and everything that it changes. It draws nothing, and is tested natively |
//! | `view` | Draws a state: the picture, the bars, the inspector and the dialogs |
//! | `live` | A state with its view, as a part of a page. Lessons, exercises and the start page own one |
//! | `tools` | The Story panel and "Can this happen?" |
//! | `page`, `embedded` | The lab on its own page, and in a frame on another site |
//!
//! The tools all work through the scenario language. The Story panel stores no stops: an edit changes the run's text, which is run
//! again, so the list, the timeline and the link always agree. "Can this happen?" sends the run as text to a worker, and gets a
//! schedule back as statements. The console records only the statement that a line stands for, and prints from the client's state,
//! so its output is correct at every step.
//!
//! In a story or a lesson, `state/steering.rs` passes the reader's clicks to the core's `Playthrough`. The lab's page, an embed and
//! a slide only draw its result in different places.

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
