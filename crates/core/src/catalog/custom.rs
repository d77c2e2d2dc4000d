//! The two protocols whose nodes run a learner's own code. They are found by name, but no list offers them.
//!
//! The page downloads [`crate::catalog::own_node`] only for a scenario that needs it, so the rest of the program must reach it through
//! [`runtime`]. The interpreter is a further download, which a recording does not need.

use crate::catalog::own_node::recording::{Replayer, Unanswered};
use crate::catalog::own_node::{self, NodeCode, quickjs, skeleton};
use quorarium_engine::protocol::code::{Fault, SharedCode};
use quorarium_engine::protocol::erased::AnyProtocol;
use quorarium_engine::protocols::{Fetched, Missing, ProtocolEntry};
use std::pin::Pin;
use std::rc::Rc;
use std::sync::OnceLock;

pub(super) static ENTRIES: [ProtocolEntry; 2] = [
    ProtocolEntry::custom(own_node::RAFT, "Your Raft", "Raft, running your own code.", || {
        Box::pin(fetch(own_node::RAFT))
    }),
    ProtocolEntry::custom(
        own_node::ANY,
        "Your node",
        "Any replicated log, running your own code.",
        || Box::pin(fetch(own_node::ANY)),
    ),
];

/// The download that a `code` section needs in addition to its protocol. No scenario can name it.
#[cfg(target_arch = "wasm32")]
pub static INTERPRETER: ProtocolEntry =
    ProtocolEntry::custom("interpreter", "the JavaScript interpreter", "", || {
        Box::pin(async {
            (fetch_runtime().await?.load_interpreter)().await?;
            fetch(own_node::ANY).await
        })
    });

/// The download that a `recording` section needs. Write a node includes the runtime, but not the player of recordings.
#[cfg(target_arch = "wasm32")]
pub static RECORDINGS: ProtocolEntry =
    ProtocolEntry::custom("recordings", "the player of recordings", "", || {
        Box::pin(async {
            fetch_all().await?;
            fetch(own_node::ANY).await
        })
    });

/// The protocol that a piece of code declares, and that code for a setup.
pub(crate) type Compiled = (&'static dyn AnyProtocol, SharedCode);

/// Compiles the text of a recording for the protocol with this name. The result includes the place where it reports a question that
/// it has no answer for.
type Replay = fn(text: &str, name: &str) -> Result<(Compiled, Unanswered), Fault>;

/// The entry points of the download, apart from `Replay`.
pub struct Runtime {
    /// Compiles a source for the protocol with this name.
    pub compile: fn(source: &str, name: &str) -> Result<Compiled, Fault>,
    /// The code of a new lab, whose nodes start and then do nothing.
    pub skeleton: &'static str,
    undeclared: fn(name: &str) -> Option<&'static dyn AnyProtocol>,
    #[cfg_attr(not(target_arch = "wasm32"), expect(dead_code, reason = "only the page downloads"))]
    load_interpreter: fn() -> Download,
}

type Download = Pin<Box<dyn Future<Output = Result<(), Missing>>>>;

static RUNTIME: Runtime = Runtime {
    compile: |source, name| match NodeCode::compile(source) {
        Err(_) if source == skeleton::SOURCE => compiled(&skeleton::without_interpreter()?, name),
        code => compiled(&code?, name),
    },
    skeleton: skeleton::SOURCE,
    undeclared: own_node::undeclared,
    load_interpreter: || {
        Box::pin(async {
            // A build without the interpreter explains that when the code is compiled.
            if !quickjs::is_absent() {
                quickjs::load().await.map_err(|_| Missing)?;
            }
            Ok(())
        })
    },
};

const REPLAY: Replay = |text, name| {
    let replayer = Replayer::read(text)?;
    let (protocol, unanswered) = (replayer.protocol(name)?, replayer.unanswered.clone());
    Ok(((protocol, SharedCode(Rc::new(replayer))), unanswered))
};

static FETCHED: OnceLock<&Runtime> = OnceLock::new();
static FETCHED_REPLAY: OnceLock<Replay> = OnceLock::new();

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(custom, fallible)]
fn download() -> Result<(&'static Runtime, Replay), Missing> {
    Ok((&RUNTIME, REPLAY))
}

#[cfg(not(feature = "split"))]
async fn download() -> Result<(&'static Runtime, Replay), Missing> {
    Ok((&RUNTIME, REPLAY))
}

/// Makes the runtime part of the caller's own download. Write a node uses nearly all of it anyway, and would otherwise
/// download it twice.
#[cfg(target_arch = "wasm32")]
pub fn include_runtime() {
    let _ = FETCHED.set(&RUNTIME);
}

async fn fetch_runtime() -> Result<&'static Runtime, Missing> {
    match FETCHED.get() {
        Some(runtime) => Ok(runtime),
        None => fetch_all().await,
    }
}

async fn fetch_all() -> Result<&'static Runtime, Missing> {
    let (runtime, replay) = download().await?;
    let _ = FETCHED_REPLAY.set(replay);
    Ok(FETCHED.get_or_init(|| runtime))
}

async fn fetch(name: &'static str) -> Fetched {
    (fetch_runtime().await?.undeclared)(name).ok_or(Missing)
}

/// The runtime, if it is here. The command line always has it, and the npm package never does.
pub fn runtime() -> Option<&'static Runtime> {
    if cfg!(target_arch = "wasm32") { FETCHED.get().copied() } else { Some(&RUNTIME) }
}

/// The player of recordings, if it is here.
pub(crate) fn replay() -> Option<Replay> {
    if cfg!(target_arch = "wasm32") { FETCHED_REPLAY.get().copied() } else { Some(REPLAY) }
}

pub(crate) fn compiled(code: &NodeCode, name: &str) -> Result<Compiled, Fault> {
    Ok((code.protocol(name)?, code.shared()))
}

/// True if the nodes of the protocol with this name run a learner's own code.
pub fn is_custom(name: &str) -> bool {
    name == own_node::RAFT || name == own_node::ANY
}
