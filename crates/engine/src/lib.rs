//! The engine of Quorarium: protocols as pure steps, and the simulation that runs them.
//!
//! It knows nothing of scenarios, pages or pictures, and the compiler holds that: what is above it is another package. It is
//! built for speed, where the page is built for size. The essay on all rooms is that of the package `quorarium`.
#![forbid(unsafe_code)]

mod deprecated;
pub mod fleet;
pub mod machine;
#[warn(missing_docs)]
pub mod protocol;
pub mod protocols;
pub mod sim;
#[doc(hidden)]
pub mod translation;
