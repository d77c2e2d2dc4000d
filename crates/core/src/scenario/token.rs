//! Splits a line of text into words with their columns, and writes a word back as text: the only place that knows
//! quotation marks.

use super::word::{Word, node_name};
use crate::scenario::diagnostic::Diagnostic;
use crate::text::{closing_quotes, is_invisible};
use quorarium_engine::protocol::time::Micros;
use std::borrow::Cow;

/// The kinds of tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TokenKind {
    /// A word as it stands.
    Bare,
    /// A text that stood in quotation marks.
    Quoted,
    /// One of `(`, `)`, `[`, `]`.
    Bracket,
}

/// A word, a text or a bracket.
#[derive(Clone, Debug)]
pub(crate) struct Token {
    pub word: Word,
    pub kind: TokenKind,
    /// True if it follows the token before it without a space.
    pub glued: bool,
}

impl Token {
    /// True if this is exactly that word or bracket; a text in quotation marks never is.
    pub fn is(&self, text: &str) -> bool {
        self.kind != TokenKind::Quoted && self.word.text == text
    }
}

/// Splits a line, and takes off the comment at its end (without its `#`).
pub(crate) fn split(line: &str) -> Result<(Vec<Token>, Option<String>), Diagnostic> {
    let chars: Vec<char> = line.chars().collect();
    let mut tokens = Vec::new();
    let (mut at, mut glued) = (0, false);
    while let Some(&c) = chars.get(at) {
        if c.is_whitespace() || is_invisible(c) {
            glued &= !c.is_whitespace();
            at += 1;
            continue;
        }
        let next_is_digit = chars.get(at + 1).is_some_and(char::is_ascii_digit);
        if c == '#' && !glued && !next_is_digit {
            let comment: String = chars[at + 1..].iter().collect();
            return Ok((tokens, Some(comment.trim_end().to_string())));
        }
        let column = column_of(at);
        let (text, kind, end) = match c {
            '(' | ')' | '[' | ']' => (c.to_string(), TokenKind::Bracket, at + 1),
            _ if opens_quote(c) => {
                let (text, end) = quoted(&chars, at)?;
                (text, TokenKind::Quoted, end)
            }
            _ => {
                let end = word_end(&chars, at);
                let end = quoted_value(&tokens, &chars[at..end]).map_or(end, |start| at + start);
                let word: String = chars[at..end].iter().collect();
                (word.trim_end_matches(is_invisible).to_string(), TokenKind::Bare, end)
            }
        };
        tokens.push(Token { word: Word { text, column }, kind, glued });
        (at, glued) = (end, true);
    }
    Ok((tokens, None))
}

/// Where a quoted value begins in a word such as `signers=“B`. Only `change` has such values: in the other statements, links
/// rely on typographic marks being part of the word.
fn quoted_value(before: &[Token], word: &[char]) -> Option<usize> {
    let start = word.iter().position(|c| *c == '=')? + 1;
    let is_change = before.first()?.word.text.eq_ignore_ascii_case("change");
    (is_change && opens_quote(*word.get(start)?)).then_some(start)
}

fn column_of(index: usize) -> u32 {
    u32::try_from(index).unwrap_or(u32::MAX).saturating_add(1)
}

pub(super) fn opens_quote(c: char) -> bool {
    c == '"' || !closing_quotes(c).is_empty()
}

/// The text after an opening quotation mark, and the index after the closing one.
pub(super) fn quoted(chars: &[char], open: usize) -> Result<(String, usize), Diagnostic> {
    // A typographic mark can also be an apostrophe or an inner quote, so it closes the text only at the end of a word.
    let closes = |closers: &[char], at: usize| {
        let ends_word = |next: &char| is_boundary(*next) || is_invisible(*next) || *next == ',';
        closers.contains(&chars[at]) && chars.get(at + 1).is_none_or(ends_word)
    };
    let closers = match chars[open] {
        '"' if !chars[open + 1..].contains(&'"') => &['”'],
        opening => closing_quotes(opening),
    };
    let mut text = String::new();
    let mut at = open + 1;
    while let Some(&c) = chars.get(at) {
        match (c, chars.get(at + 1)) {
            ('"', _) if closers.is_empty() => return Ok((text, at + 1)),
            _ if closes(closers, at) => return Ok((text, at + 1)),
            ('\\', Some(&escaped @ ('"' | '\\'))) => {
                text.push(escaped);
                at += 1;
            }
            _ => text.push(c),
        }
        at += 1;
    }
    Err(Diagnostic::at(column_of(open), "this string has no closing quote"))
}

