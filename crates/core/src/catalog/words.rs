//! Finds the standard word for one that people type, such as `two-phase-commit` for `2pc`.
//!
//! Each protocol declares its [`Words`]. Only those tables are read here, so the parser can ask
//! before any protocol has been downloaded.

use super::{SERVICE_MESSAGE_KINDS, about};
use quorarium_engine::protocol::about::Words;
use quorarium_engine::protocols::MESSAGE_KINDS;

/// True if two words differ only in case, hyphens and underscores.
fn is_spelling_of(typed: &str, word: &str) -> bool {
    fn letters(text: &str) -> impl Iterator<Item = u8> {
        text.bytes().filter(|it| !matches!(it, b'-' | b'_')).map(|it| it.to_ascii_lowercase())
    }
    letters(typed).eq(letters(word))
}

/// The words of a protocol, followed by those of the protocols that it is built on.
pub(crate) fn accepted_by(protocol: &str) -> impl Iterator<Item = Words> + use<> {
    let own = about::words().of(protocol).unwrap_or(Words::NONE);
    let borrowed = own.built_on.iter().filter_map(|name| about::words().of(name));
    [own].into_iter().chain(borrowed)
}

/// The standard name of a protocol or a service. An unknown name is returned as it is.
pub fn protocol(typed: &str) -> &str {
    let all = || about::words().iter();
    let is_meant = |word: &&str| is_spelling_of(typed, word);

    // A protocol's own name wins, because a copy of another protocol starts with the same aliases.
    let found = all()
        .find(|(name, _)| *name == typed)
        .or_else(|| all().find(|(name, _)| is_meant(name)))
        .or_else(|| all().find(|(_, words)| words.aliases.iter().any(is_meant)));
    found.map_or(typed, |(name, _)| name)
}

/// The standard name of an option. Any other name is returned as it is.
pub fn option<'t>(protocol: &str, typed: &'t str) -> &'t str {
    let mut rows = accepted_by(protocol).flat_map(|words| words.options);
    rows.find(|(other, _)| is_spelling_of(typed, other)).map_or(typed, |(_, name)| name)
}

/// The one of a protocol's message kinds that a word is another name for.
pub(crate) fn message(protocol: &str, kinds: &[&'static str], typed: &str) -> Option<&'static str> {
    if kinds.contains(&typed) {
        return None;
    }

    let mut similar = kinds.iter().filter(|kind| is_spelling_of(typed, kind));
    match (similar.next(), similar.next()) {
        (Some(kind), None) => Some(kind),
        // Two kinds can differ only in case, and then the word could mean either.
        (Some(_), Some(_)) => None,
        (None, _) => {
            let mut rows = accepted_by(protocol).flat_map(|words| words.messages);
            rows.find(|(other, _)| is_spelling_of(typed, other)).map(|(_, kind)| *kind)
        }
    }
}

/// True if a word names a message of any protocol or service.
pub(crate) fn is_message(typed: &str) -> bool {
    let standard = MESSAGE_KINDS.iter().chain(SERVICE_MESSAGE_KINDS).copied().flatten();
    let others = about::words().iter().flat_map(|(_, words)| words.messages).map(|(it, _)| it);
    standard.chain(others).any(|kind| is_spelling_of(typed, kind))
}

/// True if a word stands for a node in any protocol.
pub(crate) fn is_role(typed: &str) -> bool {
    let has_it = |words: Words| words.leader.contains(&typed) || words.members.contains(&typed);
    about::words().iter().any(|(_, words)| has_it(words))
}

/// The number k for which kf + 1 nodes tolerate f faults. The error says why there is none.
pub(crate) fn nodes_per_fault(protocol: &str) -> Result<u8, String> {
    let words = about::words().of(protocol).unwrap_or(Words::NONE);
    words.nodes_per_fault.ok_or_else(|| {
        format!(
            "f does not determine the size of {protocol}, because it does not use quorums to tolerate f faults: write the number of nodes instead"
        )
    })
}

/// True if a protocol or a service has this standard name.
pub(crate) fn is_protocol(name: &str) -> bool {
    about::words().of(name).is_some()
}

/// What to write instead of a word that is not a statement, in each protocol that has advice.
pub(crate) fn hint(typed: &str) -> Option<String> {
    let hints = about::words().iter().filter_map(|(protocol, words)| {
        let (_, advice) = words.hints.iter().find(|(word, _)| is_spelling_of(typed, word))?;
        Some(format!("in {protocol}, {advice}"))
    });
    hints.reduce(|all, hint| format!("{all}; {hint}"))
}

/// The first protocol that accepts a word for one of its options, and that option.
pub(crate) fn owner_of_option(typed: &str) -> Option<(&'static str, &'static str)> {
    about::words().iter().find_map(|(protocol, words)| {
        let (_, name) = words.options.iter().find(|(other, _)| is_spelling_of(typed, other))?;
        Some((protocol, *name))
    })
}
