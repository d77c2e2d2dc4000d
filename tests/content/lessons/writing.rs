//! What an author may write: digits, summaries of any length, and terms of several words.

use super::breaks::complaints;
use super::{OTHER, SMALL, file, source};
use quorarium_core::lesson::Block;

/// [`SMALL`] with each of these replacements, whose old text must occur exactly once.
fn small_with(replacements: &[(&str, &str)]) -> String {
    replacements.iter().fold(SMALL.1.to_string(), |text, (from, to)| {
        assert_eq!(text.matches(from).count(), 1, "{from:?} must occur once");
        text.replace(from, to)
    })
}

#[track_caller]
fn assert_passes(text: &str) {
    assert_eq!(complaints(&[file(OTHER), file((SMALL.0, text))]), []);
}

const DIGITS_IN_PROSE: (&str, &str) = ("The vote is on its way.", "The vote takes 150 ms.");

#[test]
fn prose_and_headings_may_have_digits_without_constants() {
    let text = small_with(&[
        ("constants = [\"C\"]\n", ""),
        ("**C** has not", "The third node has not"),
        ("## An election", "## An election in term 1"),
        DIGITS_IN_PROSE,
    ]);
    assert_passes(&text);
    assert_eq!(source(&text).lesson.parts[0].title, "An election in term 1");
}

/// Older lessons had to list every number that they used.
#[test]
fn a_lesson_that_lists_numeric_constants_still_compiles() {
    let constants = ("constants = [\"C\"]", "constants = [\"C\", \"150\", \"2\"]");
    assert_passes(&small_with(&[constants, DIGITS_IN_PROSE]));
}

#[test]
fn a_summary_may_have_long_lines_and_more_than_three() {
    let point = "A candidate becomes the leader when it receives votes from a majority of the \
                 cluster, and each node votes at most once per term.\n";
    let text = format!("{}\n```remember\n{}```\n", SMALL.1, point.repeat(5));
    assert_passes(&text);
    let lesson = source(&text).lesson;
    let last = lesson.parts.last().and_then(|part| part.blocks.last());
    std::assert_matches!(last, Some(Block::Remember(points)) if points.len() == 5, "{last:?}");
}

#[test]
fn an_empty_summary_is_an_error() {
    let fence = u32::try_from(SMALL.1.lines().count()).unwrap() + 2;
    for inside in ["", "\n  \n"] {
        let text = format!("{}\n```remember\n{inside}```\n", SMALL.1);
        let found = complaints(&[file(OTHER), file((SMALL.0, &text))]);
        let [(path, error)] = &found[..] else { panic!("{found:?}") };
        assert_eq!(
            (&**path, error.line, &*error.message),
            (SMALL.0, fence, "this summary is empty: write one point on each line")
        );
    }
}

/// A term that is defined but never linked is an error, so this passes only if the link is recognized.
#[test]
fn a_term_link_may_contain_spaces() {
    assert_passes(&small_with(&[
        ("vote = \"What", "\"vote in a term\" = \"What"),
        ("(term:vote)", "(term:vote in a term)"),
    ]));
}
