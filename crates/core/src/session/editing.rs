//! Reads typed lines and changes a scenario's text, without disturbing its author's words.

#[doc(hidden)]
pub mod picture_form;
#[doc(hidden)]
pub mod reader;
pub(super) mod renaming;
#[doc(hidden)]
pub mod script;