/// The end of the word that begins here.
///
/// Words end at spaces, brackets and parentheses, but for an index, `log[3]`, and a configuration, `1:config(A,B)`.
fn word_end(chars: &[char], start: usize) -> usize {
    let mut at = start;
    while let Some(&c) = chars.get(at) {
        let enclosed_end = match c {
            '[' if at > start && is_part_of_a_name(chars[at - 1]) => enclosed(chars, at, ']'),
            '(' if ends_with_config(&chars[start..at]) => enclosed(chars, at, ')'),
            _ => None,
        };
        match enclosed_end {
            Some(end) => at = end,
            None if is_boundary(c) => break,
            None => at += 1,
        }
    }
    at
}

fn is_boundary(c: char) -> bool {
    c.is_whitespace() || matches!(c, '(' | ')' | '[' | ']' | '"')
}

/// Letters, digits and what joins them in the names of variables, options and kinds.
pub(super) fn is_part_of_a_name(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '-')
}

fn ends_with_config(word: &[char]) -> bool {
    const CONFIG: [char; 6] = ['c', 'o', 'n', 'f', 'i', 'g'];
    word.strip_suffix(&CONFIG)
        .is_some_and(|before| before.last().is_none_or(|c| !c.is_alphanumeric()))
}

/// The index after the closing bracket, if what stands between is one word.
fn enclosed(chars: &[char], open: usize, close: char) -> Option<usize> {
    let inside = chars[open + 1..].iter().take_while(|c| !is_boundary(**c)).count();
    let end = open + 1 + inside;
    (inside > 0 && chars.get(end) == Some(&close)).then_some(end + 1)
}

/// True if a text, written bare, is read as one word again.
pub(super) fn is_one_word(text: &str) -> bool {
    let is_trimmed = text.starts_with(is_invisible) || text.ends_with(is_invisible);
    !is_trimmed && !text.starts_with(opens_quote) && has_no_boundary(text)
}

/// True if a text is not a comment, and has no space or bracket that would end a word.
pub(super) fn has_no_boundary(text: &str) -> bool {
    let chars: Vec<char> = text.chars().collect();
    let comment = chars.first() == Some(&'#') && !chars.get(1).is_some_and(char::is_ascii_digit);
    !chars.is_empty() && !comment && word_end(&chars, 0) == chars.len()
}

/// A word as it must be written to be read again: bare if possible.
pub(super) fn shown(text: &str) -> String {
    if is_one_word(text) && !super::spelling::alters_value(text) {
        text.to_string()
    } else {
        in_quotes(text)
    }
}

/// A text in quotation marks.
pub(crate) fn in_quotes(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

/// The words of one statement, taken one after the other; every error shows the statement's form.
pub(crate) struct TokenReader<'a> {
    tokens: &'a [Token],
    at: usize,
    /// The column where something missing at the end is reported.
    end: u32,
    usage: Cow<'static, str>,
}

