//! Lists and plurals in sentences, and the measures of a text that depend on its script.

use crate::translation::tr;
use std::fmt::Display;

/// Joins items as a sentence does, in the current language: "A", "A and B", "A, B and C".
pub fn and_list(items: impl IntoIterator<Item = impl ToString>) -> String {
    join(items.into_iter().map(|item| item.to_string()).collect())
}

/// This part is not generic, so that the download has it once.
fn join(mut items: Vec<String>) -> String {
    match items.pop() {
        Some(last) if !items.is_empty() => {
            tr!("{others} and {last}", others = items.join(list_comma()), last)
        }
        last => last.unwrap_or_default(),
    }
}

/// Joins alternatives in the same way: "A, B or C".
pub fn or_list(items: &[String]) -> String {
    match items {
        [others @ .., last] if !others.is_empty() => {
            tr!("{others} or {last}", others = others.join(list_comma()), last)
        }
        _ => items.concat(),
    }
}

/// True if the current language is punctuated like Chinese. Its word for "and" tells, because every language file has that row.
fn is_chinese() -> bool {
    tr!("and").starts_with(is_wide)
}

/// Chinese has a comma of its own for lists.
pub fn list_comma() -> &'static str {
    if is_chinese() { "、" } else { ", " }
}

/// A count followed by a regular English noun: "1 lesson", "2 lessons".
pub fn plural(count: impl Display, noun: &str) -> String {
    let count = count.to_string();
    format!("{count} {noun}{}", if count == "1" { "" } else { "s" })
}

/// True for a character of Chinese or Japanese, or its punctuation. It is as wide as two letters, and needs no space after it.
pub fn is_wide(letter: char) -> bool {
    matches!(letter, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ff60}')
}

/// The number of Latin letters that take as much room as this text.
pub fn width_in_letters(text: &str) -> usize {
    text.chars().map(|letter| 1 + usize::from(is_wide(letter))).sum()
}

/// The number of words in a text. Chinese does not separate its words, and a typical one has two characters.
pub fn word_count(text: &str) -> usize {
    let spaced = text.split(|letter| letter == ' ' || is_wide(letter));
    spaced.filter(|word| !word.is_empty()).count() + text.matches(is_wide).count().div_ceil(2)
}

/// The sentences of a text, each with its period and the space after it.
pub fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive(". ").flat_map(|piece| piece.split_inclusive('。'))
}

/// The first sentence of a text, with its period.
pub fn first_sentence(text: &str) -> &str {
    sentences(text).next().unwrap_or_default().trim_end()
}

/// Removes the final period, to use a sentence as a label or a clause.
pub fn without_period(sentence: &str) -> &str {
    sentence.trim_end_matches(['.', '。'])
}

/// A clause or a sentence, with one period in its own script.
pub fn with_period(clause: &str) -> String {
    [without_period(clause), if clause.contains(is_wide) && is_chinese() { "。" } else { "." }]
        .concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_has_and_before_its_last_item() {
        let lists = [0, 1, 2, 3].map(|length| and_list(&["A", "B", "C"][..length]));
        assert_eq!(lists, ["", "A", "A and B", "A, B and C"]);
    }

    #[test]
    fn a_sentence_ends_at_the_period_of_its_script() {
        assert_eq!(first_sentence("B has 2.1. A waits."), "B has 2.1.");
        assert_eq!(Vec::from_iter(sentences("B 宕机了。A 在等待。")), ["B 宕机了。", "A 在等待。"]);
        assert_eq!(["B leads.", "B 是领导者。"].map(without_period), ["B leads", "B 是领导者"]);
    }

    #[test]
    fn a_chinese_character_is_two_letters_wide_and_half_a_word() {
        assert_eq!(["Größe", "B 宕机。"].map(width_in_letters), [5, 8]);
        assert_eq!(["B is down", "B 发送心跳"].map(word_count), [3, 3]);
    }

    #[test]
    fn only_a_count_of_one_takes_the_singular() {
        assert_eq!([0, 1, 11].map(|count| plural(count, "run")), ["0 runs", "1 run", "11 runs"]);
    }
}
