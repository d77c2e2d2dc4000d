//! Commands of the key-value store that a line has without quotes, such as `x+=1`.
//!
//! Any single word is a valid command, and old links have such words without quotes. So an ambiguous command is no syntax
//! error, but a misleading line: a link sends it as it is.

use super::diagnostic::Diagnostic;
use super::section;
use super::spelling::command::{ambiguity, ambiguous, is_respelled};
use super::spelling::lowercase;
use super::token::{has_no_boundary, in_quotes, opens_quote, split};
use super::word::Word;
use crate::text::normalize;

/// A `request` or `watch` line, split around its command.
pub struct Unquoted<'l> {
    before: &'l str,
    /// One word, or `get` and a key.
    command: &'l str,
    after: &'l str,
}

/// The first word of a text, and the rest from the space after it.
fn next_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()))
}

impl<'l> Unquoted<'l> {
    /// Finds the command of a line, unless it is in straight quotes or has further words.
    pub fn of(line: &'l str) -> Option<Unquoted<'l>> {
        let (mut verb, mut rest) = next_word(line);
        if verb == "in" {
            (verb, rest) = next_word(next_word(rest).1);
        }
        let rest = rest.trim_start();
        let (mut word, mut after) = next_word(rest);
        if word == "get" {
            (word, after) = next_word(after);
        }
        let next = lowercase(next_word(after).0);
        let is_whole = matches!(&*next, "" | "as" | "to") || next.starts_with('#');
        let (before, command) =
            (&line[..line.len() - rest.len()], &rest[..rest.len() - after.len()]);
        (matches!(&*lowercase(verb), "request" | "watch") && is_whole && has_no_boundary(word))
            .then_some(Unquoted { before, command, after })
    }

    /// The line with its command in quotes.
    pub fn quoted(&self) -> String {
        format!("{}{}{}", self.before, in_quotes(self.command), self.after)
    }

    fn word(&self) -> Word {
        Word { text: self.command.to_string(), column: self.before.chars().count() as u32 + 1 }
    }

    /// The error for a command that has more than one possible meaning.
    pub(crate) fn ambiguity(&self) -> Option<Diagnostic> {
        let why = match split(self.command) {
            Err(_) => "its quotation mark is never closed".to_string(),
            Ok(_) if self.command.starts_with(opens_quote) => return None,
            Ok(_) => ambiguity(self.command)?,
        };
        Some(ambiguous(&self.word(), &why).into_misleading())
    }
}

/// The ambiguous commands of a scenario, with their lines. A service reads the key of a `get` itself.
pub fn warnings(text: &str, has_service: bool) -> Vec<Diagnostic> {
    let text = normalize(text);
    let warning = |(number, line)| {
        let found = Unquoted::of(line).filter(|it| !has_service || !it.command.contains(' '))?;
        Some(found.ambiguity()?.on_line(number))
    };
    (1..).zip(section::split(&text).0.lines()).filter_map(warning).collect()
}

/// The text of a link as the releases before 958bf616 read it, or `None` if that makes no difference. They took every
/// command literally, including `x<-1` and `x:=1`, and wrote it with its client and its node.
pub fn with_literal_commands(text: &str) -> Option<String> {
    let (mut older, mut differs) = (String::new(), false);
    for line in text.lines() {
        let found = Unquoted::of(line).filter(|it| {
            let is_exported = it.after.starts_with(" as ") && it.after.contains(" to ");
            is_exported && is_respelled(it.command.strip_prefix("get ").unwrap_or(it.command))
        });
        differs |= found.is_some();
        older += &found.map_or_else(|| line.to_string(), |it| it.quoted());
        older.push('\n');
    }
    differs.then_some(older)
}

#[cfg(test)]
mod tests {
    use super::with_literal_commands;

    #[test]
    fn only_an_exported_command_whose_meaning_has_changed_is_quoted() {
        for command in ["x<-1", "x:=1", "x＝1", "“a”", "get “a”"] {
            let older = with_literal_commands(&format!("step 7\nrequest {command} as c1 to B"));
            assert_eq!(older, Some(format!("step 7\nrequest \"{command}\" as c1 to B\n")));
        }
        for line in ["request x<-1", "request x <- 1 as c1 to B", "request x+=1 as c1 to B"] {
            assert_eq!(with_literal_commands(line), None, "{line}");
        }
    }
}
