//! Arranges the parts for each kind of cluster, and for a run over time.

pub mod ballots;
pub(super) mod certificates;
pub mod description;
pub mod etcd;
pub mod invitation;
pub mod members;
pub mod plain;
pub mod recipes;
pub mod ring;
pub mod roll_call;
pub(super) mod service;
pub mod space_time;
pub mod stage;
pub mod timeline;
pub(super) mod transaction;
