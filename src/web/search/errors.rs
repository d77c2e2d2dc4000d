//! Recognizes a known error message in a line that was pasted from a log.

use super::documents::Document;
use super::words::{fold, split};

/// The most words of a line that are read.
const WORDS_MAX: usize = 1_000;

/// The words of a text, with a space before and after each, so that only whole words match.
fn spaced(text: &str) -> String {
    split(text).take(WORDS_MAX).fold(" ".to_string(), |all, word| all + &fold(word) + " ")
}

/// The longest message of which the line has every constant piece.
pub(super) fn find<'d>(messages: &'d [Document], line: &str) -> Option<&'d Document> {
    let (words, letters) = (spaced(line), fold(line));
    // Without its equals sign, a piece such as `server=` would also match an ordinary question.
    let has = |piece: &str| match piece.ends_with('=') {
        true => letters.contains(&fold(piece.trim_start())),
        false => words.contains(&spaced(piece)),
    };

    let found = messages.iter().filter(|message| message.title.split('…').all(has));
    found.max_by_key(|message| message.title.len())
}
