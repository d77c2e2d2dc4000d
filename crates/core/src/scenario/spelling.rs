//! Other ways to spell a statement. The words of a line are rewritten to their standard spelling before the grammar reads
//! them, so the grammar and the printer know only that spelling.
//!
//! Only syntax is rewritten. Keys, values, node names and text in quotes stay as they were typed, so each kind of statement
//! has its own rules. A spelling with two possible meanings is an error that names the cause.

pub(crate) mod command;
pub(super) mod condition;
pub(crate) mod given;
pub(crate) mod history;
mod links;
mod lists;
mod paper_calls;
pub(crate) mod quantity;
mod quorums;

use super::diagnostic::Diagnostic;
use super::recovery::FORCE_NEW_CLUSTER;
use super::token::{Token, TokenKind, is_one_word};
use super::word::declared::is_message;
use crate::text::is_invisible;
use links::arrows;

/// Other names for statements, with their standard names.
const SYNONYMS: [(&str, &str); 9] = [
    ("kill", "crash"),
    ("fail", "crash"),
    ("reboot", "restart"),
    ("revive", "restart"),
    ("assert", "expect"),
    ("start", "restart"),
    ("recover", "restart"),
    ("wait", "run"),
    ("sleep", "run"),
];

/// The statements that accept several nodes, and then apply to each node in turn.
const REPEATABLE: [&str; 6] = ["crash", "restart", "pause", "resume", "wipe", "byzantine"];

/// The statements that accept several links or message numbers, and then apply to each in turn.
const ON_MESSAGES: [&str; 7] =
    ["deliver", "drop", "duplicate", "delay", "hold", "release", "change"];

/// The words of each statement that a line stands for, in their standard spelling.
pub(super) fn standardize(mut words: Vec<Token>) -> Result<Vec<Vec<Token>>, Diagnostic> {
    let mut prefix = Vec::new();
    while words.len() > 2 && keyword(&words[0]) == "in" {
        prefix.extend(words.drain(..2).map(|word| respelled(word, lowercase)));
    }
    given::add_verb(&mut words);
    if let Some(statements) = quorums::statements(&words) {
        let standardized =
            statements.into_iter().map(|it| standardize([&prefix[..], &it].concat()));
        return Ok(standardized.collect::<Result<Vec<_>, _>>()?.concat());
    }
    let Some(verb) = words.first().map(keyword).filter(|verb| !verb.is_empty()) else {
        return Ok(vec![[prefix, words].concat()]);
    };
    let verb = SYNONYMS.iter().find(|(other, _)| *other == verb).map_or(&*verb, |(_, verb)| verb);
    // An unknown statement is reported as it was typed.
    let is_known = super::grammar::is_statement(verb);
    let first = words.remove(0);
    prefix.push(if is_known { respelled(first, |_| verb.to_string()) } else { first });
    if ON_MESSAGES.contains(&verb) {
        links::add_any_link(&mut words);
    }
    let words = arguments(verb, words)?;
    if verb == "given" {
        let (nodes, values) = lists::owners(given::standardize(words)?);
        return Ok(match &nodes[..] {
            [] => vec![[prefix, values].concat()],
            _ => nodes
                .iter()
                .map(|it| [&prefix[..], std::slice::from_ref(it), &values].concat())
                .collect(),
        });
    }
    let (selectors, rest) = words.split_at(selector_count(&words));
    if ON_MESSAGES.contains(&verb) && selectors.len() > 1 {
        let statement = |selector| [&prefix[..], std::slice::from_ref(selector), rest].concat();
        return Ok(selectors.iter().map(statement).collect());
    }
    let is_forced = words.iter().any(|word| word.word.text.ends_with(FORCE_NEW_CLUSTER));
    if !REPEATABLE.contains(&verb) || words.is_empty() || is_forced {
        return Ok(vec![[prefix, words].concat()]);
    }
    if let Some(all) = words.iter().find(|word| word.is("all")) {
        return Err(all.word.error(format!("list the nodes by name, as in `{verb} A B C`")));
    }
    Ok(words.into_iter().map(|node| [&prefix[..], &[node]].concat()).collect())
}

/// The number of links and message numbers that some words begin with.
fn selector_count(words: &[Token]) -> usize {
    let is_selector =
        |word: &&Token| word.word.text.contains(['-', '#']) && !word.word.text.contains('=');
    let count = words.iter().take_while(is_selector).count();

    // A message type such as PRE-PREPARE looks like one more link, unless another type follows it.
    let is_type = |word: &Token| !word.is("all") && !word.is("by") && !word.word.text.contains('=');
    match &words[..count] {
        [_, .., last] if is_message(&last.word.text) && !words.get(count).is_some_and(is_type) => {
            count - 1
        }
        _ => count,
    }
}

