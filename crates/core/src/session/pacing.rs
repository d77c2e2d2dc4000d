//! Decides how long simulated time and messages take on the screen.

pub mod traffic;
pub mod watching;
