//! Reads and writes as textbooks print them in a history: `Wx1`, `R(x)`, `r1[x]` and `read_x`.
//! None of them is a command, so each gets advice, and so does a whole line of a history.

use crate::scenario::grammar::is_statement;
use crate::scenario::parse::first_word;
use crate::scenario::pasted::plain;
use crate::scenario::word::is_like_a_node;

/// The names of operations, each with whether it reads. A name comes before its own prefixes.
const VERBS: [(&str, bool); 9] = [
    ("read", true),
    ("get", true),
    ("write", false),
    ("put", false),
    ("set", false),
    ("rd", true),
    ("wr", false),
    ("r", true),
    ("w", false),
];

/// The mark of a request in a history that Jepsen has recorded.
pub(crate) const JEPSEN: &str = ":invoke";

/// The words that announce an invocation whose response has a line of its own.
pub(crate) const INVOCATIONS: [&str; 9] =
    ["inv", "invoke", "invokes", "invoked", "invocation", "call", "calls", "starts", "begins"];

/// True for a line that only a history can have: its heading, a row of bars, a client's call or an invocation.
pub(crate) fn is_line(line: &str) -> bool {
    let word = first_word(line).0;
    if word.trim_end_matches(':') == "history" {
        return true;
    }

    let line = plain(line.split('#').next().unwrap_or_default());
    let starts_with_call = |text: &str| {
        let word = text.split([' ', '\t', '-', '|']).find(|it| !it.is_empty()).unwrap_or_default();
        let lowercase = word.to_ascii_lowercase();
        operation(word).is_some()
            || VERBS.iter().any(|it| lowercase == it.0)
            || ["append(", "cas("].iter().any(|it| lowercase.starts_with(it))
    };
    let has_calls = match (line.split_once('|'), line.split_once(':')) {
        (Some((client, bars)), _) => {
            let client = client.trim();
            let is_name = match client.strip_suffix(':') {
                Some(name) => !name.contains(|it: char| it.is_ascii_punctuation()),
                None => client.is_empty() || is_like_a_node(client),
            };
            let has_label = bars.starts_with('-') && bars.contains(char::is_alphabetic);
            is_name && (has_label || starts_with_call(bars))
        }
        (None, Some((client, call))) => {
            client.trim().chars().all(char::is_alphanumeric)
                && starts_with_call(call.trim_start().trim_start_matches('['))
        }
        (None, None) => line.trim().split_once([' ', '\t', ',']).is_some_and(|(client, call)| {
            is_like_a_node(&client.to_lowercase()) && starts_with_call(call.trim_start())
        }),
    };

    let lowercase = line.to_lowercase();
    let mut words = lowercase.split([' ', '\t', ':', ',']).filter(|it| !it.is_empty());
    let is_announced =
        |word: &str| INVOCATIONS.contains(&word.split('(').next().unwrap_or_default());
    let is_invocation = words.by_ref().take(3).any(is_announced)
        && (words.any(starts_with_call) || lowercase.contains("))"))
        || [".read(", ".write("].iter().any(|method| lowercase.contains(method));

    (has_calls || is_invocation || line.contains(JEPSEN)) && !is_statement(&word)
}

/// What to write instead of a text, if it is an operation of a history.
pub(super) fn advice(text: &str) -> Option<String> {
    let after_client = || operation(text.split_once(':').filter(|it| is_like_a_node(it.0))?.1);
    let command = operation(text).or_else(after_client)?;
    Some(match command.starts_with("get ") {
        true => format!(
            "only `get` reads a key: write {command}, and check the result with `expect c1.heard = VALUE`. To check a printed history, type only its bars, such as `c1: |--Rx1--|`, with no cluster"
        ),
        false => format!("only an assignment writes a key: write {command}"),
    })
}

/// The command that an operation stands for.
fn operation(text: &str) -> Option<String> {
    let lowercase = text.to_ascii_lowercase();
    if matches!(&*lowercase, "read" | "get") {
        return Some("get KEY".to_string());
    }

    let command =
        VERBS.into_iter().filter(|it| lowercase.starts_with(it.0)).find_map(|(verb, reads)| {
            let (verb, rest) = text.split_at(verb.len());
            // A number after the verb names the client.
            let (key, value) = operands(verb, rest.trim_start_matches(char::is_numeric))?;
            let value = if value.is_empty() { "VALUE" } else { value };
            Some(if reads { format!("get {key}") } else { format!("{key}={value}") })
        });
    let asked = text.strip_suffix('?').map(|key| key.trim_end_matches('='));
    command.or_else(|| asked.filter(|key| key.len() == 1).map(|key| format!("get {key}")))
}

/// The key and the value after a verb, unless the whole is more likely an ordinary word or key.
fn operands<'t>(verb: &str, text: &'t str) -> Option<(&'t str, &'t str)> {
    let is_sign = |letter: char| !letter.is_alphanumeric();
    if text.starts_with(['(', '[']) {
        let mut words = text.split(is_sign).filter(|word| !word.is_empty());
        let key = words.next().filter(|key| key.starts_with(char::is_alphabetic))?;
        return Some((key, words.next().unwrap_or_default()));
    }

    let separated = text.strip_prefix(['_', ':', '.', '-']);
    let (key, rest) = separated.unwrap_or(text).split_at_checked(1)?;
    let value = rest.trim_start_matches(is_sign);
    let is_value = value.chars().all(char::is_numeric) || matches!(value, "nil" | "null" | "none");

    let is_usual_key = matches!(key, "x" | "y" | "z" | "X" | "Y" | "Z");
    let is_operation = match verb {
        "R" | "W" => is_usual_key || !(value.is_empty() || rest.starts_with('=')),
        // The key of `rx=1` is rx.
        _ if rest.starts_with('=') => separated.is_some() && is_usual_key && verb.len() > 1,
        "r" | "w" => is_usual_key,
        // The word `ready` does not read y.
        _ => is_usual_key && (separated.is_some() || !text.eq_ignore_ascii_case("y")),
    };
    (is_operation && is_value && key.starts_with(char::is_alphabetic)).then_some((key, value))
}
