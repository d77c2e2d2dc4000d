//! Client commands: the ways to write an assignment, and the ones that look like an assignment but are not.

use super::{history, joined, keyword, lowercase, respelled};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::token::{Token, TokenKind, is_one_word};
use crate::scenario::word::Word;
use crate::text::is_invisible;

/// The signs of an assignment.
const SIGNS: [&str; 6] = [":=", "=", "←", "<-", "≔", "＝"];

pub(super) fn starts_with_assignment(text: &str) -> bool {
    SIGNS.iter().any(|sign| text.starts_with(sign))
}

/// True if a word starts with a sign such as `=` or `+=`, and so is joined to the word before it.
pub(in crate::scenario) fn follows_a_key(text: &str) -> bool {
    starts_with_assignment(text.trim_start_matches(['+', '-', '*', '/']))
}

/// True if a word has a key and a sign, but no value yet.
pub(super) fn ends_with_assignment(text: &str) -> bool {
    first_sign(text).is_some_and(|(_, value)| value.is_empty())
}

/// The text before and after the first assignment sign.
fn first_sign(text: &str) -> Option<(&str, &str)> {
    text.char_indices().find_map(|(at, _)| {
        let value = SIGNS.iter().find_map(|sign| text[at..].strip_prefix(sign))?;
        Some((&text[..at], value))
    })
}

/// `key=value`, if the text is an assignment with another sign. An `=` wins over a `<-` before it, because `a<-b=1` has a
/// key and a value either way.
pub(crate) fn assignment(text: &str) -> Option<String> {
    let (key, value) = match text.split_once('=') {
        Some((key, value)) => (key.strip_suffix(':')?, value),
        None => first_sign(text)?,
    };
    let key = key.trim_end_matches(|c| c == ':' || is_invisible(c));
    (!key.is_empty()).then(|| format!("{key}={value}"))
}

/// True if a command of one word stands for another command, unless it is in quotes.
pub(in crate::scenario) fn is_respelled(command: &str) -> bool {
    !is_one_word(command) || assignment(command).is_some()
}

/// Why a command has more than one possible meaning. In quotes, such a command is taken literally.
pub(crate) fn ambiguity(command: &str) -> Option<String> {
    history::advice(command).or_else(|| misleading_sign(command))
}

/// Why a sign in a command does not do what it seems to.
fn misleading_sign(command: &str) -> Option<String> {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let is_name = |text: &str| !text.is_empty() && text.chars().all(char::is_alphanumeric);
    let (key, value) = command.split_once('=').unwrap_or((command, ""));
    let operand = match value {
        "" => key.strip_suffix("++").or_else(|| key.strip_suffix("--")),
        _ => key.strip_suffix(['+', '-', '*', '/', '−', '×']),
    };
    let compared = key.strip_suffix(['!', '<', '>']).filter(|_| !value.is_empty());
    Some(if let Some(key) = operand.filter(|key| is_name(key)) {
        format!("the key-value store cannot do arithmetic: write the new value, as in {key}=2")
    } else if let Some(key) = compared.filter(|key| is_name(key)) {
        format!("a command cannot compare values: write {key}=VALUE or get {key}")
    } else if let Some((key, number)) = command.split_once(':').filter(|(key, number)| {
        key.starts_with(char::is_alphabetic) && is_name(key) && is_number(number)
    }) {
        format!("a colon does not assign a value: write {key}={number}")
    } else if value
        .split_once('#')
        .is_some_and(|(number, rest)| is_number(number) && rest.starts_with(char::is_alphabetic))
    {
        "the # would be part of the value: put a space before it to start a comment".to_string()
    } else if let Some((key, value)) = ["→", "->", "=="]
        .iter()
        .find_map(|sign| command.split_once(sign))
        .filter(|(key, value)| is_name(key) && is_number(value))
    {
        format!("this sign does not assign a value: write {key}={value}")
    } else if command.len() > 2 && command.starts_with('\'') && command.ends_with('\'') {
        "single quotes would be part of the command: remove them".to_string()
    } else if value.strip_suffix(',').is_some_and(is_number) {
        "the comma would be part of the value: remove it".to_string()
    } else if command.matches(['=', '←']).count() > usize::from(!command.starts_with("get ")) {
        "the extra sign would be part of the key or the value: write one command on each line"
            .to_string()
    } else if first_sign(command).is_some_and(|(key, value)| key.is_empty() || value.is_empty()) {
        "an assignment needs both a key and a value".to_string()
    } else {
        return None;
    })
}

