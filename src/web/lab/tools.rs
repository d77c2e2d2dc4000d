//! The panels that only the lab's own page has. Each works through the run's text.

pub(crate) mod ask;
mod frame;
pub(super) mod story;
