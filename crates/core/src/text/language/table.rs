//! Pattern matching on finished English sentences. The page does not use it: it converts the language files of earlier releases.
//!
//! In a row such as `"{me} keeps {command}." = "{me} behält {command}."`, a placeholder matches a phrase that has its own row, a
//! name, a number or a command. It matches nothing else, so that no sentence is half English.

use quorarium_engine::protocol::headline::capitalised;
use std::collections::BTreeMap;

/// The most levels of phrases inside phrases; a list has one for each element.
const DEPTH_MAX: usize = 10;

/// The longest text that is matched against rows with placeholders.
const TEXT_MAX: usize = 400;

/// The most attempts to fill a placeholder in one text, because a text can be split in very many ways.
const ATTEMPTS: usize = 1_000;

/// The rows of a language file, ready for matching.
#[derive(Default)]
pub struct Table {
    plain: BTreeMap<String, String>,
    /// The rows with placeholders, those with the most characters outside them first.
    patterns: Vec<Pattern>,
}

struct Pattern {
    /// The words before the first placeholder.
    head: String,
    /// Each placeholder, and the words after it.
    places: Vec<(String, String)>,
    translation: String,
    /// The number of words outside its placeholders.
    words: usize,
    /// The [`letter_pairs`] of the text outside its placeholders.
    pairs: u128,
}

/// Some sentences of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    /// The words, with the spaces around them.
    pub text: String,
    /// No row fits.
    pub is_english: bool,
}

/// The words before the first placeholder, and each placeholder with the words after it.
pub(super) fn parts(text: &str) -> (&str, Vec<(&str, &str)>) {
    let mut parts = text.split('{');
    let head = parts.next().unwrap_or_default();
    (head, parts.map(|part| part.split_once('}').unwrap_or((part, ""))).collect())
}

/// A Bloom filter of the pairs of adjacent bytes in a text. A pattern can fit only a text that has all of its pairs, which rules
/// out nearly every pattern without a search. Searching for each pattern in each phrase would take seconds for a whole file.
fn letter_pairs(text: &str) -> u128 {
    let bit = |[a, b]: &[u8; 2]| 1 << ((u32::from(*a) * 31 + u32::from(*b)) % u128::BITS);
    text.as_bytes().array_windows().map(bit).fold(0, |all, bit: u128| all | bit)
}

impl Table {
    /// A table of English texts and their translations.
    pub fn new(rows: Vec<(String, String)>) -> Table {
        let mut table = Table::default();
        for (english, translation) in rows {
            let (head, places) = parts(&english);
            if places.is_empty() {
                table.plain.insert(english, translation);
                continue;
            }
            let own = places.iter().map(|(_, after)| *after).chain([head]);
            let pairs = own.clone().fold(0, |all, text| all | letter_pairs(text));
            let words = own
                .flat_map(str::split_whitespace)
                .filter(|it| it.contains(char::is_alphabetic))
                .count();
            let places =
                places.iter().map(|(name, after)| (name.to_string(), after.to_string())).collect();
            let pattern = Pattern { head: head.to_string(), places, translation, words, pairs };
            let at = table.patterns.partition_point(|known| known.letters() >= pattern.letters());
            table.patterns.insert(at, pattern);
        }
        table
    }

    /// A text in pieces: as many sentences at a time as one row fits, and single ones that none fits.
    pub fn translate(&self, text: &str) -> Vec<Piece> {
        let (mut pieces, mut rest): (Vec<Piece>, _) = (Vec::new(), text);
        while !rest.is_empty() {
            let ends = rest
                .match_indices(' ')
                .map(|(at, _)| at)
                .filter(|at| rest[..*at].ends_with(['.', '?']));
            let ends: Vec<usize> = ends.take(4).chain([rest.len()]).collect();
            let found = ends.iter().rev().find_map(|end| Some((*end, self.whole(&rest[..*end])?)));
            let is_english = found.is_none() && rest[..ends[0]].split(' ').any(is_word);
            let (end, text) = found.unwrap_or_else(|| (ends[0], rest[..ends[0]].to_string()));
            match pieces.last_mut() {
                Some(last) if last.is_english == is_english => last.text += &text,
                _ => pieces.push(Piece { text, is_english }),
            }
            rest = &rest[end..];
        }
        pieces
    }

    /// The translation of a text that one row fits, with the spaces around it.
    pub fn whole(&self, text: &str) -> Option<String> {
        let words = text.trim();
        let found = self.phrase(words, 0, &mut { ATTEMPTS })?;
        Some(text.replacen(words, &found, 1))
    }

    fn phrase(&self, text: &str, depth: usize, attempts: &mut usize) -> Option<String> {
        if let Some(found) = self.plain.get(text) {
            return Some(found.clone());
        }
        // "Three" begins a sentence, and its row is "three".
        let (first, rest) = text.split_at_checked(1).unwrap_or_default();
        if let Some(found) = self.plain.get(&(first.to_ascii_lowercase() + rest)) {
            return Some(capitalised(found));
        }
        if depth >= DEPTH_MAX || text.len() > TEXT_MAX {
            return None;
        }
        let absent = !letter_pairs(text);
        let mut patterns =
            self.patterns.iter().filter(|it| it.pairs & absent == 0 && it.may_fit(text));
        patterns.find_map(|pattern| {
            let values =
                self.values(pattern, 0, text.strip_prefix(&pattern.head)?, depth, attempts)?;
            Some(pattern.filled(&values, first.chars().all(char::is_uppercase)))
        })
    }

