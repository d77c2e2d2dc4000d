//! Arranges the parts for each kind of cluster, and for a run over time.

pub mod assembly;
pub mod ballots;
mod certificates;
mod etcd;
pub mod invitation;
mod locks_and_recipes;
mod members;
pub mod plain;
mod ring;
pub mod roll_call;
mod service;
pub mod space_time;
pub mod stage;
pub mod timeline;
mod transaction;
