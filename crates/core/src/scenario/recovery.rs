//! The statements that act on disks: `restart A force-new-cluster`, `backup A`, `restore` and `corrupt A from 3`.

use super::phrase::{GivenValue, optional};
use super::token::in_quotes;
use super::word::Word;
use std::fmt;

/// The word after `restart A` that makes A a cluster of one.
pub(super) const FORCE_NEW_CLUSTER: &str = "force-new-cluster";

/// The option of `restore` that raises the revision.
pub(super) const BUMP_REVISION: &str = "bump-revision";

/// The option of `restore` that marks the raised revision as compacted.
pub(super) const MARK_COMPACTED: &str = "mark-compacted";

/// A statement that acts on disks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskStatement {
    /// `restart A force-new-cluster`
    ForceNewCluster(Word),
    /// `backup A`
    Backup(Word),
    /// `restore`
    Restore,
    /// `corrupt A from 3`: the node, and the first index that its log loses.
    CorruptFrom(Word, u64),
    /// `corrupt A log=[1:noop]`: the node, the variable that holds its log, and the entries that remain.
    CorruptTo(Word, Word, Vec<Word>),
    /// `backup A as monday.db`: the node, and the name of the backup.
    BackupAs(Word, Word),
    /// `restore monday.db bump-revision=1000 mark-compacted`, with at least one of these arguments.
    RestoreWith {
        /// The backup, unless it is the latest one.
        name: Option<Word>,
        /// The amount by which the revision is raised, or 0.
        bump_revision: u64,
        /// True if all earlier revisions are marked as compacted.
        mark_compacted: bool,
    },
}

/// The option of `restore` that a bare word spells, with or without etcd's leading dashes.
pub(super) fn restore_option(word: &str) -> Option<&'static str> {
    let name = word.trim_start_matches('-').split('=').next()?;
    [BUMP_REVISION, MARK_COMPACTED].into_iter().find(|option| name.eq_ignore_ascii_case(option))
}

/// A backup's name, in quotes if it could be read as an option.
fn shown(name: &Word) -> String {
    match name.text.starts_with('-') || restore_option(&name.text).is_some() {
        true => in_quotes(&name.text),
        false => name.shown(),
    }
}

impl DiskStatement {
    /// The node that it names, if any.
    pub(super) fn node_mut(&mut self) -> Option<&mut Word> {
        match self {
            DiskStatement::ForceNewCluster(node)
            | DiskStatement::Backup(node)
            | DiskStatement::BackupAs(node, _)
            | DiskStatement::CorruptFrom(node, _)
            | DiskStatement::CorruptTo(node, ..) => Some(node),
            DiskStatement::Restore | DiskStatement::RestoreWith { .. } => None,
        }
    }

    /// True if it can lose data, so that a later violation is not the protocol's fault.
    pub(crate) fn is_destructive(&self) -> bool {
        !matches!(self, DiskStatement::Backup(_) | DiskStatement::BackupAs(..))
    }

    /// The word that identifies the action.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            DiskStatement::ForceNewCluster(_) => FORCE_NEW_CLUSTER,
            DiskStatement::Backup(_) | DiskStatement::BackupAs(..) => "backup",
            DiskStatement::Restore | DiskStatement::RestoreWith { .. } => "restore",
            DiskStatement::CorruptFrom(..) | DiskStatement::CorruptTo(..) => "corrupt",
        }
    }
}

impl fmt::Display for DiskStatement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.name();
        match self {
            DiskStatement::ForceNewCluster(node) => write!(f, "restart {node} {name}"),
            DiskStatement::Backup(node) => write!(f, "{name} {node}"),
            DiskStatement::Restore => f.write_str(name),
            DiskStatement::BackupAs(node, backup) => {
                write!(f, "{name} {node} as {}", shown(backup))
            }
            DiskStatement::RestoreWith { name: backup, bump_revision, mark_compacted } => {
                write!(f, "{name}{}", optional(" ", backup.as_ref().map(shown).as_ref()))?;
                if *bump_revision > 0 {
                    write!(f, " {BUMP_REVISION}={bump_revision}")?;
                }
                if *mark_compacted { write!(f, " {MARK_COMPACTED}") } else { Ok(()) }
            }
            DiskStatement::CorruptFrom(node, index) => write!(f, "{name} {node} from {index}"),
            DiskStatement::CorruptTo(node, variable, entries) => {
                write!(f, "{name} {node} {variable}={}", GivenValue::List(entries.clone()))
            }
        }
    }
}
