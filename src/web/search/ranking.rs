//! Orders the documents for a query, by their score, their protocol and their kind.
//!
//! Actions share most of their words with topics: "crash the leader" asks for an action, and "the leader crashed" for a lesson.
//! So actions rank as high as topics only if the query reads like a request: it starts with the verb of some action or has a
//! word such as "I", and it does not ask what happens or why.

use super::documents::{self, Document, Downloads, Kind};
use super::errors;
use super::form::Form;
use super::passages::{self, Passage};
use super::protocols::{Spellings, agreement};
use super::score::{DESCRIPTION, HEADING, KEYWORD, Matches, NAME, Phrase, SUBJECT, max, shares};
use super::vocabulary::{Term, Vocabulary};
use quorarium_core::lesson::course::TRANSLATED;
use quorarium_core::text::language::INSTALLED;

/// A result must reach this fraction of the best score.
const CUTOFF: f32 = 0.3;

/// The factor for a lesson in the reader's language, which comes before an English one that matches about as well.
const TRANSLATED_FIRST: f32 = 1.25;

const RESULTS_MAX: usize = 12;

/// The number of results on a topic that come before an error message with the same words.
const TOPICS_FIRST: usize = 2;

/// The rest of a longer query is ignored, so that pasted text cannot stall the page.
const QUERY_MAX: usize = 200;

/// The documents, prepared for searching.
pub struct Index {
    vocabulary: Vocabulary,
    spellings: Spellings,
    entries: Vec<Entry>,
    /// The error messages, which match only word for word.
    errors: Vec<Document>,
}

struct Entry {
    document: Document,
    phrases: Vec<Phrase>,
    protocols: Vec<&'static str>,
    /// True for a lesson that the reader can take in their own language.
    is_translated: bool,
}

/// A document that matches a query.
pub struct Found<'a> {
    pub document: &'a Document,
    /// Its question that is closest to the query, or else its own title.
    pub title: &'a str,
    /// True if the query is the name of a page or an action, or the whole of a long title. The document then comes first.
    is_named: bool,
    score: f32,
}

impl Index {
    /// Indexes all documents in English and in the installed language, which has this tag. That language is searched even
    /// if the current page has not been translated.
    pub fn new(tag: &str, downloads: Downloads) -> Index {
        let mut vocabulary = Vocabulary::new(tag);
        let spellings = Spellings::new();

        let mut entries = Vec::new();
        let (errors, others): (Vec<_>, Vec<_>) =
            documents::all(downloads).into_iter().partition(|it| it.kind == Kind::ErrorMessage);
        for document in others {
            let Document { title, subject, description, about, questions, .. } = &document;
            let names = format!("{title} {subject} {description} {about} {}", questions.join(" "));
            let protocols = spellings.named_in(&names);
            let phrases = phrases(&document, &mut vocabulary);
            let lesson = document.address.strip_prefix("#/learn/");
            let is_translated = lesson.is_some_and(|id| TRANSLATED.contains(&(id, tag)));
            entries.push(Entry { document, phrases, protocols, is_translated });
        }

        Index { vocabulary, spellings, entries, errors }
    }

    /// The documents that match a query, the best first.
    pub fn search(&self, query: &str) -> Vec<Found<'_>> {
        let mut found = self.rank(query);
        let (mut messages, mut place) = (errors::whole(&self.errors, query), 0);
        if messages.is_empty() {
            messages = errors::by_piece(&self.errors, query, &self.vocabulary.analyzer);

            // A piece such as "election timeout" is also a topic, which the reader is more likely to mean.
            if found.iter().any(|other| other.is_named || errors::quotes(other.title, query)) {
                place = TOPICS_FIRST.min(found.len());
            }
        }

