//! Scores the documents for a query.
//!
//! A document scores points for each word of the query that it contains. Rare words count more than common ones, and a match
//! in the title counts more than one in the description. It scores the same points again if one of its phrases matches the whole query.
//!
//! Actions share most of their words with topics: "crash the leader" asks for an action, and "the leader crashed" for a lesson.
//! So actions rank as high as topics only if the query reads like a request: it starts with the verb of some action or has a
//! word such as "I", and it does not ask what happens or why.

use super::documents::{self, Document, Kind};
use super::words::{Analyzer, SYNONYM, Word, fold, split};
use quorarium_core::language::INSTALLED;
use quorarium_core::scenario::word::distance;
use std::collections::{BTreeMap, BTreeSet};

/// The weight of a match in each part of a document.
const NAME: f32 = 1.0;
const KEYWORD: f32 = 0.85;
const HEADING: f32 = 0.6;
const SUBJECT: f32 = 0.5;
const DESCRIPTION: f32 = 0.35;

/// How closely a word that the reader has only begun to type matches its completions.
const PREFIX: f32 = 0.7;

/// A result must reach this fraction of the best score.
const CUTOFF: f32 = 0.3;

const RESULTS_MAX: usize = 12;

/// The rest of a longer query is ignored, so that pasted text cannot stall the page.
const QUERY_MAX: usize = 200;

/// A title, a keyword or a description.
struct Phrase {
    weight: f32,
    /// Positions in the vocabulary.
    words: Vec<usize>,
}

/// The documents, prepared for searching.
pub struct Index {
    analyzer: Analyzer,
    documents: Vec<(Document, Vec<Phrase>)>,
    vocabulary: Vec<Word>,
    /// The folded names that have a capital inside, such as `RequestVote`. People also type them as two words, unless
    /// those are a term or a page of their own, such as "view change" and "Multi-Paxos".
    camel_case: BTreeSet<String>,
}

/// A word of the query.
struct Term {
    /// Its similarity to each word of the vocabulary.
    matches: Vec<f32>,
    /// Its share of the query's weight.
    share: f32,
}

impl Term {
    fn best_in(&self, phrase: &Phrase) -> f32 {
        max(phrase.words.iter().map(|word| self.matches[*word]))
    }
}

fn max(values: impl Iterator<Item = f32>) -> f32 {
    values.fold(0.0, f32::max)
}

impl Index {
    /// Indexes all documents in English and in the installed language, which has this tag. That language is searched even
    /// if the current page has not been translated. `manual` is the manual's search data, which may be empty.
    pub fn new(tag: &str, manual: &'static str) -> Index {
        let analyzer = Analyzer::new(tag);
        let (mut vocabulary, mut positions, mut camel_case) =
            (Vec::new(), BTreeMap::new(), BTreeSet::new());
        let mut position = |word: &str| {
            let text = fold(word);
            if analyzer.is_filler(&text) {
                return None;
            }
            if word
                .as_bytes()
                .windows(2)
                .any(|it| it[0].is_ascii_lowercase() && it[1].is_ascii_uppercase())
            {
                camel_case.insert(text.clone());
            }
            Some(*positions.entry(text).or_insert_with_key(|text| {
                vocabulary.push(analyzer.word(text));
                vocabulary.len() - 1
            }))
        };
        let mut documents = Vec::new();
        for document in documents::all(manual) {
            let mut texts = vec![(NAME, &*document.title), (SUBJECT, document.subject)];
            // An action's description only names controls.
            if !matches!(document.kind, Kind::Action(_)) {
                texts.push((DESCRIPTION, &*document.description));
            }
            texts.extend(document.names.iter().map(|name| (NAME, &**name)));
            texts.extend(document.keywords.iter().map(|keyword| (KEYWORD, *keyword)));
            texts.extend(document.headings.iter().map(|heading| (HEADING, *heading)));
            let mut phrases = Vec::new();
            for (weight, english) in texts {
                for text in [english].into_iter().chain(INSTALLED.get()(english)) {
                    let words: Vec<usize> = split(text).filter_map(&mut position).collect();
                    phrases.extend((!words.is_empty()).then_some(Phrase { weight, words }));
                }
            }
            documents.push((document, phrases));
        }
        for (named, _) in documents.iter().filter(|it| matches!(it.0.kind, Kind::Term | Kind::Page))
        {
            let words: Vec<String> = split(&named.title).map(fold).collect();
            if words.len() > 1 {
                camel_case.remove(&words.concat());
            }
        }
        Index { analyzer, documents, vocabulary, camel_case }
    }

    /// The documents that match a query, the best first.
    pub fn search(&self, query: &str) -> Vec<&Document> {
        let terms = self.terms(query);
        let is_question = self.analyzer.has_any(query, |it| it.questions);
        let mut actions = self.documents.iter().filter(|it| matches!(it.0.kind, Kind::Action(_)));
        // Two words are often a compound noun, such as "view change", whose first word only looks like a verb.
        let has_verb = terms.len() > 2 && actions.any(|(_, it)| starts_alike(it, &terms));
        let is_any_request = has_verb || self.analyzer.has_any(query, |it| it.requests);
        let rank = |document: &Document, phrases: &[Phrase]| {
            let is_its_request = !is_question && starts_alike(phrases, &terms);
            let is_request = is_its_request || (!is_question && is_any_request);
            let is_first = match document.kind {
                Kind::Page => true,
                Kind::Action(_) => is_its_request,
                _ => false,
            };
            let score = score(phrases, &terms) * priority(document.kind, is_request);
            (is_first && is_named(phrases, &terms), score)
        };
        let ranked = self.documents.iter().map(|(it, phrases)| (rank(it, phrases), it));
        let mut found: Vec<_> =
            ranked.map(|((is_first, score), it)| (is_first, score, it)).collect();
        let best = max(found.iter().map(|it| it.1));
        found.retain(|(_, score, _)| *score > best * CUTOFF);
        found.sort_by(|a, b| b.0.cmp(&a.0).then(b.1.total_cmp(&a.1)));
        found.into_iter().take(RESULTS_MAX).map(|it| it.2).collect()
    }

