//! Reads the words of a command. What is no command is refused here, before any member sees it.

use super::command::{Compare, Field, Keys, Op, Request, Txn, Watch};
use crate::protocol::command::Operation;
use crate::protocol::service::Payload;
use crate::protocol::value::COUNTER_MAX;
use crate::scenario::command::joined;
use crate::scenario::word::unknown;
use std::cmp::Ordering;
use std::rc::Rc;

/// A value, or the place of the word that is wrong and a sentence.
pub type Parsed<T> = Result<T, (usize, String)>;

/// The forms of the commands; the first three are operations.
pub const FORMS: &[&str] = &[
    "put KEY VALUE [lease=N]",
    "get KEY [rev=N] [serializable]",
    "delete KEY",
    "txn if KEY FIELD = VALUE [and …] then OP [; OP] [else OP]",
    "grant N ttl=1s",
    "keepalive N",
    "revoke N",
    "compact N",
    "watch KEY [from=N] [require-leader]",
    "unwatch",
];

/// A command with its text, and with what sentences call it if not by that.
pub fn command(words: &[&str], brief: Option<String>) -> Parsed<Payload> {
    let request = match words {
        [pair] if let Ok(Operation::Put { key, value }) = pair.parse() => {
            request(&["put", &key, &value]).map_err(|(_, wrong)| (0, wrong))?
        }
        _ => request(words)?,
    };
    Ok(Payload::new(request, joined(words), brief))
}

/// The command in an operation, also in `x=1` and `get x` as the map has them.
pub fn from_operation(operation: &Operation) -> Option<Payload> {
    match operation {
        Operation::Service(command) => Some(command.clone()),
        Operation::Put { .. } => command(&[&operation.to_string()], None).ok(),
        Operation::Get { key } => command(&["get", key], None).ok(),
        _ => None,
    }
}

fn request(words: &[&str]) -> Parsed<Request> {
    let words = &mut Words::new(words);
    let request = match words.form("command", FORMS)? {
        "txn" => Request::Txn(Box::new(txn(words)?)),
        "grant" => {
            let id = words.number("the lease's number", 1)?;
            let ttl = words.option("ttl=").ok_or_else(|| words.wanted("the ttl"))?;
            Request::Grant(id, ttl.parse().map_err(|wrong| words.wrong(wrong))?)
        }
        "keepalive" => Request::KeepAlive(words.number("the lease's number", 1)?),
        "revoke" => Request::Revoke(words.number("the lease's number", 1)?),
        "compact" => Request::Compact(words.number("a revision", 1)?),
        "watch" => {
            let keys = Keys(words.key()?);
            let (from, requires_leader) = words.number_and_flag("from=", "require-leader")?;
            Request::Watch(Watch { keys, from, requires_leader })
        }
        "unwatch" => Request::Unwatch,
        verb => Request::Op(op(verb, words)?),
    };
    words.finish()?;
    Ok(request)
}

fn op(verb: &str, words: &mut Words) -> Parsed<Op> {
    Ok(match verb {
        "put" => Op::Put {
            key: words.one_key()?,
            value: words.word("a value")?.into(),
            lease: words.numbered("lease=")?.unwrap_or(0),
        },
        "get" => {
            let keys = Keys(words.key()?);
            let (revision, is_serializable) = words.number_and_flag("rev=", "serializable")?;
            Op::Get { keys, revision, is_serializable }
        }
        _ => Op::Delete(Keys(words.key()?)),
    })
}

fn txn(words: &mut Words) -> Parsed<Txn> {
    let (mut txn, usage) = (Txn::default(), words.usage);
    while words.take(if txn.compares.is_empty() { "if" } else { "and" }) {
        txn.compares.push(compare(words)?);
    }
    for (first, ops) in [("then", &mut txn.then), ("else", &mut txn.otherwise)] {
        while words.take(if ops.is_empty() { first } else { ";" }) {
            ops.push(op(words.form("operation", &FORMS[..3])?, words)?);
            words.usage = usage;
        }
    }
    if txn.then.is_empty() && txn.otherwise.is_empty() {
        Err(words.wanted("\"then\""))
    } else {
        Ok(txn)
    }
}

