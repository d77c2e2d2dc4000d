//! Reads typed lines and changes a scenario's text, without disturbing its author's words.

pub(super) mod branches;
#[doc(hidden)]
pub mod picture_form;
#[doc(hidden)]
pub mod reader;
#[doc(hidden)]
pub mod script;