/// The words after a statement's verb.
fn arguments(verb: &str, words: Vec<Token>) -> Result<Vec<Token>, Diagnostic> {
    let second = words.first().map(keyword).unwrap_or_default();
    let mut words = match verb {
        "request" | "watch" => return command::standardize(paper_calls::standardize(words)),
        "expect" | "always" | "never" => return condition::standardize(words),
        "run" if second == "until" => {
            let until = respelled(words[0].clone(), lowercase);
            return Ok([vec![until], condition::standardize(words[1..].to_vec())?].concat());
        }
        "given" | "corrupt" | "tell" => return Ok(lists::values(lists::pairs(words))),
        "change" => {
            let mut words = lists::pairs(words);
            let field = words.iter().position(|word| word.word.text.contains('='));
            let field = lists::values(words.split_off(field.unwrap_or(words.len())));
            return Ok([arguments("deliver", words)?, given::changed_field(field)].concat());
        }
        "kubectl" => return Ok(lists::pairs(words)),
        "propose" if words.len() > 2 => {
            return Ok([&words[..2], &lists::pairs(words[2..].to_vec())].concat());
        }
        "propose" | "recipe" | "restore" => return Ok(words),
        "backup" if words.get(1).is_some_and(|word| keyword(word) == "as") => words,
        // The first word of these is a name, or the last word is a key.
        "branch" | "switch" | "split" => words,
        "series" if !words.is_empty() => [&words[..1], &settings(words[1..].to_vec())?].concat(),
        "cluster" | "compare" | "kubernetes" | "vary" => settings(words)?,
        "set" => quantity::standardize(links::numbered(arrows(without_equals(plain(words)))))?,
        "run" => quantity::standardize(arrows(plain(words)))?,
        "delay" => {
            let words = lists::without_trailing_commas(links::spread(plain(words)));
            quantity::standardize(links::numbered(arrows(words)))?
        }
        "cut" | "heal" | "deliver" | "drop" | "duplicate" | "hold" | "release" | "move" => {
            arrows(lists::names(links::spread(plain(words))))
        }
        "curve" => plain(words),
        "partition" => lists::check_groups(&words).map(|()| lists::names(plain(words)))?,
        _ => lists::names(plain(words)),
    };
    lowercase_keywords(verb, &mut words);
    if let ("set", "clock", Some(speed)) = (verb, &*second, words.last_mut()) {
        speed.word.text = quantity::with_decimal_point(&speed.word)?;
    }
    Ok(words)
}

/// Lists of names, values and `NAME=VALUE` pairs, none of which holds a user's data.
fn settings(words: Vec<Token>) -> Result<Vec<Token>, Diagnostic> {
    // Removing a comma can bring together two words that belong together, as in `nodes=,3`, so there is a second pass.
    (0..2).try_fold(plain(words), |words, _| {
        let words = arrows(lists::pairs(lists::without_trailing_commas(words)));
        let words = quantity::standardize(words)?;
        words.iter().try_for_each(|word| quantity::check_grouping(&word.word))?;
        Ok(lists::names(words))
    })
}

/// Reads `OPTION = VALUE` as `OPTION VALUE`.
fn without_equals(words: Vec<Token>) -> Vec<Token> {
    let split = |word: Token| {
        // A cut between two brackets would leave pieces that cannot be read again once printed.
        let text = &word.word.text;
        let is_bracketed = text.find('[').is_some_and(|bracket| text[bracket..].contains('='));
        if is_bracketed { vec![word] } else { lists::split(word, &['=']) }
    };
    let words = words.into_iter().flat_map(split);
    words.filter(|word| !word.is("=")).collect()
}