fn compare(words: &mut Words) -> Parsed<Compare> {
    let key = words.one_key()?;
    let field = words.one_of("field", &["create", "mod", "version", "lease", "value"])?;
    let orders = [Some(Ordering::Equal), None, Some(Ordering::Less), Some(Ordering::Greater)];
    let order = orders[words.one_of("comparison", &["=", "!=", "<", ">"])?];
    let field = match [Field::Create, Field::Mod, Field::Version, Field::Lease].get(field) {
        Some(field) => field(words.number("a number", 0)?),
        None => Field::Value(words.word("a value")?.into()),
    };
    Ok(Compare { key, field, order })
}

/// The words of a command, taken one after the other; an error shows its form.
pub(super) struct Words<'a> {
    words: &'a [&'a str],
    at: usize,
    usage: &'static str,
}

impl<'a> Words<'a> {
    pub fn new(words: &'a [&'a str]) -> Self {
        Words { words, at: 0, usage: "" }
    }

    /// The error about the word that was taken last.
    pub fn wrong(&self, message: String) -> (usize, String) {
        (self.at - 1, message)
    }

    /// The error that something else should come next.
    pub fn wanted(&self, what: &str) -> (usize, String) {
        let usage = self.usage;
        match self.words.get(self.at) {
            Some(word) => (self.at, format!("found \"{word}\" instead of {what}: {usage}")),
            None => (self.at, format!("{what} is missing: {usage}")),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.at == self.words.len()
    }

    pub fn finish(&self) -> Parsed<()> {
        if self.is_empty() { Ok(()) } else { Err(self.wanted("the end")) }
    }

    pub fn word(&mut self, what: &str) -> Parsed<&'a str> {
        self.option("").ok_or_else(|| self.wanted(what))
    }

    /// Takes this word if it is the next.
    pub fn take(&mut self, word: &str) -> bool {
        self.words.get(self.at) == Some(&word) && self.option(word).is_some()
    }

    /// Takes the next word if it begins so, and returns the rest of it.
    fn option(&mut self, name: &str) -> Option<&'a str> {
        let value = self.words.get(self.at)?.strip_prefix(name)?;
        self.at += 1;
        Some(value)
    }

    /// The place of the next word among these.
    pub fn one_of(&mut self, what: &str, known: &[&str]) -> Parsed<usize> {
        let word = self.option("").ok_or_else(|| self.wanted(&format!("the {what}")))?;
        known
            .iter()
            .position(|it| *it == word)
            .ok_or_else(|| self.wrong(unknown(what, word, known)))
    }

    /// The first word of one of these forms.
    pub fn form(&mut self, what: &str, forms: &[&'static str]) -> Parsed<&'static str> {
        let verbs: Vec<&str> =
            forms.iter().map(|form| form.split(' ').next().unwrap_or(form)).collect();
        let place = self.one_of(what, &verbs)?;
        self.usage = forms[place];
        Ok(verbs[place])
    }

    fn key(&mut self) -> Parsed<Rc<str>> {
        match self.word("a key")? {
            "" => Err(self.wrong("a key cannot be empty".to_string())),
            key => Ok(key.into()),
        }
    }

    fn one_key(&mut self) -> Parsed<Rc<str>> {
        let key = self.key()?;
        if key.ends_with('*') {
            Err(self.wrong(format!("\"{key}\" is a prefix: name one key here")))
        } else {
            Ok(key)
        }
    }

    fn number(&mut self, what: &str, least: u64) -> Parsed<u64> {
        let word = self.word(what)?;
        self.whole(word, least)
    }

    /// The number behind `name=`, if that comes next.
    pub fn numbered(&mut self, name: &str) -> Parsed<Option<u64>> {
        self.option(name).map(|digits| self.whole(digits, 0)).transpose()
    }

    /// A number behind `name=` and a flag, in any order; either may be missing.
    fn number_and_flag(&mut self, name: &str, flag: &str) -> Parsed<(u64, bool)> {
        let is_first = self.take(flag);
        Ok((self.numbered(name)?.unwrap_or(0), is_first || self.take(flag)))
    }

    fn whole(&self, digits: &str, least: u64) -> Parsed<u64> {
        let number = digits.parse().ok().filter(|it| (least..=COUNTER_MAX).contains(it));
        number.ok_or_else(|| {
            self.wrong(format!("\"{digits}\" is not a whole number from {least} to {COUNTER_MAX}"))
        })
    }
}
