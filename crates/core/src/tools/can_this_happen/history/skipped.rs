//! Withholds a verdict that a skipped line could reverse, because that line states an initial value or begins another history.

use super::document::Document;
use super::row::{Call, Notation};
use super::surroundings::is_axis;
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::pasted::{plain, without_marker};

const INITIAL_VALUE: &str = "this line seems to state an initial value, and skipping it could change the verdict: write it as in `initially x=5`, or start it with # to skip it";
const ANOTHER_PART: &str = "this line seems to begin another history, and the verdict would be about both together: check each history by itself, or remove this label if the calls belong together";

/// The words that say how a key starts, and those that stand for a key.
const STARTS: &str = "start starts started starting begin begins beginning first default defaults originally assume assuming suppose";
const KEYS: &str = "register registers key keys variable variables value values";

/// The nouns in the label of a part, as in "Execution 2".
const PARTS: &str = "part question problem exercise task history execution scenario case example figure schedule trace";

/// A longer line is a sentence and no label.
const LABEL_WORDS_MAX: usize = 4;

fn words(text: &str) -> Vec<String> {
    let text = plain(text).to_lowercase();
    let all = text.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty());
    all.map(String::from).collect()
}

fn has_any(words: &[String], list: &str) -> bool {
    list.split(' ').any(|listed| words.iter().any(|word| word == listed))
}

/// The lines of a text with their numbers, and without their comments.
fn numbered(text: &str) -> impl Iterator<Item = (u32, &str)> {
    (1..).zip(text.lines().map(|line| line.split('#').next().unwrap_or_default()))
}

fn is_between_calls(document: &Document, line: u32) -> bool {
    document.requests().any(|call| call.line < line)
        && document.requests().any(|call| call.line > line)
}

/// Rejects a skipped line whose own words show that it matters.
pub(super) fn check(document: &Document, text: &str) -> Result<(), Diagnostic> {
    for (line, text) in numbered(text) {
        // A `note` is the author's remark, but "Note:" comes from the exercise.
        let is_note = text.trim_start().to_lowercase().starts_with("note:");
        let is_skipped = document.skipped.contains(&line);

        if (is_skipped || is_note) && states_value(document, text) {
            return Err(Diagnostic::of_line(line, INITIAL_VALUE));
        }
        if is_skipped && is_label(text) && is_between_calls(document, line) {
            return Err(Diagnostic::of_line(line, ANOTHER_PART));
        }
    }
    Ok(())
}

/// True for a sentence such as "x is initially 5" or "The register starts at 5", and for "x holds 5" if a read needs that value.
fn states_value(document: &Document, text: &str) -> bool {
    let words = words(text);
    let is_key = |word: &String| {
        KEYS.split(' ').any(|noun| noun == word)
            || document.requests().any(|call| call.access.key() == word)
    };
    let is_unexplained = |value: &String| {
        document.requests().any(|call| call.access.compared() == Some(value.as_str()))
            && !document.calls.iter().any(|call| call.access.stores(value))
    };
    let has_start = has_any(&words, STARTS);
    let is_value = |word: &String| is_unexplained(word) || has_start && word.parse::<u64>().is_ok();

    words.iter().any(|word| word.starts_with("initial") || word == "init")
        || !text.trim_end().ends_with('?')
            && words.iter().skip_while(|word| !is_key(word)).any(is_value)
}

/// True for a line that begins like `(b)`, `2.` or `Part B`.
fn is_label(text: &str) -> bool {
    let text = plain(text);
    let first = text.split([' ', '\t', '*']).find(|word| !word.is_empty()).unwrap_or_default();
    let mark = first.trim_end_matches(':').strip_suffix([')', '.', ']']).map(words);
    let is_mark = matches!(mark.as_deref(), Some([mark]) if mark.len() <= 2 || mark == "iii");

    // "History of c2" is about one client.
    let words = words(&text);
    is_mark || words.len() <= LABEL_WORDS_MAX && has_any(&words, PARTS) && !has_any(&words, "of")
}

/// Compares the verdict with those of the parts into which other lines divide the calls. If they differ, the verdict is
/// withheld. `is_linearizable` judges a text.
pub(super) fn compare_parts(
    document: &Document,
    text: &str,
    verdict: bool,
    is_linearizable: impl Fn(&str) -> Option<bool>,
) -> Result<(), Diagnostic> {
    let starts = starts_of_parts(document, text);
    let Some(&second) = starts.first() else { return Ok(()) };

    let part_of = |line: u32| starts.partition_point(|start| *start <= line);
    let part = |index: usize| {
        let is_kept =
            |call: &Call| call.notation == Notation::Initial || part_of(call.line) == index;
        let has_call = |line| document.calls.iter().any(|call| call.is_on(line) && is_kept(call));
        let kept = numbered(text).filter(|(line, _)| has_call(*line));
        Vec::from_iter(kept.map(|(_, text)| text)).join("\n")
    };
    let has_violation =
        (0..=starts.len()).any(|index| is_linearizable(&part(index)) == Some(false));

    if verdict == has_violation {
        return Err(Diagnostic::of_line(second, ANOTHER_PART));
    }
    Ok(())
}

/// The lines between calls that may begin another history: skipped words, rules, time axes and list markers.
fn starts_of_parts(document: &Document, text: &str) -> Vec<u32> {
    let (mut starts, mut rows, mut has_words) = (Vec::new(), 0, false);
    let mut divider = None;

    for (line, text) in numbered(text) {
        if document.requests().any(|call| call.line == line) {
            let marker = (without_marker(text) != text).then_some(line);
            starts.extend(divider.take().or(marker).filter(|_| rows > 0));
            rows += 1;
        } else if document.skipped.contains(&line) && is_between_calls(document, line) {
            divider = divider.or(Some(line));
            has_words |= !is_axis(&plain(text));
        }
    }

    // A border or a marker at every row belongs to a table or a list.
    if starts.len() + 1 == rows && !has_words { Vec::new() } else { starts }
}
