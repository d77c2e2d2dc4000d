//! What the editor knows about a text: its errors, highlighting, completions and help. Nothing in here needs a browser.
//!
//! The editor sees a language only through [`Language`]. [`SCENARIOS`] answers from the tables that the parser and the reference
//! use, and from the protocols' own lists of options, rules and variables.

pub mod check;
mod complete;
mod condition;
mod highlight;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod usage;
pub mod values;
mod words;

use crate::scenario::section;
use values::Values;

/// The questions that the editor asks about a text. All offsets are in bytes.
#[derive(Clone, Copy)]
pub struct Language {
    /// The styled parts of a line, in order.
    pub highlight: fn(line: &str) -> Vec<Span>,
    /// The completions at the cursor. `before` is the cursor's line up to the cursor.
    pub complete: fn(text: &str, before: &str, values: &Values) -> Completions,
    /// Explains the statement on a line.
    pub help: fn(line: &str) -> Option<Help>,
    /// The number of the last line that is in this language, counted from 1. Any lines after it are plain text.
    pub last_line: fn(text: &str) -> usize,
}

/// The scenario language, which includes comparisons, experiments and Multi-Raft.
pub const SCENARIOS: Language = Language {
    highlight: highlight::line,
    complete: complete::at,
    help: usage::help,
    last_line: |text| section::split(text).0.matches('\n').count() + 1,
};

/// A part of a line with its style, which is one of the `tok-` classes in the editor's theme.
#[derive(Debug, PartialEq)]
pub struct Span {
    pub range: std::ops::Range<usize>,
    pub style: &'static str,
}

/// The words that can replace the end of a line.
#[derive(Debug, Default)]
pub struct Completions {
    /// The offset of the part that is replaced.
    pub from: usize,
    pub options: Vec<Completion>,
}

#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct Completion {
    pub label: String,
    /// A few characters beside the label, such as the current value.
    pub detail: String,
    /// A sentence that explains the word, with code in backticks.
    pub help: &'static str,
}

impl Completion {
    fn new(label: impl Into<String>, detail: &str, help: &'static str) -> Completion {
        // A log can have thousands of entries.
        const DETAIL_MAX: usize = 60;
        Completion { label: label.into(), detail: detail.chars().take(DETAIL_MAX).collect(), help }
    }

    fn word(label: &str) -> Completion {
        Completion::new(label, "", "")
    }
}

/// The syntax of a statement, and what it does.
#[derive(Debug, PartialEq, serde::Serialize)]
pub struct Help {
    pub usage: &'static str,
    pub text: &'static str,
}
