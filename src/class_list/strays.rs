//! Rejects a supposed name that has more than a name in it, such as a score, a check box or a total.

use super::name::{Listed, normalized};
use super::{CHOOSE, SKIP};
use std::collections::BTreeMap;

/// Fails at the first line that is not just a name. A list of IDs or of addresses is fine too, if it has nothing else.
pub(super) fn check(listed: &[Listed]) -> Result<(), String> {
    let names = Vec::from_iter(listed.iter().map(|line| normalized(&line.written)));
    if names.iter().all(|name| is_id(name)) {
        return Ok(());
    }

    // A number may tell namesakes apart, as in "Li Wei 2". After a name that is unique, it could be a score.
    let mut namesakes = BTreeMap::<String, usize>::new();
    for name in &names {
        *namesakes.entry(without_number(name).to_lowercase()).or_default() += 1;
    }

    for (name, Listed { at, .. }) in names.iter().zip(listed) {
        let stem = without_number(name);
        if !is_name(if namesakes[&stem.to_lowercase()] > 1 { stem } else { name }) {
            return Err(format!(
                "{at}: \"{name}\" is not just a name, and all of it would be printed on a sheet: leave only the name, {SKIP}, or {CHOOSE}"
            ));
        }
    }
    Ok(())
}

/// True for one word such as `s1234567`, `ada_l` or `ada@example.org`, but not for the list item `1.Ada`.
fn is_id(text: &str) -> bool {
    let after_number = text.trim_start_matches(|it: char| it.is_ascii_digit());
    text.chars().all(|it| it.is_ascii_alphanumeric() || "@._-".contains(it))
        && text.contains(|it: char| it.is_ascii_digit() || "@_".contains(it))
        && !after_number.starts_with(['.', '-', '_'])
}

fn without_number(name: &str) -> &str {
    let is_number = |word: &str| word.trim_matches(['(', ')']).parse::<u16>().is_ok();
    name.rsplit_once(' ').filter(|(_, last)| is_number(last)).map_or(name, |(stem, _)| stem)
}

fn is_name(text: &str) -> bool {
    let has_remark_first = text.split(' ').next().is_some_and(|it| it.ends_with(')') && it != text);
    let has_cells = text.contains(" - ") || text.replace(", ", "").contains(',');
    let is_grade = |cell: &str| matches!(cell.trim_end_matches('-').as_bytes(), [b'A'..=b'F']);
    let has_grade = text.rsplit_once(", ").is_some_and(|(_, last)| is_grade(last));

    text.contains(char::is_alphabetic)
        && !text.starts_with(['(', '-'])
        && !text.contains(is_stray)
        && !(has_remark_first || has_cells || has_grade)
}

/// True for a digit or a symbol. Letters cannot be listed instead, because many scripts write vowels and tones as marks.
fn is_stray(sign: char) -> bool {
    match sign {
        '\'' | '"' | '-' | '.' | ',' | '(' | ')' | '/' | '?' | '·' => false,
        _ if sign.is_numeric() || sign.is_ascii_punctuation() => true,
        _ if sign.is_alphabetic() => false,
        // These are Latin signs, bullets, boxes and ticks, Chinese punctuation, private characters, and emoji.
        '\u{a1}'..='\u{bf}' | '×' | '\u{2020}'..='\u{2bff}' | '\u{3000}'..='\u{303f}' => true,
        '，' | '．' | '：' | '；' | '\u{e000}'..='\u{f8ff}' | '\u{fffd}' => true,
        _ => ('\u{1f000}'..='\u{1faff}').contains(&sign),
    }
}
