//! The clusters of a scenario, as `cluster` and `compare` name them.

use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::number;
use crate::scenario::phrase::{ClusterSpec, ColumnSpec, MULTI_RAFT, Members, NODES_MAX};
use crate::scenario::token::TokenReader;
use crate::scenario::word::{Word, check_name};

/// A protocol and its nodes.
pub(super) fn cluster(words: &mut TokenReader) -> Result<ClusterSpec, Diagnostic> {
    let protocol = words.word("a protocol")?;
    if protocol.text == MULTI_RAFT {
        return Ok(ClusterSpec { protocol, members: Members::Fleet(words.rest()) });
    }
    let first = words.peek().ok_or_else(|| words.wanted("a node count or a list of node names"))?;
    let members = if first.word.text.contains('=') {
        Members::Roles(roles(words, NODES_MAX)?)
    } else if first.word.text.parse::<i64>().is_ok() {
        let size = words.word("a number of nodes")?;
        Members::Size(nodes_within(&size, &size.text, 1, NODES_MAX)?)
    } else {
        let names = words.nodes()?;
        if let Some(extra) = names.get(usize::from(NODES_MAX)) {
            return Err(extra.error(format!("a cluster must have 1 to {NODES_MAX} nodes")));
        }
        for name in &names {
            check_name(&name.text).map_err(|message| name.error(message))?;
        }
        Members::Names(names)
    };
    Ok(ClusterSpec { protocol, members })
}

/// Roles, each with its number of nodes.
pub(super) fn roles(words: &mut TokenReader, most: u8) -> Result<Vec<(Word, u8)>, Diagnostic> {
    let mut roles: Vec<(Word, u8)> = Vec::new();
    while words.list_goes_on() {
        let word = words.word("ROLE=NUMBER")?;
        let (name, size) = word.text.split_once('=').unwrap_or((&word.text, ""));
        let role = Word { text: name.to_string(), column: word.column };
        if name.is_empty() || roles.iter().any(|(earlier, _)| *earlier == role) {
            return Err(word.error(format!(
                "invalid or repeated role \"{word}\": write ROLE=NUMBER, once per role"
            )));
        }
        if size.starts_with(char::is_alphabetic) {
            return Err(word.error(format!(
                "{name} takes a count, as in {name}=2, because these nodes are named automatically"
            )));
        }
        let size = nodes_within(&word, size, 0, most)?;
        roles.push((role, size));
    }
    Ok(roles)
}

fn nodes_within(at: &Word, text: &str, least: u8, most: u8) -> Result<u8, Diagnostic> {
    let size = number::count(&Word::new(text), u64::from(least)..=u64::from(most));
    let size = size.ok().and_then(|size| u8::try_from(size).ok());
    size.ok_or_else(|| {
        at.error(format!("the number of nodes must be from {least} to {most}, not \"{text}\""))
    })
}

/// A protocol, its nodes, and the options that only this column of a comparison has.
pub(super) fn column(words: &mut TokenReader) -> Result<ColumnSpec, Diagnostic> {
    let cluster = cluster(words)?;
    let mut options: Vec<(Word, Word)> = Vec::new();
    if words.take("with") {
        while options.is_empty() || !words.is_empty() {
            options.push(option(&words.word("OPTION=VALUE")?, &options)?);
        }
    }
    Ok(ColumnSpec { cluster, options })
}

fn option(word: &Word, earlier: &[(Word, Word)]) -> Result<(Word, Word), Diagnostic> {
    let is_new = |(name, value): &(Word, Word)| {
        let is_whole = !name.text.is_empty() && !value.text.is_empty();
        is_whole && earlier.iter().all(|(known, _)| known != name)
    };
    word.halves().filter(is_new).ok_or_else(|| {
        word.error(format!(
            "invalid or repeated option \"{word}\": write OPTION=VALUE, once per option"
        ))
    })
}
