//! Lists with commas, and `NAME=VALUE` pairs with spaces.

use super::command::{assignment, ends_with_assignment, starts_with_assignment};
use super::{ascii, joined, keyword, piece, respelled};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::token::{Token, TokenKind};
use crate::scenario::word::{check_name, declared};
use quorarium_engine::protocol::cluster::numbered_name;

/// Separates names at commas and around `|`. No name contains either, and no node is called `and`.
pub(super) fn names(words: Vec<Token>) -> Vec<Token> {
    let words = words.into_iter().flat_map(|word| split(word, &[',', '|']));
    let mut words: Vec<Token> = words.filter(|word| !word.is(",")).collect();
    if words.len() > 2 && words[words.len() - 2].is("and") {
        words.remove(words.len() - 2);
    }
    words
}

/// Separates the nodes of `given A B: log=[1]` from the values. There are no nodes if the line has another form.
pub(super) fn owners(words: Vec<Token>) -> (Vec<Token>, Vec<Token>) {
    let Some(first) = words.iter().position(|word| word.word.text.contains('=')) else {
        return (Vec::new(), words);
    };
    let (mut nodes, mut values) = (words[..first].to_vec(), words[first..].to_vec());
    let text = &words[first].word.text;
    if let Some(colon) = text.find([':', '=']).filter(|at| text[*at..].starts_with(':')) {
        nodes.push(piece(&words[first], 0, colon));
        values[0] = piece(&words[first], colon + 1, text.len());
    }
    let mut nodes = names(nodes.into_iter().flat_map(|word| split(word, &[':'])).collect());
    nodes.retain(|word| !word.is(":") && !word.is(""));
    let are_all = |is_node: fn(&str) -> bool| {
        nodes.iter().all(|it| it.kind == TokenKind::Bare && is_node(&it.word.text))
    };
    // A number among names is more likely a value, as in `given A term 2 log=[1]`.
    let are_nodes = are_all(|it| check_name(it).is_ok() || declared::is_role(it))
        || are_all(|it| numbered_name(it).is_some());
    if are_nodes { (nodes, values) } else { (Vec::new(), words) }
}

/// Rejects `A B, C D`, in which the comma could separate two groups.
pub(super) fn check_groups(words: &[Token]) -> Result<(), Diagnostic> {
    let pieces: Vec<Token> =
        words.iter().cloned().flat_map(|word| split(word, &[',', '|'])).collect();
    let is_name = |piece: &Token| !piece.is(",") && !piece.is("and");
    let has_spaces = pieces.windows(2).any(|pair| pair.iter().all(is_name));
    match pieces.iter().find(|piece| piece.is(",")) {
        Some(comma) if has_spaces && !pieces.iter().any(|piece| piece.is("|")) => Err(comma
            .word
            .error("a comma does not separate groups: write `|`, as in `partition A B | C D`")),
        _ => Ok(()),
    }
}

/// Separates values at commas, and standardizes the assignments among them.
pub(super) fn values(words: Vec<Token>) -> Vec<Token> {
    separated(words).into_iter().map(|word| respelled(word, value)).collect()
}

/// Separates values at commas. A value can contain a comma too, as in `z=1,5`.
pub(super) fn separated(words: Vec<Token>) -> Vec<Token> {
    let separate = |word: Token| match has_separator(&word.word.text) {
        true => split(word, &[',']),
        false => vec![word],
    };
    let words = without_trailing_commas(words).into_iter().flat_map(separate);
    words.filter(|word| !word.is(",")).collect()
}

/// A value with the standard sign for an assignment or for a gap in a log.
pub(super) fn value(text: &str) -> String {
    match text.chars().count() {
        1 if ascii(text) == "-" => "-".to_string(),
        _ => assignment(text).unwrap_or_else(|| text.to_string()),
    }
}

/// True if a word has a comma that separates items: at its end, or between pieces that all have the same form.
pub(super) fn has_separator(text: &str) -> bool {
    let is_hole = |piece: &str| matches!(piece, "-" | "_" | "?");
    let is_name = |piece: &str| piece.chars().all(char::is_alphanumeric) || is_hole(piece);
    // In `1:t=10:00,11:00`, the second piece is part of a value.
    let is_time =
        |piece: &str| text.contains('=') && piece.chars().all(|c| c == ':' || c.is_ascii_digit());
    let is_entry =
        |piece: &str| (piece.contains(['=', ':', '←']) && !is_time(piece)) || is_hole(piece);
    let is_list = text.split(',').all(is_name) || text.split(',').all(is_entry);
    text.ends_with(',') || (text.contains(',') && is_list && !text.contains(['(', '[']))
}

pub(super) fn without_trailing_commas(words: Vec<Token>) -> Vec<Token> {
    let words =
        words.into_iter().map(|word| respelled(word, |it| it.trim_end_matches(',').to_string()));
    words.filter(|word| word.kind != TokenKind::Bare || !word.word.text.is_empty()).collect()
}

/// Joins `NAME = VALUE` into one word. A list or a quoted value stays a separate token that directly follows the `=`.
pub(super) fn pairs(words: Vec<Token>) -> Vec<Token> {
    let has_sign = |word: &str| word.contains(['=', '←']);
    let mut words = joined(words, |left, right| {
        (starts_with_assignment(right) && !has_sign(left))
            || (ends_with_assignment(left) && !has_sign(right))
    });
    for at in 1..words.len() {
        words[at].glued |=
            words[at].kind != TokenKind::Bare && keyword(&words[at - 1]).ends_with('=');
    }
    words
}

/// Splits a bare word before and after each of these signs.
pub(super) fn split(word: Token, signs: &[char]) -> Vec<Token> {
    if word.kind != TokenKind::Bare {
        return vec![word];
    }
    let text = &word.word.text;
    let cuts = text.match_indices(signs).flat_map(|(at, _)| [at, at + 1]);
    let cuts: Vec<usize> = [0].into_iter().chain(cuts).chain([text.len()]).collect();
    cuts.windows(2).filter(|cut| cut[0] < cut[1]).map(|cut| piece(&word, cut[0], cut[1])).collect()
}
