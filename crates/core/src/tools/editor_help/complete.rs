//! Completes the word at the cursor from the usage line of its statement.

use super::highlight::is_prose;
use super::usage::{self, Slot, first_sentence};
use super::values::Values;
use super::words::Words;
use super::{Completion, Completions, condition};
use crate::catalog::{self, SERVICES, entries, find_protocol};
use crate::scenario::grammar::forms::Row;
use crate::scenario::parse::first_word;
use crate::scenario::phrase::MULTI_RAFT;
use crate::scenario::picture_parts::PicturePart;
use crate::scenario::statement::{LEADER, MACHINE, MAP};
use crate::scenario::subject::COUNTS;
use crate::scenario::token;
use crate::tools::experiment::{Measure, Parameter};
use quorarium_engine::protocol::options::OptionKind;
use quorarium_engine::translation::lookup;

/// Completions, and the part of the word at the cursor that they replace.
pub(super) type Offer<'a> = (&'a str, Vec<Completion>);

pub(super) fn at(text: &str, before: &str, values: &Values) -> Completions {
    let is_in_comment = token::split(before).is_ok_and(|(_, comment)| comment.is_some());
    if is_in_comment {
        return Completions::default();
    }
    let word = before.rsplit(char::is_whitespace).next().unwrap_or_default();
    let mut found = Completions::default();
    for (typed, options) in offers(&Words::of(text, values), before, word) {
        let from = before.len() - typed.len();
        // All options replace the same part of the line, and the first offer that matches decides which.
        if found.options.is_empty() || found.from == from {
            found.from = from;
            for option in options.into_iter().filter(|option| matches(&option.label, typed)) {
                let is_new = found.options.iter().all(|known| known.label != option.label);
                found.options.extend(is_new.then_some(option));
            }
        }
    }
    // A finished word needs no list.
    found.options.sort_by_key(|option| option.label != before[found.from..]);
    if matches!(&found.options[..], [only] if only.label == before[found.from..]) {
        found.options.clear();
    }
    found
}

/// True if the label begins with what was typed. Rules and options also match from their later words.
fn matches(label: &str, typed: &str) -> bool {
    let (label, typed) = (label.to_ascii_lowercase(), typed.to_ascii_lowercase());
    let later = label.match_indices(['.', '-']).map(|(at, _)| at + 1).filter(|_| typed.len() > 1);
    [0].into_iter().chain(later).any(|at| label[at..].starts_with(&typed))
}

fn offers<'a>(words: &Words, before: &'a str, word: &'a str) -> Vec<Offer<'a>> {
    let done: Vec<&str> = before[..before.len() - word.len()].split_whitespace().collect();
    let rows = || usage::rows().filter(|(group, _)| words.allows(group)).map(|(_, row)| row);
    let (verb, arguments) = match &done[..] {
        [] | ["in", _] => {
            let statement =
                |row: &Row| Completion::new(row.form.word(), "", first_sentence(row.says));
            return vec![(word, rows().map(statement).collect())];
        }
        ["in", _, verb, arguments @ ..] | [verb, arguments @ ..] => (first_word(verb).0, arguments),
    };
    if is_prose(&verb) {
        return Vec::new();
    }
    let forms = rows().filter(|row| row.form.word() == verb).flat_map(usage::forms);
    let slots = forms.filter_map(|form| usage::next(&form, arguments)).flatten();
    let offer = |slot| match slot {
        Slot::Other("CONDITION") => condition::offer(words, before),
        // A `cluster` line names new nodes.
        Slot::Node if verb == "cluster" => (word, Vec::new()),
        Slot::Keyword(_) if condition::is_unfinished(&done) => (word, Vec::new()),
        _ => offer(words, slot, arguments, word),
    };
    slots.map(offer).collect()
}

