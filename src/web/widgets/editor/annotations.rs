//! What an editor shows at the lines of its text: problems, and the lines that ran.

use serde::Serialize;
use yew::AttrValue;

/// Problems or marks, together with the version of the text that their line numbers refer to.
#[derive(Clone, PartialEq)]
pub struct Annotated<T> {
    pub text: AttrValue,
    pub items: Vec<T>,
}

impl<T> Default for Annotated<T> {
    fn default() -> Self {
        Annotated { text: AttrValue::default(), items: Vec::new() }
    }
}

/// An error or a warning, which is shown below its line.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Problem {
    /// The line, counted from 1, or 0 if it is not known.
    pub line: u32,
    /// The column of the word to underline, counted in characters from 1, or 0 for the whole line.
    pub column: u32,
    /// A sentence, with code in backticks.
    pub message: String,
    pub is_error: bool,
}

/// Highlights the lines from `first` to `last`, counted from 1.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Mark {
    pub first: u32,
    pub last: u32,
    pub kind: MarkKind,
    /// A few words for the end of the first line, such as "Ran in step 4". It may be empty.
    pub label: String,
}

/// Where marks overlap, the kind that is listed later wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum MarkKind {
    /// The handler that ran.
    Handler,
    /// A line that called a method of `node`.
    Call,
    /// The line at which the code failed.
    Fault,
}
