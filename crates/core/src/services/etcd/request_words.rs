//! Reads the words of a command. What is no command is refused here, before any member sees it.

use super::command::{Compare, Field, Keys, Op, Request, Txn, Watch};
use crate::scenario::command::joined;
use crate::scenario::word::did_you_mean;
use crate::services::words::{LITERAL, Parsed, Words};
use quorarium_engine::protocol::command::{CommandKind, Operation};
use quorarium_engine::protocol::service::Payload;
use std::cmp::Ordering;
use std::rc::Rc;

/// The forms of the commands; the first three are operations.
pub(crate) const FORMS: &[&str] = &[
    "put KEY VALUE [lease=N]",
    "get KEY [END] [rev=N] [serializable] [keys-only]",
    "delete KEY [END]",
    "txn if KEY FIELD = VALUE [and …] then OP [; OP] [else OP]",
    "grant N ttl=1s",
    "keepalive N",
    "revoke N",
    "compact N",
    "watch KEY [END] [from=N] [require-leader]",
    "unwatch",
];

/// The words that can follow a key, and so are not read as the end of a range.
const KEYWORDS: [&str; 6] = ["serializable", "keys-only", "require-leader", LITERAL, "else", ";"];

/// A command with its text, and with what sentences call it if not by that.
pub fn command(words: &[&str], brief: Option<String>) -> Parsed<Payload> {
    let request = match words {
        [pair] if let Ok(Operation::Put { key, value }) = pair.parse() => {
            request(&["put", &key, &value]).map_err(|(_, wrong)| (0, wrong))?
        }
        _ if let Some(at) = words
            .iter()
            .position(|word| *word == "--prefix")
            .filter(|at| *at > 0 && words[0] != "put" && words.get(at + 1) != Some(&LITERAL)) =>
        {
            return Err((at, "instead of --prefix, end the key with a *, as in /a*".to_string()));
        }
        _ => request(words)?,
    };
    let kind = match (&request, words) {
        (Request::Txn(_), _) if brief.is_none() => CommandKind::Transaction,
        (Request::Txn(txn), _) if let [compare] = &txn.compares[..] => {
            CommandKind::ConditionalWrite((*compare.key).into())
        }
        (Request::Op(Op::Put { .. }), [_]) => CommandKind::Put,
        _ => CommandKind::Other,
    };
    Ok(Payload::of_kind(request, joined(words), brief, kind))
}

/// The command in an operation, also in `x=1` and `get x` as the map has them.
pub(crate) fn from_operation(operation: &Operation) -> Option<Payload> {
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
            let id = words.number("a lease ID", 1)?;
            let ttl = words.option("ttl=").ok_or_else(|| words.wanted("a TTL"))?;
            Request::Grant(id, ttl.parse().map_err(|wrong| words.wrong(wrong))?)
        }
        "keepalive" => Request::KeepAlive(words.number("a lease ID", 1)?),
        "revoke" => Request::Revoke(words.number("a lease ID", 1)?),
        "compact" => Request::Compact(words.number("a revision", 1)?),
        "watch" => {
            let keys = keys(words)?;
            if let Some(end) = keys.end().filter(|end| **end <= *keys.0) {
                return Err(words.wrong(format!(
                    "the range is empty, because \"{end}\" does not come after \"{}\"",
                    keys.0
                )));
            }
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
            key: one_key(words)?,
            value: words.word("a value")?.into(),
            lease: words.numbered("lease=")?.unwrap_or(0),
        },
        "get" => {
            let keys = keys(words)?;
            let (mut revision, mut is_serializable, mut is_keys_only) = (0, false, false);
            loop {
                if let Some(number) = words.numbered("rev=")? {
                    revision = number;
                } else if words.take("serializable") {
                    is_serializable = true;
                } else if words.take("keys-only") {
                    is_keys_only = true;
                } else {
                    break Op::Get { keys, revision, is_serializable, is_keys_only };
                }
            }
        }
        _ => Op::Delete(keys(words)?),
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
    let key = one_key(words)?;
    let field = words.one_of("field", &["create", "mod", "version", "lease", "value"])?;
    let orders = [Some(Ordering::Equal), None, Some(Ordering::Less), Some(Ordering::Greater)];
    let order = orders[words.one_of("comparison", &["=", "!=", "<", ">"])?];
    let field = match [Field::Create, Field::Mod, Field::Version, Field::Lease].get(field) {
        Some(field) => field(words.number("a number", 0)?),
        None => Field::Value(words.word("a value")?.into()),
    };
    Ok(Compare { key, field, order })
}

fn key(words: &mut Words) -> Parsed<Rc<str>> {
    match words.word("a key")? {
        "" => Err(words.wrong("a key cannot be empty".to_string())),
        key => Ok(key.into()),
    }
}

fn one_key(words: &mut Words) -> Parsed<Rc<str>> {
    let key = key(words)?;
    if key.ends_with('*') && !words.take(LITERAL) { Err(not_single(&key, words)) } else { Ok(key) }
}

fn not_single(prefix: &str, words: &Words) -> (usize, String) {
    words.wrong(format!(
        "\"{prefix}\" is a prefix, but a single key is required here: if the * is part of the key, write {LITERAL} after it"
    ))
}

/// A key, a prefix, or a key and the end of its range.
fn keys(words: &mut Words) -> Parsed<Keys> {
    let key = key(words)?;
    let (at_key, is_literal) = (words.clone(), is_special_key(&key) && words.take(LITERAL));
    let mut end = words.literal();
    if end.is_none() && words.peek().is_some_and(is_plain_end) {
        end = words.option("");
    }
    if end.is_some() && !is_literal && key.ends_with('*') {
        return Err(not_single(&key, &at_key));
    }
    Ok(Keys(key, end.or(is_literal.then_some("")).map(Rc::from)))
}

fn is_special_key(key: &str) -> bool {
    key.ends_with('*') || key == "--prefix"
}

/// False for a word that looks like an option, so that a mistyped option is an error instead of a range.
pub(crate) fn is_plain_end(word: &str) -> bool {
    let is_keyword = KEYWORDS.contains(&word) || !did_you_mean(word, &KEYWORDS[..4]).is_empty();
    !(is_keyword || word.contains('=') || word.starts_with('-') || word.ends_with('*'))
}

/// The words that are read as these keys.
pub(crate) fn words_of(keys: &Keys) -> Vec<&str> {
    let mut words = vec![&*keys.0];
    words.extend((keys.1.is_some() && is_special_key(&keys.0)).then_some(LITERAL));
    if let Some(end) = keys.end() {
        words.push(end);
        words.extend((!is_plain_end(end)).then_some(LITERAL));
    }
    words
}