        for document in messages.into_iter().rev() {
            let message = Found { document, title: &document.title, is_named: true, score: 1.0 };
            found.insert(place, message);
        }
        found
    }

    /// The passage that answers a query, given the list of passages of the lesson that a result leads to.
    pub fn passage<'a>(&self, found: &Found, query: &str, list: &'a str) -> Option<Passage<'a>> {
        let (_, part) = passages::place(found.document)?;
        if found.document.kind == Kind::ErrorMessage {
            return passages::with_cause(list, &found.document.description);
        }
        let query = String::from_iter(query.chars().take(QUERY_MAX));
        passages::best(list, part, [&query, found.title], &self.vocabulary.analyzer)
    }

    fn rank(&self, query: &str) -> Vec<Found<'_>> {
        let query = String::from_iter(query.chars().take(QUERY_MAX));
        let terms = self.vocabulary.terms(&query);
        if terms.is_empty() {
            return Vec::new();
        }

        let form = Form::of(&query, terms.len());
        let mut found = self.score_all(&query, &terms, form);
        let best = max(found.iter().map(|it| it.score));
        found.retain(|it| it.score > best * CUTOFF);
        found.sort_by(|a, b| b.is_named.cmp(&a.is_named).then(b.score.total_cmp(&a.score)));

        let mut answers = 0;
        found.retain(|it| {
            let is_answer = matches!(it.document.kind, Kind::Part | Kind::Reference);
            answers += usize::from(is_answer);
            !is_answer || answers <= form.answers_max()
        });
        found.truncate(RESULTS_MAX);
        found
    }

    fn score_all(&self, query: &str, terms: &[Term], form: Form) -> Vec<Found<'_>> {
        let matches = Matches::in_each(self.entries.iter().map(|it| &it.phrases[..]), terms);
        let entries = || self.entries.iter().zip(&matches);
        let shares = shares(&matches, terms);
        let protocols = self.spellings.named_in(query);

        let analyzer = &self.vocabulary.analyzer;
        let is_question = analyzer.has_any(query, |it| it.questions);
        let mut actions = entries().filter(|it| matches!(it.0.document.kind, Kind::Action(_)));
        // Two words are often a compound noun, such as "view change", whose first word only looks like a verb.
        let has_verb = terms.len() > 2 && actions.any(|(_, it)| it.starts_alike(terms));
        let is_any_request = has_verb || analyzer.has_any(query, |it| it.requests);

        let is_sentence = form == Form::Sentence;
        let mut found = Vec::new();
        for (entry, matches) in entries() {
            let document = &entry.document;
            let is_its_request = !is_question && matches.starts_alike(terms);
            let is_request = is_its_request || (!is_question && is_any_request);
            let may_be_named = match document.kind {
                Kind::Page => true,
                Kind::Action(_) => is_its_request || (is_sentence && matches.starts_alike(terms)),
                Kind::Manual => false,
                _ => is_sentence,
            };

            let priority = form.priority(document.kind, is_request);
            let priority = if entry.is_translated { TRANSLATED_FIRST * priority } else { priority };
            found.push(Found {
                document,
                title: matches.question(&shares).unwrap_or(&document.title),
                is_named: may_be_named && matches.is_named(),
                score: matches.score(&shares, is_sentence)
                    * priority
                    * agreement(&protocols, &entry.protocols),
            });
        }
        found
    }
}

/// The phrases of a document, in English and in the installed language.
fn phrases(document: &Document, vocabulary: &mut Vocabulary) -> Vec<Phrase> {
    let mut texts =
        vec![(SUBJECT, document.subject), (HEADING, document.about), (DESCRIPTION, document.words)];
    if document.questions.is_empty() {
        texts.push((NAME, &document.title));
    }
    // An action's description only names controls, and a part's says where the part is.
    if !matches!(document.kind, Kind::Action(_) | Kind::Part) {
        texts.push((DESCRIPTION, &document.description));
    }
    texts.extend(document.names.iter().map(|name| (NAME, &**name)));
    texts.extend(document.keywords.iter().map(|keyword| (KEYWORD, *keyword)));
    texts.extend(document.headings.iter().map(|heading| (HEADING, *heading)));

    let mut phrases = Vec::new();
    for (weight, english) in texts.into_iter().filter(|it| !it.1.is_empty()) {
        for text in [english].into_iter().chain(INSTALLED.get()(english)) {
            phrases.push(Phrase { weight, words: vocabulary.add(text), question: None });
        }
    }
    for text in &document.questions {
        phrases.push(Phrase { weight: KEYWORD, words: vocabulary.add(text), question: Some(text) });
    }
    phrases
}