    /// The words of a query that occur in some document, weighted by how rare they are.
    fn terms(&self, query: &str) -> Vec<Term> {
        let query: String = query.chars().take(QUERY_MAX).collect();
        let mut words: Vec<String> = Vec::new();
        for word in split(&query).map(fold) {
            match words.last_mut() {
                Some(last) if self.camel_case.contains(&format!("{last}{word}")) => *last += &word,
                _ => words.push(word),
            }
        }
        words.retain(|word| !word.is_empty() && !self.analyzer.is_filler(word));
        let mut terms: Vec<Term> = words
            .iter()
            .flat_map(|word| self.interpret(word))
            .map(|matches| Term { matches, share: 0.0 })
            .collect();
        for term in &mut terms {
            let occurs = |phrases: &[Phrase]| phrases.iter().any(|it| term.best_in(it) > 0.0);
            let count = self.documents.iter().filter(|(_, phrases)| occurs(phrases)).count();
            term.share = (1.0 + self.documents.len() as f32 / count.max(1) as f32).ln();
        }
        let total: f32 = terms.iter().map(|term| term.share).sum();
        terms.iter_mut().for_each(|term| term.share /= total);
        terms
    }

    /// The similarities of a word to the vocabulary, or `None` if it has no close match there.
    fn known(&self, text: &str) -> Option<Vec<f32>> {
        let word = self.analyzer.word(text);
        let matches: Vec<f32> = self.vocabulary.iter().map(|it| word.similarity(it)).collect();
        matches.iter().any(|it| *it >= SYNONYM).then_some(matches)
    }

    /// Reads a word as a known word, or else as the start of one, as a compound of two, or as a typo.
    fn interpret(&self, text: &str) -> Vec<Vec<f32>> {
        if let Some(matches) = self.known(text) {
            return vec![matches];
        }
        let completions =
            self.vocabulary.iter().map(|it| if it.text.starts_with(text) { PREFIX } else { 0.0 });
        if max(completions.clone()) > 0.0 {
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
                self.vocabulary.iter().filter(|it| it.text.len().abs_diff(text.len()) <= typos_max);
            let (typos, word) =
                near.map(|it| (distance(text, &it.text), it)).min_by_key(|it| it.0)?;
            Some(vec![self.known(&word.text).filter(|_| typos <= typos_max)?])
        };
        (4..text.len().saturating_sub(2)).find_map(halves).or_else(corrected).unwrap_or_default()
    }
}

/// The best match for each word of a phrase among the words of the query.
fn matches_of<'a>(phrase: &'a Phrase, terms: &'a [Term]) -> impl Iterator<Item = f32> + 'a {
    phrase.words.iter().map(|word| max(terms.iter().map(|term| term.matches[*word])))
}

/// True if the query starts with the first word of a phrase. A single word must be the whole phrase, because "snapshot" or
/// "partition" alone names a topic.
fn starts_alike(phrases: &[Phrase], terms: &[Term]) -> bool {
    let is_alike = |phrase: &Phrase| match terms {
        [] => false,
        [_] if phrase.words.len() > 1 => false,
        [first, ..] => first.matches[phrase.words[0]] >= PREFIX,
    };
    phrases.iter().any(is_alike)
}

/// True if the query is one of a document's names and nothing else.
fn is_named(phrases: &[Phrase], terms: &[Term]) -> bool {
    let is_the_query = |phrase: &Phrase| {
        matches_of(phrase, terms)
            .chain(terms.iter().map(|term| term.best_in(phrase)))
            .all(|it| it >= PREFIX)
    };
    phrases.iter().any(|it| it.weight >= NAME && is_the_query(it))
}

fn score(phrases: &[Phrase], terms: &[Term]) -> f32 {
    let (mut words, mut covered) = (0.0, 0.0);
    for term in terms {
        let best = max(phrases.iter().map(|phrase| phrase.weight * term.best_in(phrase)));
        words += term.share * best;
        covered += if best > 0.0 { term.share } else { 0.0 };
    }
    let likeness = |phrase: &Phrase| {
        let of_query: f32 = terms.iter().map(|term| term.share * term.best_in(phrase)).sum();
        let of_phrase = matches_of(phrase, terms).sum::<f32>() / phrase.words.len() as f32;
        // The root keeps a long title from losing to every short phrase.
        phrase.weight * of_query * of_query * of_phrase.sqrt()
    };
    (words + max(phrases.iter().map(likeness))) * covered
}

/// The factor for a document's score. `is_request` is true if the query reads like a request.
fn priority(kind: Kind, is_request: bool) -> f32 {
    match kind {
        Kind::Action(_) if is_request => 1.0,
        Kind::Page | Kind::Lesson | Kind::Path => 1.0,
        Kind::Term | Kind::Scenario | Kind::Comparison => 0.9,
        Kind::Experiment | Kind::Lecture => 0.8,
        Kind::Rule | Kind::Problem | Kind::Exercise => 0.65,
        Kind::Action(_) | Kind::Manual => 0.55,
    }
}
