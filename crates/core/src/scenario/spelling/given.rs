//! States as they are written on a board: `S1: 5 6 7`, `log=5 6 7`, `accepted=(10, X)` and `n_a=10 v_a=X`.

use super::{lists, piece, respelled};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::token::{Token, TokenKind, TokenReader};
use crate::scenario::vocabulary::NULLS;
use crate::scenario::word::{Word, check_name, declared, is_like_a_node};
use quorarium_engine::protocol::cluster::numbered_name;
use quorarium_engine::protocol::given::HOLES;
use quorarium_engine::protocol::lies::Form;
use quorarium_engine::protocols::CHANGEABLE_FIELDS;

/// The names that courses give to the number and to the value of an accepted proposal, as [`folded`] writes them.
const ACCEPTED: [[&str; 3]; 2] =
    [["na", "acceptedproposal", "maxvbal"], ["va", "acceptedvalue", "maxval"]];

/// True for a field of `change` that holds a command. A line is read before its protocol is known,
/// so the fields of all protocols count.
fn holds_command(name: &str) -> bool {
    let mut fields = CHANGEABLE_FIELDS.iter().copied().flatten();
    fields.any(|field| {
        matches!(field.form, Form::Command | Form::CommandOrNone)
            && folded(field.name) == folded(name)
    })
}

/// A variable's name without its case and its separators.
pub(crate) fn folded(name: &str) -> String {
    name.to_ascii_lowercase().replace(['_', '-'], "")
}

/// True for a word that says that there is no value.
pub(crate) fn is_nothing(text: &str) -> bool {
    matches!(text, "none" | "empty" | "⊥" | "∅") || NULLS.contains(&text) || HOLES.contains(&text)
}

/// True for a word that can only be an entry of a log, or a hole in it.
pub(in crate::scenario) fn is_entry(word: &Token) -> bool {
    let text = &*word.word.text;

    // An entry's command follows a colon, so `1x=3` assigns to a key that starts with a digit.
    if text.split_once('=').is_some_and(|(name, _)| !name.contains(':')) {
        return false;
    }

    HOLES.contains(&text)
        || (text.starts_with(|first: char| first.is_ascii_digit())
            && (text.starts_with("0x") || check_name(text).is_err()))
}

/// A token that was not typed, which errors report at the place of another.
fn added(text: &str, at: &Token) -> Token {
    let kind = if text.len() == 1 { TokenKind::Bracket } else { TokenKind::Bare };
    Token { word: Word { text: text.to_string(), column: at.word.column }, kind, glued: true }
}

/// Reads a line that starts with `S1:` as a `given` line.
pub(super) fn add_verb(words: &mut Vec<Token>) {
    let Some(first) = words.first().filter(|first| first.kind == TokenKind::Bare) else { return };
    let name = match first.word.text.split_once(':') {
        Some((name, rest)) if !rest.starts_with('=') => name,
        None if words.get(1).is_some_and(|next| next.is(":")) => &first.word.text,
        _ => return,
    };
    if is_like_a_node(name) || declared::is_role(name) {
        words.insert(0, added("given", first));
    }
}

/// The words after `given`, with every value as `NAME=VALUE` or `NAME=[LIST]`.
pub(super) fn standardize(mut words: Vec<Token>) -> Result<Vec<Token>, Diagnostic> {
    name_the_log(&mut words)?;
    join_boxes(&mut words);
    Ok(assignments(words))
}

/// Reads entries that are drawn as boxes, `[1][1][4]`, as one list. An empty box before a filled one is a hole.
fn join_boxes(words: &mut Vec<Token>) {
    let Some(start) = words.iter().position(|word| word.is("[")) else { return };

    let (mut boxes, mut rest) = (Vec::new(), &words[start..]);
    while rest.first().is_some_and(|word| word.is("[")) {
        // `[1,1][1,2]` could be two entries or four.
        let Some(close @ 1..=2) = rest.iter().position(|word| word.is("]")) else { return };
        boxes.push(rest[1..close].first().cloned());
        rest = &rest[close + 1..];
    }
    if boxes.len() < 2 {
        return;
    }

    while boxes.pop_if(|entry| entry.is_none()).is_some() {}
    let hole = Token { kind: TokenKind::Bare, ..added("-", &words[start]) };
    let entries = boxes
        .into_iter()
        .map(|entry| Token { glued: false, ..entry.unwrap_or_else(|| hole.clone()) });
    let last_bracket = words.len() - rest.len() - 1;
    words.splice(start + 1..last_bracket, entries);
}

/// The words of a `change` from its field on. A command is spelled as it is in a given log.
pub(super) fn changed_field(words: Vec<Token>) -> Vec<Token> {
    let standard = |text: &str| match text.split_once('=') {
        Some((name, command)) if holds_command(name) => {
            format!("{name}={}", lists::value(command))
        }
        _ => text.to_string(),
    };
    assignments(words).into_iter().map(|word| respelled(word, standard)).collect()
}

