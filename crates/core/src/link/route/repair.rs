//! Addresses as they arrive from mail, chat and web pages: with a sentence's punctuation at the end, escaped for HTML, or
//! percent-encoded once too often.

use crate::link::query::{pairs, percent_decode};

/// The parameters whose values are free text. Such a value may contain an encoded `&` or `=`, and may end in a period.
const FREE_TEXT: [&str; 5] = ["b", "file", "course", "label", "from"];

/// The fragment that was meant.
pub fn repaired(fragment: &str) -> String {
    let is_encoded = !fragment.contains('?') && fragment.to_ascii_lowercase().contains("%3f");
    let decoded = percent_decode(fragment).filter(|_| is_encoded);
    let fragment = decoded.as_deref().unwrap_or(fragment);
    let (path, query) = fragment.split_once('?').unwrap_or((fragment, ""));
    let mut address = path.replace("%2F", "/").replace("%2f", "/");
    if fragment.contains('?') {
        let pairs: Vec<String> = pairs(query).map(decoded_pair).collect();
        address += "?";
        address += &pairs.join("&");
    }
    while address.contains("&amp;") {
        address = address.replace("&amp;", "&");
    }
    without_punctuation(&address).to_string()
}

/// Decodes the `=` and `&` that separate parameters.
fn decoded_pair(pair: &str) -> String {
    match pair.split_once('=') {
        None => {
            percent_decode(pair).filter(|it| it.contains('=')).unwrap_or_else(|| pair.to_string())
        }
        Some((name, _)) if FREE_TEXT.contains(&name.trim_start_matches("amp;")) => pair.to_string(),
        Some(_) => pair.replace("%26", "&").replace("%3D", "=").replace("%3d", "="),
    }
}

fn without_punctuation(mut address: &str) -> &str {
    let last = address.rsplit(['?', '&']).next().unwrap_or_default();
    let is_name = last.starts_with("b=") || last.starts_with("label=");
    loop {
        let is_unmatched = address.matches(')').count() > address.matches('(').count();
        let is_foreign =
            |sign: char| (sign == ')' && is_unmatched) || (!is_name && ".,;:!]>'".contains(sign));
        match address.strip_suffix(is_foreign) {
            Some(shorter) => address = shorter,
            None => return address,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_survives_the_text_around_it() {
        let link = "#/lab/raft?scenario=figure-7&k=20";
        for mangled in [
            "#/lab/raft?scenario=figure-7&k=20.",
            "#/lab/raft?scenario=figure-7&k=20).",
            "#/lab/raft?scenario=figure-7&amp;k=20",
            "#/lab/raft?scenario=figure-7&amp;amp;k=20",
            "#/lab/raft?scenario=figure-7%26k%3D20",
            "#/lab/raft?scenario%3Dfigure-7%26k%3D20",
            "#/lab/raft?scenario%3dfigure-7&amp;k%3d20)",
            "#%2Flab%2Fraft%3Fscenario%3Dfigure-7%26k%3D20",
        ] {
            assert_eq!(repaired(mangled), link, "{mangled}");
        }
        assert_eq!(repaired("#/learn/quorums/2)."), "#/learn/quorums/2");
        assert_eq!(repaired("#/learn?file=a.lesson."), "#/learn?file=a.lesson");
    }

    #[test]
    fn free_text_is_kept() {
        for link in [
            "#/lab/raft?b=a%26k%3D1",
            "#/lab/raft?b=etc.",
            "#/lab/raft?b=(x)",
            "#/learn?file=a%3Fb%3Dc",
        ] {
            assert_eq!(repaired(link), link);
        }
    }
}
