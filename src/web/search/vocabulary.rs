//! The words of all documents, and how closely each word of a query matches them.

use super::words::{Analyzer, SYNONYM, Word, fold};
use quorarium_core::scenario::word::distance;
use std::collections::BTreeMap;

/// How closely a word that the reader has only begun to type matches its completions.
pub(super) const PREFIX: f32 = 0.7;

/// How closely two adjacent words match the word that they form together.
const JOINED: f32 = 0.95;

/// A word of the query, as its similarity to each word of the vocabulary.
pub(super) type Term = Vec<f32>;

pub(super) struct Vocabulary {
    pub analyzer: Analyzer,
    words: Vec<Word>,
    /// The position of each folded word, or `None` for a filler.
    positions: BTreeMap<String, Option<usize>>,
}

impl Vocabulary {
    pub fn new(tag: &str) -> Vocabulary {
        Vocabulary { analyzer: Analyzer::new(tag), words: Vec::new(), positions: BTreeMap::new() }
    }

    /// Adds the words of a text, and returns their positions.
    pub fn add(&mut self, text: &str) -> Vec<usize> {
        let words = self.analyzer.split(text);
        let position = |word: &str| {
            *self.positions.entry(fold(word)).or_insert_with_key(|text| {
                if self.analyzer.is_filler(text) {
                    return None;
                }
                self.words.push(self.analyzer.word(text));
                Some(self.words.len() - 1)
            })
        };
        words.into_iter().filter_map(position).collect()
    }

    /// The words of a query that occur in some document.
    pub fn terms(&self, query: &str) -> Vec<Term> {
        let words = self.analyzer.split(query).into_iter().map(fold);
        let words = Vec::from_iter(words.filter(|word| !word.is_empty()));

        let mut terms = Vec::new();
        for (at, word) in words.iter().enumerate() {
            if self.analyzer.is_filler(word) {
                continue;
            }

            // People type names such as `RequestVote` as two words, so each half also matches the whole.
            let pairs = words[at.saturating_sub(1)..words.len().min(at + 2)].windows(2);
            let wholes = Vec::from_iter(pairs.filter_map(|it| *self.positions.get(&it.concat())?));
            for mut term in self.interpret(word) {
                wholes.iter().for_each(|whole| term[*whole] = JOINED);
                terms.push(term);
            }
        }
        terms
    }

    /// The similarities of a word to the vocabulary, or `None` if it has no close match there.
    fn known(&self, text: &str) -> Option<Term> {
        let word = self.analyzer.word(text);
        let matches: Term = self.words.iter().map(|it| word.similarity(it)).collect();
        matches.iter().any(|it| *it >= SYNONYM).then_some(matches)
    }

    /// Reads a word as a known word, or else as the start of one, as a compound of two, or as a typo.
    fn interpret(&self, text: &str) -> Vec<Term> {
        if let Some(matches) = self.known(text) {
            return vec![matches];
        }
        let completions =
            self.words.iter().map(|it| if it.text.starts_with(text) { PREFIX } else { 0.0 });
        if completions.clone().any(|it| it > 0.0) {
            return vec![completions.collect()];
        }
        let halves = |at: usize| {
            let (first, second) = text.split_at_checked(at)?;
            Some(vec![self.known(first)?, self.known(second)?])
        };
        let typos_max = match text.len() {
            ..=4 => 0,
            5..=8 => 1,
            _ => 2,
        };
        let corrected = || {
            let near =
                self.words.iter().filter(|it| it.text.len().abs_diff(text.len()) <= typos_max);
            let (typos, word) =
                near.map(|it| (distance(text, &it.text), it)).min_by_key(|it| it.0)?;
            Some(vec![self.known(&word.text).filter(|_| typos <= typos_max)?])
        };
        (4..text.len().saturating_sub(2)).find_map(halves).or_else(corrected).unwrap_or_default()
    }
}
