//! What the editor knows about a text: its errors, its completions and its stored drafts. Nothing in here needs a browser.

pub mod check;
pub mod draft;
pub mod values;
