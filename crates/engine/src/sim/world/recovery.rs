//! Actions on disks: forcing a new cluster, backup and restore, and the loss of the end of a log.
//!
//! A disk changes only while its node is stopped, and the node then starts from it like any other.

use super::*;
use crate::protocol::command::Origin;
use crate::protocol::invariant::Invariant;
use crate::protocol::recovery::{DURABILITY, NewCluster};
use crate::protocol::shared_vec::SharedVec;
use crate::protocol::snapshot::{Record, SavedState};
use crate::sim::action::{BackupAction, DiskAction};
use crate::translation::{lookup, tr};
use litemap::LiteMap;

/// What the operator has done so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Operator {
    /// True if the membership has changed, or a leader has started to change it.
    pub has_changed_members: bool,
    /// True if a new cluster has been forced or restored.
    pub has_recovered: bool,
    /// The member ID under which each server was last added, unless it is 0.
    pub latest_ids: LiteMap<NodeId, u64>,
    /// The backups with their names, oldest first.
    backups: Vec<(Option<String>, Rc<RecoveryPoint>)>,
}

/// A new cluster, with the commands that it starts from.
#[derive(Clone, Debug)]
struct RecoveryPoint {
    new: NewCluster,
    history: SharedVec<(Origin, Command)>,
}

impl World {
    /// Returns the reason if there is no backup with this name or, without a name, no backup at all.
    pub fn check_backup(&self, name: Option<&str>) -> Result<(), String> {
        self.backup(name).map(drop)
    }

    fn backup(&self, name: Option<&str>) -> Result<&Rc<RecoveryPoint>, String> {
        let backups = &self.operator.backups;
        let found = backups.iter().rfind(|(own, _)| name.is_none() || own.as_deref() == name);
        found.map(|(_, backup)| backup).ok_or_else(|| {
            let names = backups.iter().filter_map(|(name, _)| Some(format!("\"{}\"", name.as_ref()?)));
            let (names, name) = (names.collect::<Vec<_>>().join(", "), name.unwrap_or_default());
            match (backups.is_empty(), names.is_empty()) {
                (true, _) => "there is no backup to restore: use `backup` on a running member first".into(),
                (false, true) => format!(
                    "there is no backup named \"{name}\": the only backup has no name, so restore it without one"
                ),
                (false, false) => format!("there is no backup named \"{name}\": choose from {names}"),
            }
        })
    }

    /// The invariants that apply to this run: the protocol's, and Durability once a new cluster has been created.
    pub fn invariants(&self) -> Vec<Invariant> {
        let mut all = self.protocol.invariants();
        all.extend(self.operator.has_recovered.then_some(DURABILITY));
        all
    }

    /// True if the members store their commit index as etcd does, and restart from it.
    pub(super) fn stores_commit(&self) -> bool {
        self.protocol.service().is_some() && self.protocol.recovery().is_some()
    }

    /// The disk that a member starts from, if it has a stored commit index.
    pub(super) fn disk_with_commit(&self, node: NodeId) -> Option<AnyStable> {
        let disk = &self.host(node).disk;
        let commit = disk.commit().filter(|it| it.index > 0 && self.stores_commit())?;
        Some(self.protocol.recovery()?.with_commit(&disk.durable, commit))
    }

    /// Returns the reason if an action on a disk is impossible now.
    pub(super) fn check_disk_action(&self, action: DiskAction) -> Result<(), String> {
        match action {
            DiskAction::Corrupt { node, from } => self.check_corruption(node, from),
            DiskAction::ForceNewCluster(_) => self.check_recoverable(),
            DiskAction::Backup(node) => {
                self.check_backup_action(&BackupAction::Save { node, name: None })
            }
            DiskAction::Restore => {
                self.check_backup_action(&BackupAction::Restore { name: None, bump_revision: 0 })
            }
        }
    }

    /// Returns the reason if a backup cannot be saved or restored now.
    pub(super) fn check_backup_action(&self, action: &BackupAction) -> Result<(), String> {
        self.check_recoverable()?;
        let (name, bump_revision) = match action {
            BackupAction::Save { node, .. } => return self.check_has_data(*node),
            BackupAction::Restore { name, bump_revision } => (name.as_deref(), *bump_revision),
        };
        let disk = &self.backup(name)?.new.disk;
        if bump_revision == 0 || self.with_restored_service(disk, bump_revision).is_some() {
            return Ok(());
        }
        Err("this backup has no revision to bump: only etcd has revisions, once it has applied an entry".into())
    }

