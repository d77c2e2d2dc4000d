//! Decides how long simulated time and messages take on the screen.

#[doc(hidden)]
pub mod traffic;
pub mod watching;
