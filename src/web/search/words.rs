//! Splits text into words, and measures how closely two words match.

use super::languages::{Language, english, language};
use std::collections::{BTreeMap, BTreeSet};

/// How closely two words match if they share a stem, or a meaning.
const SAME_STEM: f32 = 0.95;
pub const SYNONYM: f32 = 0.8;

/// The shortest word that is looked for inside longer words, such as German compounds.
const PART_MIN: usize = 5;

/// The most characters of a word in the dictionary of a language without spaces.
const KNOWN_WORD_MAX: usize = 6;

/// A word in the forms in which it is compared.
pub struct Word {
    /// The word in lowercase and without accents.
    pub text: String,
    /// Its stem in English, and in the reader's language.
    stems: Vec<String>,
    /// The first word of its group of synonyms.
    meaning: Option<&'static str>,
}

impl Word {
    /// How closely a word of the query matches a word of a document, from 0 to 1.
    pub(crate) fn similarity(&self, other: &Word) -> f32 {
        if self.text == other.text {
            1.0
        } else if self.stems.iter().zip(&other.stems).any(|(ours, theirs)| ours == theirs) {
            SAME_STEM
        } else if self.meaning.is_some() && self.meaning == other.meaning {
            SYNONYM
        } else if self.text.len() >= PART_MIN && other.text.contains(&self.text) {
            0.4
        } else {
            0.0
        }
    }
}

/// The words of a text, without punctuation and in their original case.
pub fn split(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric() && !is_accent(it)).filter(|it| !it.is_empty())
}

fn is_ideograph(letter: char) -> bool {
    ('\u{3400}'..='\u{9fff}').contains(&letter)
}

/// True for an accent that is typed as a character of its own.
fn is_accent(letter: char) -> bool {
    ('\u{300}'..='\u{36f}').contains(&letter)
}

/// Converts a word to lowercase and removes its accents.
pub fn fold(word: &str) -> String {
    const PLAIN: [(&str, char); 7] = [
        ("àáâãä", 'a'),
        ("ç", 'c'),
        ("èéêë", 'e'),
        ("ìíîï", 'i'),
        ("ñ", 'n'),
        ("òóôõö", 'o'),
        ("ùúûü", 'u'),
    ];
    if word.is_ascii() {
        return word.to_ascii_lowercase();
    }

    let plain =
        |letter: char| PLAIN.iter().find(|it| it.0.contains(letter)).map_or(letter, |it| it.1);
    word.to_lowercase().replace('ß', "ss").chars().filter(|it| !is_accent(*it)).map(plain).collect()
}

/// Analyzes words in English and in the reader's language, because questions mix the two.
#[derive(Default)]
pub struct Analyzer {
    /// Each language, with the meaning of the stems that have synonyms.
    languages: Vec<(Language, BTreeMap<String, &'static str>)>,
    fillers: BTreeSet<String>,
    /// The known words of a language without spaces.
    dictionary: BTreeSet<&'static str>,
}

impl Analyzer {
    pub fn new(tag: &str) -> Analyzer {
        let mut analyzer = Analyzer::default();
        for language in [english()].into_iter().chain(language(tag)) {
            analyzer.fillers.extend(split(language.fillers).map(fold));
            if language.joins_words {
                analyzer.dictionary.extend(split(language.fillers).chain(split(language.synonyms)));
            }

            let mut meanings = BTreeMap::new();
            for group in language.synonyms.split(',') {
                let first = split(group).next().unwrap_or_default();
                let meaning = analyzer.word(first).meaning.unwrap_or(first);
                meanings.extend(split(group).map(|word| (stem(&language, &fold(word)), meaning)));
                if let Some((english, known)) = analyzer.languages.first_mut() {
                    known.insert(stem(english, first), meaning);
                }
            }
            analyzer.languages.push((language, meanings));
        }
        analyzer
    }

    /// The words of a text, also where it has no spaces between them.
    pub fn split<'t>(&self, text: &'t str) -> Vec<&'t str> {
        let mut words = Vec::new();
        for mut rest in split(text) {
            while !rest.is_empty() {
                let (word, after) = rest.split_at(self.first_word(rest));
                words.push(word);
                rest = after;
            }
        }
        words
    }

    /// The length in bytes of the word with which a run of letters begins.
    fn first_word(&self, letters: &str) -> usize {
        if !letters.starts_with(is_ideograph) {
            return letters.find(is_ideograph).unwrap_or(letters.len());
        }
        if let Some(length) = self.longest_known(letters) {
            return length;
        }

        // Most words that the dictionary lacks have two characters.
        let mut starts = letters.char_indices().map(|(start, _)| start).skip(1);
        let second = starts.next().unwrap_or(letters.len());
        let rest = &letters[second..];
        match rest.starts_with(is_ideograph) && self.longest_known(rest).is_none() {
            true => starts.next().unwrap_or(letters.len()),
            false => second,
        }
    }

    fn longest_known(&self, letters: &str) -> Option<usize> {
        let ends = letters.char_indices().map(|(start, letter)| start + letter.len_utf8());
        ends.take(KNOWN_WORD_MAX).filter(|end| self.dictionary.contains(&letters[..*end])).last()
    }

    /// True if the search ignores this folded word.
    pub(crate) fn is_filler(&self, text: &str) -> bool {
        self.fillers.contains(text)
    }

    /// True if a query has one of the words that a language lists.
    pub(crate) fn has_any(&self, query: &str, list: fn(&Language) -> &'static str) -> bool {
        let listed = self.languages.iter().flat_map(|(it, _)| split(list(it)));
        let listed: Vec<String> = listed.map(fold).collect();
        self.split(query).into_iter().any(|word| listed.contains(&fold(word)))
    }

    /// Analyzes a folded word.
    pub fn word(&self, text: &str) -> Word {
        let stems: Vec<String> = self.languages.iter().map(|(it, _)| stem(it, text)).collect();
        let meaning = self.languages.iter().zip(&stems).find_map(|((_, known), it)| known.get(it));
        Word { text: text.to_string(), meaning: meaning.copied(), stems }
    }
}

fn stem(language: &Language, text: &str) -> String {
    let plain =
        language.digraphs.iter().fold(text.to_string(), |it, (from, to)| it.replace(from, to));
    language.stemmer.stem(&plain).into_owned()
}
