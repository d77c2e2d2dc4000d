//! Reads the usage lines of the reference, such as `delay A->B KIND by 20ms`, to find out what can come next in a statement.

use super::Help;
use crate::scenario::grammar::forms::{GROUPS, ROWS, Row};
use crate::scenario::parse::first_word;

/// One word of a usage line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Slot {
    Keyword(&'static str),
    Node,
    Link,
    /// A placeholder such as `CONDITION`, or an example value such as `20ms`.
    Other(&'static str),
}

impl Slot {
    fn of(word: &'static str) -> Slot {
        match word {
            "A" | "B" | "C" | "D" | "E" | "P1" | "NODE" | "STORE" => Slot::Node,
            "A-B" | "A->B" | "C->D" | "STORE->STORE" => Slot::Link,
            _ if word.chars().all(|it| it.is_ascii_lowercase() || "|-".contains(it)) => {
                Slot::Keyword(word)
            }
            _ => Slot::Other(word),
        }
    }

    fn accepts(self, word: &str) -> bool {
        match self {
            Slot::Keyword(keyword) => keyword == word,
            Slot::Node => word.starts_with(char::is_alphabetic),
            Slot::Link => word.contains('-'),
            Slot::Other(example) => {
                let is_number = |text: &str| text.starts_with(|it: char| it.is_ascii_digit());
                !is_number(example) || is_number(word)
            }
        }
    }

    fn is_keyword(self) -> bool {
        matches!(self, Slot::Keyword(_))
    }

    /// True if a statement can go on to a later keyword without this word.
    fn is_optional(self) -> bool {
        self.is_keyword() || self == Slot::Other("KIND")
    }
}

/// Every statement, with the title of its group in the reference.
pub(super) fn rows() -> impl Iterator<Item = (&'static str, &'static Row)> {
    GROUPS.into_iter().zip(ROWS).flat_map(|(group, rows)| rows.iter().map(move |row| (group, row)))
}

/// The forms of a statement, each without its first word.
pub(super) fn forms(row: &Row) -> impl Iterator<Item = Vec<Slot>> {
    let forms = row.form.usage.split(", ").flat_map(|form| form.split(" or "));
    forms.map(|form| form.split(' ').skip(1).map(Slot::of).collect())
}

/// The slots that can follow these words, or `None` if the words do not fit the form.
pub(super) fn next(form: &[Slot], words: &[&str]) -> Option<Vec<Slot>> {
    let mut at = 0;
    for word in words {
        let reachable = reachable(form, at);
        let fitting = reachable.iter().filter(|index| form[**index].accepts(word));
        // A keyword ends a slot that would accept any word.
        at = 1 + fitting.min_by_key(|index| !form[**index].is_keyword())?;
    }
    Some(reachable(form, at).into_iter().map(|index| form[index]).collect())
}

/// The indexes of the slots that can take the next word once `at` slots are filled.
fn reachable(form: &[Slot], at: usize) -> Vec<usize> {
    let repeats = match form[..at] {
        [.., Slot::Node, Slot::Node] | [.., Slot::Link, Slot::Link] => true,
        [.., Slot::Other(name)] => {
            matches!(name, "CONDITION" | "COMMAND" | "PART") || name.contains('=')
        }
        _ => false,
    };
    let mut indexes: Vec<usize> = (at..form.len()).take(1).collect();
    indexes.extend(repeats.then(|| at - 1));
    if at > 0 && form.get(at).is_some_and(|slot| slot.is_optional()) {
        indexes.extend((at + 1..form.len()).filter(|index| form[*index].is_keyword()));
    }
    indexes
}

/// The reference's entry for the statement on a line.
pub(super) fn help(line: &str) -> Option<Help> {
    let (verb, rest) = first_word(line);
    let words: Vec<&str> = rest.split_whitespace().collect();
    // Two statements begin with `transfer`, so the first row that fits the line is preferred.
    let named = rows().map(|(_, row)| row).filter(|row| row.form.word() == verb);
    let row = named.min_by_key(|row| !forms(row).any(|form| next(&form, &words).is_some()))?;
    Some(Help { usage: row.form.usage, text: row.says })
}

pub(super) fn first_sentence(text: &'static str) -> &'static str {
    text.find(". ").map_or(text, |end| &text[..=end])
}
