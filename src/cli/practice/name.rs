//! One student's name. It determines the student's sheet, so every way to encode it must lead to one spelling.

use encoding_rs::WINDOWS_1252;
use quorarium_core::text::is_invisible;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::decompose_compatible;

/// A name as it was given, with its location for messages.
#[derive(Clone)]
pub(super) struct Listed {
    pub written: String,
    pub at: String,
}

/// The name as a keyboard types it: in Unicode's composed form (NFC), with ASCII apostrophes, quotes and hyphens.
pub(super) fn normalized(written: &str) -> String {
    let mut plain = String::new();
    for letter in cleaned(written).chars() {
        match letter {
            '‘' | '’' | '‛' | 'ʼ' | 'ʻ' | 'ʹ' | '′' | '`' | '´' | '＇' => {
                plain.push('\'')
            }
            '“' | '”' | '„' => plain.push('"'),
            '\u{2010}'..='\u{2015}' | '\u{2212}' => plain.push('-'),
            // These are ligatures, wide Latin letters and narrow kana. Full NFKC would also change names that are typed
            // normally, such as "Mª José" and many Thai names.
            'ﬀ'..='ﬆ' | '０'..='９' | 'Ａ'..='Ｚ' | 'ａ'..='ｚ' | '\u{ff65}'..='\u{ff9f}' => {
                decompose_compatible(letter, |part| plain.push(part))
            }
            _ => plain.push(letter),
        }
    }
    plain.chars().nfc().collect()
}

/// Removes invisible characters, extra spaces, and the quotes and empty cells that a spreadsheet adds to a single column.
pub(super) fn cleaned(line: &str) -> String {
    let visible: String = line.chars().filter(|letter| !is_invisible(*letter)).collect();
    let words = visible.split(|letter: char| letter.is_whitespace() || letter.is_control());
    let name = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    let name = name.trim_matches([',', ';', ' ']);
    match name.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
        Some(inner) if !inner.replace("\"\"", "").contains('"') => {
            inner.trim().replace("\"\"", "\"")
        }
        _ => name.to_string(),
    }
}

/// True if a name that was read as Windows-1252 cannot be a Western European name. Other alphabets then appear as long runs
/// of accented letters, and some Central European letters appear as symbols.
pub(super) fn is_garbled(written: &str) -> bool {
    const ACCENTS_IN_A_ROW_MAX: usize = 3;
    const PUNCTUATION: &str = "‘’´“”„«»–—·•…°†\u{a0}\u{ad}";
    let is_foreign = |letter: &char| !letter.is_ascii() && !PUNCTUATION.contains(*letter);
    let is_misplaced =
        |a: &char, b: &char| is_foreign(a) && !a.is_alphabetic() && b.is_alphabetic();
    let letters: Vec<char> = written.chars().collect();
    letters.windows(ACCENTS_IN_A_ROW_MAX + 1).any(|run| run.iter().all(is_foreign))
        || letters.array_windows().any(|[a, b]| is_misplaced(a, b) || is_misplaced(b, a))
}

/// True if the program that saved a name replaced some of its letters, or encoded it as UTF-8 twice.
pub(super) fn is_damaged(written: &str) -> bool {
    let (bytes, _, has_other_letters) = WINDOWS_1252.encode(written);
    let is_encoded_twice =
        !written.is_ascii() && !has_other_letters && str::from_utf8(&bytes).is_ok();
    is_encoded_twice || written.contains(['?', char::REPLACEMENT_CHARACTER])
}
