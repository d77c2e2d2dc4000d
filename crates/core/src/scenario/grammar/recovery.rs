//! The readers of the statements that act on disks.

use super::{given, number};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::number::count;
use crate::scenario::phrase::{GivenValue, NodeVerb};
use crate::scenario::recovery::{BUMP_REVISION, DiskStatement, FORCE_NEW_CLUSTER, restore_option};
use crate::scenario::statement::Statement;
use crate::scenario::token::{TokenKind, TokenReader};
use crate::scenario::word::Word;

/// The largest revision bump. etcd's guide suggests a billion, and many bumps of this size still fit in a revision.
const BUMP_MAX: u64 = 1_000_000_000_000;

pub(super) fn restart(words: &mut TokenReader) -> Result<Statement, Diagnostic> {
    let node = words.node()?;
    Ok(match words.take(FORCE_NEW_CLUSTER) || words.take("--force-new-cluster") {
        true => Statement::Disk(DiskStatement::ForceNewCluster(node)),
        false => Statement::Node(NodeVerb::Restart, node),
    })
}

pub(super) fn backup(words: &mut TokenReader) -> Result<Statement, Diagnostic> {
    let node = words.node()?;
    Ok(Statement::Disk(match words.take("as") {
        true => DiskStatement::BackupAs(node, backup_name(words)?),
        false => DiskStatement::Backup(node),
    }))
}

pub(super) fn restore(words: &mut TokenReader) -> Result<Statement, Diagnostic> {
    if words.is_empty() {
        return Ok(Statement::Disk(DiskStatement::Restore));
    }
    let (mut name, mut bump_revision, mut mark_compacted) = (None, 0, false);
    while let Some(token) = words.peek() {
        let bare = if token.kind == TokenKind::Bare { &*token.word.text } else { "" };
        match restore_option(bare) {
            Some(BUMP_REVISION) if bump_revision == 0 => {
                words.next();
                let amount = match token.word.halves() {
                    Some((_, amount)) if !amount.text.is_empty() => amount,
                    _ => {
                        words.take("=");
                        words.word("a number of revisions")?
                    }
                };
                bump_revision = count(&amount, 1..=BUMP_MAX)?;
            }
            Some(option) if option != BUMP_REVISION && !bare.contains('=') => {
                words.next();
                mark_compacted = true;
            }
            None if name.is_none() && !bare.starts_with('-') => name = Some(backup_name(words)?),
            _ => break,
        }
    }
    Ok(Statement::Disk(DiskStatement::RestoreWith { name, bump_revision, mark_compacted }))
}

fn backup_name(words: &mut TokenReader) -> Result<Word, Diagnostic> {
    let name = words.value("the name of a backup")?;
    match name.text.is_empty() {
        true => Err(name.error("the name of a backup cannot be empty")),
        false => Ok(name),
    }
}

pub(super) fn corrupt(words: &mut TokenReader) -> Result<Statement, Diagnostic> {
    if words.left() <= 3 {
        let node = words.node()?;
        words.expect("from")?;
        return Ok(Statement::Disk(DiskStatement::CorruptFrom(
            node,
            number(words, "an index", 1)?,
        )));
    }
    if let Statement::Given { node, values } = given(words)?
        && let [(variable, GivenValue::List(entries))] = &values[..]
    {
        let statement = DiskStatement::CorruptTo(node, variable.clone(), entries.clone());
        return Ok(Statement::Disk(statement));
    }
    Err(Diagnostic::invalid(
        "`corrupt` can only shorten a log: write `corrupt A from 3` or `corrupt A log=[1:noop]`",
    ))
}
