//! Text as people save it: encodings, line endings, and the characters that word processors put in.
//!
//! Every file that a user gives us goes through [`decode`]. Text that arrives as a string, such as the contents of a field,
//! gets the same line endings from the reader that takes it.

#[doc(hidden)]
pub mod direction;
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
    /// It is some other binary file.
    Binary,
}

impl fmt::Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            NotText::Zip => {
                "this is a zip archive or an office document: unpack it, or save it as plain text"
            }
            NotText::Document => "this is a PDF or RTF document: save it as plain text",
            NotText::Binary => "this is not a text file",
        })
    }
}

impl std::error::Error for NotText {}

/// Decodes UTF-8, UTF-16 or Windows-1252. The result has no byte order mark, and its lines end in `\n`.
pub fn decode(bytes: &[u8]) -> Result<String, NotText> {
    let text = match bytes {
        [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => return Err(NotText::Zip),
        _ if bytes.starts_with(b"%PDF-") || bytes.starts_with(b"{\\rtf") => {
            return Err(NotText::Document);
        }
        // Without a byte order mark, UTF-16 shows in the zero byte of the first character, which is ASCII in all our formats.
        [0xFF, 0xFE, ..] | [1..=127, 0, ..] => utf16(bytes, u16::from_le_bytes)?,
        [0xFE, 0xFF, ..] | [0, 1..=127, ..] => utf16(bytes, u16::from_be_bytes)?,
        _ => {
            let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
            match str::from_utf8(bytes) {
                Ok(text) => text.to_string(),
                Err(_) => bytes.iter().map(|byte| windows_1252(*byte)).collect(),
            }
        }
    };
    if text.contains('\0') {
        return Err(NotText::Binary);
    }
    Ok(normalize(&text).into_owned())
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, NotText> {
    let (pairs, []) = bytes.as_chunks() else { return Err(NotText::Binary) };
    let letters = char::decode_utf16(pairs.iter().copied().map(unit));
    letters.collect::<Result<_, _>>().map_err(|_| NotText::Binary)
}

/// Windows-1252 is Latin-1 except in these 32 positions. A decoding library would be a large part of the page's download.
fn windows_1252(byte: u8) -> char {
    const FROM_0X80: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";
    let special = byte.checked_sub(0x80).and_then(|at| FROM_0X80.chars().nth(at.into()));
    special.unwrap_or(char::from(byte))
}

/// Removes a byte order mark, and ends every line in `\n`.
#[doc(hidden)]
pub fn normalize(text: &str) -> Cow<'_, str> {
    // These end lines only in a text that has no ordinary line endings. Elsewhere they may be part of a title.
    const SEPARATORS: [char; 3] = ['\u{85}', '\u{2028}', '\u{2029}'];
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n").into()
    } else if !text.contains('\n') && text.contains(SEPARATORS) {
        text.replace(SEPARATORS, "\n").into()
    } else {
        text.into()
    }
}

/// True for a character that takes no space, such as a zero-width space or a direction mark.
#[doc(hidden)]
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

/// A text as a CSV cell in quotes. A spreadsheet would evaluate a cell that begins like a formula, so such a cell gets a
/// leading apostrophe.
pub fn csv_cell(text: &str) -> String {
    let guard = if is_formula(text) { "'" } else { "" };
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}

/// The same, but without quotes if the text needs none.
pub(crate) fn short_csv_cell(text: &str) -> String {
    if is_formula(text) || text.contains([',', '"']) { csv_cell(text) } else { text.to_string() }
}

fn is_formula(text: &str) -> bool {
    text.trim_start().starts_with(['=', '+', '-', '@'])
}

/// Escapes text for an element or a double-quoted attribute of HTML or XML. Control characters become spaces, because XML has
/// no way to write most of them.
#[doc(hidden)]
pub fn escaped(text: &str) -> String {
    let mut markup = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '<' => markup.push_str("&lt;"),
            '>' => markup.push_str("&gt;"),
            '&' => markup.push_str("&amp;"),
            '"' => markup.push_str("&quot;"),
            _ if letter.is_control() || matches!(letter, '\u{FFFE}' | '\u{FFFF}') => {
                markup.push(' ')
            }
            _ => markup.push(letter),
        }
    }
    markup
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_encoding_gives_the_same_text() {
        let text = "title “Größe” – 5 €\nrun 1s\n";
        let utf16 = |text: &str, bytes: fn(u16) -> [u8; 2]| -> Vec<u8> {
            text.encode_utf16().flat_map(bytes).collect()
        };
        let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        for bytes in [
            marked.clone().into_bytes(),
            text.replace('\n', "\r").into_bytes(),
            text.replace('\n', "\u{2028}").into_bytes(),
            utf16(&marked, u16::to_le_bytes),
            utf16(&marked, u16::to_be_bytes),
            utf16(text, u16::to_le_bytes),
            utf16(text, u16::to_be_bytes),
            b"title \x93Gr\xf6\xdfe\x94 \x96 5 \x80\r\nrun 1s\r\n".to_vec(),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(text), "{bytes:?}");
        }
        assert_eq!([0x9f, 0xa0].map(windows_1252), ['Ÿ', '\u{a0}']);
    }

    #[test]
    fn files_that_are_not_text_are_named() {
        assert_eq!(decode(b"PK\x03\x04rest"), Err(NotText::Zip));
        assert_eq!(decode(b"%PDF-1.7"), Err(NotText::Document));
        assert_eq!(decode(b"\x89PNG\r\n\x1a\n\0\0"), Err(NotText::Binary));
        assert_eq!(decode(b"\xff\xfea"), Err(NotText::Binary));
    }

    #[test]
    fn numbers_in_names_sort_by_value() {
        let mut names = ["b", "10-x", "02-z", "1-y", "a/10", "a/9"];
        names.sort_by(|a, b| natural_order(a, b));
        assert_eq!(names, ["1-y", "02-z", "10-x", "a/9", "a/10", "b"]);
    }
}
