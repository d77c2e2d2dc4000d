//! Translates between the statements that act on disks and the simulation's actions.

use super::resolve::node;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::recovery::DiskStatement;
use crate::scenario::word::Word;
use quorarium_engine::protocol::cluster::{Cluster, NodeId};
use quorarium_engine::protocol::value::Value;
use quorarium_engine::sim::action::{Action, BackupAction, DiskAction};
use quorarium_engine::sim::world::World;

/// The word that `corrupt` accepts for a log, whatever the protocol calls it.
const LOG: &str = "log";

/// The action for a statement.
pub(crate) fn action(world: &World, statement: &DiskStatement) -> Result<Action, Diagnostic> {
    let named = |word| node(world.cluster(), word);
    let backup = |action| Ok(Action::Backup(Box::new(action)));
    Ok(Action::Disk(match statement {
        DiskStatement::ForceNewCluster(word) => DiskAction::ForceNewCluster(named(word)?),
        DiskStatement::Backup(word) => DiskAction::Backup(named(word)?),
        DiskStatement::Restore => DiskAction::Restore,
        DiskStatement::CorruptFrom(word, from) => {
            DiskAction::Corrupt { node: named(word)?, from: *from }
        }
        DiskStatement::CorruptTo(word, variable, entries) => {
            let node = named(word)?;
            DiskAction::Corrupt { node, from: first_lost(world, node, variable, entries)? }
        }
        DiskStatement::BackupAs(word, name) => {
            return backup(BackupAction::Save {
                node: named(word)?,
                name: Some(name.text.clone()),
            });
        }
        DiskStatement::RestoreWith { name, bump_revision, mark_compacted } => {
            name.iter().try_for_each(|name| check_saved(world, name))?;
            let name = name.as_ref().map(|name| name.text.clone());
            check_pair(*bump_revision > 0, *mark_compacted)?;
            return backup(BackupAction::Restore { name, bump_revision: *bump_revision });
        }
    }))
}

fn check_saved(world: &World, name: &Word) -> Result<(), Diagnostic> {
    let Err(why) = world.check_backup(Some(&name.text)) else { return Ok(()) };
    let names_nodes = name.text.split(['-', '>']).any(|it| world.cluster().node(it).is_some());
    let hint = ". `restore` rebuilds the whole cluster: write `restart A` for a node, or `heal` for the network";
    Err(name.error(why + if names_nodes { hint } else { "" }))
}

/// `etcdutl` takes its two flags only together.
fn check_pair(bumps_revision: bool, marks_compacted: bool) -> Result<(), Diagnostic> {
    match bumps_revision == marks_compacted {
        true => Ok(()),
        false => Err(Diagnostic::invalid(
            "etcd accepts `bump-revision` and `mark-compacted` only together, because watchers notice a restore only if both are set: write `bump-revision=1000 mark-compacted`",
        )),
    }
}

/// The statement for an action.
pub(crate) fn statement(cluster: &Cluster, action: DiskAction) -> DiskStatement {
    let name = |node| Word::new(cluster.name(node));
    match action {
        DiskAction::ForceNewCluster(node) => DiskStatement::ForceNewCluster(name(node)),
        DiskAction::Backup(node) => DiskStatement::Backup(name(node)),
        DiskAction::Restore => DiskStatement::Restore,
        DiskAction::Corrupt { node, from } => DiskStatement::CorruptFrom(name(node), from),
    }
}

/// The statement that saves or restores a backup.
pub(in crate::session) fn backup_statement(
    cluster: &Cluster,
    action: &BackupAction,
) -> DiskStatement {
    match action {
        BackupAction::Save { node, name: None } => statement(cluster, DiskAction::Backup(*node)),
        BackupAction::Save { node, name: Some(name) } => {
            DiskStatement::BackupAs(Word::new(cluster.name(*node)), Word::new(name))
        }
        BackupAction::Restore { name: None, bump_revision: 0 } => DiskStatement::Restore,
        BackupAction::Restore { name, bump_revision } => DiskStatement::RestoreWith {
            name: name.as_ref().map(Word::new),
            bump_revision: *bump_revision,
            mark_compacted: *bump_revision > 0,
        },
    }
}

/// The index after the entries that remain, which must be a proper prefix of the log on the node's disk.
fn first_lost(
    world: &World,
    node: NodeId,
    variable: &Word,
    kept: &[Word],
) -> Result<u64, Diagnostic> {
    let first = world.disk_view(node).map_or(0, |view| view.covered) + 1;
    let whole_log = Action::Disk(DiskAction::Corrupt { node, from: first });
    world.check(&whole_log).map_err(Diagnostic::impossible)?;
    let name = world.cluster().name(node);
    let logs = world.protocol().profile().variables.logs;
    let own = logs.iter().copied().find(|it| world.variable(node, it).is_some()).unwrap_or(LOG);
    let log = world.variable(node, own).filter(|_| [own, LOG].contains(&&*variable.text));
    let Some(log @ Value::List(entries)) = &log else {
        return Err(variable.error(format!("`corrupt` can only shorten {name}'s {own}")));
    };
    // An entry may be written as its term alone.
    let is_same = |(word, entry): (&Word, &Value)| {
        let entry = entry.to_string();
        entry.trim_matches('"') == word.text || entry.split(':').next() == Some(&word.text)
    };
    match kept.len() < entries.len() && kept.iter().zip(entries).all(is_same) {
        true => Ok(first + kept.len() as u64),
        false => Err(Diagnostic::impossible(format!(
            "a disk can lose only the end of its log, so list a shorter prefix of {name}'s {own}, which is {log}"
        ))),
    }
}
