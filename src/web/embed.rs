//! What every embedded page needs: the options in its address ([`options`]), the messages that it exchanges with its
//! parent ([`command`]), and its bar of controls. [`snippets`] writes the code that puts an embed into a page.
//!
//! The address holds everything that is shown. An embed never starts by itself, never takes the focus, stores nothing,
//! and listens only to its parent.

pub mod command;
pub mod options;
pub mod snippets;
pub mod spec;

#[cfg(target_arch = "wasm32")]
pub(crate) mod bar;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod host;
#[cfg(target_arch = "wasm32")]
pub(crate) mod mailbox;
#[cfg(target_arch = "wasm32")]
pub(crate) mod parent;
#[cfg(target_arch = "wasm32")]
pub(crate) mod splice;

/// The styles.
#[cfg(target_arch = "wasm32")]
pub const STYLE: &str = quorarium_core::assets::live::style_sheets!("embed.css");
