//! Says why something has happened, or why it has not.

pub mod explanation;
pub mod sources;
pub mod stall;
mod what_if;
pub mod why;
