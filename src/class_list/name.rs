//! One student's name. It determines the student's sheet, so every way to encode it must lead to one spelling.

use quorarium_core::text::is_invisible;

/// A name as it was given, with its location for messages.
#[derive(Clone)]
pub struct Listed {
    pub written: String,
    pub at: String,
}

impl Listed {
    pub fn new(written: &str, at: &str) -> Listed {
        Listed { written: written.to_string(), at: at.to_string() }
    }
}

/// True for a cell such as an ID, a score or an email address.
pub(super) fn is_data(cell: &str) -> bool {
    cell.contains(|letter: char| letter.is_ascii_digit() || letter == '@')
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
                plain += &composed(&letter.to_string(), true)
            }
            _ => plain.push(letter),
        }
    }
    composed(&plain, false)
}

/// The text in the form NFC, or in NFKC if it `is_compatible`.
#[cfg(not(target_arch = "wasm32"))]
fn composed(text: &str, is_compatible: bool) -> String {
    use unicode_normalization::UnicodeNormalization;
    if is_compatible { text.nfkc().collect() } else { text.nfc().collect() }
}

/// The browser has Unicode's tables, so the page need not download them.
#[cfg(target_arch = "wasm32")]
fn composed(text: &str, is_compatible: bool) -> String {
    js_sys::JsString::from(text).normalize(if is_compatible { "NFKC" } else { "NFC" }).into()
}

/// Removes invisible characters, extra spaces, and the quotes and empty cells that a spreadsheet adds to a single column.
pub(super) fn cleaned(line: &str) -> String {
    let visible: String = line.chars().filter(|letter| !is_invisible(*letter)).collect();
    let words = visible.split(|letter: char| letter.is_whitespace() || letter.is_control());
    let name = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    let name = name.trim_matches([',', ';', ' ']);
    match name.strip_circumfix('"', '"') {
        Some(inner) if !inner.replace("\"\"", "").contains('"') => {
            inner.trim().replace("\"\"", "\"")
        }
        _ => name.to_string(),
    }
}
