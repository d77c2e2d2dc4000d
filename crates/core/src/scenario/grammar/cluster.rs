//! The clusters of a scenario, as `cluster` and `compare` name them.

use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::number;
use crate::scenario::phrase::{ClusterSpec, ColumnSpec, MULTI_RAFT, Members, NODES_MAX};
use crate::scenario::statement::MACHINE;
use crate::scenario::token::TokenReader;
use crate::scenario::word::declared::{is_protocol, nodes_per_fault};
use crate::scenario::word::{Word, check_name, node_name, protocol_name};

/// A protocol and its nodes.
pub(super) fn cluster(words: &mut TokenReader) -> Result<ClusterSpec, Diagnostic> {
    let protocol = protocol_name(words.word("a protocol")?);
    if protocol.text == MULTI_RAFT {
        return Ok(ClusterSpec { protocol, members: Members::MultiRaft(words.rest()) });
    }
    let first = words.peek().ok_or_else(|| words.wanted("a node count or a list of node names"))?;
    // The session reports an unknown protocol, whatever follows it.
    let members = if first.word.text.starts_with("f=") && is_protocol(&protocol.text) {
        size_for_faults(&protocol, words)?
    } else if first.word.text.contains('=') {
        members_by_role(words)?
    } else if first.word.text.parse::<i64>().is_ok() {
        size_or_numbers(words)?
    } else {
        named(words.nodes()?)?
    };
    Ok(ClusterSpec { protocol, members })
}

/// Reads `f=1` as the smallest cluster that tolerates that many faults.
fn size_for_faults(protocol: &Word, words: &mut TokenReader) -> Result<Members, Diagnostic> {
    let (word, _, faults) = role::<()>(words, &[])?;
    let factor = nodes_per_fault(&protocol.text).map_err(|message| word.error(message))?;
    if words.list_goes_on() {
        return Err(word.error("f sets the number of nodes, so write either f or the nodes"));
    }

    let most = (NODES_MAX - 1) / factor.max(1);
    match faults.text.parse::<u8>() {
        Ok(faults) if faults <= most => Ok(Members::Size(factor * faults + 1)),
        _ => Err(word.error(format!(
            "f must be a whole number up to {most}, because {protocol} needs {factor}f + 1 nodes and the limit is {NODES_MAX}"
        ))),
    }
}

/// One number is a count. Several are the IDs of the nodes, which are put in order because a node's position breaks ties.
fn size_or_numbers(words: &mut TokenReader) -> Result<Members, Diagnostic> {
    let first = words.word("a number of nodes")?;
    if words.peek().is_none_or(|next| next.word.text.parse::<u64>().is_err()) {
        return Ok(Members::Size(nodes_within(&first, &first.text, 1, NODES_MAX)?));
    }
    let mut names = vec![node_name(first)?];
    for name in words.nodes()? {
        match names.binary_search_by_key(&(name.text.len(), &name), |it| (it.text.len(), it)) {
            Ok(_) => return Err(name.error(format!("{name} is listed twice"))),
            Err(at) => names.insert(at, name),
        }
    }
    named(names)
}

fn named(names: Vec<Word>) -> Result<Members, Diagnostic> {
    if let Some(extra) = names.get(usize::from(NODES_MAX)) {
        return Err(extra.error(format!("a cluster must have 1 to {NODES_MAX} nodes")));
    }
    for name in &names {
        check_name(&name.text).map_err(|message| name.error(message))?;
    }
    Ok(Members::Names(names))
}

/// Roles, each with its number of nodes or with their names. The commas between names are already gone.
fn members_by_role(words: &mut TokenReader) -> Result<Members, Diagnostic> {
    let mut roles: Vec<(Word, Members)> = Vec::new();
    while words.list_goes_on() {
        let (word, role, value) = role(words, &roles)?;
        let members = if value.text.starts_with(char::is_alphabetic) {
            let mut names = vec![value];
            while words.list_goes_on() && words.peek().is_some_and(|it| !it.word.text.contains('='))
            {
                names.push(words.node()?);
            }
            named(names)?
        } else {
            Members::Size(nodes_within(&word, &value.text, 0, NODES_MAX)?)
        };
        roles.push((role, members));
    }
    let count = |(role, members): &(Word, Members)| match members {
        Members::Size(size) => Some((role.clone(), *size)),
        _ => None,
    };
    let counts: Option<Vec<_>> = roles.iter().map(count).collect();
    Ok(counts.map_or(Members::NamedRoles(roles), Members::Roles))
}

/// Roles, each with its number of nodes.
pub(super) fn roles(words: &mut TokenReader, most: u8) -> Result<Vec<(Word, u8)>, Diagnostic> {
    let mut roles: Vec<(Word, u8)> = Vec::new();
    while words.list_goes_on() {
        let (word, role, size) = role(words, &roles)?;
        if size.text.starts_with(char::is_alphabetic) {
            return Err(word.error(format!(
                "{role} takes a count, as in {role}=2, because these nodes are named automatically"
            )));
        }
        roles.push((role, nodes_within(&word, &size.text, 0, most)?));
    }
    Ok(roles)
}

/// The next `ROLE=VALUE` as a whole, and its two halves.
fn role<T>(
    words: &mut TokenReader,
    earlier: &[(Word, T)],
) -> Result<(Word, Word, Word), Diagnostic> {
    let word = words.word("ROLE=NUMBER")?;
    let (role, value) = word.halves().unwrap_or_else(|| (word.clone(), Word::new("")));
    if role.text.is_empty() || earlier.iter().any(|(known, _)| *known == role) {
        return Err(word.error(format!(
            "invalid or repeated role \"{word}\": write ROLE=NUMBER, once per role"
        )));
    }
    Ok((word, role, value))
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
            let (name, value) = option(&words.word("OPTION=VALUE")?, &options)?;
            let value = if name.text == MACHINE { protocol_name(value) } else { value };
            options.push((name, value));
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
