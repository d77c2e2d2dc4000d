//! Says why something has happened, or why it has not.

pub mod explanation;
#[doc(hidden)]
pub mod sources;
pub mod why;
#[doc(hidden)]
pub mod why_not;
