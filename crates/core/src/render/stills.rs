//! Whole pictures that need no page around them.

#[doc(hidden)]
pub mod flow;
pub mod mermaid;
pub mod still;
