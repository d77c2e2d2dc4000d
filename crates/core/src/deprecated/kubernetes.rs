//! The old names in `services::etcd::kubernetes`.

use crate::services::contract::Nodes;
use crate::services::etcd::Etcd;
use crate::services::etcd::kubernetes::status::ClusterStatus;
use crate::services::etcd::store::Store;

/// The old name of [`crate::services::etcd::kubernetes::status`].
#[deprecated(note = "use `quorarium::services::etcd::kubernetes::status::ClusterStatus`")]
pub mod census {
    pub type Census = super::ClusterStatus;
}

impl ClusterStatus {
    #[deprecated(note = "use `ClusterStatus::new`")]
    pub fn take(committed: &Store, nodes: &Nodes<Etcd>) -> ClusterStatus {
        ClusterStatus::new(committed, nodes)
    }

    #[deprecated(note = "use `ClusterStatus::desired`")]
    pub fn wanted(&self) -> usize {
        self.desired()
    }
}
