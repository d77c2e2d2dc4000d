//! Texts that are written from right to left, such as Hebrew and Arabic.

/// The invisible characters that begin and end a stretch of right-to-left text.
const EMBED: char = '\u{202b}';
const POP: char = '\u{202c}';

/// True if most words of a text are written from right to left. Its first word would not tell, because that may be "Raft".
pub fn is_right_to_left(text: &str) -> bool {
    let is_own = |letter: char| matches!(letter, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}');
    let initials = text
        .split_whitespace()
        .filter_map(|word| word.chars().find(|letter| letter.is_alphabetic()));
    initials.map(|letter| if is_own(letter) { 1 } else { -1 }).sum::<i32>() > 0
}

/// A line of a paragraph, marked with that paragraph's direction. In SVG, the attribute `direction` would also swap the line's
/// anchor, and only some renderers know it.
pub(crate) fn directed(line: &str, paragraph: &str) -> String {
    if is_right_to_left(paragraph) { format!("{EMBED}{line}{POP}") } else { line.to_string() }
}