    /// A member that has just started without the cluster's data would give an empty backup. Real etcd does not answer.
    fn check_has_data(&self, node: NodeId) -> Result<(), String> {
        self.check_awake(node)?;
        let is_empty = self.observer.position(node) == 0 && self.observer.committed_len() > 0;
        match is_empty && !self.is_ready(node) {
            true => Err(format!(
                "{} has no data, because it has not caught up with a leader since it started: wait, or back up another member",
                self.cluster().name(node)
            )),
            false => Ok(()),
        }
    }

    fn is_ready(&self, node: NodeId) -> bool {
        let running = self.protocol.service().zip(self.host(node).process.as_deref());
        running.is_none_or(|(service, process)| service.is_ready(process))
    }

    fn check_recoverable(&self) -> Result<(), String> {
        let title = self.protocol.profile().title;
        self.protocol.recovery().map(drop).ok_or_else(|| {
            format!(
                "this simulation of {title} does not support force-new-cluster, backup or restore; try Raft or etcd"
            )
        })
    }

    fn check_corruption(&self, node: NodeId, from: u64) -> Result<(), String> {
        let (host, name) = (self.host(node), self.cluster().name(node));
        let profile = self.protocol.profile();
        if host.disk.durable.truncated(u64::MAX, self.cluster()).is_none() {
            return Err(format!(
                "this simulation of {} cannot corrupt part of a disk; use `wipe {name}` instead",
                profile.title
            ));
        }
        let view = self.disk_view(node).filter(|_| host.process.is_none());
        let view = view.ok_or_else(|| format!("{name} is running; use `crash {name}` first"))?;
        let (first, place) = (view.covered + 1, profile.vocabulary.place);
        match view.log.last().map(|cell| cell.index) {
            None => Err(format!("{name}'s log has no entries to lose")),
            Some(last) if !(first..=last).contains(&from) => Err(format!(
                "{name}'s log has no {place} {from}: it runs from {place} {first} to {last}"
            )),
            Some(_) => Ok(()),
        }
    }

    pub(super) fn disk_event(&mut self, action: DiskAction) -> Event {
        let kind = match action {
            DiskAction::ForceNewCluster(_) => EventKind::ForceNewCluster,
            DiskAction::Backup(_) => EventKind::Backup,
            DiskAction::Restore => EventKind::Restore,
            DiskAction::Corrupt { .. } => EventKind::Corrupt,
        };
        let event = self.begin(kind, action.node(), Cause::You, true);
        match action {
            DiskAction::ForceNewCluster(node) => self.force_new_cluster(node),
            DiskAction::Backup(node) => self.back_up(node, None),
            DiskAction::Restore => self.restore(None, 0),
            DiskAction::Corrupt { node, from } => self.corrupt(node, from),
        }
        self.finish(event)
    }

    pub(super) fn backup_event(&mut self, action: &BackupAction) -> Event {
        let kind = action.node().map_or(EventKind::Restore, |_| EventKind::Backup);
        let event = self.begin(kind, action.node(), Cause::You, true);
        match action {
            BackupAction::Save { node, name } => self.back_up(*node, name.clone()),
            BackupAction::Restore { name, bump_revision } => {
                self.restore(name.as_deref(), *bump_revision)
            }
        }
        self.finish(event)
    }

    fn force_new_cluster(&mut self, node: NodeId) {
        let Some(recovery) = self.protocol.recovery() else { return };
        self.stop(node);
        let disk = &self.host(node).disk;
        if self.protocol.service().is_some()
            && !recovery.is_voter(node, &disk.durable, disk.commit(), self.cluster())
        {
            self.remark(|cluster| {
                tr!(
                    "{node} panics with \"removed all voters\", because it is not a voter. Force a new cluster on a voter, or restore a backup.",
                    node = cluster.name(node)
                )
            });
            return self.run_inputs();
        }
        let new = recovery.force_new_cluster(node, &disk.durable, disk.commit(), self.cluster());
        self.remark(|cluster| {
            tr!(
                "{node} restarts as a cluster of one. It keeps its log up to index {index}, the last entry that it knew to be committed.",
                node = cluster.name(node),
                index = new.kept
            )
        });
        self.operator.has_changed_members = true;
        self.start_new_cluster(&self.recovery_point(new));
    }

