//! The embed studio: choose a moment and what is shown of it, see it at its size, and copy the lines that put it into a
//! page. Its address is that of the embed, with `studio` in the place of `embed`, and the size besides.

#[cfg(any(test, target_arch = "wasm32"))]
mod content;
#[cfg(target_arch = "wasm32")]
mod form;
#[cfg(target_arch = "wasm32")]
mod page;
#[cfg(target_arch = "wasm32")]
mod picture;
#[cfg(target_arch = "wasm32")]
mod stills;

#[cfg(target_arch = "wasm32")]
pub(crate) use page::CODE;