/// What is said about an ambiguous command.
pub(in crate::scenario) fn ambiguous(command: &Word, why: &str) -> Diagnostic {
    command.error(format!(
        "\"{command}\" is ambiguous, because {why}. If you mean it literally, put it in quotes"
    ))
}

/// The words of a command, followed by its `as` and `to`.
pub(super) fn standardize(mut words: Vec<Token>) -> Result<Vec<Token>, Diagnostic> {
    let is_literal = words.first().is_some_and(|first| first.kind == TokenKind::Quoted);
    if is_literal {
        let Token { word: Word { text, column }, .. } = words.remove(0);
        let bare = |text: &str| Token {
            word: Word { text: text.to_string(), column },
            kind: TokenKind::Bare,
            glued: false,
        };
        words.splice(..0, text.split_whitespace().map(bare));
    }
    let is_keyword = |word: &Token| matches!(&*keyword(word), "as" | "to");
    // Up to two pairs at the end name the client and the node. A service's command may have such words as its values.
    let mut end = words.len();
    while end > 2 && words.len() - end < 4 && is_keyword(&words[end - 2]) {
        end -= 2;
    }
    check_parentheses(&words[..end])?;
    let Some(mut command) = of_key_value_store(words[..end].to_vec()) else { return Ok(words) };
    match &command[..] {
        [_] if is_literal && end == 1 => command = words[..end].to_vec(),
        // An ambiguous command of one word has to parse, because old links have such commands.
        [only]
            if !is_literal
                && end > 1
                && let Some(why) = misleading_sign(&only.word.text) =>
        {
            return Err(ambiguous(&only.word, &why));
        }
        _ => {}
    }
    for pair in words[end..].chunks(2) {
        command.extend([respelled(pair[0].clone(), lowercase), pair[1].clone()]);
    }
    Ok(command)
}

/// Rejects `R(x)` and `write(x, 1)` with advice. No command has parentheses.
fn check_parentheses(words: &[Token]) -> Result<(), Diagnostic> {
    if !words.iter().any(|word| word.kind == TokenKind::Bracket) {
        return Ok(());
    }

    let text: String = words.iter().map(|it| &*it.word.text).collect();
    match history::advice(&text) {
        Some(why) => {
            Err(words[0].word.error(format!("\"{text}\" is not a command, because {why}")))
        }
        None => Ok(()),
    }
}

/// The standard words of an assignment, a `get`, or a single word that is no service's verb. `None` for any other command.
fn of_key_value_store(words: Vec<Token>) -> Option<Vec<Token>> {
    if let [get, key] = &words[..]
        && keyword(get) == "get"
    {
        return Some(vec![respelled(get.clone(), lowercase), key.clone()]);
    }
    // Spaces around `+=` and `==` are removed too, so that the error names the cause.
    let is_plain = words.len() == 1;
    let words = joined(words, |left, right| {
        let lacks_value = first_sign(left).is_some_and(|(_, value)| matches!(value, "" | "="));
        (follows_a_key(right) && first_sign(left).is_none()) || lacks_value
    });
    let [only] = &words[..] else { return None };
    let is_verb = is_plain && only.word.text.chars().all(char::is_alphabetic);
    (!is_verb).then(|| {
        vec![respelled(only.clone(), |text| assignment(text).unwrap_or_else(|| text.to_string()))]
    })
}