impl<'a> TokenReader<'a> {
    pub fn new(tokens: &'a [Token], usage: impl Into<Cow<'static, str>>) -> TokenReader<'a> {
        let end = tokens.last().map_or(1, |last| {
            let quotes = if last.kind == TokenKind::Quoted { 2 } else { 0 };
            let width = u32::try_from(last.word.text.chars().count()).unwrap_or(0);
            last.word.column.saturating_add(width).saturating_add(quotes)
        });
        TokenReader { tokens, at: 0, end, usage: usage.into() }
    }

    pub fn peek(&self) -> Option<&'a Token> {
        self.tokens.get(self.at)
    }

    pub fn next(&mut self) -> Option<&'a Token> {
        let token = self.peek()?;
        self.at += 1;
        Some(token)
    }

    pub fn is_empty(&self) -> bool {
        self.peek().is_none()
    }

    /// The number of tokens that are not taken yet.
    pub fn left(&self) -> usize {
        self.tokens.len() - self.at
    }

    /// All of them as one text, in which each has its old column.
    pub fn rest(&mut self) -> Word {
        let column = self.peek().map_or(self.end, |first| first.word.column);
        let mut rest = Word { text: String::new(), column };
        while let Some(Token { word, kind, glued }) = self.next() {
            // A word in its standard spelling can be longer than it was typed, and must still end before the next one.
            let is_apart = !glued && !rest.text.is_empty();
            let column = word.column.max(rest.end() + u32::from(is_apart));
            rest.text.extend((rest.end()..column).map(|_| ' '));
            rest.text +=
                &if *kind == TokenKind::Quoted { in_quotes(&word.text) } else { word.text.clone() };
        }
        rest
    }

    /// Takes this word or bracket if it is the next.
    pub fn take(&mut self, text: &str) -> bool {
        let found = self.peek().is_some_and(|token| token.is(text));
        self.at += usize::from(found);
        found
    }

    /// Takes this word or bracket, which must be the next.
    pub fn expect(&mut self, text: &str) -> Result<(), Diagnostic> {
        if self.take(text) { Ok(()) } else { Err(self.wanted(&format!("\"{text}\""))) }
    }

    /// The error that something else should stand here.
    pub fn wanted(&self, what: &str) -> Diagnostic {
        let usage = &self.usage;
        match self.peek() {
            Some(token) => token.word.error(format!(
                "expected {what} but found \"{}\". Usage: {usage}",
                token.word.text
            )),
            None => Diagnostic::at(self.end, format!("expected {what}. Usage: {usage}")),
        }
    }

    /// Checks that nothing more follows.
    pub fn finish(&self) -> Result<(), Diagnostic> {
        match self.peek() {
            Some(extra) => Err(extra
                .word
                .error(format!("unexpected \"{}\". Usage: {}", extra.word.text, self.usage))),
            None => Ok(()),
        }
    }

    /// The next bare word.
    pub fn word(&mut self, what: &str) -> Result<Word, Diagnostic> {
        match self.peek() {
            Some(token) if token.kind == TokenKind::Bare => {
                self.at += 1;
                Ok(token.word.clone())
            }
            _ => Err(self.wanted(what)),
        }
    }

    /// The next word or text in quotation marks.
    pub fn value(&mut self, what: &str) -> Result<Word, Diagnostic> {
        match self.peek() {
            Some(token) if token.kind != TokenKind::Bracket => {
                self.at += 1;
                Ok(token.word.clone())
            }
            _ => Err(self.wanted(what)),
        }
    }

    /// The next word, which must be a node's name or number, or `leader`.
    pub fn node(&mut self) -> Result<Word, Diagnostic> {
        node_name(self.word("a node")?)
    }

    /// True if a list that reaches to the end of the line, or to `with`, has a further element.
    pub fn list_goes_on(&self) -> bool {
        self.peek().is_some_and(|token| !token.is("with"))
    }

    /// All nodes from here to the end, or to `with`; at least one, and none twice.
    pub fn nodes(&mut self) -> Result<Vec<Word>, Diagnostic> {
        let mut nodes = vec![self.node()?];
        while self.list_goes_on() {
            let node = self.node()?;
            if nodes.contains(&node) {
                return Err(node.error(format!("{node} is listed twice")));
            }
            nodes.push(node);
        }
        Ok(nodes)
    }

    /// The next word, which must be a duration.
    pub fn duration(&mut self) -> Result<Micros, Diagnostic> {
        let word = self.word("a duration")?;
        word.text.parse().map_err(|message: String| word.error(message))
    }
}

/// The words of a line that was kept as a verb and its rest, each in its old column.
pub(crate) fn split_again(verb: &str, rest: &Word) -> Result<Vec<Token>, Diagnostic> {
    let width = (rest.column as usize).saturating_sub(1);
    split(&format!("{verb:width$}{rest}")).map(|(tokens, _)| tokens)
}
