//! TOML that was typed in a word processor: typographic quotes and unusual spaces between its values.

use super::{closing_quotes, is_invisible};

/// Replaces typographic quotes around strings, and unusual spaces outside strings. Valid TOML has neither, so it is
/// unchanged. Every replacement is padded to the same number of bytes, so that errors keep their positions.
pub(crate) fn straighten_toml(text: &str) -> String {
    let (mut straight, mut rest) = (String::with_capacity(text.len()), text);
    while let Some(first) = rest.chars().next() {
        let piece = match first {
            '#' => rest.lines().next().unwrap_or(rest).to_string(),
            '"' | '\'' => rest[..string_length(rest, first)].to_string(),
            _ if !first.is_ascii() && (first.is_whitespace() || is_invisible(first)) => {
                " ".repeat(first.len_utf8())
            }
            _ => straightened(rest, first).unwrap_or_else(|| first.to_string()),
        };
        rest = &rest[piece.len()..];
        straight += &piece;
    }
    straight
}

/// The length of the TOML string at the start of a text, including its quotes.
fn string_length(text: &str, quote: char) -> usize {
    let triple = quote.to_string().repeat(3);
    let mark = if text.starts_with(&triple) { &triple[..] } else { &triple[..1] };
    let mut letters = text.char_indices().skip(mark.len());
    while let Some((at, letter)) = letters.next() {
        if letter == '\\' && quote == '"' {
            letters.next();
        } else if text[at..].starts_with(mark) {
            // A multi-line string may end in quotes of its own.
            let run = text[at..].chars().take_while(|it| *it == quote).count();
            return at + if mark.len() == 3 { run } else { 1 };
        }
    }
    text.len()
}

/// The string in typographic quotes at the start of a text, in straight quotes.
fn straightened(text: &str, opening: char) -> Option<String> {
    // Searching the line from every other character too would take quadratic time.
    let closers = closing_quotes(opening);
    if closers.is_empty() {
        return None;
    }

    let marks = |text: &str| -> Vec<char> {
        text.chars().take(3).take_while(|it| *it == opening || closers.contains(it)).collect()
    };
    let count = if marks(text).len() == 3 { 3 } else { 1 };
    let width = |text: &str| marks(text).iter().take(count).map(|it| it.len_utf8()).sum::<usize>();
    let body = &text[width(text)..];
    // Quotes and apostrophes inside the string are prose. The closing one is followed by TOML's own punctuation.
    let ends_value = |after: &str| match after.trim_start_matches([' ', '\t', '\u{a0}']) {
        after if after.starts_with(',') => {
            !after[1..].trim_start_matches(' ').starts_with(char::is_alphabetic)
        }
        after => after.is_empty() || after.starts_with([']', '}', '#', '=', '\n']),
    };
    let stops = body.match_indices(|letter| letter == '\n' || closers.contains(&letter));
    let (end, _) = stops.take_while(|(_, stop)| count == 3 || *stop != "\n").find(|(at, _)| {
        marks(&body[*at..]).len() >= count && ends_value(&body[at + width(&body[*at..])..])
    })?;
    let (inside, opened, closed) = (&body[..end], width(text), width(&body[end..]));
    let quote = if inside.contains('"') { "'" } else { "\"" }.repeat(count);
    Some(format!("{quote:>opened$}{inside}{quote:<closed$}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typographic_quotes_delimit_strings_and_stay_inside_them() {
        let valid = "a = \"“x”, \\\" y\" # “z”\nb = '“it’s”'\nc = \"\"\"\"q\"\"\"\"\n";
        assert_eq!(straighten_toml(valid), valid);
        for (typed, meant) in [
            ("a\u{a0}=\u{200b} “Mine”", "a = \"Mine\""),
            ("a = [“one”, „two“, ‘it’s’]", "a = [\"one\", \"two\", \"it’s\"]"),
            ("a = “Say “no”, then go” # why", "a = \"Say “no”, then go\""),
            ("a = “holds(\"Agreement\")”", "a = 'holds(\"Agreement\")'"),
            ("a = “””\ncrash A\n“””\nb = “”", "a = \"crash A\\n\"\nb = \"\""),
        ] {
            let straight = straighten_toml(typed);
            assert_eq!(straight.len(), typed.len());
            assert_eq!(straight.parse::<toml::Table>(), meant.parse(), "{typed}");
        }
    }
}
