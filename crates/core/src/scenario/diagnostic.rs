//! What is wrong with a text or a statement, and where.

use std::fmt;

/// An error with its position.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Diagnostic {
    /// The line, from 1; 0 where there is but one, or while it is not known.
    pub line: u32,
    /// The column of the word that is wrong, counted in characters from 1; 0 where no word is.
    pub column: u32,
    /// The message: what is wrong and, if it can be guessed, what was meant.
    pub message: String,
    /// The kind of error.
    pub kind: ErrorKind,
    /// What led to the error, if a front end has more to say about that.
    pub cause: Option<Cause>,
}

/// The causes of errors that front ends tell apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// No run can lead to the state that the `given` lines describe.
    ImpossibleState,
    /// The condition of an `expect` is false, or that of a `run until` is still false at its end.
    FalseCondition,
}

/// The kinds of errors, by the exit code of the command line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ErrorKind {
    /// The text cannot be read, or names something that does not exist: exit code 2.
    Invalid,
    /// The move is impossible now, or `run until` ran out of time: exit code 1.
    Impossible,
    /// An `expect`, `always` or `never` did not hold: exit code 1.
    Unmet,
    /// The line can run, but the result would mislead, as that of a check that can never fail does. Wherever we give a result,
    /// this is an error with exit code 2. What is stored or published still plays, with the message as a notice.
    Misleading,
    /// The result is right, but perhaps not what the author wanted. It changes the exit code only with `--strict`.
    Warning,
}

impl Diagnostic {
    /// A text that is wrong from this column on.
    pub fn at(column: u32, message: impl Into<String>) -> Diagnostic {
        Diagnostic {
            line: 0,
            column,
            message: message.into(),
            kind: ErrorKind::Invalid,
            cause: None,
        }
    }

    /// A line that is wrong.
    pub fn of_line(line: u32, message: impl Into<String>) -> Diagnostic {
        Diagnostic::at(0, message).on_line(line)
    }

    /// A statement that is wrong as a whole.
    pub fn invalid(message: impl Into<String>) -> Diagnostic {
        Diagnostic::at(1, message)
    }

    /// A move that is impossible now.
    pub fn impossible(message: impl Into<String>) -> Diagnostic {
        Diagnostic { kind: ErrorKind::Impossible, ..Diagnostic::at(0, message) }
    }

    /// An expectation that does not hold.
    pub fn unmet(message: impl Into<String>) -> Diagnostic {
        Diagnostic { kind: ErrorKind::Unmet, ..Diagnostic::at(0, message) }
    }

    /// The same as a warning.
    pub(crate) fn into_warning(self) -> Diagnostic {
        Diagnostic { kind: ErrorKind::Warning, ..self }
    }

    /// The same about a line that can run, but whose result would mislead.
    pub(crate) fn into_misleading(self) -> Diagnostic {
        Diagnostic { kind: ErrorKind::Misleading, ..self }
    }

    /// True for [`ErrorKind::Misleading`].
    pub fn is_misleading(&self) -> bool {
        self.kind == ErrorKind::Misleading
    }

    /// The same with a cause.
    pub(crate) fn caused_by(self, cause: Cause) -> Diagnostic {
        Diagnostic { cause: Some(cause), ..self }
    }

    /// The message and the cause, as an error in a line of the lesson that contains the failed text.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn in_lesson(self, line: u32) -> Diagnostic {
        Diagnostic { cause: self.cause, ..Diagnostic::of_line(line, self.message) }
    }

    /// The same on a line.
    pub fn on_line(self, line: u32) -> Diagnostic {
        Diagnostic { line, ..self }
    }

    /// The position and the error as a sentence for the page. What a text quotes of itself may be long and unreadable.
    pub fn sentence(&self) -> String {
        const LETTERS: usize = 400;
        let Diagnostic { line, column, message, .. } = self;
        let place = match (line, column) {
            (0, _) => String::new(),
            (_, 0 | 1) => format!("Line {line}: "),
            _ => format!("Line {line}, column {column}: "),
        };
        let mut said = message.chars().filter(|it| !it.is_control());
        let begin: String = said.by_ref().take(LETTERS).collect();
        let end = match said.next() {
            Some(_) => "….",
            None if begin.ends_with('?') => "",
            None => ".",
        };
        format!("{place}{begin}{end}")
    }

    /// The whole message, as editors understand it: `file:line:column: what is wrong`.
    pub fn in_file(&self, file: &str) -> String {
        match self.line {
            0 => format!("{file}: {}", self.message),
            _ => format!("{file}:{self}"),
        }
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:", self.line)?;
        if self.column > 0 {
            write!(f, "{}:", self.column)?;
        }
        write!(f, " {}", self.message)
    }
}

impl std::error::Error for Diagnostic {}