    /// The values of a pattern's placeholders from this index on, in English and translated. `None` if the text does not match.
    fn values<'t>(
        &self,
        pattern: &Pattern,
        place: usize,
        text: &'t str,
        depth: usize,
        attempts: &mut usize,
    ) -> Option<Vec<(&'t str, String)>> {
        let Some((name, after)) = pattern.places.get(place) else {
            return text.is_empty().then(Vec::new);
        };
        let ends = (1..=text.len())
            .filter(|end| text.get(*end..).is_some_and(|rest| rest.starts_with(after)));
        for end in ends {
            let (english, rest) = (&text[..end], &text[end + after.len()..]);
            *attempts = attempts.checked_sub(1).filter(|_| !english.contains(". "))?;
            let Some(mut values) = self.values(pattern, place + 1, rest, depth, attempts) else {
                continue;
            };
            // An ordinary word counts as a name only if the pattern has enough other words to identify the sentence.
            let is_name = !english.contains(' ') && (pattern.words >= 2 || !is_word(english));
            let value = match pattern.translation.contains(&format!("{{={name}}}")) {
                true => (pattern.words >= 2 || !english.contains(' ')).then(|| english.to_string()),
                false => self
                    .phrase(english, depth + 1, attempts)
                    .or_else(|| is_name.then(|| english.to_string())),
            };
            if let Some(value) = value {
                values.insert(0, (english, value));
                return Some(values);
            }
        }
        None
    }
}

impl Pattern {
    /// True if the pattern's words appear in the text in order.
    fn may_fit(&self, text: &str) -> bool {
        let rest = self
            .places
            .iter()
            .try_fold(text, |rest, (_, after)| Some(rest.split_once(&**after)?.1));
        rest.is_some() && self.places.last().is_some_and(|(_, end)| text.ends_with(end))
    }

    fn letters(&self) -> usize {
        self.head.len() + self.places.iter().map(|(_, after)| after.len()).sum::<usize>()
    }

    fn filled(&self, values: &[(&str, String)], is_capital: bool) -> String {
        let (head, places) = parts(&self.translation);
        let mut text = head.to_string();
        for (name, after) in places {
            let at =
                self.places.iter().position(|(known, _)| known == name.trim_start_matches('='));
            match at.map(|at| &values[at]) {
                Some((english, value)) if text.is_empty() && is_capital && english != value => {
                    text += &capitalised(value)
                }
                Some((_, value)) => text += value,
                None => {}
            }
            text += after;
        }
        text
    }
}

/// True for what may be a word of English, unlike `B`, `x←1`, `ms` and `RequestVote`.
fn is_word(text: &str) -> bool {
    let text = text.trim_matches(|it: char| it.is_ascii_punctuation());
    text.len() >= 3
        && text
            .bytes()
            .enumerate()
            .all(|(at, it)| it.is_ascii_lowercase() || (at == 0 && it.is_ascii_uppercase()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(text: &str) -> String {
        let rows = [
            ("{me} keeps {command}.", "{me} behält {command}."),
            ("{a} and {b}", "{a} und {b}"),
            ("{a}, {b}", "{a}, {b}"),
            ("{who} compete.", "Es wetteifern {who}."),
            ("The {kind} is lost.", "{=kind} geht verloren."),
            ("{many} elect a leader.", "{many} wählen einen Leader."),
            ("{me} has {count}.", "{count} hat {me}."),
            ("{a}{b}{c}{d}{e}{f} so", "{a}"),
            ("Write", "Schreiben"),
            ("three", "drei"),
            ("One. Two.", "Eins, zwei."),
        ];
        let table = Table::new(rows.map(|(english, it)| (english.into(), it.into())).into());
        let marked = |it: Piece| if it.is_english { format!("[{}]", it.text) } else { it.text };
        table.translate(text).into_iter().map(marked).collect()
    }

    #[test]
    fn places_take_names_and_known_phrases() {
        assert_eq!(said(" B keeps x←1. "), " B behält x←1. ");
        assert_eq!(said("A, B and C compete."), "Es wetteifern A, B und C.");
        assert_eq!(said("Three elect a leader."), "Drei wählen einen Leader.");
        assert_eq!(said("B has three."), "Drei hat B.");
        assert_eq!(said("The Write is lost."), "Write geht verloren.");
        assert_eq!(said("12.5 ms"), "12.5 ms");
    }

    #[test]
    fn a_sentence_is_translated_whole_or_not_at_all() {
        for english in ["B keeps the later entries.", "Nobody keeps x←1.", "bread and butter"] {
            assert_eq!(said(english), format!("[{english}]"));
        }
        assert_eq!(
            said("B keeps x←1. It is new. One. Two."),
            "B behält x←1.[ It is new.] Eins, zwei."
        );
        let endless = "A, B and ".repeat(40) + "so";
        assert_eq!(said(&endless), format!("[{endless}]"));
    }
}
