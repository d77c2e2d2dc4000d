//! Numbers with units: `150 ms`, `1,5ms`, `250µs`, `10 %` and ranges such as `150–300 ms`.

use super::{joined, lowercase};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::token::{Token, TokenKind};
use crate::scenario::word::Word;

/// Each standard unit, followed by its other spellings.
const UNITS: [&[&str]; 7] = [
    &["us", "µs", "μs", "microseconds"],
    &["ms", "msec", "milliseconds"],
    &["s", "sec", "secs", "second", "seconds"],
    &["%", "percent"],
    &["/s"],
    &["KB", "kb"],
    &["MB", "mb"],
];

/// The standard spelling of a unit.
pub(super) fn unit(text: &str) -> Option<&'static str> {
    let text = lowercase(text);
    UNITS.iter().find(|spellings| spellings.contains(&&*text)).map(|spellings| spellings[0])
}

/// Joins numbers with their units and ranges with their ends, and standardizes the results.
pub(super) fn standardize(words: Vec<Token>) -> Result<Vec<Token>, Diagnostic> {
    let mut words = joined(words, |left, right| {
        let is_number = value_of(left).starts_with(|c: char| c.is_ascii_digit());
        let has_unit = left.ends_with(|c: char| c.is_ascii_digit())
            && right.split(['.', '-']).next().and_then(unit).is_some();
        let is_range = right.starts_with("..")
            || (left.ends_with("..") && right.starts_with(|c: char| c.is_ascii_digit()));
        is_number && (has_unit || is_range)
    });
    for Token { word, .. } in words.iter_mut().filter(|word| word.kind == TokenKind::Bare) {
        let value = value_of(&word.text);
        if let Some(standard) = standard(value).transpose().map_err(|why| word.error(why))? {
            word.text = format!("{}{standard}", &word.text[..word.text.len() - value.len()]);
        }
    }
    Ok(words)
}

/// The value of a `NAME=VALUE` pair, or else the whole word.
fn value_of(word: &str) -> &str {
    word.split_once('=').map_or(word, |(_, value)| value)
}

/// The standard spelling of a quantity or a range, or `None` if the text is neither.
pub(crate) fn standard(text: &str) -> Option<Result<String, String>> {
    fn parts(text: &str) -> Option<(&str, &str)> {
        let (number, rest) =
            text.split_at(text.find(|c| !matches!(c, '0'..='9' | '.' | ',')).unwrap_or(text.len()));
        let digits: Vec<&str> = number.split(['.', ',']).collect();
        let is_number = digits.len() <= 2 && !digits.contains(&"");
        let unit = if rest.is_empty() { "" } else { unit(rest)? };
        is_number.then_some((number, unit))
    }
    // Without a unit, a comma separates the items of a list.
    let written = |number: &str, unit: &str| match unit {
        "" => Ok(number.to_string()),
        _ => decimal(number).map(|number| number + unit),
    };
    let dotted = text.split_once("...").or_else(|| text.split_once(".."));
    let Some((low, high)) = dotted.or_else(|| text.split_once('-')) else {
        return parts(text).map(|(number, unit)| written(number, unit));
    };
    let ((low, low_unit), (high, unit)) = (parts(low)?, parts(high)?);
    // In `150-300ms`, the unit belongs to both ends.
    let low_unit = if low_unit.is_empty() && dotted.is_none() { unit } else { low_unit };
    Some(written(low, low_unit).and_then(|low| Ok(format!("{low}..{}", written(high, unit)?))))
}

/// A number that has no unit, with a decimal point in place of a decimal comma.
pub(super) fn with_decimal_point(number: &Word) -> Result<String, Diagnostic> {
    decimal(&number.text).map_err(|why| number.error(why))
}

fn decimal(number: &str) -> Result<String, String> {
    match number.split_once(',') {
        Some((whole, part)) if whole != "0" && part.len() == 3 => Err(format!(
            "the comma in \"{number}\" could be a thousands separator or a decimal comma: write {whole}{part} or {whole}.{part}"
        )),
        _ => Ok(number.replace(',', ".")),
    }
}

/// Rejects `1,000` where commas separate the items of a list.
pub(super) fn check_grouping(word: &Word) -> Result<(), Diagnostic> {
    let is_group =
        |piece: &str| piece.len() > 1 && piece.starts_with('0') && piece.parse::<u32>().is_ok();
    if !word.text.split(',').skip(1).any(is_group) {
        return Ok(());
    }
    Err(word.error(format!(
        "write \"{word}\" without thousands separators, because a comma separates values here"
    )))
}