/// Rewrites a log without brackets, and the other ways to write an accepted proposal.
fn assignments(mut words: Vec<Token>) -> Vec<Token> {
    let is_record = |word: &&Token| word.kind == TokenKind::Bare && !word.word.text.contains('=');
    let mut at = 0;
    while let Some(word) = words.get(at).cloned() {
        let halves = word.word.text.split_once('=').filter(|_| word.kind == TokenKind::Bare);
        let (name, value) = halves.unwrap_or_default();
        match (&*folded(name), &words[at + 1..]) {
            ("log" | "history", [next, ..]) if !value.is_empty() && is_entry(next) => {
                enclose_value(&mut words, at, name, 1);
            }
            ("records", rest @ [next, ..]) if !value.is_empty() && is_record(&next) => {
                let count = 1 + rest.iter().take_while(is_record).count();
                enclose_value(&mut words, at, name, count);
            }
            ("accepted", [open, rest @ ..]) if value.is_empty() && open.is("(") => {
                if let Some(length @ 1..=2) = rest.iter().position(|it| it.is(")")) {
                    let parts: Vec<&str> = rest[..length].iter().map(|it| &*it.word.text).collect();
                    let proposal = parts.join(",").replacen(',', ":", 1);
                    words.splice(at..at + length + 3, accepted(&proposal, &word));
                }
            }
            _ => {}
        }
        at += 1;
    }
    join_accepted(&mut words);
    words
}

/// Starts a list with the value of the `NAME=VALUE` at a position. At least `known` words belong to it.
fn enclose_value(words: &mut Vec<Token>, at: usize, name: &str, known: usize) {
    let word = &words[at];
    let halves = [(0, name.len() + 1), (name.len() + 1, word.word.text.len())];
    let halves = halves.map(|(from, to)| piece(word, from, to));
    words.splice(at..=at, halves);
    enclose(words, at + 1, known);
}

/// Puts `log=` before the entries that directly follow the nodes.
fn name_the_log(words: &mut Vec<Token>) -> Result<(), Diagnostic> {
    let Some(first) = words.first().cloned() else { return Ok(()) };
    let is_numbered = numbered_name(&first.word.text).is_some();
    let is_node = |word: &&Token| is_like_a_node(&word.word.text) && is_entry(word) == is_numbered;
    let mut start = words.iter().take_while(is_node).count();
    // A colon ends the nodes, unless it is part of an entry such as `1:x=1` or of a value.
    let is_label = |word: &&Token| match word.word.text.split_once(':') {
        Some((name, _)) if word.kind == TokenKind::Bare && !name.contains('=') => {
            let is_more = name.is_empty() || name.split(',').all(is_like_a_node);
            start == 0 || (is_more && is_entry(word) == (is_numbered && !name.is_empty()))
        }
        _ => false,
    };
    let label = words.get(start).filter(is_label).cloned();
    if let Some(label) = &label {
        let (text, end) = (&label.word.text, label.word.text.find(':').map_or(0, |at| at + 1));
        let rest = (end < text.len()).then(|| piece(label, end, text.len()));
        let rest = lists::separated(rest.into_iter().collect());
        words.splice(start..=start, [piece(label, 0, end)].into_iter().chain(rest));
        start += 1;
    } else if is_numbered && start > 1 && words.iter().all(|it| !it.word.text.contains(['=', '[']))
    {
        let rest = TokenReader::new(&words[1..], "").rest();
        return Err(words[1].word.error(format!(
            "these numbers could be nodes or terms: for a log, write `given {} log=[{rest}]`",
            first.word
        )));
    }
    let start = start.max(1);
    match words.get(start) {
        Some(next) if next.is("[") => words[start].glued = true,
        Some(next) if is_entry(next) => enclose(words, start, 0),
        _ if label.is_some() && words[start..].iter().all(|it| !it.word.text.contains('=')) => {
            let count = words.len() - start;
            enclose(words, start, count)
        }
        _ => return Ok(()),
    }
    words.insert(start, added("log=", &words[start]));
    Ok(())
}

/// Puts brackets around the entries from `start` on. The first `known` words are entries whatever they look like.
fn enclose(words: &mut Vec<Token>, start: usize, known: usize) {
    let end = start + known + words[start + known..].iter().take_while(|it| is_entry(it)).count();
    words.insert(end, added("]", &words[end - 1]));
    words.insert(start, added("[", &words[start]));
}

/// The words of `accepted=NUMBER:VALUE`.
fn accepted(proposal: &str, at: &Token) -> [Token; 2] {
    [added("accepted=", at), Token { kind: TokenKind::Quoted, ..added(proposal, at) }]
}

/// Joins the number and the value of an accepted proposal that are given as two variables.
fn join_accepted(words: &mut Vec<Token>) {
    let find = |names: [&str; 3]| {
        words.iter().enumerate().find_map(|(at, word)| {
            let (name, value) = word.word.halves().filter(|_| word.kind == TokenKind::Bare)?;
            (names.contains(&&*folded(&name.text)) && !value.text.is_empty())
                .then_some((at, value.text))
        })
    };
    let [Some((first, number)), Some((second, value))] = ACCEPTED.map(find) else { return };
    let proposal = if is_nothing(&value) { number } else { format!("{number}:{value}") };
    let joined = accepted(&proposal, &words[first]);
    words.remove(first.max(second));
    words.splice(first.min(second)..=first.min(second), joined);
}
