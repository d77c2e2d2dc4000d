//! The engine of Quorarium: protocols as pure steps, and the simulation that runs them.
//!
//! The engine does not depend on scenarios, pages or pictures. The compiler enforces that, because they are in another
//! package. The engine is optimized for speed, whereas the page is optimized for size.
//!
//! This crate is internal, and may change in any release. The crate `quorarium` has the API.
#![forbid(unsafe_code)]

pub mod model_checker;
pub mod multi_raft;
pub mod protocol;
pub mod protocols;
pub mod sim;
pub mod state_machine;
pub mod translation;
pub mod wording;

/// Every event allocates, and the default allocator of WebAssembly takes a third of the time. This one is generic, so it is
/// declared here, where it is optimized for speed rather than for size.
#[cfg(all(target_arch = "wasm32", feature = "allocator"))]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();
