//! # Quorarium
//!
//! Real consensus protocols over a simulated message bus, in a page that shows every step and says why it happened.
//!
//! ## Bird's-eye view
//!
//! A protocol is a pure step: a message, a timer or a request goes in, effects come out ([`protocol`]).
//! A **world** ([`sim::world`]) is one value that holds the nodes, the messages in flight, the timers, the disks, the
//! network's faults, the clock and the random streams.
//! A **history** ([`sim::history`]) is what was done to a world, with a checkpoint now and then: going back is replaying
//! from the nearest one, and acting in the past opens a branch and keeps the old future.
//! A **session** ([`session`]) is the protocol-blind face of a history. The page, the tests and the command line hold a
//! session and nothing else.
//! None of these knows a protocol's types: each holds it as a [`protocol::erased::AnyProtocol`], so that a further protocol brings
//! its own code into the page and no further copy of the simulation.
//! Everything that anyone can do to a session is a statement of one text grammar ([`scenario`]).
//! Every step cites the **rule** of the paper that it carried out, as data ([`protocol::rule`]).
//! **Invariants** stand outside the nodes and are checked after every event ([`protocol::invariant`]).
//! A protocol is written with types of its own; the simulation holds it without them ([`protocol::erased`]), so that it is
//! compiled once for all protocols.
//!
//! ## The life of one event
//!
//! [`sim::world::World::advance`] takes what is due next, in order of time and number, and hands it to a node.
//! The node writes effects into its outbox ([`protocol::outbox`]): messages, timers, writes to its disk, entries to apply,
//! answers, and citations of rules, whose sentences are worded only when somebody looks.
//! The world carries the effects out: what promises something leaves when the disk has it.
//! Then the invariants are checked against the node that changed and the ghost variables of all.
//! The history keeps a few bytes of it for the timeline; the sentence is made by replay when it is read.
//!
//! ## Code map
//!
//! | room | what is in it |
//! |---|---|
//! | [`protocol`] | the contract: state machine, outbox, rules, invariants, options, values; `erased`: the same without types |
//! | [`protocols`] | one folder each, and the one file that names them all |
//! | [`machine`] | what the log drives: a key-value map with client sessions |
//! | [`sim`] | world, network, disk, clients, history, trace, linearizability |
//! | [`fleet`] | Multi-Raft: stores, ranges, the placer; `session`, `render` and `web` each have a part of this name for it |
//! | [`text`] | encodings and line endings of the files that users give us |
//! | [`scenario`] | the language: statements, conditions, parser, printer |
//! | [`presets`] | the named scenarios of `content/scenarios/`, compiled in |
//! | [`services`] | what runs on a protocol in the place of the map: the contract, etcd, Kubernetes, ZooKeeper, recipes |
//! | [`catalog`] | protocols and services by name |
//! | [`session`] | statements carried out on a history; scenes, facts, JSON, whole stories |
//! | [`compare`] | one script run by several protocols, on one clock |
//! | [`experiment`] | one scenario run for many values and seeds: what is measured, the closed form, the plot |
//! | [`find`] | one rule off: the search for the shortest way to harm, that way beside the rule on; the adversary |
//! | [`lesson`] | guided lessons: the format, the player, and the proof that a lesson holds |
//! | [`language`] | other languages: the tables of `content/languages/`, and how a finished sentence finds its row |
//! | [`render`] | a scene as keyed shapes, shapes as SVG text, and a still of both with its words |
//! | `web` | the page: what it decides, compiled natively too, and how it is drawn (Yew, wasm only) |
//! | `cli` | the native command line `quorarium` |
//! | [`api`] | the calls of the npm package; `npm` (wasm only, feature `api`) is what JavaScript sees of them |
//! | `deprecated` | aliases at the paths that earlier releases used |
//!
//! ## Adding a protocol
//!
//! Read [`protocols::register`] first: it is the smallest and has every file that one needs.
//! Then make a folder under `crates/engine/src/protocols/` with the same files in the same order (the chapter, `rules`, `message`, `node`,
//! `invariants`, `inspect`), implement [`protocol::Protocol`], and add one line to `protocols.rs`.
//! The page, the scenario language, the command line and the tests find it there. The page fetches its code when its lab is
//! opened, so that no protocol weighs on another's lab.
//! What can be said of it without running it is its [`protocol::profile::Profile`]: the roles of its members if they are not
//! all alike, how they stand on the stage, where their work comes from. [`protocols::paxos`] says all three.
//! Its stories go to `tests/data/scenarios/<name>/`, and for each rule that can be switched off one to
//! `tests/data/scenarios/mutants/<name>/`.
//!
//! ## Invariants of the architecture
//!
//! `tests/tidy.rs` holds them.
//!
//! 1. Dependencies point one way: `protocol` ← `protocols/*`, `machine` ← `protocols.rs` ← `sim` ← `fleet` ← `scenario` ←
//!    `services` ← `catalog` ← `session` ← `render` ← `compare`, `experiment` ← `lesson` ← `web`, `cli`, `api`.
//! 2. Nothing below the page touches the browser, the wall clock, threads, hash-ordered maps or a global generator, and no
//!    state holds a floating-point number: the same seed gives the same history on every machine.
//! 3. The page holds sessions and scenes, never a protocol's types.
//! 4. Protocols never name each other.
//! 5. Nobody assigns a node's state: one acts on the world, or starts a node from a disk.
//! 6. Every rule is cited and reached by a scenario; every invariant has a switched-off rule that breaks it.
//! 7. Every file opens with a sentence on what belongs in it.
#![forbid(unsafe_code)]

#[warn(missing_docs)]
pub mod api;
pub mod catalog;
pub mod compare;
mod deprecated;
pub mod experiment;
pub mod find;
pub mod language;
pub mod lesson;
pub mod link;
pub mod presets;
#[cfg(not(target_arch = "wasm32"))]
pub mod reference;
pub mod render;
#[warn(missing_docs)]
pub mod scenario;
pub mod services;
pub mod session;
pub mod text;
pub mod web;

pub use crate::deprecated::root::*;
pub use quorarium_engine::{fleet, machine, protocol, protocols, sim};

/// The folder that the page is published in, with a `/` at its end: `QUORARIUM_URL` when this was built.
pub const PUBLIC_URL: Option<&str> = match option_env!("QUORARIUM_URL") {
    Some(url) if !url.is_empty() => Some(url),
    _ => None,
};
