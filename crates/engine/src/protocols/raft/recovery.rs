//! Recovery from the loss of a quorum. The paper has no such procedure, so this follows etcd's
//! `--force-new-cluster` and `snapshot restore`.
//!
//! Modifications from etcd: one configuration entry removes all other members, where etcd appends
//! one entry for each. A restored log continues at the backup's index and term, where etcd starts
//! both again.

use super::invariants;
use super::log::Entry;
use super::node::Persistent;
use crate::protocol::cluster::{Cluster, NodeId, NodeSet};
use crate::protocol::command::{Command, Operation, Origin};
use crate::protocol::erased::{AnyGhost, AnyStable};
use crate::protocol::membership::Configuration;
use crate::protocol::recovery::{KnownCommit, NewCluster, Recovery};
use crate::protocol::snapshot::SavedState;
use std::rc::Rc;

pub(super) struct RaftRecovery;

impl Recovery for RaftRecovery {
    fn force_new_cluster(
        &self,
        me: NodeId,
        disk: &AnyStable,
        commit: Option<&KnownCommit>,
        cluster: &Cluster,
    ) -> NewCluster {
        // Keep only the entries that the server knew to be committed.
        let mut disk = disk.read::<Persistent>().clone();
        let kept = last_committed(&disk, commit);
        disk.log.truncate(kept);

        // No quorum is left to commit the removal of the others, so it is declared committed.
        disk.current_term = disk.current_term.max(1);
        let alone = Configuration::new(cluster, me.into(), NodeSet::EMPTY);
        let command = Command::new(Operation::Config(alone.clone()), None);
        let index = disk.log.push(Entry { term: disk.current_term, command });
        disk.config = Some(alone);
        disk.config_index = index;
        disk.forced_commit = index;

        new_cluster(disk, index - 1, me.into())
    }

    fn restore(&self, disk: &AnyStable, cluster: &Cluster) -> NewCluster {
        let mut backup = disk.read::<Persistent>().clone();
        let last = backup.log.start();
        backup.log.truncate(last.index);

        let (config_index, config) = backup.config_at(last.index, cluster);
        let members = config.members();
        let disk = Persistent {
            current_term: last.term,
            voted_for: None,
            config: Some(config),
            config_index,
            forced_commit: 0,
            ..backup
        };
        new_cluster(disk, last.index, members)
    }

    fn adopt_history(&self, ghost: &mut AnyGhost, disk: &AnyStable) {
        invariants::adopt_history(ghost.write(), disk.read());
    }

    fn is_voter(
        &self,
        me: NodeId,
        disk: &AnyStable,
        commit: Option<&KnownCommit>,
        cluster: &Cluster,
    ) -> bool {
        let disk = disk.read::<Persistent>();
        disk.config_at(last_committed(disk, commit), cluster).1.all_voters().contains(me)
    }

    fn with_commit(&self, disk: &AnyStable, commit: &KnownCommit) -> AnyStable {
        let disk = disk.read::<Persistent>();
        let stored_commit = last_committed(disk, Some(commit));
        AnyStable::new(Persistent { stored_commit, ..disk.clone() })
    }

    fn snapshot<'d>(&self, disk: &'d AnyStable) -> Option<&'d SavedState> {
        Some(&disk.read::<Persistent>().snapshot.as_ref()?.state)
    }

    fn with_snapshot(&self, disk: &AnyStable, state: SavedState) -> AnyStable {
        let mut disk = disk.read::<Persistent>().clone();
        if let Some(snapshot) = &mut disk.snapshot {
            Rc::make_mut(snapshot).state = Rc::new(state);
        }
        AnyStable::new(disk)
    }
}

/// The last entry on a disk that its server knew to be committed.
fn last_committed(disk: &Persistent, commit: Option<&KnownCommit>) -> u64 {
    let log = &disk.log;
    let known = commit.and_then(|KnownCommit { index, state }| {
        let theirs = &state.read::<Persistent>().log;
        let mut indexes = (log.start().index..=log.last_index().min(*index)).rev();
        // The disk may still hold entries that the server had already replaced in memory.
        indexes.find(|at| *at < theirs.start().index || log.term(*at) == theirs.term(*at))
    });
    known.unwrap_or(log.start().index).max(disk.forced_commit)
}

fn new_cluster(disk: Persistent, kept: u64, members: NodeSet) -> NewCluster {
    let mut in_log = Vec::new();
    for (counter, entry) in (disk.log.start().index + 1..).zip(disk.log.iter()) {
        if !entry.command.is_internal() {
            in_log.push((Origin { epoch: entry.term, counter }, entry.command.clone()));
        }
    }
    let in_snapshot = disk.snapshot.as_ref().map_or(0, |it| it.state.applied as usize);
    NewCluster { disk: AnyStable::new(disk), members, kept, in_snapshot, in_log }
}

impl Persistent {
    /// Drops the entries after an index, along with any configuration that they held.
    pub(super) fn lose_after(&mut self, last: u64, cluster: &Cluster) {
        self.log.truncate(last);
        self.forced_commit = self.forced_commit.min(last);
        if self.config_index > last {
            let (index, config) = self.config_at(last, cluster);
            self.config_index = index;
            self.config = Some(config);
        }
    }
}
