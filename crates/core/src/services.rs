//! Services: what people run on a protocol. `set machine etcd` chooses one, and the protocol below it stays as it is.
//!
//! A service keeps the [`contract`]; `layer` makes one protocol of it and the one below, so that histories, links, the swarm
//! and the page hold it as they hold any other. They are not in the engine's package, which is built for speed: most of a
//! service is seldom run, and all of it is downloaded.

pub mod console;
pub mod contract;
pub(crate) mod copies;
pub(crate) mod dialect;
pub mod etcd;
pub(crate) mod layer;
pub(crate) mod outcome_words;
pub mod recipe;
pub(crate) mod registers;
pub mod shell;
mod transcript;
mod words;
pub(crate) mod zookeeper;
