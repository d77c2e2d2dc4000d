//! Keeps a long log from making every answer slow to read.
//!
//! An answer usually repeats the entries of the previous state's `log`, in its state and again in the value that it saves. Those
//! entries have already been checked, so a placeholder stands in for them while the answer is parsed.

use super::json::{self, Object};
use std::borrow::Cow;

const OPENING: &str = r#""log":["#;

/// This is valid JSON in the place of the entries. It is used only in an answer that has no tab of its own.
const PLACEHOLDER: &str = "\t0";

/// A shorter log is parsed faster as it is.
const BYTES_MIN: usize = 200;

/// The text of the entries that the placeholder stands for, or `None` if there is no placeholder.
#[derive(Clone, Copy)]
pub struct KnownLog<'a>(Option<&'a str>);

impl<'a> KnownLog<'a> {
    /// Takes the entries of a state's log out of the answer that follows it.
    pub(crate) fn take_out<'t>(state: &'a Object, answer: &'t str) -> (KnownLog<'a>, Cow<'t, str>) {
        let entries = state.get("log").and_then(|log| log.strip_circumfix('[', ']'));
        let is_useful = |it: &&str| it.len() >= BYTES_MIN && !it.trim().is_empty();
        let Some(entries) = entries.filter(|it| is_useful(it) && !answer.contains('\t')) else {
            return (KnownLog(None), answer.into());
        };
        let (mut shorter, mut rest) = (String::new(), answer);
        while let Some((before, after)) = rest.split_once(OPENING) {
            let further = after.strip_prefix(entries).filter(|it| it.starts_with([',', ']']));
            shorter.extend([before, OPENING, if further.is_some() { PLACEHOLDER } else { "" }]);
            rest = further.unwrap_or(after);
        }
        (KnownLog(Some(entries)), (shorter + rest).into())
    }

    /// Checks a value of the shortened answer with [`json::check`], and returns its whole text.
    pub fn checked<'t>(self, text: &'t str, what: &str) -> Result<Cow<'t, str>, String> {
        let whole = self.0.map_or(text.into(), |it| Cow::from(text.replace(PLACEHOLDER, it)));
        // An error has to describe the value that the node gave.
        if whole.len() > json::BYTES_MAX || json::check(text, what).is_err() {
            json::check(&whole, what)?;
        }
        Ok(whole)
    }

    /// Reads a value of the shortened answer with [`Object::read`], given its whole text too.
    pub fn object(self, text: &str, whole: &str, what: &str) -> Result<Object, String> {
        let Some(entries) = self.0 else { return Object::read(whole, what) };
        let Ok(object) = Object::read(text, what) else { return Object::read(whole, what) };
        let placeholders: Vec<usize> = text.match_indices('\t').map(|(at, _)| at).collect();
        let growth = entries.len() - PLACEHOLDER.len();
        Ok(object.moved(whole, |at| at + growth * placeholders.partition_point(|it| *it < at)))
    }
}
