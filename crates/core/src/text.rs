//! Text as people save it: encodings, line endings, and the characters that word processors put in.
//!
//! A front end decodes a user's file with its platform's decoder, and passes the result to [`accept`]. Text that arrives as a string, such as the contents of a field,
//! gets the same line endings from the reader that takes it.

pub mod direction;
pub mod language;
#[cfg(not(target_arch = "wasm32"))]
mod toml;

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use self::toml::straighten_toml;

use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt;

/// The reason why a file cannot be read as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotText {
    /// It is a zip archive. Word and LibreOffice documents are zip archives too.
    Zip,
    /// It is a PDF or RTF document.
    Document,
    /// This line has a zero byte, as a picture does, or UTF-16 without a byte order mark.
    Binary { line: usize },
    /// This line is not valid in the encoding that was used.
    Malformed { line: usize },
}

impl fmt::Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const SAVE: &str = "save the file as UTF-8, which Excel calls \"CSV UTF-8\"";
        match self {
            NotText::Zip => f.write_str(
                "this is a zip archive or an office document: unpack it, or save it as plain text",
            ),
            NotText::Document => {
                f.write_str("this is a PDF or RTF document: save it as plain text")
            }
            NotText::Binary { line } => {
                write!(f, "this is not a text file, or line {line} is not UTF-8: {SAVE}")
            }
            NotText::Malformed { line } => write!(f, "line {line} is not UTF-8: {SAVE}"),
        }
    }
}

impl std::error::Error for NotText {}

/// The text of a file, with lines that end in `\n`. `decoded` is what a decoder has made of the bytes, and `is_malformed` says
/// that it had to replace some of them.
pub fn accept(bytes: &[u8], decoded: &str, is_malformed: bool) -> Result<String, NotText> {
    if let [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] = bytes {
        return Err(NotText::Zip);
    }
    if bytes.starts_with(b"%PDF-") || bytes.starts_with(b"{\\rtf") {
        return Err(NotText::Document);
    }

    let text = normalize(decoded);
    let line_with = |sign: char| Some(text.split('\n').position(|it| it.contains(sign))? + 1);
    if let Some(line) = line_with('\0') {
        return Err(NotText::Binary { line });
    }
    if is_malformed && let Some(line) = line_with(char::REPLACEMENT_CHARACTER) {
        return Err(NotText::Malformed { line });
    }
    Ok(text.into_owned())
}

/// Removes a byte order mark, and ends every line in `\n`.
pub fn normalize(text: &str) -> Cow<'_, str> {
    // These end lines only in a text that has no ordinary line endings. Elsewhere they may be part of a title.
    const SEPARATORS: [char; 3] = ['\u{85}', '\u{2028}', '\u{2029}'];
    let text = text.trim_prefix('\u{feff}');
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n").into()
    } else if !text.contains('\n') && text.contains(SEPARATORS) {
        text.replace(SEPARATORS, "\n").into()
    } else {
        text.into()
    }
}

/// True for a character that takes no space, such as a zero-width space or a direction mark.
pub fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// `-` for any kind of dash and `|` for any upright stroke, as word processors and box drawings have them.
pub(crate) fn plain_stroke(letter: char) -> char {
    match letter {
        '‐'..='―' | '−' | '─' | '━' | '－' => '-',
        '│' | '┃' | '├' | '┤' | '¦' | '∣' | '｜' => '|',
        _ => letter,
    }
}

/// The ordinary letter or digit for one that a formula or a full-width font has, such as `x` for `𝑥`.
pub(crate) fn plain_letter(letter: char) -> char {
    let code = u32::from(letter);
    let nth = |first: u8, offset: u32| char::from(first + offset as u8);
    match letter {
        // Each mathematical style has the 26 capitals, and then the 26 small letters.
        '𝐀'..='𝚣' => match (code - u32::from('𝐀')) % 52 {
            capital @ 0..26 => nth(b'A', capital),
            small => nth(b'a', small - 26),
        },
        'ℎ' => 'h',
        '𝟎'..='𝟿' => nth(b'0', (code - u32::from('𝟎')) % 10),
        '₀'..='₉' => nth(b'0', code - u32::from('₀')),
        '０'..='９' | 'Ａ'..='Ｚ' | 'ａ'..='ｚ' => nth(b'0', code - u32::from('０')),
        _ => letter,
    }
}

/// The marks that can close a quotation that begins with this typographic mark. Empty for any other character.
pub fn closing_quotes(opening: char) -> &'static [char] {
    match opening {
        '“' | '”' | '„' => &['”', '“', '"'],
        '‘' | '‚' => &['’', '‘'],
        '«' | '»' => &['»', '«'],
        _ => &[],
    }
}

/// Orders names as people number them: 1, 2, 10.
pub fn natural_order(left: &str, right: &str) -> Ordering {
    fn key(name: &str) -> impl Iterator<Item = (u8, usize, &[u8])> {
        let pieces = name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() && b.is_ascii_digit());
        pieces.map(|piece| match piece[0] {
            b'0'..=b'9' => {
                let digits = &piece[piece.iter().take_while(|digit| **digit == b'0').count()..];
                (b'0', digits.len(), digits)
            }
            other => (other, 0, piece),
        })
    }
    key(left).cmp(key(right)).then_with(|| left.cmp(right))
}

/// Rows as CSV.
pub fn csv<Row: IntoIterator<Item = String>>(
    rows: impl IntoIterator<Item = Row>,
    quotes: csv::QuoteStyle,
) -> String {
    let mut writer = csv::WriterBuilder::new().quote_style(quotes).from_writer(Vec::new());
    for row in rows {
        writer.write_record(row).expect("all rows have the same length");
    }
    String::from_utf8_lossy_owned(writer.into_inner().unwrap_or_default())
}

/// A user's text for a cell of a spreadsheet, which would evaluate it if it began like a formula.
pub fn inert(text: &str) -> String {
    let is_formula = text.trim_start().starts_with(['=', '+', '-', '@']);
    if is_formula { format!("'{text}") } else { text.to_string() }
}

/// Escapes text for an element or a double-quoted attribute of HTML or XML. Control characters become spaces, because XML has
/// no way to write most of them.
pub fn escaped(text: &str) -> String {
    let is_unwritable =
        |letter: char| letter.is_control() || matches!(letter, '\u{FFFE}' | '\u{FFFF}');
    html_escape::encode_double_quoted_attribute(text).replace(is_unwritable, " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_in_names_sort_by_value() {
        let mut names = ["b", "10-x", "02-z", "1-y", "a/10", "a/9"];
        names.sort_by(|a, b| natural_order(a, b));
        assert_eq!(names, ["1-y", "02-z", "10-x", "a/9", "a/10", "b"]);
    }
}
