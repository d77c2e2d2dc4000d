//! Reads one line of calls: bars, whose columns are their times, or calls that state their times.

use super::operation::{Access, Values, Verb};
use crate::scenario::diagnostic::Diagnostic;
use crate::scenario::pasted::plain;
use crate::text::{is_invisible, plain_stroke};

pub(super) const FORMS: &str =
    "write a bar, as in `c1: |--Wx1--|`, or a call with its start and end, as in `c1: Wx1 0 5`";

/// Times are kept in millionths, so that they can have decimals.
const DECIMALS: usize = 6;
pub(super) const UNIT: u64 = 1_000_000;

/// What stands in place of the end of a call without a reply.
const OPEN_ENDS: [&str; 4] = ["...", "…", ">", "∞"];

/// The columns that characters take.
#[derive(Clone, Copy)]
pub(super) struct Ruler {
    pub tab: u64,
    pub long_dash: u64,
    pub short_dash: u64,
    pub soft_hyphen: u64,
}

impl Ruler {
    pub const USUAL: Ruler = Ruler { tab: 8, long_dash: 1, short_dash: 1, soft_hyphen: 0 };

    /// The column after a character that starts at this one. The first column is 0.
    pub fn advance(self, column: u64, letter: char) -> u64 {
        column
            + match letter {
                '\t' => self.tab - column % self.tab,
                '—' => self.long_dash,
                '–' => self.short_dash,
                '\u{ad}' => self.soft_hyphen,
                _ if is_invisible(letter) || is_accent(letter) => 0,
                // East Asian characters are twice as wide as others.
                '\u{2e80}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}' => 2,
                _ => 1,
            }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Notation {
    /// The columns are the times, whether or not the call has strokes around it.
    Bar,
    Times,
    /// The lines of the invocation and the response are the times.
    Lines,
    /// A value of an `initially` line, which counts as a write before every call.
    Initial,
}

/// A call. Its label is text at first, because its meaning can depend on the other calls.
pub(super) struct Call<A = Access> {
    pub client: String,
    pub access: A,
    pub start: u64,
    pub end: Option<u64>,
    pub notation: Notation,
    pub line: u32,
    /// The position of a bar's first character, from 1, or else 0.
    pub column: u32,
}

impl<A> Call<A> {
    pub fn error(&self, message: impl Into<String>) -> Diagnostic {
        Diagnostic::at(self.column, message).on_line(self.line)
    }

    /// True if the call, or its response, is on this line.
    pub fn is_on(&self, line: u32) -> bool {
        self.line == line
            || self.notation == Notation::Lines && self.end == Some(u64::from(line) * UNIT)
    }
}

impl Call<String> {
    pub fn understood(self, values: Values) -> Result<Call, Diagnostic> {
        let access = access(&self.access, self.end.is_some(), values).map_err(|why| match self
            .notation
        {
            Notation::Times => self.error(format!("{why}, followed by two times")),
            _ => self.error(why),
        })?;
        let Call { client, start, end, notation, line, column, .. } = self;
        Ok(Call { client, access, start, end, notation, line, column })
    }
}

/// The calls in a line without a comment.
pub(super) fn read(line: u32, text: &str, ruler: Ruler) -> Result<Vec<Call<String>>, Diagnostic> {
    let mut strokes = Vec::new();
    let mut column = 0;
    for (position, letter) in (1..).zip(text.chars()) {
        strokes.extend((plain_stroke(letter) == '|').then_some((position, (column + 1) * UNIT)));
        column = ruler.advance(column, letter);
    }

    let text = plain(text);
    let calls =
        if strokes.is_empty() { timed(line, text.trim())? } else { bars(line, &text, &strokes)? };
    // In `read x=1 4 5`, the verb would be taken for a client that writes.
    let has_verb = |call: &&Call<String>| {
        call.client.to_lowercase().split(' ').any(|it| ["read", "reads", "get"].contains(&it))
    };
    if let Some(call) = calls.iter().find(has_verb) {
        let name = &call.client;
        return Err(call.error(format!("\"{name}\" stands where a client's name belongs: put the verb after the name, as in `c1: read x=1 4 5`")));
    }
    if calls.is_empty() {
        return Err(Diagnostic::at(0, format!("this line has no call: {FORMS}")));
    }
    Ok(calls)
}

/// `strokes` has the position and the time of each `|`.
fn bars(line: u32, text: &str, strokes: &[(u32, u64)]) -> Result<Vec<Call<String>>, Diagnostic> {
    let mut pieces = text.split('|');
    let client = match pieces.next().unwrap_or_default().trim() {
        "" => format!("line {line}"),
        name => client(name.trim_suffix(':')).ok_or_else(|| {
            Diagnostic::at(
                0,
                "only a client's name can come before the first bar, as in `c1: |--Wx1--|`",
            )
        })?,
    };

    let mut calls = Vec::new();
    for (at, piece) in pieces.enumerate().filter(|(_, piece)| !piece.trim().is_empty()) {
        let (column, start) = strokes[at];
        let open = without_open_end(piece.trim_end());
        let end = strokes.get(at + 1).map(|it| it.1).filter(|_| open.is_none());

        // Otherwise, a bar that lacks a stroke would borrow that of its neighbor.
        let is_padded = piece.starts_with(char::is_whitespace);
        let is_lopsided = piece.contains('-') && is_padded != piece.ends_with(char::is_whitespace);
        let is_whole = match open {
            Some(_) => at + 1 == strokes.len() || piece.ends_with(char::is_whitespace),
            None => end.is_some() && !is_lopsided,
        };
        if !is_whole {
            let message = "it is unclear where this bar begins or ends: write `|--Wx1--|`, or `|--Wx1-->` for a call without a reply";
            return Err(Diagnostic::at(column, message));
        }

        let label = open.unwrap_or(piece).trim_matches(|it: char| it == '-' || it.is_whitespace());
        if label.ends_with(':') {
            let message = format!(
                "`{label}` begins another client, so a line break was probably lost: give each client a line of its own"
            );
            return Err(Diagnostic::at(column, message));
        }
        calls.push(Call {
            client: client.clone(),
            access: label.to_string(),
            start,
            end,
            notation: Notation::Bar,
            line,
            column,
        });
    }
    Ok(calls)
}

fn timed(line: u32, text: &str) -> Result<Vec<Call<String>>, Diagnostic> {
    let error = |message: String| Diagnostic::at(0, message);
    let named = |separator: char| {
        let (name, rest) = text.split_once(separator)?;
        Some((client(name)?, rest))
    };
    let (client, rest) = [':', '\t', ',', ' ']
        .into_iter()
        .find_map(named)
        .ok_or_else(|| error(format!("this line does not begin with a client: {FORMS}")))?;

    let call = |text: &str| {
        let (label, start, end) = split_times(text.trim()).ok_or_else(|| {
            error(format!("expected a call and two times without units: {FORMS}"))
        })?;
        if end.is_some_and(|end| end <= start) {
            return Err(error(
                "a call must end after it begins: write the start first, as in `c1: Wx1 0 5`"
                    .into(),
            ));
        }
        Ok(Call {
            client: client.clone(),
            access: label.to_string(),
            start,
            end,
            notation: Notation::Times,
            line,
            column: 0,
        })
    };
    rest.split(';').filter(|it| !it.trim().is_empty()).map(call).collect()
}

pub(super) fn client(name: &str) -> Option<String> {
    let name = name.trim();
    let is_name =
        name.chars().all(|it| it.is_alphanumeric() || is_accent(it) || matches!(it, ' ' | '_'));
    (is_name && (1..=2).contains(&name.split_whitespace().count())).then(|| name.to_string())
}

fn is_accent(letter: char) -> bool {
    matches!(letter, '\u{300}'..='\u{36f}')
}

fn access(label: &str, has_reply: bool, values: Values) -> Result<Access, String> {
    let Some(access) = Access::parse(label, values) else {
        return Err(format!(
            "\"{label}\" is not a read or a write: use a form such as Wx1, Rx1, write(x, 1), read(x) -> 1, append(x, a) or cas(x, 1, 2) -> ok"
        ));
    };

    let problem = match access.verb {
        Verb::Read if has_reply && access.value.is_none() => {
            "does not say what it returned: use a form such as Rx1 or read(x) -> none, or ask with Rx?"
        }
        Verb::Read if !has_reply && access.value.is_some() => {
            "has a result but no end: end the call, or leave the result out, as in Rx"
        }
        Verb::Read => return Ok(access),
        _ if access.content().is_none() => {
            "does not say which value it writes: use a form such as Wx1 or write(x, 1)"
        }
        Verb::Swap { succeeded: None, .. } if has_reply => {
            "does not say whether it succeeded: write cas(x, 1, 2) -> ok or cas(x, 1, 2) -> fail"
        }
        Verb::Swap { succeeded: Some(_), .. } if !has_reply => {
            "has a result but no end: end the call, or leave the result out, as in cas(x, 1, 2)"
        }
        _ => return Ok(access),
    };
    Err(format!("\"{label}\" {problem}"))
}

fn without_open_end(text: &str) -> Option<&str> {
    OPEN_ENDS.iter().find_map(|end| text.strip_suffix(end))
}

/// Splits off `0 5`, `0-5`, `0..5`, `[0, 5]`, `from 0 to 5` or `0 ...`.
pub(super) fn split_times(text: &str) -> Option<(&str, u64, Option<u64>)> {
    let text = text.trim_end_matches([']', ')']).trim_end();
    let (text, end) = match without_open_end(text) {
        Some(text) => (text, None),
        None => split_time(text).map(|(text, end)| (text, Some(end)))?,
    };

    let (text, start) = split_time(without_any(text, &["to", "..", "-", ","]))?;
    let is_apart = text.ends_with(|it: char| it.is_whitespace() || "[(,".contains(it));
    is_apart.then(|| (without_any(text, &["from", "[", "(", ","]), start, end))
}

/// A text without one of these endings, in any letter case, and without the spaces around it.
fn without_any<'t>(text: &'t str, endings: &[&str]) -> &'t str {
    let text = text.trim_end();
    let lowercase = text.to_ascii_lowercase();
    let ending = endings.iter().find(|it| lowercase.ends_with(**it));
    text[..text.len() - ending.map_or(0, |it| it.len())].trim_end()
}

/// Splits off the number at the end of a text.
fn split_time(text: &str) -> Option<(&str, u64)> {
    let rest = text.trim_end_matches(|it: char| it.is_ascii_digit() || it == '.');
    let number = text[rest.len()..].rsplit("..").next()?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.is_empty() || fraction.len() > DECIMALS {
        return None;
    }

    let time = format!("{whole}{fraction:0<DECIMALS$}").parse().ok()?;
    Some((&text[..text.len() - number.len()], time))
}

/// A time or a column as people write it.
pub(super) fn printed(time: u64) -> String {
    let exact = format!("{}.{:0DECIMALS$}", time / UNIT, time % UNIT);
    exact.trim_end_matches('0').trim_end_matches('.').to_string()
}
