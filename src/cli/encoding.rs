//! Turns the bytes of a file into text. Nothing is guessed, because any bytes are valid in most legacy code pages.

use encoding_rs::{Encoding, UTF_8};
use quorarium_core::text::{self, NotText};

/// Parses the value of `--encoding`.
pub fn named(label: &str) -> Result<&'static Encoding, &'static str> {
    Encoding::for_label_no_replacement(label.as_bytes()).ok_or(
        "unknown encoding: use a name such as windows-1252, windows-1250, windows-1251, ibm866, macintosh, gbk, big5, shift_jis, euc-kr or utf-16",
    )
}

/// Decodes UTF-8, UTF-16 with a byte order mark, or the encoding that the user has stated.
pub fn decode(bytes: &[u8], stated: Option<&'static Encoding>) -> Result<String, NotText> {
    // One command can read files of both kinds, such as a lesson in a code page and the solutions that the page has saved.
    let applies = |stated: &&'static Encoding| {
        !stated.is_ascii_compatible() || str::from_utf8(bytes).is_err()
    };

    let (decoded, _, is_malformed) = stated.filter(applies).unwrap_or(UTF_8).decode(bytes);
    text::accept(bytes, &decoded, is_malformed)
}

/// Says why a file is not text, and what to do about it.
pub fn explain(why: NotText, stated: Option<&'static Encoding>) -> String {
    match (why, stated) {
        (NotText::Malformed { line }, Some(stated)) => {
            format!("line {line} is not valid {}: check --encoding", stated.name())
        }
        (NotText::Malformed { .. } | NotText::Binary { .. }, _) => {
            format!("{why}, or state its encoding, as in --encoding windows-1252")
        }
        (NotText::Zip | NotText::Document, _) => why.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::{UTF_16LE, WINDOWS_1251, WINDOWS_1252};

    const TEXT: &str = "run 1s\ntitle “Größe” – 5 €\n";
    const WESTERN: &[u8] = b"run 1s\r\ntitle \x93Gr\xf6\xdfe\x94 \x96 5 \x80\r\n";

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn unicode_gives_the_same_text_whatever_code_page_is_stated() {
        let marked = format!("\u{feff}{}", TEXT.replace('\n', "\r\n"));
        for bytes in [
            marked.clone().into_bytes(),
            TEXT.replace('\n', "\r").into_bytes(),
            TEXT.replace('\n', "\u{2028}").into_bytes(),
            utf16(&marked, u16::to_le_bytes),
            utf16(&marked, u16::to_be_bytes),
        ] {
            for stated in [None, Some(WINDOWS_1251)] {
                assert_eq!(decode(&bytes, stated).as_deref(), Ok(TEXT), "{bytes:?}");
            }
        }
        assert_eq!(decode("\u{fffd}".as_bytes(), None).as_deref(), Ok("\u{fffd}"));
    }

    #[test]
    fn any_other_encoding_has_to_be_stated() {
        assert_eq!(decode(WESTERN, None), Err(NotText::Malformed { line: 2 }));
        assert_eq!(decode(WESTERN, Some(WINDOWS_1252)).as_deref(), Ok(TEXT));

        let unmarked = utf16("run 1s\n", u16::to_le_bytes);
        assert_eq!(decode(&unmarked, None), Err(NotText::Binary { line: 1 }));
        assert_eq!(decode(&unmarked, Some(UTF_16LE)).as_deref(), Ok("run 1s\n"));
    }

    #[test]
    fn files_that_are_not_text_are_named() {
        assert_eq!(decode(b"PK\x03\x04rest", None), Err(NotText::Zip));
        assert_eq!(decode(b"%PDF-1.7", Some(WINDOWS_1252)), Err(NotText::Document));
        assert_eq!(decode(b"\x89PNG\r\n\x1a\n\0\0", None), Err(NotText::Binary { line: 3 }));
    }
}
