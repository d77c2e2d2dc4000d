//! Writes shapes as SVG, with their styles.

pub(super) mod css;
mod flatten;
pub(crate) mod flip_book;
pub mod stylesheet;
pub mod svg;
