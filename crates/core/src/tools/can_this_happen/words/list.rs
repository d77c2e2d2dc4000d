//! The list of questions, which typed words filter.
//!
//! A question that only resembles the words may have the opposite answer, so each row says how it
//! differs from them.

use super::tokens::{self, Token, lexicon};
use super::{Reading, read};
use crate::tools::can_this_happen::question::Question;
use crate::tools::can_this_happen::topics::Topics;
use quorarium_engine::translation::tr;

/// The number of similar questions that are listed if none has all of the words.
const SIMILAR_MAX: usize = 4;

/// This many typed words are taken as a question, and fewer as keywords.
const SENTENCE_MIN: usize = 3;

/// A word with this many letters also matches its longer forms, as "block" matches "blocked".
const STEM_MIN: usize = 4;

#[derive(Debug, Default)]
pub struct List {
    /// What the reader should know before choosing.
    pub note: String,
    pub offers: Vec<Offer>,
    /// The other questions, unless the list is filtered.
    pub more: Vec<Offer>,
}

/// A row of the list.
#[derive(Debug)]
pub struct Offer {
    pub id: String,
    /// The pieces of its sentence, each with true if the reader asked for something else.
    pub pieces: Vec<(String, bool)>,
    /// The typed phrases that it leaves out.
    pub left_out: Vec<String>,
    /// The number of words in them that matter.
    distance: usize,
}

impl Offer {
    fn plain(question: &Question, topics: &Topics) -> Offer {
        let pieces = vec![(question.sentence(topics), false)];
        Offer { id: question.id(topics), pieces, left_out: Vec::new(), distance: 0 }
    }
}

impl List {
    /// The common questions, followed by the one that was asked last.
    pub(crate) fn unfiltered(last: Option<&Question>, topics: &Topics) -> List {
        let mut first = Question::common(topics);
        first.extend(last.filter(|it| !first.contains(it)).cloned());

        let more = Question::all(topics).into_iter().filter(|it| !first.contains(it));
        List {
            note: String::new(),
            offers: first.iter().map(|it| Offer::plain(it, topics)).collect(),
            more: more.map(|it| Offer::plain(&it, topics)).collect(),
        }
    }

    /// The questions that have all of the typed words, or else the most similar ones.
    pub(crate) fn filtered(text: &str, topics: &Topics) -> List {
        let doubt = match read(text, topics) {
            Reading::Exact(question) => return List::of("", vec![Offer::plain(&question, topics)]),
            Reading::Unclear(doubt) => doubt,
        };
        let filter = Filter::new(text, topics);
        if filter.terms.is_empty() {
            return List::unfiltered(None, topics);
        }

        let compare = |question: &Question| filter.compare(question, topics);
        let mut similar: Vec<Offer> = doubt.offers.iter().map(compare).collect();
        // "Is entry 1 committed?" has the words of "Can entry 1 be committed?", but not its answer.
        let needs_note = filter.is_sentence && filter.asks_for_fact && !doubt.note.is_empty();
        if doubt.is_ambiguous || (needs_note && !similar.is_empty()) {
            return List::of(&doubt.note, similar);
        }

        let common = Question::common(topics);
        let mut all = Question::all(topics);
        all.sort_by_key(|it| !common.contains(it));
        let matches: Vec<_> = all.iter().map(compare).filter(|it| it.left_out.is_empty()).collect();
        if !matches.is_empty() {
            return List::of("", matches);
        }

        let others = common.iter().filter(|it| !doubt.offers.contains(it)).map(compare);
        similar.extend(others.filter(|it| 2 * it.distance <= filter.terms.len()));
        similar.sort_by_key(|it| it.distance);
        similar.truncate(SIMILAR_MAX);

        let note = |advice: &str| format!("{} {advice}", doubt.note).trim_start().to_string();
        if similar.is_empty() {
            let note = note(tr!("No question has these words. Choose one, or type a condition."));
            return List { note, ..List::unfiltered(None, topics) };
        }
        let advice =
            tr!("Your question is not in the list. A similar one may have another answer.");
        List::of(&note(advice), similar)
    }

    fn of(note: &str, offers: Vec<Offer>) -> List {
        List { note: note.into(), offers, more: Vec::new() }
    }
}

/// The typed words that matter.
struct Filter {
    terms: Vec<Term>,
    /// The words that make no difference to a question, such as articles.
    fillers: Vec<&'static str>,
    is_sentence: bool,
    /// True if the words ask what is the case, and not what can happen.
    asks_for_fact: bool,
}

