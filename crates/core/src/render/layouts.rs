//! Arranges the parts for each kind of cluster, and for a run over time.

pub mod ballots;
pub(super) mod certificates;
#[doc(hidden)]
pub mod description;
pub mod etcd;
#[doc(hidden)]
pub mod invitation;
pub mod members;
#[doc(hidden)]
pub mod plain;
pub mod recipes;
pub mod ring;
#[doc(hidden)]
pub mod roll_call;
pub(super) mod service;
pub mod space_time;
pub mod stage;
pub mod timeline;
pub(super) mod transaction;
