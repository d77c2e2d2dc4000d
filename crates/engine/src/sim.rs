//! The simulated world that protocols run in: nodes, network, disks, clients, clock, and their history.

pub mod about;
pub mod action;
pub mod adversary;
pub mod client;
pub mod consequences;
pub(crate) mod disk;
pub mod event;
pub mod history;
pub mod linearize;
pub mod load;
pub mod local;
pub mod network;
pub mod observer;
pub mod random;
mod routine;
mod stored_commit;
pub mod swarm;
pub mod trace;
pub mod world;
pub mod zookeeper_guarantees;
