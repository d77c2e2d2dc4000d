//! The integration tests that need no browser. They form one program, because each further one would
//! compile the shared helpers again and add link time.
#![cfg(not(target_arch = "wasm32"))]

mod support;

mod content;
mod protocols;
mod session;
mod tidy;
mod tools;
