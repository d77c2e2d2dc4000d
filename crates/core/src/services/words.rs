//! Reads the words of a command, for all services.

use crate::scenario::word::unknown;
use std::rc::Rc;

/// The largest number in a command. A restore can bump etcd's revision by billions.
const NUMBER_MAX: u64 = i64::MAX as u64;

/// A value, or the position of the invalid word and an error message.
pub type Parsed<T> = Result<T, (usize, String)>;

/// Follows a key or a value that would otherwise have a special meaning, as in `get a* literal`.
pub(crate) const LITERAL: &str = "literal";

/// Separates an error from the usage that follows it. The public type [`Parsed`] has no field for the usage.
const USAGE: &str = " (usage: ";

/// An error of [`Words`] without the command's usage.
pub(crate) fn without_usage(error: &str) -> &str {
    error.rsplit_once(USAGE).map_or(error, |(error, _)| error)
}

/// The words of a command, which are consumed in order. An error shows the command's usage.
#[derive(Clone)]
pub(super) struct Words<'a> {
    words: &'a [&'a str],
    at: usize,
    pub usage: &'static str,
}

impl<'a> Words<'a> {
    pub fn new(words: &'a [&'a str]) -> Self {
        Words { words, at: 0, usage: "" }
    }

    /// An error about the last word that was consumed.
    pub fn wrong(&self, message: String) -> (usize, String) {
        (self.at - 1, message)
    }

    /// An error that says what was expected next.
    pub fn wanted(&self, what: &str) -> (usize, String) {
        let usage = self.usage;
        match self.words.get(self.at) {
            Some(word) => (self.at, format!("expected {what} but found \"{word}\"{USAGE}{usage})")),
            None => (self.at, format!("{what} is missing{USAGE}{usage})")),
        }
    }

    pub fn peek(&self) -> Option<&'a str> {
        self.words.get(self.at).copied()
    }

    pub fn is_empty(&self) -> bool {
        self.at == self.words.len()
    }

    pub fn finish(&self) -> Parsed<()> {
        if self.is_empty() { Ok(()) } else { Err(self.wanted("the end of the command")) }
    }

    pub fn word(&mut self, what: &str) -> Parsed<&'a str> {
        self.option("").ok_or_else(|| self.wanted(what))
    }

    /// A path in a tree, as ZooKeeper allows it.
    pub fn path(&mut self) -> Parsed<Rc<str>> {
        self.path_before("")
    }

    /// The beginning of a path, which is valid once the server has appended `suffix`.
    pub fn path_before(&mut self, suffix: &str) -> Parsed<Rc<str>> {
        let path = self.word("a path")?;
        let is_name =
            |name: &str| !matches!(name, "" | "." | "..") && !name.contains(char::is_control);
        match format!("{path}{suffix}").strip_prefix('/') {
            Some(names) if names.is_empty() || names.split('/').all(is_name) => Ok(path.into()),
            _ => Err(self.wrong(format!(
                "\"{path}\" is not a valid path: start with a slash and put a name after each slash, as in /a/b"
            ))),
        }
    }

    /// Takes the next word if [`LITERAL`] follows it.
    pub fn literal(&mut self) -> Option<&'a str> {
        let [word, LITERAL, ..] = self.words[self.at..] else { return None };
        self.at += 2;
        Some(word)
    }

    /// Takes this word if it is the next.
    pub fn take(&mut self, word: &str) -> bool {
        self.words.get(self.at) == Some(&word) && self.option(word).is_some()
    }

    /// Consumes the next word if it starts with `name`, and returns the rest of the word.
    pub fn option(&mut self, name: &str) -> Option<&'a str> {
        let value = self.words.get(self.at)?.strip_prefix(name)?;
        self.at += 1;
        Some(value)
    }

    /// The position of the next word among these.
    pub fn one_of(&mut self, what: &str, known: &[&str]) -> Parsed<usize> {
        let word = self.option("").ok_or_else(|| self.wanted(&format!("the {what}")))?;
        known
            .iter()
            .position(|it| it.eq_ignore_ascii_case(word))
            .ok_or_else(|| self.wrong(unknown(what, word, known)))
    }

    /// The first word of one of these forms.
    pub fn form(&mut self, what: &str, forms: &[&'static str]) -> Parsed<&'static str> {
        let verbs: Vec<&str> =
            forms.iter().map(|form| form.split(' ').next().unwrap_or(form)).collect();
        let index = self.one_of(what, &verbs)?;
        self.usage = forms[index];
        Ok(verbs[index])
    }

    pub fn number(&mut self, what: &str, least: u64) -> Parsed<u64> {
        let word = self.word(what)?;
        self.whole(word, least)
    }

    /// The number after `name=`, if that comes next.
    pub fn numbered(&mut self, name: &str) -> Parsed<Option<u64>> {
        self.option(name).map(|digits| self.whole(digits, 0)).transpose()
    }

    /// A number after `name=` and a flag, in either order. Both are optional.
    pub fn number_and_flag(&mut self, name: &str, flag: &str) -> Parsed<(u64, bool)> {
        let is_first = self.take(flag);
        Ok((self.numbered(name)?.unwrap_or(0), is_first || self.take(flag)))
    }

    fn whole(&self, digits: &str, least: u64) -> Parsed<u64> {
        let number = digits.parse().ok().filter(|it| (least..=NUMBER_MAX).contains(it));
        number.ok_or_else(|| {
            self.wrong(format!("\"{digits}\" is not a whole number from {least} to {NUMBER_MAX}"))
        })
    }
}
