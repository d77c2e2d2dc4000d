//! The section at the end of a scenario: a line such as `code`, and then text that is not made of statements.
//!
//! The text runs to the end of the file and is kept as it is. Code that reads or edits a scenario line by line must
//! therefore [`split`] the section off first, and put it back last.

use super::diagnostic::Diagnostic;
use super::parse::first_word;
use super::word::worded;
use std::fmt;

worded! {
    /// The kinds of sections, by the word that begins them.
    SectionKind {
        /// The JavaScript that every node runs.
        Code = "code",
        /// The answers that a program gave, which stand in for its code.
        Recording = "recording",
    }
}

/// A section. Its position does not matter to equality.
#[derive(Clone, Debug, Eq)]
pub struct Section {
    /// What it holds.
    pub kind: SectionKind,
    /// The number of the line that begins it, from 1.
    pub line: u32,
    /// Everything after that line.
    pub text: String,
}

impl Section {
    /// An error on a line of the section's text, counted from 1, or else on the line that begins the section.
    pub fn error(&self, line: Option<u32>, message: impl Into<String>) -> Diagnostic {
        Diagnostic::of_line(self.line.saturating_add(line.unwrap_or(0)), message)
    }
}

impl PartialEq for Section {
    fn eq(&self, other: &Section) -> bool {
        (self.kind, &self.text) == (other.kind, &other.text)
    }
}

impl fmt::Display for Section {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n{}", self.kind, self.text)
    }
}

/// The kind of section that a line begins, if any.
fn heading(line: &str) -> Option<SectionKind> {
    let (word, rest) = first_word(line);
    SectionKind::of(&word).filter(|_| rest.is_empty())
}

/// Splits a scenario into its statements and its section, which starts with its heading and is empty if there is none.
pub fn split(text: &str) -> (&str, &str) {
    let lines = text.split_inclusive(['\n', '\r']);
    text.split_at(lines.take_while(|line| heading(line).is_none()).map(str::len).sum())
}

/// The kind of a scenario's section, if it has one. This works even if its statements have errors.
pub fn kind(text: &str) -> Option<SectionKind> {
    text.split(['\n', '\r']).find_map(heading)
}

/// The inverse of [`split`].
pub fn join(statements: &str, section: &str) -> String {
    let is_closed = section.is_empty() || statements.is_empty() || statements.ends_with('\n');
    format!("{statements}{}{section}", if is_closed { "" } else { "\n" })
}

/// Reads the section of a scenario whose lines end in `\n`.
pub fn read(text: &str) -> Option<Section> {
    let (statements, section) = split(text);
    let (first, mut text) = section.split_once('\n').unwrap_or((section, ""));
    // In a block that was copied from Markdown, the closing fence comes after the section and is not part of it.
    if statements.lines().filter(|line| is_fence(line)).count() % 2 == 1 {
        let last = text.trim_end().rfind('\n').map_or(0, |at| at + 1);
        text = if is_fence(&text[last..]) { &text[..last] } else { text };
    }
    let line = u32::try_from(statements.lines().count() + 1).unwrap_or(u32::MAX);
    Some(Section { kind: heading(first)?, line, text: text.to_string() })
}

fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}
