//! Styles the words of a line. It splits the line as the parser does, so both agree on what is a comment or a quoted text.

use super::Span;
use super::usage::{Slot, forms, rows};
use crate::scenario::parse::first_word;
use crate::scenario::token;
use quorarium_engine::sim::history::AnnotationKind;

/// The words that join the parts of a condition.
pub(super) const CONNECTIVES: [&str; 3] = ["and", "or", "not"];

/// True for a statement that takes the rest of its line as plain text.
pub(super) fn is_prose(verb: &str) -> bool {
    let has_syntax = |kind: AnnotationKind| {
        [AnnotationKind::About, AnnotationKind::Invite].contains(&kind) || kind.is_drawing()
    };
    AnnotationKind::ALL.into_iter().any(|kind| kind.word() == verb && !has_syntax(kind))
}

pub(super) fn line(line: &str) -> Vec<Span> {
    let (verb, rest) = first_word(line);
    let end = line.trim_end().len();
    let named = || rows().map(|(_, row)| row).filter(|row| row.form.word() == verb);
    let mut spans = Vec::new();
    if named().next().is_some() {
        let start = line.len() - line.trim_start().len();
        let verb_end = line[..end - rest.len()].trim_end().len();
        spans.push(Span { range: start..verb_end, style: "statement" });
    }
    if is_prose(&verb) {
        spans.extend(
            (!rest.is_empty()).then(|| Span { range: end - rest.len()..end, style: "prose" }),
        );
        return spans;
    }
    let Ok((tokens, comment)) = token::split(line) else { return spans };
    let mut keywords = Vec::new();
    for slot in named().flat_map(forms).flatten() {
        match slot {
            Slot::Keyword(keyword) => keywords.push(keyword),
            Slot::Other("CONDITION") => keywords.extend(CONNECTIVES),
            _ => {}
        }
    }
    for token in tokens.iter().skip(1).filter(|token| keywords.iter().any(|it| token.is(it))) {
        let start = line.char_indices().nth(token.word.column as usize - 1).map_or(0, |it| it.0);
        spans.push(Span { range: start..start + token.word.text.len(), style: "keyword" });
    }
    if let Some(comment) = comment {
        spans.push(Span { range: end - comment.len() - 1..end, style: "comment" });
    }
    spans
}