fn offer<'a>(words: &Words, slot: Slot, arguments: &[&str], word: &'a str) -> Offer<'a> {
    let last = arguments.last().copied().unwrap_or_default();
    let options = match slot {
        Slot::Keyword(keyword) => vec![Completion::word(keyword)],
        Slot::Node => {
            let leader = Completion::new(LEADER, words.values.get(LEADER), "");
            [words.nodes(), vec![leader]].concat()
        }
        Slot::Link => return (word.rsplit(['-', '>']).next().unwrap_or(word), words.nodes()),
        Slot::Other("OPTION=VALUE") => match word.split_once('=') {
            Some((option, value)) => return (value, option_values(words, option)),
            None => assigned(options(words)),
        },
        Slot::Other("VARIABLE=VALUE" | "LIST=[VALUE" | "VALUE]") => {
            assigned(words.variables(arguments.first().unwrap_or(&"")))
        }
        Slot::Other("ROLE=2" | "ROLE=5") => {
            let protocol = arguments
                .first()
                .and_then(|name| find_protocol(catalog::words::protocol(name))?.protocol());
            let roles = protocol.into_iter().flat_map(|it| it.profile().member_roles);
            assigned(roles.map(|role| Completion::word(role.plural)).collect())
        }
        Slot::Other("PROTOCOL") => {
            let protocols = entries().map(|entry| Completion::new(entry.name, entry.title, ""));
            protocols.chain([Completion::new(MULTI_RAFT, "Multi-Raft", "")]).collect()
        }
        Slot::Other("OPTION") => [options(words), vec![Completion::new(MACHINE, MAP, "")]].concat(),
        Slot::Other("VALUE") => option_values(words, last),
        Slot::Other("PARAMETER") => {
            let own = Parameter::OWN.iter().map(|it| Completion::word(&it.to_string()));
            own.chain(options(words)).collect()
        }
        Slot::Other("QUANTITY") => {
            Measure::ALL.iter().map(|it| Completion::word(it.word())).collect()
        }
        Slot::Other("RULE-ID") => words.rules(|rule| rule.can_be_off()),
        Slot::Other("COUNT") => COUNTS.map(Completion::word).to_vec(),
        Slot::Other("PART") => PicturePart::words().map(Completion::word).collect(),
        Slot::Other("NODE=NAME") => assigned(words.nodes()),
        Slot::Other("KIND") => words.messages(),
        Slot::Other("TIMER") => {
            let timers =
                words.protocols().flat_map(|it| (0..it.timer_count()).map(|at| it.timer(at)));
            timers.map(|timer| Completion::word(timer.name)).collect()
        }
        Slot::Other(_) => Vec::new(),
    };
    (word, options)
}

/// The same names as the left sides of assignments.
fn assigned(mut names: Vec<Completion>) -> Vec<Completion> {
    names.iter_mut().for_each(|name| name.label.push('='));
    names
}

fn options(words: &Words) -> Vec<Completion> {
    let options = words.options().into_iter();
    options
        .map(|(it, default)| {
            Completion::new(it.name, default, first_sentence(lookup(it.description)))
        })
        .collect()
}

/// The words that an option takes. For a number or a duration, the default value serves as an example.
fn option_values(words: &Words, name: &str) -> Vec<Completion> {
    if name == MACHINE {
        return [MAP]
            .into_iter()
            .chain(SERVICES.iter().map(|it| it.name))
            .map(Completion::word)
            .collect();
    }
    let Some((option, default)) = words.options().into_iter().find(|(it, _)| it.name == name)
    else {
        return Vec::new();
    };
    let values = match option.kind {
        OptionKind::Switch => vec!["on", "off"],
        OptionKind::Word(values) => values.to_vec(),
        OptionKind::LengthOrOff { .. } => vec![default, "off"],
        _ => vec![default],
    };
    let help = first_sentence(lookup(option.description));
    let value =
        |value: &str| Completion::new(value, if value == default { "default" } else { "" }, help);
    values.into_iter().filter(|value| !value.is_empty()).map(value).collect()
}
