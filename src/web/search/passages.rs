//! Finds the passage of a lesson that answers a query, in the list that `static_pages::lesson` writes.

use super::documents::{Document, Kind};
use super::score::max;
use super::words::{Analyzer, Word, fold};

const FORMAT: &str = "quorarium passages 1";

/// How much a word of the result's title counts, compared with one that the reader typed.
const TITLE: f32 = 0.6;

/// How much a line of the summary counts. It is a complete answer, but may be the answer to another part's question.
const SUMMARY: f32 = 0.4;

/// How much a part's last matching passage counts if the reader asks what happens. The earlier ones only lead up to that.
const OUTCOME: f32 = 2.0;

/// How much a passage counts that only sets the scene. It has the words of a question, but not the answer.
const SETUP: f32 = 0.5;

/// The share of a setup's score that goes to the passage after it, which concludes it without repeating its words.
const INHERITED: f32 = 0.3;

/// A long passage has more words that match by chance. One with this many words loses half of its score.
const LONG: f32 = 180.0;

pub struct Passage<'a> {
    /// Its id on the lesson's static page.
    pub id: &'a str,
    pub text: &'a str,
    /// The number of its part, or 0 in the summary.
    part: &'a str,
}

/// The passages of a list. There are none if it has another format.
fn read(list: &str) -> impl Iterator<Item = Passage<'_>> {
    let lines = list.strip_prefix(FORMAT).and_then(|rest| rest.strip_prefix('\n'));
    lines.unwrap_or_default().lines().filter_map(
        |line| match Vec::from_iter(line.split('\t'))[..] {
            [part, id, text] => Some(Passage { id, text, part }),
            _ => None,
        },
    )
}

/// The passage that gives the cause of an error message.
pub(super) fn with_cause<'a>(list: &'a str, cause: &str) -> Option<Passage<'a>> {
    read(list).find(|passage| passage.text.ends_with(cause))
}

/// The lesson's id and the part's number, if a document leads to the text of a part.
pub fn place(document: &Document) -> Option<(&str, &str)> {
    if !matches!(document.kind, Kind::Part | Kind::ErrorMessage) {
        return None;
    }
    document.address.strip_prefix("#/learn/")?.split_once('/')
}

/// The passage of a part, or the line of the summary, with the most words of the query and of the result's title. A word
/// counts less the more of those passages have it.
pub(super) fn best<'a>(
    list: &'a str,
    part: &str,
    [query, title]: [&str; 2],
    analyzer: &Analyzer,
) -> Option<Passage<'a>> {
    let words = |text: &str| -> Vec<Word> {
        analyzer
            .split(text)
            .into_iter()
            .map(fold)
            .filter(|it| !analyzer.is_filler(it))
            .map(|it| analyzer.word(&it))
            .collect()
    };
    let setups = Vec::from_iter(list.lines().filter_map(|line| line.strip_prefix("setup\t")));
    let mut candidates = Vec::new();
    for passage in read(list) {
        let weight = match passage.part {
            "0" => SUMMARY,
            other if other != part || passage.id.starts_with("error-") => continue,
            _ if setups.contains(&passage.id) => SETUP,
            _ => 1.0,
        };
        let own = words(passage.text);
        candidates.push((passage, own, weight));
    }

    let mut scores = vec![0.0; candidates.len()];
    for (weight, text) in [(1.0, query), (TITLE, title)] {
        for word in words(text) {
            let matches = Vec::from_iter(
                candidates.iter().map(|(_, own, _)| max(own.iter().map(|it| word.similarity(it)))),
            );
            let rarity = (1.0 + candidates.len() as f32 / (1.0 + matches.iter().sum::<f32>())).ln();
            scores.iter_mut().zip(matches).for_each(|(score, it)| *score += weight * rarity * it);
        }
    }

    // Going backward passes on only a setup's own score.
    for next in (1..candidates.len()).rev() {
        let (previous, ..) = &candidates[next - 1];
        if setups.contains(&previous.id) {
            scores[next] += INHERITED * scores[next - 1];
        }
    }

    if ["what happens", "what if"].iter().any(|start| query.to_lowercase().starts_with(start))
        && let Some(last) =
            (0..scores.len()).rfind(|at| candidates[*at].0.part == part && scores[*at] > 0.0)
    {
        scores[last] *= OUTCOME;
    }

    let scored = candidates.into_iter().zip(scores).map(|((passage, words, weight), score)| {
        (passage, score * weight / (1.0 + words.len() as f32 / LONG))
    });
    scored.rev().max_by(|a, b| a.1.total_cmp(&b.1)).map(|(passage, _)| passage)
}
