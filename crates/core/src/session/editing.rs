//! Reads typed lines and changes a scenario's text, without disturbing its author's words.

pub(crate) mod branches;
pub mod picture_form;
pub mod reader;
pub mod script;
