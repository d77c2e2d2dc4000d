//! Conditions: operators without spaces or in other spellings, keywords in any case, and lists with commas.

use super::command::{ends_with_assignment, starts_with_assignment};
use super::{ascii, keyword, lists, lowercase, piece, quantity, respelled};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::token::{Token, TokenKind, TokenReader, opens_quote, split_again};
use crate::text::is_invisible;
use std::collections::VecDeque;

/// The spellings of the comparisons, longest first, with their standard spellings.
#[rustfmt::skip]
const OPERATORS: [(&str, &str); 14] = [
    ("==", "="), ("!=", "!="), ("<>", "!="), ("<=", "<="), (">=", ">="),
    ("=", "="), ("<", "<"), (">", ">"), ("＝", "="), ("≠", "!="), ("≤", "<="), ("≥", ">="), ("⩽", "<="), ("⩾", ">="),
];

/// What the grammar expects next. A value may contain anything, so a word is rewritten according to its position.
#[derive(Clone, Copy)]
enum Expected {
    /// The start of a condition.
    Left,
    /// A comparison, `and`, `or` or the end.
    Operator,
    /// The right side of a comparison.
    Right,
}

struct Rewriter {
    pending: VecDeque<Token>,
    done: Vec<Token>,
}

/// The words of a condition, and of a `within` that follows it.
pub(in crate::scenario) fn standardize(words: Vec<Token>) -> Result<Vec<Token>, Diagnostic> {
    let mut rewriter = Rewriter { pending: words.into(), done: Vec::new() };
    let mut expected = Expected::Left;
    while let Some(word) = rewriter.pending.pop_front() {
        expected = match (word.kind, expected) {
            (TokenKind::Bare, Expected::Left) => rewriter.left(word),
            (TokenKind::Bare, Expected::Operator) => rewriter.operator(word)?,
            (TokenKind::Bare, Expected::Right) => rewriter.right(word)?,
            _ => rewriter.punctuation(word),
        };
    }
    Ok(rewriter.done)
}

fn leading_operator(text: &str) -> Option<(&'static str, &'static str)> {
    OPERATORS.into_iter().find(|(spelling, _)| text.starts_with(spelling))
}

impl Rewriter {
    fn peek(&self) -> String {
        self.pending.front().map(keyword).unwrap_or_default()
    }

    fn emit(&mut self, word: Token, standard: &str) {
        self.done.push(respelled(word, |_| standard.to_string()));
    }

    fn punctuation(&mut self, token: Token) -> Expected {
        let (opens_group, opens_list) = (token.is("("), token.is("["));
        self.done.push(token);
        if opens_list {
            let length = self.pending.iter().take_while(|item| !item.is("]")).count();
            self.done
                .extend(lists::separated(lists::pairs(self.pending.drain(..length).collect())));
        }
        if opens_group { Expected::Left } else { Expected::Operator }
    }

    fn left(&mut self, word: Token) -> Expected {
        let is_compared = leading_operator(&self.peek()).is_some() || self.peek() == "contains";
        let is_call = self.pending.front().is_some_and(|next| next.glued && next.is("("));
        match &*keyword(&word) {
            "not" | "!" | "¬" if !is_compared => {
                self.emit(word, "not");
                return Expected::Left;
            }
            "cited" if !is_compared && !self.pending.is_empty() => {
                self.emit(word, "cited");
                self.done.extend(self.pending.pop_front().map(|rule| respelled(rule, ascii)));
            }
            "count" | "holds" if is_call => {
                self.done.push(respelled(word, lowercase));
                return Expected::Left;
            }
            _ => {
                let text = &word.word.text;
                let end = operator_in(text).filter(|_| !is_compared).unwrap_or(text.len());
                if end < text.len() {
                    self.pending.push_front(piece(&word, end, text.len()));
                }
                self.done.push(respelled(piece(&word, 0, end), without_invisibles));
            }
        }
        Expected::Operator
    }

    fn operator(&mut self, word: Token) -> Result<Expected, Diagnostic> {
        if let Some((spelling, standard)) = leading_operator(&word.word.text) {
            let text = &word.word.text;
            let value = text[spelling.len()..].trim_start_matches(is_invisible);
            let rest = piece(&word, text.len() - value.len(), text.len());
            self.emit(word, standard);
            if rest.word.text.starts_with(opens_quote) {
                // A typographic quote inside a word did not start a string when the line was split.
                self.pending.push_front(rest);
                let rest = TokenReader::new(self.pending.make_contiguous(), "").rest();
                self.pending = split_again("", &rest)?.into();
            } else if !rest.word.text.is_empty() {
                self.pending.push_front(rest);
            }
            return Ok(Expected::Right);
        }
        let (standard, expected) = match &*keyword(&word) {
            "and" | "&&" | "∧" => ("and", Expected::Left),
            "or" | "||" | "∨" => ("or", Expected::Left),
            "contains" => ("contains", Expected::Right),
            "within" => {
                self.emit(word, "within");
                self.done.extend(quantity::standardize(self.pending.drain(..).collect())?);
                return Ok(Expected::Operator);
            }
            _ => {
                self.done.push(word);
                return Ok(Expected::Operator);
            }
        };
        self.emit(word, standard);
        Ok(expected)
    }

    fn right(&mut self, mut word: Token) -> Result<Expected, Diagnostic> {
        if quantity::unit(&self.peek()).is_some() {
            let words = [word].into_iter().chain(self.pending.pop_front()).collect();
            self.done.extend(quantity::standardize(words)?);
            return Ok(Expected::Operator);
        }
        // A command or a log entry may have spaces around its `=`.
        let is_command = self.done.last().is_some_and(|last| last.is("contains"))
            || word.word.text.contains(':');
        let has_sign = starts_with_assignment(&self.peek()) && !word.word.text.contains('=');
        if is_command && has_sign {
            word.word.text.extend(self.pending.pop_front().map(|sign| sign.word.text));
            if ends_with_assignment(&word.word.text) && !self.peek().is_empty() {
                word.word.text.extend(self.pending.pop_front().map(|value| value.word.text));
            }
        }
        self.done.push(word);
        Ok(Expected::Operator)
    }
}

/// The offset of the first comparison in a word, other than at its start or inside an index.
fn operator_in(text: &str) -> Option<usize> {
    let mut is_in_index = false;
    let found = text.char_indices().find(|(at, letter)| {
        is_in_index = (is_in_index || *letter == '[') && *letter != ']';
        !is_in_index && leading_operator(&text[*at..]).is_some()
    });
    found.map(|(at, _)| at).filter(|at| *at > 0)
}

/// A path without invisible characters. Its index is a key, and stays as it is.
fn without_invisibles(path: &str) -> String {
    let (names, index) = path.split_at(path.find('[').unwrap_or(path.len()));
    names.replace(is_invisible, "") + index
}