/// Lowercases the words that are keywords in their position. Node names and message types keep their case.
fn lowercase_keywords(verb: &str, words: &mut [Token]) {
    let last = words.len().saturating_sub(1);
    let has_options = words.last().is_some_and(|word| word.word.text.contains('='));
    let options = words.iter().position(|word| keyword(word) == "with").unwrap_or(words.len());
    for (at, word) in words.iter_mut().enumerate() {
        let lower = keyword(word);
        let is_keyword = match verb {
            "timers" | "network" | "placer" | "measure" | "kubernetes" => true,
            "rule" | "merge" | "move" => at == 0,
            "set" => at == 0 || at == last,
            "cluster" | "compare" => {
                at == 0 || lower.contains('=') || (lower == "with" && has_options)
            }
            "vary" => at == 0 || (lower == "by" && at + 1 == last),
            "series" => at > 0 && lower.contains('=') && !lower.starts_with("leader="),
            "deliver" | "drop" | "duplicate" | "delay" | "hold" | "release" => {
                lower == "all" || lower == "by"
            }
            "add" | "backup" | "timeout" | "elect" | "branch" | "switch" => at == 1,
            // The second of the four words in `to C from A` is a node.
            "split" | "transfer" => at < last && (verb, at, last) != ("transfer", 1, 3),
            _ => false,
        };
        if is_keyword {
            // A quantity already has its standard unit, which may be in capitals.
            let digit = word.word.text.find(|c: char| c.is_ascii_digit());
            let is_quantity = |at: &usize| *at == 0 || word.word.text[..*at].ends_with('=');
            // What follows a role may be the name of a node.
            let is_role = matches!(verb, "cluster" | "compare") && at < options;
            let name = word.word.text.find('=').filter(|_| is_role);
            let end = name.or(digit.filter(is_quantity)).unwrap_or(word.word.text.len());
            *word = respelled(word.clone(), |text| lowercase(&text[..end]) + &text[end..]);
        }
    }
}

/// Replaces typographic signs with ASCII, and removes invisible characters.
fn ascii(text: &str) -> String {
    let mut ascii = String::with_capacity(text.len());
    for letter in text.chars().filter(|letter| !is_invisible(*letter)) {
        match letter {
            '‐'..='―' | '−' | '↔' | '⟷' | '⇄' | '⇆' => ascii.push('-'),
            '→' | '⟶' | '⇒' | '➔' | '➝' => ascii.push_str("->"),
            '←' | '⟵' => ascii.push_str("<-"),
            '…' => ascii.push_str(".."),
            '×' | '·' | '∗' => ascii.push('*'),
            '÷' => ascii.push('/'),
            '＝' => ascii.push('='),
            '％' => ascii.push('%'),
            '，' => ascii.push(','),
            _ => ascii.push(letter),
        }
    }
    ascii
}

fn plain(words: Vec<Token>) -> Vec<Token> {
    words.into_iter().map(|word| respelled(word, ascii)).collect()
}

/// A word as it is compared with the language's keywords.
pub(crate) fn lowercase(text: &str) -> String {
    ascii(text).to_ascii_lowercase()
}

/// The same for a token. Text in quotes is never a keyword.
fn keyword(token: &Token) -> String {
    if token.kind == TokenKind::Bare { lowercase(&token.word.text) } else { String::new() }
}

/// Rewrites a bare word. Brackets and text in quotes stay as they are.
fn respelled(mut token: Token, rewrite: impl Fn(&str) -> String) -> Token {
    if token.kind == TokenKind::Bare {
        token.word.text = rewrite(&token.word.text);
    }
    token
}

/// A bare word that was not typed, which errors report at the place of another.
fn word_at(text: &str, at: &Token) -> Token {
    let mut word = Token { kind: TokenKind::Bare, glued: false, ..at.clone() };
    word.word.text = text.to_string();
    word
}

/// Joins neighboring bare words that belong together.
fn joined(words: Vec<Token>, belong: impl Fn(&str, &str) -> bool) -> Vec<Token> {
    let mut all: Vec<Token> = Vec::new();
    for word in words {
        let is_bare = |token: &Token| token.kind == TokenKind::Bare;
        match all.last_mut() {
            Some(last)
                if is_bare(last) && is_bare(&word) && belong(&last.word.text, &word.word.text) =>
            {
                last.word.text += &word.word.text;
            }
            _ => all.push(word),
        }
    }
    all
}

/// The part of a word between two byte offsets, as a word with its own column.
fn piece(token: &Token, from: usize, to: usize) -> Token {
    let mut piece = token.clone();
    piece.word.column += token.word.text[..from].chars().count() as u32;
    piece.word.text = token.word.text[from..to].to_string();
    piece.glued &= from == 0;
    if piece.word.text.starts_with('#') && !is_one_word(&piece.word.text) {
        // On its own, this piece would be printed as the start of a comment.
        piece.kind = TokenKind::Quoted;
    }
    piece
}

/// True if a value would be rewritten in a `given` line, so that it has to be printed in quotes.
pub(super) fn alters_value(value: &str) -> bool {
    let is_joined = command::starts_with_assignment(value) || command::ends_with_assignment(value);
    // A value stands alone in a list. Elsewhere it forms one word with its variable, which can make a comma look like a separator.
    let is_split = lists::has_separator(value) || lists::has_separator(&format!("name={value}"));
    is_joined || is_split || lists::value(value) != value
}
