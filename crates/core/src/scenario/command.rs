//! The text of a command for the replicated machine, as scenarios and logs write it.

use super::spelling::command::{ambiguity, is_respelled};
use super::token::{has_no_boundary, in_quotes, is_one_word};
use super::word::{Word, check_name};
use quorarium_engine::protocol::command::Operation;
use std::fmt;
use std::str::FromStr;

/// A command as text: one that a client may send, or one that only a log may hold.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum CommandText {
    /// `key=value`, `get key`, `noop` or a bare word.
    Operation(Operation),
    /// `config(A,B,C)`: the members from here on.
    Config(Vec<String>),
    /// `put /a 1 lease=7`: several words, which the machine reads.
    Words(Vec<Word>),
}

/// The words of a command as a line has them.
pub fn joined(words: &[&str]) -> String {
    use super::spelling::{command::follows_a_key, lowercase};
    let is_syntax = |at: usize, word: &str| match at {
        // Without quotes, `put = 1` would set the key `put`.
        1 if follows_a_key(word) => true,
        // After the key of a `get`, these keywords are recognized in any case.
        2 if words[0] == "get" => matches!(&*lowercase(word), "as" | "to"),
        _ => matches!(word, "as" | "to"),
    };
    let shown = |(at, word): (usize, &&str)| match is_one_word(word) && !is_syntax(at, word) {
        true => word.to_string(),
        false => in_quotes(word),
    };
    words.iter().enumerate().map(shown).collect::<Vec<_>>().join(" ")
}

/// The texts of these words.
pub fn texts(words: &[Word]) -> Vec<&str> {
    words.iter().map(|word| word.text.as_str()).collect()
}

impl fmt::Display for CommandText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CommandText::Operation(operation) => operation.fmt(f),
            CommandText::Config(names) => write!(f, "config({})", names.join(",")),
            CommandText::Words(words) => f.write_str(&joined(&texts(words))),
        }
    }
}

impl CommandText {
    /// The command as a statement has to write it: in quotes if it would otherwise be ambiguous, or be read differently.
    pub(super) fn shown(&self) -> String {
        let text = self.to_string();
        let needs_quotes = match self {
            CommandText::Operation(Operation::Get { key }) => {
                !is_one_word(key) || ambiguity(&text).is_some()
            }
            CommandText::Operation(Operation::Service(_)) => false,
            CommandText::Operation(_) => is_respelled(&text) || ambiguity(&text).is_some(),
            CommandText::Config(_) | CommandText::Words(_) => false,
        };
        if needs_quotes { in_quotes(&text) } else { text }
    }
}

impl FromStr for CommandText {
    type Err = String;
    fn from_str(text: &str) -> Result<CommandText, String> {
        if let Some(names) = text.strip_circumfix("config(", ')') {
            let names: Vec<String> = names.split(',').map(str::to_string).collect();
            names.iter().try_for_each(|name| check_name(name))?;
            return Ok(CommandText::Config(names));
        }
        if !has_no_boundary(text.trim_prefix("get ")) {
            return Err(format!("\"{text}\" is not a valid command: expected {FORMS}"));
        }
        let operation = text
            .parse()
            .map_err(|_| format!("\"{text}\" is not a valid command: expected {FORMS}"))?;
        Ok(CommandText::Operation(operation))
    }
}

/// The forms of a command, for error messages.
const FORMS: &str = "key=value, get key, a single word, noop or config(A,B,C)";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_read_and_print() {
        for text in [
            "x=1",
            "get x",
            "value_X",
            "noop",
            "config(A,B,C)",
            "/app/lock=A",
            "#1",
            "x=1y=2",
            "x←1y=2",
            "get x=1",
        ] {
            assert_eq!(text.parse::<CommandText>().unwrap().to_string(), text);
        }
        // As the page shows it.
        assert_eq!("x←1".parse::<CommandText>().unwrap().to_string(), "x=1");
        for text in [
            "",
            "get",
            "get ",
            "get a b",
            "=1",
            "x=",
            "a b",
            "config()",
            "config(A,leader)",
            "#x",
            "(",
            "a\"b",
        ] {
            assert!(text.parse::<CommandText>().is_err(), "{text}");
        }
    }
}
