//! The npm package: the calls that JavaScript sees, with their types. They are thin; [`quorarium_core::site::npm`] does the work.
//!
//! The documentation of a class or a call here stands in the package's `quorarium.d.ts` too, so it speaks to people who
//! write TypeScript.

#[cfg(target_arch = "wasm32")]
mod calls;
#[cfg(target_arch = "wasm32")]
mod session;
#[cfg(target_arch = "wasm32")]
mod values;

fn main() {}
