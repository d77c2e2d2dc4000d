//! ZooKeeper's calls as its paper writes them (§2.2): `getData(/a, true)`, `setData /a v 3` and `create(/a, "", EPHEMERAL)`.

use super::{keyword, lists, word_at};
use crate::scenario::token::{Token, TokenKind};

/// The paper's names, each with our command.
const CALLS: [(&str, &str); 7] = [
    ("create", "create"),
    ("delete", "delete"),
    ("exists", "exists"),
    ("getdata", "get"),
    ("setdata", "set"),
    ("getchildren", "children"),
    ("sync", "sync"),
];

/// The words of a request in our spelling. Any other request stays as it is.
pub(super) fn standardize(words: Vec<Token>) -> Vec<Token> {
    let name = words.first().map(keyword).unwrap_or_default();
    let Some((_, verb)) = CALLS.into_iter().find(|it| it.0 == name) else { return words };

    let close = words.iter().position(|it| it.is(")"));
    let routing = words
        .iter()
        .skip(2)
        .position(|it| it.is("as") || it.is("to"))
        .map_or(words.len(), |at| at + 2);
    let (arguments, rest) = match close {
        Some(close) if words[1].is("(") => (&words[2..close], &words[close + 1..]),
        None if name != verb && words.len() > 1 => (&words[1..routing], &words[routing..]),
        _ => return words,
    };

    let arguments =
        lists::pairs(arguments.to_vec()).into_iter().flat_map(|it| lists::split(it, &[',', '|']));
    let mut command = vec![word_at(verb, &words[0])];
    for (at, argument) in arguments.filter(|it| !it.is(",") && !it.is("|")).enumerate() {
        match standard(verb, at, &argument) {
            Some(text) => command.extend(text.split_whitespace().map(|it| word_at(it, &argument))),
            None => command.push(argument),
        }
    }
    [command, rest.to_vec()].concat()
}

/// The words for the argument at a position, unless it stays as it is.
fn standard(verb: &str, at: usize, argument: &Token) -> Option<String> {
    let text = keyword(argument);
    let is_empty = argument.kind == TokenKind::Quoted && argument.word.text.is_empty();
    let flag = text.trim_start_matches("createmode.").trim_end_matches("=true");

    Some(match (verb, at) {
        (_, 0) | ("set", 1) => return None,
        ("set" | "delete", _) => match text.trim_start_matches("version=").parse::<i64>().ok()? {
            -1 => String::new(),
            version => format!("version={version}"),
        },
        ("create", _) if is_empty || flag == "null" || flag.ends_with("=false") => String::new(),
        ("create", _) => {
            let meaning = |part| match part {
                "regular" | "persistent" => Some(""),
                "ephemeral" => Some("ephemeral "),
                "sequential" | "sequence" => Some("sequential "),
                _ => None,
            };
            flag.split('_').map(meaning).collect::<Option<String>>()?
        }
        _ if matches!(flag, "true" | "watch") => "watch".to_string(),
        _ if matches!(flag, "false" | "watch=false") => String::new(),
        _ => return None,
    })
}
