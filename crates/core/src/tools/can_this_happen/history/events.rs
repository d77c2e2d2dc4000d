//! Reads a history that has each invocation and each response on a line of its own, so that the lines are the times.

use super::operation::{Access, Values, Verb};
use super::row::{Call, Notation, UNIT, client};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::pasted::{plain, without_marker};
use crate::scenario::spelling::history::{INVOCATIONS, JEPSEN};

/// The words that announce a response.
const RESPONSES: [&str; 14] = [
    "res",
    "resp",
    "response",
    "responds",
    "ret",
    "return",
    "returns",
    "returned",
    "reply",
    "receives",
    "completes",
    "ends",
    "->",
    "→",
];

/// The results that only say that a call has succeeded.
const SUCCESSES: [&str; 5] = ["ok", "void", "done", "ack", "success"];

/// A line that begins with a client, or with an announcing word and a client.
struct Event {
    client: String,
    /// True for an invocation and false for a response, if the line says which it is.
    is_invocation: Option<bool>,
    /// The call or the result, in lowercase.
    rest: String,
}

/// The calls of a text, or none if it is in another notation. At most `most` of them are read.
pub(super) fn read(text: &str, most: usize) -> Result<Vec<Call<String>>, Diagnostic> {
    let mut calls: Vec<Call<String>> = Vec::new();
    let mut has_events = false;

    for (line, text) in (1..).zip(text.lines()) {
        let Some(Event { client, is_invocation, rest }) = Event::of(text) else { continue };
        let time = u64::from(line) * UNIT;
        let is_theirs =
            |call: &&mut Call<String>| call.client.to_lowercase() == client.to_lowercase();
        let pending = calls.iter_mut().rfind(is_theirs).filter(|call| call.end.is_none());

        // Herlihy and Shavit answer a call to the register `r` with `r:void`, which is no read.
        let names_key = |call: &Call<String>| {
            let access = Access::parse(&call.access, Values::Short);
            access.is_some_and(|it| rest.starts_with(&format!("{}:", it.key())))
        };
        let label = label(&rest).filter(|_| !pending.as_deref().is_some_and(names_key));

        match (is_invocation, label, pending) {
            (Some(true) | None, Some(access), _) => {
                has_events |= is_invocation.is_some();
                let notation = Notation::Lines;
                calls.push(Call {
                    client,
                    access,
                    start: time,
                    end: None,
                    notation,
                    line,
                    column: 0,
                });
            }
            (Some(false), _, Some(call)) => {
                has_events = true;
                call.access = answered(&call.access, &rest).ok_or_else(|| {
                    let message = format!(
                        "this is no result of {client}'s {} on line {}: write `{client} returns ok` for a write, and `{client} returns VALUE` for a read. Leave out the response of a call that has failed",
                        call.access, call.line
                    );
                    Diagnostic::of_line(line, message)
                })?;
                call.end = Some(time);
            }
            (None, None, Some(call)) if let Some(access) = answered(&call.access, &rest) => {
                has_events = true;
                (call.access, call.end) = (access, Some(time));
            }
            (Some(false), _, None) if has_events => {
                let message = format!(
                    "{client} gets a response, but is not waiting for one: put its invocation on a line above"
                );
                return Err(Diagnostic::of_line(line, message));
            }
            _ => {}
        }
        if calls.len() > most {
            break;
        }
    }
    Ok(if has_events { calls } else { Vec::new() })
}

impl Event {
    fn of(text: &str) -> Option<Event> {
        let text = without_marker(&plain(text.split('#').next()?));
        let text = text.trim().trim_start_matches(['<', '⟨']).trim_end_matches(['>', '⟩', '.']);
        let (first, rest) = split_word(text);

        let (name, word, rest) = match announces(first) {
            Some(_) => {
                let (name, rest) = split_word(rest);
                (name, first, rest)
            }
            None => match split_word(rest) {
                (word, after) if announces(word).is_some() => (first, word, after),
                _ => (first, "", rest),
            },
        };
        let rest = rest.to_lowercase();

        // In `read(x) returns 1`, the word follows the call.
        let follows_call = rest.split(' ').any(|it| it.starts_with("return"));
        let is_invocation = announces(word).or(follows_call.then_some(false));
        if rest.contains('|') || text.contains(JEPSEN) {
            return None;
        }
        Some(Event { client: client(name)?, is_invocation, rest })
    }
}

/// A text's first word and what follows it, without the brackets in `inv(write(x, 1))`.
fn split_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_at(text.find([' ', '\t', ':', ',', '(']).unwrap_or(text.len()));
    let inner = rest.strip_circumfix('(', ')');
    (word, inner.unwrap_or(rest).trim_start_matches([' ', '\t', ':', ',']))
}

/// True if a word announces an invocation, and false if it announces a response.
fn announces(word: &str) -> Option<bool> {
    let word = word.to_lowercase();
    let is_invocation = INVOCATIONS.contains(&&*word);
    (is_invocation || RESPONSES.contains(&&*word)).then_some(is_invocation)
}

/// The label of a call that has no result yet. Herlihy and Wing's `x.write(1)` becomes `write(x, 1)`.
fn label(text: &str) -> Option<String> {
    let method = text.split_once('.').and_then(|(key, call)| Some((key, call.split_once('(')?)));
    let label = match method {
        Some((key, (verb, ")"))) => format!("{verb}({key})"),
        Some((key, (verb, arguments))) => format!("{verb}({key}, {arguments}"),
        None => text.to_string(),
    };

    let access = Access::parse(&label, Values::Short)?;
    (access.verb != Verb::Read || access.value.is_none()).then_some(label)
}

/// The label of a call with its result. A response may repeat the call, as in `read(x) -> 1` or `x: 1`.
fn answered(label: &str, response: &str) -> Option<String> {
    let words = |text: &str| -> Vec<String> {
        let words = text.split(|it: char| it.is_whitespace() || "():,=→".contains(it));
        words.filter(|it| !it.is_empty() && !RESPONSES.contains(it)).map(String::from).collect()
    };
    let call = Access::parse(label, Values::Short)?;

    let mut result = words(&response.replace(&format!("{}.", call.key()), ""));
    for repeated in words(label) {
        if result.first() == Some(&repeated) {
            result.remove(0);
        }
    }
    let is_success = |word: &String| SUCCESSES.contains(&word.as_str());
    if result.len() > 1 && is_success(&result[0]) {
        result.remove(0);
    }

    match (&call.verb, &result[..]) {
        (Verb::Write | Verb::Append, _) => result.iter().all(is_success).then(|| label.to_string()),
        // The response to `Rx` may be `Rx1`.
        (Verb::Read, [whole]) if whole.starts_with(label) => Some(whole.clone()),
        (Verb::Read, [value]) if is_success(value) => None,
        (_, [value]) => Some(format!("{label} → {value}")),
        _ => None,
    }
}
