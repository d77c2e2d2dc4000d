//! Encodings other than Unicode. Class lists and zip archives from Windows often have them, and do not say which.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::Encoding;
use quorarium_core::text::{self, NotText};

/// Parses the value of `--encoding`.
pub fn named(label: &str) -> Result<&'static Encoding, &'static str> {
    Encoding::for_label_no_replacement(label.as_bytes()).ok_or(
        "unknown encoding: use a name such as utf-8, utf-16, windows-1250, windows-1251, ibm866, macintosh, gbk, big5, shift_jis or euc-kr",
    )
}

/// True for UTF-8 and UTF-16, which need no guess.
pub fn is_unicode(bytes: &[u8]) -> bool {
    let is_utf_16 = matches!(bytes, [0xFF, 0xFE, ..] | [0xFE, 0xFF, ..]) || bytes.contains(&0);
    is_utf_16 || str::from_utf8(bytes).is_ok()
}

/// The most likely encoding of a text that is not Unicode. It is often wrong for a few names, so it is only ever suggested.
pub fn guess(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(None, Utf8Detection::Deny)
}

/// Decodes a file like any other input, unless the user has stated its encoding. A byte order mark overrides that statement.
pub fn decode(bytes: &[u8], stated: Option<&'static Encoding>) -> Result<String, String> {
    let text = match (text::decode(bytes), stated) {
        (Ok(_) | Err(NotText::Binary), Some(encoding)) => match encoding.decode(bytes) {
            (text, _, false) => text::decode(text.as_bytes()),
            (_, used, true) => {
                return Err(format!("the file is not valid {}: check --encoding", used.name()));
            }
        },
        (text, _) => text,
    };
    text.map_err(|why| why.to_string())
}
