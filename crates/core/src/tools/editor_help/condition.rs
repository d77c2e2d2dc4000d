//! Completes the word at the cursor inside a condition.

use super::Completion;
use super::complete::Offer;
use super::highlight::CONNECTIVES;
use super::usage::first_sentence;
use super::words::Words;
use crate::scenario::condition::Operator;
use crate::scenario::evaluate::Quantifier;
use crate::scenario::grammar::conditions::CONDITIONS;
use crate::scenario::statement::LEADER;
use crate::scenario::vocabulary::HEARD;
use quorarium_engine::sim::observer::PROPERTIES;

/// The words after which a condition begins.
const OPENERS: [&str; 4] = ["until", "expect", "always", "never"];

/// The globals that count each type of message.
const COUNTERS: [&str; 2] = ["sent", "delivered"];

fn is_operator(letter: char) -> bool {
    matches!(letter, '=' | '!' | '<' | '>')
}

fn expects_operand(previous: &str) -> bool {
    OPENERS.contains(&previous) || CONNECTIVES.contains(&previous) || previous.ends_with('(')
}

/// True if these words end in the middle of a condition.
pub(super) fn is_unfinished(words: &[&str]) -> bool {
    words.last().is_some_and(|last| {
        expects_operand(last) || last.ends_with(is_operator) || ["cited", "contains"].contains(last)
    })
}

/// `before` is the line up to the cursor.
pub(super) fn offer<'a>(words: &Words, before: &'a str) -> Offer<'a> {
    if let Some((_, typed)) = before.rsplit_once("holds(\"").filter(|(_, it)| !it.contains('"')) {
        let invariants = words.protocols().flat_map(|protocol| protocol.invariants());
        let names = invariants.map(|it| it.name).chain(PROPERTIES.iter().copied());
        return (typed, names.map(|name| Completion::word(&format!("{name}\")"))).collect());
    }
    let word = last_word(before);
    let earlier = before[..before.len() - word.len()].trim_end();
    let previous = earlier.rsplit(char::is_whitespace).next().unwrap_or_default();
    let previous = previous.rsplit('(').next().filter(|it| !it.is_empty()).unwrap_or(previous);
    if previous == "cited" {
        return (word, words.rules(|_| true));
    }
    if let Some((owner, typed)) = word.split_once('.') {
        if words.clients().iter().any(|client| client == owner) {
            return (typed, vec![documented(HEARD, "")]);
        }
        let is_counter = COUNTERS.contains(&owner);
        return (typed, if is_counter { words.messages() } else { words.variables(owner) });
    }
    let left = earlier.strip_suffix("contains").unwrap_or(earlier.trim_end_matches(is_operator));
    let options = if left != earlier {
        let variable = last_word(left.trim_end()).rsplit('.').next().unwrap_or_default();
        words.values_of(variable)
    } else if expects_operand(previous) {
        let is_counting = earlier.rsplit_once("count(").is_some_and(|(_, it)| !it.contains(')'));
        [if is_counting { words.variables("") } else { Vec::new() }, operands(words)].concat()
    } else {
        let operators = Operator::ALL.iter().map(|it| it.word());
        let is_compared = earlier.trim_end_matches(previous).trim_end().ends_with(is_operator)
            || previous.contains(is_operator);
        let joins = operators.filter(|_| !is_compared).chain(["and", "or"]);
        joins.map(|word| documented(word, "")).collect()
    };
    (word, options)
}

fn last_word(text: &str) -> &str {
    let is_boundary = |it: char| it.is_whitespace() || is_operator(it) || "()[]".contains(it);
    text.rsplit(is_boundary).next().unwrap_or_default()
}

/// The words that can begin a comparison.
fn operands(words: &Words) -> Vec<Completion> {
    let global = |name: &str| match COUNTERS.contains(&name) {
        true => documented(&format!("{name}."), ""),
        false => documented(name, words.values.get(name)),
    };
    let mut all = vec![global(LEADER)];
    all.extend(words.nodes().into_iter().map(|it| Completion { label: it.label + ".", ..it }));
    all.extend(words.clients().iter().map(|client| Completion::word(&format!("{client}."))));
    all.extend(Quantifier::ALL.iter().map(|it| documented(&format!("{it}."), "")));
    all.extend(words.globals().iter().map(|name| global(name)));
    all.extend(["not", "count(", "cited", "holds(\""].map(|word| documented(word, "")));
    all
}

/// A word with the reference's explanation of it.
fn documented(label: &str, detail: &str) -> Completion {
    let name = label.trim_end_matches(['.', '(', '"']);
    let names = |usage: &str| usage.split([' ', ',', '.', '(']).any(|word| word == name);
    let says = CONDITIONS.iter().find(|(usage, ..)| names(usage)).map_or("", |(_, says, _)| says);
    // An entry that covers several words explains them in separate sentences.
    let own = says.split_inclusive(". ").find(|it| it.contains(&format!("`{name}`")));
    Completion::new(label, detail, own.map_or(first_sentence(says), str::trim_end))
}
