//! The two protocols whose nodes run a learner's own code. They are found by name, but no list offers them.
//!
//! The page downloads the interpreter and everything around it only for a scenario that needs it, so the rest of the
//! program must reach [`crate::custom`] through [`runtime`].

use crate::custom::{self, NodeCode, quickjs};
use crate::protocol::code::{Fault, SharedCode};
use crate::protocol::erased::AnyProtocol;
use crate::protocols::{Fetched, Missing, ProtocolEntry};
use std::pin::Pin;
use std::sync::OnceLock;

pub(super) static ENTRIES: [ProtocolEntry; 2] = [
    ProtocolEntry::custom(custom::RAFT, "Your Raft", "Raft, running your own code.", || {
        Box::pin(fetch(custom::RAFT))
    }),
    ProtocolEntry::custom(
        custom::ANY,
        "Your node",
        "Any replicated log, running your own code.",
        || Box::pin(fetch(custom::ANY)),
    ),
];

/// The protocol that a piece of code declares, and that code for a setup.
pub(crate) type Compiled = (&'static dyn AnyProtocol, SharedCode);

/// The entry points of the download.
pub(crate) struct Runtime {
    /// Compiles a source for the protocol with this name.
    pub compile: fn(source: &str, name: &str) -> Result<Compiled, Fault>,
    /// The code of a new lab, whose nodes start and then do nothing.
    pub skeleton: &'static str,
    load: fn(name: &'static str) -> Pin<Box<dyn Future<Output = Fetched>>>,
}

static RUNTIME: Runtime = Runtime {
    compile: |source, name| compiled(&NodeCode::compile(source)?, name),
    skeleton: include_str!("../../content/exercises/skeleton.js"),
    load: |name| {
        Box::pin(async move {
            // A build without the interpreter explains that when the code is compiled.
            if !quickjs::is_absent() {
                quickjs::load().await.map_err(|_| Missing)?;
            }
            custom::undeclared(name).ok_or(Missing)
        })
    },
};

static FETCHED: OnceLock<&Runtime> = OnceLock::new();

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(custom, fallible)]
fn download() -> Result<&'static Runtime, Missing> {
    Ok(&RUNTIME)
}

#[cfg(not(feature = "split"))]
async fn download() -> Result<&'static Runtime, Missing> {
    Ok(&RUNTIME)
}

async fn fetch(name: &'static str) -> Fetched {
    let runtime = download().await?;
    let protocol = (runtime.load)(name).await?;
    let _ = FETCHED.set(runtime);
    Ok(protocol)
}

/// The runtime, if it is here. The command line always has it, and the npm package never does.
pub(crate) fn runtime() -> Option<&'static Runtime> {
    if cfg!(target_arch = "wasm32") { FETCHED.get().copied() } else { Some(&RUNTIME) }
}

pub(crate) fn compiled(code: &NodeCode, name: &str) -> Result<Compiled, Fault> {
    Ok((code.protocol(name)?, code.shared()))
}

/// True if the nodes of the protocol with this name run a learner's own code.
pub fn is_custom(name: &str) -> bool {
    name == custom::RAFT || name == custom::ANY
}