    /// Has a copy of the node take a snapshot, so that the node itself does not change.
    fn back_up(&mut self, node: NodeId, name: Option<String>) {
        let host = self.host(node);
        let (Some(recovery), Some(mut copy)) = (self.protocol.recovery(), host.process.clone())
        else {
            return;
        };
        let state =
            SavedState { records: host.machine.save(), applied: self.observer.position(node) };
        let ((), effects) = self
            .dry_run(node, |step| self.protocol.handle(&mut *copy, Input::Snapshot(state), step));
        let written = effects.iter().find_map(|effect| match effect {
            Effect::Write { saved, .. } => Some(saved),
            _ => None,
        });
        // The copy writes nothing if the node's last snapshot is still current.
        let new = recovery.restore(written.unwrap_or(host.disk.latest()), self.cluster());
        self.remark(|cluster| {
            let node = cluster.name(node);
            tr!("An operator backs up {node}'s state as of index {index}.", node, index = new.kept)
        });
        if !self.is_ready(node) {
            self.remark(|cluster| {
                tr!(
                    "{node} does not serve clients yet, so on real etcd you would have to copy its file member/snap/db.",
                    node = cluster.name(node)
                )
            });
        }
        let backup = Rc::new(self.recovery_point(new));
        self.operator.backups.retain(|(other, _)| *other != name);
        self.operator.backups.push((name, backup));
    }

    /// Replaces the whole cluster. A server that the backup does not list stays down with an empty disk.
    fn restore(&mut self, name: Option<&str>, bump_revision: u64) {
        let Ok(mut backup) = self.backup(name).map(|it| RecoveryPoint::clone(it)) else { return };
        self.remark(|_| {
            tr!(
                "An operator restores the cluster from the backup. Every member restarts with the state as of index {index}.",
                index = backup.new.kept
            )
        });
        if let Some(disk) = self.with_restored_service(&backup.new.disk, bump_revision) {
            backup.new.disk = disk;
        }
        if bump_revision > 0 {
            self.remark(|_| {
                tr!(
                    "The revision is raised by {bump_revision}, and all earlier revisions are marked as compacted.",
                    bump_revision
                )
            });
        }
        let servers = self.cluster().running(None);
        for node in servers.iter() {
            self.stop(node);
            self.replace_disk(node, self.protocol.empty_disk(node, self.cluster()));
            self.operator.latest_ids.remove(&node);
            self.take_latest_id(node);
        }
        // The new cluster has its own ID, so it would reject the old cluster's messages.
        self.lose_where(|packet| packet.from.node().is_some_and(|it| servers.contains(it)));
        self.start_new_cluster(&backup);
    }

    /// A backup's disk after the service's restore tool has edited its state machine, if it has one.
    fn with_restored_service(&self, disk: &AnyStable, bump_revision: u64) -> Option<AnyStable> {
        let (recovery, service) = (self.protocol.recovery()?, self.protocol.service()?);
        let state = recovery.snapshot(disk)?;
        let machine = service.restored(state.service()?, bump_revision)?;
        let records = vec![Record::Service(machine)];
        Some(recovery.with_snapshot(disk, SavedState { records, applied: state.applied }))
    }

    fn corrupt(&mut self, node: NodeId, from: u64) {
        let place = self.protocol.profile().vocabulary.place;
        self.remark(|cluster| {
            let (node, place) = (cluster.name(node), lookup(place));
            tr!("{node}'s disk loses its log from {place} {from} on.", node, place, from)
        });
        let disk = &mut self.hosts[node.index()].disk;
        if let Some(rest) = disk.durable.truncated(from - 1, &self.environment.cluster) {
            disk.durable = rest;
        }
        self.protocol.forget(&mut self.ghost, node);
        self.scratch.changed.push(node);
    }

    fn recovery_point(&self, new: NewCluster) -> RecoveryPoint {
        let mut history = self.observer.history().clone();
        history.truncate(new.in_snapshot.min(history.len()));
        new.in_log.iter().for_each(|it| history.push(it.clone()));
        RecoveryPoint { new, history }
    }

    /// Reports the committed writes that the new cluster lacks, and starts its members. From here on, the invariants are
    /// checked against the new cluster's history.
    fn start_new_cluster(&mut self, RecoveryPoint { new, history }: &RecoveryPoint) {
        self.operator.has_recovered = true;
        let lost = self.observer.adopt_history(history.clone());
        if let Some(first) = lost.first()
            && self.breaches.iter().all(|it| it.invariant != DURABILITY.name)
        {
            let write = in_sentence(&first.operation().brief());
            let because = match lost.len() {
                1 => tr!(
                    "The write {write} was committed, but the new cluster does not have it.",
                    write
                ),
                count => tr!(
                    "The new cluster lacks {count} committed writes, starting with {write}.",
                    count,
                    write
                ),
            };
            self.breaches.push(Breach { invariant: DURABILITY.name, step: self.steps, because });
        }
        let mut ghost = self.ghost.clone();
        self.protocol.adopt_history(&mut ghost, &new.disk, &self.witness());
        self.ghost = ghost;
        for node in new.members.iter() {
            self.replace_disk(node, new.disk.clone());
            self.start(node);
            if self.learn_id(node, node) {
                self.take_latest_id(node);
            }
        }
    }
}