impl Filter {
    fn new(text: &str, topics: &Topics) -> Filter {
        let mut tokens = tokens::of(text, topics);
        let asks_for_fact = tokens::has(&tokens, "fact");
        tokens.retain(|it| it.key != "can" && !it.typed.is_empty());

        let mut rest = text;
        let fillers =
            lexicon().filter(|(key, _)| key.is_empty() || (*key == "can" && !asks_for_fact));
        Filter {
            terms: tokens.into_iter().map(|it| Term::new(it, &mut rest)).collect(),
            fillers: fillers.map(|(_, word)| word).collect(),
            is_sentence: text.split_whitespace().count() >= SENTENCE_MIN,
            asks_for_fact,
        }
    }

    fn compare(&self, question: &Question, topics: &Topics) -> Offer {
        let sentence = question.sentence(topics);
        let words: Vec<&str> = sentence.split(' ').map(bare).collect();
        let is_missing = |term: &Term| !term.is_in(&words);
        let distance = self.terms.iter().filter(|it| is_missing(it)).count();
        let runs = self.terms.split(|it| !is_missing(it));
        let left_out: Vec<_> = runs.filter_map(phrase).collect();

        // Keywords only narrow the list, so the rest of a sentence does not contradict them.
        let shows_difference = self.is_sentence || !left_out.is_empty();
        let is_filler = |word: &str| {
            self.fillers.contains(&&*word.to_lowercase())
                && !topics.nodes.iter().any(|it| it == word)
        };
        let differs = |word: &str| {
            shows_difference && !is_filler(word) && !self.terms.iter().any(|it| it.covers(word))
        };

        let mut pieces: Vec<(String, bool)> = Vec::new();
        for word in sentence.split_inclusive(' ') {
            let is_marked = differs(bare(word));
            match pieces.last_mut().filter(|piece| piece.1 == is_marked) {
                Some((text, _)) => text.push_str(word),
                None => pieces.push((word.into(), is_marked)),
            }
        }
        Offer { id: question.id(topics), pieces, left_out, distance }
    }
}

/// A typed word, name or phrase.
struct Term {
    token: Token,
    /// What was typed between the previous term and this one.
    gap: String,
    synonyms: Vec<&'static str>,
    /// True if the reader may still be typing it.
    is_last: bool,
}

impl Term {
    /// Takes the token's words off the `rest` of the typed text.
    fn new(token: Token, rest: &mut &str) -> Term {
        let text = *rest;
        let (gap, after) = text.split_once(&token.typed).unwrap_or((" ", text));
        *rest = after;

        // These keys gather words with different meanings, such as "before" and "after".
        let is_mixed = matches!(&*token.key, "unknown" | "if" | "another");
        let synonyms = lexicon().filter(|(key, _)| *key == token.key && !is_mixed);
        let synonyms = synonyms.map(|(_, word)| word).collect();
        Term { gap: gap.into(), synonyms, is_last: text.ends_with(&token.typed), token }
    }

    fn is_in(&self, words: &[&str]) -> bool {
        let is_spelled = |part| words.iter().any(|word| self.spells(part, word));
        words.iter().any(|word| self.means(word)) || self.token.typed.split(' ').all(is_spelled)
    }

    fn covers(&self, word: &str) -> bool {
        self.means(word) || self.token.typed.split(' ').any(|part| self.spells(part, word))
    }

    /// The node, index or value that it names.
    fn name(&self) -> Option<&str> {
        let (kind, name) = self.token.key.split_once(':')?;
        (kind != "invariant").then_some(name)
    }

    fn means(&self, word: &str) -> bool {
        self.name() == Some(word) || self.synonyms.iter().any(|it| it.eq_ignore_ascii_case(word))
    }

    /// True if one of its own words is a form of a word, or the beginning that has been typed so far.
    fn spells(&self, part: &str, word: &str) -> bool {
        let part = part.to_lowercase();
        let word = word.to_lowercase();

        let is_start = (self.is_last || part.len() >= STEM_MIN) && word.starts_with(&part);
        let is_longer = word.len() >= STEM_MIN && part.starts_with(&word);
        self.name().is_none() && (part == word || is_start || is_longer)
    }
}

/// Adjacent terms as they were typed.
fn phrase(terms: &[Term]) -> Option<String> {
    let (first, others) = terms.split_first()?;
    Some(others.iter().fold(first.token.typed.clone(), |all, it| all + &it.gap + &it.token.typed))
}

fn bare(word: &str) -> &str {
    word.trim_matches([' ', '?', '¿', ',', '(', ')'])
}
